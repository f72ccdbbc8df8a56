import type { BashValues } from '../../../core/output/bash-source';
import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { KEPT_DATA, SET_KEPT_DATA_ASIDE } from '../../../runbooks/steps/etcd-disk';
import { addHostKeyHint, provideMachine } from '../../../runbooks/steps/machines';
import { checkMembersBeforeJoin } from '../../../runbooks/steps/members';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { certificatesFlag } from '../cluster';
import { copyExtraFiles } from '../extra-files/copy';
import { KEPT_FILES, RESTORE_EXTRA_FILES, saveExtraFiles, startExtraPods } from '../extra-files/keep';
import { markNewNode } from '../host-state/node';
import { CLEAN_HOST, LAST_CLEANED } from '../steps/installer-steps';
import { joinMaster } from './join';
import source from './new-master.sh';
import { FORGET_POD_SUBNET } from '../steps/pod-subnet';
import { STOP_JOINING } from './start-join';

const BASH = new BashFile(source);

const API_SERVER_MANIFESTS = '/etc/kubernetes/{manifests,stopped}/kube-apiserver.yaml';

/**
 * The steps that make a host a master, whether it is new or has left the cluster.
 *
 * @param machineStep The step in which the operator provides its machine.
 */
export function newMaster(
  cluster: KubeadmRunbookCluster,
  machine: Machine,
  machineStep = newMachine(cluster, machine),
): readonly Step[] {
  const join = [
    checkMembersBeforeJoin(cluster, machine),
    joinMaster(cluster, machine),
    ...markNewNode(cluster.marks, machine),
  ];
  // Its machine config has all that such a host needs.
  if (cluster.joins === 'boot') return [machineStep, clearHost(cluster, machine), ...join];
  return [
    machineStep,
    clearBeforeJoin(cluster, machine),
    copyExtraFiles(cluster, machine),
    ...join,
    startExtraPods(cluster, machine),
  ];
}

/** The operator provides a machine for the host. */
export function newMachine({ joins, installer }: KubeadmRunbookCluster, machine: Machine): Step {
  if (installer !== undefined) {
    const task = text('Set up a machine with a fresh operating system and the same SSH user.');
    return provideMachine(machine, addHostKeyHint(task));
  }
  const task =
    joins === 'boot'
      ? text('Boot a machine with the Ignition config of this host. It joins automatically.')
      : text('Set up a machine the same way as the other masters, but stop before `kubeadm join`.');
  return provideMachine(machine, addHostKeyHint(task));
}

/** Sets aside what is left from the host's earlier membership. etcd data is moved, never deleted. */
export function clearHost(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  return clearStep(cluster, machine, {});
}

/** Like `clearHost`, for a master that does not join again. With an installer, it also loses its keys and services. */
export function cleanFormerMaster(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  if (cluster.installer === undefined) return clearHost(cluster, machine);
  const { takes: _takes, ...step } = clearStep(cluster, machine, { marks: `/var/lib/kvorum/member ${LAST_CLEANED}` });
  // The record of the host's files is deleted with them.
  return { ...step, kind: 'clean_host', commands: CLEAN_HOST, seconds: 600, changesHost: false };
}

/** Like `clearHost`, but keeps the static Pods and files that kubeadm has not written. */
function clearBeforeJoin(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  const values = {
    before_reset: saveExtraFiles(cluster),
    after_reset: RESTORE_EXTRA_FILES,
    marks: `${API_SERVER_MANIFESTS} ${KEPT_FILES}`,
  };
  return { ...clearStep(cluster, machine, values), kind: 'clear_before_join' };
}

function clearStep(
  { joins, hasEtcd, pki, parts, places: { dataDir } }: KubeadmRunbookCluster,
  machine: Machine,
  overrides: BashValues,
): Step {
  const isBoot = joins === 'boot';
  const keepsDisk = parts.machineScript !== undefined;
  const step: Step = {
    ...BASH.step('clear_host', {
      data_dir: dataDir,
      cert_dir: certificatesFlag(pki),
      before_reset: isBoot ? STOP_JOINING : '',
      forget_pod_subnet: FORGET_POD_SUBNET,
      after_reset: '',
      find_kept_data: keepsDisk ? `${KEPT_DATA}\n${BASH.lines('report_kept_data')}` : '',
      set_kept_data_aside: keepsDisk ? `${KEPT_DATA}\n${SET_KEPT_DATA_ASIDE}` : '',
      // A host that joins at boot gets the marker file once it is a member. The manifests exist from its first attempt.
      marks: isBoot ? '/var/lib/kvorum/member' : API_SERVER_MANIFESTS,
      ...overrides,
    }),
    id: stepId('clear', machine),
    title: text('The host has no leftovers from a previous installation'),
    hosts: [machine.name],
    expect: text('{dataDir}/member no longer exists. The old data stays in {dataDir}-old until you remove it.', {
      dataDir,
    }),
    look: `ls ${dataDir} ${dataDir}-old`,
    seconds: 180,
    takes: '3 s',
    back: text('the old data is in {dataDir}-old', { dataDir }),
    changesHost: true,
    outage: 'brief',
    effects: [{ type: 'clear', host: machine.name }],
  };
  if (hasEtcd) return step;
  return {
    ...step,
    expect: text('The manifest of the API server is gone.'),
    look: 'ls /etc/kubernetes/manifests',
    back: text('join the host to the cluster again'),
  };
}
