import { BashFile } from '../bash-file';
import type { EtcdPlaces, RunbookCluster } from '../cluster';
import type { Machine, Step } from '../step';
import { stepId } from '../step';
import { text } from '../text';
import { handOver } from './leader';
import source from './processes.sh';
import { PUT_BACK_MANIFESTS, REQUIRE_KUBELET_CERTIFICATE, stopFunctions } from './static-pods';

const BASH = new BashFile(source);

/**
 * Code for a host that sets `copies`: stray files in the manifests folder that the kubelet starts in addition to the
 * real ones. It is a function and its call, so that a script with several uses has one copy.
 */
export const FIND_COPIES = `${BASH.definition('find_copies')}\nfind_copies`;
/** Code for a host that prevents a stopped component from starting again from a copy of its manifest. */
export const MOVE_COPIES = BASH.lines('move_copies', { copies: FIND_COPIES });

/** Code for a host, before it calls `stop_static_pods`. */
export function prepareStop(places: EtcdPlaces): string {
  return `${stopFunctions(places)}\n${MOVE_COPIES}`;
}

/** Stops the API servers of some masters, and the components that use them, until a later step starts them. */
export function stopControlPlane({ places }: RunbookCluster, hosts: readonly string[]): Step {
  return stopApi(hosts, `${REQUIRE_KUBELET_CERTIFICATE}\nrequire_kubelet_certificate\n${prepareStop(places)}`);
}

/** Stops the same components on a master that leaves the cluster. */
export function retireControlPlane({ places }: RunbookCluster, master: Machine): Step {
  return { ...stopApi([master.name], prepareStop(places)), kind: 'retire_api', id: stepId('stop-api', master) };
}

/** The kubelet treats every file in the manifests folder as a Pod, so the manifests of stopped components are kept next to that folder. */
function stopApi(hosts: readonly string[], preparation: string): Step {
  return {
    ...BASH.step('stop_api', { prepare_stop: preparation }),
    id: 'stop-api',
    title: text('The API servers on these masters are stopped'),
    hosts,
    expect: text('No process is left.'),
    look: "pgrep -af '^kube-(apiserver|controller-manager|scheduler)'",
    seconds: 120,
    takes: '16 s',
    back: text('move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests'),
    effects: [
      { type: 'mend', ailment: 'copied manifest', hosts },
      { type: 'stop', part: 'api', hosts },
    ],
  };
}

/** Starts the API servers of some masters. */
export function startControlPlane(hosts: readonly string[]): Step {
  return {
    ...BASH.step('start_api', { put_back: PUT_BACK_MANIFESTS }),
    id: 'start-api',
    title: text('The API servers are running'),
    hosts,
    expect: text('`ok` from each of them.'),
    look: 'curl --insecure "https://$address:6443/readyz"',
    seconds: 300,
    takes: '15 s',
    back: text('find out why it does not start: its log is in /var/log/containers'),
    effects: [{ type: 'start', part: 'api', hosts }],
  };
}

/** Stops etcd on some hosts, one at a time. A leader that stops together with all others waits 7 seconds for a successor. */
export function stopEtcd({ unit, places }: RunbookCluster, hosts: readonly string[]): Step {
  return {
    ...BASH.step('stop_etcd', { prepare_stop: prepareStop(places) }),
    ...(unit === undefined ? {} : { commands: BASH.commandsOf('do_stop_etcd_unit', { unit }) }),
    id: 'stop-etcd',
    title: text('etcd is stopped'),
    hosts,
    expect: text('No etcd process is left.'),
    look: 'pgrep -af etcd',
    seconds: 60 * hosts.length,
    takes: '2 to 8 s',
    back:
      unit === undefined
        ? text('move /etc/kubernetes/stopped/etcd.yaml back to /etc/kubernetes/manifests')
        : text('systemctl start {unit}', { unit }),
    effects: [
      { type: 'mend', ailment: 'copied manifest', hosts },
      { type: 'stop', part: 'etcd', hosts },
    ],
    isInTurn: hosts.length > 1,
  };
}

/**
 * Starts etcd on some hosts, and waits until it accepts writes. They start one at a time, because members that start
 * simultaneously wait 14 seconds for each other's checksums.
 */
export function startEtcd({ unit }: RunbookCluster, hosts: readonly string[]): Step {
  return {
    ...BASH.step('start_etcd', { put_back: PUT_BACK_MANIFESTS }),
    ...(unit === undefined ? {} : { commands: BASH.commandsOf('do_start_etcd_unit', { unit }) }),
    id: 'start-etcd',
    title: text('etcd is running and accepts writes'),
    hosts,
    expect: text('The endpoint is healthy.'),
    look: 'etcdctl endpoint health',
    seconds: 120,
    takes: '3 s',
    back: text('the old data is kept next to the new data'),
    effects: [{ type: 'start', part: 'etcd', hosts }],
    isInTurn: hosts.length > 1,
  };
}

/** Reboots a master. */
export function reboot(cluster: Pick<RunbookCluster, 'arbiter' | 'hasEtcd'>, machine: Machine): Step {
  return {
    ...BASH.step('reboot', { hand_over: handOver(cluster) }),
    id: stepId('reboot', machine),
    title: text('The host has rebooted'),
    hosts: [machine.name],
    expect: text('The boot time is today.'),
    look: 'ps -o lstart= -p 1',
    seconds: 900,
    takes: '20 s',
    back: text('reboots cannot be undone. Check the host, and if it does not come back, run `replace-master`'),
    effects: [
      { type: 'hand over', host: machine.name },
      { type: 'restart', host: machine.name },
    ],
    outage: 'brief',
  };
}

/** Reboots a host that has no part in the control plane. */
export function rebootWorker(machine: Machine): Step {
  return {
    ...reboot({ arbiter: undefined, hasEtcd: false }, machine),
    kind: 'reboot_worker',
    back: text('reboots cannot be undone. Check the console of the host. Its node stays cordoned'),
    effects: [],
  };
}
