import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { Machine, Step } from '../step';
import { stepId } from '../step';
import { text } from '../text';
import { handOver } from './leader';
import source from './processes.sh';

const BASH = new BashFile(source);

/** Lines for a host that set `copies`: files among the manifests that the kubelet starts beside the real ones. */
export const COPIES = BASH.lines('copies');
/** Lines for a host, after which a component that is stopped does not start again from a copy of its manifest. */
export const MOVE_COPIES = BASH.lines('move_copies', { copies: COPIES });

/**
 * The API servers of some masters, and what works with them, are stopped. The kubelet takes every file in the folder of manifests for a
 * Pod: what is stopped is next to it.
 */
export function stopControlPlane(hosts: readonly string[], id = 'stop-api'): Step {
  return {
    ...BASH.step('stop_api', { move_copies: MOVE_COPIES }),
    id,
    title: text('Their API servers are stopped'),
    hosts,
    expect: text(
      'No process is left. An API server takes half a minute to end its watches: do not go on before it is gone.',
    ),
    look: "pgrep -af '^kube-(apiserver|controller-manager|scheduler)'",
    seconds: 120,
    takes: '31 s',
    back: text('move the files in /etc/kubernetes/stopped back to /etc/kubernetes/manifests'),
    effects: [
      { type: 'repair', ailment: 'copied manifest', hosts },
      { type: 'stop', part: 'api', hosts },
    ],
  };
}

/** The API servers of some masters run. */
export function startControlPlane(hosts: readonly string[]): Step {
  return {
    ...BASH.step('start_api'),
    id: 'start-api',
    title: text('The API servers run'),
    hosts,
    expect: text('`ok` from each of them.'),
    look: 'curl --insecure "https://$address:6443/readyz"',
    seconds: 300,
    takes: '15 s',
    back: text('look why it does not start: `crictl logs`'),
    effects: [{ type: 'start', part: 'api', hosts }],
  };
}

/**
 * etcd is stopped on some hosts, on one at a time: a leader that stops with all others waits 7 seconds for somebody to take over.
 */
export function stopEtcd({ unit }: RunbookCluster, hosts: readonly string[]): Step {
  return {
    ...BASH.step('stop_etcd', { move_copies: MOVE_COPIES }),
    ...(unit === undefined ? {} : { commands: BASH.commandsOf('do_stop_etcd_unit', { unit }) }),
    id: 'stop-etcd',
    title: text('etcd is stopped'),
    hosts,
    expect: text('No process of etcd is left.'),
    look: 'pgrep -af etcd',
    seconds: 60,
    takes: '2 to 8 s',
    back:
      unit === undefined
        ? text('move /etc/kubernetes/stopped/etcd.yaml back to /etc/kubernetes/manifests')
        : text('systemctl start {unit}', { unit }),
    effects: [
      { type: 'repair', ailment: 'copied manifest', hosts },
      { type: 'stop', part: 'etcd', hosts },
    ],
    isInTurn: hosts.length > 1,
  };
}

/**
 * etcd runs on some hosts, and takes writes. They start one at a time: members that start at the same moment wait 14 seconds for
 * each other's checksums.
 */
export function startEtcd({ unit }: RunbookCluster, hosts: readonly string[]): Step {
  return {
    ...BASH.step('start_etcd'),
    ...(unit === undefined ? {} : { commands: BASH.commandsOf('do_start_etcd_unit', { unit }) }),
    id: 'start-etcd',
    title: text('etcd runs, and takes writes'),
    hosts,
    expect: text('The endpoint is healthy.'),
    look: 'etcdctl endpoint health',
    seconds: 120,
    takes: '3 s',
    back: text('the old data are beside the new ones'),
    effects: [{ type: 'start', part: 'etcd', hosts }],
    isInTurn: hosts.length > 1,
  };
}

/** A host is booted again. */
export function reboot(cluster: RunbookCluster, machine: Machine): Step {
  return {
    ...BASH.step('reboot', { hand_over: handOver(cluster) }),
    id: stepId('reboot', machine),
    title: text('The host has been booted since'),
    hosts: [machine.name],
    expect: text('The time of its start is that of today.'),
    look: 'ps -o lstart= -p 1',
    seconds: 900,
    takes: '20 s',
    back: text('when it does not come back: `replace-master`'),
    effects: [
      { type: 'hand over', host: machine.name },
      { type: 'restart', host: machine.name },
    ],
  };
}
