# Finds the reachable masters other than the survivor. After a completed restore the list is empty, so that a second run leaves them alone.
find_others() {
  others='' probed=()
  is_finished=$(on "$survivor" << 'HOST'
answer test -e "$restored/over"
HOST
  ) || refuse "cannot query $survivor. Choose another master to keep with --survivor"
  for host in $masters; do
    if [ "$is_finished" != yes ] && [ "$host" != "$survivor" ]; then probed+=("$host"); fi
  done
  probe_hosts log_in "${probed[@]}"
  for host in "${probed[@]}"; do
    case " $silent " in *" $host "*) ;; *) others="$others $host" ;; esac
  done
  if [ -n "$silent" ]; then say "These masters do not answer, and must stay powered off until replace-master prompts for each:$silent"; fi
}
