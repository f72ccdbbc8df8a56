import type { RunbookCatalogue } from '../../catalogue';

export const KUBEADM: RunbookCatalogue = {
  'finish the rotation, then rotate back to the previous key. Never take a key out of the file by hand':
    'завершите ротацию, затем выполните ротацию на прежний ключ; не удаляйте ключи из файла вручную',
  'The API server can decrypt with the new key': 'API-сервер может расшифровывать новым ключом',
  'The API server writes with the new key': 'API-сервер шифрует новым ключом',
  'The API server has only the key of the program': 'У API-сервера остался только ключ из программы',
  'Re-encrypts all Secrets with a new key and removes the old key from the masters.':
    'Перешифровывает все Secret новым ключом и убирает старый ключ с master-узлов.',
  'A backup of the new key. Each API server restarts three times.':
    'Резервная копия нового ключа. Каждый API-сервер перезапускается трижды.',
  'the file with the new key (default: the one that the synth has written)':
    'файл с новым ключом (по умолчанию тот, что записал synth)',
  'Keep the old key for as long as you keep older snapshots.': 'Храните старый ключ, пока храните старые снимки.',
  'Take a new snapshot of the external etcd. {keepOldKey}': 'Сделайте новый снимок внешнего etcd. {keepOldKey}',
  'Run `kvorum accept` and the program. {advice}': 'Выполните `kvorum accept` и запустите программу. {advice}',
  'The masters have no keys other than the old and the new one':
    'На master-узлах нет других ключей, кроме старого и нового',
  'The old key is listed, and so is the new one if a rotation has already started.':
    'Старый ключ, а если ротация уже начата, то и новый.',
  'The keys are listed in this order: {keys}. The API server has restarted since the change.':
    'Ключи в таком порядке: {keys}. После этого API-сервер перезапустился.',
  'Every Secret is encrypted with the key of the program': 'Все Secret зашифрованы ключом из программы',
  'No errors. Do not continue after an error: a Secret that is still encrypted with the old key would be lost.':
    'Ни одной ошибки. После ошибки не продолжайте: Secret, оставшийся со старым ключом, будет потерян.',
  "the list of encryption keys, or /dev/null to keep the masters' keys (default: that of the synth)":
    'список ключей шифрования или /dev/null, чтобы не менять ключи на master-узлах (по умолчанию тот, что записал synth)',
  'finish the restore. The replaced data needs the keys in /var/lib/kvorum/encryption-before-*':
    'завершите восстановление. Для заменённых данных нужны ключи из /var/lib/kvorum/encryption-before-*',
  "The keys that encrypt the snapshot's Secrets are listed":
    'Составлен список ключей, которыми зашифрованы Secret в снимке',
  'The keys that the cluster used when the snapshot was taken, if any.':
    'Ключи, которые кластер использовал в момент снимка, если они были.',
  'Every key that the snapshot needs is available': 'Доступны все ключи, которые нужны снимку',
  "Each of those keys is listed here, or is among the program's secrets.":
    'Каждый из этих ключей есть в списке или среди секретов программы.',
  "The masters have the keys of the snapshot, and write with the program's key":
    'На master-узлах есть ключи снимка, а запись шифруется ключом из программы',
  'The first key is {key}. Skip this step if the cluster has no encryption.':
    'Первый ключ — {key}. Пропустите этот шаг, если в кластере нет шифрования.',
  'Updates the operating system of the masters, one at a time.':
    'Обновляет операционную систему master-узлов по одному.',
  'The host has not rolled back to its old release': 'Хост не откатился на старый релиз',
  'The host runs the release that was staged.': 'Хост работает на релизе, который ждал перезагрузки.',
  'The API server presents a certificate with the new names': 'API-сервер предъявляет сертификат с новыми именами',
  'All names and addresses of `certSANs`.': 'Все имена и адреса из `certSANs`.',
  'Updates the etcd member list on the API servers, one at a time.':
    'Обновляет список участников etcd на API-серверах, по одному.',
  'To add, remove or replace etcd members, run `scale-masters` or `replace-master` of the etcd cluster.':
    'Чтобы добавить, удалить или заменить участников, используйте `scale-masters` или `replace-master` кластера etcd.',
  'Both the new etcd members and the old ones must be running.': 'Должны работать и новые, и старые участники etcd.',
  'You can now remove members that are not in the list. If the etcd `scale-masters` runbook is waiting, it continues automatically.':
    'Участников, которых нет в списке, теперь можно удалить. Если `scale-masters` этого etcd ждёт, он продолжит сам.',
  'To change the version, use `upgrade-kubernetes`. If a master is lost, use `replace-master`.':
    'Для смены версии используйте `upgrade-kubernetes`. Если master-узел потерян, используйте `replace-master`.',
  'Repairs an API server that fails to start after an audit policy change.':
    'Запускает API-сервер, который не стартует после изменения политики аудита.',
  'The API server now uses a fallback policy that logs the metadata of every request. Check your own policy with `kvorum audit check`, then put it back.':
    'Теперь API-сервер работает с запасной политикой и пишет метаданные каждого запроса. Проверьте свою политику через `kvorum audit check` и верните её.',
  'Renews the certificates of the control plane for another year.': 'Продлевает сертификаты control plane ещё на год.',
  'For CA certificates, which are valid for ten years, or for kubelet certificates, which renew automatically.':
    'Для сертификатов CA: они действуют десять лет. Для сертификатов kubelet: они обновляются автоматически.',
  'Upgrades Kubernetes from {from} to {version}: first the masters, one at a time, then the workers, {count} at a time.':
    'Обновляет Kubernetes с {from} до {version}: сначала master-узлы по одному, затем worker-узлы по {count}.',
  'Upgrades Kubernetes from {from} to {version}: first the masters, then the nodes, one at a time.':
    'Обновляет Kubernetes с {from} до {version}: сначала master-узлы, затем остальные, по одному.',
  'If a master is lost, use `replace-master`. Do not skip a minor version: upgrade one at a time.':
    'Если master-узел потерян, используйте `replace-master`. Не пропускайте минорные версии: обновляйтесь по одной.',
  '`ok`. The rejected policy is in /var/lib/kvorum. `kvorum audit check` shows what is wrong with it.':
    '`ok`. Отклонённая политика сохранена в /var/lib/kvorum. Ошибки в ней покажет `kvorum audit check`.',
  'look for another reason in the API server log in /var/log/containers':
    'ищите другую причину в логе API-сервера в /var/log/containers',
  'The certificates on the host are renewed': 'Сертификаты хоста обновлены',
  'Each certificate is valid for a year. The old ones are in /var/lib/kvorum.':
    'Каждый действует ещё год. Старые лежат в /var/lib/kvorum.',
  'Each is valid for a year, except the etcd client certificate of the API server, which the etcd CA signs.':
    'Каждый действует ещё год, кроме сертификата, с которым API-сервер подключается к etcd: его выпускает центр сертификации etcd.',
  'Everything on the host works with the new certificates': 'Всё на хосте работает с новыми сертификатами',
  'All four control plane components have restarted since the renewal.':
    'Все четыре компонента control plane перезапущены после обновления.',
  'move what is in /etc/kubernetes/stopped back to /etc/kubernetes/manifests':
    'верните всё из /etc/kubernetes/stopped в /etc/kubernetes/manifests',
  'The cluster has the new kubeadm settings': 'В кластере сохранены новые настройки kubeadm',
  'The ConfigMap has the settings of the program, with the version of Kubernetes that the cluster has now.':
    'Настройки программы, с той версией Kubernetes, которая есть в кластере.',
  'the old settings are in `~/.kvorum`: write them into the ConfigMap kubeadm-config again; nothing was restarted yet':
    'старые настройки лежат в `~/.kvorum`: верните их в ConfigMap kubeadm-config; ничего ещё не перезапущено',
  'The control plane of the host has the new settings': 'Control plane на хосте работает с новыми настройками',
  'All three control plane components have restarted with the flags from the new manifests.':
    'Все три компонента control plane перезапущены с флагами из новых манифестов.',
  'Every master can reach the members in the new list, and they belong to the same etcd cluster':
    'Участники из нового списка доступны каждому master-узлу и входят в тот же кластер etcd',
  'Add the new members first, and keep the old ones. `scale-masters` of the etcd cluster does this, then waits for this runbook.':
    'Сначала присоедините новых участников, а старых не удаляйте: `scale-masters` этого etcd так и делает, а затем ждёт этот ранбук.',
  'The kubeadm configuration has the new list': 'В конфигурации kubeadm новый список',
  'The new list in `etcd.external.endpoints`.': 'Новый список в `etcd.external.endpoints`.',
  'put the old list back in the kubeadm configuration': 'верните старый список в конфигурацию kubeadm',
  'The API server lists both the old and the new members': 'У API-сервера указаны и старые, и новые участники',
  'The API server has the new list of members': 'У API-сервера новый список участников',
  'The flags of the running process list these members. The API server restarts within a minute.':
    'Эти участники есть в параметрах самого процесса. Он перезапускается в течение минуты.',
  'The host is in the list. Its line shows `started` and has `false` at the end.':
    'Хост есть в списке: `started` и `false` в конце.',
  'The node is Ready, without a role.': 'Узел Ready, без роли.',
  'drain it, and run `kubeadm reset` on it': 'выведите узел и выполните на нём `kubeadm reset`',
  'Do not upgrade the kubelet yet.': 'Сам kubelet пока не обновляйте.',
  'The control plane on the host runs {version}': 'Control plane на хосте обновлён до {version}',
  'The images of all three control plane components have the new version. kubeadm waits up to five minutes for each component, and restores the old ones if one does not start.':
    'У всех трёх компонентов control plane образы новой версии. kubeadm ждёт каждый компонент до пяти минут и возвращает старые, если какой-то не запустился.',
  'the old manifests are in /etc/kubernetes/tmp; masters of both versions work together':
    'старые манифесты лежат в /etc/kubernetes/tmp; master-узлы обеих версий работают вместе',
  'The runbook restarts the kubelet for you.': 'Ранбук сам перезапустит kubelet.',
  'The kubelet on the host runs {version}': 'kubelet хоста обновлён до {version}',
  'The node is Ready, with the new version.': 'Узел Ready, версия новая.',
  'install the old kubelet, and restart it': 'установите старый kubelet и перезапустите его',
  'The node has the role `control-plane`.': 'У узла роль `control-plane`.',
  'rerun the script to continue the failed attempt. To abandon it, run `kubeadm reset` on the host':
    'повторный запуск продолжит неудачную попытку; чтобы отказаться, выполните на хосте `kubeadm reset`',
  'The manifest of the API server is gone.': 'Манифеста API-сервера не осталось.',
  'All three control plane components have restarted since the renewal.':
    'Все три компонента control plane перезапущены после обновления.',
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
  'If a master is lost, `replace-master` comes first: pass the new address of that master in `--address`.':
    'Если master-узел потерян, сначала `replace-master` с `--address` и его новым адресом.',
  'Subnets for the new machines: `apply.sh` creates them. With three masters, the other two must stay up while one moves. Pod data on worker disks is lost.':
    'Подсети для новых машин: их создаёт `apply.sh`. Если master-узлов три, то, пока переезжает один, ни один из двух других не должен отказать. Данные подов на дисках worker-узлов будут потеряны.',
  'Run `kvorum accept`, and run the program again. The next `apply.sh` removes subnets that are empty.':
    'Выполните `kvorum accept` и снова запустите программу. Следующий `apply.sh` удалит опустевшие подсети.',
  'Its old machine and disk are no longer needed. Run `../apply.sh --replace {name}` from the directory of this runbook, or in your deployment pipeline. The new machine has the address {address}. Without Terraform, boot a machine at that address with the Ignition config of this host.':
    'Старая машина и её диск больше не нужны. Выполните `../apply.sh --replace {name}` в каталоге этого ранбука или в конвейере развёртывания. Адрес новой машины: {address}. Без Terraform загрузите машину с этим адресом и конфигурацией Ignition этого хоста.',
  'The files on the host have the new addresses': 'В файлах хоста указаны новые адреса',
  'No output: no file contains an old address.': 'Ни одной строки: старых адресов в файлах нет.',
  'an old address is harmless: the load balancer skips it': 'старый адрес не вредит: балансировщик его пропускает',
  'Takes a worker out of the cluster.': 'Выводит worker-узел из кластера.',
  'Takes {names} out of the cluster.': 'Выводит {names} из кластера.',
  'Capacity for the Pods on the other workers. Pod data on local disks is lost: move replicated volumes first.':
    'Место для подов на остальных worker-узлах. Данные подов на дисках хоста будут потеряны: реплицируемые тома перенесите заранее.',
  'Run `kvorum accept`, and run the program again. If Terraform created the machine, the next `apply.sh` destroys it after asking for confirmation.':
    'Выполните `kvorum accept` и снова запустите программу. Если машину создал Terraform, следующий `apply.sh` удалит её, но сначала спросит.',
  'Boot a machine with the Ignition config of this host. It joins automatically.':
    'Загрузите машину с конфигурацией Ignition этого хоста. Она присоединится сама.',
  'Set up a machine with a fresh operating system and the same SSH user.':
    'Подготовьте машину с чистой операционной системой и тем же пользователем SSH.',
  'The load balancers on all hosts list the current masters':
    'В балансировщиках всех хостов указаны актуальные master-узлы',
  'The host has loaded its image archives': 'Хост загрузил архивы образов',
  'The host has its packages, files and services': 'На хосте есть нужные пакеты, файлы и службы',
  'No differences are listed.': 'Список различий пуст.',
  'the previous files are in /var/lib/kvorum/replaced': 'прежние файлы находятся в /var/lib/kvorum/replaced',
  'Run `kvorum accept`, then the synth, and then `apply.sh` to deliver the remaining files of the new version.':
    'Выполните `kvorum accept`, синтез и затем `apply.sh`: он доставит остальные файлы новой версии.',
  'it keeps the bootstrap token valid, although the program does not allow new nodes to join. Run: %s':
    'узел продлевает bootstrap-токен, хотя программа не разрешает присоединение. Выполните: %s',
  'Set up a machine the same way as the other masters, but stop before `kubeadm join`.':
    'Установите машину так же, как остальные master-узлы, но не выполняйте `kubeadm join`.',
  'write the old list into /etc/kubernetes/manifests/kube-apiserver.yaml: the old members are still running':
    'верните старый список в /etc/kubernetes/manifests/kube-apiserver.yaml: старые участники ещё работают',
  '{dataDir}/member no longer exists. The old data stays in {dataDir}-old until you remove it.':
    'Нет {dataDir}/member. Старые данные лежат в {dataDir}-old, пока вы их не удалите.',
  'the old data is in {dataDir}-old': 'старые данные лежат в {dataDir}-old',
  'No manual edit of the manifests is lost without confirmation':
    'Ручные правки манифестов не пропадут без подтверждения',
  'remove /var/lib/kvorum/confirmed-edits to be asked again; no manifest was changed by this step':
    'удалите /var/lib/kvorum/confirmed-edits, чтобы скрипт спросил снова; этот шаг не менял манифесты',
  'move the old manifests from /var/lib/kvorum/manifests-before back to /etc/kubernetes/manifests; the other masters work meanwhile':
    'верните старые манифесты из /var/lib/kvorum/manifests-before в /etc/kubernetes/manifests; остальные master-узлы тем временем работают',
  'No line shows `<invalid>`.': 'Нигде нет `<invalid>`.',
  'The audit policy prevents the API server from starting': 'API-сервер не запускается из-за политики аудита',
  'The log has a line with `loading audit policy file`. If it shows another error, this runbook will not help.':
    'Строка с `loading audit policy file`. Если там что-то другое, этот скрипт не поможет.',
  'for a broken manifest or a stray copy of it, run `repair-host`. Also check etcd: an API server cannot start without it':
    'если испорчен манифест или рядом лежит его копия, запустите `repair-host`. Проверьте и etcd: без него API-сервер не запустится',
  '{advice} If the program has created the hosts, the original policy is in `../hosts/$master/$master.bu`.':
    '{advice} Исходная политика — в `../hosts/$master/$master.bu`, если хосты создавала программа.',
  'the old files are in /var/lib/kvorum/before-repair': 'старые файлы лежат в /var/lib/kvorum/before-repair',
  'Restores what was delivered to a host: its files, certificates, services, labels and taints.':
    'Восстанавливает то, что было доставлено на хост: файлы, сертификаты, службы, метки и taints.',
  'For a broken audit policy: `repair-api-server`. For lost etcd data: `replace-master`.':
    'Если дело в политике аудита, нужен `repair-api-server`. Если потеряны данные etcd — `replace-master`.',
  'Access to the host and to most masters. To repair manifests on a host without a record, an API server must answer.':
    'Доступ к хосту и к большинству master-узлов. Чтобы восстановить манифесты на хосте без списка доставленного, нужен работающий API-сервер.',
  'the host to repair, one at a time': 'хост, который нужно починить; только один за раз',
  'The manifests directory has no stray copies': 'Среди манифестов нет их копий',
  'One file for each component. The kubelet also runs files that end with `.bak` or `.old`.':
    'Один файл на каждый компонент. Файлы с окончанием `.bak` или `.old` kubelet тоже запускает.',
  'No manifest is broken: {pods}': 'Испорченных манифестов нет: {pods}',
  'The processes keep running and do not restart every few seconds.':
    'Процессы работают и не перезапускаются каждые несколько секунд.',
  '{program} runs with its planned configuration': '{program} работает с исходной конфигурацией',
  '`active`. If the program has no such service for this host, there is nothing to do.':
    '`active`. Если для этого хоста конфигурация не предусмотрена, делать ничего не нужно.',
  'Everything on the host answers': 'На хосте всё отвечает',
  '`Ready`, and no control plane Pod is in a crash loop.':
    '`Ready`, и ни один под control plane не перезапускается по кругу.',
  'look for the cause in `journalctl -u kubelet`, or at the end of a log in /var/log/pods':
    'причину ищите в `journalctl -u kubelet` или в конце логов в /var/log/pods',
  'the API server uses %s, but other etcd members are listed in your program. %s':
    'API-сервер подключён к %s, а в программе другие участники etcd. %s',
  'Check which are correct, and fix the program or the cluster':
    'Выясните, какие верны, и исправьте программу или кластер',
  '%s runs Kubernetes %s, but %s is the version in your program. %s':
    '%s работает на Kubernetes %s, а в программе %s. %s',
  'Was it upgraded by hand? Set the same version in your program':
    'Обновляли вручную? Укажите в программе ту же версию',
  '%s is a master in the cluster, but not in your program. %s':
    '%s — master-узел, хотя в программе его среди master-узлов нет. %s',
  'Was it added by hand? Add it to the program': 'Добавили вручную? Внесите его в программу',
  'Is it powered on? It should join at boot. See why it does not: %s':
    'Он включён? Хост присоединяется сам при загрузке. Почему не присоединился, покажет %s',
  'Rejoin it with the command printed by: %s': 'Присоедините его снова командой, которую выведет %s',
  'Renew them: %s': 'Обновите их: %s',
  'no master has the address %s. keepalived assigns it only where haproxy and an API server are healthy. If they are, run %s':
    'адреса %s нет ни на одном master-узле. keepalived поднимает его там, где работают haproxy и API-сервер. Они работают? Тогда %s',
  'kubeadm and kubelet {version}, and its images in a registry that the hosts can reach.':
    'kubeadm и kubelet {version}, а также образы этой версии в доступном хостам registry.',
  'The hosts can run the new version': 'Хосты подходят для новой версии',
  'No errors are listed.': 'Ошибок в выводе нет.',
};
