#!/usr/bin/env bash
# Regains administrator access with the CA on the masters. Cluster: lab.
#
#   restore-admin-access.sh
#
#   --check      show which steps are done, and change nothing
#   --until STEP stop after this step
#   --lang ru    print messages in Russian (the default if LANG is Russian)
#
# restore-admin-access.md describes the same steps. You can interrupt and rerun this script at any time: it checks the cluster to see what is done.
# Hosts are reached with ssh, or with the command in KVORUM_SSH, which is called with an address and a command to run.
# The local kubectl is used, or the command in KVORUM_KUBECTL.
# Exit codes: 0 done, 10 nothing was changed, 20 timed out, 30 canceled by you.

# Hosts get variables by their names.
# shellcheck disable=SC2034
for word; do
  case $word in
    -h | --help)
      sed -n '2,/^$/s/^# \{0,1\}//p' "$0"
      exit 0
      ;;
  esac
done

if [ "${BASH_VERSINFO[0]}${BASH_VERSINFO[1]}" -lt 44 ]; then
  echo 'bash 4.4 or later is needed' >&2
  exit 10
fi
set -euo pipefail
shopt -s inherit_errexit
# Programs speak English, whatever the operator does.
# shellcheck disable=SC2034
language=${LC_ALL:-${LC_MESSAGES:-${LANG-}}}
export LC_ALL=C
umask 077

# is_known FILE: whether this script knows the format that its first line names. One without a number is the first.
is_known() {
  local number
  number=$(sed -nE '1s/^format ([0-9]+)$/\1/p' "$1" 2> /dev/null || true)
  [ "${number:-1}" -le 1 ]
}

# --- the cluster

cluster=lab operation=restore-admin-access
plan=e247b0acef9684a0
etcd=3.6 tools='etcdctl etcdutl'
masters='master01 master02 master03'
addresses='10.150.0.161 10.150.0.162 10.150.0.163'
backups=$HOME/.kvorum/backups/lab
address_of() {
  # A new machine may have another address.
  if [ "$1" = "${dead-}" ] && [ -n "${new_address-}" ]; then echo "$new_address" && return; fi
  case $1 in
    master01) echo 10.150.0.161 ;;
    master02) echo 10.150.0.162 ;;
    master03) echo 10.150.0.163 ;;
    worker01) echo 10.150.0.171 ;;
    worker02) echo 10.150.0.172 ;;
    worker03) echo 10.150.0.173 ;;
    *) return 1 ;;
  esac
}
# Hosts get these variables.
shared='cluster etcd tools addresses its_name its_address KVORUM_NAMES'
IFS= read -r -d '' host_functions << 'FUNCTIONS' || true
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C
unset ETCDCTL_API
export PATH=/var/lib/kvorum/bin:/opt/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# A host may have the etcd binaries only inside the etcd container.
export PATH=$PATH:/proc/$(pgrep -o -x etcd)/root/usr/local/bin
export ETCDCTL_ENDPOINTS=https://$address:2379 ETCDCTL_COMMAND_TIMEOUT=5s ETCDCTL_DIAL_TIMEOUT=2s
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
export ETCDCTL_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt
export ETCDCTL_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key
export KUBECONFIG=/etc/kubernetes/admin.conf

# answer COMMAND...: yes, when it succeeds.
answer() {
  if "$@"; then echo yes; else echo no; fi
}
# is_known FILE: whether this script knows the format that its first line names. One without a number is the first.
is_known() {
  local number
  number=$(sed -nE '1s/^format ([0-9]+)$/\1/p' "$1" 2> /dev/null || true)
  [ "${number:-1}" -le 1 ]
}
# newer_state: says so where a newer script has left its state: it may mean something else.
newer_state() {
  if ! is_known /var/lib/kvorum/format; then echo "its /var/lib/kvorum has a newer format than this script supports. Use the runbooks of the newer kvorum"; fi
}
# members: ID, state, name, peer URL, client URL, whether it only learns. Only a member in the majority tells.
members() {
  local list
  etcdctl get kvorum > /dev/null
  list=$(etcdctl member list -w simple)
  if [ -z "$list" ]; then return 1; fi
  printf '%s\n' "$list"
}
# standing ADDRESS: absent, unstarted, learner or voter.
standing() {
  local list
  list=$(members)
  awk -F ', ' -v url="https://$1:2380" '
    $4 == url { print ($2 != "started" ? "unstarted" : $6 == "true" ? "learner" : "voter"); found = 1 }
    END { if (!found) print "absent" }' <<< "$list"
}
# serves ADDRESS: whether the member there takes part in the majority.
serves() {
  ETCDCTL_ENDPOINTS=https://$1:2379 etcdctl get kvorum > /dev/null 2>&1
}
# in_order [ADDRESS...]: whether every member is known, votes and answers, but for those at the addresses. A member that does not answer is
# stored in $silent_member, and $silent_hint is added to the reason.
in_order() {
  local list state name peer other
  list=$(members)
  while IFS=, read -r _ state name peer _ learner; do
    other=${peer# https://}
    other=${other%:*}
    case " $* " in *" $other "*) continue ;; esac
    case " $addresses " in
      *" $other "*) ;;
      *) echo "no: etcd has a member that the plan does not know, ${name# } at $other" && return ;;
    esac
    if [ "$state" != ' started' ]; then echo "no: the member at $other was added and never started" && return; fi
    if [ "$learner" != ' false' ]; then echo "no: the member at $other does not vote yet" && return; fi
    if ! serves "$other"; then silent_member=$other && echo "no: the member at $other does not answer${silent_hint-}" && return; fi
  done <<< "$list"
  echo yes
}
# leads: whether the member of this host is the leader.
leads() {
  local status
  status=$(etcdctl endpoint status -w fields)
  [ "$(sed -n 's/^"MemberID" : //p' <<< "$status")" = "$(sed -n 's/^"Leader" : //p' <<< "$status")" ]
}
# runs PATTERN: whether a process with such a command line runs. pgrep tells nothing from a mistake by 1.
runs() {
  local status=0
  pgrep -f "$1" > /dev/null || status=$?
  if [ "$status" -gt 1 ]; then exit 2; fi
  return "$status"
}
# runs_etcd: whether this host's own member runs. A restored copy for reading does not count.
runs_etcd() {
  runs '(^|/)etcd .*--data-dir=/var/lib/etcd( |$)'
}
# stranger: says so where this host works for another cluster: etcd knows it by another name.
stranger() {
  local own
  own=$(cat /etc/kubernetes/{manifests,stopped}/etcd.yaml 2> /dev/null | sed -n 's/^ *- --name=\([A-Za-z0-9.-]*\)$/\1/p' || true)
  if [ -z "$own" ] && runs_etcd; then
    own=$(etcdctl member list -w simple 2> /dev/null | awk -F ', ' -v url="https://$address:2380" '$4 == url { print $3 }' || true)
  fi
  own=${own%%$'\n'*}
  case " $own $(uname -n) " in
    *" ${host%%.*}"[.\ ]*) ;;
    *)
      if [ -n "$own" ] && [ "${KVORUM_NAMES-}" != differ ]; then
        echo "the host at this address is $own, which belongs to another cluster. Check your network and the planned addresses. If it is the right host, set KVORUM_NAMES=differ"
      fi
      ;;
  esac
}
FUNCTIONS

# --- hosts

read -ra ssh <<< "${KVORUM_SSH:-ssh -o BatchMode=yes -o ConnectTimeout=5 -o ServerAliveInterval=5 -o ServerAliveCountMax=3}"
if [[ ${KVORUM_ACCEPT_HOST_KEYS:-} = 1 && ${ssh[0]##*/} = ssh ]]; then ssh+=(-o StrictHostKeyChecking=accept-new); fi
# A host that hangs takes a question and never answers. Work on hosts takes as long as it takes.
in_time=()
if command -v timeout > /dev/null; then in_time=(timeout 60); fi

# answered: what follows the mark. A host may print a banner before it.
mark='--- kvorum ---'
answered() {
  local line
  while IFS= read -r line; do
    if [ "$line" = "$mark" ]; then exec cat; fi
  done
}
# remote ADDRESS COMMAND: runs a command there as root. It has no single quotes in it.
remote() {
  "${in_time[@]}" "${ssh[@]}" "$1" "echo; echo $mark; if [ \"\$(id -u)\" = 0 ]; then $2; else sudo -n sh -c '$2'; fi" | answered
}
# on HOST: runs the text on standard input there, in a shell that knows the functions for hosts. The text is one function: of one
# that arrives in part, nothing runs.
on() {
  local host=$1 name text
  text=$(cat)
  if [ "$host" = serving ]; then host=$(serving) || return 1; fi
  {
    # Bash reads a pipe one byte at a time, so cat reads all but the first line.
    # shellcheck disable=SC2016 # this is for the host's shell
    printf '%s\n' 'eval "$(cat)" && main < /dev/null' 'main() {'
    printf 'host=%q address=%q\n' "$host" "$(address_of "$host")"
    for name in $shared; do printf '%s=%q\n' "$name" "${!name-}"; done
    printf '%s\n%s\n}\n' "$host_functions" "$text"
  } | remote "$(address_of "$host")" 'exec bash -s'
}
# about HOST: the name and address of the host that a step is about. Other hosts get them, too.
about() {
  its_name=$1 its_address=$(address_of "$1" || true)
}
# serving: a master whose etcd takes part in the majority. Those that leave, or are lost, are none.
serving() {
  local host answer
  if [ ! -s "$work/serving" ]; then
    for host in $masters; do
      case " ${avoid-} " in *" $host "*) continue ;; esac
      answer=$(on "$host" << 'HOST' || true
answer serves "$address"
HOST
)
      if [ "$answer" = yes ]; then
        echo "$host" > "$work/serving"
        break
      fi
    done
  fi
  if [ ! -s "$work/serving" ]; then
    echo 'no master is part of an etcd quorum' >&2
    return 1
  fi
  cat "$work/serving"
}
# send FILE HOST PATH, fetch HOST PATH FILE: a copy takes its name when it is whole.
send() {
  remote "$(address_of "$2")" "mkdir -p ${3%/*} && umask 077 && cat > $3.part && mv $3.part $3" < "$1"
}
fetch() {
  local host=$1
  if [ "$host" = serving ]; then host=$(serving); fi
  remote "$(address_of "$host")" "cat $2" < /dev/null > "$3.part"
  mv "$3.part" "$3"
}

# --- kubectl

read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
kube() {
  if [ -e "$work/kubectl-is-free" ]; then same_cluster < /dev/null || return 1; fi
  "${kubectl[@]}" --request-timeout=15s "$@"
}
# keep_cluster: from here on kubectl talks to the cluster of this moment, whatever context is chosen meanwhile.
keep_cluster() {
  local kept=$work/kubeconfig view=(config view --flatten)
  "${kubectl[@]}" "${view[@]}" > "$kept" 2> /dev/null || view+=(--minify)
  # Other contexts may name files that are gone. Words of one's own may name their users.
  if [ "${#view[@]}" = 4 ] && [ "${#kubectl[@]}" = 1 ]; then "${kubectl[@]}" "${view[@]}" > "$kept" 2> /dev/null || true; fi
  # Paths that are left in it begin at the folder of the old one.
  if [ -s "$kept" ] && ! grep -qE '^ *(tokenFile: [^/]|command: [^/]+/)' "$kept" &&
    shows "$kept" "${view[@]}" && ! shows /dev/null "${view[@]}"; then
    kubectl+=("--kubeconfig=$kept")
  else
    rm "$kept"
    touch "$work/kubectl-is-free"
  fi
}
# shows FILE WORD...: whether kubectl, told to use the file, shows what was kept.
shows() {
  "${kubectl[@]}" "--kubeconfig=$1" "${@:2}" 2> /dev/null | cmp -s - "$work/kubeconfig"
}
# same_cluster: fails when kubectl talks to another cluster than the first time.
same_cluster() {
  local uid
  uid=$("${kubectl[@]}" --request-timeout=15s get namespace kube-system -o 'jsonpath={.metadata.uid}') || return 1
  if [ ! -s "$work/uid" ]; then echo "$uid" > "$work/uid"; fi
  if [ "$uid" != "$(cat "$work/uid")" ]; then
    echo 'kubectl now points to a different cluster: switch back to the context that this run started with' >&2
    return 1
  fi
}

# --- language

# in_language TEXT: the text in the language of the operator: that of the shell, or of --lang. Reasons come from hosts, in English.
in_language() {
  case $language in
    ru*) in_russian "$1" ;;
    *) printf '%s\n' "$1" ;;
  esac
}
# tell FORMAT VALUE...: says it in that language.
tell() {
  local format
  format=$(in_language "$1")
  shift
  # shellcheck disable=SC2059 # a value is never a format
  printf "$format\n" "$@"
}
in_russian() {
  case $1 in
    'You are at: %s') printf '%s\n' 'Вы на шаге: %s' ;;
    'Command output: %s') printf '%s\n' 'Вывод команд: %s' ;;
    'Nothing was changed.') printf '%s\n' 'Ничего не изменено.' ;;
    'Stopped. Completed steps are kept: run the same command to resume.') printf '%s\n' 'Выполнение остановлено. Завершённые шаги сохранены: чтобы продолжить, запустите ту же команду.' ;;
    'Rollback: %s') printf '%s\n' 'Откат: %s' ;;
    '      This cannot be undone. Type %s to go on:') printf '%s\n' '      Это нельзя отменить. Чтобы продолжить, введите %s:' ;;
    'It was not confirmed.') printf '%s\n' 'Нет подтверждения.' ;;
    '      it failed, retrying: %s') printf '%s\n' '      не удалось, пробуем ещё раз: %s' ;;
    '      waiting: %s') printf '%s\n' '      ждём: %s' ;;
    'Timed out after %s seconds%s') printf '%s\n' 'Время ожидания (%s с) истекло%s' ;;
    'Stopped at the requested step.') printf '%s\n' 'Выполнение остановлено на указанном шаге.' ;;
    'Nothing in the cluster had to be changed.') printf '%s\n' 'В кластере ничего не пришлось менять.' ;;
    'Each master has a valid admin.conf') printf '%s\n' 'На каждом master-узле действующий admin.conf' ;;
    'the old files are in /var/lib/kvorum/before-repair') printf '%s\n' 'старые файлы лежат в /var/lib/kvorum/before-repair' ;;
    'Administrators have all permissions') printf '%s\n' 'У администраторов есть все права' ;;
    'delete the ClusterRoleBinding kubeadm:cluster-admins if it was removed on purpose') printf '%s\n' 'удалите ClusterRoleBinding kubeadm:cluster-admins, если его убрали намеренно' ;;
    'Each API server accepts the admin.conf of its master') printf '%s\n' 'Каждый API-сервер принимает admin.conf своего master-узла' ;;
    Done.) printf '%s\n' 'Готово.' ;;
    *) printf '%s\n' "$1" ;;
  esac
}

# --- this run

take_lock="exec 9>> /run/kvorum.lock
if flock -n 9; then
  echo $$ $HOSTNAME $operation > /run/kvorum.lock
  if [ ! -s /var/lib/kvorum/format ]; then mkdir -p /var/lib/kvorum; echo format 1 > /var/lib/kvorum/format; fi
  echo held
  exec cat
fi
echo busy \$(cat /run/kvorum.lock)"

say() { printf '%s\n' "$*"; }
note() { printf '%s\n' "$*" >> "$journal"; }
# refuse WHY: nothing was changed. An option is wrong, or somebody else is at work.
refuse() {
  say "$operation: $*" >&2
  exit 10
}
# answer COMMAND...: yes, when it succeeds.
answer() {
  if "$@"; then echo yes; else echo no; fi
}
# give_up CODE WHY: where this run is, what is safe, and the rollback. A runbook may have a clean_up.
give_up() {
  local code=$1
  shift
  # What a host said to the last question is the diagnosis.
  cat "$work"/said-* >> "$log" 2> /dev/null || true
  {
    say ''
    say "$*"
    tell 'You are at: %s' "$current"
    if [ -s "$log" ]; then tell 'Command output: %s' "$log"; fi
    if [ -z "$changed" ]; then
      tell 'Nothing was changed.'
    else
      tell 'Stopped. Completed steps are kept: run the same command to resume.'
      tell 'Rollback: %s' "$way_back"
    fi
  } >&2
  # status.sh advises another repair after one that has failed, but not after one that was interrupted.
  if [ -n "$changed" ] && [ "$code" = 20 ]; then note "$(date -u +%FT%TZ) fails" || true; fi
  if [ -z "$changed" ] && [ "$code" = 20 ]; then code=10; fi
  if declare -F clean_up > /dev/null; then clean_up >> "$log" 2>&1 || true; fi
  exit "$code"
}
# meet HOST...: the first question to them. Another cluster may have their addresses by now, such as that of another site.
meet() {
  local host why
  for host; do
    {
      status=0
      on "$host" > "$work/unfit-$host" 2> /dev/null << 'HOST' || status=$?
stranger
newer_state
HOST
      if [ "$status" = 124 ]; then touch "$work/hangs-$host"; fi
    } &
  done
  wait_for_jobs || true
  for host; do
    read -r why < "$work/unfit-$host" || true
    if [ -n "$why" ]; then refuse "$host, at $(address_of "$host"): $why"; fi
  done
}
# hold HOST: lets no other run work on the host until this one has finished, and its last command with it.
hold() {
  local lock=$work/lock-$1 begin=$SECONDS state pid machine what
  # As little as one that does not answer.
  if [ -e "$work/hangs-$1" ]; then return; fi
  while :; do
    : > "$lock"
    # The lock lives as long as its connection, which this shell keeps open and never writes to.
    exec {connection}> >({ in_time=() && remote "$(address_of "$1")" "$take_lock" > "$lock" || echo gone >> "$lock"; } 2> /dev/null)
    until [ -s "$lock" ]; do sleep 0.05; done
    read -r state pid machine what < "$lock"
    if [ "$state" = held ]; then return; fi
    exec {connection}>&-
    # A host that does not answer is not worked on.
    if [ "$state" != busy ]; then return; fi
    # A run that was killed on this machine: its last command may still be at work there.
    if [ "$machine" != "$HOSTNAME" ] || kill -0 "$pid" 2> /dev/null; then
      refuse "another run is in progress on $1: $what, process $pid on $machine"
    fi
    if [ $((SECONDS - begin)) -gt 600 ]; then refuse "a command from a killed run is still running on $1"; fi
    sleep 0.5
  done
}

# --- steps

# ask KIND HOST: yes, yes: REMARK, no, or no: REASON. Everything else is not an answer.
ask() {
  local answer status
  set +e
  answer=$(set -e; "is_$1" "$2" 2> "$work/said-$2")
  status=$?
  set -e
  case $answer in yes | 'yes: '* | no | 'no: '*) ;; *) status=1 ;; esac
  if [ "$status" = 0 ]; then echo "$answer"; else echo "unclear: $(tail -n 1 "$work/said-$2")"; fi
}
# look KIND HOST...: sets undone to the hosts on which it is not done, unclear to those that do not say, reason, and remark.
look() {
  local kind=$1 host answer
  shift
  undone='' unclear='' reason='' remark=''
  for host; do ask "$kind" "$host" > "$work/answer-$host" & done
  wait_for_jobs
  for host; do
    answer=$(cat "$work/answer-$host")
    case $answer in
      yes) ;;
      'yes: '*) remark=${answer#yes: } ;;
      no) undone="$undone $host" ;;
      'no: '*) undone="$undone $host" reason=${answer#no: } ;;
      *) unclear="$unclear $host" reason=${answer#unclear: } && rm -f "$work/serving" ;;
    esac
  done
}
# wait_for_jobs: fails when one of them has failed. The connections of the locks are none.
wait_for_jobs() {
  local job status=0
  for job in $(jobs -p); do wait "$job" || status=1; done
  return "$status"
}
# run KIND HOST...: does it on these hosts, on all at once where nothing speaks against it.
run() {
  local kind=$1 host status=0 in_time=()
  shift
  for host; do
    "do_$kind" "$host" >> "$log" 2>&1 &
    case " $in_turn " in *" $kind "*) wait "$!" || status=1; sleep 1 ;; esac
  done
  wait_for_jobs || status=1
  return "$status"
}
# confirm PHRASE: the operator types it, or the run ends.
confirm() {
  local typed=''
  tell '      This cannot be undone. Type %s to go on:' "$1"
  read -r typed <&7 || true
  if [ "$typed" != "$1" ]; then give_up 30 "$(tell 'It was not confirmed.')"; fi
}
# step ID KIND SECONDS HOSTS TITLE WAY_BACK [PHRASE [HINT]]
step() {
  local id=$1 kind=$2 limit=$3 hosts=() status begin=$SECONDS acted='' told='' shown='' failures=0 is_harmless title
  if [ -n "$again" ]; then return; fi
  read -ra hosts <<< "$4"
  title=$(in_language "$5")
  current="$id, $title" way_back=$(in_language "$6")
  while :; do
    look "$kind" "${hosts[@]}"
    if [ -z "$undone$unclear" ]; then break; fi
    if [ "$mode" = check ]; then
      say "todo  $id: $title${reason:+ ($reason)}"
      return
    fi
    if [ -z "$told" ]; then
      case " $announced " in
        *" $id "*) ;;
        *)
          say "      $id: $title"
          if [ -n "${8-}" ]; then say "      $(in_language "$8")"; fi
          if declare -F "type_$kind" > /dev/null; then "type_$kind" < /dev/null 2>> "$log" | sed 's/^/        /' || true; fi
          ;;
      esac
      told=yes announced="$announced $id"
    fi
    if [ -z "$unclear" ] && [ -z "$acted" ] && declare -F "do_$kind" > /dev/null; then
      if [ -n "${7-}" ] && [ "$confirmed" != "$id" ]; then
        # A reason of several lines lists what would be lost.
        case $reason in *$'\n'*) say "      $reason" ;; esac
        confirm "$7"
        # That may have taken hours. What was true before is asked again, from the first step on.
        confirmed=$id again=yes
        return
      fi
      case " $harmless " in *" $kind "*) is_harmless=yes ;; *) is_harmless='' changed=yes ;; esac
      note "$(date -u +%FT%TZ) begins $id"
      read -ra hosts_left <<< "$undone"
      # Not as the condition of an `if`: bash would go on after the first command that fails.
      set +e
      (set -e; run "$kind" "${hosts_left[@]}")
      status=$?
      set -e
      if [ "$status" = 0 ]; then
        acted=yes
      else
        failures=$((failures + 1)) reason=$(tail -n 1 "$log")
        # What changes nothing in the cluster does not depend on its mood.
        if [ "$is_harmless" = yes ] && [ "$failures" -gt 1 ]; then give_up 10 "It failed: $reason"; fi
        if [ "$reason" != "$shown" ]; then tell '      it failed, retrying: %s' "$reason" && shown=$reason; fi
        sleep 2
      fi
    else
      if [ -n "$reason" ] && [ "$reason" != "$shown" ]; then tell '      waiting: %s' "$reason" && shown=$reason; fi
      sleep 0.5
    fi
    if [ $((SECONDS - begin)) -ge "$limit" ]; then
      look "$kind" "${hosts[@]}"
      if [ -z "$undone$unclear" ]; then break; fi
      give_up 20 "$(tell 'Timed out after %s seconds%s' "$limit" "${reason:+: $reason}")"
    fi
  done
  case " $passed " in *" $id "*) ;; *) say "ok    $id: $title${remark:+ ($remark)}" ;; esac
  passed="$passed $id"
  if [ -n "$told" ]; then note "$(date -u +%FT%TZ) done $id"; fi
  if [ "$last_step" = "$id" ]; then
    tell 'Stopped at the requested step.'
    exit 0
  fi
}

# --- what is asked and done

# Each master has a valid admin.conf
is_recreate_admin() {
about "$1"
status=0
on "$1" << 'HOST' || status=$?
pki=/etc/kubernetes/pki
can_verify() { command -v openssl > /dev/null && [[ -f $pki/$1.crt && $(< "$pki/$1.crt") = *'BEGIN CERTIFICATE'* ]]; }
# Starting openssl takes longer than its work. So the credentials are collected first, and one call reads many.
declare -A certificate_of=() key_of=() signed_by=()
# collect NAME CERTIFICATE KEY CA [OPTION...]: the certificate and the key are PEM text.
collect() {
  certificate_of[$1]="${2%%-----END CERTIFICATE-----*}-----END CERTIFICATE-----" key_of[$1]=$3
  signed_by[${*:4}]+=" $1"
}
# public_keys -certs|-keys: the public part of each one on standard input, as a line.
public_keys() {
  openssl storeutl -passin pass: -text -noout "$@" /dev/stdin 2> /dev/null |
    awk '/^ +[0-9a-f:]+$/ { if (is_public) printf "%s", $1; next } is_public { print "" } { is_public = /^ *([Mm]odulus|pub):/ } END { if (is_public) print "" }'
}
# have_keys NAME...: whether each key belongs to its certificate.
have_keys() {
  local name public
  public=$(for name; do printf '%s\n' "${certificate_of[$name]}"; done | public_keys -certs)
  [ "$(grep -c . <<< "$public")" = $# ] && [ "$public" = "$(for name; do printf '%s\n' "${key_of[$name]}"; done | public_keys -keys)" ]
}
# are_signed 'CA [OPTION...]' NAME...
are_signed() (
  read -ra signer <<< "${*:1:1}"
  files=()
  for name in "${@:2}"; do exec {file}< <(printf '%s\n' "${certificate_of[$name]}") && files+=("/dev/fd/$file"); done
  openssl verify -partial_chain -no_check_time -CAfile "$pki/${signer[0]}.crt" "${signer[@]:1}" "${files[@]}" > /dev/null 2>&1
)
# A cluster may use other files than kubeadm's.
collect_certificates() {
  local name ca manifests options certificate key
  manifests=$(cat /etc/kubernetes/manifests/*.yaml 2> /dev/null || true)
  for name in apiserver apiserver-kubelet-client front-proxy-client apiserver-etcd-client etcd/server etcd/peer etcd/healthcheck-client; do
    options=()
    case $name in front-proxy-client) ca=front-proxy-ca ;; *etcd*) ca=etcd/ca ;; *) ca=ca ;; esac
    case $name in apiserver | etcd/server | etcd/peer) if [[ $address != *[a-z]* ]]; then options=(-verify_ip "$address"); fi ;; esac
    if ! can_verify "$ca" || [ ! -e "$pki/$ca.key" ] || [[ $name != etcd/healthcheck-client && $manifests != *"=$pki/$name.crt"* ]]; then continue; fi
    read_text certificate "$pki/$name.crt"
    read_text key "$pki/$name.key"
    collect "$name.crt" "$certificate" "$key" "$ca" "${options[@]}"
  done
}
# collect_kubeconfig NAME: prints the name if the file is damaged in another way than by its certificate.
collect_kubeconfig() {
  local file=/etc/kubernetes/$1 text name value server='' authority='' certificate='' key=''
  read_text text "$file"
  # Other kinds of credentials cannot be verified here.
  if ! can_verify ca || [[ $text =~ \ (token|tokenFile|exec): ]]; then return; fi
  # kubectl decides about anything but the lines that kubeadm writes.
  if [[ $text != *current-context:\ ?* ]] || grep -qvE '^(- |  |    )?[a-zA-Z-]+:( [^ "'\'']+)?$' <<< "$text"; then
    if ! command -v kubectl > /dev/null; then return; fi
    text=$(kubectl config view "--kubeconfig=$file" --raw --flatten --minify 2> /dev/null || true)
  fi
  while read -r name value; do
    case $name in *-data:) value=$(printf %s "$value" | base64 -d 2> /dev/null || true) ;; c*-*:) if [[ $value = /* ]]; then read_text value "$value"; else read_text value "/etc/kubernetes/$value"; fi ;; esac
    case $name in server:) server=$value ;; certificate-authority*) authority=$value ;; client-certificate*) certificate=$value ;; client-key*) key=$value ;; esac
  done < <(grep -E '^ *(server|certificate-authority|client-certificate|client-key)(-data)?:' <<< "$text" || true)
  read_text value "$pki/ca.crt"
  value=${value#*BEGIN CERTIFICATE-----}
  # kubeadm encodes the CA again, so the line breaks may differ.
  value=${value//[[:space:]]/} authority=${authority//[[:space:]]/}
  if [[ $authority != *"${value:0:190}"* ]] || { [ -e /var/lib/kvorum/member ] && [ "$server" != 'https://api.lab.internal:8443' ] && [ "$server" != "https://$address:6443" ]; }; then
    echo "${file##*/}"
  else
    collect "${file##*/}" "$certificate" "$key" ca
  fi
}
# read_text VARIABLE FILE: without a subshell, and without the final line break. A missing file is empty.
read_text() {
  local content='' path=${*:2}
  if [ -f "$path" ]; then IFS= read -r -d '' content < "$path" || true; fi
  printf -v "$1" %s "${content%$'\n'}"
}
# damaged_credentials NAME...: of `certificates` and the named kubeconfigs, prints the files that are damaged.
damaged_credentials() (
  for name; do
    if [ "$name" = certificates ]; then collect_certificates; else collect_kubeconfig "$name.conf"; fi
  done
  if [ "${#signed_by[@]}" = 0 ]; then return; fi
  has_all_keys=yes
  have_keys "${!key_of[@]}" || has_all_keys=''
  for signer in "${!signed_by[@]}"; do
    read -ra signed <<< "${signed_by[$signer]}"
    if [ -n "$has_all_keys" ] && are_signed "$signer" "${signed[@]}"; then continue; fi
    for name in "${signed[@]}"; do have_keys "$name" && are_signed "$signer" "$name" || echo "$name"; done
  done | sort
)
if ! can_verify ca; then echo "openssl or $pki/ca.crt is missing on $host. Run repair-host" >&2 && exit 1; fi
if [ -n "$(damaged_credentials admin)" ]; then echo "no: it is missing or damaged on $host" && return; fi
collect_kubeconfig admin.conf
certificate=${certificate_of[admin.conf]-}
# It has a token.
if [ -z "$certificate" ]; then echo yes && return; fi
if ! printf '%s\n' "$certificate" | openssl x509 -noout -checkend 0 > /dev/null; then echo "no: it has expired on $host" && return; fi
subject=$(printf '%s\n' "$certificate" | openssl x509 -noout -subject)
if [[ $subject =~ kubeadm:cluster-admins|system:masters ]]; then echo yes; else echo "no: it is not an administrator's on $host"; fi
HOST
if [ "$status" = 255 ]; then echo "yes: $1 does not answer"; else return "$status"; fi
}
do_recreate_admin() {
about "$1"
on "$1" << 'HOST'
if [ -e /var/lib/kvorum/delivered/list ] && bash /etc/kvorum/record.sh begin; then exec 8> >(cat; bash /etc/kvorum/record.sh end); fi
# sign_kubeconfig SERVER OPTION...: prints a new kubeconfig.
sign_kubeconfig() {
  local server=$1 settings
  shift
  settings=$(printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: %s\ncertificatesDir: /etc/kubernetes/pki\n' "$(kubeadm version -o short)"
    printf -- '---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: %s}\n' "$address"
    echo "nodeRegistration: {criSocket: unix:///run/containerd/containerd.sock}")
  kubeadm kubeconfig user --config=<(echo "$settings") "$@" | sed "s#server: .*#server: $server#"
}
umask 077
admin=/etc/kubernetes/admin.conf
sign_kubeconfig 'https://api.lab.internal:8443' --client-name=kubernetes-admin --org=kubeadm:cluster-admins > "$admin.new"
mkdir -p /var/lib/kvorum/before-repair
if [ -e "$admin" ]; then cp -a "$admin" "/var/lib/kvorum/before-repair/admin.conf-$(date +%s)"; fi
sync "$admin.new"
mv "$admin.new" "$admin"
HOST
}

# Administrators have all permissions
is_bind_admins() {
about "$1"
on serving << 'HOST'
server=''
for one in $address $addresses; do
  if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$one:6443/readyz"; then server=https://$one:6443 && break; fi
done
if [ -z "$server" ]; then echo 'no API server is ready. Run status.sh' >&2 && exit 1; fi
said=$(kubectl "--server=$server" --request-timeout=10s auth can-i '*' '*' --all-namespaces 2>&1 | tail -n 1 || true)
case $said in
  yes) echo yes ;;
  no*) echo 'no: the group kubeadm:cluster-admins is not bound to an intact cluster-admin role' ;;
  *) echo "$said" >&2 && exit 1 ;;
esac
HOST
}
do_bind_admins() {
about "$1"
on serving << 'HOST'
server=''
for one in $address $addresses; do
  if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$one:6443/readyz"; then server=https://$one:6443 && break; fi
done
if [ -z "$server" ]; then echo 'no API server is ready. Run status.sh' >&2 && exit 1; fi
# sign_kubeconfig SERVER OPTION...: prints a new kubeconfig.
sign_kubeconfig() {
  local server=$1 settings
  shift
  settings=$(printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: %s\ncertificatesDir: /etc/kubernetes/pki\n' "$(kubeadm version -o short)"
    printf -- '---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: %s}\n' "$address"
    echo "nodeRegistration: {criSocket: unix:///run/containerd/containerd.sock}")
  kubeadm kubeconfig user --config=<(echo "$settings") "$@" | sed "s#server: .*#server: $server#"
}
# The group system:masters needs no binding, and cannot be revoked. So its key is only in memory, and is valid for ten minutes.
aside=$(mktemp -d /run/kvorum-admin.XXXXXX)
trap 'rm -rf "$aside"' EXIT
sign_kubeconfig "$server" --client-name=restore-admin-access --org=system:masters --validity-period=10m > "$aside/kubeconfig"
kubectl "--kubeconfig=$aside/kubeconfig" --request-timeout=20s auth reconcile -f - << END
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cluster-admin}
rules: [{apiGroups: ['*'], resources: ['*'], verbs: ['*']}, {nonResourceURLs: ['*'], verbs: ['*']}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: 'kubeadm:cluster-admins'}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: 'kubeadm:cluster-admins'}]
END
HOST
}

# Each API server accepts the admin.conf of its master
is_admin_accepted() {
about "$1"
status=0
on "$1" << 'HOST' || status=$?
if ! curl --silent --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then echo "yes: the API server of $host does not run" && return; fi
said=$(kubectl "--server=https://$address:6443" --request-timeout=10s auth can-i '*' '*' --all-namespaces 2>&1 | tail -n 1 || true)
if [ "$said" = yes ]; then echo yes; else echo "no: $said. Run repair-host.sh --node $host"; fi
HOST
if [ "$status" = 255 ]; then echo "yes: $1 does not answer"; else return "$status"; fi
}


# --- options

mode=run last_step='' changed='' confirmed='' current='the beginning' way_back='there is nothing to roll back'
again='' announced='' passed=''
harmless='find_tools back_up prepare_restore' in_turn='stop_etcd start_etcd'
# What an operator types again to go on with this run.
typed='' word_of=''
for word; do
  case $word_of$word in
    --check) ;;
    --until | --lang) word_of=value- ;;
    value-*) word_of='' ;;
    *) printf -v word ' %q' "$word" && typed+=$word ;;
  esac
done
value() { if [ $# -lt 2 ]; then refuse "$1 needs a value"; fi; }
while [ $# -gt 0 ]; do
  case $1 in
    --check) mode=check ;;
    --lang) value "$@" && language=$2 && shift ;;
    --until) value "$@" && last_step=$2 && shift ;;
    *) refuse "$1 is not an option. --help names them" ;;
  esac
  shift
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
command -v "${kubectl[0]}" > /dev/null || refuse "${kubectl[0]} was not found"
keep_cluster
journal=${0%.sh}.journal log=${0%.sh}.log
ids='kubeconfig binding accepted'
if [ -n "$last_step" ] && ! grep -qxF -- "$last_step" <<< "${ids// /$'\n'}"; then refuse "there is no step $last_step. The steps are: $ids"; fi
trap 'give_up 30 "The script was interrupted."' INT TERM
# Answers of the operator come from here. Nothing else may read them.
exec 7<&0 < /dev/null
mkdir -p "$backups"
command -v "${ssh[0]}" > /dev/null || refuse "${ssh[0]} was not found"
read -ra hosts <<< "$masters"
meet "${hosts[@]}"
if [ "$mode" = run ]; then
  is_known "$journal" || refuse "$journal has a newer format than this script supports. Use the runbooks of the newer kvorum"
  # The step in which a run of another plan stopped: an older script, or one for another change.
  left=$(awk -v operation="$operation" -v plan="$plan" '
    $2 == operation { other = $3 != plan; at = "" }
    $2 == "begins" { at = $3 }
    $2 == "done" || $1 == "END" { at = "" }
    END { if (other) print at }
  ' "$journal" 2> /dev/null || true)
  if [ -n "$left" ]; then say "An earlier run of another plan stopped at step $left. Checking the cluster to see what is done."; fi
  if [ ! -s "$journal" ]; then note 'format 1' || refuse "$journal cannot be written"; fi
  note "$(date -u +%FT%TZ) $operation $plan$typed" || refuse "$journal cannot be written"
  for host in $masters; do hold "$host"; done
fi

# --- the plan

all_steps() {
step kubeconfig recreate_admin 60 'master01 master02 master03' 'Each master has a valid admin.conf' 'the old files are in /var/lib/kvorum/before-repair'
step binding bind_admins 120 serving 'Administrators have all permissions' 'delete the ClusterRoleBinding kubeadm:cluster-admins if it was removed on purpose'
step accepted admin_accepted 60 'master01 master02 master03' 'Each API server accepts the admin.conf of its master' 'the old files are in /var/lib/kvorum/before-repair'
}
again=yes
while [ -n "$again" ]; do
  again=''
  all_steps
done

if [ "$mode" = check ]; then exit 0; fi
note "END $plan"
if [ -z "$changed" ]; then tell 'Nothing in the cluster had to be changed.'; fi
say "$(in_language Done.)"
if [ -s "$work/at-the-end" ]; then cat "$work/at-the-end"; fi
