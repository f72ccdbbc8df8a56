apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: web
spec:
  cloudInstances:
    classReference:
      kind: OpenStackInstanceClass
      name: web
    maxPerZone: 5
    minPerZone: 1
  nodeTemplate:
    labels:
      example.com/tier: web
    taints:
      - effect: NoSchedule
        key: dedicated
        value: web
  nodeType: CloudEphemeral
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: edge
spec:
  nodeTemplate:
    labels:
      example.com/tier: edge
  nodeType: CloudStatic
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: control-plane-manager
spec:
  enabled: true
  settings:
    apiserver:
      encryptionEnabled: true
    etcd:
      maxDbSize: 4294967296
  version: 2
