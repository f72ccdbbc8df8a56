/** Files of a host that somebody has broken are put back as planned, and nothing else is touched. */
import { runbooksOf } from 'kvorum/operations';

import { entriesOf } from '../../support/folders';
import { itAtLength } from '../../support/seed';
import { hosts, kubeadmShape } from '../shapes';
import { recordHost } from './recorded-host';
import { StubHosts } from './stub-hosts';

const AT = '10.0.0.2';
const MANIFESTS = 'etc/kubernetes/manifests';
const BEFORE = 'var/lib/kvorum/before-repair';
const ROLE = 'node-role.kubernetes.io/control-plane';
const PODS = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** A component answers unless its manifest, or a copy of it, is broken. */
const CURL = `#!/bin/bash
case "$*" in
  *:10248/*) [ ! -e "$DISK/silent-kubelet" ] && exit || exit 1 ;;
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
case "$*" in
  *kubeadm-config*) echo 'kind: ClusterConfiguration' ;;
  'get node '*'-o name') if [ ! -e "$LAB/node-is-gone" ] || grep -qs 'restart kubelet' "$LAB/changes"; then echo "node/$3"; fi ;;
  'get nodes '*marks*)
    echo 'marks master-1|{"${ROLE}":""}|${ROLE}=:NoSchedule '
    if [ -e "$LAB/node-is-gone" ] && ! grep -q 'label.*${ROLE}' "$LAB/changes"; then echo 'marks master-2|{}|'; else echo 'marks master-2|{"${ROLE}":""}|'; fi
    ;;
  'label node '* | 'taint node '*) echo "$*" >> "$LAB/changes" ;;
  'get node '*podCIDR*) ;;
  'get node '*Ready*) echo True ;;
  'get secrets '* | *' get secrets '*) ;;
  *) exec "$STUBS/kubectl" "$@" ;;
esac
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
  .replaceAll('/etc/kvorum/', '$DISK/etc/kvorum/')
  .replace('cat /etc/$file', 'cat \\$DISK/etc/$file')
  .replace('/.." && pwd', '" && pwd');
let world: StubHosts;

beforeEach(() => {
  world = new StubHosts(hosts(3));
  for (const [name, text] of Object.entries({ curl: CURL, kubeadm: KUBEADM, kubectl: KUBECTL, systemctl: SYSTEMCTL })) {
    world.keep(`programs/${name}`, text, 0o755);
  }
  // The masters compare their answers, so these must not name the folder that stands for a disk.
  const ssh = world.find('programs/ssh')!.replace('| sh -c "$command" ;;', '| sh -c "$command" | sed "s#$disk##g" ;;');
  // Unbuffered, sed reads the many host functions of this script one byte at a time.
  world.keep('programs/ssh', ssh.replace('sed -u', 'sed').replace('\n', '\nset -o pipefail\n'), 0o755);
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

test('a host that matches the plan is left alone', async () => {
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

itAtLength('keepalived gets the file with its interface, unless the host has one', async () => {
  const path = 'etc/keepalived/interface.conf';
  const repair = async () => {
    world.write(AT, 'etc/keepalived/keepalived.conf', 'interface eth0\n');
    expect((await run()).code).toBe(0);
    return world.read(AT, path);
  };
  world.write(AT, 'addresses', `${AT}\n`);
  expect(await repair()).toBe('interface eth0\n');
  world.write(AT, path, 'interface bond0\n');
  expect(await repair()).toBe('interface bond0\n');
});

test.each(PODS.slice(1))('a broken manifest of %s is regenerated by kubeadm', async (pod) => {
  world.write(AT, `${MANIFESTS}/${pod}.yaml`, `broken\n  name: ${pod}\n`);
  const outcome = await run();
  expect([outcome.stderr, outcome.code, world.changes]).toEqual(['', 0, [`${AT}: systemctl restart kubelet`]]);
  expect(world.read(AT, `${MANIFESTS}/${pod}.yaml`)).toMatch(/^planned/);
  expect(outcome.stdout).toMatch(/^-broken$/m);
});

test('a manifest with custom flags is kept while its component responds', async () => {
  const own = 'planned\n  name: kube-apiserver\n    - --oidc-issuer-url=https://id.example.org\n';
  world.write(AT, `${MANIFESTS}/kube-apiserver.yaml`, own);
  const outcome = await run();
  expect([outcome.code, world.changes]).toEqual([0, []]);
  expect(outcome.stdout).toContain('kube-apiserver.yaml differs from the planned file. It is left unchanged');
  expect(outcome.stdout).not.toContain('--oidc-issuer-url=');
  expect(world.read(AT, `${MANIFESTS}/kube-apiserver.yaml`)).toBe(own);
});

test('manifest copies are moved out of the folder, whatever their suffix; unrelated manifests stay', async () => {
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

test('an etcd without data is not restarted', async () => {
  world.write(AT, `${MANIFESTS}/etcd.yaml`, 'broken\n  name: etcd\n');
  world.remove(`disks/${AT}/var/lib/etcd/member/wal/0.wal`);
  const impatient = script.replace('put_manifests_back_etcd 180 ', 'put_manifests_back_etcd 1 ');
  const outcome = await world.run(impatient, ['--node', 'master-2'], undefined, { DISK: '' });
  expect(outcome).toMatchObject({ code: 20 });
  expect(world.read(AT, `${MANIFESTS}/etcd.yaml`)).toMatch(/^broken/);
});

const impatient = (kind: string): ReturnType<StubHosts['run']> =>
  world.run(script.replace(`${kind} 180 `, `${kind} 1 `), ['--node', 'master-2'], undefined, { DISK: '' });

itAtLength('a kubelet that is active, but does not answer on its health port, is not a success', async () => {
  world.write(AT, 'silent-kubelet');
  const { code, stderr } = await impatient('host_answers');
  expect([code, stderr]).toEqual([10, expect.stringContaining('the kubelet does not answer on its health port')]);
});

describe('the Pod network', () => {
  const RESTART = 'delete pod --namespace kube-flannel agent --wait=false';

  /** @param subnet The commands with which kubectl prints the subnet of the Node. */
  function repair(plugin: string, annotated: string, subnet = 'echo 10.244.2.0/24'): ReturnType<StubHosts['run']> {
    world.write(AT, 'etc/cni/net.d/10-pods.conflist', JSON.stringify({ plugins: [{ type: plugin }] }));
    world.write(AT, 'flannel/subnet.env', 'FLANNEL_SUBNET=10.244.2.1/24\n');
    const answers = `'get node '*podCIDR*) ${subnet} ;;
      'get nodes '*backend-type*) if grep -qs 'delete pod' "$LAB/changes"; then echo master-2; else echo ${annotated}; fi ;;
      'get pods '*hostNetwork=false*) ;;
      'get pods '*hostPath*) echo kube-flannel/agent DaemonSet /etc/cni/net.d ;;
      'delete pod '*) echo "$*" >> "$LAB/changes" ;;`;
    world.keep(
      'programs/kubectl',
      KUBECTL.replace("'get node '*podCIDR*) ;;", () => answers),
      0o755,
    );
    world.override(
      'ip',
      `'-4 -o address show dev cni0') cat "$DISK/bridge" 2> /dev/null ;;
      'address del '*' dev cni0') sed -i "\\# $3#d" "$DISK/bridge" && echo "ip $*" >> "$LAB/changes" ;;
      'address replace 10.244.2.1/24 dev cni0') ;;`,
    );
    const onDisk = script
      .replace('reset_network 180', 'reset_network 10')
      .replaceAll('/sys/class/net/', '$DISK/net/')
      .replaceAll('/run/flannel/', '$DISK/flannel/');
    return world.run(onDisk, ['--node', 'master-2'], undefined, { DISK: '' });
  }

  function assignSubnets(isOn: boolean): void {
    for (const { address } of hosts(3)) {
      world.write(address, `${MANIFESTS}/kube-controller-manager.yaml`, `    - --allocate-node-cidrs=${isOn}\n`);
    }
  }

  test.each([
    ['flannel', 'master-1 master-22', [RESTART]],
    ['flannel', 'master-1 master-2', []],
    ['flannel', '', []],
    ['cilium-cni', 'master-1', []],
  ])('with the plugin %s and flannel annotations on the Nodes "%s", it runs %j', async (plugin, annotated, changes) => {
    const outcome = await repair(plugin, annotated);
    expect([outcome.stderr, outcome.code, world.changes]).toEqual(['', 0, changes]);
  });

  test.each([
    ['flannel', ['ip address del 10.244.77.1/24 dev cni0']],
    ['cilium-cni', []],
  ])('with the plugin %s and a second address on the bridge, it runs %j', async (plugin, changes) => {
    world.write(AT, 'bridge', '5: cni0 inet 10.244.77.1/24\n5: cni0 inet 10.244.2.1/24\n');
    const { code } = await repair(plugin, 'master-2');
    expect([code, world.changes]).toEqual([0, changes]);
  });

  test('flannel is not restarted on a host that cannot start Pods', async () => {
    world.write(AT, 'journal-kubelet', '"CreatePodSandbox for pod failed" err="failed to pull image"\n');
    const { code, stdout } = await repair('flannel', 'master-1');
    expect([code, world.changes]).toEqual([20, []]);
    expect(stdout).toContain('the host cannot start Pods');
  });

  test('flannel is restarted only once the controller manager has given the Node a subnet', async () => {
    assignSubnets(true);
    const late = `echo >> "$LAB/questions"
      if [ "$(wc -l < "$LAB/questions")" -gt 2 ]; then echo 10.244.2.0/24; else echo 'no subnet' >> "$LAB/changes"; fi`;
    const { code, stdout } = await repair('flannel', 'master-1', late);
    expect([code, world.changes]).toEqual([0, ['no subnet', 'no subnet', RESTART]]);
    expect(stdout).toMatch(/waiting: .*the controller manager has not given the Node a subnet yet/);
  });

  test.each([
    ['cilium-cni', true],
    ['flannel', false],
  ])('with the plugin %s and --allocate-node-cidrs=%s, a Node needs no subnet', async (plugin, isOn) => {
    assignSubnets(isOn);
    const outcome = await repair(plugin, 'master-1', 'true');
    expect([outcome.stderr, outcome.code, world.changes]).toEqual(['', 0, []]);
  });
});

itAtLength('--manifest replaces the manifest of a component that answers', async () => {
  world.write(AT, `${MANIFESTS}/kube-scheduler.yaml`, 'planned\n  name: kube-scheduler\n    - --leader-elect=false\n');
  expect(await run('--manifest', 'kube-scheduler')).toMatchObject({ code: 0, stderr: '' });
  expect(world.read(AT, `${MANIFESTS}/kube-scheduler.yaml`)).not.toContain('leader-elect');
});

test('--manifest rejects an unknown component', async () => {
  expect(await run('--manifest', 'coredns')).toMatchObject({
    code: 10,
    stderr: expect.stringContaining('coredns is not one of etcd kube-apiserver'),
  });
});

itAtLength('a deleted Node is registered again, and gets its taint before its label', async () => {
  world.keep('node-is-gone', '');
  expect(await run()).toMatchObject({ code: 0, stderr: '' });
  expect(world.changes).toEqual([
    `${AT}: systemctl restart kubelet`,
    `taint node master-2 --overwrite ${ROLE}:NoSchedule`,
    'label node master-2 --overwrite node.kubernetes.io/exclude-from-external-load-balancers=',
    `label node master-2 --overwrite ${ROLE}=`,
  ]);
});

test("the kubelet's files are restored from the record, and a stray drop-in is moved away", async () => {
  const [config, dropIn] = ['var/lib/kubelet/config.yaml', 'etc/systemd/system/kubelet.service.d/99-debug.conf'];
  world.write(AT, config, 'kind: KubeletConfiguration\n');
  recordHost(world, AT, 'start');
  world.write(AT, config, '');
  world.write(AT, dropIn, '[Service]\n');
  expect(await run()).toMatchObject({ code: 0, stderr: '' });
  expect([world.read(AT, config), world.read(AT, dropIn)]).toEqual(['kind: KubeletConfiguration\n', undefined]);
  expect(world.changes.at(-1)).toBe(`${AT}: systemctl restart kubelet`);
});

describe('a key that the masters share', () => {
  const KEY = 'etc/kubernetes/pki/sa.key';
  const give = (...keys: readonly string[]): void => keys.forEach((key, i) => world.write(`10.0.0.${i + 1}`, KEY, key));

  test('comes from another master, and is in no output or log', async () => {
    give('the right key', 'another key', 'the right key');
    const { code, stdout, stderr } = await run();
    expect([code, stderr, world.read(AT, KEY)]).toEqual([0, '', 'the right key']);
    expect(stdout + (world.find('runbook.log') ?? '')).not.toMatch(/right key|dGhlIHJpZ2h0/);
  });

  test('stays if no majority agrees', async () => {
    give('one key', 'another key', 'a third key');
    const { code, stderr } = await impatient('host_answers');
    expect([code, stderr]).toEqual([10, expect.stringContaining('no majority of the masters agrees on')]);
    expect(world.read(AT, KEY)).toBe('another key');
  });
});
