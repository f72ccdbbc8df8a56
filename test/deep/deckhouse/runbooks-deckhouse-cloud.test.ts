import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, Operation } from 'kvorum/operations';

import { expectWhole, scriptOf } from '../../conformance/runbooks/runbooks-on-etcd';
import { expectStop as expectStopOf } from '../../conformance/runbooks/runbooks-on-platform';
import type { Deviation, Screen } from '../../judges/deckhouse/converge-operator';
import { CTRL_C, operateOnTerminal } from '../../judges/deckhouse/converge-operator';
import { Dhctl } from '../../judges/deckhouse/dhctl';
import { DhctlCommands } from '../../judges/deckhouse/dhctl-commands';
import { addSshLogin, InstallerContainer } from '../../judges/deckhouse/installer-container';
import { DECKHOUSE, platformNeeds } from '../../judges/deckhouse/release';
import { StaticPlatform } from '../../judges/deckhouse/static-platform';
import { HOSTS } from '../../judges/etcd/etcd-hosts';
import { describeConformance } from '../../judges/shared';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);
describeConformance('the Deckhouse masters in a cloud', platformNeeds, () => {
  let platform: StaticPlatform;
  let cloud: Dhctl;
  let dhctl: DhctlCommands;
  let env: Readonly<Record<string, string>>;
  beforeAll(async () => {
    platform = await StaticPlatform.start();
    const { hosts } = platform;
    cloud = new Dhctl(platform);
    await cloud.edit(1);
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    const version = `v${DECKHOUSE}.3`;
    const annotations = [`core.deckhouse.io/version=${version}`, 'core.deckhouse.io/edition=CE'];
    await platform.kubectl(['-n', 'd8-system', 'create', 'deployment', 'deckhouse', '--image=deckhouse']);
    await platform.kubectl(['-n', 'd8-system', 'annotate', 'deployment', 'deckhouse', ...annotations]);
    const image = `registry.deckhouse.io/deckhouse/ce/install:${version}`;
    const container = new InstallerContainer(join(hosts.folder, 'installer'), image);
    dhctl = new DhctlCommands(container, cloud, Number(DECKHOUSE.slice(2)));
    const KVORUM_SSH = addSshLogin(container, join(hosts.folder, 'ssh'));
    env = { ...hosts.environment, KVORUM_SSH, PATH: `${container.programs}:${hosts.environment.PATH}` };
  });
  afterEach(() => expect(dhctl.violations).toEqual([]));
  afterAll(async () => {
    await platform.stop();
    await dhctl.stop();
  });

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
  const expectStop = (path: string, why: string): Promise<void> =>
    expectStopOf(platform, platform.hosts.operate(path), why);
  const operate = (command: readonly string[], ...deviations: readonly Deviation[]): Promise<Screen> =>
    operateOnTerminal(platform.hosts.enter('bash', ...command), env, ...deviations);
  const converger = (): Promise<string> =>
    platform.valueOf(['moduleconfig', 'terraform-manager'], '.spec.settings.autoConvergerEnabled');
  /** A run has stopped, and the hourly converge cannot continue it. */
  const expectPaused = async ({ code, shown }: Screen, why: string): Promise<void> => {
    expect([code, shown]).toEqual([30, expect.stringContaining(why)]);
    expect(await converger()).toBe('false');
  };
  /** It comes to its end, and a second run changes nothing. */
  const expectDone = async (path: string, ...args: readonly string[]): Promise<void> => {
    const begun = (): readonly string[] =>
      readFileSync(path.replace(/sh$/, 'journal'), 'utf8').match(/begins .*/g) ?? [];
    const { code, shown } = await operate([path, ...args]);
    expect([code, shown]).toEqual([0, expect.stringContaining('ok    converged: dhctl has nothing left to change\n')]);
    expect(await converger()).toBe('');
    const before = begun();
    expect((await operate([path, ...args])).code).toBe(0);
    expect(begun()).toEqual([...before, 'begins backup']);
  };
  const removalOf = (name: string): readonly string[] => [`dismiss ${name}`, `destroy ${name}`];

  test('one becomes three, even if the converge is interrupted', async () => {
    const grow = Operation.scaleMasters({ to: HOSTS.slice(0, 3) });
    platform.setQueue('busy');
    await expectStop(write(grow, 1, true), 'the Deckhouse queue is not empty');
    platform.setQueue('empty');
    const path = write(grow, 1);
    dhctl.hangsBefore = 'etcd-3';
    await expectPaused(await operate([path], [/Still creating/, CTRL_C]), 'without finishing etcd-3');
    await expectDone(path);
    expect(platform.deeds).toEqual(['make etcd-2', 'make etcd-3']);
    await expectWhole(platform.hosts, NAMES);
  });

  test('masters get a new image, the last one first, even if one is missing after an interruption', async () => {
    const since = ['--since', `${Math.floor(Date.now() / 1000)}`];
    const before = platform.deeds.length;
    const path = write(Operation.rebuildMasters({ image: 'new', instanceClass: { imageID: 'new' } }), 3);
    dhctl.hangsBefore = 'etcd-2';
    await expectPaused(await operate([path, ...since], [/Still creating/, CTRL_C]), 'without finishing etcd-2');
    await expectDone(path, ...since);
    const all = [...NAMES].reverse().flatMap((name) => [...removalOf(name), `make ${name}`]);
    expect(platform.deeds.slice(before)).toEqual(all);
    expect([...(await cloud.masters()).values()]).toEqual(NAMES.map(() => ({ image: 'new', exists: true })));
    await expectWhole(platform.hosts, NAMES);
  });

  test('three become one, with checks before each removal, after a declined prompt and a killed script', async () => {
    const { hosts } = platform;
    const shrink = Operation.scaleMasters({ to: ['etcd-1'] });
    const before = platform.deeds.length;
    const path = write(shrink, 3);
    await expectPaused(await operate([path], [/DELETE.*\]: $/, 'n\n']), 'without finishing etcd-3');
    const hasty = write(shrink, 3, true);
    await hosts.shell('etcd-1', 'touch /var/lib/no-api');
    await expectStop(hasty, 'its API server is not ready');
    await hosts.shell('etcd-1', 'rm /var/lib/no-api');
    await hosts.etcdctl('etcd-1', 'member', 'add', 'late', '--learner', '--peer-urls=https://10.77.0.14:2380');
    await expectStop(hasty, 'a member that the plan does not know');
    const list = await hosts.etcdctl('etcd-1', 'member', 'list');
    await hosts.etcdctl('etcd-1', 'member', 'remove', /^(\w+), .*10\.77\.0\.14/m.exec(list)![1]!);

    const makeBusy = (): string => {
      platform.setQueue('busy');
      return 'y\n';
    };
    const kill = (): string => {
      void hosts.killRun(path);
      return '';
    };
    const killed = await operate([path], [/DELETE.*\]: $/, makeBusy], [/waiting: the Deckhouse queue/, kill]);
    expect([killed.code, await converger()]).toEqual([137, 'false']);
    expect(platform.deeds.slice(before)).toEqual(removalOf('etcd-3'));
    platform.setQueue('empty');
    await expectDone(path);
    expect(platform.deeds.slice(before)).toEqual([...removalOf('etcd-3'), ...removalOf('etcd-2')]);
    expect(await platform.valueOf(['moduleconfig', 'global'], '.spec.settings.highAvailability')).toBe('false');
    await expectWhole(hosts, ['etcd-1']);
  });
});
