import type { RunbookCatalogue } from '../../catalogue';

/** The steps that take a snapshot or check one. */
export const SNAPSHOTS: RunbookCatalogue = {
  'yes to recover from the database file, which may lack the last writes (default: no)':
    'yes — восстановить из файла базы данных, в котором может не быть последних записей (по умолчанию no)',
  'An etcd {version} snapshot. The data itself is unchanged. If etcd cannot start with it, repeat the step with `database=yes`: the snapshot is then made from `member/snap/db`, and the last writes may be missing.':
    'Снимок etcd {version}. Сами данные не меняются. Если etcd с ними не запускается, повторите шаг с `database=yes`: снимок будет создан из `member/snap/db`, и последние записи могут быть потеряны.',
  '      The recovery can use the database file instead. The last writes may then be missing: those that etcd had logged, but not yet applied. The original data is kept.':
    '      Можно восстановить кластер из файла базы данных. Тогда могут быть потеряны последние записи: те, что etcd занёс в журнал, но ещё не применил. Исходные данные сохранятся.',
  'Warning: the data comes from the database file. The last writes may be missing.':
    'Внимание: данные взяты из файла базы данных. Последние записи могут быть потеряны.',
  '{folder} If no snapshot can be taken, one from the last {hours} h is enough.':
    '{folder} Если снимок сделать не удаётся, достаточно снимка за последние {hours} ч.',
  'warn  %s: no new snapshot could be taken: %s': 'warn  %s: не удалось сделать новый снимок: %s',
  '      Continuing with a snapshot that is %s minutes old: %s':
    '      Используется снимок, сделанный %s мин назад: %s',
  'A snapshot of the result is verified and copied to your machine':
    'Снимок итогового состояния проверен и скопирован на вашу машину',
  'Warning: there is no snapshot of the result. Take one: %s':
    'Внимание: снимка итогового состояния нет. Сделайте его: %s',
  'etcd has the data of the snapshot, and the masters have its keys':
    'В etcd — данные снимка, и на master-узлах есть его ключи',
  'The namespaces that the cluster had when the snapshot was taken.':
    'Пространства имён, которые были в кластере на момент снимка.',
  'flannel uses no other Pod subnet than that of the restored Node':
    'flannel использует только подсеть подов восстановленного объекта Node',
  'The file is gone. Skip this step on masters that have no flannel, or are older than the snapshot.':
    'Файла больше нет. Пропустите этот шаг на master-узлах без flannel и на тех, что старше снимка.',
};
