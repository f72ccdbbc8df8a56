apiVersion: deckhouse.io/v1alpha1
kind: Group
metadata:
  name: admins
spec:
  members:
    - kind: User
      name: oncall
  name: admins
---
apiVersion: deckhouse.io/v1
kind: ClusterAuthorizationRule
metadata:
  name: admins
spec:
  accessLevel: SuperAdmin
  portForwarding: true
  subjects:
    - kind: Group
      name: admins
---
apiVersion: deckhouse.io/v1
kind: NodeUser
metadata:
  name: oncall
spec:
  isSudoer: true
  sshPublicKeys:
    - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt oncall
  uid: 1100
