import type { Diagnostic } from '../core/errors/diagnostic';
import { propertyPath } from '../core/errors/format';
import { onceFor } from '../core/once-for';
import type { Fields } from '../core/schema/fields-at';
import { fieldAt, fieldsAt, omitKeys, stringAt } from '../core/schema/fields-at';
import { isPlain } from '../core/schema/type-guards';
import { ALL_KINDS } from '../deckhouse/kinds';
import type { KindTable } from '../deckhouse/kinds/kind';
import { groupOf } from '../deckhouse/rules/engine/rendered-object';
import type { Entry, MapNode, SourceNode } from '../yaml/kubernetes/node';
import type { Span } from '../yaml/node';
import type { FilePlace, SourceText } from './source-text';

/** The position of a diagnostic in a file, and the object there. */
export interface ObjectPlace extends FilePlace {
  readonly object?: SourceObject;
}

const TABLES = new Map(ALL_KINDS.map((table) => [table.kind, table]));
const OF_SERVER = [
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'managedFields',
  'selfLink',
];
/** The annotation in which kubectl keeps a copy of the object, with its secrets. */
export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
const CONFIGURATION_GROUP =
  /(?:^(?:kubeadm|audit|apiserver)|\.config)\.k8s\.io$|^dhctl\.deckhouse\.io$|^kind\.x-k8s\.io$/;

/** A document with an apiVersion and a kind, and where its fields are in its file. */
export class SourceObject {
  public readonly apiVersion: string;
  public readonly group: string;
  public readonly kind: string;
  /** Empty for a document without metadata. */
  public readonly name: string;
  public readonly namespace: string | undefined;
  /** `Kind/name` or `Kind/namespace/name`; the kind alone for a document without a name. */
  public readonly identity: string;
  /** The document without what an API server fills in. */
  public readonly value: Fields;
  /** The schema of its kind, if it is a Deckhouse kind that the library knows. */
  public readonly table: KindTable | undefined;

  /**
   * @param whole The document as it was read.
   * @param offset The start of the document in the file. The spans of its nodes are relative to it.
   */
  public constructor(
    public readonly file: SourceText,
    public readonly whole: Fields,
    private readonly node: SourceNode,
    private readonly offset: number,
  ) {
    this.apiVersion = String(whole.apiVersion);
    this.group = groupOf(whole);
    this.kind = String(whole.kind);
    this.name = stringAt(whole, 'metadata', 'name') ?? '';
    this.table = ['deckhouse.io', 'dhctl.deckhouse.io'].includes(this.group) ? TABLES.get(this.kind) : undefined;
    const value = asApplied(whole);
    // Kustomize and Helm set a namespace on kinds that have none, and kubectl drops it again.
    const isStray = this.table !== undefined && fieldAt(value, 'metadata', 'namespace') !== undefined;
    this.value = isStray ? { ...value, metadata: omitKeys(fieldsAt(value, 'metadata'), 'namespace') } : value;
    this.namespace = stringAt(this.value, 'metadata', 'namespace');
    this.identity = [this.kind, this.namespace, this.name].filter(Boolean).join('/');
  }

  /**
   * Whether the document is a configuration file for a program such as dhctl or kubeadm, and so cannot be applied to a
   * cluster.
   */
  public get isConfiguration(): boolean {
    if (this.table !== undefined) return !('name' in this.table);
    return (
      CONFIGURATION_GROUP.test(this.group) ||
      (this.whole.metadata === undefined && /Config(?:uration)?$/.test(this.kind))
    );
  }

  /** Whether it was read from an API server, and so has every field that the cluster has. */
  public get isFromServer(): boolean {
    return fieldAt(this.whole, 'metadata', 'uid') !== undefined;
  }

  /** `file:line`. */
  public get place(): string {
    return `${this.file.name}:${this.file.lineOf(this.span.start)}`;
  }

  /** The whole document in its file. */
  public get span(): Span {
    return this.inFile(this.node);
  }

  /** The span of a property's value, such as `spec.taints[0].key`. */
  public spanOf(property: string): Span {
    return this.inFile(this.follow(property).node);
  }

  /** Positions a problem at its property or, if the property is missing, at its nearest parent. */
  public placed({ type, details, isAboutKey = false }: Diagnostic): Diagnostic<ObjectPlace> {
    const { node, key } = this.follow(details.property ?? 'kind');
    const span = isAboutKey || node.type !== 'scalar' ? (key ?? node) : node;
    return { type, details, file: this.file, span: this.inFile(span), object: this };
  }

  private inFile({ start, end }: Span): Span {
    return { start: start + this.offset, end: end + this.offset };
  }

  private follow(property: string): { readonly node: SourceNode; readonly key: Span | undefined } {
    let { node } = this;
    let key: Span | undefined;
    for (const { 0: step, 1: index } of property.matchAll(STEP)) {
      const entry = node.type === 'map' ? entriesByStep(node).get(step) : undefined;
      const next = node.type === 'list' ? node.items[Number(index)] : entry?.value;
      if (next === undefined) break;
      [node, key] = [next, entry?.keySpan];
    }
    return { node, key };
  }
}

const STEP = /\[(\d{1,9})\]|"(?:[^"\\]|\\.){0,99}"|[^.[ ]+/g;

const entriesByStep = onceFor(
  (node: MapNode): ReadonlyMap<string, Entry> =>
    new Map(node.entries.map((entry) => [propertyPath('', entry.key), entry])),
);

function asApplied(whole: Fields): Fields {
  const { metadata } = whole;
  if (!isPlain(metadata)) return whole;
  const wasApplied = fieldAt(metadata, 'annotations', LAST_APPLIED) !== undefined;
  if (!wasApplied && whole.status === undefined && !OF_SERVER.some((key) => key in metadata)) return whole;
  const annotations = omitKeys(fieldsAt(metadata, 'annotations'), LAST_APPLIED);
  // In an object from a server, the finalizers belong to its controllers.
  const own = omitKeys(metadata, ...OF_SERVER, 'annotations', ...('uid' in metadata ? ['finalizers'] : []));
  return {
    ...omitKeys(whole, 'status'),
    metadata: Object.keys(annotations).length > 0 ? { ...own, annotations } : own,
  };
}
