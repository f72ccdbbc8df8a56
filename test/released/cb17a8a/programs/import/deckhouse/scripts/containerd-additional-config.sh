mkdir -p /etc/containerd/conf.d
bb-sync-file /etc/containerd/conf.d/mirror.toml - << EOF
[plugins."io.containerd.grpc.v1.cri".registry.mirrors."docker.io"]
  endpoint = ["https://mirror.shop.example.com"]
EOF
