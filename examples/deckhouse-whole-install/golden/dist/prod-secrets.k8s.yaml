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
apiVersion: deckhouse.io/v1
kind: User
metadata:
  name: oncall
spec:
  email: oncall@example.com
  password: <secret:env:ONCALL_PASSWORD_HASH>
---
apiVersion: deckhouse.io/v1
kind: NodeUser
metadata:
  name: oncall
spec:
  isSudoer: true
  passwordHash: <secret:env:ONCALL_NODE_PASSWORD_HASH>
  sshPublicKeys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPlaceholderReplaceItWithYourOwnPublicKey000 placeholder
  uid: 1100
