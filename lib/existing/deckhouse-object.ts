import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { fieldAt, itemsAt, scalarText, stringAt } from '../core/schema/fields-at';
import { validateLiteralSecret } from '../core/secrets/secret-fields';
import { hasPlaceholder } from '../core/secrets/secret-value';
import { ALL_KINDS } from '../deckhouse/kinds';
import type { PlatformKind } from '../deckhouse/kinds/kind';
import { apiVersionOf, rootShape, validateField, validateIdentity } from '../deckhouse/kinds/kind';
import { DeckhouseRelease } from '../deckhouse/release';
import { validateMetadata } from '../deckhouse/resources/object-metadata';
import { AUDIT_SECRET } from '../deckhouse/rules/audit';
import { EXISTING } from './codes';
import { meantKind } from './misspelled-kinds';
import { secretsOfObject } from './secrets/object-secrets';
import type { SourceObject } from './source-object';

/**
 * The release whose schema describes an object, usually the cluster's. For an older API version that is still served,
 * it is the last release that stored that version. Undefined if no schema describes the object.
 */
export function describingRelease(
  { table, apiVersion }: SourceObject,
  release: DeckhouseRelease,
): DeckhouseRelease | undefined {
  if (table === undefined) return undefined;
  const stored = apiVersionOf(table, release);
  const isOlder = /\/v1(?:alpha|beta)\d$/.test(apiVersion) && (stored.endsWith('/v1') || apiVersion < stored);
  return isOlder ? DeckhouseRelease.all().findLast((earlier) => apiVersionOf(table, earlier) === apiVersion) : release;
}

/** Validates an object against the schema of its kind. */
export function validateTable(object: SourceObject, ofCluster: DeckhouseRelease): readonly Diagnostic[] {
  const { table, name, value } = object;
  if (table === undefined) return validateKind(object);
  const release = describingRelease(object, ofCluster);
  if (release === undefined) {
    const more = { given: object.apiVersion, allowed: apiVersionOf(table, ofCluster) };
    return [
      problem(
        EXISTING.oldApiVersion,
        'apiVersion',
        `${object.identity} is not checked, because kvorum does not know this apiVersion`,
        more,
      ),
    ];
  }
  const { apiVersion: _apiVersion, kind: _kind, metadata, ...body } = value;
  const references = secretsOfObject(object)
    .filter(({ text }) => hasPlaceholder(text))
    .map(({ property }) => property);
  return [
    ...validateIdentity(table, value, release),
    ...('name' in table ? validateMetadata(table as PlatformKind, metadata, release) : []),
    ...validateField(table, body, name, release),
    ...validateLiteralSecret(rootShape(table), body, ''),
  ].filter(({ details }) => !references.includes(details.property ?? ''));
}

/** Deckhouse has many more kinds than the library, so only near misses of known kinds are reported. */
function validateKind({ group, kind }: SourceObject): readonly Diagnostic[] {
  const meant =
    group === 'deckhouse.io'
      ? meantKind(
          kind,
          ALL_KINDS.map((table) => table.kind),
        )
      : undefined;
  return meant === undefined
    ? []
    : [problem(CORE.notInSet, 'kind', 'Deckhouse has no such kind', { given: kind, fix: `write ${meant}` })];
}

/** The identities of objects that the given objects need but do not include. */
export function missingObjects(objects: readonly SourceObject[]): readonly string[] {
  const present = new Set(objects.map(({ identity }) => identity));
  return [...new Set(objects.flatMap(referencesOf))].filter((identity) => !present.has(identity));
}

/** The identity of the Secret with the audit policy. */
export const AUDIT_IDENTITY = `Secret/${AUDIT_SECRET.namespace}/${AUDIT_SECRET.name}`;

function referencesOf({ kind, identity, value: { spec }, table }: SourceObject): readonly string[] {
  if (identity === AUDIT_IDENTITY) return ['ModuleConfig/control-plane-manager'];
  if (table === undefined) return [];
  if (kind === 'ModuleConfig')
    return fieldAt(spec, 'settings', 'apiserver', 'auditPolicyEnabled') === true ? [AUDIT_IDENTITY] : [];
  if (kind === 'NodeGroupConfiguration')
    return itemsAt(spec, 'nodeGroups')
      .filter((name) => name !== '*')
      .map((name) => `NodeGroup/${scalarText(name)}`);
  const reference = fieldAt(spec, 'credentialsRef') ?? fieldAt(spec, 'cloudInstances', 'classReference');
  const parts = [stringAt(reference, 'kind'), stringAt(reference, 'name')];
  return parts.includes(undefined) ? [] : [parts.join('/')];
}
