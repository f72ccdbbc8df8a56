import type { RunbookCatalogue } from '../../catalogue';

export const ETCD: RunbookCatalogue = {
  'If an address was added or removed, the API servers need the new member list: run `change-etcd-servers` for each cluster that uses this etcd.':
    'Если какой-то адрес появился или исчез, API-серверам нужен новый список участников: `change-etcd-servers` каждого кластера, который пользуется этим etcd.',
  'For kubeadm clusters with etcd on the masters, use `upgrade-kubernetes`: it also upgrades etcd.':
    'Для кластеров kubeadm с etcd на master-узлах используйте `upgrade-kubernetes`: он обновляет и etcd.',
  'The etcd {version} binaries. Once the last member is upgraded, you can roll back only from a snapshot.':
    'Исполняемые файлы etcd {version}. После обновления последнего участника откат возможен только из снимка.',
  'No client uses the member that is being removed': 'К удаляемому участнику не подключён ни один клиент',
  'Run `change-etcd-servers` for each cluster that uses this etcd, with a list that omits this member. This runbook continues when no client is connected.':
    'Выполните `change-etcd-servers` каждого кластера, который пользуется этим etcd, со списком без этого участника. Когда соединений не останется, этот ранбук продолжит сам.',
  'keep the member: it still works': 'оставьте участника: он ещё работает',
  'Do not restart etcd: the runbook does.': 'Не перезапускайте etcd: это сделает ранбук.',
  'The member runs etcd {version}': 'Участник работает на etcd {version}',
  'The new version.': 'Новая версия.',
  'until the last member is upgraded, the old binaries can still read the data: reinstall them and restart etcd':
    'пока не обновлён последний участник, старая версия ещё читает данные: установите её и перезапустите etcd',
  'The etcd cluster version is {version}': 'Версия кластера etcd — {version}',
  'The old version cannot read the data any more.': 'Старая версия больше не может прочитать данные.',
  'possible only with `restore-cluster` and a snapshot taken before the upgrade':
    'возможен только из снимка, сделанного до обновления: `restore-cluster`',
  'The new member is added to etcd': 'Новый участник добавлен в etcd',
  'The list has a new line that shows `unstarted`.': 'В списке появилась строка с `unstarted`.',
  'The new member is running and copying the data': 'Новый участник работает и копирует данные',
  'The line for the new member shows `started`.': 'В строке нового участника `started`.',
  'The new member is promoted to a voting member': 'Новый участник получил право голоса',
  'Its line ends with `false`: it is no longer a learner.':
    'Его строка заканчивается на `false`: он больше не learner.',
  '{dataDir}/member no longer exists. The old data stays in {dataDir}-old until you remove it.':
    'Нет {dataDir}/member. Старые данные лежат в {dataDir}-old, пока вы их не удалите.',
  'the old data is in {dataDir}-old': 'старые данные лежат в {dataDir}-old',
  'Upgrades etcd from {from} to {to}, one member at a time.': 'Обновляет etcd с {from} до {to}, по одному участнику.',
  'Set up a machine the same way as the others, with {unit} and its certificates. Do not start etcd.':
    'Установите машину так же, как остальные, с {unit} и сертификатами. Не запускайте etcd.',
  'Install new ones: etcd reloads them automatically': 'Положите туда новые: etcd подхватит их сам',
  'No API server uses this etcd': 'Ни один API-сервер не использует этот etcd',
  'Stop every API server that uses this etcd. This runbook continues when no client is connected.':
    'Остановите все API-серверы, использующие этот etcd. Ранбук продолжит работу, когда не останется подключённых клиентов.',
  'start the API servers again': 'снова запустите API-серверы',
  'Start the API servers again. Restart any that kept running: its cache is stale. {more}':
    'Снова запустите API-серверы. Те, что не были остановлены, перезапустите: их кеш устарел. {more}',
};
