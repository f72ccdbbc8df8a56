/**
 * Deckhouse's own schemas, and a validator for the files that dhctl reads. dhctl's validator is not available as a Go module,
 * so Ajv stands in for it, after the two steps that dhctl takes (see `withDefaults` and `closed`).
 */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Ajv, type ErrorObject, type ValidateFunction } from 'ajv';
import * as fc from 'fast-check';
import { load } from 'js-yaml';
import type { TypedModule } from '../../../lib/deckhouse/release';
import { shared } from '../../judges/shared';
import { AT_LENGTH } from '../../support/seed';

/** The releases whose schemas there are; each is a folder of the shared data. */
export const schemaReleases = ['v1.66', 'v1.76', 'main-2026-08-06'] as const;
export type SchemaRelease = (typeof schemaReleases)[number];

/** The release that each folder of schemas describes. */
export const RELEASE_OF_SCHEMAS: Readonly<Record<SchemaRelease, string>> = {
  'v1.66': '1.66',
  'v1.76': '1.76',
  'main-2026-08-06': '1.77',
};

/** Rules that report what Deckhouse's validator rejects, although they can be acknowledged. */
export const VALIDATOR_RULES = ['KV3717', 'KV3431', 'KV3432', 'KV3433', 'KV3434'];

/** Random values for the settings that CEL rules parse. Go's durations end at 292 years. */
export const DURATIONS = {
  idTokenTTL: fc.nat(300_000).map((minutes) => `${minutes}m`),
  refreshTokenAbsoluteLifetime: fc.nat(9000).map((hours) => `${hours}h`),
  ttl: fc.nat(600).map((seconds) => `${seconds}s`),
};

/** Settings that patch releases added after these schemas were read. */
export const PATCH_SETTINGS: Readonly<Record<string, readonly string[]>> = {
  'cert-manager': ['highAvailability'],
  'cni-cilium': ['ipv4OptionsGuard'],
  'cni-flannel': ['ipv4OptionsGuard'],
  'cni-simple-bridge': ['ipv4OptionsGuard'],
};

/**
 * Releases of Deckhouse for which output is judged, and the schemas that judge it. A landing tries the oldest and the newest; the tables of
 * fields are held against all schemas each time.
 */
export const JUDGED_RELEASES: readonly (readonly [release: string, schemas: SchemaRelease])[] = [
  ['1.66', 'v1.66'],
  ...(AT_LENGTH ? ([['1.76', 'v1.76']] as const) : []),
  ['1.77', 'main-2026-08-06'],
];

/** What a suite lists in its needs when it judges settings or CRDs. */
export const schemaNeeds: readonly string[] = schemaReleases.map((release) => `upstream/deckhouse/${release}`);

/** What a suite needs for every kind of a release. scripts/download-shared.mjs cannot provide this CRD of 1.66. */
export const crdNeeds = (release: SchemaRelease): readonly string[] => [
  ...schemaNeeds,
  `upstream/deckhouse/${release}/crds/cluster_authorization_rule.yaml`,
];

export type Module = TypedModule;

/** The kinds of the files that dhctl reads, and the files of their schemas. */
const dhctlFiles = {
  ClusterConfiguration: 'cluster_configuration',
  InitConfiguration: 'init_configuration',
  StaticClusterConfiguration: 'static_cluster_configuration',
  YandexClusterConfiguration: 'yandex_cluster_configuration',
  SSHConfig: 'dhctl_ssh_config',
  SSHHost: 'dhctl_ssh_host',
} as const;
export type DhctlKind = keyof typeof dhctlFiles;

/** As much of a schema as the two steps look at. */
interface Schema {
  default?: unknown;
  properties?: Record<string, Schema>;
  additionalProperties?: boolean | Schema;
  items?: Schema;
  [keyword: string]: unknown;
}

interface Judge {
  readonly schema: Schema;
  readonly validate: ValidateFunction;
}

// Reading and compiling take longer than thousands of judgements, so both are done once a process.
const files = new Map<string, unknown>();
const judges = new Map<string, Judge>();

/** The folder with the CRDs of a release. */
export function crdsOf(release: SchemaRelease): string {
  return shared('upstream', 'deckhouse', release, 'crds');
}

/** The version of a module's settings that a release's schema describes. */
export function settingsVersion(release: SchemaRelease, module: Module): number {
  const version = (readSchema(release, `${module}.config-values.yaml`) as Schema)['x-config-version'];
  return typeof version === 'number' ? version : 1;
}

/**
 * What a release's dhctl finds wrong with one document of its configuration file.
 *
 * @returns one line an error; none when the document is accepted.
 */
export function judgeDhctl(release: SchemaRelease, kind: DhctlKind, document: unknown): string[] {
  const version = isRecord(document) ? String(document.apiVersion) : '';
  const file = dhctlSchemas(release, kind);
  // The schema of v1 also serves v1alpha1, which its own enum of apiVersion allows or not.
  const schema = file.get(version) ?? file.get(version.replace(/\/v1alpha1$/, '/v1'));
  return schema === undefined
    ? [`/apiVersion: ${release} knows no ${kind} of ${version}`]
    : errorsOf(
        once(`${release} ${kind} ${version}`, () => schema),
        document,
      );
}

/** What dhctl 1.76 finds wrong with the configuration of a cloud, such as `aws`. */
export function judgeCloud(cloud: string, document: unknown): string[] {
  const path = shared('upstream', 'deckhouse', 'providers', 'clouds', `${cloud}_cluster_configuration.yaml`);
  const read = () =>
    (merged(load(readFileSync(path, 'utf8'))) as { apiVersions: { openAPISpec: Schema }[] }).apiVersions[0]!
      .openAPISpec;
  return errorsOf(once(cloud, read), document);
}

/** The names of all feature gates that a release lists, for any Kubernetes version; 1.66 has no such list. */
export function featureGates(release: SchemaRelease): string[] {
  const path = join(shared('upstream', 'deckhouse', release), 'openapi', 'feature_gates_map.yaml');
  if (!existsSync(path)) {
    return [];
  }
  const map = load(readFileSync(path, 'utf8')) as Record<string, Record<string, string[]>>;
  return [...new Set(Object.values(map).flatMap((lists) => Object.values(lists).flat()))].sort();
}

/** The schemas of a kind by API version. */
function dhctlSchemas(release: SchemaRelease, kind: DhctlKind): Map<string, Schema> {
  const file = readSchema(release, `${dhctlFiles[kind]}.yaml`) as {
    apiVersions: { apiVersion: string; openAPISpec: Schema }[];
  };
  return new Map(file.apiVersions.map((entry) => [entry.apiVersion, entry.openAPISpec]));
}

function readSchema(release: SchemaRelease, file: string): unknown {
  const path = shared('upstream', 'deckhouse', release, 'openapi', file);
  if (!files.has(path)) {
    files.set(path, merged(load(readFileSync(path, 'utf8'))));
  }
  return files.get(path);
}

/** A value with the merge keys of YAML 1.1 (`<<`) run: the reader knows only 1.2. */
export function merged(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(merged);
  if (!isRecord(value)) return value;
  const { '<<': shared, ...own } = value;
  const fields = Object.fromEntries(Object.entries(own).map(([key, inner]) => [key, merged(inner)]));
  return shared === undefined ? fields : { ...(merged(shared) as object), ...fields };
}

function once(key: string, read: () => Schema): Judge {
  const known = judges.get(key);
  if (known !== undefined) {
    return known;
  }
  const schema = read();
  const ajv = new Ajv({
    // Schemas of OpenAPI 3 carry `example`, `x-...` and formats of its own.
    strict: false,
    validateFormats: false,
    allErrors: true,
    verbose: true,
    // The patterns are Go's; they escape characters that JavaScript's unicode mode does not let escape.
    unicodeRegExp: false,
  });
  const judge = { schema, validate: ajv.compile(closed(schema)) };
  judges.set(key, judge);
  return judge;
}

function errorsOf(judge: Judge, value: unknown): string[] {
  // What is judged is what would be written: a key without a value is not there.
  const written: unknown = JSON.parse(JSON.stringify(value));
  const valid = judge.validate(withDefaults(judge.schema, written));
  return valid === true ? [] : (judge.validate.errors ?? []).map(lineOf);
}

function lineOf(error: ErrorObject): string {
  const { additionalProperty, allowedValues } = error.params as {
    additionalProperty?: string;
    allowedValues?: readonly unknown[];
  };
  const detail =
    additionalProperty !== undefined
      ? `: ${additionalProperty}`
      : allowedValues !== undefined
        ? `: ${allowedValues.map(String).join(', ')}`
        : '';
  return `${error.instancePath || '/'}: ${error.message ?? error.keyword}${detail}`;
}

/**
 * First step: what the user left out and the schema has a default for is filled in, object by object, also
 * inside of defaults. Branches of oneOf and anyOf are not looked into; a default of null is none.
 */
function withDefaults(schema: Schema, value: unknown): unknown {
  if (Array.isArray(value)) {
    const { items } = schema;
    return items === undefined ? value : value.map((item: unknown) => withDefaults(items, item));
  }
  if (!isRecord(value)) {
    return value;
  }
  for (const [key, property] of Object.entries(schema.properties ?? {})) {
    if (!Object.hasOwn(value, key) && property.default !== undefined && property.default !== null) {
      value[key] = structuredClone(property.default);
    }
    if (Object.hasOwn(value, key)) {
      value[key] = withDefaults(property, value[key]);
    }
  }
  return value;
}

/**
 * Second step: an object whose schema does not say whether it takes other keys takes none. The step goes on
 * below properties and items that it closed, and stops where the schema does say it: so an object without
 * such a word below one with it stays open.
 */
function closed(schema: Schema): Schema {
  const result: Schema = { ...schema, additionalProperties: schema.additionalProperties ?? false };
  if (schema.properties !== undefined) {
    result.properties = Object.fromEntries(
      Object.entries(schema.properties).map(([key, property]) => [
        key,
        property.additionalProperties === undefined ? closed(property) : property,
      ]),
    );
  }
  if (schema.items !== undefined) {
    result.items = closed(schema.items);
  }
  return result;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
