import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import type { Machine } from '../../../runbooks/step';
import { backUpBeforeRepair, findTools } from '../../../runbooks/steps/backup';
import { checkLostMaster, deadMaster, lostCases, otherLostMasters } from '../../../runbooks/steps/lost';
import {
  checkMembersBeforeJoin,
  checkOtherMembers,
  END_IF_IT_WORKS,
  findOthers,
  removeLostMember,
  removeOthersLost,
  waitForSilence,
} from '../../../runbooks/steps/members';
import { checkKubectlTarget, forgetNode } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { checkHostHealth, waitForEmptyQueue } from '../steps/checks';
import { INSTALLER, Installer } from '../steps/installer';
import { askForNewMachine, requireSilentKubelet } from './converge';
import { pauseConverger, resumeConverger } from './converger';
import source from './replace-cloud-master.sh';

const BASH = new BashFile(source);

/**
 * Replaces a lost Deckhouse master in a cloud with a new machine that dhctl creates. Its address may change.
 *
 * @param dead The lost master's name. If undefined, it is given when the script is run.
 */
export function replaceCloudMaster(cluster: DeckhouseRunbookCluster, dead?: string): Procedure | Refusal {
  const refused = checkLostMaster(cluster, dead);
  if (refused !== undefined) return refused;
  const machine: Machine = { name: '$dead', address: '$dead_address' };
  const installer = new Installer(cluster, cluster.masters, []);
  return {
    name: 'replace-master',
    purpose: text('Replaces a master that is lost permanently.'),
    notFor: text(
      'If the master is healthy, reboot it with `restart-masters` or recreate it with `rebuild-masters`. If quorum is lost, use `recover-quorum`.',
    ),
    needs: text('The lost machine is powered off or deleted. {installer}', { installer: INSTALLER }),
    options: [deadMaster(dead), ...otherLostMasters(cluster)],
    opening: [findOthers(cluster), END_IF_IT_WORKS, BASH.lines('find_lost'), installer.opening].join('\n'),
    variables: ['dead_address', 'new_address', 'lost_addresses'],
    steps: [
      checkOtherMembers(cluster, machine),
      findTools(['serving']),
      backUpBeforeRepair(cluster, 1),
      checkKubectlTarget(),
      pauseConverger(),
      waitForSilence(cluster, machine),
      ...removeOthersLost(cluster),
      requireSilentKubelet(removeLostMember(cluster, machine)),
      requireSilentKubelet(forgetNode(machine)),
      waitForEmptyQueue(),
      checkMembersBeforeJoin(cluster, machine),
      installer.converges(askForNewMachine(machine)),
      checkHostHealth(cluster, machine),
      resumeConverger(),
      waitForEmptyQueue('queue-after'),
    ],
    cases: lostCases(cluster, dead),
  };
}
