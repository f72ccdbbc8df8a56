apiVersion: deckhouse.io/v1
kind: ClusterConfiguration
clusterType: Static
podSubnetCIDR: 10.111.0.0/16
serviceSubnetCIDR: 10.222.0.0/16
podSubnetNodeCIDRPrefix: "24"
kubernetesVersion: Automatic
clusterDomain: cluster.local
---
apiVersion: deckhouse.io/v1
kind: StaticClusterConfiguration
internalNetworkCIDRs:
  - 10.0.0.0/24
---
apiVersion: deckhouse.io/v1
kind: InitConfiguration
deckhouse:
  imagesRepo: registry.deckhouse.io/deckhouse/ce
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: cni-cilium
spec:
  enabled: true
  settings:
    tunnelMode: VXLAN
  version: 1
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: control-plane-manager
spec:
  enabled: true
  settings:
    apiserver:
      auditLog:
        output: File
        path: /var/log/kube-audit
      auditPolicyEnabled: true
      basicAuditPolicyEnabled: true
      certSANs:
        - api.example.com
        - 10.0.0.9
      loadBalancer:
        port: 443
        sourceRanges:
          - 10.0.0.0/8
    etcd:
      backup:
        enabled: true
      maxDbSize: 4294967296
    failedNodePodEvictionTimeoutSeconds: 60
    nodeMonitorGracePeriodSeconds: 20
  version: 2
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: deckhouse
spec:
  enabled: true
  settings:
    releaseChannel: Stable
  version: 1
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: global
spec:
  settings:
    highAvailability: true
    modules:
      https:
        mode: CertManager
      placement:
        customTolerationKeys:
          - example.com/database
      publicDomainTemplate: "%s.apps.example.com"
  version: 2
