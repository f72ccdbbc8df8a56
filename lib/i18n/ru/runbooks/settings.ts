import type { RunbookCatalogue } from '../../catalogue';

/** The comparison of a kubeadm control plane with the accepted program. */
export const SETTINGS: RunbookCatalogue = {
  'The masters have nothing left of an unfinished change':
    'На master-узлах не осталось следов незавершённого изменения',
  'The folder does not exist.': 'Каталога не существует.',
  'only files that no component uses were removed': 'удалены только файлы, которые не использует ни один компонент',
  'the control plane differs from the accepted program in: %s. Apply the settings of the program: %s':
    'control plane отличается от принятой программы: %s. Примените настройки программы: %s',
  'these accepted edits are not in the program, so an upgrade, a restore or a new machine loses them: %s. Add them to the program, or drop them: %s':
    'этих принятых правок нет в программе, поэтому они пропадут при обновлении, восстановлении или замене машины: %s. Добавьте их в программу или отмените: %s',
  'the ConfigMap kubeadm-config, which new masters read, differs from the accepted program in: %s. Apply the settings of the program: %s':
    'ConfigMap kubeadm-config, который читают новые master-узлы, отличается от принятой программы: %s. Примените настройки программы: %s',
  'a change of the control plane was started and has not finished. Apply the settings of the program: %s':
    'изменение control plane начато, но не завершено. Примените настройки программы: %s',
  'Applies new settings to the control plane, one master at a time.':
    'Применяет новые настройки control plane по одному master-узлу.',
  'No interrupted change keeps an etcd member down': 'Прерванное изменение не мешает работе ни одного участника etcd',
  'The member is healthy. If it was not, it has its previous manifest again.':
    'Участник etcd исправен. Если он не работал, ему возвращён прежний манифест.',
  'The etcd member has the new settings': 'Участник etcd работает с новыми настройками',
  'etcd runs with the new flags. It has restarted only if they differed.':
    'etcd работает с новыми флагами. Он перезапущен, только если они отличались.',
  'a member that does not start is rolled back automatically; the old manifest is also in /var/lib/kvorum/manifests-before':
    'участник etcd, который не запустился, откатывается автоматически; прежний манифест есть и в /var/lib/kvorum/manifests-before',
  '      etcd keeps its new settings.': '      У etcd остаются новые настройки.',
  '{addon} has the settings of the program': 'У {addon} настройки из программы',
  'If its ConfigMap has changed, its Pods were replaced, one at a time.':
    'Если его ConfigMap изменился, его поды заменены по одному.',
  'settings with which a Pod does not start are rolled back automatically; the old ones are also in /var/lib/kvorum/manifests-before':
    'настройки, с которыми под не запускается, откатываются автоматически; прежние есть и в /var/lib/kvorum/manifests-before',
  'warn  %s: the add-on lacks settings of the program: %s': 'warn  %s: у дополнения нет настроек из программы: %s',
  '%s differs from the accepted program in: %s. Apply the settings of the program: %s':
    '%s отличается от принятой программы: %s. Примените настройки программы: %s',
  'the kubelet differs from the accepted program in: %s. If the plan has no change for this host, correct /var/lib/kubelet/kubeadm-flags.env there, and restart the kubelet. Otherwise run: %s':
    'kubelet отличается от принятой программы: %s. Если в плане нет изменений для этого хоста, исправьте на нём /var/lib/kubelet/kubeadm-flags.env и перезапустите kubelet. Иначе выполните: %s',
  'kube-proxy has not restarted since its ConfigMap changed, so it may have other settings than the program. Replace its Pod: %s':
    'kube-proxy не перезапускался после изменения своего ConfigMap, поэтому его настройки могут отличаться от программы. Замените его под: %s',
  'the manifest of %s was edited by hand, and has the settings of the program. Accept it: %s':
    'манифест %s изменён вручную и содержит настройки программы. Примите его: %s',
};
