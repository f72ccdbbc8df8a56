{{- $password := .Values.password | default (randAlphaNum 24) }}
{{- $ca := genCA "store" 30 }}
{{- $certificate := genSignedCert "store.shop.svc" nil (list "store.shop.svc") 30 $ca }}
apiVersion: v1
kind: Secret
metadata: { name: login }
data:
  password: {{ b64enc $password }}
stringData:
  url: postgres://store:{{ $password }}@{{ .Values.host }}/store
---
apiVersion: v1
kind: Secret
metadata: { name: tls }
data:
  tls.crt: {{ b64enc $certificate.Cert }}
  tls.key: {{ b64enc $certificate.Key }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: store }
webhooks:
  {{- range .Values.webhooks }}
  - name: {{ . }}.store.example.org
    admissionReviewVersions: [v1]
    sideEffects: None
    clientConfig:
      service: { name: store, namespace: {{ $.Release.Namespace }} }
      caBundle: {{ b64enc $ca.Cert }}
  {{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: store }
spec:
  selector: { matchLabels: { app: store } }
  template:
    metadata:
      labels: { app: store, kubernetes: "{{ .Capabilities.KubeVersion.Version }}" }
      annotations: { checksum/login: {{ sha256sum $password | quote }} }
    spec:
      containers: [{ name: main, image: "images.example.org/store:{{ .Values.tag }}" }]
---
apiVersion: v1
kind: List
items:
  {{- range .Values.maps }}
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: {{ . }} } }
  {{- end }}
