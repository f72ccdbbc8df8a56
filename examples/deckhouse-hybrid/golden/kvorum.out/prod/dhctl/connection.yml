apiVersion: dhctl.deckhouse.io/v1
kind: SSHConfig
sshUser: ubuntu
sshAgentPrivateKeys:
  - key: <secret:file:~/.ssh/kvorum-prod>
---
apiVersion: dhctl.deckhouse.io/v1
kind: SSHHost
host: 10.0.0.10
