apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/name: etcd-restore
  name: snapshot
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
      image: registry.k8s.io/etcd:3.6.6-0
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
        - restic
        - --no-cache
        - restore
        - latest
        - --tag=etcd-backup
        - --host=etcd-backup
        - --target=/restore/fetched
      env:
        - name: POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: TMPDIR
          value: /restore
        - name: HOME
          value: /restore
      envFrom:
        - secretRef:
            name: restic
      image: docker.io/restic/restic:0.18.0
      imagePullPolicy: IfNotPresent
      name: fetch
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
    - command:
        - /bin/sh
        - -c
        - own text 5a17885ed2e4
      env:
        - name: FROM
          value: /restore/fetched
        - name: TO
          value: /restore/checked
        - name: GIVEN
          value: the newest copy of etcd-backup
        - name: ENCRYPTED
          value: "false"
      image: docker.io/library/busybox:1.37.0
      imagePullPolicy: IfNotPresent
      name: check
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
    - command:
        - /bin/sh
        - -c
        - own text 8878e9b708bc
      env:
        - name: FROM
          value: /restore/checked
        - name: TO
          value: /restore/unpacked
        - name: GIVEN
          value: the newest copy of etcd-backup
        - name: COPIED
          value: "false"
      image: docker.io/library/busybox:1.37.0
      imagePullPolicy: IfNotPresent
      name: unpack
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
    - command:
        - etcdutl
        - snapshot
        - restore
        - /restore/unpacked
        - --data-dir=/restore/data
        - --name=restored
        - --initial-cluster=restored=http://127.0.0.1:2380
        - --initial-advertise-peer-urls=http://127.0.0.1:2380
        - --initial-cluster-token=kvorum-restore-pod
      image: registry.k8s.io/etcd:3.6.6-0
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
  restartPolicy: Never
  securityContext:
    runAsGroup: 0
    runAsUser: 0
    seccompProfile:
      type: RuntimeDefault
  terminationGracePeriodSeconds: 5
  tolerations:
    - key: node-role.kubernetes.io/control-plane
      operator: Exists
  volumes:
    - emptyDir:
        sizeLimit: 10Gi
      name: store
