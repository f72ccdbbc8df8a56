import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import type { Machine } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { checkLostMaster, deadMaster, lostCases, NEW_ADDRESS, otherLostMasters } from '../../../runbooks/steps/lost';
import {
  checkOtherMembers,
  END_IF_IT_WORKS,
  findOthers,
  removeLostMember,
  removeOthersLost,
  waitForSilence,
} from '../../../runbooks/steps/members';
import { checkKubectlTarget, forgetNode } from '../../../runbooks/steps/nodes';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { CHECK_NEW_ADDRESS, updateBalancers } from '../steps/installer-steps';
import { newMaster } from '../steps/new-master';

/**
 * Replaces a permanently lost master, keeping its name, with the same or a new address.
 *
 * @param dead The lost master's name. If undefined, it is given when the script is run.
 */
export function replaceMaster(cluster: KubeadmRunbookCluster, dead?: string): Procedure | Refusal {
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
    // The old address is needed here, so `new_address` is cleared: `address_of` would return it once it is set.
    opening: [
      'dead_address=$(new_address= && address_of "$dead")',
      ...(cluster.installer === undefined ? [] : [CHECK_NEW_ADDRESS]),
      findOthers(cluster),
      END_IF_IT_WORKS,
    ].join('\n'),
    variables: ['dead_address', 'lost_addresses'],
    steps: [
      checkOtherMembers(cluster, machine),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      waitForSilence(cluster, machine),
      ...removeOthersLost(cluster),
      removeLostMember(cluster, machine),
      forgetNode(machine),
      ...newMaster(cluster, machine),
      checkMasterHealth(cluster, machine),
      ...updateBalancers(cluster),
    ],
    cases: lostCases(cluster, dead),
  };
}
