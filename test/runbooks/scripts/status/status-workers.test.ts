/** Why a worker is not Ready, and what helps: status.sh asks the worker itself. */
import type { ClusterShape } from 'kvorum/operations';

import { deckhouseShape, kubeadmShape } from '../../shapes';
import type { Finding } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const WORKER = { name: 'worker-1', address: '10.0.0.21' };
const KUBELET = 'var/lib/kubelet/pki/kubelet-client-current.pem';
const workers = [WORKER];
const [kubeadm, onHosts, inCloud] = [
  kubeadmShape(3, { workers }),
  deckhouseShape(3, { workers }),
  deckhouseShape(3, { workers, machines: 'cloud' }),
] as const;
let world: StoredHosts;
afterEach(() => world.end());

type Case = readonly [name: string, shape: ClusterShape, change: () => void, finding: Finding];

test.each<Case>([
  [
    'the certificate of its kubelet has expired',
    kubeadm,
    () => world.write(WORKER.address, KUBELET, 'ends 2020-01-01 12:30 UTC\n'),
    [
      'worker-1 is not Ready: its kubelet certificate expired on 2020-01-01 12:30 UTC.',
      './renew-kubelets.sh --node worker-1',
    ],
  ],
  [
    'so, where there is no openssl, and the kubelet says it',
    kubeadm,
    () => {
      const said = 'part of the existing bootstrap client certificate in /etc/kubernetes/kubelet.conf is expired';
      world.write(WORKER.address, 'journal-kubelet', `E1222 a.go:1] err="${said}: 2020-01-01 12:30:00 +0000 UTC"\n`);
    },
    ['worker-1 is not Ready: its kubelet certificate expired on', './renew-kubelets.sh --node worker-1'],
  ],
  [
    'the same on static Deckhouse hosts',
    onHosts,
    () => world.write(WORKER.address, KUBELET, 'ends 2020-01-01\n'),
    ['worker-1 is not Ready: its kubelet certificate expired on', './renew-kubelets.sh --node worker-1'],
  ],
  [
    'its kubelet does not run',
    kubeadm,
    () => world.stop(WORKER.address, 'kubelet'),
    ['worker-1 is not Ready: the kubelet is not running', "ssh 10.0.0.21 'systemctl restart kubelet'"],
  ],
  [
    'its haproxy is not running, through which the kubelet reaches the API',
    kubeadm,
    () =>
      world.write(
        WORKER.address,
        'units',
        'Id=haproxy.service\nLoadState=loaded\nActiveState=failed\nSubState=failed\nNRestarts=0\nStateChangeTimestampMonotonic=1\n',
      ),
    ['worker-1 is not Ready: haproxy is not running', './repair-host.sh --node worker-1'],
  ],
  [
    'its disk is full',
    kubeadm,
    () => world.write(WORKER.address, 'free', '12'),
    ['worker-1 is not Ready: its disk is full. Old journals are safe to delete', 'sort -h | tail'],
  ],
  [
    'it is off, or lost permanently',
    kubeadm,
    () => world.power(WORKER.address, false),
    [
      'worker-1 is not Ready and does not answer: No route to host. If it is off, power it on',
      'kubectl delete node worker-1',
    ],
  ],
  [
    'the same on static Deckhouse hosts, which has to forget the node first',
    onHosts,
    () => world.power(WORKER.address, false),
    [
      'worker-1 is not Ready and does not answer: No route to host. If it is off, power it on',
      'kubectl delete node worker-1 && ./remove-nodes.sh --node worker-1',
    ],
  ],
  [
    'in a cloud nobody knows its address, and a new machine comes',
    inCloud,
    () => undefined,
    ['worker-1 is not Ready: Kubelet stopped posting node status.', 'or else dhctl converge does'],
  ],
  [
    'it lets nobody in, and may well work',
    kubeadm,
    () => world.keep(`ssh-${WORKER.address}`, 'Permission denied (publickey).\n'),
    ['worker-1 is not Ready and could not be checked: Permission denied (publickey).', "ssh 10.0.0.21 'true'"],
  ],
  [
    'nothing of that, so its kubelet may hang',
    kubeadm,
    () => undefined,
    ['worker-1 is not Ready: Kubelet stopped posting node status.', "ssh 10.0.0.21 'systemctl restart kubelet'"],
  ],
])('%s', async (_, shape, change, finding) => {
  world = new StoredHosts(shape);
  const reason = 'Kubelet stopped posting node status.';
  world.showNodes([
    ...shape.masters.map(({ name }) => ({ name })),
    { name: WORKER.name, isMaster: false, ready: 'Unknown', reason },
  ]);
  world.power(WORKER.address, true);
  world.write(WORKER.address, 'var/lib/kubelet/.keep');
  change();
  await world.expectVerdict(4, [finding]);
});

describe('a Ready worker', () => {
  beforeEach(() => {
    world = new StoredHosts(kubeadm);
    world.showNodes([...kubeadm.masters.map(({ name }) => ({ name })), { name: WORKER.name, isMaster: false }]);
    world.write(WORKER.address, 'var/lib/kubelet/.keep');
  });

  test('is a note without SSH', async () => {
    await world.expectVerdict(0, [['worker-1: the host was not checked', './status.sh']]);
  });

  test('is checked, too', async () => {
    world.power(WORKER.address, true);
    await world.expectVerdict(0, []);
    world.write(WORKER.address, 'free', '12');
    await world.expectVerdict(4, [['worker-1: the disk of /var/lib/ is full', 'sort -h | tail']]);
  });
});

test('a worker that has the virtual address of the masters is told to remove it', async () => {
  world = new StoredHosts(kubeadmShape(1, { workers, virtualIp: '10.0.0.100' }));
  world.showNodes([{ name: 'master-1' }, { name: 'worker-1', isMaster: false }]);
  world.power(WORKER.address, true);
  for (const address of ['10.0.0.1', WORKER.address]) world.write(address, 'addresses', '10.0.0.100\n');
  expect((await world.look()).stdout).toMatch(
    /^! worker-1: it has the address .*'ip address del 10.0.0.100\/32 dev eth0'$/m,
  );
});
