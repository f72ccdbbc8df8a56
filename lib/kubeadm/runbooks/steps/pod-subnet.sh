# The bridge keeps the address that it was created with, and the next Pod would create it again from the file.
forget_pod_subnet() {
  for link in cni0 flannel.1; do
    if ip link show "$link" > /dev/null 2>&1; then ip link delete "$link"; fi
  done
  rm -f /run/flannel/subnet.env
}
