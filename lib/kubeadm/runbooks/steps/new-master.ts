import { BashFile } from '../../../runbooks/bash-file';
import { CERTIFICATES } from '../../../runbooks/certificates-folder';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { addHostKeyHint, provideMachine } from '../../../runbooks/steps/machines';
import { checkMembersBeforeJoin, IS_MASTER } from '../../../runbooks/steps/members';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { certificatesFlag } from '../cluster';
import { INSTALL_AND_JOIN } from './installer-steps';
import source from './new-master.sh';
import {
  fileCheck,
  PRINT_JOIN_FAILURE,
  printDiscovery,
  retryPreflightChecks,
  START_JOIN,
  STOP_JOINING,
} from './start-join';

const BASH = new BashFile(source);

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
  return [
    machineStep,
    clearHost(cluster, machine),
    checkMembersBeforeJoin(cluster, machine),
    joinMaster(cluster, machine),
  ];
}

/** The operator provides a machine for the host. */
export function newMachine({ joins, installer }: KubeadmRunbookCluster, machine: Machine): Step {
  if (installer !== undefined) {
    const task = text('Install the operating system, and log in once with ssh to confirm its host key.');
    return provideMachine(machine, addHostKeyHint(task));
  }
  const task =
    joins === 'boot'
      ? text('Boot a machine with the Ignition config of this host. It joins automatically.')
      : text('Set up a machine the same way as the other masters, but stop before `kubeadm join`.');
  return provideMachine(machine, addHostKeyHint(task));
}

/** Sets aside what is left from the host's earlier membership. etcd data is moved, never deleted. */
export function clearHost({ joins, hasEtcd, pki, places: { dataDir } }: KubeadmRunbookCluster, machine: Machine): Step {
  const isBoot = joins === 'boot';
  const step: Step = {
    ...BASH.step('clear_host', {
      data_dir: dataDir,
      cert_dir: certificatesFlag(pki),
      stop_joining: isBoot ? STOP_JOINING : '',
      // A host that joins at boot gets the marker file once it is a member. The manifests exist from its first attempt.
      marks: isBoot ? '/var/lib/kvorum/member' : '/etc/kubernetes/{manifests,stopped}/kube-apiserver.yaml',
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

/** The preflight checks to ignore. Nothing removes an earlier attempt's credentials from a host without a machine config. */
function leftoversOf({ pki, places }: KubeadmRunbookCluster): string {
  const credentials = [`${pki}/ca.crt`, '/etc/kubernetes/kubelet.conf', '/etc/kubernetes/bootstrap-kubelet.conf'];
  return [...retryPreflightChecks(places.dataDir), ...credentials.map(fileCheck)].join(', ');
}

/** The first Kubernetes minor version whose kubeadm supports v1beta4. */
const FIRST_WITH_V1BETA4 = 31;

/** The API version in which this cluster's kubeadm reads its configuration. */
export function kubeadmApi({ kubernetes }: KubeadmRunbookCluster): string {
  return Number(kubernetes.split('.')[1]) >= FIRST_WITH_V1BETA4 ? 'v1beta4' : 'v1beta3';
}

const CONTROL_PLANE =
  'controlPlane: {certificateKey: "$certificate_key", localAPIEndpoint: {advertiseAddress: "$address"}}';

function joinValues(cluster: KubeadmRunbookCluster): Readonly<Record<string, string>> {
  const [api, pki] = [kubeadmApi(cluster), cluster.pki];
  const isDefault = pki === CERTIFICATES;
  const values = { api, leftovers: leftoversOf(cluster), ca_path: isDefault ? '' : `caCertPath: ${pki}/ca.crt` };
  return {
    print_discovery: printDiscovery(pki, '--ttl=1h'),
    upload_certificates: BASH.lines(isDefault ? 'upload_certificates' : 'upload_from_folder', { api }),
    join_master: BASH.lines('run_kubeadm_join', { ...values, control_plane: CONTROL_PLANE }),
    join_worker: BASH.lines('run_kubeadm_join', { ...values, control_plane: '' }),
    start_join: START_JOIN,
  };
}

/** The commands that let a host join with its own unit. */
function startJoin(cluster: KubeadmRunbookCluster): Step['commands'] {
  if (cluster.installer !== undefined) return INSTALL_AND_JOIN;
  return BASH.commandsOf('do_start_join', joinValues(cluster));
}

/** Makes a step show kubeadm's error while it waits for a host that joins with its own unit. The installer shows it by itself. */
function withJoinFailure({ joins, installer }: KubeadmRunbookCluster, step: Step): Step {
  if (joins !== 'boot' || installer !== undefined) return step;
  const failure = BASH.lines('unless_join_fails', { print_join_failure: PRINT_JOIN_FAILURE });
  return { ...step, question: `${failure}\n${step.question}` };
}

/** Joins a host as a master. kubeadm lets its etcd member copy the data before it votes, so that the others never wait for it. */
export function joinMaster(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  const step: Step = {
    ...(cluster.joins === 'boot'
      ? { kind: 'start_join', commands: startJoin(cluster) }
      : { kind: 'join_master', commands: BASH.commandsOf('do_join_master', joinValues(cluster)) }),
    question: IS_MASTER,
    id: stepId('join', machine),
    title: text('The host is a master'),
    hosts: [machine.name],
    expect: text('The host is in the list. Its line shows `started` and has `false` at the end.'),
    look: 'etcdctl member list',
    seconds: 900,
    takes: '25 s',
    back: text(
      'rerun the script to continue the failed attempt. To abandon it, remove the etcd member and reset the host',
    ),
    effects: [{ type: 'join', host: machine.name }],
  };
  if (cluster.hasEtcd) return withJoinFailure(cluster, step);
  return withJoinFailure(cluster, {
    ...step,
    question: BASH.lines('is_master_without_member'),
    expect: text('The node has the role `control-plane`.'),
    look: 'kubectl get --raw /readyz && kubectl get nodes -l node-role.kubernetes.io/control-plane',
    back: text('rerun the script to continue the failed attempt. To abandon it, run `kubeadm reset` on the host'),
  });
}

/** Rejoins a worker from its new machine. */
export function startWorker(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  const step = joinWorker(cluster, machine);
  if (cluster.joins === 'kubeadm') return step;
  return withJoinFailure(cluster, { ...step, kind: 'start_worker', commands: startJoin(cluster) });
}

/** Joins a former master as a worker. */
export function joinWorker(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('join_worker', joinValues(cluster)),
    id: stepId('worker', machine),
    title: text('The host is a worker'),
    hosts: [machine.name],
    expect: text('The node is Ready, without a role.'),
    look: 'kubectl get nodes',
    seconds: 300,
    takes: '3 s',
    back: text('drain it, and run `kubeadm reset` on it'),
    effects: [{ type: 'join as worker', host: machine.name }],
  };
}
