import { EtcdVersion } from './version';

/** Image tags, by the first patch release that uses them. */
export type TagsByPatch = Readonly<Record<number, string>>;

/**
 * The tags of the etcd image that kubeadm installs, by Kubernetes minor version. Tests compare them with
 * `kubeadm config images list` of one patch release of each.
 */
export const ETCD_OF_KUBERNETES: Readonly<Record<number, TagsByPatch>> = {
  31: { 0: '3.5.15-0', 14: '3.5.24-0' },
  32: { 0: '3.5.16-0', 10: '3.5.24-0' },
  33: { 0: '3.5.21-0', 6: '3.5.24-0' },
  34: { 0: '3.6.4-0', 2: '3.6.5-0' },
  35: { 0: '3.6.6-0' },
  36: { 0: '3.6.8-0' },
  37: { 0: '3.7.0-0' },
};

/** The newest Kubernetes minor version that the library knows. */
export const NEWEST_KUBERNETES = Math.max(...Object.keys(ETCD_OF_KUBERNETES).map(Number));

/** The tag that a patch release uses. */
export function tagOfPatch(tags: TagsByPatch, patch: number): string {
  const since = Object.keys(tags).map(Number);
  return tags[Math.max(...since.filter((first) => first <= patch))] ?? '';
}

/**
 * The etcd version that an upgrade to a Kubernetes release installs. Undefined before the oldest known release. A
 * release after the newest known one is assumed to keep the same etcd.
 *
 * @param version `1.36.3`.
 */
export function etcdOfKubernetes(version: string): EtcdVersion | undefined {
  const [, minor = 0, patch = 0] = version.split('.').map(Number);
  const tags = ETCD_OF_KUBERNETES[Math.min(minor, NEWEST_KUBERNETES)];
  return tags === undefined
    ? undefined
    : EtcdVersion.of(tagOfPatch(tags, minor > NEWEST_KUBERNETES ? Infinity : patch));
}

/** The newest image tag of an etcd minor version that a Kubernetes release uses. Undefined if none does. */
export function newestImageTag(version: EtcdVersion): string | undefined {
  const tags = Object.values(ETCD_OF_KUBERNETES).flatMap((byPatch) => Object.values(byPatch));
  return tags.findLast((tag) => EtcdVersion.of(tag).compare(version) === 0);
}

/** The etcd release that members need first in an upgrade between two Kubernetes releases. Undefined if there is none. */
export function intermediateEtcd(from: string, to: string): string | undefined {
  const before = etcdOfKubernetes(from);
  const after = etcdOfKubernetes(to);
  const isNewMinor = before !== undefined && after !== undefined && before.compare(after) < 0;
  return isNewMinor ? after._requiredRelease?.target : undefined;
}
