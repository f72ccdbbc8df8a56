import { BashFile } from '../../../runbooks/bash-file';
import { OPERATIONS } from '../../../runbooks/codes';
import type { RunbookHost } from '../../../runbooks/host';
import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { changeOfMasters, checkMasterChange } from '../../../runbooks/steps/masters';
import { checkMembers, checkPresentMembers } from '../../../runbooks/steps/members';
import { checkKubectlTarget } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { NOT_WHILE_LOST } from '../static/scale-static-masters';
import { checkRemainingMasters, disableHighAvailability, enableHighAvailability, waitForEmptyQueue } from './checks';
import source from './dismiss-masters.sh';
import { CLOSING_ADVICE, dismissMaster } from './static-instances';

const BASH = new BashFile(source);

/**
 * Turns masters into workers, keeping their machines and nodes.
 *
 * @param group The node group that they join.
 */
export function dismissMasters(
  cluster: DeckhouseRunbookCluster,
  to: readonly RunbookHost[],
  group: string,
): Procedure | Refusal {
  const { masters } = cluster;
  const coming = without(to, masters);
  const leaving = without(masters, to).reverse();
  const refused = checkMasterChange(cluster, to, coming, leaving) ?? checkWorkerChanges(cluster, coming, leaving);
  if (refused !== undefined) return refused;
  const names = leaving.map(({ name }) => name);
  return {
    name: 'scale-masters',
    purpose: changeOfMasters(masters.length, to.length),
    notFor: NOT_WHILE_LOST,
    needs: text(
      'The static node group {group} must exist. Pause any GitOps controller that applies the manifests: it would revert these steps.',
      { group },
    ),
    opening: `avoid='${names.join(' ')}' leaving=(${names.join(' ')}) coming=''`,
    variables: ['coming'],
    steps: [
      checkPresentMembers(cluster),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      waitForEmptyQueue(),
      groupTakesHosts(names, group),
      enableHighAvailability(BASH.lines('none_leaves')),
      ...leaving.flatMap((host, i) => [
        waitForEmptyQueue(`queue-${host.name}`),
        checkRemainingMasters(cluster, [...to, ...leaving.slice(i + 1)], host),
        dismissMaster(cluster, host),
        endControlPlane(host),
        stripControlPlane(host),
        joinGroup(host, group),
        checkMembers(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
      ]),
      ...(to.length === 1 ? [disableHighAvailability()] : []),
      waitForEmptyQueue('queue-after'),
    ],
    result: to.map(({ name }) => name),
    ...CLOSING_ADVICE,
  };
}

function checkWorkerChanges(
  { bootstrapped }: DeckhouseRunbookCluster,
  coming: readonly RunbookHost[],
  leaving: readonly RunbookHost[],
): Refusal | undefined {
  if (coming.length > 0) {
    const instead = 'add the new masters first, then convert the others to workers in a second change';
    return createRejection(OPERATIONS.notServed, 'Deckhouse cannot add and remove masters in one operation', instead);
  }
  const managed = leaving.find(({ name }) => !bootstrapped.includes(name));
  if (managed === undefined) return undefined;
  return createRejection(
    OPERATIONS.notServed,
    `${managed.name} has a StaticInstance, and Deckhouse cannot move it to another group`,
    "remove it with `former: 'removed'`, accept that change, then add it to the other group: Deckhouse sets it up as a new node",
  );
}

/** Checks that a group exists for the hosts, and that Deckhouse will not touch their machines. */
function groupTakesHosts(hosts: readonly string[], group: string): Step {
  return {
    ...BASH.step('group_takes_hosts', { group }),
    id: 'group',
    title: text('The target node group can accept these hosts'),
    hosts,
    expect: text('The type of the group is `Static` or `CloudStatic`, and none of the hosts has a StaticInstance.'),
    look: `kubectl get nodegroup ${group} && kubectl get staticinstances`,
    seconds: 30,
    back: text('nothing was changed by this step'),
    effects: [],
  };
}

/** Ensures that the host's control plane has stopped. A running etcd member would write its data again. */
function endControlPlane(machine: Machine): Step {
  return {
    ...BASH.step('end_control_plane'),
    id: stepId('end', machine),
    title: text('No control plane runs on the host'),
    hosts: [machine.name],
    expect: text('The control plane manifests are gone, and their processes exit within a minute.'),
    look: "pgrep -af '^(etcd|kube-apiserver|kube-controller-manager|kube-scheduler) '",
    seconds: 180,
    back: text('not possible: to make the host a master again, add it as a new one'),
    confirm: machine.name,
    effects: [],
  };
}

/**
 * Removes the control plane's keys and data from the host. No copy is kept: the data contains every Secret, and
 * anyone's Pods may now run there. This includes Deckhouse's nightly backup next to the data, and old data that
 * runbooks have set aside.
 */
function stripControlPlane(machine: Machine): Step {
  return {
    ...BASH.step('strip_control_plane'),
    id: stepId('strip', machine),
    title: text('The keys and data of the cluster are removed from the host'),
    hosts: [machine.name],
    expect: text('Only the certificate `ca.crt` remains, and there is nothing in the folder of etcd data.'),
    look: 'ls /etc/kubernetes/pki /var/lib/etcd',
    seconds: 60,
    back: text('not possible: to make the host a master again, add it as a new one'),
    effects: [{ type: 'strip', host: machine.name }],
  };
}

/** Adds the node to its new group, which gives it labels, taints and settings. */
function joinGroup(machine: Machine, group: string): Step {
  return {
    ...BASH.step('join_group', { group }),
    id: stepId('worker', machine),
    title: text('The host is a worker'),
    hosts: [machine.name],
    expect: text('The node is Ready, and its group is {group}. Deckhouse assigns the role shortly afterwards.', {
      group,
    }),
    look: 'kubectl get nodes -L node.deckhouse.io/group',
    seconds: 300,
    back: text('give the node the label of another group'),
    effects: [],
  };
}
