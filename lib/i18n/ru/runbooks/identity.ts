import type { RunbookCatalogue } from '../../catalogue';

/** The messages about a cluster with another identity. */
export const IDENTITY: RunbookCatalogue = {
  'kubectl leads to another cluster: its identity is %s, but the lock has %s. Switch the context, or run: %s':
    'kubectl обращается к другому кластеру: его идентификатор — %s, а в lock-файле записан %s. Переключите контекст или выполните: %s',
  '%s belongs to another cluster: its identity is %s, but the lock has %s. Check your network and the planned addresses. If the cluster was rebuilt on purpose, set %s':
    '%s принадлежит другому кластеру: его идентификатор — %s, а в lock-файле записан %s. Проверьте сеть и адреса в программе. Если кластер пересоздан намеренно, задайте %s',
  'the snapshot is of another cluster: its identity is %s, but the lock has %s. Use --foreign to restore it anyway':
    'это снимок другого кластера: его идентификатор — %s, а в lock-файле записан %s. Чтобы всё равно восстановить его, укажите --foreign',
  'The cluster at %s has the identity %s, but the lock has %s. That is expected of a new installation. The restore replaces all its data.':
    'Идентификатор кластера по адресам %s — %s, а в lock-файле записан %s. Для новой установки это нормально. Восстановление заменит все его данные.',
  'warning: %s is a snapshot of another cluster': 'предупреждение: %s — снимок другого кластера',
};
