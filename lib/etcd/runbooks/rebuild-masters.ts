import type { Procedure } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import { backUp, findTools } from '../../runbooks/steps/backup';
import { checkMembersExceptOne } from '../../runbooks/steps/members';
import {
  giveUpMember,
  onlyMasterRejection,
  rebuildMachine,
  SINCE_IS_PAST,
  SINCE_NEW_IMAGE,
} from '../../runbooks/steps/rebuild';
import { checkMemberHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import type { EtcdRunbookCluster } from './cluster';
import { newMachine, newMember } from './new-member';

/** Replaces the machines of all members, one at a time, for a new operating system image or new hardware. */
export function rebuildMasters(cluster: EtcdRunbookCluster): Procedure | Refusal {
  const { masters } = cluster;
  if (masters.length === 1) return onlyMasterRejection(cluster);
  return {
    name: 'rebuild-masters',
    purpose: text('Rebuilds all masters from a new OS image, one at a time.'),
    notFor: text(
      'If a master is lost, use `replace-master`. To boot a new kernel of the same OS, use `restart-masters`.',
    ),
    needs: text(
      'The new image, tested on another machine. With three masters, the other two must stay up while one is rebuilt, so have everything ready before you begin.',
    ),
    options: [SINCE_NEW_IMAGE],
    opening: SINCE_IS_PAST,
    steps: [
      checkMembersExceptOne(cluster),
      findTools(['serving']),
      backUp(cluster),
      ...masters.flatMap((host) => [
        giveUpMember(cluster, host),
        ...newMember(cluster, host, rebuildMachine(newMachine(cluster, host))),
        checkMemberHealth(cluster, host, true),
      ]),
    ],
  };
}
