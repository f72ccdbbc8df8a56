/** What status.sh says of static Pods, files and nodes that the program does not describe. */
import { hosts, kubeadmShape } from '../../shapes';
import type { Finding } from './status-hosts';
import { StoredHosts } from './stored-hosts';

let world: StoredHosts;
beforeEach(() => (world = new StoredHosts(kubeadmShape(3))));
afterEach(() => world.end());

const pod = (name: string, file = name): string => `pod ${name} 0a /etc/kubernetes/manifests/${file}.yaml`;
const lacksPod = (host: string, name: string): Finding => [
  `${host}: it lacks the static Pod ${name},`,
  "/etc/kubernetes/kept-manifests'",
];
const PROXY = [pod('proxy'), 'mounted proxy 0b /etc/proxy.cfg'];
const PATCH = ['required kubeadm 0c /etc/patches/etcd.yaml'];

test.each<[string, string[][], number, Finding[]]>([
  ['a Pod that one master lacks, with its file', [PROXY, PROXY], 0, [lacksPod('master-3', 'proxy')]],
  ['a Pod that only one master has', [PROXY], 0, []],
  ['kube-vip on one master', [[pod('kube-vip')]], 0, [lacksPod('master-2, master-3', 'kube-vip')]],
  ['a Pod with another file name', [[pod('proxy')], [pod('proxy')], [pod('proxy', 'lb')]], 0, []],
  ['a missing mounted file', [PROXY, PROXY, [pod('proxy')]], 0, [['master-3: it lacks /etc/proxy.cfg', './status.sh']]],
  ['a missing patch', [PATCH, PATCH], 0, [['master-3: it lacks /etc/patches/etcd.yaml', './status.sh']]],
  [
    'a missing file of a flag',
    [['required kube-apiserver missing /etc/oidc.crt'], ['required kube-apiserver 0d /etc/oidc.crt']],
    4,
    [['master-1: /etc/oidc.crt is missing, and kube-apiserver cannot start', './status.sh']],
  ],
])('%s', async (_, lists, code, findings) => {
  for (const [i, list] of lists.entries())
    world.answer(world.addresses[i]!, ...list.map((line) => `extra-file ${line}`));
  await world.expectVerdict(code, findings);
});

test('nodes that the program does not list are a note, even if they are not Ready', async () => {
  world.showNodes([...hosts(3), { name: 'b', isMaster: false, ready: 'Unknown' }, { name: 'a', isMaster: false }]);
  await world.expectVerdict(0, [
    [
      'these nodes are not in your program, so they are neither checked nor upgraded: a, b (NotReady).',
      'get nodes -o wide',
    ],
  ]);
});
