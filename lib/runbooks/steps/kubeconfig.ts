import { BashFile } from '../bash-file';
import type { Step } from '../step';
import { text } from '../text';
import source from './kubeconfig.sh';

const BASH = new BashFile(source);

/** Lines that define `has_expired KUBECONFIG`. */
export const HAS_EXPIRED = BASH.lines('has_expired');

/** Makes sure that the operator's kubectl keeps working. Its certificate is usually as old as the cluster's. */
export function ensureOwnKubeconfig(): Step {
  return {
    ...BASH.step('own_kubeconfig', { has_expired: HAS_EXPIRED }),
    id: 'kubeconfig',
    title: text('You have a valid kubeconfig'),
    hosts: ['workstation'],
    expect: text(
      'kubectl prints the list of nodes. To get a new kubeconfig, copy /etc/kubernetes/admin.conf from any master and set a server address that your machine can reach. It grants full access.',
    ),
    look: 'kubectl get nodes',
    seconds: 120,
    takes: '1 s',
    back: text('remove the file'),
    effects: [],
  };
}
