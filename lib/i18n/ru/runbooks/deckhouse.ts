import type { RunbookCatalogue } from '../../catalogue';

export const DECKHOUSE: RunbookCatalogue = {
  'remove the annotation kvorum/group-after': 'удалите аннотацию kvorum/group-after',
  'remove the labels node.deckhouse.io/allow-bootstrap and kvorum/in-reserve from them':
    'снимите с них метки node.deckhouse.io/allow-bootstrap и kvorum/in-reserve',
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
  'old: dhctl goes on with the machines of the snapshot, where kubectl does not answer (new)':
    'old: dhctl продолжит с машинами из снимка, если kubectl не отвечает (new)',
  'the master that stays (the one that dhctl has set up)': 'мастер, который остаётся (тот, что установил dhctl)',
  'the node to adopt': 'узел, который передаётся Deckhouse',
  'the name of its SSHCredentials ({credentials})': 'имя SSHCredentials для этого узла ({credentials})',
  'Hands static nodes that a person or dhctl has set up over to Deckhouse.':
    'Передаёт Deckhouse управление статическими узлами, которые настроил человек или dhctl.',
  'For a machine that is not a node yet: a StaticInstance is enough, and Deckhouse sets it up.':
    'Для машины, которая ещё не узел: достаточно StaticInstance, и Deckhouse настроит её сам.',
  'In the cluster, the SSHCredentials with which Deckhouse reaches the host. A GitOps controller that applies the manifests is paused: it would lower the count of the group again, and Deckhouse would empty a machine.':
    'SSHCredentials в кластере, с которыми Deckhouse зайдёт на хост. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он снова уменьшит число узлов группы, и Deckhouse очистит одну из машин.',
  'Set `bootstrapped: false` for the host in the program, and run `kvorum accept`, before you apply its manifests again. Then the GitOps controller may go on.':
    'Укажите в программе `bootstrapped: false` для этого хоста и выполните `kvorum accept`, прежде чем снова применять манифесты. После этого GitOps-контроллер можно возобновить.',
  'Saves the data of the arbiter on your machine, after both masters were lost permanently.':
    'Сохраняет данные арбитра на ваш компьютер, когда оба мастера потеряны навсегда.',
  'While a master can be switched on again: then the cluster comes back by itself. While etcd takes writes: `back-up`.':
    'Пока хотя бы один мастер ещё можно включить: кластер восстановится сам. Пока etcd принимает записи: `back-up`.',
  'Room for a snapshot that nobody else can read: it holds every Secret.':
    'Место для снимка, недоступное другим: в снимке все секреты.',
  'Make a new cluster, and restore the snapshot there: `restore-cluster`, with `--foreign yes`.':
    'Создайте новый кластер и восстановите в нём снимок: `restore-cluster` с `--foreign yes`.',
  'The group {group}, for static nodes. A GitOps controller that applies the manifests is paused: it would take these steps back.':
    'Группа {group} для статических узлов. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Run `kvorum accept`, and apply the manifests of the next synth. Then the GitOps controller may go on.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза. После этого GitOps-контроллер можно возобновить.',
  'Gives all masters new machines from a new image, one by one.':
    'Заменяет машины всех мастеров новыми, из нового образа, по одной.',
  'While a master is lost or broken: fix it first. For a new kernel of the same system: `restart-masters`.':
    'Пока один из мастеров потерян или неисправен: сначала почините его. Если обновилось только ядро той же системы: `restart-masters`.',
  'The cluster has one master now. In the cloud, delete the machines of the others and their disks kubernetes-data-N: two of them with power would be the old cluster. Then start replace-master for each. One dhctl converge makes all of them again.':
    'Теперь в кластере один мастер. В облаке удалите машины остальных и их диски kubernetes-data-N: две такие машины вместе снова станут старым кластером. Затем запустите replace-master для каждого. Все машины создаст один dhctl converge.',
  'The cluster has one master now. Bring the other one back with replace-master, then the arbiter with replace-arbiter. Never give both of them power while they have their old disks: they would be the old cluster.':
    'Теперь в кластере один мастер. Верните второй через replace-master, затем арбитр через replace-arbiter. Не включайте их вместе со старыми дисками: они снова станут старым кластером.',
  'Takes a worker out of the cluster, and empties its machine.':
    'Выводит рабочий узел из кластера и очищает его машину.',
  'Room for the Pods on the other workers. What Pods keep on the disks of the host is lost: move replicated volumes first. A GitOps controller that applies the manifests is paused: it would take these steps back.':
    'Место для подов на остальных рабочих узлах. Данные подов на дисках хоста будут потеряны: реплицируемые тома перенесите заранее. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Replaces an etcd arbiter that is lost permanently.': 'Заменяет арбитр etcd, потерянный навсегда.',
  'For a lost master: `replace-master`. When a master is lost, too: `recover-quorum`.':
    'Для потерянного мастера: `replace-master`. Если потерян ещё и мастер: `recover-quorum`.',
  'A machine with the same address. The old one has no power, or comes back without its disk. Until it is replaced, both masters are needed.':
    'Машина с тем же адресом. Старая обесточена или вернётся без своего диска. Пока арбитр не заменён, нужны оба мастера.',
  'For a master that works: `restart-masters` restarts it. When the majority is lost: `recover-quorum`.':
    'Для мастера, который работает: `restart-masters` перезапускает его. Если потеряно большинство: `recover-quorum`.',
  'A machine with the same address. The old one has no power, or comes back without its disk. One whose disk has failed needs another disk.':
    'Машина с тем же адресом. Старая обесточена или вернётся без своего диска. Если отказал диск, машине нужен другой.',
  'While a master is lost: bring it back first.': 'Пока один из мастеров потерян: сначала верните его.',
  'While a master or the arbiter is lost: `replace-master`, `replace-arbiter`. None may leave beside one that is silent.':
    'Пока потерян мастер или арбитр: `replace-master`, `replace-arbiter`. Рядом с молчащим участником нельзя удалять других.',
  'A second terminal, for the installer container of the release that the cluster has. The script prints the commands: fill in what is in capitals, and the address of your registry if you have one. `dhctl` counts a question that it cannot ask as a no.':
    'Второй терминал для контейнера установщика той же версии, что и кластер. Команды выведет скрипт: замените слова, набранные заглавными буквами, и укажите свой registry, если он у вас есть. Вопрос, который негде задать, `dhctl` считает отказом.',
  'While a master is lost or broken: fix it first. A converge would take those away that work.':
    'Пока один из мастеров потерян или неисправен: сначала почините его. Converge удалил бы исправные.',
  'While a master is lost: bring it back first. None may leave beside one that is silent.':
    'Пока один из мастеров потерян: сначала верните его. Рядом с молчащим мастером нельзя удалять другие.',
  'Takes Deckhouse from {from} to {to}.': 'Обновляет Deckhouse с {from} до {to}.',
  'While a master is lost, or a node does not get its changes: fix that first.':
    'Пока один из мастеров потерян или узел не получает изменений: сначала устраните это.',
  'A release channel that brings {to}. New fields of other objects than ModuleConfigs come afterwards: Deckhouse {from} may not know them.':
    'Канал обновлений, в котором есть {to}. Новые поля остальных объектов, кроме ModuleConfig, применяйте только после: Deckhouse {from} может их не знать.',
  'Run `kvorum accept`, and apply the manifests of the next synth.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза.',
  'The node can be adopted': 'Узел можно передать Deckhouse',
  'The node is Ready, with a group. The SSHCredentials are there, and the count of the group is not above the number of its StaticInstances that run.':
    'Узел Ready, и у него есть группа. SSHCredentials на месте, а число в группе не больше количества её работающих StaticInstance.',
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
  'An error: etcd finds no leader. Ask the masters, too. If one of them is healthy, use `back-up`.':
    'Ошибка: etcd не находит лидера. Спросите и мастера: если хоть один отвечает `healthy`, используйте `back-up`.',
  'The data of the arbiter are in a snapshot': 'Данные арбитра сохранены в снимок',
  'The snapshot is on your machine': 'Снимок лежит на вашем компьютере',
  'the data on the arbiter are untouched': 'данные на арбитре не тронуты',
  'Its etcd runs again': 'Его etcd снова работает',
  'A process of etcd. It waits for a master.': 'Процесс etcd. Он ждёт появления мастера.',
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
  'The queue of Deckhouse is empty': 'Очередь Deckhouse пуста',
  'The last line is `no tasks to handle`. A task that fails again and again has to be fixed first.':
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
  'The node is Ready, and its group is {group}. Deckhouse gives it the role after a moment.':
    'Узел Ready, его группа — {group}. Роль Deckhouse назначит чуть позже.',
  'give the node the label of another group': 'поставьте узлу метку другой группы',
  'In the cloud, delete the machine of {name} and its disk `kubernetes-data-N`: N is the number at the end of its name. Then, in the installer: `dhctl converge`. Say yes to its questions about hosts and about machines that are gone, and no to changes of those that work.':
    'В облаке удалите машину {name} и её диск `kubernetes-data-N`, где N — номер в конце её имени. Затем в установщике: `dhctl converge`. На вопросы о хостах и об исчезнувших машинах отвечайте «да», об изменении работающих — «нет».',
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
  'Machines in reserve stay out': 'Резервные машины остаются в резерве',
  'Every other StaticInstance in the phase `Pending` has the label, with the value `false`.':
    'У каждого другого StaticInstance в фазе `Pending` есть эта метка со значением `false`.',
  'Machines in reserve are free again': 'Резервные машины снова свободны',
  'None is listed.': 'Список пуст.',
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
  'Machines for {names}. {more}': 'Машины для {names}. {more}',
  'The other manifests of the change are applied. A GitOps controller that applies them is paused: it would take these steps back.':
    'Остальные манифесты изменения применены. GitOps-контроллер, если он их применяет, приостановлен: иначе он отменит эти шаги.',
  'In the installer: `dhctl converge`. {names} come. Answer no to a question about any other machine.':
    'В установщике: `dhctl converge`. Появляются {names}. На вопрос о любой другой машине отвечайте «нет».',
  'In the installer: `dhctl converge`, unless it is at work. Say yes to its questions about {name} and the number of masters, and no to those about other machines.':
    'В установщике: `dhctl converge`, если он ещё не запущен. На вопросы о {name} и о числе мастеров отвечайте «да», о других машинах — «нет».',
  '{answers} Next: {next}, each once this script names it. Leave its question open until then.':
    '{answers} Далее: {next}, каждый — когда его назовёт этот скрипт. До тех пор не отвечайте на вопрос о нём.',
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
  'Deckhouse should have renewed it. See why it has not: %s':
    'Deckhouse должен был обновить его сам. Почему не обновил, покажет %s',
  'Delete its machine in the cloud. Deckhouse makes a new one, or else dhctl converge does':
    'Удалите его машину в облаке: новую создаст Deckhouse, а если нет, то dhctl converge',
  'Deckhouse may not use %s: finish remove-nodes or adopt-nodes':
    'Deckhouse не может использовать %s, пока не завершён remove-nodes или adopt-nodes',
  'Deckhouse has tasks in its queue. Was something changed? They end by themselves: wait, then %s. If they do not: %s':
    'в очереди Deckhouse есть задачи. Что-то меняли? Подождите, они выполнятся сами, затем %s. Если очередь не пустеет: %s',
  'the queue of Deckhouse could not be asked. See why: %s': 'не удалось получить очередь Deckhouse. Причину покажет %s',
  'Renews certificates that have expired: of masters that were off for months.':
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
  '{old} If the NodeGroup `master` has `cloudInstances`, the provider has been migrated. Then {migrated}':
    '{old} Если у NodeGroup `master` есть `cloudInstances`, провайдер уже мигрировал. Тогда {migrated}',
  'set its `minPerZone` and `maxPerZone` to {count}, and edit the old configuration too if it still exists.':
    'задайте в ней `minPerZone` и `maxPerZone` равными {count} и измените прежнюю конфигурацию тоже, если она ещё существует.',
  'set the image in the instance class that it names instead.':
    'вместо этого задайте образ в инстанс-классе, на который она ссылается.',
  'set its `cloudInstances.zones` instead.': 'вместо этого задайте в ней `cloudInstances.zones`.',
};
