import { isOlderRelease } from '../../../core/version';
import type { ClusterRecord } from '../cluster-record';
import { AMBIGUOUS_KINDS } from '../cluster-scoped-kinds';
import { isDigest } from '../contents';
import { formatKey, kindOf, normalizeKey, parseKey } from '../object-keys';
import { MACHINE } from '../tracked-fields';
import type { UnknownPart } from '../unknown-parts';
import { withUnknown } from '../unknown-parts';

/** Corrects the keys of releases up to 0.4.0, and adds what they did not record. */
export function migrateFrom040(record: ClusterRecord): ClusterRecord {
  const { library = '', hosts, fields, objects, tracked } = record;
  const parts: UnknownPart[] = [];
  // They had labels and taints only for hosts in groups.
  const lacksLabels = (host: string): boolean =>
    Object.hasOwn(objects, `${MACHINE}/${host}`) && !Object.hasOwn(fields, `${MACHINE}/${host} labels`);
  if (record.platform === 'kubeadm' && Object.keys(hosts).some(lacksLabels)) parts.push('nodeSettings');
  if (tracked?.libvirt !== undefined && isOlderRelease(library, '0.5.0')) parts.push('libvirtScripts');
  return withUnknown(withEndpointNames(withCurrentKeys(record)), parts);
}

/** They had the namespace of a chart in the keys of its cluster-scoped objects. */
function withCurrentKeys(record: ClusterRecord): ClusterRecord {
  const { objects, contents, network, unsent, imported } = record;
  // Only the library's own kinds are recorded with their values.
  const isOwnKind = (key: string): boolean => !Object.values(contents?.[key] ?? {}).every(isDigest);
  const migrate = (key: string): string =>
    AMBIGUOUS_KINDS.has(kindOf(key)) && isOwnKind(key)
      ? formatKey({ ...parseKey(key), namespace: undefined })
      : normalizeKey(key);
  const rekey = <T>(entries: Readonly<Record<string, T>>): Record<string, T> =>
    Object.fromEntries(Object.entries(entries).map(([key, value]) => [migrate(key), value]));
  return {
    ...record,
    objects: rekey(objects),
    ...(contents && { contents: rekey(contents) }),
    ...(network && { network: rekey(network) }),
    ...(unsent && { unsent: unsent.map(migrate) }),
    ...(imported && { imported: imported.map(migrate) }),
  };
}

/** They had the virtual IP of a `Kubeadm` cluster only in its route. As a field, a plan compares it. */
function withEndpointNames(record: ClusterRecord): ClusterRecord {
  const { fields, route, tracked } = record;
  const paths = tracked?.kubeadm ?? [];
  // `ExistingKubeadm` tracks neither of the two.
  if (route?.virtualIp === undefined || !paths.includes('kubeProxy') || paths.includes('endpointNames')) return record;
  return {
    ...record,
    tracked: { ...tracked, kubeadm: [...paths, 'endpointNames'] },
    fields: {
      ...fields,
      'kubeadm endpointNames': { value: [route.virtualIp], change: 'is set when the cluster is made' },
    },
  };
}
