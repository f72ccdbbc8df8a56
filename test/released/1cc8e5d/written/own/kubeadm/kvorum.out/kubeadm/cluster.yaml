scheduler:
  extraArgs:
    - name: config
      value: /etc/kubernetes/scheduler-configuration.yaml
  extraVolumes:
    - name: scheduler-configuration
      hostPath: /etc/kubernetes/scheduler-configuration.yaml
      mountPath: /etc/kubernetes/scheduler-configuration.yaml
      readOnly: true
      pathType: File
