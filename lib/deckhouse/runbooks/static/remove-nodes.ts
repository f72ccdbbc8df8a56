import { BashFile } from '../../../runbooks/bash-file';
import { OPERATIONS } from '../../../runbooks/codes';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { checkMembers } from '../../../runbooks/steps/members';
import { checkKubectlTarget, drain, forgetWorker } from '../../../runbooks/steps/nodes';
import { joinNames, text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { waitForEmptyQueue } from '../steps/checks';
import { freeReserve, keepReserve } from '../steps/reserve';
import { CLOSING_ADVICE, releaseInstance } from '../steps/static-instances';
import source from './remove-nodes.sh';

const BASH = new BashFile(source);

/**
 * Removes workers from a static Deckhouse cluster, one at a time, whether they were set up by Deckhouse or by hand.
 *
 * @param nodes The node names. If undefined, one is given when the script is run.
 */
export function removeNodes(
  cluster: DeckhouseRunbookCluster,
  nodes: readonly string[] | undefined,
): Procedure | Refusal {
  const known = cluster.workers.map(({ name }) => name);
  const other = nodes?.find((name) => !known.includes(name));
  if (known.length === 0 || other !== undefined) return unknownWorker(cluster, other);
  const machines = (nodes ?? ['$node']).map((name) => ({ name, address: '' }));
  const names = nodes === undefined ? undefined : joinNames(nodes);
  return {
    name: 'remove-nodes',
    purpose:
      names === undefined
        ? text('Removes a worker from the cluster and wipes its machine.')
        : machines.length === 1
          ? text('Removes {names} from the cluster and wipes the machine.', { names })
          : text('Removes {names} from the cluster and wipes the machines.', { names }),
    notFor: text(
      'To remove masters: `scale-masters`. For a machine that is permanently down, run `kubectl delete node` before this runbook.',
    ),
    needs: text(
      'Capacity for the Pods on the other workers. Pod data on local disks is lost: move replicated volumes first. Pause any GitOps controller that applies the manifests: it would revert these steps.',
    ),
    options:
      nodes === undefined ? [{ name: 'node', type: 'host', hosts: known, help: text('the worker to remove') }] : [],
    steps: [
      checkMembers(cluster),
      checkKubectlTarget(),
      waitForEmptyQueue(),
      ...machines.flatMap((machine) => [
        isWorker(machine),
        drain(machine),
        // If the node has no StaticInstance, Deckhouse does not look for a replacement.
        keepReserve(machine, BASH.lines('unless_managed')),
        recordGroup(machine),
        releaseWorker(machine),
        cleanUpWorker(machine),
        forgetWorker(machine),
        lowerCount(machine),
        waitForEmptyQueue(stepId('queue-after', machine)),
        forgetWorkerInstance(machine),
      ]),
      freeReserve(),
    ],
    ...(nodes === undefined ? { cases: known.map((name) => ({ binding: { $node: [name] }, lost: [] })) } : {}),
    ...CLOSING_ADVICE,
  };
}

function unknownWorker({ masterNames, workers }: DeckhouseRunbookCluster, name: string | undefined): Refusal {
  if (name !== undefined && masterNames.includes(name)) {
    return createRejection(OPERATIONS.unknownHost, `${name} is a master, not a worker`, 'remove it with scale-masters');
  }
  const reason =
    name === undefined ? 'the cluster has no workers with addresses' : `the cluster has no worker named ${name}`;
  const known = workers.map((host) => host.name).join(', ');
  return createRejection(
    OPERATIONS.unknownHost,
    reason,
    known === '' ? 'name them in `workers` of the cluster' : `name one of ${known}`,
  );
}

/** Checks that the host is a worker, because the following steps wipe it. */
function isWorker(machine: Machine): Step {
  return {
    ...BASH.step('worker'),
    id: stepId('worker', machine),
    title: text('The host is a worker'),
    hosts: [machine.name],
    expect: text(
      'The node has neither the role `control-plane` nor `master`. The last column matches /etc/machine-id of the host.',
    ),
    look: 'kubectl get node "$1" -o \'custom-columns=NAME:.metadata.name,LABELS:.metadata.labels,ID:.status.nodeInfo.machineID\'',
    seconds: 120,
    back: text('nothing was changed by this step'),
    effects: [],
  };
}

/** Records the host's group, because its node is already gone when the count is lowered. */
function recordGroup(machine: Machine): Step {
  return {
    ...BASH.step('note_group'),
    id: stepId('group', machine),
    title: text('The new count of its group is noted in an annotation'),
    hosts: [machine.name],
    expect: text(
      'The name of the group, and its current count minus one. A host without a StaticInstance needs no annotation.',
    ),
    look: 'kubectl get staticinstance "$1" -o \'jsonpath={.metadata.annotations.kvorum/group-after}\'',
    seconds: 60,
    back: text('remove the annotation kvorum/group-after'),
    effects: [],
  };
}

/** Has Deckhouse clean up this machine. The count is not lowered yet, so that no other machine is cleaned up. */
function releaseWorker(machine: Machine): Step {
  const step = releaseInstance(machine);
  return {
    ...step,
    ...BASH.step('give_back_worker'),
    expect: text('{expected} A host without a StaticInstance is wiped in the next step.', { expected: step.expect }),
    confirm: machine.name,
    effects: [],
  };
}

/** Cleans up a machine that has no StaticInstance. Once its node is gone from the API, the machine may have been reused. */
function cleanUpWorker(machine: Machine): Step {
  return {
    ...BASH.step('clean_up_worker'),
    id: stepId('clear', machine),
    title: text('No file or service of the cluster is left on the host'),
    hosts: [machine.name],
    expect: text('/var/lib/bashible no longer exists. The host reboots once more.'),
    look: 'ls /var/lib/bashible',
    seconds: 900,
    outage: 'cutoff',
    back: text('the host is empty after the wipe; you can add it again as a new one'),
    confirm: machine.name,
    effects: [],
  };
}

/** Lowers the group's count, so that Deckhouse does not look for a replacement. */
function lowerCount(machine: Machine): Step {
  return {
    ...BASH.step('lower_count'),
    id: stepId('count', machine),
    title: text('The group count is lowered by one'),
    hosts: [machine.name],
    expect: text('The count matches the one recorded earlier.'),
    look: "kubectl get nodegroups -o 'custom-columns=NAME:.metadata.name,COUNT:.spec.staticInstances.count'",
    seconds: 60,
    back: text('raise the count again: Deckhouse then uses a machine in reserve'),
    effects: [],
  };
}

/** Deletes the StaticInstance. */
function forgetWorkerInstance(machine: Machine): Step {
  return {
    ...BASH.step('forget_worker_instance'),
    id: stepId('forget', machine),
    title: text('The machine is no longer registered in Deckhouse'),
    hosts: [machine.name],
    expect: text('Its StaticInstance is not listed.'),
    look: 'kubectl get staticinstances -L node.deckhouse.io/allow-bootstrap',
    seconds: 60,
    back: text('apply the StaticInstance again'),
    effects: [],
  };
}
