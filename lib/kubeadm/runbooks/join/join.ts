import { BashFile } from '../../../runbooks/bash-file';
import { CERTIFICATES } from '../../../runbooks/certificates-folder';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { IS_MASTER } from '../../../runbooks/steps/members';
import { text } from '../../../runbooks/text';
import { kubeadmApi } from '../../facts/kubeadm-api';
import type { KubeadmRunbookCluster } from '../cluster';
import { renderRegistration } from '../node-registration';
import { INSTALL_AND_JOIN } from '../steps/installer-steps';
import source from './join.sh';
import {
  fileCheck,
  PRINT_JOIN_FAILURE,
  PRINT_KUBELET_ERROR,
  printDiscovery,
  retryPreflightChecks,
  START_JOIN,
} from './start-join';

const BASH = new BashFile(source);
const DIAGNOSIS = BASH.lines('diagnose_join', { print_kubelet_error: PRINT_KUBELET_ERROR });

/** The preflight checks to ignore. Nothing removes an earlier attempt's credentials from a host without a machine config. */
function leftoversOf({ pki, places }: KubeadmRunbookCluster): readonly string[] {
  const credentials = [`${pki}/ca.crt`, '/etc/kubernetes/kubelet.conf', '/etc/kubernetes/bootstrap-kubelet.conf'];
  return [...retryPreflightChecks(places.dataDir), ...credentials.map(fileCheck)];
}

const CONTROL_PLANE =
  'controlPlane: {certificateKey: "$certificate_key", localAPIEndpoint: {advertiseAddress: "$address"}}';

function kubeadmJoinLines(cluster: KubeadmRunbookCluster, role: 'master' | 'worker'): string {
  const { pki, patches, nodeRegistration } = cluster;
  const api = kubeadmApi(cluster);
  const given = nodeRegistration[`${role}s`] ?? {};
  const ignored = [...new Set([...leftoversOf(cluster), ...(given.ignorePreflightErrors ?? [])])];
  // kubeadm rejects other names next to `all`.
  const ignorePreflightErrors = ignored.some((name) => name.toLowerCase() === 'all') ? ['all'] : ignored;
  return BASH.lines('run_kubeadm_join', {
    api,
    ca_path: pki === CERTIFICATES ? '' : `caCertPath: ${pki}/ca.crt`,
    registration: renderRegistration({ ...given, ignorePreflightErrors }, api),
    control_plane: role === 'master' ? CONTROL_PLANE : '',
    add_patches: patches === undefined ? '' : BASH.lines(`add_${role}_patches`, { folder: patches }),
  });
}

function joinValues(cluster: KubeadmRunbookCluster): Readonly<Record<string, string>> {
  const [api, pki] = [kubeadmApi(cluster), cluster.pki];
  const isDefault = pki === CERTIFICATES;
  return {
    print_discovery: printDiscovery(pki, '--ttl=1h'),
    upload_certificates: BASH.lines(isDefault ? 'upload_certificates' : 'upload_from_folder', { api }),
    join_master: kubeadmJoinLines(cluster, 'master'),
    join_worker: kubeadmJoinLines(cluster, 'worker'),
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
    diagnosis: DIAGNOSIS,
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

/** Joins a new host, or a former master, as a worker. */
export function joinWorker(cluster: KubeadmRunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('join_worker', joinValues(cluster)),
    diagnosis: DIAGNOSIS,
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
