apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection:
  kubeconfig: /etc/kubernetes/scheduler.conf
leaderElection:
  leaderElect: true
extenders:
  - urlPrefix: https://10.96.0.50/scheduler
    filterVerb: filter
    prioritizeVerb: prioritize
    weight: 1
    enableHTTPS: true
    tlsConfig:
      serverName: near-storage.scheduling.svc
      caData: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JSUJNRENCNDZBREFnRUNBaFJreW9jNDh0WVlCSTFTb2Q0UlJlSjJnazlhTkRBRkJnTXJaWEF3RFRFTE1Ba0cKQTFVRUF3d0NZMkV3SUJjTk1qWXhNVEl5TVRJek1qUXpXaGdQTWpFeU5qRXdNamt4TWpNeU5ETmFNQTB4Q3pBSgpCZ05WQkFNTUFtTmhNQ293QlFZREsyVndBeUVBMkFtRldWeS9ONzFsclYzb0tmTk02c1FuZ2VaQ3FCUUZiQlhpCm5yeTMxbk9qVXpCUk1CMEdBMVVkRGdRV0JCUjl4UVgwOWMzWWVHK0NWSFdtYjFtN2dHVnczREFmQmdOVkhTTUUKR0RBV2dCUjl4UVgwOWMzWWVHK0NWSFdtYjFtN2dHVnczREFQQmdOVkhSTUJBZjhFQlRBREFRSC9NQVVHQXl0bApjQU5CQU9PSnBUK1VaUWcxbDdNbE9PdmRVcHEvdlMrbUdoaHNWa29LU285MW55cVRxWWN5RHVodVdBbzdDMEYwCnlEREZiUXFhOWpRampHYkdVZ2MwcjVpTlpRZz0KLS0tLS1FTkQgQ0VSVElGSUNBVEUtLS0tLQo=
    httpTimeout: 10s
    nodeCacheCapable: true
    ignorable: true
