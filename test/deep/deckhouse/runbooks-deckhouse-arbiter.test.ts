import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ExistingHosts, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease } from 'kvorum/deckhouse';
import { EtcdVersion } from 'kvorum/etcd';
import type { ShapeHost } from 'kvorum/operations';
import { ClusterShape, Operation, runbooksOf } from 'kvorum/operations';

import type { Program } from '../../cluster/changed-programs';
import { expectWhole, scriptOf, snapshotOf } from '../../conformance/runbooks/runbooks-on-etcd';
import { changeMasters, expectNothingLeft, expectStop, hasty } from '../../conformance/runbooks/runbooks-on-platform';
import { asRunning } from '../../deckhouse/running';
import { ArbiterPlatform } from '../../judges/deckhouse/arbiter-platform';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { etcdProgram } from '../../judges/etcd/etcd';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { giveKubelet } from '../../judges/kubernetes/static-pods';
import { run, until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

type Form = 1 | 3 | '2+arbiter';

const [FIRST, SECOND, ARBITER, THIRD] = HOSTS as readonly [ShapeHost, ShapeHost, ShapeHost, ShapeHost];
const MASTERS: Readonly<Record<Form, readonly ShapeHost[]>> = {
  1: [FIRST],
  3: [FIRST, SECOND, THIRD],
  '2+arbiter': [FIRST, SECOND],
};
const TWO_AND_ARBITER = ['etcd-1', 'etcd-2', 'etcd-3'];

/** Deckhouse on hosts that exist: dhctl has set up the first master. */
function program(replicas: Form): Program {
  return (app) =>
    void asRunning(
      new MultiMasterCluster(app, 'prod', {
        replicas,
        distribution: new Deckhouse({ release: DeckhouseRelease.of(DECKHOUSE) }),
        infrastructure: new ExistingHosts({
          masters: MASTERS[replicas].map((host) => ({ ...host, ...(host === FIRST ? { bootstrapped: true } : {}) })),
          ...(replicas === '2+arbiter' ? { arbiter: ARBITER } : {}),
          ssh: { user: 'ubuntu', privateKey: SecretValue.fromFile('~/.ssh/kvorum-prod') },
        }),
      }),
    );
}

const shape = ClusterShape.deckhouse({
  ...{ name: 'judged', release: DECKHOUSE, etcd: EtcdVersion.V3_6 },
  ...{ masters: MASTERS['2+arbiter'], arbiter: ARBITER },
});
describeConformance('two Deckhouse masters and an etcd arbiter', platformNeeds, () => {
  const folder = freshFolder();
  silentStderr();
  let platform: ArbiterPlatform;
  beforeAll(async () => {
    platform = await ArbiterPlatform.start();
    const { hosts } = platform;
    for (const { name } of [SECOND, THIRD]) await platform.newMachine(name);
    await platform.newArbiter(ARBITER.name);
    giveKubelet(hosts, ['etcd-1', 'etcd-2', 'etcd-4']);
    await hosts.shell('etcd-1', 'systemctl start etcd.service');
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
  });
  afterAll(() => platform.stop());

  const change = (from: Form, to: Form): Promise<string> =>
    changeMasters(platform, folder(), program(from), program(to));
  const write = (operation: Operation): string => platform.hosts.write(operation.name, scriptOf(operation, shape));
  /** A run that is killed at one moment comes to its end, and a second one finds nothing to do. */
  const expectDone = async (path: string, args: readonly string[], typed: string, killAt: string): Promise<void> => {
    expect(await platform.hosts.operateWithKills(path, args, typed, undefined, killAt)).toBe(1);
    await expectNothingLeft(platform, path, args);
  };
  /** A lost machine has a new one, with another disk. */
  const exchange = async ({ name }: ShapeHost): Promise<void> => {
    await platform.hosts.powerOff(name, true);
    if (name === ARBITER.name) await platform.newArbiter(name);
    else {
      await platform.newMachine(name);
      giveKubelet(platform.hosts, [name]);
    }
    // The others learn of its new network card when they first hear from it.
    for (const { address } of HOSTS.slice(0, 3)) {
      await platform.hosts.shell(name, `timeout 1 bash -c "exec 3<> /dev/tcp/${address}/2380" || true`);
    }
  };

  /** A snapshot of the arbiter is on the machine of the operator, and whole. */
  const expectArbiterSaved = async (): Promise<void> => {
    const { hosts } = platform;
    await expectDone(write(Operation.backUpArbiter()), [], '', 'done salvage');
    const backups = join(hosts.folder, 'operator/.kvorum/backups/judged');
    const saved = readdirSync(backups).filter((name) => name.startsWith('arbiter-'));
    expect(saved).toHaveLength(1);
    const snapshot = join(backups, saved[0]!, 'etcd.db');
    expect(await run(etcdProgram('3.6', 'etcdutl')!, ['snapshot', 'status', snapshot])).toMatchObject({ code: 0 });
    expect(readFileSync(snapshot).includes('there')).toBe(true);
  };

  test('one master becomes two and an arbiter, wherever the runs are interrupted', async () => {
    const { hosts } = platform;
    const path = await change(1, '2+arbiter');
    platform.setQueue('busy');
    await expectStop(platform, hosts.operate(hasty(path)), 'the Deckhouse queue is not empty');
    platform.setQueue('empty');
    const kills = await hosts.operateWithKills(path, [], '');
    process.stdout.write(`scale-masters to 2 and an arbiter: ended ${kills} times\n`);
    await expectNothingLeft(platform, path);
    // The arbiter is a node before there is a second member.
    expect(platform.deeds).toEqual(['node etcd-3', 'join etcd-2', 'arbiter etcd-3']);
    await expectWhole(hosts, TWO_AND_ARBITER);
  });

  test('status.sh, back-up.sh and free-space.sh query the masters for what the arbiter cannot provide', async () => {
    const { hosts } = platform;
    const { stdout } = await hosts.operate(hosts.write('status', runbooksOf(shape)[0]!.text()));
    expect(stdout.match(/^etcd-[12] .*(leader|member) .* ready .* empty/gm)).toHaveLength(2);
    expect(stdout).toMatch(/^etcd-3 +(leader|member) +3\.6\.\d+ +- +- +- +36\d *$/m);
    expect(
      stdout
        .split('\n')
        .filter((line) =>
          /^! (?!.*(the kubelet is not running|there is no backup|(DNS|Pod network) was not checked))/.test(line),
        ),
    ).toEqual([]);
    expect(await hosts.operate(write(Operation.backUp()))).toMatchObject({ code: 0 });
    expect(existsSync(snapshotOf(hosts))).toBe(true);
    expect(await hosts.operate(write(Operation.freeSpace()))).toMatchObject({ code: 0 });
  });

  test('a lost arbiter blocks every runbook but its own', async () => {
    await exchange(ARBITER);
    await expectStop(platform, platform.hosts.operate(hasty(await change('2+arbiter', 1))), 'does not answer');
    await expectDone(write(Operation.replaceArbiter()), [], 'etcd-3', 'begins join-etcd-3');
    await expectWhole(platform.hosts, TWO_AND_ARBITER);
  });

  test('a lost master is replaced while the other one and the arbiter keep quorum', async () => {
    const path = write(Operation.replaceMaster());
    await expectStop(platform, platform.hosts.operate(path, ['--dead', 'etcd-3']), 'not one of etcd-1 etcd-2');
    await exchange(SECOND);
    await expectDone(path, ['--dead', 'etcd-2'], 'etcd-2', 'begins join');
    await expectWhole(platform.hosts, TWO_AND_ARBITER);
  });

  test('lost quorum is recovered on a master, never on the arbiter', async () => {
    const { hosts } = platform;
    const path = write(Operation.recoverQuorum());
    await hosts.powerOff('etcd-2', true);
    await hosts.cable('etcd-1', false);
    await expectStop(platform, hosts.operate(path), 'etcd-3 has the newest data but no API server');
    await expectArbiterSaved();
    await hosts.powerOff('etcd-3', true);
    await hosts.cable('etcd-1', true);
    expect(await hosts.operateWithKills(path, [], 'judged', undefined, 'begins start-api')).toBe(1);
    await expectWhole(hosts, ['etcd-1']);
    await platform.newMachine('etcd-2');
    giveKubelet(hosts, ['etcd-2']);
    await platform.newArbiter('etcd-3');
    expect(await hosts.operate(write(Operation.replaceMaster()), ['--dead', 'etcd-2'], 'etcd-2')).toMatchObject({
      code: 0,
    });
    expect(await hosts.operate(write(Operation.replaceArbiter()), [], 'etcd-3')).toMatchObject({ code: 0 });
    await expectWhole(hosts, TWO_AND_ARBITER);
  });

  test('a third master replaces the arbiter, and vice versa', async () => {
    const { hosts } = platform;
    const begin = platform.deeds.length;
    await expectDone(await change('2+arbiter', 3), [], '', 'begins dismiss-etcd-3');
    await expectWhole(hosts, ['etcd-1', 'etcd-2', 'etcd-4']);
    await expectDone(await change(3, '2+arbiter'), [], '', 'begins join-etcd-3');
    expect(platform.deeds.slice(begin)).toEqual([
      ...['join etcd-4', 'dismiss etcd-3', 'clean etcd-3'],
      ...['node etcd-3', 'arbiter etcd-3', 'dismiss etcd-4', 'clean etcd-4'],
    ]);
    await expectWhole(hosts, TWO_AND_ARBITER);
  });

  test('two and an arbiter become one master again', async () => {
    const begin = platform.deeds.length;
    await expectDone(await change('2+arbiter', 1), [], '', 'done dismiss-etcd-3');
    const [first, second, ...cleaned] = platform.deeds.slice(begin);
    expect([first, second, cleaned.sort()]).toEqual([
      ...['dismiss etcd-3', 'dismiss etcd-2'],
      ['clean etcd-2', 'clean etcd-3'],
    ]);
    const group = ['get', 'nodegroup', 'arbiter', '--ignore-not-found', '-o', 'name'];
    await until('the group of the arbiter is gone', async () => (await platform.kubectl(group)) === '');
    await expectWhole(platform.hosts, ['etcd-1']);
  });

  test("the arbiter's snapshot can be used like any other", async () => {
    const { hosts } = platform;
    const snapshot = snapshotOf(hosts);
    expect(snapshot).toContain('/arbiter-');
    await hosts.etcdctl('etcd-1', 'put', 'later', 'lost');
    await expectDone(write(Operation.restoreCluster()), ['--snapshot', snapshot], 'judged', 'begins swap');
    await expectWhole(hosts, ['etcd-1']);
    expect(await hosts.etcdctl('etcd-1', 'get', 'later')).toBe('');
  });
});
