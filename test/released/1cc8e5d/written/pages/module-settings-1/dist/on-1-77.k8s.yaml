apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: control-plane-manager
spec:
  enabled: true
  settings:
    apiserver:
      publishAPI:
        loadBalancer:
          enabled: true
          port: 443
          sourceRanges:
            - 10.0.0.0/8
  version: 3
