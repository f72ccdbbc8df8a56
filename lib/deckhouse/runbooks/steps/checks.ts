import type { BashValues } from '../../../core/output/bash-source';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import { releaseHas } from '../../release-features';
import type { DeckhouseRunbookCluster } from '../cluster';
import source from './checks.sh';

const BASH = new BashFile(source);
const NOTHING_DONE = text('nothing was changed by this step');
/** `d8 system queue list` does the same, but older releases do not have it. */
const QUEUE = 'kubectl -n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list';

/** Waits until the Deckhouse queue is empty, so that the next change does not collide with one that is still in progress. */
export function waitForEmptyQueue(id = 'queue'): Step {
  return {
    ...BASH.step('queue_empty'),
    id,
    title: text('The Deckhouse queue is empty'),
    hosts: ['workstation'],
    expect: text('The last line is `no tasks to handle`. If a task fails again and again, fix it first.'),
    look: QUEUE,
    seconds: 900,
    back: NOTHING_DONE,
    effects: [],
  };
}

/**
 * Checks that a master or the arbiter is healthy, before anything happens to the next host. The check is specific to
 * Deckhouse, whose API server rejects anonymous requests.
 *
 * @param release The release that the cluster runs at that point.
 */
export function checkHostHealth(cluster: DeckhouseRunbookCluster, machine: Machine, release = cluster.release): Step {
  return cluster.arbiter === machine.name
    ? checkArbiterHealth(cluster, machine)
    : { ...checkMasterHealth(cluster, machine), ...BASH.step('deckhouse_master_works', managerCheck(release)) };
}

function managerCheck(release: string): BashValues {
  return {
    manager_is_done: BASH.lines(
      releaseHas(release, 'controlPlaneNodes') ? 'control_plane_is_done' : 'manager_is_ready',
    ),
  };
}

/** Checks that the arbiter is healthy. It has no API server, so its node is queried through a master. */
export function checkArbiterHealth(cluster: DeckhouseRunbookCluster, machine: Machine): Step {
  return {
    ...checkMasterHealth(cluster, machine),
    ...BASH.step('arbiter_works'),
    title: text('The arbiter works: etcd, node'),
    expect: text('Every endpoint of etcd is healthy, and kubectl on a master shows that the node is Ready.'),
    look: 'etcdctl endpoint health --cluster',
    back: text('investigate the arbiter before you touch a master: `journalctl -u kubelet`, `crictl ps -a`'),
  };
}

/** Checks that the arbiter is healthy before a master is removed. */
export function checkRemainingArbiter(cluster: DeckhouseRunbookCluster, arbiter: Machine, leaving: Machine): Step {
  return {
    ...checkArbiterHealth(cluster, arbiter),
    id: stepId(`remaining-${arbiter.name}`, leaving),
    seconds: 60,
    effects: [{ type: 'ask', hosts: [arbiter.name] }],
  };
}

/**
 * Checks each remaining master individually. Otherwise healthy masters could be removed while another is broken, and
 * the cluster would be lost.
 */
export function checkRemainingMasters(
  { release }: Pick<DeckhouseRunbookCluster, 'release'>,
  remaining: readonly RunbookHost[],
  leaving: RunbookHost,
): Step {
  const hosts = remaining.map(({ name }) => name);
  return {
    ...BASH.step('remaining_work', managerCheck(release)),
    id: `remaining-${leaving.name}`,
    title: text('Each of the other masters is healthy'),
    hosts,
    expect: text(
      'The local etcd and API server respond on each of them. If one does not, do not remove any other master.',
    ),
    look: 'etcdctl endpoint health && kubectl --server="https://$address:6443" get --raw /readyz',
    seconds: 60,
    back: NOTHING_DONE,
    effects: [{ type: 'check' }, { type: 'ask', hosts }],
  };
}

/**
 * Keeps Deckhouse modules in high availability mode from before the first master is added until the last one is
 * removed. Otherwise the mode would follow the number of masters in the middle of the change.
 *
 * @param isOver Script lines that answer yes once the mode may be off. Default: when the removed nodes are gone.
 */
export function enableHighAvailability(isOver = BASH.lines('nodes_are_gone')): Step {
  return {
    ...BASH.step('turn_ha_on', { is_over: isOver }),
    id: 'ha-on',
    title: text('High availability is on'),
    hosts: ['workstation'],
    expect: text('`true`.'),
    look: "kubectl get moduleconfig global -o 'jsonpath={.spec.settings.highAvailability}'",
    seconds: 60,
    back: text('turn it off again'),
    effects: [],
  };
}

/** Turns high availability off: a single master runs one replica of each module. */
export function disableHighAvailability(): Step {
  return {
    ...enableHighAvailability(),
    ...BASH.step('turn_ha_off'),
    id: 'ha-off',
    title: text('High availability is off'),
    expect: text('`false`.'),
    back: text('turn it on again'),
  };
}
