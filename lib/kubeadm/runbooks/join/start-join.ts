import { BashSource } from '../../../core/output/bash-source';
import { NODE_BINDINGS } from './node-bindings';
import source from './start-join.sh';

const BASH = new BashSource(source);

/**
 * Lines for a master that restore the rights to join, and print a kubeconfig with a new bootstrap token.
 *
 * @param pki The folder of the cluster's CA.
 * @param tokenOptions Shell words for `kubeadm token create`.
 */
export function printDiscovery(pki: string, tokenOptions: string): string {
  const bindings = NODE_BINDINGS.map((words) => `'${words}'`).join(' ');
  return BASH.body('print_discovery', { pki, bindings, token_options: tokenOptions });
}

/** A line for a host that stops its attempts to join. */
export const STOP_JOINING = BASH.body('stop_joining');

/** Lines for a host that start its join with the kubeconfig in the variable `discovery`. They return if it is a member. */
export const START_JOIN = BASH.body('start_join', { stop_joining: STOP_JOINING });

/** Lines for a joining host that print how its last failed attempt ended. They return without output if none has failed. */
export const PRINT_JOIN_FAILURE = BASH.body('print_join_failure');

/** Lines for a joining host that print the kubelet's last error, if it has logged one in the last two minutes. */
export const PRINT_KUBELET_ERROR = BASH.body('print_kubelet_error');

/** The same lines, as the function `print_kubelet_error`. */
export const DEFINE_KUBELET_ERROR = BASH.definition('print_kubelet_error');

const MASTER_PORTS = [6443, 10257, 10259, 2379, 2380];
const MANIFESTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

/** The name of kubeadm's preflight check that a file does not exist. */
export function fileCheck(path: string): string {
  return `FileAvailable-${path.replaceAll('/', '-')}`;
}

/**
 * The preflight checks that fail on a retry, because kubeadm's own files exist and its components still run. With these
 * checks ignored, kubeadm reuses the files and components.
 *
 * @param etcdFolder The data folder of etcd; undefined for a worker.
 */
export function retryPreflightChecks(etcdFolder: string | undefined): readonly string[] {
  if (etcdFolder === undefined) return ['Port-10250'];
  return [
    ...[...MASTER_PORTS, 10250].map((port) => `Port-${port}`),
    ...MANIFESTS.map((name) => fileCheck(`/etc/kubernetes/manifests/${name}.yaml`)),
    `DirAvailable-${etcdFolder.replaceAll('/', '-')}`,
  ];
}
