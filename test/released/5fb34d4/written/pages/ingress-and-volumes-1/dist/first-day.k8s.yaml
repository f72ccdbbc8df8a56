apiVersion: deckhouse.io/v1
kind: IngressNginxController
metadata:
  name: nginx
spec:
  hostPort:
    httpPort: 80
    httpsPort: 443
  inlet: HostPort
  nodeSelector:
    node.deckhouse.io/group: frontend
---
apiVersion: deckhouse.io/v1alpha1
kind: LocalPathProvisioner
metadata:
  name: local
spec:
  nodeGroups:
    - worker
  path: /opt/local-path-provisioner
