import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import { without } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { ONLY_ACCESS, requireNoAlerts } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { backUp, findTools } from '../../../runbooks/steps/backup';
import { changeOfMasters, checkMasterChange } from '../../../runbooks/steps/masters';
import { checkMembers, checkPresentMembers, removeMember, whileMember } from '../../../runbooks/steps/members';
import { checkKubectlTarget, drain, forgetNode, forgetWorker } from '../../../runbooks/steps/nodes';
import { stopControlPlane } from '../../../runbooks/steps/processes';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { updateBalancers } from '../steps/installer-steps';
import { clearHost, joinWorker, newMaster, startWorker } from '../steps/new-master';
import source from './scale-masters.sh';

const BASH = new BashFile(source);

/**
 * Adds masters, then removes others, one at a time.
 *
 * @param to The final masters.
 * @param former What happens to masters that are no longer needed.
 */
export function scaleMasters(
  cluster: KubeadmRunbookCluster,
  to: readonly RunbookHost[],
  former: 'removed' | 'workers',
): Procedure | Refusal {
  const { masters, workers } = cluster;
  const coming = without(to, masters);
  const leaving = without(masters, to);
  const refused = checkMasterChange(cluster, to, coming, leaving);
  if (refused !== undefined) return refused;
  return {
    name: 'scale-masters',
    purpose: changeOfMasters(masters.length, to.length),
    notFor: text('If a master is lost, `replace-master` comes first.'),
    needs: requireNoAlerts(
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
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      ...coming.flatMap((host) => [
        ...(workers.some(({ name }) => name === host.name) ? takeOutWorker(host) : []),
        ...newMaster(cluster, host),
        checkMasterHealth(cluster, host),
      ]),
      ...(coming.length === 0 ? [] : [checkMembers(cluster, { id: 'members-after', seconds: 60 })]),
      // keepalived on a leaving master would stop receiving the others' advertisements, and also claim the virtual IP.
      ...(cluster.installer === undefined
        ? []
        : leaving.map((host) => ({ ...stopBalancer(host), id: stepId('address', host) }))),
      ...updateBalancers(cluster),
      ...leaving.flatMap((host) => [
        ...withdraw(host).map(whileMember),
        removeMember(cluster, host),
        forgetNode(host),
        clearHost(cluster, host),
        ...(former === 'workers' ? [(cluster.installer === undefined ? joinWorker : startWorker)(cluster, host)] : []),
        checkMembers(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
      ]),
    ],
    result: to.map(({ name }) => name),
  };
}

/** Removes a worker from the cluster, so that it can rejoin as a master. */
function takeOutWorker(machine: Machine): readonly Step[] {
  const unlessMaster = BASH.lines('unless_master');
  const forgotten = forgetWorker(machine);
  return [
    { ...drain(machine), ...BASH.step('drain_worker', { unless_master: unlessMaster }) },
    { ...forgotten, question: `${unlessMaster}\n${forgotten.question}` },
    {
      ...BASH.step('reset_worker', { unless_master: unlessMaster }),
      id: stepId('reset', machine),
      title: text('The host is no longer a worker'),
      hosts: [machine.name],
      expect: text('No kubelet.conf is left.'),
      look: 'ls /etc/kubernetes',
      seconds: 120,
      back: text('join the host to the cluster again as a worker'),
      effects: [],
    },
  ];
}

/** Takes a healthy master out of service, leaving only its etcd. */
export function withdraw(host: Machine): readonly Step[] {
  return [drain(host), stopBalancer(host), stopControlPlane([host.name], stepId('stop-api', host))];
}

/**
 * Stops keepalived on a leaving host before the host is reset. Otherwise keepalived would keep the API address, because
 * the other masters still answer through that host.
 */
function stopBalancer(machine: Machine): Step {
  return {
    ...BASH.step('stop_balancer'),
    id: stepId('balancer', machine),
    title: text('The host does not hold the API virtual IP'),
    hosts: [machine.name],
    expect: text('keepalived is inactive.'),
    look: 'systemctl is-active keepalived',
    seconds: 60,
    takes: '1 s',
    back: text('systemctl enable --now keepalived'),
    effects: [],
  };
}
