apiVersion: v1
kind: ConfigMap
metadata:
  name: o
data:
  a: b
