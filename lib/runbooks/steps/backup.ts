import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import { certificatesOf } from '../cluster';
import type { Step } from '../step';
import type { RunbookText } from '../text';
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

/**
 * Saves a snapshot, verifies it with a restore, and copies it to the workstation, with the control plane files.
 *
 * @param hours The maximum age of an existing snapshot that may be reused. With 0, only one from this run counts.
 */
export function backUp(cluster: RunbookCluster, hours = 1): Step {
  const { etcd, hasKubernetes, masters, parts } = cluster;
  // Another cluster of the same name may have its snapshots in the same folder.
  const own =
    parts.itself === undefined
      ? masters.map(({ address }) => `-e ${cluster.peerUrl(address)}`).join(' ')
      : `"$(for one in $addresses; do echo "${cluster.peerUrl('$one')}"; done)"`;
  const age = hours === 0 ? '-newer "$work/begun"' : `-mmin -${hours * 60}`;
  const tool = etcd.snapshotTool;
  return {
    ...BASH.step('back_up', {
      age,
      own,
      tool,
      archive: archiveTo('kubernetes.tar'),
      find_missing: hasKubernetes ? findMissing(cluster) : "missing=''",
    }),
    ...(hasKubernetes ? {} : { commands: BASH.commandsOf('do_back_up_etcd', { tool }) }),
    id: 'backup',
    title: text('A snapshot is verified by a test restore and copied to your machine'),
    hosts: ['workstation'],
    expect: expected(hours),
    look: 'ls -l "$backups"',
    seconds: 600,
    takes: '5 s',
    back: text('nothing was changed yet'),
    effects: [{ type: 'save' }],
    isHarmless: true,
    isOfEtcd: true,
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

/** What the operator should see after the snapshot. An existing one counts if it is recent enough. */
function expected(hours: number): RunbookText {
  const folder = text('A directory dated today in `~/.kvorum/backups`. It contains every Secret in the cluster.');
  if (hours === 0) return folder;
  return hours === 1
    ? text('{folder} A snapshot less than an hour old is recent enough.', { folder })
    : text('{folder} A snapshot from the last {hours} hours is recent enough.', { folder, hours });
}
