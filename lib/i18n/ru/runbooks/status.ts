import type { RunbookCatalogue } from '../../catalogue';

export const STATUS: RunbookCatalogue = {
  'KVORUM_SLOW_ETCD_MS is "%s". Set it to a whole number of milliseconds from 1 to 5000, without a unit':
    'KVORUM_SLOW_ETCD_MS имеет значение "%s". Укажите целое число миллисекунд от 1 до 5000, без единицы измерения',
  'This prevents it, but restarts etcd, so change one master at a time, and check the cluster in between: %s':
    'Эта команда устраняет риск, но перезапускает etcd, поэтому меняйте master-узлы по одному и после каждого проверяйте кластер: %s',
  'the host': 'узел',
  'Then for %s: %s': 'Затем для %s: %s',
  'Checking the cluster': 'Проверка кластера',
  'Collecting the logs': 'Сбор журналов',
  '%s (%s s so far)': '%s (уже %s с)',
  'waiting for %s': 'ожидается ответ от %s',
  'its API server cannot be verified with admin.conf: %s. Restore its certificates: %s':
    'его API-сервер не проходит проверку по admin.conf: %s. Восстановите его сертификаты: %s',
  'the API server does not answer an administrator': 'API-сервер не отвечает администратору',
  'administrator access with admin.conf fails: %s. Restore it: %s':
    'доступ администратора через admin.conf не работает: %s. Восстановите его: %s',
  'its API server works, but a request through the endpoint %s fails: %s. %s':
    'его API-сервер работает, но запрос через адрес %s не проходит: %s. %s',
  'a service account cannot authenticate': 'сервисный аккаунт не проходит аутентификацию',
  'Secrets cannot be read': 'секреты не читаются',
  'Pods cannot be created': 'поды не создаются',
  'the API rejects requests of %s: %s. %s': 'API отклоняет запросы %s: %s. %s',
  '%s: %s. etcd is slow, or the API server has just started. Check again in two minutes: %s':
    '%s: %s. etcd работает медленно, или API-сервер только что запущен. Проверьте снова через две минуты: %s',
  '%s: %s. Is a client flooding the API, or does a FlowSchema send requests to a priority level without capacity? Check with %s':
    '%s: %s. Не перегружает ли API какой-то клиент? Не направляет ли FlowSchema запросы на уровень приоритета без ёмкости? Проверьте: %s',
  '%s: %s. The controller manager creates it within a minute, if it works. Then check again: %s':
    '%s: %s. Работающий controller manager создаст его за минуту. Затем проверьте снова: %s',
  '%s: %s. Restore the files of its API server: %s': '%s: %s. Восстановите файлы его API-сервера: %s',
  'Was a built-in role or binding changed? An API server restores them when it starts, except those with the annotation autoupdate=false: %s':
    'Не изменена ли встроенная роль или привязка? API-сервер восстанавливает их при запуске, кроме имеющих аннотацию autoupdate=false: %s',
  'kubelets do not authorize the API server, so kubectl logs and exec fail: %s. Give its client certificate the role: %s':
    'kubelet не авторизует API-сервер, поэтому kubectl logs и exec не работают: %s. Выдайте роль его клиентскому сертификату: %s',
  'the API server on %s and its kubelet do not accept each other, so kubectl logs and exec fail: %s. Restore its files: %s':
    'API-сервер на %s и его kubelet не принимают друг друга, поэтому kubectl logs и exec не работают: %s. Восстановите файлы узла: %s',
  'If you save and delete it, %s puts it back. To go on without it: %s':
    'Объект можно сохранить и удалить, а команда %s вернёт его. Чтобы работать без него: %s',
  'API discovery fails': 'обнаружение API не работает',
  '%s: %s. A webhook may hang. Find it in the log of the API server, then save and delete its configuration: %s':
    '%s: %s. Возможно, завис вебхук. Найдите его в журнале API-сервера, затем сохраните и удалите его конфигурацию: %s',
  'a policy rejects the test object of this script, so writing it was not checked: %s. If that is not intended, see %s':
    'политика отклоняет тестовый объект этого скрипта, поэтому его запись не проверена: %s. Если так не задумано, см. %s',
  '%s, because of the %s %s: %s. %s': '%s из-за %s %s: %s. %s',
  '%s: %s. Check the limits and labels of the namespace: %s':
    '%s: %s. Проверьте ограничения и метки пространства имён: %s',
  'no master has tried the requests of clients. Run again: %s':
    'ни один master-узел не выполнил клиентские запросы. Запустите снова: %s',
  'the objects of the cluster could not be checked: %s. Run again: %s':
    'не удалось проверить объекты кластера: %s. Запустите снова: %s',
  'objects cannot be created': 'объекты не создаются',
  'the %s %s rejects the requests that it covers, because its Service %s has no ready Pod. %s':
    '%s %s отклоняет все подпадающие под него запросы, потому что у его Service %s нет готовых подов. %s',
  'no %s is active: its lease was last renewed %s s ago, by %s. Delete the lease, so that a master takes it within a minute: %s. If none does: %s':
    'нет активного %s: его lease последний раз продлён %s с назад, владелец: %s. Удалите lease, чтобы один из master-узлов взял его в течение минуты: %s. Если никто не возьмёт: %s',
  '%s on %s holds the lease, but has not handled the %s. Restart it: %s. If that does not help within two minutes: %s':
    '%s на %s владеет lease, но не обработал %s. Перезапустите его: %s. Если за две минуты это не поможет: %s',
  'no worker accepts new Pods, because these nodes are cordoned: %s. %s':
    'ни один worker-узел не принимает новые поды, потому что для этих узлов выполнен cordon: %s. %s',
  'these nodes are cordoned: %s. If their maintenance is over: %s':
    'для этих узлов выполнен cordon: %s. Если их обслуживание закончено: %s',
  'the DaemonSet %s has ready Pods on %s of %s nodes. See why: %s. If it was changed: %s':
    'у DaemonSet %s готовы поды на %s из %s узлов. Узнайте причину: %s. Если он был изменён: %s',
  'the DaemonSet kube-proxy is missing, so changes of Services have no effect. Create it again: %s':
    'DaemonSet kube-proxy отсутствует, поэтому изменения сервисов не применяются. Создайте его заново: %s',
  'the nodes use flannel, but its DaemonSet is missing. Create it again: %s':
    'узлы используют flannel, но его DaemonSet отсутствует. Создайте его заново: %s',
  'the Pod network was not checked, because no DaemonSet of a known one exists. If it was deleted: %s':
    'сеть подов не проверена: нет DaemonSet ни одной из известных сетей. Если он был удалён: %s',
  'DNS was not checked, because the cluster has no CoreDNS. See %s':
    'DNS не проверен, потому что в кластере нет CoreDNS. См. %s',
  'no DNS Pod is ready, so Pods cannot resolve names. See why: %s. If CoreDNS was changed or deleted: %s':
    'нет ни одного готового пода DNS, поэтому поды не могут разрешать имена. Узнайте причину: %s. Если CoreDNS был изменён или удалён: %s',
  'all DNS Pods are on %s. If it fails, names do not resolve for six minutes. Spread them: %s':
    'все поды DNS находятся на %s. При его отказе имена не будут разрешаться шесть минут. Распределите их: %s',
  'CoreDNS answers %s for the name kubernetes.default. Check its Corefile and its rights, or restore it: %s':
    'CoreDNS отвечает %s на имя kubernetes.default. Проверьте его Corefile и права или восстановите его: %s',
  'the DNS Pods answer, but the Service kube-dns is missing or selects none of them. Restore it: %s':
    'поды DNS отвечают, но Service kube-dns отсутствует или не выбирает ни один из них. Восстановите его: %s',
  'etcd has found the data of this member corrupt, and rejects writes. Stop the member and clear the alarm: %s. Then replace it. %s':
    'etcd обнаружил повреждение данных этого участника и отклоняет запись. Остановите участника и снимите тревогу: %s. Затем замените его. %s',
  'etcd has an alarm that names none of the masters that answer: %s. If that member was replaced, clear it: %s':
    'в etcd есть тревога, не относящаяся ни к одному из отвечающих master-узлов: %s. Если тот участник уже заменён, снимите её: %s',
  'a voting member': 'голосующий участник',
  'a learner, which does not vote and keeps other masters from joining':
    'learner, который не голосует и не даёт присоединиться другим master-узлам',
  'a learner that has never started, and keeps other masters from joining':
    'learner, который ни разу не запускался и не даёт присоединиться другим master-узлам',
  'a voting member that has never started, and counts against the quorum':
    'голосующий участник, который ни разу не запускался и учитывается в кворуме',
  'etcd member %s at %s is %s. %s has not finished: let it finish, or run it again':
    'участник etcd %s по адресу %s: %s. %s не завершён: дождитесь завершения или запустите его снова',
  'its etcd member is %s. If it is joining, wait two minutes. Otherwise: %s':
    'его участник etcd: %s. Если узел присоединяется, подождите две минуты. Иначе: %s',
  'etcd has a member on the node %s, which is not a master in your program. Add it to the program, or remove it: %s':
    'в etcd есть участник на узле %s, который не является master-узлом в вашей программе. Добавьте его в программу или удалите: %s',
  'etcd member %s at %s is not in your program. It is %s. %s':
    'участника etcd %s по адресу %s нет в вашей программе. Это %s. %s',
  'Remove it: %s': 'Удалите его: %s',
  '%s: %s members, revision %s, %s keys, kube-system UID %s':
    '%s: участников: %s, ревизия %s, ключей: %s, UID kube-system %s',
  'split brain: there are separate etcd clusters (%s). The figures do not show which has the data that you need, so remove nothing. Save the data of each, and decide which side to keep: %s':
    'split brain: работают отдельные кластеры etcd (%s). По этим данным не видно, в каком из них нужные вам данные, поэтому ничего не удаляйте. Сохраните данные каждого и решите, какой оставить: %s',
  'split brain: there are separate etcd clusters (%s). Keep %s: %s. Power off %s without erasing anything, then %s':
    'split brain: работают отдельные кластеры etcd (%s). Оставьте %s: %s. Выключите %s, ничего не стирая, затем %s',
  'the other side has started from an empty directory, and has none of your objects':
    'другая сторона запустилась с пустым каталогом, и ваших объектов в ней нет',
  'recover-quorum has kept this side': 'эту сторону сохранил recover-quorum',
  'it has most of the masters and the higher revision. Writes that only the other side has accepted will be lost':
    'на этой стороне большинство master-узлов и более высокая ревизия. Записи, принятые только другой стороной, будут потеряны',
  'etcd on %s has started a new, empty cluster. Your data can only be on %s: do not replace or erase these. Power off %s, make sure that the others are on, then %s':
    'etcd на %s создал новый пустой кластер. Ваши данные могут быть только на %s: не заменяйте и не очищайте эти узлы. Выключите %s, убедитесь, что остальные включены, затем %s',
  'etcd on %s has started a new, empty cluster, and has none of your objects. Restore a backup: %s':
    'etcd на %s создал новый пустой кластер, ваших объектов в нём нет. Восстановите резервную копию: %s',
  'its etcd data could not be compared with that of the other members. Run again: %s':
    'его данные etcd не удалось сравнить с данными других участников. Запустите снова: %s',
  'the etcd members have different data at revision %s, and no majority agrees. Remove nothing. Save the data of each before you choose one: %s':
    'у участников etcd разные данные на ревизии %s, и большинства нет. Ничего не удаляйте. Сохраните данные каждого, прежде чем выбирать: %s',
  'its etcd data differs from that of the majority at revision %s (hash: %s, theirs: %s). %s':
    'его данные etcd отличаются от данных большинства на ревизии %s (хеш: %s, у остальных: %s). %s',
  'if its etcd data is lost, it will start a new, empty cluster. %s':
    'при потере данных etcd он создаст новый пустой кластер. %s',
  'It was started %s s ago, so another restart will not help: %s':
    'Он запущен %s с назад, поэтому ещё один перезапуск не поможет: %s',
  'Restart it: %s': 'Перезапустите его: %s',
  '%s has been starting for %s s. It has two minutes in all. Then check again: %s':
    '%s запускается уже %s с. Всего на это отводится две минуты. Затем проверьте снова: %s',
  'the filesystem of %s has no free inodes. Find the directory with the most files, and remove those that are not needed: %s':
    'в файловой системе каталога %s закончились inode. Найдите каталог с наибольшим числом файлов и удалите ненужные: %s',
  '%s is read-only. If the kernel log shows disk errors, replace the disk. Otherwise make it writable: %s':
    '%s доступен только для чтения. Если в журнале ядра есть ошибки диска, замените диск. Иначе разрешите запись: %s',
  '%s has stopped without logging an error. Its last log line is %s s old. The kubelet restarts it within five minutes. Then check again: %s':
    '%s остановился, не записав ошибку в журнал. Последняя запись сделана %s с назад. kubelet перезапустит его в течение пяти минут. Затем проверьте снова: %s',
  'the kubelet is not running%s': 'kubelet не работает%s',
  '%s is not running%s': '%s не работает%s',
  '%s. It fails at every start, so a restart will not help. Restore its files: %s':
    '%s. Он падает при каждом запуске, поэтому перезапуск не поможет. Восстановите его файлы: %s',
  '%s. Drain the node first if its Pods have CPUs or memory of their own. Move that file away: %s':
    '%s. Если за подами узла закреплены процессоры или память, сначала освободите его. Уберите этот файл: %s',
  '%s. Start it: %s': '%s. Запустите его: %s',
  'the API server is not ready%s. %s': 'API-сервер не готов%s. %s',
  '%s is not an option, and is ignored. --help names the options':
    'параметр %s неизвестен и пропущен. Список параметров выводит --help',
  'the host was not checked, because it cannot be reached over SSH. The node is Ready. To check it, give this machine access, then %s':
    'хост не проверен, потому что недоступен по SSH. Узел в состоянии Ready. Чтобы проверить его, дайте этой машине доступ, затем %s',
  '%s is not Ready: %s': '%s не в состоянии Ready: %s',
  '%s is not Ready: %s. The Pod network writes its configuration when its Pod starts: %s':
    '%s не в состоянии Ready: %s. Сеть подов записывает свою конфигурацию при запуске её пода: %s',
  '%s is not Ready: %s%s. %s': '%s не в состоянии Ready: %s%s. %s',
  '%s is not Ready: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s':
    '%s не в состоянии Ready: %s. Если он выключен, включите его, и он восстановится в течение пяти минут. Потерян окончательно? %s',
  '%s is not Ready and does not answer: %s. If it is off, power it on and it will recover within five minutes. Lost permanently? %s':
    '%s не в состоянии Ready и не отвечает: %s. Если он выключен, включите его, и он восстановится в течение пяти минут. Потерян окончательно? %s',
  'The report is in %s. Known forms of secrets are removed. Read it before you share it.':
    'Отчёт сохранён в %s. Секреты известных форматов удалены. Прочитайте его, прежде чем передавать.',
  '%s does not answer: %s. If it is off, power it on and it will recover within five minutes. %s':
    '%s не отвечает: %s. Если он выключен, включите его, и он восстановится в течение пяти минут. %s',
  'etcd is running but does not answer%s. %s': 'etcd запущен, но не отвечает%s. %s',
  'The data is safe on %s (revision %s).': 'Данные сохранены на %s (ревизия %s).',
  'no master answers: %s. Check your own network. If they are off, power them on and the cluster will recover within five minutes. If they are lost permanently, set up new ones, then %s':
    'ни один master-узел не отвечает: %s. Проверьте свою сеть. Если они выключены, включите их, и кластер восстановится в течение пяти минут. Если они потеряны окончательно, подготовьте новые, затем %s',
  'etcd has no quorum: %s. If you can, power on or repair one of them, and the cluster will recover within five minutes. %s':
    'у etcd нет кворума: %s. Если можете, включите или почините один из этих узлов, и кластер восстановится в течение пяти минут. %s',
  'the masters differ in %s, which is expected until %s has finished':
    'на master-узлах различается %s: это ожидаемо, пока не завершится %s',
  'the masters differ in %s, and no majority agrees. Compare them with your program and your secrets folder before you change any: %s':
    'на master-узлах различается %s, и большинства нет. Прежде чем что-то менять, сравните их с программой и каталогом секретов: %s',
  '%s differs from the other masters. If that is not intended, restore the planned manifest: %s':
    '%s отличается от остальных master-узлов. Если так не задумано, восстановите манифест из плана: %s',
  '%s differs from the other masters, which must all have the same file. Restore it: %s':
    '%s отличается от остальных master-узлов, а должен совпадать на всех. Восстановите его: %s',
  'Restores CoreDNS, kube-proxy or the Pod network after their objects were changed or deleted.':
    'Восстанавливает CoreDNS, kube-proxy или сеть подов после изменения или удаления их объектов.',
  'If you manage the add-on with another tool, restore it with that tool.':
    'Если дополнением управляет другой инструмент, восстанавливайте его этим инструментом.',
  'coredns, kube-proxy or network': 'coredns, kube-proxy или network',
  'the master to work on. For the network, one that has its manifest (default: the first)':
    'master-узел, на котором выполнять команды. Для сети нужен узел с её манифестом (по умолчанию первый)',
  'Done. The previous objects are in /var/lib/kvorum/before-repair on $master.':
    'Готово. Прежние объекты сохранены в /var/lib/kvorum/before-repair на $master.',
  'The objects of the add-on are as planned, except its ConfigMap':
    'Объекты дополнения, кроме ConfigMap, соответствуют плану',
  'Its Pods are replaced, one at a time.': 'Его поды заменяются по одному.',
  'apply the saved objects from /var/lib/kvorum/before-repair':
    'примените объекты, сохранённые в /var/lib/kvorum/before-repair',
  'The Pods of the add-on are ready, and DNS answers': 'Поды дополнения готовы, DNS отвечает',
  'If they are not, its ConfigMap is replaced too, and your own settings in it are lost.':
    'Если нет, заменяется и ConfigMap, и ваши настройки в нём теряются.',
  'Pods cannot resolve names, or Services do not answer': 'поды не разрешают имена, или сервисы не отвечают',
  'Were CoreDNS, kube-proxy or the Pod network changed or deleted?':
    'Были ли CoreDNS, kube-proxy или сеть подов изменены или удалены?',
  'etcd is not running because %s is read-only. The kernel does this when a disk fails. Reboot the host once. If it is still read-only, replace the disk or the machine.':
    'etcd не работает, потому что %s доступен только для чтения. Так ядро реагирует на отказ диска. Перезагрузите хост один раз. Если это не поможет, замените диск или машину.',
  'etcd is not running: %s. If that runbook did not finish, run the same command again. If the runbook was recover-quorum and it finished, replace this master.':
    'etcd не работает: %s. Если тот ранбук не завершился, запустите ту же команду снова. Если это был recover-quorum и он завершился, замените этот master-узел.',
  '%s accepts no Pods, because its network is marked as unavailable. The Pod network clears that when its Pod starts: %s':
    '%s не принимает поды, потому что его сеть помечена как недоступная. Сеть подов снимает эту пометку при запуске своего пода: %s',
  '%s by %s %s min ago': '%s (%s, %s мин назад)',
  '%s cannot connect to %s on port %s': 'нет соединения от %s к %s на порт %s',
  '%s, although a program listens there. %s': '%s, хотя программа там слушает. %s',
  '%s cannot reach the %s on %s, which is running. %s':
    '%s не может связаться с компонентом %s на %s, хотя тот работает. %s',
  '%s cannot read from the API, so it misses changes: %s. %s':
    '%s не может читать данные из API и пропускает изменения: %s. %s',
  '%s hold the address %s at the same time. %s': 'узлы %s одновременно держат адрес %s. %s',
  '%s is low on memory or process IDs, and is evicting Pods. Find what uses them: %s':
    '%s почти исчерпал память или идентификаторы процессов и вытесняет поды. Найдите, кто их расходует: %s',
  '%s is off, so certificates are not renewed. Start it: %s':
    '%s выключен, поэтому сертификаты не обновляются. Запустите его: %s',
  '%s may no longer %s, so it misses changes, and fails at its next start. Restore its rights: %s':
    'у %s больше нет права %s, поэтому он пропускает изменения и не сможет запуститься снова. Восстановите его права: %s',
  '%s may no longer %s. %s': 'у %s больше нет права %s. %s',
  '%s: %s. They need privileges: %s': '%s: %s. Им нужны привилегии: %s',
  'A master approves its request within two minutes. If none does, this shows why: %s':
    'Master-узел одобряет его запрос в течение двух минут. Если этого не произошло, причину покажет команда: %s',
  'Check for a NetworkPolicy in kube-system, or restore CoreDNS: %s':
    'Проверьте, нет ли NetworkPolicy в kube-system, или восстановите CoreDNS: %s',
  'Deckhouse approves its request. See whether one is pending: %s':
    'Его запрос одобряет Deckhouse. Проверьте, нет ли ожидающего запроса: %s',
  'Is VRRP blocked between them? If not, restarting keepalived removes an address that was left behind: %s':
    'Не заблокирован ли VRRP между ними? Если нет, перезапуск keepalived уберёт оставшийся адрес: %s',
  'No rule on these hosts drops packets, so check the default policy of their firewalls, and the network between them: %s':
    'На этих хостах нет правил, отбрасывающих пакеты. Проверьте политику их межсетевых экранов по умолчанию и сеть между ними: %s',
  'Restart keepalived on %s, so that another master takes the address: %s. If that does not help: %s':
    'Перезапустите keepalived на %s, чтобы адрес перешёл к другому master-узлу: %s. Если это не поможет: %s',
  'Restart the network Pods: %s. If that does not help within a minute, restore their settings: %s':
    'Перезапустите сетевые поды: %s. Если это не поможет в течение минуты, восстановите их настройки: %s',
  'Restore it: %s': 'Восстановите его: %s',
  'The MTU must be the same on all nodes, and leave 50 bytes for a tunnel. Compare: %s':
    'MTU должен совпадать на всех узлах и оставлять 50 байт для туннеля. Сравните: %s',
  'a request through the virtual address fails: %s. %s': 'запрос через виртуальный адрес не проходит: %s. %s',
  'it cannot start Pods, because %s is missing or damaged. flannel writes it when its Pod starts: %s':
    'узел не может запускать поды, потому что %s отсутствует или повреждён. flannel записывает этот файл при запуске своего пода: %s',
  'it cannot start Pods, because all %s addresses of its subnet are reserved. Release those of Pods that are gone: %s':
    'узел не может запускать поды, потому что все адреса его подсети заняты (%s). Освободите адреса удалённых подов: %s',
  'it cannot start Pods, because the program %s is missing or damaged. Install it again: %s':
    'узел не может запускать поды, потому что программа %s отсутствует или повреждена. Установите её заново: %s',
  'it has the address %s, which belongs to the masters. Remove it: %s':
    'на узле есть адрес %s, который принадлежит master-узлам. Удалите его: %s',
  'its API server cannot read stored objects: %s. Fix the other problems first, then check again: %s':
    'его API-сервер не может прочитать сохранённые объекты: %s. Сначала устраните остальные проблемы, затем повторите проверку: %s',
  'its Pods cannot reach the API at %s, which leads to %s. %s':
    'его поды не могут обратиться к API по адресу %s, который ведёт на %s. %s',
  'its kubelet has no serving certificate, so kubectl logs and exec fail. %s':
    'у его kubelet нет серверного сертификата, поэтому kubectl logs и exec не работают. %s',
  'kubelets cannot renew their certificates, because their requests are no longer approved. Allow it again: %s':
    'kubelet не могут обновлять свои сертификаты, потому что их запросы больше не одобряются. Разрешите это снова: %s',
  'kubelets cannot report their status': 'kubelet не могут сообщать своё состояние',
  'new Pods get their network from %s, and not from flannel. Move it away: %s':
    'новые поды получают сеть из %s, а не от flannel. Переместите этот файл: %s',
  'no DNS Pod answers, not even on its own node. %s': 'ни один под DNS не отвечает, даже на своём узле. %s',
  'repair-host has failed there, so replace the host. %s':
    'repair-host на этом хосте завершился ошибкой, поэтому замените хост. %s',
  'small packets reach Pods, but large ones are lost. %s': 'небольшие пакеты доходят до подов, а большие теряются. %s',
  'the API cannot list %s, which stops namespace deletion and garbage collection: %s. Repair the conversion webhook, and do not delete the CRD. If all versions have the same schema, it can do without: %s':
    'API не может получить список %s, из-за чего останавливаются удаление пространств имён и сборка мусора: %s. Восстановите вебхук конвертации и не удаляйте CRD. Если у всех версий одна схема, можно обойтись без вебхука: %s',
  'the API cannot read some stored %s: %s. Find the one for which kubectl get fails, among the last written keys. Save it with get -w json, then delete it with del: %s':
    'API не может прочитать часть сохранённых объектов %s: %s. Среди последних записанных ключей найдите тот, для которого не работает kubectl get. Сохраните его командой get -w json, затем удалите командой del: %s',
  'the API server on %s cannot connect to its kubelet, so kubectl logs and exec fail: %s. %s':
    'API-сервер на %s не может подключиться к его kubelet, поэтому kubectl logs и exec не работают: %s. %s',
  'the ConfigMap %s is missing, so no node can join or be upgraded. Create it again, from the copy on a master or from a backup: %s':
    'ConfigMap %s отсутствует, поэтому узлы нельзя ни добавить, ни обновить. Создайте его заново из копии на master-узле или из резервной копии: %s',
  'the DNS Pod %s on %s is not ready. If it is more than two minutes old, see why: %s. If CoreDNS was changed: %s':
    'под DNS %s на %s не готов. Если он создан больше двух минут назад, выясните причину: %s. Если CoreDNS был изменён: %s',
  'the DNS Pods answer, but the DNS Service at %s answers no node. If %s shows another address or port: %s. Otherwise restore kube-proxy: %s':
    'поды DNS отвечают, а сервис DNS по адресу %s не отвечает ни одному узлу. Если %s показывает другой адрес или порт: %s. Иначе восстановите kube-proxy: %s',
  'the Pods of %s could not be replaced: %s. Restore it: %s':
    'поды %s невозможно было бы пересоздать: %s. Восстановите его: %s',
  'the Pods of DNS or the network could not be replaced': 'поды DNS или сети невозможно было бы пересоздать',
  'the host can use the DNS Service, but its Pods cannot. %s':
    'хост может пользоваться сервисом DNS, а его поды не могут. %s',
  'the host can use the DNS Service, but its Pods cannot. If no network policy forbids it: %s':
    'хост может пользоваться сервисом DNS, а его поды не могут. Если это не запрещено сетевой политикой: %s',
  'the latest changes that affect the whole cluster are %s. If no other advice helps, check them: %s':
    'последние изменения, затрагивающие весь кластер: %s. Если другие советы не помогают, проверьте их: %s',
  'the manifest of %s differs from what was delivered. Restore it: %s':
    'манифест %s отличается от доставленного. Восстановите его: %s',
  'the other etcd members look for it at %s, and would lose it at its next restart. Correct that: %s':
    'остальные участники etcd ищут его по адресу %s и потеряют его при следующем перезапуске. Исправьте адрес: %s',
  'writes fail': 'запись не выполняется',
  '%s differs from the Secret d8-pki, from which Deckhouse delivers it. If it is the file that was changed, restore it: %s':
    '%s отличается от секрета d8-pki, из которого его доставляет Deckhouse. Если изменён именно файл, восстановите его: %s',
  'this master is no longer an etcd member. With its old disk it could form the old cluster again, so keep it powered off until the runbook asks for the host. %s':
    'этот master-узел больше не участник etcd. Со старым диском он может снова собрать прежний кластер, поэтому не включайте его, пока ранбук не запросит хост. %s',
  'this host is a new machine, without the files and the data of a master.':
    'это новая машина, на ней нет файлов и данных master-узла.',
  'the masters that answer are new machines, but the etcd disk of %s still has data. To recover from it, run: %s':
    'отвечают только новые машины master-узлов, но на диске etcd узла %s остались данные. Чтобы восстановить кластер из них, выполните: %s',
  'no master that answers has etcd data. If you can, power on another one. If all are lost permanently: %s':
    'ни на одном из отвечающих master-узлов нет данных etcd. Если возможно, включите другой узел. Если все потеряны окончательно: %s',
  'the API cannot read the object %s, so lists of its kind fail: %s. Its stored value begins with %s. If that names an encryption key that you still have, add the key to the encryption configuration. Otherwise save the value and delete it: %s':
    'API не может прочитать объект %s, поэтому списки объектов этого типа не работают: %s. Сохранённое значение начинается с %s. Если это имя ключа шифрования, который у вас остался, добавьте ключ в настройки шифрования. Иначе сохраните значение и удалите его: %s',
  'the API %s is unavailable, which stops namespace deletion and garbage collection. Repair the Service that %s shows. %s':
    'API %s недоступен, из-за чего останавливаются удаление пространств имён и сборка мусора. Восстановите сервис, который показывает команда %s. %s',
  '%s cannot reach the DNS Pod on %s': 'с %s недоступен под DNS на %s',
  'the Pod network is broken: %s. %s': 'сеть подов не работает: %s. %s',
  'it can reach the DNS Pods, but not the DNS Service at %s. %s':
    'поды DNS доступны с этого узла, а сервис DNS по адресу %s недоступен. %s',
  'These rules or settings drop packets. Allow the traffic in your firewall, or revert what is not intended: %s':
    'Эти правила или настройки отбрасывают пакеты. Разрешите трафик в межсетевом экране или отмените лишнее: %s',
  '%s. If they are all intended: %s': '%s. Если все они нужны: %s',
  'the Secret d8-pki could not be read, so the keys were not compared with it. Run again: %s':
    'не удалось прочитать секрет d8-pki, поэтому ключи с ним не сравнивались. Запустите снова: %s',
  'its API server cannot read stored objects: %s. If an encryption key was removed, put it back. Otherwise save the object from etcd and delete it there, then %s':
    'его API-сервер не может прочитать сохранённые объекты: %s. Если был удалён ключ шифрования, верните его. Иначе сохраните объект из etcd и удалите его там, затем %s',
  'the requests of clients could not be tried there. They need curl 7.63 or newer. Check with %s':
    'там не удалось выполнить запросы клиентов. Для них нужен curl 7.63 или новее. Проверьте командой %s',
  'the Deckhouse task %s keeps failing, and blocks its queue. See its error: %s':
    'задача Deckhouse %s раз за разом завершается ошибкой и блокирует свою очередь. Ошибку покажет %s',
  'it is not a node, and its StaticInstance is in the phase %s. See why: %s':
    'его нет среди узлов, а его StaticInstance находится в фазе %s. Причину покажет %s',
  'it is not a node, and its StaticInstance could not be read. Try %s':
    'его нет среди узлов, а его StaticInstance прочитать не удалось. Попробуйте %s',
  'it is not a node, and has no StaticInstance. If it joins with the bootstrap script: %s':
    'его нет среди узлов, и у него нет StaticInstance. Если он добавляется bootstrap-скриптом: %s',
  'it is not a node, and has no StaticInstance. If the manifests have one, apply them. Otherwise check the host: %s':
    'его нет среди узлов, и у него нет StaticInstance. Если StaticInstance есть в манифестах, примените их. Иначе проверьте хост: %s',
  'the etcd database has %s MB, and %s percent of it is unused. A new member copies all of it, and may time out. Shrink it: %s':
    'база etcd занимает %s МБ, из них не используется (в процентах): %s. Новый участник копирует её целиком и может не успеть. Уменьшите её: %s',
  'warning: the etcd database has %s MB, and %s percent of it is unused. A new member copies all of it, and may time out. To shrink it first, stop this script and run %s. While a master is lost, run "etcdctl defrag" on one member at a time instead: it pauses that member.':
    'предупреждение: база etcd занимает %s МБ, из них не используется (в процентах): %s. Новый участник копирует её целиком и может не успеть. Чтобы сначала уменьшить её, остановите этот скрипт и запустите %s. Пока один из master-узлов потерян, вместо этого выполните «etcdctl defrag» на участниках по очереди: на это время участник перестаёт отвечать.',
};
