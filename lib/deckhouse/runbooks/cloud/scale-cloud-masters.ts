import { OPERATIONS } from '../../../runbooks/codes';
import type { RunbookHost } from '../../../runbooks/host';
import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { withQuota } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { changeOfMasters, checkMasterChange } from '../../../runbooks/steps/masters';
import { checkMembers, checkPresentMembers, whileMember } from '../../../runbooks/steps/members';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import {
  checkHostHealth,
  checkRemainingMasters,
  disableHighAvailability,
  enableHighAvailability,
  waitForEmptyQueue,
} from '../steps/checks';
import { INSTALLER, Installer } from '../steps/installer';
import { CLOSING_ADVICE } from '../steps/static-instances';
import { checkConverged, leaveByConverge, moveLeadership, setReplicas, waitForNewMaster } from './converge';
import { withoutConverger } from './converger';
import { withProviderForm } from './provider-form';

/**
 * Adds or removes masters of a Deckhouse cloud cluster. dhctl makes the change, and the runbook checks when it is safe:
 * Deckhouse is idle, each of the other masters is healthy, and one of them is the etcd leader. A converge checks none
 * of this.
 *
 * @param to The final masters.
 * @param addresses Their public addresses, if they have any.
 */
export function scaleCloudMasters(
  cluster: DeckhouseRunbookCluster,
  to: readonly RunbookHost[],
  addresses?: readonly string[],
): Procedure | Refusal {
  const { masters } = cluster;
  const coming = without(to, masters);
  const leaving = without(masters, to).reverse();
  const refused = checkMasterChange(cluster, to, coming, leaving) ?? checkDhctlScaling(masters, coming, leaving);
  if (refused !== undefined) return refused;
  const names = leaving.map(({ name }) => name).join(' ');
  const planned = [...coming, ...leaving];
  const installer = new Installer(cluster, [...without(masters, leaving), ...coming], planned);
  return withProviderForm(cluster, {
    name: 'scale-masters',
    purpose: changeOfMasters(masters.length, to.length),
    notFor: text(
      'If a master is lost or broken, fix it first. Otherwise `dhctl converge` would remove the healthy masters.',
    ),
    needs: withQuota(
      text(
        '{installer} Apply the other manifests of the change first, and pause any GitOps controller that applies them.',
        { installer: INSTALLER },
      ),
    ),
    newHosts: coming,
    opening: `avoid='${names}' leaving=(${names})\n${installer.opening}`,
    variables: ['coming'],
    steps: [
      checkPresentMembers(cluster),
      findTools(['serving']),
      backUp(cluster),
      waitForEmptyQueue(),
      ...withoutConverger(
        [
          enableHighAvailability(),
          installer.edits(setReplicas(cluster, to.length, addresses)),
          ...coming.flatMap((host) => [
            installer.converges(waitForNewMaster(host, coming)),
            checkHostHealth(cluster, host),
          ]),
          ...leaving.flatMap((host, i) => [
            waitForEmptyQueue(`queue-${host.name}`),
            checkRemainingMasters(cluster, [...to, ...leaving.slice(i + 1)], host),
            whileMember(moveLeadership(cluster, host)),
            installer.converges(leaveByConverge(host, leaving)),
            checkMembers(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
          ]),
          ...(to.length === 1 ? [disableHighAvailability()] : []),
        ],
        installer.checks(checkConverged(leaving.length === 0 ? 'create' : 'delete', planned)),
      ),
      waitForEmptyQueue('queue-after'),
    ],
    result: to.map(({ name }) => name),
    ...CLOSING_ADVICE,
  });
}

/** dhctl numbers its masters: it can only add the next numbers and remove the last ones. */
function checkDhctlScaling(
  masters: readonly RunbookHost[],
  coming: readonly RunbookHost[],
  leaving: readonly RunbookHost[],
): Refusal | undefined {
  const numberOf = ({ name }: RunbookHost): number => Number(/-(\d+)$/.exec(name)?.[1]);
  const staying = masters.filter((host) => !leaving.includes(host));
  const last = Math.max(...staying.map(numberOf));
  const wrong = [...coming, ...leaving].find((host) => !(numberOf(host) > last));
  if (wrong === undefined && (coming.length === 0 || leaving.length === 0)) return undefined;
  const instead = 'keep the masters with the lowest numbers, and add or remove those after them';
  const { name } = wrong ?? coming[0]!;
  return createRejection(
    OPERATIONS.notServed,
    `dhctl adds and removes masters in index order, and ${name} is not next`,
    instead,
  );
}
