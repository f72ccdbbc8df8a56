apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
discovery:
  file:
    kubeConfigPath: /etc/kvorum/discovery.conf
nodeRegistration:
  name: worker-0
  criSocket: unix:///var/run/containerd/containerd.sock
  kubeletExtraArgs:
    - name: node-ip
      value: 10.0.0.20
    - name: node-labels
      value: topology.kubernetes.io/zone=ru-central1-a
patches:
  directory: /etc/kvorum/patches
