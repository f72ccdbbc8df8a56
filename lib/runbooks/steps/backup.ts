import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import type { RunbookCommand, Step } from '../step';
import { text } from '../text';
import source from './backup.sh';

const BASH = new BashFile(source);

/** Lines that define `missing_keys FOLDER`. */
export function missingKeys(cluster: Pick<RunbookCluster, 'places'>): string {
  return BASH.lines('missing_keys', { pki: certificatesOf(cluster).replace('/etc/kubernetes/', '') });
}

function findMissing(cluster: RunbookCluster): string {
  return BASH.lines('find_missing', { missing_keys: missingKeys(cluster) });
}

/** Lines for a master that save /etc/kubernetes in a tar file. */
export function archiveTo(file: string): string {
  return BASH.lines('archive', { file });
}

/** Lines for a host that put the binaries in `$tools` on its path. */
export const FIND_TOOLS = (BASH.commandsOf('do_find_tools')[0] as RunbookCommand).run;

/** Finds the binaries that read snapshots, which a host may only have inside the etcd container. */
export function findTools(hosts: readonly string[]): Step {
  return {
    ...BASH.step('find_tools'),
    id: 'tools',
    title: text('The etcd binaries are on the hosts'),
    hosts,
    expect: text(
      'The running etcd version. If the etcd image has no `etcdutl`, copy it from the etcd release to /opt/bin.',
    ),
    look: 'for tool in $tools; do "$tool" version; done',
    seconds: 20,
    back: text('nothing has been done yet'),
    effects: [],
    isHarmless: true,
    isOfEtcd: true,
  };
}

/** Arguments of `grep -F` that match this cluster's snapshots. Another cluster of the same name may share the folder. */
function ownSnapshots(cluster: RunbookCluster): string {
  return cluster.parts.itself === undefined
    ? cluster.masters.map(({ address }) => `-e ${cluster.peerUrl(address)}`).join(' ')
    : `"$(for one in $addresses; do echo "${cluster.peerUrl('$one')}"; done)"`;
}

/**
 * Saves a snapshot, verifies it with a restore, and copies it to the workstation, with the control plane files. Each
 * new run takes one, and a resumed run keeps its own.
 */
export function backUp(cluster: RunbookCluster, id = 'backup'): Step {
  const { etcd, hasKubernetes } = cluster;
  const tool = etcd.snapshotTool;
  return {
    ...BASH.step('back_up', {
      id,
      own: ownSnapshots(cluster),
      tool,
      archive: archiveTo('kubernetes.tar'),
      find_missing: hasKubernetes ? findMissing(cluster) : "missing=''",
    }),
    ...(hasKubernetes ? {} : { commands: BASH.commandsOf('do_back_up_etcd', { tool }) }),
    id,
    title: text('A snapshot is verified by a test restore and copied to your machine'),
    hosts: ['workstation'],
    expect: text('A directory dated today in `~/.kvorum/backups`. It contains every Secret in the cluster.'),
    look: 'ls -l "$backups"',
    seconds: 600,
    takes: '5 s',
    back: text('nothing was changed yet'),
    effects: [{ type: 'save' }],
    isHarmless: true,
    isOfEtcd: true,
  };
}

const NO_SNAPSHOT = text('warn  %s: no new snapshot could be taken: %s');

/**
 * Takes a snapshot like `backUp`. If that fails, it accepts an earlier one, and states its age.
 *
 * @param hours The maximum age of that snapshot.
 */
export function backUpBeforeRepair(cluster: RunbookCluster, hours: number): Step {
  const step = backUp(cluster);
  return {
    ...step,
    expect: text('{folder} If no snapshot can be taken, one from the last {hours} h is enough.', {
      folder: step.expect,
      hours,
    }),
    fallback: BASH.lines('use_earlier_snapshot', { minutes: hours * 60, own: ownSnapshots(cluster) }),
    messages: [NO_SNAPSHOT, text('      Continuing with a snapshot that is %s minutes old: %s')],
  };
}

/** Takes a snapshot at the end of an upgrade or a recovery, with the binaries of the etcd that runs by then. */
export function backUpResult(cluster: RunbookCluster): Step {
  const step = backUp(cluster, 'final-backup');
  return {
    ...step,
    kind: 'back_up_result',
    title: text('A snapshot of the result is verified and copied to your machine'),
    commands: [{ on: 'serving', run: `${BASH.lines('running_version')}\n${FIND_TOOLS}` }, ...step.commands],
    fallback: BASH.lines('warn_of_no_snapshot'),
    messages: [NO_SNAPSHOT, text('Warning: there is no snapshot of the result. Take one: %s')],
    back: text('nothing to roll back'),
    effects: [],
  };
}

/**
 * Checks that the newest backup has the keys needed to restore on new masters. In other runbooks, missing keys are only
 * a warning.
 */
export function checkBackupKeys(cluster: RunbookCluster): Step {
  return {
    ...BASH.step('backup_has_keys', { find_missing: findMissing(cluster) }),
    id: 'keys',
    title: text('The backup has the keys of the cluster'),
    hosts: ['workstation'],
    expect: text(
      'The certificates and keys of the three CAs, `sa.key`, and the encryption config if the API server uses one.',
    ),
    look: 'for file in "$backups"/*Z/kubernetes.tar; do :; done; tar -tf "$file" | grep -E "ca\\.|sa\\.|encryption"',
    seconds: 0,
    back: text('copy the missing files to the master from another one, then take the backup again'),
    effects: [],
  };
}
