# Tells where the settings of a master come from: the accepted program, an unfinished change, or a manual edit.

# Lines for a master. The functions need those of define_comparison, and exchange lists of settings in $scratch.
define_origins() {
  recorded_manifests=@record@/copies/etc/kubernetes/manifests
  has_recorded_manifests() { ls "$recorded_manifests"/kube-{apiserver,controller-manager,scheduler}.yaml > /dev/null 2>&1; }
  # differing_names LIST LIST
  differing_names() { comm -3 "$scratch/$1" "$scratch/$2" | sed 's/^\t//' | cut -f 1 | sort -u; }
  list_accepted() (
    configuration=$accepted_configuration
# @find_accepted@
    list_planned "$settings"
  )
  # list_defaults: what kubeadm writes without the program's flags and variables.
  list_defaults() (
    accepted_configuration=$(awk '{ depth = match($0, /[^ ]/) } NF && depth <= skipped { skipped = 0 }
      !skipped && /^ +extra(Args|Envs):$/ { skipped = depth } !skipped' <<< "$accepted_configuration")
    list_accepted
  )
  # list_saved FILE: this kubeadm may reject the settings of an earlier version, which then explain nothing.
  list_saved() { if [ -s "$1" ]; then list_planned "$(cat "$1")" 2> /dev/null || true; fi; }
  # find_origins: writes the lists `accepted` and `recorded`. `manual` gets the names of the accepted edits: the recorded settings
  # that kubeadm has not written. The record has the configuration of its last update.
  find_origins() {
    local file names
    list_accepted > "$scratch/accepted"
    list_settings "$recorded_manifests" > "$scratch/recorded"
    names=$(differing_names accepted recorded)
    # A setting that still has its default was never delivered.
    if [ -n "$names" ]; then
      list_defaults > "$scratch/defaults"
      names=$(differing_names defaults recorded | comm -12 - <(echo "$names"))
    fi
    for file in @record@/ClusterConfiguration.yaml @unfinished@/*.yaml; do
      if [ -z "$names" ] || [ ! -s "$file" ]; then continue; fi
      list_saved "$file" > "$scratch/saved"
      if grep -qF 'the whole manifest' "$scratch/saved"; then continue; fi
      names=$(differing_names saved recorded | comm -12 - <(echo "$names"))
    done
    sed '/^$/d' <<< "$names" > "$scratch/manual"
  }
  # kept_names LIST: the accepted edits that new settings leave alone, and that can be copied into another manifest.
  kept_names() {
    differing_names accepted "$1" | comm -13 - "$scratch/manual" |
      awk '!/^etcd: --data-dir$/ && /: (--[a-z0-9-]+|(env|volume) [A-Za-z0-9_.-]+|spec\.[A-Za-z]+|resources|securityContext|[a-z]+Probe)$/'
  }
}

# Lines for find_edits: what our runbooks and kubeadm's defaults have written needs no confirmation, and neither does what stays.
list_known_settings() {
  # @define_origins@
  if has_recorded_manifests; then
    find_origins
    kept_names new > "$scratch/kept"
    {
      cat "$scratch/accepted"
      if [ -e "$scratch/defaults" ]; then cat "$scratch/defaults"; fi
      for file in @unfinished@/*.yaml; do list_saved "$file"; done
      awk -F '\t' 'FILENAME == ARGV[1] { kept[$0]; next } $1 in kept' "$scratch/kept" "$scratch/recorded"
    } > "$scratch/old"
  fi
}

# Lines for a master: copies the accepted edits into the manifests in $new.
keep_accepted_edits() {
  # @define_origins@
  copy_accepted_edits() (
# @define_comparison@
    # recorded_json PATH: a field of the recorded manifest of $pod. Empty if it has none.
    recorded_json() {
      kubectl patch --local --type=merge --patch={} --filename="$recorded_manifests/$pod.yaml" --output="jsonpath-as-json={$1}" | sed '1d; $d'
    }
    # patch_manifest TYPE PATCH: a value may be a secret, so it is in no argument of a process.
    patch_manifest() {
      printf '%s\n' "$2" > "$scratch/patch"
      kubectl patch --local --type="$1" --patch-file="$scratch/patch" --filename="$new/$pod.yaml" --output=yaml > "$scratch/patched"
      cp "$scratch/patched" "$new/$pod.yaml"
    }
    copy_flag() {
      local value
      sed -i -E "/^ *- '?$1=/d" "$new/$pod.yaml"
      while IFS= read -r value; do
        patch_manifest json "[{\"op\": \"add\", \"path\": \"/spec/containers/0/command/-\", \"value\": \"$1=$value\"}]"
      done < <(awk -F '\t' -v one="$pod: $1" -v several="$pod: the order of $1" '
        $1 == one || $1 == several { count = split($0, values, "\t") }
        END { for (i = 2; i <= count; i++) print values[i] }' "$scratch/recorded")
    }
    # copy_field JSON_PATH JSON_POINTER
    copy_field() {
      local value
      value=$(recorded_json "$1")
      patch_manifest json "[{\"op\": \"add\", \"path\": \"$2\", \"value\": ${value:-null}}]"
    }
    # copy_items NAME CONTAINER_LIST [POD_LIST]
    copy_items() {
      local of_container of_pod=''
      of_container=$(recorded_json ".spec.containers[0].${2}[?(@.name==\"$1\")]")
      if [ $# = 3 ]; then of_pod=", \"$3\": [$(recorded_json ".spec.${3}[?(@.name==\"$1\")]")]"; fi
      patch_manifest strategic "{\"spec\": {\"containers\": [{\"name\": \"$pod\", \"$2\": [$of_container]}]$of_pod}}"
    }
    find_origins
    if [ ! -s "$scratch/manual" ]; then return; fi
    list_settings "$new" > "$scratch/new"
    kept_names new > "$scratch/kept"
    while IFS=': ' read -r pod name; do
      case $name in
        --*) copy_flag "$name" ;;
        'env '*) copy_items "${name#* }" env ;;
        'volume '*) copy_items "${name#* }" volumeMounts volumes ;;
        spec.*) copy_field ".$name" "/${name/.//}" ;;
        *) copy_field ".spec.containers[0].$name" "/spec/containers/0/$name" ;;
      esac
    done < "$scratch/kept"
    # An edit has the operator's formatting, which is no reason for a restart.
    list_settings "$new" > "$scratch/new"
    differing_names running new > "$scratch/changing"
    while read -r pod; do
      if ! grep -q "^$pod:" "$scratch/changing"; then cp "/etc/kubernetes/manifests/$pod.yaml" "$new"; fi
    done < <(cut -d : -f 1 "$scratch/kept" | uniq)
  )
  if has_recorded_manifests; then copy_accepted_edits; fi
}
