import type { RunbookCatalogue } from '../../catalogue';

/** Sentences of `lib/runbooks`, and those that several platforms use. */
export const COMMON: RunbookCatalogue = {
  'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests':
    'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests',
  "the program's encryption key, as written in its file": 'ключ шифрования из программы, как он записан в файле',
  'the contents of `encryption-keys` in the cluster directory':
    'содержимое файла `encryption-keys` в каталоге кластера',
  'the node group of the host': 'группа узлов этого хоста',
  Cluster: 'Кластер',
  'the path to `libvirt/apply.sh` in the cluster directory': 'путь к `libvirt/apply.sh` в каталоге кластера',
  'Done.': 'Готово.',
  'You are at: %s': 'Вы на шаге: %s',
  'Command output: %s': 'Вывод команд: %s',
  'Nothing was changed.': 'Ничего не изменено.',
  'Stopped. Completed steps are kept: run the same command to resume.':
    'Выполнение остановлено. Завершённые шаги сохранены: чтобы продолжить, запустите ту же команду.',
  'This run changed nothing, but an earlier one has begun its changes and has not finished. Its completed steps are kept.':
    'Этот запуск ничего не изменил, но один из предыдущих начал изменения и не закончил их. Его завершённые шаги сохранены.',
  'To try again, run: %s': 'Чтобы повторить попытку, выполните: %s',
  '      %s: starting. Goal: %s': '      %s: начинаем. Цель: %s',
  'wait  %s (%s s): %s': 'wait  %s (%s с): %s',
  'reading the state of the cluster': 'читаем состояние кластера',
  'checking %s': 'проверяем %s',
  'its commands are running; see %s': 'выполняются команды шага, см. %s',
  'waiting for the goal: %s': 'ждём результата: %s',
  'waiting for the lock on %s': 'ждём блокировку на %s',
  'Rollback: %s': 'Откат: %s',
  '      This cannot be undone. Type %s to continue:': '      Это нельзя отменить. Чтобы продолжить, введите %s:',
  'It was not confirmed.': 'Нет подтверждения.',
  '      it failed: %s': '      не удалось: %s',
  '      it failed, retrying: %s': '      не удалось, пробуем ещё раз: %s',
  '      it has failed %s times in the same way, retrying for %s more seconds. The output ends with:':
    '      ошибка повторяется (попыток: %s), пробуем ещё %s с. Конец вывода:',
  'It failed: %s': 'Не удалось: %s',
  '      waiting: %s': '      ждём: %s',
  'Timed out after %s seconds%s': 'Время ожидания (%s с) истекло%s',
  '%s is in --powered-off, but it answers': '%s указан в --powered-off, но отвечает',
  'these masters may still be running. Fix the login, or make sure that they are off and add --powered-off %s':
    'эти master-узлы, возможно, ещё работают. Исправьте подключение или убедитесь, что они выключены, и добавьте --powered-off %s',
  'Stopped at the requested step.': 'Выполнение остановлено на указанном шаге.',
  'Nothing in the cluster had to be changed.': 'В кластере ничего не пришлось менять.',
  '`{script}` runs all of these steps and checks the cluster before each one. You can interrupt and rerun it at any time. `--check` shows which steps are done and changes nothing.':
    '`{script}` выполняет все эти шаги и перед каждым проверяет состояние кластера. Его можно в любой момент прервать и запустить снова. `--check` показывает выполненные шаги и ничего не меняет.',
  'It logs in with the `login` in the program, as root or as a user with passwordless sudo. To override it: `KVORUM_SSH="ssh -l ubuntu" ./{script}`.':
    'Скрипт подключается с параметрами `login` из программы, от root или от пользователя с sudo без пароля. Чтобы заменить их: `KVORUM_SSH="ssh -l ubuntu" ./{script}`.',
  'When not to use it': 'Когда не запускать',
  Prerequisites: 'Предварительные требования',
  'Manual procedure': 'Выполнение вручную',
  'On each host named in the steps, become root, set its variables from the table below, then run:':
    'На каждом хосте, указанном в шагах, задайте от root его переменные из таблицы ниже и выполните:',
  on: 'где',
  'Also set these variables in every shell:': 'В каждом сеансе (на каждом хосте) задайте также:',
  Steps: 'Шаги',
  where: 'где',
  took: 'обычно занимает',
  'wait at most': 'ждать не дольше',
  'members {voters}, alive {live}, needed {needed}, spare {spare}':
    'участников {voters}, живы {live}, нужно {needed}, в запасе {spare}',
  'masters {voters}, answering {live}, needed {needed}, spare {spare}':
    'master-узлов {voters}, отвечают {live}, нужно {needed}, в запасе {spare}',
  'No failure can be tolerated now: do not restart any other master.':
    'Запаса нет: до конца шага не перезагружайте остальные master-узлы.',
  'The cluster is unavailable.': 'Кластер недоступен.',
  'This cannot be undone.': 'Это действие необратимо.',
  'Expected result': 'Ожидаемый результат',
  'Your task': 'Сделайте сами',
  Rollback: 'Откат',
  Afterwards: 'После этого',
  'Save the output as `${variable}`: later steps use it.':
    'Сохраните вывод в переменную `${variable}`: ниже он понадобится.',
  'On the host:': 'На хосте:',
  'On any healthy master:': 'На любом исправном master-узле:',
  'On your machine:': 'На вашем компьютере:',
  'the host': 'хост',
  'any healthy master': 'любой исправный master-узел',
  'your machine': 'ваш компьютер',
  '{others} and {last}': '{others} и {last}',
  'a local directory with the new {names}': 'локальный каталог с новыми исполняемыми файлами ({names})',
  'the worker to remove': 'удаляемый worker-узел',
  'other permanently lost masters, comma-separated; replace each one afterwards (default: none)':
    'другие безвозвратно потерянные master-узлы через запятую; каждый затем нужно заменить (по умолчанию таких нет)',
  'Only the lost members are unreachable. List all of them: one in `--dead`, the others in `--lost`.':
    'Не отвечают только потерянные участники. Назовите их все: один в `--dead`, остальные в `--lost`.',
  'The members of the other lost masters are removed from etcd':
    'Участники остальных потерянных master-узлов удалены из etcd',
  'The list has only the healthy masters and the one being replaced.':
    'В списке только исправные master-узлы и заменяемый.',
  'not needed. Afterwards, replace each of these masters by running this script with `--dead` and its name':
    'не нужен. Затем замените каждый из этих master-узлов: запустите этот скрипт с `--dead` и его именем',
  'the master that is lost': 'потерянный master-узел',
  'the address of the new machine, if it differs from the old one':
    'адрес новой машины, если он отличается от прежнего',
  'the master whose API server does not start': 'master-узел, на котором не запускается API-сервер',
  'the snapshot file on this machine': 'файл снимка на вашем компьютере',
  'the kind of object, as in kubectl (configmaps, deployments.apps), or all for everything in --namespace':
    'вид объектов, как в kubectl (configmaps, deployments.apps), или all для всех объектов в --namespace',
  'the namespace of the objects; omit it if the kind is cluster-scoped':
    'пространство имён объектов; для объектов уровня кластера не указывается',
  'the name of one object (default: all objects of the kind)': 'имя одного объекта (пусто — все объекты этого вида)',
  'to restore the same snapshot again, pass a new number each time (default: 1)':
    'чтобы восстановить тот же снимок ещё раз, каждый раз указывайте новое число (по умолчанию 1)',
  'accept a snapshot of a cluster on other machines': 'принять снимок кластера на других машинах',
  'the release date of the new image, such as 2026-03-01; masters installed after it are skipped':
    'дата выхода нового образа, например 2026-03-01; master-узлы, установленные позже, пропускаются',
  'the master whose data is kept (default: the one with the newest data)':
    'master-узел, данные которого сохраняются (по умолчанию тот, у которого они новее всего)',
  'the name of the host that the step is about': 'имя хоста, о котором идёт речь в шаге',
  'the address of the host that the step is about': 'адрес хоста, о котором идёт речь в шаге',
  'the address that the lost master had': 'адрес, который был у потерянного master-узла',
  'a name that no earlier restore has used, for example `restore-7`':
    'имя, которое ещё не использовалось при восстановлении, например `restore-7`',
  'the directory `replaced-$identity` in the etcd data directory':
    'каталог `replaced-$identity` в каталоге данных etcd',
  '`NAME=PEER_URL` of each member of the new cluster, comma-separated':
    '`ИМЯ=PEER_URL` каждого будущего участника через запятую',
  'the directory `scale-masters` next to this document': 'каталог `scale-masters` рядом с этим документом',
  'all masters, including new ones, as `managed=(master-1 master-2 master-3)`':
    'все master-узлы, включая новые, в виде `managed=(master-1 master-2 master-3)`',
  'the other masters': 'остальные master-узлы',
  'the master whose data is kept': 'master-узел, данные которого сохраняются',
  'the new `ClusterConfiguration`; copy it from the script': 'новая `ClusterConfiguration`; скопируйте её из скрипта',
  'the new audit policy; copy it from the script': 'новая политика аудита; скопируйте её из скрипта',
  'a file for the dhctl state': 'файл для состояния dhctl',
  'a file for the objects': 'файл для объектов',
  'an empty folder': 'пустой каталог',
  'Rebuilds all masters from a new OS image, one at a time.': 'Переводит все master-узлы на новый образ ОС, по одному.',
  'If a master is lost, use `replace-master`. To boot a new kernel of the same OS, use `restart-masters`.':
    'Если master-узел потерян, используйте `replace-master`. Чтобы загрузить новое ядро той же ОС, используйте `restart-masters`.',
  'The new image, tested on another machine. With three masters, the other two must stay up while one is rebuilt, so have everything ready before you begin.':
    'Новый образ, уже проверенный на другой машине. Если master-узлов три, то, пока один пересоздаётся, оба других должны работать: подготовьте всё заранее.',
  'Only access to the masters.': 'Только доступ к master-узлам.',
  'The cluster now has one master. Bring the others back one at a time with replace-master. Never power on two of them with their old disks: they would form the old cluster again (split brain).':
    'Теперь в кластере один master-узел. Верните остальные по одному, каждый через replace-master. Не включайте два из них со старыми дисками: вместе они снова станут старым кластером.',
  'Recovers the cluster after etcd has lost quorum.': 'Восстанавливает кластер после потери кворума etcd.',
  'If the lost masters can be powered on again: the cluster then recovers automatically.':
    'Если потерянные master-узлы ещё можно включить: кластер восстановится автоматически.',
  'One master with its data intact. Keep the unreachable masters powered off, even after this runbook ends, until `replace-master` prompts for each one.':
    'Один master-узел с сохранившимися данными. Недоступные master-узлы держите выключенными и после завершения скрипта, пока каждый из них не запросит `replace-master`.',
  'To remove masters: `scale-masters`. For a machine that is permanently down, run `kubectl delete node` before this runbook.':
    'Чтобы удалить master-узлы, используйте `scale-masters`. Если машина уже не вернётся, перед этим ранбуком выполните `kubectl delete node`.',
  'If etcd does not answer, fix etcd first: an API server cannot start without it.':
    'Если etcd не отвечает, сначала восстановите его: без etcd API-сервер не запустится.',
  'Access to the master.': 'Доступ к master-узлу.',
  'Restores individual objects from a snapshot while the cluster is running.':
    'Восстанавливает отдельные объекты из снимка, не останавливая кластер.',
  'For Pods of a Deployment or another controller, restore the controller instead. To restore everything, use `restore-cluster`.':
    'Вместо подов Deployment или другого контроллера восстанавливайте сам контроллер. Чтобы восстановить всё, используйте `restore-cluster`.',
  'A snapshot of this cluster, and 500 MB of free memory on a master for a minute.':
    'Снимок этого кластера и 500 МБ свободной памяти на master-узле на минуту.',
  'Replaces a master that is lost permanently.': 'Заменяет отказавший master-узел.',
  'If the master is healthy, reboot it with `restart-masters` or recreate it with `rebuild-masters`. If quorum is lost, use `recover-quorum`.':
    'Исправный master-узел перезагружает `restart-masters`, а пересоздаёт `rebuild-masters`. Если потерян кворум, используйте `recover-quorum`.',
  'A replacement machine. The old one must be powered off or have its disk wiped. A failed disk must be replaced.':
    'Машина на замену. Старая должна быть выключена, либо её диск очищен. Отказавший диск нужно заменить.',
  'Restores the whole cluster from a snapshot.': 'Восстанавливает весь кластер из снимка.',
  'To restore single objects, use `restore-objects`. If masters are lost, prefer `recover-quorum`: it keeps data newer than the snapshot.':
    'Для отдельных объектов используйте `restore-objects`. Если потеряны master-узлы, лучше подойдёт `recover-quorum`: он сохранит и данные новее снимка.',
  'The snapshot, and all masters powered on. Everything written after the snapshot is lost.{clients}':
    'Снимок; все master-узлы включены. Всё, что записано после снимка, будет потеряно.{clients}',
  ' API servers may run on without a restart: etcd closes their watches, and they reload everything.':
    ' API-серверы можно не останавливать: etcd закроет их watch-соединения, и они перечитают всё заново.',
  ' Stop every API server of this etcd before the restore, and start them again afterwards. Otherwise they keep serving stale cached data.':
    ' Сначала остановите все API-серверы этого etcd, а после запустите снова: иначе они продолжат работать со старыми данными из памяти.',
  'To restore the same snapshot again later, add `--round 2`. Otherwise the restore counts as already done.':
    'Чтобы позже восстановить тот же снимок ещё раз, добавьте `--round 2`. Иначе восстановление считается уже выполненным.',
  'Reboots the masters one at a time.': 'Перезагружает master-узлы по одному.',
  'If a master is lost, use `replace-master`.': 'Если master-узел потерян, используйте `replace-master`.',
  'Makes etcd accept writes again after it has run out of space.':
    'Восстанавливает запись в etcd, когда в базе закончилось место.',
  'If the problem is a full disk, `./status.sh` shows what can be removed. If etcd fills up again within days, find the client that writes too much.':
    'Если заполнен диск: `./status.sh` покажет, что можно удалить. Если база снова заполняется за несколько дней, найдите источник записей.',
  'Takes a snapshot, verifies it, and copies it to your machine with the cluster keys.':
    'Делает снимок сейчас, проверяет его и копирует на ваш компьютер вместе с ключами кластера.',
  'For scheduled backups, use `EtcdBackup`.': 'Для копирования по расписанию используйте `EtcdBackup`.',
  'Private storage for the snapshot: it contains every Secret.':
    'Закрытое от посторонних место для снимка: в нём все секреты.',
  'Run this on your machine to print the commands to type:':
    'Выполните на своей машине, чтобы получить готовые команды:',
  'If a master is lost, `replace-master` comes first.': 'Если master-узел потерян, сначала выполните `replace-master`.',
  'Replaces healthy masters with new ones.': 'Заменяет исправные master-узлы новыми.',
  'Scales the cluster from {from} masters to {to}.': 'Меняет число master-узлов с {from} на {to}.',
  'nothing was changed by this step': 'этот шаг ничего не изменил',
  'etcd has no quorum': 'У etcd нет кворума',
  'nothing has been done yet': 'не нужен, пока ничего не изменено',
  'find out why it does not start: its log is in /var/log/containers':
    'выясните, почему он не запускается: его лог находится в /var/log/containers',
  'One line per master, plus one for the arbiter once it has joined. Each line shows `started` and has `false` at the end. Every endpoint is healthy.':
    'По строке на каждый master-узел и одна для арбитра, если он уже присоединился; в каждой `started` и `false` в конце; каждый адрес отвечает `healthy`.',
  'The API server on the master responds': 'API-сервер master-узла отвечает',
  'The etcd binaries are on the hosts': 'Утилиты etcd есть на хостах',
  'The running etcd version. If the etcd image has no `etcdutl`, copy it from the etcd release to /opt/bin.':
    'Версия работающего etcd. Если в образе etcd нет `etcdutl`, скопируйте его из релиза etcd в /opt/bin.',
  'A snapshot is verified by a test restore and copied to your machine':
    'Снимок проверен пробным восстановлением и скопирован на ваш компьютер',
  'nothing was changed yet': 'не нужен, пока ничего не изменено',
  'No certificate has expired': 'Ни один сертификат не истёк',
  'unpack the archive in /var/lib/kvorum': 'распакуйте архив из /var/lib/kvorum',
  'Every etcd member is known and answers': 'Все участники etcd известны и отвечают',
  'The list has as many lines as there are masters. Each line shows `started` and has `false` at the end. Every endpoint is healthy.':
    'Столько строк, сколько master-узлов, в каждой `started` и `false` в конце; каждый адрес отвечает `healthy`.',
  'The surviving master is the only etcd member and responds':
    'Уцелевший master-узел — единственный участник etcd, и он отвечает',
  'One line that shows `started` and has `false` at the end.': 'Одна строка: `started` и `false` в конце.',
  'Every other etcd member answers': 'Все остальные участники etcd отвечают',
  'Only the member being replaced is unreachable. If another one is unreachable too, stop here.':
    'Недоступен только заменяемый участник. Если недоступен ещё один, остановитесь.',
  'Each line shows `started` and ends with `false`, and every listed member responds. The lost master is not listed.':
    'Каждый участник в списке `started` и `false`, и все отвечают. Потерянного master-узла в нём нет.',
  'The existing etcd members respond': 'Существующие участники etcd отвечают',
  'fix the unreachable member first': 'сначала восстановите недоступного участника',
  'kubectl talks to this cluster': 'kubectl обращается к этому кластеру',
  'The output is the same on your machine and on a master.': 'Вывод на вашем компьютере и на master-узле совпадает.',
  'switch to the right kubectl context and start again': 'выберите нужный контекст kubectl и начните снова',
  'The master works: etcd, API server, controllers, node': 'Master-узел работает: etcd, API-сервер, контроллеры, узел',
  'This etcd member and all others are healthy': 'Этот и все остальные участники etcd исправны',
  'Every endpoint is healthy.': 'Каждый адрес отвечает `healthy`.',
  'investigate this master before you touch another one: `journalctl -u kubelet`, `ls /var/log/containers`':
    'разберитесь с этим master-узлом, прежде чем трогать другой: `journalctl -u kubelet`, `ls /var/log/containers`',
  'The host is a master': 'Хост стал master-узлом',
  'remove the file': 'удалите файл',
  'The host is a worker': 'Хост — worker-узел',
  'The etcd member has a raft snapshot': 'У участника etcd есть снимок журнала raft',
  'A `.snap` file. Without it, the new etcd can lose the members that joined last.':
    'Файл `.snap`. Без него новый etcd может потерять участников, которые присоединились последними.',
  'Every member can be upgraded to etcd {next}': 'Каждый участник может перейти на etcd {next}',
  'rerun the script to continue the failed attempt. To abandon it, remove the etcd member and reset the host':
    'повторный запуск продолжит неудачную попытку; чтобы отказаться, удалите участника из etcd и сбросьте хост',
  'The node is uncordoned': 'Узел снова принимает поды (uncordon)',
  'the cluster works without this machine, but has fewer spare members':
    'кластер работает и без этой машины, но с меньшим запасом',
  'nothing to roll back': 'откат не требуется',
  'The API server of every master answers': 'API-серверы всех master-узлов отвечают',
  '`ok` from each of them.': 'Каждый отвечает `ok`.',
  'The master works: API server, controllers, node': 'Master-узел работает: API-сервер, контроллеры, узел',
  'The master returns `ok`, so it can reach etcd. Its node is Ready.':
    'Master-узел отвечает `ok` (значит, etcd ему доступен) и находится в состоянии Ready.',
  'join the host to the cluster again': 'снова присоедините хост к кластеру',
  'The lost member has sent no traffic for 15 s': 'От потерянного участника нет трафика 15 с',
  'No output. This means that every connection to the lost member has little unsent data, and that it has been idle for 15 s. Removing the member earlier may block all writes.':
    'Пустой вывод: все соединения с ним неактивны 15 с, и неотправленных данных в них мало. Если удалить участника раньше, запись может остановиться.',
  'The lost member is removed from etcd': 'Потерянный участник удалён из etcd',
  'The member is no longer listed. A removal that timed out may still have succeeded, so trust the list rather than the error message.':
    'Участника больше нет в списке. Удаление, завершившееся по таймауту, могло состояться: смотрите на список, а не на сообщение об ошибке.',
  'not needed: the other members keep working, and a new machine replaces the lost one':
    'не нужен: остальные участники продолжают работать, а потерянную машину заменит новая',
  'The host is removed from etcd': 'Хост удалён из etcd',
  'The member is no longer listed.': 'Участника больше нет в списке.',
  'The Node object is deleted': 'Объект Node удалён',
  'The node is not listed.': 'Узла нет в списке.',
  'the node is registered again when its host rejoins': 'узел появится снова, когда его хост присоединится',
  'The machine is up and reachable': 'Машина подготовлена и доступна',
  'The host has no leftovers from a previous installation': 'На хосте нет остатков прежней установки',
  'join the host to the cluster again as a worker': 'снова присоедините хост к кластеру как worker-узел',
  'The node is drained': 'Поды вытеснены с узла (drain)',
  'Only DaemonSet Pods and static Pods are left.': 'Остались только поды DaemonSet и статические поды.',
  'The Node object of the worker is deleted': 'Объект Node worker-узла удалён',
  'the last step of this runbook cleans everything up': 'последний шаг всё уберёт',
  'A temporary API server serves the snapshot on the loopback address of a master':
    'Временный API-сервер отдаёт снимок на localhost master-узла',
  '`ok`.': '`ok`.',
  'The objects are saved in a file on your machine': 'Объекты сохранены в файл на вашем компьютере',
  'Review the file. What the server assigns has been removed, except the UIDs. The file may contain Secrets.':
    'Просмотрите файл. Из него удалено всё, что назначает сервер, кроме UID. В нём могут быть секреты.',
  'the path of a new file for the objects': 'путь к новому файлу для объектов',
  'The objects exist in the cluster': 'Объекты есть в кластере',
  'Each of them is listed.': 'Каждый из них в списке.',
  'run kubectl delete on the objects listed in `$objects_file.created`; if that file is empty, nothing was created':
    'выполните kubectl delete для объектов из `$objects_file.created`; если файл пуст, ничего не создано',
  'The objects have their owners, and finished Jobs have their status':
    'Объектам возвращены владельцы, а завершённым Job — их статус',
  'Each object that needed a change is listed.': 'В списке каждый объект, который пришлось изменить.',
  'The objects are as in the snapshot': 'Объекты совпадают со снимком',
  'No difference is listed.': 'Список отличий пуст.',
  '      Existing objects are never replaced. To restore one, delete it. To accept a difference, remove the object from %s. That file may have Secrets.':
    '      Существующие объекты не заменяются. Чтобы восстановить такой объект, удалите его. Чтобы принять отличие, уберите объект из файла %s. В этом файле могут быть секреты.',
  'The temporary copy of the snapshot is removed from the master': 'Временная копия снимка удалена с master-узла',
  'The file with the objects is removed from your machine': 'Файл с объектами удалён с вашей машины',
  'If the snapshot is from other machines, its off-cluster backups will be suspended once the API is up':
    'Если снимок сделан на других машинах, копирование во внешнее хранилище будет приостановлено сразу после запуска API',
  'There is no file `clone`, or the unit `kvorum-suspend-copies` is active.':
    'Файла `clone` нет, или юнит `kvorum-suspend-copies` активен.',
  'If the snapshot is from other machines, its off-cluster backups are suspended':
    'Если снимок сделан на других машинах, копирование во внешнее хранилище приостановлено',
  'There is no file `clone`. Skip this step if there was none.':
    'Файла `clone` нет. Если его не было, пропустите этот шаг.',
  'Warning: the backup %s is suspended, because the snapshot comes from other machines. If that cluster is gone, resume it: %s':
    'Внимание: резервное копирование %s приостановлено, потому что снимок сделан на других машинах. Если того кластера больше нет, возобновите его: %s',
  '`yes` if the cluster of the snapshot may still run on other machines, otherwise `no`':
    '`yes`, если кластер снимка может ещё работать на других машинах, иначе `no`',
  'The directory is gone.': 'Каталога нет.',
  'The API servers on these masters are stopped': 'API-серверы этих master-узлов остановлены',
  'No process is left.': 'Процессов не осталось.',
  'The API servers are running': 'API-серверы работают',
  'etcd is stopped': 'etcd остановлен',
  'No etcd process is left.': 'Процессов etcd не осталось.',
  'systemctl start {unit}': 'systemctl start {unit}',
  'etcd is running and accepts writes': 'etcd работает и принимает записи',
  'The endpoint is healthy.': 'Адрес отвечает `healthy`.',
  'the old data is kept next to the new data': 'старые данные лежат рядом с новыми',
  'The host has rebooted': 'Хост перезагружен',
  'The boot time is today.': 'Время загрузки — сегодняшнее.',
  'reboots cannot be undone. Check the host, and if it does not come back, run `replace-master`':
    'перезагрузку не отменить. Проверьте хост и, если он не вернулся, выполните `replace-master`',
  'The new {first} is installed': 'Новый {first} установлен',
  'Version {shown}.': 'Версия {shown}.',
  'install the old version again': 'установите снова старую версию',
  'The new machine is up and reachable': 'Новая машина запущена и доступна',
  'The lost masters are still unreachable': 'Потерянные master-узлы по-прежнему недоступны',
  'ssh cannot reach them. Keep them powered off: two of them with their old disks would form the old cluster again.':
    'Они недоступны по ssh. Держите их выключенными: два таких узла со старыми дисками снова соберут старый кластер.',
  'nothing was stopped yet': 'ещё ничего не остановлено',
  'Quorum is still lost': 'Кворума по-прежнему нет',
  'An error on each reachable master: etcd has no leader. The lost masters are still unreachable.':
    'На каждом доступном master-узле ошибка: у etcd нет лидера. Потерянные master-узлы по-прежнему недоступны.',
  'The other reachable masters are stopped': 'Остальные доступные master-узлы остановлены',
  'No etcd process is left on them. Unreachable masters must be powered off.':
    'Процессов etcd на них не осталось. Недоступные master-узлы должны быть выключены.',
  'their data in {dataDir} is untouched: start etcd on them again':
    'их данные в {dataDir} не изменены: снова запустите на них etcd',
  'The data of the surviving master is saved in a snapshot': 'Данные уцелевшего master-узла сохранены в снимок',
  'start its etcd again': 'запустите его etcd снова',
  'The recovery is complete': 'Восстановление кворума завершено',
  'The file is gone.': 'Файла нет.',
  'The snapshot is restored next to the current etcd data': 'Снимок восстановлен рядом с данными etcd',
  'The directory exists.': 'Каталог существует.',
  'The directory exists. A truncated, corrupt or empty snapshot fails here, before anything is stopped.':
    'Каталог существует. Обрезанный, повреждённый или пустой снимок обнаружится здесь, до остановки компонентов.',
  'remove {dataDir}/restored-* on each host': 'удалите {dataDir}/restored-* на каждом хосте',
  'The restored data is in place': 'Восстановленные данные на своём месте',
  'The old data is in {dataDir}/replaced-*. Remove it when you no longer need it.':
    'Старые данные лежат в {dataDir}/replaced-*. Удалите их, когда они больше не нужны.',
  'on every host, stop etcd and replace the `member` directory with the one in {dataDir}/replaced-*':
    'на каждом хосте: остановите etcd и верните `member` из {dataDir}/replaced-*',
  'The restore is complete': 'Восстановление из снимка завершено',
  'The file is present.': 'Файл есть.',
  'The etcd history is compacted': 'История ревизий etcd сжата (compaction)',
  'The output is `compacted revision`, followed by a number.': '`compacted revision` и число.',
  'not possible: compacted revisions cannot be restored, but they are not needed':
    'невозможен: старые ревизии не восстановить, но они и не нужны',
  'The etcd database on the host is defragmented': 'База etcd на хосте дефрагментирована',
  '`DB SIZE` is smaller than before.': '`DB SIZE` меньше, чем было.',
  'etcd accepts writes': 'etcd принимает записи',
  'The alarm list is empty, and a write succeeds. Do not rely on the API server: it reports healthy even when etcd is out of space.':
    'Список alarm пуст, и запись проходит. Не полагайтесь на API-сервер: он сообщает о готовности, даже когда в etcd нет места.',
  'The node has neither the role `control-plane` nor `master`. The last column matches /etc/machine-id of the host.':
    'Нет ни роли `control-plane`, ни `master`. Последний столбец совпадает с /etc/machine-id на хосте.',
  'Machines for {names}.': 'Машины для {names}.',
  'A directory dated today in `~/.kvorum/backups`. It contains every Secret in the cluster.':
    'Каталог с сегодняшней датой в `~/.kvorum/backups`. В нём все секреты кластера.',
  'the master': 'master-узел',
  'Every etcd endpoint is healthy, and {master} returns `ok`. Ready alone proves nothing: a node stays Ready for 40 seconds after it fails.':
    'Каждый адрес etcd отвечает `healthy`, и сам {master} отвечает `ok`. То, что узел Ready, ещё ничего не значит: узел остаётся Ready ещё 40 секунд после отказа.',
  'etcd 3.5.{patch} or later on each host. With older versions, removed members reappear. Upgrade them to the latest 3.5 patch release first, one at a time.':
    'На каждом хосте etcd 3.5.{patch} или новее: с более старыми версиями удалённые участники появляются снова. Сначала обновите их по одному до последнего патч-релиза 3.5.',
  'The running version is printed on each host.': 'На каждом хосте выводится работающая версия.',
  'the path of the `apply.sh` that installs the hosts (see `BOOT.md`)':
    'путь к `apply.sh`, который настраивает хосты; он указан в `BOOT.md`',
  '      The SSH host key of %s has changed. Continue only if its machine was replaced: this runs %s':
    '      SSH-ключ хоста %s изменился. Продолжайте, только если его машина заменена: будет выполнено %s',
  '      Type %s to continue:': '      Чтобы продолжить, введите %s:',
  '      Logging in to %s for the first time:': '      Первый вход на %s:',
  'The script asks whether to delete the old machine, and runs `{command}`. The etcd disk is kept, unless the host moves to another zone.':
    'Скрипт спросит, удалить ли старую машину, и выполнит `{command}`. Диск etcd сохраняется, если узел не переезжает в другую зону.',
  '      %s needs a new machine. This deletes the old one, with its boot disk.':
    '      Узлу %s нужна новая машина. Старая будет удалена вместе с загрузочным диском.',
  '      The machine stays. Waiting until it is repaired, or until you run: %s':
    '      Машина остаётся. Ожидание, пока вы её не почините или не выполните: %s',
  '{task} Then confirm its new SSH host key: the script asks in a terminal, and otherwise prints the command.':
    '{task} Затем подтвердите новый SSH-ключ хоста: в терминале скрипт спросит об этом, а без терминала выведет команду.',
  'Install {names} {version} from packages or by your usual method. {hint}':
    'Установите {names} {version} из пакетов или так, как у вас принято. {hint}',
  'The old machine and its disk are no longer needed. Recreate it from the new image with the same name and address. {task}':
    'Старая машина и её диск больше не нужны. Пересоздайте её из нового образа, с тем же именем и адресом. {task}',
  'move /etc/kubernetes/stopped/etcd.yaml back to /etc/kubernetes/manifests':
    'верните /etc/kubernetes/stopped/etcd.yaml в /etc/kubernetes/manifests',
  'the certificates on the reachable masters are valid again. If a master is permanently lost, run `replace-master`, then this runbook again':
    'на доступных master-узлах сертификаты уже новые. Если какой-то master-узел потерян безвозвратно, замените его (`replace-master`) и запустите этот скрипт ещё раз',
  'If workers stay NotReady, their kubelet certificates have also expired after months offline: run `renew-kubelets`.':
    'Если worker-узлы остались NotReady, за месяцы простоя истекли и сертификаты их kubelet: выполните `renew-kubelets`.',
  'You have a valid kubeconfig': 'У вас есть действующий kubeconfig',
  'The kubelet has a certificate that is valid': 'У kubelet действующий сертификат',
  'to revert the certificate, use the old one next to it in /var/lib/kubelet/pki':
    'старый сертификат лежит рядом, в /var/lib/kubelet/pki',
  'Renews expired kubelet certificates on hosts that were off for months.':
    'Выдаёт новый сертификат kubelet, если старый истёк, пока хост месяцами был выключен.',
  'If no API server answers, run `renew-certificates` first.':
    'Если не отвечает ни один API-сервер, начните с `renew-certificates`.',
  'Access to the hosts, and a master that works.': 'Доступ к хостам и хотя бы один работающий master-узел.',
  'the host (default: all hosts whose kubelet certificate has expired)':
    'хост (по умолчанию: все хосты с истёкшим сертификатом kubelet)',
  'An expiry date in the future.': 'Дата окончания ещё не наступила.',
  'The node is Ready': 'Узел в состоянии Ready',
  '`Ready`, within half a minute.': '`Ready` не позже чем через полминуты.',
  'run `journalctl -u kubelet` on the host to see what is missing':
    'причину покажет `journalctl -u kubelet` на этом хосте',
  'On your machine, set the variables for the host that the step copies files to or from, then run:':
    'На своём компьютере задайте переменные хоста, с которым шаг обменивается файлами, и выполните:',
  'the directory `hosts/$node` next to the directory of this document':
    'каталог `hosts/$node` рядом с каталогом этого документа',
  'the addresses of all masters, separated by spaces': 'адреса всех master-узлов через пробел',
  'Runbooks of {cluster}': 'Ранбуки кластера {cluster}',
  'If something is wrong, run this from this directory:': 'При сбое начните с этой команды в текущем каталоге:',
  'It changes nothing. Each line that starts with `!` is a problem and ends with what to do. Fix the first one, then run it again.':
    'Она ничего не меняет. Каждая строка с `!` заканчивается тем, что нужно сделать. Выполните первую и запустите `./status.sh` снова.',
  'By alert': 'По алерту',
  alert: 'алерт',
  'what to do': 'что делать',
  '`./status.sh` names the master and shows whether it will recover automatically. Do not restart other masters meanwhile':
    '`./status.sh` назовёт master-узел и скажет, вернётся ли он сам. Другие master-узлы пока не перезапускайте',
  'Stop the source of the excess writes, then run `./free-space.sh`':
    'Остановите источник лишних записей, затем `./free-space.sh`',
  '`./status.sh` names the slow master. There is no runbook for this: find what else uses its disk, or give etcd a faster disk':
    '`./status.sh` назовёт медленный master-узел. Скрипта для этого нет: выясните, что ещё нагружает его диск, или выделите etcd более быстрый',
  'The alert includes the command that shows the cause. Until the CronJob works again, run `./back-up.sh` for a backup, or `./free-space.sh` for defragmentation':
    'В алерте есть команда, которая покажет причину. Пока CronJob не работает, делайте резервные копии через `./back-up.sh`, а дефрагментацию — через `./free-space.sh`',
  'By symptom': 'По симптомам',
  symptom: 'симптом',
  'check first': 'что проверить',
  'if so': 'если да',
  'Once `recover-quorum.sh` has started, or `restore-cluster.sh` on Deckhouse, keep lost machines powered off until `replace-master.sh` prompts for each one. With their old disks they would form the old cluster again.':
    'Если вы уже запустили `recover-quorum.sh` (в Deckhouse — также `restore-cluster.sh`), не включайте потерянные машины, пока их по очереди не попросит `replace-master.sh`: со старыми дисками они снова соберут старый кластер.',
  'All runbooks': 'Все ранбуки',
  'You can interrupt and rerun any script at any time. `--check` shows what is done and changes nothing. The linked page has the same steps for running by hand.':
    'Любой скрипт можно прервать и запустить снова. С `--check` он только показывает, что уже сделано. По ссылке — те же шаги вручную.',
  script: 'скрипт',
  'what it does': 'что делает',
  'a master does not answer': 'master-узел не отвечает',
  'Is the machine powered off?': 'Машина выключена?',
  'Power it on: it recovers automatically': 'Включите его: он восстановится автоматически',
  '`no space left on device`': '`no space left on device`',
  'Is the disk of a master full?': 'На master-узле закончилось место на диске?',
  'Remove what `./status.sh` lists: etcd recovers automatically':
    'Удалите то, что укажет `./status.sh`: etcd восстановится автоматически',
  '`certificate has expired`, or `Unauthorized`': '`certificate has expired` или `Unauthorized`',
  'Does `./status.sh` name a certificate that has expired?': '`./status.sh` показывает истёкший сертификат?',
  'a worker stays `NotReady`': 'worker-узел остаётся `NotReady`',
  'Was it off for months?': 'Он был выключен несколько месяцев?',
  'haproxy, keepalived or a control plane component does not start':
    'не запускается haproxy, keepalived или компонент control plane',
  'Was its config or manifest edited by hand?': 'Его конфигурацию или манифест меняли вручную?',
  'a master stays down, or its etcd does not start': 'master-узел остаётся недоступным, или на нём не запускается etcd',
  'Is the machine, its disk or its data lost permanently, and do most masters work?':
    'Машина, диск или данные потеряны безвозвратно, а большинство master-узлов работает?',
  'most masters are lost, and `kubectl` gets no answer':
    'потеряно большинство master-узлов, `kubectl` не получает ответа',
  'Are all of those machines lost permanently?': 'Все эти машины потеряны безвозвратно?',
  'most masters are lost, and the etcd log on the remaining one shows `crc mismatch`':
    'потеряно большинство master-узлов, а в логе etcd на оставшемся — `crc mismatch`',
  'Can you accept losing the last writes?': 'Можно потерять последние записи?',
  'all masters and their disks are lost': 'потеряны все master-узлы и их диски',
  'Do you have an etcd snapshot outside the cluster?': 'Есть снимок etcd вне кластера?',
  'Make a new cluster from the same program, then `./restore-cluster.sh --snapshot FILE`':
    'Создайте новый кластер той же программой, затем `./restore-cluster.sh --snapshot FILE`',
  'the etcd arbiter is lost permanently': 'арбитр etcd потерян безвозвратно',
  'Do both masters work?': 'Оба master-узла работают?',
  'both masters are lost permanently, and the arbiter works': 'оба master-узла потеряны безвозвратно, арбитр работает',
  'Is the data on the arbiter newer than your last backup?': 'Данные на арбитре новее последней резервной копии?',
  '`database space exceeded`: etcd rejects writes': '`database space exceeded`: etcd не принимает запись',
  'Has the source of the excess writes been stopped?': 'То, что заполнило базу, уже остановлено?',
  'an API server does not start after a change of its audit policy':
    'API-сервер не запускается после изменения политики аудита',
  'Does its log say `audit policy`?': 'В его логе есть `audit policy`?',
  'objects were deleted by mistake': 'объекты удалены по ошибке',
  'Do you have a snapshot from before the deletion?': 'Есть снимок, сделанный до удаления?',
  'the whole cluster must be rolled back to a snapshot': 'весь кластер нужно вернуть к снимку',
  'Can you accept losing everything written since the snapshot?': 'Всё, что записано после снимка, можно потерять?',
  'cannot list the nodes: kubectl fails on every master. See why: %s':
    'не удалось получить список узлов: kubectl не работает ни на одном master-узле. Причину покажет %s',
  '%s is low on disk space and is evicting Pods. Check with %s':
    '%s почти исчерпал место на диске, kubelet вытесняет поды. Что занимает диск, покажет %s',
  '%s is not Ready: its kubelet certificate expired on %s. %s': '%s не Ready: сертификат kubelet истёк %s. %s',
  '%s is not Ready: its disk is full. Old journals are safe to delete. Then remove other unneeded files: %s':
    '%s не Ready: диск заполнен. Старые журналы можно удалить сразу, затем уберите лишнее: %s',
  '%s is not Ready: haproxy is not running%s. If its config is broken, restore the planned one: %s':
    '%s не Ready: haproxy не запущен%s. Если повреждена конфигурация, восстановите исходную: %s',
  'not Ready. A kubelet cannot report status while etcd is slow or rejects writes. Check again when etcd is healthy: %s':
    'не Ready. Пока etcd работает медленно или не принимает записи, kubelet не может сообщить о себе. Проверьте снова, когда etcd будет в порядке: %s',
  'the certificate in your kubeconfig has expired. Copy the admin kubeconfig (full access) from a master: %s':
    'у сертификата в вашем kubeconfig истёк срок. Возьмите kubeconfig с master-узла, он даёт полные права: %s',
  '%s is not Ready and could not be checked: %s. Try %s': '%s не Ready, и зайти на него не удалось: %s. Проверьте: %s',
  'its address is unknown. Check that kubectl points to this cluster and works: %s':
    'адрес неизвестен. kubectl настроен на этот кластер и отвечает? Проверьте: %s',
  'no output from ssh': 'ssh ничего не сообщил',
  '%s could not be checked: %s. The machine may be fine. Check your SSH key, your network and KVORUM_SSH. Try %s':
    '%s не удалось проверить: %s. Сама машина, возможно, работает. Дело в ключе, в вашей сети или в KVORUM_SSH? Проверьте: %s',
  'the response from %s was cut off%s. Run again: %s': 'ответ от %s оборвался%s. Запустите ещё раз: %s',
  'its clock is %s s ahead of the others. Correct it and check that time synchronization is running: %s':
    'часы спешат на %s с относительно остальных. Переведите их и проверьте, что работает синхронизация времени: %s',
  'its clock is %s s behind the others. Correct it and check that time synchronization is running: %s':
    'часы отстают на %s с от остальных. Переведите их и проверьте, что работает синхронизация времени: %s',
  '%s expired on %s. %s': 'сертификат %s истёк %s. %s',
  'cannot read certificate expiry dates on %s. Is openssl installed? Check with %s':
    'на %s не удалось узнать срок действия сертификатов. Там есть openssl? Посмотрите: %s',
  'a certificate expires in %s days. %s': 'до конца срока сертификата осталось дней: %s. %s',
  'the kubelet also runs the manifest %s. If it is a stray copy, move it away: %s':
    'kubelet запускает также манифест %s. Если это лишняя копия, уберите её: %s',
  'the disk of %s is full. %s MB is used by %s, which is not etcd data. Copy it elsewhere if you need it, then remove it, and etcd will recover: %s':
    'диск с %s заполнен. %s МБ занимают не данные etcd, а %s. Если это нужно, сначала скопируйте в другое место, затем удалите, и etcd поднимется сам: %s',
  'the disk of %s is full and has only etcd files. Do not remove them. More than half of the database is unused space: %s':
    'диск с %s заполнен, и на нём только файлы etcd. Не удаляйте их. Больше половины базы пустует, её можно сжать: %s',
  'Compact and defragment etcd': 'Выполните compaction и дефрагментацию etcd',
  'the disk of %s is full and has only etcd files. Do not remove them: only a larger disk helps. It needs the etcd quota (--quota-backend-bytes, default 2 GB) plus 1 GB. etcd then recovers automatically. Check with %s':
    'диск с %s заполнен, и на нём только файлы etcd. Не удаляйте их: поможет только диск побольше. Нужен объём квоты etcd (--quota-backend-bytes, по умолчанию 2 ГБ) и ещё 1 ГБ. После этого etcd поднимется сам. Сейчас: %s',
  'the disk of %s is full. Old journals are safe to delete. Then remove other unneeded files, and the host will recover: %s':
    'диск с %s заполнен. Старые журналы можно удалить сразу, затем уберите лишнее, и всё остальное поднимется само: %s',
  'only %s MB are left for %s. Check with %s': 'осталось всего %s МБ для %s. Что занимает диск, покажет %s',
  'cannot read the free disk space on %s. Check with %s':
    'не удалось узнать, сколько места осталось на %s. Посмотрите: %s',
  'etcd is not running: %s. Fix its manifest or unit file: %s':
    'etcd не запущен: %s. Исправьте его манифест или unit-файл: %s',
  'cannot list the processes on %s. Check with %s': 'не удалось узнать, какие процессы работают на %s. Посмотрите: %s',
  'its kubelet certificate expired on %s. %s': 'сертификат kubelet истёк %s. %s',
  '%s is not running%s. If its config is broken, restore the planned one: %s':
    '%s не запущен%s. Испорчен файл настроек? Верните исходный: %s',
  '%s is not running%s. If its manifest is broken or missing, restore the planned one: %s':
    '%s не запущен%s. Манифест испорчен или удалён? Верните исходный: %s',
  'the API server rejects its audit policy%s. %s': 'API-сервер не принимает политику аудита%s. %s',
  'the API server is not running%s. If its manifest is broken or missing, restore the planned one: %s':
    'API-сервер не запущен%s. Манифест испорчен или удалён? Верните исходный: %s',
  'the API server is not ready%s. It may be waiting for etcd. Check again when etcd is healthy: %s':
    'API-сервер не готов%s. Возможно, он ждёт etcd. Проверьте снова, когда etcd будет в порядке: %s',
  'etcd takes %s s to respond or write. Is the disk slow or the host overloaded? Check with %s':
    'etcd отвечает или пишет за %s с. Медленный диск или хост перегружен? Посмотрите: %s',
  'etcd is slow on %s: it takes up to %s s to respond or write. Do their disks share storage? Is a host overloaded? Check with %s':
    'etcd работает медленно на %s: ответ или запись занимает до %s с. Их диски на одном хранилище? Какой-то хост перегружен? Проверьте: %s',
  'Lost permanently?': 'Потерян безвозвратно?',
  'Are this master and %s lost permanently?': 'Этот master-узел и %s потеряны безвозвратно?',
  'etcd is not running%s. Is its data or disk damaged?': 'etcd не запущен%s. Повреждены данные или диск?',
  'Check again when the others are healthy: %s': 'Проверьте ещё раз, когда заработают остальные: %s',
  'Follow the documentation of your release': 'Действуйте по документации вашей версии',
  '%s does not answer (%s)': '%s не отвечает (%s)',
  'etcd is not running on %s%s': 'etcd не запущен на %s%s',
  'All lost permanently?': 'Все потеряны безвозвратно?',
  'All lost permanently, and can you accept losing the last writes?':
    'Все потеряны безвозвратно, и последние записи можно потерять?',
  '%s exited because it could not write to etcd. It restarts automatically within five minutes: %s':
    '%s завершился, потому что не смог записать в etcd. Он запустится сам в течение пяти минут: %s',
  'a namespace was deleted by mistake': 'пространство имён удалено по ошибке',
  'Its database may still be readable, but may lack the last writes. Save it: %s. Then %s':
    'Его база, возможно, ещё читается, но без последних записей. Сохраните её: %s. Затем запустите %s',
  'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s':
    'Все потеряны безвозвратно? Диск %s ещё читается. Сохраните данные: %s. Затем установите новые master-узлы и запустите %s',
  '%s did not report the state of the masters. Run again: %s':
    '%s не сообщил, всё ли в порядке с master-узлами. Запустите ещё раз: %s',
  'etcd has no space left and rejects writes. %s': 'в базе etcd кончилось место, записи отклоняются. %s',
  'etcd uses %s MB of its %s MB quota. %s': 'база etcd занимает %s МБ из разрешённых %s МБ. %s',
  'last backup: less than an hour ago, %s on %s': 'последняя резервная копия: меньше часа назад, %s на %s',
  'last backup: %s hours ago, %s on %s': 'последняя резервная копия: %s ч назад, %s на %s',
  'last backup: %s days ago, %s on %s': 'последняя резервная копия: %s дн. назад, %s на %s',
  'there is no backup, neither on this machine nor on a master. Make one: %s':
    'резервных копий нет ни на этом компьютере, ни на master-узлах. Сделайте копию: %s',
  'the last backup is %s days old. Make one: %s': 'последней резервной копии уже %s дн. Сделайте новую: %s',
  '%s was started and has not finished. If it is running in another terminal, let it finish. Otherwise resume with the same command: %s':
    '%s запущен, но не завершён. Если он выполняется в другом терминале, дождитесь завершения. Иначе продолжите той же командой: %s',
  'API server': 'API-сервер',
  'timed out after %s s; KVORUM_WAIT=SECONDS allows more':
    'тайм-аут через %s с; увеличить его можно через KVORUM_WAIT=СЕКУНДЫ',
  'No problems found. Still to do:': 'Неисправностей не найдено. Осталось сделать:',
  'No problems found.': 'Неисправностей не найдено.',
  'Fix the first problem, then check again: %s': 'Устраните первую проблему и проверьте ещё раз: %s',
  '{needs} Check your alerts first: do not start while one is firing.':
    '{needs} Сначала проверьте алерты: не начинайте, пока есть активные.',
  '{needs} Cloud quota for one more master.': '{needs} В квотах облака должно быть место ещё для одного master-узла.',
  'The backup has the keys of the cluster': 'В резервной копии есть ключи кластера',
  'The certificates and keys of the three CAs, `sa.key`, and the encryption config if the API server uses one.':
    'Сертификаты и ключи трёх CA, `sa.key` и конфигурация шифрования, если API-сервер её использует.',
  'copy the missing files to the master from another one, then take the backup again':
    'скопируйте недостающие файлы на этот master-узел с другого и сделайте резервную копию заново',
  'the last backup on this machine lacks keys: %s. Make a new one: %s':
    'в последней резервной копии на этой машине не хватает ключей: %s. Сделайте новую: %s',
  'Written for {product} {known}, the newest release known to this version of kvorum. Read the release notes of {version} first.':
    'Написано для {product} {known} — новейшего релиза, известного этой версии kvorum. Сначала прочитайте примечания к релизу {version}.',
  'the `kubernetes.tar` with the keys, next to the snapshot, or `/dev/null` if there is none':
    '`kubernetes.tar` рядом со снимком или `/dev/null`, если архива с ключами нет',
  'kubectl prints the list of nodes. To get a new kubeconfig, copy /etc/kubernetes/admin.conf from any master and set a server address that your machine can reach. It grants full access.':
    'Список узлов. Новый kubeconfig — это /etc/kubernetes/admin.conf любого master-узла с адресом сервера, доступным с вашей машины. Он даёт все права.',
  'do not repeat work that was done after this time (default: the start of this run, or of the unfinished one that it resumes)':
    'не повторять работу, выполненную после этого времени (по умолчанию — начало этого запуска или незавершённого, который он продолжает)',
  'The node is Ready, and its system Pods are running': 'Узел в состоянии Ready, его системные поды работают',
  'The node is Ready, and so are its Pods of the Pod network and kube-proxy.':
    'Узел в состоянии Ready, как и его поды сети подов и kube-proxy.',
  'check the console of the host, and `journalctl -u kubelet` there. Its node stays cordoned':
    'проверьте консоль хоста и `journalctl -u kubelet` на нём. Cordon с узла не снят',
  'The node no longer shows `SchedulingDisabled`. Skip this step if you had cordoned it before.':
    'У узла больше нет статуса `SchedulingDisabled`. Пропустите этот шаг, если раньше вы сами выполнили для него cordon.',
  'reboots cannot be undone. Check the console of the host. Its node stays cordoned':
    'перезагрузку нельзя отменить. Проверьте консоль хоста. Cordon с узла не снят',
  'Resuming the run that began at %s. To repeat its work, add: --since now':
    'Продолжается запуск, начатый в %s. Чтобы повторить его работу, добавьте: --since now',
  'skip  %s: %s is skipped: %s': 'skip  %s: %s пропущен: %s',
};
