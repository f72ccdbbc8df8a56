# shellcheck disable=SC2016 # the backticks are a part of the messages
# What status.sh says about the defaults that only a new cluster gets.

hardening() {
  found default-not-chosen "$RANK_RISK" note '' 'the cluster is not hardened: kubelets are not verified, and any Pod can be root on a node. To keep it so, set `hardening: false` on Kubeadm. To harden it, set `hardening: true` and run %s' "$(as_command 'npx kvorum apply')"
}

backup_namespace() {
  found default-not-chosen "$RANK_RISK" note '' 'the etcd backup runs in the namespace default, which must therefore admit privileged Pods. To keep it there, set `namespace` of `etcd.backup` to default. To move it, set kube-system, create its Secrets there, and run %s' "$(as_command 'npx kvorum apply')"
}

ask_for_chain() {
  if [ "$(grep -sc 'BEGIN CERTIFICATE' @ca_file@)" -gt 1 ] 2> /dev/null; then echo 'ca-chain yes'; fi
}

# Without a chain, both values trust the same certificate.
client_ca() {
  for host in $masters; do
    [ -n "${answers[$host ca-chain]-}" ] || continue
    found default-not-chosen "$RANK_RISK" note '' 'every CA below the root in ca.crt can issue an administrator. To keep it so, set `clientCa` of Kubeadm to chain. To trust only the CA of the cluster, set it to signing and run %s' "$(as_command 'npx kvorum apply')"
    break
  done
}

unread() {
  found defaults-unread "$RANK_RISK" note '' 'the cluster was adopted without checking whether it is hardened and which CAs it trusts. To read that from the cluster, run %s' "$(as_command 'npx kvorum apply')"
}
