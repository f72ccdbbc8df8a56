import { EtcdVersion } from 'kvorum/etcd';
import type { ClusterShape } from 'kvorum/operations';
import { Operation, Plan, runbooksOf } from 'kvorum/operations';

import { refusals } from '../support/errors';
import { etcdShape, hosts, kubeadmShape } from './shapes';

const WITHOUT_OPTIONS = [
  Operation.replaceMaster(),
  Operation.restartMasters(),
  Operation.rebuildMasters(),
  Operation.renewCertificates(),
  Operation.freeSpace(),
  Operation.removeEtcdMember(),
  Operation.backUp(),
  Operation.restoreCluster(),
  Operation.recoverQuorum(),
  Operation.repairApiServer(),
  Operation.restoreObjects(),
];

/** The code of the refusal; `plan` when there is none. */
function verdict(operation: Operation, shape: ClusterShape, dead?: readonly string[]): string {
  const plan = operation.plan(shape, dead === undefined ? {} : { dead });
  return Plan.isRefusal(plan) ? plan.code : 'plan';
}

/** All choices of so many names. */
function choices(names: readonly string[], count: number): readonly (readonly string[])[] {
  if (count === 0) return [[]];
  return names.flatMap((name, i) => choices(names.slice(i + 1), count - 1).map((rest) => [name, ...rest]));
}

describe.each([1, 3, 5, 7])('%i masters', (count) => {
  const shape = kubeadmShape(count);
  const names = shape.masters.map(({ name }) => name);

  test('every operation has a plan, or a reason', () => {
    const codes = WITHOUT_OPTIONS.map((operation) => verdict(operation, shape));
    const only = count === 1 ? 'KV8109' : 'plan';
    expect(codes).toEqual([only, 'plan', only, 'plan', 'plan', 'plan', 'plan', 'plan', only, 'plan', 'plan']);
  });

  test.each([1, 3, 5, 7].filter((to) => to !== count))('to %i', (to) => {
    expect(verdict(Operation.scaleMasters({ to: hosts(to) }), shape)).toBe('plan');
    expect(verdict(Operation.scaleMasters({ to: hosts(to), former: 'workers' }), shape)).toBe('plan');
  });

  test('for any one or two lost masters, only operations that help are run', () => {
    const lossy = [...choices(names, 1), ...(count > 1 ? choices(names, 2) : [])];
    for (const dead of lossy) {
      const isLost = count - dead.length <= count / 2;
      for (const operation of WITHOUT_OPTIONS) {
        if (count === 1 && ['replace-master', 'rebuild-masters', 'recover-quorum'].includes(operation.name)) continue;
        const helps = (isLost ? ['recover-quorum'] : ['back-up', 'remove-etcd-member']).includes(operation.name);
        const replaces = operation.name === 'replace-master' && !isLost;
        const expected =
          helps || replaces ? 'plan' : isLost ? 'KV8105' : operation.name === 'recover-quorum' ? 'KV8106' : 'KV8107';
        expect([dead, operation.name, verdict(operation, shape, dead)]).toEqual([dead, operation.name, expected]);
      }
    }
  });
});

test.each([
  ['an even number at the end', Operation.scaleMasters({ to: hosts(2) }), 'KV8102'],
  ['none at the end', Operation.scaleMasters({ to: [] }), 'KV8102'],
  ['nine masters', Operation.scaleMasters({ to: hosts(9) }), 'KV8102'],
  ['the masters that are there', Operation.scaleMasters({ to: hosts(3) }), 'KV8103'],
  ['a host that nobody knows', Operation.scaleMasters({ to: ['master-1', 'master-2', 'master-8'] }), 'KV8101'],
  [
    'the address of another host',
    Operation.scaleMasters({ to: [...hosts(4), { name: 'new', address: '10.0.0.3' }] }),
    'KV8104',
  ],
  ['no master stays', Operation.scaleMasters({ to: hosts(3, 4) }), 'KV8109'],
  ['a lost master that nobody knows', Operation.replaceMaster({ dead: 'master-9' }), 'KV8101'],
])('%s is refused, with a safe alternative', (_, operation, code) => {
  const refused = operation.plan(kubeadmShape(3));
  expect(refused).toMatchObject({ code, reason: expect.stringMatching(/\w/), instead: expect.stringMatching(/\w/) });
});

test('a master that is named as lost but is alive is not replaced', () => {
  expect(verdict(Operation.replaceMaster({ dead: 'master-2' }), kubeadmShape(3), [])).toBe('KV8108');
  expect(verdict(Operation.replaceMaster({ dead: 'master-2' }), kubeadmShape(3), ['master-2'])).toBe('plan');
  expect(verdict(Operation.replaceMaster({ dead: 'master-2' }), kubeadmShape(5), ['master-3'])).toBe('KV8107');
});

test.each([
  ['two hosts of one name', { masters: [...hosts(2), hosts(1)[0]!] }, ['KV8001 name', 'KV8001 address']],
  ['two masters', { masters: hosts(2) }, ['KV8002 masters']],
  ['nine masters', { masters: hosts(9) }, ['KV8002 masters']],
  ['no masters', { masters: [] }, ['KV8002 masters']],
  ['a name with a command', { masters: [{ name: '$(reboot)', address: '10.0.0.1' }] }, ['KV1206 masters[0].name']],
  ['a name in Cyrillic', { masters: [{ name: 'мастер', address: '10.0.0.1' }] }, ['KV1206 masters[0].name']],
  ['an IPv6 address', { masters: [{ name: 'a', address: 'fd00::1' }] }, ['KV8003 address']],
  ['an endpoint without a port', { endpoint: 'api.example.org' }, ['KV1206 endpoint']],
  ['a name with a space', { name: 'my cluster' }, ['KV1206 name']],
])('rejects a cluster with %s', (_, change, expected) => {
  expect(refusals(() => kubeadmShape(3, change))).toEqual(expected);
});

test('an external etcd has no workers and no kubeadm certificates', () => {
  expect(verdict(Operation.renewCertificates(), etcdShape(3))).toBe('KV8110');
  expect(verdict(Operation.scaleMasters({ to: ['master-1'], former: 'workers' }), etcdShape(3))).toBe('KV8110');
  expect(runbooksOf(etcdShape(3)).map(({ name }) => name)).toContain('replace-master.sh');
});

test('equal clusters have equal plans, and different clusters have different ones', () => {
  const hashOf = (shape: ClusterShape): string => (Operation.restartMasters().plan(shape) as Plan).hash;
  expect(hashOf(kubeadmShape(3))).toBe(hashOf(kubeadmShape(3)));
  const others = [kubeadmShape(5), kubeadmShape(3, { name: 'test' }), kubeadmShape(3, { etcd: EtcdVersion.V3_5 })];
  expect(new Set([kubeadmShape(3), ...others].map(hashOf)).size).toBe(4);
});

test('a restore creates new members: own name and address, a new token, a bumped revision', () => {
  const { steps } = Operation.restoreCluster().plan(kubeadmShape(3)) as Plan;
  const text = JSON.stringify(steps.find(({ id }) => id === 'prepare')!.commands);
  for (const flag of ['--name=', '--initial-advertise-peer-urls=', '--initial-cluster-token=', '--bump-revision=']) {
    expect(text).toContain(flag);
  }
});

test('etcd is never touched by kubeadm reset on a master', () => {
  for (const { name, text } of runbooksOf(kubeadmShape(3))) {
    for (const line of text().match(/^.*kubeadm reset --force.*$/gm) ?? []) {
      expect([name, line]).toEqual([name, expect.stringContaining('--skip-phases=remove-etcd-member')]);
    }
  }
});

test.each([3, 5])('%i masters: a check still exposes the name of the master that it excludes', (count) => {
  const plan = Operation.replaceMaster().plan(kubeadmShape(count)) as Plan;
  expect(plan.steps[0]!.effects[0]).toMatchObject({ type: 'check', except: '$dead' });
});
