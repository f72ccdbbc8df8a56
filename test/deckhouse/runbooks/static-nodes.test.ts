import { Operation, runbooksOf } from 'kvorum/operations';

import { idsOf, planOf } from '../../runbooks/plan-of';
import { deckhouseShape, hosts, kubeadmShape } from '../../runbooks/shapes';

const workers = hosts(2, 4).map(({ address }, i) => ({ name: `worker-${i + 1}`, address }));
const shape = deckhouseShape(3, { workers });

describe('workers that leave', () => {
  const steps = (name: string): readonly string[] =>
    ['worker', 'drain', 'reserve', 'group', 'clean', 'clear', 'worker-node', 'count', 'queue-after', 'forget'].map(
      (step) => `${step}-${name}`,
    );

  test('one at a time, and the count of the group is lowered when the machine is empty', () => {
    const plan = planOf(Operation.removeNodes({ nodes: ['worker-2', 'worker-1'] }), shape);
    const begin = ['members', 'kubectl', 'queue'];
    expect(idsOf(plan)).toEqual([...begin, ...steps('worker-2'), ...steps('worker-1'), 'reserve-after']);
  });

  test('the worker can be named when the script is run', () => {
    const plan = planOf(Operation.removeNodes(), shape);
    expect(plan.script()).toContain('if [[ " worker-1 worker-2 " != *" $node "* ]]');
    const ids = idsOf(plan);
    expect(new Set(ids).size).toBe(ids.length);
  });

  test.each([
    ['a master', shape, ['master-2'], 'KV8101', 'remove it with scale-masters'],
    ['a stranger', shape, ['worker-9'], 'KV8101', 'name one of worker-1, worker-2'],
    ['none that is known', deckhouseShape(3), undefined, 'KV8101', 'name them in `workers`'],
    ['a kubeadm master', kubeadmShape(3, { workers }), ['master-2'], 'KV8101', 'remove it with scale-masters'],
    ['a stranger of kubeadm', kubeadmShape(3, { workers }), ['worker-9'], 'KV8101', 'worker-1, worker-2'],
    ['none of kubeadm that is known', kubeadmShape(3), undefined, 'KV8101', 'name them in `workers`'],
    ['one of a cloud', deckhouseShape(3, { workers, machines: 'cloud' }), ['worker-1'], 'KV8110', ''],
  ])('refused: %s', (_, cluster, nodes, code, instead) => {
    const refused = Operation.removeNodes(nodes && { nodes }).plan(cluster);
    expect(refused).toMatchObject({ code, instead: expect.stringContaining(instead) });
  });

  test('a cluster has the runbook if its workers are known', () => {
    const has = (cluster: typeof shape): boolean =>
      runbooksOf(cluster).some(({ name }) => name === 'remove-nodes.ru.md');
    expect([has(shape), has(deckhouseShape(3))]).toEqual([true, false]);
  });
});

describe('masters that become workers', () => {
  const byHand = (masters: number): typeof shape =>
    deckhouseShape(masters, { bootstrapped: hosts(masters).map(({ name }) => name) });

  test.each([
    [3, 1],
    [5, 3],
  ])(
    '%i to %i: none leaves before the others are checked, and each leaves etcd before its files are deleted',
    (from, to) => {
      const operation = Operation.scaleMasters({ to: hosts(to), former: 'workers', group: 'system' });
      const plan = planOf(operation, byHand(from));
      const leaving = hosts(from)
        .slice(to)
        .map(({ name }) => name);
      const ofHost = (name: string): readonly string[] =>
        ['queue', 'remaining', 'dismiss', 'end', 'strip', 'worker', 'members-after'].map((step) => `${step}-${name}`);
      expect(idsOf(plan)).toEqual([
        ...['members', 'tools', 'backup', 'kubectl', 'queue', 'group', 'ha-on'],
        ...leaving.reverse().flatMap(ofHost),
        ...(to === 1 ? ['ha-off'] : []),
        'queue-after',
      ]);
      expect(plan.script()).toContain('node.deckhouse.io/group=system --overwrite');
      for (const { id, quorum } of plan.steps) expect([id, quorum!.live >= quorum!.needed]).toEqual([id, true]);
    },
  );

  test.each([
    ['one with a StaticInstance', deckhouseShape(3), hosts(1), /master-3 has a StaticInstance/, /former: 'removed'/],
    ['beside new ones', byHand(3), [hosts(1)[0]!, ...hosts(2, 7)], /cannot add and remove masters/, /second change/],
    [
      'in a cloud',
      deckhouseShape(3, { machines: 'cloud' }),
      hosts(1),
      /cannot turn a master into a worker/,
      /another group/,
    ],
  ])('refused: %s', (_, cluster, to, reason, instead) => {
    const refused = Operation.scaleMasters({ to, former: 'workers' }).plan(cluster);
    expect(refused).toMatchObject({
      ...{ code: 'KV8110', reason: expect.stringMatching(reason), instead: expect.stringMatching(instead) },
    });
  });
});

describe('a node that Deckhouse adopts', () => {
  test.each([
    ['fewer', 3, 1],
    ['more', 3, 5],
  ])('counts as a master in an earlier runbook for %s masters', (_, from, to) => {
    // master-1 has no StaticInstance yet. A count without it would empty a master later.
    const script = planOf(Operation.scaleMasters({ to: hosts(to) }), deckhouseShape(from)).script();
    const all = hosts(Math.max(from, to)).map(({ name }) => name);
    expect(script).toContain(`managed=(${all.join(' ')})`);
    expect(script).toContain('kube get staticinstance "${managed[@]}" --ignore-not-found --output=name | wc -l');
  });

  test.each([undefined, 'master-1', 'worker-2'])('%s: no other machine is added, and none is wiped', (node) => {
    const plan = planOf(Operation.adoptNodes(node === undefined ? {} : { nodes: [node] }), shape);
    expect(idsOf(plan).map((id) => id.replace(`-${node}`, ''))).toEqual([
      ...['members', 'kubectl', 'queue', 'node', 'reserve', 'selector', 'instance', 'count', 'adopted'],
      ...['queue-after', 'reserve-after', 'members-after'],
    ]);
  });

  test.each([
    ['one with a StaticInstance', shape, 'master-2', 'KV8103', /master-2 has a StaticInstance/],
    ['a stranger', shape, 'worker-9', 'KV8101', /no host worker-9/],
    ['one of an older release', deckhouseShape(3, { workers, release: '1.69' }), 'worker-1', 'KV8110', /wipes/],
    ['where all have one', deckhouseShape(3, { bootstrapped: [] }), undefined, 'KV8103', /each master has/],
  ])('refused: %s', (_, cluster, node, code, reason) => {
    const refused = Operation.adoptNodes(node === undefined ? {} : { nodes: [node] }).plan(cluster);
    expect(refused).toMatchObject({ code, reason: expect.stringMatching(reason) });
  });
});
