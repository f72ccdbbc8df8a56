# --- the questions

IFS= read -r -d '' question_functions << 'HOST' || true
# @question_functions@
HOST
IFS= read -r -d '' host_questions << 'HOST' || true
# @host_questions@
HOST

# with_functions COMMAND...: puts the shared functions before the code on the command's standard input.
with_functions() { "$@" <<< "$question_functions$(cat)"; }
# ask_host HOST: runs the code on standard input there. Appends the output to the host's answers, and saves the errors of ssh.
ask_host() {
  local status=0
  touch "$work/$1" "$work/ssh-$1"
  # In a cloud, the API may not know a host any more.
  if ! address_of "$1" > /dev/null; then return; fi
  echo yes > "$work/.awaited-$1"
  on "$1" >> "$work/$1" 2> "$work/ssh-$1" || status=$?
  : > "$work/.awaited-$1"
  if [ "$status" = 124 ]; then tell 'timed out after %s s; KVORUM_WAIT=SECONDS allows more' "${in_time[1]}" > "$work/ssh-$1" && touch "$work/hangs-$1"; fi
}
ask_master() {
  local begin
  printf -v begin '%(%s)T' -1
  {
    identity_question
    # @early_questions@
    echo "${host_questions}answer_as_master"
  } | with_functions ask_host "$1"
  printf '\nasked %s %(%s)T\n' "$begin" -1 >> "$work/$1"
}
ask_worker() { with_functions ask_host "$1" <<< "${host_questions}answer_as_worker"; }
ask_all_hosts() {
  local running=0
  for host in $masters; do ask_master "$host" & done
  for host in $workers; do
    if [ $((++running)) -gt 32 ]; then wait -n || true; fi
    ask_worker "$host" &
  done
  wait
  for host in $masters $workers; do
    load_answers "$host"
    lock_holder=${answers[$host lock]-$lock_holder}
  done
}

# The answers by `HOST KEY`.
declare -A answers=()
# load_answers HOST: reads its answer file into `answers`. If a key is repeated, the last value wins.
load_answers() {
  local key value name version
  while read -r key value; do
    case $key in
      '' | *[!a-z-]*) ;;
      # The kubelet version comes from the host's own Node.
      node)
        IFS='|' read -r name _ _ version _ <<< "$value"
        if [ "$name" = "$1" ]; then answers[$1 kubelet]=$version; fi
        ;;
      *) answers[$1 $key]=$value ;;
    esac
  done < "$work/$1"
}

# print_progress ACTIVITY SECONDS: only on a terminal, because monitoring may take any output on standard error for a failure.
print_progress() {
  local file awaited=''
  if [ ! -t 2 ]; then return; fi
  for file in "$work"/.awaited-*; do
    if [ -s "$file" ]; then awaited+=", ${file##*/.awaited-}"; fi
  done
  print_paragraph '' "$(tell '%s (%s s so far)' "$1" "$2")${awaited:+: $(tell 'waiting for %s' "${awaited#, }")}" >&2
}
