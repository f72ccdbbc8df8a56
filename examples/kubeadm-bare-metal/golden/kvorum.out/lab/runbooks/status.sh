#!/usr/bin/env bash
# Checks the masters of lab and changes nothing.
#
# A line that begins with ! reports a problem and ends with what to do about it.
# Hosts are reached with ssh, or with the command in KVORUM_SSH, which is called with an address and a command to run.
# Messages are in Russian if LANG is Russian, or with --lang ru.
# Exit codes: 0 no problems, 4 problems found, 5 a master could not be checked.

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
    echo 'main() {'
    printf 'host=%q address=%q\n' "$host" "$(address_of "$host")"
    for name in $shared; do printf '%s=%q\n' "$name" "${!name-}"; done
    printf '%s\n%s\n}\nmain < /dev/null\n' "$host_functions" "$text"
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
    '%s has been starting for %s s. Wait a minute and check again: %s') printf '%s\n' '%s запускается уже %s с. Ничего не делайте и проверьте через минуту: %s' ;;
    'its address is unknown. Check that kubectl points to this cluster and works: %s') printf '%s\n' 'адрес неизвестен. kubectl настроен на этот кластер и отвечает? Проверьте: %s' ;;
    'no output from ssh') printf '%s\n' 'ssh ничего не сообщил' ;;
    '%s could not be checked: %s. The machine may be fine. Check your SSH key, your network and KVORUM_SSH. Try %s') printf '%s\n' 'зайти на %s не удалось: %s. Сама машина, возможно, работает. Дело в ключе, в вашей сети или в KVORUM_SSH? Проверьте: %s' ;;
    'the response from %s was cut off%s. Run again: %s') printf '%s\n' 'ответ от %s оборвался%s. Запустите ещё раз: %s' ;;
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
    'only %s MB are left for %s. Check with %s') printf '%s\n' 'осталось всего %s МБ для %s. Что занимает диск, покажет %s' ;;
    'cannot read the free disk space on %s. Check with %s') printf '%s\n' 'не удалось узнать, сколько места осталось на %s. Посмотрите: %s' ;;
    'etcd is not running: %s. Fix its manifest or unit file: %s') printf '%s\n' 'etcd не запущен: %s. Исправьте его манифест или unit-файл: %s' ;;
    'cannot list the processes on %s. Check with %s') printf '%s\n' 'не удалось узнать, какие процессы работают на %s. Посмотрите: %s' ;;
    'its kubelet certificate expired on %s. %s') printf '%s\n' 'сертификат kubelet истёк %s. %s' ;;
    'the kubelet is not running%s. Start it: %s') printf '%s\n' 'kubelet не запущен%s. Запустите его: %s' ;;
    '%s is not running%s. If its config is broken, restore the planned one: %s') printf '%s\n' '%s не запущен%s. Испорчен файл настроек? Верните исходный: %s' ;;
    '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s') printf '%s\n' '%s завершился, потому что не смог записать в etcd. Он запустится сам в течение пяти минут: %s' ;;
    '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s') printf '%s\n' '%s не запущен%s. Манифест испорчен или удалён? Верните исходный: %s' ;;
    'the API server rejects its audit policy%s. %s') printf '%s\n' 'API-сервер не принимает политику аудита%s. %s' ;;
    'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s') printf '%s\n' 'API-сервер не запущен%s. Манифест испорчен или удалён? Верните исходный: %s' ;;
    'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s') printf '%s\n' 'API-сервер не готов%s. Возможно, он ждёт etcd. Проверьте снова, когда etcd будет в порядке: %s' ;;
    'the API server is not ready%s. It recovers automatically: wait a minute, then %s') printf '%s\n' 'API-сервер ещё не готов%s. Он поднимется сам: подождите минуту, затем %s' ;;
    'etcd takes %s s to respond or write. Is the disk slow or the host overloaded? Check with %s') printf '%s\n' 'etcd отвечает или пишет за %s с. Медленный диск или хост перегружен? Посмотрите: %s' ;;
    'etcd is slow on %s: it takes up to %s s to respond or write. Do their disks share storage? Is a host overloaded? Check with %s') printf '%s\n' 'etcd работает медленно на %s: ответ или запись занимает до %s с. Их диски на одном хранилище? Какой-то хост перегружен? Проверьте: %s' ;;
    'this master is no longer an etcd member. With its old disk it could form the old cluster again: keep it powered off until prompted by %s') printf '%s\n' 'этот master-узел больше не входит в кластер etcd. Со старым диском он может снова собрать старый кластер: не включайте его, пока об этом не попросит %s' ;;
    '%s does not answer: %s. If it is off, power it on and it will recover. %s') printf '%s\n' '%s не отвечает: %s. Если он выключен, включите: он восстановится. %s' ;;
    'Lost permanently?') printf '%s\n' 'Потерян безвозвратно?' ;;
    'etcd is running but does not answer%s. It recovers automatically: wait a minute, then %s') printf '%s\n' 'etcd запущен, но не отвечает%s. Он поднимется сам: подождите минуту, затем %s' ;;
    'split brain: %s and %s belong to different etcd clusters, and both accept writes. Power off every master except the one that recover-quorum kept, then %s') printf '%s\n' 'split brain: %s и %s входят в разные кластеры etcd, и оба принимают записи. Выключите все master-узлы, кроме оставленного recover-quorum, затем %s' ;;
    'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine and run:') printf '%s\n' 'etcd не запущен: %s доступен только для чтения. Так ядро поступает со сбойным диском. Перезагрузите хост один раз. Не помогло? Нужен другой диск или другая машина, а затем' ;;
    'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, run:') printf '%s\n' 'etcd не запущен: %s. Если тот ранбук не завершился, запустите ту же команду ещё раз. Если это был recover-quorum и он завершился:' ;;
    'etcd is not running%s. Is its data or disk damaged?') printf '%s\n' 'etcd не запущен%s. Повреждены данные или диск?' ;;
    'Are this master and %s lost permanently?') printf '%s\n' 'Этот master-узел и %s потеряны безвозвратно?' ;;
    'Check again when the others are healthy: %s') printf '%s\n' 'Проверьте ещё раз, когда заработают остальные: %s' ;;
    'Follow the documentation of your release') printf '%s\n' 'Действуйте по документации вашей версии' ;;
    'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover. If they are lost permanently, set up new ones, then %s') printf '%s\n' 'не отвечает ни один master-узел: %s. Дело в вашей сети? Они выключены? Включите, и кластер восстановится сам. Потеряны безвозвратно? Установите новые, затем %s' ;;
    'Its database may still be readable, but may lack the last writes. Save it: %s. Then %s') printf '%s\n' 'Его база, возможно, ещё читается, но без последних записей. Сохраните её: %s. Затем запустите %s' ;;
    '%s does not answer (%s)') printf '%s\n' '%s не отвечает (%s)' ;;
    'etcd is not running on %s%s') printf '%s\n' 'etcd не запущен на %s%s' ;;
    'All lost permanently?') printf '%s\n' 'Все потеряны безвозвратно?' ;;
    'All lost permanently, and can you accept losing the last writes?') printf '%s\n' 'Все потеряны безвозвратно, и последние записи можно потерять?' ;;
    'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s') printf '%s\n' 'Все потеряны безвозвратно? Диск %s ещё читается. Сохраните данные: %s. Затем установите новые master-узлы и запустите %s' ;;
    'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover. %s') printf '%s\n' 'у etcd нет кворума: %s. По возможности включите или почините хотя бы один из них, и кластер восстановится. %s' ;;
    'API server') printf '%s\n' 'API-сервер' ;;
    '%s. If a runbook is running, wait for it to finish. If one was interrupted, run it again') printf '%s\n' '%s. Если ранбук выполняется, дождитесь завершения. Если он был прерван, запустите его ещё раз' ;;
    '%s did not report the state of the masters. Run again: %s') printf '%s\n' '%s не сообщил, всё ли в порядке с master-узлами. Запустите ещё раз: %s' ;;
    'etcd has no space left and rejects writes. %s') printf '%s\n' 'в базе etcd кончилось место, записи отклоняются. %s' ;;
    'etcd: %s. One member has inconsistent data. Find its name with %s') printf '%s\n' 'etcd: %s. У одного из участников данные расходятся с остальными. Какой это участник, покажет %s' ;;
    'etcd uses %s MB of its %s MB quota. %s') printf '%s\n' 'база etcd занимает %s МБ из разрешённых %s МБ. %s' ;;
    '%s cannot reach the %s on %s, which is running. Check the network between them: %s') printf '%s\n' '%s не видит %s на %s, хотя там всё работает. Между ними нет связи? Проверьте: %s' ;;
    'last backup: %s hours ago, %s on %s') printf '%s\n' 'последняя резервная копия: %s ч назад, %s на %s' ;;
    'last backup: %s days ago, %s on %s') printf '%s\n' 'последняя резервная копия: %s дн. назад, %s на %s' ;;
    'the last backup on this machine lacks keys: %s. Make a new one: %s') printf '%s\n' 'в последней резервной копии на этой машине не хватает ключей: %s. Сделайте новую: %s' ;;
    'there is no backup, neither on this machine nor on a master. Make one: %s') printf '%s\n' 'резервных копий нет ни на этом компьютере, ни на master-узлах. Сделайте копию: %s' ;;
    'the last backup is %s days old. Make one: %s') printf '%s\n' 'последней резервной копии уже %s дн. Сделайте новую: %s' ;;
    '%s was started and has not finished. If it is running in another terminal, let it finish. Otherwise resume with the same command: %s') printf '%s\n' '%s запущен, но не завершён. Если он выполняется в другом терминале, дождитесь завершения. Иначе продолжите той же командой: %s' ;;
    'Renew them: %s') printf '%s\n' 'Обновите их: %s' ;;
    'no answer within a minute') printf '%s\n' 'нет ответа в течение минуты' ;;
    '%s is not Ready: its kubelet certificate expired on %s. %s') printf '%s\n' '%s не Ready: сертификат kubelet истёк %s. %s' ;;
    '%s is not Ready: its disk is full. Old journals are safe to delete. Then remove other unneeded files: %s') printf '%s\n' '%s не Ready: диск заполнен. Старые журналы можно удалить сразу, затем уберите лишнее: %s' ;;
    '%s is not Ready: haproxy is not running%s. If its config is broken, restore the planned one: %s') printf '%s\n' '%s не Ready: haproxy не запущен%s. Если повреждена конфигурация, восстановите исходную: %s' ;;
    '%s is not Ready: the kubelet is not running%s. Start it: %s') printf '%s\n' '%s не Ready: kubelet не запущен%s. Запустите его: %s' ;;
    'not Ready. A kubelet cannot report status while etcd is slow or rejects writes. Check again when etcd is healthy: %s') printf '%s\n' 'не Ready. Пока etcd работает медленно или не принимает записи, kubelet не может сообщить о себе. Проверьте снова, когда etcd будет в порядке: %s' ;;
    '%s is not Ready: %s. Check with %s') printf '%s\n' '%s не Ready: %s. Подробности покажет %s' ;;
    '%s is not Ready: %s. If it is off, power it on and it will recover. Lost permanently? %s') printf '%s\n' '%s не Ready: %s. Если он выключен, включите: он восстановится. Потерян безвозвратно? %s' ;;
    '%s is not Ready and could not be checked: %s. Try %s') printf '%s\n' '%s не Ready, и зайти на него не удалось: %s. Проверьте: %s' ;;
    '%s is not Ready and does not answer: %s. If it is off, power it on and it will recover. Lost permanently? %s') printf '%s\n' '%s не Ready и не отвечает: %s. Если он выключен, включите: он восстановится. Потерян безвозвратно? %s' ;;
    'cannot list the nodes: kubectl fails on every master. See why: %s') printf '%s\n' 'не удалось получить список узлов: kubectl не работает ни на одном master-узле. Причину покажет %s' ;;
    '%s runs Kubernetes %s, but %s is the version in your program. %s') printf '%s\n' 'на %s Kubernetes %s, а в программе %s. %s' ;;
    'Was it upgraded by hand? Set the same version in your program') printf '%s\n' 'Обновляли вручную? Укажите в программе ту же версию' ;;
    '%s is a master in the cluster, but not in your program. %s') printf '%s\n' '%s — master-узел, хотя в программе его среди master-узлов нет. %s' ;;
    'Was it added by hand? Add it to the program') printf '%s\n' 'Добавили вручную? Внесите его в программу' ;;
    '%s is low on disk space and is evicting Pods. Check with %s') printf '%s\n' 'на %s мало места, kubelet вытесняет поды. Что занимает диск, покажет %s' ;;
    '%s is not registered as a node. %s') printf '%s\n' '%s нет среди узлов кластера. %s' ;;
    'Is it powered on? It should join at boot. See why it does not: %s') printf '%s\n' 'Он включён? Хост присоединяется сам при загрузке. Почему не присоединился, покажет %s' ;;
    '%s hold the address %s at the same time. Is VRRP blocked between them? Try %s') printf '%s\n' '%s одновременно держат адрес %s. Между ними не проходит VRRP? Проверьте: %s' ;;
    'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s') printf '%s\n' 'адреса %s нет ни на одном master-узле. keepalived поднимает его там, где работают haproxy и API-сервер. Они работают? Тогда %s' ;;
    'the certificate in your kubeconfig has expired. Copy the admin kubeconfig (full access) from a master: %s') printf '%s\n' 'у сертификата в вашем kubeconfig истёк срок. Возьмите kubeconfig с master-узла, он даёт полные права: %s' ;;
    'No problems found. Still to do:') printf '%s\n' 'Неисправностей не найдено. Осталось сделать:' ;;
    'No problems found.') printf '%s\n' 'Неисправностей не найдено.' ;;
    'Fix the first problem, then check again: %s') printf '%s\n' 'Устраните первую проблему и проверьте ещё раз: %s' ;;
    *) printf '%s\n' "$1" ;;
  esac
}

# --- what the answers mean

folder=$(dirname "$0")
code=0
# found RANK CODE HOST TEXT VALUE...: a line of the verdict about a host, or about the cluster. It ends with what to do. The lowest rank is done
# first: it may be the reason of the others.
found() {
  local rank=$1 about=${3:+$3: }
  if [ "$code" != 5 ] && [ "$2" != 0 ]; then code=$2; fi
  shift 3
  echo "$rank ! $about$(tell "$@")" >> "$work/findings"
}
# runbook NAME ARGUMENTS OTHERWISE: the command of a runbook if it lies here, or what to do without it.
runbook() {
  if [ -e "$folder/$1.sh" ]; then echo "./$1.sh${2:+ $2}"; else echo "$3"; fi
}
# at HOST COMMAND [QUOTE]: as somebody types it who reaches the hosts in the same way as this script. In double quotes, $(...) runs here.
at() {
  local quote=${3:-"'"} command=$2 escaped="'\\''"
  if [ "$quote" = "'" ]; then command=${command//"$quote"/"$escaped"}; fi
  echo "${KVORUM_SSH:-ssh} $(address_of "$1" || echo "$1") $quote${said[$1 root]-}$command$quote"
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
# wait_for PROGRAM
wait_for() {
  found 62 4 "$host" '%s has been starting for %s s. Wait a minute and check again: %s' "$1" "${said[$host starting-$1]}" ./status.sh
}

# What has its reason on the host itself is `explained`: it comes back when that is fixed.
declare -A state=()
check_master() {
  local last
  last=$(last_of_ssh "$host")
  state[$host]=unknown
  if ! address_of "$host" > /dev/null; then
    found 10 5 "$host" 'its address is unknown. Check that kubectl points to this cluster and works: %s' "${KVORUM_KUBECTL:-kubectl} get nodes"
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
    check_reasons
    check_manifest
    check_programs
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
  if [ -n "$place" ]; then
    state[$host]=explained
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
  elif [ -n "${said[$host stopped-kubelet]-}" ]; then
    state[$host]=explained
    found 45 4 "$host" 'the kubelet is not running%s. Start it: %s' "$(words kubelet)" "$(at "$host" 'systemctl restart kubelet')"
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
    if [[ ${said[$host words-$program]-} = *[Ll]eaderelection' lost'* ]]; then
      found 85 4 "$host" '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s' "$program" ./status.sh
      continue
    fi
    found 70 4 "$host" '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$program" "$(words "$program")" "$(put_back "$program")"
  done
}
# repair COMMAND: what puts the files of the host back as they are planned, or else what shows the broken one.
repair() {
  runbook repair-host "--node $host" "$(at "$host" "$1")"
}

check_api() {
  if [ "${state[$host]}" != answers ] || [ "${said[$host api]-}" != silent ] || [ "${said[$host etcd]-}" = silent ]; then return; fi
  if starts kube-apiserver; then wait_for kube-apiserver && return; fi
  if [[ ${said[$host words-kube-apiserver]-} = *'audit policy'* ]]; then
    found 65 4 "$host" 'the API server rejects its audit policy%s. %s' "$(words kube-apiserver)" "$(runbook repair-api-server "--master $host" "$(at "$host" 'grep audit-policy-file /etc/kubernetes/manifests/kube-apiserver.yaml')")"
  elif [ -n "${said[$host stopped-kube-apiserver]-}" ]; then
    found 65 4 "$host" 'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s' "$(words kube-apiserver)" "$(put_back kube-apiserver)"
  elif [ -n "$slowest" ]; then
    found 74 4 "$host" 'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s' "$(words kube-apiserver)" ./status.sh
  else
    found 65 4 "$host" 'the API server is not ready%s. It recovers automatically: wait a minute, then %s' "$(words kube-apiserver)" ./status.sh
  fi
}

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
  if two_clusters; then return; fi
  for host in $masters; do
    case ${state[$host]}/${said[$host etcd]-} in
      */leader | */member | answers/) serving=yes && continue ;;
    esac
    if is_given_up; then given_up+=("$host") && continue; fi
    case ${state[$host]}/${said[$host etcd]-} in
      gone/*) gone+=("$host") ;;
      answers/silent)
        if [ -n "${said[$host read-only]-}" ]; then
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
    found 60 4 "$host" 'this master is no longer an etcd member. With its old disk it could form the old cluster again: keep it powered off until prompted by %s' "$(for_good)"
  done
  for host in "${gone[@]}"; do
    found 60 5 '' '%s does not answer: %s. If it is off, power it on and it will recover. %s' "$host" "${why[$host]}" "$(for_good "$(tell 'Lost permanently?') ")"
  done
  for host in "${broken[@]}"; do found 60 4 "$host" '%s %s' "$(why_broken)" "$(for_good)"; done
  # Without a majority the others wait for those that are lost.
  if [ -z "$serving" ] && { [ -n "$others" ] || [ "$lost" != 0 ]; }; then return; fi
  for host in "${waits[@]}"; do
    if [ -n "${said[$host stopped-etcd]-}" ]; then wait_for etcd && continue; fi
    found 62 4 "$host" 'etcd is running but does not answer%s. It recovers automatically: wait a minute, then %s' "$(words etcd)" ./status.sh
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
    if knows "$other" "$other" && ! knows "$other" "$host"; then return 0; fi
  done
  return 1
}
# two_clusters: after recover-quorum, two masters with their old disks are the old cluster, and both clusters take writes.
two_clusters() {
  local one other
  for one in $masters; do
    for other in $masters; do
      if [ "${said[$one members]-}" = "${said[$other members]-}" ]; then continue; fi
      if knows "$one" "$one" && knows "$other" "$other" && ! knows "$one" "$other" && ! knows "$other" "$one"; then
        found 20 4 '' 'split brain: %s and %s belong to different etcd clusters, and both accept writes. Power off every master except the one that recover-quorum kept, then %s' "$one" "$other" ./status.sh
        return
      fi
    done
  done
  return 1
}
# why_broken: why etcd is not running on the host, and the question that decides.
why_broken() {
  local last=${said[$host words-etcd]-}
  if [ -n "${said[$host read-only]-}" ]; then
    tell 'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine and run:' "${said[$host read-only]}"
  elif [ -n "${said[$host runbook-stopped-etcd]-}" ]; then
    tell 'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, run:' "$last"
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
    echo "$question$(runbook replace-arbiter '' "$(by_hand)")"
  else
    echo "$question$(runbook replace-master "--dead $host${also:+ --lost ${also#,}}" "$(by_hand)")"
  fi
}
by_hand() { tell 'Follow the documentation of your release'; }
check_lost_majority() {
  local what='' left='' newest=0 readable='' last cure all=4
  last=$(last_backup)
  if [ "${#gone[@]}" != 0 ]; then all=5; fi
  if [ "${#gone[@]}" = "$whole" ]; then
    host=${gone[0]}
    found 60 5 '' 'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover. If they are lost permanently, set up new ones, then %s' "${why[$host]}" "./restore-cluster.sh --snapshot ${last:-FILE}"
    return
  fi
  # The data of a running member with the newest ones are kept, before those of one that does not run. Nothing can be restored to a failed disk.
  for host in "${waits[@]}" "${broken[@]}"; do
    if [ "$host" = '' ]; then continue; fi
    if [ -n "${said[$host read-only]-}" ]; then readable=$host && continue; fi
    if [ -z "$left" ] || [ "${said[$host progress]:-0}" -gt "$newest" ]; then left=$host newest=${said[$host progress]:-0}; fi
  done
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
  found 60 "$all" '' 'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover. %s' "${what#, }" "$cure"
}
last_backup() {
  find "$backups" -name etcd.db 2> /dev/null | sort | tail -n 1 || true
}

# What etcd says of its members and of itself. Each master says the same.
check_members() {
  local order=${said[$host order]-} alarms=${said[$host alarms]-} size quota other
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
      yes | slow) ;;
      'no: '*) found 75 4 '' '%s. If a runbook is running, wait for it to finish. If one was interrupted, run it again' "${order#no: }" ;;
      *) found 10 5 '' '%s did not report the state of the masters. Run again: %s' "$host" ./status.sh ;;
    esac
  fi
  case $alarms in
    *NOSPACE*) found 55 4 '' 'etcd has no space left and rejects writes. %s' "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")" ;;
    *[a-zA-Z]*) found 55 4 '' 'etcd: %s. One member has inconsistent data. Find its name with %s' "$alarms" "$(at "$host" 'journalctl -b | grep -i corrupt')" ;;
  esac
  read -r size quota <<< "${said[$host size]-}" || true
  if [ -n "$quota" ] && [ $((size * 5)) -gt $((quota * 4)) ] && [[ $alarms != *NOSPACE* ]]; then
    found 80 4 "$host" 'etcd uses %s MB of its %s MB quota. %s' "$size" "$quota" "$(runbook free-space '' "$(tell 'Compact and defragment etcd')")"
  fi
}
# cut_off WHAT: the host does not reach something on another one that works.
cut_off() {
  if [ -z "$slowest" ]; then
    found 66 4 '' '%s cannot reach the %s on %s, which is running. Check the network between them: %s' "$host" "$1" "$other" "$(at "$host" "ping -c 3 $(address_of "$other")")"
  fi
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
      found 5 0 '' '%s was started and has not finished. If it is running in another terminal, let it finish. Otherwise resume with the same command: %s' "$name" "./$name.sh${given:+ $given}"
    fi
  done
}

# renewal: what to do about the certificates of the host. put_back PROGRAM: what starts it as it is planned.
renewal() {
  runbook renew-certificates '' "$(tell 'Renew them: %s' "$(at "$host" 'kubeadm certs renew all')")"
}
put_back() {
  repair "cat /etc/kubernetes/manifests/$1.yaml"
}

# --- the questions

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
exec < /dev/null
# ask_host HOST: keeps what it says to the questions on standard input, and what ssh says.
ask_host() {
  local begin status=0
  touch "$work/$1" "$work/ssh-$1"
  # In a cloud, the API may not know a host any more.
  if ! address_of "$1" > /dev/null; then return; fi
  printf -v begin '%(%s)T' -1
  on "$1" > "$work/$1" 2> "$work/ssh-$1" || status=$?
  if [ "$status" = 124 ]; then tell 'no answer within a minute' > "$work/ssh-$1"; fi
  printf '\nasked %s %(%s)T\n' "$begin" -1 >> "$work/$1"
}
ask_master() {
  ask_host "$1" << 'HOST'
# What cannot be answered is left out, and the errors that arrive are those of ssh alone.
set +e
exec 2> /dev/null
echo 'reached yes'
echo "clock $(date +%s)"
echo "root ${SUDO_USER:+sudo }"
echo "stranger $(stranger)"
unwell=''
# word NAME: quoted for any shell. The operator types it after `rm -r`, where "member copy" must not become "member".
word() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
# manifest_changed PROGRAM: when, in seconds; 0 where there is none.
manifest_changed() { stat -c %Z "/etc/kubernetes/manifests/$1.yaml" || echo 0; }
# last_log PROGRAM: the end of the newest log of a static Pod.
last_log() { find /var/log/pods/kube-system_"$1"-*/"$1" -name '*.log' -exec ls -t {} + | head -n 1 | xargs -r tail -n 60; }
# last_words PROGRAM: the last line that tells of an error. A kubelet that cannot read a manifest says so itself.
last_words() {
  local lines='' unit=$1 since errors='\[ALERT\].*:[0-9]+\]|[Ll]ine [0-9]+|"level":"(error|fatal|panic)"|^[^ ]* std... . [EF][0-9]{4} |[Ee]rror: |^panic'
  if [ "$1" = etcd ]; then unit=; fi
  case $unit in
    haproxy | keepalived | kubelet | *.service) lines=$(journalctl --unit="$unit" --lines=60 --output=cat | grep -v -e '^[a-z-]*.service: ' -e '^Sta' -e '^Sto') ;;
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
  (grep -E "$errors" <<< "$lines" || echo "$lines") | tail -n 1 |
    sed -E -e 's/^[0-9T:.Z+-]+ std(out|err) [FP] //' -e 's/^[IWEF][0-9]{4} [^]]*\] //' \
      -e 's/^\{.*"msg":"([^"]*)"(.*"error":"([^"]*)")?.*/\1: \3/' -e 's/^"command failed" err=//' -e 's/^\[ALERT\] *\([0-9]+\) : (config : )?(parsing )?//' \
      -e 's/[:. ]+$//' -e 's/^(.{200}).+/\1 [...]/'
}
# failing_units UNIT...: what systemd starts again and again is seen among the processes now and then.
failing_units() {
  systemctl show --property=Id,LoadState,ActiveState,SubState,NRestarts,StateChangeTimestampMonotonic "$@" |
    awk -F = -v now="$(cut -d . -f 1 /proc/uptime)" '
      function flush() {
        is_new = now - of["StateChangeTimestampMonotonic"] / 1000000 < 10
        is_off = of["ActiveState"] ~ /^(inactive|failed)$/ || of["SubState"] == "auto-restart"
        if (of["LoadState"] == "loaded" && (is_off || of["NRestarts"] > 0 && is_new)) print of["Id"]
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
  running=" $(ps -eo args= | sed -E 's#^([^ ]*/)?([^ /:]*).*#\2#' | sort -u | tr '\n' ' ')"
  if [ "$running" = '  ' ]; then echo 'programs unknown' && return; fi
  failing=" $(failing_units haproxy.service keepalived.service kubelet.service  | tr '\n' ' ')"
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
  for program in $unwell; do echo "words-$program $(last_words "$program")"; done
}
metrics() { curl --silent --max-time 5 --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt --key /etc/kubernetes/pki/etcd/healthcheck-client.key "https://$address:2379/metrics"; }
# writes: how many seconds the writes of the database and of its log have taken so far, and how many there were.
writes() { metrics | awk '/^etcd_disk_(backend_commit|wal_fsync)_duration_seconds_(sum|count) / { printf "%s ", $2 }'; }
health=$(etcdctl endpoint health --cluster 2>&1)
# serves ADDRESS: a member with an alarm still answers. A member may have another name in its URL.
serves() {
  case $(grep "//$1:2379 is " <<< "$health") in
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
status='' before=''
# One that is slow may need a second question.
if serves "$address" || { (runs_etcd) && etcdctl get kvorum > /dev/null; }; then
  took=$(per_answer)
  if [ "$took" -ge 300 ]; then echo "slow $took"; else before=$(writes); fi
  status=$(etcdctl endpoint status -w fields)
  # field NAME
  field() { sed -n "s/^\"$1\" : \"*\([^\"]*\)\"*\$/\1/p" <<< "$status"; }
  if [ -n "$status" ] && [ "$(field MemberID)" = "$(field Leader)" ]; then echo 'etcd leader'; else echo 'etcd member'; fi
  echo "version $(field Version)"
  size=$(field DBSize) quota=$(field DBSizeQuota) used=$(field DBSizeInUse)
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
  echo "alarms $(etcdctl alarm list | tr '\n' ' ')"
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
for place in /var/lib/etcd /var/lib; do
  if [ -e "$place" ] && [ ! -w "$place" ]; then
    echo "read-only $place"
    echo 'space known'
    continue
  fi
  read -r all free mount <<< "$(df -Pk "$place" | awk 'NR == 2 { print $2, $4, $6 }')"
  if [ -z "$free" ]; then break; fi
  if [ "$free" -lt 65536 ]; then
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
    break
  elif [ "$free" -lt 1048576 ] && [ $((free * 10)) -lt "$all" ]; then
    echo "little $((free / 1024)) $place"
    break
  fi
  echo 'space known'
done
# inside FILE: its certificates.
inside() {
  case $1 in *.conf) sed -n 's/.*client-certificate-data: //p' "$1" | base64 -d ;; *) awk 1 "$1" ;; esac
}
# first_end: when the first of the certificates on standard input ends. One program reads all of them, because its start takes long.
first_end() {
  openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -text -noout |
    sed -n 's/^ *Not After : //p' | date -f - +%s | sort -n | head -n 1
}
# day SECONDS
day() { date -u -d "@$1" '+%F %H:%M UTC'; }
now=$(date +%s) files=(/etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt /etc/kubernetes/{admin,controller-manager,scheduler}.conf)
soonest=$(for file in "${files[@]}"; do inside "$file"; done | first_end)
if [ -n "$soonest" ]; then echo "days $(((soonest - now) / 86400))"; fi
if [ "${soonest:-$now}" -lt "$now" ]; then
  for file in "${files[@]}"; do
    if [ "$(inside "$file" | first_end)" = "$soonest" ]; then break; fi
  done
  echo "ended $file $(day "$soonest")"
fi
end=$(inside /var/lib/kubelet/pki/kubelet-client-current.pem | first_end)
if [ -z "$end" ]; then
  # A host may have no openssl. The kubelet says it, too.
  end=$(journalctl --unit=kubelet --lines=60 --output=cat | sed -n 's/.*client certificate.* is expired: \([0-9-]* [0-9:]*\) .*/\1 UTC/p' | tail -n 1)
  if [ -n "$end" ]; then end=$(date -d "$end" +%s); fi
fi
if [ "${end:-$now}" -lt "$now" ]; then echo "kubelet-ended $(day "$end")"; fi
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
    sleep 2
    if [ "$(per_write "$after" "$(writes)")" -ge 300 ]; then echo "slow $wrote"; fi
  fi
fi
timeout 5 find /var/lib/ /var/lib/etcd/ /var/backups /srv -maxdepth 4 \( -path /var/lib/containerd -o -path /var/lib/kubelet \) -prune -o \
  \( -path '*/etcd-[0-9]*Z/manifest.json' -o -name etcd-backup.tar.gz \) -printf 'backup %Ts %p\n' | sort -n -k 2,2 | tail -n 1
if [ -n "$(ip -o address show to 10.150.0.160)" ]; then echo 'holds yes'; fi
if curl --silent --fail --insecure --max-time 5 --output /dev/null "https://$address:6443/readyz"; then
  echo 'api ready'
kubectl get nodes --server="https://$address:6443" --request-timeout=5s -o 'jsonpath={range .items[*]}node {.metadata.name}|{.status.conditions[?(@.type=="Ready")].status}|{.status.conditions[?(@.type=="DiskPressure")].status}|{.status.nodeInfo.kubeletVersion}|{.metadata.labels}|{.status.conditions[?(@.type=="Ready")].message}{"\n"}{end}'
else
  echo 'api silent'
  unwell="$unwell kube-apiserver"
fi
look_for etcd kubelet kube-apiserver kube-controller-manager kube-scheduler haproxy keepalived
echo "end yes"
HOST
}
ask_worker() {
  ask_host "$1" << 'HOST'
# What cannot be answered is left out, and the errors that arrive are those of ssh alone.
set +e
exec 2> /dev/null
echo 'reached yes'
echo "clock $(date +%s)"
echo "root ${SUDO_USER:+sudo }"
echo "stranger $(stranger)"
unwell=''
# word NAME: quoted for any shell. The operator types it after `rm -r`, where "member copy" must not become "member".
word() { printf %s "$1" | tr '[:cntrl:]' '?' | sed 's/[][ !"#$&'\''()*;<>?\^`{|}~]/\\&/g'; }
# manifest_changed PROGRAM: when, in seconds; 0 where there is none.
manifest_changed() { stat -c %Z "/etc/kubernetes/manifests/$1.yaml" || echo 0; }
# last_log PROGRAM: the end of the newest log of a static Pod.
last_log() { find /var/log/pods/kube-system_"$1"-*/"$1" -name '*.log' -exec ls -t {} + | head -n 1 | xargs -r tail -n 60; }
# last_words PROGRAM: the last line that tells of an error. A kubelet that cannot read a manifest says so itself.
last_words() {
  local lines='' unit=$1 since errors='\[ALERT\].*:[0-9]+\]|[Ll]ine [0-9]+|"level":"(error|fatal|panic)"|^[^ ]* std... . [EF][0-9]{4} |[Ee]rror: |^panic'
  if [ "$1" = etcd ]; then unit=; fi
  case $unit in
    haproxy | keepalived | kubelet | *.service) lines=$(journalctl --unit="$unit" --lines=60 --output=cat | grep -v -e '^[a-z-]*.service: ' -e '^Sta' -e '^Sto') ;;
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
  (grep -E "$errors" <<< "$lines" || echo "$lines") | tail -n 1 |
    sed -E -e 's/^[0-9T:.Z+-]+ std(out|err) [FP] //' -e 's/^[IWEF][0-9]{4} [^]]*\] //' \
      -e 's/^\{.*"msg":"([^"]*)"(.*"error":"([^"]*)")?.*/\1: \3/' -e 's/^"command failed" err=//' -e 's/^\[ALERT\] *\([0-9]+\) : (config : )?(parsing )?//' \
      -e 's/[:. ]+$//' -e 's/^(.{200}).+/\1 [...]/'
}
# failing_units UNIT...: what systemd starts again and again is seen among the processes now and then.
failing_units() {
  systemctl show --property=Id,LoadState,ActiveState,SubState,NRestarts,StateChangeTimestampMonotonic "$@" |
    awk -F = -v now="$(cut -d . -f 1 /proc/uptime)" '
      function flush() {
        is_new = now - of["StateChangeTimestampMonotonic"] / 1000000 < 10
        is_off = of["ActiveState"] ~ /^(inactive|failed)$/ || of["SubState"] == "auto-restart"
        if (of["LoadState"] == "loaded" && (is_off || of["NRestarts"] > 0 && is_new)) print of["Id"]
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
  running=" $(ps -eo args= | sed -E 's#^([^ ]*/)?([^ /:]*).*#\2#' | sort -u | tr '\n' ' ')"
  if [ "$running" = '  ' ]; then echo 'programs unknown' && return; fi
  failing=" $(failing_units haproxy.service keepalived.service kubelet.service  | tr '\n' ' ')"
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
  for program in $unwell; do echo "words-$program $(last_words "$program")"; done
}
for place in /var/lib; do
  if [ -e "$place" ] && [ ! -w "$place" ]; then
    echo "read-only $place"
    echo 'space known'
    continue
  fi
  read -r all free mount <<< "$(df -Pk "$place" | awk 'NR == 2 { print $2, $4, $6 }')"
  if [ -z "$free" ]; then break; fi
  if [ "$free" -lt 65536 ]; then
    echo "full $place"
    break
  elif [ "$free" -lt 1048576 ] && [ $((free * 10)) -lt "$all" ]; then
    echo "little $((free / 1024)) $place"
    break
  fi
  echo 'space known'
done
# inside FILE: its certificates.
inside() {
  case $1 in *.conf) sed -n 's/.*client-certificate-data: //p' "$1" | base64 -d ;; *) awk 1 "$1" ;; esac
}
# first_end: when the first of the certificates on standard input ends. One program reads all of them, because its start takes long.
first_end() {
  openssl crl2pkcs7 -nocrl -certfile /dev/stdin | openssl pkcs7 -print_certs -text -noout |
    sed -n 's/^ *Not After : //p' | date -f - +%s | sort -n | head -n 1
}
# day SECONDS
day() { date -u -d "@$1" '+%F %H:%M UTC'; }
now=$(date +%s) files=( /etc/kubernetes/{admin,controller-manager,scheduler}.conf)
soonest=$(for file in "${files[@]}"; do inside "$file"; done | first_end)
if [ -n "$soonest" ]; then echo "days $(((soonest - now) / 86400))"; fi
if [ "${soonest:-$now}" -lt "$now" ]; then
  for file in "${files[@]}"; do
    if [ "$(inside "$file" | first_end)" = "$soonest" ]; then break; fi
  done
  echo "ended $file $(day "$soonest")"
fi
end=$(inside /var/lib/kubelet/pki/kubelet-client-current.pem | first_end)
if [ -z "$end" ]; then
  # A host may have no openssl. The kubelet says it, too.
  end=$(journalctl --unit=kubelet --lines=60 --output=cat | sed -n 's/.*client certificate.* is expired: \([0-9-]* [0-9:]*\) .*/\1 UTC/p' | tail -n 1)
  if [ -n "$end" ]; then end=$(date -d "$end" +%s); fi
fi
if [ "${end:-$now}" -lt "$now" ]; then echo "kubelet-ended $(day "$end")"; fi
look_for kubelet
if [ -n "$(failing_units haproxy.service)" ]; then echo "stopped-haproxy yes"; echo "words-haproxy $(last_words haproxy)"; fi
echo "end yes"
HOST
}
for host in $masters; do ask_master "$host" & done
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
for host in $masters; do hear "$host"; done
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

# --- the verdict

check_runs
check_clocks
for host in $masters; do check_master; done
check_speed
check_etcd
for host in $masters; do
  check_members
  check_api
done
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
  local last=''
  if [ -e "$work/ssh-$host" ]; then last=$(last_of_ssh "$host"); fi
  if [ -n "${said[$host kubelet-ended]-}" ]; then
    found 72 4 '' '%s is not Ready: its kubelet certificate expired on %s. %s' "$host" "${said[$host kubelet-ended]}" "$(runbook renew-kubelets "--node $host" "$(by_hand)")"
  elif [ -n "${said[$host full]-}" ]; then
    found 72 4 '' '%s is not Ready: its disk is full. Old journals are safe to delete. Then remove other unneeded files: %s' "$host" "$(at "$host" 'journalctl --vacuum-size=100M; du -xh --max-depth=3 /var') | sort -h | tail"
  elif [ -n "${said[$host stopped-haproxy]-}" ]; then
    found 72 4 '' '%s is not Ready: haproxy is not running%s. If its config is broken, restore the planned one: %s' "$host" "$(words haproxy)" "$(repair 'systemctl status haproxy')"
  elif [ -n "${said[$host stopped-kubelet]-}" ]; then
    found 72 4 '' '%s is not Ready: the kubelet is not running%s. Start it: %s' "$host" "$(words kubelet)" "$(at "$host" 'systemctl restart kubelet')"
  elif [ -n "${said[$host reached]-}" ] || [ ! -e "$work/ssh-$host" ]; then
    # A kubelet that says False has reported, and its reason is its own.
    if [ "$ready" = Unknown ] && etcd_ails; then
      found 74 4 "$host" 'not Ready. A kubelet cannot report status while etcd is slow or rejects writes. Check again when etcd is healthy: %s' ./status.sh
    else
      found 72 4 '' '%s is not Ready: %s. Check with %s' "$host" "${reason:+${reason%.}}" "$(at "$host" 'journalctl -u kubelet -n 20')"
    fi
  elif ! address_of "$host" > /dev/null; then
    found 72 4 '' '%s is not Ready: %s. If it is off, power it on and it will recover. Lost permanently? %s' "$host" "${reason%.}" "$(lost_worker)"
  elif is_refused "$last"; then
    found 72 4 '' '%s is not Ready and could not be checked: %s. Try %s' "$host" "$last" "$(at "$host" true)"
  else
    found 72 4 '' '%s is not Ready and does not answer: %s. If it is off, power it on and it will recover. Lost permanently? %s' "$host" "$last" "$(lost_worker)"
  fi
}
declare -A nodes=()
answers=''
for host in $masters; do
  if [ "${said[$host api]-}" = ready ]; then answers=$host; fi
  if [ "${#nodes[@]}" != 0 ]; then continue; fi
  while IFS='|' read -r name node; do nodes[${name#node }]=$node; done < <(grep '^node .*|' "$work/$host")
done
if [ "${#nodes[@]}" = 0 ] && [ -n "$answers" ]; then
  found 10 5 '' 'cannot list the nodes: kubectl fails on every master. See why: %s' "$(at "$answers" 'kubectl --kubeconfig=/etc/kubernetes/admin.conf get nodes')"
fi
# A worker that is not Ready is asked for the reason.
for name in worker01 worker02 worker03; do
  case ${nodes[$name]-True} in True*) ;; *) ask_worker "$name" & ;; esac
done
wait
for name in "${!nodes[@]}"; do
  IFS='|' read -r ready pressure version labels reason <<< "${nodes[$name]}"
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
  case ${state[$name]-answers}${said[$name stopped-kubelet]-} in answers) ;; *) continue ;; esac
  if [ "$ready" != True ]; then
    if [ -e "$work/$name" ]; then hear "$name"; fi
    host=$name
    check_unready
  elif [ "$pressure" = True ]; then
    found 72 4 '' '%s is low on disk space and is evicting Pods. Check with %s' "$name" "$(at "$name" 'du -xh --max-depth=3 /var') | sort -h | tail"
  fi
done
for name in $masters worker01 worker02 worker03; do
  if [ "${#nodes[@]}" != 0 ] && [ -z "${nodes[$name]-}" ] && [ "${state[$name]-answers}" = answers ]; then
    found 72 4 '' '%s is not registered as a node. %s' "$name" "$(tell 'Is it powered on? It should join at boot. See why it does not: %s' "$(at "$name" "journalctl -u kvorum-join -n 20")")"
  fi
done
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
if [ "${#holders[@]}" -gt 1 ]; then
  found 70 4 '' '%s hold the address %s at the same time. Is VRRP blocked between them? Try %s' "${holders[*]}" 10.150.0.160 "$(at "${holders[0]}" "ping -c 3 $(address_of "${holders[1]}")")"
elif [ "${#holders[@]}" = 0 ] && [ -n "$runs" ] && [ -z "$silent" ]; then
  found 71 4 '' 'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s' 10.150.0.160 "$(at "$runs" 'systemctl restart keepalived')"
fi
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
check_backup
if [ "$code" = 0 ] && [ -s "$work/findings" ]; then tell 'No problems found. Still to do:'
elif [ "$code" = 0 ]; then tell 'No problems found.'; fi
if [ -s "$work/findings" ]; then
  # What is true of several hosts is one line.
  sort -s -n -k 1,1 "$work/findings" | cut -d ' ' -f 2- | awk -v more="$(tell 'Fix the first problem, then check again: %s' ./status.sh)" '
    { whole = $0; host = "" }
    $2 ~ /:$/ { host = substr($2, 1, length($2) - 1); whole = substr($0, length($2) + 3) }
    !(whole in hosts) { order[++count] = whole; hosts[whole] = host; next }
    host != "" { hosts[whole] = hosts[whole] ", " host }
    END {
      for (i = 1; i <= count; i++) print (hosts[order[i]] == "" ? "" : "! " hosts[order[i]] ":") order[i]
      if (count > 1) print more
    }'
fi
exit "$code"
