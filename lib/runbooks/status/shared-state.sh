# Compares the files and flags that must be equal on all masters. Only digests of files leave a host, and findings show no flag values.

digests() {
  # add_text NAME TEXT: two writers may indent and quote the same content differently. A pipe keeps the text off the disk.
  add_text() {
    local pipe text=${*:2}
    exec {pipe}< <(printf %s "${text//[[:space:]\"\']/}")
    names+=("$1") pipes+=("/dev/fd/$pipe")
  }
  # print_digests KEY: of all added texts, with one start of sha256sum.
  print_digests() {
    local digest i=0
    if [ -z "${pipes[*]-}" ]; then return; fi
    while read -r digest _; do echo "$1 ${names[i++]} ${digest:0:16}"; done < <(sha256sum "${pipes[@]}")
  }
}

questions() {
  shared_state() {
    local program file text names=() pipes=()
    for program in kube-apiserver kube-controller-manager kube-scheduler; do
      # The host's own address is not a difference.
      sed -n -e "s/${address//./\\.}\\b/HOST/g" -e "s/^ *- [\"']\\{0,1\\}--\\([^=]*\\)=\\{0,1\\}/flag $program \\1 /p" "/etc/kubernetes/manifests/$program.yaml"
    done
    for file in @pki@/{,front-proxy-,etcd/}ca.{crt,key} @pki@/sa.{key,pub} \
      $(sed -nE 's/^ *- --(encryption-provider-config|authentication-config|authorization-config|admission-control-config-file)=//p' /etc/kubernetes/manifests/kube-apiserver.yaml); do
      if [ ! -e "$file" ]; then echo "shared $file missing" && continue; fi
      text=''
      IFS= read -r -d '' text < "$file"
      add_text "$file" "$text"
    done
    print_digests shared
  }
  in_background shared_state
}

verdicts() {
  # compared: the masters that have answered and have an API server.
  check_shared_state() {
    local compared=() file program flag
    mkdir -p "$work/.shared"
    for host in $masters; do
      if [ -z "${answers[$host end]-}" ] || [ -z "${answers[$host shared]-}" ] || [ -n "${answers[$host blank]-}" ]; then continue; fi
      # A flag that was added by hand may end with a quote or a comment.
      sed -E "/^flag /s/([^ ])[\"']? +#.*/\1/; /^flag .* .* [^ ]/s/[\"']?[[:space:]]*$//" "$work/$host" > "$work/.shared/$host"
      compared+=("$work/.shared/$host")
    done
    if [ "${#compared[@]}" -lt 2 ]; then return; fi
    while read -r program flag; do
      if [ "$program" = file ]; then
        report_difference "$RANK_SHARED_FILE" problem "$flag" "^shared $flag "
      elif [[ $flag =~ ^(advertise-address|bind-address|etcd-servers)$ ]]; then
        continue
      elif [[ $flag =~ ^(service-|api-audiences|.*ca-file|.*cidr|cluster-signing-|authorization-|encryption-|etcd-prefix|requestheader-|proxy-client-|controllers|.*admission-plugins|runtime-config|leader-elect) ]]; then
        report_difference "$RANK_BETWEEN_MASTERS" problem "$program --$flag" "^flag $program $flag " "$program"
      else
        report_difference "$RANK_DIFFERENCE" note "$program --$flag" "^flag $program $flag " "$program"
      fi
    done < <(list_differences)
  }
  # A file that only some masters name shows as a difference of the flag. A master without a manifest has been reported.
  list_differences() {
    awk '
      $1 == "flag" && !((FILENAME, $2) in has) { has[FILENAME, $2]; hosts[$2]++ }
      $1 == "flag" { flags[$2 " " $3] = $2; count[$0]++; lines[$0] = $2 " " $3 }
      $1 == "shared" { if ($2 in digest && digest[$2] != $3) differs["file " $2]; digest[$2] = $3 }
      END {
        for (line in count) if (count[line] % hosts[flags[lines[line]]]) differs[lines[line]]
        for (one in differs) print one
      }' "${compared[@]}" | sort
  }
  # report_difference RANK SEVERITY WHAT PATTERN [PROGRAM]
  report_difference() {
    local rank=$1 severity=$2 answer_file majority
    declare -A values=()
    # The delivery record is better evidence than a vote: the majority may be what has changed.
    if grep -qxE "differs [a-z]+ ${5:-$3}" "${compared[@]}"; then return; fi
    # So is the accepted program.
    if [ -n "${5-}" ] && [ "$(cat "${compared[@]}" | grep -cx 'settings-compared yes')" = "${#compared[@]}" ]; then return; fi
    for answer_file in "${compared[@]}"; do
      if [ -n "${5-}" ] && ! grep -q "^flag $5 " "$answer_file"; then continue; fi
      if [ -n "${5-}" ] || grep -q -e "$4" "$answer_file"; then values[${answer_file##*/}]=$({ grep -e "$4" "$answer_file" || true; } | cksum); fi
    done
    majority=$(majority_value)
    if [ -n "$lock_holder$unfinished" ]; then
      found masters-changing "$RANK_DIFFERENCE" note '' 'the masters differ in %s, which is expected until %s has finished' "$3" "${lock_holder:-$unfinished}"
      return
    fi
    for answer_file in "${compared[@]}"; do
      host=${answer_file##*/}
      if [ "${values[$host]-$majority}" = "$majority" ]; then continue; fi
      if [ -z "$majority" ]; then
        found masters-no-majority "$rank" "$severity" '' 'the masters differ in %s, and no majority agrees. Compare them with your program and your secrets folder before you change any: %s' "$3" "$(at "$host" 'ls -lt /etc/kubernetes/manifests @pki@')"
        return
      elif [ -n "${5-}" ]; then
        found master-setting-differs "$rank" "$severity" "$host" '%s differs from the other masters. If that is not intended, restore the planned manifest: %s' "$3" "$(restore_manifest "$5")"
        set_subject "$5"
      else
        found master-file-differs "$rank" "$severity" "$host" '%s differs from the other masters, which must all have the same file. Restore it: %s' "$3" "$(restore_host)"
        set_subject "$3"
      fi
    done
  }
}
