apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/name: etcd-defragmentation
  name: etcd-defragmentation
  namespace: kube-system
spec:
  concurrencyPolicy: Forbid
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      activeDeadlineSeconds: 3600
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/name: etcd-defragmentation
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - /bin/sh
                - -c
                - own text 67ab0fa28bf2
              env:
                - name: HOST_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.hostIP
                - name: WORK
                  value: /scratch
                - name: PKI
                  value: /pki
                - name: ENDPOINT
                  value: https://$(HOST_IP):2379
                - name: MINIMUM_UNUSED
                  value: "30"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: defragment
              resources:
                limits:
                  memory: 128Mi
                requests:
                  cpu: 50m
                  memory: 32Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /pki
                  name: pki
                  readOnly: true
          enableServiceLinks: false
          nodeSelector:
            node-role.kubernetes.io/control-plane: ""
          restartPolicy: Never
          securityContext:
            runAsGroup: 0
            runAsUser: 0
            seccompProfile:
              type: RuntimeDefault
          tolerations:
            - key: node-role.kubernetes.io/control-plane
              operator: Exists
          volumes:
            - emptyDir:
                sizeLimit: 16Mi
              name: work
            - hostPath:
                path: /etc/kubernetes/pki/etcd
                type: Directory
              name: pki
  schedule: 30 1 * * *
  startingDeadlineSeconds: 1800
  successfulJobsHistoryLimit: 3
  timeZone: Etc/UTC
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: etcd-defragmentation
  namespace: kube-system
spec:
  groups:
    - name: etcd-defragmentation
      rules:
        - alert: EtcdCronJobFailed
          annotations:
            description: '`kubectl -n kube-system get jobs` lists its Jobs, `kubectl -n kube-system logs job/NAME --all-containers` says why. See "By alert" in runbooks/README.md of the cluster.'
            summary: The last run of the CronJob etcd-defragmentation has failed
          expr: kube_cronjob_status_last_schedule_time{namespace="kube-system",cronjob="etcd-defragmentation"} > (kube_cronjob_status_last_successful_time{namespace="kube-system",cronjob="etcd-defragmentation"} or kube_cronjob_status_last_schedule_time{namespace="kube-system",cronjob="etcd-defragmentation"} * 0)
          for: 3900s
          labels:
            severity: warning
        - alert: EtcdCronJobNotStarted
          annotations:
            description: '`kubectl -n kube-system describe cronjob etcd-defragmentation` says why. If it does not, look at kube-controller-manager. See "By alert" in runbooks/README.md of the cluster.'
            summary: The CronJob etcd-defragmentation does not start
          expr: time() - kube_cronjob_next_schedule_time{namespace="kube-system",cronjob="etcd-defragmentation"} > 1800
          for: 10m
          labels:
            severity: warning
        - alert: EtcdCronJobSuspended
          annotations:
            description: "`kubectl -n kube-system patch cronjob etcd-defragmentation -p '{\"spec\":{\"suspend\":false}}'` makes it go on. See \"By alert\" in runbooks/README.md of the cluster."
            summary: The CronJob etcd-defragmentation has been suspended, or gone, for a day
          expr: kube_cronjob_spec_suspend{namespace="kube-system",cronjob="etcd-defragmentation"} == 1 or absent(kube_cronjob_info{namespace="kube-system",cronjob="etcd-defragmentation"})
          for: 1d
          labels:
            severity: warning
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  labels:
    release: kube-prometheus-stack
  name: etcd
  namespace: kube-system
spec:
  groups:
    - name: etcd
      rules:
        - alert: EtcdQuorumAtRisk
          annotations:
            description: Look at the hosts, and at the Pods of etcd in kube-system. A member that is lost permanently has to be replaced. See "By alert" in runbooks/README.md of the cluster.
            summary: Of 3 etcd members, {{ $value }} are there. With fewer than 2 the cluster stops
          expr: (count(etcd_server_has_leader{job=~".*etcd.*"} == 1) or vector(0)) <= 2
          for: 3m
          labels:
            severity: critical
        - alert: EtcdDatabaseNearQuota
          annotations:
            description: At 100 % etcd takes no more writes. Defragment the members, look for what fills it, or raise the quota. See "By alert" in runbooks/README.md of the cluster.
            summary: The database of {{ $labels.instance }} has reached {{ $value | printf "%.0f" }} % of its quota
          expr: 100 * etcd_mvcc_db_total_size_in_bytes{job=~".*etcd.*"} / etcd_server_quota_backend_bytes{job=~".*etcd.*"} > 80
          for: 10m
          labels:
            severity: warning
        - alert: EtcdDatabaseNearQuota
          annotations:
            description: At 100 % etcd takes no more writes. Defragment the members, look for what fills it, or raise the quota. See "By alert" in runbooks/README.md of the cluster.
            summary: The database of {{ $labels.instance }} has reached {{ $value | printf "%.0f" }} % of its quota
          expr: 100 * etcd_mvcc_db_total_size_in_bytes{job=~".*etcd.*"} / etcd_server_quota_backend_bytes{job=~".*etcd.*"} > 95
          for: 10m
          labels:
            severity: critical
        - alert: EtcdDiskSlow
          annotations:
            description: etcd needs a disk of its own, an SSD. Look for what else writes to it. See "By alert" in runbooks/README.md of the cluster.
            summary: The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a write of etcd
          expr: histogram_quantile(0.99, sum by (instance, le) (rate(etcd_disk_wal_fsync_duration_seconds_bucket{job=~".*etcd.*"}[5m]))) > 0.1
          for: 10m
          labels:
            severity: warning
