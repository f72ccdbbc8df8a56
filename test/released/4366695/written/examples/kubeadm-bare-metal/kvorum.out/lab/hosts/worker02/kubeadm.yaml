apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  file:
    kubeConfigPath: /etc/kvorum/discovery.conf
nodeRegistration:
  name: worker02
  criSocket: unix:///var/run/containerd/containerd.sock
  kubeletExtraArgs:
    - name: node-ip
      value: 10.150.0.172
patches:
  directory: /etc/kvorum/patches
