import type { RunbookCatalogue } from '../../catalogue';

/** The sentences about etcd patch releases, the accepted control plane and drains. */
export const UPGRADES: RunbookCatalogue = {
  'The host has the image of etcd {version}': 'На хосте есть образ etcd {version}',
  'The commands succeed. Skip hosts that already run this etcd version or a later one.':
    'Команды завершаются успешно. Пропустите хосты, где уже работает эта или более новая версия etcd.',
  'copy etcd.yaml from /var/lib/kvorum/manifests-before back to /etc/kubernetes/manifests':
    'скопируйте etcd.yaml из /var/lib/kvorum/manifests-before обратно в /etc/kubernetes/manifests',
  'The etcd member runs {version} or later': 'Участник etcd работает на версии {version} или новее',
  'The member reports the new version, and the API server on its host is ready.':
    'Участник сообщает новую версию, API-сервер на его хосте готов.',
  'The ConfigMap kubeadm-config has the settings of the program':
    'ConfigMap kubeadm-config содержит настройки программы',
  'the previous ConfigMap is in /var/lib/kvorum/manifests-before':
    'прежний ConfigMap сохранён в /var/lib/kvorum/manifests-before',
  'The control plane on the host has the settings of the program':
    'Control plane на хосте работает с настройками программы',
  'Only components whose manifests differed have restarted.':
    'Перезапущены только компоненты, манифесты которых отличались.',
  'The masters have the file {path}': 'На master-узлах есть файл {path}',
  'The file exists on each master.': 'Файл есть на каждом master-узле.',
};
