apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
  name: global
spec:
  settings:
    highAvailability: false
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
  version: 3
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
  nodeType: CloudPermanent
---
apiVersion: deckhouse.io/v1
kind: YandexInstanceClass
metadata:
  name: worker
spec:
  cores: 4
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
  name: worker
spec:
  cloudInstances:
    classReference:
      kind: YandexInstanceClass
      name: worker
    maxPerZone: 1
    minPerZone: 1
  nodeType: CloudEphemeral
