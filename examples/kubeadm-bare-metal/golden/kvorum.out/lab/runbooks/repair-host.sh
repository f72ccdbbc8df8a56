#!/usr/bin/env bash
# Restores what was delivered to a host: its files, certificates, services, labels and taints. Cluster: lab.
#
#   repair-host.sh --node HOST [--manifest WORD]
#
#   --node       the host to repair, one at a time
#   --manifest   a component whose manifest is replaced even if it answers, for example kube-apiserver
#   --check      show which steps are done, and change nothing
#   --until STEP stop after this step
#   --lang ru    print messages in Russian (the default if LANG is Russian)
#
# repair-host.md describes the same steps. You can interrupt and rerun this script at any time: it checks the cluster to see what is done.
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

cluster=lab operation=repair-host
plan=4240eede5c11e673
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
shared='cluster etcd tools addresses its_name its_address KVORUM_NAMES node manifest masters role agreed needed originals kubeconfig assigned subnet'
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
    'The manifests directory has no stray copies') printf '%s\n' 'Среди манифестов нет их копий' ;;
    'the old files are in /var/lib/kvorum/before-repair') printf '%s\n' 'старые файлы лежат в /var/lib/kvorum/before-repair' ;;
    'The master has the keys and CAs that most masters have') printf '%s\n' 'На master-узле те же ключи и CA, что у большинства' ;;
    'The host has the files that were delivered to it') printf '%s\n' 'Файлы хоста совпадают с доставленными' ;;
    'The certificates and kubeconfigs of the master are intact') printf '%s\n' 'Сертификаты и файлы kubeconfig master-узла в порядке' ;;
    'The kubeconfig of the worker is intact') printf '%s\n' 'Файл kubeconfig worker-узла в порядке' ;;
    'haproxy runs with its planned configuration') printf '%s\n' 'haproxy работает с исходной конфигурацией' ;;
    'keepalived runs with its planned configuration') printf '%s\n' 'keepalived работает с исходной конфигурацией' ;;
    'The services run with the restored files') printf '%s\n' 'Службы работают с восстановленными файлами' ;;
    'No manifest is broken: etcd') printf '%s\n' 'Испорченных манифестов нет: etcd' ;;
    'No manifest is broken: kube-apiserver') printf '%s\n' 'Испорченных манифестов нет: kube-apiserver' ;;
    'No manifest is broken: kube-controller-manager, kube-scheduler') printf '%s\n' 'Испорченных манифестов нет: kube-controller-manager, kube-scheduler' ;;
    'Everything on the host answers') printf '%s\n' 'На хосте всё отвечает' ;;
    'look for the cause in journalctl -u kubelet, or at the end of a log in /var/log/pods') printf '%s\n' 'причину ищите в journalctl -u kubelet или в конце логов в /var/log/pods' ;;
    'The host is registered as a Node') printf '%s\n' 'Хост зарегистрирован как Node' ;;
    'The Node has its labels and taints') printf '%s\n' 'У объекта Node есть его метки и taints' ;;
    'The Pod network is set up on the host') printf '%s\n' 'Сеть подов на хосте настроена' ;;
    'The Node is Ready') printf '%s\n' 'Объект Node в состоянии Ready' ;;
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

# The manifests directory has no stray copies
is_put_copies_away() {
about "$1"
on "$1" << 'HOST'
if [ ! -e /etc/kubernetes/manifests ]; then echo yes && return; fi
copies=()
for file in /etc/kubernetes/manifests/*; do
  case ${file##*/} in etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) continue ;; esac
  if [[ ${file##*/} =~ ^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)\.yaml ]] ||
    grep -q -E '^  name: (etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$' "$file"; then
    copies+=("$file")
  fi
done
if [ "${#copies[@]}" = 0 ]; then echo yes; else echo "no: the kubelet also runs ${copies[*]}"; fi
HOST
}
do_put_copies_away() {
about "$1"
on "$1" << 'HOST'
mkdir -p /var/lib/kvorum/before-repair
copies=()
for file in /etc/kubernetes/manifests/*; do
  case ${file##*/} in etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) continue ;; esac
  if [[ ${file##*/} =~ ^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)\.yaml ]] ||
    grep -q -E '^  name: (etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$' "$file"; then
    copies+=("$file")
  fi
done
for file in ${copies[@]+"${copies[@]}"}; do mv "$file" "/var/lib/kvorum/before-repair/${file##*/}-$(date +%s)"; done
HOST
}

# The master has the keys and CAs that most masters have
is_restore_shared() {
about "$1"
state=$(on "$1" << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
odd=$(while read -r digest path; do
  if [ -z "$path" ]; then continue; fi
  delivered=$(recorded_digest "$path")
  if [ "$(describe_files <<< "$path" | cut -d ' ' -f 1)" != "$digest" ]; then echo "$digest $path"; elif [ "${delivered:-$digest}" != "$digest" ]; then echo "$digest $path"; fi
done <<< "$agreed")
while read -r digest path; do
  if [ "$digest" = none ]; then
    undecided="${undecided-} $path"
  elif [ -n "$path" ]; then
    echo "no: $path differs" && return
  fi
done <<< "$odd"
echo "yes${undecided+: left unchanged, because no majority of the masters agrees on:$undecided}"
HOST
)
# The command for any healthy master has to run on the donor.
if [[ $state = no* ]]; then echo "${donor:-$1}" > "$work/serving"; else rm -f "$work/serving"; fi
echo "$state"
}
do_restore_shared() {
about "$1"
needed=$(on "$1" << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
odd=$(while read -r digest path; do
  if [ -z "$path" ]; then continue; fi
  delivered=$(recorded_digest "$path")
  if [ "$(describe_files <<< "$path" | cut -d ' ' -f 1)" != "$digest" ]; then echo "$digest $path"; elif [ "${delivered:-$digest}" != "$digest" ]; then echo "$digest $path"; fi
done <<< "$agreed")
while read -r digest path; do
  if [ -n "$path" ] && [ "$digest" != none ] && [ -z "$(find_original "$digest" "$path")" ]; then echo "$digest $path"; fi
done <<< "$odd"
HOST
)
originals=$(on serving << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
while read -r digest path; do
  if [ -z "$path" ]; then continue; fi
  original=$(find_original "$digest" "$path")
  if [ -z "$original" ]; then echo "$host does not have the right $path either. Take it from the kubernetes.tar of a backup" >&2 && exit 1; fi
  echo "$digest $(base64 -w 0 "$original")"
done <<< "$needed"
HOST
)
on "$1" << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
odd=$(while read -r digest path; do
  if [ -z "$path" ]; then continue; fi
  delivered=$(recorded_digest "$path")
  if [ "$(describe_files <<< "$path" | cut -d ' ' -f 1)" != "$digest" ]; then echo "$digest $path"; elif [ "${delivered:-$digest}" != "$digest" ]; then echo "$digest $path"; fi
done <<< "$agreed")
while read -r digest path; do
  if [ -z "$path" ] || [ "$digest" = none ]; then continue; fi
  case $path in *.crt | *.pub) mode=644 ;; *) mode=600 ;; esac
  original=$(find_original "$digest" "$path")
  if [ -z "$original" ]; then
    content=$(printf '%s\n' "$originals" | sed -n "s/^$digest //p" | tail -n 1)
    if [ "$(printf %s "$content" | base64 -d | sha256sum)" != "$digest  -" ]; then echo "$path did not arrive intact" >&2 && exit 1; fi
    printf %s "$content" | base64 -d | put_back "$path" "$mode"
  elif [ "$original" != "$path" ]; then
    put_back "$path" "$mode" < "$original"
  fi
  if has_record; then bash /etc/kvorum/record.sh add "$path"; fi
done <<< "$odd"
HOST
}

# The host has the files that were delivered to it
is_restore_files() {
about "$1"
on "$1" << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
restorable=$(compare_files | while read -r state path; do
  if [[ $path = /etc/kubernetes/manifests/* || $'\n'$agreed$'\n' = *" $path"$'\n'* ]]; then continue; fi
  if [ "$state" = added ] || [ -n "$(find_original "$(recorded_digest "$path")" "$path")" ]; then echo "$state $path"; fi
done)
if [ -n "$restorable" ]; then echo "no: ${restorable//$'\n'/, }"; elif has_record; then echo yes; else echo 'yes: it has no record of them'; fi
HOST
}
do_restore_files() {
about "$1"
on "$1" << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
restorable=$(compare_files | while read -r state path; do
  if [[ $path = /etc/kubernetes/manifests/* || $'\n'$agreed$'\n' = *" $path"$'\n'* ]]; then continue; fi
  if [ "$state" = added ] || [ -n "$(find_original "$(recorded_digest "$path")" "$path")" ]; then echo "$state $path"; fi
done)
while read -r state path; do
  if [ -z "$path" ]; then continue; fi
  if [ "$state" = added ]; then
    put_away "$path"
    rm "$path"
    continue
  fi
  original=$(find_original "$(recorded_digest "$path")" "$path")
  mode=$(awk -v path="$path" 'substr($0, length($1 $2) + 3) == path { print $2 }' "$record/list")
  if [[ $path = */hosts ]] && grep -q ' # kvorum$' "$original" && [ -s "$path" ]; then
    lines=$(sed '/ # kvorum$/d' "$path" && delivered_hosts)
    put_back "$path" "$mode" <<< "$lines"
  else
    put_back "$path" "$mode" < "$original"
  fi
  if [ -e "$record/copies$path" ]; then chown --reference="$record/copies$path" "$path"; fi
done <<< "$restorable"
systemctl daemon-reload
HOST
}

# The certificates and kubeconfigs of the master are intact
is_recreate_credentials() {
about "$1"
if [ "$role" != master ]; then echo yes && return; fi
on "$1" << 'HOST'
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
damaged=$(damaged_credentials certificates admin controller-manager scheduler kubelet)
if [ -z "$damaged" ]; then echo yes; else echo "no: missing or damaged: ${damaged//$'\n'/, }"; fi
HOST
}
do_recreate_credentials() {
about "$1"
on "$1" << 'HOST'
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
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
# sign_kubeconfig SERVER OPTION...: prints a new kubeconfig.
sign_kubeconfig() {
  local server=$1 settings
  shift
  settings=$(printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: %s\ncertificatesDir: /etc/kubernetes/pki\n' "$(kubeadm version -o short)"
    printf -- '---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: %s}\n' "$address"
    echo "nodeRegistration: {criSocket: unix:///run/containerd/containerd.sock}")
  kubeadm kubeconfig user --config=<(echo "$settings") "$@" | sed "s#server: .*#server: $server#"
}
for name in $(damaged_credentials admin controller-manager scheduler kubelet | sed 's/\.conf$//'); do
  case $name in
    admin) kubeconfig=$(sign_kubeconfig 'https://api.lab.internal:8443' --client-name=kubernetes-admin --org=kubeadm:cluster-admins) ;;
    kubelet) kubeconfig=$(sign_kubeconfig 'https://api.lab.internal:8443' "--client-name=system:node:$host" --org=system:nodes) ;;
    *) kubeconfig=$(sign_kubeconfig "https://$address:6443" "--client-name=system:kube-$name") ;;
  esac
  if [ "$name" != kubelet ]; then
    printf '%s\n' "$kubeconfig" | put_back "/etc/kubernetes/$name.conf" 600
    continue
  fi
pem=/var/lib/kubelet/pki/kubelet-client-current.pem
new=${pem%current.pem}$(date +%Y-%m-%d-%H-%M-%S).pem
mkdir -p "${pem%/*}"
(umask 077 && printf '%s\n' "$kubeconfig" | sed -n 's/^ *client-\(certificate\|key\)-data: //p' | while read -r part; do printf %s "$part" | base64 -d; done > "$new")
grep -q 'PRIVATE KEY' "$new"
ln -sfn "$new" "$pem"
printf '%s\n' "$kubeconfig" | sed -E "s#(client-(certificate|key))-data: .*#\1: $pem#" | put_back /etc/kubernetes/kubelet.conf 600
done
damaged=$(damaged_credentials certificates | sed 's/\.crt$//')
if [ -z "$damaged" ]; then return; fi
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
# kubeadm creates a certificate only in a folder that does not have it yet.
new=$(mktemp -d /run/kvorum-certificate.XXXXXX)
trap 'rm -rf "$new"' EXIT
mkdir "$new/etcd"
for file in {ca,front-proxy-ca,etcd/ca}.{crt,key}; do ln -s "$pki/$file" "$new/$file"; done
settings="$(grep -v '^certificatesDir:' <<< "$settings")"$'\n'"certificatesDir: $new"
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
for name in $damaged; do
  kubeadm init phase certs "${name/\//-}" --config="$new/kubeadm.conf"
  put_back "$pki/$name.key" 600 < "$new/$name.key"
  put_back "$pki/$name.crt" 644 < "$new/$name.crt"
done
HOST
}

# The kubeconfig of the worker is intact
is_recreate_kubeconfig() {
about "$1"
if [ "$role" = master ]; then echo yes && return; fi
on "$1" << 'HOST'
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
if [ -z "$(damaged_credentials kubelet)" ]; then echo yes; else echo 'no: kubelet.conf or its certificate is missing or damaged'; fi
HOST
}
do_recreate_kubeconfig() {
about "$1"
kubeconfig=$(on serving << 'HOST'
# sign_kubeconfig SERVER OPTION...: prints a new kubeconfig.
sign_kubeconfig() {
  local server=$1 settings
  shift
  settings=$(printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: %s\ncertificatesDir: /etc/kubernetes/pki\n' "$(kubeadm version -o short)"
    printf -- '---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: %s}\n' "$address"
    echo "nodeRegistration: {criSocket: unix:///run/containerd/containerd.sock}")
  kubeadm kubeconfig user --config=<(echo "$settings") "$@" | sed "s#server: .*#server: $server#"
}
sign_kubeconfig 'https://api.lab.internal:8443' "--client-name=system:node:$its_name" --org=system:nodes
HOST
)
on "$1" << 'HOST'
# put_away PATH: keeps the old file, and notes that its readers have to restart.
put_away() {
  local path=$1 kept=/var/lib/kvorum/before-repair
  mkdir -p "$kept" "${path%/*}"
  chmod 700 "$kept"
  echo "$path" >> /var/lib/kvorum/repaired-files
  if [ -e "$path" ]; then cp -a --backup=numbered "$path" "$kept/${path##*/}-$(date +%s)"; fi
}
# put_back PATH MODE: the file gets the standard input.
put_back() {
  local path=$1 mode=$2
  put_away "$path"
  (umask 077 && cat > "$path.kvorum-new")
  chmod "$mode" "$path.kvorum-new"
  sync "$path.kvorum-new"
  if [ -d "$path" ] && [ ! -L "$path" ]; then rm -r "$path"; fi
  mv -T "$path.kvorum-new" "$path"
}
# find_original DIGEST PATH: prints a file of this host that has the digest.
find_original() {
  local digest=$1 path=$2
  printf '%s\n' "$path" "$record/copies$path" "/etc/kvorum/pki/${path#/etc/kubernetes/pki/}" "/etc/kubernetes/pki/${path#/etc/kvorum/pki/}" | describe_files |
    awk -v digest="$digest" '$1 == digest && !found++ { print substr($0, length($1 $2) + 3) }'
}
pem=/var/lib/kubelet/pki/kubelet-client-current.pem
new=${pem%current.pem}$(date +%Y-%m-%d-%H-%M-%S).pem
mkdir -p "${pem%/*}"
(umask 077 && printf '%s\n' "$kubeconfig" | sed -n 's/^ *client-\(certificate\|key\)-data: //p' | while read -r part; do printf %s "$part" | base64 -d; done > "$new")
grep -q 'PRIVATE KEY' "$new"
ln -sfn "$new" "$pem"
printf '%s\n' "$kubeconfig" | sed -E "s#(client-(certificate|key))-data: .*#\1: $pem#" | put_back /etc/kubernetes/kubelet.conf 600
HOST
}

# haproxy runs with its planned configuration
is_put_haproxy_back() {
about "$1"
if [ ! -e "$planned/haproxy.cfg" ]; then echo yes && return; fi
state=$(on "$1" << 'HOST'
cksum < /etc/haproxy/haproxy.cfg || true
systemctl is-active haproxy || true
HOST
)
case $state in
  "$(cksum < "$planned/haproxy.cfg")"$'\n'active) echo yes ;;
  "$(cksum < "$planned/haproxy.cfg")"*) echo "no: haproxy does not run" ;;
  *) echo "no: /etc/haproxy/haproxy.cfg is not as planned" ;;
esac
}
do_put_haproxy_back() {
about "$1"
send "$planned/haproxy.cfg" "$1" /var/lib/kvorum/planned/haproxy.cfg
on "$1" << 'HOST'
mkdir -p /var/lib/kvorum/before-repair
if [ -e /etc/haproxy/haproxy.cfg ]; then cp -a /etc/haproxy/haproxy.cfg "/var/lib/kvorum/before-repair/haproxy.cfg-$(date +%s)"; fi
# The file keeps its owner and its rights.
cat /var/lib/kvorum/planned/haproxy.cfg > /etc/haproxy/haproxy.cfg
if [ -e /var/lib/kvorum/delivered/list ]; then bash /etc/kvorum/record.sh add /etc/haproxy/haproxy.cfg; fi
# Otherwise systemd may refuse another start, and status.sh takes the restarts that it has counted for new ones.
systemctl reset-failed haproxy || true
systemctl restart haproxy
HOST
}

# keepalived runs with its planned configuration
is_put_keepalived_back() {
about "$1"
if [ ! -e "$planned/keepalived.conf" ]; then echo yes && return; fi
state=$(on "$1" << 'HOST'
cksum < /etc/keepalived/keepalived.conf || true
systemctl is-active keepalived || true
HOST
)
case $state in
  "$(cksum < "$planned/keepalived.conf")"$'\n'active) echo yes ;;
  "$(cksum < "$planned/keepalived.conf")"*) echo "no: keepalived does not run" ;;
  *) echo "no: /etc/keepalived/keepalived.conf is not as planned" ;;
esac
}
do_put_keepalived_back() {
about "$1"
send "$planned/keepalived.conf" "$1" /var/lib/kvorum/planned/keepalived.conf
on "$1" << 'HOST'
mkdir -p /var/lib/kvorum/before-repair
if [ -e /etc/keepalived/keepalived.conf ]; then cp -a /etc/keepalived/keepalived.conf "/var/lib/kvorum/before-repair/keepalived.conf-$(date +%s)"; fi
# The file keeps its owner and its rights.
cat /var/lib/kvorum/planned/keepalived.conf > /etc/keepalived/keepalived.conf
if [ -e /var/lib/kvorum/delivered/list ]; then bash /etc/kvorum/record.sh add /etc/keepalived/keepalived.conf; fi
# Otherwise systemd may refuse another start, and status.sh takes the restarts that it has counted for new ones.
systemctl reset-failed keepalived || true
systemctl restart keepalived
HOST
}

# The services run with the restored files
is_restart_services() {
about "$1"
on "$1" << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
kubelet_answers() {
  local port bound
  bound=$(sed -n 's/^healthzBindAddress: \([0-9.]*\)$/\1/p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
  port=$(sed -n 's/^healthzPort: //p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
  [ "$port" = 0 ] || curl --silent --fail --noproxy '*' --max-time 10 --output /dev/null "http://${bound:-127.0.0.1}:${port:-10248}/healthz"
}
# compare_services: prints `STATE NAME`: looping, stopped, disabled or hung. Without a record, only the kubelet and its runtime are known.
compare_services() {
  local wanted=kubelet enabled='' state name
  if grep -qs containerd.sock /var/lib/kubelet/{kubeadm-flags.env,*config.yaml}; then wanted="containerd $wanted"; fi
  if has_record; then enabled=$(sed -n 's/^enabled - //p' "$record/list" | xargs); fi
  systemctl show --property=Id,LoadState,ActiveState,SubState,Result,NRestarts,UnitFileState,StateChangeTimestampMonotonic "${services[@]/%/.service}" |
    awk -F = -v now="$(cut -d . -f 1 /proc/uptime)" -v wanted=" $wanted $enabled " -v enabled=" $enabled " '
      function flush(name, age) {
        name = of["Id"]
        sub(/\.service$/, "", name)
        age = now - of["StateChangeTimestampMonotonic"] / 1000000
        if (name == "" || !index(wanted, " " name " ")) name = ""
        else if (of["Result"] == "start-limit-hit" || of["SubState"] == "auto-restart" || of["NRestarts"] > 1 && age < 10) print "looping", name
        else if (of["ActiveState"] ~ /^(inactive|failed)$/) print "stopped", name
        else if (index(enabled, " " name " ") && of["UnitFileState"] ~ /^(disabled|masked)/) print "disabled", name
        else if (age > 60) print "running", name
        split("", of)
      }
      { if ($0 == "") flush(); else of[$1] = $2 }
      END { flush() }' | while read -r state name; do
    case $state/$name in
      running/kubelet) if [ -e /var/lib/kubelet/config.yaml ] && ! kubelet_answers; then echo "hung $name"; fi ;;
      running/containerd) if command -v ctr > /dev/null && ! timeout 15 ctr version > /dev/null 2>&1; then echo "hung $name"; fi ;;
      running/*) ;;
      *) echo "$state $name" ;;
    esac
  done
}
problems=$(
  compare_services
  compare_parameters | sed 's/^/unset /'
  sed 's/^/replaced /' /var/lib/kvorum/repaired-files 2> /dev/null || true
  if grep -qs '^size:.*/kubelet$' "$record/list" && pid=$(pgrep -o -x kubelet) && [[ $(readlink "/proc/$pid/exe") = *' (deleted)' ]]; then echo 'replaced kubelet'; fi
)
if [ -z "$problems" ]; then echo yes; else echo "no: ${problems//$'\n'/, }"; fi
HOST
}
do_restart_services() {
about "$1"
on "$1" << 'HOST'
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
kubelet_answers() {
  local port bound
  bound=$(sed -n 's/^healthzBindAddress: \([0-9.]*\)$/\1/p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
  port=$(sed -n 's/^healthzPort: //p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
  [ "$port" = 0 ] || curl --silent --fail --noproxy '*' --max-time 10 --output /dev/null "http://${bound:-127.0.0.1}:${port:-10248}/healthz"
}
# compare_services: prints `STATE NAME`: looping, stopped, disabled or hung. Without a record, only the kubelet and its runtime are known.
compare_services() {
  local wanted=kubelet enabled='' state name
  if grep -qs containerd.sock /var/lib/kubelet/{kubeadm-flags.env,*config.yaml}; then wanted="containerd $wanted"; fi
  if has_record; then enabled=$(sed -n 's/^enabled - //p' "$record/list" | xargs); fi
  systemctl show --property=Id,LoadState,ActiveState,SubState,Result,NRestarts,UnitFileState,StateChangeTimestampMonotonic "${services[@]/%/.service}" |
    awk -F = -v now="$(cut -d . -f 1 /proc/uptime)" -v wanted=" $wanted $enabled " -v enabled=" $enabled " '
      function flush(name, age) {
        name = of["Id"]
        sub(/\.service$/, "", name)
        age = now - of["StateChangeTimestampMonotonic"] / 1000000
        if (name == "" || !index(wanted, " " name " ")) name = ""
        else if (of["Result"] == "start-limit-hit" || of["SubState"] == "auto-restart" || of["NRestarts"] > 1 && age < 10) print "looping", name
        else if (of["ActiveState"] ~ /^(inactive|failed)$/) print "stopped", name
        else if (index(enabled, " " name " ") && of["UnitFileState"] ~ /^(disabled|masked)/) print "disabled", name
        else if (age > 60) print "running", name
        split("", of)
      }
      { if ($0 == "") flush(); else of[$1] = $2 }
      END { flush() }' | while read -r state name; do
    case $state/$name in
      running/kubelet) if [ -e /var/lib/kubelet/config.yaml ] && ! kubelet_answers; then echo "hung $name"; fi ;;
      running/containerd) if command -v ctr > /dev/null && ! timeout 15 ctr version > /dev/null 2>&1; then echo "hung $name"; fi ;;
      running/*) ;;
      *) echo "$state $name" ;;
    esac
  done
}
problems=$(
  compare_services
  compare_parameters | sed 's/^/unset /'
  sed 's/^/replaced /' /var/lib/kvorum/repaired-files 2> /dev/null || true
  if grep -qs '^size:.*/kubelet$' "$record/list" && pid=$(pgrep -o -x kubelet) && [[ $(readlink "/proc/$pid/exe") = *' (deleted)' ]]; then echo 'replaced kubelet'; fi
)
if grep -qE '^unset |/sysctl\.d/|/modules-load\.d/' <<< "$problems"; then
  systemctl restart systemd-modules-load.service || true
  for parameter in $(compare_parameters); do sysctl --write "$parameter"; done
fi
# The kubelet starts them again, and a new container gets the new files.
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  while read -r path; do
    if grep -qsF "=$path" "/etc/kubernetes/manifests/$pod.yaml" && pid=$(pgrep -o -f "^$pod "); then
      # etcd reads its own certificates for each connection.
      if [[ $pod != etcd || $path = */ca.crt ]]; then kill "$pid" && break; fi
    fi
  done < <(sed -n 's/^replaced //p' <<< "$problems")
done
systemctl daemon-reload
for service in "${services[@]}"; do
  case $service in
    # It also waits longer and longer for a Pod that fails again and again, until it is started itself.
    kubelet) reads='kubelet|/kubernetes/' ;;
    haproxy) reads='haproxy|/pki/ca\.crt' ;;
    *) reads=$service ;;
  esac
  if grep -qx "disabled $service" <<< "$problems"; then systemctl unmask "$service" && systemctl enable "$service"; fi
  if grep -qE "^(looping|stopped|hung) $service$" <<< "$problems"; then
    systemctl unmask "$service"
    if grep -qsx "enabled - $service" "$record/list"; then systemctl enable "$service"; fi
    systemctl reset-failed "$service" || true
    systemctl restart "$service"
  elif grep -qE "^replaced .*($reads)" <<< "$problems" && systemctl --quiet is-active "$service"; then
    systemctl restart "$service"
  fi
done
rm -f /var/lib/kvorum/repaired-files
HOST
}

# No manifest is broken: etcd
is_put_manifests_back_etcd() {
about "$1"
on "$1" << 'HOST'
if [ "$role" != master ]; then echo yes && return; fi
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
silent='' named=''
for pod in etcd; do
  if [ "$pod" = "$manifest" ]; then named=$pod; fi
  if ! works "$pod"; then silent="$silent $pod"; fi
done
if [ -z "$silent$named" ]; then echo yes && return; fi
new=/run/kvorum-planned
rm -rf "$new"
mkdir -p "$new"
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
# Without this flag, an etcd that loses its data starts a new cluster.
sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
# kubeadm 1.31 writes them to a subfolder.
find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
# differences POD. A member that has data no longer reads how the first members found each other.
differences() {
  local file=/etc/kubernetes/manifests/$1.yaml
  diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
}
as_planned() {
  differences "$@" > /dev/null
}
for pod in $silent $named; do
  if ! as_planned "$pod"; then echo "no: $pod.yaml differs from the planned file" && return; fi
done
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
if [ -n "$named" ] && [[ $(compare_files) = *"/manifests/$named.yaml"* ]]; then echo "no: $named.yaml is not recorded yet" && return; fi
if [ -z "$silent" ]; then echo yes && return; fi
for pod in $silent; do
  if [ -n "$(find "/etc/kubernetes/manifests/$pod.yaml" -mmin -2)" ]; then echo "no: $pod does not answer yet" && return; fi
done
echo "yes: the manifest is correct, but this component still does not answer:$silent"
HOST
}
do_put_manifests_back_etcd() {
about "$1"
on "$1" << 'HOST'
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
new=/run/kvorum-planned
rm -rf "$new"
mkdir -p "$new"
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
# Without this flag, an etcd that loses its data starts a new cluster.
sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
# kubeadm 1.31 writes them to a subfolder.
find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
# differences POD. A member that has data no longer reads how the first members found each other.
differences() {
  local file=/etc/kubernetes/manifests/$1.yaml
  diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
}
as_planned() {
  differences "$@" > /dev/null
}
if [ -z "$(ls /var/lib/etcd/member/wal 2> /dev/null)" ]; then echo 'there is no etcd data: use replace-master' >&2 && exit 1; fi
# A member that works is stopped only while the others do.
if works etcd && [ "$addresses" != "$address" ]; then
  for one in $addresses; do
    if [ "$one" != "$address" ] && ! serves "$one"; then echo "the etcd member at $one does not answer: repair it first" >&2 && exit 1; fi
  done
fi
mkdir -p /var/lib/kvorum/before-repair
for pod in etcd; do
  if [ "$pod" != "$manifest" ] && works "$pod"; then continue; fi
  file=/etc/kubernetes/manifests/$pod.yaml
  if ! as_planned "$pod"; then
    if [ -e "$file" ]; then mv "$file" "/var/lib/kvorum/before-repair/$pod.yaml-$(date +%s)"; fi
    # A kubelet that could not read the manifest does not notice that it is gone.
    for ((i = 0; i < 180; i++)); do
      if ! pgrep -f "^$pod " > /dev/null; then break; fi
      sleep 0.5
    done
    install -m 600 "$new/$pod.yaml" "/etc/kubernetes/$pod.new"
    mkdir -p /etc/kubernetes/manifests
    mv "/etc/kubernetes/$pod.new" "$file"
  fi
  if [ -e /var/lib/kvorum/delivered/list ]; then bash /etc/kvorum/record.sh add "$file"; fi
done
# The kubelet waits longer and longer for a Pod that fails again and again, until it is started itself.
systemctl restart kubelet
HOST
}

# No manifest is broken: kube-apiserver
is_put_manifests_back_api_server() {
about "$1"
on "$1" << 'HOST'
if [ "$role" != master ]; then echo yes && return; fi
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
silent='' named=''
for pod in kube-apiserver; do
  if [ "$pod" = "$manifest" ]; then named=$pod; fi
  if ! works "$pod"; then silent="$silent $pod"; fi
done
if [ -z "$silent$named" ]; then echo yes && return; fi
if ! works etcd; then echo "yes: etcd does not answer and must be fixed first" && return; fi
new=/run/kvorum-planned
rm -rf "$new"
mkdir -p "$new"
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
# Without this flag, an etcd that loses its data starts a new cluster.
sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
# kubeadm 1.31 writes them to a subfolder.
find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
# differences POD. A member that has data no longer reads how the first members found each other.
differences() {
  local file=/etc/kubernetes/manifests/$1.yaml
  diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
}
as_planned() {
  differences "$@" > /dev/null
}
for pod in $silent $named; do
  if ! as_planned "$pod"; then echo "no: $pod.yaml differs from the planned file" && return; fi
done
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
if [ -n "$named" ] && [[ $(compare_files) = *"/manifests/$named.yaml"* ]]; then echo "no: $named.yaml is not recorded yet" && return; fi
if [ -z "$silent" ]; then echo yes && return; fi
for pod in $silent; do
  if [ -n "$(find "/etc/kubernetes/manifests/$pod.yaml" -mmin -2)" ]; then echo "no: $pod does not answer yet" && return; fi
done
echo "yes: the manifest is correct, but this component still does not answer:$silent"
HOST
}
do_put_manifests_back_api_server() {
about "$1"
on "$1" << 'HOST'
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
new=/run/kvorum-planned
rm -rf "$new"
mkdir -p "$new"
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
# Without this flag, an etcd that loses its data starts a new cluster.
sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
# kubeadm 1.31 writes them to a subfolder.
find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
# differences POD. A member that has data no longer reads how the first members found each other.
differences() {
  local file=/etc/kubernetes/manifests/$1.yaml
  diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
}
as_planned() {
  differences "$@" > /dev/null
}
mkdir -p /var/lib/kvorum/before-repair
for pod in kube-apiserver; do
  if [ "$pod" != "$manifest" ] && works "$pod"; then continue; fi
  file=/etc/kubernetes/manifests/$pod.yaml
  if ! as_planned "$pod"; then
    if [ -e "$file" ]; then mv "$file" "/var/lib/kvorum/before-repair/$pod.yaml-$(date +%s)"; fi
    # A kubelet that could not read the manifest does not notice that it is gone.
    for ((i = 0; i < 180; i++)); do
      if ! pgrep -f "^$pod " > /dev/null; then break; fi
      sleep 0.5
    done
    install -m 600 "$new/$pod.yaml" "/etc/kubernetes/$pod.new"
    mkdir -p /etc/kubernetes/manifests
    mv "/etc/kubernetes/$pod.new" "$file"
  fi
  if [ -e /var/lib/kvorum/delivered/list ]; then bash /etc/kvorum/record.sh add "$file"; fi
done
# The kubelet waits longer and longer for a Pod that fails again and again, until it is started itself.
systemctl restart kubelet
HOST
}

# No manifest is broken: kube-controller-manager, kube-scheduler
is_put_manifests_back_controllers() {
about "$1"
on "$1" << 'HOST'
if [ "$role" != master ]; then echo yes && return; fi
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
silent='' named=''
for pod in kube-controller-manager kube-scheduler; do
  if [ "$pod" = "$manifest" ]; then named=$pod; fi
  if ! works "$pod"; then silent="$silent $pod"; fi
done
if [ -z "$silent$named" ]; then echo yes && return; fi
if ! works kube-apiserver; then echo "yes: kube-apiserver does not answer and must be fixed first" && return; fi
new=/run/kvorum-planned
rm -rf "$new"
mkdir -p "$new"
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
# Without this flag, an etcd that loses its data starts a new cluster.
sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
# kubeadm 1.31 writes them to a subfolder.
find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
# differences POD. A member that has data no longer reads how the first members found each other.
differences() {
  local file=/etc/kubernetes/manifests/$1.yaml
  diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
}
as_planned() {
  differences "$@" > /dev/null
}
for pod in $silent $named; do
  if ! as_planned "$pod"; then echo "no: $pod.yaml differs from the planned file" && return; fi
done
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
if [ -n "$named" ] && [[ $(compare_files) = *"/manifests/$named.yaml"* ]]; then echo "no: $named.yaml is not recorded yet" && return; fi
if [ -z "$silent" ]; then echo yes && return; fi
for pod in $silent; do
  if [ -n "$(find "/etc/kubernetes/manifests/$pod.yaml" -mmin -2)" ]; then echo "no: $pod does not answer yet" && return; fi
done
echo "yes: the manifest is correct, but this component still does not answer:$silent"
HOST
}
do_put_manifests_back_controllers() {
about "$1"
on "$1" << 'HOST'
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
new=/run/kvorum-planned
rm -rf "$new"
mkdir -p "$new"
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
# Without this flag, an etcd that loses its data starts a new cluster.
sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
# kubeadm 1.31 writes them to a subfolder.
find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
# differences POD. A member that has data no longer reads how the first members found each other.
differences() {
  local file=/etc/kubernetes/manifests/$1.yaml
  diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
}
as_planned() {
  differences "$@" > /dev/null
}
mkdir -p /var/lib/kvorum/before-repair
for pod in kube-controller-manager kube-scheduler; do
  if [ "$pod" != "$manifest" ] && works "$pod"; then continue; fi
  file=/etc/kubernetes/manifests/$pod.yaml
  if ! as_planned "$pod"; then
    if [ -e "$file" ]; then mv "$file" "/var/lib/kvorum/before-repair/$pod.yaml-$(date +%s)"; fi
    # A kubelet that could not read the manifest does not notice that it is gone.
    for ((i = 0; i < 180; i++)); do
      if ! pgrep -f "^$pod " > /dev/null; then break; fi
      sleep 0.5
    done
    install -m 600 "$new/$pod.yaml" "/etc/kubernetes/$pod.new"
    mkdir -p /etc/kubernetes/manifests
    mv "/etc/kubernetes/$pod.new" "$file"
  fi
  if [ -e /var/lib/kvorum/delivered/list ]; then bash /etc/kvorum/record.sh add "$file"; fi
done
# The kubelet waits longer and longer for a Pod that fails again and again, until it is started itself.
systemctl restart kubelet
HOST
}

# Everything on the host answers
is_host_answers() {
about "$1"
on "$1" << 'HOST'
if [ "$(systemctl is-active kubelet)" != active ]; then echo "no: the kubelet does not run" && return; fi
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
kubelet_answers() {
  local port bound
  bound=$(sed -n 's/^healthzBindAddress: \([0-9.]*\)$/\1/p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
  port=$(sed -n 's/^healthzPort: //p' /var/lib/kubelet/config.yaml 2> /dev/null || true)
  [ "$port" = 0 ] || curl --silent --fail --noproxy '*' --max-time 10 --output /dev/null "http://${bound:-127.0.0.1}:${port:-10248}/healthz"
}
# compare_services: prints `STATE NAME`: looping, stopped, disabled or hung. Without a record, only the kubelet and its runtime are known.
compare_services() {
  local wanted=kubelet enabled='' state name
  if grep -qs containerd.sock /var/lib/kubelet/{kubeadm-flags.env,*config.yaml}; then wanted="containerd $wanted"; fi
  if has_record; then enabled=$(sed -n 's/^enabled - //p' "$record/list" | xargs); fi
  systemctl show --property=Id,LoadState,ActiveState,SubState,Result,NRestarts,UnitFileState,StateChangeTimestampMonotonic "${services[@]/%/.service}" |
    awk -F = -v now="$(cut -d . -f 1 /proc/uptime)" -v wanted=" $wanted $enabled " -v enabled=" $enabled " '
      function flush(name, age) {
        name = of["Id"]
        sub(/\.service$/, "", name)
        age = now - of["StateChangeTimestampMonotonic"] / 1000000
        if (name == "" || !index(wanted, " " name " ")) name = ""
        else if (of["Result"] == "start-limit-hit" || of["SubState"] == "auto-restart" || of["NRestarts"] > 1 && age < 10) print "looping", name
        else if (of["ActiveState"] ~ /^(inactive|failed)$/) print "stopped", name
        else if (index(enabled, " " name " ") && of["UnitFileState"] ~ /^(disabled|masked)/) print "disabled", name
        else if (age > 60) print "running", name
        split("", of)
      }
      { if ($0 == "") flush(); else of[$1] = $2 }
      END { flush() }' | while read -r state name; do
    case $state/$name in
      running/kubelet) if [ -e /var/lib/kubelet/config.yaml ] && ! kubelet_answers; then echo "hung $name"; fi ;;
      running/containerd) if command -v ctr > /dev/null && ! timeout 15 ctr version > /dev/null 2>&1; then echo "hung $name"; fi ;;
      running/*) ;;
      *) echo "$state $name" ;;
    esac
  done
}
if ! kubelet_answers; then echo 'no: the kubelet does not answer on its health port' && return; fi
# A kubelet with a bad setting may exit some seconds after its start.
if pid=$(pgrep -o -x kubelet) && [ "$(ps -o etimes= -p "$pid")" -lt 15 ]; then echo 'no: the kubelet has only just started' && return; fi
left=$(compare_services && compare_parameters && compare_files | sed '\#^changed .*/manifests/#d')
if [ -n "$left" ]; then echo "no: ${left//$'\n'/, }" && return; fi
if [ "$role" != master ]; then echo yes && return; fi
undecided=$(sed -n 's/^none //p' <<< "$agreed" | xargs)
if [ -n "$undecided" ]; then echo "no: no majority of the masters agrees on $undecided. Take the right file from the kubernetes.tar of a backup" && return; fi
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  if ! works "$pod"; then echo "no: $pod does not answer" && return; fi
done
echo yes
HOST
}

# The host is registered as a Node
is_register_node() {
about "$1"
on serving << 'HOST'
found=$(kubectl get node "$its_name" --request-timeout=10s --ignore-not-found -o name)
if [ -n "$found" ]; then echo yes; else echo "no: there is no Node $its_name"; fi
HOST
}
do_register_node() {
about "$1"
on "$1" << 'HOST'
# A kubelet registers only when it starts.
systemctl restart kubelet
HOST
}

# The Node has its labels and taints
is_mark_node() {
about "$1"
on serving << 'HOST'
# planned_marks NODE: labels as KEY=VALUE, and taints as KEY=VALUE:EFFECT.
planned_marks() {
  case " $masters " in *" $* "*) printf '%s ' node-role.kubernetes.io/control-plane= ;; esac
  case $* in
    'master01' | 'master02' | 'master03') echo 'node-role.kubernetes.io/control-plane=:NoSchedule' ;;
    *) ;;
  esac
}
# missing_marks NODE LABELS TAINTS
missing_marks() {
  local name=$1 labels=$2 taints=$3 mark
  for mark in $(planned_marks "$name"); do
    case $mark in
      # A controller removes such a taint once the node is set up.
      *not-ready*:* | *uninitialized*:* | *unregistered*:* | *startup*:*) ;;
      *:*) [[ " $taints " = *" $mark "* ]] || echo "$mark" ;;
      node-role.kubernetes.io/control-plane=) [[ $labels = *"\"${mark%=}\":"* ]] || echo "$mark" ;;
      *) [[ $labels = *"\"${mark%%=*}\":\"${mark#*=}\""* ]] || echo "$mark" ;;
    esac
  done
}
all=$(kubectl get nodes --request-timeout=10s -o 'jsonpath={range .items[*]}marks {.metadata.name}|{.metadata.labels}|{range .spec.taints[*]}{.key}={.value}:{.effect} {end}{"\n"}{end}')
marks=$(grep -F "marks $its_name|" <<< "$all" || true)
IFS='|' read -r _ labels taints <<< "$marks"
missing=$(missing_marks "$its_name" "$labels" "$taints" | xargs)
if [ -z "$missing" ]; then echo yes; else echo "no: it lacks $missing"; fi
HOST
}
do_mark_node() {
about "$1"
on serving << 'HOST'
# planned_marks NODE: labels as KEY=VALUE, and taints as KEY=VALUE:EFFECT.
planned_marks() {
  case " $masters " in *" $* "*) printf '%s ' node-role.kubernetes.io/control-plane= ;; esac
  case $* in
    'master01' | 'master02' | 'master03') echo 'node-role.kubernetes.io/control-plane=:NoSchedule' ;;
    *) ;;
  esac
}
# missing_marks NODE LABELS TAINTS
missing_marks() {
  local name=$1 labels=$2 taints=$3 mark
  for mark in $(planned_marks "$name"); do
    case $mark in
      # A controller removes such a taint once the node is set up.
      *not-ready*:* | *uninitialized*:* | *unregistered*:* | *startup*:*) ;;
      *:*) [[ " $taints " = *" $mark "* ]] || echo "$mark" ;;
      node-role.kubernetes.io/control-plane=) [[ $labels = *"\"${mark%=}\":"* ]] || echo "$mark" ;;
      *) [[ $labels = *"\"${mark%%=*}\":\"${mark#*=}\""* ]] || echo "$mark" ;;
    esac
  done
}
all=$(kubectl get nodes --request-timeout=10s -o 'jsonpath={range .items[*]}marks {.metadata.name}|{.metadata.labels}|{range .spec.taints[*]}{.key}={.value}:{.effect} {end}{"\n"}{end}')
marks=$(grep -F "marks $its_name|" <<< "$all" || true)
IFS='|' read -r _ labels taints <<< "$marks"
missing=$(missing_marks "$its_name" "$labels" "$taints" | xargs)
role=node-role.kubernetes.io/control-plane
if [[ " $missing " = *" $role= "* ]]; then
  # The Node was registered again. It gets what kubeadm gives to a master, and the taint if the other masters have it.
  missing="node.kubernetes.io/exclude-from-external-load-balancers= $missing"
  if [[ $all = *"$role=:NoSchedule"* ]]; then missing="$role=:NoSchedule $missing"; fi
fi
for mark in $missing; do
  case $mark in
    *:*) kubectl taint node "$its_name" --overwrite "${mark/=:/:}" ;;
    *) kubectl label node "$its_name" --overwrite "$mark" ;;
  esac
done
HOST
}

# The Pod network is set up on the host
is_reset_network() {
about "$1"
assigned=$(on serving << 'HOST'
kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={.spec.podCIDR}'
HOST
)
subnet=$(on "$1" << 'HOST'
first=$(printf '%s\n' /etc/cni/net.d/* | grep -E '\.(conf|conflist|json)$' | sed -n 1p || true)
if grep -qsE '"type": *"flannel"' "$first"; then echo "$assigned"; fi
HOST
)
state=$(on "$1" << 'HOST'
stale=''
if [ -n "$subnet" ] && [ -e /sys/class/net/cni0 ] && [ -z "$(ip -o address show dev cni0 to "$subnet")" ]; then
  stale=$(ip -4 -o address show dev cni0 | awk '{ print $4 }')
fi
if [ -n "$stale" ]; then
  echo "no: the bridge cni0 has $stale, but the Node has the subnet $subnet"
elif [ -n "$subnet" ] && [ ! -s /run/flannel/subnet.env ]; then
  echo 'no: flannel has not written /run/flannel/subnet.env'
fi
HOST
)
if [ -n "$state" ]; then echo "$state" && return; fi
on serving << 'HOST'
stranded=''
if [[ $subnet = *.* ]]; then
  stranded=$(kubectl get pods --all-namespaces --request-timeout=10s "--field-selector=spec.nodeName=$its_name,spec.hostNetwork=false,status.phase=Running" \
    -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.status.podIP} {.metadata.ownerReferences[0].kind}{"\n"}{end}' |
    awk -v subnet="${subnet%/*}" -v bits="${subnet#*/}" '
      function network_of(address, part) { split(address, part, "."); return int((((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4]) / 2 ^ (32 - bits)) }
      NF == 3 && network_of($2) != network_of(subnet) { print $1 }')
fi
if [ -n "$stranded" ]; then echo "no: these Pods have addresses of another subnet: ${stranded//$'\n'/ }" && return; fi
reason=$(kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={.status.conditions[?(@.type=="Ready")].message}')
if [[ $reason != *NetworkPluginNotReady* ]]; then echo yes && return; fi
agents=$(kubectl get pods --all-namespaces --request-timeout=10s "--field-selector=spec.nodeName=$its_name" \
  -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.metadata.ownerReferences[0].kind} {.spec.volumes[*].hostPath.path}{"\n"}{end}' |
  awk '$2 == "DaemonSet" && / \/etc\/cni/ { print $1 }')
if [ -n "$agents" ]; then echo 'no: it has no valid CNI configuration'; else echo 'yes: no Pod network is installed'; fi
HOST
}
do_reset_network() {
about "$1"
assigned=$(on serving << 'HOST'
kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={.spec.podCIDR}'
HOST
)
subnet=$(on "$1" << 'HOST'
first=$(printf '%s\n' /etc/cni/net.d/* | grep -E '\.(conf|conflist|json)$' | sed -n 1p || true)
if grep -qsE '"type": *"flannel"' "$first"; then echo "$assigned"; fi
HOST
)
on "$1" << 'HOST'
stale=''
if [ -n "$subnet" ] && [ -e /sys/class/net/cni0 ] && [ -z "$(ip -o address show dev cni0 to "$subnet")" ]; then
  stale=$(ip -4 -o address show dev cni0 | awk '{ print $4 }')
fi
# The next Pod creates the bridge again, so it must not find the old subnet.
if [ -n "$stale" ]; then rm -f /run/flannel/subnet.env && ip link delete cni0; fi
HOST
on serving << 'HOST'
agents=$(kubectl get pods --all-namespaces --request-timeout=10s "--field-selector=spec.nodeName=$its_name" \
  -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.metadata.ownerReferences[0].kind} {.spec.volumes[*].hostPath.path}{"\n"}{end}' |
  awk '$2 == "DaemonSet" && / \/etc\/cni/ { print $1 }')
stranded=''
if [[ $subnet = *.* ]]; then
  stranded=$(kubectl get pods --all-namespaces --request-timeout=10s "--field-selector=spec.nodeName=$its_name,spec.hostNetwork=false,status.phase=Running" \
    -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.status.podIP} {.metadata.ownerReferences[0].kind}{"\n"}{end}' |
    awk -v subnet="${subnet%/*}" -v bits="${subnet#*/}" '
      function network_of(address, part) { split(address, part, "."); return int((((part[1] * 256 + part[2]) * 256 + part[3]) * 256 + part[4]) / 2 ^ (32 - bits)) }
      NF == 3 && network_of($2) != network_of(subnet) { print $1 }')
fi
for pod in $agents $stranded; do kubectl delete pod --namespace "${pod%/*}" "${pod#*/}" --wait=false; done
HOST
}

# The Node is Ready
is_node_reports() {
about "$1"
on serving << 'HOST'
state=$(kubectl get node "$its_name" --request-timeout=10s -o 'jsonpath={range .status.conditions[?(@.type=="Ready")]}{.status} {.message}{end}')
if [[ $state = True* ]]; then echo yes && return; fi
agents=$(kubectl get pods --all-namespaces --request-timeout=10s "--field-selector=spec.nodeName=$its_name" \
  -o 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.metadata.ownerReferences[0].kind} {.spec.volumes[*].hostPath.path}{"\n"}{end}' |
  awk '$2 == "DaemonSet" && / \/etc\/cni/ { print $1 }')
if [[ $state = *NetworkPluginNotReady* && -z $agents ]]; then echo 'yes: except that the cluster has no Pod network'; else echo "no: ${state#* }"; fi
HOST
}


# --- options

mode=run last_step='' changed='' confirmed='' current='the beginning' way_back='there is nothing to roll back'
again='' announced='' passed=''
harmless='find_tools back_up prepare_restore' in_turn='stop_etcd start_etcd'
node=''
manifest=''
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
    --node) value "$@" && node=$2 && shift ;;
    --manifest) value "$@" && manifest=$2 && shift ;;
    *) refuse "$1 is not an option. --help names them" ;;
  esac
  shift
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
command -v "${kubectl[0]}" > /dev/null || refuse "${kubectl[0]} was not found"
keep_cluster
if [ -z "$node" ]; then refuse '--node is missing'; fi
if [[ " master01 master02 master03 worker01 worker02 worker03 " != *" $node "* ]]; then refuse "--node: $node is not one of master01 master02 master03 worker01 worker02 worker03"; fi
if [ -z "$manifest" ]; then manifest=''; fi
if [[ ! $manifest =~ ^[A-Za-z0-9._-]*$ ]]; then refuse "--manifest: only letters, digits and . _ - are allowed"; fi
journal=${0%.sh}.journal log=${0%.sh}.log
ids='copies shared delivered certificates kubeconfig haproxy keepalived services etcd api-server controllers works registered role network ready'
if [ -n "$last_step" ] && ! grep -qxF -- "$last_step" <<< "${ids// /$'\n'}"; then refuse "there is no step $last_step. The steps are: $ids"; fi
trap 'give_up 30 "The script was interrupted."' INT TERM
# Answers of the operator come from here. Nothing else may read them.
exec 7<&0 < /dev/null
mkdir -p "$backups"
command -v "${ssh[0]}" > /dev/null || refuse "${ssh[0]} was not found"
read -ra hosts <<< "$masters"
meet "${hosts[@]}"
planned=$(cd "$(dirname "$0")/.." && pwd)/hosts/$node
case " $masters " in *" $node "*) role=master ;; *) role=worker ;; esac
case $role/$manifest in
  */) ;;
  worker/*) refuse "--manifest: $node is not a master" ;;
  *) if [[ ' etcd kube-apiserver kube-controller-manager kube-scheduler ' != *" $manifest "* ]]; then refuse "--manifest: $manifest is not one of etcd kube-apiserver kube-controller-manager kube-scheduler"; fi ;;
esac
agreed='' donor=''
if [ "$role" = master ]; then
  for one in $masters; do
    on "$one" > "$work/votes-$one" 2> /dev/null << 'HOST' &
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
is_usable() {
  local path=$1
  case $path in
    */sa.*) [ "$(openssl pkey -passin pass: -pubout -in "${path%.*}.key")" = "$(openssl pkey -pubin -in "${path%.*}.pub")" ] && grep -q BEGIN "$path" ;;
    *.crt) openssl x509 -noout -in "$path" ;;
    *.key) [ "$(openssl pkey -passin pass: -pubout -in "$path")" = "$(openssl x509 -noout -pubkey -in "${path%.*}.crt")" ] ;;
    *) grep -q providers "$path" ;;
  esac
}
encryption=$({ cat /etc/kubernetes/manifests/kube-apiserver.yaml "$record/copies"/etc/kubernetes/manifests/kube-apiserver.yaml 2> /dev/null || true; } |
  sed -n 's/^ *- --encryption-provider-config=//p' | tail -n 1)
for path in /etc/kubernetes/pki/{{ca,front-proxy-ca,etcd/ca}.{crt,key},sa.key,sa.pub} $encryption; do
  own=$(describe_files <<< "$path" | cut -d ' ' -f 1) delivered=$(recorded_digest "$path")
  if [ -n "$delivered" ] && [ "$own" != "$delivered" ]; then
    if { [ "$addresses" = "$address" ] && [ "$path" != "$encryption" ]; } || ! is_usable "$path" > /dev/null ||
      ! kubectl "--server=https://$address:6443" --request-timeout=10s get secrets --all-namespaces -o name > /dev/null; then
      own=$delivered
    fi
  fi
  echo "${own:-missing} $path"
done
HOST
  done
  wait_for_jobs || true
  agreed=$(awk -v masters="$(wc -w <<< "$masters")" '
    { if (!votes[$0]++) versions[$2]++; if (votes[$0] * 2 > masters) winner[$2] = $1 }
    END {
      for (path in versions) {
        if (!(path in winner)) winner[path] = versions[path] > 1 ? "none" : "missing"
        if (winner[path] != "missing") print winner[path], path
      }
    }' "$work"/votes-* | sort -k 2)
  for one in $masters; do
    if [ "$one" != "$node" ] && ! grep -v '^none ' <<< "$agreed" | grep -qvxFf "$work/votes-$one"; then donor=$one; fi
  done
fi
{
  on "$node" 2> "$work/said" << 'HOST' || echo "Its manifests could not be compared: $(tail -n 1 "$work/said")"
record=/var/lib/kvorum/delivered
# describe_files: prints `DIGEST MODE PATH` for each existing file that standard input names. A large file has its size in place of a digest.
describe_files() {
  local paths
  mapfile -t paths
  if [ "${#paths[@]}" = 0 ]; then return; fi
  {
    find -L "${paths[@]}" -maxdepth 0 -type f -size -1025k -exec sha256sum {} + || true
    find -L "${paths[@]}" -maxdepth 0 -type f -printf 'size:%s %m %p\n' || true
  } 2> /dev/null | awk '
    !/^size:/ { digest[substr($0, 67)] = $1; next }
    { path = substr($0, length($1 $2) + 3); print (path in digest ? digest[path] : $1), $2, path }'
}
services=(containerd crio kubelet haproxy keepalived)
# list_overrides: the files that change a service merely by existing.
list_overrides() {
  local service file
  for service in "${services[@]}"; do
    for file in /etc/systemd/system{,.control}/"$service".service{,.d/*.conf}; do
      if [ -f "$file" ]; then echo "$file"; fi
    done
  done
  for file in /etc/{default,sysconfig}/kubelet; do
    if grep -qsE '^KUBELET_[A-Z_]*=.*-' "$file"; then echo "$file"; fi
  done
}
# has_record: while `before` exists, files are being delivered, and the record may be behind.
has_record() {
  local format
  [ -f "$record/list" ] && read -r format < "$record/list" && [ "$format" = 'format 1' ] && [ ! -e "$record/before" ]
}
recorded_digest() { if has_record; then awk -v path="$*" 'substr($0, length($1 $2) + 3) == path { print $1 }' "$record/list"; fi; }
# delivered_hosts: our lines of /etc/hosts. Others may add their own.
delivered_hosts() { grep -s ' # kvorum$' "$record/copies/etc/hosts" || cat "$record/copies/etc/hosts"; }
# compare_files: prints `missing PATH`, `changed PATH` and `added PATH`. Of the mode, only the right to execute counts.
compare_files() {
  local state path
  if ! has_record; then return; fi
  { tail -n +2 "$record/list" | cut -d ' ' -f 3- | grep '^/' || true; list_overrides; } | sort -u | describe_files | awk '
    function state() { return $1 " " int($2 / 100) % 2 }
    { path = substr($0, length($1 $2) + 3) }
    FILENAME != "-" { if (path ~ /^\//) recorded[path] = state(); next }
    !(path in recorded) { print "added", path; next }
    { if (recorded[path] != state()) print "changed", path; delete recorded[path] }
    END { for (path in recorded) print "missing", path }' "$record/list" - | sort -k 2 | while read -r state path; do
    if [ "$state $path" = 'changed /etc/hosts' ] && ! grep -qvxFf /etc/hosts <<< "$(delivered_hosts)"; then continue; fi
    # A member that has data does not read these flags.
    if [[ $state$path = changed*/manifests/etcd.yaml ]] &&
      [ "$(grep -v -e --initial-cluster "$path")" = "$(grep -v -e --initial-cluster "$record/copies$path")" ]; then continue; fi
    echo "$state $path"
  done
}
# compare_parameters: prints the kernel parameters of Kubernetes that have another value now.
compare_parameters() {
  local name value
  if ! has_record; then return; fi
  { cat "$record"/copies/etc/sysctl.d/90-kube{rnetes,let}-parameters.conf 2> /dev/null || true; } | while read -r name _ value; do
    if [[ $name = [a-z]* ]] && [ "$(cat "/proc/sys/${name//.//}" 2> /dev/null)" != "$value" ]; then echo "$name=$value"; fi
  done
}
compare_files | sed -n '\#/manifests/#!s/^\([a-z]*\) \(.*\)/\2: \1/p'
copies=()
for file in /etc/kubernetes/manifests/*; do
  case ${file##*/} in etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) continue ;; esac
  if [[ ${file##*/} =~ ^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)\.yaml ]] ||
    grep -q -E '^  name: (etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$' "$file"; then
    copies+=("$file")
  fi
done
for file in ${copies[@]+"${copies[@]}"}; do echo "$file is a copy"; done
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
if [ "$role" != master ]; then damaged_credentials kubelet | sed 's/$/: damaged/' && return; fi
damaged_credentials certificates admin controller-manager scheduler kubelet | sed 's/$/: damaged/'
# works POD: whether it answers on this host. etcd may do so without a majority.
works() {
  local url
  case $1 in
    etcd) url='http://127.0.0.1:2381/health?serializable=true' ;;
    kube-apiserver) url=https://$address:6443/readyz ;;
    kube-controller-manager) url=https://127.0.0.1:10257/healthz ;;
    kube-scheduler) url=https://127.0.0.1:10259/healthz ;;
  esac
  curl --silent --fail --insecure --max-time 5 --output /dev/null "$url"
}
new=/run/kvorum-planned
rm -rf "$new"
mkdir -p "$new"
settings=''
for one in $addresses; do
  if [ -n "$settings" ]; then break; fi
  settings=$(kubectl --server="https://$one:6443" --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o 'jsonpath={.data.ClusterConfiguration}' 2> /dev/null || true)
done
if [ -z "$settings" ]; then settings=$(cat /var/lib/kvorum/delivered/ClusterConfiguration.yaml 2> /dev/null || true); fi
if [ -z "$settings" ]; then settings=$(awk -v RS='(^|\n)---\n' '/kind: ClusterConfiguration/' /etc/kvorum/kubeadm.yaml || true); fi
if [ -z "$settings" ]; then echo 'no API server answers, and the kubeadm settings are not on this host' >&2 && exit 1; fi
{
  printf '%s\n---\napiVersion: kubeadm.k8s.io/v1beta4\nkind: InitConfiguration\n' "$settings"
  echo "localAPIEndpoint: {advertiseAddress: $address}"
  echo "nodeRegistration: {name: $host, criSocket: unix:///run/containerd/containerd.sock}"
  if [ -e /etc/kvorum/patches ]; then echo 'patches: {directory: /etc/kvorum/patches}'; fi
} > "$new/kubeadm.conf"
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase control-plane all --dry-run --config="$new/kubeadm.conf" > /dev/null
KUBEADM_INIT_DRYRUN_DIR=$new kubeadm init phase etcd local --dry-run --config="$new/kubeadm.conf" > /dev/null
# Without this flag, an etcd that loses its data starts a new cluster.
sed -i -e '/--initial-cluster-state=/d' -e '/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/;}' "$new/etcd.yaml"
# kubeadm 1.31 writes them to a subfolder.
find "$new" -mindepth 2 -name '*.yaml' -exec mv {} "$new" ';'
# differences POD. A member that has data no longer reads how the first members found each other.
differences() {
  local file=/etc/kubernetes/manifests/$1.yaml
  diff -U 0 --label "$file" --label planned <(grep -v -e --initial-cluster "$file") <(grep -v -e --initial-cluster "$new/$1.yaml")
}
as_planned() {
  differences "$@" > /dev/null
}
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  # People add flags by hand. They stay while what they are for works.
  if as_planned "$pod"; then continue; fi
  if [ "$pod" != "$manifest" ] && works "$pod"; then
    echo "$pod.yaml differs from the planned file. It is left unchanged because $pod works. To replace it, add --manifest $pod"
  else
    differences "$pod" || true
  fi
done
HOST
  for file in haproxy/haproxy.cfg keepalived/keepalived.conf; do
    if [ ! -e "$planned/${file#*/}" ]; then continue; fi
    on "$node" <<< "cat /etc/$file" 2> /dev/null | diff -U 0 --label "/etc/$file" --label planned - "$planned/${file#*/}" || true
  done
} > "$work/differences"
if [ -s "$work/differences" ]; then
  # Somebody may look over a shoulder.
  sed -E 's/((pass|secret|token|bearer|bindpw|dockercfg|key-data|api-?key|stats +auth)[a-z_-]*[\ =:]+).*/\1.../I' "$work/differences"
else
  say "$node has all files as planned."
fi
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
step copies put_copies_away 60 "$node" 'The manifests directory has no stray copies' 'the old files are in /var/lib/kvorum/before-repair'
step shared restore_shared 120 "$node" 'The master has the keys and CAs that most masters have' 'the old files are in /var/lib/kvorum/before-repair'
step delivered restore_files 120 "$node" 'The host has the files that were delivered to it' 'the old files are in /var/lib/kvorum/before-repair'
step certificates recreate_credentials 120 "$node" 'The certificates and kubeconfigs of the master are intact' 'the old files are in /var/lib/kvorum/before-repair'
step kubeconfig recreate_kubeconfig 120 "$node" 'The kubeconfig of the worker is intact' 'the old files are in /var/lib/kvorum/before-repair'
step haproxy put_haproxy_back 60 "$node" 'haproxy runs with its planned configuration' 'the old files are in /var/lib/kvorum/before-repair'
step keepalived put_keepalived_back 60 "$node" 'keepalived runs with its planned configuration' 'the old files are in /var/lib/kvorum/before-repair'
step services restart_services 120 "$node" 'The services run with the restored files' 'the old files are in /var/lib/kvorum/before-repair'
step etcd put_manifests_back_etcd 180 "$node" 'No manifest is broken: etcd' 'the old files are in /var/lib/kvorum/before-repair'
step api-server put_manifests_back_api_server 180 "$node" 'No manifest is broken: kube-apiserver' 'the old files are in /var/lib/kvorum/before-repair'
step controllers put_manifests_back_controllers 180 "$node" 'No manifest is broken: kube-controller-manager, kube-scheduler' 'the old files are in /var/lib/kvorum/before-repair'
step works host_answers 180 "$node" 'Everything on the host answers' 'look for the cause in journalctl -u kubelet, or at the end of a log in /var/log/pods'
step registered register_node 180 "$node" 'The host is registered as a Node' 'look for the cause in journalctl -u kubelet, or at the end of a log in /var/log/pods'
step role mark_node 180 "$node" 'The Node has its labels and taints' 'look for the cause in journalctl -u kubelet, or at the end of a log in /var/log/pods'
step network reset_network 180 "$node" 'The Pod network is set up on the host' 'look for the cause in journalctl -u kubelet, or at the end of a log in /var/log/pods'
step ready node_reports 180 "$node" 'The Node is Ready' 'look for the cause in journalctl -u kubelet, or at the end of a log in /var/log/pods'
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
