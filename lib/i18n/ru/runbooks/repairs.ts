/** Components that get nothing from the API, repairs that change nothing, and DNS after a master is replaced. */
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
};
