# shellcheck shell=sh

# edit_corefile ZONES FORMER: copies a Corefile with the program's settings, and leaves the rest as it is. ZONES has words such as
# `corp.example=10.0.0.53,10.0.0.54`, with `.` for the upstream servers. FORMER has the zones that the program has had before.
edit_corefile() {
  awk -v zones="$1" -v former="$2" '
    function print_stub(name) { printf "%s:53 {\n    errors\n    cache 30\n    forward . %s\n}\n", name, servers[name]; is_done[name] = 1 }
    BEGIN {
      for (i = split(former, names, " "); i > 0; i--) is_ours[names[i]] = 1
      count = split(zones, entries, " ")
      for (i = 1; i <= count; i++) { split(entries[i], pair, "="); gsub(/,/, " ", pair[2]); order[i] = pair[1]; servers[pair[1]] = pair[2]; is_ours[pair[1]] = 1 }
    }
    { code = $0; sub(/#.*/, "", code); opened = gsub(/[{]/, "", code); closed = gsub(/[}]/, "", code) }
    !depth && opened {
      zone = $1; sub(/:53$/, "", zone)
      is_replaced = zone != "." && $2 == "{" && zone in is_ours
      if (is_replaced && zone in servers) print_stub(zone)
    }
    depth == 1 && zone == "." && zone in is_ours && $1 == "forward" && $2 == "." {
      $0 = substr($0, 1, index($0, "forward") - 1) "forward . " (zone in servers ? servers[zone] : "/etc/resolv.conf") (opened ? " {" : "")
      is_done[zone] = 1
    }
    !is_replaced { print }
    { depth += opened - closed; if (!depth) is_replaced = 0 }
    END {
      if ("." in servers && !is_done["."]) { print "the Corefile has no line `forward .` for the upstream servers" > "/dev/stderr"; exit 1 }
      for (i = 1; i <= count; i++) if (!is_done[order[i]]) print_stub(order[i])
    }'
}

# Lines for the master that has just created the cluster. No CoreDNS Pod runs yet, because there is no Pod network.
set_up_coredns() {
  kube() { kubectl --kubeconfig=@kubeconfig@ --namespace=kube-system "$@"; }
  # @edit_corefile@
  set_up_coredns() {
    corefile=$(kube get configmap coredns --output='jsonpath={.data.Corefile}') &&
      corefile=$(printf '%s\n' "$corefile" | edit_corefile @zones@ '') &&
      printf '%s\n' "$corefile" | awk 'NR == 1 { print "data:\n  Corefile: |" } { print "    " $0 }' |
      kube patch configmap coredns --type=merge --patch-file=/dev/stdin &&
      kube scale deployment coredns --replicas=@replicas@
  }
  # The endpoint may not have noticed the API server yet.
  set_up_coredns || { sleep 10 && set_up_coredns; }
}

# Lines for a master: they edit the manifest that kubeadm has printed to $new/all.
edit_dns_manifest() {
  # @edit_corefile@
  if [ "$addon" = coredns ]; then
    corefile=$(sed -n '/^  Corefile: |$/,/^---$/s/^    //p' "$new/all" | edit_corefile @zones@ '' | sed 's/^/    /')
    corefile=$corefile awk '
      is_old && /^    / { next }
      { is_old = 0; sub(/^  replicas: .*/, "  replicas: @replicas@"); print }
      /^  Corefile: [|]$/ { print ENVIRON["corefile"]; is_old = 1 }' "$new/all" > "$new/edited"
    mv "$new/edited" "$new/all"
  fi
}
