import { BashFile } from '../../../runbooks/bash-file';
import { ONE_MASTER_NOW } from '../../../runbooks/procedures/recover-quorum';
import type { Step } from '../../../runbooks/step';
import { startControlPlane } from '../../../runbooks/steps/processes';
import { fence } from '../../../runbooks/steps/recovery';
import type { RunbookText } from '../../../runbooks/text';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import source from './recovery.sh';

const BASH = new BashFile(source);

/** Script lines that refuse to continue with the etcd arbiter's data; undefined if there is no arbiter. */
export function notArbiter({ arbiter }: DeckhouseRunbookCluster): string | undefined {
  return arbiter === undefined ? undefined : BASH.lines('not_arbiter', { arbiter });
}

/** Instructions for bringing back the other masters when only one is left. */
export function oneMasterNow({ parts, arbiter }: DeckhouseRunbookCluster): RunbookText {
  if (parts.itself !== undefined) {
    return text(
      'The cluster now has one master. In the cloud, delete the other master machines and their kubernetes-data-N disks: if two of them start, they form the old cluster again. Then run replace-master for each. One dhctl converge recreates all of them.',
    );
  }
  if (arbiter === undefined) return ONE_MASTER_NOW;
  return text(
    'The cluster now has one master. Bring the other one back with replace-master, then the arbiter with replace-arbiter. Never power on both with their old disks: they would form the old cluster again.',
  );
}

/**
 * Stops everything on the other masters, which must not come back while a new cluster is built from one copy of the
 * data. Otherwise control-plane-manager would rewrite their manifests as soon as an API server is up, and bashible
 * would start the kubelet.
 */
export function fenceMasters(cluster: DeckhouseRunbookCluster): Step {
  return {
    ...fence(cluster),
    ...BASH.step('fence_static_masters'),
    expect: text('No etcd process, kubelet or container is running. Unreachable masters must be powered off.'),
    look: 'pgrep -af etcd; systemctl is-active kubelet; crictl ps',
    back: text(
      'move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests, remove the empty folder, and run `systemctl enable --now kubelet bashible.timer`',
    ),
  };
}

/** Starts a master's API server, which rejects anonymous requests. */
export function startApi(hosts: readonly string[]): Step {
  const step = startControlPlane(hosts);
  return {
    ...step,
    kind: 'start_static_api',
    question: BASH.lines('is_start_static_api'),
    look: 'kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz',
  };
}
