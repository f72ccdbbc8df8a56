import type { RunbookCatalogue } from '../../catalogue';

export const DECKHOUSE: RunbookCatalogue = {
  'remove the annotation kvorum/group-after': 'удалите аннотацию kvorum/group-after',
  'remove the labels node.deckhouse.io/allow-bootstrap and kvorum/in-reserve from them':
    'снимите с них метки node.deckhouse.io/allow-bootstrap и kvorum/in-reserve',
  'Joins a host that the cluster cannot reach by SSH.': 'Добавляет узел, недоступный кластеру по SSH.',
  'For a host with a StaticInstance: Deckhouse sets it up automatically.':
    'Для хоста со StaticInstance: Deckhouse настроит его сам.',
  'The host can reach the masters, and your machine can reach the host. If the host has no SSH access at all, copy the bootstrap script to it another way and run it as root.':
    'Хосту доступны master-узлы, а вашей машине доступен хост. Если SSH на хост закрыт для всех, доставьте bootstrap-скрипт иначе и запустите его от root.',
  'the host that becomes a node': 'хост, который станет узлом',
  'The cluster has the bootstrap script of the group': 'В кластере есть bootstrap-скрипт группы',
  'The Secret is listed. Deckhouse creates it shortly after the NodeGroup is created.':
    'Secret есть в списке. Deckhouse создаёт его вскоре после создания NodeGroup.',
  'The host is unused or already joining this cluster': 'Хост свободен или уже добавляется в этот кластер',
  'The hostname is the one from the program, and there is no kubelet.conf.':
    'Имя хоста совпадает с указанным в программе, файла kubelet.conf нет.',
  'check `journalctl -u kvorum-bootstrap -u bashible` on the host. To remove the node again, run `remove-nodes`':
    'посмотрите на хосте `journalctl -u kvorum-bootstrap -u bashible`; узел убирает `remove-nodes`',
  'The host has run the bootstrap script and joined the cluster': 'Хост выполнил bootstrap-скрипт и стал узлом',
  '`kubectl get nodes` on your machine lists it.': 'Он виден в `kubectl get nodes` на вашей машине.',
  'The node is Ready, and the bootstrap script with its token is gone':
    'Узел в состоянии Ready, bootstrap-скрипт с токеном удалён',
  '`kubectl get nodes` on your machine shows it as Ready.':
    'В `kubectl get nodes` на вашей машине он в состоянии Ready.',
  'pass old if kubectl does not answer: dhctl then uses the machines recorded in the snapshot (default: new)':
    'укажите old, если kubectl не отвечает: dhctl продолжит с машинами из снимка (по умолчанию new)',
  'the master that is kept (default: the one that dhctl has set up)':
    'master-узел, который остаётся (по умолчанию тот, что установил dhctl)',
  'the node to adopt': 'узел, который передаётся Deckhouse',
  'the name of its SSHCredentials (default: {credentials})':
    'имя SSHCredentials для этого узла (по умолчанию {credentials})',
  'Puts static nodes that were set up by hand or by dhctl under Deckhouse management.':
    'Передаёт Deckhouse управление статическими узлами, которые настроил человек или dhctl.',
  'For a machine that is not a node yet: create a StaticInstance, and Deckhouse sets it up.':
    'Для машины, которая ещё не узел: создайте StaticInstance, и Deckhouse настроит её сам.',
  'SSHCredentials for the host in the cluster. Pause any GitOps controller that applies the manifests: it would lower the group count again, and Deckhouse would wipe a machine.':
    'SSHCredentials в кластере, с которыми Deckhouse зайдёт на хост. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он снова уменьшит число узлов группы, и Deckhouse очистит одну из машин.',
  'Set `bootstrapped: false` for the host in the program and run `kvorum accept` before you apply its manifests again. Then resume the GitOps controller.':
    'Укажите в программе `bootstrapped: false` для этого хоста и выполните `kvorum accept`, прежде чем снова применять манифесты. После этого GitOps-контроллер можно возобновить.',
  'Saves the data of the arbiter on your machine, after both masters were lost permanently.':
    'Сохраняет данные арбитра на ваш компьютер, когда оба master-узла потеряны безвозвратно.',
  'If a master can be powered on again: the cluster then recovers automatically. If etcd accepts writes, use `back-up`.':
    'Пока хотя бы один master-узел ещё можно включить: кластер восстановится сам. Пока etcd принимает записи: `back-up`.',
  'Private storage for a snapshot that contains every Secret. Make sure that nobody else can read it.':
    'Место для снимка, недоступное другим: в снимке все секреты.',
  'Make a new cluster, and restore the snapshot there by running `restore-cluster` with `--foreign`.':
    'Создайте новый кластер и восстановите в нём снимок: `restore-cluster` с `--foreign`.',
  'The static node group {group} must exist. Pause any GitOps controller that applies the manifests: it would revert these steps.':
    'Группа {group} для статических узлов. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Done. Resume the GitOps controller once the new lock is committed.':
    'Готово. Возобновите GitOps-контроллер, когда закоммитите новый lock-файл.',
  'Run `kvorum accept` and apply the manifests from the next synth. Then resume the GitOps controller.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза. После этого GitOps-контроллер можно возобновить.',
  'Recreates all master machines from a new image, one at a time.':
    'Заменяет машины всех master-узлов новыми, из нового образа, по одной.',
  'If a master is lost or broken, fix it first. To boot a new kernel of the same OS, use `restart-masters`.':
    'Если master-узел потерян или неисправен, сначала почините его. Чтобы загрузить новое ядро той же ОС, используйте `restart-masters`.',
  'The cluster now has one master. In the cloud, delete the other master machines and their kubernetes-data-N disks: if two of them start, they form the old cluster again. Then run replace-master for each. One dhctl converge recreates all of them.':
    'Теперь в кластере один master-узел. В облаке удалите машины остальных и их диски kubernetes-data-N: две такие машины вместе снова станут старым кластером. Затем запустите replace-master для каждого. Все машины создаст один dhctl converge.',
  'The cluster now has one master. Bring the other one back with replace-master, then the arbiter with replace-arbiter. Never power on both with their old disks: they would form the old cluster again.':
    'Теперь в кластере один master-узел. Верните второй через replace-master, затем арбитр через replace-arbiter. Не включайте их вместе со старыми дисками: они снова станут старым кластером.',
  'Removes a worker from the cluster and wipes its machine.': 'Выводит worker-узел из кластера и очищает его машину.',
  'Capacity for the Pods on the other workers. Pod data on local disks is lost: move replicated volumes first. Pause any GitOps controller that applies the manifests: it would revert these steps.':
    'Место для подов на остальных worker-узлах. Данные подов на дисках хоста будут потеряны: реплицируемые тома перенесите заранее. GitOps-контроллер, который применяет манифесты, приостановлен: иначе он отменит эти шаги.',
  'Replaces an etcd arbiter that is lost permanently.': 'Заменяет отказавший арбитр etcd.',
  'To replace a lost master, use `replace-master`. If a master is lost as well as the arbiter, use `recover-quorum`.':
    'Для замены потерянного master-узла используйте `replace-master`. Если потеряны и арбитр, и master-узел, используйте `recover-quorum`.',
  'A machine with the same address. The old one must be powered off or have its disk wiped. Both masters must stay up until the arbiter is replaced.':
    'Машина с тем же адресом. Старая должна быть выключена, либо её диск очищен. Пока арбитр не заменён, должны работать оба master-узла.',
  'If the master is healthy, reboot it with `restart-masters`. If quorum is lost, use `recover-quorum`.':
    'Исправный master-узел перезагружает `restart-masters`. Если потерян кворум, используйте `recover-quorum`.',
  'A machine with the same address. The old one must be powered off or have its disk wiped. A failed disk must be replaced.':
    'Машина с тем же адресом. Старая должна быть выключена, либо её диск очищен. Отказавший диск нужно заменить.',
  'If a master is lost, bring it back first.': 'Если master-узел потерян, сначала верните его.',
  'If a master or the arbiter is lost, run `replace-master` or `replace-arbiter` first. Do not remove a member while another is unreachable.':
    'Если потерян master-узел или арбитр, сначала выполните `replace-master` или `replace-arbiter`. Нельзя удалять участника, пока недоступен другой.',
  'A terminal and docker or podman, with which the script starts dhctl. Without them, or with `KVORUM_DHCTL=manual`, it prints the commands for a second terminal: fill in the uppercase placeholders.':
    'Терминал и docker или podman, с помощью которых скрипт запускает dhctl. Без них или с `KVORUM_DHCTL=manual` он выводит команды для второго терминала: замените в них слова, набранные заглавными буквами.',
  'A second terminal for the installer container: the script prints the commands. Workers in the zones that you remove are moved separately, through their own node groups.':
    'Второй терминал для контейнера установщика: команды выведет скрипт. Worker-узлы из зон, которые вы покидаете, переносятся отдельно, через свои группы узлов.',
  '{installer} First set the new image in `masterNodeGroup.instanceClass` with `dhctl config edit provider-cluster-configuration`.':
    '{installer} Сначала задайте новый образ в `masterNodeGroup.instanceClass` командой `dhctl config edit provider-cluster-configuration`.',
  '{task} The instance class needs these fields: `{fields}`.':
    '{task} В классе машин должны быть такие поля: `{fields}`.',
  '`dhctl converge` creates {names}.': '`dhctl converge` создаст {names}.',
  '`dhctl converge` removes {name}.': '`dhctl converge` удалит {name}.',
  '`dhctl converge` replaces the machine of {name}.': '`dhctl converge` заменит машину узла {name}.',
  'If ssh rejects the new host key of {name}, run `ssh-keygen -R` with its address. If `dhctl converge` was stopped, it has to run again.':
    'Если ssh не принимает новый ключ хоста {name}, выполните `ssh-keygen -R` с его адресом. Если `dhctl converge` был остановлен, его нужно запустить снова.',
  'In the cloud, delete the machine of {name} and its disk `kubernetes-data-N`, where N is the number at the end of its name. Then `dhctl converge` creates a new one.':
    'В облаке удалите машину {name} и её диск `kubernetes-data-N`, где N — номер в конце её имени. Затем `dhctl converge` создаст новую.',
  'each master whose machine and disk you have deleted': 'каждого master-узла, машину и диск которого вы удалили',
  '`dhctl terraform check` must find no changes. Only if it still lists {names}, `dhctl converge` has to run again.':
    '`dhctl terraform check` не должен находить изменений. Запускать `dhctl converge` снова нужно, только если в списке остаётся {names}.',
  'dhctl has nothing left to change': 'У dhctl не осталось изменений',
  '{task} Answer its prompts:': '{task} Отвечайте на его вопросы так:',
  'master names and their addresses, or a warning about SSH hosts: `y`. If a pair is wrong, press Ctrl-C: after `n`, dhctl continues without its checks':
    'имена master-узлов и их адреса или предупреждение о хостах SSH: `y`. Если пара неверна, нажмите Ctrl-C: после `n` dhctl продолжит без своих проверок',
  'the number of masters can break the cluster: `y`':
    'число master-узлов может сломать кластер (can break cluster): `y`',
  '{verb} objects, for {names}: `y`. The prompt names no machine: read the heading above its plan':
    '{verb} objects для {names}: `y`. Машина в вопросе не названа: смотрите заголовок над планом',
  '{verb} objects, for {names}: `n`, even if dhctl then reports an error. Each gets its own converge, after the checks of this runbook':
    '{verb} objects для {names}: `n`, даже если dhctl затем сообщит об ошибке. Для каждого узла будет свой converge, после проверок этого ранбука',
  'wait for another master to be ready: `y`': 'ждать ли готовности другого master-узла (wait for node): `y`',
  'continue without a full drain: `n`, and find out which Pod blocks it':
    'продолжить ли без полного drain: `n`, и выясните, какой под ему мешает',
  'any other machine, a node template, or taking a single master through three: `n`':
    'любая другая машина, шаблон узлов или временный переход с одного master-узла на три: `n`',
  'anything else: press Ctrl-C': 'любой другой вопрос: нажмите Ctrl-C',
  'This script cannot start dhctl, and will print its commands for a second terminal: %s':
    'Скрипт не может запустить dhctl и выведет его команды для второго терминала: %s',
  'The hourly converge stays off until this runbook has finished. To run dhctl yourself, set KVORUM_DHCTL=manual.':
    'Ежечасный converge остаётся выключенным, пока этот ранбук не завершится. Чтобы запускать dhctl самостоятельно, задайте KVORUM_DHCTL=manual.',
  'dhctl of an earlier run is still running. If the output of %s ends with a prompt, run: %s':
    'dhctl из прошлого запуска ещё работает. Если вывод %s заканчивается вопросом, выполните: %s',
  'another dhctl holds the Lease d8-converge-lock. If it was killed, the Lease expires within five minutes':
    'другой dhctl удерживает Lease d8-converge-lock. Если он был убит, Lease истечёт в течение пяти минут',
  'Deckhouse has not stopped the hourly converge yet': 'Deckhouse ещё не остановил ежечасный converge',
  'dhctl terraform check has no result. Its output ends with:':
    'dhctl terraform check не дал результата. Конец его вывода:',
  'dhctl would also change this, which is not part of the plan. Resolve it first:':
    'dhctl изменил бы и то, чего нет в плане. Сначала устраните эти расхождения:',
  'The settings were edited, but dhctl would not change %s.': 'Настройки изменены, но dhctl не собирается менять %s.',
  'dhctl is comparing the cloud with its settings': 'dhctl сравнивает облако со своими настройками',
  'dhctl is saving the new settings': 'dhctl сохраняет новые настройки',
  '      The API no longer answers at the address in the kubeconfig, so this run uses %s.':
    '      API больше не отвечает по адресу из kubeconfig, поэтому этот запуск использует %s.',
  '      Afterwards, run kvorum kubeconfig.': '      Затем выполните kvorum kubeconfig.',
  'dhctl would replace several masters at once, without the checks of this runbook. If old machines were counted as new, pass a later --since. Otherwise revert what has changed them:':
    'dhctl заменил бы сразу несколько master-узлов, без проверок этого ранбука. Если старые машины были приняты за новые, укажите более позднее --since. Иначе отмените то, что их изменило:',
  '      Starting dhctl converge:': '      Запускается dhctl converge:',
  '      dhctl has nothing to do for %s. If the wait below does not end, stop this script, and check the settings of dhctl.':
    '      dhctl не видит изменений для %s. Если ожидание ниже не закончится, остановите скрипт и проверьте настройки dhctl.',
  'dhctl has exited without finishing %s: it was declined or interrupted.':
    'dhctl завершился, не закончив работу с %s: изменение отклонено или прервано.',
  'dhctl has exited without finishing %s: it reported an error on the terminal (exit code %s).':
    'dhctl завершился, не закончив работу с %s: он вывел ошибку в терминал (код завершения %s).',
  'dhctl would not replace %s. Set the new image first, or pass an earlier --since.':
    'dhctl не собирается заменять %s. Сначала задайте новый образ или укажите более раннее --since.',
  '      Press Enter once the machine and its disk are deleted:':
    '      Нажмите Enter, когда машина и её диск будут удалены:',
  'If a master is lost or broken, fix it first. Otherwise `dhctl converge` would remove the healthy masters.':
    'Если master-узел потерян или неисправен, сначала почините его. Иначе `dhctl converge` удалит исправные master-узлы.',
  'If a master is lost, bring it back first. Do not remove a master while another is unreachable.':
    'Пока один из master-узлов потерян, сначала восстановите его. Нельзя удалять master-узел, пока недоступен другой.',
  'Upgrades Deckhouse from {from} to {to}.': 'Обновляет Deckhouse с {from} до {to}.',
  'If a master is lost, or a node does not receive configuration changes, fix that first.':
    'Пока один из master-узлов потерян или узел не получает изменений: сначала устраните это.',
  'A release channel that offers {to}. If objects other than ModuleConfigs use new fields, apply them after the upgrade: Deckhouse {from} may not support them.':
    'Канал обновлений, в котором есть {to}. Если объекты, кроме ModuleConfig, используют новые поля, применяйте их после обновления: Deckhouse {from} может их не поддерживать.',
  'the cluster has no release channel, so it never gets Deckhouse %s. Revert release in the program, add %s to its Deckhouse settings, and apply. Then raise release again':
    'у кластера нет канала обновлений, поэтому он не получит Deckhouse %s. Верните в программе прежний release, добавьте %s в настройки Deckhouse и примените. Затем снова повысьте release',
  'Run `kvorum accept`, and apply the manifests of the next synth.':
    'Выполните `kvorum accept` и примените манифесты следующего синтеза.',
  'The node can be adopted': 'Узел можно передать Deckhouse',
  'The node is Ready and has a group. The SSHCredentials exist, and the group count does not exceed its number of running StaticInstances.':
    'Узел Ready и входит в группу. SSHCredentials существует, а `count` группы не больше числа её работающих StaticInstance.',
  'The group selects its machines by a label': 'Группа выбирает свои машины по метке',
  'A selector is set. A group that has machines already is left unchanged.':
    'Селектор есть. Группа, в которой уже есть машины, остаётся как есть.',
  'not needed: the selector matches no machines yet': 'не нужен: селектор пока не выбирает ни одной машины',
  'The node has a StaticInstance': 'У узла есть StaticInstance',
  'It is listed.': 'Он есть в списке.',
  'delete the StaticInstance while its phase is `Pending`': 'удалите StaticInstance, пока он в фазе `Pending`',
  'The group count includes the node': 'Узел учтён в `count` группы',
  'The count is one more than the number of running StaticInstances in the group.':
    '`count` на единицу больше числа работающих StaticInstance группы.',
  'Deckhouse manages the machine, and the node is the same object as before':
    'Deckhouse управляет машиной, а узел прежний',
  'The phase is `Running`, and the age of the node is not reset.': 'Фаза `Running`, а возраст узла прежний.',
  'not needed. To take it out of the cluster, run `remove-nodes`':
    'не нужен. Чтобы вывести узел из кластера: `remove-nodes`',
  'An error: etcd has no leader. Check the masters too. If one of them is healthy, use `back-up`.':
    'Ошибка: у etcd нет лидера. Проверьте и master-узлы: если хотя бы один отвечает `healthy`, используйте `back-up`.',
  'The arbiter data is saved in a snapshot': 'Данные арбитра сохранены в снимок',
  'The snapshot is on your machine': 'Снимок лежит на вашем компьютере',
  'the data on the arbiter is unchanged': 'данные на арбитре не тронуты',
  'etcd on the arbiter is running again': 'etcd на арбитре снова работает',
  'An etcd process is running. It waits for a master to come back.':
    'Процесс etcd запущен. Он ждёт появления master-узла.',
  'The host is the etcd arbiter': 'Хост стал арбитром etcd',
  'The host is a node, and not yet the arbiter': 'Хост стал узлом, но ещё не арбитром',
  'The phase is `Running`, and the node is Ready.': 'Фаза `Running`, узел Ready.',
  'The line for this host shows `started` and has `false` at the end. `true` means a learner, which does not count toward quorum.':
    'В строке этого хоста `started` и `false` в конце. `true` означает learner, который в кворуме не учитывается.',
  'The arbiter group count includes the node': 'Узел учтён в `count` группы арбитра',
  '`1`.': '`1`.',
  'The arbiter has left etcd': 'Арбитр вышел из etcd',
  'restore the two labels that this step removed, and the node rejoins etcd':
    'верните узлу две метки, снятые этим шагом, и он снова войдёт в etcd',
  'apply the StaticInstance and the NodeGroup again': 'снова примените StaticInstance и NodeGroup',
  'nothing has happened to a master yet': 'с master-узлами ещё ничего не произошло',
  'The number of masters is set to {count}': 'Задано число master-узлов: {count}',
  'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set `masterNodeGroup.replicas` to {count}. If `externalIPAddresses` is set, it needs the same number of entries.':
    'В установщике: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте `masterNodeGroup.replicas: {count}`. Если есть `externalIPAddresses`, их должно быть столько же.',
  'restore the previous number of masters': 'верните прежнее число master-узлов',
  'The new image is set': 'Новый образ задан',
  'The new zones are set': 'Новые зоны заданы',
  'Automatic converge is disabled': 'Автоматический converge отключён',
  '`false`. If a GitOps controller applies the ModuleConfig `terraform-manager`, it must be paused.':
    '`false`. Если ModuleConfig `terraform-manager` применяет GitOps-контроллер, он должен быть приостановлен.',
  'restore the previous value of `autoConvergerEnabled`': 'верните прежнее значение `autoConvergerEnabled`',
  'This runbook no longer pauses the automatic converge':
    'Этот ранбук больше не приостанавливает автоматический converge',
  '`true`, or no output. If you had switched it off yourself before this runbook, it stays `false`.':
    '`true` или пусто. Если вы выключили его раньше сами, остаётся `false`.',
  'disable automatic converge again until `dhctl terraform check` finds no changes':
    'снова отключите автоматический converge, пока `dhctl terraform check` находит изменения',
  'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set `zones` to the list that the program has, including {zones}. If the next converge asks to change the subnets of these zones, answer `y`.':
    'В контейнере установщика: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте `zones` как в программе, среди них {zones}. Если следующий converge предложит изменить подсети этих зон, ответьте `y`.',
  'set the old zones again': 'верните прежние зоны',
  'Moves masters to other zones: {names}. Each gets a new machine and a new disk, one by one.':
    'Переносит master-узлы в другие зоны: {names}. Каждый по очереди получает новую машину и новый диск.',
  'In the installer container, check that `dhctl terraform check` finds no changes. Then run `dhctl config edit provider-cluster-configuration` and set the image in `masterNodeGroup.instanceClass` to {image}.':
    'В установщике: `dhctl terraform check` не находит изменений. Затем `dhctl config edit provider-cluster-configuration`: задайте в `masterNodeGroup.instanceClass` образ {image}.',
  'set the old image again': 'верните прежний образ',
  'restore the previous number of replicas, and run the runbook for that number':
    'верните прежнее число реплик и запустите ранбук для этого числа',
  'Another member is the etcd leader': 'Лидер etcd — другой участник',
  '`IS LEADER` is false on this host.': 'На этом хосте `IS LEADER` — false.',
  'The master has left etcd, and its node is gone': 'Master-узел вышел из etcd, и его узла больше нет',
  'restore the previous number of replicas, and run the runbook for that number: the master comes back as a new one':
    'верните прежнее число реплик и запустите ранбук для него: master-узел вернётся как новый',
  'The old machine has left etcd': 'Старая машина вышла из etcd',
  'let `dhctl converge` finish: it creates the new machine':
    'дайте `dhctl converge` закончить: он создаст новую машину',
  'The new machine is a master': 'Новая машина стала master-узлом',
  'run `dhctl converge` again: it resumes where it stopped':
    'запустите `dhctl converge` снова: он продолжит с того же места',
  'The Deckhouse queue is empty': 'Очередь Deckhouse пуста',
  'The last line is `no tasks to handle`. If a task fails again and again, fix it first.':
    'Последняя строка — `no tasks to handle`. Если какая-то задача раз за разом завершается ошибкой, сначала устраните причину.',
  'The arbiter works: etcd, node': 'Арбитр работает: etcd, узел',
  'Every endpoint of etcd is healthy, and kubectl on a master shows that the node is Ready.':
    'Каждый адрес etcd отвечает `healthy`, и по данным master-узла узел Ready.',
  'investigate the arbiter before you touch a master: `journalctl -u kubelet`, `crictl ps -a`':
    'разберитесь с арбитром, прежде чем трогать master-узлы: `journalctl -u kubelet`, `crictl ps -a`',
  'Each of the other masters is healthy': 'Каждый из остальных master-узлов исправен',
  'The local etcd and API server respond on each of them. If one does not, do not remove any other master.':
    'На каждом отвечают локальные etcd и API-сервер. Если хотя бы один не отвечает, удалять другие master-узлы нельзя.',
  'High availability is on': 'Режим высокой доступности включён',
  'High availability is off': 'Режим высокой доступности выключен',
  'turn it off again': 'выключите его снова',
  'turn it on again': 'включите его снова',
  'Every node has Kubernetes {oldest} or later': 'На каждом узле Kubernetes {oldest} или новее',
  'No node has an older version. Deckhouse {release} does not run with older versions: raise `kubernetesVersion` first.':
    'Узлов с более старой версией нет. Deckhouse {release} с ними не работает: сначала поднимите `kubernetesVersion`.',
  'Deckhouse {release} is installed': 'Deckhouse {release} установлен',
  'The release shows `Deployed`. If it shows `Pending`, the message next to it gives the reason: an update window, or a requirement that the cluster does not meet.':
    'У релиза статус `Deployed`. Если статус `Pending`, сообщение рядом указывает причину: окно обновлений или невыполненное требование.',
  'not possible: Deckhouse does not go back to an older minor version':
    'невозможен: Deckhouse не возвращается к более старой минорной версии',
  'The dhctl state is saved in a file on your machine': 'Состояние dhctl сохранено в файл на вашем компьютере',
  'The file exists. It contains the cloud credentials.': 'Файл существует. В нём учётные данные облака.',
  'The dhctl state lists the current machines': 'В состоянии dhctl указаны текущие машины',
  'The file has been renamed and now ends with `.done`.': 'Файл переименован: его имя кончается на `.done`.',
  'apply the file again, before the next `dhctl converge`': 'примените файл снова до следующего `dhctl converge`',
  'The target node group can accept these hosts': 'Целевая группа узлов может принять эти хосты',
  'The type of the group is `Static` or `CloudStatic`, and none of the hosts has a StaticInstance.':
    'Тип группы — `Static` или `CloudStatic`, и ни у одного из хостов нет StaticInstance.',
  'No control plane runs on the host': 'На хосте не работает control plane',
  'The control plane manifests are gone, and their processes exit within a minute.':
    'Манифестов control plane не осталось, их процессы завершаются в течение минуты.',
  'not possible: to make the host a master again, add it as a new one':
    'невозможен: чтобы хост снова стал master-узлом, добавьте его как новый',
  'The keys and data of the cluster are removed from the host': 'Ключи и данные кластера удалены с хоста',
  'Only the certificate `ca.crt` remains, and there is nothing in the folder of etcd data.':
    'Только сертификат `ca.crt`, каталог etcd пуст.',
  'The node is Ready, and its group is {group}. Deckhouse assigns the role shortly afterwards.':
    'Узел Ready, его группа — {group}. Роль Deckhouse назначит чуть позже.',
  'give the node the label of another group': 'поставьте узлу метку другой группы',
  'Deckhouse releases the other machines': 'Deckhouse освобождает остальные машины',
  'The label is set. Deckhouse wipes the machine as soon as it is reachable. A machine without a StaticInstance is left alone.':
    'Метка есть. Deckhouse очистит машину, как только она ответит. Машины без StaticInstance он не трогает.',
  'The Node objects of the other machines are deleted': 'Объекты Node остальных машин удалены',
  'They are not listed.': 'Их нет в списке.',
  'each Node object is recreated when its machine rejoins': 'узел появится снова, когда его машина присоединится',
  'The output is the same on your machine and on the master. If kubectl does not work on the master, take the addresses of the lost masters out of the files in /etc/kubernetes/kubernetes-api-proxy.':
    'Вывод на вашем компьютере и на master-узле совпадает. Если kubectl на master-узле не работает, уберите адреса потерянных master-узлов из файлов в /etc/kubernetes/kubernetes-api-proxy.',
  'Deckhouse releases the lost machine': 'Deckhouse освобождает потерянную машину',
  'The node of the lost machine is deleted from the cluster': 'Узел потерянной машины удалён из кластера',
  'The machine has a pending StaticInstance': 'У машины есть StaticInstance в фазе Pending',
  'the cluster works without this machine': 'кластер работает и без этой машины',
  'The master group count includes the machine': 'Машина учтена в `count` группы master',
  'The count equals the number of master StaticInstances.': '`count` равен числу StaticInstance master-узлов.',
  'lower the group count again while the machine is still `Pending`':
    'снова уменьшите `count` группы, пока машина в фазе `Pending`',
  'The StaticInstance has no label left over from this runbook': 'На StaticInstance не осталось метки этого ранбука',
  'The column is empty.': 'Столбец пуст.',
  'Spare machines are blocked from joining': 'Резервным машинам запрещено присоединяться',
  'Every other StaticInstance in the phase `Pending` has the label, with the value `false`.':
    'У каждого другого StaticInstance в фазе `Pending` есть эта метка со значением `false`.',
  'Spare machines are available again': 'Резервные машины снова доступны',
  'The list is empty.': 'Список пуст.',
  'No etcd process, kubelet or container is running. Unreachable masters must be powered off.':
    'Нет ни процессов etcd, ни kubelet, ни контейнеров. Недоступные master-узлы должны быть выключены.',
  'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests, remove the empty folder, and run `systemctl enable --now kubelet bashible.timer`':
    'верните файлы из /etc/kubernetes/stopped в /etc/kubernetes/manifests, удалите пустой каталог и выполните `systemctl enable --now kubelet bashible.timer`',
  'Set up a machine with an operating system that Deckhouse supports. Add the user and the key of its SSHCredentials.':
    'Установите машину с ОС, которую поддерживает Deckhouse, с пользователем и ключом из её SSHCredentials.',
  'not possible: the previous data on the host is gone': 'невозможен: прежние данные на хосте удалены',
  'The StaticInstance and its SSHCredentials are listed.': 'В списке есть StaticInstance и его SSHCredentials.',
  'delete the StaticInstance': 'удалите StaticInstance',
  'The master group count includes all of them': 'Все они учтены в `count` группы master',
  'lower the group count again while the StaticInstances are still `Pending`':
    'снова уменьшите `count` группы, пока эти StaticInstance в фазе `Pending`',
  'The phase is `Running`. The etcd member line for this host shows `started` and has `false` at the end. `true` means a learner, which does not count toward quorum.':
    'Фаза `Running`. В списке участников etcd у этого хоста `started` и `false` в конце. `true` означает learner, который в кворуме не учитывается.',
  'The host has left etcd': 'Хост вышел из etcd',
  'The member is no longer listed. If the list is empty or the command fails, run it again.':
    'Участника больше нет в списке. Если список пуст или команда завершилась ошибкой, повторите её.',
  'restore the three labels that this step removed, and the node rejoins etcd':
    'верните узлу три метки, снятые этим шагом, и он снова войдёт в etcd',
  'Deckhouse has cleaned the host': 'Deckhouse очистил хост',
  'The phase is `Pending`, and the node is not listed.': 'Фаза `Pending`, узла нет в списке.',
  'the host is empty after the wipe; you can add it again as a new one':
    'хост очищен; его можно добавить снова как новый',
  'Deckhouse will not replace the host': 'Deckhouse не будет искать замену хосту',
  'Its StaticInstance is not listed, and the count of the group is lower by one.':
    'Его StaticInstance нет в списке, а число в группе на единицу меньше.',
  'apply the StaticInstance again': 'примените StaticInstance снова',
  'The new count of its group is noted in an annotation': 'Новое число узлов группы записано в аннотацию',
  'The name of the group, and its current count minus one. A host without a StaticInstance needs no annotation.':
    'Имя группы и число на единицу меньше нынешнего. Хосту без StaticInstance аннотация не нужна.',
  'No file or service of the cluster is left on the host': 'На хосте не осталось файлов и служб кластера',
  '/var/lib/bashible no longer exists. The host reboots once more.':
    'Нет /var/lib/bashible. Хост перезагрузится ещё раз.',
  'The group count is lowered by one': '`count` группы уменьшен на единицу',
  'The count matches the one recorded earlier.': '`count` совпадает с записанным ранее.',
  'raise the count again: Deckhouse then uses a machine in reserve':
    'увеличьте число снова: Deckhouse возьмёт машину из резерва',
  'The machine is no longer registered in Deckhouse': 'Машина больше не зарегистрирована в Deckhouse',
  'Its StaticInstance is not listed.': 'Его StaticInstance нет в списке.',
  'Removes {names} from the cluster and wipes the machine.': 'Выводит {names} из кластера и очищает машину.',
  'Removes {names} from the cluster and wipes the machines.': 'Выводит {names} из кластера и очищает машины.',
  'The lost machine is powered off or deleted. {installer}': 'Потерянная машина обесточена или удалена. {installer}',
  'The snapshot. Everything that was written after it is lost.':
    'Снимок. Всё, что записано после него, будет потеряно.',
  'The snapshot. Everything written after it is lost. One master is kept, and dhctl recreates the others.':
    'Снимок. Всё, что записано после него, будет потеряно. Один master-узел остаётся, остальные dhctl создаст заново.',
  'The snapshot. Everything written after it is lost. One master is kept, and Deckhouse wipes the others.':
    'Снимок. Всё, что записано после него, будет потеряно. Один master-узел остаётся, остальные Deckhouse очистит.',
  '{installer} Apply the other manifests of the change first, and pause any GitOps controller that applies them.':
    '{installer} Остальные манифесты изменения применены, а GitOps-контроллер, если он их применяет, приостановлен.',
  'Machines for {names}. {more}': 'Машины для {names}. {more}',
  'Apply the other manifests of the change first. Pause any GitOps controller that applies them: it would revert these steps.':
    'Остальные манифесты изменения применены. GitOps-контроллер, если он их применяет, приостановлен: иначе он отменит эти шаги.',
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
  'The StaticInstance of the host and the NodeGroup `arbiter` are no longer listed.':
    'В списке нет ни его StaticInstance, ни NodeGroup arbiter.',
  'A directory `arbiter-*` in `~/.kvorum/backups`. It contains every Secret in the cluster.':
    'Каталог `arbiter-*` в `~/.kvorum/backups`. В нём все секреты кластера.',
  '`true`.': '`true`.',
  '`false`.': '`false`.',
  'remove the label node.deckhouse.io/allow-bootstrap: the machine joins as a new master':
    'снимите метку node.deckhouse.io/allow-bootstrap: машина присоединится как новый master-узел',
  'The phase is `Pending`. A master that dhctl has set up has no StaticInstance. Create one, with the host name as the value of its `name`, and the label node.deckhouse.io/allow-bootstrap=false.':
    'Фаза `Pending`. У master-узла, который установил dhctl, нет StaticInstance: примените его с именем хоста и меткой node.deckhouse.io/allow-bootstrap=false.',
  'The phase is `Pending`. An arbiter that was set up by hand has no StaticInstance. Create one, with the host name as the value of its `name`, and the label node.deckhouse.io/allow-bootstrap=false.':
    'Фаза `Pending`. У арбитра, которого устанавливали вручную, нет StaticInstance: примените его с именем хоста и меткой node.deckhouse.io/allow-bootstrap=false.',
  '/var/lib/etcd/member and /var/lib/bashible no longer exist. The old etcd data is in /var/lib/etcd-old.':
    'Нет ни /var/lib/etcd/member, ни /var/lib/bashible. Данные etcd лежат в /var/lib/etcd-old.',
  'Deckhouse should have renewed it. See why it has not: %s':
    'Deckhouse должен был обновить его сам. Почему не обновил, покажет %s',
  'Delete its machine in the cloud. Deckhouse makes a new one, or else dhctl converge does':
    'Удалите его машину в облаке: новую создаст Deckhouse, а если нет, то dhctl converge',
  'Deckhouse may not use %s until you finish remove-nodes or adopt-nodes':
    'Deckhouse не может использовать %s, пока не завершён remove-nodes или adopt-nodes',
  'Deckhouse has tasks in its queue. This is normal after a change: wait, then %s. If the queue does not empty: %s':
    'в очереди Deckhouse есть задачи. После изменений это нормально: подождите, затем %s. Если очередь не пустеет: %s',
  'cannot read the Deckhouse queue. See why: %s': 'не удалось получить очередь Deckhouse. Причину покажет %s',
  'Renews expired certificates on masters that were off for months.':
    'Обновляет истёкшие сертификаты master-узлов, которые месяцами были выключены.',
  'If the certificates are still valid: Deckhouse renews them automatically 30 days before they expire.':
    'Если сертификаты ещё действуют: Deckhouse сам обновляет их за 30 дней до конца срока.',
  'Every expiry date is in the future.': 'У каждого дата окончания ещё не наступила.',
  'Repairs an API server that rejects its audit policy or another flag.':
    'Запускает API-сервер, который не принимает политику аудита или другой параметр.',
  'Correct the Secret `audit-policy` in `kube-system` or the ModuleConfig `control-plane-manager` right away. Otherwise Deckhouse writes the same flag again.':
    'Сразу исправьте секрет `audit-policy` в `kube-system` или ModuleConfig `control-plane-manager`, иначе Deckhouse снова запишет тот же параметр.',
  'The API server rejects one of its flags': 'API-сервер не принимает один из параметров',
  'The log has a line with `audit policy` or `flag`. If it shows another error, this runbook will not help.':
    'Строка с `audit policy` или `flag`. Если там что-то другое, этот скрипт не поможет.',
  'check the end of the API server log. Also check etcd: an API server cannot start without it':
    'посмотрите конец лога API-сервера. Проверьте и etcd: без него API-сервер не запустится',
  '`ok`. The previous manifest is in /var/lib/kvorum/before-repair.':
    '`ok`. Прежний манифест лежит в /var/lib/kvorum/before-repair.',
  'move the manifest back from /var/lib/kvorum/before-repair': 'верните манифест из /var/lib/kvorum/before-repair',
  'Copy the newest of these to /etc/kubernetes/manifests: %s':
    'Скопируйте самый новый из этих файлов в /etc/kubernetes/manifests: %s',
  '{back}. Remove the annotation node-manager.deckhouse.io/fencing-disable from the nodes that have kvorum.io/fencing':
    '{back}. Снимите аннотацию node-manager.deckhouse.io/fencing-disable с узлов, у которых есть kvorum.io/fencing',
  'Node fencing is active again': 'Fencing узлов снова работает',
  'All nodes are Ready. A node with fencing enabled halts when it cannot reach the API, and you must restart it manually.':
    'Все узлы в состоянии Ready. Узел с fencing останавливается, пока нет API, и его нужно перезапустить вручную.',
  'No node has an older version. Deckhouse upgrades the control plane first, then the nodes. A group with `approvalMode: Manual` may wait for your approval.':
    'Узлов с более старой версией нет. Deckhouse сначала обновляет control plane, затем узлы. Группа с `approvalMode: Manual` может ждать вашего подтверждения.',
  'The master has the CA of the snapshot, or the old keys are available':
    'У master-узла тот же CA, что в снимке, или прежние ключи найдены',
  'The directory has the file `same` (the CAs match) or the old keys. The keys are taken from `kubernetes.tar` next to the snapshot or, failing that, from the Secret `d8-pki` in the snapshot.':
    'В каталоге есть файл `same` (CA совпадают) или прежние ключи. Они берутся из `kubernetes.tar` рядом со снимком, иначе из Secret `d8-pki` в нём.',
  'remove /var/lib/kvorum/keys-* on the master': 'удалите /var/lib/kvorum/keys-* на master-узле',
  'The master has the keys of the snapshot': 'На master-узле ключи кластера из снимка',
  '`OK`. If the keys were replaced, the former files are in `kubernetes.tar` next to the old etcd data.':
    '`OK`. Если ключи заменены, прежние файлы лежат в `kubernetes.tar` рядом со старыми данными etcd.',
  'unpack kubernetes.tar from the folder of the old etcd data, and move that data back':
    'распакуйте kubernetes.tar из каталога старых данных etcd и верните эти данные',
  '{old} If the NodeGroup `master` has `cloudInstances`, the provider has been migrated. Then {migrated}':
    '{old} Если у NodeGroup `master` есть `cloudInstances`, провайдер уже мигрировал. Тогда {migrated}',
  'set its `minPerZone` and `maxPerZone` to {count}, and edit the old configuration too if it still exists.':
    'задайте в ней `minPerZone` и `maxPerZone` равными {count} и измените прежнюю конфигурацию тоже, если она ещё существует.',
  'set the image in the instance class that the NodeGroup references instead.':
    'вместо этого задайте образ в инстанс-классе, на который она ссылается.',
  'set its `cloudInstances.zones` instead.': 'вместо этого задайте в ней `cloudInstances.zones`.',
  'Deckhouse owns its manifest, so never empty its data directory by hand. Use %s':
    'Его манифестом управляет Deckhouse, поэтому не очищайте каталог данных вручную. Используйте %s',
  'bashible.timer is off, so Deckhouse does not configure this node. Start it: %s':
    'bashible.timer выключен, поэтому Deckhouse не настраивает этот узел. Запустите его: %s',
  'it lacks the %s %s of its NodeGroup. Deckhouse should set it within a minute. If it does not: %s':
    'на узле нет %s %s из его NodeGroup. Deckhouse должен исправить это за минуту. Если нет: %s',
  'some nodes of the NodeGroup %s do not have its latest configuration. They may wait for an approval. See %s':
    'у части узлов NodeGroup %s не последняя конфигурация. Возможно, они ждут подтверждения. См. %s',
};
