import { propertyPath } from '../../../core/errors/format';
import { isOlderRelease } from '../../../core/version';
import type { ClusterRecord } from '../cluster-record';
import type { UnknownPart } from '../unknown-parts';
import { withUnknown } from '../unknown-parts';

const ANONYMOUS = 'kubeadm anonymousRequests';

/** Lists what releases up to 0.3.0 did not record. */
export function migrateFrom030(record: ClusterRecord): ClusterRecord {
  const { library = '', platform, fields, accepted, unsent, imported } = record;
  const parts: UnknownPart[] = filesWithoutContent(record);
  // They sent no nested chart. Later releases left out the list for an adopted cluster, with the same meaning.
  if (unsent === undefined) parts.push('unsent');
  if (imported === undefined && isOlderRelease(library, '0.4.0')) parts.push('imported');
  // Their upgrade left out `--authentication-config`. A lock shows only that some runbook has run.
  if (platform === 'kubeadm' && accepted !== undefined && !Object.hasOwn(fields, ANONYMOUS)) parts.push(ANONYMOUS);
  return withUnknown(record, parts);
}

/** They had the content of an API server's file only in the digest of its machine config entry. */
function filesWithoutContent({ fields }: ClusterRecord): UnknownPart[] {
  return Object.entries(fields)
    .filter(([key]) => /^kubeadm files\[\d+\]\.path$/.test(key))
    .map(([, { value }]) => `kubeadm ${propertyPath('fileContents', String(value))}` as const)
    .filter((key) => !Object.hasOwn(fields, key));
}
