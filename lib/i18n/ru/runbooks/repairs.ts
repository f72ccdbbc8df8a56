/** Components that get nothing from the API, nodes that cannot start Pods, the results of repairs, and DNS after a master is replaced. */
export const REPAIRS: Readonly<Record<string, string>> = {
  'the API rejects the certificate of %s, so %s. After a renewal, it uses the old one until it is restarted: %s':
    'API отклоняет сертификат %s, поэтому %s. После обновления сертификата он использует старый до перезапуска: %s',
  'it schedules no Pod': 'он не распределяет поды по узлам',
  'it creates and replaces no Pod': 'он не создаёт и не заменяет поды',
  '%s lacks the name %s, so requests through the endpoint fail whenever they reach this master. Recreate it: %s':
    'в %s нет имени %s, поэтому запросы через адрес API, попавшие на этот master-узел, завершаются ошибкой. Выпустите его заново: %s',
  'repair-host has found nothing to change there, so look for the cause with %s. If the problem is newer than that run: %s':
    'repair-host не нашёл там, что исправить, поэтому ищите причину командой %s. Если проблема появилась после его запуска: %s',
  'If the problem remains, look for its cause in `journalctl -u kubelet` and /var/log/containers on $node. For expired certificates, run `renew-certificates`.':
    'Если проблема осталась, ищите причину в `journalctl -u kubelet` и /var/log/containers на $node. Если истекли сертификаты, запустите `renew-certificates`.',
  'If the problem remains, look for its cause in the events and the logs of the Pods: `kubectl get pods -A -o wide` lists them.':
    'Если проблема осталась, ищите причину в событиях и журналах подов: их покажет `kubectl get pods -A -o wide`.',
  'The API server already responds, and this run has not touched its policy. If /var/lib/kvorum on $master has a `refused-policy` file, an earlier run has. For other problems, run `kvorum status`.':
    'API-сервер уже отвечает, и этот запуск не менял его политику. Если в /var/lib/kvorum на $master есть файл `refused-policy`, её заменил один из прошлых запусков. Другие проблемы покажет `kvorum status`.',
  'The DNS Pods are ready': 'Поды DNS готовы',
  'Each DNS Pod on a Ready node is ready.': 'Готов каждый под DNS на узле в состоянии Ready.',
  'the master works and stays. `kvorum status` shows what is wrong with DNS':
    'master-узел работает и остаётся в кластере. Что не так с DNS, покажет `kvorum status`',
  'it cannot start the Pod %s: %s. If other Pods do not start there either, restore its files: %s':
    'на узле не запускается под %s: %s. Если другие поды там тоже не запускаются, восстановите файлы узла: %s',
  'it cannot start Pods, because the bridge cni0 has %s, which is not its address in the Pod network. Remove it: %s':
    'на узле не запускаются поды: у моста cni0 есть адрес %s, который не является его адресом в сети подов. Удалите его: %s',
  'it is not registered as a node%s. %s': 'хост не зарегистрирован как узел%s. %s',
  'The bridge cni0 has no stale address': 'У моста cni0 нет лишних адресов',
  'Its first address is FLANNEL_SUBNET of /run/flannel/subnet.env. Without flannel, there is nothing to do.':
    'Его первый адрес — FLANNEL_SUBNET из /run/flannel/subnet.env. Без flannel делать ничего не нужно.',
  'ok    fixed: status no longer finds %s': 'ok    fixed: status больше не находит %s',
  '      waiting: %s is not known to be gone. Checking again for at most %s s':
    '      ожидание: устранение %s пока не подтверждено. Проверка повторяется не дольше %s с',
  'The repair has not helped: status still finds %s.': 'Исправление не помогло: status по-прежнему находит %s.',
  'The repair is not confirmed: status could not check %s. Run %s':
    'Исправление не подтверждено: status не смог проверить %s. Запустите %s',
  '%s is not the name of a finding. Copy it from the advice of status, where it follows --fixes':
    '%s не является именем проблемы. Скопируйте имя из совета status: оно стоит после --fixes',
  'not yet, because that deletes running Pods, and %s could not start them again. Repair that node first, then check again: %s':
    'пока нельзя: это удалит работающие поды, а %s не сможет запустить их снова. Сначала исправьте этот узел, затем повторите проверку: %s',
  'not yet, because that deletes running Pods, and the API rejects new ones. Fix that first, then check again: %s':
    'пока нельзя: это удалит работающие поды, а API отклоняет новые. Сначала устраните это, затем повторите проверку: %s',
  'Stop the member: %s. Then replace it. %s': 'Остановите участника: %s. Затем замените его. %s',
  'Check that the registry has the image, and that the host can reach it. The kubelet keeps trying, so then check again: %s':
    'Проверьте, что образ есть в registry и что он доступен с хоста. kubelet продолжает попытки, поэтому затем повторите проверку: %s',
  '%s. If the name of the image was changed: %s': '%s. Если имя образа было изменено: %s',
  'it cannot pull the image %s from %s, so the Pod %s does not start: %s. %s':
    'узел не может скачать образ %s из %s, поэтому под %s не запускается: %s. %s',
  'its firewall drops Pod traffic: the chain %s of the %s table %s has the policy drop, and no rule accepts that traffic. Accept it in the saved configuration of the firewall, and until its next reload with: %s':
    'межсетевой экран узла отбрасывает трафик подов: у цепочки %s (%s, таблица %s) политика drop, и ни одно правило не разрешает этот трафик. Разрешите его в сохранённой конфигурации экрана, а до её следующей загрузки — командой: %s',
  'Correct the firewall of %s first, then check again: %s':
    'Сначала исправьте межсетевой экран на %s, затем повторите проверку: %s',
  'no node can join, because a new kubelet may not request its certificate, or nothing approves the request. Restore the bindings of kubeadm: %s':
    'ни один узел не может присоединиться: новому kubelet запрещено запрашивать сертификат, или запрос никто не одобряет. Восстановите привязки ролей kubeadm: %s',
};
