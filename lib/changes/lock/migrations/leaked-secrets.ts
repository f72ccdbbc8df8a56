import { isPlain } from '../../../core/schema/type-guards';
import { isSecretAt } from '../../compare/secret-values';
import type { ClusterRecord } from '../cluster-record';
import type { Contents } from '../contents';
import { contentsOf, isDigest, valuesIn } from '../contents';
import { kindOf, splitFieldKey } from '../object-keys';

/** It has the form of a digest, so no plan shows it. A real digest would let anyone test guesses. */
const REMOVED = '#00000000';

/** Up to 0.5.0, a record had the secrets that no schema declares. This removes them, and lists where they were. */
export function removeLeakedSecrets(record: ClusterRecord): ClusterRecord {
  const leaked = new Set<string>();
  const contents: Record<string, Contents> = { ...record.contents };
  const findIn = (object: string, values: Contents): readonly string[] => {
    const found = Object.keys(values).filter((property) => isSecretAt(kindOf(object), property, values[property]));
    for (const property of found) leaked.add(`${object} ${property}`);
    return found;
  };
  const store = (object: string, values: Contents, secrets: readonly string[]): void => {
    contents[object] = { ...values, ...Object.fromEntries(secrets.map((property) => [property, REMOVED])) };
  };
  for (const [object, values] of Object.entries(contents)) {
    const stored = Object.entries(values).filter(([, value]) => !isDigest(value));
    store(object, values, findIn(object, Object.fromEntries(stored)));
  }
  const held = Object.entries(record.held).map(([runbook, values]) => {
    const kept = Object.entries(values).filter(([object, document]) => {
      if (!isPlain(document) || object.includes(' ')) return true;
      const secrets = findIn(object, valuesIn(document));
      // Without its copy of a node's object, the synth could not hold back a change that wipes the node.
      if (secrets.length === 0 || kindOf(object) !== 'ModuleConfig') return true;
      store(object, contentsOf(document), secrets);
      return false;
    });
    return [runbook, Object.fromEntries(kept)] as const;
  });
  const fields = Object.entries(record.fields).filter(([key, { value }]) => {
    const [object = '', property = ''] = splitFieldKey(key);
    if (findIn(object, { [property]: value }).length === 0) return true;
    // A rollback needs the settings of kubeadm as they are deployed, so they stay until their change is recorded.
    if (!Object.hasOwn(record.objects, object)) return true;
    store(object, contents[object] ?? {}, [property]);
    return false;
  });
  if (leaked.size === 0) return record;
  return {
    ...record,
    fields: Object.fromEntries(fields),
    held: Object.fromEntries(held),
    contents,
    leaked: [...leaked].sort(),
  };
}
