apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/name: etcd-backup
  name: copy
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
            app.kubernetes.io/name: etcd-backup
        spec:
          automountServiceAccountToken: false
          containers:
            - command:
                - rclone
                - --log-level=NOTICE
                - sync
                - /archive
                - backup:etcd/copy/latest
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: TMPDIR
                  value: /scratch/tmp
                - name: HOME
                  value: /scratch/tmp
              envFrom:
                - secretRef:
                    name: rclone
              image: docker.io/rclone/rclone:1.70
              imagePullPolicy: IfNotPresent
              name: copy-off-cluster-latest
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /archive/etcd-backup.tar.gz
                  name: archive
                  readOnly: true
          enableServiceLinks: false
          initContainers:
            - command:
                - /bin/sh
                - -c
                - own text 28d68a117a2b
              env:
                - name: WORK
                  value: /scratch
                - name: ARCHIVE
                  value: /archive/etcd-backup.tar.gz
                - name: MAX_AGE
                  value: "93600"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: check
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /archive/etcd-backup.tar.gz
                  name: archive
                  readOnly: true
            - command:
                - rclone
                - --log-level=NOTICE
                - copy
                - --immutable
                - /archive
                - backup:etcd/copy/$(POD_NAME)
              env:
                - name: POD_NAME
                  valueFrom:
                    fieldRef:
                      fieldPath: metadata.name
                - name: TMPDIR
                  value: /scratch/tmp
                - name: HOME
                  value: /scratch/tmp
              envFrom:
                - secretRef:
                    name: rclone
              image: docker.io/rclone/rclone:1.70
              imagePullPolicy: IfNotPresent
              name: copy-off-cluster
              resources:
                limits:
                  memory: 1Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
                - mountPath: /archive/etcd-backup.tar.gz
                  name: archive
                  readOnly: true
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
                sizeLimit: 10Gi
              name: work
            - hostPath:
                path: /var/lib/etcd/etcd-backup.tar.gz
                type: File
              name: archive
  schedule: 30 1 * * *
  startingDeadlineSeconds: 21600
  successfulJobsHistoryLimit: 3
  timeZone: Etc/UTC
