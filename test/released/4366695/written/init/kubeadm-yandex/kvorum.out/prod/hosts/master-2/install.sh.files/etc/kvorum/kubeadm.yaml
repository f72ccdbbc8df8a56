apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  file:
    kubeConfigPath: /etc/kvorum/discovery.conf
nodeRegistration:
  name: master-2
  criSocket: unix:///var/run/containerd/containerd.sock
  kubeletExtraArgs:
    - name: node-ip
      value: 10.0.192.12
    - name: node-labels
      value: topology.kubernetes.io/zone=ru-central1-e
controlPlane:
  localAPIEndpoint:
    advertiseAddress: 10.0.192.12
    bindPort: 6443
patches:
  directory: /etc/kvorum/patches
