/** The Deckhouse runbooks in a cloud start dhctl in the operator's terminal. */
import { mkdirSync, readFileSync } from 'node:fs';

import { EtcdVersion } from 'kvorum/etcd';
import type { DeckhouseRunbooksProps, Plan } from 'kvorum/operations';
import { CloudDeckhouseRunbooks } from 'kvorum/operations';

import type { Deviation, Screen } from '../../judges/deckhouse/converge-operator';
import { CTRL_C, operateOnTerminal } from '../../judges/deckhouse/converge-operator';
import { DhctlCommands } from '../../judges/deckhouse/dhctl-commands';
import { addSshLogin, InstallerContainer } from '../../judges/deckhouse/installer-container';
import { skipWithout } from '../../judges/shared';
import { itAtLength } from '../../support/seed';
import { hosts } from '../shapes';
import { assertNoUnknownCommands } from '../stub-shell';
import { onlySteps } from './only-steps';
import { StubCloud } from './stub-cloud';
import { StubHosts } from './stub-hosts';

skipWithout({ judges: ['ssh'] });

const CHECK = 'terraform check';
const EDIT = 'config edit provider-cluster-configuration';
const SINCE = ['--since', '1000'];
/** The other steps need a real cluster. */
const STEPS = /^(converge|replicas|image|join|leave)/;

let world: StubHosts;
let cloud: StubCloud;
let container: InstallerContainer;
let dhctl: DhctlCommands;
let runbooks: CloudDeckhouseRunbooks;
let env: Record<string, string>;

function start(masters: number, props: Partial<DeckhouseRunbooksProps> = {}): void {
  const { release = '1.77', repository = 'registry.deckhouse.io/deckhouse/ee' } = props;
  world = new StubHosts(hosts(5));
  world.override('stat', `'-c %Y /etc/machine-id') cat "$DISK/installed" ;;`);
  cloud = new StubCloud(world, masters, `v${release}.4`);
  container = new InstallerContainer(world.path('installer'), `${repository}/install:v${release}.4`);
  dhctl = new DhctlCommands(container, cloud, Number(release.slice(2)));
  runbooks = new CloudDeckhouseRunbooks({ release, etcd: EtcdVersion.V3_6, masters: hosts(masters), ...props });
  const KVORUM_SSH = addSshLogin(container, world.path('programs/ssh'));
  env = { KVORUM_SSH, PATH: `${container.programs}:${world.environment.PATH}` };
}

afterEach(async () => {
  await dhctl.stop();
  world.end();
  expect(dhctl.violations).toEqual([]);
});

const grow = (): Plan => runbooks.scaleMasters({ to: hosts(3) }) as Plan;
const shrink = (): Plan => runbooks.scaleMasters({ to: hosts(1) }) as Plan;
const rebuild = (): Plan => runbooks.rebuildMasters({ image: 'new', instanceClass: { imageID: 'new' } }) as Plan;

function write(plan: Plan, steps = STEPS): string {
  world.keep('runbooks/runbook.sh', onlySteps(plan.script(), steps));
  return world.path('runbooks/runbook.sh');
}

async function onTerminal(command: readonly string[], ...deviations: readonly Deviation[]): Promise<Screen> {
  const screen = await operateOnTerminal(command, { ...world.environment, ...env }, ...deviations);
  assertNoUnknownCommands(world.path(''));
  return screen;
}

function operate(plan: Plan, ...deviations: readonly Deviation[]): Promise<Screen> {
  return onTerminal(['bash', write(plan), ...(plan.operation === 'rebuild-masters' ? SINCE : [])], ...deviations);
}

function expectEnd({ code, shown }: Screen, wanted: number, text: string): void {
  expect([code, shown]).toEqual([wanted, expect.stringContaining(text)]);
  expect(cloud.isPaused).toBe(wanted !== 0);
}

const expectDone = (screen: Screen): void =>
  expectEnd(screen, 0, 'ok    converged: dhctl has nothing left to change\n');

describe('one master to three', () => {
  test("checks, edits, checks, converges and checks, with the program's registry and addresses", async () => {
    start(1, { repository: 'registry.example.org/d8/se' });
    container.write('login', 'robot:word');
    world.keep('dhctl/registry-login', 'robot\nword\n');
    env.DHCTL_CLI_CONVERGE_DESTRUCTIVE_AUTO_APPROVE = 'true';
    env.HTTPS_PROXY = 'http://proxy.example.org';
    const externalIPAddresses = ['Auto', 'Auto', 'Auto'];
    const screen = await operate(runbooks.scaleMasters({ to: hosts(3), externalIPAddresses }) as Plan);
    expectDone(screen);
    expect(dhctl.calls).toEqual([CHECK, EDIT, CHECK, 'converge', CHECK]);
    expect(cloud.changes).toEqual(['create master-2', 'create master-3']);
    expect(await cloud.settings()).toEqual({
      replicas: 3,
      instanceClass: { cores: 4, imageID: 'old', externalIPAddresses },
    });
    const calls = container.lines('calls').join('\n');
    expect(calls).toMatch(/--env HTTPS_PROXY .* dhctl converge .*--verbose --ssh-host=10\.0\.0\.1$/m);
    expect(calls + screen.shown + world.find('runbooks/runbook.log')).not.toContain('cloud-key');
  });

  test('an interrupted converge is not started again, and the next run continues', async () => {
    start(1);
    dhctl.hangsBefore = 'master-3';
    expectEnd(
      await operate(grow(), [/Still creating/, CTRL_C]),
      30,
      'without finishing master-3: it was declined or interrupted',
    );
    expect(cloud.changes).toEqual(['create master-2']);
    expectDone(await operate(grow()));
    expect(cloud.changes).toEqual(['create master-2', 'create master-3']);
    expect(dhctl.calls.filter((call) => call === EDIT)).toHaveLength(1);
  });

  test.each([
    [
      'any difference',
      { 'master-1': 'destructively_changed', 'system-0': 'absent', template: 'changed', cluster: 'changed' },
      'first:\n  master-1: destructively_changed\n  system-0: absent\n  node-template/system: changed\n  base-infrastructure: changed\n',
    ],
    ['a failed check', { 'system-0': 'error' }, 'the cloud does not answer'],
  ])('%s stops the run before the edit', async (_, drift, text) => {
    start(1);
    dhctl.drift = drift;
    expectEnd(await operate(grow()), 20, text);
    expect(dhctl.calls).toEqual([CHECK]);
  });

  test('an edit that would change another machine is not converged', async () => {
    start(1);
    const write = cloud.writeConfiguration.bind(cloud);
    cloud.writeConfiguration = (text) => write(text.replace('imageID: old', 'imageID: other'));
    expectEnd(await operate(grow()), 20, 'master-1: destructively_changed');
    expect(dhctl.calls).toEqual([CHECK, EDIT, CHECK]);
  });

  test('the hourly converge stays off if the last check finds a difference', async () => {
    start(1);
    const drift = (): string => ((dhctl.drift = { 'system-0': 'changed' }), 'y\n');
    expectEnd(await operate(grow(), [/\[y\/n\]: $/, drift]), 20, 'You are at: converged');
  });

  const earlierRun = (): void => {
    mkdirSync(world.path('installer/container'));
    container.write('container/name', 'kvorum-converge-cluster');
    container.write('container/status', 'running');
  };
  test.each<[string, () => unknown]>([
    ['has not stopped the hourly converge', () => world.keep('cloud/converger', 'deployment.apps/converger')],
    ['holds the Lease d8-converge-lock', () => cloud.setLock(true)],
    ['docker stop kvorum-converge-cluster', earlierRun],
  ])('dhctl does not start next to another one: %s', async (text, prepare) => {
    start(1);
    await prepare();
    expectEnd(await operate(grow()), 20, text);
    expect(dhctl.calls).toEqual([]);
  });

  itAtLength('--wait raises the time that the other one gets', async () => {
    start(1);
    earlierRun();
    env.KVORUM_WAIT = '450';
    expectEnd(await operate(grow()), 20, 'Timed out after 450 seconds');
  });

  itAtLength('the expired Lease of a killed dhctl does not block, and 1.76 gets no --verbose', async () => {
    start(1, { release: '1.76' });
    await cloud.setLock(true, new Date(Date.now() - 301_000));
    expectDone(await operate(grow()));
  });
});

describe('three masters to one', () => {
  beforeEach(() => start(3));

  test('each master has its own converge, so that the steps in between are not skipped', async () => {
    const screen = await operate(shrink());
    expectDone(screen);
    expect(dhctl.calls).toEqual([CHECK, EDIT, CHECK, 'converge', CHECK, 'converge', CHECK]);
    expect(screen.shown).toMatch(/aborted: master-2\n[^]*ok {4}leave-master-3[^]*Destroy master-2/);
    expect(cloud.changes).toEqual(['destroy master-3', 'destroy master-2']);
  });

  test('a declined prompt stops the run, and the next one continues', async () => {
    const stopped = await operate(shrink(), [/DELETE.*\]: $/, 'n\n']);
    expectEnd(stopped, 30, 'The hourly converge stays off');
    expect(stopped.shown).toContain('without finishing master-3: it reported an error on the terminal (exit code 1)');
    expect(cloud.changes).toEqual([]);
    expectDone(await operate(shrink()));
  });

  itAtLength('under kvorum apply, dhctl gets the terminal, and no progress line overwrites its prompts', async () => {
    const apply = `
      const { runCommand } = require('./lib/tools/apply/tasks/run-command');
      const { RunLog } = require('./lib/tools/apply/run-log');
      const log = new RunLog(process.argv[2] + '.out', process.stdout, []);
      // On a fast machine, every other tick could fall into a converge.
      const firstTick = () => new Promise((resolve) => setTimeout(resolve, 1100));
      const runScript = () => runCommand({ words: ['bash', process.argv[2]] }, { echo: log, asks: true });
      log.during('PROGRESS', [], () => firstTick().then(runScript))
        .then(({ status }) => (process.exitCode = status));`;
    const outfile = world.path('apply.cjs');
    const { buildSync } = await import('esbuild');
    buildSync({ stdin: { contents: apply, resolveDir: process.cwd() }, bundle: true, platform: 'node', outfile });
    // Longer than a tick of the progress line.
    const destroy = cloud.destroy.bind(cloud);
    cloud.destroy = (name) => new Promise((resolve) => setTimeout(resolve, 1500)).then(() => destroy(name));
    const screen = await onTerminal([process.execPath, outfile, write(shrink())]);
    expectDone(screen);
    expect(screen.shown).toContain('PROGRESS');
    expect(/Starting dhctl converge:[^]*?aborted/.exec(screen.shown)![0]).not.toContain('PROGRESS');
    expect(readFileSync(world.path('runbooks/runbook.sh.out'), 'utf8')).toContain('Answer its prompts');
  });
});

describe('a new image', () => {
  const ALL = [3, 2, 1].flatMap((n) => [`destroy master-${n}`, `create master-${n}`]);

  test('a run that is interrupted between the old machine and the new one continues there', async () => {
    start(3);
    dhctl.hangsBefore = 'master-2';
    expectEnd(await operate(rebuild(), [/Still creating/, CTRL_C]), 30, 'without finishing master-2');
    expect(cloud.changes).toEqual(ALL.slice(0, 3));
    // The check before master-3 would miss master-2 now.
    const path = write(rebuild(), new RegExp(`${STEPS.source}|remaining-master-3`));
    expectDone(await onTerminal(['bash', path, ...SINCE]));
    expect(cloud.changes).toEqual(ALL);
  });

  itAtLength('the run follows the API to another master, and asks for the host key of each new machine', async () => {
    start(3);
    // The kubeconfig names the old machine of master-1. Each new machine is unknown until ssh has been allowed to ask.
    container.write(
      'programs/kubectl',
      `#!/bin/bash
      words=()
      for word; do [[ $word = --*server*=* ]] || words+=("$word"); done
      if [[ $* != *'--server=https://10.0.0.2:6443 --tls-server-name=kubernetes'* && $(< "$LAB/disks/10.0.0.1/installed") != 0 ]]; then exit 1; fi
      if [[ $* = *--server=https://10.0.0.1:* ]]; then exit 1; fi
      exec "$LAB/programs/kubectl" "\${words[@]}"`,
    );
    container.write('programs/known-ssh', world.find('installer/programs/ssh')!);
    container.write(
      'programs/ssh',
      `#!/bin/bash
      disk=$LAB/disks/\${*: -2:1}
      if [[ -e $disk/installed && $(< "$disk/installed") != 0 && ! -e $disk/trusted ]]; then
        if [[ $* = *BatchMode=yes* ]]; then echo 'Host key verification failed.' >&2 && exit 255; fi
        touch "$disk/trusted"
      fi
      exec known-ssh "$@"`,
    );
    env.KVORUM_RUN_FOLDER = world.path('tmp');
    const screen = await operate(rebuild());
    expectDone(screen);
    expect(screen.shown).not.toContain('run kvorum kubeconfig');
    expect(screen.shown.match(/Logging in to \S+|this run uses \S+/g)).toEqual([
      'Logging in to master-3',
      'Logging in to master-2',
      'this run uses 10.0.0.2.',
      'Logging in to master-1',
    ]);
  });

  test('with a --since before the old machines, the last step does not replace them all at once', async () => {
    start(3);
    for (const { address } of hosts(3)) world.write(address, 'installed', '5000');
    const screen = await operate(rebuild());
    expectEnd(screen, 20, 'pass a later --since');
    expect(screen.shown).toMatch(/Otherwise revert what has changed them:\s+\S*master-\d/);
    expect(cloud.changes).toEqual([]);
  });

  test('a master that already differs stops the run before the edit', async () => {
    start(3);
    dhctl.drift = { 'master-2': 'changed' };
    expectEnd(await operate(rebuild()), 20, 'master-2: changed');
    expect(dhctl.calls).toEqual([CHECK]);
  });

  test('an edit that misses a planned master is not converged', async () => {
    start(3);
    dhctl.drift = { 'master-2': 'ok' };
    expectEnd(await operate(rebuild()), 20, 'dhctl would not change master-2');
  });

  test('without a changed image, no converge starts', async () => {
    start(3);
    expectEnd(await operate(runbooks.rebuildMasters() as Plan), 20, 'dhctl would not replace master-3');
    expect(dhctl.calls).toEqual([CHECK]);
  });
});

describe('a migrated provider of 1.78', () => {
  test.each([false, true])('gets the number of masters with kubectl; the old Secret exists: %s', async (hasSecret) => {
    start(1, { release: '1.78' });
    cloud.migrate(hasSecret);
    expectDone(await operate(grow()));
    expect(dhctl.calls.includes(EDIT)).toBe(hasSecret);
    expect(world.find('cloud/objects')).toContain('"minPerZone":3,"maxPerZone":3');
  });

  test.each([
    ['b1g0example0cloud000', 10, 'kvorum apply then restores the field'],
    ['PLACEHOLDER_REPLACE_ME', 0, 'ok    converger-off'],
  ])('is recognized without cloudInstances, unless its settings were only converted: %s', async (id, wanted, text) => {
    start(1, { release: '1.78' });
    world.keep('cloud/cloud-id', id);
    const { code, shown } = await onTerminal(['bash', write(grow()), '--until', 'converger-off']);
    expect([code, shown, cloud.isPaused]).toEqual([wanted, expect.stringContaining(text), wanted === 0]);
  });

  itAtLength('gets the image in its instance class', async () => {
    start(3, { release: '1.78' });
    cloud.migrate(true);
    const screen = await onTerminal(['bash', write(rebuild()), ...SINCE, '--until', 'image']);
    expect([screen.code, dhctl.calls]).toEqual([0, [CHECK, CHECK]]);
    expect((await cloud.settings()).instanceClass.imageID).toBe('new');
  });
});

test.each([
  ['1.76', 'proxyjump 192.0.2.9', true],
  ['1.76', '', false],
  ['1.77', 'proxyjump 192.0.2.9', false],
])('dhctl of %s.4 with %j may lose the key for the jump host: %s', async (release, setting, warns) => {
  start(1, { release });
  env.SSH_SETTING = setting;
  const { code, shown } = await onTerminal(['bash', write(grow(), /^$/)]);
  expect([code, shown.includes('drops your SSH keys')]).toEqual([0, warns]);
});

test('a lost master is recreated once its machine is deleted, in spite of other differences', async () => {
  start(3);
  await cloud.destroy('master-2');
  dhctl.drift = { 'system-0': 'error' };
  const command = ['bash', write(runbooks.replaceMaster() as Plan), '--dead', 'master-2'];
  const deleted: Deviation = [/are deleted: $/, '\n'];
  expectEnd(await onTerminal(command, deleted, [/CHANGE.*\]: $/, 'n\n']), 30, 'without finishing master-2');
  expectEnd(await onTerminal(command, deleted), 0, 'ok    join');
  expect(cloud.changes).toEqual(['destroy master-2', 'create master-2']);
});

describe('a repair that finishes while a change is stopped leaves the hourly converge off', () => {
  const repair = (...more: readonly string[]): Promise<Screen> =>
    onTerminal(['bash', write(runbooks.replaceMaster() as Plan, /^converger/), '--dead', 'master-3', ...more]);

  test.each([false, true])('the repair had begun first: %s', async (isFirst) => {
    start(3);
    await cloud.destroy('master-3');
    if (isFirst) await repair('--until', 'converger-off');
    expect(cloud.isPaused).toBe(isFirst);
    await onTerminal(['bash', write(shrink()), '--until', 'converger-off']);
    const { code, shown } = await repair();
    expect([code, shown, cloud.isPaused]).toEqual([
      0,
      expect.stringContaining('it stays off, because a change of machines was stopped'),
      true,
    ]);
    expectDone(await operate(shrink()));
  });
});

describe('the commands are printed, and the hourly converge stays off', () => {
  const COMMAND = 'registry.example.org/d8/se/install:v1.77.4 bash\n        dhctl terraform check';
  const hasty = (): string => onlySteps(grow().script(), STEPS).replace(/^(step replicas \S+) \d+/m, '$1 1');
  beforeEach(() => start(1, { repository: 'registry.example.org/d8/se' }));
  afterEach(() => expect(dhctl.calls).toEqual([]));

  test('without a terminal', async () => {
    const { code, stdout } = await world.run(hasty(), [], undefined, env);
    expectEnd({ code, shown: stdout }, 20, COMMAND);
    expect(stdout).toContain('there is no terminal');
  });

  test.each<[string, Record<string, string>, string]>([
    ['without docker', { KVORUM_DOCKER: 'no-docker' }, 'no-docker is not installed'],
    ['behind two jump hosts', { SSH_SETTING: 'proxyjump one,two' }, 'only one jump host'],
    ['with a ProxyCommand', { SSH_SETTING: 'proxycommand connect %h' }, 'no ProxyCommand'],
    ['on request', { KVORUM_DHCTL: 'manual' }, ''],
  ])('%s', async (_, variables, reason) => {
    Object.assign(env, variables);
    world.keep('hasty.sh', hasty());
    const screen = await onTerminal(['bash', world.path('hasty.sh')]);
    expectEnd(screen, 20, COMMAND);
    expect(screen.shown).toContain(reason);
  });
});
