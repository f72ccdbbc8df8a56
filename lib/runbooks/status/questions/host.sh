# The checks that status.sh runs on each host. Each answer is a line with a key and its value.

opening() {
  # A check that fails prints nothing, so standard error has only the errors of ssh.
  set +e
  exec 2> /dev/null
  pending=()
  # The Go programs below are short-lived. One thread and less garbage collection reduce their load on a busy master.
  export GOMAXPROCS=1 GOGC=300
  # in_background COMMAND...: its output is printed at the end, so that lines do not interleave.
  in_background() {
    local output
    exec {output}< <("$@")
    pending+=("$output")
  }
  wait_for_background() {
    local output lines
    for output in ${pending[@]+"${pending[@]}"}; do
      IFS= read -r -d '' lines <&"$output"
      printf %s "$lines"
    done
    pending=()
  }
  # The last line shows that the connection did not close early.
  finish() {
    wait_for_background
    echo 'end yes'
  }
  # escape_path PATH: escapes it for any shell. The operator pastes it after `rm -r`, where "member copy" must not become "member".
  escape_path() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
}

identity() {
  echo 'reached yes'
  echo "clock $(date +%s)"
  echo "sudo ${SUDO_USER:+sudo}"
  echo "wrong-host $(describe_wrong_host)"
}

# Starting etcdctl is slow, so one call checks the health of all members.
etcd() {
  metrics() { curl --silent --max-time 5 @credentials@ "https://$address:@port@/metrics"; }
  # writes: the total duration and the count of database commits, then of WAL syncs.
  writes() { metrics | awk '/^etcd_disk_(backend_commit|wal_fsync)_duration_seconds_(sum|count) / { printf "%s ", $2 }'; }
  health=$(etcdctl endpoint health --cluster 2>&1)
  # is_member_healthy ADDRESS: an alarm does not count as unhealthy. A member whose URL has a DNS name is checked directly.
  is_member_healthy() {
    local line=''
    if [[ $health =~ //$1:@port@(\ is\ [^$'\n']*) ]]; then line=${BASH_REMATCH[1]}; fi
    case $line in
      *' is healthy'* | *'Active Alarm'*) ;;
      *' is unhealthy'*) return 1 ;;
      *) ETCDCTL_ENDPOINTS=https://$1:@port@ etcdctl get kvorum > /dev/null ;;
    esac
  }
  # response_ms: the median of five requests, because a single slow one may be an outlier.
  response_ms() {
    local began=$SECONDS
    for _ in 1 2 3 4 5; do
      if [ $((SECONDS - began)) -lt 5 ]; then etcdctl endpoint health 2>&1; fi
    done | awk '
      / is unhealthy/ && !/Active Alarm/ { print 5000 }
      / took = / { print ($NF ~ /ms$/ ? int($NF) : $NF ~ /[0-9]s$/ ? int($NF * 1000) : 0) }
    ' | sort -n | awk '{ all[NR] = $1 } END { printf "%d", all[int((NR + 1) / 2)] }'
  }
  # The first voting member that this host cannot reach. Unplanned members have a finding of their own.
  find_silent_member() {
    local state url is_learner peer
    while IFS=, read -r _ state _ url _ is_learner; do
      peer=${url# https://} && peer=${peer%:*}
      if [[ $state$is_learner != ' started false' || " $addresses " != *" $peer "* ]]; then continue; fi
      if ! is_member_healthy "$peer"; then echo "silent-member $peer" && return; fi
    done <<< "$member_list"
  }
  list_alarms() { echo "alarms $(etcdctl alarm list | tr '\n' ' ')"; }
  # An API server creates cluster-admin and the bindings named system:*. Every installer adds others.
  look_for_objects() {
    etcdctl get /registry/clusterrolebindings/ --prefix --keys-only |
      awk -F / '$4 == "cluster-admin" { is_used = 1; next } NF && $4 !~ /^system:/ { has_own = 1 } END { if (is_used && !has_own) print "empty yes" }'
  }
  status='' before=''
  # A slow member may need a second attempt.
  if is_member_healthy "$address" || { (runs_etcd) && etcdctl get kvorum > /dev/null; }; then
    if [[ $health =~ //$address:@port@\ is\ healthy[^$'\n']*took\ =\ ([0-9]+)\.[0-9]*ms ]] && [ "${BASH_REMATCH[1]}" -lt "$slow_etcd_ms" ]; then
      took=${BASH_REMATCH[1]}
    else
      # On a small host, this script's own questions can be what slows etcd.
      wait_for_background
      took=$(response_ms)
    fi
    if [ "$took" -ge "$slow_etcd_ms" ]; then echo "slow $took"; else before=$(writes); fi
    status=$(etcdctl endpoint status -w fields)
    declare -A field=()
    while read -r name _ value; do
      if [[ $name = \"?*\" ]]; then field[${name//\"/}]=${value//\"/}; fi
    done <<< "$status"
    if [ -n "$status" ] && [ "${field[MemberID]-}" = "${field[Leader]-}" ]; then echo 'etcd leader'; else echo 'etcd member'; fi
    printf '%s %s\n' version "${field[Version]-}" cluster-id "${field[ClusterID]-}" member-id "${field[MemberID]-}" revision "${field[Revision]-}"
    echo "etcdctl $(command -v etcdctl)"
    if [ -e /var/lib/kvorum/recovered ]; then echo "recovered $(< /var/lib/kvorum/recovered)"; fi
    member_list=$(etcdctl member list -w simple)
    if [ -n "$member_list" ]; then echo "member ${member_list//$'\n'/$'\n'member }"; fi
    in_background look_for_objects
    size=${field[DBSize]-} quota=${field[DBSizeQuota]-} used=${field[DBSizeInUse]-}
    # Before etcd 3.6, the quota is only in the metrics.
    if [ -z "$quota" ]; then quota=$(metrics | awk '$1 == "etcd_server_quota_backend_bytes" { printf "%.0f", $2 }'); fi
    if [ -n "$size" ] && [ -n "$quota" ]; then echo "size $((size / 1048576)) $((quota / 1048576))"; fi
    if [ "${size:-0}" -gt 10000000 ]; then
      # @unused_space@
      if [ -z "$used" ]; then used=$(metrics | awk '$1 == "etcd_mvcc_db_total_size_in_use_in_bytes" { printf "%.0f", $2 }'); fi
      if [ -n "$used" ] && [ $((used * 2)) -le "$size" ]; then printf '%s\n' 'unused yes' "unused-space $(unused_space "$size" "$used")"; fi
    fi
    echo "members $(sed -n 's#.*//\([^ ]*\):@port@ is .*#\1#p' <<< "$health" | tr '\n' ' ')"
    # With a slow etcd, checking each member would take minutes.
    if [ "$took" -ge "$slow_etcd_ms" ]; then
      echo 'peers slow'
    else
      find_silent_member
      echo 'peers yes'
    fi
    in_background list_alarms
  else
    echo 'etcd silent'
    unhealthy=etcd
    if (runs_etcd); then
      # The Raft term and index show which member has the newest data. They are available without a quorum.
      echo "progress $(etcdctl endpoint status -w fields | awk -F ' : ' '/^"RaftTerm"/ { term = $2 } /^"RaftIndex"/ { i = $2 } END { if (i) printf "%d%012d", term, i }')"
      # etcd logs a warning if a slow disk blocks it.
      if last_log etcd | grep -q -e 'slow fdatasync' -e 'likely from slow disk'; then echo 'slow 5000'; fi
    fi
  fi
}

# Each member's hash of its data at `revision`. With `is_large`, only whether it has that revision.
hash_members() {
  hashes() {
    local place answer
    for place in $addresses; do
      {
        if [ -n "$is_large" ]; then set -- get kvorum; else set -- endpoint hashkv; fi
        answer=$(ETCDCTL_ENDPOINTS=https://$place:@port@ etcdctl "$@" --rev="$revision" -w json 2>&1)
        case $answer in
          *'future revision'*) echo "$place $revision missing" ;;
          *'"hash":'*) [[ $answer =~ \"hash\":([0-9]+)(,\"compact_revision\":(-?[0-9]+))? ]] && echo "$place $revision ${BASH_REMATCH[1]} ${BASH_REMATCH[3]}" ;;
          *'"header":'*) echo "$place $revision present" ;;
        esac
      } &
    done
    wait
  }
}

# This saves a second connection. Kubernetes writes every second, so a member that has lost a write has another hash at any later revision.
early_hashes() {
  hash_own_revision() { revision=${field[Revision]} is_large='' hashes | sed 's/^/early-hash /'; }
  if [[ $address = "${addresses##* }" && ${took:-$slow_etcd_ms} -lt $slow_etcd_ms && -n ${field[Revision]-} && ${size:-0} -le 536870912 ]]; then in_background hash_own_revision; fi
}

# Writes count as slow only if two measurements agree.
write_speed() {
  # write_ms BEFORE AFTER: the mean duration of a database commit or a WAL sync between two samples, whichever is longer.
  write_ms() {
    awk '{
      for (i = 1; i <= 3; i += 2) {
        writes = $(i + 5) - $(i + 1)
        if (writes > 1 && ($(i + 4) - $i) / writes > worst) worst = ($(i + 4) - $i) / writes
      }
      printf "%d", worst * 1000
    }' <<< "$1 $2"
  }
  if [ -n "$before" ]; then
    after=$(writes)
    wrote=$(write_ms "$before" "$after")
    if [ "$wrote" -ge "$slow_etcd_ms" ]; then
      wait_for_background
      after=$(writes)
      sleep 2
      if [ "$(write_ms "$after" "$(writes)")" -ge "$slow_etcd_ms" ]; then echo "slow $wrote"; fi
    fi
  fi
}

# The members of an external etcd that the API server of the host uses.
servers() {
  echo "peers $(verify_members || echo unknown; echo "silent-api ${silent_api-}")"
  flags=$(tr '\0' '\n' < "/proc/$(pgrep -o -f '^kube-apiserver ')/cmdline" || true)
  echo "servers $(sed -n 's/^--etcd-servers=//p' <<< "$flags" | tr , '\n' | sort | tr '\n' ' ')"
}

# Reports the first directory that is full or read-only. etcd needs 64 MB for each WAL file.
disks() {
  check_places() {
    local i=0 sizes inodes all free mount
    mapfile -t sizes < <(df -Pk "$@" | awk 'NR > 1 { print $2, $4, $6 }')
    mapfile -t inodes < <(df -Pi "$@" | awk 'NR > 1 { print $2, $4 }')
    if [ "${#sizes[@]}" != $# ]; then return; fi
    echo 'space known'
    for place; do
      read -r all free mount <<< "${sizes[i]}"
      if [ ! -w "$place" ]; then
        if [ "$place" = @data_dir@ ]; then echo "read-only $place" && return; fi
        if [[ $(lsattr -d "$place") = ????i* ]]; then echo "make-writable chattr -i $place"; else echo "make-writable mount -o remount,rw $mount"; fi
        echo "unwritable $place" && return
      elif [ "$free" -lt 65536 ] && [[ $place = @data_dir@ || $((free * 20)) -lt $all ]]; then
        echo "full $place"
# @filled_by@
        return
      elif [[ ${inodes[i]-} =~ ^[1-9][0-9]*\ [0-9]$ ]]; then
        printf '%s\n' "no-inodes $place" "no-inodes-mount $mount" && return
      elif [ "$free" -lt 1048576 ] && [ $((free * 10)) -lt "$all" ]; then
        : "${low_space:=$((free / 1024)) $place}"
      fi
      i=$((i + 1))
    done
    if [ -n "${low_space-}" ]; then echo "low-space $low_space"; fi
  }
  # check_disks DIRECTORY...
  check_disks() {
    local place places=()
    # Flags may name more directories: those of the audit log and of etcd's WAL.
    for place in "$@" $(sed -n -e 's#^ *- --audit-log-path=\(/.*\)/[^/]*$#\1#p' -e 's#^ *- --wal-dir=##p' /etc/kubernetes/manifests/*.yaml); do
      if [ -e "$place" ]; then places+=("$place"); fi
    done
    check_places "${places[@]}"
  }
}

# Connects to the ports of every master. Without the client certificate, etcd would log each attempt as rejected.
connections() {
  try_port() {
    local result=ok
    if [ "$2" != 6443 ] && [ "$2" != 10250 ]; then set -- "$1" "$2" @credentials@; fi
    curl --silent --insecure --http1.1 --output /dev/null --connect-timeout 3 --max-time 4 "${@:3}" "https://$1:$2/version"
    case $? in
      7) result='connection refused' ;;
      28) result='timed out' ;;
      35 | 55 | 56 | 58) result='TLS error' ;;
      127) result='no curl' ;;
    esac
    echo "connects $1 $2 $result"
  }
  # One lost packet or one slow moment is not a broken network.
  try_with_retries() {
    local line
    line=$(try_port "$@")
    # Even a healthy etcd sometimes resets a connection to its peer port.
    if [[ $line = *'TLS error' ]]; then line=$(try_port "$@"); fi
    if [[ $line = *'timed out' || $line = *'TLS error' ]]; then try_port "$@"; else echo "$line"; fi
  }
  # One curl shows that all ports are open. Only if it fails is each port tried alone.
  try_ports() {
    local place port requests=() are_open=''
    for place in $addresses; do
      for port in @ports@; do
        requests+=(--next --silent --insecure --http1.1 --output /dev/null --max-time 2)
        if [ "$port" != 6443 ] && [ "$port" != 10250 ]; then requests+=(@credentials@); fi
        requests+=("https://$place:$port/version")
      done
    done
    curl --fail-early "${requests[@]:1}" && are_open=yes
    for place in $addresses; do
      for port in @ports@; do
        if [ -n "$are_open" ]; then echo "connects $place $port ok"; else try_with_retries "$place" "$port" & fi
      done
    done
    wait
  }
  in_background try_ports
  # Only inspect the runbook lock: acquiring it could make a runbook fail.
  if [ -s /run/kvorum.lock ] && grep -q ":$(stat -c %i /run/kvorum.lock) " /proc/locks; then echo "lock $(cut -d ' ' -f 3 /run/kvorum.lock)"; fi
}

# The largest removable entry in etcd's directory, in MB. In `member`, only the leftover of an interrupted defragmentation is removable.
filled_by() {
      if [ "$place" = @data_dir@ ]; then
        candidates=("$place"/*)
        if ! (runs_etcd); then candidates+=("$place"/member/snap/db.tmp.*); fi
        for file in "${candidates[@]}"; do
          case ${file##*/} in member | lost+found) continue ;; esac
          # With --wal-dir, etcd's WAL is outside `member`.
          if [ -n "$(find "$file" -maxdepth 1 -name '*.wal')" ]; then continue; fi
          # Without `member`, a folder that has one may be the only copy.
          if [ ! -e "$place/member" ] && [ -e "$file/member" ]; then continue; fi
          read -r size _ <<< "$(du -lxsm "$file")"
          if [ "${size:-0}" -gt 1 ]; then echo "largest-file $size $(escape_path "$file")"; fi
        done | sort -n -k 2,2 | tail -n 1
        if [ "$mount" = "$place" ]; then echo 'own-disk yes'; fi
      fi
}

# The earliest expiry date, including the certificates in kubeconfigs. The kubelet renews its own, so that one counts only once it has expired.
certificates() {
  # certificates_in FILE...: prints the certificates in PEM files and kubeconfigs.
  certificates_in() {
    local file pem
    for file; do
      pem=()
      mapfile -t pem < "$file"
      case $file in *.conf) sed -n 's/.*client-certificate-data: //p' "$file" | base64 -d ;; *) printf '%s\n' "${pem[@]-}" ;; esac
    done
  }
  # earliest_expiry: of the certificates on standard input. openssl starts slowly, so one call reads all of them.
  earliest_expiry() {
    openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -text -noout |
      sed -n 's/^ *Not After : //p' | date -f - +%s | awk 'NR == 1 || $1 < first { first = $1 } END { print first }'
  }
  # format_time SECONDS
  format_time() { date -u -d "@$1" '+%F %H:%M UTC'; }
  # check_cas: reports the CAs among `files` that have less than 90 days left, and takes them out of that list.
  check_cas() {
    local file expiry others=()
    for file in "${files[@]}"; do
      expiry=''
      case $file in */ca.crt | *-ca.crt) expiry=$(certificates_in "$file" | earliest_expiry) ;; esac
      if [ -n "$expiry" ] && ((expiry - now < 90 * 86400)); then
        echo "ca-expires $((expiry - now)) $file $(format_time "$expiry")"
      else
        others+=("$file")
      fi
    done
    if [ "${#others[@]}" = "${#files[@]}" ]; then return; fi
    files=("${others[@]}") earliest=$(certificates_in "${others[@]}" | earliest_expiry)
    if [ -n "$earliest" ]; then echo "days-without-cas $(((earliest - now) / 86400))"; fi
  }
  # check_expiry FILE...
  check_expiry() {
    local now files=("$@") earliest='' file expiry
    printf -v now '%(%s)T' -1
    if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || [ -e /etc/kubernetes/admin.conf ]; then files+=(/etc/kubernetes/{admin,controller-manager,scheduler}.conf); fi
    if [ -n "${files[*]-}" ]; then earliest=$(certificates_in "${files[@]}" | earliest_expiry); fi
    if [ -n "$earliest" ]; then echo "days $(((earliest - now) / 86400))"; fi
    if [ -n "$earliest" ] && ((earliest - now < 90 * 86400)); then check_cas; fi
    if [ "${earliest:-$now}" -lt "$now" ]; then
      for file in "${files[@]}"; do
        if [ "$(certificates_in "$file" | earliest_expiry)" = "$earliest" ]; then break; fi
      done
      echo "expired $file $(format_time "$earliest")"
    fi
    if openssl x509 -noout -checkend 0 -in /var/lib/kubelet/pki/kubelet-client-current.pem > /dev/null; then return; fi
    expiry=$(certificates_in /var/lib/kubelet/pki/kubelet-client-current.pem | earliest_expiry)
    if [ -z "$expiry" ]; then
      # Without openssl, take the date from the kubelet's log.
      expiry=$(journalctl --unit=kubelet --lines=60 --output=cat | sed -n 's/.*client certificate.* is expired: \([0-9-]* [0-9:]*\) .*/\1 UTC/p' | tail -n 1)
      if [ -n "$expiry" ]; then expiry=$(date -d "$expiry" +%s); fi
    fi
    if [ "${expiry:-$now}" -lt "$now" ]; then echo "kubelet-expired $(format_time "$expiry")"; fi
  }
}

copies() {
  # @copies@
  echo "copies$(for file in ${copies[@]+"${copies[@]}"}; do printf ' %s' "$(escape_path "$file")"; done)"
}

# The newest backup on the host: of EtcdBackup, of a runbook, or of Deckhouse. In a cloud, /var/lib/etcd is a symbolic link.
backups() {
  timeout 5 find /var/lib/ /var/lib/etcd/ /var/backups /srv -maxdepth 4 \( -path /var/lib/containerd -o -path /var/lib/kubelet \) -prune -o \
    \( -path '*/etcd-[0-9]*Z/manifest.json' -o -name etcd-backup.tar.gz \) -printf 'backup %Ts %p\n' | sort -n -k 2,2 | tail -n 1
}

# Finds the programs that are not running, and the last error of each unhealthy one.
programs() {
  unhealthy=''
  # manifest_changed PROGRAM: the Unix time of the last change, or 0 if there is no manifest.
  manifest_changed() { stat -c %Z "/etc/kubernetes/manifests/$1.yaml" || echo 0; }
  newest_log() {
    local log newest=''
    for log in /var/log/pods/kube-system_"$1"-*/"$1"/*.log; do
      if [[ $log -nt $newest ]]; then newest=$log; fi
    done
    echo "$newest"
  }
  # last_log PROGRAM: the end of the newest log of a static Pod.
  last_log() { newest_log "$1" | xargs -r tail -n 60; }
  # last_error PROGRAM: the last error in its log, or the kubelet's error about its manifest.
  last_error() {
    local lines='' unit=$1 since errors='\[ALERT\].*:[0-9]+\]|[Ll]ine [0-9]+|"level":"(error|fatal|panic)"|^[^ ]* std... . [EF][0-9]{4} |[Ee]rror: |^panic'
    if [ "$1" = etcd ]; then unit=@unit@; fi
    case $unit in
      haproxy | keepalived | kubelet | containerd* | *.service)
        lines=$(journalctl --unit="$unit" --lines=60 --output=cat | grep -v -e '^[a-z-]*.service: ' -e '^Sta' -e '^Sto')
        errors+='|^[EF][0-9]{4} |level=(error|fatal)|^containerd: '
        ;;
      *)
        if [ ! -e "/etc/kubernetes/manifests/$1.yaml" ]; then
          # The second line is a separate answer, for the checks.
          if [ -e "/etc/kubernetes/stopped/$1.yaml" ]; then printf '%s\n' 'a runbook has stopped it' "runbook-stopped-$1 yes"; else echo "/etc/kubernetes/manifests/$1.yaml is missing"; fi
          return
        fi
        # Ignore errors about an earlier version of the manifest.
        since=$(($(date +%s) - 60))
        if [ "$(manifest_changed "$1")" -gt "$since" ]; then since=$(manifest_changed "$1"); fi
        lines=$(journalctl --unit=kubelet --since="@$since" --output=cat | grep "manifests/$1.yaml")
        if [ -z "$lines" ]; then lines=$(last_log "$1"); fi
        ;;
    esac
    # A line of ordinary progress is not a cause.
    (grep -E "$errors" <<< "$lines" || grep -v -E '"level":"(info|debug)"|level=info|(^| )I[0-9]{4} ' <<< "${lines##*$'\n'}") | tail -n 1 |
      sed -E -e 's/^[0-9T:.Z+-]+ std(out|err) [FP] //' -e 's/^[IWEF][0-9]{4} [^]]*\] //' \
        -e 's/^\{.*"msg":"([^"]*)"(.*"error":"([^"]*)")?.*/\1: \3/' -e 's/^"command failed" err=//' -e 's/^\[ALERT\] *\([0-9]+\) : (config : )?(parsing )?//' \
        -e 's/[:. ]+$//' | shorten_errors
  }
  # failing_units UNIT...: the masked, stopped and crashing ones. The process list is not enough: a crashing unit is in it at times.
  failing_units() {
    local uptime
    read -r uptime _ < /proc/uptime
    systemctl show --property=Id,LoadState,ActiveState,SubState,NRestarts,StateChangeTimestampMonotonic "$@" |
      awk -F = -v now="${uptime%.*}" '
        function flush() {
          is_new = now - of["StateChangeTimestampMonotonic"] / 1000000 < 10
          is_off = of["ActiveState"] ~ /^(inactive|failed)$/ || of["SubState"] == "auto-restart"
          is_looping = of["SubState"] == "auto-restart" || of["ActiveState"] == "failed" || of["NRestarts"] > 0 && is_new
          if (of["LoadState"] == "masked" && is_off) print of["Id"], "masked"
          if (of["LoadState"] ~ /^(loaded|bad-setting)$/ && (is_off || is_looping)) print of["Id"], (is_looping ? "crashes" : "stopped")
          split("", of)
        }
        { if ($0 == "") flush(); else of[$1] = $2 }
        END { flush() }'
  }
  # seconds_since_start PROGRAM: since the host booted or the manifest changed, whichever was later.
  seconds_since_start() {
    { ps -o etimes= -p 1; echo $(($(date +%s) - $(manifest_changed "$1"))); } | sort -n | head -n 1
  }
  # The errors of the last minute: about the API, about Pods without a sandbox, and about images that the cluster itself needs.
  read_kubelet_errors() {
    journalctl --unit=kubelet --since=-1min --output=cat | awk '
      function error_of(line) { sub(/^.* err="(rpc error: [^=]*=[^=]*= )?/, "", line); sub(/" (pod|logger)=.*|failed to patch status .* for node [^:]*: /, "", line); gsub(/[\\"]/, "", line); return line }
      # The image, the server that was asked for it, which may be a mirror, and the cause. Empty for any other error.
      function pull_of(error, image, registry) {
        if (!match(error, /((pull|pulling|unpack) image |docker:\/\/)[A-Za-z0-9._\/:@-]*[A-Za-z0-9]/)) return ""
        image = substr(error, RSTART, RLENGTH); sub(/.*( |\/\/)/, "", image)
        registry = match(error, /https?:\/\/[^\/ ]+/) ? substr(error, RSTART, RLENGTH) : image ~ /^[^\/]*[.:][^\/]*\// ? image : "docker.io"
        sub(/^https?:\/\//, "", registry); sub(/\/.*/, "", registry)
        sub(/^.*(image|reference) [^ ]+: /, "", error)
        return image " " registry " " error
      }
      { pod = match($0, / pod="[^"]*/) ? substr($0, RSTART + 6, RLENGTH - 6) : "" }
      /rror updating node status|nable to register node|ailed to (ensure|update) lease/ { error = error_of($0) }
      /cannot create certificate signing request/ { request = error_of($0) }
      /CreatePodSandbox for pod failed/ && pod {
        if (pull_of(error_of($0))) { pull = "sandbox " pod " " pull_of(error_of($0)); failures[pod]++ }
        if (failures[pod]++) sandbox = pod " " error_of($0)
      }
      /ErrImagePull|ImagePullBackOff/ && pod ~ /^kube-(system|flannel)\/(etcd|kube-(apiserver|controller-manager|scheduler|proxy|flannel)|coredns|flannel)-/ && pull !~ /^sandbox/ {
        if (pull_of(error_of($0)) && (/ErrImagePull/ || !pull)) pull = "container " pod " " pull_of(error_of($0))
      }
      # Without a certificate, all other requests fail too.
      END { print "last-error-kubelet", (request ? request : error); if (sandbox) print "no-sandbox", sandbox; if (pull) print "failed-pull", pull }'
  }
  # look_for PROGRAM...
  look_for() {
    local running failing program seconds
    running=" $(ps -eo args= | awk '{ sub(/.*\//, "", $1); sub(/:.*/, "", $1) } !seen[$1]++ { printf "%s ", $1 }')"
    if [ -z "${running// /}" ]; then echo 'programs unknown' && return; fi
    failing=" $(failing_units {haproxy,keepalived,kubelet,containerd,containerd-deckhouse}.service @unit@ | tr '\n' ' ')"
    # A host may have a second runtime that it does not use.
    if [[ $running != *' containerd '* && " $* " = *' kubelet '* && $failing =~ \ (containerd-deckhouse|containerd)\.service ]]; then
      if [[ $failing = *' containerd-deckhouse.'* ]]; then program=containerd-deckhouse; else program=containerd; fi
      echo "runtime $program"
      unhealthy="$unhealthy $program"
    fi
    for program; do
      case "$running/$failing" in
        *" $program "*/*" $program.service "*) ;;
        *" $program "*/*) continue ;;
      esac
      echo "stopped-$program yes"
      case " $unhealthy " in *" $program "*) ;; *) unhealthy="$unhealthy $program" ;; esac
      seconds=$(seconds_since_start "$program")
      if [ "$seconds" -ge 0 ] && [ "$seconds" -lt 60 ]; then echo "starting-$program $((seconds))"; fi
    done
    # A kubelet that runs may still be unable to reach the API.
    if [[ " $* " = *' kubelet '* && $unhealthy != *kubelet* ]]; then
      read_kubelet_errors | shorten_errors
      show_age kubelet
    fi
    for program in $unhealthy; do
      case $failing in
        *" $program.service crashes"*) echo "crashes-$program yes" ;;
        *" $program.service masked"*) echo "masked-$program yes" ;;
      esac
      echo "last-error-$program $(last_error "$program")"
      show_age "$program"
    done
  }
  # show_age PROGRAM: for how long it has run, for how long its log has been quiet, and whether the kubelet has started it twice in three minutes.
  show_age() {
    local log now
    ps -o etimes= -C "${1:0:15}" | awk -v program="$1" 'NR == 1 { print "age-" program, $1 }'
    log=$(newest_log "$1")
    if [ -z "$log" ]; then return; fi
    printf -v now '%(%s)T' -1
    echo "quiet-$1 $((now - $(stat -c %Y "$log")))"
    if [[ ! $log =~ /[0-2]\.log$ ]] && [ "$(find "${log%/*}" -name '*.log' -mmin -3 | wc -l)" -gt 1 ]; then echo "crashes-$1 yes"; fi
  }
}

# A machine that has replaced a master, and has not joined yet.
blank() {
  if [ ! -e /etc/kubernetes/manifests/etcd.yaml ] && [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e @data_dir@/member ] && [ ! -e @ca@ ]; then echo 'blank yes'; fi
}

# A new machine in a cloud, which has not mounted the etcd disk of the lost one.
kept_data() {
  # @functions@
  if has_kept_data; then echo 'blank yes' && echo 'kept-data yes'; fi
}

# A member that lists only itself, and may create a cluster.
bootstrap_flag() {
  if grep -q -e '- --initial-cluster=[^,]*$' /etc/kubernetes/manifests/etcd.yaml && ! grep -q -e '- --initial-cluster-state=existing' /etc/kubernetes/manifests/etcd.yaml; then
    echo 'may-bootstrap yes'
  fi
}

master() {
  answer_as_master() {
    # @questions@
    finish
  }
}

node() {
  # The checks that masters and workers have in common.
  answer_as_node() {
    # @questions@
    return 0
  }
  answer_as_worker() {
    answer_as_node
    check_disks @places@
    in_background check_expiry
    look_for kubelet
    # With a node-local endpoint, the kubelet reaches the API through haproxy.
    if [ -n "$(failing_units haproxy.service)" ]; then printf '%s\n' 'stopped-haproxy yes' "last-error-haproxy $(last_error haproxy)"; fi
    finish
  }
}
