#!/bin/bash
# The commands of a master whose disk is the folder $ROOT, by the name of the link. Files in $ROOT say what is broken.
is() { [ -e "$ROOT/$1" ]; }
case "${0##*/} $*" in
  'sync '* | 'sleep '* | 'systemctl is-active '* | 'systemctl restart kubelet') ;;
  'curl '*) address=${*: -1} && address=${address#https://} && ! is "api-down-${address%:*}" ;;
  'kubeadm certs renew all')
    ! is kubeadm-fails || { echo 'cannot read ca.key' && exit 1; }
    for file in "$ROOT"/etc/kubernetes/pki/{,etcd/}*.crt; do [ ! -e "$file" ] || cp "$ROOT/new.crt" "$file"; done
    for file in "$ROOT"/etc/kubernetes/*.conf; do echo "    client-certificate-data: $(base64 -w 0 "$ROOT/new.crt")" > "$file"; done
    echo renew >> "$ROOT/log"
    ;;
  'pgrep -o -x etcd') exit 1 ;;
  # A component runs while its manifest is there.
  'pgrep '*)
    pod=${*: -1} && pod=${pod#*\?} && pod=${pod#^} && pod=${pod%% *}
    ! is "never-starts-$pod" || exit 1
    if is "etc/kubernetes/manifests/$pod.yaml"; then echo "$pod" && exit; fi
    touch "$ROOT/restarted-$pod" && echo "stop $pod" >> "$ROOT/log" && exit 1
    ;;
  'ps '*) if is "restarted-${*: -1}"; then echo 0; else echo 9999999; fi ;;
  'etcdctl member list'*) printf '%s\n' "1, started, m1, https://a:2380, https://a:2379, false" "2, started, m2, https://b:2380, https://b:2379, false" ;;
  'etcdctl get kvorum') ! is etcd-down ;;
  'etcdctl move-leader 2') echo 'Leadership transferred' && echo 'hand over' >> "$ROOT/log" ;;
  'kubectl '*)
    ! is no-api || exit 1
    case "$3 $4" in
      'get lease') cat "$ROOT/lease" 2> /dev/null || true ;;
      'get nodes') printf '%s\n' 'm1 10.77.0.11' 'm2 10.77.0.12' ;;
      'get pods') echo "kube-scheduler-m2 m2 $(is pod-down && echo False || echo True)" ;;
      'patch lease') echo release >> "$ROOT/log" ;;
      *)
        cat > /dev/null
        # Another master is faster, and leaves this Lease.
        for rival in "$ROOT"/rival-*; do [ ! -e "$rival" ] || { mv "$rival" "$ROOT/lease" && exit 1; }; done
        echo "$3 lease" >> "$ROOT/log"
        ;;
    esac
    ;;
  *) echo "unknown command: ${0##*/} $*" >> "$ROOT/log" && exit 127 ;;
esac
