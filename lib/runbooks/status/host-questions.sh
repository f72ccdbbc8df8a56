# What status.sh asks each host: each line prints a word and its value.

opening() {
  # What cannot be answered is left out, and the errors that arrive are those of ssh alone.
  set +e
  exec 2> /dev/null
  unwell='' pending=()
  # The Go programs below run for a moment only. With one thread and less garbage collection, they take less from a busy master.
  export GOMAXPROCS=1 GOGC=300
  # in_background COMMAND...: its lines are printed at the end, so that they do not mix with others.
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
  # Without the last line, the connection has closed too early.
  finish() {
    wait_for_background
    echo 'end yes'
  }
  # word NAME: quoted for any shell. The operator types it after `rm -r`, where "member copy" must not become "member".
  word() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
}

identity() {
  echo 'reached yes'
  echo "clock $(date +%s)"
  echo "root ${SUDO_USER:+sudo}"
  echo "stranger $(stranger)"
}

# Each program that is started costs its time on a host that works, so one question goes to all members at once.
etcd() {
  metrics() { curl --silent --max-time 5 @credentials@ "https://$address:@port@/metrics"; }
  # writes: how many seconds the writes of the database and of its log have taken so far, and how many there were.
  writes() { metrics | awk '/^etcd_disk_(backend_commit|wal_fsync)_duration_seconds_(sum|count) / { printf "%s ", $2 }'; }
  health=$(etcdctl endpoint health --cluster 2>&1)
  # serves ADDRESS: a member with an alarm still answers. A member may have another name in its URL.
  serves() {
    local line=''
    if [[ $health =~ //$1:@port@(\ is\ [^$'\n']*) ]]; then line=${BASH_REMATCH[1]}; fi
    case $line in
      *' is healthy'* | *'Active Alarm'*) ;;
      *' is unhealthy'*) return 1 ;;
      *) ETCDCTL_ENDPOINTS=https://$1:@port@ etcdctl get kvorum > /dev/null ;;
    esac
  }
  # per_answer: how many milliseconds an answer takes. One slow answer may be chance: of five the middle one counts.
  per_answer() {
    local began=$SECONDS
    for _ in 1 2 3 4 5; do
      if [ $((SECONDS - began)) -lt 5 ]; then etcdctl endpoint health 2>&1; fi
    done | awk '
      / is unhealthy/ && !/Active Alarm/ { print 5000 }
      / took = / { print ($NF ~ /ms$/ ? int($NF) : $NF ~ /[0-9]s$/ ? int($NF * 1000) : 0) }
    ' | sort -n | awk '{ all[NR] = $1 } END { printf "%d", all[int((NR + 1) / 2)] }'
  }
  list_alarms() { echo "alarms $(etcdctl alarm list | tr '\n' ' ')"; }
  # An API server creates cluster-admin and the bindings named system:*. Every installer adds others.
  look_for_objects() {
    etcdctl get /registry/clusterrolebindings/ --prefix --keys-only |
      awk -F / '$4 == "cluster-admin" { is_used = 1; next } NF && $4 !~ /^system:/ { has_own = 1 } END { if (is_used && !has_own) print "empty yes" }'
  }
  status='' before=''
  # One that is slow may need a second question.
  if serves "$address" || { (runs_etcd) && etcdctl get kvorum > /dev/null; }; then
    if [[ $health =~ //$address:@port@\ is\ healthy[^$'\n']*took\ =\ ([0-9]+)\.[0-9]*ms ]] && [ "${BASH_REMATCH[1]}" -lt "$slow_etcd_ms" ]; then
      took=${BASH_REMATCH[1]}
    else
      # On a small host, this script's own questions can be what slows etcd.
      wait_for_background
      took=$(per_answer)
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
    # It has just served a request, so its list is that of the majority.
    members() { [ -n "$member_list" ] && echo "$member_list"; }
    in_background look_for_objects
    size=${field[DBSize]-} quota=${field[DBSizeQuota]-} used=${field[DBSizeInUse]-}
    # Before 3.6 only the metrics tell.
    if [ -z "$quota" ]; then quota=$(metrics | awk '$1 == "etcd_server_quota_backend_bytes" { printf "%.0f", $2 }'); fi
    if [ -n "$size" ] && [ -n "$quota" ]; then echo "size $((size / 1048576)) $((quota / 1048576))"; fi
    if [ "${size:-0}" -gt 10000000 ]; then
      # @unused_space@
      if [ -z "$used" ]; then used=$(metrics | awk '$1 == "etcd_mvcc_db_total_size_in_use_in_bytes" { printf "%.0f", $2 }'); fi
      if [ -n "$used" ] && [ $((used * 2)) -le "$size" ]; then printf '%s\n' 'unused yes' "unused-space $(unused_space "$size" "$used")"; fi
    fi
    echo "members $(sed -n 's#.*//\([^ ]*\):@port@ is .*#\1#p' <<< "$health" | tr '\n' ' ')"
    # So many questions would take minutes.
    if [ "$took" -ge "$slow_etcd_ms" ]; then
      echo 'order slow'
    else
      echo "order $(in_order || echo unknown; echo "silent-member ${silent_member-}")"
    fi
    in_background list_alarms
  else
    echo 'etcd silent'
    unwell=etcd
    if (runs_etcd); then
      # How far its data are: a member without a majority tells that, too.
      echo "progress $(etcdctl endpoint status -w fields | awk -F ' : ' '/^"RaftTerm"/ { term = $2 } /^"RaftIndex"/ { i = $2 } END { if (i) printf "%d%012d", term, i }')"
      # It says itself when its disk keeps it from answering.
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

# Whether writes are slow. One slow moment may be chance: they have to be slow twice.
pace() {
  # per_write BEFORE AFTER: how many milliseconds a write took between them, of the database or of its log.
  per_write() {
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
    wrote=$(per_write "$before" "$after")
    if [ "$wrote" -ge "$slow_etcd_ms" ]; then
      wait_for_background
      after=$(writes)
      sleep 2
      if [ "$(per_write "$after" "$(writes)")" -ge "$slow_etcd_ms" ]; then echo "slow $wrote"; fi
    fi
  fi
}

# The members of an external etcd that the API server of the host uses.
servers() {
  echo "order $(in_order || echo unknown; echo "silent-api ${silent_api-}")"
  flags=$(tr '\0' '\n' < "/proc/$(pgrep -o -f '^kube-apiserver ')/cmdline" || true)
  echo "servers $(sed -n 's/^--etcd-servers=//p' <<< "$flags" | tr , '\n' | sort | tr '\n' ' ')"
}

# The first place that is full or read-only. etcd writes its log in pieces of 64 MB. A disk that has failed can only be read.
disks() {
  places=()
  # Flags may name more places: the audit log, and the log of etcd.
  for place in @places@ $(sed -n -e 's#^ *- --audit-log-path=\(/.*\)/[^/]*$#\1#p' -e 's#^ *- --wal-dir=##p' /etc/kubernetes/manifests/*.yaml); do
    if [ -e "$place" ]; then places+=("$place"); fi
  done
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
        : "${little:=$((free / 1024)) $place}"
      fi
      i=$((i + 1))
    done
    if [ -n "${little-}" ]; then echo "little $little"; fi
  }
  check_places "${places[@]}"
}

# Connects to every master on its real ports. The etcd certificate keeps etcd from logging each attempt as an intruder's.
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
  try_patiently() {
    local line
    line=$(try_port "$@")
    # The peer port of a healthy etcd now and then breaks a connection off.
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
        if [ -n "$are_open" ]; then echo "connects $place $port ok"; else try_patiently "$place" "$port" & fi
      done
    done
    wait
  }
  in_background try_ports
  # The lock of the runbooks is looked up, not taken: that could make a runbook stop.
  if [ -s /run/kvorum.lock ] && grep -q ":$(stat -c %i /run/kvorum.lock) " /proc/locks; then echo "lock $(cut -d ' ' -f 3 /run/kvorum.lock)"; fi
}

# The largest thing beside the data of etcd, in MB. Nothing below `member` may go, but for the copy that a defragmentation has left which did not end.
filled_by() {
      if [ "$place" = @data_dir@ ]; then
        beside=("$place"/*)
        if ! (runs_etcd); then beside+=("$place"/member/snap/db.tmp.*); fi
        for file in "${beside[@]}"; do
          case ${file##*/} in member | lost+found) continue ;; esac
          # With --wal-dir, the log of etcd is outside of `member`.
          if [ -n "$(find "$file" -maxdepth 1 -name '*.wal')" ]; then continue; fi
          # Without `member`, a folder that has one may be the only copy.
          if [ ! -e "$place/member" ] && [ -e "$file/member" ]; then continue; fi
          read -r size _ <<< "$(du -lxsm "$file")"
          if [ "${size:-0}" -gt 1 ]; then echo "beside $size $(word "$file")"; fi
        done | sort -n -k 2,2 | tail -n 1
        if [ "$mount" = "$place" ]; then echo 'alone yes'; fi
      fi
}

# Kubeconfigs have certificates that end with the others. A kubelet renews its own long before the end.
certificates() {
  # inside FILE...: their certificates.
  inside() {
    local file pem
    for file; do
      pem=()
      mapfile -t pem < "$file"
      case $file in *.conf) sed -n 's/.*client-certificate-data: //p' "$file" | base64 -d ;; *) printf '%s\n' "${pem[@]-}" ;; esac
    done
  }
  # first_end: when the first of the certificates on standard input ends. One program reads all of them, because its start takes long.
  first_end() {
    openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -text -noout |
      sed -n 's/^ *Not After : //p' | date -f - +%s | awk 'NR == 1 || $1 < first { first = $1 } END { print first }'
  }
  # day SECONDS
  day() { date -u -d "@$1" '+%F %H:%M UTC'; }
  check_expiry() {
    local now files=(@files@) soonest='' file end
    printf -v now '%(%s)T' -1
    if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || [ -e /etc/kubernetes/admin.conf ]; then files+=(/etc/kubernetes/{admin,controller-manager,scheduler}.conf); fi
    if [ -n "${files[*]-}" ]; then soonest=$(inside "${files[@]}" | first_end); fi
    if [ -n "$soonest" ]; then echo "days $(((soonest - now) / 86400))"; fi
    if [ "${soonest:-$now}" -lt "$now" ]; then
      for file in "${files[@]}"; do
        if [ "$(inside "$file" | first_end)" = "$soonest" ]; then break; fi
      done
      echo "ended $file $(day "$soonest")"
    fi
    if openssl x509 -noout -checkend 0 -in /var/lib/kubelet/pki/kubelet-client-current.pem > /dev/null; then return; fi
    end=$(inside /var/lib/kubelet/pki/kubelet-client-current.pem | first_end)
    if [ -z "$end" ]; then
      # A host may have no openssl. The kubelet says it, too.
      end=$(journalctl --unit=kubelet --lines=60 --output=cat | sed -n 's/.*client certificate.* is expired: \([0-9-]* [0-9:]*\) .*/\1 UTC/p' | tail -n 1)
      if [ -n "$end" ]; then end=$(date -d "$end" +%s); fi
    fi
    if [ "${end:-$now}" -lt "$now" ]; then echo "kubelet-ended $(day "$end")"; fi
  }
  in_background check_expiry
}

copies() {
  # @copies@
  echo "copies$(for file in ${copies[@]+"${copies[@]}"}; do printf ' %s' "$(word "$file")"; done)"
}

# The newest backup on the host: of EtcdBackup, of a runbook, or of Deckhouse. In a cloud, /var/lib/etcd is a symbolic link.
backups() {
  timeout 5 find /var/lib/ /var/lib/etcd/ /var/backups /srv -maxdepth 4 \( -path /var/lib/containerd -o -path /var/lib/kubelet \) -prune -o \
    \( -path '*/etcd-[0-9]*Z/manifest.json' -o -name etcd-backup.tar.gz \) -printf 'backup %Ts %p\n' | sort -n -k 2,2 | tail -n 1
}

# The programs that do not run, and what each that is not well has said last.
programs() {
  # manifest_changed PROGRAM: when, in seconds; 0 where there is none.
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
  # last_words PROGRAM: the last line that tells of an error. A kubelet that cannot read a manifest says so itself.
  last_words() {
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
        # What was said of an earlier manifest says nothing of this one.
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
        -e 's/[:. ]+$//' -e 's/^(.{200}).+/\1 [...]/'
  }
  # failing_units UNIT...: what systemd starts again and again is seen among the processes now and then.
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
  # since_begin PROGRAM: for how many seconds the host has been on, or the kubelet has had this manifest.
  since_begin() {
    { ps -o etimes= -p 1; echo $(($(date +%s) - $(manifest_changed "$1"))); } | sort -n | head -n 1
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
      unwell="$unwell $program"
    fi
    for program; do
      case "$running/$failing" in
        *" $program "*/*" $program.service "*) ;;
        *" $program "*/*) continue ;;
      esac
      echo "stopped-$program yes"
      case " $unwell " in *" $program "*) ;; *) unwell="$unwell $program" ;; esac
      seconds=$(since_begin "$program")
      if [ "$seconds" -ge 0 ] && [ "$seconds" -lt 60 ]; then echo "starting-$program $((seconds))"; fi
    done
    # A kubelet that runs may still be unable to reach the API.
    if [[ " $* " = *' kubelet '* && $unwell != *kubelet* ]]; then
      journalctl --unit=kubelet --since=-1min --output=cat | awk '
        function error_of(line) { sub(/^.* err="(rpc error: [^=]*=[^=]*= )?/, "", line); sub(/" pod=.*|failed to patch status .* for node [^:]*: /, "", line); gsub(/[\\"]/, "", line); return substr(line, 1, 300) }
        /rror updating node status|nable to register node|ailed to (ensure|update) lease/ { words = error_of($0) }
        /CreatePodSandbox for pod failed/ && match($0, / pod="[^"]*/) { pod = substr($0, RSTART + 6, RLENGTH - 6); if (failures[pod]++) sandbox = pod " " error_of($0) }
        END { print "words-kubelet", words; if (sandbox) print "no-sandbox", sandbox }'
      show_age kubelet
    fi
    for program in $unwell; do
      if [[ $failing =~ \ $program\.service\ (crashes|masked) ]]; then echo "${BASH_REMATCH[1]}-$program yes"; fi
      echo "words-$program $(last_words "$program")"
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

# A member that lists only itself, and may create a cluster.
bootstrap_flag() {
  if grep -q -e '- --initial-cluster=[^,]*$' /etc/kubernetes/manifests/etcd.yaml && ! grep -q -e '- --initial-cluster-state=existing' /etc/kubernetes/manifests/etcd.yaml; then
    echo 'may-bootstrap yes'
  fi
}

worker() {
  look_for kubelet
  # With a node-local endpoint, the kubelet reaches the API through haproxy.
  if [ -n "$(failing_units haproxy.service)" ]; then printf '%s\n' 'stopped-haproxy yes' "words-haproxy $(last_words haproxy)"; fi
}
