import type { BashValues } from '../../../core/output/bash-source';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Machine, Step } from '../../../runbooks/step';
import { stepId } from '../../../runbooks/step';
import { masterWorks } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { isAtLeast } from '../cluster';
import source from './checks.sh';

const BASH = new BashFile(source);
const NOTHING_DONE = text('nothing was changed by this step');
/** `d8 system queue list` does the same, and is newer than some releases. */
const QUEUE = 'kubectl -n d8-system exec svc/deckhouse-leader -c deckhouse -- deckhouse-controller queue list';

/** Deckhouse has run everything that it was told. A change before that would meet one that is halfway done. */
export function queueEmpty(id = 'queue'): Step {
  return {
    ...BASH.step('queue_empty'),
    id,
    title: text('The queue of Deckhouse is empty'),
    hosts: ['workstation'],
    expect: text('The last line is `no tasks to handle`. A task that fails again and again has to be fixed first.'),
    look: QUEUE,
    seconds: 900,
    back: NOTHING_DONE,
    effects: [],
  };
}

/**
 * A host is a master that works, or the arbiter: the gate before anything happens to the next one. It is asked in the way in which
 * Deckhouse answers: its API server knows nobody without a name.
 *
 * @param release The release that the cluster runs by then.
 */
export function hostWorks(cluster: DeckhouseRunbookCluster, machine: Machine, release = cluster.release): Step {
  return cluster.arbiter === machine.name
    ? arbiterWorks(cluster, machine)
    : { ...masterWorks(cluster, machine), ...BASH.step('deckhouse_master_works', managerCheck(release)) };
}

function managerCheck(release: string): BashValues {
  return { manager_is_done: BASH.lines(isAtLeast(release, 77) ? 'control_plane_is_done' : 'manager_is_ready') };
}

/** The arbiter works. It has no API server, so a master is asked for its node. */
export function arbiterWorks(cluster: DeckhouseRunbookCluster, machine: Machine): Step {
  return {
    ...masterWorks(cluster, machine),
    ...BASH.step('arbiter_works'),
    title: text('The arbiter works: etcd, node'),
    expect: text('Every endpoint of etcd is healthy, and a master says that the node is Ready.'),
    look: 'etcdctl endpoint health --cluster',
    back: text('look at the arbiter before you touch a master: `journalctl -u kubelet`, `crictl ps -a`'),
  };
}

/** The same question before a master leaves. */
export function arbiterStays(cluster: DeckhouseRunbookCluster, arbiter: Machine, leaving: Machine): Step {
  return {
    ...arbiterWorks(cluster, arbiter),
    id: stepId(`remaining-${arbiter.name}`, leaving),
    seconds: 60,
    effects: [{ type: 'ask', hosts: [arbiter.name] }],
  };
}

/**
 * The other masters work, each asked by itself. Without this, healthy masters have been removed beside a broken one, and the cluster was
 * lost.
 */
export function remainingWork(
  { release }: Pick<DeckhouseRunbookCluster, 'release'>,
  remaining: readonly RunbookHost[],
  leaving: RunbookHost,
): Step {
  const hosts = remaining.map(({ name }) => name);
  return {
    ...BASH.step('remaining_work', managerCheck(release)),
    id: `remaining-${leaving.name}`,
    title: text('The other masters work, each asked by itself'),
    hosts,
    expect: text(
      'On each of them its own etcd and its own API server answer. If one does not, no other master may leave.',
    ),
    look: 'etcdctl endpoint health && kubectl --server="https://$address:6443" get --raw /readyz',
    seconds: 60,
    back: NOTHING_DONE,
    effects: [{ type: 'check' }, { type: 'ask', hosts }],
  };
}

/**
 * The modules of Deckhouse run in several copies before the first master comes, and until the last one has left: otherwise that would
 * follow the number of masters in the middle of the change.
 *
 * @param isOver Lines that answer yes once it may be off. Default: when the nodes that leave are gone.
 */
export function highAvailabilityOn(isOver = BASH.lines('nodes_are_gone')): Step {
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

/** A single master runs one copy of each. */
export function highAvailabilityOff(): Step {
  return {
    ...highAvailabilityOn(),
    ...BASH.step('turn_ha_off'),
    id: 'ha-off',
    title: text('High availability is off'),
    expect: text('`false`.'),
    back: text('turn it on again'),
  };
}
