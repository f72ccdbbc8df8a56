import { OPERATIONS } from '../../../runbooks/codes';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Machine, Step } from '../../../runbooks/step';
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
import { checkKubectlTarget } from '../../../runbooks/steps/nodes';
import type { RunbookText } from '../../../runbooks/text';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { checkHostHealth, waitForEmptyQueue } from '../steps/checks';
import {
  allowBootstrap,
  askForStaticInstance,
  makeRoomInGroup,
  releaseAndForget,
  removeBootstrapLabel,
} from '../steps/lost-machines';
import { provideStaticHost, wipeHost } from '../steps/static-instances';

/**
 * Replaces a lost Deckhouse master with a machine that has the same name and address, which a StaticInstance cannot
 * change.
 *
 * @param dead The lost master's name. If undefined, it is given when the script is run.
 */
export function replaceStaticMaster(cluster: DeckhouseRunbookCluster, dead?: string): Procedure | Refusal {
  const refused = checkLostMaster(cluster, dead);
  if (refused !== undefined) return refused;
  const { mastersWithApi } = cluster;
  if (dead !== undefined && !mastersWithApi.includes(dead)) {
    return createRejection(OPERATIONS.notServed, `${dead} is the etcd arbiter`, 'replace-arbiter');
  }
  const machine: Machine = { name: '$dead', address: '$dead_address' };
  return {
    name: 'replace-master',
    purpose: text('Replaces a master that is lost permanently.'),
    notFor: text(
      'If the master is healthy, reboot it with `restart-masters`. If quorum is lost, use `recover-quorum`.',
    ),
    needs: text(
      'A machine with the same address. The old one must be powered off or have its disk wiped. A failed disk must be replaced.',
    ),
    options: [deadMaster(dead), ...otherLostMasters(cluster)],
    opening: [
      'dead_address=$(address_of "$dead")',
      'new_address=$dead_address',
      `managed=(${mastersWithApi.join(' ')})`,
      findOthers(cluster),
      END_IF_IT_WORKS,
    ].join('\n'),
    variables: ['dead_address', 'new_address', 'lost_addresses'],
    steps: [
      ...giveNewMachine(cluster, machine),
      makeRoomInGroup(),
      allowBootstrap(machine),
      checkHostHealth(cluster, machine),
      removeBootstrapLabel(machine),
      waitForEmptyQueue('queue-after'),
    ],
    cases: lostCases(cluster, dead).filter(({ lost }) => lost.every((name) => mastersWithApi.includes(name))),
  };
}

/**
 * The steps that give a lost host a new machine. The machine has not joined the cluster yet.
 *
 * @param instance The expected state of its StaticInstance. Default: that of a master.
 */
export function giveNewMachine(
  cluster: DeckhouseRunbookCluster,
  machine: Machine,
  instance?: RunbookText,
): readonly Step[] {
  return [
    checkOtherMembers(cluster, machine),
    findTools(['serving']),
    backUpBeforeRepair(cluster, 1),
    checkKubectlTarget(),
    waitForSilence(cluster, machine),
    ...removeOthersLost(cluster),
    removeLostMember(cluster, machine),
    ...releaseAndForget(machine),
    waitForEmptyQueue(),
    provideStaticHost(machine),
    askForStaticInstance(machine, instance),
    wipeHost(machine),
    checkMembersBeforeJoin(cluster, machine),
  ];
}
