# Nothing fails without these rights until a node joins, or renews its certificate.
verdict() {
  check_node_rights() {
    local advice rank=$RANK_LATENT severity=problem
    if advice=$(restore_bindings bootstrap approval); then
      for host in $masters $workers; do
        if [ -n "${answers[$host joining]-}" ]; then rank=$RANK_JOINING_MASTER; fi
      done
      # kubeadm documents how to approve new nodes by hand, and the owner of a cluster that was built by hand may do so.
      if [[ $rank = "$RANK_LATENT" && ${answers[$admin_master record]-} = none ]] && ! grep -q '^denied bootstrap ' "$work/$admin_master"; then severity=note; fi
      found join-denied "$rank" "$severity" '' 'no node can join, because a new kubelet may not request its certificate, or nothing approves the request. Restore the bindings of kubeadm: %s' "$advice"
    fi
    if advice=$(restore_bindings rotation); then
      found kubelet-rotation-denied "$RANK_LATENT" problem '' 'kubelets cannot renew their certificates, because their requests are no longer approved. Allow it again: %s' "$advice"
    fi
  }
  # restore_bindings RIGHT...: the commands for those that are denied. They also correct a binding that exists. Fails if none is denied.
  restore_bindings() {
    local right name role group commands=''
    while read -r right name role group; do
      if [[ " $* " != *" $right "* ]] || ! grep -q "^denied $right " "$work/$admin_master"; then continue; fi
      commands+=" && $own_kubectl create clusterrolebinding $name --clusterrole=$role --group=$group --dry-run=client -o yaml | $own_kubectl auth reconcile -f -"
    done << 'BINDINGS'
# @node_bindings@
BINDINGS
    [ -n "$commands" ] && as_command "${commands# && }"
  }
  if [ -n "$admin_master" ]; then check_node_rights; fi
}
