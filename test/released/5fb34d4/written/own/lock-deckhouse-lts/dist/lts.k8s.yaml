apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: global
spec:
  settings:
    highAvailability: true
  version: 2
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: control-plane-manager
spec:
  enabled: true
  settings:
    apiserver:
      auditLog:
        output: Stdout
      basicAuditPolicyEnabled: true
      loadBalancer:
        annotations:
          team: platform
        port: 6443
        sourceRanges:
          - 10.0.0.0/8
    etcd:
      backup:
        enabled: true
  version: 2
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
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
  name: deckhouse
spec:
  enabled: true
  settings:
    releaseChannel: LTS
  version: 1
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: master
spec:
  disruptions:
    approvalMode: Manual
  nodeTemplate:
    labels:
      node-role.kubernetes.io/control-plane: ""
      node-role.kubernetes.io/master: ""
    taints:
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
  nodeType: Static
  staticInstances:
    count: 1
    labelSelector:
      matchLabels:
        node-group: master
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: arbiter
spec:
  disruptions:
    approvalMode: Manual
  nodeTemplate:
    labels:
      node.deckhouse.io/etcd-arbiter: ""
    taints:
      - effect: NoSchedule
        key: node.deckhouse.io/etcd-arbiter
  nodeType: Static
  staticInstances:
    count: 1
    labelSelector:
      matchLabels:
        node-group: arbiter
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  labels:
    node-group: master
  name: master-1
spec:
  address: 10.0.1.11
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  labels:
    node-group: arbiter
  name: arbiter-0
spec:
  address: 10.0.1.12
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  name: mirrored
spec:
  cri:
    type: Containerd
  nodeType: Static
---
apiVersion: deckhouse.io/v1alpha1
kind: NodeGroupConfiguration
metadata:
  name: mirror.sh
spec:
  bundles:
    - "*"
  content: |
    touch /etc/containerd/conf.d/mirror.toml
  nodeGroups:
    - mirrored
  weight: 31
