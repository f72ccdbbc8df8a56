import type { RunbookCatalogue } from '../../catalogue';

export const DECKHOUSE: RunbookCatalogue = {
  'remove the annotation kvorum/group-after': 'удалите аннотацию kvorum/group-after',
  'remove the labels node.deckhouse.io/allow-bootstrap and kvorum/in-reserve from them':
    'снимите с них метки node.deckhouse.io/allow-bootstrap и kvorum/in-reserve',
  'Joins a host that the cluster cannot reach by SSH.': 'Добавляет узел, недоступный кластеру по SSH.',
  'For a host with a StaticInstance: Deckhouse sets it up.': 'Для хоста со StaticInstance: его настраивает Deckhouse.',
  'The host reaches the masters, and your machine reaches the host. If nobody can log in to it by SSH, take the script there in another way, and run it as root.':
    'Хосту доступны master-узлы, а вашей машине доступен хост. Если SSH на хост закрыт для всех, доставьте скрипт иначе и запустите его от root.',
  'the host that becomes a node': 'хост, который станет узлом',
  'The cluster has the bootstrap script of the group': 'В кластере есть bootstrap-скрипт группы',
  'A Secret. Deckhouse creates it soon after the NodeGroup.': 'Secret. Deckhouse создаёт его вскоре после NodeGroup.',
  'The host is unused or already joining this cluster': 'Хост свободен или уже добавляется в этот кластер',
  'The host name from the program, and no kubelet.conf.': 'Имя, указанное в программе; файла kubelet.conf нет.',
  'look at `journalctl -u kvorum-bootstrap -u bashible` on the host; `remove-nodes` takes a node out again':
    'посмотрите на хосте `journalctl -u kvorum-bootstrap -u bashible`; узел убирает `remove-nodes`',
  'The host has run the script, and is a node': 'Хост выполнил скрипт и стал узлом',
  '`kubectl get nodes` on your machine lists it.': 'Он виден в `kubectl get nodes` на вашей машине.',
  'The node is Ready, and the script with its token is gone': 'Узел в состоянии Ready, скрипт с токеном удалён',
  '`kubectl get nodes` on your machine shows it as Ready.':
    'В `kubectl get nodes` на вашей машине он в состоянии Ready.',
  'old: if kubectl does not answer, dhctl continues with the machines in the snapshot (new)':
    'old: dhctl продолжит с машинами из снимка, если kubectl не отвечает (new)',
  'the master that stays (the one that dhctl has set up)': 'master-узел, который остаётся (тот, что установил dhctl)',
  'the node to adopt': 'узел, который передаётся Deckhouse',
  'the name of its SSHCredentials ({credentials})': 'имя SSHCredentials для этого узла ({credentials})',
  'Puts static nodes that were set up by hand or by dhctl under Deckhouse management.':
    'Передаёт Deckhouse управление статическими узлами, которые настроил человек или dhctl.',
  'For a machine that is not a node yet: a StaticInstance is enough, and Deckhouse sets it up.':
    'Для машины, которая ещё не узел: достаточно StaticInstance, и Deckhouse настроит её сам.',
  'SSHCredentials for the host in the cluster. Pause any GitOps controller that applies the manifests: it would lower the group count again, and Deckhouse would wipe a machine.':
    'SSHCredentials в кластере, с которыми Deckhouse зайдёт на хост. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он снова уменьшит число узлов группы, и Deckhouse очистит одну из машин.',
  'Set `bootstrapped: false` for the host in the program and run `kvorum accept` before you apply its manifests again. Then resume the GitOps controller.':
    'Укажите в программе `bootstrapped: false` для этого хоста и выполните `kvorum accept`, прежде чем снова применять манифесты. После этого GitOps-контроллер можно возобновить.',
  'Saves the data of the arbiter on your machine, after both masters were lost permanently.':
    'Сохраняет данные арбитра на ваш компьютер, когда оба master-узла потеряны безвозвратно.',
  'If a master can be powered on again: the cluster then recovers automatically. If etcd accepts writes: `back-up`.':
    'Пока хотя бы один master-узел ещё можно включить: кластер восстановится сам. Пока etcd принимает записи: `back-up`.',
  'Room for a snapshot that nobody else can read: it holds every Secret.':
    'Место для снимка, недоступное другим: в снимке все секреты.',
  'Make a new cluster, and restore the snapshot there: `restore-cluster`, with `--foreign yes`.':
    'Создайте новый кластер и восстановите в нём снимок: `restore-cluster` с `--foreign yes`.',
  'The static node group {group}. Pause any GitOps controller that applies the manifests: it would revert these steps.':
    'Группа {group} для статических узлов. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Run `kvorum accept` and apply the manifests from the next synth. Then resume the GitOps controller.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза. После этого GitOps-контроллер можно возобновить.',
  'Recreates all master machines from a new image, one at a time.':
    'Заменяет машины всех master-узлов новыми, из нового образа, по одной.',
  'While a master is lost or broken: fix it first. For a new kernel of the same system: `restart-masters`.':
    'Пока один из master-узлов потерян или неисправен: сначала почините его. Если обновилось только ядро той же системы: `restart-masters`.',
  'The cluster now has one master. In the cloud, delete the other master machines and their kubernetes-data-N disks: two of them running would form the old cluster again. Then run replace-master for each. One dhctl converge recreates all of them.':
    'Теперь в кластере один master-узел. В облаке удалите машины остальных и их диски kubernetes-data-N: две такие машины вместе снова станут старым кластером. Затем запустите replace-master для каждого. Все машины создаст один dhctl converge.',
  'The cluster now has one master. Bring the other one back with replace-master, then the arbiter with replace-arbiter. Never power on both with their old disks: they would form the old cluster again.':
    'Теперь в кластере один master-узел. Верните второй через replace-master, затем арбитр через replace-arbiter. Не включайте их вместе со старыми дисками: они снова станут старым кластером.',
  'Removes a worker from the cluster and wipes its machine.': 'Выводит worker-узел из кластера и очищает его машину.',
  'Capacity for the Pods on the other workers. Pod data on local disks is lost: move replicated volumes first. Pause any GitOps controller that applies the manifests: it would revert these steps.':
    'Место для подов на остальных worker-узлах. Данные подов на дисках хоста будут потеряны: реплицируемые тома перенесите заранее. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Replaces an etcd arbiter that is lost permanently.': 'Заменяет отказавший арбитр etcd.',
  'For a lost master: `replace-master`. When a master is lost, too: `recover-quorum`.':
    'Для потерянного master-узла: `replace-master`. Если потерян ещё и master-узел: `recover-quorum`.',
  'A machine with the same address. The old one must be powered off or have its disk wiped. Both masters must stay up until the arbiter is replaced.':
    'Машина с тем же адресом. Старая должна быть выключена, либо её диск очищен. Пока арбитр не заменён, должны работать оба master-узла.',
  'For a healthy master: `restart-masters` reboots it. If quorum is lost: `recover-quorum`.':
    'Для исправного master-узла: `restart-masters` перезагружает его. Если потерян кворум: `recover-quorum`.',
  'A machine with the same address. The old one must be powered off or have its disk wiped. A failed disk must be replaced.':
    'Машина с тем же адресом. Старая должна быть выключена, либо её диск очищен. Отказавший диск нужно заменить.',
  'While a master is lost: bring it back first.': 'Пока один из master-узлов потерян: сначала верните его.',
  'While a master or the arbiter is lost: `replace-master`, `replace-arbiter`. Do not remove a member while another is unreachable.':
    'Пока потерян master-узел или арбитр: `replace-master`, `replace-arbiter`. Нельзя удалять участника, пока недоступен другой.',
  'A second terminal for the installer container of the same release as the cluster. The script prints the commands: fill in the uppercase placeholders, and your registry address if you have one. If `dhctl` cannot prompt, it assumes the answer no.':
    'Второй терминал для контейнера установщика того же релиза, что и кластер. Команды выведет скрипт: замените слова, набранные заглавными буквами, и укажите свой registry, если он есть. Без интерактивного терминала `dhctl` считает ответом «нет».',
  'While a master is lost or broken: fix it first. A converge would remove the healthy ones.':
    'Пока один из master-узлов потерян или неисправен: сначала почините его. Converge удалил бы исправные.',
  'While a master is lost: bring it back first. Do not remove a master while another is unreachable.':
    'Пока один из master-узлов потерян, сначала восстановите его. Нельзя удалять master-узел, пока недоступен другой.',
  'Upgrades Deckhouse from {from} to {to}.': 'Обновляет Deckhouse с {from} до {to}.',
  'While a master is lost, or a node does not get its changes: fix that first.':
    'Пока один из master-узлов потерян или узел не получает изменений: сначала устраните это.',
  'A release channel that has {to}. Apply new fields of objects other than ModuleConfigs afterwards: Deckhouse {from} may not support them.':
    'Канал обновлений, в котором есть {to}. Новые поля остальных объектов, кроме ModuleConfig, применяйте только после: Deckhouse {from} может их не знать.',
  'Run `kvorum accept`, and apply the manifests of the next synth.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза.',
  'The node can be adopted': 'Узел можно передать Deckhouse',
  'The node is Ready and has a group. The SSHCredentials exist, and the group count does not exceed its number of running StaticInstances.':
    'Узел Ready и входит в группу. SSHCredentials существует, а `count` группы не больше числа её работающих StaticInstance.',
  'The group selects its machines by a label': 'Группа выбирает свои машины по метке',
  'There is a selector. A group that has machines already keeps what it has.':
    'Селектор есть. Группа, в которой уже есть машины, остаётся как есть.',
  'none is needed: it selects nothing yet': 'не нужен: пока он ничего не выбирает',
  'The node has a StaticInstance': 'У узла есть StaticInstance',
  'It is listed.': 'Он есть в списке.',
  'delete the StaticInstance while its phase is `Pending`': 'удалите StaticInstance, пока он в фазе `Pending`',
  'The group count includes the node': 'Узел учтён в `count` группы',
  'The count is one more than the number of running StaticInstances in the group.':
    '`count` на единицу больше числа работающих StaticInstance группы.',
  'Deckhouse manages the machine, and the node is the same': 'Deckhouse управляет машиной, а узел прежний',
  'The phase is `Running`, and the age of the node is what it was.': 'Фаза `Running`, а возраст узла прежний.',
  'none is needed. To take it out of the cluster: `remove-nodes`':
    'не нужен. Чтобы вывести узел из кластера: `remove-nodes`',
  'An error: etcd has no leader. Check the masters too. If one of them is healthy, use `back-up`.':
    'Ошибка: у etcd нет лидера. Проверьте и master-узлы: если хотя бы один отвечает `healthy`, используйте `back-up`.',
  'The arbiter data is saved in a snapshot': 'Данные арбитра сохранены в снимок',
  'The snapshot is on your machine': 'Снимок лежит на вашем компьютере',
  'the data on the arbiter are untouched': 'данные на арбитре не тронуты',
  'Its etcd runs again': 'Его etcd снова работает',
  'A process of etcd. It waits for a master.': 'Процесс etcd. Он ждёт появления master-узла.',
  'The host is the etcd arbiter': 'Хост стал арбитром etcd',
  'The host is a node, and not yet the arbiter': 'Хост стал узлом, но ещё не арбитром',
  'The phase is `Running`, and the node is Ready.': 'Фаза `Running`, узел Ready.',
  'Its member is listed as `started`, with `false` at the end. A learner does not count toward quorum.':
    'Участник есть в списке: `started` и `false` в конце. Learner в кворуме не учитывается.',
  'The arbiter group count includes the node': 'Узел учтён в `count` группы арбитра',
  '`1`.': '`1`.',
  'The arbiter has left etcd': 'Арбитр вышел из etcd',
  'give the node its two labels again: it joins again': 'верните узлу две метки: он присоединится снова',
  'apply both again': 'примените их снова',
  'nothing has happened to a master yet': 'с master-узлами ещё ничего не произошло',
  'The number of masters is set to {count}': 'Задано число master-узлов: {count}',
  'In the installer: check that `dhctl terraform check` finds no changes. Then `dhctl config edit provider-cluster-configuration`: set `masterNodeGroup.replicas` to {count}. If `externalIPAddresses` is set, it needs the same number of entries.':
    'В установщике: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте `masterNodeGroup.replicas: {count}`. Если есть `externalIPAddresses`, их должно быть столько же.',
  'set the old number again': 'верните прежнее число',
  'The new image is set': 'Новый образ задан',
  'The new zones are set': 'Новые зоны заданы',
  'Automatic converge is disabled': 'Автоматический converge отключён',
  '`false`. A GitOps controller that applies the ModuleConfig `terraform-manager` is paused.':
    '`false`. Контроллер GitOps, который применяет ModuleConfig `terraform-manager`, приостановлен.',
  'set `autoConvergerEnabled` as it was': 'верните прежнее значение `autoConvergerEnabled`',
  'Automatic converge is enabled again': 'Автоматический converge снова включён',
  '`true`, or nothing. Where you had switched it off yourself, it stays `false`.':
    '`true` или пусто. Если вы выключили его раньше сами, остаётся `false`.',
  'switch it off again, until `dhctl terraform check` finds no changes':
    'снова выключите его, пока `dhctl terraform check` находит изменения',
  'In the installer: `dhctl terraform check` finds no changes. Then `dhctl config edit provider-cluster-configuration`: set `zones` as the program has them, {zones} among them.':
    'В контейнере установщика: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте `zones` как в программе, среди них {zones}.',
  'set the old zones again': 'верните прежние зоны',
  'Moves masters to other zones: {names}. Each gets a new machine and a new disk, one by one.':
    'Переносит master-узлы в другие зоны: {names}. Каждый по очереди получает новую машину и новый диск.',
  '{installer} There, set the new `zones` with `dhctl config edit provider-cluster-configuration`. Workers of the zones that you leave move with their own groups.':
    '{installer} В нём задайте новые `zones` командой `dhctl config edit provider-cluster-configuration`. Worker-узлы из зон, которые вы покидаете, переезжают вместе со своими группами.',
  'In the installer: `dhctl terraform check` finds no changes. Then `dhctl config edit provider-cluster-configuration`: set the image in `masterNodeGroup.instanceClass` to {image}.':
    'В установщике: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте в `masterNodeGroup.instanceClass` образ {image}.',
  'set the old image again': 'верните прежний образ',
  'set the old number of replicas, and start the runbook for it':
    'верните прежнее число реплик и запустите ранбук для него',
  'Another member is the etcd leader': 'Лидер etcd — другой участник',
  '`IS LEADER` is false on this host.': 'На этом хосте `IS LEADER` — false.',
  'The master has left etcd, and its node is gone': 'Master-узел вышел из etcd, и его узла больше нет',
  'set the old number of replicas, and start the runbook for it: the master comes back as a new one':
    'верните прежнее число реплик и запустите ранбук для него: master-узел вернётся как новый',
  'The old machine has left etcd': 'Старая машина вышла из etcd',
  'let the converge go on: it makes the new machine': 'дайте converge закончить: он создаст новую машину',
  'The new machine is a master': 'Новая машина стала master-узлом',
  'The converge continues automatically. If ssh rejects the new host key: `ssh-keygen -R` with the address.':
    'Converge продолжает сам. Если ssh не принимает новый ключ хоста: `ssh-keygen -R` с его адресом.',
  'start the converge again: it goes on where it was': 'запустите converge снова: он продолжит с того же места',
  'The Deckhouse queue is empty': 'Очередь Deckhouse пуста',
  'The last line is `no tasks to handle`. A task that fails again and again has to be fixed first.':
    'Последняя строка — `no tasks to handle`. Если какая-то задача раз за разом завершается ошибкой, сначала устраните причину.',
  'The arbiter works: etcd, node': 'Арбитр работает: etcd, узел',
  'Every endpoint of etcd is healthy, and a master says that the node is Ready.':
    'Каждый адрес etcd отвечает `healthy`, и по данным master-узла узел Ready.',
  'look at the arbiter before you touch a master: `journalctl -u kubelet`, `crictl ps -a`':
    'разберитесь с арбитром, прежде чем трогать master-узлы: `journalctl -u kubelet`, `crictl ps -a`',
  'Each of the other masters is healthy': 'Каждый из остальных master-узлов исправен',
  'The local etcd and API server respond on each of them. If one does not, do not remove any other master.':
    'На каждом отвечают локальные etcd и API-сервер. Если хотя бы один не отвечает, удалять другие master-узлы нельзя.',
  'High availability is on': 'Режим высокой доступности включён',
  'High availability is off': 'Режим высокой доступности выключен',
  'turn it off again': 'выключите его снова',
  'turn it on again': 'включите его снова',
  'Every node has Kubernetes {oldest} or later': 'На каждом узле Kubernetes {oldest} или новее',
  'No older one. Deckhouse {release} does not run with them: raise `kubernetesVersion` first.':
    'Более старых нет: Deckhouse {release} с ними не работает. Сначала поднимите `kubernetesVersion`.',
  'Deckhouse {release} is installed': 'Deckhouse {release} установлен',
  '`Deployed`. The message next to `Pending` gives the reason: an update window, or a requirement that the cluster does not meet.':
    '`Deployed`. Сообщение рядом с `Pending` указывает причину: окно обновлений или невыполненное требование.',
  'there is none: Deckhouse does not go back to an older minor version':
    'его нет: Deckhouse не возвращается к более старой минорной версии',
  'The state of dhctl is in a file on your machine': 'Состояние dhctl лежит в файле на вашем компьютере',
  'The file exists. It contains the cloud credentials.': 'Файл существует. В нём учётные данные облака.',
  'The dhctl state lists the current machines': 'В состоянии dhctl указаны текущие машины',
  'The file has another name: it ends with `.done`.': 'У файла другое имя: оно кончается на `.done`.',
  'apply the file again, before the next `dhctl converge`': 'примените файл снова до следующего `dhctl converge`',
  'The new group can take them': 'Новая группа может их принять',
  'The type of the group is `Static` or `CloudStatic`, and none of the hosts has a StaticInstance.':
    'Тип группы — `Static` или `CloudStatic`, и ни у одного из хостов нет StaticInstance.',
  'No control plane runs on the host': 'На хосте не работает control plane',
  'No manifest is left, and within a minute no process.': 'Манифестов не осталось, а через минуту — и процессов.',
  'none: the host can become a master again only as a new one':
    'его нет: master-узлом хост может снова стать только как новый',
  'The host has no keys and no data of the cluster': 'На хосте нет ключей и данных кластера',
  'Only the certificate `ca.crt`, and nothing in the folder of etcd.': 'Только сертификат `ca.crt`, каталог etcd пуст.',
  'The node is Ready, and its group is {group}. Deckhouse gives it the role after a moment.':
    'Узел Ready, его группа — {group}. Роль Deckhouse назначит чуть позже.',
  'give the node the label of another group': 'поставьте узлу метку другой группы',
  'In the cloud, delete the machine of {name} and its disk `kubernetes-data-N`: N is the number at the end of its name. Then, in the installer: `dhctl converge`. Say yes to its questions about hosts and about machines that are gone, and no to changes of those that work.':
    'В облаке удалите машину {name} и её диск `kubernetes-data-N`, где N — номер в конце её имени. Затем в установщике: `dhctl converge`. На вопросы о хостах и об исчезнувших машинах отвечайте «да», об изменении работающих — «нет».',
  'Deckhouse releases the other machines': 'Deckhouse освобождает остальные машины',
  'The label is set. Deckhouse wipes the machine as soon as it is reachable. A machine without a StaticInstance is left alone.':
    'Метка есть. Deckhouse очистит машину, как только она ответит. Машины без StaticInstance он не трогает.',
  'The API has no nodes of the other machines': 'В API нет узлов остальных машин',
  'They are not listed.': 'Их нет в списке.',
  'a node comes back when its machine joins': 'узел появится снова, когда его машина присоединится',
  'The same text on your machine and on the master. If kubectl does not work there, take the addresses of the lost masters out of the files in /etc/kubernetes/kubernetes-api-proxy.':
    'Один и тот же текст на вашем компьютере и на master-узле. Если kubectl там не работает, уберите адреса потерянных master-узлов из файлов в /etc/kubernetes/kubernetes-api-proxy.',
  'Deckhouse releases the lost machine': 'Deckhouse освобождает потерянную машину',
  'The API has no node of the lost machine': 'В API нет узла потерянной машины',
  'The machine has a pending StaticInstance': 'У машины есть StaticInstance в фазе Pending',
  'the cluster works without it': 'кластер работает и без неё',
  'The master group count includes the machine': 'Машина учтена в `count` группы master',
  'The count equals the number of master StaticInstances.': '`count` равен числу StaticInstance master-узлов.',
  'lower the count again while the machine waits': 'уменьшите число снова, пока машина ждёт',
  'The StaticInstance has no label of this runbook': 'На StaticInstance нет метки этой процедуры',
  'The column is empty.': 'Столбец пуст.',
  'Spare machines are blocked from joining': 'Резервным машинам запрещено присоединяться',
  'Every other StaticInstance in the phase `Pending` has the label, with the value `false`.':
    'У каждого другого StaticInstance в фазе `Pending` есть эта метка со значением `false`.',
  'Spare machines are available again': 'Резервные машины снова доступны',
  'None is listed.': 'Список пуст.',
  'No etcd process, kubelet or container is running. Unreachable masters must be powered off.':
    'Нет ни процессов etcd, ни kubelet, ни контейнеров. Недоступные master-узлы должны быть выключены.',
  'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests, remove the empty folder, and run `systemctl enable --now kubelet bashible.timer`':
    'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests, удалите пустой каталог и выполните `systemctl enable --now kubelet bashible.timer`',
  'Install a machine with an operating system that Deckhouse supports, and with the user and the key of its SSHCredentials.':
    'Установите машину с ОС, которую поддерживает Deckhouse, с пользователем и ключом из её SSHCredentials.',
  'there is none: what was on the host is gone': 'его нет: прежнее содержимое хоста удалено',
  'It is listed, and so are its SSHCredentials.': 'Он есть в списке, как и его SSHCredentials.',
  'delete the StaticInstance': 'удалите StaticInstance',
  'The master group count includes all of them': 'Все они учтены в `count` группы master',
  'lower the count again while the machines wait': 'уменьшите число снова, пока машины ждут',
  'The phase is `Running`, and its member is listed as `started`, with `false` at the end. A learner does not count toward quorum.':
    'Фаза `Running`, участник есть в списке: `started` и `false` в конце. Learner в кворуме не учитывается.',
  'The host has left etcd': 'Хост вышел из etcd',
  'The list has one line less. If the list is empty or the command fails, run it again.':
    'В списке на одну строку меньше. Если список пуст или команда завершилась ошибкой, повторите её.',
  'give the node its three labels again: it joins again': 'верните узлу три метки: он присоединится снова',
  'Deckhouse has cleaned the host': 'Deckhouse очистил хост',
  'The phase is `Pending`, and the node is not listed.': 'Фаза `Pending`, узла нет в списке.',
  'the host is empty; it can be added again as a new one': 'хост пуст; его можно добавить снова как новый',
  'Deckhouse will not replace the host': 'Deckhouse не будет искать замену хосту',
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
  'The machine is no longer registered in Deckhouse': 'Машина больше не зарегистрирована в Deckhouse',
  'Its StaticInstance is not listed.': 'Его StaticInstance нет в списке.',
  '{installer} There, set the new image in `masterNodeGroup.instanceClass` with `dhctl config edit provider-cluster-configuration`.':
    '{installer} В нём задайте новый образ в `masterNodeGroup.instanceClass` командой `dhctl config edit provider-cluster-configuration`.',
  'Removes {names} from the cluster and wipes the machine.': 'Выводит {names} из кластера и очищает машину.',
  'Removes {names} from the cluster and wipes the machines.': 'Выводит {names} из кластера и очищает машины.',
  'The lost machine is powered off or deleted. {installer}': 'Потерянная машина обесточена или удалена. {installer}',
  'The snapshot. Everything that was written after it is lost.':
    'Снимок. Всё, что записано после него, будет потеряно.',
  'The snapshot. Everything written after it is lost. One master stays, and dhctl recreates the others.':
    'Снимок. Всё, что записано после него, будет потеряно. Один master-узел остаётся, остальные dhctl создаст заново.',
  'The snapshot. Everything written after it is lost. One master stays, and Deckhouse wipes the others.':
    'Снимок. Всё, что записано после него, будет потеряно. Один master-узел остаётся, остальные Deckhouse очистит.',
  '{installer} The other manifests of the change are applied, and a GitOps controller that applies them is paused.':
    '{installer} Остальные манифесты изменения применены, а GitOps-контроллер, если он их применяет, приостановлен.',
  'Machines for {names}. {more}': 'Машины для {names}. {more}',
  'Apply the other manifests of the change first. Pause any GitOps controller that applies them: it would revert these steps.':
    'Остальные манифесты изменения применены. GitOps-контроллер, если он их применяет, приостановлен: иначе он отменит эти шаги.',
  'In the installer: `dhctl converge`. It creates {names}. Answer no to prompts about any other machine.':
    'В установщике: `dhctl converge`. Будут созданы {names}. На вопрос о любой другой машине отвечайте «нет».',
  'In the installer: `dhctl converge`, unless it is already running. Answer yes to prompts about {name} and the number of masters, and no to those about other machines.':
    'В установщике: `dhctl converge`, если он ещё не запущен. На вопросы о {name} и о числе master-узлов отвечайте «да», о других машинах — «нет».',
  '{answers} Next: {next}. Do not answer the prompt for a machine until this script names it.':
    '{answers} Далее: {next}, каждый — когда его назовёт этот скрипт. До тех пор не отвечайте на вопрос о нём.',
  '{expected} A host without a StaticInstance is wiped in the next step.':
    '{expected} Хост без StaticInstance очистит следующий шаг.',
  '2 masters and an arbiter': '2 master-узла и арбитр',
  '1 master': '1 master-узел',
  '3 masters': '3 master-узла',
  '{count} masters': '{count} master-узлов',
  'Scales the cluster from {from} to {to}.': 'Меняет состав master-узлов: {from} → {to}.',
  'label the StaticInstance with node.deckhouse.io/allow-bootstrap=false, delete it while it is `Pending`, and lower the count':
    'поставьте на StaticInstance метку node.deckhouse.io/allow-bootstrap=false, удалите его в фазе `Pending` и уменьшите число',
  'label the StaticInstance with node.deckhouse.io/allow-bootstrap=false: Deckhouse cleans the host':
    'поставьте на StaticInstance метку node.deckhouse.io/allow-bootstrap=false: Deckhouse очистит хост',
  'Neither its StaticInstance nor the NodeGroup arbiter is listed.':
    'В списке нет ни его StaticInstance, ни NodeGroup arbiter.',
  'A directory `arbiter-*` in `~/.kvorum/backups`. It contains every Secret in the cluster.':
    'Каталог `arbiter-*` в `~/.kvorum/backups`. В нём все секреты кластера.',
  '`true`.': '`true`.',
  '`false`.': '`false`.',
  'remove the label node.deckhouse.io/allow-bootstrap: the machine joins as a new master':
    'снимите метку node.deckhouse.io/allow-bootstrap: машина присоединится как новый master-узел',
  'The phase is `Pending`. A master that dhctl has set up has no StaticInstance: apply one of its name, with the label node.deckhouse.io/allow-bootstrap=false.':
    'Фаза `Pending`. У master-узла, который установил dhctl, нет StaticInstance: примените его с именем хоста и меткой node.deckhouse.io/allow-bootstrap=false.',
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
  'Deckhouse has tasks in its queue. This is normal after a change: wait, then %s. If the queue does not empty: %s':
    'в очереди Deckhouse есть задачи. После изменений это нормально: подождите, затем %s. Если очередь не пустеет: %s',
  'cannot read the Deckhouse queue. See why: %s': 'не удалось получить очередь Deckhouse. Причину покажет %s',
  'Renews expired certificates on masters that were off for months.':
    'Обновляет истёкшие сертификаты master-узлов, которые месяцами были выключены.',
  'While they are valid: Deckhouse renews them automatically 30 days before they expire.':
    'Пока они действуют: Deckhouse сам обновляет их за 30 дней до конца срока.',
  'A date in the future for each of them.': 'У каждого дата окончания ещё не наступила.',
  'Repairs an API server that rejects its audit policy or another flag.':
    'Запускает API-сервер, который не принимает политику аудита или другой параметр.',
  'Correct the Secret `audit-policy` in `kube-system` now, or the ModuleConfig `control-plane-manager`. Otherwise Deckhouse writes the same flag again.':
    'Сразу исправьте секрет `audit-policy` в `kube-system` или ModuleConfig `control-plane-manager`, иначе Deckhouse снова запишет тот же параметр.',
  'The API server rejects one of its flags': 'API-сервер не принимает один из параметров',
  'A line with `audit policy`, or with `flag`. For anything else this is the wrong runbook.':
    'Строка с `audit policy` или `flag`. Если там что-то другое, этот скрипт не поможет.',
  'check the end of its log: an API server cannot start without etcd':
    'посмотрите конец его лога: без etcd API-сервер не запустится',
  '`ok`. The previous manifest is in /var/lib/kvorum/before-repair.':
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
    'У master-узла тот же CA, что в снимке, или прежние ключи найдены',
  'The folder has the file `same`, or the old keys. They come from `kubernetes.tar` next to the snapshot, or else from its Secret `d8-pki`.':
    'В каталоге есть файл `same` или прежние ключи. Они берутся из `kubernetes.tar` рядом со снимком, иначе из Secret `d8-pki` в нём.',
  'remove /var/lib/kvorum/keys-* on the master': 'удалите /var/lib/kvorum/keys-* на master-узле',
  'The master has the keys of the snapshot': 'На master-узле ключи кластера из снимка',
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
