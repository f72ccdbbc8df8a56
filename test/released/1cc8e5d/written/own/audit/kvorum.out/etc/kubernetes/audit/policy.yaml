apiVersion: audit.k8s.io/v1
kind: Policy
omitStages:
  - RequestReceived
rules:
  - level: None
    users:
      - system:kube-proxy
    verbs:
      - watch
    resources:
      - resources:
          - endpoints
          - services
  - level: Metadata
    resources:
      - resources:
          - secrets
          - configmaps
  - level: Request
    verbs:
      - create
      - update
      - patch
      - delete
  - level: Metadata
