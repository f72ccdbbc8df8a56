import type { RunbookCatalogue } from '../../catalogue';

/** The comparison and repair of a kubeadm host, in Russian. */
export const HOST_STATE: RunbookCatalogue = {
  'its files were not compared, because the host has no record of what was delivered. %s':
    'файлы не сверялись: на хосте нет списка доставленного. %s',
  'its files were not compared, because a change is in progress or was interrupted. If no runbook and no apply.sh is running: %s':
    'файлы не сверялись: изменение ещё идёт или было прервано. Если ни один скрипт, включая apply.sh, не запущен: %s',
  '%s was delivered, but is missing. Restore it: %s': 'файл %s был доставлен, но его нет. Восстановите его: %s',
  '%s differs from what was delivered. Restore it: %s': 'файл %s отличается от доставленного. Восстановите его: %s',
  'If the change is deliberate, accept it instead: %s':
    'Если изменение сделано намеренно, вместо этого примите его: %s',
  '%s changes a service, but was not delivered. Move it away: %s':
    'файл %s меняет службу, но не был доставлен. Уберите его: %s',
  '%s or its key is missing or damaged, or does not belong to this host and cluster. Recreate it: %s':
    'файл %s или его ключ отсутствует, повреждён либо не относится к этому хосту и кластеру. Создайте его заново: %s',
  'the kernel parameter %s is no longer set. If that comes back after a reboot, a file in /etc/sysctl.d overrides it. Set it: %s':
    'параметр ядра %s больше не действует. Если это повторится после перезагрузки, его переопределяет файл в /etc/sysctl.d. Установите его: %s',
  'the manifest of %s was edited, and the component does not answer. Restore it: %s':
    'манифест %s изменён, и компонент не отвечает. Восстановите манифест: %s',
  '%s is disabled, and would not start after a reboot. Enable it: %s':
    'служба %s отключена и не запустится после перезагрузки. Включите её: %s',
  '%s runs, but does not answer. %s': 'служба %s запущена, но не отвечает. %s',
  '%s should run, but does not%s. %s': 'служба %s должна работать, но остановлена%s. %s',
  '%s fails each time that systemd starts it%s. Another restart will not help. Restore its files: %s':
    'служба %s падает при каждом запуске%s. Ещё один перезапуск не поможет. Восстановите её файлы: %s',
  'It gets one when apply.sh next updates it': 'Он появится, когда apply.sh в следующий раз обновит хост',
  'Only hosts that join with a current machine config of Kubeadm have one':
    'Он есть только на хостах, которые присоединились с актуальной конфигурацией машины от Kubeadm',
  'its Node has lost the role of a master: it lacks %s. Ordinary Pods may be scheduled next to the keys of the CAs. Restore it: %s':
    'объект Node потерял роль master-узла: нет %s. Обычные поды могут оказаться рядом с ключами CA. Восстановите роль: %s',
  'its Node lacks labels or taints that the program has: %s. Restore them: %s':
    'у объекта Node нет меток или taints из программы: %s. Восстановите их: %s',
  'its Node has the taint %s, which is not in the program. If that is not deliberate: %s':
    'у объекта Node есть taint %s, которого нет в программе. Если он не нужен: %s',
  '%s has joined, but its Node is gone. Register it again, with its labels and taints: %s':
    '%s присоединён к кластеру, но его объект Node удалён. Зарегистрируйте его снова, с метками и taints: %s',
  'a component whose manifest is replaced even if it answers, for example kube-apiserver':
    'компонент, манифест которого нужно заменить, даже если он отвечает, например kube-apiserver',
  'The master has the keys and CAs that most masters have': 'На master-узле те же ключи и CA, что у большинства',
  '`sha256sum` gives the same digests on all masters. A worker needs nothing.':
    '`sha256sum` даёт одинаковые суммы на всех master-узлах. На worker-узле ничего делать не нужно.',
  'The host has the files that were delivered to it': 'Файлы хоста совпадают с доставленными',
  'Each file has the digest that /var/lib/kvorum/delivered/list has for it.':
    'Сумма каждого файла совпадает с указанной в /var/lib/kvorum/delivered/list.',
  'The certificates and kubeconfigs of the master are intact': 'Сертификаты и файлы kubeconfig master-узла в порядке',
  '`kubeadm certs check-expiration` lists all of them. A worker needs nothing.':
    '`kubeadm certs check-expiration` показывает их все. На worker-узле ничего делать не нужно.',
  'The kubeconfig of the worker is intact': 'Файл kubeconfig worker-узла в порядке',
  '/etc/kubernetes/kubelet.conf names a certificate that the CA has signed. A master needs nothing.':
    'В /etc/kubernetes/kubelet.conf указан сертификат, подписанный CA. На master-узле ничего делать не нужно.',
  'The services run with the restored files': 'Службы работают с восстановленными файлами',
  'Each service is `active`, and systemd does not restart it.':
    'Каждая служба в состоянии `active`, и systemd её не перезапускает.',
  'The host is registered as a Node': 'Хост зарегистрирован как Node',
  '`kubectl get nodes` lists it.': 'Он есть в выводе `kubectl get nodes`.',
  'The Node has its labels and taints': 'У объекта Node есть его метки и taints',
  '`kubectl describe node` shows them. Pods that were scheduled meanwhile stay until you delete them.':
    'Их показывает `kubectl describe node`. Поды, которые успели попасть на узел, останутся, пока вы их не удалите.',
  'The Pod network is set up on the host': 'Сеть подов на хосте настроена',
  'New Pods start on the host. This is only needed if they do not.':
    'Новые поды на хосте запускаются. Шаг нужен, только если это не так.',
  'The Node is Ready': 'Объект Node в состоянии Ready',
  '`kubectl get nodes` shows it as `Ready`.': 'В выводе `kubectl get nodes` узел в состоянии `Ready`.',
  'Regains administrator access with the CA on the masters.':
    'Возвращает доступ администратора с помощью CA на master-узлах.',
  'If certificates have expired, use `renew-certificates`.':
    'Если истёк срок сертификатов, нужен `renew-certificates`.',
  'Each master has a valid admin.conf': 'На каждом master-узле действующий admin.conf',
  'The user is in the group `kubeadm:cluster-admins`.': 'Пользователь входит в группу `kubeadm:cluster-admins`.',
  'Administrators have all permissions': 'У администраторов есть все права',
  'The answer is `yes`.': 'Ответ — `yes`.',
  'delete the ClusterRoleBinding kubeadm:cluster-admins if it was removed on purpose':
    'удалите ClusterRoleBinding kubeadm:cluster-admins, если его убрали намеренно',
  'Each API server accepts the admin.conf of its master': 'Каждый API-сервер принимает admin.conf своего master-узла',
  '`master` or `worker`': '`master` или `worker`',
  'the names of all masters, separated by spaces': 'имена всех master-узлов через пробел',
  'a line `DIGEST PATH` for each key and CA, as `sha256sum` gives it on most masters; empty for a worker':
    'по строке `СУММА ПУТЬ` для каждого ключа и CA, с суммой `sha256sum` большинства master-узлов; для worker-узла пусто',
  '`Forbidden` for the administrator, also on the masters':
    '`Forbidden` для администратора, в том числе на master-узлах',
  'Was admin.conf or the binding `kubeadm:cluster-admins` changed?':
    'Меняли admin.conf или привязку `kubeadm:cluster-admins`?',
};
