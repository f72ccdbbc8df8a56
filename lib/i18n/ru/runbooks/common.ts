import type { RunbookCatalogue } from '../../catalogue';

/** Sentences of `lib/runbooks`, and those that several platforms use. */
export const COMMON: RunbookCatalogue = {
  'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests':
    'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests',
  'the new key, as its file has it': 'новый ключ, как он записан в файле',
  'the node group of the host': 'группа узлов этого хоста',
  Cluster: 'Кластер',
  'the path of `libvirt/apply.sh` in the folder of the cluster': 'путь к `libvirt/apply.sh` в каталоге кластера',
  'Done.': 'Готово.',
  'You are at: %s': 'Вы на шаге: %s',
  'What the programs said: %s': 'Вывод программ: %s',
  'Nothing was changed.': 'Ничего не изменено.',
  'Nothing further is started. What was done stays done: the same command goes on from here.':
    'Больше ничего не запускается. Сделанное остаётся: та же команда продолжит с этого места.',
  'Rollback: %s': 'Откат: %s',
  '      This cannot be undone. Type %s to go on:': '      Это нельзя отменить. Чтобы продолжить, введите %s:',
  'It was not confirmed.': 'Нет подтверждения.',
  '      it failed, and is tried again: %s': '      не удалось, пробуем ещё раз: %s',
  '      waits: %s': '      ждём: %s',
  'After %s seconds it has not come true%s': 'За %s с это так и не произошло%s',
  'This is the step at which the run was to end.': 'На этом шаге запуск должен был закончиться.',
  'Nothing in the cluster had to be changed.': 'В кластере ничего не пришлось менять.',
  '`{script}` does all of it, asks the cluster before each step, and can be ended and started again at any moment. `--check` says which steps are done, and changes nothing.':
    '`{script}` делает всё это сам, перед каждым шагом спрашивает кластер, и его можно в любой момент прервать и запустить снова. `--check` говорит, какие шаги сделаны, и ничего не меняет.',
  'It logs in with `ssh ADDRESS`, as root or as a user whose sudo asks for no password. With another user: `KVORUM_SSH="ssh -l ubuntu" ./{script}`.':
    'Он заходит командой `ssh АДРЕС`: как root или как пользователь, у которого sudo не спрашивает пароль. Для другого пользователя: `KVORUM_SSH="ssh -l ubuntu" ./{script}`.',
  'When not to use it': 'Когда не запускать',
  'You need': 'Нужно',
  'If you do it by hand': 'Если делать вручную',
  'Become root on each host that a step names, and begin with the line of the host, then this:':
    'На каждом хосте из шагов станьте root и начните со строки этого хоста, затем введите:',
  on: 'где',
  'Set these, too, in every shell:': 'В каждом сеансе (на каждом хосте) задайте также:',
  Steps: 'Шаги',
  where: 'где',
  took: 'обычно занимает',
  'wait at most': 'ждать не дольше',
  'members {voters}, alive {live}, needed {needed}, spare {spare}':
    'участников {voters}, живы {live}, нужно {needed}, в запасе {spare}',
  'masters {voters}, answering {live}, needed {needed}, spare {spare}':
    'мастеров {voters}, отвечают {live}, нужно {needed}, в запасе {spare}',
  'Nothing else may fail or restart now.':
    'Запаса нет: до конца шага не перезагружайте и не трогайте остальные мастера.',
  'The cluster stands still.': 'Кластер не работает.',
  'This cannot be undone.': 'Этого не отменить.',
  'Expected result': 'Вы должны увидеть',
  'Your task': 'Сделайте сами',
  'Rollback': 'Откат',
  Afterwards: 'После этого',
  'What it prints is `${variable}` below.': 'Сохраните вывод в переменную `${variable}`: ниже он понадобится.',
  'On the host:': 'На хосте:',
  'On any master that works:': 'На любом работающем мастере:',
  'On your machine:': 'На вашем компьютере:',
  'the host': 'хост',
  'any master that works': 'любой работающий мастер',
  'your machine': 'ваш компьютер',
  '{others} and {last}': '{others} и {last}',
  'a folder on this machine with the new {names}': 'папка с новыми программами на вашем компьютере ({names})',
  'the worker that leaves': 'рабочий узел, который уходит',
  'more masters that are lost permanently, with commas between them: each is replaced afterwards (none)':
    'другие безвозвратно потерянные мастера, через запятую: каждый заменяют следом (нет)',
  'Only members that are lost do not answer. Name each of them: one in `--dead`, the others in `--lost`.':
    'Не отвечают только потерянные участники. Назовите их все: один в `--dead`, остальные в `--lost`.',
  'The members of the other lost masters are removed from etcd':
    'Участники остальных потерянных мастеров удалены из etcd',
  'Only masters that work are in the list, and the one that is replaced now.':
    'В списке только работающие мастера и тот, который заменяют сейчас.',
  'none is needed: replace each of them afterwards, too, with `--dead` and its name':
    'не нужен: затем замените и каждый из них, с `--dead` и его именем',
  'the master that is lost': 'потерянный мастер',
  'the address of the new machine, where it is another one': 'адрес новой машины, если он другой',
  'the master whose API server does not start': 'мастер, на котором не запускается API-сервер',
  'the snapshot, on this machine': 'снимок на вашем компьютере',
  'as kubectl takes it: configmaps, deployments.apps; all: the whole --namespace':
    'вид объектов, как его понимает kubectl: configmaps, deployments.apps; all: весь --namespace',
  'its namespace, unless the kind has none': 'их пространство имён, если оно есть у этого вида',
  'the name of one object (all of the kind)': 'имя одного объекта (пусто — все объекты этого вида)',
  'another number each time that the same snapshot is restored again (1)':
    'каждый раз новое число, если тот же снимок восстанавливается снова (1)',
  'yes, where the snapshot is of a cluster on other machines (no)':
    'yes, если снимок сделан в кластере на других машинах (no)',
  'masters that were installed after this time have the new image already: the day on which it came, 2026-03-01':
    'мастера, установленные после этого времени, уже на новом образе: день его появления, 2026-03-01',
  'leave alone what was done after this time (12 hours ago)':
    'не трогать то, что сделано после этого времени (12 часов назад)',
  'the master whose data are kept (the one with the newest)':
    'мастер, данные которого сохраняются (тот, у которого они новее всего)',
  'the name of the host that the step is about': 'имя хоста, о котором идёт речь в шаге',
  'the address of the host that the step is about': 'адрес хоста, о котором идёт речь в шаге',
  'the address that the lost master had': 'адрес, который был у потерянного мастера',
  'a word that no restore before had, for example `restore-7`':
    'любое новое слово, которое вы ещё не использовали, например `restore-7`',
  'the folder `replaced-$identity` in the data directory of etcd': 'папка `replaced-$identity` в каталоге данных etcd',
  '`NAME=PEER_URL` of each member that there will be, with commas between them':
    '`ИМЯ=PEER_URL` каждого будущего участника через запятую',
  'the folder `scale-masters` beside this document': 'папка `scale-masters` рядом с этим документом',
  'all masters, with those that come, as `managed=(master-1 master-2 master-3)`':
    'все мастера вместе с новыми, в виде `managed=(master-1 master-2 master-3)`',
  'the other masters': 'остальные мастера',
  'the master whose data are kept': 'мастер, данные которого сохраняются',
  'the new `ClusterConfiguration`: it is in the script': 'новая `ClusterConfiguration`: она есть в скрипте',
  'the new audit policy: it is in the script': 'новая политика аудита: она есть в скрипте',
  'a file for the state of dhctl': 'файл для состояния dhctl',
  'a file for the objects': 'файл для объектов',
  'an empty folder': 'пустая папка',
  'Gives all masters a new image of their operating system, one by one.':
    'Переводит все мастера на новый образ операционной системы, по одному.',
  'While a master is lost: `replace-master`. For a new kernel of the same system: `restart-masters`.':
    'Пока один из мастеров потерян: `replace-master`. Если обновилось только ядро той же системы: `restart-masters`.',
  'The new image, tried on another machine. Where there are three masters, none of the other two may fail while one is rebuilt: have everything ready before you begin.':
    'Новый образ, уже проверенный на другой машине. Если мастеров три, то, пока один пересоздаётся, оба других должны работать: подготовьте всё заранее.',
  'Nothing more than access to the masters.': 'Только доступ к мастерам.',
  'The cluster has one master now. Bring the others back one by one, each with replace-master. Never give two of them power while they have their old disks: they would be the old cluster.':
    'Теперь в кластере один мастер. Верните остальные по одному, каждый через replace-master. Не включайте два из них со старыми дисками: вместе они снова станут старым кластером.',
  'Brings the cluster back after the majority of its masters was lost.':
    'Восстанавливает кластер после потери большинства мастеров.',
  'While lost masters can be switched on again: then the cluster comes back by itself.':
    'Пока потерянные мастера ещё можно включить: кластер восстановится сам.',
  'One master with its data. Those that do not answer stay off, also afterwards, until `replace-master` asks for each.':
    'Один мастер со своими данными. Мастера, которые не отвечают, держите выключенными и после завершения скрипта, пока каждый из них не запросит `replace-master`.',
  'For masters: `scale-masters`. For a machine that never comes back: `kubectl delete node` first, and then this.':
    'Для мастеров: `scale-masters`. Для машины, которая уже не вернётся: сначала `kubectl delete node`, затем эта процедура.',
  'When etcd does not answer: an API server cannot start without it.':
    'Если не отвечает etcd: без него API-сервер не запустится.',
  'Access to the master.': 'Доступ к мастеру.',
  'Brings single objects back from a snapshot, while the cluster runs.':
    'Возвращает отдельные объекты из снимка, не останавливая кластер.',
  'For Pods of a Deployment or another controller: bring the controller back. For everything: `restore-cluster`.':
    'Для подов Deployment и других контроллеров: верните сам контроллер. Для всего сразу: `restore-cluster`.',
  'A snapshot of this cluster, and 500 MB of memory on a master for a minute.':
    'Снимок этого кластера и 500 МБ памяти на мастере на минуту.',
  'Replaces a master that is lost permanently.': 'Заменяет мастер, потерянный навсегда.',
  'For a master that works: `restart-masters` restarts it, `rebuild-masters` makes it again. When the majority is lost: `recover-quorum`.':
    'Для мастера, который работает: `restart-masters` перезапускает его, `rebuild-masters` пересоздаёт. Если потеряно большинство: `recover-quorum`.',
  'A machine for it. The old one has no power, or comes back without its disk. One whose disk has failed needs another disk.':
    'Машина для него. Старая обесточена или вернётся без своего диска. Если отказал диск, машине нужен другой.',
  'Takes the whole cluster back to a snapshot.': 'Возвращает весь кластер к снимку.',
  'For single objects: `restore-objects`. When masters are lost: `recover-quorum` keeps what is newer than the snapshot.':
    'Для отдельных объектов: `restore-objects`. Если потеряны мастера: `recover-quorum` сохранит и то, что новее снимка.',
  'The snapshot, and every master with power. Everything that was written after the snapshot is lost.{clients}':
    'Снимок и все мастера включены. Всё, что записано после снимка, будет потеряно.{clients}',
  ' API servers may run on: etcd ends their watches, and they read everything again.':
    ' API-серверы можно не останавливать: etcd закроет их watch-соединения, и они перечитают всё заново.',
  ' Stop every API server of this etcd before, and start them afterwards: they would go on with what they remember.':
    ' Сначала остановите все API-серверы этого etcd, а после запустите снова: иначе они продолжат работать со старыми данными из памяти.',
  'To go back to the same snapshot once more, another day, add `--round 2`. Without it this counts as done.':
    'Чтобы в другой день вернуться к тому же снимку ещё раз, добавьте `--round 2`. Без этого всё считается сделанным.',
  'Boots the masters again, one by one.': 'Перезагружает мастера по одному.',
  'While a master is lost: `replace-master`.': 'Пока один из мастеров потерян: `replace-master`.',
  'Lets an etcd take writes again that has run out of space.': 'Возвращает запись в etcd, у которого кончилось место.',
  'For a full disk: `./status.sh` says what may be removed there. When etcd fills up again within days, look for what writes so much.':
    'Если заполнен диск: что там можно удалить, скажет `./status.sh`. Если база снова заполняется за несколько дней, найдите, кто так много пишет.',
  'Makes a snapshot now, proves it, and copies it to your machine, with the keys of the cluster.':
    'Делает снимок сейчас, проверяет его и копирует на ваш компьютер вместе с ключами кластера.',
  'For a backup each night: `EtcdBackup`.': 'Для ежедневного копирования: `EtcdBackup`.',
  'A place for it that nobody else reads: it holds every Secret.': 'Место, куда нет доступа другим: в нём все секреты.',
  'On your machine, this prints the commands to type:': 'Выполните на своей машине, чтобы получить готовые команды:',
  'While a master is lost: `replace-master` comes first.': 'Пока один из мастеров потерян: сначала `replace-master`.',
  'Exchanges masters that work.': 'Меняет одни работающие мастера на другие.',
  'Takes the cluster from {from} masters to {to}.': 'Меняет число мастеров с {from} на {to}.',
  'nothing was changed by this step': 'этот шаг ничего не изменил',
  'etcd has no majority': 'У etcd нет большинства',
  'nothing was done yet': 'не нужен, пока ничего не изменено',
  'look why it does not start: `crictl logs`': 'выясните, почему он не запускается: `crictl logs`',
  'A line for each master, and one for the arbiter once it has joined, each `started` and `false` at the end; every endpoint is healthy.':
    'По строке на каждый мастер и одна для арбитра, если он уже присоединился; в каждой `started` и `false` в конце; каждый адрес отвечает `healthy`.',
  'The API server of the master answers': 'API-сервер мастера отвечает',
  'The programs of etcd are on the hosts': 'Утилиты etcd есть на хостах',
  'The version of etcd that runs. Images of etcd do not always have `etcdutl`: put that of the release of etcd into /opt/bin then.':
    'Та же версия, что у работающего etcd. Не в каждом образе etcd есть `etcdutl`: тогда положите его из выпуска etcd в /opt/bin.',
  'A snapshot is proven by a restore, and on your machine':
    'Снимок проверен восстановлением и лежит на вашем компьютере',
  'nothing was changed yet': 'не нужен, пока ничего не изменено',
  'No certificate has expired': 'Ни один сертификат не истёк',
  'unpack the archive in /var/lib/kvorum': 'распакуйте архив из /var/lib/kvorum',
  'Every etcd member is known and answers': 'Все участники etcd известны и отвечают',
  'As many lines as there are masters, each `started` and `false` at the end; every endpoint is healthy.':
    'Столько строк, сколько мастеров, в каждой `started` и `false` в конце; каждый адрес отвечает `healthy`.',
  'It is the only etcd member, and answers': 'Он единственный участник etcd и отвечает',
  'One line, with `started` and `false` at the end.': 'Одна строка: `started` и `false` в конце.',
  'Every other etcd member answers': 'Все остальные участники etcd отвечают',
  'Only the member that is being replaced does not answer. If another one is silent, too, stop here.':
    'Не отвечает только тот участник, которого заменяют. Если молчит ещё кто-то, остановитесь.',
  'Each member in the list is `started` and `false`, and answers. A lost master is not in it.':
    'Каждый участник в списке `started` и `false`, и все отвечают. Потерянного мастера в нём нет.',
  'The members that it joins answer': 'Участники, к которым он присоединяется, отвечают',
  'look at the member that is silent first': 'сначала разберитесь с участником, который молчит',
  'kubectl talks to this cluster': 'kubectl обращается к этому кластеру',
  'The same text on your machine and on a master.': 'Один и тот же текст на вашем компьютере и на мастере.',
  'choose the right context of kubectl, and start again': 'выберите нужный контекст kubectl и начните снова',
  'The master works: etcd, API server, controllers, node': 'Мастер работает: etcd, API-сервер, контроллеры, узел',
  'The member works, and all others do': 'Участник работает, и все остальные тоже',
  'Every endpoint is healthy.': 'Каждый адрес отвечает `healthy`.',
  'look at this master before you touch another one: `journalctl -u kubelet`, `crictl ps -a`':
    'разберитесь с этим мастером, прежде чем трогать другой: `journalctl -u kubelet`, `crictl ps -a`',
  'The host is a master': 'Хост стал мастером',
  'remove the file': 'удалите файл',
  'The host is a worker': 'Хост — рабочий узел',
  'Every member can become etcd {next}': 'Каждый участник может перейти на etcd {next}',
  'what a failed try leaves is used by the next one; to give up, remove its member from etcd and reset the host':
    'остатки неудачной попытки использует следующая; чтобы отказаться, удалите участника из etcd и сбросьте хост',
  'The host takes Pods again': 'Хост снова принимает поды',
  'No `SchedulingDisabled` is left.': 'Пометки `SchedulingDisabled` нет.',
  'kubectl cordon': 'kubectl cordon',
  'the cluster works without it, with fewer spare members': 'кластер работает и без этой машины, но с меньшим запасом',
  'nothing to roll back': 'возвращать нечего',
  'The API server of every master answers': 'API-серверы всех мастеров отвечают',
  '`ok` from each of them.': 'Каждый отвечает `ok`.',
  'The master works: API server, controllers, node': 'Мастер работает: API-сервер, контроллеры, узел',
  'The master itself says `ok`, which it does only while it reaches etcd, and its node is Ready.':
    'Сам мастер отвечает `ok` (так бывает, только если он достаёт до etcd), и его узел Ready.',
  'let it join again': 'присоедините его снова',
  'The others have heard nothing from the lost member for 15 s':
    'Остальные ничего не слышали от потерянного участника 15 с',
  'Nothing: every connection to it has been silent for 15 s, and has little left to send. A removal before that may stop all writes.':
    'Ничего: все соединения с ним молчат уже 15 с, и неотправленных данных в них мало. Удаление раньше может остановить все записи.',
  'The lost member is removed from etcd': 'Потерянный участник удалён из etcd',
  'The list has one line less. A removal that timed out may have happened: look at the list, not at the message.':
    'В списке на одну строку меньше. Удаление, завершившееся по таймауту, могло состояться: смотрите на список, а не на сообщение.',
  'none is needed: the others go on without it, and a new machine takes its place':
    'не нужен: остальные работают без него, а его место займёт новая машина',
  'Its member is removed from etcd': 'Его участник удалён из etcd',
  'The list has one line less.': 'В списке на одну строку меньше.',
  'The API has no node of its name': 'В API нет узла с таким именем',
  'The node is not listed.': 'Узла нет в списке.',
  'the node comes back when its host joins': 'узел появится снова, когда его хост присоединится',
  'The host has a machine that answers': 'Машина подготовлена и доступна',
  'Nothing of an earlier life is on the host': 'На хосте нет остатков прежней установки',
  'let it join again as a worker': 'присоедините его снова как рабочий узел',
  'Pods have left the host': 'Поды ушли с хоста',
  'Only Pods of DaemonSets and the static ones of the master are left.':
    'Остались только поды DaemonSet и статические поды мастера.',
  'kubectl uncordon': 'kubectl uncordon',
  'The API has no worker of its name': 'В API нет рабочего узла с таким именем',
  'the last step removes everything again': 'последний шаг всё уберёт',
  'An API server of its own serves the snapshot, on loopback of a master':
    'Отдельный API-сервер отдаёт снимок, только внутри мастера',
  '`ok`.': '`ok`.',
  'The objects are in a file on your machine': 'Объекты лежат в файле на вашем компьютере',
  'Read the file. It has no status, and nothing that belongs to the old objects. It may hold Secrets.':
    'Прочитайте файл. В нём нет status и всего, что принадлежало старым объектам. В нём могут быть секреты.',
  'The cluster has the objects': 'Объекты есть в кластере',
  'Each of them is listed.': 'Каждый из них в списке.',
  'what this runbook has created is named in `$found.created`, and nothing where there is no such file: kubectl delete, with these names':
    'созданное этой процедурой перечислено в `$found.created` (нет файла — ничего не создано): kubectl delete с этими именами',
  'Nothing of the snapshot is left on the master': 'На мастере ничего не осталось от снимка',
  'The folder is gone.': 'Папки нет.',
  'Their API servers are stopped': 'API-серверы этих мастеров остановлены',
  'No process is left. An API server takes half a minute to end its watches: do not go on before it is gone.':
    'Процессов не осталось. API-сервер ещё полминуты закрывает watch-соединения: не продолжайте, пока он не исчез.',
  'The API servers run': 'API-серверы работают',
  'etcd is stopped': 'etcd остановлен',
  'No process of etcd is left.': 'Процессов etcd не осталось.',
  'systemctl start {unit}': 'systemctl start {unit}',
  'etcd runs, and takes writes': 'etcd работает и принимает записи',
  'The endpoint is healthy.': 'Адрес отвечает `healthy`.',
  'the old data are beside the new ones': 'старые данные лежат рядом с новыми',
  'The host has been booted since': 'Хост перезагружен',
  'The time of its start is that of today.': 'Время запуска сегодняшнее.',
  'when it does not come back: `replace-master`': 'если он не вернулся: `replace-master`',
  'The new {first} is there': 'Новый {first} на месте',
  'Version {shown}.': 'Версия {shown}.',
  'install the old version again': 'установите снова старую версию',
  'The host has a new machine that answers': 'У хоста новая машина, и она отвечает',
  'The masters that did not answer still do not': 'Молчавшие мастера по-прежнему молчат',
  'ssh does not reach them. They must have no power: two of them with their old disks would be the old cluster.':
    'По ssh до них не достучаться. Держите их выключенными: два таких мастера со старыми дисками — это старый кластер.',
  'nothing was stopped yet': 'ещё ничего не остановлено',
  'The majority is still lost': 'Большинства по-прежнему нет',
  'An error on each master that answers: etcd finds no leader. Those that did not answer still do not.':
    'На каждом отвечающем мастере ошибка: etcd не находит лидера. Молчавшие мастера по-прежнему молчат.',
  'The other masters that answer are out of the way': 'Остальные работающие мастера остановлены',
  'No process of etcd is left on them. Those that do not answer must have no power.':
    'Процессов etcd на них не осталось. Те, что не отвечают, должны быть обесточены.',
  'their data are untouched in {dataDir}: start their etcd again, and nothing has happened':
    'их данные в {dataDir} не тронуты: запустите их etcd снова, и будет как прежде',
  'The data of the survivor are in a snapshot': 'Данные уцелевшего мастера сохранены в снимок',
  'A snapshot of etcd {version}. The data themselves stay as they are. Where etcd cannot read its own log, it is made of `member/snap/db`.':
    'Снимок etcd {version}. Сами данные остаются как были. Если etcd не может прочитать свой журнал, снимок сделан из `member/snap/db`.',
  'start its etcd again': 'запустите его etcd снова',
  'The recovery is over': 'Восстановление закончено',
  'The file is gone.': 'Файла нет.',
  'The snapshot is restored beside the data of etcd': 'Снимок восстановлен рядом с данными etcd',
  'The folder is there.': 'Папка есть.',
  'The folder is there. A snapshot that is cut off, damaged or empty fails here, before anything is stopped.':
    'Папка есть. Обрезанный, повреждённый или пустой снимок обнаружится здесь, прежде чем что-либо остановлено.',
  'remove {dataDir}/restored-* on each host': 'удалите {dataDir}/restored-* на каждом хосте',
  'The restored data are in place': 'Восстановленные данные на своём месте',
  'The old data are in {dataDir}/replaced-*. Remove them when you no longer need them.':
    'Старые данные лежат в {dataDir}/replaced-*. Удалите их, когда они больше не нужны.',
  'on every host: stop etcd, and exchange `member` for the one in {dataDir}/replaced-*':
    'на каждом хосте: остановите etcd и верните `member` из {dataDir}/replaced-*',
  'The restore is over': 'Восстановление закончено',
  'The file is there.': 'Файл есть.',
  'Old versions of keys are forgotten': 'Старые версии ключей забыты',
  '`compacted revision` and a number.': '`compacted revision` и число.',
  'old versions cannot come back, and nobody needs them': 'старые версии не вернуть, и они никому не нужны',
  'The database of the host has no empty space': 'В базе хоста нет пустого места',
  '`DB SIZE` is smaller than before.': '`DB SIZE` меньше, чем было.',
  'etcd takes writes': 'etcd принимает записи',
  'The list of alarms is empty, and a write succeeds. The API server says that it is well even without space.':
    'Список тревог пуст, и запись проходит. API-сервер считает себя здоровым и без места.',
  'Neither the role `control-plane` nor `master`. The last column is the ID in /etc/machine-id of the host.':
    'Нет ни роли `control-plane`, ни `master`. Последний столбец совпадает с /etc/machine-id на хосте.',
  'Machines for {names}.': 'Машины для {names}.',
  'A folder of today in `~/.kvorum/backups`. It holds every Secret of the cluster.':
    'Свежая папка в `~/.kvorum/backups`. В ней все секреты кластера.',
  '{folder} One that is younger than an hour is good enough.': '{folder} Снимка за последний час достаточно.',
  '{folder} One that is younger than {hours} hours is good enough.':
    '{folder} Снимка за последние {hours} ч достаточно.',
  'the master': 'мастер',
  'Every endpoint of etcd is healthy, and {master} itself says `ok`. That a node is Ready proves nothing yet: it stays so for 40 seconds after its death.':
    'Каждый адрес etcd отвечает `healthy`, и сам {master} отвечает `ok`. То, что узел Ready, ещё ничего не значит: узел остаётся Ready ещё 40 секунд после отказа.',
  'etcd 3.5.{patch} or later on each host. Older ones bring members back that were removed. Take them to the newest patch level of 3.5 first, one at a time.':
    'На каждом хосте etcd 3.5.{patch} или новее: после более старых возвращаются удалённые участники. Сначала обновите их по одному до последнего выпуска 3.5.',
  'The version that runs, on each host.': 'Работающая версия на каждом хосте.',
  'the path of the `apply.sh` that installs the hosts: `BOOT.md` names it':
    'путь к `apply.sh`, который настраивает хосты; он указан в `BOOT.md`',
  '{task} If ssh refuses its new host key: `ssh-keygen -R` with its address.':
    '{task} Если ssh не принимает новый ключ хоста: `ssh-keygen -R` с его адресом.',
  'Install {names} {version}, by packages or as you do it elsewhere. {hint}':
    'Установите {names} {version} из пакетов или так, как у вас принято. {hint}',
  'The old machine and its disk are no longer needed. Make it again from the new image, with the same name and address. {task}':
    'Старая машина и её диск больше не нужны. Пересоздайте её из нового образа, с тем же именем и адресом. {task}',
  'move /etc/kubernetes/stopped/etcd.yaml back to /etc/kubernetes/manifests':
    'верните /etc/kubernetes/stopped/etcd.yaml в /etc/kubernetes/manifests',
  'the certificates of the masters that answer are good again. One that is lost permanently: `replace-master`, then this once more':
    'на доступных мастерах сертификаты уже новые. Если какой-то мастер потерян насовсем, замените его (`replace-master`) и запустите этот скрипт ещё раз',
  'Workers that stay NotReady were off for months, too: `renew-kubelets` renews the certificates of their kubelets.':
    'Если рабочие узлы остались NotReady, они тоже были выключены месяцами: сертификаты их kubelet обновит `renew-kubelets`.',
  'You have a valid kubeconfig': 'У вас есть действующий kubeconfig',
  'The kubelet has a certificate that is valid': 'У kubelet действующий сертификат',
  'the old certificate is next to it in /var/lib/kubelet/pki': 'старый сертификат лежит рядом, в /var/lib/kubelet/pki',
  'Gives kubelets a new certificate after theirs has expired: on hosts that were off for months.':
    'Выдаёт новый сертификат kubelet, если старый истёк, пока хост месяцами был выключен.',
  'While no API server answers: `renew-certificates` first.':
    'Если не отвечает ни один API-сервер, начните с `renew-certificates`.',
  'Access to the hosts, and a master that works.': 'Доступ к хостам и хотя бы один работающий мастер.',
  'the host (all that are not Ready because of their certificate)':
    'хост (по умолчанию все, кто не Ready из-за сертификата)',
  'An end date in the future.': 'Дата окончания ещё не наступила.',
  'The node is Ready': 'Узел в состоянии Ready',
  '`Ready`, within half a minute.': '`Ready` не позже чем через полминуты.',
  '`journalctl -u kubelet` on the host says what is missing': 'причину покажет `journalctl -u kubelet` на этом хосте',
  'On your machine begin with the line of the host with which a step exchanges files, then this:':
    'На своём компьютере начните со строки того хоста, с которым шаг обменивается файлами, затем введите:',
  'the folder `hosts/$node` beside the one with this document': 'папка `hosts/$node` рядом с папкой этого документа',
  'the addresses of all masters, with spaces between them': 'адреса всех мастеров через пробел',
  'Runbooks of {cluster}': 'Ранбуки кластера {cluster}',
  'Is something wrong? Type this here:': 'Что-то сломалось? Начните с этой команды, прямо в этой папке:',
  'It changes nothing. Each line that begins with `!` ends with what to do. Do what the first one says, then type it again.':
    'Она ничего не меняет. Каждая строка с `!` заканчивается тем, что нужно сделать. Выполните первую и запустите `./status.sh` снова.',
  'By alert': 'По алерту',
  alert: 'алерт',
  'what to do': 'что делать',
  '`./status.sh` names the master, and says whether it comes back by itself. Restart no other master meanwhile':
    '`./status.sh` назовёт мастер и скажет, вернётся ли он сам. Другие мастера пока не перезапускайте',
  'Stop what writes so much, then `./free-space.sh`': 'Остановите источник лишних записей, затем `./free-space.sh`',
  '`./status.sh` names the slow master. No runbook helps: find what else uses its disk, or give etcd a faster one':
    '`./status.sh` назовёт медленный мастер. Скрипта для этого нет: выясните, что ещё нагружает его диск, или выделите etcd более быстрый',
  'The alert has the command that shows why. Until the CronJob works again, run `./back-up.sh` for a backup, or `./free-space.sh` for a defragmentation':
    'В алерте есть команда, которая покажет причину. Пока CronJob не работает, делайте резервные копии через `./back-up.sh`, а дефрагментацию — через `./free-space.sh`',
  'By what you see': 'По симптомам',
  'what you see': 'что вы видите',
  'ask first': 'что проверить',
  'if so': 'если да',
  'Once `recover-quorum.sh` or `restore-cluster.sh` has begun, leave lost machines off until `replace-master.sh` asks for each of them. With their old disks they would form the old cluster again.':
    'Если вы уже запустили `recover-quorum.sh` или `restore-cluster.sh`, не включайте потерянные машины, пока их по очереди не попросит `replace-master.sh`: со старыми дисками они снова соберут старый кластер.',
  'All runbooks': 'Все ранбуки',
  'Each script can be ended and started again at any moment. `--check` says what is done, and changes nothing. The page beside it has the same steps by hand.':
    'Любой скрипт можно прервать и запустить снова. С `--check` он только показывает, что уже сделано. По ссылке — те же шаги вручную.',
  script: 'скрипт',
  'what it does': 'что делает',
  'a master does not answer': 'мастер не отвечает',
  'Is it only off?': 'Он просто выключен?',
  'Switch it on: it comes back by itself': 'Включите его: дальше он восстановится сам',
  '`no space left on device`': '`no space left on device`',
  'Is the disk of a master full?': 'На мастере закончилось место на диске?',
  'Remove what `./status.sh` names: etcd comes back by itself':
    'Удалите то, что назовёт `./status.sh`: etcd поднимется сам',
  '`certificate has expired`, or `Unauthorized`': '`certificate has expired` или `Unauthorized`',
  'Does `./status.sh` name a certificate that has expired?': '`./status.sh` показывает истёкший сертификат?',
  'a worker stays `NotReady`': 'рабочий узел остаётся `NotReady`',
  'Was it off for months?': 'Он был выключен несколько месяцев?',
  'haproxy, keepalived or a program of the control plane does not start':
    'не запускается haproxy, keepalived или компонент управляющего слоя',
  'Was its file changed by hand?': 'Его файл меняли вручную?',
  'a master does not come back, or its etcd does not start': 'мастер не возвращается, или на нём не запускается etcd',
  'Is the machine, its disk or its data lost permanently, and do most masters work?':
    'Машина, диск или данные потеряны насовсем, а большинство мастеров работает?',
  'most masters are lost, and `kubectl` gets no answer': 'потеряно большинство мастеров, `kubectl` не получает ответа',
  'Can none of them be switched on again?': 'Ни один из них уже не включить?',
  'the same, and the log of etcd on the last one says `crc mismatch`':
    'то же самое, а в логе etcd на последнем мастере `crc mismatch`',
  'May the last writes be missing?': 'Можно потерять последние записи?',
  'no master is left, nor its disk': 'не осталось ни одного мастера, и дисков тоже',
  'Is there a snapshot elsewhere?': 'Есть снимок в другом месте?',
  'Make a new cluster from the same program, then `./restore-cluster.sh --snapshot FILE`':
    'Создайте новый кластер той же программой, затем `./restore-cluster.sh --snapshot FILE`',
  'the etcd arbiter does not come back': 'арбитр etcd не возвращается',
  'Do both masters work?': 'Оба мастера работают?',
  'both masters are lost permanently, and the arbiter works': 'оба мастера потеряны насовсем, арбитр работает',
  'Is there no newer backup?': 'Более свежей резервной копии нет?',
  '`database space exceeded`: etcd refuses writes': '`database space exceeded`: etcd не принимает запись',
  'Has somebody stopped what writes so much?': 'То, что заполнило базу, уже остановлено?',
  'an API server does not start after a change of its audit policy':
    'API-сервер не запускается после изменения политики аудита',
  'Does its log say `audit policy`?': 'В его логе есть `audit policy`?',
  'somebody has deleted something': 'кто-то удалил нужные объекты',
  'Is it in a snapshot?': 'Они есть в снимке?',
  'the whole cluster has to go back to a snapshot': 'весь кластер нужно вернуть к снимку',
  'May everything be lost that is newer?': 'Всё, что записано после снимка, можно потерять?',
  'the nodes could not be asked: kubectl fails on each master. See why: %s':
    'не удалось получить список узлов: kubectl не работает ни на одном мастере. Причину покажет %s',
  '%s has little space, and loses its Pods. Look with %s':
    'на %s мало места, kubelet вытесняет поды. Что занимает диск, покажет %s',
  '%s is not Ready: the certificate of its kubelet expired on %s. %s':
    '%s не Ready: сертификат kubelet истёк %s. %s',
  '%s is not Ready: its disk is full. Old journals may go at once. Then remove what does not belong there: %s':
    '%s не Ready: диск заполнен. Старые журналы можно удалить сразу, затем уберите лишнее: %s',
  '%s is not Ready: haproxy does not run there%s. Is its file broken? Put back the planned one: %s':
    '%s не Ready: там не работает haproxy%s. Испорчен его файл? Верните запланированный: %s',
  '%s is not Ready: the kubelet does not run%s. Start it: %s': '%s не Ready: kubelet не запущен%s. Запустите его: %s',
  'not Ready. A kubelet cannot report while etcd is slow or refuses writes. Look again when etcd is well: %s':
    'не Ready. Пока etcd работает медленно или не принимает записи, kubelet не может сообщить о себе. Проверьте снова, когда etcd будет в порядке: %s',
  'the certificate in your own kubeconfig has expired. Take that of a master, which may do everything: %s':
    'у сертификата в вашем kubeconfig истёк срок. Возьмите kubeconfig с мастера, он даёт полные права: %s',
  '%s is not Ready: %s. Look with %s': '%s не Ready: %s. Подробности покажет %s',
  '%s is not Ready: %s. Is it off? Switch it on, and it comes back by itself. Lost permanently? %s':
    '%s не Ready: %s. Он выключен? Включите, и он вернётся сам. Потерян насовсем? %s',
  '%s is not Ready, and could not be asked: %s. Try %s': '%s не Ready, и зайти на него не удалось: %s. Проверьте: %s',
  '%s is not Ready, and does not answer: %s. Is it off? Switch it on, and it comes back by itself. Lost permanently? %s':
    '%s не Ready и не отвечает: %s. Он выключен? Включите, и он вернётся сам. Потерян насовсем? %s',
  '%s has been starting for %s s. Do nothing, and look again in a minute: %s':
    '%s запускается уже %s с. Ничего не делайте и проверьте через минуту: %s',
  'no address is known. Is kubectl that of this cluster, and does it answer? Look with %s':
    'адрес неизвестен. kubectl настроен на этот кластер и отвечает? Проверьте: %s',
  'ssh says nothing': 'ssh ничего не сообщил',
  '%s could not be asked: %s. The machine may well work. Is it your key, your network or KVORUM_SSH? Try %s':
    'зайти на %s не удалось: %s. Сама машина, возможно, работает. Дело в ключе, в вашей сети или в KVORUM_SSH? Проверьте: %s',
  '%s did not answer to the end%s. Ask again: %s': 'ответ от %s оборвался%s. Запустите ещё раз: %s',
  'its clock is %s s ahead of the others. Set it, and see that its time service runs: %s':
    'часы спешат на %s с относительно остальных. Переведите их и проверьте, что работает синхронизация времени: %s',
  'its clock is %s s behind the others. Set it, and see that its time service runs: %s':
    'часы отстают на %s с от остальных. Переведите их и проверьте, что работает синхронизация времени: %s',
  '%s expired on %s. %s': 'сертификат %s истёк %s. %s',
  '%s does not say how long its certificates last. Is openssl there? Look with %s':
    'на %s не удалось узнать срок действия сертификатов. Там есть openssl? Посмотрите: %s',
  'a certificate ends in %s days. %s': 'до конца срока сертификата осталось дней: %s. %s',
  'the kubelet also starts what is in %s. Is it a copy that somebody has left there? Move it away: %s':
    'kubelet запускает и то, что лежит в %s. Кто-то оставил там копию манифеста? Уберите её: %s',
  'the disk of %s is full. %s MB of it are not data of etcd, but %s. Copy that elsewhere if you need it, then remove it, and etcd comes back by itself: %s':
    'диск с %s заполнен. %s МБ занимают не данные etcd, а %s. Если это нужно, сначала скопируйте в другое место, затем удалите, и etcd поднимется сам: %s',
  'the disk of %s is full, and only etcd has files there. Remove none of them. More than half of its database is empty: %s':
    'диск с %s заполнен, и на нём только файлы etcd. Не удаляйте их. Больше половины базы пустует, её можно сжать: %s',
  'Free its space': 'Освободите в нём место',
  'the disk of %s is full, and only etcd has files there. Remove none of them: only a larger disk helps. It needs as much as the quota of etcd (--quota-backend-bytes, or 2 GB), and 1 GB more. Then etcd comes back by itself. Look with %s':
    'диск с %s заполнен, и на нём только файлы etcd. Не удаляйте их: поможет только диск побольше. Нужен объём квоты etcd (--quota-backend-bytes, по умолчанию 2 ГБ) и ещё 1 ГБ. После этого etcd поднимется сам. Сейчас: %s',
  'the disk of %s is full. Old journals may go at once. Then remove what does not belong there, and the rest comes back by itself: %s':
    'диск с %s заполнен. Старые журналы можно удалить сразу, затем уберите лишнее, и всё остальное поднимется само: %s',
  'only %s MB are left for %s. Look with %s': 'осталось всего %s МБ для %s. Что занимает диск, покажет %s',
  '%s does not say how much space is left. Look with %s':
    'не удалось узнать, сколько места осталось на %s. Посмотрите: %s',
  'etcd does not run: %s. Correct what starts it: %s': 'etcd не запущен: %s. Исправьте то, что его запускает: %s',
  '%s does not say which programs run. Look with %s':
    'не удалось узнать, какие процессы работают на %s. Посмотрите: %s',
  'the certificate of its kubelet expired on %s. %s': 'сертификат kubelet истёк %s. %s',
  'the kubelet does not run%s. Start it: %s': 'kubelet не запущен%s. Запустите его: %s',
  '%s does not run%s. Is its file broken? Put back the planned one: %s':
    '%s не запущен%s. Испорчен файл настроек? Верните исходный: %s',
  '%s does not run%s. Is its manifest broken or gone? Put back the planned one: %s':
    '%s не запущен%s. Манифест испорчен или удалён? Верните исходный: %s',
  'the API server refuses its audit policy%s. %s': 'API-сервер не принимает политику аудита%s. %s',
  'the API server does not run%s. Is its manifest broken or gone? Put back the planned one: %s':
    'API-сервер не запущен%s. Манифест испорчен или удалён? Верните исходный: %s',
  'the API server is not ready%s. It may be waiting for etcd. Look again when etcd is well: %s':
    'API-сервер не готов%s. Возможно, он ждёт etcd. Проверьте снова, когда etcd будет в порядке: %s',
  'the API server is not ready%s. It comes back by itself: wait a minute, then %s':
    'API-сервер ещё не готов%s. Он поднимется сам: подождите минуту, затем %s',
  'etcd needs %s s for an answer or a write. Is its disk slow, or the host busy? Look with %s':
    'etcd отвечает или пишет за %s с. Медленный диск или хост перегружен? Посмотрите: %s',
  'etcd is slow on %s: it needs up to %s s for an answer or a write. Are their disks on the same storage? Is a host busy? Look with %s':
    'etcd тормозит на %s: ответ или запись занимает до %s с. Их диски на одном хранилище? Какой-то хост перегружен? Посмотрите: %s',
  'etcd has gone on without it. With its old disk it could begin the old cluster again: keep it off until this asks for it: %s':
    'etcd продолжил работу без этого мастера. Со старым диском он может снова собрать старый кластер: не включайте его, пока об этом не попросит %s',
  '%s does not answer: %s. Is it off? Switch it on, and it comes back by itself. %s':
    '%s не отвечает: %s. Он выключен? Включите, и он вернётся сам. %s',
  'Lost permanently?': 'Потерян насовсем?',
  'Lost permanently, and %s, too?': 'Потерян насовсем, и %s тоже?',
  'etcd runs and does not answer%s. It comes back by itself: wait a minute, then %s':
    'etcd запущен, но не отвечает%s. Он поднимется сам: подождите минуту, затем %s',
  'there are two clusters: %s and %s are not members of the same etcd, and both take writes. Switch off every master but the one that recover-quorum has kept, then %s':
    'кластеров стало два: %s и %s — участники разных etcd, и оба принимают записи. Выключите все мастера, кроме того, который оставил recover-quorum, затем %s',
  'etcd does not run, because %s can only be read. The kernel does that to a disk that fails. Reboot the host once. Is it still so? Then it needs another disk, or another machine, and this:':
    'etcd не запущен: %s доступен только для чтения. Так ядро поступает со сбойным диском. Перезагрузите хост один раз. Не помогло? Нужен другой диск или другая машина, а затем',
  'etcd does not run: %s. Has that one not ended? Type the same command again. Was it recover-quorum, and has it ended?':
    'etcd не запущен: %s. Тот скрипт не закончил работу? Запустите ту же команду ещё раз. Это был recover-quorum, и он закончил?',
  'etcd does not run%s. Are its data or its disk broken?': 'etcd не запущен%s. Повреждены данные или диск?',
  'Look again when the others work: %s': 'Проверьте ещё раз, когда заработают остальные: %s',
  'Follow the documentation of your release': 'Действуйте по документации вашей версии',
  'no master answers: %s. Is it your own network? Are they off? Switch them on, and the cluster comes back by itself. Lost permanently? Set up new ones, then %s':
    'не отвечает ни один мастер: %s. Дело в вашей сети? Они выключены? Включите, и кластер восстановится сам. Потеряны насовсем? Установите новые, затем %s',
  '%s does not answer (%s)': '%s не отвечает (%s)',
  'etcd does not run on %s%s': 'etcd не запущен на %s%s',
  'All lost permanently?': 'Все потеряны насовсем?',
  'All lost permanently, and may the last writes be missing?': 'Все потеряны насовсем, и последние записи можно потерять?',
  '%s exited because it could not write to etcd. It comes back by itself, within five minutes: %s':
    '%s завершился, потому что не смог записать в etcd. Он запустится сам в течение пяти минут: %s',
  'somebody has deleted a namespace': 'кто-то удалил пространство имён',
  'Its database may still be readable, without the last writes. Save it: %s. Then %s':
    'Его база, возможно, ещё читается, но без последних записей. Сохраните её: %s. Затем запустите %s',
  'All lost permanently? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s':
    'Все потеряны насовсем? Диск %s ещё читается. Сохраните данные: %s. Затем установите новые мастера и запустите %s',
  'etcd has no majority: %s. Can you switch on or repair one of them? Do that, and the cluster comes back by itself. %s':
    'у etcd нет большинства: %s. Хотя бы один из них можно включить или починить? Сделайте это, и кластер восстановится сам. %s',
  '%s. Does a runbook work now? Wait for its end. Was one ended before? Run the same one again':
    '%s. Сейчас работает какой-то ранбук? Дождитесь конца. Его прервали раньше? Запустите тот же ещё раз',
  '%s does not say whether the masters are in order. Ask again: %s':
    '%s не сообщил, всё ли в порядке с мастерами. Запустите ещё раз: %s',
  'etcd has no space left, and refuses writes. %s': 'в базе etcd кончилось место, записи отклоняются. %s',
  'etcd: %s. The data of one member differ. Find its name with %s':
    'etcd: %s. У одного из участников данные расходятся с остальными. Какой это участник, покажет %s',
  'etcd has %s MB of the %s MB that it may have. %s': 'база etcd занимает %s МБ из разрешённых %s МБ. %s',
  '%s does not reach the %s of %s, which works. Is the network between them cut? Try %s':
    '%s не видит %s на %s, хотя там всё работает. Между ними нет связи? Проверьте: %s',
  'last backup: %s hours ago, %s on %s': 'последняя резервная копия: %s ч назад, %s на %s',
  'last backup: %s days ago, %s on %s': 'последняя резервная копия: %s дн. назад, %s на %s',
  'there is no backup, neither on this machine nor on a master. Make one: %s':
    'резервных копий нет ни на этом компьютере, ни на мастерах. Сделайте копию: %s',
  'the last backup is %s days old. Make one: %s': 'последней резервной копии уже %s дн. Сделайте новую: %s',
  '%s was begun and has not ended. Does it run in another terminal? Let it. If not, go on with the same command as before: %s':
    '%s запустили, но он не закончил. Он работает в другом терминале? Не мешайте ему. Если нет, продолжите той же командой: %s',
  'API server': 'API-сервер',
  'no answer within a minute': 'нет ответа в течение минуты',
  'No fault was found. Still to do:': 'Неисправностей не найдено. Осталось сделать:',
  'No fault was found.': 'Неисправностей не найдено.',
  'Begin with the first line, and look again: %s': 'Начните с первой строки, затем проверьте ещё раз: %s',
  '{needs} Look at your alerts before you begin: while one fires, wait.':
    '{needs} Сначала посмотрите на алерты: если какой-то горит, подождите.',
  '{needs} The quotas of your cloud have room for one master more.':
    '{needs} В квотах облака должно быть место ещё для одного мастера.',
  'The backup has the keys of the cluster': 'В резервной копии есть ключи кластера',
  'The certificates and keys of the three CAs, `sa.key`, and the encryption config if the API server uses one.':
    'Сертификаты и ключи трёх CA, `sa.key` и конфигурация шифрования, если API-сервер её использует.',
  'copy the missing files to the master from another one, and make the backup again':
    'скопируйте недостающие файлы на этот мастер с другого и сделайте резервную копию заново',
  'the last backup on this machine lacks keys: %s. Make a new one: %s':
    'в последней резервной копии на этой машине не хватает ключей: %s. Сделайте новую: %s',
  'Written for {product} {known}, the newest release that this version of kvorum knows. Read the release notes of {version} first.':
    'Написано для {product} {known} — новейшего релиза, известного этой версии kvorum. Сначала прочитайте примечания к релизу {version}.',
  '`kubernetes.tar` next to the snapshot, or `/dev/null` if there is none with the keys':
    '`kubernetes.tar` рядом со снимком или `/dev/null`, если архива с ключами нет',
  'The nodes. The new kubeconfig is /etc/kubernetes/admin.conf of any master, with a server that your machine reaches. It may do everything.':
    'Список узлов. Новый kubeconfig — это /etc/kubernetes/admin.conf любого мастера с адресом сервера, доступным с вашей машины. Он даёт все права.',
};
