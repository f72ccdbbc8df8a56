#!/usr/bin/env bash
# Checks the cluster lab and changes nothing.
#
#   --json           print the result as JSON, for monitoring
#   --report [FILE]  also write an archive of the findings and the logs of all hosts, without secrets
#   --lang ru        print messages in Russian (the default if LANG is Russian)
#
# A line that begins with ! reports a problem or a note, and ends with what to do about it.
# Hosts are reached with ssh, or with the command in KVORUM_SSH, which is called with an address and a command to run.
# Exit codes: 0 no problems, 4 problems found, 5 something could not be checked.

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
  exit 5
fi
set -euo pipefail
shopt -s inherit_errexit
# Programs speak English, whatever the operator does.
# shellcheck disable=SC2034
language=${LC_ALL:-${LC_MESSAGES:-${LANG-}}}
export LC_ALL=C
umask 077
if [ "${1-}" = --lang ]; then language=${2-}; fi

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
shared='addresses KVORUM_NAMES'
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
    'repair-host has failed there, so replace the host. %s') printf '%s\n' 'repair-host на этом хосте завершился ошибкой, поэтому замените хост. %s' ;;
    'It was started %s s ago, so another restart will not help: %s') printf '%s\n' 'Он запущен %s с назад, поэтому ещё один перезапуск не поможет: %s' ;;
    'Restart it: %s') printf '%s\n' 'Перезапустите его: %s' ;;
    '%s has been starting for %s s. It has two minutes in all. Then check again: %s') printf '%s\n' '%s запускается уже %s с. Всего на это отводится две минуты. Затем проверьте снова: %s' ;;
    'These rules or settings drop packets. Allow the traffic in your firewall, or revert what is not intended: %s') printf '%s\n' 'Эти правила или настройки отбрасывают пакеты. Разрешите трафик в межсетевом экране или отмените лишнее: %s' ;;
    '%s. If they are all intended: %s') printf '%s\n' '%s. Если все они нужны: %s' ;;
    'No rule on these hosts drops packets, so check the default policy of their firewalls, and the network between them: %s') printf '%s\n' 'На этих хостах нет правил, отбрасывающих пакеты. Проверьте политику их межсетевых экранов по умолчанию и сеть между ними: %s' ;;
    'its address is unknown. Check that kubectl points to this cluster and works: %s') printf '%s\n' 'адрес неизвестен. kubectl настроен на этот кластер и отвечает? Проверьте: %s' ;;
    'no output from ssh') printf '%s\n' 'ssh ничего не сообщил' ;;
    '%s could not be checked: %s. The machine may be fine. Check your SSH key, your network and KVORUM_SSH. Try %s') printf '%s\n' 'зайти на %s не удалось: %s. Сама машина, возможно, работает. Дело в ключе, в вашей сети или в KVORUM_SSH? Проверьте: %s' ;;
    'the response from %s was cut off%s. Run again: %s') printf '%s\n' 'ответ от %s оборвался%s. Запустите ещё раз: %s' ;;
    'its files were not compared, because the host has no record of what was delivered. %s') printf '%s\n' 'файлы не сверялись: на хосте нет списка доставленного. %s' ;;
    'Only hosts that join with a current machine config of Kubeadm have one') printf '%s\n' 'Он есть только на хостах, которые присоединились с актуальной конфигурацией машины от Kubeadm' ;;
    'its files were not compared, because a change is in progress or was interrupted. If no runbook and no apply.sh is running: %s') printf '%s\n' 'файлы не сверялись: изменение ещё идёт или было прервано. Если ни один скрипт, включая apply.sh, не запущен: %s' ;;
    '%s was delivered, but is missing. Restore it: %s') printf '%s\n' 'файл %s был доставлен, но его нет. Восстановите его: %s' ;;
    '%s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s') printf '%s\n' 'файл %s отличается от доставленного. Если так задумано, примите его: %s. Иначе восстановите: %s' ;;
    '%s changes a service, but was not delivered. If that is deliberate, accept it with %s. Otherwise move it away: %s') printf '%s\n' 'файл %s меняет службу, но не был доставлен. Если так задумано, примите его: %s. Иначе уберите: %s' ;;
    '%s or its key is missing or damaged, or does not belong to this host and cluster. Recreate it: %s') printf '%s\n' 'файл %s или его ключ отсутствует, повреждён либо не относится к этому хосту и кластеру. Создайте его заново: %s' ;;
    'the kernel parameter %s is no longer set. If that comes back after a reboot, a file in /etc/sysctl.d overrides it. Set it: %s') printf '%s\n' 'параметр ядра %s больше не действует. Если это повторится после перезагрузки, его переопределяет файл в /etc/sysctl.d. Установите его: %s' ;;
    'the manifest of %s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s') printf '%s\n' 'манифест %s отличается от доставленного. Если так и задумано, подтвердите это командой %s. Иначе восстановите его: %s' ;;
    'the manifest of %s was edited, and the component does not answer. Restore it: %s') printf '%s\n' 'манифест %s изменён, и компонент не отвечает. Восстановите манифест: %s' ;;
    '%s is disabled, and would not start after a reboot. Enable it: %s') printf '%s\n' 'служба %s отключена и не запустится после перезагрузки. Включите её: %s' ;;
    '%s runs, but does not answer. %s') printf '%s\n' 'служба %s запущена, но не отвечает. %s' ;;
    '%s should run, but does not%s. %s') printf '%s\n' 'служба %s должна работать, но остановлена%s. %s' ;;
    '%s fails each time that systemd starts it%s. Another restart will not help. Restore its files: %s') printf '%s\n' 'служба %s падает при каждом запуске%s. Ещё один перезапуск не поможет. Восстановите её файлы: %s' ;;
    'its clock is %s s ahead of the others. Correct it and check that time synchronization is running: %s') printf '%s\n' 'часы спешат на %s с относительно остальных. Переведите их и проверьте, что работает синхронизация времени: %s' ;;
    'its clock is %s s behind the others. Correct it and check that time synchronization is running: %s') printf '%s\n' 'часы отстают на %s с от остальных. Переведите их и проверьте, что работает синхронизация времени: %s' ;;
    '%s expired on %s. %s') printf '%s\n' 'сертификат %s истёк %s. %s' ;;
    'cannot read certificate expiry dates on %s. Is openssl installed? Check with %s') printf '%s\n' 'на %s не удалось узнать срок действия сертификатов. Там есть openssl? Посмотрите: %s' ;;
    'a certificate expires in %s days. %s') printf '%s\n' 'до конца срока сертификата осталось дней: %s. %s' ;;
    'the kubelet also runs the manifest %s. If it is a stray copy, move it away: %s') printf '%s\n' 'kubelet запускает также манифест %s. Если это лишняя копия, уберите её: %s' ;;
    'the disk of %s is full. %s MB is used by %s, which is not etcd data. Copy it elsewhere if you need it, then remove it, and etcd will recover: %s') printf '%s\n' 'диск с %s заполнен. %s МБ занимают не данные etcd, а %s. Если это нужно, сначала скопируйте в другое место, затем удалите, и etcd поднимется сам: %s' ;;
    'the disk of %s is full and has only etcd files. Do not remove them. More than half of the database is unused space: %s') printf '%s\n' 'диск с %s заполнен, и на нём только файлы etcd. Не удаляйте их. Больше половины базы пустует, её можно сжать: %s' ;;
    'Compact and defragment etcd') printf '%s\n' 'Выполните compaction и дефрагментацию etcd' ;;
    'the disk of %s is full and has only etcd files. Do not remove them: only a larger disk helps. It needs the etcd quota (--quota-backend-bytes, default 2 GB) plus 1 GB. etcd then recovers automatically. Check with %s') printf '%s\n' 'диск с %s заполнен, и на нём только файлы etcd. Не удаляйте их: поможет только диск побольше. Нужен объём квоты etcd (--quota-backend-bytes, по умолчанию 2 ГБ) и ещё 1 ГБ. После этого etcd поднимется сам. Сейчас: %s' ;;
    'the disk of %s is full. Old journals are safe to delete. Then remove other unneeded files, and the host will recover: %s') printf '%s\n' 'диск с %s заполнен. Старые журналы можно удалить сразу, затем уберите лишнее, и всё остальное поднимется само: %s' ;;
    'the filesystem of %s has no free inodes. Find the directory with the most files, and remove those that are not needed: %s') printf '%s\n' 'в файловой системе каталога %s закончились inode. Найдите каталог с наибольшим числом файлов и удалите ненужные: %s' ;;
    '%s is read-only. If the kernel log shows disk errors, replace the disk. Otherwise make it writable: %s') printf '%s\n' '%s доступен только для чтения. Если в журнале ядра есть ошибки диска, замените диск. Иначе разрешите запись: %s' ;;
    'only %s MB are left for %s. Check with %s') printf '%s\n' 'осталось всего %s МБ для %s. Что занимает диск, покажет %s' ;;
    'cannot read the free disk space on %s. Check with %s') printf '%s\n' 'не удалось узнать, сколько места осталось на %s. Посмотрите: %s' ;;
    'etcd is not running: %s. Fix its manifest or unit file: %s') printf '%s\n' 'etcd не запущен: %s. Исправьте его манифест или unit-файл: %s' ;;
    'cannot list the processes on %s. Check with %s') printf '%s\n' 'не удалось узнать, какие процессы работают на %s. Посмотрите: %s' ;;
    'its kubelet certificate expired on %s. %s') printf '%s\n' 'сертификат kubelet истёк %s. %s' ;;
    '%s is not running%s. If its config is broken, restore the planned one: %s') printf '%s\n' '%s не запущен%s. Испорчен файл настроек? Верните исходный: %s' ;;
    '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s') printf '%s\n' '%s завершился, потому что не смог записать в etcd. Он запустится сам в течение пяти минут: %s' ;;
    '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s') printf '%s\n' '%s не запущен%s. Манифест испорчен или удалён? Верните исходный: %s' ;;
    '%s ended %s s ago without an error. The kubelet restarts it within five minutes. Then check again: %s') printf '%s\n' '%s завершился без ошибки %s с назад. kubelet перезапустит его в течение пяти минут. Затем проверьте снова: %s' ;;
    'the kubelet is not running%s') printf '%s\n' 'kubelet не работает%s' ;;
    '%s is not running%s') printf '%s\n' '%s не работает%s' ;;
    '%s. It fails at every start, so a restart will not help. Restore its files: %s') printf '%s\n' '%s. Он падает при каждом запуске, поэтому перезапуск не поможет. Восстановите его файлы: %s' ;;
    '%s. Start it: %s') printf '%s\n' '%s. Запустите его: %s' ;;
    'the API server rejects its audit policy%s. %s') printf '%s\n' 'API-сервер не принимает политику аудита%s. %s' ;;
    'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s') printf '%s\n' 'API-сервер не запущен%s. Манифест испорчен или удалён? Верните исходный: %s' ;;
    'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s') printf '%s\n' 'API-сервер не готов%s. Возможно, он ждёт etcd. Проверьте снова, когда etcd будет в порядке: %s' ;;
    'the API server is not ready%s. %s') printf '%s\n' 'API-сервер не готов%s. %s' ;;
    '%s cannot connect to %s on port %s (%s), although a program listens there. %s') printf '%s\n' '%s не может подключиться к %s на порт %s (%s), хотя программа там слушает. %s' ;;
    'Renew them: %s') printf '%s\n' 'Обновите их: %s' ;;
    'A master approves its request within two minutes. If none does, this shows why: %s') printf '%s\n' 'Master-узел одобряет его запрос в течение двух минут. Если этого не произошло, причину покажет команда: %s' ;;
    'This prevents it, and restarts its etcd: %s') printf '%s\n' 'Эта команда устраняет риск и перезапускает etcd на узле: %s' ;;
    'etcd takes %s s to respond or write. Is the disk slow or the host overloaded? Check with %s') printf '%s\n' 'etcd отвечает или пишет за %s с. Медленный диск или хост перегружен? Посмотрите: %s' ;;
    'etcd is slow on %s: it takes up to %s s to respond or write. Do their disks share storage? Is a host overloaded? Check with %s') printf '%s\n' 'etcd работает медленно на %s: ответ или запись занимает до %s с. Их диски на одном хранилище? Какой-то хост перегружен? Проверьте: %s' ;;
    'this master is no longer an etcd member. With its old disk it could form the old cluster again, so keep it powered off until the runbook asks for the host. %s') printf '%s\n' 'этот master-узел больше не участник etcd. Со старым диском он может снова собрать прежний кластер, поэтому не включайте его, пока ранбук не запросит хост. %s' ;;
    '%s does not answer: %s. If it is off, power it on and it will recover within five minutes. %s') printf '%s\n' '%s не отвечает: %s. Если он выключен, включите его, и он восстановится в течение пяти минут. %s' ;;
    'Lost permanently?') printf '%s\n' 'Потерян безвозвратно?' ;;
    'etcd is running but does not answer%s. %s') printf '%s\n' 'etcd запущен, но не отвечает%s. %s' ;;
    'this host is a new machine, without the files and the data of a master.') printf '%s\n' 'это новая машина, на ней нет файлов и данных master-узла.' ;;
    'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine.') printf '%s\n' 'etcd не работает, потому что %s доступен только для чтения. Так ядро реагирует на отказ диска. Перезагрузите хост один раз. Если это не поможет, замените диск или машину.' ;;
    'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, replace this master.') printf '%s\n' 'etcd не работает: %s. Если тот ранбук не завершился, запустите ту же команду снова. Если это был recover-quorum и он завершился, замените этот master-узел.' ;;
    'etcd is not running%s. Is its data or disk damaged?') printf '%s\n' 'etcd не запущен%s. Повреждены данные или диск?' ;;
    'Are this master and %s lost permanently?') printf '%s\n' 'Этот master-узел и %s потеряны безвозвратно?' ;;
    'Check again when the others are healthy: %s') printf '%s\n' 'Проверьте ещё раз, когда заработают остальные: %s' ;;
    'The data is safe on %s (revision %s).') printf '%s\n' 'Данные сохранены на %s (ревизия %s).' ;;
    'Follow the documentation of your release') printf '%s\n' 'Действуйте по документации вашей версии' ;;
    'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover within five minutes. If they are lost permanently, set up new ones, then %s') printf '%s\n' 'ни один master-узел не отвечает: %s. Проверьте свою сеть. Если они выключены, включите их, и кластер восстановится в течение пяти минут. Если они потеряны окончательно, подготовьте новые, затем %s' ;;
    'no master that answers has etcd data. If you can, power on another one. If all are lost permanently: %s') printf '%s\n' 'ни на одном из отвечающих master-узлов нет данных etcd. Если возможно, включите другой узел. Если все потеряны окончательно: %s' ;;
    'Its database may still be readable, but may lack the last writes. Save it: %s. Then %s') printf '%s\n' 'Его база, возможно, ещё читается, но без последних записей. Сохраните её: %s. Затем запустите %s' ;;
    '%s does not answer (%s)') printf '%s\n' '%s не отвечает (%s)' ;;
    'etcd is not running on %s%s') printf '%s\n' 'etcd не запущен на %s%s' ;;
    'All lost permanently?') printf '%s\n' 'Все потеряны безвозвратно?' ;;
    'All lost permanently, and can you accept losing the last writes?') printf '%s\n' 'Все потеряны безвозвратно, и последние записи можно потерять?' ;;
    'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s') printf '%s\n' 'Все потеряны безвозвратно? Диск %s ещё читается. Сохраните данные: %s. Затем установите новые master-узлы и запустите %s' ;;
    'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover within five minutes. %s') printf '%s\n' 'у etcd нет кворума: %s. Если можете, включите или почините один из этих узлов, и кластер восстановится в течение пяти минут. %s' ;;
    'API server') printf '%s\n' 'API-сервер' ;;
    '%s did not report the state of the masters. Run again: %s') printf '%s\n' '%s не сообщил, всё ли в порядке с master-узлами. Запустите ещё раз: %s' ;;
    '%s cannot reach the %s on %s, which is running. %s') printf '%s\n' '%s не может связаться с компонентом %s на %s, хотя тот работает. %s' ;;
    '%s: %s members, revision %s, %s keys, kube-system UID %s') printf '%s\n' '%s: участников: %s, ревизия %s, ключей: %s, UID kube-system %s' ;;
    'split brain: there are separate etcd clusters (%s). The figures do not show which has the data that you need, so remove nothing. Save the data of each, and decide which side to keep: %s') printf '%s\n' 'split brain: работают отдельные кластеры etcd (%s). По этим данным не видно, в каком из них нужные вам данные, поэтому ничего не удаляйте. Сохраните данные каждого и решите, какой оставить: %s' ;;
    'split brain: there are separate etcd clusters (%s). Keep %s: %s. Power off %s without erasing anything, then %s') printf '%s\n' 'split brain: работают отдельные кластеры etcd (%s). Оставьте %s: %s. Выключите %s, ничего не стирая, затем %s' ;;
    'the other side has started from an empty directory, and has none of your objects') printf '%s\n' 'другая сторона запустилась с пустым каталогом, и ваших объектов в ней нет' ;;
    'recover-quorum has kept this side') printf '%s\n' 'эту сторону сохранил recover-quorum' ;;
    'it has most of the masters and the higher revision. Writes that only the other side has accepted will be lost') printf '%s\n' 'на этой стороне большинство master-узлов и более высокая ревизия. Записи, принятые только другой стороной, будут потеряны' ;;
    'etcd on %s has started a new, empty cluster. Your data can only be on %s: do not replace or erase these. Power off %s, make sure that the others are on, then %s') printf '%s\n' 'etcd на %s создал новый пустой кластер. Ваши данные могут быть только на %s: не заменяйте и не очищайте эти узлы. Выключите %s, убедитесь, что остальные включены, затем %s' ;;
    'etcd on %s has started a new, empty cluster, and has none of your objects. Restore a backup: %s') printf '%s\n' 'etcd на %s создал новый пустой кластер, ваших объектов в нём нет. Восстановите резервную копию: %s' ;;
    'its etcd data could not be compared with that of the other members. Run again: %s') printf '%s\n' 'его данные etcd не удалось сравнить с данными других участников. Запустите снова: %s' ;;
    'the etcd members have different data at revision %s, and no majority agrees. Remove nothing. Save the data of each before you choose one: %s') printf '%s\n' 'у участников etcd разные данные на ревизии %s, и большинства нет. Ничего не удаляйте. Сохраните данные каждого, прежде чем выбирать: %s' ;;
    'its etcd data differs from that of the majority at revision %s (hash: %s, theirs: %s). %s') printf '%s\n' 'его данные etcd отличаются от данных большинства на ревизии %s (хеш: %s, у остальных: %s). %s' ;;
    'if its etcd data is lost, it will start a new, empty cluster. %s') printf '%s\n' 'при потере данных etcd он создаст новый пустой кластер. %s' ;;
    'etcd has no space left and rejects writes. %s') printf '%s\n' 'в базе etcd кончилось место, записи отклоняются. %s' ;;
    'etcd has found the data of this member corrupt, and rejects writes. Stop the member and clear the alarm: %s && %s. Then replace it. %s') printf '%s\n' 'etcd обнаружил повреждение данных этого участника и отклоняет запись. Остановите участника и снимите тревогу: %s && %s. Затем замените его. %s' ;;
    'etcd has an alarm that names none of the masters that answer: %s. If that member was replaced, clear it: %s') printf '%s\n' 'в etcd есть тревога, не относящаяся ни к одному из отвечающих master-узлов: %s. Если тот участник уже заменён, снимите её: %s' ;;
    'etcd uses %s MB of its %s MB quota. %s') printf '%s\n' 'база etcd занимает %s МБ из разрешённых %s МБ. %s' ;;
    'a voting member') printf '%s\n' 'голосующий участник' ;;
    'a learner, which does not vote and keeps other masters from joining') printf '%s\n' 'learner, который не голосует и не даёт присоединиться другим master-узлам' ;;
    'a learner that has never started, and keeps other masters from joining') printf '%s\n' 'learner, который ни разу не запускался и не даёт присоединиться другим master-узлам' ;;
    'a voting member that has never started, and counts against the quorum') printf '%s\n' 'голосующий участник, который ни разу не запускался и учитывается в кворуме' ;;
    'etcd member %s at %s is %s. %s has not finished: let it finish, or run it again') printf '%s\n' 'участник etcd %s по адресу %s: %s. %s не завершён: дождитесь завершения или запустите его снова' ;;
    'its etcd member is %s. If it is joining, wait two minutes. Otherwise: %s') printf '%s\n' 'его участник etcd: %s. Если узел присоединяется, подождите две минуты. Иначе: %s' ;;
    'etcd has a member on the node %s, which is not a master in your program. Add it to the program, or remove it: %s') printf '%s\n' 'в etcd есть участник на узле %s, который не является master-узлом в вашей программе. Добавьте его в программу или удалите: %s' ;;
    'etcd member %s at %s is not in your program. It is %s. %s') printf '%s\n' 'участника etcd %s по адресу %s нет в вашей программе. Это %s. %s' ;;
    'Remove it: %s') printf '%s\n' 'Удалите его: %s' ;;
    'the other etcd members look for it at %s, and would lose it at its next restart. Correct that: %s') printf '%s\n' 'остальные участники etcd ищут его по адресу %s и потеряют его при следующем перезапуске. Исправьте адрес: %s' ;;
    'the requests of clients could not be tried there. They need curl 7.63 or newer. Check with %s') printf '%s\n' 'там не удалось выполнить запросы клиентов. Для них нужен curl 7.63 или новее. Проверьте командой %s' ;;
    'its API server cannot be verified with admin.conf: %s. Restore its certificates: %s') printf '%s\n' 'его API-сервер не проходит проверку по admin.conf: %s. Восстановите его сертификаты: %s' ;;
    'the API server does not answer an administrator') printf '%s\n' 'API-сервер не отвечает администратору' ;;
    'administrator access with admin.conf fails: %s. Restore it: %s') printf '%s\n' 'доступ администратора через admin.conf не работает: %s. Восстановите его: %s' ;;
    'its API server works, but a request through the endpoint %s fails: %s. %s') printf '%s\n' 'его API-сервер работает, но запрос через адрес %s не проходит: %s. %s' ;;
    'a request through the virtual address fails: %s. %s') printf '%s\n' 'запрос через виртуальный адрес не проходит: %s. %s' ;;
    'a service account cannot authenticate') printf '%s\n' 'сервисный аккаунт не проходит аутентификацию' ;;
    'Pods cannot be created') printf '%s\n' 'поды не создаются' ;;
    'writes fail') printf '%s\n' 'запись не выполняется' ;;
    'Secrets cannot be read') printf '%s\n' 'секреты не читаются' ;;
    'the API rejects requests of %s: %s. %s') printf '%s\n' 'API отклоняет запросы %s: %s. %s' ;;
    'Restart keepalived on %s, so that another master takes the address: %s. If that does not help: %s') printf '%s\n' 'Перезапустите keepalived на %s, чтобы адрес перешёл к другому master-узлу: %s. Если это не поможет: %s' ;;
    'the API cannot list %s, which stops namespace deletion and garbage collection: %s. Repair the conversion webhook, and do not delete the CRD. If all versions have the same schema, it can do without: %s') printf '%s\n' 'API не может получить список %s, из-за чего останавливаются удаление пространств имён и сборка мусора: %s. Восстановите вебхук конвертации и не удаляйте CRD. Если у всех версий одна схема, можно обойтись без вебхука: %s' ;;
    'its API server cannot read stored objects: %s. Fix the other problems first, then check again: %s') printf '%s\n' 'его API-сервер не может прочитать сохранённые объекты: %s. Сначала устраните остальные проблемы, затем повторите проверку: %s' ;;
    'its API server cannot read stored objects: %s. If an encryption key was removed, put it back. Otherwise save the object from etcd and delete it there, then %s') printf '%s\n' 'его API-сервер не может прочитать сохранённые объекты: %s. Если был удалён ключ шифрования, верните его. Иначе сохраните объект из etcd и удалите его там, затем %s' ;;
    '%s: %s. etcd is slow, or the API server has just started. Check again in two minutes: %s') printf '%s\n' '%s: %s. etcd работает медленно, или API-сервер только что запущен. Проверьте снова через две минуты: %s' ;;
    '%s: %s. Is a client flooding the API, or does a FlowSchema send requests to a priority level without capacity? Check with %s') printf '%s\n' '%s: %s. Не перегружает ли API какой-то клиент? Не направляет ли FlowSchema запросы на уровень приоритета без ёмкости? Проверьте: %s' ;;
    '%s: %s. The controller manager creates it within a minute, if it works. Then check again: %s') printf '%s\n' '%s: %s. Работающий controller manager создаст его за минуту. Затем проверьте снова: %s' ;;
    '%s: %s. Restore the files of its API server: %s') printf '%s\n' '%s: %s. Восстановите файлы его API-сервера: %s' ;;
    'Was a built-in role or binding changed? An API server restores them when it starts, except those with the annotation autoupdate=false: %s') printf '%s\n' 'Не изменена ли встроенная роль или привязка? API-сервер восстанавливает их при запуске, кроме имеющих аннотацию autoupdate=false: %s' ;;
    'the API server on %s cannot connect to its kubelet, so kubectl logs and exec fail: %s. %s') printf '%s\n' 'API-сервер на %s не может подключиться к его kubelet, поэтому kubectl logs и exec не работают: %s. %s' ;;
    'kubelets do not authorize the API server, so kubectl logs and exec fail: %s. Give its client certificate the role: %s') printf '%s\n' 'kubelet не авторизует API-сервер, поэтому kubectl logs и exec не работают: %s. Выдайте роль его клиентскому сертификату: %s' ;;
    'its kubelet has no serving certificate, so kubectl logs and exec fail. %s') printf '%s\n' 'у его kubelet нет серверного сертификата, поэтому kubectl logs и exec не работают. %s' ;;
    'the API server on %s and its kubelet do not accept each other, so kubectl logs and exec fail: %s. Restore its files: %s') printf '%s\n' 'API-сервер на %s и его kubelet не принимают друг друга, поэтому kubectl logs и exec не работают: %s. Восстановите файлы узла: %s' ;;
    'To go on without it, save and delete it (%s puts it back): %s') printf '%s\n' 'Чтобы работать без этого объекта, сохраните и удалите его (вернуть: %s): %s' ;;
    'the API %s is unavailable, which stops namespace deletion and garbage collection. Repair the Service that %s shows. %s') printf '%s\n' 'API %s недоступен, из-за чего останавливаются удаление пространств имён и сборка мусора. Восстановите сервис, который показывает команда %s. %s' ;;
    'API discovery fails') printf '%s\n' 'обнаружение API не работает' ;;
    '%s: %s. A webhook may hang. Find it in the log of the API server, then save and delete its configuration: %s') printf '%s\n' '%s: %s. Возможно, завис вебхук. Найдите его в журнале API-сервера, затем сохраните и удалите его конфигурацию: %s' ;;
    'a policy rejects the test object of this script, so writing it was not checked: %s. If that is not intended, see %s') printf '%s\n' 'политика отклоняет тестовый объект этого скрипта, поэтому его запись не проверена: %s. Если так не задумано, см. %s' ;;
    '%s, because of the %s %s: %s. %s') printf '%s\n' '%s из-за %s %s: %s. %s' ;;
    '%s: %s. They need privileges: %s') printf '%s\n' '%s: %s. Им нужны привилегии: %s' ;;
    '%s: %s. Check the limits and labels of the namespace: %s') printf '%s\n' '%s: %s. Проверьте ограничения и метки пространства имён: %s' ;;
    'the API cannot read the object %s, so lists of its kind fail: %s. Its stored value begins with %s. If that names an encryption key that you still have, add the key to the encryption configuration. Otherwise save the value and delete it: %s') printf '%s\n' 'API не может прочитать объект %s, поэтому списки объектов этого типа не работают: %s. Сохранённое значение начинается с %s. Если это имя ключа шифрования, который у вас остался, добавьте ключ в настройки шифрования. Иначе сохраните значение и удалите его: %s' ;;
    'the API cannot read some stored %s: %s. Find the one for which kubectl get fails, among the last written keys. Save it with get -w json, then delete it with del: %s') printf '%s\n' 'API не может прочитать часть сохранённых объектов %s: %s. Среди последних записанных ключей найдите тот, для которого не работает kubectl get. Сохраните его командой get -w json, затем удалите командой del: %s' ;;
    'no master has tried the requests of clients. Run again: %s') printf '%s\n' 'ни один master-узел не выполнил клиентские запросы. Запустите снова: %s' ;;
    'the objects of the cluster could not be checked: %s. Run again: %s') printf '%s\n' 'не удалось проверить объекты кластера: %s. Запустите снова: %s' ;;
    'objects cannot be created') printf '%s\n' 'объекты не создаются' ;;
    '%s may no longer %s. %s') printf '%s\n' 'у %s больше нет права %s. %s' ;;
    '%s may no longer %s, so it misses changes, and fails at its next start. Restore its rights: %s') printf '%s\n' 'у %s больше нет права %s, поэтому он пропускает изменения и не сможет запуститься снова. Восстановите его права: %s' ;;
    'the Pods of %s could not be replaced: %s. Restore it: %s') printf '%s\n' 'поды %s невозможно было бы пересоздать: %s. Восстановите его: %s' ;;
    'the Pods of DNS or the network could not be replaced') printf '%s\n' 'поды DNS или сети невозможно было бы пересоздать' ;;
    '%s by %s %s min ago') printf '%s\n' '%s (%s, %s мин назад)' ;;
    'the latest changes that affect the whole cluster are %s. If no other advice helps, check them: %s') printf '%s\n' 'последние изменения, затрагивающие весь кластер: %s. Если другие советы не помогают, проверьте их: %s' ;;
    'the %s %s rejects the requests that it covers, because its Service %s has no ready Pod. %s') printf '%s\n' '%s %s отклоняет все подпадающие под него запросы, потому что у его Service %s нет готовых подов. %s' ;;
    'no %s is active: its lease was last renewed %s s ago, by %s. Delete the lease, so that a master takes it within a minute: %s. If none does: %s') printf '%s\n' 'нет активного %s: его lease последний раз продлён %s с назад, владелец: %s. Удалите lease, чтобы один из master-узлов взял его в течение минуты: %s. Если никто не возьмёт: %s' ;;
    '%s on %s holds the lease, but has not handled the %s. Restart it: %s. If that does not help within two minutes: %s') printf '%s\n' '%s на %s владеет lease, но не обработал %s. Перезапустите его: %s. Если за две минуты это не поможет: %s' ;;
    'no worker accepts new Pods, because these nodes are cordoned: %s. %s') printf '%s\n' 'ни один worker-узел не принимает новые поды, потому что для этих узлов выполнен cordon: %s. %s' ;;
    'these nodes are cordoned: %s. If their maintenance is over: %s') printf '%s\n' 'для этих узлов выполнен cordon: %s. Если их обслуживание закончено: %s' ;;
    'the DaemonSet %s has ready Pods on %s of %s nodes. See why: %s. If it was changed: %s') printf '%s\n' 'у DaemonSet %s готовы поды на %s из %s узлов. Узнайте причину: %s. Если он был изменён: %s' ;;
    'the DaemonSet kube-proxy is missing, so changes of Services have no effect. Create it again: %s') printf '%s\n' 'DaemonSet kube-proxy отсутствует, поэтому изменения сервисов не применяются. Создайте его заново: %s' ;;
    'the nodes use flannel, but its DaemonSet is missing. Create it again: %s') printf '%s\n' 'узлы используют flannel, но его DaemonSet отсутствует. Создайте его заново: %s' ;;
    'the Pod network was not checked, because no DaemonSet of a known one exists. If it was deleted: %s') printf '%s\n' 'сеть подов не проверена: нет DaemonSet ни одной из известных сетей. Если он был удалён: %s' ;;
    'DNS was not checked, because the cluster has no CoreDNS. See %s') printf '%s\n' 'DNS не проверен, потому что в кластере нет CoreDNS. См. %s' ;;
    'no DNS Pod is ready, so Pods cannot resolve names. See why: %s. If CoreDNS was changed or deleted: %s') printf '%s\n' 'нет ни одного готового пода DNS, поэтому поды не могут разрешать имена. Узнайте причину: %s. Если CoreDNS был изменён или удалён: %s' ;;
    'the DNS Pod %s on %s is not ready. If it is more than two minutes old, see why: %s. If CoreDNS was changed: %s') printf '%s\n' 'под DNS %s на %s не готов. Если он создан больше двух минут назад, выясните причину: %s. Если CoreDNS был изменён: %s' ;;
    'all DNS Pods are on %s. If it fails, names do not resolve for six minutes. Spread them: %s') printf '%s\n' 'все поды DNS находятся на %s. При его отказе имена не будут разрешаться шесть минут. Распределите их: %s' ;;
    'CoreDNS answers %s for the name kubernetes.default. Check its Corefile and its rights, or restore it: %s') printf '%s\n' 'CoreDNS отвечает %s на имя kubernetes.default. Проверьте его Corefile и права или восстановите его: %s' ;;
    'no DNS Pod answers, not even on its own node. %s') printf '%s\n' 'ни один под DNS не отвечает, даже на своём узле. %s' ;;
    'Check for a NetworkPolicy in kube-system, or restore CoreDNS: %s') printf '%s\n' 'Проверьте, нет ли NetworkPolicy в kube-system, или восстановите CoreDNS: %s' ;;
    'it cannot reach the DNS Pod on %s, so the Pod network between them is broken. %s') printf '%s\n' 'узел не может связаться с подом DNS на %s, то есть сеть подов между ними не работает. %s' ;;
    'the DNS Pods answer, but the Service kube-dns is missing or selects none of them. Restore it: %s') printf '%s\n' 'поды DNS отвечают, но Service kube-dns отсутствует или не выбирает ни один из них. Восстановите его: %s' ;;
    'the DNS Pods answer, but the DNS Service at %s answers no node. If %s shows another address or port: %s. Otherwise restore kube-proxy: %s') printf '%s\n' 'поды DNS отвечают, а сервис DNS по адресу %s не отвечает ни одному узлу. Если %s показывает другой адрес или порт: %s. Иначе восстановите kube-proxy: %s' ;;
    'it can reach the DNS Pods, but not the DNS Service at %s. %s') printf '%s\n' 'поды DNS доступны с этого узла, а сервис DNS по адресу %s недоступен. %s' ;;
    'it cannot start Pods, because the program %s is missing or damaged. Install it again: %s') printf '%s\n' 'узел не может запускать поды, потому что программа %s отсутствует или повреждена. Установите её заново: %s' ;;
    'new Pods get their network from %s, and not from flannel. Move it away: %s') printf '%s\n' 'новые поды получают сеть из %s, а не от flannel. Переместите этот файл: %s' ;;
    'it cannot start Pods, because %s is missing or damaged. flannel writes it when its Pod starts: %s') printf '%s\n' 'узел не может запускать поды, потому что %s отсутствует или повреждён. flannel записывает этот файл при запуске своего пода: %s' ;;
    'it cannot start Pods, because the bridge cni0 has %s, which is not in its subnet. %s') printf '%s\n' 'узел не может запускать поды, потому что адрес моста cni0 (%s) не входит в его подсеть. %s' ;;
    'it cannot start Pods, because all %s addresses of its subnet are reserved. Release those of Pods that are gone: %s') printf '%s\n' 'узел не может запускать поды, потому что все адреса его подсети заняты (%s). Освободите адреса удалённых подов: %s' ;;
    'it cannot start the Pod %s: %s. If other Pods do not start there either, restart its network Pods: %s. If that does not help: %s') printf '%s\n' 'узел не может запустить под %s: %s. Если другие поды там тоже не запускаются, перезапустите его сетевые поды: %s. Если это не поможет: %s' ;;
    '%s cannot read from the API, so it misses changes: %s. %s') printf '%s\n' '%s не может читать данные из API и пропускает изменения: %s. %s' ;;
    'Restore it: %s') printf '%s\n' 'Восстановите его: %s' ;;
    'its Pods cannot reach the API at %s, which leads to %s. %s') printf '%s\n' 'его поды не могут обратиться к API по адресу %s, который ведёт на %s. %s' ;;
    'small packets reach Pods, but large ones are lost. %s') printf '%s\n' 'небольшие пакеты доходят до подов, а большие теряются. %s' ;;
    'the host can use the DNS Service, but its Pods cannot. %s') printf '%s\n' 'хост может пользоваться сервисом DNS, а его поды не могут. %s' ;;
    'the host can use the DNS Service, but its Pods cannot. If no network policy forbids it: %s') printf '%s\n' 'хост может пользоваться сервисом DNS, а его поды не могут. Если это не запрещено сетевой политикой: %s' ;;
    'Restart the network Pods: %s. If that does not help within a minute, restore their settings: %s') printf '%s\n' 'Перезапустите сетевые поды: %s. Если это не поможет в течение минуты, восстановите их настройки: %s' ;;
    'The MTU must be the same on all nodes, and leave 50 bytes for a tunnel. Compare: %s') printf '%s\n' 'MTU должен совпадать на всех узлах и оставлять 50 байт для туннеля. Сравните: %s' ;;
    'the masters differ in %s, which is expected until %s has finished') printf '%s\n' 'на master-узлах различается %s: это ожидаемо, пока не завершится %s' ;;
    'the masters differ in %s, and no majority agrees. Compare them with your program and your secrets folder before you change any: %s') printf '%s\n' 'на master-узлах различается %s, и большинства нет. Прежде чем что-то менять, сравните их с программой и каталогом секретов: %s' ;;
    '%s differs from the other masters. If that is not intended, restore the planned manifest: %s') printf '%s\n' '%s отличается от остальных master-узлов. Если так не задумано, восстановите манифест из плана: %s' ;;
    '%s differs from the other masters, which must all have the same file. Restore it: %s') printf '%s\n' '%s отличается от остальных master-узлов, а должен совпадать на всех. Восстановите его: %s' ;;
    'last backup: %s hours ago, %s on %s') printf '%s\n' 'последняя резервная копия: %s ч назад, %s на %s' ;;
    'last backup: %s days ago, %s on %s') printf '%s\n' 'последняя резервная копия: %s дн. назад, %s на %s' ;;
    'the last backup on this machine lacks keys: %s. Make a new one: %s') printf '%s\n' 'в последней резервной копии на этой машине не хватает ключей: %s. Сделайте новую: %s' ;;
    'there is no backup, neither on this machine nor on a master. Make one: %s') printf '%s\n' 'резервных копий нет ни на этом компьютере, ни на master-узлах. Сделайте копию: %s' ;;
    'the last backup is %s days old. Make one: %s') printf '%s\n' 'последней резервной копии уже %s дн. Сделайте новую: %s' ;;
    '%s was started and has not finished. If it is running in another terminal, let it finish. Otherwise resume with the same command: %s') printf '%s\n' '%s запущен, но не завершён. Если он выполняется в другом терминале, дождитесь завершения. Иначе продолжите той же командой: %s' ;;
    'No problems found. Still to do:') printf '%s\n' 'Неисправностей не найдено. Осталось сделать:' ;;
    'No problems found.') printf '%s\n' 'Неисправностей не найдено.' ;;
    'Fix the first problem, then check again: %s') printf '%s\n' 'Устраните первую проблему и проверьте ещё раз: %s' ;;
    'The report is in %s. Known forms of secrets are removed. Read it before you share it.') printf '%s\n' 'Отчёт сохранён в %s. Секреты известных форматов удалены. Прочитайте его, прежде чем передавать.' ;;
    '%s is not an option, and is ignored. --help names the options') printf '%s\n' 'параметр %s неизвестен и пропущен. Список параметров выводит --help' ;;
    'no answer within a minute') printf '%s\n' 'нет ответа в течение минуты' ;;
    '%s is not Ready: its kubelet certificate expired on %s. %s') printf '%s\n' '%s не Ready: сертификат kubelet истёк %s. %s' ;;
    '%s is not Ready: its disk is full. Old journals are safe to delete. Then remove other unneeded files: %s') printf '%s\n' '%s не Ready: диск заполнен. Старые журналы можно удалить сразу, затем уберите лишнее: %s' ;;
    '%s is not Ready: haproxy is not running%s. If its config is broken, restore the planned one: %s') printf '%s\n' '%s не Ready: haproxy не запущен%s. Если повреждена конфигурация, восстановите исходную: %s' ;;
    '%s is not Ready: %s') printf '%s\n' '%s не в состоянии Ready: %s' ;;
    'not Ready. A kubelet cannot report status while etcd is slow or rejects writes. Check again when etcd is healthy: %s') printf '%s\n' 'не Ready. Пока etcd работает медленно или не принимает записи, kubelet не может сообщить о себе. Проверьте снова, когда etcd будет в порядке: %s' ;;
    'kubelets cannot report their status') printf '%s\n' 'kubelet не могут сообщать своё состояние' ;;
    '%s is not Ready: %s. The Pod network writes its configuration when its Pod starts: %s') printf '%s\n' '%s не в состоянии Ready: %s. Сеть подов записывает свою конфигурацию при запуске её пода: %s' ;;
    '%s is not Ready: %s%s. %s') printf '%s\n' '%s не в состоянии Ready: %s%s. %s' ;;
    '%s is not Ready: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s') printf '%s\n' '%s не в состоянии Ready: %s. Если он выключен, включите его, и он восстановится в течение пяти минут. Потерян окончательно? %s' ;;
    '%s is not Ready and could not be checked: %s. Try %s') printf '%s\n' '%s не Ready, и зайти на него не удалось: %s. Проверьте: %s' ;;
    '%s is not Ready and does not answer: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s') printf '%s\n' '%s не в состоянии Ready и не отвечает: %s. Если он выключен, включите его, и он восстановится в течение пяти минут. Потерян окончательно? %s' ;;
    'cannot list the nodes: kubectl fails on every master. See why: %s') printf '%s\n' 'не удалось получить список узлов: kubectl не работает ни на одном master-узле. Причину покажет %s' ;;
    '%s runs Kubernetes %s, but %s is the version in your program. %s') printf '%s\n' 'на %s Kubernetes %s, а в программе %s. %s' ;;
    'Was it upgraded by hand? Set the same version in your program') printf '%s\n' 'Обновляли вручную? Укажите в программе ту же версию' ;;
    '%s is a master in the cluster, but not in your program. %s') printf '%s\n' '%s — master-узел, хотя в программе его среди master-узлов нет. %s' ;;
    'Was it added by hand? Add it to the program') printf '%s\n' 'Добавили вручную? Внесите его в программу' ;;
    '%s is low on disk space and is evicting Pods. Check with %s') printf '%s\n' 'на %s мало места, kubelet вытесняет поды. Что занимает диск, покажет %s' ;;
    '%s is low on memory or process IDs, and is evicting Pods. Find what uses them: %s') printf '%s\n' 'на %s не хватает памяти или идентификаторов процессов, и он вытесняет поды. Найдите, кто их расходует: %s' ;;
    '%s accepts no Pods, because its network is marked as unavailable. The Pod network clears that when its Pod starts: %s') printf '%s\n' '%s не принимает поды, потому что его сеть помечена как недоступная. Сеть подов снимает эту пометку при запуске своего пода: %s' ;;
    '%s has joined, but its Node is gone. Register it again, with its labels and taints: %s') printf '%s\n' '%s присоединён к кластеру, но его объект Node удалён. Зарегистрируйте его снова, с метками и taints: %s' ;;
    '%s is not registered as a node. %s') printf '%s\n' '%s нет среди узлов кластера. %s' ;;
    'Is it powered on? It should join at boot. See why it does not: %s') printf '%s\n' 'Он включён? Хост присоединяется сам при загрузке. Почему не присоединился, покажет %s' ;;
    'its Node has lost the role of a master: it lacks %s. Ordinary Pods may be scheduled next to the keys of the CAs. Restore it: %s') printf '%s\n' 'объект Node потерял роль master-узла: нет %s. Обычные поды могут оказаться рядом с ключами CA. Восстановите роль: %s' ;;
    'its Node lacks labels or taints that the program has: %s. Restore them: %s') printf '%s\n' 'у объекта Node нет меток или taints из программы: %s. Восстановите их: %s' ;;
    'its Node has the taint %s, which is not in the program. If that is not deliberate: %s') printf '%s\n' 'у объекта Node есть taint %s, которого нет в программе. Если он не нужен: %s' ;;
    'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s') printf '%s\n' 'ConfigMap %s отсутствует, поэтому узлы нельзя ни добавить, ни обновить. Создайте его заново из копии на master-узле или из резервной копии: %s' ;;
    'kubelets cannot renew their certificates, because their requests are no longer approved. Allow it again: %s') printf '%s\n' 'kubelet не могут обновлять свои сертификаты, потому что их запросы больше не одобряются. Разрешите это снова: %s' ;;
    'it has the address %s, which belongs to the masters. Remove it: %s') printf '%s\n' 'на узле есть адрес %s, который принадлежит master-узлам. Удалите его: %s' ;;
    '%s hold the address %s at the same time. %s') printf '%s\n' 'узлы %s одновременно держат адрес %s. %s' ;;
    'Is VRRP blocked between them? If not, restarting keepalived removes an address that was left behind: %s') printf '%s\n' 'Не заблокирован ли VRRP между ними? Если нет, перезапуск keepalived уберёт оставшийся адрес: %s' ;;
    'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s') printf '%s\n' 'адреса %s нет ни на одном master-узле. keepalived поднимает его там, где работают haproxy и API-сервер. Они работают? Тогда %s' ;;
    '%s is off, so certificates are not renewed. Start it: %s') printf '%s\n' '%s выключен, поэтому сертификаты не обновляются. Запустите его: %s' ;;
    'the automatic certificate renewal is postponed: %s. It is retried every hour. To renew now, fix the cause and run %s') printf '%s\n' 'автоматическое обновление сертификатов отложено: %s. Попытка повторяется каждый час. Чтобы обновить их сейчас, устраните причину и запустите %s' ;;
    'the automatic certificate renewal has failed: %s. Read %s, then run %s') printf '%s\n' 'автоматическое обновление сертификатов завершилось ошибкой: %s. Посмотрите %s, затем запустите %s' ;;
    'the host was not checked, because it cannot be reached over SSH. The node is Ready. To check it, give this machine access, then %s') printf '%s\n' 'хост не проверен, потому что недоступен по SSH. Узел в состоянии Ready. Чтобы проверить его, дайте этой машине доступ, затем %s' ;;
    'the certificate in your kubeconfig has expired. Copy the admin kubeconfig (full access) from a master: %s') printf '%s\n' 'у сертификата в вашем kubeconfig истёк срок. Возьмите kubeconfig с master-узла, он даёт полные права: %s' ;;
    *) printf '%s\n' "$1" ;;
  esac
}

# --- findings and advice

folder=$(dirname "$0")
code=0 lock_holder='' unfinished='' usable='' safe=() serving=''
# found RANK CODE HOST TEXT VALUE...: a line of the verdict about a host, or about the cluster. It ends with what to do. The lowest rank is done
# first: it may be the reason of the others.
found() {
  local rank=$1 severity=$2 about=$3
  if [ "$code" != 5 ] && [ "$2" != 0 ]; then code=$2; fi
  shift 3
  printf '%s\t%s\t%s\t%s\n' "$rank" "$severity" "${about:--}" "$(tell "$@" | tr -d '\n' | tr '[:cntrl:]' ' ')" >> "$work/findings"
}
# has_problem_before RANK: whether a problem with a lower rank has been found, which may explain this one.
has_problem_before() {
  [ "$code" != 0 ] && awk -v rank="$1" '$1 < rank && $2 != 0 { is_found = 1 } END { exit !is_found }' "$work/findings"
}
# lines_of HOST WORD: the values of a word that the host has printed more than once.
lines_of() { if [ -e "$work/$1" ]; then sed -n "s#^$2 ##p" "$work/$1"; fi; }
# for_host HOST FUNCTION: calls a function that is about `host` for another host.
for_host() {
  local host=$1
  "$2"
}
own_kubectl=${KVORUM_KUBECTL:-kubectl}
# runbook NAME ARGUMENTS OTHERWISE: the command of a runbook if it lies here, or what to do without it.
runbook() {
  if [ -e "$folder/$1.sh" ]; then echo "./$1.sh${2:+ $2}"; else echo "$3"; fi
}
# at HOST COMMAND [QUOTE]: as somebody types it who reaches the hosts in the same way as this script. In double quotes, $(...) runs here.
at() {
  local quote=${3:-"'"} command=$2 escaped="'\\''"
  # sudo would run only the first of several commands.
  if [[ -n ${said[$1 root]-} && ($command = *'; '* || $command = *' | '*) && $command != *[\"\$]* ]]; then command="sh -c \"$command\""; fi
  if [ "$quote" = "'" ]; then command=${command//"$quote"/"$escaped"}; fi
  echo "${KVORUM_SSH:-ssh} $(address_of "$1" || echo "$1") $quote${said[$1 root]:+sudo }$command$quote"
}
# words PROGRAM: what it said last on the host.
words() {
  local last=${said[$host words-$1]-}
  echo "${last:+: $last}"
}
# last_of_ssh HOST: why nobody reaches it.
last_of_ssh() {
  grep -v '^ *$' "$work/ssh-$1" | tail -n 1 | sed -E -e 's/\r//' -e 's/^ssh: connect to host [^ ]+( port [0-9]+)?: //' -e 's/\.$//' || true
}
# is_refused SAID: whether the host may well work, and does not let us in.
is_refused() {
  case $1 in
    *denied* | *'erification failed'* | *resolve* | *sudo:* | *'not found'* | wrong-host:*) ;;
    *) return 1 ;;
  esac
}
# starts PROGRAM: whether a program that does not run was to start less than a minute ago. Waiting fixes neither a manifest that the kubelet
# cannot read nor a damaged log.
starts() {
  [ -n "${said[$host starting-$1]-}" ] && [[ ! ${said[$host words-$1]-} =~ manifests/|crc\ mismatch|failed\ to\ read\ WAL ]]
}
# repair COMMAND [OPTIONS]: the runbook that restores the files of the host, or else a command that shows the broken one.
repair() {
  if has_repair_failed; then
    tell 'repair-host has failed there, so replace the host. %s' "$(replace_host)"
  else
    runbook repair-host "--node $host${2:+ $2}" "$(at "$host" "$1")"
  fi
}
# Whether a repair of the host has failed in the last half hour. It is not advised a second time.
has_repair_failed() {
  [ -z "$lock_holder" ] && [ -e "$folder/repair-host.journal" ] && [ -n "$(find "$folder/repair-host.journal" -mmin -30)" ] && awk -v host="$host" '
    $2 == "repair-host" { is_this_host = index($0 " ", " --node " host " "); has_failed = 0 }
    $2 == "fails" { has_failed = is_this_host }
    END { exit !has_failed }' "$folder/repair-host.journal"
}
replace_host() {
  case " $masters " in *" $host "*) replace_master ;; *) lost_worker ;; esac
}
# restart_or PROGRAM COMMAND NEXT: the command that restarts a program, or the next step if it was started in the last 15 minutes.
restart_or() {
  local age=${said[$host age-$1]:-900}
  if [ "$age" -lt 900 ]; then
    tell 'It was started %s s ago, so another restart will not help: %s' "$age" "$3"
  else
    tell 'Restart it: %s' "$(at "$host" "$2")"
  fi
}
# is_young PROGRAM: whether a program has been running for less than two minutes, and so may not be ready yet.
is_young() { [ "${said[$host age-$1]:-120}" -lt 120 ] && [ -z "${said[$host crashes-$1]-}" ]; }
# wait_for PROGRAM
wait_for() {
  found 62 4 "$host" '%s has been starting for %s s. It has two minutes in all. Then check again: %s' "$1" "${said[$host starting-$1]-${said[$host age-$1]-}}" ./status.sh
}
# is_uniform: whether all hosts in `values` have the same value.
is_uniform() {
  local value first=''
  for value in "${values[@]}"; do
    if [ "$value" != "${first:=$value}" ]; then return 1; fi
  done
}
# majority_value: the value that more than half of the hosts in `values` have. Empty if there is none.
majority_value() {
  printf '%s\n' "${values[@]}" | awk '{ count[$0]++ } END { for (value in count) if (count[value] * 2 > NR) print value }'
}

# --- what blocks the network

# unblock HOST...: the commands that remove what drops packets on these hosts. It is asked only after a connection has failed.
unblock() {
  local one command commands=''
  for one in $(printf '%s\n' "$@" | awk '!seen[$0]++'); do
    if [ -n "${said[$one end]-}" ] && ! grep -q '^listed-blockers ' "$work/$one"; then ask_blockers "$one"; fi
    while read -r command; do commands+="; $(at "$one" "$command")"; done < <(lines_of "$one" blocker | sed -n 1,3p)
  done
  if [ -z "$commands" ]; then return 1; fi
  tell 'These rules or settings drop packets. Allow the traffic in your firewall, or revert what is not intended: %s' "${commands#; }"
}
# unblock_or ADVICE HOST...: a host may have such rules on purpose, so the other advice is always given.
unblock_or() {
  local rules
  if rules=$(unblock "${@:2}"); then tell '%s. If they are all intended: %s' "$rules" "$1"; else echo "$1"; fi
}
# unblock_or_inspect HOST OTHER
unblock_or_inspect() {
  unblock "$1" "$2" || tell 'No rule on these hosts drops packets, so check the default policy of their firewalls, and the network between them: %s' \
    "$(at "$1" "iptables -S | head; ip route get $(address_of "$2" || true); ip -br link")"
}
# Kubernetes and the Pod networks manage their own rules. A rule without a condition is the firewall's default, and must stay.
ask_blockers() {
  ask_host "$1" << 'HOST'
set +e
exec 2> /dev/null
{
  for program in iptables iptables-legacy; do
    "$program-save" -c | awk -v program="$program" '
      /^\*/ { table = substr($1, 2) }
      $1 ~ /^\[[1-9]/ && / -j (DROP|REJECT)/ && $4 != "-j" && !/INVALID/ && $3 !~ /^(KUBE-|FLANNEL|CNI-|cali-|CILIUM|ufw|f2b-)/ {
        $1 = ""; $2 = "-D"
        print program (table == "filter" ? "" : " -t " table) $0
      }'
  done | awk '{ rule = $0; sub(/^[^ ]*/, "", rule) } !seen[rule]++'
  nft --handle list ruleset | awk '
    $1 == "table" { table = $2 " " $3; is_own = $3 !~ /^(filter|nat|mangle|raw|kube-proxy|flannel.*|calico.*|cilium.*|firewalld|f2b.*)$/ || $2 == "inet" && $3 == "filter" }
    $1 == "chain" { chain = $2 }
    is_own && $1 !~ /^(type|drop|reject|counter)$/ && / (drop|reject)/ && !/ invalid / && / # handle / { print "nft delete rule", table, chain, "handle", $NF }'
  ip route show table all | awk '/^(blackhole|unreachable|prohibit) [0-9]/ && !/ proto (bird|80)/ { $1 = $1; print "ip route del", $0 }'
  ip rule show | awk '/ (blackhole|unreachable|prohibit)/ && !/l3mdev/ { print "ip rule del priority", $1 + 0 }'
  tc qdisc show | awk '$2 ~ /^(netem|tbf)$/ && $6 == "root" && $5 !~ /^(veth|bwp|cali)/ { print "tc qdisc del dev", $5, "root" }'
  ip -br link show | awk '$1 ~ /^(flannel\.[0-9]+|cni0)$/ && $NF !~ /[<,]UP[,>]/ { print "ip link set", $1, "up" }'
  # flannel has derived its MTU from that of the host's interface.
  mtu=$(sed -n 's/^FLANNEL_MTU=//p' /run/flannel/subnet.env)
  if [ -n "$mtu" ] && [ -e /sys/class/net/flannel.1 ]; then
    link=$(ip -o address show to "$address" | awk '{ print $2; exit }')
    if [ "$(< "/sys/class/net/$link/mtu")" -lt $((mtu + 50)) ]; then echo "ip link set $link mtu $((mtu + 50))"; fi
    if [ "$(< /sys/class/net/flannel.1/mtu)" != "$mtu" ]; then echo "ip link set flannel.1 mtu $mtu"; fi
  fi
} | sed 's/^/blocker /'
echo 'listed-blockers yes'
HOST
}

# --- what the answers of a host mean

# What has its reason on the host itself is `explained`: it comes back when that is fixed.
declare -A state=()
check_master() {
  local last=''
  if [ -s "$work/ssh-$host" ]; then last=$(last_of_ssh "$host"); fi
  state[$host]=unknown
  if ! address_of "$host" > /dev/null; then
    found 10 5 "$host" 'its address is unknown. Check that kubectl points to this cluster and works: %s' "$own_kubectl get nodes"
  elif [ -z "${said[$host reached]-}" ]; then
    why[$host]=${last:-$(tell 'no output from ssh')}
    if is_refused "$last"; then
      found 10 5 '' '%s could not be checked: %s. The machine may be fine. Check your SSH key, your network and KVORUM_SSH. Try %s' "$host" "$last" "$(at "$host" true)"
    else
      state[$host]=gone
    fi
  elif [ -n "${said[$host stranger]-}" ]; then
    found 10 5 "$host" '%s' "${said[$host stranger]}"
  elif [ -z "${said[$host end]-}" ]; then
    found 10 5 '' 'the response from %s was cut off%s. Run again: %s' "$host" "${last:+: $last}" ./status.sh
  else
    state[$host]=answers
    # Nothing on a new machine can be repaired. check_etcd advises replacing the master.
    if [ -n "${said[$host blank]-}" ]; then return; fi
    check_reasons
    check_manifest
    check_programs
  check_delivered() {
    local what item repair accept is_master='' rank=44
    repair=$(repair 'journalctl -b -p warning -n 40')
    # A worker's problem does not cause one of the control plane.
    case " $masters " in *" $host "*) is_master=yes ;; *) rank=71 ;; esac
    case ${said[$host record]-} in
      none) found 95 0 "$host" 'its files were not compared, because the host has no record of what was delivered. %s' "$(tell 'Only hosts that join with a current machine config of Kubeadm have one')" ;;
      changing) found 90 0 "$host" 'its files were not compared, because a change is in progress or was interrupted. If no runbook and no apply.sh is running: %s' "$(at "$host" 'bash /etc/kvorum/record.sh end')" ;;
    esac
    while read -r _ what item; do
      case $what in edited) accept=/etc/kubernetes/manifests/$item.yaml ;; *) accept=$item ;; esac
      accept=$(at "$host" "bash /etc/kvorum/record.sh add $accept")
      case $what in
        missing) found "$rank" 4 "$host" '%s was delivered, but is missing. Restore it: %s' "$item" "$repair" ;;
        changed) found "$rank" 4 "$host" '%s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s' "$item" "$accept" "$repair" ;;
        added) found "$rank" 4 "$host" '%s changes a service, but was not delivered. If that is deliberate, accept it with %s. Otherwise move it away: %s' "$item" "$accept" "$repair" ;;
        damaged) found "$rank" 4 "$host" '%s or its key is missing or damaged, or does not belong to this host and cluster. Recreate it: %s' "$item" "$repair" ;;
        parameter) found "$rank" 4 "$host" 'the kernel parameter %s is no longer set. If that comes back after a reboot, a file in /etc/sysctl.d overrides it. Set it: %s' "$item" "$repair" ;;
        edited) found 62 4 "$host" 'the manifest of %s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s' "$item" "$accept" "$(restore_manifest "$item")" ;;
        broken)
          # The other components cannot answer without etcd, whatever their manifests say.
          if [ "$item" = etcd ] || [ "${said[$host etcd]-}" != silent ]; then
            found 54 4 "$host" 'the manifest of %s was edited, and the component does not answer. Restore it: %s' "$item" "$repair"
          fi
          ;;
        disabled) found 78 4 "$host" '%s is disabled, and would not start after a reboot. Enable it: %s' "$item" "$repair" ;;
        hung) found "$rank" 4 "$host" '%s runs, but does not answer. %s' "$item" "$repair" ;;
        looping | stopped)
          # The check of the programs reports these.
          if [ "${said[$host runtime]-}" = "$item" ]; then continue; fi
          if [[ -n ${said[$host stopped-$item]-} && (-n $is_master || $item = kubelet) ]]; then continue; fi
          if [ "$what" = stopped ]; then
            found "$rank" 4 "$host" '%s should run, but does not%s. %s' "$item" "$(words "$item")" "$repair"
          else
            found "$rank" 4 "$host" '%s fails each time that systemd starts it%s. Another restart will not help. Restore its files: %s' "$item" "$(words "$item")" "$repair"
          fi
          ;;
      esac
      # An etcd that cannot run for such a reason still has its data, and the master must not be given up.
      if [ "${said[$host etcd]-}" = silent ] && [[ $item = */etcd/* || $item =~ ^(etcd|containerd|crio|kubelet)$ ]] && [[ $what != edited && $what != disabled ]]; then
        state["$host"]=explained
      fi
    done < <(grep '^differs ' "$work/$host" | LC_ALL=C sort -s -k 3)
  }
  check_delivered
  fi
}

# What can stop everything on a host, and is fixed there.
check_reasons() {
  local days=${said[$host days]-} copies=${said[$host copies]-} file day
  check_space
  if [ -n "${off[$host]-}" ]; then
    state[$host]=explained
    if [ "${off[$host]}" -gt 0 ]; then
      found 30 4 "$host" 'its clock is %s s ahead of the others. Correct it and check that time synchronization is running: %s' "${off[$host]}" "$(at "$host" "date -s @\$($right_time)" '"')"
    else
      found 30 4 "$host" 'its clock is %s s behind the others. Correct it and check that time synchronization is running: %s' "${off[$host]#-}" "$(at "$host" "date -s @\$($right_time)" '"')"
    fi
    # By such a clock nobody can tell which certificates have expired.
    return
  fi
  if [ -n "${said[$host ended]-}" ]; then
    state[$host]=explained
    read -r file day <<< "${said[$host ended]}"
    found 40 4 "$host" '%s expired on %s. %s' "$file" "$day" "$(renewal)"
  elif [ -z "$days" ]; then
    found 10 5 '' 'cannot read certificate expiry dates on %s. Is openssl installed? Check with %s' "$host" "$(at "$host" 'ls -l /etc/kubernetes/pki/etcd')"
  elif [ "$days" -lt 30 ]; then
    found 80 4 "$host" 'a certificate expires in %s days. %s' "$days" "$(renewal)"
  fi
  if [ -n "$copies" ]; then
    found 50 4 "$host" 'the kubelet also runs the manifest %s. If it is a stray copy, move it away: %s' "$copies" "$(repair "mv $copies /root/")"
  fi
}

check_space() {
  local place=${said[$host full]-} size file
  if [[ -n $place${said[$host no-inodes]-}${said[$host unwritable]-} && -n ${state[$host]-} ]]; then state[$host]=explained; fi
  if [ -n "$place" ]; then
    if [ -n "${said[$host beside]-}" ]; then
      read -r size file <<< "${said[$host beside]}"
      found 20 4 "$host" 'the disk of %s is full. %s MB is used by %s, which is not etcd data. Copy it elsewhere if you need it, then remove it, and etcd will recover: %s' "$place" "$size" "$file" "$(at "$host" "rm -r $file")"
    elif [ -n "${said[$host alone]-}" ] && [ -n "${said[$host unused]-}" ]; then
      found 20 4 "$host" 'the disk of %s is full and has only etcd files. Do not remove them. More than half of the database is unused space: %s' "$place" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
    elif [ -n "${said[$host alone]-}" ]; then
      found 20 4 "$host" 'the disk of %s is full and has only etcd files. Do not remove them: only a larger disk helps. It needs the etcd quota (--quota-backend-bytes, default 2 GB) plus 1 GB. etcd then recovers automatically. Check with %s' "$place" "$(at "$host" "df -h $place")"
    else
      found 20 4 "$host" 'the disk of %s is full. Old journals are safe to delete. Then remove other unneeded files, and the host will recover: %s' "$place" "$(at "$host" "journalctl --vacuum-size=100M; du -xah $place") | sort -h | tail"
    fi
  elif [ -n "${said[$host no-inodes]-}" ]; then
    place=${said[$host no-inodes]}
    found 20 4 "$host" 'the filesystem of %s has no free inodes. Find the directory with the most files, and remove those that are not needed: %s' "$place" "$(at "$host" "du -x --inodes ${said[$host no-inodes-mount]-$place}") | sort -n | tail"
  elif [ -n "${said[$host unwritable]-}" ]; then
    place=${said[$host unwritable]}
    found 20 4 "$host" '%s is read-only. If the kernel log shows disk errors, replace the disk. Otherwise make it writable: %s' "$place" "$(at "$host" "${said[$host make-writable]-}")"
  elif [ -n "${said[$host little]-}" ]; then
    read -r size place <<< "${said[$host little]}"
    found 80 4 "$host" 'only %s MB are left for %s. Check with %s' "$size" "$place" "$(at "$host" 'du -xh --max-depth=3 /var') | sort -h | tail"
  elif [ -z "${said[$host space]-}" ]; then
    found 10 5 '' 'cannot read the free disk space on %s. Check with %s' "$host" "$(at "$host" df)"
  fi
}

# An etcd whose manifest is broken has its data, and needs no other machine.
check_manifest() {
  local last=${said[$host words-etcd]-}
  if [ "${state[$host]}" = answers ] && [ -n "${said[$host stopped-etcd]-}" ] && ! starts etcd && [[ $last = *manifests/* || $last = *flag* ]]; then
    state[$host]=explained
    found 55 4 "$host" 'etcd is not running: %s. Fix its manifest or unit file: %s' "$last" "$(put_back etcd)"
  fi
}

# The programs that serve nobody else, and those that do not depend on etcd.
check_programs() {
  local program
  if [ -n "${said[$host programs]-}" ]; then found 10 5 '' 'cannot list the processes on %s. Check with %s' "$host" "$(at "$host" 'ps aux')"; fi
  if [ -n "${said[$host kubelet-ended]-}" ]; then
    if [ -n "${said[$host stopped-kubelet]-}" ]; then state[$host]=explained; fi
    found 45 4 "$host" 'its kubelet certificate expired on %s. %s' "${said[$host kubelet-ended]}" "$(renewal)"
  elif [ -n "${said[$host stopped-kubelet]-}${said[$host runtime]-}" ]; then
    state[$host]=explained
    found 45 4 "$host" '%s' "$(why_no_kubelet)"
  fi
  for program in haproxy keepalived; do
    if [ -n "${said[$host stopped-$program]-}" ]; then
      found 70 4 "$host" '%s is not running%s. If its config is broken, restore the planned one: %s' "$program" "$(words "$program")" "$(repair "systemctl status $program")"
    fi
  done
  # Without an API server on their own host they end, too.
  if [ "${state[$host]}" = explained ] || [ "${said[$host api]-}" = silent ]; then return; fi
  for program in kube-controller-manager kube-scheduler; do
    if [ -z "${said[$host stopped-$program]-}" ]; then continue; fi
    if starts "$program"; then wait_for "$program" && continue; fi
    if [[ ${said[$host words-$program]-} = *[Ll]eaderelection' lost'* && ${said[$host quiet-$program]:-0} -lt 360 ]]; then
      found 85 4 "$host" '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s' "$program" ./status.sh
      continue
    fi
    if was_killed "$program"; then continue; fi
    found 70 4 "$host" '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$program" "$(words "$program")" "$(put_back "$program")"
  done
}
# was_killed PROGRAM: reports a program that has exited without an error, and that the kubelet has not yet restarted.
was_killed() {
  [[ -z ${said[$host words-$1]-}${said[$host crashes-$1]-} && ${said[$host quiet-$1]:-360} -lt 360 ]] &&
    found 62 4 "$host" '%s ended %s s ago without an error. The kubelet restarts it within five minutes. Then check again: %s' "$1" "${said[$host quiet-$1]}" ./status.sh
}
# Why the kubelet or the container runtime of the host does not run, and what to do.
why_no_kubelet() {
  local unit=${said[$host runtime]-kubelet} what
  if [ "$unit" = kubelet ]; then what=$(tell 'the kubelet is not running%s' "$(words kubelet)"); else what=$(tell '%s is not running%s' "$unit" "$(words "$unit")"); fi
  if [ -n "${said[$host crashes-$unit]-}" ]; then
    tell '%s. It fails at every start, so a restart will not help. Restore its files: %s' "$what" "$(restore_host)"
  elif [ -n "${said[$host masked-$unit]-}" ]; then
    tell '%s. Start it: %s' "$what" "$(at "$host" "systemctl unmask $unit; systemctl enable --now $unit")"
  else
    tell '%s. Start it: %s' "$what" "$(at "$host" "systemctl restart $unit")"
  fi
}

check_api() {
  if [ "${state[$host]}" != answers ] || [ "${said[$host api]-}" != silent ] || [ "${said[$host etcd]-}" = silent ]; then return; fi
  if starts kube-apiserver; then wait_for kube-apiserver && return; fi
  if [[ ${said[$host words-kube-apiserver]-} = *'audit policy'* ]]; then
    found 65 4 "$host" 'the API server rejects its audit policy%s. %s' "$(words kube-apiserver)" "$(runbook repair-api-server "--master $host" "$(at "$host" 'grep audit-policy-file /etc/kubernetes/manifests/kube-apiserver.yaml')")"
  elif [ -n "${said[$host stopped-kube-apiserver]-}" ]; then
    if was_killed kube-apiserver; then return; fi
    found 65 4 "$host" 'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$(words kube-apiserver)" "$(put_back kube-apiserver)"
  elif [ -n "$slowest" ]; then
    found 74 4 "$host" 'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s' "$(words kube-apiserver)" ./status.sh
  elif is_young kube-apiserver || [ "${said[$host age-kube-apiserver]:-20}" -lt 20 ]; then
    wait_for kube-apiserver
  else
    found 65 4 "$host" 'the API server is not ready%s. %s' "${said[$host failing-checks]:+ (${said[$host failing-checks]})}$(words kube-apiserver)" \
      "$(restart_or kube-apiserver 'pkill -KILL -x kube-apiserver' "$(put_back kube-apiserver)")"
  fi
}

# Every master connects to every master. A port counts only if its own host can connect to it, which shows that a program listens there.
declare -A blocked=()
check_connections() {
  local other port reason pair
  declare -A ports=() reasons=()
  for host in $masters; do
    if [ -z "${said[$host end]-}" ] || [ -n "${said[$host blank]-}" ] || awk '$1 == "connects" && $4 != "ok" { exit 1 }' "$work/$host"; then continue; fi
    for other in $masters; do
      while read -r port reason; do
        if [ "$other" = "$host" ] || ! grep -q "^connects $(address_of "$other") $port ok" "$work/$other"; then continue; fi
        # A TLS error of a host with a known problem says nothing about the network.
        if [[ $reason = TLS* && ${state[$host]}${state[$other]} != answersanswers ]]; then continue; fi
        ports[$host $other]+=", $port" reasons[$host $other]=$reason blocked[$host]=yes blocked[$other]=yes
      done < <(lines_of "$host" "connects $(address_of "$other" || echo -)" | grep -v ' ok$' | sort -n || true)
    done
  done
  for pair in "${!ports[@]}"; do echo "$pair"; done | sort > "$work/blocked"
  while read -r host other; do
    found 52 4 '' '%s cannot connect to %s on port %s (%s), although a program listens there. %s' \
      "$host" "$other" "${ports[$host $other]#, }" "${reasons[$host $other]}" "$(unblock_or_inspect "$host" "$other")"
  done < "$work/blocked"
}

# A clock is compared with most of the others, and with that of this machine where there are only two.
declare -A off=() why=()
check_clocks() {
  local clock asked answered all usual ahead limit
  right_time='date +%s'
  all=$(for host in $masters; do
    clock=${said[$host clock]-}
    read -r asked answered <<< "${said[$host asked]-}"
    if [ -n "$clock" ]; then echo "$((clock - (asked + answered) / 2)) $((answered - asked + 5)) $host"; fi
  done)
  case $(wc -l <<< "$all") in
    1) return ;;
    2) all+=$'\n0 5 -' ;;
  esac
  read -r usual _ host <<< "$(sort -n <<< "$all" | awk '{ all[NR] = $0 } END { print all[int((NR + 1) / 2)] }')"
  # Then it is the clock of this machine that is wrong.
  if [ "${usual#-}" -gt 30 ]; then right_time=$(at "$host" 'date +%s'); fi
  while read -r ahead limit host; do
    ahead=$((ahead - usual))
    if [ "${ahead#-}" -gt "$limit" ]; then off[$host]=$ahead; fi
  done <<< "$all"
}

# The repairs that depend on the platform.
renewal() {
  runbook renew-certificates '' "$(tell 'Renew them: %s' "$(at "$host" 'kubeadm certs renew all')")"
}
put_back() {
  repair "cat /etc/kubernetes/manifests/$1.yaml"
}
restore_host() { repair 'journalctl -u kubelet -n 20'; }
restore_manifest() { repair "cat /etc/kubernetes/manifests/$1.yaml" "--manifest $1"; }
restore_admin() { runbook restore-admin-access '' "$(by_hand)"; }
restore_addon() {
  local one
  if [[ $1 = coredns || $1 = kube-proxy ]]; then runbook restore-addon "--addon $1 --master $usable" "$2" && return; fi
  for one in $usable $masters; do
    if [ -n "${said[$one has-network]-}" ] || [ -e "$folder/../create/network.yaml" ]; then runbook restore-addon "--addon network --master $one" "$2" && return; fi
  done
  echo "$2"
}
issue_serving_certificate() {
  tell 'A master approves its request within two minutes. If none does, this shows why: %s' \
    "$(at "$usable" 'systemctl enable --now kvorum-approve-kubelets.timer; systemctl start kvorum-approve-kubelets; journalctl -u kvorum-approve-kubelets -n 5') && $own_kubectl get csr"
}
prevent_bootstrap() {
  tell 'This prevents it, and restarts its etcd: %s' "$(at "$host" 'sed -i "/^ *- etcd$/{p;s/etcd/--initial-cluster-state=existing/}" /etc/kubernetes/manifests/etcd.yaml')"
}

# --- masters that are lost, slow or cut off

# Members wait for each other, so that one slow disk is felt on all. API servers are silent now and then, too. It explains a member that
# is silent, but no broken file: while all members answer, it comes after those.
check_speed() {
  local slow=() most=0 seconds rank=73
  slowest=''
  for host in $masters; do
    if [ "${said[$host etcd]-silent}" = silent ]; then rank=57; fi
    if [ -z "${said[$host slow]-}" ]; then continue; fi
    slow+=("$host")
    if [ "${said[$host slow]}" -gt "$most" ]; then most=${said[$host slow]} slowest=$host; fi
  done
  if [ -z "$slowest" ]; then return; fi
  printf -v seconds '%d.%02d' $((most / 1000)) $((most % 1000 / 10))
  if [ "${#slow[@]}" = 1 ]; then
    found "$rank" 4 "$slowest" 'etcd takes %s s to respond or write. Is the disk slow or the host overloaded? Check with %s' "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  else
    found "$rank" 4 '' 'etcd is slow on %s: it takes up to %s s to respond or write. Do their disks share storage? Is a host overloaded? Check with %s' "${slow[*]}" "$seconds" "$(at "$slowest" 'vmstat 1 5')"
  fi
}

# Whether etcd has its majority decides what a lost master needs.
check_etcd() {
  local gone=() broken=() waits=() given_up=() others='' lost whole=${#state[@]}
  serving=''
  for host in $masters; do
    if [ -n "${said[$host empty]-}" ]; then others=yes && continue; fi
    case ${state[$host]}/${said[$host etcd]-} in
      */leader | */member) serving=yes safe+=("$host") && continue ;;
      answers/) serving=yes && continue ;;
    esac
    if is_given_up; then given_up+=("$host") && continue; fi
    case ${state[$host]}/${said[$host etcd]-} in
      gone/*) gone+=("$host") ;;
      answers/silent)
        if [ -n "${said[$host read-only]-}${said[$host blank]-}" ]; then
          broken+=("$host")
        elif [ -n "${said[$host stopped-etcd]-}" ] && ! starts etcd; then
          broken+=("$host")
        else
          waits+=("$host")
        fi
        ;;
      *) others=yes ;;
    esac
  done
  lost=$((${#gone[@]} + ${#broken[@]}))
  if [ -z "$serving$others" ] && [ $((lost * 2)) -ge "$whole" ]; then
    check_lost_majority
    return
  fi
  for host in "${given_up[@]}"; do
    found 60 4 "$host" 'this master is no longer an etcd member. With its old disk it could form the old cluster again, so keep it powered off until the runbook asks for the host. %s' "$(for_good)"
  done
  for host in "${gone[@]}"; do
    found 60 5 '' '%s does not answer: %s. If it is off, power it on and it will recover within five minutes. %s' "$host" "${why[$host]}" "$(for_good "$(tell 'Lost permanently?') ")"
  done
  for host in "${broken[@]}"; do found 60 4 "$host" '%s %s' "$(why_broken)" "$(for_good)"; done
  # Without a majority the others wait for those that are lost.
  if [ -z "$serving" ] && { [ -n "$others" ] || [ "$lost" != 0 ]; }; then return; fi
  for host in "${waits[@]}"; do
    if [ -n "${said[$host stopped-etcd]-}" ]; then wait_for etcd && continue; fi
    # The cause has been reported.
    if [ -n "${blocked[$host]-}" ]; then continue; fi
    if is_young etcd; then wait_for etcd && continue; fi
    found 62 4 "$host" 'etcd is running but does not answer%s. %s' "$(words etcd)" "$(restart_or etcd 'pkill -KILL -x etcd' "$(put_back etcd)")"
  done
}
# knows MASTER OTHER: whether the etcd of a master has the other one among its members.
knows() {
  case " ${said[$1 members]-} " in *" $(address_of "$2") "*) ;; *) return 1 ;; esac
}
# is_given_up: whether the masters that work have gone on without the host, as after recover-quorum. Members that are known by names and not by
# addresses cannot be compared.
is_given_up() {
  local other
  for other in $masters; do
    if [ -z "${said[$other empty]-}" ] && knows "$other" "$other" && ! knows "$other" "$host"; then return 0; fi
  done
  return 1
}
# why_broken: why etcd is not running on the host, and the question that decides.
why_broken() {
  local last=${said[$host words-etcd]-}
  if [ -n "${said[$host blank]-}" ]; then
    tell 'this host is a new machine, without the files and the data of a master.'
  elif [ -n "${said[$host read-only]-}" ]; then
    tell 'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine.' "${said[$host read-only]}"
  elif [ -n "${said[$host runbook-stopped-etcd]-}" ]; then
    tell 'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, replace this master.' "$last"
  else
    tell 'etcd is not running%s. Is its data or disk damaged?' "$(words etcd)"
  fi
}
# for_good [QUESTION]: what to do about a host that does not come back. Nobody gives one up before etcd works without it.
for_good() {
  local question=${1-} several='' also='' other
  # Where several may be lost, the runbook has to know all of them.
  if [ -n "$several" ]; then
    for other in "${gone[@]}" "${broken[@]}"; do
      if [ "$other" != "$host" ]; then also="$also,$other"; fi
    done
  fi
  if [ -n "$also" ]; then question="$(tell 'Are this master and %s lost permanently?' "${also#,}") "; fi
  if [ -z "$serving" ]; then
    tell 'Check again when the others are healthy: %s' ./status.sh
  elif [ "$host" = '' ]; then
    echo "$(where_data_is)$question$(runbook replace-arbiter '' "$(by_hand)")"
  else
    echo "$(where_data_is)$question$(runbook replace-master "--dead $host${also:+ --lost ${also#,}}" "$(by_hand)")"
  fi
}
# The evidence for giving up the host: the other members that have a quorum, and the data.
where_data_is() {
  local other keepers=() revision=''
  for other in "${safe[@]}"; do
    if [ "$other" != "$host" ]; then keepers+=("$other") revision=${said[$other revision]-?}; fi
  done
  if [ "${#keepers[@]}" != 0 ]; then echo "$(tell 'The data is safe on %s (revision %s).' "${keepers[*]}" "$revision") "; fi
}
# The advice to replace the host, for a problem that is found after check_etcd, or before it has run.
replace_master() {
  local other gone=() broken=() safe=() serving=''
  for other in $masters; do
    if [ "$other" = "$host" ] || [ -n "${said[$other empty]-}" ]; then continue; fi
    case ${said[$other etcd]-}/${said[$other api]-} in leader/* | member/*) safe+=("$other") serving=yes ;; /ready) serving=yes ;; esac
  done
  # The host may be the one that keeps the quorum.
  if [ "${#safe[@]}" != 0 ] && [ $((${#safe[@]} * 2)) -le "$(wc -w <<< "$masters")" ]; then serving=''; fi
  if [ "$masters" = "$host" ]; then by_hand; else for_good; fi
}
by_hand() { tell 'Follow the documentation of your release'; }
check_lost_majority() {
  local what='' left='' newest=0 readable='' last cure all=4
  last=$(last_backup)
  if [ "${#gone[@]}" != 0 ]; then all=5; fi
  if [ "${#gone[@]}" = "$whole" ]; then
    host=${gone[0]}
    found 60 5 '' 'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover within five minutes. If they are lost permanently, set up new ones, then %s' "${why[$host]}" "./restore-cluster.sh --snapshot ${last:-FILE}"
    return
  fi
  # The data of a running member with the newest ones are kept, before those of one that does not run. Nothing can be restored to a failed disk.
  for host in "${waits[@]}" "${broken[@]}"; do
    if [ "$host" = '' ] || [ -n "${said[$host blank]-}" ]; then continue; fi
    if [ -n "${said[$host read-only]-}" ]; then readable=$host && continue; fi
    if [ -z "$left" ] || [ "${said[$host progress]:-0}" -gt "$newest" ]; then left=$host newest=${said[$host progress]:-0}; fi
  done
  if [ -z "$left$readable" ] && [ "${#waits[@]}" = 0 ]; then
    found 60 "$all" '' 'no master that answers has etcd data. If you can, power on another one. If all are lost permanently: %s' "./restore-cluster.sh --snapshot ${last:-FILE}"
    return
  fi
  if [ "$whole" = 1 ] && [ -n "$left" ]; then
    host=$left
    # Where only the log is damaged, the database is newer than any backup.
    if [ -z "$last" ] || [[ ${said[$host words-etcd]-} =~ walpb|wal:|WAL ]]; then
      cure=$(tell 'Its database may still be readable, but may lack the last writes. Save it: %s. Then %s' "$(at "$host" 'cat /var/lib/etcd/member/snap/db') > etcd.db" './restore-cluster.sh --snapshot etcd.db')
    else
      cure="./restore-cluster.sh --snapshot $last"
    fi
    found 60 4 "$host" '%s %s' "$(why_broken)" "$cure"
    return
  fi
  for host in "${gone[@]}"; do what="$what, $(tell '%s does not answer (%s)' "$host" "${why[$host]}")"; done
  for host in "${broken[@]}"; do what="$what, $(tell 'etcd is not running on %s%s' "$host" "$(words etcd)")"; done
  if [ -n "$left" ] && [ "${#broken[@]}" = 0 ]; then
    cure="$(tell 'All lost permanently?') $(runbook recover-quorum '' "$(by_hand)")"
  elif [ -n "$left" ]; then
    cure="$(tell 'All lost permanently, and can you accept losing the last writes?') $(runbook recover-quorum "--survivor $left" "$(by_hand)")"
  elif [ "${#waits[@]}" != 0 ]; then
    cure="$(tell 'All lost permanently?') $(runbook back-up-arbiter '' "$(by_hand)")"
  else
    cure=$(tell 'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s' "$readable" "$(at "$readable" "cat ${said[$readable read-only]}/member/snap/db") > etcd.db" './restore-cluster.sh --snapshot etcd.db')
  fi
  found 60 "$all" '' 'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover within five minutes. %s' "${what#, }" "$cure"
}

# Whether the host reaches the other members, or the other API servers.
check_peers() {
  local order=${said[$host order]-} other
  if [ -z "${said[$host end]-}" ] || [ "${said[$host etcd]-}" = silent ]; then return; fi
  if [ -n "${said[$host silent-member]-}" ]; then
    # A problem on that host itself is already reported.
    for other in $masters; do
      if [ "${said[$host silent-member]}" = "$(address_of "$other")" ] && [ "${state[$other]}" = answers ] && [ "${said[$other etcd]-}" != silent ]; then
        cut_off etcd
      fi
    done
  elif [ -n "${said[$host silent-api]-}" ]; then
    other=${said[$host silent-api]}
    if [ "${state[$other]-}" = answers ] && [ "${said[$other api]-}" = ready ]; then cut_off "$(tell 'API server')"; fi
  else
    case $order in
      yes | slow | 'no: '*) ;;
      *) found 10 5 '' '%s did not report the state of the masters. Run again: %s' "$host" ./status.sh ;;
    esac
  fi
}
# cut_off WHAT: the host does not reach something on another one that works.
cut_off() {
  if [ -z "$slowest${blocked[$host]-}" ]; then
    found 66 4 '' '%s cannot reach the %s on %s, which is running. %s' "$host" "$1" "$other" "$(unblock_or_inspect "$host" "$other")"
  fi
}

# --- whether the etcd members agree

# Members belong to one cluster if they have the same cluster ID and at least one knows the other. The ID alone is not enough: it survives
# --force-new-cluster, and a first master that starts again from an empty directory computes the same one.
are_apart() {
  if [ -z "${said[$1 members]-}" ] || [ -z "${said[$2 members]-}" ]; then return 1; fi
  [ "${said[$1 cluster-id]-}" != "${said[$2 cluster-id]-}" ] && [ -n "${said[$1 cluster-id]-}" ] && [ -n "${said[$2 cluster-id]-}" ] && return
  knows "$1" "$1" && knows "$2" "$2" && ! knows "$1" "$2" && ! knows "$2" "$1"
}

# A side is a group of masters that agree with each other. It is named by its first master.
declare -A sides=()
has_two_clusters() {
  local firsts=() first kept='' stopped=() shown='' saves='' reason
  for host in $masters; do
    if [ -z "${said[$host members]-}" ]; then continue; fi
    for first in "${firsts[@]}"; do
      if ! are_apart "$first" "$host"; then sides[$first]+=" $host" && continue 2; fi
    done
    firsts+=("$host") sides[$host]=$host
  done
  if [ "${#firsts[@]}" -lt 2 ]; then return 1; fi
  for first in "${firsts[@]}"; do ask_side "$first" & done
  wait
  for first in "${firsts[@]}"; do
    hear "$first"
    shown+="; $(tell '%s: %s members, revision %s, %s keys, kube-system UID %s' "${sides[$first]}" "$(wc -w <<< "${said[$first members]}")" \
      "${said[$first revision]:-?}" "${said[$first keys]:-?}" "${said[$first uid]:-?}")"
    saves+="; $(at "$first" 'cat /var/lib/etcd/member/snap/db') > $first.db"
  done
  for first in "${firsts[@]}"; do
    if reason=$(why_kept "$first"); then kept=$first && break; fi
  done
  if [ -z "$kept" ]; then
    found 8 4 '' 'split brain: there are separate etcd clusters (%s). The figures do not show which has the data that you need, so remove nothing. Save the data of each, and decide which side to keep: %s' "${shown#; }" "${saves#; }"
    return
  fi
  for first in "${firsts[@]}"; do
    if [ "$first" != "$kept" ]; then stopped+=("${sides[$first]}"); fi
  done
  found 8 4 '' 'split brain: there are separate etcd clusters (%s). Keep %s: %s. Power off %s without erasing anything, then %s' "${shown#; }" "${sides[$kept]}" "$reason" "${stopped[*]}" ./status.sh
}
ask_side() {
  ask_host "$1" << 'HOST'
etcdctl get /registry/ --prefix --count-only -w fields | sed -n 's/^"Count" : /keys /p'
echo "uid $(etcdctl get /registry/namespaces/kube-system --print-value-only | grep -aoE '[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}' | head -n 1)"
HOST
}
# why_kept SIDE: prints the evidence that this side is the one to keep. Fails if another side may be.
why_kept() {
  local other reason
  if [ -n "${said[$1 empty]-}" ]; then return 1; fi
  for other in "${firsts[@]}"; do
    if [ "$other" = "$1" ]; then continue; fi
    if [ -n "${said[$other empty]-}" ]; then
      reason=$(tell 'the other side has started from an empty directory, and has none of your objects')
    elif was_recovered "$other"; then
      return 1
    elif was_recovered "$1"; then
      reason=$(tell 'recover-quorum has kept this side')
    elif has_majority_and_latest_data "$1" "$other"; then
      reason=$(tell 'it has most of the masters and the higher revision. Writes that only the other side has accepted will be lost')
    else
      return 1
    fi
  done
  echo "$reason"
}
# was_recovered SIDE: recover-quorum leaves the ID of the cluster that it has made.
was_recovered() {
  local one
  for one in ${sides[$1]}; do
    if [ "${said[$one recovered]:--}" = "${said[$one cluster-id]-}" ]; then return 0; fi
  done
  return 1
}
# With different cluster IDs, somebody has restored one side on purpose, and its revision says nothing.
has_majority_and_latest_data() {
  [ "${said[$1 cluster-id]-1}" = "${said[$2 cluster-id]-2}" ] && [ $(($(wc -w <<< "${sides[$1]}") * 2)) -gt "$(wc -w <<< "$masters")" ] &&
    [ "${said[$1 revision]:-0}" -gt "${said[$2 revision]:-0}" ]
}

check_etcd_data() {
  check_empty
  check_hashes
  for host in $masters; do check_members; done
}

# A member that has started a new cluster answers like a healthy one. No other master is given up on its word.
check_empty() {
  local empty=() others=() last
  for host in $masters; do
    if [ -n "${said[$host empty]-}" ]; then empty+=("$host"); else others+=("$host"); fi
  done
  if [ "${#empty[@]}" = 0 ]; then return; fi
  if [ "${#others[@]}" != 0 ]; then
    found 8 4 '' 'etcd on %s has started a new, empty cluster. Your data can only be on %s: do not replace or erase these. Power off %s, make sure that the others are on, then %s' "${empty[*]}" "${others[*]}" "${empty[*]}" ./status.sh
  else
    last=$(last_backup)
    found 8 4 '' 'etcd on %s has started a new, empty cluster, and has none of your objects. Restore a backup: %s' "${empty[*]}" "./restore-cluster.sh --snapshot ${last:-FILE}"
  fi
}

# ask_hashes: all members hash their data at one revision. It is the median, so that a member that is behind lacks it.
# Hashing reads the whole database, so for a large one the members only show that they have the revision.
ask_hashes() {
  local revisions size asked='' shared="$shared revision is_large" revision is_large=''
  # The last master has tried its own revision already. If all members agree there, nothing is left to ask.
  lines_of "${masters##* }" early-hash > "$work/hashes"
  if awk -v masters="$masters" '{ $1 = ""; kinds += !seen[$0]++ } END { exit NR != split(masters, all) || kinds != 1 }' "$work/hashes"; then return; fi
  rm "$work/hashes"
  revisions=$(for name in $masters; do
    if [ -n "${said[$name revision]-}" ] && [ -n "${said[$name members]-}" ]; then echo "${said[$name revision]} $name"; fi
  done | sort -n)
  if [[ $revisions != *$'\n'* ]]; then return; fi
  read -r revision asked <<< "$(awk '{ all[NR] = $0 } END { print all[int((NR + 1) / 2)] }' <<< "$revisions")"
  read -r size _ <<< "${said[$asked size]-0}"
  if [ "$size" -gt 512 ]; then is_large=yes; fi
  on "$asked" > "$work/hashes" 2> /dev/null << 'HOST' || true
set +e
hashes() {
  local place answer
  for place in $addresses; do
    {
      if [ -n "$is_large" ]; then set -- get kvorum; else set -- endpoint hashkv; fi
      answer=$(ETCDCTL_ENDPOINTS=https://$place:2379 etcdctl "$@" --rev="$revision" -w json 2>&1)
      case $answer in
        *'future revision'*) echo "$place $revision missing" ;;
        *'"hash":'*) [[ $answer =~ \"hash\":([0-9]+)(,\"compact_revision\":(-?[0-9]+))? ]] && echo "$place $revision ${BASH_REMATCH[1]} ${BASH_REMATCH[3]}" ;;
        *'"header":'*) echo "$place $revision present" ;;
      esac
    } &
  done
  wait
}
found=$(hashes)
# A member may be in the middle of a compaction, or a moment behind.
if [ "$(cut -d ' ' -f 3- <<< "$found" | sort -u | wc -l)" -gt 1 ]; then sleep 2 && found=$(hashes); fi
echo "$found"
HOST
}
check_hashes() {
  local place revision hash compacted usual
  declare -A values=() compactions=()
  if [ ! -e "$work/hashes" ] || [ -n "$slowest" ]; then return; fi
  for host in "${safe[@]}"; do
    read -r place revision hash compacted <<< "$(awk -v place="$(address_of "$host")" '$1 == place' "$work/hashes")"
    if [ -z "$hash" ]; then
      found 89 0 "$host" 'its etcd data could not be compared with that of the other members. Run again: %s' ./status.sh
      continue
    fi
    values[$host]=$hash
    if [ -n "$compacted" ]; then compactions[$compacted]=yes; fi
  done
  # Hashes of members that have compacted different revisions cannot be compared.
  if [ "${#compactions[@]}" -gt 1 ] || is_uniform; then return; fi
  read -r _ revision _ < "$work/hashes"
  usual=$(majority_value)
  if [ -z "$usual" ] || [ "$usual" = missing ]; then
    found 54 4 '' 'the etcd members have different data at revision %s, and no majority agrees. Remove nothing. Save the data of each before you choose one: %s' "$revision" \
      "$(for name in "${safe[@]}"; do printf '%s > %s.db; ' "$(at "$name" 'cat /var/lib/etcd/member/snap/db')" "$name"; done)./status.sh --report"
    return
  fi
  for host in "${!values[@]}"; do
    if [ "${values[$host]}" = "$usual" ]; then continue; fi
    found 54 4 "$host" 'its etcd data differs from that of the majority at revision %s (hash: %s, theirs: %s). %s' "$revision" "${values[$host]}" "$usual" "$(replace_master)"
  done
}

# Until the flag is set, an empty data directory makes this member start a second cluster.
check_bootstrap_flag() {
  for host in $masters; do
    # The repair restarts a member, so it is advised for one master at a time, and only in a healthy cluster.
    if [ -n "${said[$host may-bootstrap]-}" ] && [ "$code" = 0 ]; then
      found 92 0 "$host" 'if its etcd data is lost, it will start a new, empty cluster. %s' "$(prevent_bootstrap)"
      return
    fi
  done
}

# --- what etcd reports about its members and its space

# Each master says the same.
check_members() {
  local alarms=${said[$host alarms]-} size quota other
  if [ -z "${said[$host end]-}" ] || [ "${said[$host etcd]-}" = silent ] || [ -n "${said[$host empty]-}" ]; then return; fi
  check_member_list
  case $alarms in
    *NOSPACE*) found 55 4 '' 'etcd has no space left and rejects writes. %s' "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")" ;;
    *"memberID:${said[$host member-id]-} alarm:CORRUPT"*)
      found 55 4 "$host" 'etcd has found the data of this member corrupt, and rejects writes. Stop the member and clear the alarm: %s && %s. Then replace it. %s' \
        "$(at "$host" 'mv /etc/kubernetes/manifests/etcd.yaml /etc/kubernetes/')" "$(etcdctl_elsewhere 'alarm disarm')" "$(replace_master)"
      ;;
    *[a-zA-Z]*)
      if ! is_alarm_of_a_master; then found 55 4 '' 'etcd has an alarm that names none of the masters that answer: %s. If that member was replaced, clear it: %s' "$alarms" "$(etcdctl_at "${safe[0]-$host}" 'alarm disarm')"; fi
      ;;
  esac
  read -r size quota <<< "${said[$host size]-}" || true
  if [ -n "$quota" ] && [ $((size * 5)) -gt $((quota * 4)) ] && [[ $alarms != *NOSPACE* ]]; then
    found 80 4 "$host" 'etcd uses %s MB of its %s MB quota. %s' "$size" "$quota" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
  fi
}
is_alarm_of_a_master() {
  local other
  for other in $masters; do
    if [[ $alarms = *"memberID:${said[$other member-id]-} "* ]]; then return 0; fi
  done
  return 1
}
# etcdctl_at HOST ARGUMENTS: the command that runs etcdctl against the member of a host.
etcdctl_at() {
  at "$1" "${said[$1 etcdctl]:-etcdctl} --endpoints=https://$(address_of "$1"):2379 --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt --key /etc/kubernetes/pki/etcd/healthcheck-client.key $2"
}
# etcdctl_elsewhere ARGUMENTS: the same against another member than that of the host.
etcdctl_elsewhere() {
  local other
  for other in "${safe[@]}"; do
    if [ "$other" != "$host" ]; then etcdctl_at "$other" "$1" && return; fi
  done
  etcdctl_at "$host" "$1"
}
# The members that are not planned, do not vote, or have never started.
check_member_list() {
  local id status name url is_learner place other planned what
  declare -A master_at=()
  for other in $masters; do master_at[$(address_of "$other" || echo -)]=$other; done
  while IFS=, read -r id status name url _ is_learner; do
    place=${url# https://} name=${name# }
    place=${place%:*}
    planned=${master_at[${place:-none}]-}
    if [[ -n $planned && $planned = "$name" && $status$is_learner$url = " started false https://$place:2380" ]]; then continue; fi
    if [[ -n $name && -n ${said[$name end]-} && -z $lock_holder$unfinished && " $masters " = *" $name "* && $place != *[a-z]* ]] && has_wrong_url; then continue; fi
    case $status$is_learner in
      ' started false') what=$(tell 'a voting member') ;;
      ' started true') what=$(tell 'a learner, which does not vote and keeps other masters from joining') ;;
      *true) what=$(tell 'a learner that has never started, and keeps other masters from joining') ;;
      *) what=$(tell 'a voting member that has never started, and counts against the quorum') ;;
    esac
    if [[ -n $planned && $status$is_learner = ' started false' ]]; then continue; fi
    if [ -n "$lock_holder$unfinished" ]; then
      found 75 4 '' 'etcd member %s at %s is %s. %s has not finished: let it finish, or run it again' "$id" "$place" "$what" "${lock_holder:-$unfinished}"
    elif [ -n "$planned" ]; then
      found 75 4 "$planned" 'its etcd member is %s. If it is joining, wait two minutes. Otherwise: %s' "$what" "$(for_host "$planned" replace_master)"
    elif [ -n "$name" ] && grep -q "^node $name|True|" "$work/$host"; then
      found 75 4 '' 'etcd has a member on the node %s, which is not a master in your program. Add it to the program, or remove it: %s' "$name" "$(runbook scale-masters '' "$(remove_member)")"
    else
      found 58 4 '' 'etcd member %s at %s is not in your program. It is %s. %s' "$id" "$place" "$what" "$(for_host '' where_data_is)$(tell 'Remove it: %s' "$(remove_member)")"
    fi
  done < <(lines_of "$host" member)
}
wrong_url=''
# A master keeps its data and its vote if only its address in the member list is wrong.
has_wrong_url() {
  local address right
  address=$(address_of "$name") && right=https://$address:2380
  # A program may name a host by a DNS name that the certificates lack.
  if [[ $address = *[a-z]* || ${url# } = "$right" || ${said[$name member-id]:+$(printf %x "${said[$name member-id]}")} != "$id" ]]; then return 1; fi
  grep -qx "connects $address 2380 ok" "$work/$name" || return 1
  # One member is changed at a time.
  if [ "${wrong_url:=$name}" != "$name" ]; then return; fi
  found 56 4 "$name" 'the other etcd members look for it at %s, and would lose it at its next restart. Correct that: %s' "${url# }" "$(etcdctl_at "${safe[0]-$host}" "member update $id --peer-urls=$right")"
}
remove_member() { runbook remove-etcd-member "--id $id" "$(etcdctl_at "${safe[0]-$host}" "member remove $id")"; }

# --- whether the cluster does what clients need

# has_failed WORD: whether a request from the host has failed. It sets `error`.
has_failed() {
  error=${said[$host $1]-ok}
  error=${error%.}
  [ "$error" != ok ]
}
# The command that shows what is wrong with the host's load balancer. Deckhouse runs its own as a static Pod, on port 6445.
show_balancer() {
  case ${said[$host endpoint]-} in
    */127.0.0.1:6445) echo 'tail -n 20 /var/log/containers/kubernetes-api-proxy-*' ;;
    *) echo 'systemctl status haproxy' ;;
  esac
}
check_clients() {
  local error program
  if [ "${state[$host]}" != answers ] || [ "${said[$host api]-}" != ready ] || [ -n "${said[$host empty]-}" ]; then return; fi
  if [ -z "${said[$host admin]-}" ]; then
    found 79 5 "$host" 'the requests of clients could not be tried there. They need curl 7.63 or newer. Check with %s' "$(at "$host" 'curl --version')"
    return
  elif has_failed admin; then
    case $error in
      *'certificate problem'* | *'subject name'*) found 64 4 "$host" 'its API server cannot be verified with admin.conf: %s. Restore its certificates: %s' "$error" "$(restore_host)" ;;
      *imeout* | *deadline* | *'oo many requests'* | *'again later'*) report_request "$(tell 'the API server does not answer an administrator')" ;;
      *) found 64 4 "$host" 'administrator access with admin.conf fails: %s. Restore it: %s' "$error" "$(restore_admin)" ;;
    esac
    return
  fi
  if has_failed through-endpoint && [ -z "${said[$host stopped-haproxy]-}" ]; then
    found 71 4 "$host" 'its API server works, but a request through the endpoint %s fails: %s. %s' "${said[$host endpoint]-}" "$error" "$(unblock_or "$(repair "$(show_balancer)")" "$host")"
  elif has_failed through-public && ! has_problem_before 72; then
    found 72 4 "$host" 'a request through the virtual address fails: %s. %s' "$error" "$(restore_virtual_address)"
  fi
  if has_failed token || { ! has_failed through-endpoint && has_failed token-through-endpoint; }; then report_request "$(tell 'a service account cannot authenticate')"; fi
  if has_failed discovery; then report_discovery; fi
  if has_failed pod; then report_write "$(tell 'Pods cannot be created')" "${said[$usable copy]-ok}"; fi
  if has_failed logs && grep -q "^node $host|True|" "$work/$host" && grep -q "^connects $(address_of "$host") 10250 ok" "$work/$host"; then
    report_kubelet_request "$host"
  fi
  if has_failed blocked-write && is_still_blocking; then report_write "$(tell 'writes fail')" failed; fi
  if has_failed unreadable && [ -z "$slowest" ] && ! is_young kube-apiserver; then report_unreadable; fi
  if has_failed secret; then
    if [[ $error = */registry/* ]]; then
      report_unreadable
    elif [ -z "${said[$host unreadable]-}" ] || ! has_problem_before 68; then
      report_request "$(tell 'Secrets cannot be read')"
    fi
  fi
  for program in kube-controller-manager kube-scheduler; do
    # An API server that has just started rejects requests until it has read the roles.
    if ! has_failed "rejected-$program" || [ "${said[$host age-kube-apiserver]:-60}" -lt 60 ]; then continue; fi
    case $error in
      *forbidden*) found 68 4 "$host" 'the API rejects requests of %s: %s. %s' "$program" "$error" "$(restore_default_roles)" ;;
      *) found 68 4 "$host" 'the API rejects requests of %s: %s. %s' "$program" "$error" "$(restore_host)" ;;
    esac
  done
}
# The fault is on a host that holds the address, if any does.
restore_virtual_address() {
  local one holders=()
  for one in $masters $workers; do
    if [ -n "${said[$one holds]-}" ]; then holders+=("$one"); fi
  done
  holders+=("$host")
  local host=${holders[0]}
  unblock_or "$(tell 'Restart keepalived on %s, so that another master takes the address: %s. If that does not help: %s' "$host" \
    "$(at "$host" 'systemctl restart keepalived')" "$(repair 'systemctl status keepalived')")" "${holders[@]}"
}
# A log still names a webhook for a while after it was deleted.
is_still_blocking() {
  [[ ! $error =~ webhook\ \"([a-z0-9.-]+)\" ]] || grep -q "^webhook [^ ]* [^ ]* ${BASH_REMATCH[1]} " "$work/${usable:-$host}"
}
# One object that the API server cannot read makes every list of its kind fail.
report_unreadable() {
  if [[ $error =~ cacher\ \(([a-z0-9.-]+)\).*conversion\ webhook ]]; then
    found 69 4 '' 'the API cannot list %s, which stops namespace deletion and garbage collection: %s. Repair the conversion webhook, and do not delete the CRD. If all versions have the same schema, it can do without: %s' \
      "${BASH_REMATCH[1]}" "$error" "$own_kubectl patch crd ${BASH_REMATCH[1]} --type=merge -p '{\"spec\":{\"conversion\":{\"strategy\":\"None\",\"webhook\":null}}}'"
  elif has_problem_before 67; then
    # With a wrong encryption key, the objects are intact.
    found 67 4 "$host" 'its API server cannot read stored objects: %s. Fix the other problems first, then check again: %s' "$error" ./status.sh
  elif [ "${#safe[@]}" = 0 ] || ! report_stored_object; then
    found 67 4 "$host" 'its API server cannot read stored objects: %s. If an encryption key was removed, put it back. Otherwise save the object from etcd and delete it there, then %s' "$error" ./status.sh
  fi
}
# report_request WHAT: a request that depends only on the API server, its files and its default roles has failed with `error`.
report_request() {
  if [ -n "$slowest" ] || is_young kube-apiserver; then
    found 74 4 "$host" '%s: %s. etcd is slow, or the API server has just started. Check again in two minutes: %s' "$1" "$error" ./status.sh
  elif [[ $error = *imeout* || $error = *deadline* || $error = *'oo many requests'* || $error = *'again later'* ]]; then
    found 67 4 "$host" '%s: %s. Is a client flooding the API, or does a FlowSchema send requests to a priority level without capacity? Check with %s' "$1" "$error" \
      "$own_kubectl get flowschemas && $own_kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels"
  elif [[ $error = *orbidden* ]]; then
    found 67 4 "$host" '%s: %s. %s' "$1" "$error" "$(restore_default_roles)"
  elif [[ $error = *'"default" not found'* ]]; then
    found 76 4 '' '%s: %s. The controller manager creates it within a minute, if it works. Then check again: %s' "$1" "$error" ./status.sh
  else
    found 67 4 "$host" '%s: %s. Restore the files of its API server: %s' "$1" "$error" "$(restore_host)"
  fi
}
restore_default_roles() {
  tell 'Was a built-in role or binding changed? An API server restores them when it starts, except those with the annotation autoupdate=false: %s' \
    "$own_kubectl annotate clusterrole,clusterrolebinding -l kubernetes.io/bootstrapping=rbac-defaults --overwrite rbac.authorization.kubernetes.io/autoupdate=true > /dev/null && $(at "$usable" 'pkill -x kube-apiserver')"
}
# report_kubelet_request NODE: kubectl logs and exec need this request.
report_kubelet_request() {
  if [[ $error = *'dial tcp'* || $error = *imeout* || $error = *deadline* ]]; then
    found 77 4 "$1" 'the API server on %s cannot connect to its kubelet, so kubectl logs and exec fail: %s. %s' "$host" "$error" "$(unblock_or_inspect "$host" "$1")"
  elif [[ $error = *orbidden* ]]; then
    found 77 4 '' 'kubelets do not authorize the API server, so kubectl logs and exec fail: %s. Give its client certificate the role: %s' "$error" \
      "$own_kubectl create clusterrolebinding kube-apiserver-kubelet-client --clusterrole=system:kubelet-api-admin --user=kube-apiserver-kubelet-client"
  elif [[ $error = *'tls: internal error'* ]]; then
    found 77 4 "$1" 'its kubelet has no serving certificate, so kubectl logs and exec fail. %s' "$(issue_serving_certificate)"
  else
    found 77 4 "$1" 'the API server on %s and its kubelet do not accept each other, so kubectl logs and exec fail: %s. Restore its files: %s' "$host" "$error" "$(for_host "$1" restore_host)"
  fi
}
# save COMMAND FILE: the command that keeps an output privately, and never overwrites an earlier copy.
save() { echo "(umask 077; set -C; $1 > $2)"; }
# set_aside KIND NAME [NAMESPACE]
set_aside() {
  local object="${3:+-n $3 }$1 $2" file=$1-${3:+$3-}$2.yaml
  tell 'To go on without it, save and delete it (%s puts it back): %s' "kubectl create -f $file" \
    "$(save "$own_kubectl get $object -o yaml" "$file") && $own_kubectl delete $object"
}
report_discovery() {
  if [[ $error =~ APIs:\ ([a-z0-9.-]+)/([a-z0-9]+): ]]; then
    found 69 4 '' 'the API %s is unavailable, which stops namespace deletion and garbage collection. Repair the Service that %s shows. %s' \
      "${BASH_REMATCH[1]}/${BASH_REMATCH[2]}" "$own_kubectl get apiservice ${BASH_REMATCH[2]}.${BASH_REMATCH[1]}" "$(set_aside apiservice "${BASH_REMATCH[2]}.${BASH_REMATCH[1]}")"
  else
    report_request "$(tell 'API discovery fails')"
  fi
}
# report_write WHAT COPY [NAMESPACE]: a dry run has failed with `error`. If the same write of a running Pod's copy is `ok`, a rejection may be intended.
declare -A reported=()
report_write() {
  local kind='' name='' namespace='' severity=4 rank=63
  if [[ $error =~ webhook\ \"([a-z0-9.-]+)\" ]]; then
    read -r kind name _ <<< "$(lines_of "$usable" webhook | awk -v name="${BASH_REMATCH[1]}" '$3 == name')"
  elif [[ $error =~ ValidatingAdmissionPolicy\ .*\ with\ binding\ \'([a-z0-9.-]+)\' ]]; then
    kind=ValidatingAdmissionPolicyBinding name=${BASH_REMATCH[1]}
  elif [[ $error =~ (exceeded|failed|for)\ quota:\ ([a-z0-9.-]+) ]]; then
    kind=ResourceQuota name=${BASH_REMATCH[2]} namespace=${3:-default}
  elif [[ $error = *imeout* || $error = *deadline* ]] && [ -z "$slowest" ] && grep -q '^webhook ' "$work/$usable"; then
    found 63 4 '' '%s: %s. A webhook may hang. Find it in the log of the API server, then save and delete its configuration: %s' "$1" "$error" \
      "$own_kubectl -n kube-system logs kube-apiserver-$host | grep -i 'calling webhook' | tail"
    return
  elif [[ $error != *'is forbidden'* || $error = *'"default" not found'* ]]; then
    report_request "$1"
    return
  fi
  if [[ $2 = ok && $error != *'failed calling webhook'* ]]; then severity=0 rank=89; fi
  if [ -n "${reported[$kind ${name:-${3-}}]-}" ]; then return; fi
  reported[$kind ${name:-${3-}}]=yes
  if [ "$severity" = 0 ]; then
    found "$rank" 0 '' 'a policy rejects the test object of this script, so writing it was not checked: %s. If that is not intended, see %s' "$error" \
      "$own_kubectl get ${namespace:+-n $namespace }${kind:-limitranges} ${name:+$name }-o yaml"
  elif [ -n "$name" ]; then
    found "$rank" 4 '' '%s, because of the %s %s: %s. %s' "$1" "$kind" "$name" "$error" "$(set_aside "${kind,,}" "$name" "$namespace")"
  elif [[ -n ${3-} && $error = *'violates PodSecurity'* ]]; then
    found "$rank" 4 '' '%s: %s. They need privileges: %s' "$1" "$error" "$own_kubectl label namespace $3 --overwrite pod-security.kubernetes.io/enforce=privileged"
  else
    found "$rank" 4 '' '%s: %s. Check the limits and labels of the namespace: %s' "$1" "$error" "$own_kubectl describe namespace ${3:-default}"
  fi
}

# --- objects in etcd that the API server cannot read

# report_stored_object: advises removing the object that `error` is about. It fails if the error names neither a key nor a kind.
report_stored_object() {
  local key prefix
  if [[ $error =~ \"(/registry/[A-Za-z0-9./:@_-]+)\" ]]; then
    key=${BASH_REMATCH[1]}
    if [ -n "${reported[$key]-}" ]; then return 0; fi
    reported["$key"]=yes
    # The log still names an object for a while after it was deleted. Only the name of an encryption key is shown of its value.
    prefix=$(shared="$shared key" on "${safe[0]}" 2> /dev/null << 'HOST' || echo '?'
etcdctl get "$key" --print-value-only | tr -c 'a-zA-Z0-9:._-' '?' | sed -E 's/^(k8s:enc:[^:]*:[^:]*:[^:?]*|k8s|.).*/\1/'
HOST
    )
    if [ -z "$prefix" ]; then return 0; fi
    found 67 4 '' 'the API cannot read the object %s, so lists of its kind fail: %s. Its stored value begins with %s. If that names an encryption key that you still have, add the key to the encryption configuration. Otherwise save the value and delete it: %s' "$key" "$error" "$prefix" \
      "$(save "$(etcdctl_at "${safe[0]}" "get $key -w json")" "etcd${key//\//-}.json") && $(etcdctl_at "${safe[0]}" "del $key")"
  elif [[ $error =~ cacher\ \(([a-z0-9]+) ]]; then
    found 67 4 '' 'the API cannot read some stored %s: %s. Find the one for which kubectl get fails, among the last written keys. Save it with get -w json, then delete it with del: %s' "${BASH_REMATCH[1]}" "$error" \
      "$(etcdctl_at "${safe[0]}" "get /registry/${BASH_REMATCH[1]}/ --prefix --keys-only --sort-by=MODIFY --order=DESCEND --limit=5")"
  else
    return 1
  fi
}

# --- whether the objects and controllers of the cluster work

IFS= read -r -d '' cluster_questions << 'HOST' || true
# What cannot be answered is left out, and the errors that arrive are those of ssh alone.
set +e
exec 2> /dev/null
unwell='' pending=()
# The Go programs below run for a moment only. With one thread and less garbage collection, they take less from a busy master.
export GOMAXPROCS=1 GOGC=300
# in_background COMMAND...: its lines are printed at the end, so that they do not mix with others.
in_background() {
  local output
  exec {output}< <("$@")
  pending+=("$output")
}
wait_for_background() {
  local output lines
  for output in ${pending[@]+"${pending[@]}"}; do
    IFS= read -r -d '' lines <&"$output"
    printf %s "$lines"
  done
  pending=()
}
# Without the last line, the connection has closed too early.
finish() {
  wait_for_background
  echo 'end yes'
}
# word NAME: quoted for any shell. The operator types it after `rm -r`, where "member copy" must not become "member".
word() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
# try WORD COMMAND...: prints the command's output, then the word, and `ok` or the last line of the error.
try() {
  local error
  if { error=$("${@:2}" 2>&1 >&3); } 3>&1; then echo "$1 ok" && return; fi
  # The rejection of a policy engine goes on for several lines.
  error=$({ grep -E '^(Error from server|error:)' <<< "$error" || grep -v -e '^Warning: ' -e '^See ' -e '^$' <<< "$error"; } | tail -n 1)
  error=${error#error: }
  error=${error#Error from server*: }
  error=${error#error when creating \"STDIN\": }
  error=${error:0:400}
  echo "$1 ${error:-failed}"
}
server=https://$address:6443
own() { kubectl --server="$server" --request-timeout=8s "$@"; }
# A webhook has ten seconds by default, and only then does the error name it.
dry_run() { own --request-timeout=15s create --dry-run=server --validate=false -f - "$@" > /dev/null; }
IFS= read -r -d '' template << 'TEMPLATE'
{{- range .items}}{{$kind := .kind}}{{$name := .metadata.name}}{{$namespace := .metadata.namespace}}
{{- if eq $kind "Node"}}
{{if .spec.unschedulable}}cordoned-node{{else}}open-node{{end}} {{$name}}
{{- with .metadata.annotations}}{{if index . "flannel.alpha.coreos.com/backend-type"}}
flannel-node yes
{{- end}}{{end}}
{{- else if eq $kind "DaemonSet"}}
daemon-set {{$namespace}} {{$name}} {{.status.desiredNumberScheduled}} {{.status.numberReady}}
{{- else if eq $kind "Deployment"}}{{if ne (print .metadata.generation) (print .status.observedGeneration)}}
waiting-deployment {{$namespace}}/{{$name}} {{.status.observedGeneration}}
{{- end}}
{{- else if eq $kind "EndpointSlice"}}{{$service := index .metadata.labels "kubernetes.io/service-name"}}{{range .endpoints}}{{if .conditions.ready}}
backend {{$namespace}}/{{$service}} {{index .addresses 0}}
{{- end}}{{end}}
{{- else if eq $kind "Lease"}}
lease {{$name}} {{or .spec.holderIdentity "-"}} {{.spec.renewTime}}
{{- else if eq $kind "Pod"}}
{{- if and (eq $namespace "kube-system") .metadata.labels}}{{if and (eq (print (index .metadata.labels "k8s-app")) "kube-dns") (not .metadata.deletionTimestamp)}}
dns-pod {{$name}} {{or .spec.nodeName "-"}} {{or .status.podIP "-"}} {{range .status.conditions}}{{if eq .type "Ready"}}{{.status}}{{end}}{{end}}
{{- end}}{{end}}
{{- if eq .status.phase "Pending"}}
pending {{$namespace}}/{{$name}}
{{- if and (eq .spec.schedulerName "default-scheduler") (not .spec.nodeName) (not .status.conditions)}}
unscheduled {{.metadata.creationTimestamp}} {{$namespace}}/{{$name}}
{{- end}}{{end}}
{{- else if or (eq $kind "ConfigMap") (eq $kind "Service")}}
object {{$kind}}/{{$name}}
{{- else}}{{range .webhooks}}
webhook {{$kind}} {{$name}} {{.name}} {{.failurePolicy}} {{with .clientConfig.service}}{{.namespace}}/{{.name}}{{else}}-{{end}}
{{- end}}{{end}}{{end}}
TEMPLATE
# list WORD ARGUMENT...: prints a line for each object, and then whether the list is complete.
list() { try "listed-$1" own get "${@:2}" -o "go-template=$template"; }
list_objects() {
  local lines services waiting
  lines=$(list objects nodes,daemonsets,deployments,validatingwebhookconfigurations,mutatingwebhookconfigurations --all-namespaces)
  echo "$lines"
  services=$(awk '$1 == "webhook" && $5 == "Fail" && sub(/.*\//, "", $6) { printf ",%s", $6 }' <<< "$lines")
  list backends endpointslices --all-namespaces --selector="kubernetes.io/service-name in (kubernetes,kube-dns,d8-kube-dns$services)"
  # Controllers act within seconds, so a Deployment that waits in two looks has none.
  waiting=$(grep '^waiting-deployment ' <<< "$lines") || return
  sleep 5 && list again deployments --all-namespaces | grep -xF -e "$waiting" | sed 's/^waiting-deployment/unobserved/'
}
list_system_objects() {
  local word rest name holder renewed
  list system lease/kube-{controller-manager,scheduler} configmap/{kube-proxy,coredns,kubeadm-config,kubelet-config} service/kube-dns -n kube-system --ignore-not-found |
    while read -r word rest; do
      if [ "$word" != lease ]; then echo "$word $rest" && continue; fi
      read -r name holder renewed <<< "$rest"
      echo "lease-$name $(($(date +%s) - $(date -d "$renewed" +%s || echo 0))) ${holder%_*}"
    done
}
create_others() {
  dry_run << 'OBJECTS'
{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "kvorum-status", "namespace": "default"}}
{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "kvorum-status", "namespace": "default"}}
{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "kvorum-status"}}
{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "kvorum-status", "namespace": "default"}, "spec": {"ports": [{"port": 80}]}}
{"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "kvorum-status", "namespace": "default"}, "spec": {"selector": {"matchLabels": {"app": "a"}},
  "template": {"metadata": {"labels": {"app": "a"}}, "spec": {"containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10"}]}}}}
OBJECTS
}
# A policy may reject the test Pod on purpose. If it also rejects a copy of a running Pod, that Pod could not be replaced.
create_copy() {
  local namespace name
  read -r namespace name < <(own get pods --all-namespaces --field-selector=status.phase=Running \
    -o 'go-template={{range .items}}{{if .metadata.generateName}}{{.metadata.namespace}} {{.metadata.name}}{{"\n"}}{{end}}{{end}}' |
    awk '{ last = $0 } $1 !~ /^(kube-|d8-)/ && !own { own = $0 } END { print own ? own : last }')
  if [ -z "$name" ]; then return 0; fi
  own -n "$namespace" get pod "$name" -o yaml | sed -E -e '/^  (uid|resourceVersion|nodeName):/d' -e 's/^  name: .*/  name: kvorum-status/' | dry_run
}
# may OWNER USER VERB RESOURCE[.GROUP][/SUBRESOURCE] [GROUP]: prints the review. The owner is what has to be restored.
may() {
  local resource=${4%%[./]*} group='' subresource=''
  if [[ $4 =~ \.([^/]*) ]]; then group=${BASH_REMATCH[1]}; fi
  if [[ $4 = */* ]]; then subresource=${4#*/}; fi
  printf '{"apiVersion": "authorization.k8s.io/v1", "kind": "SubjectAccessReview", "spec": {"uid": "%s", "user": "%s", "groups": ["system:authenticated", "%s"],
    "resourceAttributes": {"verb": "%s", "group": "%s", "resource": "%s", "subresource": "%s"}}}\n' "$1" "$2" "${5:-system:serviceaccounts}" "$3" "$group" "$resource" "$subresource"
}
list_reviews() {
  local account=system:serviceaccount:kube-system app namespace name user
  may built-in system:kube-scheduler create pods/binding
  may built-in system:kube-controller-manager create serviceaccounts/token
  may built-in "$account:deployment-controller" create replicasets.apps
  for name in replicaset daemon-set statefulset job; do may built-in "$account:$name-controller" create pods; done
  may built-in "$account:endpointslice-controller" create endpointslices.discovery.k8s.io
  may built-in "$account:node-controller" patch nodes
  may built-in "$account:namespace-controller" delete namespaces
  may built-in "$account:generic-garbage-collector" delete pods
  may built-in "$account:certificate-controller" update certificatesigningrequests.certificates.k8s.io/status
  may rotation "system:node:$host" create certificatesigningrequests.certificates.k8s.io/selfnodeclient system:nodes
  while IFS='|' read -r app namespace name user _; do
    user=system:serviceaccount:$namespace:${user:-default}
    case $app in
      kube-proxy | kube-dns) may "$name" "$user" watch services && may "$name" "$user" watch endpointslices.discovery.k8s.io ;;
      flannel) may "$name" "$user" watch nodes && may "$name" "$user" patch nodes/status ;;
    esac
  done <<< "$workloads"
}
review_rights() {
  list_reviews | own create --validate=false -f - -o 'go-template={{if not .status.allowed}}{{with .spec}}denied {{.uid}} {{.user}} {{with .resourceAttributes}}{{.verb}} {{.resource}}{{with .subresource}}/{{.}}{{end}}{{end}}{{end}}{{"\n"}}{{end}}'
}
create_replacements() {
  local namespace name labels spec
  while IFS='|' read -r _ namespace name _ labels spec; do
    printf '{"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "%s.%s", "namespace": "%s", "labels": %s}, "spec": %s}\n' "$namespace" "$name" "$namespace" "$labels" "$spec"
  done <<< "$workloads" | dry_run --as=system:serviceaccount:kube-system:daemon-set-controller
}
check_system_pods() {
  local workloads
  workloads=$(own get daemonsets,deployments --all-namespaces --selector='k8s-app in (kube-dns,kube-proxy,flannel,cilium,calico-node)' \
    -o 'jsonpath={range .items[*]}{.metadata.labels.k8s-app}|{.metadata.namespace}|{.metadata.name}|{.spec.template.spec.serviceAccountName}|{.spec.template.metadata.labels}|{.spec.template.spec}{"\n"}{end}') ||
    { echo 'listed-rights the workloads of DNS and the network cannot be listed' && return; }
  if [ -n "$workloads" ]; then try replacement create_replacements & fi
  try listed-rights review_rights
  wait
}
in_background list_objects
in_background list_system_objects
in_background list dns-pods pods -n kube-system --selector=k8s-app=kube-dns
in_background list pending-pods pods --all-namespaces --field-selector=status.phase=Pending --selector='k8s-app!=kube-dns'
in_background try others create_others
in_background check_system_pods
if [ -n "$is_pod_rejected" ]; then in_background try copy create_copy; fi
reach_kubelet() { own get --raw "/api/v1/nodes/$1/proxy/healthz" > /dev/null; }
for node in $ready_workers; do in_background try "worker-logs $node" reach_kubelet "$node"; done
echo "two-minutes-ago $(date -u -d '2 minutes ago' +%FT%TZ)"
finish
HOST
# sample_workers NAME...: a sample is enough for a large cluster.
sample_workers() { echo "${*:1:10}"; }
# early_questions HOST: in a healthy cluster the first master is the one to ask, so it gets these questions along with its own.
early_questions() {
  if [ "$1" != "${masters%% *}" ]; then return; fi
  # shellcheck disable=SC2086 # one word for each worker
  printf 'ask_early() {\nis_pod_rejected="" ready_workers=%q\n%s}\n' "$(sample_workers $workers)" "$cluster_questions"
}
# ask_cluster: asks the first master that has administrator access about the objects of the cluster. It sets `usable` to that master.
ask_cluster() {
  local shared="$shared is_pod_rejected ready_workers" is_pod_rejected='' ready_workers ready=() early
  for host in $masters; do
    if [[ ${said[$host admin]-} = ok && -z ${said[$host empty]-}${said[$host stranger]-} ]]; then usable=$host && break; fi
  done
  if [ -z "$usable" ]; then return; fi
  if [ "${said[$usable pod]-ok}" != ok ]; then is_pod_rejected=yes; fi
  for name in $workers; do
    if [ "${#ready[@]}" -lt 10 ] && grep -q "^node $name|True|" "$work/$usable"; then ready+=("$name"); fi
  done
  ready_workers=${ready[*]-} early=$(lines_of "$usable" early)
  # shellcheck disable=SC2086 # one word for each worker
  if [[ $early = *$'\nend yes' && -z $is_pod_rejected && $ready_workers = "$(sample_workers $workers)" ]]; then
    printf '%s\n' "$early" >> "$work/$usable"
  else
    ask_host "$usable" <<< "$cluster_questions"
  fi
  hear "$usable"
}

check_cluster() {
  local error word node
  if [ -z "$usable" ]; then
    if [ "$code" = 0 ]; then found 10 5 '' 'no master has tried the requests of clients. Run again: %s' ./status.sh; fi
    return
  fi
  host=$usable
  for word in objects system backends dns-pods pending-pods rights; do
    if [ "${said[$host listed-$word]-}" = ok ]; then continue; fi
    # With another problem, that one is the likely cause.
    if [ "$code" = 0 ]; then found 10 5 '' 'the objects of the cluster could not be checked: %s. Run again: %s' "${said[$host listed-$word]-$(last_of_ssh "$host")}" ./status.sh; fi
    return
  done
  if has_failed others; then report_write "$(tell 'objects cannot be created')" ok; fi
  while read -r node error; do
    # A worker that this script cannot reach may be out of the masters' reach on purpose, too.
    if [[ $error != ok && -n ${said[$node end]-} && -z ${said[$node stopped-kubelet]-} ]]; then report_kubelet_request "$node"; fi
  done < <(lines_of "$host" worker-logs)
  check_webhooks
  check_rights
  check_replacements
  check_controllers
  check_pod_network
  check_dns
  for host in $masters $workers; do
    if [ -n "${said[$host end]-}" ] && is_ready "$host"; then check_node_network; fi
  done
}
is_ready() { grep -q "^node $1|True|" "$work/$usable"; }

check_rights() {
  local owner user request
  while read -r owner user request; do
    case $owner in
      # It depends on the platform.
      rotation) ;;
      built-in) found 68 4 '' '%s may no longer %s. %s' "$user" "$request" "$(restore_default_roles)" ;;
      *) found 68 4 '' '%s may no longer %s, so it misses changes, and fails at its next start. Restore its rights: %s' "$owner" "$request" "$(restore_addon "$owner" "$(by_hand)")" ;;
    esac
  done < <(lines_of "$usable" denied | awk '!seen[$1]++')
}

check_replacements() {
  local namespace=kube-system name=''
  host=$usable
  # Missing rights of the controller have been reported.
  if ! has_failed replacement || [[ $error = *'cannot create resource'* ]]; then return; fi
  if [[ $error =~ pods\ \"([a-z0-9-]+)\.([a-z0-9.-]+)\" ]]; then namespace=${BASH_REMATCH[1]} name=${BASH_REMATCH[2]}; fi
  if [[ -n $name && $error = *'service account'* ]]; then
    found 68 4 '' 'the Pods of %s could not be replaced: %s. Restore it: %s' "$name" "$error" "$(restore_addon "$name" "$(by_hand)")"
  else
    report_write "$(tell 'the Pods of DNS or the network could not be replaced')" failed "$namespace"
  fi
}

# Whatever the problem is, a recent change is a likely cause. A master that is down, or a changed host, needs no such hint.
show_recent_changes() {
  local minutes manager object namespace changes='' newest=''
  if [ -z "$usable" ] || [ "$code" != 4 ] || has_problem_before 63 || grep -qs '^differs ' "$work"/*; then return; fi
  ask_host "$usable" << 'HOST'
# What cannot be answered is left out, and the errors that arrive are those of ssh alone.
set +e
exec 2> /dev/null
unwell='' pending=()
# The Go programs below run for a moment only. With one thread and less garbage collection, they take less from a busy master.
export GOMAXPROCS=1 GOGC=300
# in_background COMMAND...: its lines are printed at the end, so that they do not mix with others.
in_background() {
  local output
  exec {output}< <("$@")
  pending+=("$output")
}
wait_for_background() {
  local output lines
  for output in ${pending[@]+"${pending[@]}"}; do
    IFS= read -r -d '' lines <&"$output"
    printf %s "$lines"
  done
  pending=()
}
# Without the last line, the connection has closed too early.
finish() {
  wait_for_background
  echo 'end yes'
}
# word NAME: quoted for any shell. The operator types it after `rm -r`, where "member copy" must not become "member".
word() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
# try WORD COMMAND...: prints the command's output, then the word, and `ok` or the last line of the error.
try() {
  local error
  if { error=$("${@:2}" 2>&1 >&3); } 3>&1; then echo "$1 ok" && return; fi
  # The rejection of a policy engine goes on for several lines.
  error=$({ grep -E '^(Error from server|error:)' <<< "$error" || grep -v -e '^Warning: ' -e '^See ' -e '^$' <<< "$error"; } | tail -n 1)
  error=${error#error: }
  error=${error#Error from server*: }
  error=${error#error when creating \"STDIN\": }
  error=${error:0:400}
  echo "$1 ${error:-failed}"
}
server=https://$address:6443
own() { kubectl --server="$server" --request-timeout=8s "$@"; }
# A webhook has ten seconds by default, and only then does the error name it.
dry_run() { own --request-timeout=15s create --dry-run=server --validate=false -f - "$@" > /dev/null; }
# shellcheck disable=SC2016 # the variables are the template's
template='{{range .items}}{{$object := .}}{{range .metadata.managedFields}}{{if not .subresource}}{{.time}} {{urlquery .manager}} {{$object.kind}} {{urlquery $object.metadata.name}} {{with $object.metadata.namespace}}{{.}}{{end}}{{"\n"}}{{end}}{{end}}{{end}}'
kinds=apiservices,validatingwebhookconfigurations,mutatingwebhookconfigurations,validatingadmissionpolicybindings,flowschemas,prioritylevelconfigurations
kinds+=,priorityclasses,clusterroles,clusterrolebindings,namespaces,nodes,resourcequotas,limitranges,networkpolicies,services
{
  own get "$kinds,configmaps,daemonsets,deployments" -n kube-system --show-managed-fields -o "go-template=$template"
  own get configmaps,daemonsets -n kube-flannel --show-managed-fields -o "go-template=$template"
} | awk -v since="$(date -u -d '1 day ago' +%FT%TZ)" '$1 > since && $2 !~ /^(kube-|kubectl-rollout|kubeadm|kubelet|flannel|api-priority|clusterrole-aggr|deckhouse|bashible)/' |
  sort -r | awk '!seen[$3, $4]++ && ++count <= 3' | while read -r time manager kind name namespace; do
  echo "recent-change $((($(date +%s) - $(date -d "$time" +%s)) / 60)) $manager ${kind,,}/${name//%3A/:} $namespace"
done
HOST
  while read -r minutes manager object namespace; do
    changes+=", $(tell '%s by %s %s min ago' "$object" "$manager" "$minutes")"
    : "${newest:=${namespace:+-n $namespace }$object}"
  done < <(lines_of "$usable" recent-change)
  if [ -n "$newest" ]; then found 86 0 '' 'the latest changes that affect the whole cluster are %s. If no other advice helps, check them: %s' "${changes#, }" "$own_kubectl get $newest -o yaml"; fi
}

check_webhooks() {
  local kind name policy service
  while read -r kind name _ policy service; do
    if [[ $policy != Fail || $service = - || -n ${reported[$kind $name]-} ]] || grep -q "^backend $service " "$work/$usable"; then continue; fi
    reported["$kind $name"]=yes
    found 69 4 '' 'the %s %s rejects the requests that it covers, because its Service %s has no ready Pod. %s' "$kind" "$name" "$service" "$(set_aside "${kind,,}" "$name")"
  done < <(lines_of "$usable" webhook)
}

check_controllers() {
  local program age holder runners name waiting
  for program in kube-controller-manager kube-scheduler; do
    runners=()
    for host in $masters; do
      if [[ ${state[$host]}/${said[$host api]-} = answers/ready && -z ${said[$host stopped-$program]-} ]]; then runners+=("$host"); fi
    done
    if [ "${#runners[@]}" = 0 ]; then continue; fi
    read -r age holder <<< "${said[$usable lease-$program]-}"
    host=${runners[0]}
    for name in "${runners[@]}"; do
      if [ "${name%%.*}" = "${holder%%.*}" ]; then host=$name; fi
    done
    if [ -z "$age" ] || [ "${age#-}" -gt 60 ]; then
      if has_problem_before 69; then continue; fi
      found 69 4 '' 'no %s is active: its lease was last renewed %s s ago, by %s. Delete the lease, so that a master takes it within a minute: %s. If none does: %s' "$program" "${age:-?}" "${holder:--}" \
        "$own_kubectl -n kube-system delete lease $program" "$(restore_manifest "$program")"
      continue
    fi
    if [ "$program" = kube-scheduler ]; then
      waiting=$(lines_of "$usable" unscheduled | awk -v before="${said[$usable two-minutes-ago]-}" '$1 < before && !seen++ { print "Pod", $2 }')
    else
      waiting=$(lines_of "$usable" unobserved | awk 'NR == 1 { print "Deployment", $1 }')
    fi
    if [ -n "$waiting" ] && ! has_problem_before 69; then
      found 69 4 '' '%s on %s holds the lease, but has not handled the %s. Restart it: %s. If that does not help within two minutes: %s' "$program" "$holder" "$waiting" \
        "$(at "$host" "pkill -KILL -x ${program:0:15}")" "$(restore_manifest "$program")"
    fi
  done
  name=$(lines_of "$usable" cordoned-node | xargs)
  if [ -n "$name" ] && [ -z "$lock_holder$unfinished" ]; then
    # Masters usually have a taint, so they do not count as a place for Pods while there are workers.
    waiting=$(lines_of "$usable" open-node | grep -vxF -e "${masters// /$'\n'}" || true)
    if [[ -z $waiting && -n $workers ]] || ! grep -q '^open-node ' "$work/$usable"; then
      found 76 4 '' 'no worker accepts new Pods, because these nodes are cordoned: %s. %s' "$name" "$own_kubectl uncordon $name"
    else
      found 91 0 '' 'these nodes are cordoned: %s. If their maintenance is over: %s' "$name" "$own_kubectl uncordon $name"
    fi
  fi
}

# --- the Pod network, Services and DNS

has_object() { grep -qx "object $1" "$work/$usable"; }

network=''
check_pod_network() {
  local namespace name desired ready unready all planned=0 wanted proxy=''
  all=$(grep -c '^node ' "$work/$usable" || true) unready=$(lines_of "$usable" node | grep -vc '^[^|]*|True|' || true)
  planned=$(lines_of "$usable" node | cut -d '|' -f 1 | grep -cxFf <(tr ' ' '\n' <<< "$masters $workers") || true)
  while read -r namespace name desired ready; do
    case $namespace/$name in
      *windows*) continue ;;
      */kube-proxy | */d8-kube-proxy) proxy=yes ;;
      */*flannel*) network=${network:-flannel} ;;
      d8-cni-*/agent | d8-cni-*/simple-bridge | */cilium | */calico-node | */canal | */weave-net | */kube-router | */antrea-agent | */kube-ovn-cni) network=other ;;
      *) continue ;;
    esac
    # Another Pod network may have replaced it, and a DaemonSet for another architecture has no nodes.
    if [ "$desired" = 0 ] && [[ $network = other || $network$name = flannel*flannel-ds-* ]]; then continue; fi
    # Other DaemonSets may share the nodes among them.
    case $name in kube-proxy | flannel | kube-flannel-ds) wanted=$planned ;; *) wanted=$((all < 2 ? all : 2)) ;; esac
    # Nodes that are not Ready have been reported.
    if [ $((desired - ready)) -gt "$unready" ] || { [ "$desired" -lt "$wanted" ] && [ "$(count_running_pods)" -lt "$wanted" ]; }; then
      found 73 4 '' 'the DaemonSet %s has ready Pods on %s of %s nodes. See why: %s. If it was changed: %s' "$namespace/$name" "$ready" "$all" \
        "$own_kubectl -n $namespace get pods -o wide" "$(restore_addon "$name" "$own_kubectl -n $namespace rollout undo daemonset $name")"
    fi
  done < <(lines_of "$usable" daemon-set | sort -s -k 3,3nr)
  # Other Pod networks can replace kube-proxy.
  if [[ -z $proxy && $network != other ]] && { has_object ConfigMap/kube-proxy || [ -n "${said[$usable has-kube-proxy]-}" ]; }; then
    found 73 4 '' 'the DaemonSet kube-proxy is missing, so changes of Services have no effect. Create it again: %s' "$(restore_addon kube-proxy "$(by_hand)")"
  fi
  if [[ -z $network && -n ${said[$usable flannel-node]-} ]]; then
    found 73 4 '' 'the nodes use flannel, but its DaemonSet is missing. Create it again: %s' "$(restore_addon network "$(by_hand)")"
  elif [ -z "$network" ]; then
    found 93 0 '' 'the Pod network was not checked, because no DaemonSet of a known one exists. If it was deleted: %s' "$(restore_addon network "$own_kubectl get daemonsets -A")"
  fi
}

# The status of a DaemonSet may leave out a Node that was registered again, although its Pod still runs.
count_running_pods() {
  shared="$shared namespace" on "$usable" 2> /dev/null << 'HOST' | grep -cxE "$name-[a-z0-9]{5}" || true
kubectl "--server=https://$address:6443" --request-timeout=8s -n "$namespace" get pods --field-selector=status.phase=Running -o 'go-template={{range .items}}{{.metadata.name}}{{"\n"}}{{end}}'
HOST
}

check_dns() {
  local places name node failing=() restart="$own_kubectl -n kube-system rollout restart deployment -l k8s-app=kube-dns"
  places=$(lines_of "$usable" dns-pod | awk '$4 == "True" { print $2 }' | sort -u | xargs)
  if ! grep -q '^dns-pod ' "$work/$usable" && ! has_object ConfigMap/coredns && [[ -z ${said[$usable has-coredns]-} || ${said[$usable dns]-ok} = ok ]]; then
    found 93 0 '' 'DNS was not checked, because the cluster has no CoreDNS. See %s' "$own_kubectl -n kube-system get pods"
    return
  elif [ -z "$places" ]; then
    found 73 4 '' 'no DNS Pod is ready, so Pods cannot resolve names. See why: %s. If CoreDNS was changed or deleted: %s' \
      "$own_kubectl -n kube-system logs -l k8s-app=kube-dns --tail=5" "$(restore_addon coredns "$restart")"
    return
  fi
  for host in $masters $workers; do
    if [ "${said[$host dns]-ok}" != ok ] && is_ready "$host"; then failing+=("$host"); fi
  done
  if [ "${#failing[@]}" != 0 ]; then report_dns; fi
  while read -r name node _; do
    if ! is_ready "$node"; then continue; fi
    found 74 4 '' 'the DNS Pod %s on %s is not ready. If it is more than two minutes old, see why: %s. If CoreDNS was changed: %s' "$name" "$node" \
      "$own_kubectl -n kube-system describe pod $name" "$(restore_addon coredns "$restart")"
    return
  done < <(lines_of "$usable" dns-pod | grep -v ' True$')
  if [[ $places != *' '* ]] && [ "$(grep -c '^node [^|]*|True|' "$work/$usable")" -gt 1 ]; then
    found 88 0 '' 'all DNS Pods are on %s. If it fails, names do not resolve for six minutes. Spread them: %s' "$places" "$restart"
  fi
}
# Asking each DNS Pod directly tells the Service, the Pod network and CoreDNS apart.
report_dns() {
  local shared="$shared dns_pods" dns_pods node result silent
  dns_pods=$(lines_of "$usable" dns-pod | awk '$4 == "True" { print $2 "=" $3 }')
  for host in "${failing[@]}"; do ask_dns_pods "$host" & done
  wait
  for host in "${failing[@]}"; do
    silent='' result=$(lines_of "$host" direct | grep -v -e ' ok' -e ' timeout$' | tail -n 1 || true)
    while read -r node _; do silent=$node; done < <(lines_of "$host" direct | grep ' timeout$' || true)
    if [ -n "$result" ]; then
      found 73 4 '' 'CoreDNS answers %s for the name kubernetes.default. Check its Corefile and its rights, or restore it: %s' "${result#* }" "$(restore_addon coredns "$own_kubectl -n kube-system edit configmap coredns")"
    elif [ "${state[${silent:--}]-}" = gone ]; then
      # That master has been reported.
      continue
    elif [ "$silent" = "$host" ] && ! grep -qs '^direct .* ok' "$work"/*; then
      found 72 4 '' 'no DNS Pod answers, not even on its own node. %s' \
        "$(unblock_or "$(tell 'Check for a NetworkPolicy in kube-system, or restore CoreDNS: %s' "$(restore_addon coredns "$own_kubectl -n kube-system edit configmap coredns")")" "$host")"
    elif [ -n "$silent" ]; then
      found 73 4 "$host" 'it cannot reach the DNS Pod on %s, so the Pod network between them is broken. %s' "$silent" "$(repair_pod_network "$host" "$silent")"
    elif ! grep -qE '^backend kube-system/(d8-)?kube-dns ' "$work/$usable"; then
      found 73 4 '' 'the DNS Pods answer, but the Service kube-dns is missing or selects none of them. Restore it: %s' "$(restore_addon coredns "$own_kubectl -n kube-system describe service kube-dns")"
    elif ! grep -qsx 'dns ok' "$work"/*; then
      found 73 4 '' 'the DNS Pods answer, but the DNS Service at %s answers no node. If %s shows another address or port: %s. Otherwise restore kube-proxy: %s' "${said[$host dns-address]}" \
        "$own_kubectl -n kube-system get service kube-dns -o yaml" "$(restore_addon coredns "$(by_hand)")" "$(restore_addon kube-proxy "$(restart_network "$host")")"
    else
      found 73 4 "$host" 'it can reach the DNS Pods, but not the DNS Service at %s. %s' "${said[$host dns-address]}" "$(repair_pod_network "$host")"
    fi
  done
}
ask_dns_pods() {
  ask_host "$1" << 'HOST'
set +e
exec 2> /dev/null
# resolve SERVER: `ok` and the IPv4 address of the Service kubernetes, `timeout`, or the DNS response code.
resolve() {
  local label name='' type='\x01' bytes
  if [[ $1 = *:* ]]; then type='\x1c'; fi
  for label in kubernetes default svc ${domain//./ }; do printf -v name '%s\\x%02x%s' "$name" "${#label}" "$label"; done
  # dd sends the query as one packet: printf would end one at each byte that is a newline.
  read -ra bytes < <({
    printf '%b' "kv\\x01\\0\\0\\x01\\0\\0\\0\\0\\0\\0$name\\0\\0$type\\0\\x01" | dd bs=512 iflag=fullblock status=none >&3
    timeout 3 dd bs=512 count=1 status=none <&3 | od -An -v -tu1 -w512
  } 3<> "/dev/udp/$1/53")
  case ${bytes[3]:+$((bytes[3] % 16))/${bytes[7]}} in
    '') echo timeout ;;
    0/0) echo 'no record' ;;
    0/*) if [ "${bytes[*]: -6:2}" = '0 4' ]; then printf 'ok %s.%s.%s.%s\n' "${bytes[@]: -4}"; else echo ok; fi ;;
    2/*) echo SERVFAIL ;;
    3/*) echo NXDOMAIN ;;
    *) echo REFUSED ;;
  esac
}
read -r dns_address domain < <(awk '
  { gsub(/["[\],]/, "") }
  is_next { address = $2; is_next = 0 }
  /^clusterDNS:/ { address = $2; is_next = NF == 1 }
  /^clusterDomain:/ { domain = $2 }
  END { if (address && domain) print address, domain }' /var/lib/kubelet/config.yaml)
for pod in $dns_pods; do
  result=$(resolve "${pod#*=}")
  if [[ $result != ok* ]]; then result=$(resolve "${pod#*=}"); fi
  echo "direct ${pod%=*} $result"
done
HOST
}

# Whether a Ready node could start a Pod, and whether that Pod would reach the Services.
check_node_network() {
  local error program package pod
  if [ -n "${said[$host lacks-program]-}" ]; then
    read -r program package <<< "${said[$host lacks-program]}"
    found 72 4 "$host" 'it cannot start Pods, because the program %s is missing or damaged. Install it again: %s' "$program" \
      "$(if [ -n "$package" ]; then at "$host" "apt-get install --reinstall -y $package"; else restore_host; fi)"
  elif [[ -n ${said[$host other-network]-} && $network = flannel ]]; then
    found 72 4 "$host" 'new Pods get their network from %s, and not from flannel. Move it away: %s' "${said[$host other-network]}" "$(at "$host" "mv ${said[$host other-network]} /root/")"
  elif [[ -n ${said[$host flannel-lacks]-} && $network = flannel ]]; then
    found 72 4 "$host" 'it cannot start Pods, because %s is missing or damaged. flannel writes it when its Pod starts: %s' "${said[$host flannel-lacks]}" "$(restart_network "$host")"
  elif [[ -n ${said[$host stale-bridge]-} && $network = flannel ]]; then
    found 72 4 "$host" 'it cannot start Pods, because the bridge cni0 has %s, which is not in its subnet. %s' "${said[$host stale-bridge]}" "$(restore_host)"
  elif [[ -n ${said[$host no-pod-addresses]-} && $network = flannel ]]; then
    found 72 4 "$host" 'it cannot start Pods, because all %s addresses of its subnet are reserved. Release those of Pods that are gone: %s' "${said[$host no-pod-addresses]}" \
      "$(at "$host" 'ls /run/containerd/io.containerd.runtime.v2.task/k8s.io | grep -LFf - /var/lib/cni/networks/*/[0-9]* | xargs -r rm')"
  elif read -r pod error <<< "${said[$host no-sandbox]-}" && grep -qxF "pending $pod" "$work/$usable"; then
    found 74 4 "$host" 'it cannot start the Pod %s: %s. If other Pods do not start there either, restart its network Pods: %s. If that does not help: %s' "$pod" "$error" "$(restart_network "$host")" "$(restore_host)"
  fi
  # The rest follows from any problem of the API or the network.
  if has_problem_before 74 || is_any_api_young; then return; fi
  for program in kube-proxy coredns flannel; do
    if ! has_failed "cannot-watch-$program"; then continue; fi
    found 75 4 "$host" '%s cannot read from the API, so it misses changes: %s. %s' "$program" "$error" \
      "$(unblock_or "$(tell 'Restore it: %s' "$(restore_addon "$program" "$(restart_network "$host")")")" "$host")"
  done
  if [ -n "${said[$host api-service]-}" ]; then
    found 75 4 "$host" 'its Pods cannot reach the API at %s, which leads to %s. %s' "${said[$host api-service]}" "$(lines_of "$usable" 'backend default/kubernetes' | xargs)" "$(repair_pod_network "$host")"
  elif [ -n "${said[$host large-packets]-}" ]; then
    found 75 4 "$host" 'small packets reach Pods, but large ones are lost. %s' "$(repair_mtu)"
  elif [[ -n ${said[$host pod-dns]-} && $network = flannel ]]; then
    found 75 4 "$host" 'the host can use the DNS Service, but its Pods cannot. %s' "$(repair_pod_network "$host")"
  elif [ -n "${said[$host pod-dns]-}" ]; then
    found 89 0 "$host" 'the host can use the DNS Service, but its Pods cannot. If no network policy forbids it: %s' "$(restart_network "$host")"
  fi
}
is_any_api_young() {
  local host
  for host in $masters; do
    if is_young kube-apiserver; then return 0; fi
  done
  return 1
}
# repair_pod_network NODE...
repair_pod_network() {
  unblock_or "$(tell 'Restart the network Pods: %s. If that does not help within a minute, restore their settings: %s' "$(restart_network "$@")" \
    "$(restore_addon network "$own_kubectl get networkpolicies -A")")" "$@"
}
repair_mtu() {
  local one involved
  read -ra involved <<< "$({ echo "$host" && lines_of "$usable" dns-pod | awk '$4 == "True" { print $2 }'; } | awk '!seen[$0]++ && ++count <= 3' | xargs)"
  unblock_or "$(tell 'The MTU must be the same on all nodes, and leave 50 bytes for a tunnel. Compare: %s' \
    "$(for one in "${involved[@]}"; do printf '%s; ' "$(at "$one" 'grep . /sys/class/net/*/mtu')"; done)./status.sh")" "${involved[@]}"
}
# restart_network NODE...: the command that deletes the Pods of kube-proxy and of the Pod network on these nodes.
restart_network() {
  local node commands=''
  for node in $(printf '%s\n' "$@" | uniq); do
    commands+="; $own_kubectl delete pods -A --field-selector=spec.nodeName=$node -l 'k8s-app in (kube-proxy,flannel,cilium,calico-node)'"
  done
  echo "${commands#; }"
}

# compared: the masters that have answered and have an API server.
check_shared_state() {
  local compared=() file program flag
  for host in $masters; do
    if [ -n "${said[$host end]-}" ] && [ -n "${said[$host shared]-}" ] && [ -z "${said[$host blank]-}" ]; then compared+=("$work/$host"); fi
  done
  if [ "${#compared[@]}" -lt 2 ]; then return; fi
  while read -r program flag; do
    if [ "$program" = file ]; then
      report_difference 48 4 "$flag" "^shared $flag "
    elif [[ $flag =~ ^(advertise-address|bind-address|etcd-servers)$ ]]; then
      continue
    elif [[ $flag =~ ^(service-|api-audiences|.*ca-file|.*cidr|cluster-signing-|authorization-|encryption-|etcd-prefix|requestheader-|proxy-client-|controllers|.*admission-plugins|runtime-config|leader-elect) ]]; then
      report_difference 66 4 "$program --$flag" "^flag $program $flag " "$program"
    else
      report_difference 87 0 "$program --$flag" "^flag $program $flag " "$program"
    fi
  done < <(list_differences)
}
# A file that only some masters name shows as a difference of the flag. A master without a manifest has been reported.
list_differences() {
  awk '
    $1 == "flag" && !((FILENAME, $2) in has) { has[FILENAME, $2]; hosts[$2]++ }
    $1 == "flag" { flags[$2 " " $3] = $2; count[$0]++; lines[$0] = $2 " " $3 }
    $1 == "shared" { if ($2 in digest && digest[$2] != $3) differs["file " $2]; digest[$2] = $3 }
    END {
      for (line in count) if (count[line] % hosts[flags[lines[line]]]) differs[lines[line]]
      for (one in differs) print one
    }' "${compared[@]}" | sort
}
# report_difference RANK CODE WHAT PATTERN [PROGRAM]
report_difference() {
  local rank=$1 severity=$2 answers usual
  declare -A values=()
  # A host's record says which one has changed, and that may be the majority.
  if grep -qxE "differs [a-z]+ ${5:-$3}" "${compared[@]}"; then return; fi
  for answers in "${compared[@]}"; do
    if [ -n "${5-}" ] && ! grep -q "^flag $5 " "$answers"; then continue; fi
    if [ -n "${5-}" ] || grep -q -e "$4" "$answers"; then values[${answers##*/}]=$({ grep -e "$4" "$answers" || true; } | cksum); fi
  done
  usual=$(majority_value)
  if [ -n "$lock_holder$unfinished" ]; then
    found 87 0 '' 'the masters differ in %s, which is expected until %s has finished' "$3" "${lock_holder:-$unfinished}"
    return
  fi
  for answers in "${compared[@]}"; do
    host=${answers##*/}
    if [ "${values[$host]-$usual}" = "$usual" ]; then continue; fi
    if [ -z "$usual" ]; then
      found "$rank" "$severity" '' 'the masters differ in %s, and no majority agrees. Compare them with your program and your secrets folder before you change any: %s' "$3" "$(at "$host" 'ls -lt /etc/kubernetes/manifests /etc/kubernetes/pki')"
      return
    elif [ -n "${5-}" ]; then
      found "$rank" "$severity" "$host" '%s differs from the other masters. If that is not intended, restore the planned manifest: %s' "$3" "$(restore_manifest "$5")"
    else
      found "$rank" "$severity" "$host" '%s differs from the other masters, which must all have the same file. Restore it: %s' "$3" "$(restore_host)"
    fi
  done
}

# --- backups and journals

last_backup() {
  find "$backups" -name etcd.db 2> /dev/null | sort | tail -n 1 || true
}

# A missing backup is a hint: the cluster works without one.
check_backup() {
  local last made='' place=$HOSTNAME age
  last=$(last_backup)
  if [ -n "$last" ]; then made=$(date -r "$last" +%s); fi
  for host in $masters; do
    read -r age file <<< "${said[$host backup]-}" || true
    if [ "${age:-0}" -gt "${made:-0}" ]; then made=$age last=$file place=$host; fi
  done
  if [ -n "$made" ]; then
    printf -v age '%(%s)T' -1
    age=$(((age - made) / 3600))
    if [ "$age" -lt 48 ]; then
      tell 'last backup: %s hours ago, %s on %s' "$age" "$last" "$place"
    else
      tell 'last backup: %s days ago, %s on %s' "$((age / 24))" "$last" "$place"
    fi
  fi
  if [ -z "$serving" ] || [ ! -e "$folder/back-up.sh" ]; then return; fi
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
  file=$(last_backup)
  if [ -e "${file%/*}/kubernetes.tar" ] && [ -n "$(missing_keys "${file%/*}")" ]; then
    found 90 0 '' 'the last backup on this machine lacks keys: %s. Make a new one: %s' "$(missing_keys "${file%/*}")" ./back-up.sh
    return
  fi
  if [ -z "$made" ]; then
    found 90 0 '' 'there is no backup, neither on this machine nor on a master. Make one: %s' ./back-up.sh
  elif [ "$age" -ge 168 ]; then
    found 90 0 '' 'the last backup is %s days old. Make one: %s' "$((age / 24))" ./back-up.sh
  fi
}

# A run that was ended goes on where it was. Until then the cluster is between two states.
check_runs() {
  local journal name given
  for journal in "$folder"/*.journal; do
    if [ ! -e "$journal" ]; then continue; fi
    name=$(basename "$journal" .journal)
    if awk '/^END / { open = 0 } $2 == "begins" && $3 !~ /^(tools|backup|prepare|keys)$/ { open = 1 } END { exit !open }' "$journal"; then
      # Journals of earlier releases do not have the options.
      given=$(awk -v name="$name" '$2 == name { $1 = $2 = $3 = ""; given = $0 } END { sub(/^ +/, "", given); print given }' "$journal")
      unfinished=$name
      found 5 0 '' '%s was started and has not finished. If it is running in another terminal, let it finish. Otherwise resume with the same command: %s' "$name" "./$name.sh${given:+ $given}"
    fi
  done
}

# --- output

# The findings, most urgent first: code, hosts or `-`, and message, separated by tabs. What is true of several hosts is one line.
merged_findings() {
  if [ ! -s "$work/findings" ]; then return; fi
  sort -s -n -k 1,1 "$work/findings" | awk -F '\t' -v OFS='\t' '
    !($4 in hosts) { order[++count] = $4; codes[$4] = $2; hosts[$4] = $3; next }
    !index(", " hosts[$4] ", ", ", " $3 ", ") { hosts[$4] = hosts[$4] ", " $3 }
    END { for (i = 1; i <= count; i++) print codes[order[i]], hosts[order[i]], order[i] }'
}

print_text() {
  local column value
  printf '%-24s' master etcd version api kubelet days
  echo
  for host in $masters; do
    printf '%-24s' "$host"
    for column in etcd version api kubelet days; do
      value=${said[$host $column]-}
      printf '%-24s' "${value:--}"
    done
    echo
  done
  echo
  cat "$work/last-backup"
  if [ "$code" = 0 ] && [ -s "$work/findings" ]; then
    tell 'No problems found. Still to do:'
  elif [ "$code" = 0 ]; then
    tell 'No problems found.'
  fi
  merged_findings | awk -F '\t' '{ print "! " ($2 == "-" ? "" : $2 ": ") $3 } END { exit NR < 2 }' && [ "$code" != 0 ] &&
    tell 'Fix the first problem, then check again: %s' ./status.sh
  return 0
}

# json_string TEXT
json_string() {
  local text=${1//[[:cntrl:]]/ }
  text=${text//\\/\\\\}
  printf '"%s"' "${text//\"/\\\"}"
}
print_json() {
  local column severity hosts message separator=''
  declare -A words=([0]=note [4]=problem [5]=unknown)
  printf '{\n  "cluster": %s,\n  "exitCode": %s,\n  "masters": [' "$(json_string lab)" "$code"
  for host in $masters; do
    printf '%s\n    { "name": "%s"' "$separator" "$host"
    for column in etcd version api kubelet days; do
      printf ', "%s": ' "$column"
      if [ -n "${said[$host $column]-}" ]; then json_string "${said[$host $column]}"; else printf null; fi
    done
    printf ' }'
    separator=,
  done
  printf '\n  ],\n  "findings": ['
  separator=''
  while IFS=$'\t' read -r severity hosts message; do
    if [ "$hosts" = - ]; then hosts=''; else hosts="\"${hosts//, /\", \"}\""; fi
    printf '%s\n    { "severity": "%s", "hosts": [%s], "message": %s }' "$separator" "${words[$severity]}" "$hosts" "$(json_string "$message")"
    separator=,
  done < <(merged_findings)
  printf '\n  ]\n}\n'
}

# The archive has logs and findings. It has no configuration file, no command line and no object of the cluster.
write_report() {
  local into=$work/report/${report##*/} file
  into=${into%.tar.gz}
  mkdir -p "$into"
  print_text > "$into/status.txt"
  print_json > "$into/status.json"
  for file in "$folder"/*.journal; do
    if [ -e "$file" ]; then cp "$file" "$into/"; fi
  done
  for host in $masters $workers; do
    if [ -n "${said[$host end]-}" ] && [ -z "${said[$host stranger]-}" ]; then collect_logs "$host" > "$into/$host.log" 2>&1 & fi
  done
  wait
  for file in "$into"/*; do redact < "$file" > "$work/redacted" && mv "$work/redacted" "$file"; done
  tar -czf - -C "$work/report" -- "${into##*/}" > "$report" || exit 5
  tell 'The report is in %s. Known forms of secrets are removed. Read it before you share it.' "$report" >&2
}
collect_logs() {
  on "$1" << 'HOST' || true
set +e
show() { printf '\n=== %s\n' "$*" && "$@" 2>&1; }
show df -Ph
show ip -br address
show ip route
show systemctl list-units --failed --no-pager
for unit in kubelet 'containerd*' haproxy keepalived 'kvorum-*' bashible ; do show journalctl --unit="$unit" --lines=500 --no-pager --quiet; done
for file in /var/log/pods/kube-system_{etcd,kube-apiserver,kube-controller-manager,kube-scheduler}-*/*/*.log; do
  if [ -e "$file" ]; then show tail -n 500 "$file"; fi
done
HOST
}
# Removes private keys, tokens, passwords in URLs, the values of secret-looking names, and long base64 strings.
redact() {
  sed -E -e 's/-----BEGIN [A-Z ]*PRIVATE KEY-----.*-----END [A-Z ]*PRIVATE KEY-----/[removed]/' \
    -e '/-----BEGIN [A-Z ]*PRIVATE KEY-----/,/-----END [A-Z ]*PRIVATE KEY-----/s/.*/[removed]/' \
    -e 's/eyJ[A-Za-z0-9_-]+\.[A-Za-z0-9_-]+\.[A-Za-z0-9_-]*/[removed]/g' \
    -e 's/(^|[^a-z0-9])[a-z0-9]{6}\.[a-z0-9]{16}($|[^a-z0-9])/\1[removed]\2/g' \
    -e 's#(://[^/:@ ]*:)[^/@ ]+@#\1[removed]@#g' \
    -e 's/([Bb]earer |Basic |auth_pass |stats auth )[^ "\\]+/\1[removed]/g' \
    -e 's/(([Pp]assword|PASSWORD|[Ss]ecret|SECRET|[Tt]oken|TOKEN|[_-][Kk]ey|_KEY)\\?"?(=|: ?)\\?"?)[^ ",\\]+/\1[removed]/g' \
    -e 's#[A-Za-z0-9+/]{42,}=+|[A-Za-z0-9+]{100,}#[removed]#g'
}

# --- options

format=text report=''
while [ $# -gt 0 ]; do
  case $1 in
    --lang) language=${2-} && shift $(($# > 1)) ;;
    --json) format=json ;;
    --report)
      printf -v report 'status-%s-%(%Y%m%d-%H%M%S)T.tar.gz' lab -1
      if [[ ${2--} != -* ]]; then report=$2 && shift; fi
      ;;
    *) tell '%s is not an option, and is ignored. --help names the options' "$1" >&2 ;;
  esac
  shift
done

# --- the questions

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
exec < /dev/null
# ask_host HOST: adds what it says to the questions on standard input to its answers, and keeps what ssh says.
ask_host() {
  local status=0
  touch "$work/$1" "$work/ssh-$1"
  # In a cloud, the API may not know a host any more.
  if ! address_of "$1" > /dev/null; then return; fi
  on "$1" >> "$work/$1" 2> "$work/ssh-$1" || status=$?
  if [ "$status" = 124 ]; then tell 'no answer within a minute' > "$work/ssh-$1"; fi
}
ask_master() {
  local begin
  printf -v begin '%(%s)T' -1
  {
early_questions "$1"
    cat << 'HOST'
# What cannot be answered is left out, and the errors that arrive are those of ssh alone.
set +e
exec 2> /dev/null
unwell='' pending=()
# The Go programs below run for a moment only. With one thread and less garbage collection, they take less from a busy master.
export GOMAXPROCS=1 GOGC=300
# in_background COMMAND...: its lines are printed at the end, so that they do not mix with others.
in_background() {
  local output
  exec {output}< <("$@")
  pending+=("$output")
}
wait_for_background() {
  local output lines
  for output in ${pending[@]+"${pending[@]}"}; do
    IFS= read -r -d '' lines <&"$output"
    printf %s "$lines"
  done
  pending=()
}
# Without the last line, the connection has closed too early.
finish() {
  wait_for_background
  echo 'end yes'
}
# word NAME: quoted for any shell. The operator types it after `rm -r`, where "member copy" must not become "member".
word() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
echo 'reached yes'
echo "clock $(date +%s)"
echo "root ${SUDO_USER:+sudo}"
echo "stranger $(stranger)"
relay_early_answers() {
  if curl --silent --fail --insecure --max-time 2 --output /dev/null "https://$address:6443/readyz"; then timeout 12 sed 's/^/early /' < <(ask_early); fi
}
if declare -F ask_early > /dev/null; then in_background relay_early_answers; fi
# manifest_changed PROGRAM: when, in seconds; 0 where there is none.
manifest_changed() { stat -c %Z "/etc/kubernetes/manifests/$1.yaml" || echo 0; }
newest_log() {
  local log newest=''
  for log in /var/log/pods/kube-system_"$1"-*/"$1"/*.log; do
    if [[ $log -nt $newest ]]; then newest=$log; fi
  done
  echo "$newest"
}
# last_log PROGRAM: the end of the newest log of a static Pod.
last_log() { newest_log "$1" | xargs -r tail -n 60; }
# last_words PROGRAM: the last line that tells of an error. A kubelet that cannot read a manifest says so itself.
last_words() {
  local lines='' unit=$1 since errors='\[ALERT\].*:[0-9]+\]|[Ll]ine [0-9]+|"level":"(error|fatal|panic)"|^[^ ]* std... . [EF][0-9]{4} |[Ee]rror: |^panic'
  if [ "$1" = etcd ]; then unit=; fi
  case $unit in
    haproxy | keepalived | kubelet | containerd* | *.service)
      lines=$(journalctl --unit="$unit" --lines=60 --output=cat | grep -v -e '^[a-z-]*.service: ' -e '^Sta' -e '^Sto')
      errors+='|^[EF][0-9]{4} |level=(error|fatal)|^containerd: '
      ;;
    *)
      if [ ! -e "/etc/kubernetes/manifests/$1.yaml" ]; then
        # The second line is a separate answer, for the checks.
        if [ -e "/etc/kubernetes/stopped/$1.yaml" ]; then printf '%s\n' 'a runbook has stopped it' "runbook-stopped-$1 yes"; else echo "/etc/kubernetes/manifests/$1.yaml is missing"; fi
        return
      fi
      # What was said of an earlier manifest says nothing of this one.
      since=$(($(date +%s) - 60))
      if [ "$(manifest_changed "$1")" -gt "$since" ]; then since=$(manifest_changed "$1"); fi
      lines=$(journalctl --unit=kubelet --since="@$since" --output=cat | grep "manifests/$1.yaml")
      if [ -z "$lines" ]; then lines=$(last_log "$1"); fi
      ;;
  esac
  # A line of ordinary progress is not a cause.
  (grep -E "$errors" <<< "$lines" || grep -v -E '"level":"(info|debug)"|level=info|(^| )I[0-9]{4} ' <<< "${lines##*$'\n'}") | tail -n 1 |
    sed -E -e 's/^[0-9T:.Z+-]+ std(out|err) [FP] //' -e 's/^[IWEF][0-9]{4} [^]]*\] //' \
      -e 's/^\{.*"msg":"([^"]*)"(.*"error":"([^"]*)")?.*/\1: \3/' -e 's/^"command failed" err=//' -e 's/^\[ALERT\] *\([0-9]+\) : (config : )?(parsing )?//' \
      -e 's/[:. ]+$//' -e 's/^(.{200}).+/\1 [...]/'
}
# failing_units UNIT...: what systemd starts again and again is seen among the processes now and then.
failing_units() {
  local uptime
  read -r uptime _ < /proc/uptime
  systemctl show --property=Id,LoadState,ActiveState,SubState,NRestarts,StateChangeTimestampMonotonic "$@" |
    awk -F = -v now="${uptime%.*}" '
      function flush() {
        is_new = now - of["StateChangeTimestampMonotonic"] / 1000000 < 10
        is_off = of["ActiveState"] ~ /^(inactive|failed)$/ || of["SubState"] == "auto-restart"
        is_looping = of["SubState"] == "auto-restart" || of["ActiveState"] == "failed" || of["NRestarts"] > 0 && is_new
        if (of["LoadState"] == "masked" && is_off) print of["Id"], "masked"
        if (of["LoadState"] ~ /^(loaded|bad-setting)$/ && (is_off || is_looping)) print of["Id"], (is_looping ? "crashes" : "stopped")
        split("", of)
      }
      { if ($0 == "") flush(); else of[$1] = $2 }
      END { flush() }'
}
# since_begin PROGRAM: for how many seconds the host has been on, or the kubelet has had this manifest.
since_begin() {
  { ps -o etimes= -p 1; echo $(($(date +%s) - $(manifest_changed "$1"))); } | sort -n | head -n 1
}
# look_for PROGRAM...
look_for() {
  local running failing program seconds
  running=" $(ps -eo args= | awk '{ sub(/.*\//, "", $1); sub(/:.*/, "", $1) } !seen[$1]++ { printf "%s ", $1 }')"
  if [ -z "${running// /}" ]; then echo 'programs unknown' && return; fi
  failing=" $(failing_units {haproxy,keepalived,kubelet,containerd,containerd-deckhouse}.service  | tr '\n' ' ')"
  # A host may have a second runtime that it does not use.
  if [[ $running != *' containerd '* && " $* " = *' kubelet '* && $failing =~ \ (containerd-deckhouse|containerd)\.service ]]; then
    if [[ $failing = *' containerd-deckhouse.'* ]]; then program=containerd-deckhouse; else program=containerd; fi
    echo "runtime $program"
    unwell="$unwell $program"
  fi
  for program; do
    case "$running/$failing" in
      *" $program "*/*" $program.service "*) ;;
      *" $program "*/*) continue ;;
    esac
    echo "stopped-$program yes"
    case " $unwell " in *" $program "*) ;; *) unwell="$unwell $program" ;; esac
    seconds=$(since_begin "$program")
    if [ "$seconds" -ge 0 ] && [ "$seconds" -lt 60 ]; then echo "starting-$program $((seconds))"; fi
  done
  # A kubelet that runs may still be unable to reach the API.
  if [[ " $* " = *' kubelet '* && $unwell != *kubelet* ]]; then
    journalctl --unit=kubelet --since=-1min --output=cat | awk '
      function error_of(line) { sub(/^.* err="(rpc error: [^=]*=[^=]*= )?/, "", line); sub(/" pod=.*|failed to patch status .* for node [^:]*: /, "", line); gsub(/[\\"]/, "", line); return substr(line, 1, 300) }
      /rror updating node status|nable to register node|ailed to (ensure|update) lease/ { words = error_of($0) }
      /CreatePodSandbox for pod failed/ && match($0, / pod="[^"]*/) { pod = substr($0, RSTART + 6, RLENGTH - 6); if (failures[pod]++) sandbox = pod " " error_of($0) }
      END { print "words-kubelet", words; if (sandbox) print "no-sandbox", sandbox }'
    show_age kubelet
  fi
  for program in $unwell; do
    if [[ $failing =~ \ $program\.service\ (crashes|masked) ]]; then echo "${BASH_REMATCH[1]}-$program yes"; fi
    echo "words-$program $(last_words "$program")"
    show_age "$program"
  done
}
# show_age PROGRAM: for how long it has run, for how long its log has been quiet, and whether the kubelet has started it twice in three minutes.
show_age() {
  local log now
  ps -o etimes= -C "${1:0:15}" | awk -v program="$1" 'NR == 1 { print "age-" program, $1 }'
  log=$(newest_log "$1")
  if [ -z "$log" ]; then return; fi
  printf -v now '%(%s)T' -1
  echo "quiet-$1 $((now - $(stat -c %Y "$log")))"
  if [[ ! $log =~ /[0-2]\.log$ ]] && [ "$(find "${log%/*}" -name '*.log' -mmin -3 | wc -l)" -gt 1 ]; then echo "crashes-$1 yes"; fi
}
try_port() {
  local result=ok
  if [ "$2" != 6443 ] && [ "$2" != 10250 ]; then set -- "$1" "$2" --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt --key /etc/kubernetes/pki/etcd/healthcheck-client.key; fi
  curl --silent --insecure --http1.1 --output /dev/null --connect-timeout 3 --max-time 4 "${@:3}" "https://$1:$2/version"
  case $? in
    7) result='connection refused' ;;
    28) result='timed out' ;;
    35 | 55 | 56 | 58) result='TLS error' ;;
    127) result='no curl' ;;
  esac
  echo "connects $1 $2 $result"
}
# One lost packet or one slow moment is not a broken network.
try_patiently() {
  local line
  line=$(try_port "$@")
  # The peer port of a healthy etcd now and then breaks a connection off.
  if [[ $line = *'TLS error' ]]; then line=$(try_port "$@"); fi
  if [[ $line = *'timed out' || $line = *'TLS error' ]]; then try_port "$@"; else echo "$line"; fi
}
# One curl shows that all ports are open. Only if it fails is each port tried alone.
try_ports() {
  local place port requests=() are_open=''
  for place in $addresses; do
    for port in 2379 2380 6443 10250; do
      requests+=(--next --silent --insecure --http1.1 --output /dev/null --max-time 2)
      if [ "$port" != 6443 ] && [ "$port" != 10250 ]; then requests+=(--cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt --key /etc/kubernetes/pki/etcd/healthcheck-client.key); fi
      requests+=("https://$place:$port/version")
    done
  done
  curl --fail-early "${requests[@]:1}" && are_open=yes
  for place in $addresses; do
    for port in 2379 2380 6443 10250; do
      if [ -n "$are_open" ]; then echo "connects $place $port ok"; else try_patiently "$place" "$port" & fi
    done
  done
  wait
}
in_background try_ports
# The lock of the runbooks is looked up, not taken: that could make a runbook stop.
if [ -s /run/kvorum.lock ] && grep -q ":$(stat -c %i /run/kvorum.lock) " /proc/locks; then echo "lock $(cut -d ' ' -f 3 /run/kvorum.lock)"; fi
metrics() { curl --silent --max-time 5 --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt --key /etc/kubernetes/pki/etcd/healthcheck-client.key "https://$address:2379/metrics"; }
# writes: how many seconds the writes of the database and of its log have taken so far, and how many there were.
writes() { metrics | awk '/^etcd_disk_(backend_commit|wal_fsync)_duration_seconds_(sum|count) / { printf "%s ", $2 }'; }
health=$(etcdctl endpoint health --cluster 2>&1)
# serves ADDRESS: a member with an alarm still answers. A member may have another name in its URL.
serves() {
  local line=''
  if [[ $health =~ //$1:2379(\ is\ [^$'\n']*) ]]; then line=${BASH_REMATCH[1]}; fi
  case $line in
    *' is healthy'* | *'Active Alarm'*) ;;
    *' is unhealthy'*) return 1 ;;
    *) ETCDCTL_ENDPOINTS=https://$1:2379 etcdctl get kvorum > /dev/null ;;
  esac
}
# per_answer: how many milliseconds an answer takes. One slow answer may be chance: of five the middle one counts.
per_answer() {
  local began=$SECONDS
  for _ in 1 2 3 4 5; do
    if [ $((SECONDS - began)) -lt 5 ]; then etcdctl endpoint health 2>&1; fi
  done | awk '
    / is unhealthy/ && !/Active Alarm/ { print 5000 }
    / took = / { print ($NF ~ /ms$/ ? int($NF) : $NF ~ /[0-9]s$/ ? int($NF * 1000) : 0) }
  ' | sort -n | awk '{ all[NR] = $1 } END { printf "%d", all[int((NR + 1) / 2)] }'
}
list_alarms() { echo "alarms $(etcdctl alarm list | tr '\n' ' ')"; }
# An API server creates cluster-admin and the bindings named system:*. Every installer adds others.
look_for_objects() {
  etcdctl get /registry/clusterrolebindings/ --prefix --keys-only |
    awk -F / '$4 == "cluster-admin" { is_used = 1; next } NF && $4 !~ /^system:/ { has_own = 1 } END { if (is_used && !has_own) print "empty yes" }'
}
status='' before=''
# One that is slow may need a second question.
if serves "$address" || { (runs_etcd) && etcdctl get kvorum > /dev/null; }; then
  if [[ $health =~ //$address:2379\ is\ healthy[^$'\n']*took\ =\ ([0-9]{1,2}|[12][0-9]{2})\.[0-9]*ms ]]; then
    took=${BASH_REMATCH[1]}
  else
    # On a small host, this script's own questions can be what slows etcd.
    wait_for_background
    took=$(per_answer)
  fi
  if [ "$took" -ge 300 ]; then echo "slow $took"; else before=$(writes); fi
  status=$(etcdctl endpoint status -w fields)
  declare -A field=()
  while read -r name _ value; do
    if [[ $name = \"?*\" ]]; then field[${name//\"/}]=${value//\"/}; fi
  done <<< "$status"
  if [ -n "$status" ] && [ "${field[MemberID]-}" = "${field[Leader]-}" ]; then echo 'etcd leader'; else echo 'etcd member'; fi
  printf '%s %s\n' version "${field[Version]-}" cluster-id "${field[ClusterID]-}" member-id "${field[MemberID]-}" revision "${field[Revision]-}"
  echo "etcdctl $(command -v etcdctl)"
  if [ -e /var/lib/kvorum/recovered ]; then echo "recovered $(< /var/lib/kvorum/recovered)"; fi
  member_list=$(etcdctl member list -w simple)
  if [ -n "$member_list" ]; then echo "member ${member_list//$'\n'/$'\n'member }"; fi
  # It has just served a request, so its list is that of the majority.
  members() { [ -n "$member_list" ] && echo "$member_list"; }
  in_background look_for_objects
  size=${field[DBSize]-} quota=${field[DBSizeQuota]-} used=${field[DBSizeInUse]-}
  # Before 3.6 only the metrics tell.
  if [ -z "$quota" ]; then quota=$(metrics | awk '$1 == "etcd_server_quota_backend_bytes" { printf "%.0f", $2 }'); fi
  if [ -n "$size" ] && [ -n "$quota" ]; then echo "size $((size / 1048576)) $((quota / 1048576))"; fi
  if [ -n "$used" ] && [ "$size" -gt 10000000 ] && [ $((used * 2)) -le "$size" ]; then echo 'unused yes'; fi
  echo "members $(sed -n 's#.*//\([^ ]*\):2379 is .*#\1#p' <<< "$health" | tr '\n' ' ')"
  # So many questions would take minutes.
  if [ "$took" -ge 300 ]; then
    echo 'order slow'
  else
    echo "order $(in_order || echo unknown; echo "silent-member ${silent_member-}")"
  fi
  in_background list_alarms
else
  echo 'etcd silent'
  unwell=etcd
  if (runs_etcd); then
    # How far its data are: a member without a majority tells that, too.
    echo "progress $(etcdctl endpoint status -w fields | awk -F ' : ' '/^"RaftTerm"/ { term = $2 } /^"RaftIndex"/ { i = $2 } END { if (i) printf "%d%012d", term, i }')"
    # It says itself when its disk keeps it from answering.
    if last_log etcd | grep -q -e 'slow fdatasync' -e 'likely from slow disk'; then echo 'slow 5000'; fi
  fi
fi
hashes() {
  local place answer
  for place in $addresses; do
    {
      if [ -n "$is_large" ]; then set -- get kvorum; else set -- endpoint hashkv; fi
      answer=$(ETCDCTL_ENDPOINTS=https://$place:2379 etcdctl "$@" --rev="$revision" -w json 2>&1)
      case $answer in
        *'future revision'*) echo "$place $revision missing" ;;
        *'"hash":'*) [[ $answer =~ \"hash\":([0-9]+)(,\"compact_revision\":(-?[0-9]+))? ]] && echo "$place $revision ${BASH_REMATCH[1]} ${BASH_REMATCH[3]}" ;;
        *'"header":'*) echo "$place $revision present" ;;
      esac
    } &
  done
  wait
}
hash_own_revision() { revision=${field[Revision]} is_large='' hashes | sed 's/^/early-hash /'; }
if [[ $address = "${addresses##* }" && ${took:-300} -lt 300 && -n ${field[Revision]-} && ${size:-0} -le 536870912 ]]; then in_background hash_own_revision; fi
places=()
# Flags may name more places: the audit log, and the log of etcd.
for place in /var/lib/etcd /var/lib/ /var/lib/kubelet /var/lib/containerd /var/log/ /var/log/pods /etc/kubernetes /run/ $(sed -n -e 's#^ *- --audit-log-path=\(/.*\)/[^/]*$#\1#p' -e 's#^ *- --wal-dir=##p' /etc/kubernetes/manifests/*.yaml); do
  if [ -e "$place" ]; then places+=("$place"); fi
done
check_places() {
  local i=0 sizes inodes all free mount
  mapfile -t sizes < <(df -Pk "$@" | awk 'NR > 1 { print $2, $4, $6 }')
  mapfile -t inodes < <(df -Pi "$@" | awk 'NR > 1 { print $2, $4 }')
  if [ "${#sizes[@]}" != $# ]; then return; fi
  echo 'space known'
  for place; do
    read -r all free mount <<< "${sizes[i]}"
    if [ ! -w "$place" ]; then
      if [ "$place" = /var/lib/etcd ]; then echo "read-only $place" && return; fi
      if [[ $(lsattr -d "$place") = ????i* ]]; then echo "make-writable chattr -i $place"; else echo "make-writable mount -o remount,rw $mount"; fi
      echo "unwritable $place" && return
    elif [ "$free" -lt 65536 ] && [[ $place = /var/lib/etcd || $((free * 20)) -lt $all ]]; then
      echo "full $place"
    if [ "$place" = /var/lib/etcd ]; then
      beside=("$place"/*)
      if ! (runs_etcd); then beside+=("$place"/member/snap/db.tmp.*); fi
      for file in "${beside[@]}"; do
        case ${file##*/} in member | lost+found) continue ;; esac
        # With --wal-dir, the log of etcd is outside of `member`.
        if [ -n "$(find "$file" -maxdepth 1 -name '*.wal')" ]; then continue; fi
        # Without `member`, a folder that has one may be the only copy.
        if [ ! -e "$place/member" ] && [ -e "$file/member" ]; then continue; fi
        read -r size _ <<< "$(du -lxsm "$file")"
        if [ "${size:-0}" -gt 1 ]; then echo "beside $size $(word "$file")"; fi
      done | sort -n -k 2,2 | tail -n 1
      if [ "$mount" = "$place" ]; then echo 'alone yes'; fi
    fi
      return
    elif [[ ${inodes[i]-} =~ ^[1-9][0-9]*\ [0-9]$ ]]; then
      printf '%s\n' "no-inodes $place" "no-inodes-mount $mount" && return
    elif [ "$free" -lt 1048576 ] && [ $((free * 10)) -lt "$all" ]; then
      : "${little:=$((free / 1024)) $place}"
    fi
    i=$((i + 1))
  done
  if [ -n "${little-}" ]; then echo "little $little"; fi
}
check_places "${places[@]}"
# inside FILE...: their certificates.
inside() {
  local file pem
  for file; do
    pem=()
    mapfile -t pem < "$file"
    case $file in *.conf) sed -n 's/.*client-certificate-data: //p' "$file" | base64 -d ;; *) printf '%s\n' "${pem[@]-}" ;; esac
  done
}
# first_end: when the first of the certificates on standard input ends. One program reads all of them, because its start takes long.
first_end() {
  openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -text -noout |
    sed -n 's/^ *Not After : //p' | date -f - +%s | awk 'NR == 1 || $1 < first { first = $1 } END { print first }'
}
# day SECONDS
day() { date -u -d "@$1" '+%F %H:%M UTC'; }
check_expiry() {
  local now files=(/etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt) soonest='' file end
  printf -v now '%(%s)T' -1
  if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || [ -e /etc/kubernetes/admin.conf ]; then files+=(/etc/kubernetes/{admin,controller-manager,scheduler}.conf); fi
  if [ -n "${files[*]-}" ]; then soonest=$(inside "${files[@]}" | first_end); fi
  if [ -n "$soonest" ]; then echo "days $(((soonest - now) / 86400))"; fi
  if [ "${soonest:-$now}" -lt "$now" ]; then
    for file in "${files[@]}"; do
      if [ "$(inside "$file" | first_end)" = "$soonest" ]; then break; fi
    done
    echo "ended $file $(day "$soonest")"
  fi
  if openssl x509 -noout -checkend 0 -in /var/lib/kubelet/pki/kubelet-client-current.pem > /dev/null; then return; fi
  end=$(inside /var/lib/kubelet/pki/kubelet-client-current.pem | first_end)
  if [ -z "$end" ]; then
    # A host may have no openssl. The kubelet says it, too.
    end=$(journalctl --unit=kubelet --lines=60 --output=cat | sed -n 's/.*client certificate.* is expired: \([0-9-]* [0-9:]*\) .*/\1 UTC/p' | tail -n 1)
    if [ -n "$end" ]; then end=$(date -d "$end" +%s); fi
  fi
  if [ "${end:-$now}" -lt "$now" ]; then echo "kubelet-ended $(day "$end")"; fi
}
in_background check_expiry
copies=()
for file in /etc/kubernetes/manifests/*; do
  case ${file##*/} in etcd.yaml | kube-apiserver.yaml | kube-controller-manager.yaml | kube-scheduler.yaml) continue ;; esac
  if [[ ${file##*/} =~ ^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler)\.yaml ]] ||
    grep -q -E '^  name: (etcd|kube-apiserver|kube-controller-manager|kube-scheduler)$' "$file"; then
    copies+=("$file")
  fi
done
echo "copies$(for file in ${copies[@]+"${copies[@]}"}; do printf ' %s' "$(word "$file")"; done)"
# per_write BEFORE AFTER: how many milliseconds a write took between them, of the database or of its log.
per_write() {
  awk '{
    for (i = 1; i <= 3; i += 2) {
      writes = $(i + 5) - $(i + 1)
      if (writes > 1 && ($(i + 4) - $i) / writes > worst) worst = ($(i + 4) - $i) / writes
    }
    printf "%d", worst * 1000
  }' <<< "$1 $2"
}
if [ -n "$before" ]; then
  after=$(writes)
  wrote=$(per_write "$before" "$after")
  if [ "$wrote" -ge 300 ]; then
    wait_for_background
    after=$(writes)
    sleep 2
    if [ "$(per_write "$after" "$(writes)")" -ge 300 ]; then echo "slow $wrote"; fi
  fi
fi
timeout 5 find /var/lib/ /var/lib/etcd/ /var/backups /srv -maxdepth 4 \( -path /var/lib/containerd -o -path /var/lib/kubelet \) -prune -o \
  \( -path '*/etcd-[0-9]*Z/manifest.json' -o -name etcd-backup.tar.gz \) -printf 'backup %Ts %p\n' | sort -n -k 2,2 | tail -n 1
if [ ! -e /etc/kubernetes/manifests/etcd.yaml ] && [ ! -e /etc/kubernetes/kubelet.conf ] && [ ! -e /var/lib/etcd/member ] && [ ! -e /etc/kubernetes/pki/etcd/ca.crt ]; then echo 'blank yes'; fi
if grep -q -e '- --initial-cluster=[^,]*$' /etc/kubernetes/manifests/etcd.yaml && ! grep -q -e '- --initial-cluster-state=existing' /etc/kubernetes/manifests/etcd.yaml; then
  echo 'may-bootstrap yes'
fi
ip -o address show to 10.150.0.160 | awk '{ print "holds", $4, "dev", $2 }'
if [ -e /etc/kvorum/network.yaml ]; then echo 'has-network yes'; fi
awk '/^[a-z]/ { key = $1 } $1 == "disabled:" && $2 == "true" { is_off[key] = 1 }
  END { if (NR && !is_off["dns:"]) print "has-coredns yes"; if (NR && !is_off["proxy:"]) print "has-kube-proxy yes" }' /var/lib/kvorum/delivered/ClusterConfiguration.yaml
if [ -s /var/lib/kvorum/renewal-status ]; then echo "renewal $(head -n 1 /var/lib/kvorum/renewal-status)"; fi
failing_units kvorum-{renew-certificates,approve-kubelets}.timer | sed -n 's/^kvorum-.*/timer-off &/p'
if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then
  echo 'api ready'
kubectl get nodes --server="https://$address:6443" --request-timeout=5s -o 'jsonpath={range .items[*]}node {.metadata.name}|{.status.conditions[?(@.type=="Ready")].status}|{.status.conditions[?(@.type=="DiskPressure")].status}|{.status.nodeInfo.kubeletVersion}|{.metadata.labels}|{range .spec.taints[*]}{.key}={.value}:{.effect} {end}|{.status.conditions[?(@.type=="Ready")].message}{"\n"}{end}'
else
  echo 'api silent'
  unwell="$unwell kube-apiserver"
fi
look_for etcd kubelet kube-apiserver kube-controller-manager kube-scheduler haproxy keepalived
compare_with_record() {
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
  if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /var/lib/kvorum/member ]; then
    echo 'joined yes'
    if has_record; then echo 'record yes'; elif [ -e "$record/before" ]; then echo 'record changing'; else echo 'record none'; fi
    damaged_credentials certificates kubelet controller-manager scheduler | sed -e "s#.*\.crt\$#differs damaged $pki/&#" -e 's#.*\.conf$#differs damaged /etc/kubernetes/&#'
  fi
  compare_files | while read -r state path; do
    case $state$path in
      changed/etc/kubernetes/manifests/*)
        pod=$(basename "$path" .yaml)
        if works "$pod"; then echo "differs edited $pod"; else echo "differs broken $pod"; fi
        ;;
      # The check of the components reports it.
      missing/etc/kubernetes/manifests/*) ;;
      *) echo "differs $state $(word "$path")" ;;
    esac
  done
  compare_parameters | sed 's/^/differs parameter /'
  compare_services | sed 's/^/differs /'
}
in_background compare_with_record
# add_text NAME TEXT: two writers may indent and quote the same content differently. A pipe keeps the text off the disk.
add_text() {
  local pipe text=${*:2}
  exec {pipe}< <(printf %s "${text//[[:space:]\"\']/}")
  names+=("$1") pipes+=("/dev/fd/$pipe")
}
# print_digests WORD: of all added texts, with one start of sha256sum.
print_digests() {
  local digest i=0
  if [ -z "${pipes[*]-}" ]; then return; fi
  while read -r digest _; do echo "$1 ${names[i++]} ${digest:0:16}"; done < <(sha256sum "${pipes[@]}")
}
shared_state() {
  local program file text names=() pipes=()
  for program in kube-apiserver kube-controller-manager kube-scheduler; do
    # The host's own address is not a difference.
    sed -n -e "s/${address//./\\.}\\b/HOST/g" -e "s/^ *- [\"']\\{0,1\\}--\\([^=]*\\)=\\{0,1\\}/flag $program \\1 /p" "/etc/kubernetes/manifests/$program.yaml"
  done
  for file in /etc/kubernetes/pki/{,front-proxy-,etcd/}ca.{crt,key} /etc/kubernetes/pki/sa.{key,pub} \
    $(sed -nE 's/^ *- --(encryption-provider-config|authentication-config|authorization-config|admission-control-config-file)=//p' /etc/kubernetes/manifests/kube-apiserver.yaml); do
    if [ ! -e "$file" ]; then echo "shared $file missing" && continue; fi
    text=''
    IFS= read -r -d '' text < "$file"
    add_text "$file" "$text"
  done
  print_digests shared
}
in_background shared_state
# resolve SERVER: `ok` and the IPv4 address of the Service kubernetes, `timeout`, or the DNS response code.
resolve() {
  local label name='' type='\x01' bytes
  if [[ $1 = *:* ]]; then type='\x1c'; fi
  for label in kubernetes default svc ${domain//./ }; do printf -v name '%s\\x%02x%s' "$name" "${#label}" "$label"; done
  # dd sends the query as one packet: printf would end one at each byte that is a newline.
  read -ra bytes < <({
    printf '%b' "kv\\x01\\0\\0\\x01\\0\\0\\0\\0\\0\\0$name\\0\\0$type\\0\\x01" | dd bs=512 iflag=fullblock status=none >&3
    timeout 3 dd bs=512 count=1 status=none <&3 | od -An -v -tu1 -w512
  } 3<> "/dev/udp/$1/53")
  case ${bytes[3]:+$((bytes[3] % 16))/${bytes[7]}} in
    '') echo timeout ;;
    0/0) echo 'no record' ;;
    0/*) if [ "${bytes[*]: -6:2}" = '0 4' ]; then printf 'ok %s.%s.%s.%s\n' "${bytes[@]: -4}"; else echo ok; fi ;;
    2/*) echo SERVFAIL ;;
    3/*) echo NXDOMAIN ;;
    *) echo REFUSED ;;
  esac
}
read -r dns_address domain < <(awk '
  { gsub(/["[\],]/, "") }
  is_next { address = $2; is_next = 0 }
  /^clusterDNS:/ { address = $2; is_next = NF == 1 }
  /^clusterDomain:/ { domain = $2 }
  END { if (address && domain) print address, domain }' /var/lib/kubelet/config.yaml)
# fetch_thrice URL OPTION...: on three connections. It fails with the first that fails.
fetch_thrice() {
  curl --silent --insecure --noproxy '*' --http1.1 --header 'Connection: close' --fail-early --connect-timeout 2 --max-time 4 "${@:2}" "$1" "$1" "$1"
}
ask_services() {
  local answers failures api=''
  answers=$(for _ in 1 2 3; do resolve "$dns_address" & done)
  failures=$(grep -v '^ok' <<< "$answers")
  if [ -n "$failures" ]; then failures=$(for _ in {1..8}; do resolve "$dns_address" & done | grep -v '^ok' | tail -n +2); fi
  failures=${failures##*$'\n'}
  printf '%s\n' "dns-address $dns_address" "dns ${failures:-ok}"
  if [ -n "$failures" ]; then return; fi
  if [[ $answers =~ ok\ ([0-9.]+) ]]; then api=${BASH_REMATCH[1]}; fi
  if [ -n "$api" ] && ! fetch_thrice "https://$api/livez" > /dev/null && ! fetch_thrice "https://$api/livez" > /dev/null; then echo "api-service $api"; fi
  if loses_large_packets && loses_large_packets; then echo 'large-packets lost'; fi
  ask_from_pods
}
# The request and the metrics of CoreDNS each need several packets. Where the Service has no such port, nothing connects.
loses_large_packets() {
  local padding times
  printf -v padding '%09000d' 0
  times=$(fetch_thrice "http://$dns_address:9153/metrics" --header "Padding: $padding" --write-out '%{time_connect}\n' -o /dev/null -o /dev/null -o /dev/null)
  [ $? = 28 ] && [[ ${times##*$'\n'} = *[1-9]* ]]
}
# The packets of a Pod take another path than those of its host: the bridge, forwarding and masquerading.
ask_from_pods() {
  local pod tried=0
  for pod in /run/netns/cni-*; do
    if [ "$tried" = 3 ] || [ -z "$(nsenter --net="$pod" ip route show default)" ]; then continue; fi
    # shellcheck disable=SC2016 # the variable is for the inner shell
    if domain=$domain nsenter --net="$pod" bash -c "$(declare -f resolve)"'
      passes() { for _ in 1 2 3; do resolve "$0" & done | awk "!/^ok/ { exit 1 }"; }
      passes || passes' "$dns_address"; then return; fi
    tried=$((tried + 1))
  done
  if [ "$tried" != 0 ]; then echo 'pod-dns fails'; fi
}
if [ -n "$dns_address" ]; then in_background ask_services; fi
# lacks PROGRAM
lacks() {
  local owner
  owner=$(dpkg --search "*bin/$1" "*/cni/$1" | head -n 1)
  # If the file of the package is intact, only a link to it is missing.
  if [[ $(dpkg --verify "${owner%%[:,]*}") != *"${owner##* }"* ]] && [ -x "${owner##* }" ]; then owner=''; fi
  echo "lacks-program $1 ${owner%%[:,]*}"
}
check_runtime() {
  local pid path
  pid=$(pgrep -o -x containerd) || return
  if grep -qsE "^ *(BinaryName|runtime_path) *= *[\"'][^\"']" /etc/containerd/config.toml || [ ! -d /run/containerd/io.containerd.runtime.v2.task/k8s.io ]; then return; fi
  path=$(tr '\0' '\n' < "/proc/$pid/environ" | sed -n 's/^PATH=//p')
  if ! PATH=$path:$PATH hash containerd-shim-runc-v2; then lacks containerd-shim-runc-v2; fi
  if [[ $(PATH=$path:$PATH runc --version) != *version* ]]; then lacks runc; fi
}
check_flannel() {
  local config first='' own='' plugin folder subnet leases
  for config in /etc/cni/net.d/*; do
    case $config in *.conf | *.conflist | *.json) : "${first:=$config}" ;; *) continue ;; esac
    if [[ -z $own && $(< "$config") =~ \"type\":\ *\"flannel\" ]]; then own=$config; fi
  done
  if [ -z "$own" ]; then return; fi
  # The runtime uses the first file. Multus comes first on purpose.
  if [[ $first != "$own" && $first != *multus* ]]; then echo "other-network $(word "$first")"; fi
  for plugin in flannel bridge host-local; do
    for folder in /opt/cni/bin /usr/libexec/cni /usr/lib/cni; do
      if [ -x "$folder/$plugin" ] && [ -s "$folder/$plugin" ]; then continue 2; fi
      if [ -d "$folder" ] && [ -e /run/containerd/containerd.sock ]; then break; fi
    done
    if [ "$plugin" = flannel ]; then echo "flannel-lacks /opt/cni/bin/flannel"; else lacks "$plugin"; fi
  done
  if [[ ! $(< /run/flannel/subnet.env) =~ FLANNEL_(IPV6_)?SUBNET=([^/]*)/([0-9]+) ]]; then echo 'flannel-lacks /run/flannel/subnet.env' && return; fi
  if [ -n "${BASH_REMATCH[1]}" ]; then return; fi
  subnet=${BASH_REMATCH[2]} leases=(/var/lib/cni/networks/*/[0-9]*.*)
  if [ "${#leases[@]}" -ge $((2 ** (32 - BASH_REMATCH[3]) - 3)) ] && [ -d /run/containerd/io.containerd.runtime.v2.task/k8s.io ]; then echo "no-pod-addresses ${#leases[@]}"; fi
  if [[ $(ip -4 -o address show dev cni0) =~ inet\ ([0-9.]+) && ${BASH_REMATCH[1]} != "$subnet" ]]; then echo "stale-bridge ${BASH_REMATCH[1]}"; fi
}
in_background check_runtime
in_background check_flannel
read_logs() {
  local now recent earlier
  printf -v now '%(%s)T' -1
  printf -v recent '%(%FT%T)T' $((now - 40))
  printf -v earlier '%(%FT%T)T' $((now - 150))
  find /var/log/pods/kube-{system,flannel}_* -name '*.log' -mmin -1 -exec tail -v -n 200 {} + | awk -v recent="$recent" -v earlier="$earlier" '
    function count(word) {
      if ($1 > recent) { new[word]++; last[word] = $0 } else if ($1 > earlier) old[word]++
    }
    /^==> / { depth = split($2, folders, "/"); program = folders[depth - 1]; sub(/kube-flannel/, "flannel", program); next }
    program ~ /^kube-(controller-manager|scheduler)$/ {
      if (/ [EW][0-9]+ .*(is forbidden: User \\?"system:(kube-|serviceaccount:kube-system:)|Unauthorized|x509: )/) count("rejected-" program)
      if (/([Ll]ease|lock|[Bb]inding).*denied (the )?request/) count("blocked-write")
    }
    program == "kube-apiserver" && /failing closed/ { count("blocked-write") }
    program == "kube-apiserver" && /unexpected ListAndWatch error/ { count("unreadable") }
    program ~ /^(kube-proxy|coredns|flannel)$/ && /Failed to watch/ { count("cannot-watch-" program) }
    END {
      for (word in new) {
        if (word ~ /^cannot-watch/ ? !old[word] : new[word] < 2) continue
        line = last[word]
        sub(/^.*\.go:[0-9]+\] /, "", line)
        gsub(/\\/, "", line)
        print word, substr(line, 1, 400)
      }
    }'
}
in_background read_logs
server=https://$address:6443 public='https://10.150.0.160:8443'
# Writes the credentials of admin.conf as the curl configurations `anonymous` and `admin`, and sets `endpoint`.
read_credentials() {
  local key value option
  printf '%s\n' silent show-error 'user-agent = kvorum-status' 'noproxy = *' 'max-time = 8' > "$private/anonymous"
  while read -r key value; do
    value=${value//[\"\']/}
    case $key in
      server:) endpoint=$value && continue ;;
      token:) printf 'header = "Authorization: Bearer %s"\n' "$value" >> "$private/admin" && continue ;;
      insecure-skip-tls-verify:) if [ "$value" = true ]; then echo insecure >> "$private/anonymous"; fi && continue ;;
      certificate-authority*) option=cacert ;;
      client-certificate*) option=cert ;;
      client-key*) option=key ;;
      *) continue ;;
    esac
    if [[ $key = *-data: ]]; then printf %s "$value" | base64 -d > "$private/$option" && value=$private/$option; fi
    if [ "$option" = cacert ]; then echo "cacert = $value" >> "$private/anonymous"; else echo "$option = $value" >> "$private/admin"; fi
  done < "$KUBECONFIG"
}
# request WORD USER URL [OPTION...]: adds a request to the batch.
request() {
  batch+=(--next --config "$private/anonymous" --config "$private/$2" --output "$private/$1.json" --write-out "%{stderr}$1 %{http_code}\\n" "${@:4}" "$3")
}
post() { request "$1" admin "$2" --header 'Content-Type: application/json' --data "$3" "${@:4}"; }
# send: prints the word of each request, and `ok` or the error. Both lines go to standard error, where curl's own error comes first.
send() {
  local word code error='' body
  while read -r word code; do
    if [ "$word" = curl: ]; then error=${code#(*) } && continue; fi
    if [[ $code != [0-9][0-9][0-9] ]]; then continue; fi
    body=''
    if [ -z "$error" ]; then IFS= read -r -d '' body < "$private/$word.json"; fi
    if [[ $code = 2* && $body =~ \"allowed\":false ]]; then
      error='Forbidden: admin.conf has no administrator rights'
    elif [[ $word = discovery && $body =~ \"freshness\":\"Stale ]]; then
      error=$(grep -oE '"metadata":\{"name":"[^"]*|\{"version":"[^"]*|"freshness":"Stale' <<< "$body" |
        awk -F '"' '$2 == "metadata" { group = $NF } $2 == "version" { version = $NF } $2 == "freshness" { print "unavailable APIs: " group "/" version ": stale"; exit }')
    elif [[ $code != 2* && -z $error ]]; then
      if [[ $body =~ \"message\":\ ?\"(([^\"\\]|\\.)*)\" ]]; then body=${BASH_REMATCH[1]//\\\"/\"}; fi
      error=${body//$'\n'/ } && error=${error:-HTTP $code}
    fi
    error=${error/Operation timed out/timeout} && error=${error/Connection timed out/timeout}
    printf '%s %.400s\n' "$word" "${error:-ok}"
    error=''
  done < <(curl "${batch[@]:1}" "$@" 2>&1)
}
ask_for_rights() {
  post "$1" "$2/apis/authorization.k8s.io/v1/selfsubjectaccessreviews" '{"spec": {"resourceAttributes": {"verb": "*", "group": "*", "resource": "*"}}}'
}
# The Secret is decrypted, but only its metadata is sent.
ask_for_metadata() { request "$1" admin "$server/api/v1/$2" --header "Accept: application/json;as=$3;g=meta.k8s.io;v=v1"; }
# The token is that of a service account without rights, and expires in ten minutes. It is in no argument.
try_endpoints() {
  local batch=()
  ask_for_rights through-endpoint "$endpoint"
  if [ -n "$public" ]; then ask_for_rights through-public "$public"; fi
  if [[ $(< "$private/token.json") =~ \"token\":\"([^\"]*)\" ]]; then
    printf 'header = "Authorization: Bearer %s"\n' "${BASH_REMATCH[1]}" > "$private/account"
    request token account "$server/api"
    request token-through-endpoint account "$endpoint/api"
  fi
  send
}
try_requests() {
  local batch=()
  request discovery admin "$server/apis" --header 'Accept: application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,application/json'
  # A list may come from a cache. One Secret by its name is read from etcd.
  if [[ $(< "$private/secret.json") =~ \"name\":\"([^\"]*)\"[^}]*\"namespace\":\"([^\"]*)\" ]]; then
    ask_for_metadata secret "namespaces/${BASH_REMATCH[2]}/secrets/${BASH_REMATCH[1]}" PartialObjectMetadata
  fi
  # It passes the Pod Security Standard `restricted`, and quotas that demand limits. A webhook has ten seconds, and only then does the error name it.
  post pod "$server/api/v1/namespaces/default/pods?dryRun=All" '{"metadata": {"name": "kvorum-status"}, "spec": {
    "securityContext": {"runAsNonRoot": true, "runAsUser": 65534, "seccompProfile": {"type": "RuntimeDefault"}},
    "containers": [{"name": "pause", "image": "registry.k8s.io/pause:3.10", "resources": {"limits": {"cpu": "10m", "memory": "16Mi"}},
      "securityContext": {"allowPrivilegeEscalation": false, "capabilities": {"drop": ["ALL"]}}}]}}' --max-time 15
  request logs admin "$server/api/v1/nodes/$host/proxy/healthz"
  send
}
try_as_clients() {
  local endpoint=$server batch=() first
  private=$(mktemp -d /run/kvorum-status.XXXXXX || mktemp -d) || return
  trap 'rm -rf "$private"' EXIT
  : > "$private/admin"
  read_credentials
  ask_for_rights admin "$server"
  post token "$server/api/v1/namespaces/default/serviceaccounts/default/token" '{"spec": {"expirationSeconds": 600}}'
  ask_for_metadata secret 'secrets?limit=1' PartialObjectMetadataList
  first=$(send --fail-early)
  printf '%s\n' "endpoint $endpoint" "$first"
  if [[ $first != 'admin ok'* ]]; then return; fi
  try_endpoints &
  try_requests
  wait
}
if [[ $unwell != *kube-apiserver* ]]; then
  in_background try_as_clients
else
  echo "failing-checks $(kubectl --server="$server" --request-timeout=8s get --raw '/readyz?verbose' 2>&1 | grep -oE '\[-\][^ ]+' | cut -c 4- | head -n 5 | xargs)"
fi
in_background show_age kube-apiserver
finish
HOST
  } | ask_host "$1"
  printf '\nasked %s %(%s)T\n' "$begin" -1 >> "$work/$1"
}
ask_worker() {
  ask_host "$1" << 'HOST'
# What cannot be answered is left out, and the errors that arrive are those of ssh alone.
set +e
exec 2> /dev/null
unwell='' pending=()
# The Go programs below run for a moment only. With one thread and less garbage collection, they take less from a busy master.
export GOMAXPROCS=1 GOGC=300
# in_background COMMAND...: its lines are printed at the end, so that they do not mix with others.
in_background() {
  local output
  exec {output}< <("$@")
  pending+=("$output")
}
wait_for_background() {
  local output lines
  for output in ${pending[@]+"${pending[@]}"}; do
    IFS= read -r -d '' lines <&"$output"
    printf %s "$lines"
  done
  pending=()
}
# Without the last line, the connection has closed too early.
finish() {
  wait_for_background
  echo 'end yes'
}
# word NAME: quoted for any shell. The operator types it after `rm -r`, where "member copy" must not become "member".
word() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
echo 'reached yes'
echo "clock $(date +%s)"
echo "root ${SUDO_USER:+sudo}"
echo "stranger $(stranger)"
# manifest_changed PROGRAM: when, in seconds; 0 where there is none.
manifest_changed() { stat -c %Z "/etc/kubernetes/manifests/$1.yaml" || echo 0; }
newest_log() {
  local log newest=''
  for log in /var/log/pods/kube-system_"$1"-*/"$1"/*.log; do
    if [[ $log -nt $newest ]]; then newest=$log; fi
  done
  echo "$newest"
}
# last_log PROGRAM: the end of the newest log of a static Pod.
last_log() { newest_log "$1" | xargs -r tail -n 60; }
# last_words PROGRAM: the last line that tells of an error. A kubelet that cannot read a manifest says so itself.
last_words() {
  local lines='' unit=$1 since errors='\[ALERT\].*:[0-9]+\]|[Ll]ine [0-9]+|"level":"(error|fatal|panic)"|^[^ ]* std... . [EF][0-9]{4} |[Ee]rror: |^panic'
  if [ "$1" = etcd ]; then unit=; fi
  case $unit in
    haproxy | keepalived | kubelet | containerd* | *.service)
      lines=$(journalctl --unit="$unit" --lines=60 --output=cat | grep -v -e '^[a-z-]*.service: ' -e '^Sta' -e '^Sto')
      errors+='|^[EF][0-9]{4} |level=(error|fatal)|^containerd: '
      ;;
    *)
      if [ ! -e "/etc/kubernetes/manifests/$1.yaml" ]; then
        # The second line is a separate answer, for the checks.
        if [ -e "/etc/kubernetes/stopped/$1.yaml" ]; then printf '%s\n' 'a runbook has stopped it' "runbook-stopped-$1 yes"; else echo "/etc/kubernetes/manifests/$1.yaml is missing"; fi
        return
      fi
      # What was said of an earlier manifest says nothing of this one.
      since=$(($(date +%s) - 60))
      if [ "$(manifest_changed "$1")" -gt "$since" ]; then since=$(manifest_changed "$1"); fi
      lines=$(journalctl --unit=kubelet --since="@$since" --output=cat | grep "manifests/$1.yaml")
      if [ -z "$lines" ]; then lines=$(last_log "$1"); fi
      ;;
  esac
  # A line of ordinary progress is not a cause.
  (grep -E "$errors" <<< "$lines" || grep -v -E '"level":"(info|debug)"|level=info|(^| )I[0-9]{4} ' <<< "${lines##*$'\n'}") | tail -n 1 |
    sed -E -e 's/^[0-9T:.Z+-]+ std(out|err) [FP] //' -e 's/^[IWEF][0-9]{4} [^]]*\] //' \
      -e 's/^\{.*"msg":"([^"]*)"(.*"error":"([^"]*)")?.*/\1: \3/' -e 's/^"command failed" err=//' -e 's/^\[ALERT\] *\([0-9]+\) : (config : )?(parsing )?//' \
      -e 's/[:. ]+$//' -e 's/^(.{200}).+/\1 [...]/'
}
# failing_units UNIT...: what systemd starts again and again is seen among the processes now and then.
failing_units() {
  local uptime
  read -r uptime _ < /proc/uptime
  systemctl show --property=Id,LoadState,ActiveState,SubState,NRestarts,StateChangeTimestampMonotonic "$@" |
    awk -F = -v now="${uptime%.*}" '
      function flush() {
        is_new = now - of["StateChangeTimestampMonotonic"] / 1000000 < 10
        is_off = of["ActiveState"] ~ /^(inactive|failed)$/ || of["SubState"] == "auto-restart"
        is_looping = of["SubState"] == "auto-restart" || of["ActiveState"] == "failed" || of["NRestarts"] > 0 && is_new
        if (of["LoadState"] == "masked" && is_off) print of["Id"], "masked"
        if (of["LoadState"] ~ /^(loaded|bad-setting)$/ && (is_off || is_looping)) print of["Id"], (is_looping ? "crashes" : "stopped")
        split("", of)
      }
      { if ($0 == "") flush(); else of[$1] = $2 }
      END { flush() }'
}
# since_begin PROGRAM: for how many seconds the host has been on, or the kubelet has had this manifest.
since_begin() {
  { ps -o etimes= -p 1; echo $(($(date +%s) - $(manifest_changed "$1"))); } | sort -n | head -n 1
}
# look_for PROGRAM...
look_for() {
  local running failing program seconds
  running=" $(ps -eo args= | awk '{ sub(/.*\//, "", $1); sub(/:.*/, "", $1) } !seen[$1]++ { printf "%s ", $1 }')"
  if [ -z "${running// /}" ]; then echo 'programs unknown' && return; fi
  failing=" $(failing_units {haproxy,keepalived,kubelet,containerd,containerd-deckhouse}.service  | tr '\n' ' ')"
  # A host may have a second runtime that it does not use.
  if [[ $running != *' containerd '* && " $* " = *' kubelet '* && $failing =~ \ (containerd-deckhouse|containerd)\.service ]]; then
    if [[ $failing = *' containerd-deckhouse.'* ]]; then program=containerd-deckhouse; else program=containerd; fi
    echo "runtime $program"
    unwell="$unwell $program"
  fi
  for program; do
    case "$running/$failing" in
      *" $program "*/*" $program.service "*) ;;
      *" $program "*/*) continue ;;
    esac
    echo "stopped-$program yes"
    case " $unwell " in *" $program "*) ;; *) unwell="$unwell $program" ;; esac
    seconds=$(since_begin "$program")
    if [ "$seconds" -ge 0 ] && [ "$seconds" -lt 60 ]; then echo "starting-$program $((seconds))"; fi
  done
  # A kubelet that runs may still be unable to reach the API.
  if [[ " $* " = *' kubelet '* && $unwell != *kubelet* ]]; then
    journalctl --unit=kubelet --since=-1min --output=cat | awk '
      function error_of(line) { sub(/^.* err="(rpc error: [^=]*=[^=]*= )?/, "", line); sub(/" pod=.*|failed to patch status .* for node [^:]*: /, "", line); gsub(/[\\"]/, "", line); return substr(line, 1, 300) }
      /rror updating node status|nable to register node|ailed to (ensure|update) lease/ { words = error_of($0) }
      /CreatePodSandbox for pod failed/ && match($0, / pod="[^"]*/) { pod = substr($0, RSTART + 6, RLENGTH - 6); if (failures[pod]++) sandbox = pod " " error_of($0) }
      END { print "words-kubelet", words; if (sandbox) print "no-sandbox", sandbox }'
    show_age kubelet
  fi
  for program in $unwell; do
    if [[ $failing =~ \ $program\.service\ (crashes|masked) ]]; then echo "${BASH_REMATCH[1]}-$program yes"; fi
    echo "words-$program $(last_words "$program")"
    show_age "$program"
  done
}
# show_age PROGRAM: for how long it has run, for how long its log has been quiet, and whether the kubelet has started it twice in three minutes.
show_age() {
  local log now
  ps -o etimes= -C "${1:0:15}" | awk -v program="$1" 'NR == 1 { print "age-" program, $1 }'
  log=$(newest_log "$1")
  if [ -z "$log" ]; then return; fi
  printf -v now '%(%s)T' -1
  echo "quiet-$1 $((now - $(stat -c %Y "$log")))"
  if [[ ! $log =~ /[0-2]\.log$ ]] && [ "$(find "${log%/*}" -name '*.log' -mmin -3 | wc -l)" -gt 1 ]; then echo "crashes-$1 yes"; fi
}
# resolve SERVER: `ok` and the IPv4 address of the Service kubernetes, `timeout`, or the DNS response code.
resolve() {
  local label name='' type='\x01' bytes
  if [[ $1 = *:* ]]; then type='\x1c'; fi
  for label in kubernetes default svc ${domain//./ }; do printf -v name '%s\\x%02x%s' "$name" "${#label}" "$label"; done
  # dd sends the query as one packet: printf would end one at each byte that is a newline.
  read -ra bytes < <({
    printf '%b' "kv\\x01\\0\\0\\x01\\0\\0\\0\\0\\0\\0$name\\0\\0$type\\0\\x01" | dd bs=512 iflag=fullblock status=none >&3
    timeout 3 dd bs=512 count=1 status=none <&3 | od -An -v -tu1 -w512
  } 3<> "/dev/udp/$1/53")
  case ${bytes[3]:+$((bytes[3] % 16))/${bytes[7]}} in
    '') echo timeout ;;
    0/0) echo 'no record' ;;
    0/*) if [ "${bytes[*]: -6:2}" = '0 4' ]; then printf 'ok %s.%s.%s.%s\n' "${bytes[@]: -4}"; else echo ok; fi ;;
    2/*) echo SERVFAIL ;;
    3/*) echo NXDOMAIN ;;
    *) echo REFUSED ;;
  esac
}
read -r dns_address domain < <(awk '
  { gsub(/["[\],]/, "") }
  is_next { address = $2; is_next = 0 }
  /^clusterDNS:/ { address = $2; is_next = NF == 1 }
  /^clusterDomain:/ { domain = $2 }
  END { if (address && domain) print address, domain }' /var/lib/kubelet/config.yaml)
# fetch_thrice URL OPTION...: on three connections. It fails with the first that fails.
fetch_thrice() {
  curl --silent --insecure --noproxy '*' --http1.1 --header 'Connection: close' --fail-early --connect-timeout 2 --max-time 4 "${@:2}" "$1" "$1" "$1"
}
ask_services() {
  local answers failures api=''
  answers=$(for _ in 1 2 3; do resolve "$dns_address" & done)
  failures=$(grep -v '^ok' <<< "$answers")
  if [ -n "$failures" ]; then failures=$(for _ in {1..8}; do resolve "$dns_address" & done | grep -v '^ok' | tail -n +2); fi
  failures=${failures##*$'\n'}
  printf '%s\n' "dns-address $dns_address" "dns ${failures:-ok}"
  if [ -n "$failures" ]; then return; fi
  if [[ $answers =~ ok\ ([0-9.]+) ]]; then api=${BASH_REMATCH[1]}; fi
  if [ -n "$api" ] && ! fetch_thrice "https://$api/livez" > /dev/null && ! fetch_thrice "https://$api/livez" > /dev/null; then echo "api-service $api"; fi
  if loses_large_packets && loses_large_packets; then echo 'large-packets lost'; fi
  ask_from_pods
}
# The request and the metrics of CoreDNS each need several packets. Where the Service has no such port, nothing connects.
loses_large_packets() {
  local padding times
  printf -v padding '%09000d' 0
  times=$(fetch_thrice "http://$dns_address:9153/metrics" --header "Padding: $padding" --write-out '%{time_connect}\n' -o /dev/null -o /dev/null -o /dev/null)
  [ $? = 28 ] && [[ ${times##*$'\n'} = *[1-9]* ]]
}
# The packets of a Pod take another path than those of its host: the bridge, forwarding and masquerading.
ask_from_pods() {
  local pod tried=0
  for pod in /run/netns/cni-*; do
    if [ "$tried" = 3 ] || [ -z "$(nsenter --net="$pod" ip route show default)" ]; then continue; fi
    # shellcheck disable=SC2016 # the variable is for the inner shell
    if domain=$domain nsenter --net="$pod" bash -c "$(declare -f resolve)"'
      passes() { for _ in 1 2 3; do resolve "$0" & done | awk "!/^ok/ { exit 1 }"; }
      passes || passes' "$dns_address"; then return; fi
    tried=$((tried + 1))
  done
  if [ "$tried" != 0 ]; then echo 'pod-dns fails'; fi
}
if [ -n "$dns_address" ]; then in_background ask_services; fi
# lacks PROGRAM
lacks() {
  local owner
  owner=$(dpkg --search "*bin/$1" "*/cni/$1" | head -n 1)
  # If the file of the package is intact, only a link to it is missing.
  if [[ $(dpkg --verify "${owner%%[:,]*}") != *"${owner##* }"* ]] && [ -x "${owner##* }" ]; then owner=''; fi
  echo "lacks-program $1 ${owner%%[:,]*}"
}
check_runtime() {
  local pid path
  pid=$(pgrep -o -x containerd) || return
  if grep -qsE "^ *(BinaryName|runtime_path) *= *[\"'][^\"']" /etc/containerd/config.toml || [ ! -d /run/containerd/io.containerd.runtime.v2.task/k8s.io ]; then return; fi
  path=$(tr '\0' '\n' < "/proc/$pid/environ" | sed -n 's/^PATH=//p')
  if ! PATH=$path:$PATH hash containerd-shim-runc-v2; then lacks containerd-shim-runc-v2; fi
  if [[ $(PATH=$path:$PATH runc --version) != *version* ]]; then lacks runc; fi
}
check_flannel() {
  local config first='' own='' plugin folder subnet leases
  for config in /etc/cni/net.d/*; do
    case $config in *.conf | *.conflist | *.json) : "${first:=$config}" ;; *) continue ;; esac
    if [[ -z $own && $(< "$config") =~ \"type\":\ *\"flannel\" ]]; then own=$config; fi
  done
  if [ -z "$own" ]; then return; fi
  # The runtime uses the first file. Multus comes first on purpose.
  if [[ $first != "$own" && $first != *multus* ]]; then echo "other-network $(word "$first")"; fi
  for plugin in flannel bridge host-local; do
    for folder in /opt/cni/bin /usr/libexec/cni /usr/lib/cni; do
      if [ -x "$folder/$plugin" ] && [ -s "$folder/$plugin" ]; then continue 2; fi
      if [ -d "$folder" ] && [ -e /run/containerd/containerd.sock ]; then break; fi
    done
    if [ "$plugin" = flannel ]; then echo "flannel-lacks /opt/cni/bin/flannel"; else lacks "$plugin"; fi
  done
  if [[ ! $(< /run/flannel/subnet.env) =~ FLANNEL_(IPV6_)?SUBNET=([^/]*)/([0-9]+) ]]; then echo 'flannel-lacks /run/flannel/subnet.env' && return; fi
  if [ -n "${BASH_REMATCH[1]}" ]; then return; fi
  subnet=${BASH_REMATCH[2]} leases=(/var/lib/cni/networks/*/[0-9]*.*)
  if [ "${#leases[@]}" -ge $((2 ** (32 - BASH_REMATCH[3]) - 3)) ] && [ -d /run/containerd/io.containerd.runtime.v2.task/k8s.io ]; then echo "no-pod-addresses ${#leases[@]}"; fi
  if [[ $(ip -4 -o address show dev cni0) =~ inet\ ([0-9.]+) && ${BASH_REMATCH[1]} != "$subnet" ]]; then echo "stale-bridge ${BASH_REMATCH[1]}"; fi
}
in_background check_runtime
in_background check_flannel
read_logs() {
  local now recent earlier
  printf -v now '%(%s)T' -1
  printf -v recent '%(%FT%T)T' $((now - 40))
  printf -v earlier '%(%FT%T)T' $((now - 150))
  find /var/log/pods/kube-{system,flannel}_* -name '*.log' -mmin -1 -exec tail -v -n 200 {} + | awk -v recent="$recent" -v earlier="$earlier" '
    function count(word) {
      if ($1 > recent) { new[word]++; last[word] = $0 } else if ($1 > earlier) old[word]++
    }
    /^==> / { depth = split($2, folders, "/"); program = folders[depth - 1]; sub(/kube-flannel/, "flannel", program); next }
    program ~ /^kube-(controller-manager|scheduler)$/ {
      if (/ [EW][0-9]+ .*(is forbidden: User \\?"system:(kube-|serviceaccount:kube-system:)|Unauthorized|x509: )/) count("rejected-" program)
      if (/([Ll]ease|lock|[Bb]inding).*denied (the )?request/) count("blocked-write")
    }
    program == "kube-apiserver" && /failing closed/ { count("blocked-write") }
    program == "kube-apiserver" && /unexpected ListAndWatch error/ { count("unreadable") }
    program ~ /^(kube-proxy|coredns|flannel)$/ && /Failed to watch/ { count("cannot-watch-" program) }
    END {
      for (word in new) {
        if (word ~ /^cannot-watch/ ? !old[word] : new[word] < 2) continue
        line = last[word]
        sub(/^.*\.go:[0-9]+\] /, "", line)
        gsub(/\\/, "", line)
        print word, substr(line, 1, 400)
      }
    }'
}
in_background read_logs
places=()
# Flags may name more places: the audit log, and the log of etcd.
for place in /var/lib/ /var/lib/kubelet /var/lib/containerd /var/log/ /var/log/pods /etc/kubernetes /run/ $(sed -n -e 's#^ *- --audit-log-path=\(/.*\)/[^/]*$#\1#p' -e 's#^ *- --wal-dir=##p' /etc/kubernetes/manifests/*.yaml); do
  if [ -e "$place" ]; then places+=("$place"); fi
done
check_places() {
  local i=0 sizes inodes all free mount
  mapfile -t sizes < <(df -Pk "$@" | awk 'NR > 1 { print $2, $4, $6 }')
  mapfile -t inodes < <(df -Pi "$@" | awk 'NR > 1 { print $2, $4 }')
  if [ "${#sizes[@]}" != $# ]; then return; fi
  echo 'space known'
  for place; do
    read -r all free mount <<< "${sizes[i]}"
    if [ ! -w "$place" ]; then
      if [ "$place" = /var/lib/etcd ]; then echo "read-only $place" && return; fi
      if [[ $(lsattr -d "$place") = ????i* ]]; then echo "make-writable chattr -i $place"; else echo "make-writable mount -o remount,rw $mount"; fi
      echo "unwritable $place" && return
    elif [ "$free" -lt 65536 ] && [[ $place = /var/lib/etcd || $((free * 20)) -lt $all ]]; then
      echo "full $place"
      return
    elif [[ ${inodes[i]-} =~ ^[1-9][0-9]*\ [0-9]$ ]]; then
      printf '%s\n' "no-inodes $place" "no-inodes-mount $mount" && return
    elif [ "$free" -lt 1048576 ] && [ $((free * 10)) -lt "$all" ]; then
      : "${little:=$((free / 1024)) $place}"
    fi
    i=$((i + 1))
  done
  if [ -n "${little-}" ]; then echo "little $little"; fi
}
check_places "${places[@]}"
# inside FILE...: their certificates.
inside() {
  local file pem
  for file; do
    pem=()
    mapfile -t pem < "$file"
    case $file in *.conf) sed -n 's/.*client-certificate-data: //p' "$file" | base64 -d ;; *) printf '%s\n' "${pem[@]-}" ;; esac
  done
}
# first_end: when the first of the certificates on standard input ends. One program reads all of them, because its start takes long.
first_end() {
  openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -text -noout |
    sed -n 's/^ *Not After : //p' | date -f - +%s | awk 'NR == 1 || $1 < first { first = $1 } END { print first }'
}
# day SECONDS
day() { date -u -d "@$1" '+%F %H:%M UTC'; }
check_expiry() {
  local now files=() soonest='' file end
  printf -v now '%(%s)T' -1
  if [ -e /etc/kubernetes/manifests/kube-apiserver.yaml ] || [ -e /etc/kubernetes/admin.conf ]; then files+=(/etc/kubernetes/{admin,controller-manager,scheduler}.conf); fi
  if [ -n "${files[*]-}" ]; then soonest=$(inside "${files[@]}" | first_end); fi
  if [ -n "$soonest" ]; then echo "days $(((soonest - now) / 86400))"; fi
  if [ "${soonest:-$now}" -lt "$now" ]; then
    for file in "${files[@]}"; do
      if [ "$(inside "$file" | first_end)" = "$soonest" ]; then break; fi
    done
    echo "ended $file $(day "$soonest")"
  fi
  if openssl x509 -noout -checkend 0 -in /var/lib/kubelet/pki/kubelet-client-current.pem > /dev/null; then return; fi
  end=$(inside /var/lib/kubelet/pki/kubelet-client-current.pem | first_end)
  if [ -z "$end" ]; then
    # A host may have no openssl. The kubelet says it, too.
    end=$(journalctl --unit=kubelet --lines=60 --output=cat | sed -n 's/.*client certificate.* is expired: \([0-9-]* [0-9:]*\) .*/\1 UTC/p' | tail -n 1)
    if [ -n "$end" ]; then end=$(date -d "$end" +%s); fi
  fi
  if [ "${end:-$now}" -lt "$now" ]; then echo "kubelet-ended $(day "$end")"; fi
}
in_background check_expiry
look_for kubelet
# With a node-local endpoint, the kubelet reaches the API through haproxy.
if [ -n "$(failing_units haproxy.service)" ]; then printf '%s\n' 'stopped-haproxy yes' "words-haproxy $(last_words haproxy)"; fi
ip -o address show to 10.150.0.160 | awk '{ print "holds", $4, "dev", $2 }'
compare_with_record() {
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
  if [ -e /etc/kubernetes/kubelet.conf ] || [ -e /var/lib/kvorum/member ]; then
    echo 'joined yes'
    if has_record; then echo 'record yes'; elif [ -e "$record/before" ]; then echo 'record changing'; else echo 'record none'; fi
    damaged_credentials kubelet | sed -e "s#.*\.crt\$#differs damaged $pki/&#" -e 's#.*\.conf$#differs damaged /etc/kubernetes/&#'
  fi
  compare_files | while read -r state path; do
    case $state$path in
      changed/etc/kubernetes/manifests/*)
        pod=$(basename "$path" .yaml)
        if works "$pod"; then echo "differs edited $pod"; else echo "differs broken $pod"; fi
        ;;
      # The check of the components reports it.
      missing/etc/kubernetes/manifests/*) ;;
      *) echo "differs $state $(word "$path")" ;;
    esac
  done
  compare_parameters | sed 's/^/differs parameter /'
  compare_services | sed 's/^/differs /'
}
in_background compare_with_record
finish
HOST
}
workers='worker01 worker02 worker03'
for host in $masters; do ask_master "$host" & done
running=0
for host in $workers; do
  if [ $((++running)) -gt 32 ]; then wait -n || true; fi
  ask_worker "$host" &
done
wait

# --- the answers

declare -A said=()
# hear HOST: takes what it has said.
hear() {
  local word value name version
  while read -r word value; do
    case $word in
      '' | *[!a-z-]*) ;;
      # The version of its kubelet is in the line of its own node.
      node)
        IFS='|' read -r name _ _ version _ <<< "$value"
        if [ "$name" = "$1" ]; then said[$1 kubelet]=$version; fi
        ;;
      *) said[$1 $word]=$value ;;
    esac
  done < "$work/$1"
}
for host in $masters $workers; do
  hear "$host"
  lock_holder=${said[$host lock]-$lock_holder}
done
# These questions need the first answers.
has_etcd='yes'
if [ -n "$has_etcd" ]; then ask_hashes & fi
ask_cluster
wait

# --- the verdict

check_runs
check_clocks
for host in $masters; do check_master; done
check_speed
check_connections
# With two clusters, everything else is a consequence, and advice about it could harm the side that has the data.
if [ -z "$has_etcd" ] || ! has_two_clusters; then
  check_etcd
  if [ -n "$has_etcd" ]; then check_etcd_data; fi
  for host in $masters; do
    check_peers
    check_api
  done
check_shared_state
for host in $masters; do check_clients; done
lost_worker() {
  runbook remove-nodes "--node $host" "${KVORUM_KUBECTL:-kubectl} delete node $host"
}
etcd_ails() {
  local one
  for one in $masters; do
    if [[ ${said[$one alarms]-} = *NOSPACE* ]]; then return 0; fi
  done
  [ -n "$slowest" ]
}
check_unready() {
  local last='' error advice
  if [ -e "$work/ssh-$host" ]; then last=$(last_of_ssh "$host"); fi
  if [ -n "${said[$host kubelet-ended]-}" ]; then
    found 72 4 '' '%s is not Ready: its kubelet certificate expired on %s. %s' "$host" "${said[$host kubelet-ended]}" "$(runbook renew-kubelets "--node $host" "$(by_hand)")"
  elif [ -n "${said[$host full]-}" ]; then
    found 72 4 '' '%s is not Ready: its disk is full. Old journals are safe to delete. Then remove other unneeded files: %s' "$host" "$(at "$host" 'journalctl --vacuum-size=100M; du -xh --max-depth=3 /var') | sort -h | tail"
  elif [ -n "${said[$host no-inodes]-}${said[$host unwritable]-}" ]; then
    check_space
  elif [ -n "${said[$host stopped-haproxy]-}" ]; then
    found 72 4 '' '%s is not Ready: haproxy is not running%s. If its config is broken, restore the planned one: %s' "$host" "$(words haproxy)" "$(repair 'systemctl status haproxy')"
  elif [ -n "${said[$host stopped-kubelet]-}${said[$host runtime]-}" ]; then
    found 72 4 '' '%s is not Ready: %s' "$host" "$(why_no_kubelet)"
  elif [ -n "${said[$host reached]-}" ] || [ ! -e "$work/ssh-$host" ]; then
    # A kubelet that says False has reported, and its reason is its own.
    if [ "$ready" = Unknown ] && etcd_ails; then
      found 74 4 "$host" 'not Ready. A kubelet cannot report status while etcd is slow or rejects writes. Check again when etcd is healthy: %s' ./status.sh
    elif [ "$ready" = Unknown ] && [ "${said[$host age-kube-apiserver]:-120}" -lt 120 ]; then
      wait_for kube-apiserver
    elif [[ ${said[$host words-kubelet]-} =~ denied\ (the\ )?request|failed\ calling\ webhook ]]; then
      error=${said[$host words-kubelet]}
      report_write "$(tell 'kubelets cannot report their status')" failed
    elif [[ $reason = *NetworkPluginNotReady* ]]; then
      found 72 4 '' '%s is not Ready: %s. The Pod network writes its configuration when its Pod starts: %s' "$host" "${reason%.}" "$(restart_network "$host")"
    else
      advice=$(restart_or kubelet 'systemctl restart kubelet' "$(restore_host)")
      if [ "$ready" = Unknown ]; then advice=$(unblock_or "$advice" "$host"); fi
      found 72 4 '' '%s is not Ready: %s%s. %s' "$host" "${reason%.}" "$(words kubelet)" "$advice"
    fi
  elif ! address_of "$host" > /dev/null; then
    found 72 4 '' '%s is not Ready: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s' "$host" "${reason%.}" "$(lost_worker)"
  elif is_refused "$last"; then
    found 72 4 '' '%s is not Ready and could not be checked: %s. Try %s' "$host" "$last" "$(at "$host" true)"
  else
    found 72 4 '' '%s is not Ready and does not answer: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s' "$host" "$last" "$(lost_worker)"
  fi
}
declare -A nodes=()
answers=''
for host in $masters; do
  if [ "${said[$host api]-}" = ready ]; then answers=$host; fi
  if [ "${#nodes[@]}" != 0 ]; then continue; fi
  while IFS='|' read -r name node; do nodes[${name#node }]=$node; done < <(grep '^node .*|' "$work/$host")
done
if [ "${#nodes[@]}" = 0 ] && [ -n "$answers" ] && ! has_problem_before 65; then
  found 10 5 '' 'cannot list the nodes: kubectl fails on every master. See why: %s' "$(at "$answers" 'kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes')"
fi
for name in "${!nodes[@]}"; do
  IFS='|' read -r ready pressure version labels taints reason <<< "${nodes[$name]}"
  case "$version " in
    v1.35.4' ' | v1.35.4.* | ' ') ;;
    *) case " $masters " in *" $name "*) found 75 4 '' '%s runs Kubernetes %s, but %s is the version in your program. %s' "$name" "${version#v}" 1.35.4 "$(runbook upgrade-kubernetes '' "$(tell 'Was it upgraded by hand? Set the same version in your program')")" ;; esac ;;
  esac
  case "$labels/ $masters " in
    *" $name "*) ;;
    *node-role.kubernetes.io/control-plane*) found 75 4 '' '%s is a master in the cluster, but not in your program. %s' "$name" "$(runbook scale-masters '' "$(tell 'Was it added by hand? Add it to the program')")" ;;
  esac
  case " $masters worker01 worker02 worker03 " in *" $name "*) ;; *) continue ;; esac
  # What is wrong with a master itself was said before.
  if [ "${state[$name]-answers}" != answers ] || [ -n "${said[$name blank]-}" ]; then continue; fi
  if [ "$ready" != True ]; then
    host=$name
    check_unready
  elif [ "$pressure" = True ]; then
    found 72 4 '' '%s is low on disk space and is evicting Pods. Check with %s' "$name" "$(at "$name" 'du -xh --max-depth=3 /var') | sort -h | tail"
  elif [[ $taints =~ node\.kubernetes\.io/(memory|pid)-pressure ]]; then
    found 72 4 '' '%s is low on memory or process IDs, and is evicting Pods. Find what uses them: %s' "$name" "$(at "$name" 'ps -eo rss,nlwp,comm --sort=-rss') | head"
  elif [[ $taints = *node.kubernetes.io/network-unavailable* ]]; then
    found 72 4 '' '%s accepts no Pods, because its network is marked as unavailable. The Pod network clears that when its Pod starts: %s' "$name" "$(restart_network "$name")"
  fi
done
for name in $masters worker01 worker02 worker03; do
  if [ "${#nodes[@]}" = 0 ] || [ -n "${nodes[$name]-}" ] || [ "${state[$name]-answers}" != answers ] || [ -n "${said[$name blank]-}" ]; then continue; fi
  if [ -n "${said[$name joined]-}" ]; then
    found 72 4 '' '%s has joined, but its Node is gone. Register it again, with its labels and taints: %s' "$name" "$(runbook repair-host "--node $name" "$(by_hand)")"
  else
    found 72 4 '' '%s is not registered as a node. %s' "$name" "$(tell 'Is it powered on? It should join at boot. See why it does not: %s' "$(at "$name" "journalctl -u kvorum-join -n 20")")"
  fi
done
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
# have_all_workers TAINT: then no ordinary Pod can be scheduled.
have_all_workers() {
  local one
  for one in $workers; do
    if [[ ${nodes[$one]-$1} != *"$1"* ]]; then return 1; fi
  done
  [ -n "$workers" ]
}
for host in $masters $workers; do
  if [ -z "${nodes[$host]-}" ]; then continue; fi
  IFS='|' read -r _ _ _ labels taints _ <<< "${nodes[$host]}"
  missing=$(missing_marks "$host" "$labels" "$taints" | xargs)
  if [[ $missing = *node-role.kubernetes.io/control-plane* ]]; then
    found 72 4 "$host" 'its Node has lost the role of a master: it lacks %s. Ordinary Pods may be scheduled next to the keys of the CAs. Restore it: %s' "$missing" "$(repair 'kubeadm init phase mark-control-plane')"
  elif [ -n "$missing" ]; then
    found 76 4 "$host" 'its Node lacks labels or taints that the program has: %s. Restore them: %s' "$missing" "$(runbook repair-host "--node $host" "$(by_hand)")"
  fi
  for taint in $taints; do
    if [[ $taint =~ ^node\.kubernetes\.io/(not-ready|un[a-z]*able|.*-pressure|network-unavailable) || " $(planned_marks "$host") " = *" $taint "* ]]; then continue; fi
    if [[ $taint = node-role.kubernetes.io/* && " $masters " = *" $host "* ]]; then continue; fi
    rank=89 severity=0
    if [[ $taint = node.kubernetes.io/out-of-service* && ${nodes[$host]} = True* ]] || { [[ $taint != *:PreferNoSchedule ]] && have_all_workers "$taint"; }; then rank=76 severity=4; fi
    found "$rank" "$severity" "$host" 'its Node has the taint %s, which is not in the program. If that is not deliberate: %s' "$taint" "$own_kubectl taint node $host ${taint%%=*}:${taint##*:}-"
  done
done
if [ -n "$usable" ] && [ "${said[$usable listed-system]-}" = ok ]; then
  create='kubectl --kubeconfig=/etc/kubernetes/admin.conf -n kube-system create configmap'
  if ! has_object ConfigMap/kubeadm-config; then
    found 78 4 '' 'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s' kubeadm-config \
      "$(at "$usable" "$create kubeadm-config --from-file=ClusterConfiguration=/var/lib/kvorum/delivered/ClusterConfiguration.yaml")"
  fi
  if ! has_object ConfigMap/kubelet-config; then
    found 78 4 '' 'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s' kubelet-config \
      "$(at "$usable" "$create kubelet-config --from-file=kubelet=/var/lib/kubelet/config.yaml")"
  fi
  if grep -q '^denied rotation ' "$work/$usable"; then
    found 78 4 '' 'kubelets cannot renew their certificates, because their requests are no longer approved. Allow it again: %s' \
      "$own_kubectl create clusterrolebinding kubeadm:node-certificate-rotation --clusterrole=system:certificates.k8s.io:certificatesigningrequests:selfnodeclient --group=system:nodes"
  fi
fi
# Without an API server nobody takes it: that is said already.
holders=() silent=yes runs=''
for host in $masters; do
  if [ "${said[$host api]-}" = ready ]; then silent=''; fi
done
for host in $masters; do
  if [ -z "${said[$host end]-}" ]; then silent=yes; fi
  if [ -n "${said[$host stopped-keepalived]-}" ]; then continue; fi
  runs=$host
  if [ -n "${said[$host holds]-}" ]; then holders+=("$host"); fi
done
for host in $workers; do
  if [ -z "${said[$host holds]-}" ]; then continue; fi
  found 70 4 "$host" 'it has the address %s, which belongs to the masters. Remove it: %s' 10.150.0.160 "$(at "$host" "ip address del ${said[$host holds]}")"
done
if [ "${#holders[@]}" -gt 1 ]; then
  found 70 4 '' '%s hold the address %s at the same time. %s' "${holders[*]}" 10.150.0.160 "$(unblock_or "$(
    tell 'Is VRRP blocked between them? If not, restarting keepalived removes an address that was left behind: %s' \
      "$(at "${holders[0]}" 'systemctl restart keepalived'); $(at "${holders[1]}" 'systemctl restart keepalived')")" "${holders[@]}")"
elif [ "${#holders[@]}" = 0 ] && [ -n "$runs" ] && [ -z "$silent" ]; then
  found 71 4 '' 'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s' 10.150.0.160 "$(at "$runs" 'systemctl restart keepalived')"
fi
for host in $masters; do
  while read -r timer _; do
    found 78 4 "$host" '%s is off, so certificates are not renewed. Start it: %s' "$timer" "$(at "$host" "systemctl unmask $timer; systemctl enable --now $timer")"
  done < <(lines_of "$host" timer-off)
  renewal_state=${said[$host renewal]-}
  case $renewal_state in
    postponed\ *) found 88 0 "$host" 'the automatic certificate renewal is postponed: %s. It is retried every hour. To renew now, fix the cause and run %s' "${renewal_state#* }" ./renew-certificates.sh ;;
    failed\ *) found 88 0 "$host" 'the automatic certificate renewal has failed: %s. Read %s, then run %s' "${renewal_state#* }" "$(at "$host" 'journalctl -u kvorum-renew-certificates -n 30')" ./renew-certificates.sh ;;
  esac
done
for host in worker01 worker02 worker03; do
  if [[ ${nodes[$host]-} != True* ]]; then continue; fi
  if [ -z "${said[$host end]-}" ]; then
    found 94 0 "$host" 'the host was not checked, because it cannot be reached over SSH. The node is Ready. To check it, give this machine access, then %s' ./status.sh
    continue
  fi
  check_space
  # Kubernetes notices only after a minute.
  if [ -n "${said[$host stopped-kubelet]-}${said[$host runtime]-}" ]; then found 72 4 "$host" '%s' "$(why_no_kubelet)"; fi
done
for host in worker01 worker02 worker03; do
  if [ -z "${said[$host end]-}" ]; then continue; fi
  check_delivered() {
    local what item repair accept is_master='' rank=44
    repair=$(repair 'journalctl -b -p warning -n 40')
    # A worker's problem does not cause one of the control plane.
    case " $masters " in *" $host "*) is_master=yes ;; *) rank=71 ;; esac
    case ${said[$host record]-} in
      none) found 95 0 "$host" 'its files were not compared, because the host has no record of what was delivered. %s' "$(tell 'Only hosts that join with a current machine config of Kubeadm have one')" ;;
      changing) found 90 0 "$host" 'its files were not compared, because a change is in progress or was interrupted. If no runbook and no apply.sh is running: %s' "$(at "$host" 'bash /etc/kvorum/record.sh end')" ;;
    esac
    while read -r _ what item; do
      case $what in edited) accept=/etc/kubernetes/manifests/$item.yaml ;; *) accept=$item ;; esac
      accept=$(at "$host" "bash /etc/kvorum/record.sh add $accept")
      case $what in
        missing) found "$rank" 4 "$host" '%s was delivered, but is missing. Restore it: %s' "$item" "$repair" ;;
        changed) found "$rank" 4 "$host" '%s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s' "$item" "$accept" "$repair" ;;
        added) found "$rank" 4 "$host" '%s changes a service, but was not delivered. If that is deliberate, accept it with %s. Otherwise move it away: %s' "$item" "$accept" "$repair" ;;
        damaged) found "$rank" 4 "$host" '%s or its key is missing or damaged, or does not belong to this host and cluster. Recreate it: %s' "$item" "$repair" ;;
        parameter) found "$rank" 4 "$host" 'the kernel parameter %s is no longer set. If that comes back after a reboot, a file in /etc/sysctl.d overrides it. Set it: %s' "$item" "$repair" ;;
        edited) found 62 4 "$host" 'the manifest of %s differs from what was delivered. If that is deliberate, accept it with %s. Otherwise restore it: %s' "$item" "$accept" "$(restore_manifest "$item")" ;;
        broken)
          # The other components cannot answer without etcd, whatever their manifests say.
          if [ "$item" = etcd ] || [ "${said[$host etcd]-}" != silent ]; then
            found 54 4 "$host" 'the manifest of %s was edited, and the component does not answer. Restore it: %s' "$item" "$repair"
          fi
          ;;
        disabled) found 78 4 "$host" '%s is disabled, and would not start after a reboot. Enable it: %s' "$item" "$repair" ;;
        hung) found "$rank" 4 "$host" '%s runs, but does not answer. %s' "$item" "$repair" ;;
        looping | stopped)
          # The check of the programs reports these.
          if [ "${said[$host runtime]-}" = "$item" ]; then continue; fi
          if [[ -n ${said[$host stopped-$item]-} && (-n $is_master || $item = kubelet) ]]; then continue; fi
          if [ "$what" = stopped ]; then
            found "$rank" 4 "$host" '%s should run, but does not%s. %s' "$item" "$(words "$item")" "$repair"
          else
            found "$rank" 4 "$host" '%s fails each time that systemd starts it%s. Another restart will not help. Restore its files: %s' "$item" "$(words "$item")" "$repair"
          fi
          ;;
      esac
      # An etcd that cannot run for such a reason still has its data, and the master must not be given up.
      if [ "${said[$host etcd]-}" = silent ] && [[ $item = */etcd/* || $item =~ ^(etcd|containerd|crio|kubelet)$ ]] && [[ $what != edited && $what != disabled ]]; then
        state["$host"]=explained
      fi
    done < <(grep '^differs ' "$work/$host" | LC_ALL=C sort -s -k 3)
  }
  check_delivered
done
check_cluster
show_recent_changes
# has_ended KUBECONFIG: where it cannot be told, it is good.
has_ended() {
  sed -n 's/.*client-certificate-data: //p' "$1" | head -n 1 | base64 -d > "$work/own.crt"
  [ -s "$work/own.crt" ] && command -v openssl > /dev/null && ! openssl x509 -noout -checkend 0 -in "$work/own.crt" > /dev/null
}
read -ra kubectl <<< "${KVORUM_KUBECTL:-kubectl}"
"${in_time[@]}" "${kubectl[@]}" config view --raw --flatten --minify > "$work/own.conf" 2> /dev/null || true
if [ -n "$answers" ] && [ -z "${said[$answers ended]-}" ] && has_ended "$work/own.conf" 2> /dev/null; then
  found 88 0 '' 'the certificate in your kubeconfig has expired. Copy the admin kubeconfig (full access) from a master: %s' \
    "(umask 077 && mkdir -p ~/.kvorum && $(at "$answers" 'cat /etc/kubernetes/admin.conf') | sed 's#server: .*#server: https://$(address_of "$answers"):6443#' > ~/.kvorum/lab.conf) && export KUBECONFIG=~/.kvorum/lab.conf"
fi
  if [ -n "$has_etcd" ]; then check_bootstrap_flag; fi
fi
check_backup > "$work/last-backup"

"print_$format"
if [ -n "$report" ]; then write_report; fi
exit "$code"
