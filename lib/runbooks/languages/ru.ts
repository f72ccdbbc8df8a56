/** Runbooks in Russian: each text by the English one. `{name}` is a value. */
export const RU: Readonly<Record<string, string>> = {
  'remove the annotation kvorum/group-after': 'удалите аннотацию kvorum/group-after',
  'remove the labels node.deckhouse.io/allow-bootstrap and kvorum/in-reserve from them':
    'снимите с них метки node.deckhouse.io/allow-bootstrap и kvorum/in-reserve',
  'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests':
    'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests',
  'finish the rotation, then rotate to the former key; never take a key out of the file by hand':
    'завершите ротацию, затем выполните ротацию на прежний ключ; не удаляйте ключи из файла вручную',
  'The API server can read with the new key': 'API-сервер умеет читать новым ключом',
  'The API server writes with the new key': 'API-сервер шифрует новым ключом',
  'The API server has only the new key': 'У API-сервера остался только новый ключ',
  'Encrypts all Secrets with a new key, and takes the old one from the masters.':
    'Перешифровывает все Secret новым ключом и убирает старый ключ с мастеров.',
  'A backup of the new key. Each API server restarts three times.':
    'Резервная копия нового ключа. Каждый API-сервер перезапускается трижды.',
  'the file with the new key (the one that the synth has written)': 'файл с новым ключом (тот, что записал synth)',
  'Run `kvorum accept` and the program, and make a new snapshot of etcd now. Keep the old key for as long as you keep older snapshots.':
    'Выполните `kvorum accept`, запустите программу и сразу сделайте новый снимок etcd. Храните старый ключ, пока храните прежние снимки.',
  'The masters have no other keys than these two': 'На мастерах нет других ключей, кроме этих двух',
  'The old key, and the new one if a rotation has begun.': 'Старый ключ, а если ротация уже начата, то и новый.',
  'The keys in this order: {keys}. The API server has restarted since.':
    'Ключи в таком порядке: {keys}. После этого API-сервер перезапустился.',
  'Every Secret is encrypted with the new key': 'Все Secret зашифрованы новым ключом',
  'No error. Do not go on after one: a Secret that keeps the old key would be lost.':
    'Ни одной ошибки. После ошибки не продолжайте: Secret, оставшийся со старым ключом, будет потерян.',
  'The masters have the key of the snapshot': 'На мастерах есть ключ этого снимка',
  'The key that the cluster had when the snapshot was made.': 'Ключ, который был у кластера в момент снимка.',
  'the new key, as its file has it': 'новый ключ, как он записан в файле',
  'the node group of the host': 'группа узлов этого хоста',
  'Updates the operating system of the masters, one by one.': 'Обновляет операционную систему мастеров по одному.',
  'The masters do not reboot by themselves': 'Мастера не перезагружаются самостоятельно',
  'Flatcar: `masked`. Fedora CoreOS: `enabled = false`.': 'Во Flatcar: `masked`. В Fedora CoreOS: `enabled = false`.',
  'unmask locksmithd.service, or remove /etc/zincati/config.d/90-reboots.toml':
    'снимите маску с locksmithd.service или удалите /etc/zincati/config.d/90-reboots.toml',
  'The host has looked for an update': 'Хост проверил наличие обновления',
  'A new release waits for the next boot. If there is none, go on with the next master.':
    'Новый релиз ждёт перезагрузки. Если его нет, переходите к следующему мастеру.',
  'the host runs its old release until it reboots': 'до перезагрузки хост работает на старом релизе',
  'No update waits for a reboot': 'Нет обновления, которое ждёт перезагрузки',
  'The host has not gone back to its old release': 'Хост не откатился на старый релиз',
  'The release that was waiting.': 'Релиз, который ждал перезагрузки.',
  'find out why the release does not boot before you update another master: `journalctl -b -1`':
    'прежде чем обновлять следующий мастер, выясните, почему релиз не загружается: `journalctl -b -1`',
  'The API server shows a certificate with the new names': 'API-сервер предъявляет сертификат с новыми именами',
  'All names and addresses of `certSANs`.': 'Все имена и адреса из `certSANs`.',
  'Makes a node of a host that the cluster cannot reach by SSH.':
    'Добавляет в кластер узел, до которого кластер не может достучаться по SSH.',
  'For a host with a StaticInstance: Deckhouse sets it up.': 'Для хоста со StaticInstance: его настраивает Deckhouse.',
  'The host reaches the masters, and your machine reaches the host. If nobody can log in to it by SSH, take the script there in another way, and run it as root.':
    'Хосту доступны мастера, а вашей машине доступен хост. Если SSH на хост закрыт для всех, доставьте скрипт иначе и запустите его от root.',
  'the host that becomes a node': 'хост, который станет узлом',
  'The cluster has the bootstrap script of the group': 'В кластере есть bootstrap-скрипт группы',
  'A Secret. Deckhouse creates it soon after the NodeGroup.': 'Secret. Deckhouse создаёт его вскоре после NodeGroup.',
  'The host is free, or on its way into this cluster': 'Хост свободен или уже добавляется в этот кластер',
  'The name that the program has for it, and no kubelet.conf.': 'Имя, указанное в программе; файла kubelet.conf нет.',
  'look at `journalctl -u kvorum-bootstrap -u bashible` on the host; `remove-nodes` takes a node out again':
    'посмотрите на хосте `journalctl -u kvorum-bootstrap -u bashible`; узел убирает `remove-nodes`',
  'The host has run the script, and is a node': 'Хост выполнил скрипт и стал узлом',
  '`kubectl get nodes` on your machine lists it.': 'Он виден в `kubectl get nodes` на вашей машине.',
  'The node is Ready, and the script with its token is gone': 'Узел в состоянии Ready, скрипт с токеном удалён',
  '`kubectl get nodes` on your machine shows it as Ready.':
    'В `kubectl get nodes` на вашей машине он в состоянии Ready.',
  Cluster: 'Кластер',
  'the path of `libvirt/apply.sh` in the folder of the cluster': 'путь к `libvirt/apply.sh` в каталоге кластера',
  'Restarts {names} with the memory, cores, disks and hypervisor of the program, one at a time.':
    'По очереди перезапускает {names} с памятью, ядрами, дисками и гипервизором, заданными в программе.',
  'virsh with access to all hypervisors, and enough free memory and disk space on them. A machine that moves is off while its disks are copied through your machine.':
    'virsh с доступом ко всем гипервизорам, достаточно свободной памяти и места на них. Переезжающая машина выключена, пока её диски копируются через ваш компьютер.',
  'Record the change with `kvorum accept`.': 'Зафиксируйте изменение командой `kvorum accept`.',
  'No machine is in the middle of a change': 'Нет машин с незавершённым изменением',
  'The command succeeds. With `--check`, it then prints `Nothing to do.`':
    'Команда завершается успешно. После этого с `--check` она выводит `Nothing to do.`',
  'put the old values back into the program, run it, and run `libvirt/apply.sh --update` for the host; disks keep their new size':
    'верните в программу прежние значения, запустите её и выполните `libvirt/apply.sh --update` для этого хоста; диски сохранят новый размер',
  'The machine matches the program': 'Машина соответствует программе',
  'The zone of the node is its hypervisor': 'Зона узла совпадает с его гипервизором',
  'The last column shows the new hypervisor.': 'В последнем столбце указан новый гипервизор.',
  'run the same commands with the old name': 'выполните те же команды с прежним именем',
  'The worker is back': 'Рабочий узел снова в строю',
  'The host answers, and its node is Ready.': 'Хост отвечает, его узел в состоянии Ready.',
  'look at its console with `virsh console`': 'откройте его консоль: `virsh console`',
  'Done.': 'Готово.',
  'You are at: %s': 'Вы на шаге: %s',
  'What the programs said: %s': 'Вывод программ: %s',
  'Nothing was changed.': 'Ничего не изменено.',
  'Nothing further is started. What was done stays done: the same command goes on from here.':
    'Больше ничего не запускается. Сделанное остаётся: та же команда продолжит с этого места.',
  'The way back: %s': 'Откат: %s',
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
  'You must see': 'Вы должны увидеть',
  'Your task': 'Сделайте сами',
  'The way back': 'Откат',
  Afterwards: 'После этого',
  'What it prints is `${variable}` below.': 'Сохраните вывод в переменную `${variable}`: ниже он понадобится.',
  'On the host:': 'На хосте:',
  'On any master that works:': 'На любом работающем мастере:',
  'On your machine:': 'На вашем компьютере:',
  'the host': 'хост',
  'any master that works': 'любой работающий мастер',
  'your machine': 'ваш компьютер',
  '{others} and {last}': '{others} и {last}',
  'old: dhctl goes on with the machines of the snapshot, where kubectl does not answer (new)':
    'old: dhctl продолжит с машинами из снимка, если kubectl не отвечает (new)',
  'a folder on this machine with the new {names}': 'папка с новыми программами на вашем компьютере ({names})',
  'the worker that leaves': 'рабочий узел, который уходит',
  'the master that stays (the one that dhctl has set up)': 'мастер, который остаётся (тот, что установил dhctl)',
  'more masters that are lost for good, with commas between them: each is replaced afterwards (none)':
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
  'the node to adopt': 'узел, который передаётся Deckhouse',
  'the name of its SSHCredentials ({credentials})': 'имя SSHCredentials для этого узла ({credentials})',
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
  'the new `ClusterConfiguration`: it stands in the script': 'новая `ClusterConfiguration`: она есть в скрипте',
  'the new audit policy: it stands in the script': 'новая политика аудита: она есть в скрипте',
  'a file for the state of dhctl': 'файл для состояния dhctl',
  'a file for the objects': 'файл для объектов',
  'an empty folder': 'пустая папка',
  'Hands static nodes that a person or dhctl has set up over to Deckhouse.':
    'Передаёт Deckhouse управление статическими узлами, которые настроил человек или dhctl.',
  'For a machine that is not a node yet: a StaticInstance is enough, and Deckhouse sets it up.':
    'Для машины, которая ещё не узел: достаточно StaticInstance, и Deckhouse настроит её сам.',
  'In the cluster, the SSHCredentials with which Deckhouse reaches the host. A GitOps controller that applies the manifests is paused: it would lower the count of the group again, and Deckhouse would empty a machine.':
    'SSHCredentials в кластере, с которыми Deckhouse зайдёт на хост. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он снова уменьшит число узлов группы, и Deckhouse очистит одну из машин.',
  'Set `bootstrapped: false` for the host in the program, and say `kvorum accept`, before you apply its manifests again. Then the GitOps controller may go on.':
    'Укажите в программе `bootstrapped: false` для этого хоста и выполните `kvorum accept`, прежде чем снова применять манифесты. После этого GitOps-контроллер можно возобновить.',
  'Saves the data of the arbiter on your machine, after both masters were lost for good.':
    'Сохраняет данные арбитра на ваш компьютер, когда оба мастера потеряны навсегда.',
  'While a master can be switched on again: then the cluster comes back by itself. While etcd takes writes: `back-up`.':
    'Пока хотя бы один мастер ещё можно включить: кластер восстановится сам. Пока etcd принимает записи: `back-up`.',
  'Room for a snapshot that nobody else can read: it holds every Secret.':
    'Место для снимка, недоступное другим: в снимке все секреты.',
  'Make a new cluster, and restore the snapshot there: `restore-cluster`, with `--foreign yes`.':
    'Создайте новый кластер и восстановите в нём снимок: `restore-cluster` с `--foreign yes`.',
  'Tells the API servers which members their etcd has now, one after the other.':
    'Сообщает API-серверам новый состав участников etcd, по одному.',
  'For the members themselves: `scale-masters` or `replace-master` of the etcd.':
    'Для самих участников: `scale-masters` или `replace-master` этого etcd.',
  'The new members serve already, and the old ones still do.': 'Новые участники уже работают, а старые ещё работают.',
  'Members that are not in the list may leave now. `scale-masters` of the etcd, if it waits, goes on by itself.':
    'Участников, которых нет в списке, теперь можно удалить. Если `scale-masters` этого etcd ждёт, он продолжит сам.',
  'The group {group}, for static nodes. A GitOps controller that applies the manifests is paused: it would take these steps back.':
    'Группа {group} для статических узлов. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Say `kvorum accept`, and apply the manifests of the next synth. Then the GitOps controller may go on.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза. После этого GitOps-контроллер можно возобновить.',
  'Where an address has come or gone, the API servers need the new list of members: `change-etcd-servers` of each cluster that uses this etcd.':
    'Если какой-то адрес появился или исчез, API-серверам нужен новый список участников: `change-etcd-servers` каждого кластера, который пользуется этим etcd.',
  'Gives all masters new machines from a new image, one by one.':
    'Заменяет машины всех мастеров новыми, из нового образа, по одной.',
  'While a master is lost or broken: mend it first. For a new kernel of the same system: `restart-masters`.':
    'Пока один из мастеров потерян или неисправен: сначала почините его. Если обновилось только ядро той же системы: `restart-masters`.',
  'Gives all masters a new image of their operating system, one by one.':
    'Переводит все мастера на новый образ операционной системы, по одному.',
  'While a master is lost: `replace-master`. For a new kernel of the same system: `restart-masters`.':
    'Пока один из мастеров потерян: `replace-master`. Если обновилось только ядро той же системы: `restart-masters`.',
  'The new image, tried on another machine. Where there are three masters, none of the other two may fail while one is rebuilt: have everything ready before you begin.':
    'Новый образ, уже проверенный на другой машине. Если мастеров три, то, пока один пересоздаётся, оба других должны работать: подготовьте всё заранее.',
  'Gives API server, scheduler and controller manager their new settings, master by master.':
    'Применяет новые настройки API-сервера, планировщика и менеджера контроллеров, мастер за мастером.',
  'For a new version: `upgrade-kubernetes`. While a master is lost: `replace-master`.':
    'Для новой версии: `upgrade-kubernetes`. Пока один из мастеров потерян: `replace-master`.',
  'Nothing more than access to the masters.': 'Только доступ к мастерам.',
  'The cluster has one master now. Bring the others back one by one, each with replace-master. Never give two of them power while they have their old disks: they would be the old cluster.':
    'Теперь в кластере один мастер. Верните остальные по одному, каждый через replace-master. Не включайте два из них со старыми дисками: вместе они снова станут старым кластером.',
  'The cluster has one master now. In the cloud, delete the machines of the others and their disks kubernetes-data-N: two of them with power would be the old cluster. Then start replace-master for each. One dhctl converge makes all of them again.':
    'Теперь в кластере один мастер. В облаке удалите машины остальных и их диски kubernetes-data-N: две такие машины вместе снова станут старым кластером. Затем запустите replace-master для каждого. Все машины создаст один dhctl converge.',
  'The cluster has one master now. Bring the other one back with replace-master, then the arbiter with replace-arbiter. Never give both of them power while they have their old disks: they would be the old cluster.':
    'Теперь в кластере один мастер. Верните второй через replace-master, затем арбитр через replace-arbiter. Не включайте их вместе со старыми дисками: они снова станут старым кластером.',
  'Brings the cluster back after the majority of its masters was lost.':
    'Восстанавливает кластер после потери большинства мастеров.',
  'While lost masters can be switched on again: then the cluster comes back by itself.':
    'Пока потерянные мастера ещё можно включить: кластер восстановится сам.',
  'One master with its data. Those that do not answer stay off, also afterwards, until `replace-master` asks for each.':
    'Один мастер со своими данными. Мастера, которые не отвечают, держите выключенными и после завершения скрипта, пока каждый из них не запросит `replace-master`.',
  'Takes a worker out of the cluster, and empties its machine.':
    'Выводит рабочий узел из кластера и очищает его машину.',
  'For masters: `scale-masters`. For a machine that never comes back: `kubectl delete node` first, and then this.':
    'Для мастеров: `scale-masters`. Для машины, которая уже не вернётся: сначала `kubectl delete node`, затем эта процедура.',
  'Room for the Pods on the other workers. What Pods keep on the disks of the host is lost: move replicated volumes first. A GitOps controller that applies the manifests is paused: it would take these steps back.':
    'Место для подов на остальных рабочих узлах. Данные подов на дисках хоста будут потеряны: реплицируемые тома перенесите заранее. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Starts an API server that does not start since its audit policy was changed.':
    'Запускает API-сервер, который не стартует после изменения политики аудита.',
  'When etcd does not answer: an API server cannot start without it.':
    'Если не отвечает etcd: без него API-сервер не запустится.',
  'Access to the master.': 'Доступ к мастеру.',
  'It logs the metadata of every request now. Check your own policy with `kvorum audit check`, then put it back.':
    'Теперь он пишет метаданные каждого запроса. Проверьте свою политику через `kvorum audit check` и верните её.',
  'Brings single objects back from a snapshot, while the cluster runs.':
    'Возвращает отдельные объекты из снимка, не останавливая кластер.',
  'For Pods of a Deployment or another controller: bring the controller back. For everything: `restore-cluster`.':
    'Для подов Deployment и других контроллеров: верните сам контроллер. Для всего сразу: `restore-cluster`.',
  'A snapshot of this cluster, and 500 MB of memory on a master for a minute.':
    'Снимок этого кластера и 500 МБ памяти на мастере на минуту.',
  'Replaces an etcd arbiter that is lost for good.': 'Заменяет арбитр etcd, потерянный навсегда.',
  'For a lost master: `replace-master`. When a master is lost, too: `recover-quorum`.':
    'Для потерянного мастера: `replace-master`. Если потерян ещё и мастер: `recover-quorum`.',
  'A machine with the same address. The old one has no power, or comes back without its disk. Until it is replaced, both masters are needed.':
    'Машина с тем же адресом. Старая обесточена или вернётся без своего диска. Пока арбитр не заменён, нужны оба мастера.',
  'Replaces a master that is lost for good.': 'Заменяет мастер, потерянный навсегда.',
  'For a master that works: `restart-masters` restarts it, `rebuild-masters` makes it anew. When the majority is lost: `recover-quorum`.':
    'Для мастера, который работает: `restart-masters` перезапускает его, `rebuild-masters` пересоздаёт. Если потеряно большинство: `recover-quorum`.',
  'A machine for it. The old one has no power, or comes back without its disk. One whose disk has failed needs another disk.':
    'Машина для него. Старая обесточена или вернётся без своего диска. Если отказал диск, машине нужен другой.',
  'For a master that works: `restart-masters` restarts it. When the majority is lost: `recover-quorum`.':
    'Для мастера, который работает: `restart-masters` перезапускает его. Если потеряно большинство: `recover-quorum`.',
  'A machine with the same address. The old one has no power, or comes back without its disk. One whose disk has failed needs another disk.':
    'Машина с тем же адресом. Старая обесточена или вернётся без своего диска. Если отказал диск, машине нужен другой.',
  'Takes the whole cluster back to a snapshot.': 'Возвращает весь кластер к снимку.',
  'For single objects: `restore-objects`. When masters are lost: `recover-quorum` keeps what is newer than the snapshot.':
    'Для отдельных объектов: `restore-objects`. Если потеряны мастера: `recover-quorum` сохранит и то, что новее снимка.',
  'The snapshot, and every master with power. Everything that was written after the snapshot is lost.{clients}':
    'Снимок и все мастера включены. Всё, что записано после снимка, будет потеряно.{clients}',
  ' API servers may run on: etcd ends their watches, and they read everything anew.':
    ' API-серверы можно не останавливать: etcd закроет их watch-соединения, и они перечитают всё заново.',
  ' Stop every API server of this etcd before, and start them afterwards: they would go on with what they remember.':
    ' Сначала остановите все API-серверы этого etcd, а после запустите снова: иначе они продолжат работать со старыми данными из памяти.',
  'To go back to the same snapshot once more, another day, add `--round 2`. Without it this counts as done.':
    'Чтобы в другой день вернуться к тому же снимку ещё раз, добавьте `--round 2`. Без этого всё считается сделанным.',
  'Boots the masters again, one by one.': 'Перезагружает мастера по одному.',
  'While a master is lost: `replace-master`.': 'Пока один из мастеров потерян: `replace-master`.',
  'While a master is lost: bring it back first.': 'Пока один из мастеров потерян: сначала верните его.',
  'Renews the certificates of the control plane for another year.':
    'Обновляет сертификаты управляющего слоя ещё на год.',
  'For the CAs themselves: they last for ten years. kubelets renew their own certificates.':
    'Для самих центров сертификации: они действуют десять лет. Свои сертификаты kubelet обновляет сам.',
  'Lets an etcd take writes again that has run out of space.': 'Возвращает запись в etcd, у которого кончилось место.',
  'For a full disk: `./status.sh` says what may be removed there. When etcd fills up again within days, look for what writes so much.':
    'Если заполнен диск: что там можно удалить, скажет `./status.sh`. Если база снова заполняется за несколько дней, найдите, кто так много пишет.',
  'Makes a snapshot now, proves it, and copies it to your machine, with the keys of the cluster.':
    'Делает снимок сейчас, проверяет его и копирует на ваш компьютер вместе с ключами кластера.',
  'For a backup each night: `EtcdBackup`.': 'Для ежедневного копирования: `EtcdBackup`.',
  'A place for it that nobody else reads: it holds every Secret.': 'Место, куда нет доступа другим: в нём все секреты.',
  'While a master or the arbiter is lost: `replace-master`, `replace-arbiter`. None may leave beside one that is silent.':
    'Пока потерян мастер или арбитр: `replace-master`, `replace-arbiter`. Рядом с молчащим участником нельзя удалять других.',
  'A second terminal, for the installer container of the release that the cluster has. The script prints the commands: fill in what is in capitals, and the address of your registry if you have one. `dhctl` counts a question that it cannot ask as a no.':
    'Второй терминал для контейнера установщика той же версии, что и кластер. Команды выведет скрипт: замените слова, набранные заглавными буквами, и укажите свой registry, если он у вас есть. Вопрос, который негде задать, `dhctl` считает отказом.',
  'On your machine, this prints the commands to type:': 'Выполните на своей машине, чтобы получить готовые команды:',
  'While a master is lost or broken: mend it first. A converge would take those away that work.':
    'Пока один из мастеров потерян или неисправен: сначала почините его. Converge удалил бы исправные.',
  'While a master is lost: `replace-master` comes first.': 'Пока один из мастеров потерян: сначала `replace-master`.',
  'Exchanges masters that work.': 'Меняет одни работающие мастера на другие.',
  'Takes the cluster from {from} masters to {to}.': 'Меняет число мастеров с {from} на {to}.',
  'While a master is lost: bring it back first. None may leave beside one that is silent.':
    'Пока один из мастеров потерян: сначала верните его. Рядом с молчащим мастером нельзя удалять другие.',
  'Takes Deckhouse from {from} to {to}.': 'Обновляет Deckhouse с {from} до {to}.',
  'While a master is lost, or a node does not get its changes: mend that first.':
    'Пока один из мастеров потерян или узел не получает изменений: сначала устраните это.',
  'A release channel that brings {to}. New fields of other objects than ModuleConfigs come afterwards: Deckhouse {from} may not know them.':
    'Канал обновлений, в котором есть {to}. Новые поля остальных объектов, кроме ModuleConfig, применяйте только после: Deckhouse {from} может их не знать.',
  'Say `kvorum accept`, and apply the manifests of the next synth.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза.',
  'Takes the cluster from Kubernetes {from} to {version}: master by master, then node by node.':
    'Обновляет Kubernetes с {from} до {version}: сначала мастер за мастером, потом узел за узлом.',
  'While a master is lost: `replace-master`. For two minor versions: one after the other.':
    'Пока один из мастеров потерян: `replace-master`. Через версию: по очереди, сначала до промежуточной.',
  'kubeadm and kubelet {version}, and its images where hosts can get them. Every node that the cluster has is open for Pods afterwards, also one that you had closed.':
    'kubeadm и kubelet {version}, а также образы этой версии там, откуда хосты их загрузят. После обновления все узлы принимают поды, даже закрытые вами раньше.',
  'For clusters of kubeadm with etcd on the masters: `upgrade-kubernetes` brings it.':
    'Для кластеров kubeadm с etcd на мастерах: его обновляет `upgrade-kubernetes`.',
  'The programs of etcd {version}. After the last member there is no way back but a snapshot.':
    'Программы etcd {version}. После последнего участника вернуться можно только из снимка.',
  'The node can be adopted': 'Узел можно передать Deckhouse',
  'The node is Ready, with a group. The SSHCredentials are there, and the count of the group is not above the number of its StaticInstances that run.':
    'Узел Ready, и у него есть группа. SSHCredentials на месте, а число в группе не больше количества её работающих StaticInstance.',
  'nothing was changed by this step': 'этот шаг ничего не изменил',
  'The group selects its machines by a label': 'Группа выбирает свои машины по метке',
  'There is a selector. A group that has machines already keeps what it has.':
    'Селектор есть. Группа, в которой уже есть машины, остаётся как есть.',
  'none is needed: it selects nothing yet': 'не нужен: пока он ничего не выбирает',
  'The node has a StaticInstance': 'У узла есть StaticInstance',
  'It is listed.': 'Он есть в списке.',
  'delete the StaticInstance while its phase is `Pending`': 'удалите StaticInstance, пока он в фазе `Pending`',
  'The group has room for it': 'В группе есть место для него',
  'The count is one above the number of its StaticInstances that run.':
    'Число на единицу больше количества её работающих StaticInstance.',
  'Deckhouse manages the machine, and the node is the same': 'Deckhouse управляет машиной, а узел прежний',
  'The phase is `Running`, and the age of the node is what it was.': 'Фаза `Running`, а возраст узла прежний.',
  'none is needed. To take it out of the cluster: `remove-nodes`':
    'не нужен. Чтобы вывести узел из кластера: `remove-nodes`',
  'etcd has no majority': 'У etcd нет большинства',
  'An error: etcd finds no leader. Ask the masters, too. If one of them is healthy, use `back-up`.':
    'Ошибка: etcd не находит лидера. Спросите и мастера: если хоть один отвечает `healthy`, используйте `back-up`.',
  'nothing was done yet': 'не нужен, пока ничего не изменено',
  'The data of the arbiter are in a snapshot': 'Данные арбитра сохранены в снимок',
  'The snapshot is on your machine': 'Снимок лежит на вашем компьютере',
  'the data on the arbiter are untouched': 'данные на арбитре не тронуты',
  'Its etcd runs again': 'Его etcd снова работает',
  'A process of etcd. It waits for a master.': 'Процесс etcd. Он ждёт появления мастера.',
  'look why it does not start: `crictl logs`': 'выясните, почему он не запускается: `crictl logs`',
  'The host is the etcd arbiter': 'Хост стал арбитром etcd',
  'The host is a node, and not yet the arbiter': 'Хост стал узлом, но ещё не арбитром',
  'The phase is `Running`, and the node is Ready.': 'Фаза `Running`, узел Ready.',
  'Its member is in the list, `started` and `false` at the end. While it only learns, it does not count.':
    'Участник есть в списке: `started` и `false` в конце. Пока он только учится, он не в счёт.',
  'The group of the arbiter has room for it': 'В группе арбитра есть для него место',
  '`1`.': '`1`.',
  'The arbiter has left etcd': 'Арбитр вышел из etcd',
  'give the node its two labels again: it joins again': 'верните узлу две метки: он присоединится снова',
  'apply both again': 'примените их снова',
  'A line for each master, and one for the arbiter once it has joined, each `started` and `false` at the end; every endpoint is healthy.':
    'По строке на каждый мастер и одна для арбитра, если он уже присоединился; в каждой `started` и `false` в конце; каждый адрес отвечает `healthy`.',
  'The API server of the master answers': 'API-сервер мастера отвечает',
  '`ok`. The refused policy is in /var/lib/kvorum. `kvorum audit check` says what is wrong with it.':
    '`ok`. Отвергнутая политика лежит в /var/lib/kvorum. `kvorum audit check` скажет, что в ней не так.',
  'look for another reason: `crictl logs` of the API server': 'ищите другую причину: `crictl logs` API-сервера',
  'The programs of etcd are on the hosts': 'Утилиты etcd есть на хостах',
  'The version of etcd that runs. Images of etcd do not always have `etcdutl`: put that of the release of etcd into /opt/bin then.':
    'Та же версия, что у работающего etcd. Не в каждом образе etcd есть `etcdutl`: тогда положите его из выпуска etcd в /opt/bin.',
  'A snapshot is proven by a restore, and on your machine':
    'Снимок проверен восстановлением и лежит на вашем компьютере',
  'nothing was changed yet': 'не нужен, пока ничего не изменено',
  'No certificate has ended': 'Ни один сертификат не истёк',
  'unpack the archive in /var/lib/kvorum': 'распакуйте архив из /var/lib/kvorum',
  'The certificates of the host are new': 'Сертификаты хоста обновлены',
  'A year is left for each of them. The old ones are in /var/lib/kvorum.':
    'Каждый действует ещё год. Старые лежат в /var/lib/kvorum.',
  'A year is left for each of them, but for the one with which the API server connects to etcd: the CA of etcd signs that one.':
    'Каждый действует ещё год, кроме сертификата, с которым API-сервер подключается к etcd: его выпускает центр сертификации etcd.',
  'Everything on the host works with the new certificates': 'Всё на хосте работает с новыми сертификатами',
  'All four were started after the renewal.': 'Все четыре запущены после обновления.',
  'move what is in /etc/kubernetes/stopped back to /etc/kubernetes/manifests':
    'верните всё из /etc/kubernetes/stopped в /etc/kubernetes/manifests',
  'Every member of etcd is known and answers': 'Все участники etcd известны и отвечают',
  'As many lines as there are masters, each `started` and `false` at the end; every endpoint is healthy.':
    'Столько строк, сколько мастеров, в каждой `started` и `false` в конце; каждый адрес отвечает `healthy`.',
  'It is the only member of etcd, and answers': 'Он единственный участник etcd и отвечает',
  'One line, with `started` and `false` at the end.': 'Одна строка: `started` и `false` в конце.',
  'Every other member of etcd answers': 'Все остальные участники etcd отвечают',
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
  'nothing has happened to a master yet': 'с мастерами ещё ничего не произошло',
  'The number of masters is set to {count}': 'Задано число мастеров: {count}',
  'In the installer: `dhctl terraform check` finds no changes. Then `dhctl config edit provider-cluster-configuration`: set `masterNodeGroup.replicas` to {count}. Where there are `externalIPAddresses`, they are as many.':
    'В установщике: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте `masterNodeGroup.replicas: {count}`. Если есть `externalIPAddresses`, их должно быть столько же.',
  'set the old number again': 'верните прежнее число',
  'The new image is set': 'Новый образ задан',
  'The new zones are set': 'Новые зоны заданы',
  'Deckhouse makes no machines by itself': 'Deckhouse сам не создаёт машины',
  '`false`. A GitOps controller that applies the ModuleConfig `terraform-manager` is paused.':
    '`false`. Контроллер GitOps, который применяет ModuleConfig `terraform-manager`, приостановлен.',
  'set `autoConvergerEnabled` as it was': 'верните прежнее значение `autoConvergerEnabled`',
  'Deckhouse looks after its machines again': 'Deckhouse снова следит за своими машинами',
  '`true`, or nothing. Where you had switched it off yourself, it stays `false`.':
    '`true` или пусто. Если вы выключили его раньше сами, остаётся `false`.',
  'switch it off again, until `dhctl terraform check` finds no changes':
    'снова выключите его, пока `dhctl terraform check` находит изменения',
  'In the installer: `dhctl terraform check` finds no changes. Then `dhctl config edit provider-cluster-configuration`: set `zones` as the program has them, {zones} among them.':
    'В контейнере установщика: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте `zones` как в программе, среди них {zones}.',
  'set the old zones again': 'верните прежние зоны',
  'Moves masters to other zones: {names}. Each gets a new machine and a new disk, one by one.':
    'Переносит мастеры в другие зоны: {names}. Каждый по очереди получает новую машину и новый диск.',
  '{installer} There, set the new `zones` with `dhctl config edit provider-cluster-configuration`. Workers of the zones that you leave move with their own groups.':
    '{installer} В нём задайте новые `zones` командой `dhctl config edit provider-cluster-configuration`. Рабочие узлы из зон, которые вы покидаете, переезжают вместе со своими группами.',
  'In the installer: `dhctl terraform check` finds no changes. Then `dhctl config edit provider-cluster-configuration`: set the image in `masterNodeGroup.instanceClass` to {image}.':
    'В установщике: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте в `masterNodeGroup.instanceClass` образ {image}.',
  'set the old image again': 'верните прежний образ',
  'The host is a master': 'Хост стал мастером',
  'set the old number of replicas, and start the runbook for it':
    'верните прежнее число реплик и запустите ранбук для него',
  'Another member leads etcd': 'Лидер etcd — другой участник',
  '`IS LEADER` is false on this host.': 'На этом хосте `IS LEADER` — false.',
  'The master has left etcd, and its node is gone': 'Мастер вышел из etcd, и его узла больше нет',
  'set the old number of replicas, and start the runbook for it: the master comes back as a new one':
    'верните прежнее число реплик и запустите ранбук для него: мастер вернётся как новый',
  'The old machine has left etcd': 'Старая машина вышла из etcd',
  'let the converge go on: it makes the new machine': 'дайте converge закончить: он создаст новую машину',
  'The new machine is a master': 'Новая машина стала мастером',
  'The converge goes on by itself. If ssh refuses the new host key: `ssh-keygen -R` with the address.':
    'Converge продолжает сам. Если ssh не принимает новый ключ хоста: `ssh-keygen -R` с его адресом.',
  'start the converge again: it goes on where it was': 'запустите converge снова: он продолжит с того же места',
  'The cluster has the new settings of kubeadm': 'В кластере лежат новые настройки kubeadm',
  'The settings of the program, with the version of Kubernetes that the cluster has.':
    'Настройки программы, с той версией Kubernetes, которая есть в кластере.',
  'the old settings are in `~/.kvorum`: write them into the ConfigMap kubeadm-config again; nothing was restarted yet':
    'старые настройки лежат в `~/.kvorum`: верните их в ConfigMap kubeadm-config; ничего ещё не перезапущено',
  'The control plane of the host has the new settings': 'Управляющий слой хоста работает с новыми настройками',
  'All three were started since, with the flags of the new manifests.':
    'Все три запущены заново, с флагами из новых манифестов.',
  'The queue of Deckhouse is empty': 'Очередь Deckhouse пуста',
  'The last line is `no tasks to handle`. A task that fails again and again has to be mended first.':
    'Последняя строка — `no tasks to handle`. Если какая-то задача раз за разом завершается ошибкой, сначала устраните причину.',
  'The arbiter works: etcd, node': 'Арбитр работает: etcd, узел',
  'Every endpoint of etcd is healthy, and a master says that the node is Ready.':
    'Каждый адрес etcd отвечает `healthy`, и по данным мастера узел Ready.',
  'look at the arbiter before you touch a master: `journalctl -u kubelet`, `crictl ps -a`':
    'разберитесь с арбитром, прежде чем трогать мастера: `journalctl -u kubelet`, `crictl ps -a`',
  'The other masters work, each asked by itself': 'Остальные мастера работают: каждый опрошен отдельно',
  'On each of them its own etcd and its own API server answer. If one does not, no other master may leave.':
    'На каждом отвечают его собственные etcd и API-сервер. Если хоть один молчит, остальные мастера удалять нельзя.',
  'High availability is on': 'Режим высокой доступности включён',
  'High availability is off': 'Режим высокой доступности выключен',
  'turn it off again': 'выключите его снова',
  'turn it on again': 'включите его снова',
  'Every node has Kubernetes {oldest} or later': 'На каждом узле Kubernetes {oldest} или новее',
  'No older one. Deckhouse {release} does not run with them: raise `kubernetesVersion` first.':
    'Более старых нет: Deckhouse {release} с ними не работает. Сначала поднимите `kubernetesVersion`.',
  'Deckhouse {release} is installed': 'Deckhouse {release} установлен',
  '`Deployed`. The message beside `Pending` says what it waits for: an update window, or a requirement that the cluster does not meet.':
    '`Deployed`. Сообщение рядом с `Pending` говорит, чего он ждёт: окна обновлений или требования, которое кластер не выполняет.',
  'there is none: Deckhouse does not go back to an older minor version':
    'его нет: Deckhouse не возвращается к более старой минорной версии',
  'The state of dhctl is in a file on your machine': 'Состояние dhctl лежит в файле на вашем компьютере',
  'The file is there. It holds the keys of the cloud.': 'Файл есть. В нём ключи от облака.',
  'remove the file': 'удалите файл',
  'dhctl knows the machines of today': 'dhctl знает сегодняшние машины',
  'The file has another name: it ends with `.done`.': 'У файла другое имя: оно кончается на `.done`.',
  'apply the file again, before the next `dhctl converge`': 'примените файл снова до следующего `dhctl converge`',
  'The new group can take them': 'Новая группа может их принять',
  'The type of the group is `Static` or `CloudStatic`, and none of the hosts has a StaticInstance.':
    'Тип группы — `Static` или `CloudStatic`, и ни у одного из хостов нет StaticInstance.',
  'No control plane runs on the host': 'На хосте не работает control plane',
  'No manifest is left, and within a minute no process.': 'Манифестов не осталось, а через минуту — и процессов.',
  'none: the host can become a master again only as a new one':
    'его нет: мастером хост может снова стать только как новый',
  'The host has no keys and no data of the cluster': 'На хосте нет ключей и данных кластера',
  'Only the certificate `ca.crt`, and nothing in the folder of etcd.': 'Только сертификат `ca.crt`, каталог etcd пуст.',
  'The host is a worker': 'Хост — рабочий узел',
  'The node is Ready, and its group is {group}. Deckhouse gives it the role after a moment.':
    'Узел Ready, его группа — {group}. Роль Deckhouse назначит чуть позже.',
  'give the node the label of another group': 'поставьте узлу метку другой группы',
  'No client uses the member that leaves': 'Уходящим участником никто не пользуется',
  'Run `change-etcd-servers` of each cluster that uses this etcd, with a list without this member. This runbook goes on by itself when nobody is connected any more.':
    'Выполните `change-etcd-servers` каждого кластера, который пользуется этим etcd, со списком без этого участника. Когда соединений не останется, этот сценарий продолжит сам.',
  'keep the member: it still works': 'оставьте участника: он ещё работает',
  'Every master reaches the members of the new list, and they belong to its etcd':
    'Каждый мастер достаёт до участников из нового списка, и они из его же etcd',
  'Let the new members join first, and keep the old ones: `scale-masters` of the etcd does it, and then waits for this runbook.':
    'Сначала присоедините новых участников, а старых не удаляйте: `scale-masters` этого etcd так и делает, а затем ждёт этот сценарий.',
  'kubeadm knows the new list': 'kubeadm знает новый список',
  'The new list in `etcd.external.endpoints`.': 'Новый список в `etcd.external.endpoints`.',
  'write the old list there': 'верните туда старый список',
  'The API server knows the new members, too': 'API-сервер знает и новых участников',
  'The API server has the new list of members': 'У API-сервера новый список участников',
  'The process itself has these members in its flags. It restarts within a minute.':
    'Эти участники есть в параметрах самого процесса. Он перезапускается в течение минуты.',
  'Every member can become etcd {next}': 'Каждый участник может перейти на etcd {next}',
  'Do not restart etcd: the runbook does.': 'Не перезапускайте etcd: это сделает сценарий.',
  'The member runs etcd {version}': 'Участник работает на etcd {version}',
  'The new version.': 'Новая версия.',
  'until the last member is new, the old programs still read the data: install them, and restart etcd':
    'пока не обновлён последний участник, старые программы ещё читают данные: установите их и перезапустите etcd',
  'The members work as etcd {version}': 'Участники работают как etcd {version}',
  'The old version cannot read the data any more.': 'Старая версия больше не может прочитать данные.',
  'only a snapshot from before: `restore-cluster`': 'только снимок, сделанный до этого: `restore-cluster`',
  'The host is in the list, `started` and `false` at the end.': 'Хост есть в списке: `started` и `false` в конце.',
  'what a failed try leaves is used by the next one; to give up, remove its member from etcd and reset the host':
    'остатки неудачной попытки использует следующая; чтобы отказаться, удалите участника из etcd и сбросьте хост',
  'The node is Ready, without a role.': 'Узел Ready, без роли.',
  'drain it, and run `kubeadm reset` on it': 'выведите узел и выполните на нём `kubeadm reset`',
  'etcd expects the new member': 'etcd ждёт нового участника',
  'One line more, `unstarted`.': 'На одну строку больше: `unstarted`.',
  'The new member runs, and copies the data': 'Новый участник работает и копирует данные',
  'Its line says `started`.': 'В его строке `started`.',
  'The new member votes': 'Новый участник голосует',
  'Its line ends with `false`: it is no longer a learner.': 'Его строка кончается на `false`: он больше не ученик.',
  'Leave the kubelet as it is for now.': 'Сам kubelet пока не трогайте.',
  'The control plane of the host is {version}': 'Управляющий слой хоста обновлён до {version}',
  'The images of all three have the new version. kubeadm waits up to five minutes for each part, and puts the old ones back when one does not start.':
    'У всех трёх образы новой версии. kubeadm ждёт каждую часть до пяти минут и возвращает старые, если какая-то не запустилась.',
  'the old manifests are in /etc/kubernetes/tmp; masters of both versions work together':
    'старые манифесты лежат в /etc/kubernetes/tmp; мастера обеих версий работают вместе',
  'The runbook restarts it.': 'Перезапустит его сценарий.',
  'The kubelet of the host is {version}': 'kubelet хоста обновлён до {version}',
  'The node is Ready, with the new version.': 'Узел Ready, версия новая.',
  'install the old kubelet, and restart it': 'установите старый kubelet и перезапустите его',
  'The host takes Pods again': 'Хост снова принимает поды',
  'No `SchedulingDisabled` is left.': 'Пометки `SchedulingDisabled` нет.',
  'kubectl cordon': 'kubectl cordon',
  'In the cloud, delete the machine of {name} and its disk `kubernetes-data-N`: N is the number at the end of its name. Then, in the installer: `dhctl converge`. Say yes to its questions about hosts and about machines that are gone, and no to changes of those that work.':
    'В облаке удалите машину {name} и её диск `kubernetes-data-N`, где N — номер в конце её имени. Затем в установщике: `dhctl converge`. На вопросы о хостах и об исчезнувших машинах отвечайте «да», об изменении работающих — «нет».',
  'the cluster works without it, with fewer spare members': 'кластер работает и без этой машины, но с меньшим запасом',
  'Deckhouse lets go of the other machines': 'Deckhouse отпускает остальные машины',
  'The label is there. Deckhouse empties the machine as soon as it answers. One without a StaticInstance is left alone.':
    'Метка есть. Deckhouse очистит машину, как только она ответит. Машины без StaticInstance он не трогает.',
  'The API has no nodes of the other machines': 'В API нет узлов остальных машин',
  'They are not listed.': 'Их нет в списке.',
  'a node comes back when its machine joins': 'узел появится снова, когда его машина присоединится',
  'The same text on your machine and on the master. If kubectl does not work there, take the addresses of the lost masters out of the files in /etc/kubernetes/kubernetes-api-proxy.':
    'Один и тот же текст на вашем компьютере и на мастере. Если kubectl там не работает, уберите адреса потерянных мастеров из файлов в /etc/kubernetes/kubernetes-api-proxy.',
  'Deckhouse lets go of the lost machine': 'Deckhouse отпускает потерянную машину',
  'The API has no node of the lost machine': 'В API нет узла потерянной машины',
  'The machine has a StaticInstance that waits': 'У машины есть StaticInstance, и он ждёт',
  'the cluster works without it': 'кластер работает и без неё',
  'The group of masters has room for it': 'В группе мастеров есть для неё место',
  'The count is that of the StaticInstances of masters.': 'Число равно количеству StaticInstance мастеров.',
  'lower the count again while the machine waits': 'уменьшите число снова, пока машина ждёт',
  'The StaticInstance has no label of this runbook': 'На StaticInstance нет метки этой процедуры',
  'The column is empty.': 'Столбец пуст.',
  'nothing to take back': 'возвращать нечего',
  'The API server of every master answers': 'API-серверы всех мастеров отвечают',
  '`ok` from each of them.': 'Каждый отвечает `ok`.',
  'The master works: API server, controllers, node': 'Мастер работает: API-сервер, контроллеры, узел',
  'The master itself says `ok`, which it does only while it reaches etcd, and its node is Ready.':
    'Сам мастер отвечает `ok` (так бывает, только если он достаёт до etcd), и его узел Ready.',
  'The node has the role `control-plane`.': 'У узла роль `control-plane`.',
  'what a failed try leaves is used by the next one; to give up, run `kubeadm reset` on the host':
    'остатки неудачной попытки использует следующая; чтобы отказаться, выполните на хосте `kubeadm reset`',
  'No manifest of the API server is left.': 'Манифеста API-сервера не осталось.',
  'let it join again': 'присоедините его снова',
  'All three were started after the renewal.': 'Все три запущены после обновления.',
  'The API server of another master answers': 'API-сервер другого мастера отвечает',
  '`ok` from at least one other master.': 'Хотя бы один другой мастер отвечает `ok`.',
  'bring another master back first': 'сначала верните другой мастер',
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
  'No {dataDir}/member. The old data are in {dataDir}-old, until you remove them.':
    'Нет {dataDir}/member. Старые данные лежат в {dataDir}-old, пока вы их не удалите.',
  'its old data are in {dataDir}-old': 'старые данные лежат в {dataDir}-old',
  'let it join again as a worker': 'присоедините его снова как рабочий узел',
  'Pods have left the host': 'Поды ушли с хоста',
  'Only Pods of DaemonSets and the static ones of the master are left.':
    'Остались только поды DaemonSet и статические поды мастера.',
  'kubectl uncordon': 'kubectl uncordon',
  'The host does not hold the address of the API': 'Хост не держит адрес API',
  'keepalived is inactive.': 'keepalived остановлен.',
  'systemctl enable --now keepalived': 'systemctl enable --now keepalived',
  'The API has no worker of its name': 'В API нет рабочего узла с таким именем',
  'The host is no longer a worker': 'Хост больше не рабочий узел',
  'No kubelet.conf is left.': 'Файла kubelet.conf нет.',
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
  'Machines in reserve stay out': 'Резервные машины остаются в резерве',
  'Every other StaticInstance in the phase `Pending` has the label, with the value `false`.':
    'У каждого другого StaticInstance в фазе `Pending` есть эта метка со значением `false`.',
  'Machines in reserve are free again': 'Резервные машины снова свободны',
  'None is listed.': 'Список пуст.',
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
  'No process of etcd, no kubelet, and no container. Those that do not answer must have no power.':
    'Ни процессов etcd, ни kubelet, ни контейнеров. Те, что не отвечают, должны быть обесточены.',
  'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests, remove the empty folder, and run `systemctl enable --now kubelet bashible.timer`':
    'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests, удалите пустой каталог и выполните `systemctl enable --now kubelet bashible.timer`',
  'Install a machine with an operating system that Deckhouse supports, and with the user and the key of its SSHCredentials.':
    'Установите машину с ОС, которую поддерживает Deckhouse, с пользователем и ключом из её SSHCredentials.',
  'there is none: what was on the host is gone': 'его нет: прежнее содержимое хоста удалено',
  'It is listed, and so are its SSHCredentials.': 'Он есть в списке, как и его SSHCredentials.',
  'delete the StaticInstance': 'удалите StaticInstance',
  'The group of masters has room for all of them': 'В группе мастеров есть место для всех',
  'lower the count again while the machines wait': 'уменьшите число снова, пока машины ждут',
  'The phase is `Running`, and its member is in the list, `started` and `false` at the end. While it only learns, it does not count.':
    'Фаза `Running`, участник есть в списке: `started` и `false` в конце. Пока он только учится, он не в счёт.',
  'The host has left etcd': 'Хост вышел из etcd',
  'The list has one line less. An empty list, or an error, is not an answer: ask again.':
    'В списке на одну строку меньше. Пустой список или ошибка — не ответ: спросите ещё раз.',
  'give the node its three labels again: it joins again': 'верните узлу три метки: он присоединится снова',
  'Deckhouse has cleaned the host': 'Deckhouse очистил хост',
  'The phase is `Pending`, and the node is not listed.': 'Фаза `Pending`, узла нет в списке.',
  'the host is empty; it can be added again as a new one': 'хост пуст; его можно добавить снова как новый',
  'Nothing is to take its place': 'Замену ему никто не ищет',
  'Its StaticInstance is not listed, and the count of the group is one less.':
    'Его StaticInstance нет в списке, а число в группе на единицу меньше.',
  'apply the StaticInstance again': 'примените StaticInstance снова',
  'Neither the role `control-plane` nor `master`. The last column is the ID in /etc/machine-id of the host.':
    'Нет ни роли `control-plane`, ни `master`. Последний столбец совпадает с /etc/machine-id на хосте.',
  'The new count of its group is noted': 'Новое число узлов группы записано',
  'The name of the group, and one machine less than it has now. A host without a StaticInstance needs no note.':
    'Имя группы и число на единицу меньше нынешнего. Хосту без StaticInstance запись не нужна.',
  'Nothing of the cluster is on the host': 'На хосте не осталось ничего от кластера',
  'No /var/lib/bashible. The host boots once more.': 'Нет /var/lib/bashible. Хост перезагрузится ещё раз.',
  'The group has one machine less': 'В группе на одну машину меньше',
  'The count that was noted.': 'Записанное число.',
  'raise the count again: Deckhouse takes in a machine in reserve':
    'увеличьте число снова: Deckhouse возьмёт машину из резерва',
  'Deckhouse does not know the machine any more': 'Deckhouse больше не знает эту машину',
  'Its StaticInstance is not listed.': 'Его StaticInstance нет в списке.',
  '{installer} There, set the new image in `masterNodeGroup.instanceClass` with `dhctl config edit provider-cluster-configuration`.':
    '{installer} В нём задайте новый образ в `masterNodeGroup.instanceClass` командой `dhctl config edit provider-cluster-configuration`.',
  'Moves {names} to new machines at other addresses, one after the other.':
    'Переносит {names} на новые машины с другими адресами, по одному.',
  'While a master is lost: `replace-master` comes first, with `--address` and its new address.':
    'Если мастер потерян, сначала `replace-master` с `--address` и его новым адресом.',
  'The subnets of the new machines: `apply.sh` makes them. Where there are three masters, none of the other two may fail while one moves. What Pods keep on the disks of workers is lost.':
    'Подсети для новых машин: их создаёт `apply.sh`. Если мастеров три, то, пока переезжает один, ни один из двух других не должен отказать. Данные подов на дисках рабочих узлов будут потеряны.',
  'Say `kvorum accept`, and run the program again. The next `apply.sh` removes subnets that are empty.':
    'Выполните `kvorum accept` и снова запустите программу. Следующий `apply.sh` удалит опустевшие подсети.',
  'Its old machine and disk are no longer needed. Type `../apply.sh --replace {name}` in the folder of this runbook, or run that in the pipeline that applies. The new machine has the address {address}. Without Terraform, boot one there with the Ignition config of this host.':
    'Старая машина и её диск больше не нужны. Введите `../apply.sh --replace {name}` в папке этого сценария или выполните это в конвейере, который применяет изменения. Адрес новой машины: {address}. Без Terraform загрузите машину с этим адресом и Ignition-конфигом этого хоста.',
  'The host knows the new addresses': 'Хост знает новые адреса',
  'No line: no file has an old address.': 'Ни одной строки: старых адресов в файлах нет.',
  'an old address does no harm: the balancer passes over it': 'старый адрес не вредит: балансировщик его пропускает',
  'Takes a worker out of the cluster.': 'Выводит рабочий узел из кластера.',
  'Takes {names} out of the cluster.': 'Выводит {names} из кластера.',
  'Room for the Pods on the other workers. What Pods keep on the disks of the host is lost: move replicated volumes first.':
    'Место для подов на остальных рабочих узлах. Данные подов на дисках хоста будут потеряны: реплицируемые тома перенесите заранее.',
  'Say `kvorum accept`, and run the program again. If Terraform has made the machine, the next `apply.sh` destroys it, and asks first.':
    'Выполните `kvorum accept` и снова запустите программу. Если машину создал Terraform, следующий `apply.sh` удалит её, но сначала спросит.',
  'Takes {names} out of the cluster, and empties the machine.': 'Выводит {names} из кластера и очищает машину.',
  'Takes {names} out of the cluster, and empties the machines.': 'Выводит {names} из кластера и очищает машины.',
  'The lost machine has no power, or is deleted. {installer}': 'Потерянная машина обесточена или удалена. {installer}',
  'The snapshot. Everything that was written after it is lost.':
    'Снимок. Всё, что записано после него, будет потеряно.',
  'The snapshot. Everything that was written after it is lost. One master stays, and dhctl makes the others again.':
    'Снимок. Всё, что записано после него, будет потеряно. Один мастер остаётся, остальные dhctl создаст заново.',
  'The snapshot. Everything that was written after it is lost. One master stays, and Deckhouse empties the others.':
    'Снимок. Всё, что записано после него, будет потеряно. Один мастер остаётся, остальные Deckhouse очистит.',
  '{installer} The other manifests of the change are applied, and a GitOps controller that applies them is paused.':
    '{installer} Остальные манифесты изменения применены, а GitOps-контроллер, если он их применяет, приостановлен.',
  'Machines for {names}.': 'Машины для {names}.',
  'Machines for {names}. {more}': 'Машины для {names}. {more}',
  'The other manifests of the change are applied. A GitOps controller that applies them is paused: it would take these steps back.':
    'Остальные манифесты изменения применены. GitOps-контроллер, если он их применяет, приостановлен: иначе он отменит эти шаги.',
  'Takes etcd from {from} to {to}, one member after the other.':
    'Обновляет etcd с {from} до {to}, по одному участнику.',
  'A folder of today in `~/.kvorum/backups`. It holds every Secret of the cluster.':
    'Свежая папка в `~/.kvorum/backups`. В ней все секреты кластера.',
  '{folder} One that is younger than an hour is good enough.': '{folder} Снимка за последний час достаточно.',
  '{folder} One that is younger than {hours} hours is good enough.':
    '{folder} Снимка за последние {hours} ч достаточно.',
  'the master': 'мастер',
  'Every endpoint of etcd is healthy, and {master} itself says `ok`. That a node is Ready proves nothing yet: it stays so for 40 seconds after its death.':
    'Каждый адрес etcd отвечает `healthy`, и сам {master} отвечает `ok`. То, что узел Ready, ещё ничего не значит: узел остаётся Ready ещё 40 секунд после отказа.',
  'In the installer: `dhctl converge`. {names} come. Answer no to a question about any other machine.':
    'В установщике: `dhctl converge`. Появляются {names}. На вопрос о любой другой машине отвечайте «нет».',
  'In the installer: `dhctl converge`, unless it is at work. Say yes to its questions about {name} and the number of masters, and no to those about other machines.':
    'В установщике: `dhctl converge`, если он ещё не запущен. На вопросы о {name} и о числе мастеров отвечайте «да», о других машинах — «нет».',
  '{answers} Next: {next}, each once this script names it. Leave its question open until then.':
    '{answers} Далее: {next}, каждый — когда его назовёт этот скрипт. До тех пор не отвечайте на вопрос о нём.',
  'etcd 3.5.{patch} or later on each host. Older ones bring members back that were removed. Take them to the newest patch level of 3.5 first, one after the other.':
    'На каждом хосте etcd 3.5.{patch} или новее: после более старых возвращаются удалённые участники. Сначала обновите их по одному до последнего выпуска 3.5.',
  'The version that runs, on each host.': 'Работающая версия на каждом хосте.',
  'Boot a machine with the Ignition config of this host. It joins by itself.':
    'Загрузите машину с конфигурацией Ignition этого хоста. Она присоединится сама.',
  'Install the operating system, and log in once with ssh to confirm its host key.':
    'Установите операционную систему и один раз войдите по ssh, чтобы подтвердить ключ хоста.',
  'the path of the `apply.sh` that installs the hosts: `BOOT.md` names it':
    'путь к `apply.sh`, который настраивает хосты; он указан в `BOOT.md`',
  'The balancers of all hosts know the masters': 'Балансировщики всех хостов знают актуальные master-узлы',
  'The host has its packages, files and services': 'На хосте есть нужные пакеты, файлы и службы',
  'No differences are listed.': 'Список различий пуст.',
  'the previous files are in /var/lib/kvorum/replaced': 'прежние файлы находятся в /var/lib/kvorum/replaced',
  'Run `kvorum accept`, the synth, and then `apply.sh`, which delivers the other files of the new version.':
    'Выполните `kvorum accept`, синтез и затем `apply.sh`: он доставит остальные файлы новой версии.',
  'it keeps the bootstrap token valid, although the program does not accept joins. Run: %s':
    'узел продлевает bootstrap-токен, хотя программа не разрешает присоединение. Выполните: %s',
  'Install a machine as you have installed the other masters, up to `kubeadm join`.':
    'Установите машину так же, как остальные мастера, до `kubeadm join`.',
  'Install a machine as you have installed the others, with {unit} and its certificates. Do not start etcd.':
    'Установите машину так же, как остальные, с {unit} и сертификатами. Не запускайте etcd.',
  '{task} If ssh refuses its new host key: `ssh-keygen -R` with its address.':
    '{task} Если ssh не принимает новый ключ хоста: `ssh-keygen -R` с его адресом.',
  'Install {names} {version}, by packages or as you do it elsewhere. {hint}':
    'Установите {names} {version} из пакетов или так, как у вас принято. {hint}',
  'The old machine and its disk are no longer needed. Make it anew from the new image, with the same name and address. {task}':
    'Старая машина и её диск больше не нужны. Пересоздайте её из нового образа, с тем же именем и адресом. {task}',
  '{expected} A host without a StaticInstance is emptied by the next step.':
    '{expected} Хост без StaticInstance очистит следующий шаг.',
  '2 masters and an arbiter': '2 мастера и арбитр',
  '1 master': '1 мастер',
  '3 masters': '3 мастера',
  '{count} masters': '{count} мастеров',
  'Takes the cluster from {from} to {to}.': 'Меняет состав мастеров: {from} → {to}.',
  'label the StaticInstance with node.deckhouse.io/allow-bootstrap=false, delete it while it is `Pending`, and lower the count':
    'поставьте на StaticInstance метку node.deckhouse.io/allow-bootstrap=false, удалите его в фазе `Pending` и уменьшите число',
  'label the StaticInstance with node.deckhouse.io/allow-bootstrap=false: Deckhouse cleans the host':
    'поставьте на StaticInstance метку node.deckhouse.io/allow-bootstrap=false: Deckhouse очистит хост',
  'Neither its StaticInstance nor the NodeGroup arbiter is listed.':
    'В списке нет ни его StaticInstance, ни NodeGroup arbiter.',
  'A folder `arbiter-*` in `~/.kvorum/backups`. It holds every Secret of the cluster.':
    'Папка `arbiter-*` в `~/.kvorum/backups`. В ней все секреты кластера.',
  '`true`.': '`true`.',
  '`false`.': '`false`.',
  'remove the label node.deckhouse.io/allow-bootstrap: the machine joins as a new master':
    'снимите метку node.deckhouse.io/allow-bootstrap: машина присоединится как новый мастер',
  'The phase is `Pending`. A master that dhctl has set up has no StaticInstance: apply one of its name, with the label node.deckhouse.io/allow-bootstrap=false.':
    'Фаза `Pending`. У мастера, который установил dhctl, нет StaticInstance: примените его с именем хоста и меткой node.deckhouse.io/allow-bootstrap=false.',
  'The phase is `Pending`. An arbiter that was set up by hand has no StaticInstance: apply one of its name, with the label node.deckhouse.io/allow-bootstrap=false.':
    'Фаза `Pending`. У арбитра, которого устанавливали вручную, нет StaticInstance: примените его с именем хоста и меткой node.deckhouse.io/allow-bootstrap=false.',
  'Neither /var/lib/etcd/member nor /var/lib/bashible. Data of etcd are in /var/lib/etcd-old.':
    'Нет ни /var/lib/etcd/member, ни /var/lib/bashible. Данные etcd лежат в /var/lib/etcd-old.',
  'write the old list into /etc/kubernetes/manifests/kube-apiserver.yaml: the old members still serve':
    'верните старый список в /etc/kubernetes/manifests/kube-apiserver.yaml: старые участники ещё работают',
  'No /var/lib/etcd/member. The old data are in /var/lib/etcd-old, until you remove them.':
    'Нет /var/lib/etcd/member. Старые данные лежат в /var/lib/etcd-old, пока вы их не удалите.',
  'its old data are in /var/lib/etcd-old': 'старые данные лежат в /var/lib/etcd-old',
  'move the old manifests from /var/lib/kvorum/manifests-before back to /etc/kubernetes/manifests; the other masters work meanwhile':
    'верните старые манифесты из /var/lib/kvorum/manifests-before в /etc/kubernetes/manifests; остальные мастера тем временем работают',
  'move /etc/kubernetes/stopped/etcd.yaml back to /etc/kubernetes/manifests':
    'верните /etc/kubernetes/stopped/etcd.yaml в /etc/kubernetes/manifests',
  'the certificates of the masters that answer are good again. One that is lost for good: `replace-master`, then this once more':
    'на доступных мастерах сертификаты уже новые. Если какой-то мастер потерян насовсем, замените его (`replace-master`) и запустите этот скрипт ещё раз',
  'Workers that stay NotReady were off for months, too: `renew-kubelets` renews the certificates of their kubelets.':
    'Если рабочие узлы остались NotReady, они тоже были выключены месяцами: сертификаты их kubelet обновит `renew-kubelets`.',
  'No line says `<invalid>`.': 'Нигде нет `<invalid>`.',
  'You have a valid kubeconfig': 'У вас есть действующий kubeconfig',
  'The kubelet has a certificate that is valid': 'У kubelet действующий сертификат',
  'the old certificate lies beside it in /var/lib/kubelet/pki': 'старый сертификат лежит рядом, в /var/lib/kubelet/pki',
  'Gives kubelets a new certificate after theirs has ended: on hosts that were off for months.':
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
  'Its audit policy keeps the API server from starting': 'API-сервер не запускается из-за политики аудита',
  'A line with `loading audit policy file`. For anything else this is the wrong runbook.':
    'Строка с `loading audit policy file`. Если там что-то другое, этот скрипт не поможет.',
  'a broken manifest or a copy beside it: `repair-host`. Without etcd no API server starts':
    'если испорчен манифест или рядом лежит его копия, запустите `repair-host`. Без etcd API-сервер не запустится',
  '{advice} The planned one is in `../hosts/$master/$master.bu`, where the program has made the hosts.':
    '{advice} Исходная политика — в `../hosts/$master/$master.bu`, если хосты создавала программа.',
  'the folder `hosts/$node` beside the one with this document': 'папка `hosts/$node` рядом с папкой этого документа',
  'the old files are in /var/lib/kvorum/before-repair': 'старые файлы лежат в /var/lib/kvorum/before-repair',
  'Puts broken files of a host back as planned: manifests, haproxy.cfg, keepalived.conf.':
    'Возвращает испорченные файлы хоста к исходному виду: манифесты, haproxy.cfg, keepalived.conf.',
  'For an audit policy: `repair-api-server`. For data of etcd that are lost: `replace-master`.':
    'Если дело в политике аудита, нужен `repair-api-server`. Если потеряны данные etcd — `replace-master`.',
  'Access to the host. For manifests also one API server that answers, or the first master.':
    'Доступ к хосту. Для манифестов нужен ещё хотя бы один работающий API-сервер или первый мастер.',
  'the host, one at a time': 'хост; только один за раз',
  'No copy of a manifest lies among the real ones': 'Среди манифестов нет их копий',
  'One file for each component. The kubelet also runs files that end with `.bak` or `.old`.':
    'Один файл на каждый компонент. Файлы с окончанием `.bak` или `.old` kubelet тоже запускает.',
  'No manifest is broken: {pods}': 'Испорченных манифестов нет: {pods}',
  'Processes that stay, and do not begin anew every few seconds.':
    'Процессы работают и не перезапускаются каждые несколько секунд.',
  '{program} runs with its planned configuration': '{program} работает с исходной конфигурацией',
  '`active`. Where the program has planned none for this host, there is nothing to do.':
    '`active`. Если для этого хоста конфигурация не предусмотрена, делать ничего не нужно.',
  'Everything on the host answers': 'На хосте всё отвечает',
  '`Ready`, and no Pod of the control plane that starts again and again.':
    '`Ready`, и ни один под control plane не перезапускается по кругу.',
  'the reason is in `journalctl -u kubelet`, or at the end of a log below /var/log/pods':
    'причину ищите в `journalctl -u kubelet` или в конце логов в /var/log/pods',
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
  'Does `./status.sh` name a certificate that has ended?': '`./status.sh` показывает истёкший сертификат?',
  'a worker stays `NotReady`': 'рабочий узел остаётся `NotReady`',
  'Was it off for months?': 'Он был выключен несколько месяцев?',
  'haproxy, keepalived or a program of the control plane does not start':
    'не запускается haproxy, keepalived или компонент управляющего слоя',
  'Was its file changed by hand?': 'Его файл меняли вручную?',
  'a master does not come back, or its etcd does not start': 'мастер не возвращается, или на нём не запускается etcd',
  'Is the machine, its disk or its data lost for good, and do most masters work?':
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
  'both masters are lost for good, and the arbiter works': 'оба мастера потеряны насовсем, арбитр работает',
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
  'Deckhouse should have renewed it. See why it has not: %s':
    'Deckhouse должен был обновить его сам. Почему не обновил, покажет %s',
  'Delete its machine in the cloud. Deckhouse makes a new one, or else dhctl converge does':
    'Удалите его машину в облаке: новую создаст Deckhouse, а если нет, то dhctl converge',
  'Deckhouse may not use %s: finish remove-nodes or adopt-nodes':
    'Deckhouse не может использовать %s, пока не завершён remove-nodes или adopt-nodes',
  'Deckhouse has tasks in its queue. Was something changed? They end by themselves: wait, then %s. If they do not: %s':
    'в очереди Deckhouse есть задачи. Что-то меняли? Подождите, они выполнятся сами, затем %s. Если очередь не пустеет: %s',
  'the queue of Deckhouse could not be asked. See why: %s': 'не удалось получить очередь Deckhouse. Причину покажет %s',
  'the API server uses %s, and other members of etcd are planned. %s':
    'API-сервер подключён к %s, а в программе другие участники etcd. %s',
  'Look which are right, and correct the program or the cluster':
    'Выясните, какие верны, и исправьте программу или кластер',
  '%s runs Kubernetes %s, and %s is planned. %s': 'на %s Kubernetes %s, а в программе %s. %s',
  'Was it upgraded by hand? Give the program the same version': 'Обновляли вручную? Укажите в программе ту же версию',
  '%s is a master, and should not be. %s': '%s — мастер, хотя в программе его среди мастеров нет. %s',
  'Was it added by hand? Add it to the program': 'Добавили вручную? Внесите его в программу',
  '%s is missing among the nodes. %s': '%s нет среди узлов кластера. %s',
  'Is it on? It joins when it boots. See why it does not: %s':
    'Он включён? Хост присоединяется сам при загрузке. Почему не присоединился, покажет %s',
  'Let it join again, with what this prints: %s': 'Присоедините его снова командой, которую выведет %s',
  'Renew them: %s': 'Обновите их: %s',
  '%s have the address %s at once. Is VRRP cut between them? Try %s':
    '%s одновременно держат адрес %s. Между ними не проходит VRRP? Проверьте: %s',
  'no master has the address %s. keepalived takes it where haproxy and an API server work. Do they? Then %s':
    'адреса %s нет ни на одном мастере. keepalived поднимает его там, где работают haproxy и API-сервер. Они работают? Тогда %s',
  'the nodes could not be asked: kubectl fails on each master. See why: %s':
    'не удалось получить список узлов: kubectl не работает ни на одном мастере. Причину покажет %s',
  '%s has little space, and loses its Pods. Look with %s':
    'на %s мало места, kubelet вытесняет поды. Что занимает диск, покажет %s',
  '%s is not Ready: the certificate of its kubelet has ended, on %s. %s':
    '%s не Ready: сертификат kubelet истёк %s. %s',
  '%s is not Ready: its disk is full. Old journals may go at once. Then remove what does not belong there: %s':
    '%s не Ready: диск заполнен. Старые журналы можно удалить сразу, затем уберите лишнее: %s',
  '%s is not Ready: haproxy does not run there%s. Is its file broken? Put back the planned one: %s':
    '%s не Ready: там не работает haproxy%s. Испорчен его файл? Верните запланированный: %s',
  '%s is not Ready: the kubelet does not run%s. Start it: %s': '%s не Ready: kubelet не запущен%s. Запустите его: %s',
  'not Ready. A kubelet cannot report while etcd is slow or refuses writes. Look again when etcd is well: %s':
    'не Ready. Пока etcd работает медленно или не принимает записи, kubelet не может сообщить о себе. Проверьте снова, когда etcd будет в порядке: %s',
  'the certificate in your own kubeconfig has ended. Take that of a master, which may do everything: %s':
    'у сертификата в вашем kubeconfig истёк срок. Возьмите kubeconfig с мастера, он даёт полные права: %s',
  '%s is not Ready: %s. Look with %s': '%s не Ready: %s. Подробности покажет %s',
  '%s is not Ready: %s. Is it off? Switch it on, and it comes back by itself. Lost for good? %s':
    '%s не Ready: %s. Он выключен? Включите, и он вернётся сам. Потерян насовсем? %s',
  '%s is not Ready, and could not be asked: %s. Try %s': '%s не Ready, и зайти на него не удалось: %s. Проверьте: %s',
  '%s is not Ready, and does not answer: %s. Is it off? Switch it on, and it comes back by itself. Lost for good? %s':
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
  '%s has ended, on %s. %s': 'сертификат %s истёк %s. %s',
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
  'the certificate of its kubelet has ended, on %s. %s': 'сертификат kubelet истёк %s. %s',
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
  'Lost for good?': 'Потерян насовсем?',
  'Lost for good, and %s, too?': 'Потерян насовсем, и %s тоже?',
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
  'no master answers: %s. Is it your own network? Are they off? Switch them on, and the cluster comes back by itself. Lost for good? Set up new ones, then %s':
    'не отвечает ни один мастер: %s. Дело в вашей сети? Они выключены? Включите, и кластер восстановится сам. Потеряны насовсем? Установите новые, затем %s',
  '%s does not answer (%s)': '%s не отвечает (%s)',
  'etcd does not run on %s%s': 'etcd не запущен на %s%s',
  'All lost for good?': 'Все потеряны насовсем?',
  'All lost for good, and may the last writes be missing?': 'Все потеряны насовсем, и последние записи можно потерять?',
  '%s has ended because it could not write to etcd. It comes back by itself, within five minutes: %s':
    '%s завершился, потому что не смог записать в etcd. Он запустится сам в течение пяти минут: %s',
  'somebody has deleted a namespace': 'кто-то удалил пространство имён',
  'Its database may still be readable, without the last writes. Save it: %s. Then %s':
    'Его база, возможно, ещё читается, но без последних записей. Сохраните её: %s. Затем запустите %s',
  'All lost for good? The disk of %s can still be read. Save its data: %s. Then set up new masters, and %s':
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
  'Put new ones there, and etcd reads them by itself': 'Положите туда новые: etcd подхватит их сам',
  'API server': 'API-сервер',
  'no answer within a minute': 'нет ответа в течение минуты',
  'No fault was found. Still to do:': 'Неисправностей не найдено. Осталось сделать:',
  'No fault was found.': 'Неисправностей не найдено.',
  'Begin with the first line, and look again: %s': 'Начните с первой строки, затем проверьте ещё раз: %s',
  'Renews certificates that have ended: of masters that were off for months.':
    'Обновляет истёкшие сертификаты мастеров, которые месяцами были выключены.',
  'While they are valid: Deckhouse renews them by itself, 30 days before they end.':
    'Пока они действуют: Deckhouse сам обновляет их за 30 дней до конца срока.',
  'A date in the future for each of them.': 'У каждого дата окончания ещё не наступила.',
  'Starts an API server that refuses its audit policy or another flag.':
    'Запускает API-сервер, который не принимает политику аудита или другой параметр.',
  'Correct the Secret `audit-policy` in `kube-system` now, or the ModuleConfig `control-plane-manager`. Otherwise Deckhouse writes the same flag again.':
    'Сразу исправьте секрет `audit-policy` в `kube-system` или ModuleConfig `control-plane-manager`, иначе Deckhouse снова запишет тот же параметр.',
  'The API server refuses one of its flags': 'API-сервер не принимает один из параметров',
  'A line with `audit policy`, or with `flag`. For anything else this is the wrong runbook.':
    'Строка с `audit policy` или `flag`. Если там что-то другое, этот скрипт не поможет.',
  'look at its last words: without etcd no API server starts':
    'посмотрите конец его лога: без etcd API-сервер не запустится',
  '`ok`. The manifest of before is in /var/lib/kvorum/before-repair.':
    '`ok`. Прежний манифест лежит в /var/lib/kvorum/before-repair.',
  'move the manifest back from /var/lib/kvorum/before-repair': 'верните манифест из /var/lib/kvorum/before-repair',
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
  'Copy the newest of these to /etc/kubernetes/manifests: %s':
    'Скопируйте самый новый из этих файлов в /etc/kubernetes/manifests: %s',
  '{back}. Remove the annotation node-manager.deckhouse.io/fencing-disable from the nodes that have kvorum.io/fencing':
    '{back}. Снимите аннотацию node-manager.deckhouse.io/fencing-disable с узлов, у которых есть kvorum.io/fencing',
  'Node fencing is active again': 'Fencing узлов снова работает',
  'All nodes are Ready. A node with fencing stops while it has no API, and you have to restart it.':
    'Все узлы в состоянии Ready. Узел с fencing останавливается, пока нет API, и его нужно перезапустить вручную.',
  'No older one. Deckhouse upgrades the control plane first, then the nodes. A group with `approvalMode: Manual` may wait for your approval.':
    'Более старых нет. Deckhouse сначала обновляет control plane, затем узлы. Группа с `approvalMode: Manual` может ждать вашего подтверждения.',
  'The master has the CA of the snapshot, or its keys are at hand':
    'У мастера тот же CA, что в снимке, или прежние ключи найдены',
  'The folder has the file `same`, or the old keys. They come from `kubernetes.tar` next to the snapshot, or else from its Secret `d8-pki`.':
    'В каталоге есть файл `same` или прежние ключи. Они берутся из `kubernetes.tar` рядом со снимком, иначе из Secret `d8-pki` в нём.',
  'remove /var/lib/kvorum/keys-* on the master': 'удалите /var/lib/kvorum/keys-* на мастере',
  'The master has the keys of the snapshot': 'На мастере ключи кластера из снимка',
  '`OK`. If the keys were replaced, the former files are in `kubernetes.tar` next to the old etcd data.':
    '`OK`. Если ключи заменены, прежние файлы лежат в `kubernetes.tar` рядом со старыми данными etcd.',
  'unpack kubernetes.tar from the folder of the old etcd data, and put those data back':
    'распакуйте kubernetes.tar из каталога старых данных etcd и верните эти данные',
  '`kubernetes.tar` next to the snapshot, or `/dev/null` if there is none with the keys':
    '`kubernetes.tar` рядом со снимком или `/dev/null`, если архива с ключами нет',
  '{old} If the NodeGroup `master` has `cloudInstances`, the provider has been migrated. Then {migrated}':
    '{old} Если у NodeGroup `master` есть `cloudInstances`, провайдер уже мигрировал. Тогда {migrated}',
  'set its `minPerZone` and `maxPerZone` to {count}, and edit the old configuration too if it still exists.':
    'задайте в ней `minPerZone` и `maxPerZone` равными {count} и измените прежнюю конфигурацию тоже, если она ещё существует.',
  'set the image in the instance class that it names instead.':
    'вместо этого задайте образ в инстанс-классе, на который она ссылается.',
  'set its `cloudInstances.zones` instead.': 'вместо этого задайте в ней `cloudInstances.zones`.',
  'No API server uses this etcd': 'Ни один API-сервер не использует этот etcd',
  'Stop every API server that uses this etcd. This runbook continues when no client is connected.':
    'Остановите все API-серверы, использующие этот etcd. Ранбук продолжит работу, когда не останется подключённых клиентов.',
  'start the API servers again': 'снова запустите API-серверы',
  'Start the API servers again. {more}': 'Снова запустите API-серверы. {more}',
  'The nodes. The new kubeconfig is /etc/kubernetes/admin.conf of any master, with a server that your machine reaches. It may do everything.':
    'Список узлов. Новый kubeconfig — это /etc/kubernetes/admin.conf любого мастера с адресом сервера, доступным с вашей машины. Он даёт все права.',
};
