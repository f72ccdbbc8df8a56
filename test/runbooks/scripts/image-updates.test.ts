/** A host with Flatcar or Fedora CoreOS ends on the newest release, or the runbook fails. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { Operation } from 'kvorum/operations';

import { planOf } from '../plan-of';
import { hosts, kubeadmShape } from '../shapes';
import { knowNodes } from './nodes-kubectl';
import { onlySteps } from './only-steps';
import { StubHosts } from './stub-hosts';

const AT = '10.0.0.1';
const SHAPE = kubeadmShape(1, { joins: 'boot', hostUpdates: { method: 'image' } });
const scriptOf = (operation: Operation, shape = SHAPE) =>
  onlySteps(planOf(operation, shape).script(), /^(fetch|drain|reboot|release|uncordon|newest)-master-1$/)
    .replace(/^(step \S+ \S+) \d+/gm, '$1 60')
    .replace(/\/etc\/os-release|\/run\/ostree/g, '${DISK-}$&');
const UPDATE_HOSTS = scriptOf(Operation.updateHosts());

const SYSTEMS = {
  Flatcar: { programs: ['update_engine_client'], waiting: ['run/waits'], agent: 'run/locksmithd.service' },
  'Fedora CoreOS': {
    programs: ['rpm-ostree', 'ostree'],
    waiting: ['run/ostree/staged-deployment', 'run/locked'],
    agent: 'run/zincati.service',
  },
};

let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(1));
  knowNodes(world, { 'master-1': '' });
});
afterEach(() => world.end());

/** A host that runs the release 1, with an agent for automatic reboots. */
function prepare(system: keyof typeof SYSTEMS, files: Record<string, number | ''>): void {
  const { programs, waiting, agent } = SYSTEMS[system];
  const updater = readFileSync(join(__dirname, 'image-updater.sh'));
  for (const name of [...programs, 'systemctl', 'systemd-run']) world.keep(`programs/${name}`, updater, 0o755);
  world.write(AT, 'etc/os-release', 'VERSION=1\n');
  for (const path of ['var/lib/kvorum/.keep', agent, ...('staged' in files ? waiting : [])]) world.write(AT, path);
  for (const [name, value] of Object.entries(files)) world.write(AT, name, `${value}\n`);
}
const running = () => Number(world.read(AT, 'etc/os-release')!.split('=')[1]);
const UPDATED = ['drain master-1', 'reboot', 'uncordon master-1'];

describe.each(['Flatcar', 'Fedora CoreOS'] as const)('%s', (system) => {
  test.each([{}, { staged: 2 }, { staged: 3 }])('boots the newest release once, after %j', async (files) => {
    prepare(system, { published: 3, ...files });
    expect(await world.run(UPDATE_HOSTS)).toMatchObject({ code: 0 });
    expect([running(), world.changes]).toEqual([3, UPDATED]);
  });

  test('leaves a current host and its agent alone', async () => {
    prepare(system, { published: 1 });
    expect(await world.run(UPDATE_HOSTS)).toMatchObject({ code: 0 });
    expect([world.changes, world.read(AT, SYSTEMS[system].agent)]).toEqual([[], '']);
  });

  test.each([{}, { staged: 2 }])('fails if the server is unreachable, after %j', async (files) => {
    prepare(system, { published: 3, unreachable: '', ...files });
    const stderr = expect.stringMatching(/has not reached its update server|pinging the registry/);
    expect(await world.run(UPDATE_HOSTS)).toMatchObject({ code: 20, stderr });
    expect([world.changes, world.read(AT, SYSTEMS[system].agent)]).toEqual([[], '']);
  });

  test('stops at a host that comes back with its old release', async () => {
    prepare(system, { published: 2, 'does-not-boot': '' });
    expect(await world.run(UPDATE_HOSTS)).toMatchObject({ code: 20, stderr: expect.stringContaining('still runs 1') });
  });

  test('update-masters boots the newest release, too', async () => {
    prepare(system, { published: 3, staged: 2 });
    const script = scriptOf(Operation.updateMasters(), { ...SHAPE, masters: hosts(3) });
    expect([(await world.run(script)).code, running()]).toEqual([0, 3]);
  });
});

describe('Flatcar', () => {
  test('waits for a server that offers nothing just after the reset', async () => {
    prepare('Flatcar', { published: 3, staged: 2, 'offers-none-once': '' });
    expect([(await world.run(UPDATE_HOSTS)).code, running()]).toEqual([0, 3]);
  });

  test.each([
    [{ staged: 2, 'offers-none': '' }, 'has downloaded the release 2, but its update server now offers none'],
    [{ 'download-fails': '' }, 'the update of master-1 has failed'],
  ] as const)('does not take %j for a current host', async (files, reason) => {
    prepare('Flatcar', { published: 3, ...files });
    expect(await world.run(UPDATE_HOSTS)).toMatchObject({ code: 20, stdout: expect.stringContaining(reason) });
    expect(world.changes).toEqual([]);
  });

  test('says that an intermediate release is not the newest, and the next run continues', async () => {
    prepare('Flatcar', { published: 3, intermediate: 2 });
    const stderr = expect.stringContaining('does not run the newest release yet');
    expect([await world.run(UPDATE_HOSTS), running()]).toMatchObject([{ code: 20, stderr }, 2]);
    expect([(await world.run(UPDATE_HOSTS)).code, running()]).toEqual([0, 3]);
    expect(world.changes).toEqual([...UPDATED, ...UPDATED]);
  });
});
