import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { typeName } from '../../core/errors/format';
import { onceFor } from '../../core/once-for';
import { checkSchema, isPlain } from '../../core/schema/check-schema';
import type { AnyField, AnySchema } from '../../core/schema/schema';
import { json, list, map, optional, text } from '../../core/schema/schema';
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

const metadataShape = onceFor((table: PlatformKind): AnySchema => ({
  type: 'object',
  fields: { ...METADATA, name: { shape: table.name, required: true } },
}));

/** Validates an object's metadata. */
export function validateMetadata(
  table: PlatformKind,
  metadata: unknown,
  target: DeckhouseRelease,
): readonly Diagnostic[] {
  if (!isPlain(metadata)) {
    const details = { message: 'metadata with a name is missing', property: 'metadata', given: typeName(metadata) };
    return [{ type: CORE.requiredField, details }];
  }
  const { namespace, ...rest } = metadata;
  const problems = [...checkSchema(metadataShape(table), rest, 'metadata', target)];
  if (namespace !== undefined && namespace !== null) {
    const details = {
      message: `${table.kind} is cluster-scoped and has no namespace`,
      property: 'metadata.namespace',
      fix: 'remove it',
    };
    problems.push({ type: CORE.unknownField, details });
  }
  return problems;
}
