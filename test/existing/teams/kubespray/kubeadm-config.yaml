apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint:
  advertiseAddress: "10.60.0.11"
  bindPort: 6443
nodeRegistration:
  name: "node1"
  taints:
  - effect: NoSchedule
    key: node-role.kubernetes.io/control-plane
  criSocket: unix:///var/run/containerd/containerd.sock
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: cluster.local
encryptionAlgorithm: RSA-2048
certificateValidityPeriod: 8760h
caCertificateValidityPeriod: 87600h
etcd:
  external:
      endpoints:
      - https://10.60.0.11:2379
      - https://10.60.0.12:2379
      - https://10.60.0.13:2379
      caFile: /etc/ssl/etcd/ssl/ca.pem
      certFile: /etc/ssl/etcd/ssl/node-node1.pem
      keyFile: /etc/ssl/etcd/ssl/node-node1-key.pem
dns:
  disabled: true
  imageRepository: registry.k8s.io/coredns
  imageTag: v1.12.1
networking:
  dnsDomain: cluster.local
  serviceSubnet: "10.233.0.0/18"
  podSubnet: "10.233.64.0/18"
kubernetesVersion: v1.34.3
controlPlaneEndpoint: "10.60.0.11:6443"
certificatesDir: /etc/kubernetes/ssl
imageRepository: registry.k8s.io
apiServer:
  extraArgs:
  - name: etcd-compaction-interval
    value: "5m0s"
  - name: anonymous-auth
    value: "True"
  - name: authorization-mode
    value: "Node,RBAC"
  - name: bind-address
    value: "::"
  - name: service-cluster-ip-range
    value: "10.233.0.0/18"
  - name: profiling
    value: "False"
  extraVolumes:
  - name: usr-share-ca-certificates
    hostPath: /usr/share/ca-certificates
    mountPath: /usr/share/ca-certificates
    readOnly: true
  certSANs:
  - "kubernetes.default.svc.cluster.local"
  - "10.233.0.1"
  - "localhost"
  - "127.0.0.1"
  - "::1"
  - "node1"
controllerManager:
  extraArgs:
  - name: cluster-cidr
    value: "10.233.64.0/18"
  - name: node-cidr-mask-size-ipv4
    value: "24"
  - name: bind-address
    value: "::"
  extraVolumes:
scheduler:
  extraArgs:
  - name: bind-address
    value: "::"
  - name: config
    value: /etc/kubernetes/kubescheduler-config.yaml
  extraVolumes:
  - name: kubescheduler-config
    hostPath: /etc/kubernetes/kubescheduler-config.yaml
    mountPath: /etc/kubernetes/kubescheduler-config.yaml
    readOnly: true
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
bindAddress: "0.0.0.0"
clientConnection:
  kubeconfig:
clusterCIDR: "10.233.64.0/18"
hostnameOverride: "node1"
mode: ipvs
nodePortAddresses: []
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
clusterDNS:
- 169.254.25.10
