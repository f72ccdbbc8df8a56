import type { RunbookCatalogue } from '../../catalogue';

/** The sentences about CAs that expire. */
export const AUTHORITIES: RunbookCatalogue = {
  'the contents of `ca-certificates` in the cluster directory':
    'содержимое файла `ca-certificates` в каталоге кластера',
  'Delivers the renewed certificates of the CAs to all nodes and kubeconfigs.':
    'Доставляет продлённые сертификаты CA на все узлы и в файлы kubeconfig.',
  'For a CA with another key or subject. For other certificates, use `renew-certificates`.':
    'Для CA с другим ключом или субъектом. Для остальных сертификатов используйте `renew-certificates`.',
  'The renewed certificates in the secrets of the program, and all masters.':
    'Продлённые сертификаты в секретах программы и все master-узлы.',
  'the file with the certificates (default: the one that the synth has written)':
    'файл с сертификатами (по умолчанию тот, который записал synth)',
  'none is needed: the old and the new certificate of a CA verify the same certificates':
    'откат не нужен: старый и новый сертификаты CA подтверждают одни и те же сертификаты',
  'Before the old certificate expires, restart your own Pods that use the API, and give the new one to other kubeconfigs and load balancers.':
    'Пока старый сертификат не истёк, перезапустите свои поды, которые обращаются к API, и добавьте новый сертификат в остальные файлы kubeconfig и на балансировщики.',
  'The CAs of the program are those of the cluster': 'В программе те же CA, что и в кластере',
  'Each CA has the same key and subject as in the program, and is not newer.':
    'У каждого CA те же ключ и субъект, что и в программе, а его сертификат не новее.',
  'The masters have the renewed certificates, also in their kubeconfigs':
    'Продлённые сертификаты есть на master-узлах, в том числе в их файлах kubeconfig',
  'The new expiry date.': 'Новый срок действия.',
  'No master runs with an expired CA': 'Ни один master-узел не работает с истёкшим CA',
  'If a CA has expired, all masters restart at once, because they cannot reach each other.':
    'Если срок действия CA истёк, все master-узлы перезапускаются одновременно, потому что они не могут связаться друг с другом.',
  'Your kubeconfig has the renewed certificate': 'В вашем kubeconfig продлённый сертификат',
  'The file of `kvorum kubeconfig` has it, if there is one. Other kubeconfigs are not changed.':
    'Он есть в файле команды `kvorum kubeconfig`, если такой файл существует. Другие файлы kubeconfig не изменяются.',
  'The master has restarted with the renewed certificates': 'Master-узел перезапущен с продлёнными сертификатами',
  'Its control plane, its kubelet and its haproxy have read them.':
    'Его control plane, kubelet и haproxy прочитали их.',
  'The workers run with the renewed certificate': 'Worker-узлы работают с продлённым сертификатом',
  'New nodes get the renewed certificate': 'Новые узлы получают продлённый сертификат',
  'The ConfigMap cluster-info has it.': 'Он есть в ConfigMap cluster-info.',
  'kube-proxy, CoreDNS and flannel get new Pods': 'Поды kube-proxy, CoreDNS и flannel пересоздаются',
  'Their Pods are replaced, because a Pod reads the CA only when it starts.':
    'Их поды заменяются, потому что под читает CA только при запуске.',
  'a CA has been renewed, but the secrets of the program have its earlier certificate. Get the current secrets, and run the synth.':
    'CA продлён, но в секретах программы его прежний сертификат. Получите актуальные секреты и выполните synth.',
  'a CA has been renewed, but its earlier certificate is still in use. Deliver the new one: %s':
    'CA продлён, но его прежний сертификат ещё используется. Доставьте новый: %s',
  'It is renewed when the renewed CA is delivered: %s': 'Он будет продлён при доставке продлённого CA: %s',
  'Sign its certificate in your secrets again, with the same key and subject. Then deliver it: %s':
    'Заново подпишите его сертификат в ваших секретах, сохранив ключ и субъект. Затем доставьте его: %s',
  'Sign its certificate again, with the same key and subject. Put it on all hosts and into all kubeconfigs, and restart what reads it.':
    'Заново подпишите его сертификат, сохранив ключ и субъект. Поместите его на все хосты и во все файлы kubeconfig и перезапустите всё, что его читает.',
  'the CA %s expired on %s. %s': 'срок действия CA %s истёк %s. %s',
  'the CA %s expires in %s days. %s': 'срок действия CA %s истекает через %s дн. %s',
};
