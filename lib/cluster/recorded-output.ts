import { join, sep } from 'node:path';

import type { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { ClusterRecord } from '../changes/lock/cluster-record';
import type { Contents } from '../changes/lock/contents';
import { contentsOf, digestMark, digestsIn } from '../changes/lock/contents';
import { formatKey, keyOfObject } from '../changes/lock/object-keys';
import type { ShownValues } from '../changes/lock/shown-values';
import { imagesIn, toStoredPolicy } from '../changes/lock/shown-values';
import { FILE, LIBVIRT_SCRIPT, RESOURCE, SECURITY_RULES, SETTINGS, STACK } from '../changes/lock/tracked-fields';
import { digestOf } from '../core/digest';
import { OutputFile } from '../core/output/output-file';
import { secretValuesOf } from '../core/output/rendered';
import { stringAt } from '../core/schema/fields-at';
import { isPlain } from '../core/schema/type-guards';
import { SecretValue } from '../core/secrets/secret-value';
import { writtenPolicy } from '../deckhouse/audit/written-policy';
import { PlatformObject } from '../deckhouse/resources/platform-object';
import { AUDIT_SECRET } from '../deckhouse/rules/audit';
import type { ClusterContext } from '../roles/cluster-context';
import type { ConfiguredHost } from '../roles/plans';
import { ASSUMED_ZONES_FILE } from '../topology/assumed-zones';
import { membersOf } from '../topology/cluster-mark';
import { ROUTES_FILE } from '../topology/machine-list';
import { isLoginFile } from './login';
import type { WrittenObject } from './written-objects';

/** The digests and the contents of one kind of output. */
export interface Recorded {
  readonly objects: Record<string, string>;
  readonly contents: Record<string, Contents>;
}

type RecordedObjects = Recorded & Pick<ClusterRecord, 'secretObjects'> & { readonly shown: readonly ShownValues[] };

/** At this point, objects contain placeholders instead of secrets. */
export function recordedObjects(written: readonly WrittenObject[], held: ClusterRecord['held']): RecordedObjects {
  const recorded: Recorded = { objects: {}, contents: {} };
  const secretObjects = new Set<string>();
  const shown: ShownValues[] = [];
  const known = new Set(Object.values(held).flatMap((values) => Object.keys(values)));
  for (const { object, manifest } of written) {
    const key = object === undefined ? keyOfObject(manifest) : recordedKey(object);
    const read = PlatformObject.isPlatformObject(object) ? contentsOf : digestsIn;
    add(recorded, key, manifest, known.has(key) ? undefined : read);
    if (read === digestsIn) shown.push({ images: imagesIn(manifest), auditPolicies: policyIn(object, manifest) });
    if (isPlain(manifest) && secretValuesOf(manifest) !== undefined) secretObjects.add(key);
  }
  return { ...recorded, shown, ...(secretObjects.size > 0 && { secretObjects: [...secretObjects].sort() }) };
}

/** Only a policy that the library has written is known to have no secret. */
function policyIn(object: ApiObject | undefined, manifest: unknown): ShownValues['auditPolicies'] {
  const text = stringAt(manifest, 'stringData', AUDIT_SECRET.key);
  const policy = object !== undefined && text !== undefined ? writtenPolicy(object, text) : undefined;
  return policy && { [digestMark(text)]: toStoredPolicy(policy) };
}

/** The key of an object in the lock. A patch does not change it. */
export function recordedKey(object: ApiObject): string {
  const namespace = PlatformObject.isPlatformObject(object) ? undefined : object.metadata.namespace;
  return formatKey({ kind: object.kind, namespace, name: object.name });
}

/** The kinds of output whose digests are recorded, in addition to objects and machines. */
export function sortsOf(stacks: Recorded): NonNullable<ClusterRecord['tracked']> {
  const hasStacks = Object.keys(stacks.objects).length > 0;
  return { [STACK]: ['*'], [RESOURCE]: ['*'], [FILE]: ['*'], ...(hasStacks && { [SETTINGS]: ['*'] }) };
}

/** cdktf resolves the values. Its own metadata in a stack is not part of the cluster. */
export function recordedStacks({ chart }: ClusterContext): Recorded {
  const recorded: Recorded = { objects: {}, contents: {} };
  for (const stack of membersOf(chart)) {
    if (!('toTerraform' in stack)) continue;
    const { '//': _about, terraform: settings, ...content } = (stack as Stack).toTerraform();
    add(recorded, `${SETTINGS}/${stack.node.id}`, withoutWorkingFolder(settings), digestsIn);
    const { resource: made = {}, ...others } = content;
    recorded.objects[`${STACK}/${stack.node.id}`] = digest(content);
    recorded.contents[`${STACK}/${stack.node.id}`] = withoutReferences(digestsIn(others));
    const resources = made as Readonly<Record<string, Readonly<Record<string, object>>>>;
    for (const [type, ofType] of Object.entries(resources)) {
      for (const [name, resource] of Object.entries(ofType)) {
        const key = `${RESOURCE}/${type}.${name}`;
        add(recorded, key, withoutRemarks(resource), SECURITY_RULES.test(key) ? contentsOf : digestsIn);
      }
    }
  }
  return recorded;
}

/** cdktf prefixes a local state path with the working folder, which differs between machines. */
function withoutWorkingFolder(settings: unknown = {}): unknown {
  const start = JSON.stringify(join(process.cwd(), sep)).slice(0, -1);
  return JSON.parse(JSON.stringify(settings).replaceAll(start, '"'));
}

/** cdktf passes values between stacks through data sources and outputs, which are derived from the resources. */
function withoutReferences(contents: Contents): Contents {
  return Object.fromEntries(Object.entries(contents).filter(([place]) => !place.includes('cross-stack-')));
}

/** Removes cdktf's comments and the resource's guard. */
function withoutRemarks(resource: object): object {
  return Object.fromEntries(Object.entries(resource).filter(([key]) => !['//', 'lifecycle'].includes(key)));
}

interface Stack extends IConstruct {
  readonly toTerraform: () => Readonly<Record<string, unknown>>;
}

/** Kinds of two API groups, and resources of two stacks, may have the same name. */
function add({ objects, contents }: Recorded, key: string, value: unknown, read?: (value: unknown) => Contents): void {
  const isKnown = key in objects;
  objects[key] = digest(isKnown ? [objects[key], value] : value);
  if (isKnown) delete contents[key];
  else if (read !== undefined) contents[key] = read(value);
}

/**
 * The digests of files that are neither manifests nor part of a machine: those of the endpoint, of dhctl, and of the
 * program itself. Runbooks are excluded, because they are derived from the cluster and change nothing. So are the files
 * that only create it.
 */
export function digestsOfFiles(
  { chart, folder }: ClusterContext,
  machines: readonly ConfiguredHost[],
  digestFile: (key: string, content: string) => string,
): Readonly<Record<string, string>> {
  const left = [
    'runbooks/',
    'create/',
    'BOOT.md',
    'mark-nodes.sh',
    ROUTES_FILE,
    ASSUMED_ZONES_FILE,
    'shape.json',
    'plan.json',
    'keys.json',
    'ca-certificates',
    'topology.svg',
    'encryption-key',
    'dhctl/bootstrap.sh',
    'dhctl/check-nodes.sh',
    'dhctl/registry-login',
    'dhctl/ssh-key-',
    ...machines.map(({ host }) => `hosts/${host.name}/`),
  ];
  const files = chart.node.findAll().filter((construct) => OutputFile.isOutputFile(construct));
  return Object.fromEntries(
    files
      .filter((file) => !isLoginFile(file))
      .filter(({ path, place }) => place === 'output' && !left.some((start) => path.startsWith(`${folder}/${start}`)))
      // Domains are recorded as fields, with their own effects. Only the scripts add information: hypervisors and
      // images.
      .filter(({ path }) => !path.startsWith(`${folder}/libvirt/`) || LIBVIRT_SCRIPT.test(path))
      .flatMap((file) => {
        const content = contentOf(file);
        const key = `${FILE}/${file.path}`;
        return content === undefined ? [] : [[key, digestFile(key, content)] as const];
      }),
  );
}

/** The content of a file without its secrets. Undefined if it cannot be produced, which the synth reports anyway. */
function contentOf(file: OutputFile): string | undefined {
  try {
    const content = file._recordedContent ?? file._produce();
    if (SecretValue.isSecretValue(content)) return content.placeholder;
    return typeof content === 'string' ? content : Buffer.from(content).toString('base64');
  } catch {
    return undefined;
  }
}

/** A digest of any JSON value. */
export function digest(value: unknown): string {
  return digestOf(JSON.stringify(value) ?? '', 12);
}
