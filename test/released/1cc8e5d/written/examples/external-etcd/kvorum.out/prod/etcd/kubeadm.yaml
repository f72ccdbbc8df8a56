etcd:
  external:
    endpoints:
      - https://10.0.0.20:2379
      - https://10.0.0.21:2379
      - https://10.0.0.22:2379
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
