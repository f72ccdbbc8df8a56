import { byteLength } from './runes';
import { type IgnitionSpec, isSince } from '../schema/versions';

/** The format of a folder shared by the hypervisor: its device is a tag, and Ignition creates no filesystem on it. */
export const SHARED_FOLDER = 'virtiofs';

interface FilesystemFormat {
  readonly name: string;
  readonly since: IgnitionSpec;
  /** The maximum label length in bytes; undefined if Ignition does not check it. */
  readonly longestLabel: number | undefined;
}

const FORMATS: readonly FilesystemFormat[] = [
  { name: 'ext4', since: '3.0.0', longestLabel: 16 },
  { name: 'btrfs', since: '3.0.0', longestLabel: 256 },
  { name: 'xfs', since: '3.0.0', longestLabel: 12 },
  { name: 'swap', since: '3.0.0', longestLabel: 15 },
  { name: 'vfat', since: '3.0.0', longestLabel: 11 },
  { name: 'none', since: '3.3.0', longestLabel: undefined },
  { name: SHARED_FOLDER, since: '3.7.0-experimental', longestLabel: undefined },
];

const LONGEST_PARTITION_LABEL = 36;
const LONGEST_SHARE_TAG = 36;
const LONGEST_LUKS_LABEL = 47;

/** Returns Ignition's error message for an invalid filesystem format. */
export function formatProblem(format: string, spec: IgnitionSpec): string | undefined {
  const known = FORMATS.some(({ name, since }) => name === format && isSince(spec, since));
  return known ? undefined : 'invalid filesystem format';
}

/** Returns Ignition's error message for an invalid filesystem label. An empty format counts as unset. */
export function filesystemLabelProblem(label: string, format: string): string | undefined {
  if (label === '') return undefined;
  if (format === '') return 'filesystem must specify format if label is specified';
  const longest = FORMATS.find(({ name }) => name === format)?.longestLabel;
  return longest !== undefined && byteLength(label) > longest
    ? `filesystem labels cannot be longer than ${longest} characters when using ${format}`
    : undefined;
}

/** Returns Ignition's error message for an invalid shared folder tag. */
export function shareTagProblem(tag: string): string | undefined {
  if (tag === '') return 'device not specified';
  return byteLength(tag) > LONGEST_SHARE_TAG
    ? `virtiofs device tag cannot be longer than ${LONGEST_SHARE_TAG} bytes`
    : undefined;
}

/** Returns Ignition's error message for an invalid partition label. */
export function partitionLabelProblem(label: string): string | undefined {
  if (byteLength(label) > LONGEST_PARTITION_LABEL) {
    return `partition labels may not exceed ${LONGEST_PARTITION_LABEL} characters`;
  }
  return label.includes(':') ? 'partition label will be truncated to text before the colon' : undefined;
}

/** Returns Ignition's error message for an invalid LUKS label. */
export function luksLabelProblem(label: string): string | undefined {
  return byteLength(label) > LONGEST_LUKS_LABEL
    ? `luks device labels cannot be longer than ${LONGEST_LUKS_LABEL} characters`
    : undefined;
}
