import type { RunbookCatalogue } from '../../catalogue';

/** The sentences about etcd patch releases, the accepted control plane and drains. */
export const UPGRADES: RunbookCatalogue = {
  'The host has the image of etcd {version}': 'На хосте есть образ etcd {version}',
  'The commands succeed. Skip hosts that already run etcd {oldest} or later.':
    'Команды завершаются успешно. Пропустите хосты, где уже работает etcd {oldest} или новее.',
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
  'No interrupted change keeps the API server down': 'Прерванное изменение не мешает API-серверу работать',
  'The API server is ready. If it was not, it has its previous manifest and files again.':
    'API-сервер готов. Если он не был готов, ему возвращены прежние манифест и файлы.',
  'the following steps make the change again': 'следующие шаги снова внесут это изменение',
  'The masters have a copy of the new {path}': 'На master-узлах есть копия нового файла {path}',
  'the new content of {path} (default: {source} in the output)':
    'новое содержимое {path} (по умолчанию {source} в выходном каталоге)',
  '      The ConfigMap kubeadm-config has its previous settings again.':
    '      В ConfigMap kubeadm-config возвращены прежние настройки.',
  '      Masters that were done before this one keep the new settings.':
    '      На master-узлах, обработанных до этого, остаются новые настройки.',
  'an API server that does not become ready is rolled back automatically; the old manifests are also in /var/lib/kvorum/manifests-before':
    'если API-сервер не становится готовым, изменение откатывается автоматически; старые манифесты также лежат в /var/lib/kvorum/manifests-before',
  'The masters have the file {path}': 'На master-узлах есть файл {path}',
  'The file exists on each master.': 'Файл есть на каждом master-узле.',
  'warning: the PodDisruptionBudget %s will block the drain of %s, unless its Pods fit on the other nodes. If they do not, lower maxUnavailable.':
    'предупреждение: PodDisruptionBudget %s заблокирует drain узлов %s, если его поды не поместятся на остальных узлах. В этом случае уменьшите maxUnavailable.',
  'warning: the PodDisruptionBudget %s will block the drain of %s: it requires %s of %s Pods. Add a replica.':
    'предупреждение: PodDisruptionBudget %s заблокирует drain узла %s: он требует %s из %s подов. Добавьте реплику.',
  'warning: the PodDisruptionBudget %s will block the drain of %s: its Pods have no other node to run on. Add a node.':
    'предупреждение: PodDisruptionBudget %s заблокирует drain узла %s: для его подов нет другого узла. Добавьте узел.',
  'warning: the PodDisruptionBudget %s will block the drain of %s: only %s of %s Pods are healthy. Fix the others.':
    'предупреждение: PodDisruptionBudget %s заблокирует drain узла %s: исправны только %s из %s подов. Восстановите остальные.',
  '  To accept downtime, relax the budget until the drain is done: %s':
    '  Если простой допустим, ослабьте ограничение до завершения drain: %s',
  'warning: the PodDisruptionBudgets could not be checked': 'предупреждение: не удалось проверить PodDisruptionBudget',
  'waiting: the PodDisruptionBudget %s does not allow evicting the Pod %s':
    'ожидание: PodDisruptionBudget %s не позволяет вытеснить под %s',
  'The drain was stopped, and %s is uncordoned.': 'Drain остановлен, узел %s снова принимает поды.',
  '%s is still cordoned. Run: %s': 'Узел %s по-прежнему не принимает поды. Выполните: %s',
  'kubectl uncordon {node}': 'kubectl uncordon {node}',
  'kubectl cordon {node}': 'kubectl cordon {node}',
};
