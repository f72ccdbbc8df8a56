import { BashFile } from '../../runbooks/bash-file';
import { OPERATIONS } from '../../runbooks/codes';
import type { Procedure } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import { createRejection } from '../../runbooks/refusal';
import type { Machine, Step } from '../../runbooks/step';
import { stepId } from '../../runbooks/step';
import { unknownHost } from '../../runbooks/steps/lost';
import { checkMembers } from '../../runbooks/steps/members';
import { checkKubectlTarget, drain, forgetWorker } from '../../runbooks/steps/nodes';
import { joinNames, text } from '../../runbooks/text';
import type { KubeadmRunbookCluster } from './cluster';
import source from './remove-nodes.sh';
import { CLEAN_HOST, LAST_CLEANED } from './steps/installer-steps';

const BASH = new BashFile(source);
const UNLESS_GONE = BASH.lines('unless_gone');

/**
 * Removes workers from a cluster, one at a time. Their machines are kept.
 *
 * @param nodes The node names. If undefined, one is given when the script is run.
 */
export function removeNodes(cluster: KubeadmRunbookCluster, nodes: readonly string[] | undefined): Procedure | Refusal {
  const known = cluster.workers.map(({ name }) => name);
  const refused = checkWorkerRemoval(cluster, known, nodes);
  if (refused !== undefined) return refused;
  const machines = (nodes ?? ['$node']).map((name) => ({ name, address: '' }));
  return {
    name: 'remove-nodes',
    purpose:
      nodes === undefined
        ? text('Takes a worker out of the cluster.')
        : text('Takes {names} out of the cluster.', { names: joinNames(nodes) }),
    notFor: text(
      'To remove masters: `scale-masters`. For a machine that is permanently down, run `kubectl delete node` before this runbook.',
    ),
    needs: text(
      'Capacity for the Pods on the other workers. Pod data on local disks is lost: move replicated volumes first.',
    ),
    options:
      nodes === undefined ? [{ name: 'node', type: 'host', hosts: known, help: text('the worker to remove') }] : [],
    steps: [
      checkMembers(cluster),
      checkKubectlTarget(),
      ...machines.flatMap((machine) => takeOutNode(machine, cluster.installer !== undefined)),
    ],
    ...(nodes === undefined ? { cases: known.map((name) => ({ binding: { $node: [name] }, lost: [] })) } : {}),
    afterApply: text('Done.'),
    afterwards: text(
      'Run `kvorum accept`, and run the program again. If Terraform created the machine, the next `apply.sh` destroys it after asking for confirmation.',
    ),
  };
}

function checkWorkerRemoval(
  cluster: KubeadmRunbookCluster,
  known: readonly string[],
  nodes: readonly string[] | undefined,
): Refusal | undefined {
  const other = nodes?.find((name) => !known.includes(name));
  if (other !== undefined) {
    return cluster.masterNames.includes(other)
      ? createRejection(OPERATIONS.unknownHost, `${other} is a master, not a worker`, 'remove it with scale-masters')
      : unknownHost(cluster, other);
  }
  if (known.length > 0) return undefined;
  return createRejection(OPERATIONS.unknownHost, 'the cluster has no workers with addresses', 'name them in `workers`');
}

/**
 * Drains a worker, then removes it from the cluster.
 *
 * @param cleans Whether the installer cleans the host. Otherwise kubeadm only resets it.
 */
export function takeOutNode(machine: Machine, cleans = false): readonly Step[] {
  const leave = cleans ? cleanWorker(machine) : resetWorker(machine, UNLESS_GONE);
  return [isWorker(machine), drain(machine), leave, forgetWorker(machine)];
}

function cleanWorker(machine: Machine): Step {
  return {
    ...resetWorker(machine, UNLESS_GONE),
    question: BASH.lines('is_leave', {
      unless_done: UNLESS_GONE,
      unless_cleaned: BASH.lines('unless_cleaned', { last_file: LAST_CLEANED }),
    }),
    commands: CLEAN_HOST,
    seconds: 600,
  };
}

/** Checks that the host is a worker and the same machine as its Node, because the following steps wipe it. */
function isWorker(machine: Machine): Step {
  return {
    ...BASH.step('worker', { unless_gone: UNLESS_GONE }),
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

/** Takes the host out of the cluster and stops its kubelet, which would otherwise register the node again. */
export function resetWorker(machine: Machine, unlessDone: string): Step {
  return {
    ...BASH.step('leave', { unless_done: unlessDone, unless_cleaned: '' }),
    id: stepId('leave', machine),
    title: text('The host is no longer a worker'),
    hosts: [machine.name],
    expect: text('No kubelet.conf is left.'),
    look: 'ls /etc/kubernetes',
    seconds: 120,
    outage: 'brief',
    back: text('join the host to the cluster again as a worker'),
    effects: [],
  };
}
