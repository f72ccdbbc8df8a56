/** Files of a host that somebody has broken are put back as planned, and nothing else is touched. */
import { runbooksOf } from 'kvorum/operations';

import { entriesOf } from '../../support/folders';
import { hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const AT = '10.0.0.2';
const MANIFESTS = 'etc/kubernetes/manifests';
const BEFORE = 'var/lib/kvorum/before-repair';
const PODS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** A component answers unless its manifest, or a copy of it, is broken. */
const CURL = `#!/bin/bash
case "$*" in
  *:2381/*) pod=etcd ;;
  *:6443/*) pod=kube-apiserver ;;
  *:10257/*) pod=kube-controller-manager ;;
  *:10259/*) pod=kube-scheduler ;;
  *) unknown_command "$@" ;;
esac
! grep -qs broken "$DISK/${MANIFESTS}/$pod"*
`;
const KUBEADM = `#!/bin/bash
case $* in
  'init phase etcd local --dry-run '*) pods=etcd ;;
  'init phase control-plane all --dry-run '*) pods='kube-apiserver kube-controller-manager kube-scheduler' ;;
  *) exec "$STUBS/kubeadm" "$@" ;;
esac
for pod in $pods; do printf 'planned\\n  name: %s\\n    - --initial-cluster=one\\n' $pod > "$KUBEADM_INIT_DRYRUN_DIR/$pod.yaml"; done
`;
const KUBECTL = `#!/bin/bash
case "$*" in *kubeadm-config*) echo 'kind: ClusterConfiguration' ;; *) exec "$STUBS/kubectl" "$@" ;; esac
`;
const SYSTEMCTL = `#!/bin/bash
if [ "$1" = is-active ]; then
  if grep -qs broken "$DISK/etc/$2/"*; then echo failed; else echo active; fi
else
  exec "$STUBS/systemctl" "$@"
fi
`;

const script = runbooksOf(kubeadmShape(3))
  .find(({ name }) => name === 'repair-host.sh')!
  .text()
  // Hosts of the test have these folders on their disks, and the planned files are beside the script.
  .replace(/\/etc\/(?=haproxy\/|keepalived\/)/g, '$DISK/etc/')
  .replace('cat /etc/$file', 'cat \\$DISK/etc/$file')
  .replace('/.." && pwd', '" && pwd');
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts(hosts(3));
  for (const [name, text] of Object.entries({ curl: CURL, kubeadm: KUBEADM, kubectl: KUBECTL, systemctl: SYSTEMCTL })) {
    world.keep(`programs/${name}`, text, 0o755);
  }
  for (const pod of PODS) world.write(AT, `${MANIFESTS}/${pod}.yaml`, `planned\n  name: ${pod}\n`);
  world.write(AT, 'var/lib/etcd/member/wal/0.wal');
  for (const [name, text] of [
    ['haproxy/haproxy.cfg', 'balance leastconn\n'],
    ['keepalived/keepalived.conf', 'virtual_ipaddress\n'],
  ] as const) {
    world.keep(`hosts/master-2/${name.replace(/.*\//, '')}`, text);
    world.write(AT, `etc/${name}`, text);
  }
});
afterEach(() => world.end());

const run = (...args: readonly string[]): ReturnType<StubHosts['run']> =>
  world.run(script, ['--node', 'master-2', ...args], undefined, { DISK: '' });

test('a host that is as planned is left alone', async () => {
  const outcome = await run();
  expect([outcome.stderr, outcome.code, world.changes]).toEqual(['', 0, []]);
  expect(outcome.stdout).toContain('master-2 has all files as planned.');
});

test.each([
  ['haproxy', 'haproxy.cfg', 'balance leastcon broken\n'],
  ['keepalived', 'keepalived.conf', 'virtual_ipadress broken\nauth_pass hunter2\n'],
])('%s gets its planned file, and the old one is kept', async (program, name, text) => {
  const path = `etc/${program}/${name}`;
  world.write(AT, path, text);
  const outcome = await run();
  expect([outcome.stderr, outcome.code, world.changes]).toEqual([
    '',
    0,
    [`${AT}: systemctl reset-failed ${program}`, `${AT}: systemctl restart ${program}`],
  ]);
  expect(world.read(AT, path)).toBe(world.find(`hosts/master-2/${name}`));
  const [kept = ''] = entriesOf(world.path(`disks/${AT}/${BEFORE}`));
  expect(world.read(AT, `${BEFORE}/${kept}`)).toBe(text);
  expect(outcome.stdout).toContain(`-${text.split('\n')[0]}`);
  expect(outcome.stdout).not.toContain('hunter2');
});

test.each(PODS.slice(1))('a broken manifest of %s comes from kubeadm again', async (pod) => {
  world.write(AT, `${MANIFESTS}/${pod}.yaml`, `broken\n  name: ${pod}\n`);
  const outcome = await run();
  expect([outcome.stderr, outcome.code, world.changes]).toEqual(['', 0, [`${AT}: systemctl restart kubelet`]]);
  expect(world.read(AT, `${MANIFESTS}/${pod}.yaml`)).toMatch(/^planned/);
  expect(outcome.stdout).toMatch(/^-broken$/m);
});

test('a manifest with flags of somebody stays while its component answers', async () => {
  const own = 'planned\n  name: kube-apiserver\n    - --oidc-issuer-url=https://id.example.org\n';
  world.write(AT, `${MANIFESTS}/kube-apiserver.yaml`, own);
  const outcome = await run();
  expect([outcome.code, world.changes]).toEqual([0, []]);
  expect(outcome.stdout).toContain('kube-apiserver.yaml differs from the planned file. It is left unchanged');
  expect(outcome.stdout).not.toContain('--oidc-issuer-url=');
  expect(world.read(AT, `${MANIFESTS}/kube-apiserver.yaml`)).toBe(own);
});

test('copies leave the folder, whatever their names end with; manifests of others stay', async () => {
  const broken = 'broken\n  name: kube-apiserver\n';
  for (const name of ['kube-apiserver.yaml.bak', 'kube-apiserver (old).yaml'])
    world.write(AT, `${MANIFESTS}/${name}`, broken);
  world.write(AT, `${MANIFESTS}/kube-vip.yaml`, '  name: kube-vip\n');
  const outcome = await run();
  expect([outcome.stderr, outcome.code]).toEqual(['', 0]);
  expect(entriesOf(world.path(`disks/${AT}/${MANIFESTS}`))).toEqual(
    [...PODS, 'kube-vip'].map((pod) => `${pod}.yaml`).sort(),
  );
  expect(entriesOf(world.path(`disks/${AT}/${BEFORE}`))).toHaveLength(2);
});

test('an etcd without data is not begun again', async () => {
  world.write(AT, `${MANIFESTS}/etcd.yaml`, 'broken\n  name: etcd\n');
  world.remove(`disks/${AT}/var/lib/etcd/member/wal/0.wal`);
  const impatient = script.replace('put_manifests_back_etcd 180 ', 'put_manifests_back_etcd 1 ');
  const outcome = await world.run(impatient, ['--node', 'master-2'], undefined, { DISK: '' });
  expect(outcome).toMatchObject({ code: 20 });
  expect(world.read(AT, `${MANIFESTS}/etcd.yaml`)).toMatch(/^broken/);
});
