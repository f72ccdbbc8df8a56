#!/usr/bin/env bash
# Restores the whole cluster from a snapshot. Cluster: prod.
#
#   restore-cluster.sh --snapshot FILE [--survivor MASTER] [--round WORD] [--foreign WORD]
#
#   --snapshot   the snapshot file on this machine
#   --survivor   the master that is kept (default: the one that dhctl has set up)
#   --round      to restore the same snapshot again, pass a new number each time (default: 1)
#   --foreign    yes if the snapshot comes from a cluster on other machines (default: no)
#   --check      show which steps are done, and change nothing
#   --until STEP stop after this step
#   --lang ru    print messages in Russian (the default if LANG is Russian)
#
# restore-cluster.md describes the same steps. You can interrupt and rerun this script at any time: it checks the cluster to see what is done.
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

cluster=prod operation=restore-cluster
plan=4550fdda2e98acc7
etcd=3.6 tools='etcdctl etcdutl etcd'
masters='master-0 master-1 master-2'
addresses='10.0.0.10 10.0.0.11 10.0.0.12'
backups=$HOME/.kvorum/backups/prod
address_of() {
  # A new machine may have another address.
  if [ "$1" = "${dead-}" ] && [ -n "${new_address-}" ]; then echo "$new_address" && return; fi
  case $1 in
    master-0) echo 10.0.0.10 ;;
    master-1) echo 10.0.0.11 ;;
    master-2) echo 10.0.0.12 ;;
    worker-0) echo 10.0.0.20 ;;
    worker-1) echo 10.0.0.21 ;;
    frontend-0) echo 10.0.0.30 ;;
    frontend-1) echo 10.0.0.31 ;;
    *) return 1 ;;
  esac
}
# Hosts get these variables.
shared='cluster etcd tools addresses its_name its_address KVORUM_NAMES snapshot survivor round foreign identity restored members_after master_address'
IFS= read -r -d '' host_functions << 'FUNCTIONS' || true
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C
unset ETCDCTL_API
export PATH=/var/lib/kvorum/bin:/opt/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# A host may have the etcd binaries only inside the etcd container.
export PATH=$PATH:/proc/$(pgrep -o -x etcd)/root/usr/local/bin
export PATH=$PATH:/opt/deckhouse/bin:/proc/$(pgrep -o -x etcd)/root/usr/bin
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
    'The etcd binaries are on the hosts') printf '%s\n' 'Утилиты etcd есть на хостах' ;;
    'nothing has been done yet') printf '%s\n' 'не нужен, пока ничего не изменено' ;;
    'The snapshot is restored next to the current etcd data') printf '%s\n' 'Снимок восстановлен рядом с данными etcd' ;;
    'remove /var/lib/etcd/restored-* on each host') printf '%s\n' 'удалите /var/lib/etcd/restored-* на каждом хосте' ;;
    'The master has the CA of the snapshot, or the old keys are available') printf '%s\n' 'У master-узла тот же CA, что в снимке, или прежние ключи найдены' ;;
    'remove /var/lib/kvorum/keys-* on the master') printf '%s\n' 'удалите /var/lib/kvorum/keys-* на master-узле' ;;
    'The lost masters are still unreachable') printf '%s\n' 'Потерянные master-узлы по-прежнему недоступны' ;;
    'nothing was stopped yet') printf '%s\n' 'ещё ничего не остановлено' ;;
    'The API servers on these masters are stopped') printf '%s\n' 'API-серверы этих master-узлов остановлены' ;;
    'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests. Remove the annotation node-manager.deckhouse.io/fencing-disable from the nodes that have kvorum.io/fencing') printf '%s\n' 'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests. Снимите аннотацию node-manager.deckhouse.io/fencing-disable с узлов, у которых есть kvorum.io/fencing' ;;
    'The other reachable masters are stopped') printf '%s\n' 'Остальные доступные master-узлы остановлены' ;;
    'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests, remove the empty folder, and run systemctl enable --now kubelet bashible.timer') printf '%s\n' 'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests, удалите пустой каталог и выполните systemctl enable --now kubelet bashible.timer' ;;
    'etcd is stopped') printf '%s\n' 'etcd остановлен' ;;
    'move /etc/kubernetes/stopped/etcd.yaml back to /etc/kubernetes/manifests') printf '%s\n' 'верните /etc/kubernetes/stopped/etcd.yaml в /etc/kubernetes/manifests' ;;
    'The restored data is in place') printf '%s\n' 'Восстановленные данные на своём месте' ;;
    'on every host, stop etcd and replace the member directory with the one in /var/lib/etcd/replaced-*') printf '%s\n' 'на каждом хосте: остановите etcd и верните member из /var/lib/etcd/replaced-*' ;;
    'The master has the keys of the snapshot') printf '%s\n' 'На master-узле ключи кластера из снимка' ;;
    'unpack kubernetes.tar from the folder of the old etcd data, and move that data back') printf '%s\n' 'распакуйте kubernetes.tar из каталога старых данных etcd и верните эти данные' ;;
    'etcd is running and accepts writes') printf '%s\n' 'etcd работает и принимает записи' ;;
    'the old data is kept next to the new data') printf '%s\n' 'старые данные лежат рядом с новыми' ;;
    'The API servers are running') printf '%s\n' 'API-серверы работают' ;;
    'find out why it does not start: crictl logs') printf '%s\n' 'выясните, почему он не запускается: crictl logs' ;;
    'The surviving master is the only etcd member and responds') printf '%s\n' 'Уцелевший master-узел — единственный участник etcd, и он отвечает' ;;
    'You have a valid kubeconfig') printf '%s\n' 'У вас есть действующий kubeconfig' ;;
    'remove the file') printf '%s\n' 'удалите файл' ;;
    'kubectl talks to this cluster') printf '%s\n' 'kubectl обращается к этому кластеру' ;;
    'switch to the right kubectl context and start again') printf '%s\n' 'выберите нужный контекст kubectl и начните снова' ;;
    'The Node objects of the other machines are deleted') printf '%s\n' 'Объекты Node остальных машин удалены' ;;
    'each Node object is recreated when its machine rejoins') printf '%s\n' 'узел появится снова, когда его машина присоединится' ;;
    'Deckhouse releases the other machines') printf '%s\n' 'Deckhouse освобождает остальные машины' ;;
    'remove the label node.deckhouse.io/allow-bootstrap: the machine joins as a new master') printf '%s\n' 'снимите метку node.deckhouse.io/allow-bootstrap: машина присоединится как новый master-узел' ;;
    'The Deckhouse queue is empty') printf '%s\n' 'Очередь Deckhouse пуста' ;;
    'nothing was changed by this step') printf '%s\n' 'этот шаг ничего не изменил' ;;
    'The master works: etcd, API server, controllers, node') printf '%s\n' 'Master-узел работает: etcd, API-сервер, контроллеры, узел' ;;
    'investigate this master before you touch another one: journalctl -u kubelet, crictl ps -a') printf '%s\n' 'разберитесь с этим master-узлом, прежде чем трогать другой: journalctl -u kubelet, crictl ps -a' ;;
    'Node fencing is active again') printf '%s\n' 'Fencing узлов снова работает' ;;
    'nothing to roll back') printf '%s\n' 'откат не требуется' ;;
    'The restore is complete') printf '%s\n' 'Восстановление из снимка завершено' ;;
    'The cluster now has one master. Bring the others back one at a time with replace-master. Never power on two of them with their old disks: they would form the old cluster again (split brain).') printf '%s\n' 'Теперь в кластере один master-узел. Верните остальные по одному, каждый через replace-master. Не включайте два из них со старыми дисками: вместе они снова станут старым кластером.' ;;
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

# The etcd binaries are on the hosts
is_find_tools() {
about "$1"
on "$1" << 'HOST'
for tool in $tools; do
  case $(command -v "$tool" || true) in
    "") echo "no: $tool was not found" && return ;;
    /proc/*) echo "no: $tool is only in the etcd container" && return ;;
  esac
  version=$("$tool" version 2> /dev/null || "$tool" --version)
  case "$version" in
    *" $etcd."*) ;;
    *) echo "no: $tool is not that of etcd $etcd" && return ;;
  esac
done
echo yes
HOST
}
do_find_tools() {
about "$1"
on "$1" << 'HOST'
mkdir -p /var/lib/kvorum/bin
fits() {
  local it=$1
  case "$("$it" version 2> /dev/null || "$it" --version 2> /dev/null || true)" in *" $etcd."*) ;; *) return 1 ;; esac
}
for tool in $tools; do
  # One of an earlier run may be that of an older etcd.
  if [ -e "/var/lib/kvorum/bin/$tool" ]; then
    if fits "/var/lib/kvorum/bin/$tool"; then continue; fi
    rm "/var/lib/kvorum/bin/$tool"
  fi
  program=''
  # Another version may come first on the PATH.
  for one in $(type -aP "$tool" || true); do
    if fits "$one"; then program=$one && break; fi
  done
  # While etcd is stopped its container is gone, and its image is still there. containerd 2.2 unpacks images only for containers,
  # and Deckhouse keeps one running.
  if [ -z "$program" ]; then
    find /var/lib/containerd /var/lib/containers -type f -path "*/bin/$tool" > /var/lib/kvorum/found 2> /dev/null || true
    for id in $(crictl ps --quiet --name image-holder-etcd 2> /dev/null || true); do
      echo "/proc/$(crictl inspect --output go-template --template '{{.info.pid}}' "$id")/root/usr/bin/$tool" >> /var/lib/kvorum/found
    done
    while IFS= read -r one; do
      if fits "$one"; then program=$one; fi
    done < /var/lib/kvorum/found
    rm /var/lib/kvorum/found
  fi
  # Images of etcd 3.5 may lack etcdutl. There, etcdctl restores, too.
  if [ -z "$program" ] && [ "$tool $etcd" = 'etcdutl 3.5' ]; then
    printf '#!/bin/sh\nexec etcdctl "$@"\n' > /var/lib/kvorum/bin/etcdutl
    chmod 755 /var/lib/kvorum/bin/etcdutl
    continue
  fi
  if [ -z "$program" ]; then echo "$tool is missing. Copy it from etcd $etcd to /opt/bin on $(uname -n)" >&2 && exit 1; fi
  case $program in
    /proc/* | /var/lib/container*) cp "$program" "/var/lib/kvorum/bin/$tool" ;;
    "$(command -v "$tool")") ;;
    *) ln -sf "$program" "/var/lib/kvorum/bin/$tool" ;;
  esac
done
HOST
}

# The snapshot is restored next to the current etcd data
is_prepare_restore() {
about "$1"
on "$1" << 'HOST'
if [ -e "$restored" ] || [ -e /var/lib/etcd/restored-$identity ]; then echo yes; else echo no; fi
HOST
}
do_prepare_restore() {
about "$1"
send "$snapshot" "$1" /var/lib/kvorum/snapshot.db
on "$1" << 'HOST'
rm -rf /var/lib/etcd/part-$identity
file=/var/lib/kvorum/snapshot.db
if gzip -t "$file" 2> /dev/null; then
  rm -rf "$file.files" && mkdir "$file.files"
  tar -xzf "$file" -C "$file.files"
  find "$file.files" -type f > "$file.names"
  while IFS= read -r one; do
    if [ "$(od -An -tx1 -j16 -N4 "$one" | tr -d ' ')" = edda0ced ]; then mv "$one" "$file"; fi
  done < "$file.names"
  rm -rf "$file.files" "$file.names"
  if gzip -t "$file" 2> /dev/null; then echo 'the archive contains no etcd database' && exit 1; fi
fi
if [ $(($(wc -c < "$file") % 512)) = 0 ]; then
  hash=$(sha256sum < "$file" | cut -c1-64 | sed 's/../\\x&/g')
  printf '%b' "$hash" >> "$file"
  etcdutl snapshot status "$file" > /dev/null 2>&1 || { echo 'the snapshot is truncated: use another one' && exit 1; }
fi
known=$foreign
for one in $addresses; do
  if grep -aqF "https://$one:2380" /var/lib/kvorum/snapshot.db; then known=yes; fi
done
if [ "$known" != yes ]; then
  echo 'the snapshot names none of these masters: it comes from another cluster. Use --foreign yes to restore it anyway' && exit 1
fi
etcdutl snapshot restore /var/lib/kvorum/snapshot.db --data-dir=/var/lib/etcd/part-$identity --name="$host" \
  --initial-cluster="$members_after" --initial-advertise-peer-urls="https://$address:2380" \
  --initial-cluster-token="$identity" --bump-revision=1000000000 --mark-compacted
if [ "$(etcdutl snapshot status /var/lib/kvorum/snapshot.db -w simple | cut -d, -f2)" -lt 2 ]; then
  rm -rf /var/lib/etcd/part-$identity
  echo 'the snapshot is empty' && exit 1
fi
chown -R --reference=/var/lib/etcd /var/lib/etcd/part-$identity
mv /var/lib/etcd/part-$identity /var/lib/etcd/restored-$identity
HOST
}

# The master has the CA of the snapshot, or the old keys are available
is_find_old_keys() {
about "$1"
on "$1" << 'HOST'
keys=/var/lib/kvorum/keys-$identity
if [ -e "$restored" ] || [ -e "$keys/same" ]; then echo yes && return; fi
if [ -e "$keys/pki" ]; then echo 'yes: this master has another CA than the backup, so the old keys will be installed'; else echo no; fi
HOST
}
do_find_old_keys() {
about "$1"
send "$old_archive" "$1" /var/lib/kvorum/old.tar
on "$1" << 'HOST'
umask 077
keys=/var/lib/kvorum/keys-$identity snapshot=/var/lib/kvorum/snapshot.db
rm -rf "$keys" "$keys.part"
mkdir -p "$keys.part"
cd "$keys.part"
is_same=''
if [ -s /var/lib/kvorum/old.tar ]; then
  tar -xf /var/lib/kvorum/old.tar --strip-components=2
  if cmp -s pki/ca.crt /etc/kubernetes/pki/ca.crt && cmp -s pki/sa.key /etc/kubernetes/pki/sa.key; then is_same=yes; fi
# Every namespace has the CA in a ConfigMap. The last full line of a certificate is part of its signature.
elif ! grep -aqF /kube-root-ca.crt "$snapshot" || grep -aqF "$(grep -E '^.{64}$' /etc/kubernetes/pki/ca.crt | tail -n 1)" "$snapshot"; then
  is_same=yes
else
  etcdutl snapshot restore "$snapshot" --data-dir=copy > /dev/null
  # It listens on loopback, and only to those with a certificate.
  etcd --data-dir=copy --listen-peer-urls=http://127.0.0.1:23791 --listen-client-urls=https://127.0.0.1:23790 \
    --advertise-client-urls=https://127.0.0.1:23790 --client-cert-auth --trusted-ca-file="$ETCDCTL_CACERT" \
    --cert-file=/etc/kubernetes/pki/etcd/server.crt --key-file=/etc/kubernetes/pki/etcd/server.key > log 2>&1 &
  pid=$!
  trap 'kill "$pid" 2> /dev/null || true' EXIT
  until ETCDCTL_ENDPOINTS=https://127.0.0.1:23790 etcdctl get /registry/secrets/kube-system/d8-pki --print-value-only > secret; do kill -0 "$pid"; done
  kill "$pid"
  wait "$pid" || true
  mkdir -p pki/etcd
  for name in {ca,front-proxy-ca,etcd-ca}.{crt,key} sa.{key,pub}; do
    # In protobuf, each value follows its name, with unprintable bytes around both.
    tr -c ' -~' '\n' < secret | awk -v name="$name" '$0 == name { on = 1; next } on && NF { print } on && /^-----END/ { on = 0; exit }' > "pki/${name/etcd-/etcd/}"
    if ! grep -q '^-----END' "pki/${name/etcd-/etcd/}"; then
      cd / && rm -rf "$keys.part"
      echo "this master has another CA than the snapshot, and the old $name is neither in a kubernetes.tar next to the snapshot nor readable in its Secret d8-pki. Use a backup with the keys" && exit 1
    fi
  done
  rm -rf copy log secret
fi
rm /var/lib/kvorum/old.tar
encryption() { sed -n 's/^ *- --encryption-provider-config=//p' "$1/manifests/kube-apiserver.yaml" 2> /dev/null || true; }
if [ -n "$is_same" ]; then
  find . -mindepth 1 -delete
  touch same
elif [ -n "$(encryption .)" ]; then
  if [ -z "$(encryption /etc/kubernetes)" ]; then
    cd / && rm -rf "$keys.part"
    echo 'the Secrets in the snapshot are encrypted, but this API server does not have encryption enabled. Set apiserver.encryptionEnabled in control-plane-manager first' && exit 1
  fi
  old=$(encryption .)
  cp "${old#*/kubernetes/}" encryption.yaml
  encryption /etc/kubernetes > encryption.path
fi
mv "$keys.part" "$keys"
HOST
}

# The lost masters are still unreachable
is_still_silent() {
about "$1"
case " $silent " in *" $1 "*) ;; *) echo yes && return ;; esac
status=0
on "$1" <<< true > /dev/null 2>&1 || status=$?
if [ "$status" = 255 ]; then echo yes; else echo "no: it is reachable again. Rerun this script to include it"; fi
}

# The API servers on these masters are stopped
is_stop_api() {
about "$1"
on "$1" << 'HOST'
# What is restored already is not stopped again.
if [ -n "${restored-}" ] && [ -e "$restored" ]; then echo yes && return; fi
if runs '(^|/)kube-(apiserver|controller-manager|scheduler) '; then echo no; else echo yes; fi
HOST
}
do_stop_api() {
about "$1"
on "$1" << 'HOST'
pause_fencing() {
  local groups fenced='' node paused=''
groups=$(kubectl --request-timeout=5s get nodegroups -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.fencing.mode}{"\n"}{end}') &&
  groups=$(awk '$2 != "" && $2 != "Disabled" { printf "%s%s", comma, $1; comma = "," }' <<< "$groups") &&
  if [ -n "$groups" ]; then
    fenced=$(kubectl --request-timeout=5s get nodes -l "node.deckhouse.io/group in ($groups)" -o 'jsonpath={.items[*].metadata.name}')
  fi
  for node in $fenced; do
    # A node that somebody else has paused stays theirs.
    case $(kubectl --request-timeout=5s get node "$node" -o 'jsonpath={.metadata.annotations}') in
      *node-manager.deckhouse.io/fencing-disable*) ;;
      *) kubectl --request-timeout=5s annotate --overwrite node "$node" node-manager.deckhouse.io/fencing-disable= kvorum.io/fencing=paused || continue ;;
    esac
    paused=yes
  done
  # The agents on the nodes have to see it.
  if [ -n "$paused" ]; then sleep 10; fi
}
pause_fencing || echo 'fencing could not be paused'
HOST
on "$1" << 'HOST'
mkdir -p /etc/kubernetes/stopped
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
for pod in kube-apiserver kube-controller-manager kube-scheduler; do
  if [ -e "/etc/kubernetes/manifests/$pod.yaml" ]; then mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/; fi
done
HOST
}

# The other reachable masters are stopped
is_fence_static_masters() {
about "$1"
on "$1" << 'HOST'
if runs_etcd || systemctl --quiet is-active kubelet; then echo no && return; fi
# Deckhouse may have emptied it since.
if [ ! -e /var/lib/bashible ]; then echo yes && return; fi
if [ ! -e /etc/systemd/system/kubelet.service.d/99-kvorum-fence.conf ]; then echo no && return; fi
left=$(crictl ps --quiet)
answer test -z "$left"
HOST
}
do_fence_static_masters() {
about "$1"
on "$1" << 'HOST'
systemctl disable --now bashible.timer bashible.service kubelet
# Other units start a disabled kubelet at the next boot. Unlike a mask, these conditions end when the host is cleaned or etcd is put back.
mkdir -p /etc/kubernetes/stopped /etc/systemd/system/kubelet.service.d
printf '%s\n' '[Unit]' 'ConditionPathExists=|!/etc/kubernetes/stopped' 'ConditionPathExists=|/etc/kubernetes/manifests/etcd.yaml' \
  > /etc/systemd/system/kubelet.service.d/99-kvorum-fence.conf
systemctl daemon-reload
for pod in etcd kube-apiserver kube-controller-manager kube-scheduler; do
  if [ -e "/etc/kubernetes/manifests/$pod.yaml" ]; then mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/; fi
done
# Containers run on without a kubelet. One of them may lead Deckhouse.
crictl ps --quiet | xargs --no-run-if-empty --max-args=1 --max-procs=20 crictl stop --timeout=10
HOST
}

# etcd is stopped
is_stop_etcd() {
about "$1"
on "$1" << 'HOST'
if [ -n "${restored-}" ] && [ -e "$restored" ]; then echo yes && return; fi
if runs_etcd; then echo no; else echo yes; fi
HOST
}
do_stop_etcd() {
about "$1"
on "$1" << 'HOST'
mkdir -p /etc/kubernetes/stopped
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
for pod in etcd; do
  if [ -e "/etc/kubernetes/manifests/$pod.yaml" ]; then mv "/etc/kubernetes/manifests/$pod.yaml" /etc/kubernetes/stopped/; fi
done
HOST
}

# The restored data is in place
is_swap_data() {
about "$1"
on "$1" << 'HOST'
if [ -e "$restored" ]; then echo yes; else echo no; fi
HOST
}
do_swap_data() {
about "$1"
on "$1" << 'HOST'
cd /var/lib/etcd
mkdir -p "old-$identity"
if [ -e "restored-$identity/member" ]; then
  if [ -e member ]; then mv -T member "old-$identity/member-$(date +%s)"; fi
  mv -T "restored-$identity/member" member
fi
mv -T "old-$identity" "$restored"
rm -rf "restored-$identity" /var/lib/kvorum/snapshot.db
HOST
}

# The master has the keys of the snapshot
is_put_old_keys() {
about "$1"
on "$1" << 'HOST'
answer test ! -e "/var/lib/kvorum/keys-$identity"
HOST
}
do_put_old_keys() {
about "$1"
on "$1" << 'HOST'
umask 077
keys=/var/lib/kvorum/keys-$identity
if [ -e "$keys/same" ]; then rm -r "$keys" && exit; fi
if [ ! -e "$restored/kubernetes.tar" ]; then
tar -cf "$restored/kubernetes.part" -C /etc/kubernetes/ --transform='s,^\.,etc/kubernetes,S' .
  mv "$restored/kubernetes.part" "$restored/kubernetes.tar"
fi
for name in {ca,front-proxy-ca,etcd/ca}.{crt,key} sa.{key,pub}; do cat "$keys/pki/$name" > "/etc/kubernetes/pki/$name"; done
if [ -e "$keys/encryption.yaml" ]; then cat "$keys/encryption.yaml" > "$(cat "$keys/encryption.path")"; fi
certificate_in() {
  case $1 in *.conf) sed -n 's/.*client-certificate-data: //p' "$1" | base64 -d ;; *) cat "$1" ;; esac
}
# sign_again FILE: its certificate for another year, with the same key, the same names and the same uses.
sign_again() {
  local file=$1 ca=/etc/kubernetes/pki/ca new=/run/kvorum-certificate text names uses
  case $file in
    */front-proxy-client.crt) ca=/etc/kubernetes/pki/front-proxy-ca ;;
    */etcd/* | */apiserver-etcd-client.crt) ca=/etc/kubernetes/pki/etcd/ca ;;
  esac
  if [ ! -e "$ca.key" ]; then echo "$ca.key is not on this host: copy it from another master" >&2 && exit 1; fi
  mkdir -p "$new"
  certificate_in "$file" > "$new/old"
  case $file in *.conf) sed -n 's/.*client-key-data: //p' "$file" | base64 -d > "$new/key" ;; *) cat "${file%.crt}.key" > "$new/key" ;; esac
  text=$(openssl x509 -noout -text -in "$new/old")
  names=$(sed -n '/Subject Alternative Name/{n;s/IP Address:/IP:/g;s/ //g;p;}' <<< "$text")
  uses=$(sed -n '/Extended Key Usage/{n;s/TLS Web Server Authentication/serverAuth/;s/TLS Web Client Authentication/clientAuth/;s/ //g;p;}' <<< "$text")
  {
    printf 'keyUsage = critical, digitalSignature, keyEncipherment\nbasicConstraints = critical, CA:FALSE\nauthorityKeyIdentifier = keyid\n'
    if [ -n "$uses" ]; then echo "extendedKeyUsage = $uses"; fi
    if [ -n "$names" ]; then echo "subjectAltName = $names"; fi
  } > "$new/uses"
  openssl x509 -x509toreq -in "$new/old" -signkey "$new/key" -out "$new/request" 2> /dev/null
  openssl x509 -req -days 365 -in "$new/request" -extfile "$new/uses" -set_serial "0x$(openssl rand -hex 8)" \
    -CA "$ca.crt" -CAkey "$ca.key" -out "$new/certificate" 2> /dev/null
  # Below a CA that has expired, too, nobody would take it.
  openssl verify -CAfile "$ca.crt" "$new/certificate"
  # The file keeps its owner and its rights.
  case $file in
    *.conf) sed -i "s#client-certificate-data: .*#client-certificate-data: $(base64 -w 0 "$new/certificate")#" "$file" ;;
    *) cat "$new/certificate" > "$file" ;;
  esac
  rm -r "$new"
}
for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt /etc/kubernetes/*.conf; do
  case $file in
    */ca.crt | */front-proxy-ca.crt) continue ;;
    *.conf) sed -i "s#certificate-authority-data: .*#certificate-authority-data: $(base64 -w 0 /etc/kubernetes/pki/ca.crt)#" "$file" ;;
  esac
  if [ -n "$(certificate_in "$file")" ]; then sign_again "$file"; fi
done
# The kubelet has its certificate and its key in one file. It requests a new serving certificate by itself.
current=/var/lib/kubelet/pki/kubelet-client-current.pem
if [ -e "$current" ]; then
  openssl x509 -in "$current" > "$keys/kubelet.crt"
  openssl pkey -in "$current" > "$keys/kubelet.key"
  sign_again "$keys/kubelet.crt"
  cat "$keys/kubelet.crt" "$keys/kubelet.key" > "$current.new"
  mv "$current.new" "$current"
fi
rm -f /var/lib/kubelet/pki/kubelet-server-current.pem
rm -r "$keys"
HOST
}

# etcd is running and accepts writes
is_start_etcd() {
about "$1"
on "$1" << 'HOST'
if ! runs_etcd; then echo "no: it does not run" && return; fi
if serves "$address"; then echo yes; else echo "no: it does not accept writes yet"; fi
HOST
}
do_start_etcd() {
about "$1"
on "$1" << 'HOST'
for pod in etcd; do
  if [ -e "/etc/kubernetes/stopped/$pod.yaml" ]; then mv "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/; fi
done
# The kubelet looks for manifests every 20 seconds, and when it starts.
systemctl restart kubelet
HOST
}

# The API servers are running
is_start_static_api() {
about "$1"
on "$1" << 'HOST'
said=$(kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
answer test "$said" = ok
HOST
}
do_start_static_api() {
about "$1"
on "$1" << 'HOST'
for pod in kube-apiserver kube-controller-manager kube-scheduler; do
  if [ -e "/etc/kubernetes/stopped/$pod.yaml" ]; then mv "/etc/kubernetes/stopped/$pod.yaml" /etc/kubernetes/manifests/; fi
done
# The kubelet looks for manifests every 20 seconds, and when it starts.
systemctl restart kubelet
HOST
}

# The surviving master is the only etcd member and responds
is_survivor_answers() {
about "$1"
on "$1" << 'HOST'
in_order
HOST
}

# You have a valid kubeconfig
is_take_old_ca() {
about "$1"
replaced=$(on "$survivor" << 'HOST'
answer test -e "$restored/kubernetes.tar"
HOST
)
if [ "$replaced" = no ] || kube get namespace kube-system > /dev/null 2>&1; then
  if [ -e "$work/admin.conf" ]; then echo "yes: run in each shell: export KUBECONFIG=$HOME/.kvorum/$cluster.conf"; else echo yes; fi
else
  echo "no: your kubeconfig is for the replaced CA. Run: export KUBECONFIG=$HOME/.kvorum/$cluster.conf"
fi
}
do_take_old_ca() {
about "$1"
mkdir -p "$HOME/.kvorum"
fetch serving /etc/kubernetes/admin.conf "$work/admin.conf"
master_address=$(on serving << 'HOST'
echo "$address"
HOST
)
# The server in admin.conf may exist only on nodes. That of your old kubeconfig may be an ingress, which takes no certificates.
old_server=$("${kubectl[@]}" config view --minify | sed -n 's/^ *server: //p' || true)
for server in $old_server "https://$master_address:6443"; do
  sed "s#server: .*#server: $server#" "$work/admin.conf" > "$HOME/.kvorum/$cluster.conf"
  if "${kubectl[@]}" "--kubeconfig=$HOME/.kvorum/$cluster.conf" --request-timeout=5s get namespace kube-system; then break; fi
done
# The script goes on with it.
if [ -e "$work/kubeconfig" ]; then cp "$HOME/.kvorum/$cluster.conf" "$work/kubeconfig"; fi
}

# kubectl talks to this cluster
is_right_kubectl() {
about "$1"
if ! here=$(kube get namespace kube-system -o 'jsonpath={.metadata.uid}' 2> "$work/own-kubectl"); then
  newer=$HOME/.kvorum/$cluster.conf
  echo "$(tail -n 1 "$work/own-kubectl")$(if [ -s "$newer" ]; then echo ". If your kubeconfig has expired, run: export KUBECONFIG=$newer"; fi)" >&2
  return 1
fi
there=$(on serving << 'HOST'
kubectl get namespace kube-system -o 'jsonpath={.metadata.uid}'
HOST
)
if [ -z "$here" ] || [ -z "$there" ]; then return 1; fi
if [ "$here" = "$there" ]; then echo yes; else echo "no: it talks to another cluster"; fi
}

# The Node objects of the other machines are deleted
is_forget_lost_nodes() {
about "$1"
node=$(kube get node "$1" --ignore-not-found -o name)
answer test -z "$node"
}
do_forget_lost_nodes() {
about "$1"
kube delete node "$1" --ignore-not-found --wait=false
}

# Deckhouse releases the other machines
is_release_instance() {
about "$1"
instance=$(kube get staticinstance "$1" --ignore-not-found -o name)
if [ -z "$instance" ]; then echo yes && return; fi
mark=$(kube get staticinstance "$1" --ignore-not-found -o 'jsonpath={.metadata.labels.node\.deckhouse\.io/allow-bootstrap}')
answer test "$mark" = false
}
do_release_instance() {
about "$1"
kube label staticinstance "$1" node.deckhouse.io/allow-bootstrap=false --overwrite
}

# The Deckhouse queue is empty
is_queue_empty() {
about "$1"
queue=$(kube -n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list)
if [ -z "$queue" ]; then return 1; fi
case $queue in *"no tasks to handle"*) echo yes ;; *) echo "no: the Deckhouse queue is not empty" ;; esac
}

# The master works: etcd, API server, controllers, node
is_deckhouse_master_works() {
about "$1"
on "$1" << 'HOST'
if ! serves "$address"; then echo "no: etcd does not answer" && return; fi
said=$(kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz 2>&1 || true)
if [ "$said" != ok ]; then echo "no: its API server is not ready" && return; fi
ready=$(kubectl get node "$host" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')
if [ "$ready" != True ]; then echo "no: the node is not Ready" && return; fi
manager=$(kubectl -n kube-system get pods -l app=d8-control-plane-manager --field-selector="spec.nodeName=$host" \
  -o 'jsonpath={.items[*].status.conditions[?(@.type=="ContainersReady")].status}')
if [ "$manager" != True ]; then echo "no: its control-plane-manager is not ready" && return; fi
in_order ${coming-}
HOST
}

# Node fencing is active again
is_resume_fencing() {
about "$1"
on "$1" << 'HOST'
nodes=$(kubectl get nodes -o 'jsonpath={range .items[*]}{.metadata.name}|{.metadata.annotations.kvorum\.io/fencing}|{.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}')
if grep -q '|paused|' <<< "$nodes"; then echo no && return; fi
fenced='' stopped=''
groups=$(kubectl --request-timeout=5s get nodegroups -o 'jsonpath={range .items[*]}{.metadata.name} {.spec.fencing.mode}{"\n"}{end}') &&
  groups=$(awk '$2 != "" && $2 != "Disabled" { printf "%s%s", comma, $1; comma = "," }' <<< "$groups") &&
  if [ -n "$groups" ]; then
    fenced=$(kubectl --request-timeout=5s get nodes -l "node.deckhouse.io/group in ($groups)" -o 'jsonpath={.items[*].metadata.name}')
  fi
for node in $fenced; do
  if ! grep -qxF "$node||True" <<< "$nodes"; then stopped="$stopped $node"; fi
done
echo "yes${stopped:+: fencing may have stopped these nodes, which do not restart automatically:$stopped}"
HOST
}
do_resume_fencing() {
about "$1"
on "$1" << 'HOST'
for node in $(kubectl get nodes -o 'jsonpath={.items[?(@.metadata.annotations.kvorum\.io/fencing=="paused")].metadata.name}'); do
  kubectl annotate node "$node" node-manager.deckhouse.io/fencing-disable- kvorum.io/fencing-
done
HOST
}

# The restore is complete
is_end_restore() {
about "$1"
on "$1" << 'HOST'
answer test -e "$restored/over"
HOST
}
do_end_restore() {
about "$1"
on "$1" << 'HOST'
touch "$restored/over"
HOST
}


# --- options

mode=run last_step='' changed='' confirmed='' current='the beginning' way_back='there is nothing to roll back'
again='' announced='' passed=''
harmless='find_tools back_up prepare_restore find_old_keys' in_turn='stop_etcd start_etcd'
snapshot=''
survivor=''
round=''
foreign=''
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
    --snapshot) value "$@" && snapshot=$2 && shift ;;
    --survivor) value "$@" && survivor=$2 && shift ;;
    --round) value "$@" && round=$2 && shift ;;
    --foreign) value "$@" && foreign=$2 && shift ;;
    *) refuse "$1 is not an option. --help names them" ;;
  esac
  shift
done
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
command -v "${kubectl[0]}" > /dev/null || refuse "${kubectl[0]} was not found"
keep_cluster
if [ -z "$snapshot" ]; then refuse '--snapshot is missing'; fi
if [ ! -r "$snapshot" ]; then refuse "--snapshot: $snapshot cannot be read"; fi
is_known "$(dirname "$snapshot")/format" || refuse "--snapshot: $snapshot has a newer format than this script supports. Use the runbooks of the newer kvorum"
if [ -z "$survivor" ]; then survivor=master-0; fi
case " $masters  " in *" $survivor "*) ;; *) refuse "--survivor: $survivor is not one of $masters" ;; esac
if [ -z "$round" ]; then round=1; fi
if [[ ! $round =~ ^[A-Za-z0-9._-]+$ ]]; then refuse "--round: only letters, digits and . _ - are allowed"; fi
if [ -z "$foreign" ]; then foreign=no; fi
if [[ ! $foreign =~ ^[A-Za-z0-9._-]+$ ]]; then refuse "--foreign: only letters, digits and . _ - are allowed"; fi
journal=${0%.sh}.journal log=${0%.sh}.log
ids='tools prepare keys silent stop-api fence stop-etcd swap keys-back start-etcd start-api members kubeconfig kubectl nodes release queue works fencing end'
if [ -n "$last_step" ] && ! grep -qxF -- "$last_step" <<< "${ids// /$'\n'}"; then refuse "there is no step $last_step. The steps are: $ids"; fi
trap 'give_up 30 "The script was interrupted."' INT TERM
# Answers of the operator come from here. Nothing else may read them.
exec 7<&0 < /dev/null
mkdir -p "$backups"
command -v "${ssh[0]}" > /dev/null || refuse "${ssh[0]} was not found"
read -ra hosts <<< "$masters"
meet "${hosts[@]}"
identity=restore-$(cksum < "$snapshot" | tr ' ' -)-$round
# missing_keys FOLDER: the keys that the cluster uses, but that the backup in the folder lacks.
missing_keys() {
  local archive=$1/kubernetes.tar files file absent=() needed=(pki/{ca.crt,sa.key,sa.pub,front-proxy-ca.crt})
  files=$(tar -tvf "$archive" 2> /dev/null | awk '/^[-h]/ { sub(/ link to .*/, ""); print $NF }' || true)
  flag() { tar -xOf "$archive" "etc/kubernetes/manifests/$1.yaml" 2> /dev/null | sed -n "s/^ *- --$2=/=/p" || true; }
  # With an external CA, the controller manager has no key to sign with, and the masters have none.
  if [ "$(flag kube-controller-manager cluster-signing-key-file)" != = ]; then needed+=(pki/{ca,front-proxy-ca,etcd/ca}.key); fi
  file=$(flag kube-apiserver encryption-provider-config)
  if [ -n "$file" ]; then needed+=("${file#=*/kubernetes/}"); fi
  for file in pki/etcd/ca.crt "${needed[@]}"; do grep -qxF "etc/kubernetes/$file" <<< "$files" || absent+=("${file#=}"); done
  echo "${absent[*]}"
}
old_archive=$(dirname "$snapshot")/kubernetes.tar
if [ -n "$(missing_keys "$(dirname "$snapshot")")" ]; then old_archive=/dev/null; fi
restored=/var/lib/etcd/replaced-$identity
members_after=$survivor=https://$(address_of "$survivor"):2380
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
gone="$silent$others"
read -ra leaving <<< "${gone:-none}"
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
step tools find_tools 20 "$survivor" 'The etcd binaries are on the hosts' 'nothing has been done yet'
step prepare prepare_restore 600 "$survivor" 'The snapshot is restored next to the current etcd data' 'remove /var/lib/etcd/restored-* on each host'
step keys find_old_keys 600 "$survivor" 'The master has the CA of the snapshot, or the old keys are available' 'remove /var/lib/kvorum/keys-* on the master'
step silent still_silent 5 'master-0 master-1 master-2' 'The lost masters are still unreachable' 'nothing was stopped yet'
step stop-api stop_api 120 "$survivor $others" 'The API servers on these masters are stopped' 'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests. Remove the annotation node-manager.deckhouse.io/fencing-disable from the nodes that have kvorum.io/fencing' "$cluster"
step fence fence_static_masters 120 "$others" 'The other reachable masters are stopped' 'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests, remove the empty folder, and run systemctl enable --now kubelet bashible.timer'
step stop-etcd stop_etcd 60 "$survivor" 'etcd is stopped' 'move /etc/kubernetes/stopped/etcd.yaml back to /etc/kubernetes/manifests'
step swap swap_data 60 "$survivor" 'The restored data is in place' 'on every host, stop etcd and replace the member directory with the one in /var/lib/etcd/replaced-*'
step keys-back put_old_keys 120 "$survivor" 'The master has the keys of the snapshot' 'unpack kubernetes.tar from the folder of the old etcd data, and move that data back'
step start-etcd start_etcd 120 "$survivor" 'etcd is running and accepts writes' 'the old data is kept next to the new data'
step start-api start_static_api 300 "$survivor" 'The API servers are running' 'find out why it does not start: crictl logs'
step members survivor_answers 60 "$survivor" 'The surviving master is the only etcd member and responds' 'on every host, stop etcd and replace the member directory with the one in /var/lib/etcd/replaced-*'
step kubeconfig take_old_ca 120 workstation 'You have a valid kubeconfig' 'remove the file'
step kubectl right_kubectl 300 workstation 'kubectl talks to this cluster' 'switch to the right kubectl context and start again'
step nodes forget_lost_nodes 300 "$gone" 'The Node objects of the other machines are deleted' 'each Node object is recreated when its machine rejoins'
step release release_instance 900 "$gone" 'Deckhouse releases the other machines' 'remove the label node.deckhouse.io/allow-bootstrap: the machine joins as a new master'
step queue queue_empty 900 workstation 'The Deckhouse queue is empty' 'nothing was changed by this step'
step works deckhouse_master_works 300 "$survivor" 'The master works: etcd, API server, controllers, node' 'investigate this master before you touch another one: journalctl -u kubelet, crictl ps -a'
step fencing resume_fencing 120 "$survivor" 'Node fencing is active again' 'nothing to roll back'
step end end_restore 30 "$survivor" 'The restore is complete' 'nothing to roll back'
}
again=yes
while [ -n "$again" ]; do
  again=''
  all_steps
done

if [ "$mode" = check ]; then exit 0; fi
note "END $plan"
if [ -z "$changed" ]; then tell 'Nothing in the cluster had to be changed.'; fi
say "$(in_language 'The cluster now has one master. Bring the others back one at a time with replace-master. Never power on two of them with their old disks: they would form the old cluster again (split brain).')"
if [ -s "$work/at-the-end" ]; then cat "$work/at-the-end"; fi
