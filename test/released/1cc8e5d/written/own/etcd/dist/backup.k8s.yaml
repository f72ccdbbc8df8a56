apiVersion: batch/v1
kind: CronJob
metadata:
  labels:
    app.kubernetes.io/name: etcd-backup
  name: nightly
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
                - own text 7c6ecaf35ccb
              env:
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: KEEP
                  value: "14"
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
                - own text 640d0b0843a7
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
                  value: "25"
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
              image: registry.k8s.io/etcd:3.5.24-0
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
              image: registry.k8s.io/etcd:3.5.24-0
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
              image: registry.k8s.io/etcd:3.5.24-0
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
                - own text a74858567a67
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
                - age
                - --encrypt
                - --recipient=age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p
                - --output=/scratch/out/snapshot.db.age
                - /scratch/snapshot.db
              image: example.com/age:1.2.1
              imagePullPolicy: IfNotPresent
              name: encrypt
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
                - /bin/sh
                - -c
                - own text af752ede0202
              env:
                - name: WORK
                  value: /scratch
                - name: BACKUPS
                  value: /backups
                - name: ENCRYPTED
                  value: "yes"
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
            - command:
                - rclone
                - --log-level=NOTICE
                - copy
                - --immutable
                - /scratch/out
                - backup:etcd/nightly/$(POD_NAME)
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
                - rclone
                - --log-level=NOTICE
                - sync
                - /scratch/out
                - backup:etcd/nightly/latest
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
                path: /srv/etcd-backup
                type: DirectoryOrCreate
              name: backups
            - hostPath:
                path: /etc/kubernetes/pki/etcd
                type: Directory
              name: pki
  schedule: 30 1 * * *
  startingDeadlineSeconds: 1800
  successfulJobsHistoryLimit: 3
  timeZone: Europe/Moscow
---
apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/name: etcd-restore
  name: look
  namespace: recovery
spec:
  activeDeadlineSeconds: 14400
  automountServiceAccountToken: false
  containers:
    - command:
        - etcd
        - --name=restored
        - --data-dir=/restore/data
        - --listen-client-urls=http://127.0.0.1:2379
        - --advertise-client-urls=http://127.0.0.1:2379
        - --listen-peer-urls=http://127.0.0.1:2380
        - --initial-advertise-peer-urls=http://127.0.0.1:2380
        - --initial-cluster=restored=http://127.0.0.1:2380
        - --initial-cluster-state=existing
      image: registry.k8s.io/etcd:3.5.24-0
      imagePullPolicy: IfNotPresent
      name: etcd
      readinessProbe:
        exec:
          command:
            - etcdctl
            - --endpoints=http://127.0.0.1:2379
            - endpoint
            - health
        periodSeconds: 5
        timeoutSeconds: 6
      resources:
        limits:
          memory: 2Gi
        requests:
          cpu: 100m
          memory: 256Mi
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
            - ALL
        readOnlyRootFilesystem: true
      volumeMounts:
        - mountPath: /restore
          name: store
  enableServiceLinks: false
  initContainers:
    - command:
        - etcdutl
        - snapshot
        - restore
        - /snapshot/snapshot.db
        - --data-dir=/restore/data
        - --name=restored
        - --initial-cluster=restored=http://127.0.0.1:2380
        - --initial-advertise-peer-urls=http://127.0.0.1:2380
        - --initial-cluster-token=kvorum-restore-pod
      image: registry.k8s.io/etcd:3.5.24-0
      imagePullPolicy: IfNotPresent
      name: restore
      resources:
        limits:
          memory: 2Gi
        requests:
          cpu: 100m
          memory: 256Mi
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
            - ALL
        readOnlyRootFilesystem: true
      volumeMounts:
        - mountPath: /restore
          name: store
        - mountPath: /snapshot/snapshot.db
          name: snapshot
          readOnly: true
  nodeName: m0
  restartPolicy: Never
  securityContext:
    runAsGroup: 0
    runAsUser: 0
    seccompProfile:
      type: RuntimeDefault
  terminationGracePeriodSeconds: 5
  tolerations:
    - operator: Exists
  volumes:
    - emptyDir:
        sizeLimit: 5Gi
      name: store
    - hostPath:
        path: /srv/etcd-backup/x/snapshot.db
        type: File
      name: snapshot
