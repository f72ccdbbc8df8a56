import type { CheckContext } from '../ignition/check-context';
import { UNUSED_KEY } from '../ignition/rules-of-keys';
import type { Path } from '../report/path';
import type { FoundInText } from '../report/report-of';
import type { DialectStruct } from '../schema/dialect-struct';
import { rootStruct } from '../schema/dialect-struct';
import { ignitionFor } from '../schema/ignition-release';
import type { Dialect } from '../schema/versions';
import { DIALECTS } from '../schema/versions';
import { NEWER_FIELD, UNKNOWN_FIELD } from './rules-of-reading';
import type { ButaneSource } from './source';

/** Rejects unknown fields and fractional numbers, which are errors in a typed config. */
export function rejectUnknownFields({ dialect }: ButaneSource, context: CheckContext): void {
  context.found.forEach((found, i) => {
    if (found.rule === UNUSED_KEY) context.found[i] = unknownFieldProblem(found, dialect);
  });
}

function unknownFieldProblem({ path }: FoundInText, dialect: Dialect): FoundInText {
  const name = String(path[path.length - 1]);
  const newer = newerDialectWith(path, dialect);
  const { variant, version } = dialect;
  if (newer === undefined) return { rule: UNKNOWN_FIELD, path, message: `${variant} ${version} has no field ${name}` };
  const message = `${variant} ${version} does not have the field ${name}; ${newer.version} has it`;
  return { rule: NEWER_FIELD, path, message };
}

/** The first later version of a variant that has a field, if there is one. */
function newerDialectWith(path: Path, dialect: Dialect): Dialect | undefined {
  return DIALECTS.find(
    (other) => other.variant === dialect.variant && other.minor > dialect.minor && hasField(other, path),
  );
}

/** Whether a version has a field. List indexes in the path are ignored. */
function hasField(dialect: Dialect, path: Path): boolean {
  let struct: DialectStruct | undefined = rootStruct(dialect);
  for (const step of path) {
    if (typeof step === 'number') continue;
    const field: DialectStruct['fields'][number] | undefined = struct?.byName.get(step);
    if (field === undefined) return false;
    struct = field.struct;
  }
  return true;
}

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
