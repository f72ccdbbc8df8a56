import type { Procedure } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import type { Machine } from '../../runbooks/step';
import { backUp, findTools } from '../../runbooks/steps/backup';
import { checkLostMaster, deadMaster, lostCases, NEW_ADDRESS, otherLostMasters } from '../../runbooks/steps/lost';
import {
  checkOtherMembers,
  END_IF_IT_WORKS,
  findOthers,
  removeLostMember,
  removeOthersLost,
  waitForSilence,
} from '../../runbooks/steps/members';
import { checkMemberHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import type { EtcdRunbookCluster } from './cluster';
import { newMember } from './new-member';

/** The follow-up if a member's address may have changed, because the API servers have a list of the addresses. */
export const NEW_LIST_OF_MEMBERS = text(
  'If an address was added or removed, the API servers need the new member list: run `change-etcd-servers` for each cluster that uses this etcd.',
);

/**
 * Replaces a permanently lost member, with the same name and the same or a new address.
 *
 * @param dead The name of its host. If undefined, it is named when the script is run.
 */
export function replaceMaster(cluster: EtcdRunbookCluster, dead?: string): Procedure | Refusal {
  const refused = checkLostMaster(cluster, dead);
  if (refused !== undefined) return refused;
  const machine: Machine = { name: '$dead', address: '$dead_address' };
  return {
    name: 'replace-master',
    purpose: text('Replaces a master that is lost permanently.'),
    notFor: text(
      'If the master is healthy, reboot it with `restart-masters` or recreate it with `rebuild-masters`. If quorum is lost, use `recover-quorum`.',
    ),
    needs: text(
      'A replacement machine. The old one must be powered off or have its disk wiped. A failed disk must be replaced.',
    ),
    options: [deadMaster(dead), ...otherLostMasters(cluster), NEW_ADDRESS],
    opening: ['dead_address=$(new_address= && address_of "$dead")', findOthers(cluster), END_IF_IT_WORKS].join('\n'),
    variables: ['dead_address', 'lost_addresses'],
    steps: [
      checkOtherMembers(cluster, machine),
      findTools(['serving']),
      backUp(cluster),
      waitForSilence(cluster, machine),
      ...removeOthersLost(cluster),
      removeLostMember(cluster, machine),
      ...newMember(cluster, machine),
      checkMemberHealth(cluster, machine),
    ],
    cases: lostCases(cluster, dead),
    afterwards: NEW_LIST_OF_MEMBERS,
  };
}
