/** The labels of the manual's pictures in Russian. Names of hosts, zones and programs stay as they are. */
const LABELS: readonly (readonly [RegExp | string, string])[] = [
  ['but maybe not of a zone: 3 hosts without one', 'отказ зоны не оценён: у 3 хостов она не задана'],
  ['survives the loss of any one master, etcd member or zone', 'переживёт отказ master-узла, участника etcd или зоны'],
  ['survives the loss of any one master or zone', 'переживёт отказ любого master-узла или зоны'],
  ['survives the loss of any one master', 'переживёт отказ любого master-узла'],
  ['does not survive the loss of', 'не переживёт отказ'],
  [
    'each node has a proxy to all API servers; users and CI connect to a master',
    'на каждом узле прокси ко всем API-серверам; клиенты и CI обращаются к master-узлу',
  ],
  ['requests go to any API server', 'запросы идут на любой API-сервер'],
  ['each node has its own proxy for that', 'на каждом узле для этого свой прокси'],
  ['users and CI must connect to a master directly', 'клиентам и CI нужен адрес master-узла'],
  [
    'no etcd member left; if permanently, only a backup helps',
    'участников etcd нет; без них поможет лишь резервная копия',
  ],
  ['the control plane is not affected', 'control plane не затронут'],
  ['kubectl fails, Pods keep running', 'kubectl не работает, поды живы'],
  ['virtual address, on one host at a time', 'виртуальный IP, всегда на одном хосте'],
  ['one address for all masters', 'один адрес для всех master-узлов'],
  ['1 host left for the address', 'для адреса остался 1 хост'],
  ['1 API server left', 'остался 1 API-сервер'],
  [/(\d) of (\d) etcd members left/, 'участников etcd: $1 из $2'],
  [/needs (\d) of (\d) members/, 'нужно $1 из $2 участников'],
  [/(\d) etcd members at once/, 'сразу $1 участника etcd'],
  ['serves without a spare', 'работает без запаса'],
  ['serves its nodes only', 'только для узлов'],
  ['serves', 'работает'],
  ['no quorum', 'нет кворума'],
  ['gone', 'потерян'],
  ['If this is lost', 'Если откажет'],
  ['any one balancer', 'любой балансировщик'],
  ['any one etcd member', 'любой участник etcd'],
  ['any one master', 'любой master-узел'],
  ['any one worker', 'любой worker-узел'],
  ['any one zone', 'любая зона'],
  ['cloud load balancer', 'облачный балансировщик'],
  ['external etcd', 'внешний etcd'],
  ['outside the cluster', 'вне кластера'],
  ['other zones', 'другие зоны'],
  ['zone unknown', 'зона не задана'],
  ['people, CI, nodes', 'клиенты, CI, узлы'],
  ['people, CI', 'клиенты, CI'],
  [/^arbiter$/, 'арбитр'],
  [/and (\d) others/, 'и ещё $1'],
  [/\b1 worker\b/, '1 worker-узел'],
  [/\b([2-4]) (master|worker)s/g, '$1 $2-узла'],
  [/\b([5-9]) (master|worker)s/g, '$1 $2-узлов'],
  [/^on /, 'на '],
  [' in ', ' в '],
  [' or ', ' или '],
];

const NAMES = /\S*[\d.-]\S*|\b(?:etcd|haproxy|kubeadm|kubectl|Deckhouse|API|CI|IP|lab|prod|control plane)\b/g;

/** @throws Error for a label with English words left. */
export function toRussian(label: string): string {
  const russian = LABELS.reduce((text, [english, translation]) => text.replace(english, translation), label);
  if (/[a-z]/i.test(russian.replace(NAMES, ''))) throw new Error(`translate this label: ${label}`);
  return russian;
}
