apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: worker
spec:
  nodeType: Static
  staticInstances:
    count: 1
    labelSelector:
      matchLabels:
        node-group: worker
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  annotations:
    static.node.deckhouse.io/skip-bootstrap-phase: ""
  labels:
    node-group: worker
  name: worker-0
spec:
  address: 10.0.0.20
  credentialsRef:
    kind: SSHCredentials
    name: racks
