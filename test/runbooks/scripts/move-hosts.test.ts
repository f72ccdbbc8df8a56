/** A master and a worker of kubeadm get machines at other addresses. The operator gives them new ones as soon as they have left. */
import { Operation } from 'kvorum/operations';

import { until } from '../../judges/run';
import { itAtLength } from '../../support/seed';
import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { knowNodes, withOwnIds } from './nodes-kubectl';
import { StubHosts } from './stub-hosts';

const [MASTER, WORKER] = [
  { name: 'master-2', from: '10.0.0.2', to: '10.0.9.2' },
  { name: 'worker-1', from: '10.0.0.21', to: '10.0.9.21' },
];
const to = [MASTER, WORKER].map(({ name, to: address }) => ({ name, address }));
const shape = kubeadmShape(3, { joins: 'boot', workers: [{ name: WORKER.name, address: WORKER.from }] });
const script = withOwnIds(planOf(Operation.moveHosts({ to }), shape).script()).replace(
  /\/etc\/(?=hosts|haproxy\/|keepalived\/|kvorum\/)/g,
  '$DISK/etc/',
);

// A host that joins becomes a node, and a master also an etcd member.
const JOIN_CLUSTER = `
    name=$(cat "$DISK/name")
    mkdir -p "$LAB/nodes/$name"
    echo "$ADDRESS" > "$LAB/nodes/$name/address"
    echo True > "$LAB/nodes/$name/ready"
    if [ -e "$DISK/is-master" ]; then
      touch "$DISK/etcd"
      echo node-role.kubernetes.io/control-plane > "$LAB/nodes/$name/labels"
      echo "b1, started, $name, https://$ADDRESS:2380, https://$ADDRESS:2379, false" >> "$LAB/members"
    fi
    echo "join $name" >> "$LAB/changes"`;
const SYSTEMCTL = `
  *is-active*) exit 1 ;;
  'enable --quiet --now --no-block kvorum-join.service') ${JOIN_CLUSTER} ;;
  'show --property NRestarts,SubState '*) printf 'NRestarts=0\\nSubState=start\\n' ;;
  'stop kvorum-join') ;;`;
const KUBEADM = `'reset --force') rm -f "$DISK/etc/kubernetes/kubelet.conf" ;;
  'token create --ttl=1h') echo abcdef.0123456789abcdef ;;`;
const JOIN = 'etc/systemd/system/kvorum-join.service';
const PLACES = '10.0.0.1 master-1\n10.0.0.2 master-2\n10.0.0.22 other\n10.0.0.21 worker-1\n';

let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(3));
  world.override('systemctl', SYSTEMCTL);
  world.override('kubeadm', KUBEADM);
  const masters = hosts(3).map(({ name }) => [name, 'node-role.kubernetes.io/control-plane'] as const);
  knowNodes(world, { ...Object.fromEntries(masters), [WORKER.name]: '{}' });
  for (const { name, address } of [...hosts(3), { name: WORKER.name, address: WORKER.from }]) {
    world.keep(`nodes/${name}/address`, `${address}\n`);
    world.write(address, 'etc/hosts', PLACES);
    world.write(address, 'etc/kubernetes/pki/ca.crt', 'CA');
  }
  world.write('10.0.0.1', 'etc/haproxy/haproxy.cfg', 'server master-2 10.0.0.2:6443 check\n');
  world.write(WORKER.from, 'etc/machine-id', `id-of-${WORKER.name}\n`);
  world.write(WORKER.from, 'etc/kubernetes/kubelet.conf');
  world.power(WORKER.from, true);
});
afterEach(() => world.end());

/** Does what the runbook asks a person for, once the old machine has left. */
async function makeAnew({ name, from, to: address }: typeof MASTER): Promise<void> {
  await until(`${name} has left`, () => world.changes.includes(`delete ${name}`));
  world.power(from, false);
  world.write(address, 'name', name);
  world.write(address, JOIN);
  world.write(address, 'etc/kvorum/discovery.conf', 'token: expired');
  if (name === MASTER.name) world.write(address, 'is-master');
  world.power(address, true);
}

const BOTH = ['drain master-2', 'remove a1', 'delete master-2', 'join master-2'];
const OF_WORKER = ['drain worker-1', 'delete worker-1', 'join worker-1'];

test('hosts move one at a time, and the remaining ones get the new addresses', async () => {
  const [outcome] = await Promise.all([world.run(script), makeAnew(MASTER), makeAnew(WORKER)]);
  expect([outcome.stderr, outcome.code]).toEqual(['', 0]);
  expect(outcome.stdout).not.toContain('kubeadm has failed');
  expect(world.read(WORKER.to, 'etc/kvorum/discovery.conf')).toContain('token: abcdef.0123456789abcdef');
  const restart = '10.0.0.1: systemctl restart haproxy';
  expect(world.changes).toEqual([...BOTH, restart, ...OF_WORKER]);
  expect(world.read('10.0.0.1', 'etc/haproxy/haproxy.cfg')).toBe('server master-2 10.0.9.2:6443 check\n');
  expect(world.read('10.0.0.3', 'etc/hosts')).toBe(
    '10.0.0.1 master-1\n10.0.9.2 master-2\n10.0.0.22 other\n10.0.9.21 worker-1\n',
  );
  const again = await world.run(script);
  expect([again.stderr, again.code, world.changes]).toEqual(['', 0, [...BOTH, restart, ...OF_WORKER]]);
});

test('an interrupted run resumes', async () => {
  expect(await world.run(script, ['--until', 'remove-master-2'])).toMatchObject({ code: 0, stderr: '' });
  expect(world.changes).toEqual(BOTH.slice(0, 2));
  const until = ['--until', 'works-master-2'];
  const [outcome] = await Promise.all([world.run(script, until), makeAnew(MASTER)]);
  expect([outcome.stderr, outcome.code, world.changes]).toEqual(['', 0, BOTH]);
});

itAtLength("kubeadm's error is shown while the host keeps trying", async () => {
  // The first attempt fails, and the host has joined when systemd is asked for the second time.
  world.override(
    'systemctl',
    `'enable '*) touch "$DISK/started" ;;
    'show --property NRestarts,SubState '*)
      if [ -e "$DISK/failed" ]; then ${JOIN_CLUSTER}
      elif [ -e "$DISK/started" ]; then touch "$DISK/failed" && echo SubState=auto-restart; fi ;;
    ${SYSTEMCTL}`,
  );
  world.override('journalctl', "'--boot '*) echo '[ERROR ImagePull]: 403 Forbidden' ;;");
  const [outcome] = await Promise.all([world.run(script, ['--until', 'join-master-2']), makeAnew(MASTER)]);
  expect([outcome.stderr, outcome.code, world.changes]).toEqual(['', 0, BOTH]);
  expect(outcome.stdout).toMatch(/waiting: kubeadm has failed.*\n +\[ERROR ImagePull]: 403 Forbidden/);
});

test('the script prints the command to run', () => {
  expect(script).toContain('../apply.sh --replace master-2');
});

test('no host leaves while a master does not respond', async () => {
  world.power('10.0.0.3', false);
  const outcome = await world.run(script);
  expect([outcome.code, world.changes]).toEqual([10, []]);
});
