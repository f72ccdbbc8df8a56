apiVersion: deckhouse.io/v1alpha1
kind: ModuleConfig
metadata:
  name: control-plane-manager
spec:
  enabled: true
  settings:
    apiserver:
      auditPolicyEnabled: true
      basicAuditPolicyEnabled: true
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
        users:
          - system:serviceaccount:shop:cache
        verbs:
          - get
          - watch
      - level: Metadata
        resources:
          - group: ""
            resources:
              - secrets
              - configmaps
      - level: Request
        verbs:
          - create
          - update
          - patch
        resources:
          - group: apps
type: Opaque
