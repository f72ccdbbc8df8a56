import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { onceFor } from '../../core/once-for';
import { isKnownTo } from '../../core/schema/availability';
import { checkSchema, isError } from '../../core/schema/check-schema';
import { KUBERNETES_SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import type { AnyField, FieldChange, ObjectSchema, StringSchema } from '../../core/schema/schema';
import { DECKHOUSE } from '../codes';
import type { DeckhouseRelease } from '../release';
import { isUnknown, nameUnknownFields } from '../unknown-fields';

/** The fields other than apiVersion, kind and metadata. */
export type FieldValues = Readonly<Record<string, unknown>>;

/** The library's definition of a kind of cluster object or dhctl document. */
export interface KindTable {
  /** The kind, for example `NodeGroup`. */
  readonly kind: string;
  /** The stored API version by release, the oldest release first. */
  readonly apiVersions: readonly { readonly since: string; readonly apiVersion: string }[];
  /** The fields other than apiVersion, kind and metadata. */
  readonly fields: Readonly<Record<string, AnyField>>;
  /**
   * Whether the kind has more fields, which are not checked.
   *
   * @default false
   */
  readonly isOpen?: boolean;
  /**
   * The change effect of fields that do not define their own. Used for dhctl documents, which only dhctl reads.
   *
   * @default - the field is changed in place
   */
  readonly change?: FieldChange;
  /**
   * A schema that marks more secrets than `fields`, for kinds whose secrets depend on the object's name.
   *
   * @default - `fields` marks all secrets
   */
  readonly secrets?: (name: string) => ObjectSchema | undefined;
  /**
   * Cross-field validation that is part of the kind's format rather than a separate rule. Only called with fields that
   * match the schema.
   *
   * @default - nothing
   */
  readonly validate?: (body: FieldValues, name: string, release: DeckhouseRelease) => readonly Diagnostic[];
}

/** A kind of cluster object. */
export interface PlatformKind extends KindTable {
  /** The format of metadata.name. */
  readonly name: StringSchema;
}

/** The usual name format of cluster-scoped objects. */
export const OBJECT_NAME: StringSchema = {
  type: 'string',
  ...KUBERNETES_SUBDOMAIN_PATTERN,
  form: 'lower-case letters, digits, hyphens and dots, starting and ending with a letter or digit',
};

/** The API version that a release stores. */
export function apiVersionOf(table: KindTable, release: DeckhouseRelease): string {
  const known = table.apiVersions.findLast(({ since }) => isKnownTo(release, { since })) ?? table.apiVersions[0];
  return known?.apiVersion ?? '';
}

/** The schema of the fields other than apiVersion, kind and metadata. */
export const rootShape = onceFor(({ fields, isOpen = false }: KindTable): ObjectSchema => ({
  type: 'object',
  fields,
  isOpen,
}));

/** The schema that locates an object's secrets. */
export function secretSchema(table: KindTable, name: string): ObjectSchema {
  return table.secrets?.(name) ?? rootShape(table);
}

/** Reports an object whose kind or API version differs from that of its class. */
export function validateIdentity(
  table: KindTable,
  given: FieldValues,
  release: DeckhouseRelease,
): readonly Diagnostic[] {
  const problems: Diagnostic[] = [];
  const compare = (key: 'apiVersion' | 'kind', allowed: string): void => {
    if (given[key] === undefined || given[key] === allowed) return;
    const details = { message: `${key} does not match the kind`, property: key, given: show(given[key]), allowed };
    problems.push({ type: DECKHOUSE.apiVersion, details });
  };
  if (mayBeNewVersion(table, given.apiVersion)) problems.push(unknownVersion(table, given.apiVersion, release));
  else compare('apiVersion', apiVersionOf(table, release));
  compare('kind', table.kind);
  return problems;
}

/** Whether a value is a version of the kind's API group that no known release stores. */
function mayBeNewVersion({ apiVersions }: KindTable, given: unknown): given is string {
  const group =
    typeof given === 'string' ? /^([\w.]+\/)v\d{1,3}(?:(?:alpha|beta)\d{1,3})?$/.exec(given)?.[1] : undefined;
  return (
    group !== undefined && apiVersions.every(({ apiVersion }) => apiVersion.startsWith(group) && apiVersion !== given)
  );
}

function unknownVersion(table: KindTable, version: string, release: DeckhouseRelease): Diagnostic {
  const details = { property: 'apiVersion', given: show(version), allowed: apiVersionOf(table, release) };
  if (release.isNewerThanKnown)
    return { type: CORE.mayBeNew, details: { ...details, message: `the apiVersion may be new in ${release.name}` } };
  const message = `this apiVersion of ${table.kind} is unknown`;
  return { type: DECKHOUSE.apiVersion, details: { ...details, message, subject: `${table.kind}.${version}` } };
}

/** Validates an object's fields against the schema of its kind. */
export function validateField(
  table: KindTable,
  body: FieldValues,
  name: string,
  release: DeckhouseRelease,
): readonly Diagnostic[] {
  const problems = nameUnknownFields(checkSchema(rootShape(table), body, '', release), table.kind);
  const isInvalid = problems.some((problem) => isError(problem) && !isUnknown(problem));
  return isInvalid ? problems : [...problems, ...(table.validate?.(body, name, release) ?? [])];
}
