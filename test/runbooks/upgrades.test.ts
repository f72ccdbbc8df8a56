import { EtcdVersion } from 'kvorum/etcd';
import { KubernetesVersion } from 'kvorum/kubeadm';
import { Operation, Plan } from 'kvorum/operations';

import { KUBERNETES } from '../../lib/kubeadm/facts/kubernetes-facts';
import { prove } from '../../lib/runbooks/model/proof';
import { initialSituation } from '../../lib/runbooks/model/situation';
import { refusals } from '../support/errors';
import { idsOf, planOf } from './plan-of';
import { clusterOf, etcdShape, hosts, kubeadmShape, mastersAlone } from './shapes';

function commandsOf(plan: Plan, id: string): string {
  return JSON.stringify(plan.steps.find((step) => step.id === id)?.commands);
}

test.each([
  ['1.34', '1.35.1', 'plan'],
  ['1.34.4', '1.35.1', 'plan'],
  ['1.34.4', '1.34.5', 'plan'],
  ['1.34.4', '1.34.4', 'KV8113'],
  ['1.34.4', '1.34.3', 'KV8113'],
  ['1.34.4', '1.33.9', 'KV8113'],
  ['1.34.4', '1.36.0', 'KV8112'],
])('Kubernetes %s to %s: %s', (kubernetes, to, expected) => {
  const plan = Operation.upgradeKubernetes({ to }).plan(kubeadmShape(3, { kubernetes }));
  expect(Plan.isRefusal(plan) ? plan.code : 'plan').toBe(expected);
  if (expected === 'KV8112') expect(plan).toMatchObject({ instead: expect.stringContaining('Kubernetes 1.35 first') });
});

test.each([
  ['3.4', '3.5', 'plan'],
  ['3.5', '3.6', 'plan'],
  ['3.5.24', '3.5.30', 'plan'],
  ['3.5', '3.5', 'KV8113'],
  ['3.5.30', '3.5.24', 'KV8113'],
  ['3.6', '3.5', 'KV8113'],
  ['3.4', '3.6', 'KV8112'],
])('etcd %s to %s: %s', (from, to, expected) => {
  const plan = Operation.upgradeEtcd({ to: EtcdVersion.of(to) }).plan(etcdShape(3, EtcdVersion.of(from)));
  expect(Plan.isRefusal(plan) ? plan.code : 'plan').toBe(expected);
});

describe('the etcd version of a new Kubernetes release', () => {
  const minors = Object.keys(KUBERNETES).map(Number);

  // The one that kubeadm runs decides, and there is no second list.
  test.each(minors.slice(1))('1.%i: the members are checked for whether they can upgrade to it', (minor) => {
    const [before, after] = [minor - 1, minor].map((one) => KubernetesVersion.of(`1.${one}.0`).etcd);
    const shape = kubeadmShape(3, { kubernetes: `1.${minor - 1}`, etcd: before! });
    const ids = idsOf(planOf(Operation.upgradeKubernetes({ to: `1.${minor}.0` }), shape));
    expect([minor, ids.includes('ready')]).toEqual([minor, before!.version !== after!.version]);
    expect(ids.includes('raft-snapshot')).toBe(ids.includes('ready'));
  });

  test('is assumed unchanged for a Kubernetes that is newer than the library, and the runbook says so', () => {
    const newest = Math.max(...minors);
    const to = `1.${newest + 1}.0`;
    const plan = Operation.upgradeKubernetes({ to }).plan(kubeadmShape(3, { kubernetes: `1.${newest}` })) as Plan;
    expect(plan.markdown()).toContain(`Written for Kubernetes 1.${newest}`);
    // An etcd elsewhere stays what it is.
    const alone = Operation.upgradeKubernetes({ to }).plan(mastersAlone(3, { kubernetes: `1.${newest}` }));
    expect(Plan.isRefusal(alone)).toBe(false);
  });
});

test('each kind of etcd has its own upgrade', () => {
  expect(Operation.upgradeKubernetes({ to: '1.35.1' }).plan(etcdShape(3))).toMatchObject({ code: 'KV8110' });
  const refused = Operation.upgradeEtcd({ to: EtcdVersion.V3_7 }).plan(kubeadmShape(3));
  expect(refused).toMatchObject({ code: 'KV8110', instead: 'upgrade-kubernetes' });
});

test.each([
  [{ to: '1.35' }, 'to'],
  [{ to: '1.35.1; reboot' }, 'to'],
  [{ to: '1.35.1', programs: '/opt/my bin' }, 'programs'],
  [{ to: '1.35.1', ignorePreflightErrors: ['all errors'] }, 'ignorePreflightErrors[0]'],
])('%j is refused', (props, property) => {
  expect(refusals(() => Operation.upgradeKubernetes(props))).toEqual([expect.stringContaining(property)]);
});

test('one master is upgraded first, then the others, and then the kubelets', () => {
  const shape = kubeadmShape(3, { workers: hosts(1, 4) });
  const plan = planOf(Operation.upgradeKubernetes({ to: '1.35.1', patches: '/etc/patches' }), shape);
  expect(commandsOf(plan, 'upgrade-master-1')).toContain('kubeadm upgrade apply v1.35.1 --yes --patches=/etc/patches');
  for (const id of ['upgrade-master-2', 'upgrade-master-3', 'kubelet-master-4']) {
    expect(commandsOf(plan, id)).toContain('kubeadm upgrade node --patches=/etc/patches');
  }
  const ids = plan.steps.map(({ id }) => id);
  expect(ids.indexOf('drain-master-1')).toBeGreaterThan(ids.indexOf('works-master-3'));
  expect(ids.filter((id) => id.startsWith('uncordon-'))).toHaveLength(4);
});

test('a version with etcd 3.6 requires members that can be upgraded to it', () => {
  const before = kubeadmShape(3, { kubernetes: '1.33.8', etcd: EtcdVersion.of('3.5.24') });
  const plan = planOf(Operation.upgradeKubernetes({ to: '1.34.4' }), before);
  expect(plan.steps.find(({ id }) => id === 'ready')?.question).toContain('-lt 26');
  const later = planOf(Operation.upgradeKubernetes({ to: '1.35.1' }), kubeadmShape(3));
  expect(later.steps.some(({ id }) => id === 'ready')).toBe(false);
});

describe('the etcd patch release before a new minor version', () => {
  const shape = kubeadmShape(3, { kubernetes: '1.33.4', etcd: EtcdVersion.of('3.5.21') });
  const { steps } = planOf(Operation.upgradeKubernetes({ to: '1.34.3' }), shape);
  const cluster = clusterOf(shape);
  const gapOf = (damaged: typeof steps): string | undefined =>
    prove(damaged, initialSituation(cluster, []), cluster.masterNames).gap?.reason;

  test.each([
    ['backup', 'no snapshot'],
    ['members-etcd-master-1', 'have not been checked'],
    ['etcd-master-2', 'master-2 has the old etcd'],
  ])('is not proven without the step %s', (missing, reason) => {
    expect(gapOf(steps.filter(({ id }) => id !== missing))).toContain(reason);
  });

  test('is not proven after a control plane upgrade', () => {
    const late = steps.filter(({ id }) => id.endsWith('etcd-master-3'));
    expect(gapOf([...steps.filter((step) => !late.includes(step)), ...late])).toContain('required patch');
  });

  test('is left to the runbooks of an external etcd', () => {
    const alone = mastersAlone(3, { kubernetes: '1.33.4', etcd: EtcdVersion.of('3.5.21') });
    expect(idsOf(planOf(Operation.upgradeKubernetes({ to: '1.34.3' }), alone))).not.toContain('etcd-image');
  });
});

test('binaries are copied to their folder, or the operator installs them', () => {
  const byHand = planOf(Operation.upgradeKubernetes({ to: '1.35.1' }), kubeadmShape(1));
  expect(byHand.steps.filter(({ isByHand }) => isByHand).map(({ id }) => id)).toEqual([
    'kubeadm',
    'kubelet-program-master-1',
  ]);
  const copied = planOf(Operation.upgradeKubernetes({ to: '1.35.1', programs: '/opt/bin' }), kubeadmShape(1));
  expect(copied.steps.some(({ isByHand }) => isByHand)).toBe(false);
  expect(commandsOf(copied, 'kubeadm')).toContain('/opt/bin/kubeadm');
  expect(copied.script()).toContain('--programs is missing');
});

describe('100 workers', () => {
  const workers = Array.from({ length: 100 }, (_, i) => ({ name: `w${i + 1}`, address: `10.0.1.${i + 1}` }));
  const shape = kubeadmShape(3, { workers });
  const hostsOf = (plan: Plan, kind: string) => plan.steps.flatMap((step) => (step.kind === kind ? [step.hosts] : []));

  test.each([
    [undefined, Array(100).fill(1)],
    [30, [30, 30, 30, 10]],
  ])('are drained and upgraded in batches of maxUnavailable %s, and masters alone', (maxUnavailable, sizes) => {
    const plan = planOf(Operation.upgradeKubernetes({ to: '1.35.1', maxUnavailable }), shape);
    const batches = hostsOf(plan, 'upgrade_worker');
    expect(batches.map(({ length }) => length)).toEqual(sizes);
    expect(batches.flat()).toEqual(workers.map(({ name }) => name));
    const drains = [['master-1'], ['master-2'], ['master-3'], ...batches];
    expect([hostsOf(plan, 'drain_for_upgrade'), hostsOf(plan, 'uncordon')]).toEqual([drains, drains]);
  });

  test('are not drained together with a master, or before the last batch is back', () => {
    const cluster = clusterOf(shape);
    const [check] = planOf(Operation.upgradeKubernetes({ to: '1.35.1' }), shape).steps;
    const proof = (...batches: readonly string[][]) => {
      const drains = batches.map((hosts) => ({ ...check!, effects: [{ type: 'drain workers', hosts } as const] }));
      return prove([check!, ...drains], initialSituation(cluster, []), cluster.masterNames).gap?.reason;
    };
    expect(proof(['w1', 'master-1'])).toContain('master-1 is a master');
    expect(proof(['w1', 'w2'], ['w3', 'w4'])).toContain('w1 takes no Pods yet');
  });
});
