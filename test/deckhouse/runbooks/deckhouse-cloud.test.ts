import { spawnSync } from 'node:child_process';

import type { ShapeHost, Plan } from 'kvorum/operations';
import { Operation, runbooksOf } from 'kvorum/operations';

import { idsOf, planOf as planOfShape } from '../../runbooks/plan-of';
import { deckhouseShape, hosts } from '../../runbooks/shapes';
import { refusals } from '../../support/errors';

const inCloud = (masters: number): ReturnType<typeof deckhouseShape> => deckhouseShape(masters, { machines: 'cloud' });
const planOf = (operation: Operation, masters: number): Plan => planOfShape(operation, inCloud(masters));

test('a cloud cluster has the runbooks that apply to it', () => {
  const namesOf = (masters: number): readonly string[] =>
    runbooksOf(inCloud(masters)).flatMap(({ name }) => (name.endsWith('.sh') ? [name] : []));
  const all = [
    ...['status.sh', 'replace-master.sh', 'recover-quorum.sh', 'restore-cluster.sh', 'restore-objects.sh'],
    ...['back-up.sh', 'restart-masters.sh', 'rebuild-masters.sh', 'free-space.sh', 'remove-etcd-member.sh'],
    ...['renew-certificates.sh', 'repair-api-server.sh'],
  ];
  const ofSeveral = ['replace-master.sh', 'recover-quorum.sh', 'rebuild-masters.sh'];
  expect(namesOf(3)).toEqual(all);
  expect(namesOf(1)).toEqual(all.filter((name) => !ofSeveral.includes(name)));
});

test.each([
  [1, 3],
  [3, 5],
  [3, 1],
  [5, 3],
  [5, 1],
])('from %i masters to %i, etcd never loses quorum', (from, to) => {
  for (const { id, quorum } of planOf(Operation.scaleMasters({ to: hosts(to) }), from).steps) {
    expect([id, quorum!.live >= quorum!.needed]).toEqual([id, true]);
  }
});

test('each leaving master gets a converge, after the remaining ones are checked', () => {
  const plan = planOf(Operation.scaleMasters({ to: hosts(1) }), 3);
  const ofHost = (name: string): readonly string[] =>
    ['queue', 'remaining', 'hand-over', 'leave', 'members-after'].map((step) => `${step}-${name}`);
  const begin = ['members', 'tools', 'backup', 'queue', 'converger-off', 'ha-on', 'replicas'];
  expect(idsOf(plan)).toEqual([
    ...begin,
    ...ofHost('master-3'),
    ...ofHost('master-2'),
    'ha-off',
    'converged',
    'converger-on',
    'queue-after',
  ]);
  const leave = plan.steps.find(({ id }) => id === 'leave-master-3')!;
  expect(leave.expect.en).toMatch(/^- DELETE objects, for master-3: `y`.*\n- DELETE objects, for master-2: `n`/m);
});

test("the answers to a converge keep dhctl's safeguards on", () => {
  const { steps } = planOf(Operation.rebuildMasters(), 3);
  const { en } = steps.find(({ id }) => id === 'leave-master-3')!.expect;
  expect(en).toMatch(/^- master names and their addresses.*: `y`\. If a pair is wrong, press Ctrl-C/m);
  expect(en).toMatch(/^- wait for another master to be ready: `y`$/m);
});

test("masters are rebuilt in dhctl's order, and only outdated ones are touched", () => {
  const plan = planOf(Operation.rebuildMasters(), 3);
  const leaving = idsOf(plan).filter((id) => id.startsWith('leave-'));
  expect(leaving).toEqual(['leave-master-3', 'leave-master-2', 'leave-master-1']);
  const acting = plan.steps.filter(({ commands, id }) => commands.length > 0 && /-master-\d$/.test(id));
  for (const { id, question } of acting) expect([id, question]).toEqual([id, expect.stringContaining('"$since"')]);
});

test('each new image has its own plan, so the previous journal does not count', () => {
  const hashes = ['fd80', 'fd81'].map((image) => planOf(Operation.rebuildMasters({ image }), 3).hash);
  expect(new Set(hashes).size).toBe(2);
  expect(refusals(() => Operation.rebuildMasters({ image: "'; reboot" }))).toEqual(['KV1206 image']);
});

describe('masters that move to other zones', () => {
  const zones = { 'master-2': 'ru-central1-d', 'master-3': 'ru-central1-e' };
  const plan = planOf(Operation.rebuildMasters({ zones }), 3);

  test('are moved by the operator, because subnets and workers may change with them', () => {
    expect(plan.script()).not.toContain('run_dhctl');
    expect(plan.steps.filter(({ interactive }) => interactive !== undefined)).toEqual([]);
  });

  test('are the only ones that get new machines, the last one first', () => {
    expect(idsOf(plan).filter((id) => id.startsWith('leave-'))).toEqual(['leave-master-3', 'leave-master-2']);
    const both = planOf(Operation.rebuildMasters({ zones, image: 'fd81' }), 3);
    expect(idsOf(both).filter((id) => /^(?:image|zones|leave-)/.test(id))).toEqual([
      ...['image', 'zones', 'leave-master-3', 'leave-master-2', 'leave-master-1'],
    ]);
  });

  test.each([
    ['["ru-central1-a","ru-central1-d","ru-central1-e"]', 'yes'],
    ['["ru-central1-a","ru-central1-b","ru-central1-d"]', 'no: ru-central1-e is not among them'],
  ])('wait until dhctl has the new zones: %s', (configured, answer) => {
    const { question } = plan.steps.find(({ id }) => id === 'zones')!;
    const kube = `kube() { case "$*" in *patch*) echo '${configured}' ;; *get*) echo e30= ;; *) echo "unknown: $*" ;; esac; }`;
    const { stdout } = spawnSync('bash', ['-c', `${kube}\nask() {\n${question}\n}\nask`], { encoding: 'utf8' });
    expect(stdout.trim()).toBe(answer);
  });
});

test('scripts get the addresses from the API, including those of masters that join during the run', () => {
  const script = planOf(Operation.scaleMasters({ to: hosts(3) }), 1).script();
  expect(script).not.toMatch(/10\.0\.0\.\d/);
  expect(script).toContain('for host in $masters master-2 master-3;');
});

const named = (...numbers: readonly number[]): readonly ShapeHost[] => numbers.map((n) => hosts(1, n)[0]!);

test.each([
  ['the first one leaves', 3, named(2), 'KV8110', 'master-1 is not next'],
  ['one is exchanged', 3, named(1, 2, 4), 'KV8110', 'master-4 is not next'],
  ['a new one has no number', 1, [...named(1, 2), { name: 'other', address: 'other' }], 'KV8110', 'other is not'],
  ['two stay', 3, named(1, 2), 'KV8102', '2 masters'],
])('scaling with dhctl is refused when %s', (_, from, to, code, reason) => {
  const refused = Operation.scaleMasters({ to }).plan(inCloud(from));
  expect(refused).toMatchObject({ code, reason: expect.stringContaining(reason) });
});

test('a single master is not rebuilt, because the only copy of the data would be lost', () => {
  expect(Operation.rebuildMasters().plan(inCloud(1))).toMatchObject({ code: 'KV8109' });
});
