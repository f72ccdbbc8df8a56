/** Runbooks stop where going on would lose data, quorum or a master. Each guard has a case in which it must not fire, too. */
import { execFileSync } from 'node:child_process';
import { hostname } from 'node:os';

import { EtcdVersion } from 'kvorum/etcd';
import type { ClusterShape } from 'kvorum/operations';
import { Operation } from 'kvorum/operations';

import { entriesOf } from '../../support/folders';
import { planOf } from '../plan-of';
import { ARBITER, arbiterShape, deckhouseShape, etcdShape, hosts, kubeadmShape, mastersAlone } from '../shapes';
import { withOwnIds } from './nodes-kubectl';
import { StubHosts } from './stub-hosts';

const BACKUPS = 'home/.kvorum/backups/prod';
let world: StubHosts;
beforeEach(() => (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

interface Result {
  readonly code: number | null;
  readonly output: string;
}

/**
 * Returns a function that runs a runbook with only one of its steps, which gives up after one pause.
 *
 * @param id The step. Without one, only the checks before the first step run.
 */
function stepOf(operation: Operation, shape: ClusterShape, id?: string) {
  const whole = withOwnIds(planOf(operation, shape).script());
  if (id !== undefined && !whole.includes(`\nstep ${id} `)) throw new Error(`${operation.name} has no step ${id}`);
  const script = whole
    .replaceAll('/run/flannel/', '/var/lib/flannel/')
    .replace(/^step (\S+) (\S+) \d+/gm, (_, step: string, kind: string) =>
      step === id ? `step ${step} ${kind} 1` : ':',
    );
  return async (args: readonly string[] = [], confirmation?: string): Promise<Result> => {
    const typed = confirmation === undefined ? undefined : { after: `Type ${confirmation}`, line: confirmation };
    const { code, stdout, stderr } = await world.run(script, args, typed);
    return { code, output: stdout + stderr };
  };
}

function expectStopped(result: Result, reason: string, code = 10): void {
  expect(result).toEqual({ code, output: expect.stringContaining(reason) });
  expect(world.changes).toEqual([]);
}

function expectPassed(result: Result, changes: readonly string[] = []): void {
  // The output explains a failure.
  expect(result.code === 0 ? '' : `exit code ${result.code}\n${result.output}`).toBe('');
  expect(world.changes).toEqual(changes);
}

const stopEtcd = (...addresses: readonly string[]): void =>
  addresses.forEach((address) => world.remove(`disks/${address}/etcd`));
const editMembers = (from: string, to: string): void => world.keep('members', world.find('members')!.replace(from, to));
/** The host accepts connections, but its commands fail, as when sudo asks for a password. */
const denyCommands = (address: string): void => world.keep(`denies-${address}`, '');

describe('free-space', () => {
  const disarm = stepOf(Operation.freeSpace(), kubeadmShape(3), 'disarm');
  const [NOSPACE, CORRUPT] = ['memberID:1 alarm:NOSPACE\n', 'memberID:2 alarm:CORRUPT\n'];

  it('clears a NOSPACE alarm', async () => {
    world.keep('alarms', NOSPACE);
    expectPassed(await disarm(), ['disarm']);
  });

  it.each([
    ['alone', CORRUPT],
    ['next to NOSPACE', NOSPACE + CORRUPT],
  ])('does not clear a CORRUPT alarm %s', async (_, alarms) => {
    world.keep('alarms', alarms);
    expectStopped(await disarm(), 'the etcd CORRUPT alarm is active', 20);
  });

  it('clears nothing if the alarms cannot be listed just before', async () => {
    world.keep('alarms', CORRUPT);
    const once = 'if [ -e "$LAB/listed" ]; then echo timed out >&2; exit 1; fi; touch "$LAB/listed"; cat "$LAB/alarms"';
    world.override('etcdctl', `'alarm list') ${once} ;;`);
    expectStopped(await disarm(), 'timed out', 20);
  });
});

describe('the check of the etcd members', () => {
  const check = stepOf(Operation.freeSpace(), kubeadmShape(3), 'members');

  it('passes if all of them vote', async () => expectPassed(await check()));

  it.each([
    ['was added and never started', 'a2, started', 'a2, unstarted'],
    ['does not vote yet', '10.0.0.3:2379, false', '10.0.0.3:2379, true'],
  ])('stops at a member that %s', async (reason, from, to) => {
    editMembers(from, to);
    expectStopped(await check(), `the member at 10.0.0.3 ${reason}`);
  });
});

describe.each([
  ['a Kubernetes cluster', stepOf(Operation.backUp(), kubeadmShape(3), 'backup'), BACKUPS],
  ['an external etcd', stepOf(Operation.backUp(), etcdShape(3, EtcdVersion.V3_6), 'backup'), `${BACKUPS}-etcd`],
])('the backup of %s', (_, backUp, folder) => {
  const finished = (): readonly string[] => entriesOf(world.path(folder)).filter((name) => name !== 'new');

  it('is kept if it is intact', async () => {
    expectPassed(await backUp());
    expect(finished()).toHaveLength(1);
  });

  it.each([
    ['the download is truncated', 'truncates-downloads', 'the checksum of the copy does not match the original'],
    ['the snapshot cannot be restored', 'damaged', 'the snapshot is damaged'],
  ])('is not kept if %s', async (_, problem, reason) => {
    world.keep(problem, '');
    expectStopped(await backUp(), reason);
    expect(finished()).toEqual([]);
  });
});

describe('the only snapshot of an arbiter', () => {
  const keep = stepOf(Operation.backUpArbiter(), arbiterShape(), 'keep');
  const SNAPSHOT = 'var/lib/kvorum/snapshot.db';
  beforeEach(() => {
    world.write(ARBITER.address, SNAPSHOT, 'data');
    world.write(ARBITER.address, 'run/.keep');
    world.power(ARBITER.address, true);
  });

  it('is deleted from the host after an intact download', async () => {
    expectPassed(await keep());
    expect(world.read(ARBITER.address, SNAPSHOT)).toBeUndefined();
  });

  it('stays on the host after a truncated download', async () => {
    world.keep('truncates-downloads', '');
    expectStopped(await keep(), 'the checksum of the copy does not match the original', 20);
    expect(world.read(ARBITER.address, SNAPSHOT)).toBe('data');
  });
});

describe('restore-cluster', () => {
  const prepare = stepOf(Operation.restoreCluster(), kubeadmShape(1), 'prepare');
  const snapshot = (): readonly string[] => ['--snapshot', world.path('etcd.db')];
  const prepared = (): readonly string[] =>
    entriesOf(world.path('disks/10.0.0.1/var/lib/etcd')).filter((name) => name.startsWith('restored-'));
  const archive = (): void => {
    execFileSync('tar', ['-czf', 'backup.tar.gz', 'etcd.db'], { cwd: world.path('') });
  };
  // A database has the magic number of bbolt at offset 16, and names its members.
  const writeDatabase = (): void =>
    world.keep('etcd.db', Buffer.from(`${'.'.repeat(16)}\xed\xda\x0c\xedhttps://10.0.0.1:2380`, 'latin1'));
  beforeEach(() => {
    writeDatabase();
    world.write('10.0.0.1', 'var/lib/etcd/member/snap/db');
  });

  it('prepares the database in an archive', async () => {
    archive();
    expectPassed(await prepare(['--snapshot', world.path('backup.tar.gz')]));
    expect(prepared()).toHaveLength(1);
  });

  it('rejects an archive without a database', async () => {
    world.keep('etcd.db', 'a log that mentions https://10.0.0.1:2380');
    archive();
    expectStopped(await prepare(['--snapshot', world.path('backup.tar.gz')]), 'the archive contains no etcd database');
    expect(prepared()).toEqual([]);
  });

  it('rejects the snapshot of an etcd that was never written to', async () => {
    world.keep('revision', '1');
    expectStopped(await prepare(snapshot()), 'the snapshot is empty');
    expect(prepared()).toEqual([]);
  });

  describe('on static Deckhouse hosts', () => {
    const begin = stepOf(Operation.restoreCluster(), deckhouseShape(3));

    it('begins while another master is off', async () => {
      world.power('10.0.0.3', false);
      expectPassed(await begin(snapshot()));
    });

    it('does not begin while the master that keeps the data is off', async () => {
      world.power('10.0.0.1', false);
      expectStopped(await begin(snapshot()), 'cannot query master-1');
    });

    it('does not begin while another master is on and cannot be stopped', async () => {
      denyCommands('10.0.0.3');
      expectStopped(await begin(snapshot()), 'master-3 is reachable, but the check failed');
    });
  });

  describe('in a cloud whose API is down', () => {
    const begin = stepOf(Operation.restoreCluster(), deckhouseShape(3, { machines: 'cloud' }));
    const args = (): readonly string[] => [
      ...snapshot(),
      ...hosts(3).flatMap(({ name, address }) => ['--address', `${name}=${address}`]),
    ];
    beforeEach(() => {
      world.keep('no-api', '');
      world.override('uname', '-n) echo "master-${ADDRESS##*.}" ;;');
    });

    it('does not begin, because the current dhctl state would be lost', async () => {
      expectStopped(await begin(args()), 'the current machines are unknown');
    });

    it('begins with --state old', async () => expectPassed(await begin([...args(), '--state', 'old'])));
  });
});

describe('recover-quorum', () => {
  const begin = stepOf(Operation.recoverQuorum(), kubeadmShape(3));

  it('does not begin while etcd has quorum', async () => {
    world.power('10.0.0.3', false);
    expectStopped(await begin(), 'etcd has quorum');
  });

  it('does not begin while a master is on and cannot be stopped', async () => {
    stopEtcd('10.0.0.2', '10.0.0.3');
    denyCommands('10.0.0.3');
    expectStopped(await begin(['--survivor', 'master-1']), 'master-3 is reachable, but the check failed');
  });

  it('does not choose a survivor while a stopped member may have newer data', async () => {
    stopEtcd('10.0.0.2', '10.0.0.3');
    expectStopped(await begin(), 'may have the newest data');
  });

  it('uses the survivor that the operator names', async () => {
    stopEtcd('10.0.0.2', '10.0.0.3');
    const result = await begin(['--survivor', 'master-1'], 'prod');
    expectPassed(result);
    expect(result.output).toContain('The data of master-1 is kept.');
  });
});

describe('replace-master', () => {
  const DEAD = ['--dead', 'master-3'];
  const step = (id: string) => stepOf(Operation.replaceMaster(), kubeadmShape(3), id);
  const DATA = 'var/lib/etcd/member/snap/db';
  // An interrupted run goes on even if the master works again.
  beforeEach(() => world.keep('runbook.journal', 'format 1\n2026-03-01T10:00:00Z begins join\n'));

  it('removes a member that is down', async () => {
    stopEtcd('10.0.0.3');
    expectPassed(await step('remove')(DEAD, 'master-3'), ['remove a2']);
  });

  it('does not remove a member that works', async () => expectPassed(await step('remove')(DEAD, 'master-3')));

  const RESET = '10.0.0.3: kubeadm reset --force --skip-phases=remove-etcd-member';
  function leaveCluster(): void {
    world.knowMembers(hosts(2));
    stopEtcd('10.0.0.3');
    world.remove('disks/10.0.0.3/etc/kubernetes/admin.conf');
    world.write('10.0.0.3', DATA, 'data');
  }

  it('resets a host that is no longer a member, and keeps a copy of its data', async () => {
    leaveCluster();
    expectPassed(await step('clear')(DEAD, 'master-3'), [RESET]);
    const [copy] = entriesOf(world.path('disks/10.0.0.3/var/lib/etcd-old'));
    expect(world.read('10.0.0.3', `var/lib/etcd-old/${copy}/snap/db`)).toBe('data');
  });

  it.each([
    ['flannel', ['10.0.0.3: ip link delete cni0'], undefined],
    ['bridge', [], 'old'],
  ])('with the plugin %s, a reset host also runs %j', async (type, changes, subnet) => {
    leaveCluster();
    world.write('10.0.0.3', 'etc/cni/net.d/10-pods.conflist', `{ "type": "${type}" }`);
    world.write('10.0.0.3', 'var/lib/flannel/subnet.env', 'old');
    world.override(
      'ip',
      `'link show '*) [ "$3" = cni0 ] ;;\n'link delete '*) echo "$ADDRESS: ip $*" >> "$LAB/changes" ;;`,
    );
    expectPassed(await step('clear')(DEAD, 'master-3'), [RESET, ...changes]);
    expect(world.read('10.0.0.3', 'var/lib/flannel/subnet.env')).toBe(subnet);
  });

  it('does not reset a host that is a member', async () => {
    world.write('10.0.0.3', DATA, 'data');
    expectPassed(await step('clear')(DEAD, 'master-3'));
    expect(world.read('10.0.0.3', DATA)).toBe('data');
  });

  it('continues if kubectl uses this cluster', async () => expectPassed(await step('kubectl')(DEAD)));

  it('stops if kubectl uses another cluster', async () => {
    world.chooseContext('stage');
    expectStopped(await step('kubectl')(DEAD), 'it talks to another cluster');
  });
});

describe('a new master', () => {
  const check = stepOf(Operation.scaleMasters({ to: hosts(3) }), kubeadmShape(1), 'machine-master-2');
  const nameEtcd = (name: string): void =>
    world.write('10.0.0.2', 'etc/kubernetes/manifests/etcd.yaml', `    - --name=${name}\n`);

  it('may have been a master of this cluster', async () => {
    nameEtcd('master-2');
    expectPassed(await check());
  });

  it('must not be a master of another cluster', async () => {
    nameEtcd('stage-2');
    expectStopped(await check(), 'the host at this address is stage-2, which belongs to another cluster');
  });
});

describe('an etcd member that leaves', () => {
  const check = stepOf(Operation.scaleMasters({ to: hosts(1) }), etcdShape(3), 'clients-master-2');
  const connectFrom = (client: string): void =>
    world.override('ss', `'-Htn state established ( sport = :2379 )') echo '0 0 10.0.0.2:2379 ${client}:40000' ;;`);

  it('may be connected to itself', async () => {
    connectFrom('10.0.0.2');
    expectPassed(await check());
  });

  it('stays while a client uses it', async () => {
    connectFrom('10.0.5.1');
    expectStopped(await check(), '10.0.5.1 still uses it');
  });
});

describe('the removal of a lost member', () => {
  const wait = stepOf(Operation.replaceMaster(), kubeadmShape(3), 'silence');
  const check = (seconds: number, queued: number): Promise<Result> => {
    const details = `skmem:(r0,rb131072,t0,tb69120,f0,w${queued},o0,bl0,d0) cubic rto:204 lastrcv:${seconds * 1000}`;
    world.override('ss', `'-Htnim '*) printf '%s\\n' '0 0 10.0.0.1:2380 10.0.0.3:40000' '${details}' ;;`);
    world.power('10.0.0.3', false);
    return wait(['--dead', 'master-3']);
  };

  it.each([
    ['has sent something recently', 14, 0],
    ['has a send buffer that is filling fast', 16, 41_208],
    ['has a full send buffer', 900, 69_120],
  ])('waits while it %s', async (_, seconds, queued) => {
    expectStopped(await check(seconds, queued), 'it sent traffic recently, or a lot of data is still queued');
  });

  it.each([
    ['is silent', 16, 962],
    ['has a send buffer that stays more than half full', 60, 41_208],
  ])('goes on if it %s', async (_, seconds, queued) => {
    expectPassed(await check(seconds, queued));
  });
});

describe('the restore of an external etcd that cannot raise its revision', () => {
  const restore = stepOf(Operation.restoreCluster(), etcdShape(3, EtcdVersion.V3_4), 'clients');
  const check = (): Promise<Result> => restore(['--snapshot', world.path('etcd.db')]);
  const connect = (connections: string): void =>
    world.override('ss', `'-Htn state established ( sport = :2379 )') echo '${connections}' ;;`);
  beforeEach(() => world.keep('etcd.db', 'a snapshot'));

  it('asks to stop the API servers, and waits while one is connected', async () => {
    connect('0 0 10.0.0.2:2379 10.0.5.1:40000');
    const result = await check();
    expectStopped(result, '10.0.5.1 still uses it');
    expect(result.output).toContain('Stop every API server that uses this etcd');
  });

  it('continues when none is connected', async () => {
    connect('');
    const result = await check();
    expectPassed(result);
    expect(result.output).not.toContain('warning');
  });

  it('warns that it cannot see them while etcd is not running', async () => {
    connect('');
    stopEtcd(...world.addresses);
    const result = await check();
    expectPassed(result);
    expect(result.output).toContain('Make sure that every API server is stopped');
  });

  it.each([
    ['3.4.26', true],
    ['3.4.27', false],
    ['3.5.9', true],
    ['3.5.10', false],
  ])('etcd %s has this step before it is stopped: %s', (version, isChecked) => {
    const ids = planOf(Operation.restoreCluster(), etcdShape(3, EtcdVersion.of(version))).steps.map(({ id }) => id);
    expect(ids.slice(0, ids.indexOf('stop-etcd')).includes('clients')).toBe(isChecked);
  });
});

describe('a large etcd database that is mostly unused', () => {
  const MB = 1024 * 1024;
  const WARNING = /warning: the etcd database has 6000 MB, and 85 percent of it is unused.* \.\/free-space\.sh/;
  const use = (size: number, used: number): void => world.keep('database-bytes', `${size * MB} ${used * MB}\n`);
  const grow = stepOf(Operation.scaleMasters({ to: hosts(5) }), kubeadmShape(3));

  it('is a warning before a member joins', async () => {
    use(6000, 900);
    expect(await grow()).toEqual({ code: 0, output: expect.stringMatching(WARNING) });
  });

  it.each([
    ['small', 500, 50],
    ['mostly used', 6000, 3000],
  ])('is no warning if it is %s instead', async (_, size, used) => {
    use(size, used);
    expect(await grow()).toEqual({ code: 0, output: expect.not.stringContaining('free-space') });
  });

  const cloud = (masters: number): ClusterShape => deckhouseShape(masters, { machines: 'cloud' });
  it.each<readonly [name: string, operation: Operation, shape: ClusterShape, isChecked: boolean]>([
    ['more static masters', Operation.scaleMasters({ to: hosts(3) }), deckhouseShape(1), true],
    ['more cloud masters', Operation.scaleMasters({ to: hosts(3) }), cloud(1), true],
    ['a lost cloud master', Operation.replaceMaster(), cloud(3), true],
    ['a lost arbiter', Operation.replaceArbiter(), arbiterShape(), true],
    ['new machines for an external etcd', Operation.rebuildMasters(), etcdShape(3), true],
    ['fewer masters', Operation.scaleMasters({ to: hosts(1) }), kubeadmShape(3), false],
    ['more masters without etcd', Operation.scaleMasters({ to: hosts(3) }), mastersAlone(1), false],
  ])('the runbook for %s', (_, operation, shape, isChecked) => {
    expect(planOf(operation, shape).script().includes('A new member copies all of it')).toBe(isChecked);
  });
});

describe('the upgrade of etcd 3.5 to 3.6', () => {
  const check = stepOf(Operation.upgradeEtcd({ to: EtcdVersion.V3_6 }), etcdShape(3), 'ready');
  const setVersions = (server: string, cluster: string): void => {
    world.override('etcdctl', `'endpoint status -w json') echo '[{"Status":{"version":"${server}"}}]' ;;`);
    world.override('curl', `*:2379/version) echo '{"etcdserver":"${server}","etcdcluster":"${cluster}"}' ;;`);
  };

  it('begins from a recent patch release', async () => {
    setVersions('3.5.99', '3.5.0');
    expectPassed(await check());
  });

  it.each([
    ['from an old patch release', '3.5.9', '3.5.0', 'its etcd is version 3.5.9'],
    ['before the previous upgrade has finished', '3.5.99', '3.4.0', 'the etcd cluster version is still 3.4'],
  ])('does not begin %s', async (_, server, cluster, reason) => {
    setVersions(server, cluster);
    expectStopped(await check(), reason);
  });
});

describe('masters with an external etcd', () => {
  const step = (id: string) => stepOf(Operation.restartMasters(), mastersAlone(3), id);
  const stopApiServers = (pattern: string): void => world.override('curl', `*//${pattern}:6443/readyz) exit 7 ;;`);
  beforeEach(() => {
    world.keep(
      'nodes',
      hosts(3).reduce((lines, { name, address }) => `${lines}${name} ${address}\n`, ''),
    );
  });

  it('one is rebooted while another API server is ready', async () => {
    stopApiServers('10.0.0.2');
    expectPassed(await step('before-reboot-master-1')());
  });

  it('the last one with a ready API server is not rebooted', async () => {
    stopApiServers('10.0.0.[23]');
    expectStopped(await step('before-reboot-master-1')(), 'master-1 is the only master that answers');
  });

  it('the check of all masters passes if their API servers are ready', async () => {
    expectPassed(await step('members')());
  });

  it('the check of all masters stops at an API server that is down', async () => {
    stopApiServers('10.0.0.2');
    expectStopped(await step('members')(), 'the API server of master-2 does not answer');
  });
});

describe.each([
  ['with etcd', kubeadmShape(3)],
  ['without etcd', mastersAlone(3)],
])('a restarted master %s', (_, shape) => {
  const check = stepOf(Operation.renewCertificates(), shape, 'works-master-1');
  const EXPIRED = 'echo 2020-01-01T00:00:00.000000Z 15';
  const answerLeases = (cases: string): void =>
    world.override(
      'kubectl',
      `*'get node '*Ready*) echo True ;;
       *'get nodes -l '*) ;;
       ${cases}
       *'get lease '*) date --utc '+%FT%T.%6NZ 600' ;;`,
    );

  it.each(['kube-scheduler', 'kube-controller-manager'])('is waited for until %s holds its lease', async (program) => {
    answerLeases(`*'get lease ${program} '*) ${EXPIRED} ;;`);
    expectStopped(await check(), `no ${program} is active: its lease has expired`);
  });

  it.each([
    ['the leases are valid', ''],
    ["the holder's clock is behind", `*'get lease '*) date '+2020-01-01T00:00:00.%NZ 15' ;;`],
    ['there are no leases', `*'get lease '*) ;;`],
  ])('works if %s', async (_, cases) => {
    answerLeases(cases);
    expectPassed(await check());
  });

  it('works with an old lease if leader election is off', async () => {
    answerLeases(`*'get lease kube-scheduler '*) ${EXPIRED} ;;`);
    world.write('10.0.0.1', 'etc/kubernetes/manifests/kube-scheduler.yaml', '    - --leader-elect=false\n');
    expectPassed(await check());
  });
});

describe('a Deckhouse master that leaves', () => {
  const check = stepOf(Operation.scaleMasters({ to: hosts(1) }), deckhouseShape(3), 'remaining-master-3');
  beforeEach(() => {
    for (const name of ['ModuleConfig-global', 'NodeGroup-master']) world.keep(`runbook/01-${name}.yaml`, '');
    world.override(
      'kubectl',
      `*'get poddisruptionbudgets '*) ;;
       *'get --raw /readyz') echo ok ;;
       *'get node '*Ready*) cat "$DISK/node" 2> /dev/null || echo True ;;
       *'get pods '*control-plane-manager*) cat "$DISK/manager" 2> /dev/null || echo True ;;`,
    );
  });

  it('may leave while the remaining ones work', async () => expectPassed(await check()));

  it.each([
    ['etcd does not answer', () => stopEtcd('10.0.0.2')],
    ['the node is not Ready', () => world.write('10.0.0.2', 'node', 'False')],
    ['its control-plane-manager is not ready', () => world.write('10.0.0.2', 'manager', 'False')],
  ])('stays if a remaining one reports: %s', async (reason, breakMaster) => {
    breakMaster();
    expectStopped(await check(), reason);
  });
});

describe.each([
  ['remove-nodes', Operation.removeNodes(), 'worker'],
  ['adopt-nodes', Operation.adoptNodes(), 'node'],
])('%s of Deckhouse', (_, operation, id) => {
  const WORKER = { name: 'worker-1', address: '10.0.0.21' };
  const check = stepOf(operation, deckhouseShape(3, { workers: [WORKER] }), id);
  beforeEach(() => {
    world.power(WORKER.address, true);
    world.override(
      'kubectl',
      `*'get poddisruptionbudgets '*) ;;
       *'get node worker-1 '*'-o name' | *'get sshcredentials '*) echo found ;;
       *'get node worker-1 '*machineID*) echo id-of-worker-1 ;;
       *'get node worker-1 '*Ready*) echo True ;;
       *'get node worker-1 '*providerID*) echo static:// ;;
       *'get node worker-1 '*group*) echo worker ;;
       *'get staticinstance'* | *'get nodegroup worker '*) ;;`,
    );
  });

  it('accepts the machine of the node', async () => {
    world.write(WORKER.address, 'etc/machine-id', 'id-of-worker-1\n');
    expectPassed(await check(['--node', WORKER.name]));
  });

  it('stops if another machine has its address', async () => {
    world.write(WORKER.address, 'etc/machine-id', 'id-of-another\n');
    expectStopped(await check(['--node', WORKER.name]), 'another machine answers at 10.0.0.21');
  });
});

describe('every runbook', () => {
  const whole = planOf(Operation.backUp(), kubeadmShape(3)).script();
  const backUp = async (env = {}): Promise<Result> => {
    const impatient = whole.replace('$(at_least 600)', '$(at_least 3)');
    const { code, stdout, stderr } = await world.run(impatient, [], undefined, env);
    return { code, output: stdout + stderr };
  };
  /** The lock of master-2 belongs to a run on this machine whose process is gone. */
  const leaveLock = (isReleased: string): void => {
    world.write('10.0.0.2', 'run/kvorum.lock', `99999999 ${hostname()} restore-cluster\n`);
    world.override('flock', `'-n 9') [ "$ADDRESS" != 10.0.0.2 ] || ${isReleased} ;;`);
  };

  it('waits until the last command of a killed run has ended', async () => {
    leaveLock('! mkdir "$LAB/tried" 2> /dev/null');
    expectPassed(await backUp());
  });

  it('does not begin while that command keeps running', async () => {
    leaveLock('false');
    expectStopped(await backUp(), 'a command from a killed run is still running on master-2');
  });

  it('waits longer for that command with --wait', async () => {
    leaveLock('{ echo >> "$LAB/tries"; [ "$(wc -l < "$LAB/tries")" -gt 10 ]; }');
    expectStopped(await backUp(), 'a command from a killed run is still running on master-2');
    world.remove('tries');
    expectPassed(await backUp({ KVORUM_WAIT: '600' }));
  });

  it('does not begin without a journal', async () => {
    world.keep('runbook.journal/not-a-file', '');
    expectStopped(await backUp(), 'runbook.journal cannot be written');
  });
});
