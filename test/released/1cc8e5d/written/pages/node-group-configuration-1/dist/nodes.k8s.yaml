apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: database
spec:
  nodeType: Static
---
apiVersion: deckhouse.io/v1alpha1
kind: NodeGroupConfiguration
metadata:
  name: database-swappiness.sh
spec:
  bundles:
    - "*"
  content: |
    #!/bin/bash
    sysctl -w vm.swappiness=1
  nodeGroups:
    - database
  weight: 50
