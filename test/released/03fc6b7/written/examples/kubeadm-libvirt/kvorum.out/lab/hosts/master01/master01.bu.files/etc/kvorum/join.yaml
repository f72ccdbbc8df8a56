apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  file:
    kubeConfigPath: /etc/kvorum/discovery.conf
nodeRegistration:
  name: master01
  criSocket: unix:///var/run/crio/crio.sock
  kubeletExtraArgs:
    - name: node-ip
      value: 10.150.0.161
    - name: node-labels
      value: topology.kubernetes.io/zone=node3
controlPlane:
  localAPIEndpoint:
    advertiseAddress: 10.150.0.161
    bindPort: 6443
patches:
  directory: /etc/kvorum/patches
