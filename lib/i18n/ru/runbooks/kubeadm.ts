import type { RunbookCatalogue } from '../../catalogue';

export const KUBEADM: RunbookCatalogue = {
  'finish the rotation, then rotate to the former key; never take a key out of the file by hand':
    'завершите ротацию, затем выполните ротацию на прежний ключ; не удаляйте ключи из файла вручную',
  'The API server can read with the new key': 'API-сервер умеет читать новым ключом',
  'The API server writes with the new key': 'API-сервер шифрует новым ключом',
  'The API server has only the new key': 'У API-сервера остался только новый ключ',
  'Re-encrypts all Secrets with a new key and removes the old key from the masters.':
    'Перешифровывает все Secret новым ключом и убирает старый ключ с master-узлов.',
  'A backup of the new key. Each API server restarts three times.':
    'Резервная копия нового ключа. Каждый API-сервер перезапускается трижды.',
  'the file with the new key (the one that the synth has written)': 'файл с новым ключом (тот, что записал synth)',
  'Run `kvorum accept` and the program, and make a new snapshot of etcd now. Keep the old key for as long as you keep older snapshots.':
    'Выполните `kvorum accept`, запустите программу и сразу сделайте новый снимок etcd. Храните старый ключ, пока храните прежние снимки.',
  'The masters have no other keys than these two': 'На master-узлах нет других ключей, кроме этих двух',
  'The old key, and the new one if a rotation has begun.': 'Старый ключ, а если ротация уже начата, то и новый.',
  'The keys in this order: {keys}. The API server has restarted since.':
    'Ключи в таком порядке: {keys}. После этого API-сервер перезапустился.',
  'Every Secret is encrypted with the new key': 'Все Secret зашифрованы новым ключом',
  'No error. Do not go on after one: a Secret that keeps the old key would be lost.':
    'Ни одной ошибки. После ошибки не продолжайте: Secret, оставшийся со старым ключом, будет потерян.',
  'The masters have the key of the snapshot': 'На master-узлах есть ключ этого снимка',
  'The key that the cluster had when the snapshot was made.': 'Ключ, который был у кластера в момент снимка.',
  'Updates the operating system of the masters, one at a time.':
    'Обновляет операционную систему master-узлов по одному.',
  'Automatic reboots are disabled on the masters': 'Автоматическая перезагрузка master-узлов отключена',
  'Flatcar: `masked`. Fedora CoreOS: `enabled = false`.': 'Во Flatcar: `masked`. В Fedora CoreOS: `enabled = false`.',
  'unmask locksmithd.service, or remove /etc/zincati/config.d/90-reboots.toml':
    'снимите маску с locksmithd.service или удалите /etc/zincati/config.d/90-reboots.toml',
  'The host has looked for an update': 'Хост проверил наличие обновления',
  'A new release waits for the next boot. If there is none, go on with the next master.':
    'Новый релиз ждёт перезагрузки. Если его нет, переходите к следующему master-узлу.',
  'the host runs its old release until it reboots': 'до перезагрузки хост работает на старом релизе',
  'No update waits for a reboot': 'Нет обновления, которое ждёт перезагрузки',
  'The host has not gone back to its old release': 'Хост не откатился на старый релиз',
  'The release that was waiting.': 'Релиз, который ждал перезагрузки.',
  'find out why the release does not boot before you update another master: `journalctl -b -1`':
    'прежде чем обновлять следующий master-узел, выясните, почему релиз не загружается: `journalctl -b -1`',
  'The API server shows a certificate with the new names': 'API-сервер предъявляет сертификат с новыми именами',
  'All names and addresses of `certSANs`.': 'Все имена и адреса из `certSANs`.',
  'Updates the etcd member list on the API servers, one at a time.':
    'Обновляет список участников etcd на API-серверах, по одному.',
  'For the members themselves: `scale-masters` or `replace-master` of the etcd.':
    'Для самих участников: `scale-masters` или `replace-master` этого etcd.',
  'The new members serve already, and the old ones still do.': 'Новые участники уже работают, а старые ещё работают.',
  'You can now remove members that are not in the list. If the etcd `scale-masters` runbook is waiting, it continues automatically.':
    'Участников, которых нет в списке, теперь можно удалить. Если `scale-masters` этого etcd ждёт, он продолжит сам.',
  'Applies new settings to the API server, scheduler and controller manager, one master at a time.':
    'Применяет новые настройки API-сервера, планировщика и менеджера контроллеров на master-узлах, по одному.',
  'For a new version: `upgrade-kubernetes`. While a master is lost: `replace-master`.':
    'Для новой версии: `upgrade-kubernetes`. Пока один из master-узлов потерян: `replace-master`.',
  'Repairs an API server that fails to start after an audit policy change.':
    'Запускает API-сервер, который не стартует после изменения политики аудита.',
  'It logs the metadata of every request now. Check your own policy with `kvorum audit check`, then put it back.':
    'Теперь он пишет метаданные каждого запроса. Проверьте свою политику через `kvorum audit check` и верните её.',
  'Renews the certificates of the control plane for another year.': 'Продлевает сертификаты control plane ещё на год.',
  'For the CAs themselves: they last for ten years. kubelets renew their own certificates.':
    'Для самих центров сертификации: они действуют десять лет. Свои сертификаты kubelet обновляет сам.',
  'Upgrades Kubernetes from {from} to {version}: first the masters, then the nodes, one at a time.':
    'Обновляет Kubernetes с {from} до {version}: сначала master-узлы, затем остальные, по одному.',
  'While a master is lost: `replace-master`. For two minor versions: one at a time.':
    'Пока один из master-узлов потерян: `replace-master`. Через версию: по очереди, сначала до промежуточной.',
  'kubeadm and kubelet {version}, and its images in a registry that the hosts can reach. Afterwards every node is uncordoned, including any that you had cordoned.':
    'kubeadm и kubelet {version}, а также образы этой версии в доступном хостам registry. После обновления cordon снимается со всех узлов, даже если его ставили вы.',
  '`ok`. The rejected policy is in /var/lib/kvorum. `kvorum audit check` shows what is wrong with it.':
    '`ok`. Отклонённая политика сохранена в /var/lib/kvorum. Ошибки в ней покажет `kvorum audit check`.',
  'look for another reason: `crictl logs` of the API server': 'ищите другую причину: `crictl logs` API-сервера',
  'The certificates of the host are new': 'Сертификаты хоста обновлены',
  'A year is left for each of them. The old ones are in /var/lib/kvorum.':
    'Каждый действует ещё год. Старые лежат в /var/lib/kvorum.',
  'Each is valid for a year, except the etcd client certificate of the API server, which the etcd CA signs.':
    'Каждый действует ещё год, кроме сертификата, с которым API-сервер подключается к etcd: его выпускает центр сертификации etcd.',
  'Everything on the host works with the new certificates': 'Всё на хосте работает с новыми сертификатами',
  'All four were started after the renewal.': 'Все четыре запущены после обновления.',
  'move what is in /etc/kubernetes/stopped back to /etc/kubernetes/manifests':
    'верните всё из /etc/kubernetes/stopped в /etc/kubernetes/manifests',
  'The cluster has the new kubeadm settings': 'В кластере сохранены новые настройки kubeadm',
  'The settings of the program, with the version of Kubernetes that the cluster has.':
    'Настройки программы, с той версией Kubernetes, которая есть в кластере.',
  'the old settings are in `~/.kvorum`: write them into the ConfigMap kubeadm-config again; nothing was restarted yet':
    'старые настройки лежат в `~/.kvorum`: верните их в ConfigMap kubeadm-config; ничего ещё не перезапущено',
  'The control plane of the host has the new settings': 'Control plane на хосте работает с новыми настройками',
  'All three have restarted with the flags from the new manifests.':
    'Все три запущены заново, с флагами из новых манифестов.',
  'Every master can reach the members in the new list, and they belong to the same etcd cluster':
    'Участники из нового списка доступны каждому master-узлу и входят в тот же кластер etcd',
  'Let the new members join first, and keep the old ones: `scale-masters` of the etcd does it, and then waits for this runbook.':
    'Сначала присоедините новых участников, а старых не удаляйте: `scale-masters` этого etcd так и делает, а затем ждёт этот ранбук.',
  'The kubeadm configuration has the new list': 'В конфигурации kubeadm новый список',
  'The new list in `etcd.external.endpoints`.': 'Новый список в `etcd.external.endpoints`.',
  'write the old list there': 'верните туда старый список',
  'The API server lists both the old and the new members': 'У API-сервера указаны и старые, и новые участники',
  'The API server has the new list of members': 'У API-сервера новый список участников',
  'The process itself has these members in its flags. It restarts within a minute.':
    'Эти участники есть в параметрах самого процесса. Он перезапускается в течение минуты.',
  'The host is in the list, `started` and `false` at the end.': 'Хост есть в списке: `started` и `false` в конце.',
  'The node is Ready, without a role.': 'Узел Ready, без роли.',
  'drain it, and run `kubeadm reset` on it': 'выведите узел и выполните на нём `kubeadm reset`',
  'Leave the kubelet as it is for now.': 'Сам kubelet пока не трогайте.',
  'The control plane of the host is {version}': 'Control plane на хосте обновлён до {version}',
  'The images of all three have the new version. kubeadm waits up to five minutes for each part, and puts the old ones back when one does not start.':
    'У всех трёх образы новой версии. kubeadm ждёт каждую часть до пяти минут и возвращает старые, если какая-то не запустилась.',
  'the old manifests are in /etc/kubernetes/tmp; masters of both versions work together':
    'старые манифесты лежат в /etc/kubernetes/tmp; master-узлы обеих версий работают вместе',
  'The runbook restarts it.': 'Перезапустит его ранбук.',
  'The kubelet of the host is {version}': 'kubelet хоста обновлён до {version}',
  'The node is Ready, with the new version.': 'Узел Ready, версия новая.',
  'install the old kubelet, and restart it': 'установите старый kubelet и перезапустите его',
  'The node has the role `control-plane`.': 'У узла роль `control-plane`.',
  'a retry continues from the failed attempt; to give up, run `kubeadm reset` on the host':
    'повторный запуск продолжит неудачную попытку; чтобы отказаться, выполните на хосте `kubeadm reset`',
  'No manifest of the API server is left.': 'Манифеста API-сервера не осталось.',
  'All three were started after the renewal.': 'Все три запущены после обновления.',
  'The API server of another master answers': 'API-сервер другого master-узла отвечает',
  '`ok` from at least one other master.': 'Хотя бы один другой master-узел отвечает `ok`.',
  'bring another master back first': 'сначала верните другой master-узел',
  'The host does not hold the API virtual IP': 'На хосте нет виртуального IP-адреса API',
  'keepalived is inactive.': 'keepalived остановлен.',
  'systemctl enable --now keepalived': 'systemctl enable --now keepalived',
  'The host is no longer a worker': 'Хост больше не worker-узел',
  'No kubelet.conf is left.': 'Файла kubelet.conf нет.',
  'Moves {names} to new machines at other addresses, one at a time.':
    'Переносит {names} на новые машины с другими адресами, по одному.',
  'While a master is lost: `replace-master` comes first, with `--address` and its new address.':
    'Если master-узел потерян, сначала `replace-master` с `--address` и его новым адресом.',
  'Subnets for the new machines: `apply.sh` creates them. With three masters, both others must stay up while one moves. Pod data on worker disks is lost.':
    'Подсети для новых машин: их создаёт `apply.sh`. Если master-узлов три, то, пока переезжает один, ни один из двух других не должен отказать. Данные подов на дисках worker-узлов будут потеряны.',
  'Run `kvorum accept`, and run the program again. The next `apply.sh` removes subnets that are empty.':
    'Выполните `kvorum accept` и снова запустите программу. Следующий `apply.sh` удалит опустевшие подсети.',
  'Its old machine and disk are no longer needed. Run `../apply.sh --replace {name}` from the directory of this runbook, or in your deployment pipeline. The new machine has the address {address}. Without Terraform, boot a machine at that address with the Ignition config of this host.':
    'Старая машина и её диск больше не нужны. Выполните `../apply.sh --replace {name}` в каталоге этого ранбука или в конвейере развёртывания. Адрес новой машины: {address}. Без Terraform загрузите машину с этим адресом и конфигурацией Ignition этого хоста.',
  'The host knows the new addresses': 'Хост знает новые адреса',
  'No line: no file has an old address.': 'Ни одной строки: старых адресов в файлах нет.',
  'an old address is harmless: the load balancer skips it': 'старый адрес не вредит: балансировщик его пропускает',
  'Takes a worker out of the cluster.': 'Выводит worker-узел из кластера.',
  'Takes {names} out of the cluster.': 'Выводит {names} из кластера.',
  'Capacity for the Pods on the other workers. Pod data on local disks is lost: move replicated volumes first.':
    'Место для подов на остальных worker-узлах. Данные подов на дисках хоста будут потеряны: реплицируемые тома перенесите заранее.',
  'Run `kvorum accept`, and run the program again. If Terraform has made the machine, the next `apply.sh` destroys it, and asks first.':
    'Выполните `kvorum accept` и снова запустите программу. Если машину создал Terraform, следующий `apply.sh` удалит её, но сначала спросит.',
  'Boot a machine with the Ignition config of this host. It joins automatically.':
    'Загрузите машину с конфигурацией Ignition этого хоста. Она присоединится сама.',
  'Install the operating system, and log in once with ssh to confirm its host key.':
    'Установите операционную систему и один раз войдите по ssh, чтобы подтвердить ключ хоста.',
  'The balancers of all hosts know the masters': 'Балансировщики всех хостов знают актуальные master-узлы',
  'The host has its packages, files and services': 'На хосте есть нужные пакеты, файлы и службы',
  'No differences are listed.': 'Список различий пуст.',
  'the previous files are in /var/lib/kvorum/replaced': 'прежние файлы находятся в /var/lib/kvorum/replaced',
  'Run `kvorum accept`, the synth, and then `apply.sh`, which delivers the other files of the new version.':
    'Выполните `kvorum accept`, синтез и затем `apply.sh`: он доставит остальные файлы новой версии.',
  'it keeps the bootstrap token valid, although the program does not accept joins. Run: %s':
    'узел продлевает bootstrap-токен, хотя программа не разрешает присоединение. Выполните: %s',
  'Install a machine as you have installed the other masters, up to `kubeadm join`.':
    'Установите машину так же, как остальные master-узлы, до `kubeadm join`.',
  'write the old list into /etc/kubernetes/manifests/kube-apiserver.yaml: the old members still serve':
    'верните старый список в /etc/kubernetes/manifests/kube-apiserver.yaml: старые участники ещё работают',
  'No /var/lib/etcd/member. The old data are in /var/lib/etcd-old, until you remove them.':
    'Нет /var/lib/etcd/member. Старые данные лежат в /var/lib/etcd-old, пока вы их не удалите.',
  'its old data are in /var/lib/etcd-old': 'старые данные лежат в /var/lib/etcd-old',
  'move the old manifests from /var/lib/kvorum/manifests-before back to /etc/kubernetes/manifests; the other masters work meanwhile':
    'верните старые манифесты из /var/lib/kvorum/manifests-before в /etc/kubernetes/manifests; остальные master-узлы тем временем работают',
  'No line says `<invalid>`.': 'Нигде нет `<invalid>`.',
  'Its audit policy keeps the API server from starting': 'API-сервер не запускается из-за политики аудита',
  'A line with `loading audit policy file`. For anything else this is the wrong runbook.':
    'Строка с `loading audit policy file`. Если там что-то другое, этот скрипт не поможет.',
  'for a broken manifest or a stray copy: `repair-host`. An API server cannot start without etcd':
    'если испорчен манифест или рядом лежит его копия, запустите `repair-host`. Без etcd API-сервер не запустится',
  '{advice} The planned one is in `../hosts/$master/$master.bu`, where the program has made the hosts.':
    '{advice} Исходная политика — в `../hosts/$master/$master.bu`, если хосты создавала программа.',
  'the old files are in /var/lib/kvorum/before-repair': 'старые файлы лежат в /var/lib/kvorum/before-repair',
  'Restores broken files on a host to their planned contents: manifests, haproxy.cfg, keepalived.conf.':
    'Возвращает испорченные файлы хоста к исходному виду: манифесты, haproxy.cfg, keepalived.conf.',
  'For an audit policy: `repair-api-server`. For lost etcd data: `replace-master`.':
    'Если дело в политике аудита, нужен `repair-api-server`. Если потеряны данные etcd — `replace-master`.',
  'Access to the host. For manifests also one API server that answers, or the first master.':
    'Доступ к хосту. Для манифестов нужен ещё хотя бы один работающий API-сервер или первый master-узел.',
  'the host, one at a time': 'хост; только один за раз',
  'The manifests directory has no stray copies': 'Среди манифестов нет их копий',
  'One file for each component. The kubelet also runs files that end with `.bak` or `.old`.':
    'Один файл на каждый компонент. Файлы с окончанием `.bak` или `.old` kubelet тоже запускает.',
  'No manifest is broken: {pods}': 'Испорченных манифестов нет: {pods}',
  'The processes keep running and do not restart every few seconds.':
    'Процессы работают и не перезапускаются каждые несколько секунд.',
  '{program} runs with its planned configuration': '{program} работает с исходной конфигурацией',
  '`active`. Where the program has planned none for this host, there is nothing to do.':
    '`active`. Если для этого хоста конфигурация не предусмотрена, делать ничего не нужно.',
  'Everything on the host answers': 'На хосте всё отвечает',
  '`Ready`, and no control plane Pod is in a crash loop.':
    '`Ready`, и ни один под control plane не перезапускается по кругу.',
  'the reason is in `journalctl -u kubelet`, or at the end of a log below /var/log/pods':
    'причину ищите в `journalctl -u kubelet` или в конце логов в /var/log/pods',
  'the API server uses %s, and other etcd members are planned. %s':
    'API-сервер подключён к %s, а в программе другие участники etcd. %s',
  'Check which are correct, and fix the program or the cluster':
    'Выясните, какие верны, и исправьте программу или кластер',
  '%s runs Kubernetes %s, and %s is planned. %s': 'на %s Kubernetes %s, а в программе %s. %s',
  'Was it upgraded by hand? Give the program the same version': 'Обновляли вручную? Укажите в программе ту же версию',
  '%s is a master, and should not be. %s': '%s — master-узел, хотя в программе его среди master-узлов нет. %s',
  'Was it added by hand? Add it to the program': 'Добавили вручную? Внесите его в программу',
  '%s is missing among the nodes. %s': '%s нет среди узлов кластера. %s',
  'Is it on? It joins when it boots. See why it does not: %s':
    'Он включён? Хост присоединяется сам при загрузке. Почему не присоединился, покажет %s',
  'Let it join again, with what this prints: %s': 'Присоедините его снова командой, которую выведет %s',
  'Renew them: %s': 'Обновите их: %s',
  '%s hold the address %s at the same time. Is VRRP blocked between them? Try %s':
    '%s одновременно держат адрес %s. Между ними не проходит VRRP? Проверьте: %s',
  'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s':
    'адреса %s нет ни на одном master-узле. keepalived поднимает его там, где работают haproxy и API-сервер. Они работают? Тогда %s',
};
