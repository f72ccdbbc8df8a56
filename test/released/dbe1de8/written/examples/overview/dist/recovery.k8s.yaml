apiVersion: v1
kind: Pod
metadata:
  labels:
    app.kubernetes.io/name: etcd-restore
  name: etcd-restore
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
        - etcdutl
        - snapshot
        - restore
        - /snapshot/snapshot.db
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
        - mountPath: /snapshot/snapshot.db
          name: snapshot
          readOnly: true
  nodeName: master-0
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
        path: /var/backups/etcd/snapshot.db
        type: File
      name: snapshot
