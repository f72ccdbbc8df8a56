import type { IConstruct } from 'constructs';

import { checkSchema } from '../../../core/schema/check-schema';
import { fieldsAt } from '../../../core/schema/fields-at';
import type { ObjectSchema } from '../../../core/schema/schema';
import { isPlain } from '../../../core/schema/type-guards';
import type { ExistingFacts, KnownHost } from '../../existing-objects';
import { CLOUD_KINDS } from '../../kinds/dhctl/cloud-configuration';
import type { FieldValues } from '../../kinds/kind';
import type { NodeTemplate } from '../../kinds/node-group-instances';
import type { NodeGroupSpec, NodeType } from '../../kinds/node-group-spec';
import { NODE_GROUP_SPEC } from '../../kinds/node-group-spec';
import { DeckhouseRelease } from '../../release';
import type { RenderedObject } from './rendered-object';
import { isNamesake } from './rendered-object';

/**
 * All objects and documents of one cluster, as they will be written.
 *
 * Rules that compare objects read them from here. It also has objects that the library did not create: a hand-written
 * NodeGroup counts as well.
 */
export class RenderedTree {
  private readonly kinds = new Map<string, RenderedObject<FieldValues>[]>();
  private readonly groups: readonly RenderedObject<NodeGroupFields>[];

  public constructor(
    /** The construct at which findings about the cluster as a whole are reported. */
    public readonly root: IConstruct,
    private readonly objects: readonly RenderedObject<FieldValues>[],
    /** Everything that the program declares as existing. */
    private readonly existing: ExistingFacts,
    /** `Kind/name` of objects that exist and are not checked here. */
    private readonly others: ReadonlySet<string> = new Set(),
  ) {
    for (const object of objects) {
      const { kind } = object;
      if (isNamesake(object)) continue;
      const known = this.kinds.get(kind);
      if (known === undefined) this.kinds.set(kind, [object]);
      else known.push(object);
    }
    const written = this.of('NodeGroup').flatMap((o) => nodeGroupOf(o) ?? []);
    const names = new Set(written.map((group) => group.name));
    const made = this.of(...CLOUD_KINDS).flatMap(nodeGroupsOf);
    this.groups = [...written, ...made.filter((group) => !names.has(group.name))];
  }

  /** Whether an object exists without being part of this tree, by `Kind/name`. */
  public exists(identity: string): boolean {
    return this.existing.objects.has(identity) || this.others.has(identity);
  }

  /** Whether any object of a kind exists without being part of this tree. */
  public existsOfKind(kind: string): boolean {
    return [...this.existing.objects, ...this.others].some((identity) => identity.startsWith(`${kind}/`));
  }

  /** Whether the lock has the cluster. */
  public get isDeployed(): boolean {
    return this.existing.isDeployed === true;
  }

  /** Whether an existing node already uses an address. */
  public hasNodeAddress(address: string): boolean {
    return this.existing.nodeAddresses.has(address);
  }

  /** The hosts that the infrastructure defines. */
  public get hosts(): readonly KnownHost[] {
    return this.existing.hosts;
  }

  /** The number of existing nodes, as far as the program declares them. */
  public get existingNodes(): number {
    return this.existing.nodeAddresses.size;
  }

  /** Objects of the given kinds, grouped by kind and in tree order. */
  public of<T = FieldValues>(...kinds: readonly string[]): readonly RenderedObject<T>[] {
    const found =
      kinds.length === 1 ? (this.kinds.get(kinds[0]!) ?? []) : kinds.flatMap((kind) => this.kinds.get(kind) ?? []);
    return found as unknown as readonly RenderedObject<T>[];
  }

  /** Objects of a kind that the library created: their fields match the kind's schema. */
  public own<T>(kind: string): readonly RenderedObject<T>[] {
    return this.of<T>(kind).filter((o) => o.own);
  }

  /** Every object. */
  public get all(): readonly RenderedObject<FieldValues>[] {
    return this.objects;
  }

  /** The node groups, including those that dhctl creates. Of hand-written ones, only fields that match the schema can be read. */
  public get nodeGroups(): readonly RenderedObject<NodeGroupFields>[] {
    return this.groups;
  }

  /** The release that an object is checked against. Objects from other libraries have none, and use the cluster's. */
  public releaseOf(object: RenderedObject<unknown>): DeckhouseRelease {
    if (object.own) return object.release;
    return DeckhouseRelease.find(object.scope) ?? this.objects.find((o) => o.own)?.release ?? object.release;
  }

  /** The ModuleConfig of a module, when there is one. */
  public moduleConfig(name: string): RenderedObject<ModuleConfigFields> | undefined {
    return this.of<ModuleConfigFields>('ModuleConfig').find((o) => o.name === name);
  }

  /** The settings of a module; empty when it has none here. */
  public settings(name: string): Readonly<Record<string, unknown>> {
    return fieldsAt(this.moduleConfig(name)?.fields.spec?.settings);
  }
}

/** The fields of a NodeGroup other than its metadata. */
export interface NodeGroupFields {
  readonly spec: NodeGroupSpec;
}

/** The fields of a ModuleConfig other than its metadata. */
export interface ModuleConfigFields {
  readonly spec?: {
    readonly enabled?: boolean;
    readonly version?: number;
    readonly settings?: Readonly<Record<string, unknown>>;
  };
}

/** The readable part of a node group: all fields if the library created it, otherwise those that match the schema. */
function nodeGroupOf(object: RenderedObject<FieldValues>): RenderedObject<NodeGroupFields> | undefined {
  const { spec } = object.fields;
  if (object.own) return object as unknown as RenderedObject<NodeGroupFields>;
  if (!isPlain(spec)) return undefined;
  const fits = Object.entries((NODE_GROUP_SPEC as ObjectSchema).fields).filter(
    ([key, { shape }]) => spec[key] !== undefined && checkSchema(shape, spec[key], key, object.release).length === 0,
  );
  const nodeType = OLD_TYPES[String(spec.nodeType)];
  const read = { ...Object.fromEntries(fits.map(([key]) => [key, spec[key]])), ...(nodeType && { nodeType }) };
  return { ...object, fields: { spec: read as unknown as NodeGroupSpec } };
}

/** Node type names in older API versions. `Hybrid` may also be CloudStatic, which the rules treat the same. */
const OLD_TYPES: Readonly<Record<string, NodeType | undefined>> = { Cloud: 'CloudEphemeral', Hybrid: 'CloudPermanent' };

interface DhctlGroups {
  readonly nodeGroups?: readonly { readonly name: string; readonly nodeTemplate?: NodeTemplate }[];
}

/** The groups that dhctl creates from its document, each as the resulting NodeGroup. */
function groupsOfDhctl(document: RenderedObject<FieldValues>): readonly RenderedObject<NodeGroupFields>[] {
  return ((document.fields as DhctlGroups).nodeGroups ?? []).map(({ name, nodeTemplate }, i) => ({
    ...document,
    kind: 'NodeGroup',
    name,
    fields: { spec: { nodeType: 'CloudPermanent' as const, ...(nodeTemplate && { nodeTemplate }) } },
    at: (property: string) => `nodeGroups[${i}].${property.replace(/^(spec|metadata)\./, '')}`,
  }));
}

/** The node groups that an object defines: itself, or those that dhctl creates from it. */
export function nodeGroupsOf(object: RenderedObject<FieldValues>): readonly RenderedObject<NodeGroupFields>[] {
  if (object.kind === 'NodeGroup') return [nodeGroupOf(object) ?? []].flat();
  return object.own && CLOUD_KINDS.includes(object.kind) ? groupsOfDhctl(object) : [];
}
