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
---
apiVersion: v1
kind: Secret
metadata:
  labels:
    name: d8-provider-cluster-configuration
  name: d8-provider-cluster-configuration
  namespace: kube-system
data:
  cloud-provider-cluster-configuration.yaml: <secret:file:~/.config/yandex-cloud/key.json|base64>
  cloud-provider-discovery-data.json: <secret:plain-text>
