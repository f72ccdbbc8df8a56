apiVersion: v1
kind: ConfigMap
metadata:
  name: kvorum-planned-hosts
  namespace: kube-system
data:
  hosts: |
    master-0 10.0.0.10
    master-1 10.0.0.11
    master-2 10.0.0.12
    worker-0 10.0.0.30
