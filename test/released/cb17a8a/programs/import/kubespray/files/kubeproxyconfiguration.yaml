apiVersion: kubeproxy.config.k8s.io/v1alpha1
kind: KubeProxyConfiguration
bindAddress: 0.0.0.0
clientConnection: {}
clusterCIDR: 10.233.64.0/18
hostnameOverride: node1
mode: ipvs
nodePortAddresses: []
