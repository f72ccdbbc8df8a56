import { OPERATIONS } from '../../../runbooks/codes';
import type { RunbookHost } from '../../../runbooks/host';
import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { refusal } from '../../../runbooks/refusal';
import type { Step } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { changeOfMasters, refusalOfMasters } from '../../../runbooks/steps/masters';
import { membersAnswer, membersAnswerBeforeJoin, presentMembersAnswer } from '../../../runbooks/steps/members';
import { drain, rightKubectl } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { highAvailabilityOff, highAvailabilityOn, hostWorks, queueEmpty, remainingWork } from '../steps/checks';
import {
  ACCEPT,
  announceInstance,
  dismissMaster,
  wipeHost,
  forgetInstance,
  giveBackInstance,
  instanceVariables,
  needsOf,
  openMasterGroup,
  provideStaticHost,
  takeInInstance,
} from '../steps/static-instances';

/** Warns against changing the masters while one is lost. */
export const NOT_WHILE_LOST = text(
  'While a master is lost: bring it back first. Do not remove a master while another is unreachable.',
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
  const refused = refusalOfMasters(cluster, to, coming, leaving) ?? refusalOfInstances(cluster, coming, leaving);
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
      presentMembersAnswer(cluster),
      findTools(['serving']),
      backUp(cluster),
      rightKubectl(),
      queueEmpty(),
      highAvailabilityOn(),
      ...(coming.length === 0 ? [] : arrivals(cluster, coming)),
      ...leaving.flatMap((host, i) => departure(cluster, [...to, ...leaving.slice(i + 1)], host)),
      ...(to.length === 1 ? [highAvailabilityOff()] : []),
      queueEmpty('queue-after'),
    ],
    result: to.map(({ name }) => name),
    afterwards: ACCEPT,
  };
}

/** All machines are prepared before the first one joins. */
function arrivals(cluster: DeckhouseRunbookCluster, coming: readonly RunbookHost[]): readonly Step[] {
  return [
    ...coming.flatMap((host) => [provideStaticHost(host), wipeHost(host), announceInstance(host)]),
    openMasterGroup(),
    ...coming.flatMap((host) => [
      queueEmpty(`queue-${host.name}`),
      membersAnswerBeforeJoin(cluster, host),
      takeInInstance(host),
      hostWorks(cluster, host),
    ]),
  ];
}

/**
 * Removes a master, after checking each remaining master.
 *
 * @param more Additional checks before the removal.
 */
export function departure(
  cluster: Pick<DeckhouseRunbookCluster, 'arbiter' | 'hasEtcd' | 'release'>,
  remaining: readonly RunbookHost[],
  host: RunbookHost,
  more: readonly Step[] = [],
): readonly Step[] {
  return [
    queueEmpty(`queue-${host.name}`),
    remainingWork(cluster, remaining, host),
    ...more,
    dismissMaster(cluster, host),
    drain(host),
    giveBackInstance(host),
    forgetInstance(host),
    membersAnswer(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
  ];
}

/** Why Deckhouse cannot add or remove these static masters; undefined if it can. */
export function refusalOfInstances(
  { workers, bootstrapped }: DeckhouseRunbookCluster,
  coming: readonly RunbookHost[],
  leaving: readonly RunbookHost[],
): Refusal | undefined {
  if (coming.length > 0 && leaving.length > 0) {
    const instead = 'add the new masters first, and remove the others in a second change';
    return refusal(OPERATIONS.notServed, 'Deckhouse cannot add and remove masters in one operation', instead);
  }
  const worker = coming.find(({ name }) => workers.some((host) => host.name === name));
  if (worker !== undefined) {
    const instead = 'take it out of the cluster first: Deckhouse cannot move a StaticInstance to another group';
    return refusal(OPERATIONS.notServed, `${worker.name} is a worker`, instead);
  }
  const first = leaving.find(({ name }) => bootstrapped.includes(name));
  if (first === undefined) return undefined;
  return refusal(
    OPERATIONS.notServed,
    `${first.name} has no StaticInstance, so Deckhouse cannot clean it`,
    'keep it, and remove another one',
  );
}
