import { OPERATIONS } from '../../../runbooks/codes';
import type { RunbookHost } from '../../../runbooks/host';
import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Step } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { changeOfMasters, checkMasterChange } from '../../../runbooks/steps/masters';
import { checkMembers, checkMembersBeforeJoin, checkPresentMembers } from '../../../runbooks/steps/members';
import { checkKubectlTarget, drain } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import {
  checkHostHealth,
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

/** Warns against changing the masters while one is lost. */
export const NOT_WHILE_LOST = text(
  'If a master is lost, bring it back first. Do not remove a master while another is unreachable.',
);

/**
 * Adds or removes masters of a static Deckhouse cluster, one StaticInstance at a time.
 *
 * @param to The final masters.
 */
export function scaleStaticMasters(cluster: DeckhouseRunbookCluster, to: readonly RunbookHost[]): Procedure | Refusal {
  const { masters } = cluster;
  const coming = without(to, masters);
  // The newest master is removed first, as in a cloud.
  const leaving = without(masters, to).reverse();
  const refused = checkMasterChange(cluster, to, coming, leaving) ?? checkStaticScaling(cluster, coming, leaving);
  if (refused !== undefined) return refused;
  return {
    name: 'scale-masters',
    purpose: changeOfMasters(masters.length, to.length),
    notFor: NOT_WHILE_LOST,
    needs: needsOf(coming),
    newHosts: coming,
    opening: instanceVariables({ coming, leaving, masters: [...masters, ...coming], groups: ['master'] }),
    variables: ['coming'],
    steps: [
      checkPresentMembers(cluster),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      waitForEmptyQueue(),
      enableHighAvailability(),
      ...(coming.length === 0 ? [] : planArrivals(cluster, coming)),
      ...leaving.flatMap((host, i) => planDeparture(cluster, [...to, ...leaving.slice(i + 1)], host)),
      ...(to.length === 1 ? [disableHighAvailability()] : []),
      waitForEmptyQueue('queue-after'),
    ],
    result: to.map(({ name }) => name),
    ...CLOSING_ADVICE,
  };
}

/** All machines are prepared before the first one joins. */
function planArrivals(cluster: DeckhouseRunbookCluster, coming: readonly RunbookHost[]): readonly Step[] {
  return [
    ...coming.flatMap((host) => [provideStaticHost(host), wipeHost(host), registerInstance(host)]),
    openMasterGroup(),
    ...coming.flatMap((host) => [
      waitForEmptyQueue(`queue-${host.name}`),
      checkMembersBeforeJoin(cluster, host),
      takeInInstance(host),
      checkHostHealth(cluster, host),
    ]),
  ];
}

/**
 * Removes a master, after checking each remaining master.
 *
 * @param more Additional checks before the removal.
 */
export function planDeparture(
  cluster: Pick<DeckhouseRunbookCluster, 'arbiter' | 'hasEtcd' | 'release'>,
  remaining: readonly RunbookHost[],
  host: RunbookHost,
  more: readonly Step[] = [],
): readonly Step[] {
  return [
    waitForEmptyQueue(`queue-${host.name}`),
    checkRemainingMasters(cluster, remaining, host),
    ...more,
    dismissMaster(cluster, host),
    drain(host),
    releaseInstance(host),
    forgetInstance(host),
    checkMembers(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
  ];
}

/** Why Deckhouse cannot add or remove these static masters; undefined if it can. */
export function checkStaticScaling(
  { workers, bootstrapped }: DeckhouseRunbookCluster,
  coming: readonly RunbookHost[],
  leaving: readonly RunbookHost[],
): Refusal | undefined {
  if (coming.length > 0 && leaving.length > 0) {
    const instead = 'add the new masters first, and remove the others in a second change';
    return createRejection(OPERATIONS.notServed, 'Deckhouse cannot add and remove masters in one operation', instead);
  }
  const worker = coming.find(({ name }) => workers.some((host) => host.name === name));
  if (worker !== undefined) {
    const instead = 'take it out of the cluster first: Deckhouse cannot move a StaticInstance to another group';
    return createRejection(OPERATIONS.notServed, `${worker.name} is a worker`, instead);
  }
  const first = leaving.find(({ name }) => bootstrapped.includes(name));
  if (first === undefined) return undefined;
  return createRejection(
    OPERATIONS.notServed,
    `${first.name} has no StaticInstance, so Deckhouse cannot clean it`,
    'keep this master, and remove another one',
  );
}
