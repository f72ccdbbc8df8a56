apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
bootstrapTokens:
  - token: <secret:file:~/.kvorum/lab/bootstrap-token|line>
    ttl: 24h0m0s
    usages:
      - signing
      - authentication
    groups:
      - system:bootstrappers:kubeadm:default-node-token
nodeRegistration:
  name: master01
  criSocket: unix:///var/run/containerd/containerd.sock
  kubeletExtraArgs:
    - name: node-ip
      value: 10.150.0.161
localAPIEndpoint:
  advertiseAddress: 10.150.0.161
  bindPort: 6443
patches:
  directory: /etc/kvorum/patches
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: lab
kubernetesVersion: v1.36.8
controlPlaneEndpoint: api.lab.internal:7445
networking:
  podSubnet: 10.244.0.0/16
  serviceSubnet: 10.96.0.0/12
  dnsDomain: cluster.local
etcd:
  local:
    dataDir: /var/lib/etcd
apiServer:
  certSANs:
    - api.lab.internal
    - 10.150.0.160
    - 127.0.0.1
    - master01
    - 10.150.0.161
    - master02
    - 10.150.0.162
    - master03
    - 10.150.0.163
  extraArgs:
    - name: shutdown-delay-duration
      value: 10s
    - name: shutdown-watch-termination-grace-period
      value: 5s
    - name: audit-policy-file
      value: /etc/kubernetes/audit/policy.yaml
    - name: audit-log-path
      value: /var/log/kubernetes/audit/audit.log
    - name: audit-log-maxage
      value: "30"
    - name: audit-log-maxbackup
      value: "10"
    - name: audit-log-maxsize
      value: "100"
    - name: encryption-provider-config
      value: /etc/kubernetes/encryption/config.yaml
    - name: authentication-config
      value: /etc/kubernetes/authentication/config.yaml
    - name: profiling
      value: "false"
    - name: service-account-extend-token-expiration
      value: "false"
    - name: kubelet-certificate-authority
      value: /etc/kubernetes/pki/ca.crt
    - name: admission-control-config-file
      value: /etc/kubernetes/pod-security/config.yaml
    - name: client-ca-file
      value: /etc/kvorum/pki/signing/ca.crt
  extraVolumes:
    - name: audit-policy
      hostPath: /etc/kubernetes/audit/policy.yaml
      mountPath: /etc/kubernetes/audit/policy.yaml
      readOnly: true
      pathType: File
    - name: audit-log
      hostPath: /var/log/kubernetes/audit
      mountPath: /var/log/kubernetes/audit
      readOnly: false
      pathType: DirectoryOrCreate
    - name: encryption
      hostPath: /etc/kubernetes/encryption/config.yaml
      mountPath: /etc/kubernetes/encryption/config.yaml
      readOnly: true
      pathType: File
    - name: authentication
      hostPath: /etc/kubernetes/authentication/config.yaml
      mountPath: /etc/kubernetes/authentication/config.yaml
      readOnly: true
      pathType: File
    - name: pod-security
      hostPath: /etc/kubernetes/pod-security/config.yaml
      mountPath: /etc/kubernetes/pod-security/config.yaml
      readOnly: true
      pathType: File
    - name: signing-ca
      hostPath: /etc/kvorum/pki/signing/ca.crt
      mountPath: /etc/kvorum/pki/signing/ca.crt
      readOnly: true
      pathType: File
controllerManager:
  extraArgs:
    - name: profiling
      value: "false"
    - name: client-ca-file
      value: /etc/kvorum/pki/signing/ca.crt
    - name: cluster-signing-cert-file
      value: /etc/kvorum/pki/signing/ca.crt
  extraVolumes:
    - name: signing-ca
      hostPath: /etc/kvorum/pki/signing/ca.crt
      mountPath: /etc/kvorum/pki/signing/ca.crt
      readOnly: true
      pathType: File
scheduler:
  extraArgs:
    - name: profiling
      value: "false"
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: systemd
volumePluginDir: /var/lib/kubelet/volumeplugins
---
apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
mode: iptables
clusterCIDR: 10.244.0.0/16
