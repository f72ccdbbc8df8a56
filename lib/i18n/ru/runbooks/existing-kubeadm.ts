import type { RunbookCatalogue } from '../../catalogue';

/** The sentences about manual edits and new workers, in kubeadm clusters that somebody else has built. */
export const EXISTING_KUBEADM: RunbookCatalogue = {
  'the manifests on %s have manual edits that kubeadm would not write:':
    'в манифестах на %s есть ручные правки, которых kubeadm не запишет:',
  '      To keep them, stop here, and add them to the program or to a kubeadm patch.':
    '      Чтобы сохранить их, остановитесь и добавьте их в программу или в патч kubeadm.',
  '      To keep them, stop here and run %s, which saves the edits that the program has.':
    '      Чтобы не потерять их, остановитесь и запустите %s: он сохранит правки, которые есть в программе.',
  '      Add the others to the program first, or to a kubeadm patch.':
    '      Остальные сначала добавьте в программу или в патч kubeadm.',
  '      To keep them, stop here, and add them to the ConfigMap kubeadm-config or to a kubeadm patch.':
    '      Чтобы сохранить их, остановитесь и добавьте их в ConfigMap kubeadm-config или в патч kubeadm.',
  'No output. Each line is a manual edit that kubeadm would not write. To keep it, stop, and save it in the kubeadm settings or in a kubeadm patch. Skip a master that is lost.':
    'Пустой вывод. Каждая строка — ручная правка, которую kubeadm не запишет. Чтобы не потерять её, остановитесь и сохраните её в настройках или в патче kubeadm. Отказавший master-узел пропустите.',
  'Saves the manual edits that the program has in kubeadm-config, so that upgrades and new masters keep them. Nothing restarts.':
    'Сохраняет в kubeadm-config ручные правки, описанные в программе, чтобы они остались после обновления и попали на новые master-узлы. Ничего не перезапускается.',
  'To change settings, edit the program and run `kvorum apply`.':
    'Чтобы изменить настройки, отредактируйте программу и выполните `kvorum apply`.',
  'The program changes only settings that already run': 'Программа меняет только те настройки, которые уже действуют',
  'The components have the flags of the program.': 'Компоненты работают с флагами из программы.',
  'Joins these workers to the cluster: {names}.': 'Добавляет в кластер worker-узлы: {names}.',
  'To add masters, use `scale-masters`.': 'Чтобы добавить master-узлы, используйте `scale-masters`.',
  'Hosts with a container runtime, and with kubeadm and the kubelet of Kubernetes {release}.':
    'Хосты со средой выполнения контейнеров, kubeadm и kubelet из Kubernetes {release}.',
  'The host is prepared for Kubernetes {release}': 'Хост подготовлен для Kubernetes {release}',
  'Both programs have this version, and there is no kubelet.conf.':
    'Обе программы этой версии, а файла kubelet.conf нет.',
};
