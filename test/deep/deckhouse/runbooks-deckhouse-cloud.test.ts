import { readFileSync } from 'node:fs';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { expectWhole, scriptOf } from '../../conformance/runbooks/runbooks-on-etcd';
import { expectStop as expectStopOf, untilNamed } from '../../conformance/runbooks/runbooks-on-platform';
import { Dhctl } from '../../judges/deckhouse/dhctl';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);
describeConformance('the Deckhouse masters in a cloud', platformNeeds, () => {
  let platform: StaticPlatform;
  let dhctl: Dhctl;
  beforeAll(async () => {
    platform = await StaticPlatform.start();
    dhctl = new Dhctl(platform);
    await dhctl.edit(1);
    await platform.hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
  });
  afterAll(() => platform.stop());

  /** Writes a runbook for a cluster of some masters. One for people without patience waits three seconds at most. */
  const write = (operation: Operation, masters: number, isHasty = false): string => {
    const shape = ClusterShape.deckhouse({
      ...{ name: 'judged', release: DECKHOUSE, etcd: EtcdVersion.V3_6, machines: 'cloud' },
      // Their addresses are asked of the API.
      masters: HOSTS.slice(0, masters).map(({ name }) => ({ name, address: name })),
    });
    const script = scriptOf(operation, shape);
    const hasty = script.replace(/^(step \S+ \S+) \d+/gm, '$1 3');
    return platform.hosts.write(`${operation.name}${isHasty ? '-hasty' : ''}`, isHasty ? hasty : script);
  };
  const named = (step: string): Promise<void> => untilNamed(platform, step);
  const mayLeave = (name: string): Promise<void> => named(`leave-${name}`);
  const expectStop = (path: string, why: string): Promise<void> =>
    expectStopOf(platform, platform.hosts.operate(path), why);
  /** It comes to its end, and a second run changes nothing. */
  const expectDone = async (path: string, args: readonly string[] = []): Promise<void> => {
    const begun = (): readonly string[] =>
      readFileSync(path.replace(/sh$/, 'journal'), 'utf8').match(/begins .*/g) ?? [];
    const outcome = await platform.hosts.operate(path, args);
    expect([outcome.code, `${outcome.stdout}${outcome.stderr}`]).toEqual([0, expect.stringContaining('ok ')]);
    const before = begun();
    expect((await platform.hosts.operate(path, args)).code).toBe(0);
    // After --until, the second run resumes the first, and keeps its snapshot.
    expect(begun()).toEqual(args.includes('--until') ? before : [...before, 'begins backup']);
  };

  test('one becomes three in a single converge', async () => {
    const grow = Operation.scaleMasters({ to: HOSTS.slice(0, 3) });
    platform.setQueue('busy');
    await expectStop(write(grow, 1, true), 'the Deckhouse queue is not empty');
    platform.setQueue('empty');
    const operator = (async () => {
      await named('replicas');
      await dhctl.edit(3);
      await named('join-etcd-2');
      const command = `dhctl converge --ssh-agent-private-keys=/tmp/key --ssh-user=USER --ssh-host=${HOSTS[0]!.address}\n`;
      await until('the script prints the command', () => platform.hosts.said.includes(command));
      await dhctl.converge(mayLeave);
    })();
    await Promise.all([expectDone(write(grow, 1)), operator]);
    expect(platform.deeds).toEqual(['make etcd-2', 'make etcd-3']);
    await expectWhole(platform.hosts, NAMES);
  });

  test('masters get new machines, the last one first', async () => {
    const since = `${Math.floor(Date.now() / 1000)}`;
    const before = platform.deeds.length;
    const path = write(Operation.rebuildMasters({ image: 'new' }), 3);
    const isOver = new Error('the operator leaves the last question open');
    const operator = (async () => {
      await named('image');
      await dhctl.edit(3, 'new');
      await dhctl.converge((name) => (name === 'etcd-3' ? mayLeave(name) : Promise.reject(isOver)));
    })();
    await Promise.all([
      expectDone(path, ['--since', since, '--until', 'works-etcd-3']),
      expect(operator).rejects.toBe(isOver),
    ]);
    expect(platform.deeds.slice(before)).toEqual(['dismiss etcd-3', 'destroy etcd-3', 'make etcd-3']);
    await expectWhole(platform.hosts, NAMES);
  });

  test('three become one, after a check of the remaining masters, even if the script is killed', async () => {
    const { hosts } = platform;
    const shrink = Operation.scaleMasters({ to: ['etcd-1'] });
    await dhctl.edit(1, 'old');
    const hasty = write(shrink, 3, true);
    await hosts.shell('etcd-1', 'touch /var/lib/no-api');
    await expectStop(hasty, 'its API server is not ready');
    await hosts.shell('etcd-1', 'rm /var/lib/no-api');
    await hosts.etcdctl('etcd-1', 'member', 'add', 'late', '--learner', '--peer-urls=https://10.77.0.14:2380');
    await expectStop(hasty, 'a member that the plan does not know');
    const list = await hosts.etcdctl('etcd-1', 'member', 'list');
    await hosts.etcdctl('etcd-1', 'member', 'remove', /^(\w+), .*10\.77\.0\.14/m.exec(list)![1]!);

    const before = platform.deeds.length;
    const path = write(shrink, 3);
    const killed = hosts.operate(path);
    await mayLeave('etcd-3');
    await hosts.killRun(path);
    expect((await killed).code).not.toBe(0);
    await Promise.all([expectDone(path), dhctl.converge(mayLeave)]);
    const ofHost = (name: string): readonly string[] => [`dismiss ${name}`, `destroy ${name}`];
    expect(platform.deeds.slice(before)).toEqual([...ofHost('etcd-3'), ...ofHost('etcd-2')]);
    const value = 'jsonpath={.spec.settings.highAvailability}';
    expect(await platform.kubectl(['get', 'moduleconfig', 'global', '-o', value])).toBe('false');
    await expectWhole(hosts, ['etcd-1']);
  });
});
