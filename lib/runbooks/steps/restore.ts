import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { ScriptOption } from '../script/option';
import type { Step } from '../step';
import type { RunbookText } from '../text';
import { text } from '../text';
import source from './restore.sh';

const BASH = new BashFile(source);

/** The option that names the snapshot to restore. */
export const SNAPSHOT: ScriptOption = {
  name: 'snapshot',
  type: 'file',
  help: text('the snapshot file on this machine'),
};
/** The option that distinguishes several restores of the same snapshot. */
export const ROUND: ScriptOption = {
  name: 'round',
  type: 'word',
  help: text('to restore the same snapshot again, pass a new number each time (default: 1)'),
  otherwise: '1',
};
/** The option that allows a snapshot whose members are other machines. */
export const FOREIGN: ScriptOption = {
  name: 'foreign',
  type: 'flag',
  help: text('accept a snapshot of a cluster on other machines'),
  otherwise: 'no',
};

/** Variables that are passed to hosts during a restore. */
export const RESTORE_VARIABLES = ['identity', 'restored', 'members_after'];

/**
 * Code that sets `identity`: the token of the new cluster, and the name of its folders. The same snapshot gives the
 * same identity, so that an interrupted run can resume.
 */
export const IDENTITY = BASH.lines('name_restore');

/** Code that sets `is_clone`, which `prepareRestore` needs for a snapshot from this machine. */
export const FIND_CLONE = BASH.lines('find_clone');

/** Code that sets `restored`: the folder for the old data. It exists once the new data is in place. */
export function restoredFolder({ places }: RunbookCluster): string {
  return BASH.lines('name_folder', { data_dir: places.dataDir });
}

/** Lines that make one master the only member. In a cloud its address may be unknown. */
export function singleMemberLines(cluster: RunbookCluster): string {
  const name = cluster.parts.itself === undefined ? 'survivor_alone' : 'survivor_alone_if_known';
  return BASH.lines(name, { port: cluster.places.peerPort });
}

/** Code for a host that converts a file to a snapshot. The file may be a Deckhouse backup, or a copy of the etcd database. */
export function toSnapshot({ etcd }: RunbookCluster, file: string): string {
  return BASH.lines('to_snapshot', { file, tool: etcd.snapshotTool });
}

/**
 * Restores the snapshot into a folder next to the data, on every host, while the cluster is still running. That
 * verifies the snapshot, and later only folders have to be renamed.
 *
 * @param isThere Whether the snapshot was taken on the host itself.
 */
export function prepareRestore(cluster: RunbookCluster, hosts: readonly string[], isThere = false): Step {
  const { dataDir, peerPort } = cluster.places;
  const { snapshotTool, bumpsRevision } = cluster.etcd;
  const values = {
    data_dir: dataDir,
    port: peerPort,
    tool: snapshotTool,
    revision: bumpsRevision ? ' --bump-revision=1000000000 --mark-compacted' : '',
    to_snapshot: isThere ? '' : toSnapshot(cluster, '/var/lib/kvorum/snapshot.db'),
    own_snapshot: isThere ? '' : BASH.lines('own_snapshot', { port: peerPort }),
    mark_clone: isThere ? '' : BASH.lines('mark_clone', { data_dir: dataDir }),
  };
  const [send, ...others] = BASH.commandsOf('do_prepare_restore', values);
  return {
    ...BASH.step('prepare_restore', values),
    commands: isThere ? others : [send!, ...others],
    id: 'prepare',
    title: text('The snapshot is restored next to the current etcd data'),
    hosts,
    expect: isThere
      ? text('The directory exists.')
      : text('The directory exists. A truncated, corrupt or empty snapshot fails here, before anything is stopped.'),
    look: `ls ${dataDir}`,
    seconds: 600,
    takes: '1 s',
    back: text('remove {dataDir}/restored-* on each host', { dataDir }),
    effects: isThere ? [] : [{ type: 'save' }],
    isHarmless: true,
  };
}

/** The rollback once the restored data is in place. */
export function oldData({ places: { dataDir } }: RunbookCluster): RunbookText {
  return text('on every host, stop etcd and replace the `member` directory with the one in {dataDir}/replaced-*', {
    dataDir,
  });
}

/** Swaps in the restored data. The old data is kept next to it. */
export function swapData(cluster: RunbookCluster, hosts: readonly string[]): Step {
  const { dataDir } = cluster.places;
  return {
    ...BASH.step('swap_data', { data_dir: dataDir }),
    id: 'swap',
    title: text('The restored data is in place'),
    hosts,
    expect: text('The old data is in {dataDir}/replaced-*. Remove it when you no longer need it.', { dataDir }),
    look: `ls ${dataDir}`,
    seconds: 60,
    takes: '0.1 s',
    back: oldData(cluster),
    effects: [{ type: 'restore', hosts }],
  };
}

/** Marks the restore as complete, so that another run with the same snapshot does not touch masters that joined since. */
export function endRestore(): Step {
  return {
    ...BASH.step('end_restore'),
    id: 'end',
    title: text('The restore is complete'),
    hosts: ['$survivor'],
    expect: text('The file is present.'),
    look: 'ls "$restored"',
    seconds: 30,
    back: text('nothing to roll back'),
    effects: [],
  };
}
