import { CORE } from '../../core/errors/codes';
import type { ShapeFault } from '../../core/errors/diagnostic';
import { typeName } from '../../core/errors/format';
import { onceFor } from '../../core/once-for';
import { checkShape, isPlain } from '../../core/schema/check-shape';
import type { AnyField, AnyShape } from '../../core/schema/shape';
import { json, list, map, optional, text } from '../../core/schema/shape';
import { LABEL_KEY_FORM, LABEL_VALUE_FORM } from '../../core/values/labels';
import type { PlatformKind } from '../kinds/kind';
import type { DeckhouseRelease } from '../release';

// The fields of metadata that belong in a manifest; the API server sets the others.
const METADATA: Readonly<Record<string, AnyField>> = {
  labels: optional(map(text(LABEL_VALUE_FORM), LABEL_KEY_FORM)),
  annotations: optional(map(text(), LABEL_KEY_FORM)),
  finalizers: optional(list(text({ minLength: 1 }))),
  ownerReferences: optional(list(json())),
};

const metadataShape = onceFor((table: PlatformKind): AnyShape => ({
  type: 'object',
  fields: { ...METADATA, name: { shape: table.name, required: true } },
}));

/** The faults of the metadata of an object. */
export function metadataFaults(
  table: PlatformKind,
  metadata: unknown,
  target: DeckhouseRelease,
): readonly ShapeFault[] {
  if (!isPlain(metadata)) {
    const details = { message: 'metadata with a name is missing', property: 'metadata', given: typeName(metadata) };
    return [{ type: CORE.requiredField, details }];
  }
  const { namespace, ...rest } = metadata;
  const faults = [...checkShape(metadataShape(table), rest, 'metadata', target)];
  if (namespace !== undefined && namespace !== null) {
    const details = {
      message: `${table.kind} is cluster-scoped and has no namespace`,
      property: 'metadata.namespace',
      fix: 'remove it',
    };
    faults.push({ type: CORE.unknownField, details });
  }
  return faults;
}
