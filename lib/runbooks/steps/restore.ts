import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { ScriptOption } from '../script/option';
import type { Step } from '../step';
import type { RunbookText } from '../text';
import { text } from '../text';
import source from './restore.sh';

const BASH = new BashFile(source);

/** The options of a restore: the snapshot, and what tells one restore from another. */
export const SNAPSHOT: ScriptOption = { name: 'snapshot', type: 'file', help: text('the snapshot, on this machine') };
/** Tells restores of one snapshot apart. */
export const ROUND: ScriptOption = {
  name: 'round',
  type: 'word',
  help: text('another number each time that the same snapshot is restored again (1)'),
  otherwise: '1',
};
/** Lets a snapshot in that names other machines. */
export const FOREIGN: ScriptOption = {
  name: 'foreign',
  type: 'word',
  help: text('yes, where the snapshot is of a cluster on other machines (no)'),
  otherwise: 'no',
};

/** Variables that hosts get during a restore. */
export const RESTORE_VARIABLES = ['identity', 'restored', 'members_after'];

/**
 * Lines that set `identity`: the token of the new cluster, and the name of its folders. The same snapshot has the same one, so that a run
 * that was ended goes on.
 */
export const IDENTITY = BASH.lines('name_restore');

/** Lines that set `restored`: the folder of the old data. It is there once the new ones are in place. */
export function restoredFolder({ places }: RunbookCluster): string {
  return BASH.lines('name_folder', { data_dir: places.dataDir });
}

/** Lines that make one master the only member. In a cloud its address may be unknown. */
export function survivorAlone(cluster: RunbookCluster): string {
  const name = cluster.parts.itself === undefined ? 'survivor_alone' : 'survivor_alone_if_known';
  return BASH.lines(name, { port: cluster.places.peerPort });
}

/** Lines for a host that make a snapshot of a file that may be a backup of Deckhouse, or a copy of the store of etcd. */
export function toSnapshot({ etcd }: RunbookCluster, file: string): string {
  return BASH.lines('to_snapshot', { file, tool: etcd.snapshotTool });
}

/**
 * Restores the snapshot into a folder beside the data, on every host, while the cluster still runs. That proves the snapshot, and later
 * only folders have to be renamed.
 *
 * @param isThere Whether the snapshot was made on the host itself.
 */
export function prepareRestore(cluster: RunbookCluster, hosts: readonly string[], isThere = false): Step {
  const { dataDir, peerPort } = cluster.places;
  const { snapshotTool, bumpsRevision } = cluster.etcd;
  const values = {
    ...{ data_dir: dataDir, port: peerPort, tool: snapshotTool },
    revision: bumpsRevision ? ' --bump-revision=1000000000 --mark-compacted' : '',
    to_snapshot: isThere ? '' : toSnapshot(cluster, '/var/lib/kvorum/snapshot.db'),
    own_snapshot: isThere ? '' : BASH.lines('own_snapshot', { port: peerPort }),
  };
  const [send, ...others] = BASH.commandsOf('do_prepare_restore', values);
  return {
    ...BASH.step('prepare_restore', values),
    commands: isThere ? others : [send!, ...others],
    id: 'prepare',
    title: text('The snapshot is restored beside the data of etcd'),
    hosts,
    expect: isThere
      ? text('The folder is there.')
      : text(
          'The folder is there. A snapshot that is cut off, damaged or empty fails here, before anything is stopped.',
        ),
    look: `ls ${dataDir}`,
    seconds: 600,
    takes: '1 s',
    back: text('remove {dataDir}/restored-* on each host', { dataDir }),
    effects: isThere ? [] : [{ type: 'save' }],
    isHarmless: true,
  };
}

/** Rollback once the restored data are in place. */
export function oldData({ places: { dataDir } }: RunbookCluster): RunbookText {
  return text('on every host: stop etcd, and exchange `member` for the one in {dataDir}/replaced-*', { dataDir });
}

/** The restored data take the place of the old ones, which are kept beside them. */
export function swapData(cluster: RunbookCluster, hosts: readonly string[]): Step {
  const { dataDir } = cluster.places;
  return {
    ...BASH.step('swap_data', { data_dir: dataDir }),
    id: 'swap',
    title: text('The restored data are in place'),
    hosts,
    expect: text('The old data are in {dataDir}/replaced-*. Remove them when you no longer need them.', { dataDir }),
    look: `ls ${dataDir}`,
    seconds: 60,
    takes: '0.1 s',
    back: oldData(cluster),
    effects: [{ type: 'restore', hosts }],
  };
}

/** The restore is over: another run with the same snapshot leaves the masters alone that have come since. */
export function endRestore(): Step {
  return {
    ...BASH.step('end_restore'),
    id: 'end',
    title: text('The restore is over'),
    hosts: ['$survivor'],
    expect: text('The file is there.'),
    look: 'ls "$restored"',
    seconds: 30,
    back: text('nothing to roll back'),
    effects: [],
  };
}
