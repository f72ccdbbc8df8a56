apiVersion: deckhouse.io/v1alpha2
kind: ClusterLoggingConfig
metadata:
  name: all
spec:
  type: KubernetesPods
  destinationRefs:
    - loki
