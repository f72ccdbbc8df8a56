import type { RunbookCatalogue } from '../../catalogue';

/** The sentences about the permanent machines of Deckhouse in a cloud. */
export const CLOUD_MACHINES: RunbookCatalogue = {
  'retry a drain that has timed out: `y`, and find out which Pod blocks it. A master has left etcd by then':
    'повторить ли drain после тайм-аута: `y`, и выясните, какой под ему мешает. Master-узел к этому времени уже вышел из etcd',
  'the NodeGroup %s cannot be read': 'не удаётся прочитать NodeGroup %s',
  'the ModuleConfig cloud-provider-yandex cannot be read': 'не удаётся прочитать ModuleConfig cloud-provider-yandex',
  'the provider has been migrated, but the NodeGroup %s has no cloudInstances. Set migrated in DhctlYandexCloud: kvorum apply then restores the field.':
    'миграция провайдера выполнена, но в NodeGroup %s нет cloudInstances. Задайте migrated в DhctlYandexCloud: тогда kvorum apply восстановит это поле.',
  'the group %s shares %s with%s. Give it a class of its own first.':
    'группа %s использует %s вместе с%s. Сначала выделите ей отдельный класс.',
  'The new settings of the machines are saved': 'Новые настройки машин сохранены',
  'In the installer container, run `dhctl config edit provider-cluster-configuration`, and make the changes that `kvorum plan` lists for these groups: {groups}.':
    'В контейнере установщика выполните `dhctl config edit provider-cluster-configuration` и внесите изменения, которые `kvorum plan` показывает для этих групп: {groups}.',
  'make them in the NodeGroups and their instance classes too.': 'внесите их также в NodeGroup и их инстанс-классы.',
  'restore the previous settings with `dhctl config edit provider-cluster-configuration`':
    'верните прежние настройки командой `dhctl config edit provider-cluster-configuration`',
  'the program has changed since this runbook was started. Undo that edit until the run has finished, or remove %s to start again with the new plan.':
    'программа изменилась после запуска этого ранбука. Отмените правку до его завершения или удалите %s, чтобы начать заново по новому плану.',
  'this script cannot start dhctl: %s. Fix that, or follow %s with the commands below, and then run kvorum accept.':
    'скрипт не может запустить dhctl: %s. Устраните причину или выполните %s с командами ниже, а затем kvorum accept.',
  'dhctl would replace the machine of %s. Run rebuild-masters, and then this runbook again.':
    'dhctl заменил бы машину узла %s. Запустите rebuild-masters, а затем снова этот ранбук.',
  'set by kvorum apply: stop unless the script was written for this change':
    'задаёт kvorum apply: остановиться, если скрипт создан для другого изменения',
  'Changes the number or the size of the machines in these groups: {groups}.':
    'Изменение числа или размера машин в группах: {groups}.',
  'A terminal, docker or podman, cloud quota, and room for the Pods of the workers that are drained. For a new group or node template, apply the manifests first. While a single master is resized, the API is down.':
    'Терминал, docker или podman, квота в облаке и место для подов с освобождаемых worker-узлов. Для новой группы или нового шаблона узлов сначала примените манифесты. Пока меняется размер единственного master-узла, API недоступен.',
  '`dhctl terraform check` must find no changes.': '`dhctl terraform check` не должен находить изменений.',
  'Run `kvorum accept`.': 'Выполните `kvorum accept`.',
  'dhctl has made the change': 'dhctl внёс изменение',
  'finish this runbook, then revert the program and apply it. Until then, drained nodes stay cordoned':
    'завершите этот ранбук, затем верните прежнюю программу и примените её. До этого узлы после drain не принимают поды',
  'The node is Ready': 'Узел в состоянии Ready',
  '`kubectl get nodes` shows it as Ready.': '`kubectl get nodes` показывает для него Ready.',
  '`dhctl converge` restarts {name} with its new settings, or replaces a worker that needs another disk.':
    '`dhctl converge` перезапускает {name} с новыми настройками или заменяет worker-узел, которому нужен другой диск.',
};
