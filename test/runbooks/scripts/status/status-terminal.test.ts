/** How status.sh presents its findings: merged, wrapped and colored. */
import { EtcdVersion } from 'kvorum/etcd';

import { etcdShape, kubeadmShape } from '../../shapes';
import { recordHost } from '../recorded-host';
import { MANIFESTS } from './status-hosts';
import { StoredHosts } from './stored-hosts';

const [FIRST, SECOND, THIRD] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const [ONE, THREE] = [kubeadmShape(1), kubeadmShape(3)];
const RUN = 'npx kvorum run --cluster prod';
let world: StoredHosts;
afterEach(() => world.end());

const findings = async (): Promise<readonly string[]> => (await world.look()).stdout.match(/^[! ] .*/gm) ?? [];
const json = async (env = {}): Promise<unknown> =>
  (JSON.parse((await world.look(['--json'], env)).stdout) as { findings: unknown }).findings;

describe('one cause is one finding', () => {
  beforeEach(() => (world = new StoredHosts(THREE)));

  test('a master that is cut off in both directions', async () => {
    for (const other of [FIRST, SECOND]) {
      world.write(other, `blocked-${THIRD}:2380`, '28');
      world.write(THIRD, `blocked-${other}:2380`, '28');
    }
    await world.expectVerdict(4, [
      [
        'master-1, master-2 cannot connect to master-3 on port 2380 (timed out); master-3 cannot connect to master-1, master-2 on',
        `ssh ${THIRD} 'iptables -S | head; ip route get ${FIRST}; ip -br link'`,
      ],
    ]);
  });

  test('a node without a Pod network', async () => {
    // Stub hosts have no network, so the answers of the DNS Pods are given.
    world.statusScript = world.statusScript.replace('ask_dns_pods "$host" &', ':;');
    for (const other of [FIRST, SECOND]) world.answer(other, 'dns timeout', 'direct master-3 timeout');
    world.answer(THIRD, 'dns timeout', 'direct master-1 timeout');
    expect(await json()).toMatchObject([
      {
        id: 'pod-network-broken',
        hosts: ['master-1', 'master-2', 'master-3'],
        message: expect.stringMatching(
          /master-1, master-2 cannot reach the DNS Pod on master-3; master-3 cannot reach/,
        ),
        repair: { action: expect.stringMatching(/^[^;]*nodeName=master-3 /) },
      },
    ]);
  });

  test('an SSH key that all hosts reject', async () => {
    for (const address of world.addresses) world.keep(`ssh-${address}`, `ops@${address}: Permission denied.\n`);
    await world.expectVerdict(5, [['master-1, master-2, master-3: the host could not be checked', `${FIRST} 'true'`]]);
  });

  test('masters that could start a new cluster are named together, with a separate command for each', async () => {
    for (const address of [FIRST, THIRD]) world.write(address, `${MANIFESTS}/etcd.yaml`, '- --initial-cluster=own\n');
    expect(await findings()).toEqual([
      expect.stringMatching(/^! master-1, master-3: if its etcd data .* one master at a time.*: ssh 10.0.0.1 '[^']*'$/),
      expect.stringMatching(/^ {2}Then for master-3: ssh 10.0.0.3 '[^']*'$/),
    ]);
  });

  test('different errors stay apart, and in JSON so do different repairs', async () => {
    for (const address of world.addresses) {
      world.stop(address, 'kube-scheduler');
      world.log(address, 'kube-scheduler', `Error: ${address === THIRD ? 'no file' : 'bad flag'}`);
    }
    expect(await findings()).toEqual([
      expect.stringMatching(/^! master-1, master-2: .*bad flag.* --node master-1 --fixes component-down@master-1$/),
      '  Then for master-2: ./repair-host.sh --node master-2 --fixes component-down@master-2',
      expect.stringMatching(/^! master-3: .*no file/),
    ]);
    expect(await json()).toMatchObject([1, 2, 3].map((n) => ({ id: 'component-down', hosts: [`master-${n}`] })));
  });
});

describe('a changed file', () => {
  const FIXES = '--fixes file-changed@master-1:/var/lib/kubelet/config.yaml';
  beforeEach(() => {
    world = new StoredHosts(ONE);
    world.write(FIRST, 'var/lib/kubelet/config.yaml', 'maxPods: 50\n');
    recordHost(world, FIRST, 'start');
    world.write(FIRST, 'var/lib/kubelet/config.yaml', '');
  });

  test('has each command whole, on its own line, and the repair first', async () => {
    const { stdout } = await world.look([], { COLUMNS: '40', KVORUM_RUN: RUN });
    expect(stdout.slice(stdout.indexOf('! ')).match(/(?<=^ {4}).*/gm)).toEqual([
      `${RUN} repair-host --node master-1 ${FIXES}`,
      `ssh ${FIRST} 'bash /etc/kvorum/record.sh add /var/lib/kubelet/config.yaml'`,
    ]);
  });

  test('has the script that restores it as its repair in JSON', async () => {
    expect(await json({ COLUMNS: '40', KVORUM_RUN: RUN })).toMatchObject([
      {
        message: expect.stringMatching(
          /Restore it: \.\/repair-host\.sh --node master-1 --fixes \S+\. If .* accept it instead: ssh/,
        ),
        repair: { runbooks: ['repair-host'], action: `./repair-host.sh --node master-1 ${FIXES}` },
      },
    ]);
  });
});

test('a log line is printed as data, without its control characters', async () => {
  world = new StoredHosts(ONE);
  world.stop(FIRST, 'kube-scheduler');
  world.log(FIRST, 'kube-scheduler', 'Error: a] $(echo run >&2) * \u001b[2J');
  expect(await world.look([], { COLUMNS: '200' })).toMatchObject({
    stdout: expect.stringContaining('Error: a] $(echo run >&2) * [2J'),
    stderr: '',
  });
});

test('the commands for a restore without Node stay scripts', async () => {
  world = new StoredHosts(kubeadmShape(1, { joins: 'boot', installer: 'apply.sh' }));
  world.power(FIRST, false);
  const { stdout } = await world.look([], { KVORUM_RUN: RUN });
  expect(stdout).toMatch(/Without Node: \.\.\/apply\.sh .* && \.\/restore-cluster\.sh .* && \.\/status\.sh$/m);
});

test.each([
  ['', /^master +etcd.*\n(master-\d {2}.*\n){5}\n/],
  ['80', /^master +etcd.*\n(master-., ){3}master-4 {2}member.*\nmaster-5 +- /],
  ['40', /^master {4}etcd.*\n(master-., ){3}master-4\n {10}member.*\nmaster-5 {2}- /],
])('the table of five hosts, with COLUMNS=%s', async (COLUMNS, table) => {
  world = new StoredHosts(etcdShape(5, EtcdVersion.V3_6));
  world.power(world.addresses[4]!, false);
  expect((await world.look([], { COLUMNS })).stdout).toMatch(table);
});

describe('on a terminal of 80 columns', () => {
  const ESCAPE = '\u001b';
  beforeEach(() => {
    world = new StoredHosts(ONE);
    world.power(FIRST, false);
  });

  async function show(env: Readonly<Record<string, string>>, rest = ''): Promise<string> {
    world.keep('status.sh', world.statusScript);
    const variables = Object.entries(env).map((entry) => entry.join('='));
    const command = `stty cols 80 rows 24; env ${variables.join(' ')} bash "$LAB/status.sh" ${rest}`;
    const { stdout } = await world.run(`script --quiet --log-out "$LAB/screen" --flush --command '${command}'`);
    return stdout.replaceAll('\r', '');
  }

  test.each([
    [{}, 80],
    [{ LANG: 'ru_RU.UTF-8' }, 80],
    [{ COLUMNS: '60' }, 60],
  ])('with %j, text fills %d columns', async (env, width) => {
    const lines = (await show({ ...env, NO_COLOR: '1' })).match(/^[! ] [^ /].*/gm)!;
    const longest = Math.max(...lines.map((line) => line.length));
    expect(longest).toBeLessThanOrEqual(width);
    expect(longest).toBeGreaterThan(width - 10);
  });

  test('a problem is red, and a note is yellow', async () => {
    world.keep('scale-masters.journal', '2026-12-22T00:00:00Z begins add-master-4\n');
    const screen = await show({ TERM: 'xterm' });
    expect(screen).toContain(`${ESCAPE}[1;31m! no master answers`);
    expect(screen).toContain(`${ESCAPE}[1;33m! scale-masters was started`);
  });

  test.each([{ TERM: 'xterm', NO_COLOR: '1' }, { TERM: 'dumb' }])('%j turns color off', async (env) => {
    expect(await show(env)).toMatch(new RegExp(`^[^${ESCAPE}]*no master answers[^${ESCAPE}]*$`));
  });

  test('a pipe gets one plain line for each finding', async () => {
    expect(await show({ TERM: 'xterm' }, '| cat')).toMatch(/^! no master answers.*etcd\.db --fixes \S+$/m);
  });

  test('a wait names its host', async () => {
    const ssh = `#!/bin/bash\nuntil grep -q 'waiting for' "$LAB/screen"; do sleep 0.01; done\nexit 255\n`;
    world.keep('programs/ssh', ssh);
    expect(await show({ KVORUM_PROGRESS_SECONDS: '1' })).toMatch(
      /^Checking the cluster \(\d+ s so far\): waiting for master-1$/m,
    );
  });
});
