import type { Procedure } from '../../../runbooks/procedure';
import { whileCalm } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { membersButOneAnswer } from '../../../runbooks/steps/members';
import { forgetNode, rightKubectl } from '../../../runbooks/steps/nodes';
import {
  giveUpMember,
  rebuildMachine,
  refusalOfOnlyMaster,
  SINCE_IS_PAST,
  SINCE_NEW_IMAGE,
  whileOld,
} from '../../../runbooks/steps/rebuild';
import { masterWorks } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { updateBalancers } from '../steps/installer-steps';
import { newMachine, newMaster } from '../steps/new-master';
import { withdraw } from './scale-masters';

/** Recreates all master machines, one at a time, with a different OS image or hardware. */
export function rebuildMasters(cluster: KubeadmRunbookCluster): Procedure | Refusal {
  const { masters } = cluster;
  if (masters.length === 1) return refusalOfOnlyMaster(cluster);
  return {
    name: 'rebuild-masters',
    purpose: text('Rebuilds all masters from a new OS image, one at a time.'),
    notFor: text('While a master is lost: `replace-master`. For a new kernel of the same system: `restart-masters`.'),
    needs: whileCalm(
      text(
        'The new image, tested on another machine. With three masters, both others must stay up while one is rebuilt: have everything ready before you begin.',
      ),
    ),
    options: [SINCE_NEW_IMAGE],
    opening: SINCE_IS_PAST,
    steps: [
      membersButOneAnswer(cluster),
      findTools(['serving']),
      backUp(cluster),
      rightKubectl(),
      ...masters.flatMap((host) => [
        ...withdraw(host).map(whileOld),
        giveUpMember(cluster, host),
        forgetNode(host),
        ...newMaster(cluster, host, rebuildMachine(newMachine(cluster, host))),
        masterWorks(cluster, host, true),
        ...updateBalancers(cluster, `balancers-${host.name}`),
      ]),
    ],
  };
}
