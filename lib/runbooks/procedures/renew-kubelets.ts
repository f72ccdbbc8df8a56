import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Procedure } from '../procedure';
import type { Step } from '../step';
import { text } from '../text';
import source from './renew-kubelets.sh';

const BASH = new BashFile(source);
const VALID = text('The kubelet has a certificate that is valid');
const OLD_ONE = text('to revert the certificate, use the old one next to it in /var/lib/kubelet/pki');

/**
 * Issues new certificates to kubelets that were off when their renewal was due. A kubelet cannot request one with an
 * expired certificate.
 *
 * @param sign Code for a master that sets `credentials` to a certificate and key for the kubelet named `$user`.
 */
export function renewKubelets(cluster: RunbookCluster, sign: string): Procedure {
  const names = [...cluster.workers, ...cluster.masters].map(({ name }) => name);
  return {
    name: 'renew-kubelets',
    purpose: text('Renews expired kubelet certificates on hosts that were off for months.'),
    notFor: text('If no API server answers, run `renew-certificates` first.'),
    needs: text('Access to the hosts, and a master that works.'),
    options: [
      {
        name: 'node',
        type: 'word',
        hosts: names,
        help: text('the host (default: all hosts whose kubelet certificate has expired)'),
        otherwise: "''",
      },
    ],
    opening: BASH.lines('find_kubelets', {
      nodes: names.join(' '),
      unless_kubelet: BASH.lines('unless_kubelet'),
    }),
    steps: [renewKubelet(sign), nodeReady()],
  };
}

/** Gives a host's kubelet a certificate that a master has signed. `sign` is the same as for `renewKubelets`. */
export function renewKubelet(sign: string): Step {
  return {
    ...BASH.step('renew_kubelet', linesOf(sign)),
    id: 'kubelet',
    title: VALID,
    hosts: ['$node'],
    expect: text('An expiry date in the future.'),
    look: 'openssl x509 -noout -enddate -in /var/lib/kubelet/pki/kubelet-client-current.pem',
    seconds: 60,
    takes: '1 s',
    back: OLD_ONE,
    effects: [],
  };
}

function nodeReady(): Step {
  return {
    ...BASH.step('node_ready'),
    id: 'ready',
    title: text('The node is Ready'),
    hosts: ['$node'],
    expect: text('`Ready`, within half a minute.'),
    look: 'kubectl get nodes',
    seconds: 180,
    takes: '1 s',
    back: text('run `journalctl -u kubelet` on the host to see what is missing'),
    effects: [],
  };
}

/**
 * Gives the masters' kubelets valid certificates. Without one, neither the kubelet nor the control plane starts. Each
 * master has the CA, so it needs no other host.
 */
export function renewOwnKubelets(sign: string, hosts: readonly string[]): Step {
  return { ...renewKubelet(sign), ...BASH.step('renew_own_kubelet', linesOf(sign)), id: 'kubelets', hosts };
}

/** Gives valid certificates to the kubelets of those workers that answer. */
export function renewWorkerKubelets(sign: string, hosts: readonly string[]): Step {
  return {
    ...renewKubelet(sign),
    kind: 'renew_worker_kubelet',
    question: BASH.lines('is_renew_worker_kubelet', linesOf(sign)),
    id: 'worker-kubelets',
    hosts,
    seconds: 60 + 10 * hosts.length,
    // They share the folder in which a master signs.
    isInTurn: true,
  };
}

function linesOf(sign: string): Readonly<Record<string, string>> {
  return {
    unless_kubelet: BASH.lines('unless_kubelet'),
    name_of_kubelet: BASH.lines('name_of_kubelet'),
    sign_kubelet: sign,
    take_credentials: BASH.lines('take_credentials'),
  };
}
