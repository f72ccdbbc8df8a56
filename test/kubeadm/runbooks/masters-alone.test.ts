import type { ClusterShape, Step } from 'kvorum/operations';
import { Operation, Plan, runbooksOf } from 'kvorum/operations';

import { prove } from '../../../lib/runbooks/model/proof';
import { initialSituation } from '../../../lib/runbooks/model/situation';
import { clusterOf, etcdShape, hosts, kubeadmShape, mastersAlone, servers } from '../../runbooks/shapes';
import { refusals } from '../../support/errors';

/** The ids of the steps, or the code of the refusal. */
function idsOf(operation: Operation, shape: ClusterShape): readonly string[] {
  const plan = operation.plan(shape);
  return Plan.isRefusal(plan) ? [plan.code] : plan.steps.map(({ id }) => id);
}

describe('masters with an external etcd', () => {
  test.each([1, 2, 3, 4, 8])('%i of them can be scaled to any other number', (count) => {
    for (const to of [1, 2, 3, 4, 8].filter((one) => one !== count)) {
      const plan = Operation.scaleMasters({ to: hosts(to) }).plan(mastersAlone(count));
      expect([to, Plan.isRefusal(plan)]).toEqual([to, false]);
    }
  });

  test('one of them always responds, for each choice of lost masters', () => {
    const shape = mastersAlone(4);
    const names = shape.masters.map(({ name }) => name);
    const { steps } = Operation.replaceMaster().plan(shape) as Plan;
    for (let choice = 1; choice < 2 ** names.length - 1; choice += 1) {
      const lost = names.filter((_, i) => (choice >> i) % 2 === 1);
      for (const dead of lost) {
        expect([lost, prove(steps, initialSituation(clusterOf(shape), lost), names, { $dead: [dead] }).gap]).toEqual([
          lost,
          undefined,
        ]);
        expect(Operation.replaceMaster({ dead }).plan(shape, { dead: lost })).toBeInstanceOf(Plan);
      }
    }
    expect(Operation.replaceMaster().plan(shape, { dead: names })).toMatchObject({ code: 'KV8105' });
    expect(Operation.restartMasters().plan(shape, { dead: ['master-1'] })).toMatchObject({ code: 'KV8107' });
  });

  test('their runbooks do not mention etcdctl', () => {
    const files = runbooksOf(mastersAlone(3));
    expect(files.filter(({ name }) => /^[a-z-]+\.sh$/.test(name)).map(({ name }) => name)).toEqual([
      ...['status.sh', 'replace-master.sh', 'restart-masters.sh', 'rebuild-masters.sh', 'renew-certificates.sh'],
      ...['renew-kubelets.sh', 'repair-api-server.sh', 'repair-host.sh', 'restore-addon.sh'],
      'restore-admin-access.sh',
    ]);
    for (const { name, text } of files) {
      expect([name, /etcdctl |etcdutl|undefined|\[object/.exec(text())]).toEqual([name, null]);
    }
    const upgrade = Operation.upgradeKubernetes({ to: '1.35.1' }).plan(mastersAlone(3)) as Plan;
    expect(upgrade.script()).not.toContain('etcdctl');
  });

  test.each([
    ['the etcd has its own backups', Operation.backUp(), 'KV8110'],
    ['the etcd has its own restores', Operation.restoreCluster(), 'KV8110'],
    ['the etcd has its own majority', Operation.recoverQuorum(), 'KV8110'],
    ['the etcd has its own space', Operation.freeSpace(), 'KV8110'],
    ['no master has the programs that serve a snapshot', Operation.restoreObjects(), 'KV8110'],
    ['none at the end', Operation.scaleMasters({ to: [] }), 'KV8102'],
    ['no master stays', Operation.scaleMasters({ to: hosts(3, 4) }), 'KV8109'],
    ['the list that is there', Operation.changeEtcdServers({ to: [...servers(3)].reverse() }), 'KV8103'],
  ])('%s: refused, with a safe alternative', (_, operation, code) => {
    const refused = operation.plan(mastersAlone(3));
    expect(refused).toMatchObject({ code, instead: expect.stringMatching(/\w/) });
  });

  test.each([
    [{ masters: [] }, ['KV8002 masters']],
    [{ externalEtcd: [] }, ['KV1205 externalEtcd']],
    [{ externalEtcd: ['http://10.0.1.1:2379'] }, ['KV1206 externalEtcd[0]']],
    [{ externalEtcd: ["https://10.0.1.1:2379'; reboot"] }, ['KV1206 externalEtcd[0]']],
  ])('%j is not such a cluster', (change, expected) => {
    expect(refusals(() => mastersAlone(3, change))).toEqual(expected);
  });
});

describe('changing the members of the external etcd', () => {
  const exchange = Operation.changeEtcdServers({ to: servers(3, 2) }).plan(mastersAlone(3)) as Plan;

  test('every API server gets all members before any old one is removed', () => {
    const changes = exchange.steps.filter(({ id }) => /^(learn|use|ready|works)-/.test(id)).map(({ id }) => id);
    const each = (first: string, gate: string): readonly string[] =>
      hosts(3).flatMap(({ name }) => [`${first}-${name}`, `${gate}-${name}`]);
    expect(changes).toEqual([...each('learn', 'ready'), ...each('use', 'works')]);
  });

  test('only adding or only removing members takes one round', () => {
    for (const to of [servers(5), servers(1)]) {
      const ids = idsOf(Operation.changeEtcdServers({ to }), mastersAlone(2));
      expect(ids.filter((id) => /^(learn|use)-/.test(id))).toEqual(['use-master-1', 'use-master-2']);
    }
  });

  test('an old member stays in every list until all API servers have the new one', () => {
    const { steps } = exchange;
    const at = (id: string): number => steps.findIndex((step) => step.id === id);
    const move = (from: number, to: number, count: number): readonly Step[] => {
      const moved = steps.slice(from, from + count);
      const rest = steps.filter((step) => !moved.includes(step));
      return [...rest.slice(0, to), ...moved, ...rest.slice(to)];
    };
    const early = move(at('before-use-master-1'), at('before-learn-master-3'), 3);
    const { gap } = prove(early, initialSituation(clusterOf(mastersAlone(3)), []), [
      'master-1',
      'master-2',
      'master-3',
    ]);
    expect(gap).toEqual({ step: 'use-master-1', reason: expect.stringContaining('master-3 does not know') });
  });

  test('a member leaves the etcd only when no client is connected to it', () => {
    const ids = idsOf(Operation.scaleMasters({ to: [...hosts(2), ...hosts(1, 4)] }), etcdShape(3));
    const part = ids.slice(ids.indexOf('promote-master-4'));
    expect(part.indexOf('clients-master-3')).toBe(part.indexOf('remove-master-3') - 1);
  });

  test('is refused for masters with local etcd, and for the etcd cluster itself', () => {
    const operation = Operation.changeEtcdServers({ to: servers(1) });
    expect([kubeadmShape(3), etcdShape(3)].map((shape) => idsOf(operation, shape))).toEqual([['KV8110'], ['KV8110']]);
  });
});
