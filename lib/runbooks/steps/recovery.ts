import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { RunbookCommand, Step } from '../step';
import { prepareStop } from './processes';
import { text } from '../text';
import source from './recovery.sh';

const BASH = new BashFile(source);

/**
 * Code that finds the master with the newest data. Each master reports its progress, and a master that is in the middle
 * of a recovery continues it. An etcd that is unreachable because its certificates have expired has lost nothing.
 *
 * @param renewal How to renew the certificates.
 * @param notWithIt Code that stops the script if a host's data cannot be used.
 */
export function findSurvivor({ places }: RunbookCluster, renewal: string, notWithIt = ''): string {
  const folder = places.ca.slice(0, places.ca.lastIndexOf('/'));
  // Without these, neither peers nor clients can connect to the members.
  const certificates = new Set([places.ca, `${folder}/server.crt`, `${folder}/peer.crt`, places.certificate]);
  const values = { certificates: [...certificates].join(' '), renewal, not_with_it: notWithIt };
  return BASH.lines('find_survivor', values);
}

/**
 * Code that sets `gone` and `leaving` to every master except the survivor. Bash needs a word for a host list that may
 * be empty.
 */
export const OTHERS_ARE_GONE = BASH.lines('others_are_gone');

/** Code that keeps the commands for a healthy master away from masters that return with the old cluster. */
export const ONLY_SURVIVOR_SERVES = BASH.lines('only_survivor_serves');

/** Wraps the first step that stops something on the survivor. From then on, an interrupted run is detected and resumed. */
export function beginRecovery(step: Step): Step {
  const [first, ...others] = step.commands as readonly RunbookCommand[];
  const run = `${BASH.lines('begin_recovery')}\n${first!.run}`;
  return { ...step, kind: `${step.kind}_to_recover`, commands: [{ on: 'host', run }, ...others], confirm: '$cluster' };
}

/**
 * Checks that the masters that were unreachable at the start still are. They may have been powered on while the script
 * waited for the operator.
 */
export function checkStillUnreachable({ masterNames }: RunbookCluster): Step {
  return {
    ...BASH.step('still_silent'),
    id: 'silent',
    title: text('The lost masters are still unreachable'),
    hosts: masterNames,
    expect: text(
      'ssh cannot reach them. Keep them powered off: two of them with their old disks would form the old cluster again.',
    ),
    seconds: 5,
    back: text('nothing was stopped yet'),
    effects: [],
  };
}

/** Checks that the quorum is still lost. If it has returned, a recovery would create a second cluster next to the first. */
export function checkQuorumStillLost(cluster: RunbookCluster): Step {
  return {
    ...checkStillUnreachable(cluster),
    ...BASH.step('still_lost'),
    id: 'lost',
    title: text('Quorum is still lost'),
    expect: text('An error on each reachable master: etcd has no leader. The lost masters are still unreachable.'),
    look: 'etcdctl endpoint health',
    effects: [{ type: 'look again' }],
  };
}

/** Prevents etcd on some hosts from coming back while a new cluster is built from one copy of the data. */
export function fence({ unit, places }: RunbookCluster): Step {
  return {
    ...BASH.step('fence', { prepare_stop: prepareStop(places) }),
    ...(unit === undefined ? {} : { commands: BASH.commandsOf('do_fence_unit', { unit }) }),
    id: 'fence',
    title: text('The other reachable masters are stopped'),
    hosts: ['$others'],
    expect: text('No etcd process is left on them. Unreachable masters must be powered off.'),
    look: 'pgrep -af etcd',
    seconds: 180,
    back: text('their data in {dataDir} is untouched: start etcd on them again', {
      dataDir: places.dataDir,
    }),
    changesHost: true,
    effects: [{ type: 'fence', hosts: ['$others'] }],
  };
}

/** Removes the recovery marker, so that the next recovery starts from the beginning. */
export function endRecovery(): Step {
  return {
    ...BASH.step('end_recovery'),
    id: 'end',
    title: text('The recovery is complete'),
    hosts: ['$survivor'],
    expect: text('The file is gone.'),
    look: 'ls /var/lib/kvorum/recovery',
    seconds: 30,
    back: text('nothing to roll back'),
    effects: [],
  };
}
