import { Operation } from 'kvorum/operations';
import type { ClusterShape, Step, Plan } from 'kvorum/operations';

import type { Ailing, Ailment } from '../../lib/runbooks/model/ailments';
import type { Binding } from '../../lib/runbooks/model/proof';
import { prove } from '../../lib/runbooks/model/proof';
import { initialSituation } from '../../lib/runbooks/model/situation';
import {
  ARBITER,
  arbiterShape,
  clusterOf,
  deckhouseShape,
  etcdShape,
  hosts,
  kubeadmShape,
  mastersAlone,
  servers,
} from './shapes';

interface Case {
  readonly operation: Operation;
  /** The number of masters. */
  readonly masters: number;
  /** The cluster that has them; of kubeadm where none is named. */
  readonly shapeOf?: (masters: number) => ClusterShape;
  readonly lost?: readonly string[];
  /** What else is wrong with masters. */
  readonly ailing?: Ailing;
  readonly binding?: Binding;
  /** The masters at the end. */
  readonly result: readonly string[];
  /** Damages that do no harm: a step that is left out, or one that comes before the one that it follows. */
  readonly harmless: readonly string[];
}

const inCloud = (masters: number): ClusterShape => deckhouseShape(masters, { machines: 'cloud' });
const THREE = hosts(3).map(({ name }) => name);
const onAll = (ailment: Ailment): Ailing => Object.fromEntries(THREE.map((name) => [name, [ailment]]));
const CASES: Readonly<Record<string, Case>> = {
  'replace-master': {
    ...{
      operation: Operation.replaceMaster(),
      masters: 3,
      lost: ['master-3'],
      binding: { $dead: ['master-3'] },
      result: THREE,
    },
    harmless: ['backup before others', 'silence before backup', 'machine before node', 'others-wait before clear'],
  },
  'rotate-encryption-key': {
    ...{ operation: Operation.rotateEncryptionKey({ to: 2 }), masters: 3, result: THREE },
    harmless: ['backup before members', 'secrets before works-write-master-3'],
  },
  'update-masters': {
    ...{ operation: Operation.updateMasters(), masters: 3, result: THREE },
    // The members are asked after each reboot, and again after each download.
    harmless: [
      ...[
        'without members',
        'without works-master-1',
        'without works-master-2',
        ...THREE.map((name) => `without members-${name}`),
      ],
      ...[
        'backup before members',
        'members-master-1 before backup',
        ...THREE.map((name) => `reboot-${name} before members-${name}`),
      ],
      ...THREE.map((name) => `without reboot-${name}`),
      ...['works-master-1 before reboot-master-1', 'works-master-2 before reboot-master-2'],
      ...['members-master-2 before works-master-1', 'members-master-3 before works-master-2'],
    ],
  },
  'scale-masters to 1': {
    ...{ operation: Operation.scaleMasters({ to: ['master-1'] }), masters: 3, result: ['master-1'] },
    harmless: [
      ...['backup before members', 'stop-api-master-2 before backup'],
      ...['members-after-master-2 before clear-master-2', 'members-after-master-3 before clear-master-3'],
    ],
  },
  'scale-masters to 3': {
    ...{ operation: Operation.scaleMasters({ to: hosts(3) }), masters: 1, result: THREE },
    // Each host is looked at before and after it joins.
    harmless: [
      ...['without members', 'without others-wait-master-2', 'without works-master-2', 'without others-wait-master-3'],
      ...['without works-master-3', 'without members-after', 'members-after before works-master-3'],
      ...['backup before members', 'machine-master-2 before backup', 'machine-master-3 before works-master-2'],
      ...['others-wait-master-2 before clear-master-2', 'join-master-2 before others-wait-master-2'],
      ...['others-wait-master-3 before clear-master-3', 'join-master-3 before others-wait-master-3'],
    ],
  },
  'scale-masters to 1, Deckhouse': {
    ...{ operation: Operation.scaleMasters({ to: ['master-1'] }), masters: 3, result: ['master-1'] },
    shapeOf: deckhouseShape,
    // Those that stay are asked before each departure.
    harmless: [
      ...[
        'without members',
        'without members-after-master-3',
        'backup before members',
        'remaining-master-3 before backup',
      ],
      ...['remaining-master-2 before members-after-master-3', 'members-after-master-2 before clean-master-2'],
      'members-after-master-3 before clean-master-3',
    ],
  },
  'scale-masters to 3, Deckhouse': {
    ...{ operation: Operation.scaleMasters({ to: hosts(3) }), masters: 1, result: THREE },
    shapeOf: deckhouseShape,
    harmless: [
      ...['without members', 'without others-wait-master-2', 'without works-master-2', 'without others-wait-master-3'],
      ...['backup before members', 'machine-master-2 before backup', 'machine-master-3 before clear-master-2'],
      ...['others-wait-master-2 before clear-master-3', 'join-master-2 before others-wait-master-2'],
      ...['others-wait-master-3 before works-master-2', 'join-master-3 before others-wait-master-3'],
    ],
  },
  'scale-masters to 2 and an arbiter': {
    ...{ operation: Operation.scaleMasters({ to: hosts(2), arbiter: ARBITER }), masters: 1 },
    ...{ shapeOf: deckhouseShape, result: ['master-1', 'master-2', 'arbiter-1'] },
    // Each host is looked at before and after it joins. That the arbiter is a node already saves time, and no data.
    harmless: [
      ...['without members', 'without others-wait-master-2', 'without node-arbiter-1', 'without works-master-2'],
      ...['without works-arbiter-1', 'backup before members', 'machine-master-2 before backup'],
      ...['machine-arbiter-1 before clear-master-2', 'others-wait-master-2 before node-arbiter-1'],
      ...['join-master-2 before others-wait-master-2', 'works-master-2 before join-arbiter-1'],
      'works-arbiter-1 before works-master-2',
    ],
  },
  'scale-masters from 2 and an arbiter to 3': {
    ...{
      operation: Operation.scaleMasters({ to: hosts(3) }),
      masters: 2,
      shapeOf: () => arbiterShape(),
      result: THREE,
    },
    harmless: [
      ...['without members', 'without others-wait-master-3', 'without works-master-3', 'backup before members'],
      ...['machine-master-3 before backup', 'others-wait-master-3 before clear-master-3'],
      ...['join-master-3 before others-wait-master-3', 'remaining-arbiter-1 before works-master-3'],
      'members-after before clean-arbiter-1',
    ],
  },
  'scale-masters from 2 and an arbiter to 1': {
    ...{ operation: Operation.scaleMasters({ to: hosts(1) }), masters: 2, shapeOf: () => arbiterShape() },
    result: ['master-1'],
    harmless: [
      ...['without members', 'backup before members', 'remaining-arbiter-1 before backup'],
      ...['clean-arbiter-1 before clean-master-2', 'members-after before clean-arbiter-1'],
    ],
  },
  'replace-arbiter': {
    ...{ operation: Operation.replaceArbiter(), masters: 2, shapeOf: () => arbiterShape(), lost: ['arbiter-1'] },
    result: ['master-1', 'master-2', 'arbiter-1'],
    harmless: [
      ...['backup before others', 'silence before backup', 'machine-arbiter-1 before node'],
      'others-wait-arbiter-1 before clear-arbiter-1',
    ],
  },
  'scale-masters to 1, in a cloud': {
    ...{ operation: Operation.scaleMasters({ to: ['master-1'] }), masters: 3, result: ['master-1'] },
    shapeOf: inCloud,
    // Those that stay are asked before each departure, and once more after it.
    harmless: [
      ...['without members', 'without members-after-master-3', 'backup before members'],
      ...['remaining-master-3 before backup', 'hand-over-master-3 before remaining-master-3'],
      ...['members-after-master-3 before leave-master-3', 'remaining-master-2 before members-after-master-3'],
      'hand-over-master-2 before remaining-master-2',
    ],
  },
  'scale-masters to 3, in a cloud': {
    ...{ operation: Operation.scaleMasters({ to: hosts(3) }), masters: 1, result: THREE },
    shapeOf: inCloud,
    harmless: ['backup before members'],
  },
  'rebuild-masters, in a cloud': {
    ...{ operation: Operation.rebuildMasters(), masters: 3, result: THREE },
    shapeOf: inCloud,
    // The others are asked before each departure.
    harmless: [
      ...['without members', 'backup before members', 'remaining-master-3 before backup'],
      ...['without works-master-3', 'remaining-master-2 before works-master-3'],
      ...['without works-master-2', 'remaining-master-1 before works-master-2'],
      ...THREE.map((name) => `hand-over-${name} before remaining-${name}`),
    ],
  },
  'replace-master, in a cloud': {
    ...{ operation: Operation.replaceMaster(), masters: 3, lost: ['master-1'], result: THREE },
    ...{ binding: { $dead: ['master-1'] }, shapeOf: inCloud },
    harmless: ['backup before others', 'silence before backup', 'others-wait before node'],
  },
  'scale-masters of an external etcd': {
    ...{ operation: Operation.scaleMasters({ to: [...hosts(2), ...hosts(1, 4)] }), masters: 3, shapeOf: etcdShape },
    result: ['master-1', 'master-2', 'master-4'],
    // Each host is looked at before and after it joins.
    harmless: [
      ...['without members', 'without others-wait-master-4', 'without works-master-4', 'without members-after'],
      ...['backup before members', 'machine-master-4 before backup', 'others-wait-master-4 before clear-master-4'],
      ...['promote-master-4 before others-wait-master-4', 'members-after before works-master-4'],
      ...['clients-master-3 before members-after', 'members-after-master-3 before clear-master-3'],
    ],
  },
  'scale-masters to 1, etcd elsewhere': {
    ...{ operation: Operation.scaleMasters({ to: ['master-1'] }), masters: 3, result: ['master-1'] },
    shapeOf: mastersAlone,
    harmless: ['members-after-master-2 before clear-master-2', 'members-after-master-3 before clear-master-3'],
  },
  'scale-masters to 2, etcd elsewhere': {
    ...{ operation: Operation.scaleMasters({ to: hosts(2) }), masters: 1, result: ['master-1', 'master-2'] },
    shapeOf: mastersAlone,
    harmless: [
      ...['without members', 'without others-wait-master-2', 'without works-master-2', 'without members-after'],
      ...['machine-master-2 before members', 'others-wait-master-2 before clear-master-2'],
      ...['join-master-2 before others-wait-master-2', 'members-after before works-master-2'],
    ],
  },
  'replace-master, etcd elsewhere': {
    ...{ operation: Operation.replaceMaster(), masters: 3, lost: ['master-2', 'master-3'], result: THREE },
    ...{ binding: { $dead: ['master-3'] }, shapeOf: mastersAlone },
    harmless: [
      ...['without others', 'without others-wait', 'node before others', 'others-wait before clear'],
      'join before others-wait',
    ],
  },
  'change-etcd-servers': {
    operation: Operation.changeEtcdServers({ to: servers(3, 2) }),
    ...{ masters: 3, result: THREE, shapeOf: mastersAlone },
    harmless: ['reach before members', 'before-learn-master-1 before reach'],
  },
  'restart-masters': {
    ...{ operation: Operation.restartMasters(), masters: 3, result: THREE },
    // A master that is not booted only stays as it is.
    harmless: [...THREE.map((name) => `without reboot-${name}`), 'backup before members'],
  },
  'rebuild-masters': {
    ...{ operation: Operation.rebuildMasters(), masters: 3, result: THREE },
    harmless: [
      ...['backup before members', 'stop-api-master-1 before backup'],
      ...THREE.flatMap((name) => [`machine-${name} before node-${name}`, `others-wait-${name} before clear-${name}`]),
    ],
  },
  'move-hosts': {
    operation: Operation.moveHosts({ to: [{ name: 'master-2', address: '10.0.9.2' }] }),
    ...{ masters: 3, result: THREE },
    harmless: [
      ...['backup before members', 'stop-api-master-2 before backup', 'machine-master-2 before node-master-2'],
      'others-wait-master-2 before clear-master-2',
    ],
  },
  'upgrade-kubernetes': {
    ...{ operation: Operation.upgradeKubernetes({ to: '1.35.1' }), masters: 3, result: THREE },
    harmless: ['backup before members'],
  },
  'renew-certificates': {
    ...{ operation: Operation.renewCertificates(), masters: 3, result: THREE },
    // What is not restarted goes on with the old ones, which are good for a while.
    harmless: [
      ...['without ended', 'members before ended', 'backup before members'],
      ...THREE.map((name) => `without restart-${name}`),
    ],
  },
  'renew-certificates that have expired': {
    ...{ operation: Operation.renewCertificates(), masters: 3, ailing: onAll('ended certificate'), result: THREE },
    harmless: ['backup before members', ...THREE.map((name) => `without restart-${name}`)],
  },
  'restore-cluster': {
    ...{ operation: Operation.restoreCluster(), masters: 3, result: THREE },
    harmless: [
      'without swap',
      ...THREE.map((name) => `without works-${name}`),
      ...[
        'works-master-1 before start-api',
        'works-master-2 before works-master-1',
        'works-master-3 before works-master-2',
      ],
    ],
  },
  'recover-quorum': {
    ...{ operation: Operation.recoverQuorum(), masters: 3, lost: ['master-2', 'master-3'], result: ['$survivor'] },
    binding: { $survivor: ['master-1'], $others: ['master-2', 'master-3'] },
    harmless: ['members before start-api'],
  },
};

describe.each(Object.entries(CASES))('%s', (_, one) => {
  const { operation, masters, shapeOf = kubeadmShape, lost = [], ailing, binding, result, harmless } = one;
  const shape = shapeOf(masters);
  const { steps } = operation.plan(shape) as Plan;
  const gapOf = (damaged: readonly Step[]): unknown =>
    prove(damaged, initialSituation(clusterOf(shape), lost, ailing), result, binding).gap;
  // Steps without an effect are checks of programs.
  const relevant = steps.filter(({ effects }) => effects.length > 0);

  test('the undamaged plan can be run', () => {
    expect(gapOf(steps)).toBeUndefined();
  });

  test.each(relevant.map(({ id }) => [`without ${id}`, id]))('%s', (damage, id) => {
    expect(gapOf(steps.filter((step) => step.id !== id)) === undefined).toBe(harmless.includes(damage));
  });

  const pairs = relevant.slice(1).map((step, i) => [step, relevant[i]!] as const);
  test.each(pairs.map(([step, before]) => [`${step.id} before ${before.id}`, step, before] as const))(
    '%s',
    (damage, step, before) => {
      const swapped = steps.map((one) => (one === step ? before : one === before ? step : one));
      expect(gapOf(swapped) === undefined).toBe(harmless.includes(damage));
    },
  );
});

describe('a plan does not give up a master that comes back', () => {
  const shape = kubeadmShape(3);
  const cluster = clusterOf(shape);
  const recovery = (Operation.recoverQuorum().plan(shape) as Plan).steps;
  const survivor = { $survivor: ['master-1'], $others: ['master-2', 'master-3'] };

  test.each<readonly [Ailment, string | undefined]>([
    ['ended certificate', 'lost'],
    ['full disk', 'lost'],
    ['wrong clock', 'lost'],
    ['broken manifest', 'lost'],
    ['damaged log', undefined],
    ['failed disk', undefined],
  ])('two of three masters with: %s', (ailment, step) => {
    const ailing = { 'master-2': [ailment], 'master-3': [ailment] };
    const { gap } = prove(recovery, initialSituation(cluster, [], ailing), ['$survivor'], survivor);
    expect([gap?.step, gap?.reason ?? '']).toEqual([step, expect.stringContaining(step === undefined ? '' : ailment)]);
  });

  test.each<readonly [Ailment, string | undefined]>([
    ['full disk', 'remove'],
    ['damaged log', undefined],
  ])('a single master with: %s', (ailment, step) => {
    const { steps } = Operation.replaceMaster().plan(shape) as Plan;
    const situation = initialSituation(cluster, [], { 'master-3': [ailment] });
    expect(prove(steps, situation, THREE, { $dead: ['master-3'], $lost: [] }).gap?.step).toBe(step);
  });

  test('a stopped component stays stopped, even if a copy of its manifest exists', () => {
    const copied = { 'master-1': ['copied manifest'] } as const;
    const situation = initialSituation(cluster, ['master-2', 'master-3'], copied);
    expect(prove(recovery, situation, ['$survivor'], survivor).gap).toBeUndefined();
    const withoutMending = recovery.map((step) => ({
      ...step,
      effects: step.effects.filter(({ type }) => type !== 'mend'),
    }));
    expect(prove(withoutMending, situation, ['$survivor'], survivor).gap).toMatchObject({ step: 'stop-api' });
  });
});
