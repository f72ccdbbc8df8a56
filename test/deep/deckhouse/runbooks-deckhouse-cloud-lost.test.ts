import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation, runbooksOf } from 'kvorum/operations';

import { expectWhole, scriptOf, snapshotOf } from '../../conformance/runbooks/runbooks-on-etcd';
import { expectDone as expectDoneOf, untilNamed } from '../../conformance/runbooks/runbooks-on-platform';
import { Dhctl } from '../../judges/deckhouse/dhctl';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS, moveHost } from '../../judges/etcd/etcd-hosts';
import { giveKubelet } from '../../judges/kubernetes/static-pods';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);
const SHAPE = ClusterShape.deckhouse({
  ...{ name: 'judged', release: DECKHOUSE, etcd: EtcdVersion.V3_6, machines: 'cloud' },
  masters: NAMES.map((name) => ({ name, address: name })),
});
describeConformance('Deckhouse masters in a cloud are lost', platformNeeds, () => {
  let platform: StaticPlatform;
  let dhctl: Dhctl;
  let kept: string;
  beforeAll(async () => {
    platform = await StaticPlatform.start();
    const { hosts } = platform;
    giveKubelet(hosts, ['etcd-1']);
    await hosts.shell('etcd-1', 'systemctl start etcd.service');
    dhctl = new Dhctl(platform, (name) => giveKubelet(hosts, [name]));
    await dhctl.edit(3);
    await dhctl.converge();
    platform.tieApiToMasters();
    // The first one is lost in a moment.
    platform.voice = 'etcd-2';
    kept = join(hosts.folder, 'operator/.kvorum/addresses/judged');
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    expect(await hosts.operate(write(Operation.backUp()))).toMatchObject({ code: 0 });
  });
  afterAll(() => platform.stop());

  /** Writes a runbook, which may have no patience with one of its steps. */
  const write = (operation: Operation, hasty = ''): string => {
    const script = scriptOf(operation, SHAPE);
    const changed = script
      .replace(new RegExp(`^(step ${hasty} \\S+) \\d+`, 'm'), '$1 0')
      // Silence lasts 15 seconds, and a busy machine may need as long until it is asked.
      .replace('< 15000', hasty === 'silence' ? '< 99999999' : '< 15000');
    return platform.hosts.write(`${operation.name}${hasty}`, hasty === '' ? script : changed);
  };
  /** It ends, says why, and nothing has been changed. */
  const expectStop = async (path: string, args: readonly string[], why: string): Promise<void> => {
    const members = (): Promise<string> => platform.hosts.etcdctl('etcd-2', 'member', 'list').catch(() => 'silent');
    const before = await members();
    const { code, stdout, stderr } = await platform.hosts.operate(path, args, 'no');
    expect([code, `${stdout}${stderr}`]).toEqual([expect.any(Number), expect.stringContaining(why)]);
    expect(await members()).toBe(before);
  };
  const expectDone = (path: string, args: readonly string[]): Promise<void> => expectDoneOf(platform, path, args);
  const expectNothingToReplace = async (name: string): Promise<void> => {
    const outcome = await platform.hosts.operate(write(Operation.replaceMaster()), ['--dead', name]);
    expect(outcome).toMatchObject({ code: 0, stdout: `${name} works: there is nothing to replace.\n` });
  };
  const named = (step: string): Promise<void> => untilNamed(platform, step);
  const nodes = (): Promise<string> => platform.valueOf(['nodes'], '.items[*].metadata.name');

  test('the first one: dhctl recreates it with another address', async () => {
    const { hosts, deeds } = platform;
    const args = ['--dead', 'etcd-1'];
    const before = deeds.length;
    await hosts.powerOff('etcd-1');
    await expectStop(write(Operation.replaceMaster(), 'silence'), args, 'it sent traffic recently');
    await hosts.cable('etcd-3', false);
    await expectStop(write(Operation.replaceMaster()), args, 'no master is part of an etcd quorum');
    await hosts.cable('etcd-3', true);
    await hosts.healthy(['etcd-2', 'etcd-3']);
    await expectStop(write(Operation.replaceMaster(), 'remove'), args, 'the kubelet of etcd-1 reports');
    await platform.missNode('etcd-1');

    const operator = (async () => {
      await named('join');
      rmSync(join(hosts.folder, 'etcd-1'), { recursive: true });
      moveHost('etcd-1', '10.77.0.31');
      await dhctl.converge();
    })();
    const path = write(Operation.replaceMaster());
    await Promise.all([hosts.operateWithKills(path, args, 'etcd-1'), operator]);
    expect(deeds.slice(before)).toEqual(['make etcd-1']);
    await expectNothingToReplace('etcd-1');
    await expectWhole(hosts, NAMES);
  });

  test('the majority and the API: masters are found at their last known addresses', async () => {
    const { hosts } = platform;
    const path = write(Operation.recoverQuorum());
    await expectStop(path, [], 'There is nothing to recover');
    await hosts.powerOff('etcd-1', true);
    await hosts.shell('etcd-3', 'rm /etc/kubernetes/manifests/etcd.yaml');
    for (const name of ['etcd-2', 'etcd-3']) await hosts.shell(name, 'touch /var/lib/no-api');
    await until('etcd-3 has stopped', async () => (await hosts.shell('etcd-3', 'pgrep -x etcd')).code === 1);

    const status = hosts.write('status', runbooksOf(SHAPE)[0]!.text());
    const seen = await hosts.operate(status);
    expect([seen.code, seen.stdout]).toEqual([
      5,
      expect.stringMatching(/^etcd-2 +silent [^]*^! etcd-1 does not answer/m),
    ]);
    expect(seen.stderr).toContain('kubectl does not answer');
    const snapshot = ['--snapshot', snapshotOf(hosts), '--survivor'];
    await expectStop(write(Operation.restoreCluster()), [...snapshot, 'etcd-1'], 'Choose another master to keep');
    await expectStop(
      write(Operation.restoreCluster()),
      [...snapshot, 'etcd-2'],
      '--state old to take them from the snap',
    );

    const right = readFileSync(kept, 'utf8');
    renameSync(kept, `${kept}.away`);
    await expectStop(path, [], 'the addresses of the masters are unknown');
    await expectStop(path, ['--address', 'etcd-9=10.77.0.12'], 'etcd-9 is not one of');
    await expectStop(path, ['--address', 'etcd-2=$(reboot)'], 'is not NAME=IP');
    // Another machine has the address by now.
    await expectStop(path, ['--address', 'etcd-2=10.77.0.13'], 'no master answers');
    writeFileSync(kept, right);

    const args = ['--survivor', 'etcd-2'];
    await hosts.operateWithKills(path, args, 'judged', undefined, 'begins start-api');
    await expectWhole(hosts, ['etcd-2']);
    expect(await nodes()).toBe('etcd-2');
  });

  test('one converge recreates the others', async () => {
    const { hosts, deeds } = platform;
    const before = deeds.length;
    await hosts.powerOff('etcd-3', true);
    const operator = named('join').then(() => dhctl.converge());
    await Promise.all([expectDone(write(Operation.replaceMaster()), ['--dead', 'etcd-3']), operator]);
    await expectNothingToReplace('etcd-1');
    expect(deeds.slice(before)).toEqual(['make etcd-3', 'make etcd-1']);
    await expectWhole(hosts, NAMES);
  });

  test('the cluster is restored from a snapshot, and the dhctl state is not', async () => {
    const { hosts, deeds } = platform;
    const path = write(Operation.restoreCluster());
    const args = ['--snapshot', snapshotOf(hosts), '--survivor', 'etcd-2'];
    await hosts.etcdctl('etcd-2', 'put', 'later', 'lost');
    await expectStop(path, args, 'It was not confirmed.');
    // The snapshot is of a day on which dhctl had one master, and that on another machine.
    const secrets = named('start-etcd').then(async () => {
      await dhctl.edit(1);
      await dhctl.remember('etcd-2', 'old', 'another');
    });
    await Promise.all([hosts.operateWithKills(path, args, 'judged', undefined, 'begins start-etcd'), secrets]);
    await expectDone(path, args);
    await expectWhole(hosts, ['etcd-2']);
    expect([await nodes(), await hosts.etcdctl('etcd-2', 'get', 'later')]).toEqual(['etcd-2', '']);

    const before = deeds.length;
    for (const name of ['etcd-1', 'etcd-3']) await hosts.powerOff(name, true);
    await dhctl.converge();
    expect(deeds.slice(before)).toEqual(['make etcd-3', 'make etcd-1']);
    await hosts.healthy(NAMES);
    await expectWhole(hosts, NAMES);
  });
});
