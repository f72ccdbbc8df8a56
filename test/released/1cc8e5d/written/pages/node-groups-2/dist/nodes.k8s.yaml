apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: master
spec:
  disruptions:
    approvalMode: Manual
  nodeTemplate:
    labels:
      node-role.kubernetes.io/control-plane: ""
      node-role.kubernetes.io/master: ""
    taints:
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
  nodeType: CloudPermanent
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: web
spec:
  cloudInstances:
    classReference:
      kind: OpenStackInstanceClass
      name: web
    maxPerZone: 5
    minPerZone: 1
  nodeType: CloudEphemeral
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: edge
spec:
  disruptions:
    approvalMode: Manual
  nodeType: CloudStatic
