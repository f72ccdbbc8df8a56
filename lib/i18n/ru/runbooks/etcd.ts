import type { RunbookCatalogue } from '../../catalogue';

export const ETCD: RunbookCatalogue = {
  'Where an address has come or gone, the API servers need the new list of members: `change-etcd-servers` of each cluster that uses this etcd.':
    'Если какой-то адрес появился или исчез, API-серверам нужен новый список участников: `change-etcd-servers` каждого кластера, который пользуется этим etcd.',
  'For kubeadm clusters with etcd on the masters: `upgrade-kubernetes` brings it.':
    'Для кластеров kubeadm с etcd на мастерах: его обновляет `upgrade-kubernetes`.',
  'The programs of etcd {version}. After the last member there is no way back but a snapshot.':
    'Программы etcd {version}. После последнего участника вернуться можно только из снимка.',
  'No client uses the member that leaves': 'Уходящим участником никто не пользуется',
  'Run `change-etcd-servers` of each cluster that uses this etcd, with a list without this member. This runbook goes on by itself when nobody is connected any more.':
    'Выполните `change-etcd-servers` каждого кластера, который пользуется этим etcd, со списком без этого участника. Когда соединений не останется, этот сценарий продолжит сам.',
  'keep the member: it still works': 'оставьте участника: он ещё работает',
  'Do not restart etcd: the runbook does.': 'Не перезапускайте etcd: это сделает сценарий.',
  'The member runs etcd {version}': 'Участник работает на etcd {version}',
  'The new version.': 'Новая версия.',
  'until the last member is new, the old programs still read the data: install them, and restart etcd':
    'пока не обновлён последний участник, старые программы ещё читают данные: установите их и перезапустите etcd',
  'The members work as etcd {version}': 'Участники работают как etcd {version}',
  'The old version cannot read the data any more.': 'Старая версия больше не может прочитать данные.',
  'only a snapshot from before: `restore-cluster`': 'только снимок, сделанный до этого: `restore-cluster`',
  'etcd expects the new member': 'etcd ждёт нового участника',
  'One line more, `unstarted`.': 'На одну строку больше: `unstarted`.',
  'The new member runs, and copies the data': 'Новый участник работает и копирует данные',
  'Its line says `started`.': 'В его строке `started`.',
  'The new member votes': 'Новый участник голосует',
  'Its line ends with `false`: it is no longer a learner.': 'Его строка кончается на `false`: он больше не ученик.',
  'No {dataDir}/member. The old data are in {dataDir}-old, until you remove them.':
    'Нет {dataDir}/member. Старые данные лежат в {dataDir}-old, пока вы их не удалите.',
  'its old data are in {dataDir}-old': 'старые данные лежат в {dataDir}-old',
  'Takes etcd from {from} to {to}, one member after the other.':
    'Обновляет etcd с {from} до {to}, по одному участнику.',
  'Install a machine as you have installed the others, with {unit} and its certificates. Do not start etcd.':
    'Установите машину так же, как остальные, с {unit} и сертификатами. Не запускайте etcd.',
  'Put new ones there, and etcd reads them by itself': 'Положите туда новые: etcd подхватит их сам',
  'No API server uses this etcd': 'Ни один API-сервер не использует этот etcd',
  'Stop every API server that uses this etcd. This runbook continues when no client is connected.':
    'Остановите все API-серверы, использующие этот etcd. Ранбук продолжит работу, когда не останется подключённых клиентов.',
  'start the API servers again': 'снова запустите API-серверы',
  'Start the API servers again. {more}': 'Снова запустите API-серверы. {more}',
};
