# Finds the masters beside the one that stays. Once everything is done, they are none of this runbook's business any more.
find_others() {
  others='' probed=()
  over=$(on "$survivor" << 'HOST'
answer test -e "$restored/over"
HOST
  ) || refuse "cannot query $survivor. Choose another master to keep with --survivor"
  for host in $masters; do
    if [ "$over" != yes ] && [ "$host" != "$survivor" ]; then probed+=("$host"); fi
  done
  probe_hosts log_in "${probed[@]}"
  for host in "${probed[@]}"; do
    case " $silent " in *" $host "*) ;; *) others="$others $host" ;; esac
  done
  if [ -n "$silent" ]; then say "These masters do not answer, and must stay powered off until replace-master prompts for each:$silent"; fi
}
