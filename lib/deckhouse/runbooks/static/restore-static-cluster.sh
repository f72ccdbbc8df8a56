# Finds the masters beside the one that stays. Once everything is done, they are none of this runbook's business any more.
find_others() {
  others='' silent=''
  over=$(on "$survivor" << 'HOST'
answer test -e "$restored/over"
HOST
  ) || refuse "cannot query $survivor. Choose another master to keep with --survivor"
  for host in $masters; do
    if [ "$over" = yes ] || [ "$host" = "$survivor" ]; then continue; fi
    status=0
    on "$host" <<< true > /dev/null 2>&1 || status=$?
    # ssh ends with 255 where nobody answers.
    case $status in
      0) others="$others $host" ;;
      255) silent="$silent $host" ;;
      *) refuse "$host is reachable, but the check failed: exit code $status" ;;
    esac
  done
  if [ -n "$silent" ]; then say "These masters do not answer, and must stay powered off until replace-master prompts for each:$silent"; fi
}
