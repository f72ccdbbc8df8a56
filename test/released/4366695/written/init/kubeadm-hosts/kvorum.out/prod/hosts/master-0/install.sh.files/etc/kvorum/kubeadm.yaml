apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  file:
    kubeConfigPath: /etc/kvorum/discovery.conf
nodeRegistration:
  name: master-0
  criSocket: unix:///var/run/containerd/containerd.sock
  kubeletExtraArgs:
    - name: node-ip
      value: 10.0.0.10
controlPlane:
  localAPIEndpoint:
    advertiseAddress: 10.0.0.10
    bindPort: 6443
patches:
  directory: /etc/kvorum/patches
