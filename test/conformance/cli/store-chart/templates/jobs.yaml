{{- $jobs := dict "setup" "pre-install" "migrate" "pre-install, pre-upgrade" "after" "post-upgrade,post-rollback" "uninstall" "pre-delete" "undo" "pre-rollback" "probe" "test" }}
{{- if .Values.hasSeed }}{{ $_ := set $jobs "seed" "" }}{{ end }}
{{- if .Values.hasRandomJob }}{{ $_ := set $jobs (printf "once-%s" (randAlpha 8 | lower)) "" }}{{ end }}
{{- range $name, $hook := $jobs }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  {{- if $hook }}
  annotations: { helm.sh/hook: {{ quote $hook }} }
  {{- end }}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{ name: main, image: "images.example.org/store:{{ $.Values.tag }}" }]
{{- end }}
