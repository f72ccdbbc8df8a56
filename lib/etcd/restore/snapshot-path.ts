import type { Diagnostic } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { ETCD } from '../codes';
import type { EtcdRestorePodProps } from './restore-props';

/** An archive or compression format. */
interface Packing {
  readonly ending: RegExp;
  /** The command that unpacks it on the node. */
  readonly command: (path: string, to: string) => string;
  /** Whether the Pod can unpack it, too. */
  readonly isForPod: boolean;
}

const PACKINGS: readonly Packing[] = [
  { ending: /\.(?:tar\.gz|tgz)$/, command: (path, to) => `tar -xzOf ${path} > ${to}`, isForPod: true },
  { ending: /\.tar$/, command: (path, to) => `tar -xOf ${path} > ${to}`, isForPod: false },
  { ending: /\.gz$/, command: (path, to) => `gzip -dc ${path} > ${to}`, isForPod: true },
  { ending: /\.bz2$/, command: (path, to) => `bzip2 -dc ${path} > ${to}`, isForPod: false },
  { ending: /\.xz$/, command: (path, to) => `xz -dc ${path} > ${to}`, isForPod: false },
  { ending: /\.zst$/, command: (path, to) => `zstd -dc ${path} > ${to}`, isForPod: false },
  { ending: /\.zip$/, command: (path, to) => `unzip -p ${path} > ${to}`, isForPod: false },
];
const ENCRYPTED = /\.age$/;
const FOLDER = /\/etcd-\d{8}T\d{6}Z$/;
const LIVE_DATA = /^\/var\/lib\/etcd(?:\/|$)/;

/** The type of file at a path, by its name. */
export interface SnapshotForm {
  /** A folder that `EtcdBackup` has written. */
  readonly isFolder: boolean;
  /** A file that is encrypted with age. */
  readonly isEncrypted: boolean;
  /** How the file is packed, inside the encryption. */
  readonly packing: Packing | undefined;
}

/** Detects the type of file from its path. */
export function detectForm(path: string): SnapshotForm {
  const inner = path.replace(ENCRYPTED, '');
  const packing = PACKINGS.find(({ ending }) => ending.test(inner));
  return { isFolder: FOLDER.test(path), isEncrypted: inner !== path, packing };
}

/** Reports a path that, given the other props, cannot provide a snapshot. */
export function validateSnapshotPath(path: string, props: EtcdRestorePodProps): readonly Diagnostic[] {
  const problem = (message: string, fix: string): readonly Diagnostic[] => [
    { type: ETCD.notASnapshot, details: { message, property: 'snapshotPath', given: show(path), fix } },
  ];
  const { isFolder, isEncrypted, packing } = detectForm(path);
  const missing = [
    ...(isEncrypted && props.encryption === undefined ? ['`encryption`'] : []),
    ...(packing?.isForPod === true && props.toolImage === undefined ? ['`toolImage`'] : []),
  ];
  if (missing.length > 0 || packing?.isForPod === false) {
    const or = packing?.isForPod === false ? '' : `; or set ${missing.join(' and ')}`;
    return problem('the file is packed or encrypted', `${onNode(path)}${or}`);
  }
  if (isEncrypted || packing !== undefined) return [];
  if (LIVE_DATA.test(path) && !isDatabaseOfMember(props))
    return problem(
      'this belongs to the running etcd, and is not a snapshot',
      'save a snapshot with etcdctl, and name it',
    );
  if (isFolder && props.toolImage === undefined) {
    return problem(
      'this is the folder of a backup, not a snapshot file',
      `name ${path}/snapshot.db, or set \`toolImage\``,
    );
  }
  if (path.endsWith('/member/snap/db') && props.copiedDatabase !== true) {
    return problem('this is a copy of a member, without a hash', 'set `copiedDatabase: true`');
  }
  return [];
}

/** Whether the file is the database of the etcd member on the node, and the program declares it as a copy without a hash. */
export function isDatabaseOfMember({ snapshotPath, copiedDatabase }: EtcdRestorePodProps): boolean {
  return copiedDatabase === true && snapshotPath === '/var/lib/etcd/member/snap/db';
}

/** How to remove the outer layer of a file on the node. */
function onNode(path: string): string {
  const { isEncrypted, packing } = detectForm(path);
  const inner = path.replace(ENCRYPTED, '');
  const isPackedInside = isEncrypted && packing !== undefined;
  const result = isPackedInside ? inner : inner.replace(packing?.ending ?? '', '').replace(/(?:\.db)?$/, '.db');
  // Nothing is unpacked next to the running etcd.
  const to = result.replace(LIVE_DATA, '/var/tmp/');
  const command =
    isEncrypted || packing === undefined
      ? `age --decrypt --identity KEY --output ${to} ${path}`
      : packing.command(path, to);
  return `run on the node \`umask 077; ${command}\`, and name ${to}`;
}
