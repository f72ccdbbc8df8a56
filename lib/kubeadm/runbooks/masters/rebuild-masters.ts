import type { Procedure } from '../../../runbooks/procedure';
import { requireNoAlerts } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { checkMembersExceptOne } from '../../../runbooks/steps/members';
import { checkKubectlTarget, forgetNode } from '../../../runbooks/steps/nodes';
import {
  giveUpMember,
  onlyMasterRejection,
  rebuildMachine,
  SINCE_IS_PAST,
  SINCE_NEW_IMAGE,
  whileOld,
} from '../../../runbooks/steps/rebuild';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { updateBalancers } from '../steps/installer-steps';
import { newMachine, newMaster } from '../steps/new-master';
import { withdraw } from './scale-masters';

/** Recreates all master machines, one at a time, with a different OS image or hardware. */
export function rebuildMasters(cluster: KubeadmRunbookCluster): Procedure | Refusal {
  const { masters } = cluster;
  if (masters.length === 1) return onlyMasterRejection(cluster);
  return {
    name: 'rebuild-masters',
    purpose: text('Rebuilds all masters from a new OS image, one at a time.'),
    notFor: text(
      'If a master is lost, use `replace-master`. To boot a new kernel of the same OS, use `restart-masters`.',
    ),
    needs: requireNoAlerts(
      text(
        'The new image, tested on another machine. With three masters, the other two must stay up while one is rebuilt, so have everything ready before you begin.',
      ),
    ),
    options: [SINCE_NEW_IMAGE],
    opening: SINCE_IS_PAST,
    steps: [
      checkMembersExceptOne(cluster),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      ...masters.flatMap((host) => [
        ...withdraw(host).map(whileOld),
        giveUpMember(cluster, host),
        forgetNode(host),
        ...newMaster(cluster, host, rebuildMachine(newMachine(cluster, host))),
        checkMasterHealth(cluster, host, true),
        ...updateBalancers(cluster, `balancers-${host.name}`),
      ]),
    ],
  };
}
