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

/** Lines that refuse to go on with the data of the etcd arbiter; undefined if there is none. */
export function notArbiter({ arbiter }: DeckhouseRunbookCluster): string | undefined {
  return arbiter === undefined ? undefined : BASH.lines('not_arbiter', { arbiter });
}

/** The way from the one master that is left to all of them. */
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
 * The other masters must not come back while a new cluster is made of one copy of the data. control-plane-manager would write their
 * manifests again as soon as an API server answers, and bashible would start the kubelet: so nothing runs there.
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

/** The API server of a master runs. It tells strangers nothing. */
export function startApi(hosts: readonly string[]): Step {
  const step = startControlPlane(hosts);
  return {
    ...step,
    kind: 'start_static_api',
    question: BASH.lines('is_start_static_api'),
    look: 'kubectl --server="https://$address:6443" --request-timeout=5s get --raw /readyz',
  };
}
