apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: systemd
maxPods: 150
systemReserved:
  cpu: 500m
  memory: 1Gi
evictionHard:
  memory.available: 500Mi
