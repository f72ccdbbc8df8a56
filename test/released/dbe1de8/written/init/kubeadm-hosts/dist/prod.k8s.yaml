apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/name: etcd-backup
  name: etcd-backup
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
                - /bin/sh
                - -c
                - own text c04cbd6b177c
              env:
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: KEEP
                  value: "12"
                - name: KEEP_DAYS
                  value: "0"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: prune
              resources:
                limits:
                  memory: 2Gi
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
                - mountPath: /backups
                  name: backups
          enableServiceLinks: false
          initContainers:
            - command:
                - /bin/sh
                - -c
                - own text a94b0ccf9b17
              env:
                - name: HOST_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.hostIP
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: PKI
                  value: /pki
                - name: ENDPOINT
                  value: https://$(HOST_IP):2379
                - name: MIN_FREE
                  value: "17"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: prepare
              resources:
                limits:
                  memory: 2Gi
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
                - mountPath: /backups
                  name: backups
                - mountPath: /pki
                  name: pki
                  readOnly: true
            - command:
                - etcdctl
                - --endpoints=https://$(HOST_IP):2379
                - --cacert=/pki/ca.crt
                - --cert=/pki/healthcheck-client.crt
                - --key=/pki/healthcheck-client.key
                - snapshot
                - save
                - /scratch/snapshot.db
              env:
                - name: HOST_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.hostIP
              image: registry.k8s.io/etcd:3.6.8-0
              imagePullPolicy: IfNotPresent
              name: save
              resources:
                limits:
                  memory: 2Gi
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
                - mountPath: /pki
                  name: pki
                  readOnly: true
            - command:
                - etcdutl
                - snapshot
                - restore
                - /scratch/snapshot.db
                - --data-dir=/scratch/restored
                - --name=restored
                - --initial-cluster=restored=http://127.0.0.1:2380
                - --initial-advertise-peer-urls=http://127.0.0.1:2380
                - --initial-cluster-token=kvorum-backup
              image: registry.k8s.io/etcd:3.6.8-0
              imagePullPolicy: IfNotPresent
              name: restore
              resources:
                limits:
                  memory: 2Gi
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
            - command:
                - etcd
                - --name=restored
                - --data-dir=/scratch/restored
                - --listen-client-urls=http://127.0.0.1:2379
                - --advertise-client-urls=http://127.0.0.1:2379
                - --listen-peer-urls=http://127.0.0.1:2380
                - --initial-advertise-peer-urls=http://127.0.0.1:2380
                - --initial-cluster=restored=http://127.0.0.1:2380
                - --initial-cluster-state=existing
              image: registry.k8s.io/etcd:3.6.8-0
              imagePullPolicy: IfNotPresent
              name: serve
              resources:
                limits:
                  memory: 2Gi
                requests:
                  cpu: 100m
                  memory: 128Mi
              restartPolicy: Always
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - mountPath: /scratch
                  name: work
            - command:
                - /bin/sh
                - -c
                - own text 6dc22d8b62a1
              env:
                - name: HOST_IP
                  valueFrom:
                    fieldRef:
                      fieldPath: status.hostIP
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: PKI
                  value: /pki
                - name: ENDPOINT
                  value: https://$(HOST_IP):2379
                - name: RESTORED
                  value: http://127.0.0.1:2379
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: verify
              resources:
                limits:
                  memory: 2Gi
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
                - mountPath: /backups
                  name: backups
                  readOnly: true
                - mountPath: /pki
                  name: pki
                  readOnly: true
            - command:
                - /bin/sh
                - -c
                - own text 86ba56c53d49
              env:
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: ENCRYPTED
                  value: "no"
              image: docker.io/curlimages/curl:8.14.1
              imagePullPolicy: IfNotPresent
              name: store
              resources:
                limits:
                  memory: 2Gi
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
                - mountPath: /backups
                  name: backups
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
                path: /var/backups/etcd
                type: DirectoryOrCreate
              name: backups
            - hostPath:
                path: /etc/kubernetes/pki/etcd
                type: Directory
              name: pki
  schedule: 0 */6 * * *
  startingDeadlineSeconds: 1800
  successfulJobsHistoryLimit: 3
  timeZone: Etc/UTC
