apiVersion: deckhouse.io/v1
kind: ClusterConfiguration
clusterType: Cloud
cloud:
  provider: Yandex
  prefix: prod
podSubnetCIDR: 10.111.0.0/16
serviceSubnetCIDR: 10.222.0.0/16
podSubnetNodeCIDRPrefix: "24"
kubernetesVersion: Automatic
clusterDomain: cluster.local
---
apiVersion: deckhouse.io/v1
kind: YandexClusterConfiguration
layout: Standard
provider:
  cloudID: b1g0example0cloud000
  folderID: b1g0example0folder00
  serviceAccountJSON: <secret:file:~/.config/yandex-cloud/key.json>
masterNodeGroup:
  replicas: 3
  instanceClass:
    cores: 4
    memory: 8192
    imageID: fd80example0image000
    platform: standard-v3
    diskSizeGB: 60
    diskType: network-ssd
    etcdDiskSizeGb: 20
nodeNetworkCIDR: 10.0.0.0/22
sshPublicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIPlaceholderReplaceItWithYourOwnPublicKey000 placeholder
zones:
  - ru-central1-a
  - ru-central1-d
  - ru-central1-e
nodeGroups:
  - name: system
    replicas: 2
    zones:
      - ru-central1-a
      - ru-central1-d
    nodeTemplate:
      labels:
        node-role.deckhouse.io/system: ""
      taints:
        - key: dedicated.deckhouse.io
          value: system
          effect: NoExecute
    instanceClass:
      cores: 4
      memory: 8192
      imageID: fd80example0image000
      platform: standard-v3
existingNetworkID: enp0example0network0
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
  name: control-plane-manager
spec:
  enabled: true
  settings:
    apiserver:
      auditPolicyEnabled: true
      basicAuditPolicyEnabled: true
    etcd:
      backup:
        enabled: true
  version: 3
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
      publicDomainTemplate: "%s.k8s.example.com"
  version: 2
