# What status.sh asks a master: each line prints a word and its value. The arbiter has no API server that could tell.
end_for_arbiter() {
  if [ "$host" = @arbiter@ ]; then look_for etcd kubelet && echo "end yes" && return; fi
}
questions() {
  if kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz > /dev/null; then
    echo 'api ready'
    # @ask_for_nodes@
  else
    echo 'api silent'
    unwell="$unwell kube-apiserver"
  fi
  look_for etcd kubelet kube-apiserver kube-controller-manager kube-scheduler
  queue=$(kubectl --request-timeout=15s -n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list)
  case $queue in *'no tasks to handle'*) echo 'queue empty' ;; '') echo 'queue unknown' ;; *) echo 'queue busy' ;; esac
}

renewal() {
  renewal() {
    if [ -n "${said[$host ended]-}${said[$host kubelet-ended]-}" ]; then
      runbook renew-certificates '' "$(by_hand)"
    else
      tell 'Deckhouse should have renewed it. See why it has not: %s' 'kubectl -n kube-system logs -l app=d8-control-plane-manager --tail=20'
    fi
  }
  put_back() {
    if [ "$1" = kube-apiserver ] && [[ ${said[$host words-$1]-} = *flag* ]]; then runbook repair-api-server "--master $host" "$(by_hand)" && return; fi
    # @restore_manifest@
  }
}

# Up to 1.76, control-plane-manager writes a missing manifest when it starts, but keeps an edited one. It needs an API server.
write_manifest_again() {
    local one
    for one in $masters; do
      if [ "${said[$one api]-}" = ready ]; then
        echo "$(at "$host" "find /etc/kubernetes/manifests/ -name $1.yaml -exec mv {} /etc/kubernetes/$1.old \;") && kubectl -n kube-system delete pod -l app=d8-control-plane-manager --field-selector=spec.nodeName=$host" && return
      fi
    done
    at "$host" "cat /etc/kubernetes/manifests/$1.yaml"
}

# From 1.77 on it compares checksums and not files, so a new Pod writes nothing. It keeps a copy before each change.
copy_manifest_back() {
    tell 'Copy the newest of these to /etc/kubernetes/manifests: %s' "$(at "$host" "find /etc/kubernetes/deckhouse/backup/ -name $1.yaml -ls")"
}

# On static hosts it waits until Deckhouse has given up cleaning the machine. In a cloud Deckhouse or dhctl makes a new one.
lost_static_worker() {
  lost_worker() {
    echo "kubectl delete node $host && ./remove-nodes.sh --node $host"
  }
}
lost_cloud_worker() {
  lost_worker() {
    tell 'Delete its machine in the cloud. Deckhouse makes a new one, or else dhctl converge does'
  }
}

# The machines that a runbook has left waiting.
ask_for_reserve() {
  reserve=$(kubectl --request-timeout=5s get staticinstances -l kvorum/in-reserve -o name || true)
  echo "reserve $(cut -d/ -f2 <<< "$reserve" | tr '\n' ' ')"
}
check_reserve() {
  reserve=$(sed -n 's/^reserve \([^ ].*\)/\1/p' "$work"/* | head -n 1)
  if [ -n "$reserve" ]; then found 75 4 '' 'Deckhouse may not use %s until you finish remove-nodes or adopt-nodes' "${reserve% }"; fi
}

check_queue() {
    queue='-n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list'
    case ${said[$host api]-}/${said[$host queue]-} in
      ready/empty | silent/* | /*) ;;
      ready/busy) found 75 4 '' 'Deckhouse has tasks in its queue. This is normal after a change: wait, then %s. If the queue does not empty: %s' ./status.sh "kubectl $queue" ;;
      *) found 10 5 '' 'cannot read the Deckhouse queue. See why: %s' "kubectl $queue" ;;
    esac
}
