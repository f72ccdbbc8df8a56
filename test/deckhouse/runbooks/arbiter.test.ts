import type { ClusterShape, ShapeHost } from 'kvorum/operations';
import { Operation, Plan, runbooksOf } from 'kvorum/operations';

import { idsOf, planOf as planOfShape } from '../../runbooks/plan-of';
import { ARBITER, arbiterShape, deckhouseShape, hosts, kubeadmShape } from '../../runbooks/shapes';
import { refusals } from '../../support/errors';

const planOf = (operation: Operation, shape = arbiterShape()): Plan => planOfShape(operation, shape);

const scale = (to: number | readonly ShapeHost[], arbiter?: ShapeHost | string): Operation =>
  Operation.scaleMasters({
    to: typeof to === 'number' ? hosts(to) : to,
    ...(arbiter === undefined ? {} : { arbiter }),
  });

test('a cluster with an arbiter has the runbooks of static hosts, and one for the arbiter', () => {
  const namesOf = (shape: ClusterShape): readonly string[] =>
    runbooksOf(shape).flatMap(({ name }) => (name.endsWith('.sh') ? [name.replace('.sh', '')] : []));
  expect(namesOf(arbiterShape())).toEqual([
    ...['status', 'replace-master', 'replace-arbiter', 'recover-quorum', 'restore-cluster', 'restore-objects'],
    ...['back-up', 'back-up-arbiter', 'restart-masters', 'free-space', 'remove-etcd-member'],
    ...['renew-certificates', 'renew-kubelets', 'repair-api-server', 'adopt-nodes'],
  ]);
  expect(namesOf(arbiterShape({ machines: 'cloud' }))).toEqual([
    ...['status', 'back-up', 'restart-masters', 'free-space', 'remove-etcd-member'],
    ...['renew-certificates', 'repair-api-server'],
  ]);
});

test.each([
  ['three masters beside it', () => deckhouseShape(3, { arbiter: ARBITER }), ['KV8002 masters']],
  ['one master beside it', () => deckhouseShape(1, { arbiter: ARBITER }), ['KV8002 masters']],
  ['a release that does not know it', () => arbiterShape({ release: '1.74' }), ['KV8004 arbiter']],
  [
    'a master that is the arbiter, too',
    () => arbiterShape({ arbiter: hosts(1)[0]! }),
    ['KV8001 name', 'KV8001 address'],
  ],
  ['the first release with one', () => arbiterShape({ release: '1.75' }), []],
  ['an arbiter that dhctl has not set up either', () => arbiterShape({ bootstrapped: ['arbiter-1'] }), []],
])('%s', (_, shape, expected) => {
  expect(refusals(shape)).toEqual(expected);
});

test.each([
  ['restart-masters', Operation.restartMasters()],
  ['free-space', Operation.freeSpace()],
  ['replace-master', Operation.replaceMaster()],
  ['replace-arbiter', Operation.replaceArbiter()],
  ['upgrade-deckhouse', Operation.upgradeDeckhouse({ to: '1.77' })],
])('%s: two of three members are up at all times', (_, operation) => {
  for (const { id, quorum } of planOf(operation).steps) {
    expect([id, quorum!.live >= 2, quorum!.needed]).toEqual([id, true, 2]);
  }
});

test('the arbiter has no API server: it never serves, never seeds a cluster, and no step waits for its API', () => {
  const script = planOf(Operation.restoreCluster()).script();
  expect(script).toContain('case " ${avoid-} arbiter-1 " in *" $host "*) continue ;; esac');
  expect(script).toContain('refuse "--survivor: $survivor is not one of ${masters% arbiter-1}"');
  expect(planOf(Operation.recoverQuorum()).script()).toContain('if [ "$survivor" = arbiter-1 ]; then refuse');
  const works = planOf(Operation.restartMasters()).steps.find(({ id }) => id === 'works-arbiter-1');
  expect(works?.kind).toBe('arbiter_works');
  expect(planOf(Operation.restartMasters(), deckhouseShape(3)).script()).not.toContain('arbiter');
});

test('before it stops, a member transfers leadership to a master rather than to the arbiter', () => {
  const reboot = planOf(Operation.restartMasters()).steps.find(({ id }) => id === 'reboot-master-1')!;
  expect(reboot.commands[0]).toMatchObject({ run: expect.stringContaining('$3 != "arbiter-1"') });
});

describe('from one master to two and an arbiter', () => {
  const plan = planOf(scale(2, ARBITER), deckhouseShape(1));

  test('all slow steps run before there are two members', () => {
    const ids = idsOf(plan);
    const [second, third] = [ids.indexOf('join-master-2'), ids.indexOf('join-arbiter-1')];
    expect(ids.slice(second, third + 1)).toEqual(['join-master-2', 'others-wait-arbiter-1', 'join-arbiter-1']);
    expect(ids.indexOf('node-arbiter-1')).toBeLessThan(second);
  });

  test('it uses the manifests that are held back', () => {
    expect(plan.script()).toContain(
      'for file in NodeGroup-master NodeGroup-arbiter StaticInstance-master-2 StaticInstance-arbiter-1; do',
    );
  });
});

test('from two and an arbiter to three: the arbiter leaves once the third master works', () => {
  const ids = idsOf(planOf(scale(3)));
  expect(ids.indexOf('works-master-3')).toBeLessThan(ids.indexOf('remaining-arbiter-1'));
  expect(ids.slice(ids.indexOf('remaining-arbiter-1'))).toEqual([
    ...['remaining-arbiter-1', 'dismiss-arbiter-1', 'drain-arbiter-1', 'clean-arbiter-1', 'forget-arbiter-1'],
    ...['members-after', 'queue-after'],
  ]);
});

test('from two and an arbiter to one: the second master leaves right after the arbiter, and is cleaned later', () => {
  const ids = idsOf(planOf(scale(1)));
  expect(ids.slice(ids.indexOf('drain-master-2'))).toEqual([
    ...['drain-master-2', 'queue-arbiter-1', 'remaining-arbiter-1', 'dismiss-arbiter-1'],
    ...['queue-master-2', 'remaining-master-2', 'dismiss-master-2', 'clean-master-2', 'forget-master-2'],
    ...['drain-arbiter-1', 'clean-arbiter-1', 'forget-arbiter-1', 'members-after', 'ha-off', 'queue-after'],
  ]);
});

test('from three to two and an arbiter: the arbiter joins first, and is checked before the master leaves', () => {
  const ids = idsOf(planOf(scale(2, ARBITER), deckhouseShape(3)));
  expect(ids.indexOf('works-arbiter-1')).toBeLessThan(ids.indexOf('remaining-master-3'));
  expect(ids).toContain('remaining-arbiter-1-master-3');
  expect(ids).not.toContain('group');
});

const other = { name: 'arbiter-2', address: '10.0.0.22' };

test.each([
  ['three masters with it', arbiterShape(), scale(3, 'arbiter-1'), 'KV8102', '3 masters and an arbiter'],
  ['two without it', arbiterShape(), scale(2), 'KV8102', '2 masters'],
  ['nothing', arbiterShape(), scale(2, 'arbiter-1'), 'KV8103', 'these masters already'],
  ['another arbiter', arbiterShape(), scale(2, other), 'KV8110', 'two arbiters'],
  ['a master that becomes it', deckhouseShape(3), scale(2, hosts(1, 3)[0]), 'KV8110', 'master-3 has another role'],
  ['one that becomes a master', arbiterShape(), scale([...hosts(2), ARBITER]), 'KV8110', 'arbiter-1 has another role'],
  ['one of an older release', deckhouseShape(1, { release: '1.74' }), scale(2, ARBITER), 'KV8110', 'add an arbiter'],
  ['one of kubeadm', kubeadmShape(1), scale(2, ARBITER), 'KV8110', 'only Deckhouse'],
  ['one in a cloud', deckhouseShape(1, { machines: 'cloud' }), scale(2, ARBITER), 'KV8110', 'add an arbiter'],
  ['fewer masters in a cloud', arbiterShape({ machines: 'cloud' }), scale(1), 'KV8110', 'with an arbiter, has no'],
  [
    'one without a StaticInstance',
    arbiterShape({ bootstrapped: ['master-1', 'arbiter-1'] }),
    scale(3),
    'KV8110',
    'arbiter-1 has no StaticInstance',
  ],
  [
    'a lost master that is the arbiter',
    arbiterShape(),
    Operation.replaceMaster({ dead: 'arbiter-1' }),
    'KV8110',
    'is the',
  ],
  ['a lost arbiter that is not there', deckhouseShape(3), Operation.replaceArbiter(), 'KV8110', 'no etcd arbiter'],
  ['the data of one that is not there', deckhouseShape(3), Operation.backUpArbiter(), 'KV8110', 'no etcd arbiter'],
])('refused: %s', (_, shape, operation, code, reason) => {
  expect(operation.plan(shape)).toMatchObject({ code, reason: expect.stringContaining(reason) });
});

test.each([
  ['the arbiter', ['arbiter-1'], 'KV8107', 'replace-arbiter first'],
  ['a master', ['master-2'], 'KV8107', 'replace-master for master-2 first'],
  ['both', ['master-2', 'arbiter-1'], 'KV8105', 'recover-quorum'],
])('while %s is lost, no master is booted', (_, dead, code, instead) => {
  const refused = Operation.restartMasters().plan(arbiterShape(), { dead });
  expect(refused).toMatchObject({ code, instead: expect.stringContaining(instead) });
});

test("the arbiter's data is saved while both masters are lost, but not while etcd accepts writes", () => {
  const planWith = (...dead: readonly string[]): unknown => Operation.backUpArbiter().plan(arbiterShape(), { dead });
  expect(planWith('master-1', 'master-2')).toBeInstanceOf(Plan);
  expect(planWith('master-1')).toMatchObject({ code: 'KV8106' });
  const { steps } = planOf(Operation.backUpArbiter());
  expect(steps.map(({ id, quorum }) => [id, quorum!.live])).toEqual(
    ['tools', 'majority', 'stop-etcd', 'salvage', 'keep', 'start-etcd'].map((id) => [id, 1]),
  );
});
