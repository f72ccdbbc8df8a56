apiVersion: v1
kind: Namespace
metadata:
  name: kube-flannel
  labels:
    pod-security.kubernetes.io/enforce: privileged
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: flannel
  namespace: kube-flannel
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: flannel
rules:
  - apiGroups:
      - ""
    resources:
      - pods
    verbs:
      - get
  - apiGroups:
      - ""
    resources:
      - nodes
    verbs:
      - get
      - list
      - watch
  - apiGroups:
      - ""
    resources:
      - nodes/status
    verbs:
      - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: flannel
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: flannel
subjects:
  - kind: ServiceAccount
    name: flannel
    namespace: kube-flannel
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: flannel
  namespace: kube-flannel
data:
  cni-conf.json: '{"name":"cbr0","cniVersion":"0.3.1","plugins":[{"type":"flannel","delegate":{"hairpinMode":true,"isDefaultGateway":true}},{"type":"portmap","capabilities":{"portMappings":true}}]}'
  net-conf.json: '{"Network":"10.244.0.0/16","Backend":{"Type":"vxlan"}}'
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: flannel
  namespace: kube-flannel
  labels:
    app.kubernetes.io/name: flannel
    k8s-app: flannel
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: flannel
  template:
    metadata:
      labels:
        app.kubernetes.io/name: flannel
        k8s-app: flannel
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      serviceAccountName: flannel
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
        - operator: Exists
      initContainers:
        - name: install-plugin
          image: ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3
          command:
            - cp
            - -f
            - /flannel
            - /opt/cni/bin/flannel
          volumeMounts:
            - name: plugins
              mountPath: /opt/cni/bin
        - name: install-config
          image: ghcr.io/flannel-io/flannel:v0.28.9
          command:
            - /opt/bin/install-conf
            - /etc/kube-flannel/cni-conf.json
            - /etc/cni/net.d/10-flannel.conflist
          volumeMounts:
            - name: networks
              mountPath: /etc/cni/net.d
            - name: config
              mountPath: /etc/kube-flannel
      containers:
        - name: flannel
          image: ghcr.io/flannel-io/flannel:v0.28.9
          command:
            - /opt/bin/flanneld
            - --ip-masq
            - --kube-subnet-mgr
            - --iface=$(NODE_IP)
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: NODE_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.hostIP
          resources:
            requests:
              cpu: 100m
              memory: 50Mi
          securityContext:
            capabilities:
              add:
                - NET_ADMIN
                - NET_RAW
          volumeMounts:
            - name: run
              mountPath: /run/flannel
            - name: xtables-lock
              mountPath: /run/xtables.lock
            - name: config
              mountPath: /etc/kube-flannel
      volumes:
        - name: plugins
          hostPath:
            path: /opt/cni/bin
        - name: networks
          hostPath:
            path: /etc/cni/net.d
        - name: run
          hostPath:
            path: /run/flannel
        - name: xtables-lock
          hostPath:
            path: /run/xtables.lock
            type: FileOrCreate
        - name: config
          configMap:
            name: flannel
