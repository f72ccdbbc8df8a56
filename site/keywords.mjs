// Words by which people look for a page, and which it does not have, in both languages. A synonym of one word belongs in synonyms.mjs.

export const KEYWORDS = {
  concepts:
    'overview architecture glossary terms difference versus vs compare basics · обзор архитектура термины отличие разница сравнение зачем',
  installation:
    'node cli npm npx package prerequisites nodejs version macos windows · утилита пакет версия зависимости',
  'existing-clusters':
    'adopt running migrate brownfield legacy takeover kubespray · перенести миграция подключить взять под управление действующий живой уже есть',
  'start/check': 'lint validate · линтер валидация',
  variables: 'env envvar · переменные среды',
  support:
    'supported versions compatibility matrix ipv6 dual stack arm production ready · поддерживаемые версии совместимость ограничения матрица',
  'start/kubeadm':
    'first new minimal example ha vanilla on-prem servers scratch · первый новый пример ванильный железо baremetal нуля',
  'start/libvirt': 'local try demo sandbox lab vm qemu · локально попробовать песочница виртуалки лаба',
  'start/deckhouse':
    'example bare metal on-prem static ce ee enterprise · пример железо своё серверы baremetal статический',
  'start/yandex-cloud': 'credentials permissions roles iam token folder tfstate remote · права роли токен авторизация',
  'start/constructs': 'library reuse embed project · библиотека встроить проект',
  'how-to/hosts':
    'sizing resources size minimum prerequisites preflight network ntp swap iptables ufw schedulable · ресурсы размер минимальные железо сайзинг проверить предварительная сетевые доступы',
  'how-to/plan':
    'preview dry review pending dangerous destructive recreate blocked outdated stale · предпросмотр посмотреть изменится опасное пересоздать заблокировано устарел',
  'how-to/apply':
    'deploy rollout retry resume stuck hangs halfway locked concurrent prompt verbose debug · раскатка выкатить накатить деплой завис повторить параллельно отладка',
  'how-to/extend':
    'wrap custom jest assert guardrail compliance escape hatch override jsonpatch · обёртка обернуть расширить юнит переопределить правило',
  'how-to/team': 'unattended noninteractive colleague stale · коллега без терминала',
  'how-to/ssh': 'bastion private · джамп белых серых',
  'how-to/access':
    'login authentication admin credentials developer team user tls · логин аутентификация авторизация админ разработчик команда',
  'how-to/workers':
    'scale join expand capacity cordon · масштабировать расширить подключить ввести вывести лишнюю джойн',
  'how-to/worker-groups': 'pool nvidia · пул видеокарта',
  'how-to/masters':
    'how many count number grow shrink ha single five witness · сколько количество пять один три расширить',
  'how-to/replace':
    'restart rolling patch resize cpu ram downtime move migrate ip address shutdown · рестарт патч память ресурсы простой поменять перенести адрес выключить',
  'how-to/revert': 'ctrl-c undo rollback drift manual edit · отменить откатить прервать ручная правка',
  'how-to/settings': 'configure custom sysctl eviction timeout reserved · настроить параметры включить лимит',
  'how-to/labels': 'node role · лейблы тейнты',
  'how-to/control-plane': 'extra arguments args feature gates admission · аргументы',
  'how-to/upgrade': 'version rolling downtime skip newer · версия простоя новая поднять',
  'how-to/restore': 'disaster recovery dr accidentally · аварийное случайно откатить',
  'how-to/backup': 'cron automatic retention offsite minio test · снять крон хранить',
  'how-to/renew-ca': 'authority root expires expiring · удостоверяющий центр корневой истекает',
  'how-to/rotate-keys': 'leaked compromised ca encryption rest · утёк скомпрометирован ротировать сменить',
  'how-to/hardening': 'security secure compliance cis psa pss privileged · безопасность ужесточить привилегированные',
  'how-to/images':
    'linux distro rocky alma centos rhel talos patch qcow2 template · линукс дистрибутив убунту дебиан астра альт редос операционка',
  'how-to/pod-network': 'cidr range overlap plugin service overlay · cidr диапазон адресация плагин подсеть оверлей',
  'how-to/add-ons': 'addon helm crd operator volume · дополнение аддон helm crd оператор том',
  'how-to/air-gap':
    'disconnected isolated private internal corporate nexus artifactory pull no_proxy · приватный внутренний корпоративный скачивается выкачать nexus',
  'how-to/topology':
    'diagram graph fault tolerance failure domain datacenter az spread multi · схема отказоустойчивость цод датацентр разнести зоны',
  'how-to/diff': 'live actual out sync changed detect · расхождение фактическое поправил отличается разъехался',
  'how-to/several-clusters':
    'multiple multi environments staging stage dev production monorepo repo shared fleet · окружения среды прод стейдж тест монорепо репо общий много',
  'how-to/ci': 'cd automation jenkins runner pr mr review · автоматизация раннер мердж реквест ревью',
  'how-to/gitops': 'sync generated deliver controller · синхронизация сгенерированные арго флакс гитопс',
  'how-to/secrets':
    'passwords credentials tokens store git plaintext sealed env · креды пароли токены зашифровать гит волт',
  'how-to/delete': 'reset wipe cleanup clean everything scratch · сбросить почистить очистить всё заново',
  'how-to/leave': 'stop using keep eject migrate away lock-in without · перестать отказаться оставить уйти',
  'broken/index':
    'troubleshooting troubleshoot debug diagnose incident outage on-call emergency logs help · диагностика авария инцидент дежурный логи лежит починить',
  'broken/master':
    'one failed broken gone unreachable rebuild reinstall · один мастер упал не работает отказал сломался сгорел переустановить',
  'broken/quorum': 'disaster recovery all gone majority leader · развалился авария все большинство лидер',
  'broken/etcd':
    'unhealthy member crashloop corrupted full defrag compact latency split brain · нездоров участник мембер битый переполнен забился дефрагментация тормозит лагает',
  'broken/api':
    'unreachable timeout refused 502 503 kubectl dns coredns failover keepalived · таймаут kubectl dns переезд',
  'broken/certificates': 'expiry expiration date check rotate tls · срок дата проверить',
  'broken/worker': 'join fails kubelet token stuck · джойнится подключается отвалилась токен kubelet',
  'broken/status': 'health healthy check monitoring alerting bundle · здоровье состояние проверить мониторинг',
  'constructs/api-endpoint':
    'own external existing lb f5 nginx dns name configure ha · свой внешний балансировщик настроить dns имя',
  'constructs/audit-policy': 'enable logging who siem · аудит включить журнал политика кто',
  'constructs/etcd-backup': 'encrypt retention · шифровать хранить backup',
  'constructs/etcd-backup-storage':
    'bucket object storage encrypt retention offsite · бакет хранилище шифровать хранить выгружать backup s3',
  'constructs/etcd-defragmentation': 'prometheus metrics compaction · мониторинг алерты метрики дефрагментация',
  'constructs/external-etcd': 'separate dedicated stacked · внешний отдельный вынести',
  'constructs/findings': 'ignore silence disable validation · отключить игнорировать предупреждение ошибка подавить',
  'constructs/module-settings': 'enable disable configure deckhouse · включить выключить настроить модуль',
  'constructs/node-groups': 'autoscaler pool · группа узлов автоскейлинг автомасштабирование',
  'constructs/machine-config':
    'butane ignition cloud-init custom sysctl mount ntp · пользователь диск файл юнит статический',
  'constructs/users-and-rights': 'storage pv nginx rbac · ингресс хранилище тома пользователь права',
  'constructs/libvirt-hosts': 'vm kvm proxmox · виртуалки гипервизор мост',
  'constructs/libvirt-changes': 'vm resize migrate · виртуалки гипервизор память',
  'constructs/yandex-cloud': 'vm security group nlb · квоты зоны виртуалки прерываемые облако',
  'constructs/yandex-cloud-changes': 'vm resize · зоны виртуалки облако',
  'constructs/dhctl-cloud': 'azure gcp vmware provider · облака провайдер',
};
