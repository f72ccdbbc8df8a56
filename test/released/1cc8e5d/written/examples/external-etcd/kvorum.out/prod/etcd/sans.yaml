etcd-0:
  server:
    - 10.0.0.20
    - etcd-0
  peer:
    - 10.0.0.20
    - etcd-0
etcd-1:
  server:
    - 10.0.0.21
    - etcd-1
  peer:
    - 10.0.0.21
    - etcd-1
etcd-2:
  server:
    - 10.0.0.22
    - etcd-2
  peer:
    - 10.0.0.22
    - etcd-2
