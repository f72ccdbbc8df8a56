# Gives a joining master the static Pods and files that the other masters have.

# Writes the lists of the healthy masters to $work/extra-lists, each line after the name of its master. Sets `sources` to those other than the host.
list_masters() {
  local one list sources=()
  : > "$work/extra-lists"
  for one in $masters; do
    list=$(on "$one" << 'HOST' || true
answer serves "$address"
HOST
    )
    if [ "$list" != yes ]; then continue; fi
    on "$one" << 'HOST' | sed "s/^/$one /" >> "$work/extra-lists"
# @list@
list_extra_files
HOST
    if [ "$one" != "$1" ]; then sources+=("$one"); fi
  done
}

# The files that only this machine has are known
is_name_unique_files() {
  # @list_masters@
  awk -v host="$1" -v others="${#sources[@]}" '
    $4 == "missing" { next }
    $1 == host { paths[++count] = $5; digest[$5] = $4; next }
    { copies[$5, $4]++ }
    END {
      for (i = 1; i <= count; i++) if (copies[paths[i], digest[paths[i]]] < others) unique = unique " " paths[i]
      print "yes" (unique == "" ? "" : ": save these before you recreate the machine, because they cannot be copied from the other masters:" unique)
    }' "$work/extra-lists"
}

# The host has the static Pods and files of the other masters. Leaves `STATE KIND POD DIGEST PATH SOURCE` for each one that it lacks in $work/extra-files.
is_extra_files() {
  state=$(on serving << 'HOST'
member_state "$its_address"
HOST
  )
  if [ "$state" = voter ]; then echo yes && return; fi
  # @list_masters@
  if [ "${#sources[@]}" = 0 ]; then echo 'no other master is healthy' >&2 && return 1; fi
  # A Pod is known by its name, whatever its file is called.
  wanted_files=$(awk -v host="$1" -v all="${#sources[@]}" '
    $1 == host { next }
    { key = $2 == "pod" ? $3 : $5 }
    !(key in line) { keys[++count] = key; line[key] = $2 " " $3 " " $4 " " $5 " " $1; digest[key] = $4 }
    !seen[key, $1]++ && ($4 != "missing" || $2 == "required") { holders[key]++ }
    $4 != digest[key] || $4 == "missing" { differs[key] = 1 }
    END {
      for (i = 1; i <= count; i++) {
        key = keys[i]
        if (holders[key]) print (holders[key] < all ? "some" : differs[key] ? "differs" : all == 1 ? "single" : "equal"), line[key]
      }
    }' "$work/extra-lists")
  if [ -z "$wanted_files" ]; then echo yes && return; fi
  shared="$shared wanted_files" on "$1" > "$work/extra-files" << 'HOST'
# @list@
declare -A own_pods=()
for file in "$kept_pods"/* "$pod_folder"/*; do
  if read_extra_pod "$file"; then own_pods[$pod_name]=$file; fi
done
while read -r state kind pod digest name origin; do
  printf -v file %b "$name"
  if [ "$kind" = pod ]; then file=${own_pods[$pod]-$file}; fi
  own=$(digest_of "$file")
  if [ "$own" = "$digest" ] && [ "$own" != missing ]; then continue; fi
  if [ -f "$file" ]; then
    if [[ $state = equal || $state = single ]]; then state=own; else continue; fi
  elif [ "$kind" != required ] && grep -qsxF " $name/" "$kept_pods/.skipped"; then
    state=skipped
  elif [[ $state != some && (-e $file || -L $file) ]]; then
    state=blocked
  fi
  echo "$state $kind $pod $digest $name $origin"
done <<< "$wanted_files"
HOST
  awk '
    { group = $1 ~ /^(own|some|skipped)$/ ? $1 : "lacks"; paths[group] = paths[group] " " $5 }
    END {
      if ("lacks" in paths) { print "no: it lacks" paths["lacks"]; exit }
      if ("own" in paths) remark = "; kept, although the other masters have other content:" paths["own"]
      if ("some" in paths) remark = remark "; not copied, because only some masters have them:" paths["some"]
      if ("skipped" in paths) remark = remark "; skipped:" paths["skipped"]
      sub(/^;/, ":", remark)
      print "yes" remark
    }' "$work/extra-files"
}

ask_and_copy() {
  local target=$1 file_state file_kind file_pod file_digest file_name origin reply='' copy_status lacking_files
  copy_file() {
    local shared="$shared file_kind file_digest file_name file_modes" file_modes in_time=()
    file_modes=$(on "$origin" << 'HOST'
printf -v rest %b "${file_name#/}/"
path=''
while [ -n "$rest" ]; do
  path+=/${rest%%/*} rest=${rest#*/}
  stat -L -c '%a %u:%g' "$path"
done
HOST
    )
    on "$origin" << 'HOST' | remote "$target" 'mkdir -p /var/lib/kvorum && umask 077 && cat > /var/lib/kvorum/incoming'
printf -v path %b "$file_name"
if [ -f "$path" ]; then cat "$path"; fi
HOST
    on "$target" << 'HOST'
trap 'rm -f /var/lib/kvorum/incoming "${part-}"' EXIT
if [[ $file_digest != folder && $(sha256sum < /var/lib/kvorum/incoming) != "$file_digest"* ]]; then echo "$file_name has changed since it was compared" >&2 && exit 1; fi
if [ "$file_kind" = pod ]; then file_name=/etc/kubernetes/kept-manifests/${file_name##*/}; fi
printf -v rest %b "${file_name#/}/"
path=''
# Each missing folder, and then the file, is renamed into place once it is complete.
while read -r mode owner; do
  part=$path/.kvorum-part path+=/${rest%%/*} rest=${rest#*/}
  if [ -e "$path" ]; then continue; fi
  rm -rf "$part"
  if [[ -n $rest || $file_digest = folder ]]; then mkdir "$part"; else cp /var/lib/kvorum/incoming "$part"; fi
  chown "$owner" "$part"
  chmod "$mode" "$part"
  mv -nT "$part" "$path"
done <<< "$file_modes"
HOST
  }
  # read_reply PROMPT
  read_reply() {
    read_answer "$1" <&7 || give_up 30 "$(tell 'There is no answer, and --yes does not give one. Run this in a terminal, or put the files on %s yourself.' "$target")"
  }
  # show_files STATES
  show_files() { awk -v states="^($1)\$" '$1 ~ states { print "        " $5 " (" $3 ")" }' "$work/extra-files"; }

  if grep -q '^equal ' "$work/extra-files"; then
    tell '      %s lacks these files, which are equal on all other healthy masters:' "$target"
    show_files equal
    if [ "${KVORUM_CONFIRMED-}" = copy ]; then reply=copy; else read_reply "$(tell '      They may hold keys. Type copy to copy them over SSH, or no:')"; fi
  elif grep -q '^single ' "$work/extra-files"; then
    tell '      %s lacks these files. Only one master is there to compare with, so check that they do not hold its own address, interface or priority:' "$target"
    show_files single
  fi
  while read -r file_state file_kind file_pod file_digest file_name origin; do
    if [ "$file_state" = single ]; then
      read_reply "$(tell '      Type copy to copy %s (%s) from %s, or no:' "$file_name" "$file_pod" "$origin")"
    fi
    if [[ $reply != copy || ! $file_state =~ ^(equal|single)$ ]]; then continue; fi
    changed=yes
    set +e
    (set -e; copy_file) < /dev/null >> "$log" 2>&1
    copy_status=$?
    set -e
    if [ "$copy_status" != 0 ]; then give_up 20 "$(tell 'It failed: %s' "$(tail -n 1 "$log")")"; fi
  done < "$work/extra-files"

  while check_step extra_files "$target" && [ -n "$undone" ]; do
    if grep -q '^differs ' "$work/extra-files"; then
      tell '      These files differ between the masters, so %s needs its own:' "$target"
      show_files differs
    fi
    if grep -q '^blocked ' "$work/extra-files"; then
      tell '      %s has a folder or a broken link in the place of these files:' "$target"
      show_files blocked
    fi
    lacking_files=$(awk '$2 == "required" && $1 !~ /^(own|some)$/ { printf " %s", $5 }' "$work/extra-files")
    if [ -n "$lacking_files" ]; then
      give_up 20 "$(tell '%s cannot join, because its control plane needs:%s. Put each file there, with the mode and owner that it has on the other masters.' "$target" "$lacking_files")"
    fi
    lacking_files=$(awk '$1 !~ /^(own|some|skipped)$/ { printf " %s", $5 }' "$work/extra-files")
    read_reply "$(tell '      %s still lacks:%s. Put them there, static Pods into /etc/kubernetes/kept-manifests, and press Enter. Or type skip to join without them:' "$target" "$lacking_files")"
    if [ "$reply" != skip ]; then continue; fi
    shared="$shared lacking_files" on "$target" >> "$log" 2>&1 << 'HOST' || give_up 20 "$(tell 'It failed: %s' "$(tail -n 1 "$log")")"
mkdir -p /etc/kubernetes/kept-manifests
read -ra names <<< "$lacking_files"
printf ' %s/\n' "${names[@]}" >> /etc/kubernetes/kept-manifests/.skipped
HOST
  done
}
