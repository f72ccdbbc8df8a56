# Finds the master with the newest data. If a recovery has already begun on a master, that one is chosen.
find_survivor() {
  # progress_of HOST: prints its raft term and index as one number, or `serves`, `recovering ID`, `expired FILE` or `unknown`.
  progress_of() {
    on "$1" << 'HOST'
if serves "$address"; then
  if [ ! -e /var/lib/kvorum/recovery ] || [ "$(members | wc -l)" -gt 1 ]; then echo serves && return; fi
fi
if [ -e /var/lib/kvorum/recovery ]; then echo "recovering $(cat /var/lib/kvorum/recovery)" && return; fi
for file in @certificates@; do
  if openssl x509 -noout -in "$file" 2> /dev/null && ! openssl x509 -noout -checkend 0 -in "$file" > /dev/null; then
    echo "expired $file" && return
  fi
done
status=$(etcdctl endpoint status -w fields) || { echo unknown && return; }
awk -F ' : ' '/^"RaftTerm"/ { term = $2 } /^"RaftIndex"/ { i = $2 } END { printf "%d%012d\n", term, i }' <<< "$status"
HOST
  }
  others='' stopped='' found='' newest=0 identity=recovery-$(date +%s)
  read -ra hosts <<< "$masters"
  probe_hosts progress_of "${hosts[@]}"
  for host in $masters; do
    case " $silent " in *" $host "*) continue ;; esac
    progress=$(< "$work/probe-$host")
    case $progress in
      '') refuse "$host is reachable, but the check printed nothing" ;;
      serves) refuse "etcd has quorum: $host accepts writes. There is nothing to recover" ;;
      recovering*) found=$host newest=999999999999999999 identity=${progress#recovering } ;;
      expired*) refuse "a certificate on $host has expired, so its etcd is unreachable: ${progress#expired }. @renewal@" ;;
      unknown) stopped=$host ;;
      *) if [ "$progress" -gt "$newest" ]; then newest=$progress found=$host; fi ;;
    esac
  done
  # In a resumed recovery, the script itself has stopped the other members.
  if [ -n "$stopped" ] && [ -z "$survivor" ] && [ "$newest" != 999999999999999999 ]; then
    refuse "etcd on $stopped is not running and may have the newest data. Start it, or choose a master with --survivor"
  fi
  survivor=${survivor:-$found}
# @not_with_it@
  if [ -z "$survivor" ]; then refuse 'no master answers'; fi
  for host in $masters; do
    case " $silent $survivor " in *" $host "*) ;; *) others="$others $host" ;; esac
  done
  say "The data of $survivor is kept."
  if [ -n "$silent" ]; then say "These masters do not answer, and must stay powered off until replace-master prompts for each:$silent"; fi
}

# Sets gone and leaving to every master but the survivor.
others_are_gone() {
  gone="$silent$others"
  read -ra leaving <<< "${gone:-none}"
}

only_survivor_serves() {
  avoid=" $masters " && avoid=${avoid/ $survivor / }
}

# Lines for the survivor: marks it, so that an interrupted recovery can be resumed.
begin_recovery() {
  mkdir -p /var/lib/kvorum
  echo "$identity" > /var/lib/kvorum/recovery
}

# The lost masters are still unreachable
is_still_silent() {
  case " $silent " in *" $1 "*) ;; *) echo yes && return ;; esac
  status=0
  log_in "$1" || status=$?
  if is_host_lost "$1" "$status" "$work/check-errors-$1"; then echo yes; else echo "no: it is reachable again. Rerun this script to include it"; fi
}

# Quorum is still lost
is_still_lost() {
  status=0
  progress=$(progress_of "$1") || status=$?
  if [ "$progress" = serves ]; then echo "no: etcd has quorum again: $1 accepts writes" && return; fi
  case " $silent " in *" $1 "*) if ! is_host_lost "$1" "$status" "$work/check-errors-$1"; then echo "no: it is reachable again. Rerun this script to include it" && return; fi ;; esac
  echo yes
}

# The other reachable masters are stopped
is_fence() {
  on "$1" << 'HOST'
if runs_etcd; then echo no; else echo yes; fi
HOST
}
do_fence() {
  on "$1" << 'HOST'
# @prepare_stop@
stop_static_pods kube-apiserver kube-controller-manager kube-scheduler
stop_static_pods etcd
HOST
}

do_fence_unit() {
  on "$1" << 'HOST'
systemctl disable --now @unit@
HOST
}

# The recovery is complete
is_end_recovery() {
  on "$1" << 'HOST'
if [ -e /var/lib/kvorum/recovery ]; then echo no; else echo yes; fi
HOST
}
do_end_recovery() {
  on "$1" << 'HOST'
# If the old masters come back, status.sh knows by this ID which cluster to keep.
etcdctl endpoint status -w fields | sed -n 's/^"ClusterID" : //p' > /var/lib/kvorum/recovered
rm /var/lib/kvorum/recovery
HOST
}
