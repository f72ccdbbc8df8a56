/** What runs leave for later ones, of this release, of the one before, and of one that is yet to come. */
import { Operation } from 'kvorum/operations';

import { entriesOf } from '../../support/folders';
import { planOf } from '../plan-of';
import { deckhouseShape, hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const plan = planOf(Operation.backUp(), kubeadmShape(3));
const FORMAT = 'var/lib/kvorum/format';
const MARK = 'var/lib/kvorum/recovery';
const newer = (what: string): object => ({
  ...{ code: 10, stderr: expect.stringContaining(`${what} has a newer format than this script supports`) },
});
let world: StubHosts;

beforeEach(() => (world = new StubHosts(hosts(3))));
afterEach(() => world.end());

describe('the state on a host', () => {
  test('from the previous release is read, and gets a format number', async () => {
    world.write('10.0.0.1', 'var/lib/kvorum/member');
    expect((await world.run(plan.script())).code).toBe(0);
    expect(world.addresses.map((address) => world.read(address, FORMAT))).toEqual(Array(3).fill('format 1\n'));
    // With a number it is opened again.
    expect((await world.run(plan.script())).code).toBe(0);
  });

  test.each([
    ['back-up', plan.script()],
    ['recover-quorum', planOf(Operation.recoverQuorum(), kubeadmShape(3)).script()],
  ])("%s leaves a newer script's state unchanged", async (_, script) => {
    const before = { [FORMAT]: 'format 2\n', [MARK]: 'some other form' };
    for (const [path, text] of Object.entries(before)) world.write('10.0.0.2', path, text);
    expect(await world.run(script)).toMatchObject(newer('/var/lib/kvorum'));
    expect(Object.keys(before).map((path) => world.read('10.0.0.2', path))).toEqual(Object.values(before));
    expect([world.changes, world.read('10.0.0.1', FORMAT)]).toEqual([[], undefined]);
  });
});

test('a recovery that the previous release began continues with the same data', async () => {
  for (const address of ['10.0.0.2', '10.0.0.3']) world.power(address, false);
  world.remove('disks/10.0.0.1/etcd');
  world.write('10.0.0.1', MARK, 'recovery-5\n');
  world.write('10.0.0.1', 'var/lib/etcd/restored-recovery-5/member/snap/db');
  const script = planOf(Operation.recoverQuorum(), kubeadmShape(3)).script();
  const { code, stdout } = await world.run(script, ['--check']);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/^The data of master-1 is kept\.$/m)]);
  expect(stdout).toMatch(/^ok {4}prepare: .*\n.*^todo {2}swap: /ms);
});

describe('a journal', () => {
  const LINES = ['2026-03-01T10:00:00Z back-up 0123456789abcdef', '2026-03-01T10:00:01Z begins backup', ''].join('\n');
  const end = `\nEND ${plan.hash}\n`;

  test("begins with its format, and ends with the plan's digest", async () => {
    const { stdout } = await world.run(plan.script());
    expect(stdout).not.toContain('earlier run');
    const journal = world.find('runbook.journal')!;
    expect([journal.startsWith('format 1\n'), journal.endsWith(end)]).toEqual([true, true]);
  });

  test('from the previous release is continued, and the unfinished run is reported', async () => {
    world.keep('runbook.journal', LINES);
    const { code, stdout } = await world.run(plan.script());
    expect(code).toBe(0);
    expect(stdout).toContain('An earlier run of another plan stopped at step backup.');
    const journal = world.find('runbook.journal')!;
    expect([journal.startsWith(LINES), journal.endsWith(end)]).toEqual([true, true]);
  });

  test('from a newer script is left unchanged', async () => {
    world.keep('runbook.journal', `format 2\n${LINES}`);
    expect(await world.run(plan.script())).toMatchObject(newer('runbook.journal'));
    expect(world.find('runbook.journal')).toBe(`format 2\n${LINES}`);
  });
});

describe('a backup', () => {
  const script = planOf(Operation.restoreCluster(), kubeadmShape(3)).script();
  const restore = (): ReturnType<StubHosts['run']> =>
    world.run(script, ['--check', '--snapshot', world.path('home/.kvorum/backups/prod/20260301T100000Z/etcd.db')]);

  test.each([
    ['of the release before, without a number', undefined, 0],
    ['of this one', 'format 1\n', 0],
    ['of a newer one', 'format 2\n', 10],
  ])('%s: exit code %#', async (_, format, code) => {
    const folder = 'home/.kvorum/backups/prod/20260301T100000Z';
    world.keep(`${folder}/etcd.db`, 'data');
    if (format !== undefined) world.keep(`${folder}/format`, format);
    expect((await restore()).code).toBe(code);
  });

  test('is not written into another backup from the same second', async () => {
    // Each look at the clock finds it one second later, and after the start of the run.
    const date = 'echo >> "$LAB/looks"; printf "20990301T1000%02dZ\\n" "$(wc -l < "$LAB/looks")"';
    world.keep(
      'programs/date',
      `#!/bin/bash\nif [ "$2" = +%Y%m%dT%H%M%SZ ]; then ${date}; else exec /usr/bin/date "$@"; fi\n`,
      0o755,
    );
    const taken = ['20990301T100001Z', '20990301T100002Z'];
    for (const stamp of taken) world.keep(`home/.kvorum/backups/prod/${stamp}/other`, '');
    expect((await world.run(plan.script())).code).toBe(0);
    for (const stamp of taken) expect(entriesOf(world.path(`home/.kvorum/backups/prod/${stamp}`))).toEqual(['other']);
    expect(world.find('home/.kvorum/backups/prod/20990301T100003Z/etcd.db')).toBeDefined();
  });
});

describe('the addresses of masters in a cloud', () => {
  const KEPT = 'home/.kvorum/addresses/prod';
  const shape = deckhouseShape(3, { machines: 'cloud' });
  const lines = hosts(3).map(({ name, address }) => `${name} ${address}\n`);
  const check = (): ReturnType<StubHosts['run']> => world.run(planOf(Operation.backUp(), shape).script(), ['--check']);

  test("are read from the previous release's file while the API is down", async () => {
    world.keep(KEPT, lines.join(''));
    world.keep('no-api', '');
    expect(await check()).toMatchObject({
      code: 0,
      stderr: expect.stringContaining('Using the last known master addresses'),
    });
  });

  test('get a format number when the API responds', async () => {
    world.keep(KEPT, lines.join(''));
    world.keep('nodes', lines.join(''));
    expect((await check()).code).toBe(0);
    expect(world.find(KEPT)).toBe(`format 1\n${lines.join('')}`);
  });

  test('from a newer script are neither used nor overwritten', async () => {
    world.keep(KEPT, `format 2\n${lines.join('')}`);
    world.keep('nodes', lines.join(''));
    expect((await check()).code).toBe(0);
    world.keep('no-api', '');
    expect(await check()).toMatchObject({ code: 10, stderr: expect.stringContaining('--address NAME=IP') });
    expect(world.find(KEPT)).toBe(`format 2\n${lines.join('')}`);
  });
});
