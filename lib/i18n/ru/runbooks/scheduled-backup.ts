import type { RunbookCatalogue } from '../../catalogue';

/** The messages about scheduled backups and their off-cluster copies. */
export const SCHEDULED_BACKUP: RunbookCatalogue = {
  '%s is not an option, or needs a value. See --help':
    '%s: такого параметра нет или не указано его значение. См. --help',
  '%s is not installed on this machine. Install it, and run this command again':
    'На этой машине не установлен %s. Установите его и повторите команду',
  '%s could not read the copy. Its settings are in %s': '%s не смог прочитать копию. Его настройки находятся в %s',
  '%s could not read the copy. Export the variables of the Secret %s, and run this command again':
    '%s не смог прочитать копию. Экспортируйте переменные из секрета %s и повторите команду',
  'The copy %s is missing, incomplete or damaged. Find another one with --list, and fetch it with --copy':
    'Копия %s отсутствует, неполна или повреждена. Найдите другую с помощью --list и скачайте её с помощью --copy',
  'The copy is encrypted. Pass the file with the private age key: --identity FILE':
    'Копия зашифрована. Укажите файл с закрытым ключом age: --identity FILE',
  'The copy cannot be decrypted with the key in %s': 'Не удалось расшифровать копию ключом из %s',
  'None of the newest %s copies without an owner is usable. Choose with --owner, or with --list and --copy':
    'Ни одна из %s последних копий без владельца не подходит. Выберите копию с помощью --owner или --list и --copy',
  'The storage has no complete copy of %s. If one of these owners is the right cluster, pass it with --owner':
    'В хранилище нет полной копии %s. Если нужный кластер есть среди этих владельцев, укажите его в --owner',
  'The copies of several clusters fit. Choose one with --owner':
    'Подходят копии нескольких кластеров. Выберите один с помощью --owner',
  'The copy %s is of another cluster.': 'Копия %s принадлежит другому кластеру.',
  'The copy has no owner, because kvorum 0.4.0 or earlier made it.':
    'У копии нет владельца: её создал kvorum 0.4.0 или более ранний релиз.',
  'warning: some copies have no time in their names, and may be newer. See --list':
    'предупреждение: в именах некоторых копий нет времени, и они могут быть новее. См. --list',
  'warning: the copy was made on %s, which is not a master in the program. If that is a clone of the cluster, see --list':
    'предупреждение: копия создана на %s, но такого master-узла нет в программе. Если это клон кластера, см. --list',
  'The key file %s cannot be read': 'Не удалось прочитать файл ключа %s',
  'The backup was made at %s.': 'Резервная копия создана %s.',
  'The snapshot contains all data of the cluster. Delete its folder after the restore.':
    'Снимок содержит все данные кластера. После восстановления удалите его каталог.',
  'The backup %s has succeeded.': 'Резервное копирование %s выполнено.',
  'The backup %s has failed: %s': 'Резервное копирование %s завершилось с ошибкой: %s',
  'The backup %s cannot run: %s': 'Не удаётся запустить резервное копирование %s: %s',
  'No node is Ready, so the scheduled backup was not tested. Install a Pod network, then run %s':
    'Нет узлов в состоянии Ready, поэтому резервное копирование по расписанию не проверено. Установите сеть подов и выполните %s',
  '%s downloads the newest off-cluster copy, and prints its path, SNAPSHOT.':
    '%s скачает последнюю копию из внешнего хранилища и выведет путь к ней, SNAPSHOT.',
  'Use %s instead if that is newer.': 'Если снимок %s новее, используйте его.',
  '%s in the project folder installs the masters and restores the data. Without Node: %s':
    '%s в каталоге проекта установит master-узлы и восстановит данные. Без Node: %s',
  'the scheduled backups could not be checked: %s. Run again: %s':
    'не удалось проверить резервное копирование по расписанию: %s. Повторите: %s',
  'the last run of the scheduled backup %s has failed (Job %s): %s. Fix the cause, then run it: %s':
    'последний запуск резервного копирования %s завершился с ошибкой (Job %s): %s. Устраните причину и запустите его: %s',
  'the scheduled backup %s has missed at least two runs since %s. See why: %s. Then run it: %s':
    'резервное копирование %s пропустило не менее двух запусков с %s. Выясните причину: %s. Затем запустите его: %s',
  'the scheduled backup %s is suspended, and has missed at least two runs since %s. Resume it, or run it once: %s':
    'резервное копирование %s приостановлено и пропустило не менее двух запусков с %s. Возобновите его или запустите один раз: %s',
};
