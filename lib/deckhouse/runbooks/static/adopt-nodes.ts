import { BashFile } from '../../../runbooks/bash-file';
import { OPERATIONS } from '../../../runbooks/codes';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { checkMembers } from '../../../runbooks/steps/members';
import { checkKubectlTarget } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import { firstReleaseWith, releaseHas } from '../../release-features';
import type { DeckhouseRunbookCluster } from '../cluster';
import { waitForEmptyQueue } from '../steps/checks';
import { freeReserve, keepReserve } from '../steps/reserve';
import source from './adopt-nodes.sh';

const BASH = new BashFile(source);

/**
 * Hands existing static nodes over to Deckhouse unchanged, one at a time.
 *
 * @param nodes The node names. If undefined, one is given when the script is run.
 * @param credentials The name of the SSHCredentials that Deckhouse uses to reach them.
 */
export function adoptNodes(
  cluster: DeckhouseRunbookCluster,
  nodes: readonly string[] | undefined,
  credentials: string,
): Procedure | Refusal {
  const { masterNames, workers, bootstrapped } = cluster;
  const managed = masterNames.filter((name) => !bootstrapped.includes(name));
  const known = [...masterNames, ...workers.map(({ name }) => name)].filter((name) => !managed.includes(name));
  const refused = checkAdoption(cluster, nodes, known);
  if (refused !== undefined) return refused;
  const machines = (nodes ?? ['$node']).map((name) => ({ name, address: '' }));
  return {
    name: 'adopt-nodes',
    purpose: text('Puts static nodes that were set up by hand or by dhctl under Deckhouse management.'),
    notFor: text('For a machine that is not a node yet: create a StaticInstance, and Deckhouse sets it up.'),
    needs: text(
      'SSHCredentials for the host in the cluster. Pause any GitOps controller that applies the manifests: it would lower the group count again, and Deckhouse would wipe a machine.',
    ),
    options: [
      ...(nodes === undefined
        ? [{ name: 'node', type: 'host' as const, hosts: known, help: text('the node to adopt') }]
        : []),
      {
        name: 'credentials',
        type: 'word' as const,
        otherwise: credentials,
        help: text('the name of its SSHCredentials (default: {credentials})', { credentials }),
      },
    ],
    steps: [
      checkMembers(cluster),
      checkKubectlTarget(),
      waitForEmptyQueue(),
      ...machines.flatMap((machine) => [
        canBeAdopted(machine),
        keepReserve(machine, BASH.lines('unless_adopted')),
        groupHasSelector(machine),
        registerNode(machine),
        makeRoom(machine),
        isAdopted(machine),
      ]),
      waitForEmptyQueue('queue-after'),
      freeReserve(),
      checkMembers(cluster, { id: 'members-after', seconds: 60 }),
    ],
    ...(nodes === undefined ? { cases: known.map((name) => ({ binding: { $node: [name] }, lost: [] })) } : {}),
    afterwards: text(
      'Set `bootstrapped: false` for the host in the program and run `kvorum accept` before you apply its manifests again. Then resume the GitOps controller.',
    ),
  };
}

function checkAdoption(
  { masters, workers, release }: DeckhouseRunbookCluster,
  nodes: readonly string[] | undefined,
  known: readonly string[],
): Refusal | undefined {
  if (!releaseHas(release, 'safeAdoption')) {
    const reason = `Deckhouse ${release} wipes a machine some time after adopting it`;
    return createRejection(
      OPERATIONS.notServed,
      reason,
      `upgrade to ${firstReleaseWith('safeAdoption')} or later first`,
    );
  }
  const other = nodes?.find((name) => !known.includes(name));
  if (known.length > 0 && other === undefined) return undefined;
  if (other !== undefined && ![...masters, ...workers].some(({ name }) => name === other)) {
    return createRejection(
      OPERATIONS.unknownHost,
      `the cluster has no host ${other}`,
      `name one of ${known.join(', ')}`,
    );
  }
  const reason = `${other ?? 'each master'} has a StaticInstance`;
  return createRejection(OPERATIONS.nothingToDo, reason, 'Deckhouse manages it already');
}

/** Checks that Deckhouse can adopt the node as it is, and that its group is not missing another machine. */
function canBeAdopted(machine: Machine): Step {
  return {
    ...BASH.step('can_be_adopted'),
    id: stepId('node', machine),
    title: text('The node can be adopted'),
    hosts: [machine.name],
    expect: text(
      'The node is Ready and has a group. The SSHCredentials exist, and the group count does not exceed its number of running StaticInstances.',
    ),
    look: 'kubectl get nodes -L node.deckhouse.io/group && kubectl get nodegroups,staticinstances,sshcredentials',
    seconds: 30,
    back: text('nothing was changed by this step'),
    effects: [],
  };
}

/**
 * Ensures that the group selects its machines by label. A selector can be set only once, and never on a group that
 * already has machines without one.
 */
function groupHasSelector(machine: Machine): Step {
  return {
    ...BASH.step('group_has_selector'),
    id: stepId('selector', machine),
    title: text('The group selects its machines by a label'),
    hosts: [machine.name],
    expect: text('A selector is set. A group that has machines already is left unchanged.'),
    look: "kubectl get nodegroups -o 'custom-columns=NAME:.metadata.name,SELECTOR:.spec.staticInstances.labelSelector'",
    seconds: 60,
    back: text('not needed: the selector matches no machines yet'),
    effects: [],
  };
}

/**
 * Registers the machine with Deckhouse as an existing node. An annotation records the node's UID, which would change if
 * the node were set up again.
 */
function registerNode(machine: Machine): Step {
  return {
    ...BASH.step('announce_node'),
    id: stepId('instance', machine),
    title: text('The node has a StaticInstance'),
    hosts: [machine.name],
    expect: text('It is listed.'),
    look: 'kubectl get staticinstances',
    seconds: 60,
    back: text('delete the StaticInstance while its phase is `Pending`'),
    effects: [],
  };
}

/** Sets the group's count to one more than its current number of machines. */
function makeRoom(machine: Machine): Step {
  return {
    ...BASH.step('make_room'),
    id: stepId('count', machine),
    title: text('The group count includes the node'),
    hosts: [machine.name],
    expect: text('The count is one more than the number of running StaticInstances in the group.'),
    look: "kubectl get nodegroups -o 'custom-columns=NAME:.metadata.name,COUNT:.spec.staticInstances.count'",
    seconds: 60,
    back: text(
      'label the StaticInstance with node.deckhouse.io/allow-bootstrap=false, delete it while it is `Pending`, and lower the count',
    ),
    effects: [],
  };
}

/** Checks that Deckhouse manages the machine and has not set it up again. */
function isAdopted(machine: Machine): Step {
  return {
    ...BASH.step('is_adopted'),
    id: stepId('adopted', machine),
    title: text('Deckhouse manages the machine, and the node is the same object as before'),
    hosts: [machine.name],
    expect: text('The phase is `Running`, and the age of the node is not reset.'),
    look: 'kubectl get staticinstances && kubectl get nodes',
    seconds: 600,
    back: text('not needed. To take it out of the cluster, run `remove-nodes`'),
    effects: [],
  };
}
