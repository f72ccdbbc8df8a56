import type { RunbookCatalogue } from '../../catalogue';

/** The sentences about updates of the operating system. */
export const HOST_UPDATES: RunbookCatalogue = {
  'Automatic reboots are disabled': 'Автоматическая перезагрузка отключена',
  'Flatcar: `masked`. Fedora CoreOS: `enabled = false`. Skip the hosts in `rebooting-hosts.txt`.':
    'Во Flatcar: `masked`. В Fedora CoreOS: `enabled = false`. Пропустите хосты из `rebooting-hosts.txt`.',
  'unmask locksmithd.service, or remove /etc/zincati/config.d/90-reboots.toml':
    'снимите маску с locksmithd.service или удалите /etc/zincati/config.d/90-reboots.toml',
  'automatic reboots for updates are on, so several hosts can be down at once. Turn them off: %s':
    'включена автоматическая перезагрузка при обновлениях, поэтому несколько хостов могут стать недоступны одновременно. Отключите её: %s',
  'an update of the operating system waits for a reboot. Install it: %s':
    'обновление операционной системы ждёт перезагрузки. Установите его: %s',
  'nothing has checked for updates of the operating system for more than 30 days. Install them: %s':
    'обновления операционной системы не проверялись больше 30 дней. Установите их: %s',
  'A new release is downloaded and waits for the next boot. If there is none, continue with the next host. Fedora CoreOS gets the newest release of its stream, and skips the update barriers at which Zincati would stop.':
    'Новый релиз загружен и ждёт перезагрузки. Если его нет, переходите к следующему хосту. Fedora CoreOS получает самый новый релиз своего потока и пропускает промежуточные релизы (update barriers), на которых остановился бы Zincati.',
  'find out why the release does not boot before you update another host: `journalctl -b -1`':
    'прежде чем обновлять следующий хост, выясните, почему релиз не загружается: `journalctl -b -1`',
  'The host runs the newest release': 'На хосте работает самый новый релиз',
  'Another check for updates finds none.': 'Повторная проверка не находит обновлений.',
  'none is needed: the host works with its current release': 'откат не нужен: хост работает на своём текущем релизе',
  'The packages that will be updated. If there are none, and /run has no file `*reboot-required`, continue with the next host.':
    'Пакеты, которые будут обновлены. Если их нет и в /run нет файла `*reboot-required`, переходите к следующему хосту.',
  'The packages of the host are up to date': 'Пакеты на хосте обновлены',
  'Only packages that are held back, or that belong to Kubernetes, are listed.':
    'В списке только удерживаемые пакеты и пакеты Kubernetes.',
  '/var/log/apt/history.log on the host has the previous versions. The node stays cordoned':
    'прежние версии перечислены в /var/log/apt/history.log на хосте. Cordon с узла не снят',
  'The boot time is today. Reboot only if /run has a file `*reboot-required`.':
    'Хост загружен сегодня. Перезагружайте его, только если в /run есть файл `*reboot-required`.',
  'Updates the operating system of all nodes, and reboots those that need it.':
    'Обновляет операционную систему всех узлов и перезагружает те, которым это нужно.',
  'For another version of Kubernetes, or another release of Debian or Ubuntu.':
    'Для перехода на другую версию Kubernetes или другой релиз Debian или Ubuntu.',
  'Room for the Pods of the drained nodes. A drain deletes emptyDir data, and a single master takes the API down while it reboots.':
    'Место для подов с освобождаемых узлов. Drain удаляет данные emptyDir, а пока перезагружается единственный master-узел, API недоступен.',
  'only the hosts of these groups: {groups}': 'только хосты этих групп: {groups}',
  'only these hosts, separated by commas': 'только эти хосты, через запятую',
  'all hosts but these': 'все хосты, кроме этих',
  'Done. The program pins these versions. To update one, edit it there, and run `kvorum apply`:{edits}':
    'Готово. Эти версии закреплены в программе. Чтобы обновить одну из них, измените её там и выполните `kvorum apply`:{edits}',
  'The host has checked for updates': 'Хост проверил наличие обновлений',
  'nothing was installed on this host yet': 'на этот хост ещё ничего не установлено',
  'These hosts are skipped, because they are not selected:%s': 'Эти хосты пропущены, потому что не выбраны:%s',
  'warning: %s is the only master. While it reboots, the API is down, and no Pod is started or moved.':
    'предупреждение: %s — единственный master-узел. Пока он перезагружается, API недоступен, поды не запускаются и не переносятся.',
  'warning: a drain deletes the emptyDir data of these Pods:%s':
    'предупреждение: drain удалит данные emptyDir этих подов:%s',
  'warning: a drain deletes the emptyDir data of Pods, and they could not be listed':
    'предупреждение: drain удаляет данные emptyDir подов, но получить их список не удалось',
};
