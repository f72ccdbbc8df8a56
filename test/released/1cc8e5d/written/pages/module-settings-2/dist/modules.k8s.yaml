apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: global
spec:
  settings:
    modules:
      placement:
        customTolerationKeys:
          - example.com/web
      publicDomainTemplate: "%s.apps.example.com"
  version: 2
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: node-manager
spec:
  enabled: true
  settings:
    instancePrefix: shop
  version: 2
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: web
spec:
  nodeTemplate:
    taints:
      - effect: NoSchedule
        key: example.com/web
  nodeType: Static
