import type { Path } from '../report/path';
import { hasField, newerDialectWith } from '../butane/typed-fields';
import { ignitionFor } from '../schema/ignition-release';
import type { Dialect } from '../schema/versions';
import { DIALECTS } from '../schema/versions';

/**
 * Explains why a Butane version lacks a field that another version has. Undefined if it has the field, or if no version
 * of any variant does.
 */
export function explainTooNew(dialect: Dialect, path: Path): string | undefined {
  if (hasField(dialect, path)) return undefined;
  const newer = newerDialectWith(path, dialect);
  if (newer !== undefined) return `it was added in ${newer.variant} ${newer.version} (Ignition ${ignitionFor(newer)})`;
  const others = DIALECTS.filter((other) => other.variant !== dialect.variant);
  return others.some((other) => hasField(other, path)) ? `no version of ${dialect.variant} has it` : undefined;
}
