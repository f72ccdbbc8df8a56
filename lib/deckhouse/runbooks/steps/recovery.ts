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
      'The cluster has one master now. In the cloud, delete the machines of the others and their disks kubernetes-data-N: two of them with power would be the old cluster. Then start replace-master for each. One dhctl converge makes all of them again.',
    );
  }
  if (arbiter === undefined) return ONE_MASTER_NOW;
  return text(
    'The cluster has one master now. Bring the other one back with replace-master, then the arbiter with replace-arbiter. Never give both of them power while they have their old disks: they would be the old cluster.',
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
    expect: text('No process of etcd, no kubelet, and no container. Those that do not answer must have no power.'),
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
