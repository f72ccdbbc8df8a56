import type { RunbookCatalogue } from '../../catalogue';

export const MEMBERS_AND_RENEWAL: RunbookCatalogue = {
  'Removes an etcd member that is not in the plan, such as a learner left by a failed join.':
    'Удаляет участника etcd, которого нет в плане, например learner, оставшегося после неудачного присоединения.',
  'For the member of a planned host, use `replace-master`. If an interrupted runbook has added the member, run that runbook again. If etcd has no quorum, use `recover-quorum`.':
    'Для участника на хосте из плана используйте `replace-master`. Если участника добавил прерванный скрипт, запустите этот скрипт снова. Если у etcd нет кворума, используйте `recover-quorum`.',
  'the ID of the member, as `etcdctl member list` prints it': 'ID участника, как его выводит `etcdctl member list`',
  'If a machine still runs that member, power it off or reset it. Then run `./status.sh`.':
    'Если этот участник ещё запущен на какой-то машине, выключите или очистите её. Затем запустите `./status.sh`.',
  'The member is not in the plan, and etcd keeps its quorum without it':
    'Участника нет в плане, и без него etcd сохранит кворум',
  'The line with this ID has neither the name nor the address of a planned host. It ends with `true`, or more than half of the other voting members are healthy.':
    'В строке с этим ID нет ни имени, ни адреса хоста из плана. Она заканчивается на `true`, либо исправны более половины остальных голосующих участников.',
  'The member is removed from etcd': 'Участник удалён из etcd',
  '`too many learner members`, or etcd has a member that is not in the plan':
    '`too many learner members`, или в etcd есть участник, которого нет в плане',
  'Is it left over from a join that you do not want to finish?':
    'Он остался после присоединения, которое вы не собираетесь завершать?',
  'the automatic certificate renewal is postponed: %s. It is retried every hour. To renew now, fix the cause and run %s':
    'автоматическое обновление сертификатов отложено: %s. Попытка повторяется каждый час. Чтобы обновить их сейчас, устраните причину и запустите %s',
  'the automatic certificate renewal has failed: %s. Read %s, then run %s':
    'автоматическое обновление сертификатов завершилось ошибкой: %s. Посмотрите %s, затем запустите %s',
};
