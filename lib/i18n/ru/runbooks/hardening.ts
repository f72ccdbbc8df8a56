import type { RunbookCatalogue } from '../../catalogue';

/** The sentences of `harden-cluster`. */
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
  'The host has the files and timers of the hardening': 'На хосте есть файлы и таймеры усиленной защиты',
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
