# shellcheck shell=sh
# kubeadm lists only the host itself in the etcd manifest of the first master, and of every master after an upgrade. With an empty
# data directory, such an etcd starts a new cluster. With --initial-cluster-state=existing it exits instead. A member that has data
# ignores the flag.

write_patch() {
  # An etcd without data must not start a new cluster.
  echo '[{"op": "add", "path": "/spec/containers/0/command/-", "value": "--initial-cluster-state=existing"}]' > @patch@
}
