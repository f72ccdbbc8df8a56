apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
clusterName: prod
controlPlaneEndpoint: api.example.org:6443
networking:
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.100.0.0/16
  dnsDomain: prod.local
apiServer:
  extraEnvs:
    - name: GOMAXPROCS
      value: "2"
  extraVolumes:
    - name: zone
      hostPath: /etc/localtime
      mountPath: /etc/localtime
      readOnly: true
      pathType: File
  certSANs:
    - k8s.example.org
  extraArgs:
    - name: v
      value: "2"
dns:
  imageRepository: registry.example.org/dns
  imageTag: v1.12.1
  disabled: true
proxy:
  disabled: true
imageRepository: registry.example.org/k8s
featureGates:
  ControlPlaneKubeletLocalMode: true
certificatesDir: /data/pki
encryptionAlgorithm: ECDSA-P256
certificateValidityPeriod: 17520h
caCertificateValidityPeriod: 175200h
controllerManager:
  extraEnvs:
    - name: GOMAXPROCS
      value: "2"
  extraVolumes:
    - name: zone
      hostPath: /etc/localtime
      mountPath: /etc/localtime
      readOnly: true
      pathType: File
  extraArgs:
    - name: v
      value: "2"
scheduler:
  extraEnvs:
    - name: GOMAXPROCS
      value: "2"
  extraVolumes:
    - name: zone
      hostPath: /etc/localtime
      mountPath: /etc/localtime
      readOnly: true
      pathType: File
  extraArgs:
    - name: v
      value: "2"
etcd:
  local:
    extraEnvs:
      - name: GOMAXPROCS
        value: "2"
    imageRepository: registry.example.org/etcd
    imageTag: 3.6.5-0
    dataDir: /data/etcd
    serverCertSANs:
      - etcd.example.org
    peerCertSANs:
      - peer.example.org
    extraArgs:
      - name: snapshot-count
        value: "5000"
