# Lines for a master: signs with the local CA, which needs neither etcd nor an API server.
sign_kubelet() {
  umask 077
  mkdir -p /run/kvorum-kubelet
  cat > /run/kvorum-kubelet/kubeadm.yaml << END
apiVersion: kubeadm.k8s.io/@api@
kind: ClusterConfiguration
kubernetesVersion: $(kubeadm version -o short)
certificatesDir: @pki@
END
  credentials=$(kubeadm kubeconfig user --config=/run/kvorum-kubelet/kubeadm.yaml --org=system:nodes --client-name="$user" |
    sed -n 's/^ *client-\(certificate\|key\)-data: //p' | while read -r part; do base64 -d <<< "$part"; done)
  rm -r /run/kvorum-kubelet
}
