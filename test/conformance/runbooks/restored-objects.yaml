# Objects that are hard to restore. The test adds owners, and lets the Job `migrate` finish.
apiVersion: v1
kind: ServiceAccount
metadata: { name: seller, namespace: shop }
---
apiVersion: v1
kind: Secret
metadata: { name: seller-token, namespace: shop, annotations: { kubernetes.io/service-account.name: seller } }
type: kubernetes.io/service-account-token
---
apiVersion: v1
kind: Secret
metadata: { name: password, namespace: shop }
stringData: { password: correct horse }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: texts, namespace: shop, annotations: { 'example.org/a.b': '"uid": "x",' } }
data:
  uid: "status:\n---\n  uid: 1,\n\t}\n"
  status: '{'
  signs: 'цена \ " % & <a> ,'
  number: '010'
  empty: ''
---
apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  capacity: { storage: 1Gi }
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  hostPath: { path: /data }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: db, namespace: shop }
spec:
  serviceName: db
  selector: { matchLabels: { app: db } }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete }
  template:
    metadata: { labels: { app: db } }
    spec: { containers: [{ name: main, image: example.org/main:1 }] }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
---
apiVersion: v1
kind: Service
metadata: { name: db, namespace: shop }
spec: { clusterIP: None, selector: { app: db }, ports: [{ port: 5432 }] }
---
apiVersion: v1
kind: Service
metadata: { name: front, namespace: shop }
spec: { type: NodePort, selector: { app: front }, ports: [{ port: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: bank, namespace: shop }
spec: { clusterIP: 10.96.0.77, ports: [{ port: 443 }] }
---
apiVersion: v1
kind: Endpoints
metadata: { name: bank, namespace: shop }
subsets: [{ addresses: [{ ip: 192.0.2.7 }], ports: [{ port: 443 }] }]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: { name: bank-by-hand, namespace: shop, labels: { kubernetes.io/service-name: bank } }
addressType: IPv4
endpoints: [{ addresses: [192.0.2.8] }]
ports: [{ port: 443 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: front, namespace: shop }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: front } }
  template:
    metadata: { labels: { app: front } }
    # A server-side apply would reject the repeated variable.
    spec: { containers: [{ name: main, image: example.org/main:1, env: [{ name: A, value: x }, { name: A }] }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: migrate, namespace: shop }
spec:
  template:
    spec: { restartPolicy: Never, containers: [{ name: main, image: example.org/main:1 }] }
---
apiVersion: batch/v1
kind: Job
metadata: { name: import, namespace: shop }
spec:
  template:
    spec: { restartPolicy: Never, containers: [{ name: main, image: example.org/main:1 }] }
---
apiVersion: v1
kind: Pod
metadata: { name: tool, namespace: shop }
spec: { serviceAccountName: seller, containers: [{ name: main, image: example.org/main:1 }] }
---
apiVersion: example.org/v1
kind: Database
metadata: { name: orders, namespace: shop }
spec: { size: 9007199254740991, rules: [[], [{}], [[1, null]]], status: kept }
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: closed, namespace: shop }
spec: { podSelector: {}, egress: [{}] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: 'shop:a seller', namespace: shop }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: seller }]
---
apiVersion: v1
kind: ResourceQuota
metadata: { name: limits, namespace: shop }
spec: { hard: { pods: '20', secrets: '20' } }
