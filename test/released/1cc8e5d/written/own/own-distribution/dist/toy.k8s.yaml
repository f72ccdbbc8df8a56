apiVersion: v1
kind: ConfigMap
metadata:
  name: cluster-info
data:
  endpoint: https://10.9.0.100:6443
