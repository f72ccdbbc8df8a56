apiVersion: deckhouse.io/v1alpha2
kind: SSHCredentials
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: static-nodes
spec:
  privateSSHKey: <secret:file:~/.ssh/kvorum-prod|base64>
  user: ubuntu
