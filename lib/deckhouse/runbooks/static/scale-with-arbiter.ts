import { OPERATIONS } from '../../../runbooks/codes';
import type { RunbookHost } from '../../../runbooks/host';
import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Step } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { checkMasterChange } from '../../../runbooks/steps/masters';
import { checkMembers, checkMembersBeforeJoin, checkPresentMembers } from '../../../runbooks/steps/members';
import { checkKubectlTarget, drain } from '../../../runbooks/steps/nodes';
import type { RunbookText } from '../../../runbooks/text';
import { text } from '../../../runbooks/text';
import { releaseHas } from '../../release-features';
import type { DeckhouseRunbookCluster } from '../cluster';
import { becomeNode, dismissArbiter, forgetArbiter, labelArbiter } from '../steps/arbiter';
import {
  checkArbiterHealth,
  checkHostHealth,
  checkRemainingArbiter,
  checkRemainingMasters,
  disableHighAvailability,
  enableHighAvailability,
  waitForEmptyQueue,
} from '../steps/checks';
import {
  CLOSING_ADVICE,
  dismissMaster,
  forgetInstance,
  instanceVariables,
  needsOf,
  openMasterGroup,
  provideStaticHost,
  registerInstance,
  releaseInstance,
  takeInInstance,
  wipeHost,
} from '../steps/static-instances';
import { checkStaticScaling, planDeparture } from './scale-static-masters';

/** The hosts that are added and removed. */
interface Moves {
  /** New masters. */
  readonly coming: readonly RunbookHost[];
  /** Masters that leave, the newest first. */
  readonly leaving: readonly RunbookHost[];
  readonly newArbiter: RunbookHost | undefined;
  readonly oldArbiter: RunbookHost | undefined;
}

/**
 * Changes the masters of a static Deckhouse cluster that has or gets an etcd arbiter. Between one etcd member and three
 * there are briefly two, and neither may fail, so all slow steps run before or after that period.
 *
 * @param to The final masters.
 * @param arbiter The final arbiter; undefined for none.
 */
export function scaleWithArbiter(
  cluster: DeckhouseRunbookCluster,
  to: readonly RunbookHost[],
  arbiter: RunbookHost | undefined,
): Procedure | Refusal {
  const before = cluster.masters.filter(({ name }) => name !== cluster.arbiter);
  const known = cluster.host(cluster.arbiter ?? '');
  const [newArbiter, oldArbiter] = arbiter?.name === known?.name ? [] : [arbiter, known];
  const coming = without(to, before);
  const leaving = without(before, to).reverse();
  const refused = checkArbiterScaling(cluster, to, arbiter, { coming, leaving, newArbiter, oldArbiter });
  if (refused !== undefined) return refused;
  // This includes an arbiter that has not joined yet.
  const members = { hasEtcd: true, arbiter: cluster.arbiter ?? newArbiter?.name };
  const arrived = [...coming, ...listOf(newArbiter)];
  return {
    name: 'scale-masters',
    purpose: purposeOf([before.length, known !== undefined], [to.length, arbiter !== undefined]),
    notFor: text(
      'If a master or the arbiter is lost, run `replace-master` or `replace-arbiter` first. Do not remove a member while another is unreachable.',
    ),
    needs: needsOf(arrived),
    newHosts: arrived,
    opening: instanceVariables({
      coming: arrived,
      leaving: [...listOf(oldArbiter), ...leaving],
      masters: [...before, ...coming],
      groups: [...(coming.length === 0 ? [] : ['master']), ...(newArbiter === undefined ? [] : ['arbiter'])],
    }),
    variables: ['coming'],
    steps: [
      checkPresentMembers(members),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      waitForEmptyQueue(),
      enableHighAvailability(),
      ...planArrivals(cluster, members, coming, newArbiter),
      ...(oldArbiter === undefined
        ? leaving.flatMap((host, i) =>
            planDeparture({ ...members, release: cluster.release }, [...to, ...leaving.slice(i + 1)], host, [
              checkRemainingArbiter(cluster, arbiter!, host),
            ]),
          )
        : planArbiterDeparture(cluster, to, leaving[0], oldArbiter)),
      ...(to.length === 1 ? [disableHighAvailability()] : []),
      waitForEmptyQueue('queue-after'),
    ],
    result: [...to, ...listOf(arbiter)].map(({ name }) => name),
    ...CLOSING_ADVICE,
  };
}

function listOf(host: RunbookHost | undefined): readonly RunbookHost[] {
  return host === undefined ? [] : [host];
}

/** Adds the masters one at a time. The arbiter is already a node by then, and joins etcd right after the last master. */
function planArrivals(
  cluster: DeckhouseRunbookCluster,
  members: Pick<DeckhouseRunbookCluster, 'arbiter' | 'hasEtcd'>,
  coming: readonly RunbookHost[],
  arbiter: RunbookHost | undefined,
): readonly Step[] {
  return [
    ...[...coming, ...listOf(arbiter)].flatMap((host) => [
      provideStaticHost(host),
      wipeHost(host),
      registerInstance(host),
    ]),
    ...(arbiter === undefined ? [] : [becomeNode(arbiter)]),
    ...(coming.length === 0 ? [] : [openMasterGroup()]),
    ...coming.flatMap((host) => [
      waitForEmptyQueue(`queue-${host.name}`),
      checkMembersBeforeJoin(members, host),
      takeInInstance(host),
      ...(arbiter === undefined ? [checkHostHealth(cluster, host)] : []),
    ]),
    ...(arbiter === undefined
      ? []
      : [
          ...(coming.length === 0 ? [waitForEmptyQueue(`queue-${arbiter.name}`)] : []),
          checkMembersBeforeJoin(members, arbiter),
          labelArbiter(arbiter),
          ...coming.map((host) => checkHostHealth(cluster, host)),
          checkArbiterHealth(cluster, arbiter),
        ]),
  ];
}

/**
 * Removes the arbiter and, when scaling to one master, also the second master. The arbiter goes first: if one of the
 * last two members is then lost, the other has both the data and an API server.
 */
function planArbiterDeparture(
  cluster: DeckhouseRunbookCluster,
  to: readonly RunbookHost[],
  second: RunbookHost | undefined,
  arbiter: RunbookHost,
): readonly Step[] {
  return [
    ...(second === undefined ? [] : [drain(second)]),
    waitForEmptyQueue(`queue-${arbiter.name}`),
    checkRemainingMasters(cluster, [...to, ...listOf(second)], arbiter),
    dismissArbiter(cluster, arbiter),
    ...(second === undefined
      ? []
      : [
          waitForEmptyQueue(`queue-${second.name}`),
          checkRemainingMasters(cluster, to, second),
          dismissMaster(cluster, second),
          releaseInstance(second),
          forgetInstance(second),
        ]),
    drain(arbiter),
    releaseInstance(arbiter),
    forgetArbiter(arbiter),
    checkMembers(cluster, { id: 'members-after', seconds: 60 }),
  ];
}

function checkArbiterScaling(
  cluster: DeckhouseRunbookCluster,
  to: readonly RunbookHost[],
  arbiter: RunbookHost | undefined,
  { coming, leaving, newArbiter, oldArbiter }: Moves,
): Refusal | undefined {
  const { masters, workers, release, bootstrapped } = cluster;
  if (!releaseHas(release, 'etcdArbiter')) return noArbiterHere('no runbook can add an arbiter to this cluster');
  if (arbiter !== undefined && to.length !== 2) {
    const instead = 'use two masters with the arbiter, or 1, 3, 5 or 7 without it';
    return createRejection(
      OPERATIONS.evenResult,
      `the cluster would have ${to.length} masters and an arbiter`,
      instead,
    );
  }
  const all = [...masters, ...workers];
  const arrived = [...coming, ...listOf(newArbiter)];
  const moved = arrived.find(({ name }) => all.some((host) => host.name === name));
  if (moved !== undefined) {
    const instead = 'use another machine: Deckhouse cannot move a StaticInstance to another group';
    return createRejection(OPERATIONS.notServed, `${moved.name} has another role in the cluster`, instead);
  }
  if (newArbiter !== undefined && oldArbiter !== undefined) {
    const instead = 'scale to three masters first, then add the new arbiter in a second change';
    return createRejection(OPERATIONS.notServed, 'Deckhouse stops working with two arbiters', instead);
  }
  if (oldArbiter !== undefined && bootstrapped.includes(oldArbiter.name)) {
    return createRejection(
      OPERATIONS.notServed,
      `${oldArbiter.name} has no StaticInstance, so Deckhouse cannot clean it`,
      'follow the documentation of your release, and run status.sh after each step',
    );
  }
  return (
    checkMasterChange(cluster, [...to, ...listOf(arbiter)], arrived, [...leaving, ...listOf(oldArbiter)]) ??
    checkStaticScaling(cluster, coming, leaving)
  );
}

/** The refusal for a cluster that cannot have an arbiter. */
export function noArbiterHere(reason: string): Refusal {
  const instead = 'use 1, 3, 5 or 7 masters; Deckhouse supports an arbiter on static hosts from 1.75';
  return createRejection(OPERATIONS.notServed, reason, instead);
}

type Form = readonly [masters: number, hasArbiter: boolean];

function purposeOf(from: Form, to: Form): RunbookText {
  const form = ([count, hasArbiter]: Form): RunbookText => {
    // A cluster with two masters always has an arbiter.
    if (hasArbiter) return text('2 masters and an arbiter');
    if (count === 1) return text('1 master');
    return count < 5 ? text('3 masters') : text('{count} masters', { count });
  };
  return text('Scales the cluster from {from} to {to}.', { from: form(from), to: form(to) });
}
