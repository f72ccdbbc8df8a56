import type { RunbookCatalogue } from '../../catalogue';

/** The messages about static Pods, files and nodes that the program does not describe. */
export const EXTRA_FILES: RunbookCatalogue = {
  'The other static Pods, such as kube-vip, are in place': 'Остальные статические поды, например kube-vip, на месте',
  'The host has the same static Pods as the other masters.':
    'На хосте те же статические поды, что и на остальных master-узлах.',
  'move their manifests back to /etc/kubernetes/kept-manifests':
    'переместите их манифесты обратно в /etc/kubernetes/kept-manifests',
  'The host has the static Pods and files of the other masters':
    'На хосте есть статические поды и файлы остальных master-узлов',
  'The host has each file that the command below lists on the other masters. Copy a missing file only if its checksum is the same on all of them: `{copy}`. Write the others for this host. Move each `pod` to /etc/kubernetes/kept-manifests until the host has joined. Do not join while a `required` file is missing.':
    'На хосте есть каждый файл, который команда ниже выводит на остальных master-узлах. Копируйте недостающий файл, только если его контрольная сумма на всех них одинакова: `{copy}`. Остальные напишите для этого хоста. Каждый `pod` переместите в /etc/kubernetes/kept-manifests, пока хост не присоединится. Не присоединяйте хост, пока не хватает файла с пометкой `required`.',
  'remove the copied files from the host': 'удалите скопированные файлы с хоста',
  'The files that only this machine has are known': 'Известно, какие файлы есть только на этой машине',
  'The command below lists the same files and checksums on all masters. Save those that differ before you recreate the machine.':
    'Команда ниже выводит на всех master-узлах одни и те же файлы и контрольные суммы. Сохраните отличающиеся файлы, прежде чем пересоздавать машину.',
  'There is no answer, and --yes does not give one. Run this in a terminal, or put the files on %s yourself.':
    'Ответа нет, и --yes его не заменяет. Запустите команду в терминале или сами поместите файлы на %s.',
  '      %s lacks these files, which are equal on all other healthy masters:':
    '      На %s нет этих файлов, одинаковых на всех остальных исправных master-узлах:',
  '      They may hold keys. Type copy to copy them over SSH, or no:':
    '      В них могут быть ключи. Введите copy, чтобы скопировать их по SSH, или no:',
  '      %s lacks these files. Only one master is there to compare with, so check that they do not hold its own address, interface or priority:':
    '      На %s нет этих файлов. Сравнить можно только с одним master-узлом, поэтому проверьте, что в них нет его собственного адреса, интерфейса или приоритета:',
  '      Type copy to copy %s (%s) from %s, or no:': '      Введите copy, чтобы скопировать %s (%s) с %s, или no:',
  '      These files differ between the masters, so %s needs its own:':
    '      Эти файлы на master-узлах различаются, поэтому для %s нужны свои:',
  '      %s has a folder or a broken link in the place of these files:':
    '      На %s вместо этих файлов каталог или битая ссылка:',
  '%s cannot join, because its control plane needs:%s. Put each file there, with the mode and owner that it has on the other masters.':
    '%s не может присоединиться, потому что его control plane нужны:%s. Поместите туда каждый файл с теми же правами и владельцем, что на остальных master-узлах.',
  '      %s still lacks:%s. Put them there, static Pods into /etc/kubernetes/kept-manifests, and press Enter. Or type skip to join without them:':
    '      На %s всё ещё нет:%s. Поместите их туда (статические поды — в /etc/kubernetes/kept-manifests) и нажмите Enter. Или введите skip, чтобы присоединить хост без них:',
  'keepalived is inactive, and only the static Pods of kubeadm are left.':
    'keepalived не запущен, остались только статические поды kubeadm.',
  'move the files in /etc/kubernetes/kept-manifests back to /etc/kubernetes/manifests. If keepalived ran as a service: systemctl enable --now keepalived':
    'переместите файлы из /etc/kubernetes/kept-manifests обратно в /etc/kubernetes/manifests. Если keepalived работал как служба: systemctl enable --now keepalived',
  '%s is missing, and %s cannot start without it. Copy it from another master or from a backup, with its mode and owner. Then run %s':
    'файл %s отсутствует, а без него %s не запустится. Скопируйте его с другого master-узла или из резервной копии, сохранив права и владельца. Затем выполните %s',
  'it lacks the static Pod %s, which %s has in %s. If it should run here, copy and adapt that file, unless a runbook has kept the old one: %s':
    'нет статического пода %s, который есть на %s в %s. Если он должен работать здесь, скопируйте и адаптируйте этот файл, если только не сохранился прежний: %s',
  'it lacks %s, which %s uses on most masters. Copy it from %s, and adapt it to this host. Then run %s':
    'нет файла %s, который %s использует на большинстве master-узлов. Скопируйте его с %s и адаптируйте для этого хоста. Затем выполните %s',
  'these nodes are not in your program, so they are neither checked nor upgraded: %s. Add them as workers, with the addresses from: %s':
    'этих узлов нет в вашей программе, поэтому они не проверяются и не обновляются: %s. Добавьте их как worker-узлы, взяв адреса из вывода: %s',
  'not checked, because kubectl cannot list the nodes': 'не проверено: kubectl не может получить список узлов',
  'these nodes keep their old version: %s. Upgrade them yourself, and add them to the program':
    'на этих узлах останется старая версия: %s. Обновите их сами и добавьте в программу',
  'Nodes that are not in the program are known': 'Известно, каких узлов нет в программе',
  'Each node has steps below. Any other node keeps its old version: upgrade it yourself.':
    'Для каждого узла ниже есть шаги. На любом другом узле останется старая версия: обновите его сами.',
};
