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
  version: 2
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
  version: 2
---
apiVersion: v1
kind: Secret
metadata:
  name: audit-policy
  namespace: kube-system
stringData:
  audit-policy.yaml: |
    apiVersion: audit.k8s.io/v1
    kind: Policy
    omitStages:
      - RequestReceived
    rules:
      - level: None
        verbs:
          - get
        nonResourceURLs:
          - /healthz*
          - /livez*
          - /readyz*
          - /version
          - /openapi*
          - /api*
      - level: None
        resources:
          - group: ""
            resources:
              - events
          - group: events.k8s.io
            resources:
              - events
          - group: coordination.k8s.io
            resources:
              - leases
      - level: Metadata
        resources:
          - group: ""
            resources:
              - secrets
              - serviceaccounts/token
          - group: authentication.k8s.io
            resources:
              - tokenreviews
      - level: None
        userGroups:
          - system:nodes
        verbs:
          - get
          - list
          - watch
      - level: None
        users:
          - system:apiserver
          - system:kube-controller-manager
          - system:kube-scheduler
          - system:kube-proxy
          - system:serviceaccount:kube-system:kube-proxy
        verbs:
          - get
          - list
          - watch
      - level: Request
        resources:
          - group: ""
            resources:
              - pods/exec
              - pods/attach
              - pods/portforward
              - pods/proxy
              - services/proxy
              - nodes/proxy
      - level: Request
        verbs:
          - create
          - update
          - patch
          - delete
          - deletecollection
        resources:
          - group: rbac.authorization.k8s.io
          - group: admissionregistration.k8s.io
          - group: certificates.k8s.io
          - group: apiregistration.k8s.io
      - level: Metadata
        userGroups:
          - system:unauthenticated
      - level: Metadata
        verbs:
          - create
          - update
          - patch
          - delete
          - deletecollection
type: Opaque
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
  name: deckhouse
spec:
  enabled: true
  settings:
    releaseChannel: Stable
  version: 1
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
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
    count: 2
    labelSelector:
      matchLabels:
        node-group: master
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: worker
spec:
  nodeType: Static
  staticInstances:
    count: 2
    labelSelector:
      matchLabels:
        node-group: worker
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    node-group: master
  name: master-1
spec:
  address: 10.0.0.11
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    node-group: master
  name: master-2
spec:
  address: 10.0.0.12
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    node-group: worker
  name: worker-0
spec:
  address: 10.0.0.20
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1alpha2
kind: StaticInstance
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  labels:
    node-group: worker
  name: worker-1
spec:
  address: 10.0.0.21
  credentialsRef:
    apiVersion: deckhouse.io/v1alpha2
    kind: SSHCredentials
    name: static-nodes
---
apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: cloud-provider-yandex
spec:
  enabled: true
---
apiVersion: deckhouse.io/v1
kind: YandexInstanceClass
metadata:
  name: burst
spec:
  cores: 8
  diskType: network-ssd
  imageID: fd80example0image000
  memory: 16384
---
apiVersion: deckhouse.io/v1
kind: NodeGroup
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: burst
spec:
  cloudInstances:
    classReference:
      kind: YandexInstanceClass
      name: burst
    maxPerZone: 5
    minPerZone: 0
    zones:
      - ru-central1-a
      - ru-central1-d
  nodeType: CloudEphemeral
