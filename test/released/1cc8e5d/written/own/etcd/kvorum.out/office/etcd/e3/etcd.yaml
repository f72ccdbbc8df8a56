apiVersion: v1
kind: Pod
metadata:
  name: etcd
  namespace: kube-system
  labels:
    component: etcd
    tier: control-plane
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  priority: 2000001000
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  containers:
    - name: etcd
      image: registry.k8s.io/etcd:3.5.24-0
      imagePullPolicy: IfNotPresent
      command:
        - etcd
        - --name=e3
        - --data-dir=/var/lib/etcd
        - --listen-client-urls=https://10.5.0.3:2379
        - --advertise-client-urls=https://10.5.0.3:2379
        - --listen-peer-urls=https://10.5.0.3:2380
        - --initial-advertise-peer-urls=https://10.5.0.3:2380
        - --initial-cluster=e1=https://10.5.0.1:2380,e2=https://10.5.0.2:2380,e3=https://10.5.0.3:2380
        - --initial-cluster-state=new
        - --initial-cluster-token=office-1
        - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
        - --client-cert-auth=true
        - --cert-file=/etc/kubernetes/pki/etcd/server.crt
        - --key-file=/etc/kubernetes/pki/etcd/server.key
        - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
        - --peer-client-cert-auth=true
        - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
        - --peer-key-file=/etc/kubernetes/pki/etcd/peer.key
        - --listen-metrics-urls=http://127.0.0.1:2381
        - --experimental-initial-corrupt-check=true
        - --experimental-watch-progress-notify-interval=5s
      resources:
        requests:
          cpu: 100m
          memory: 100Mi
      startupProbe:
        httpGet:
          host: 127.0.0.1
          path: /health?serializable=true
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        timeoutSeconds: 15
        failureThreshold: 24
        initialDelaySeconds: 10
      livenessProbe:
        httpGet:
          host: 127.0.0.1
          path: /health?serializable=true
          port: 2381
          scheme: HTTP
        periodSeconds: 10
        timeoutSeconds: 15
        failureThreshold: 8
      volumeMounts:
        - name: data
          mountPath: /var/lib/etcd
        - name: pki
          mountPath: /etc/kubernetes/pki/etcd
          readOnly: true
  volumes:
    - name: data
      hostPath:
        path: /var/lib/etcd
        type: DirectoryOrCreate
    - name: pki
      hostPath:
        path: /etc/kubernetes/pki/etcd
        type: Directory
