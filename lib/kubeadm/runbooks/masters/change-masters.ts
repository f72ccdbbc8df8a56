import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { rebuildMastersWith, replaceMasterWith, scaleMastersWith } from '../../../runbooks/procedures/change-masters';
import type { Refusal } from '../../../runbooks/refusal';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { offerNewMachine } from '../../../runbooks/steps/machines';
import { removeMember, whileMember } from '../../../runbooks/steps/members';
import { drain, forgetNode, forgetWorker } from '../../../runbooks/steps/nodes';
import { retireControlPlane } from '../../../runbooks/steps/processes';
import { giveUpMember, rebuildMachine, whileOld } from '../../../runbooks/steps/rebuild';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { nameUniqueFiles } from '../extra-files/copy';
import { stopExtraPods, unlessExtraPodsRun } from '../extra-files/keep';
import { resetWorker } from '../remove-nodes';
import { CHECK_NEW_ADDRESS, updateBalancers } from '../steps/installer-steps';
import { joinWorker, startWorker } from '../join/join';
import { cleanFormerMaster, clearHost, newMachine, newMaster } from '../join/new-master';
import source from './change-masters.sh';
import { waitForDns } from './dns-pods';

const BASH = new BashFile(source);

/** Replaces a permanently lost master. */
export function replaceMaster(cluster: KubeadmRunbookCluster, dead?: string): Procedure | Refusal {
  return replaceMasterWith(cluster, dead, {
    optionChecks: cluster.installer === undefined ? [] : [CHECK_NEW_ADDRESS],
    rejoin: (host) => [
      forgetNode(host),
      ...newMaster(cluster, host, offerNewMachine(cluster, newMachine(cluster, host))),
      checkMasterHealth(cluster, host),
      ...updateBalancers(cluster),
      waitForDns(host),
    ],
  });
}

/** Recreates all master machines. */
export function rebuildMasters(cluster: KubeadmRunbookCluster): Procedure | Refusal {
  return rebuildMastersWith(cluster, (host) => [
    ...(cluster.joins === 'kubeadm' ? [whileOld(nameUniqueFiles(cluster, host))] : []),
    ...withdraw(cluster, host).map(whileOld),
    giveUpMember(cluster, host),
    forgetNode(host),
    ...newMaster(cluster, host, offerNewMachine(cluster, rebuildMachine(newMachine(cluster, host)))),
    checkMasterHealth(cluster, host, true),
    ...updateBalancers(cluster, `balancers-${host.name}`),
    waitForDns(host),
  ]);
}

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
  const { workers, installer } = cluster;
  return scaleMastersWith(cluster, to, {
    add: (host) => [
      ...(workers.some(({ name }) => name === host.name) ? takeOutWorker(host) : []),
      ...newMaster(cluster, host),
      checkMasterHealth(cluster, host),
    ],
    prepareRemoval: (leaving) => [
      // keepalived on a leaving master would stop receiving the others' advertisements, and also claim the virtual IP.
      ...(installer === undefined
        ? []
        : leaving.map((host) => ({ ...stopBalancer(host), id: stepId('address', host) }))),
      ...updateBalancers(cluster),
    ],
    remove: (host) => [
      ...withdraw(cluster, host).map(whileMember),
      removeMember(cluster, host),
      forgetNode(host),
      (former === 'workers' ? clearHost : cleanFormerMaster)(cluster, host),
      ...(former === 'workers' ? [(installer === undefined ? joinWorker : startWorker)(cluster, host)] : []),
    ],
  });
}

/** Removes a worker from the cluster, so that it can rejoin as a master. */
function takeOutWorker(machine: Machine): readonly Step[] {
  const unlessMaster = BASH.lines('unless_master');
  const guard = (step: Step): Step => ({ ...step, question: `${unlessMaster}\n${step.question}` });
  return [
    { ...guard(drain(machine)), kind: 'drain_worker' },
    guard(forgetWorker(machine)),
    { ...resetWorker(machine, unlessMaster), kind: 'reset_worker', id: stepId('reset', machine) },
  ];
}

/** Takes a healthy master out of service, leaving only its etcd. */
export function withdraw(cluster: KubeadmRunbookCluster, host: Machine): readonly Step[] {
  return [
    drain(host),
    cluster.joins === 'kubeadm' ? stopBalancerAndPods(cluster, host) : stopBalancer(host),
    retireControlPlane(cluster, host),
  ];
}

/**
 * Stops keepalived on a leaving host before the host is reset. Otherwise keepalived would keep the API address, because
 * the other masters still answer through that host.
 */
function stopBalancer(machine: Machine): Step {
  return {
    ...BASH.step('stop_balancer', { unless_pods_run: '', stop_pods: '' }),
    id: stepId('balancer', machine),
    title: text('The host does not hold the API virtual IP'),
    hosts: [machine.name],
    expect: text('keepalived is inactive.'),
    look: 'systemctl is-active keepalived',
    seconds: 60,
    takes: '1 s',
    back: text('systemctl enable --now keepalived'),
    changesHost: true,
    effects: [],
  };
}

/** Also stops the static Pods that kubeadm has not written, because any of them may hold the address. */
function stopBalancerAndPods(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  return {
    ...stopBalancer(machine),
    ...BASH.step('stop_balancer', { unless_pods_run: unlessExtraPodsRun(cluster), stop_pods: stopExtraPods(cluster) }),
    expect: text('keepalived is inactive, and only the static Pods of kubeadm are left.'),
    look: 'systemctl is-active keepalived; ls /etc/kubernetes/manifests',
    seconds: 120,
    back: text(
      'move the files in /etc/kubernetes/kept-manifests back to /etc/kubernetes/manifests. If keepalived ran as a service: systemctl enable --now keepalived',
    ),
  };
}
