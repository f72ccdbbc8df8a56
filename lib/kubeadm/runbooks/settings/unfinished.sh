# A master remembers the changes that have begun on it, because the journal is on one operator's machine. The folder has the
# ClusterConfiguration of each run in PLAN.yaml, and the paths of the files that they have added in `added`.

# Lines for a master, before its first change.
mark_unfinished() {
  install -d -m 700 @unfinished@
  printf '%s\n' "$configuration" > "@unfinished@/${plan:-by-hand}.yaml"
  for entry in ${new_files[@]+"${new_files[@]}"}; do
    if [ ! -e "${entry%%:*}" ]; then echo "${entry%%:*}" >> @unfinished@/added; fi
  done
  sync @unfinished@/*
}

# After a complete rollback. The marks of earlier runs stay.
unmark_this_run() {
  # shellcheck disable=SC2016 # the host expands the variable
  for one in $masters; do on "$one" <<< 'rm -f "@unfinished@/$plan.yaml"' 2>> "$log" || true; done
}

# The masters have nothing left of an unfinished change
is_finish_settings() {
  on "$1" << 'HOST'
answer test ! -e @unfinished@ -a ! -e @waiting@
HOST
}
do_finish_settings() {
  on "$1" << 'HOST'
manifest=$(cat /etc/kubernetes/manifests/kube-apiserver.yaml)
while read -r file; do
  if [[ $manifest != *"$file"* ]]; then rm -f "$file"; fi
done < <(cat @unfinished@/added 2> /dev/null || true)
rm -rf @unfinished@ @waiting@
HOST
}
