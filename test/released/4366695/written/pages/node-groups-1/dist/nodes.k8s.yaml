apiVersion: deckhouse.io/v1
kind: YandexInstanceClass
metadata:
  name: worker
spec:
  cores: 4
  diskSizeGB: 60
  diskType: network-ssd
  memory: 8192
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: worker
spec:
  cloudInstances:
    classReference:
      kind: YandexInstanceClass
      name: worker
    maxPerZone: 3
    minPerZone: 1
  nodeType: CloudEphemeral
---
apiVersion: deckhouse.io/v1alpha1
kind: NodeGroupConfiguration
metadata:
  name: swappiness.sh
spec:
  bundles:
    - "*"
  content: |
    #!/bin/bash
    sysctl -w vm.swappiness=1
  nodeGroups:
    - worker
