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
};
