import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Procedure } from '../procedure';
import type { Step } from '../step';
import { text } from '../text';
import source from './renew-kubelets.sh';

const BASH = new BashFile(source);
const VALID = text('The kubelet has a certificate that is valid');
const OLD_ONE = text('the old certificate is next to it in /var/lib/kubelet/pki');

/**
 * Gives kubelets new certificates that were off when they had to renew their own. They cannot ask for one with a certificate that has expired.
 *
 * @param sign Lines for a master that set `credentials` to a certificate and its key for the kubelet that is called `$user`.
 */
export function renewKubelets(cluster: RunbookCluster, sign: string): Procedure {
  const names = [...cluster.workers, ...cluster.masters].map(({ name }) => name);
  return {
    name: 'renew-kubelets',
    purpose: text('Gives kubelets a new certificate after theirs has expired: on hosts that were off for months.'),
    notFor: text('While no API server answers: `renew-certificates` first.'),
    needs: text('Access to the hosts, and a master that works.'),
    options: [
      {
        name: 'node',
        type: 'word',
        hosts: names,
        help: text('the host (all that are not Ready because of their certificate)'),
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

/** The kubelet of a host has a certificate of a master. `sign` is that of `renewKubelets`. */
export function renewKubelet(sign: string): Step {
  return {
    ...BASH.step('renew_kubelet', linesOf(sign)),
    id: 'kubelet',
    title: VALID,
    hosts: ['$node'],
    expect: text('An end date in the future.'),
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
    back: text('`journalctl -u kubelet` on the host says what is missing'),
    effects: [],
  };
}

/**
 * The kubelets of masters have valid certificates. Without one a kubelet does not start, and no control plane with it. Each master has
 * the CA, so that nobody else is asked.
 */
export function renewOwnKubelets(sign: string, hosts: readonly string[]): Step {
  return { ...renewKubelet(sign), ...BASH.step('renew_own_kubelet', linesOf(sign)), id: 'kubelets', hosts };
}

function linesOf(sign: string): Readonly<Record<string, string>> {
  return {
    unless_kubelet: BASH.lines('unless_kubelet'),
    name_of_kubelet: BASH.lines('name_of_kubelet'),
    sign_kubelet: sign,
    take_credentials: BASH.lines('take_credentials'),
  };
}
