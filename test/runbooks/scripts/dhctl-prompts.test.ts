/** The rare prompts of `dhctl converge`: the runbooks list a safe answer to each, and handle its result. */
import { EtcdVersion } from 'kvorum/etcd';
import type { Plan, Refusal } from 'kvorum/operations';
import { CloudDeckhouseRunbooks } from 'kvorum/operations';

import type { Deviation, Screen } from '../../judges/deckhouse/converge-operator';
import { operateOnTerminal } from '../../judges/deckhouse/converge-operator';
import { DhctlCommands } from '../../judges/deckhouse/dhctl-commands';
import { addSshLogin, InstallerContainer } from '../../judges/deckhouse/installer-container';
import { skipWithout } from '../../judges/shared';
import { hosts } from '../shapes';
import { assertNoUnknownCommands } from '../stub-shell';
import { onlySteps } from './only-steps';
import { StubCloud } from './stub-cloud';
import { StubHosts } from './stub-hosts';

skipWithout({ judges: ['ssh'] });

/** The other steps need a real cluster. */
const STEPS = /^(converge|replicas|image|join|leave)/;
const runbooks = new CloudDeckhouseRunbooks({ release: '1.77', etcd: EtcdVersion.V3_6, masters: hosts(3) });

let world: StubHosts;
let cloud: StubCloud;
let dhctl: DhctlCommands;
let env: Readonly<Record<string, string>>;

beforeEach(() => {
  world = new StubHosts(hosts(5));
  world.override('stat', `'-c %Y /etc/machine-id') cat "$DISK/installed" ;;`);
  cloud = new StubCloud(world, 3, 'v1.77.4');
  const image = 'registry.deckhouse.io/deckhouse/ee/install:v1.77.4';
  const container = new InstallerContainer(world.path('installer'), image);
  dhctl = new DhctlCommands(container, cloud, 77);
  const KVORUM_SSH = addSshLogin(container, world.path('programs/ssh'));
  env = { ...world.environment, KVORUM_SSH, PATH: `${container.programs}:${world.environment.PATH}` };
});

afterEach(async () => {
  await dhctl.stop();
  world.end();
  expect(dhctl.violations).toEqual([]);
});

async function operate(
  plan: Plan | Refusal,
  args: readonly string[],
  ...deviations: readonly Deviation[]
): Promise<Screen> {
  world.keep('runbooks/runbook.sh', onlySteps((plan as Plan).script(), STEPS));
  const screen = await operateOnTerminal(['bash', world.path('runbooks/runbook.sh'), ...args], env, ...deviations);
  assertNoUnknownCommands(world.path(''));
  return screen;
}

test.each([
  ['removed', runbooks.scaleMasters({ to: hosts(1) }), []],
  ['replaced', runbooks.rebuildMasters({ image: 'new', instanceClass: { imageID: 'new' } }), ['--since', '1000']],
])('a master that cannot be drained is not %s, and the run stops', async (_, plan, args) => {
  dhctl.undrainable = 'master-3';
  const { code, shown } = await operate(plan, args, [/Retry\? \[y\/n\]: $/, 'n\n']);
  expect(shown).toMatch(/full drain\? \[y\/n\]: n\n[^]*without finishing master-3/);
  expect([code, cloud.changes, cloud.isPaused]).toEqual([30, [], true]);
});

test('a drain that has timed out is retried', async () => {
  dhctl.undrainable = 'master-3';
  dhctl.blockedDrains = 1;
  const { code, shown } = await operate(runbooks.scaleMasters({ to: hosts(1) }), ['--until', 'leave-master-3']);
  expect(shown).toContain('Retry? [y/n]: y\n');
  expect([code, cloud.changes]).toEqual([0, ['destroy master-3']]);
});

test('a repair leaves a changed node template as it is', async () => {
  await cloud.destroy('master-2');
  dhctl.drift = { template: 'changed' };
  const { code, shown } = await operate(runbooks.replaceMaster(), ['--dead', 'master-2'], [/are deleted: $/, '\n']);
  expect(shown).toContain('Node template diff:\n+ taints\n [y/n]: n\n');
  expect([code, cloud.changes]).toEqual([0, ['destroy master-2', 'create master-2']]);
});

test('the master that stays is not taken through three, and the run stops at its next check', async () => {
  // A colleague changes the image after the check, and the operator confirms a change that the list does not allow.
  const setLock = cloud.setLock.bind(cloud);
  cloud.setLock = async (isHeld) => {
    await cloud.writeConfiguration((await cloud.readConfiguration()).replace('"old"', '"other"'));
    await setLock(isHeld);
  };
  const { code, shown } = await operate(runbooks.scaleMasters({ to: hosts(1) }), [], [/CHANGE.*\]: $/, 'y\n']);
  expect(shown).toMatch(/three masters and back\? \[y\/n\]: n\n[^]*master-1: destructively_changed/);
  expect([code, cloud.changes, cloud.isPaused]).toEqual([20, ['destroy master-3'], true]);
});
