import type { RunbookCluster } from '../cluster';
import type { RunbookHost } from '../host';
import { without } from '../host';
import type { Procedure } from '../procedure';
import { ONLY_ACCESS, requireNoAlerts } from '../procedure';
import type { Refusal } from '../refusal';
import type { Machine, Step } from '../step';
import { backUp, backUpBeforeRepair, findTools } from '../steps/backup';
import { checkLostMaster, deadMaster, lostCases, NEW_ADDRESS, otherLostMasters } from '../steps/lost';
import { changeOfMasters, checkMasterChange } from '../steps/masters';
import {
  checkMembers,
  checkMembersExceptOne,
  checkOtherMembers,
  checkPresentMembers,
  END_IF_IT_WORKS,
  findOthers,
  removeLostMember,
  removeOthersLost,
  waitForSilence,
} from '../steps/members';
import { checkKubectlTarget } from '../steps/nodes';
import { onlyMasterRejection, SINCE_IS_PAST, SINCE_NEW_IMAGE } from '../steps/rebuild';
import type { RunbookText } from '../text';
import { text } from '../text';

/** The steps for one master. They differ between kubeadm and an external etcd. */
type MasterSteps = (machine: Machine) => readonly Step[];

interface Replacement extends Pick<Procedure, 'afterwards'> {
  /** The steps after the lost member is removed. */
  readonly rejoin: MasterSteps;
  /** Code that validates the options. */
  readonly optionChecks?: readonly string[];
}

interface Scaling extends Pick<Procedure, 'afterwards'> {
  readonly add: MasterSteps;
  /** The steps after all masters are added, and before the first is removed. */
  readonly prepareRemoval?: (leaving: readonly Machine[]) => readonly Step[];
  readonly remove: MasterSteps;
}

/**
 * Replaces a permanently lost master, keeping its name, with the same or a new address.
 *
 * @param dead The lost master's name. If undefined, it is given when the script is run.
 */
export function replaceMasterWith(
  cluster: RunbookCluster,
  dead: string | undefined,
  { rejoin, optionChecks = [], ...rest }: Replacement,
): Procedure | Refusal {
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
      ...optionChecks,
      findOthers(cluster),
      END_IF_IT_WORKS,
    ].join('\n'),
    variables: ['dead_address', 'lost_addresses'],
    steps: [
      checkOtherMembers(cluster, machine),
      ...prepare(cluster, backUpBeforeRepair(cluster, 1)),
      waitForSilence(cluster, machine),
      ...removeOthersLost(cluster),
      removeLostMember(cluster, machine),
      ...rejoin(machine),
    ],
    cases: lostCases(cluster, dead),
    ...rest,
  };
}

/** Recreates all master machines, one at a time, with a different OS image or hardware. */
export function rebuildMastersWith(cluster: RunbookCluster, rebuild: MasterSteps): Procedure | Refusal {
  const { masters } = cluster;
  if (masters.length === 1) return onlyMasterRejection(cluster);
  return {
    name: 'rebuild-masters',
    purpose: text('Rebuilds all masters from a new OS image, one at a time.'),
    notFor: text(
      'If a master is lost, use `replace-master`. To boot a new kernel of the same OS, use `restart-masters`.',
    ),
    needs: needsOf(
      cluster,
      text(
        'The new image, tested on another machine. With three masters, the other two must stay up while one is rebuilt, so have everything ready before you begin.',
      ),
    ),
    options: [SINCE_NEW_IMAGE],
    opening: SINCE_IS_PAST,
    steps: [checkMembersExceptOne(cluster), ...prepare(cluster), ...masters.flatMap((host) => rebuild(host))],
  };
}

/**
 * Adds masters, then removes others, one at a time.
 *
 * @param to The final masters.
 */
export function scaleMastersWith(
  cluster: RunbookCluster,
  to: readonly RunbookHost[],
  { add, prepareRemoval, remove, ...rest }: Scaling,
): Procedure | Refusal {
  const { masters } = cluster;
  const coming = without(to, masters);
  const leaving = without(masters, to);
  const refused = checkMasterChange(cluster, to, coming, leaving);
  if (refused !== undefined) return refused;
  return {
    name: 'scale-masters',
    purpose: changeOfMasters(masters.length, to.length),
    notFor: text('If a master is lost, `replace-master` comes first.'),
    needs: needsOf(
      cluster,
      coming.length === 0
        ? ONLY_ACCESS
        : text('Machines for {names}.', { names: coming.map(({ name }) => name).join(', ') }),
    ),
    newHosts: coming,
    opening: [
      `avoid='${leaving.map(({ name }) => name).join(' ')}'`,
      `coming='${coming.map(({ address }) => address).join(' ')}'`,
    ].join('\n'),
    variables: ['coming'],
    steps: [
      checkPresentMembers(cluster),
      ...prepare(cluster),
      ...coming.flatMap((host) => add(host)),
      ...(coming.length === 0 ? [] : [checkMembers(cluster, { id: 'members-after', seconds: 60 })]),
      ...(prepareRemoval?.(leaving) ?? []),
      ...leaving.flatMap((host) => [
        ...remove(host),
        checkMembers(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
      ]),
    ],
    result: to.map(({ name }) => name),
    ...rest,
  };
}

function prepare(cluster: RunbookCluster, backup = backUp(cluster)): readonly Step[] {
  return [findTools(['serving']), backup, ...(cluster.hasKubernetes ? [checkKubectlTarget()] : [])];
}

function needsOf({ hasKubernetes }: RunbookCluster, needs: RunbookText): RunbookText {
  return hasKubernetes ? requireNoAlerts(needs) : needs;
}
