import type { RunbookCatalogue } from '../../catalogue';

/** The sentences of `harden-cluster`, and of the other safe defaults. */
export const HARDENING: RunbookCatalogue = {
  'Gives the kubelets certificates, applies the settings of the CIS benchmark, and turns on Pod Security.':
    'Выдаёт сертификаты kubelet, применяет настройки CIS Benchmark и включает Pod Security.',
  'SSH access to all hosts, including the workers. Each kubelet restarts once, and each API server twice.':
    'Доступ по SSH ко всем хостам, включая worker-узлы. Каждый kubelet перезапускается один раз, каждый API-сервер — дважды.',
  'The kubelet has a serving certificate from the CA of the cluster':
    'У kubelet есть серверный сертификат от CA кластера',
  '`Unauthorized`, and no certificate error.': '`Unauthorized` без ошибки сертификата.',
  'remove the hardening patch from /etc/kvorum/patches and repeat the commands of this step':
    'удалите патч hardening из /etc/kvorum/patches и повторите команды этого шага',
  'The host has the files and timers of the new settings': 'На хосте есть файлы и таймеры для новых настроек',
  "The host has the cluster's CA without its chain": 'На хосте есть CA кластера без цепочки',
  'The scheduled backup has saved the external etcd': 'Резервная копия внешнего etcd создана заданием по расписанию',
  'A new Job of the backup is complete.': 'Новое задание резервного копирования завершено.',
  'The file has one certificate.': 'В файле один сертификат.',
  'The kubelet runs with the new settings': 'kubelet работает с новыми настройками',
  'The kubelet has restarted. Its Pods keep running.': 'kubelet перезапущен. Его поды продолжают работать.',
  'remove the new patch from /etc/kvorum/patches and repeat the commands of this step':
    'удалите новый патч из /etc/kvorum/patches и повторите команды этого шага',
  'the cluster is not hardened: kubelets are not verified, and any Pod can be root on a node. To keep it so, set `hardening: false` on Kubeadm. To harden it, set `hardening: true` and run %s':
    'усиленная защита кластера не включена: сертификаты kubelet не проверяются, и любой под может получить права root на узле. Чтобы оставить как есть, задайте в Kubeadm `hardening: false`. Чтобы включить её, задайте `hardening: true` и выполните %s',
  'the etcd backup runs in the namespace default, which must therefore admit privileged Pods. To keep it there, set `namespace` of `etcd.backup` to default. To move it, set kube-system, create its Secrets there, and run %s':
    'резервное копирование etcd работает в пространстве имён default, поэтому в нём должны быть разрешены привилегированные поды. Чтобы оставить как есть, задайте default в `namespace` у `etcd.backup`. Чтобы перенести его, задайте kube-system, создайте там его секреты и выполните %s',
  'every CA below the root in ca.crt can issue an administrator. To keep it so, set `clientCa` of Kubeadm to chain. To trust only the CA of the cluster, set it to signing and run %s':
    'любой CA под корневым сертификатом из ca.crt может выпустить сертификат администратора. Чтобы оставить как есть, задайте в Kubeadm для `clientCa` значение chain. Чтобы доверять только CA кластера, задайте signing и выполните %s',
  'the cluster was adopted without checking whether it is hardened and which CAs it trusts. To read that from the cluster, run %s':
    'кластер добавлен в lock-файл без проверки того, включена ли усиленная защита и каким CA он доверяет. Чтобы прочитать это из кластера, выполните %s',
  'The timers of kvorum are listed on the masters.': 'На master-узлах перечислены таймеры kvorum.',
  'nothing was restarted yet': 'пока ничего не перезапускалось',
  'The kubelets of all nodes can be verified': 'Сертификаты kubelet на всех узлах проходят проверку',
  'Every node is a host of the program.': 'Каждый узел — это хост из программы.',
  'the API servers do not verify kubelets yet, so the cluster can stay as it is':
    'API-серверы ещё не проверяют сертификаты kubelet, поэтому кластер можно оставить как есть',
  'Pod Security is set to warn': 'Pod Security настроен на предупреждения',
  'The file has `warn: baseline`.': 'В файле есть `warn: baseline`.',
  'Pod Security is set to enforce baseline': 'Pod Security настроен на обязательный уровень baseline',
  'The script lists the Pods that would be rejected, and asks. If you decline, Pod Security only warns until you run it again.':
    'Скрипт перечисляет поды, которые были бы отклонены, и запрашивает подтверждение. Если отказаться, Pod Security только предупреждает до следующего запуска скрипта.',
  'label a namespace with pod-security.kubernetes.io/enforce=privileged to allow its Pods again':
    'чтобы снова разрешить поды пространства имён, поставьте на него лейбл pod-security.kubernetes.io/enforce=privileged',
};
