import type { Diagnostic } from '../core/errors/diagnostic';
import type { FindingDetails } from '../core/errors/error';
import type { FindingType } from '../core/errors/finding-type';
import { propertyPath, show } from '../core/errors/format';
import { fieldAt, fieldsAt, itemsAt, stringAt } from '../core/schema/fields-at';
import { isPlain } from '../core/schema/type-guards';
import { mayHoldSecret } from '../core/secrets/secret-names';
import { secretsInText } from '../core/secrets/secrets-in-text';
import { decodeBase64 } from '../deckhouse/nodes/private-key';
import { groupOf } from '../deckhouse/rules/engine/rendered-object';
import { decodeText } from '../yaml/bytes';
import { throwYamlError, YamlError } from '../yaml/error';
import type { StreamDocument } from '../yaml/kubernetes/documents';
import { readDocuments } from '../yaml/kubernetes/documents';
import type { MapNode, SourceNode } from '../yaml/kubernetes/node';
import type { Span } from '../yaml/node';
import { LimitError, ReadLimits } from '../yaml/read-limits';
import { EXISTING } from './codes';
import type { InputFile, SkipReason } from './input-files';
import { secretsOfObject } from './secrets/object-secrets';
import type { ObjectPlace } from './source-object';
import { LAST_APPLIED, SourceObject } from './source-object';
import { SourceText } from './source-text';

/** The formats of files that are not made of objects. */
export type FileFormat = 'haproxy' | 'keepalived' | 'butane' | 'ignition' | 'encrypted' | 'unknown' | SkipReason;

/** The keys of Secrets and ConfigMaps in kube-system that hold the configuration of a cluster. */
export const EMBEDDED: Readonly<Record<string, string>> = {
  'Secret/kube-system/d8-cluster-configuration': 'cluster-configuration.yaml',
  'Secret/kube-system/d8-static-cluster-configuration': 'static-cluster-configuration.yaml',
  'Secret/kube-system/d8-provider-cluster-configuration': 'cloud-provider-cluster-configuration.yaml',
  'ConfigMap/kube-system/kubeadm-config': 'ClusterConfiguration',
  'ConfigMap/kube-system/kubelet-config': 'kubelet',
  'ConfigMap/kube-system/kube-proxy': 'config.conf',
};

/** The formats whose text the checks need. */
const CHECKED_FORMATS: ReadonlySet<FileFormat> = new Set(['haproxy', 'keepalived', 'butane', 'ignition']);
// The depth of the items of a list.
const DEEPEST_OBJECT = 2;
const TEMPLATE_MARK = /\{[{%]/;
const TEMPLATE_EXPRESSION = /\{\{(?:-? .{1,200} -?|[a-z_.]{1,99})\}\}/;
// The depth limit for the library's copies of props.
const DEEPEST = 90;
// In these maps, a key without a value is easily mistaken for an empty value.
const LABELS = new Set(['labels', 'matchLabels', 'nodeSelector']);

/** What a set of files contains, detected from their content. */
export class Inventory {
  /** All documents with an apiVersion and a kind, also those in lists and in the objects of `EMBEDDED`. */
  public objects: SourceObject[] = [];
  /** The partial objects in patch files. They are not among `objects`. */
  public readonly patches: SourceObject[] = [];
  /** The patch files, also those without an object. */
  public readonly patchFiles: SourceText[] = [];
  /** The other files. */
  public readonly others = new Map<SourceText, FileFormat>();
  /** The problems that were found while reading. */
  public readonly problems: Diagnostic<ObjectPlace>[] = [];

  /** @param limits What other files of the same input have used of the limits. */
  public constructor(
    files: readonly InputFile[],
    private limits = new ReadLimits(),
  ) {
    for (const input of files) this.read(new SourceText(input));
  }

  public filesOf(format: FileFormat): readonly SourceText[] {
    return [...this.others].filter(([, its]) => its === format).map(([file]) => file);
  }

  /** The first object in an API group with the given identity, such as `NodeGroup/master`. */
  public find(group: string, identity: string): SourceObject | undefined {
    return this.objects.find((object) => object.group === group && object.identity === identity);
  }

  /** Drops all other objects, so that they affect neither version detection nor the checks. */
  public keepOnly(objects: readonly SourceObject[]): void {
    const kept = new Set(objects);
    this.objects = this.objects.filter((object) => kept.has(object));
  }

  private read(file: SourceText): void {
    const { failure, skipped, patchAdvice } = file.input;
    if (failure !== undefined) return this.report(file, 0, { start: 0, end: 0 }, EXISTING.unreadable, failure);
    if (patchAdvice !== undefined) return this.readPatches(file);
    const format = skipped ?? formatOf(file);
    if (format !== undefined && !CHECKED_FORMATS.has(format)) {
      this.others.set(withoutText(file), format);
      return;
    }
    // A file that is dropped does not count.
    const limits = this.limits.copy();
    let documents: readonly StreamDocument[] = [];
    try {
      limits.addText(file.text);
      if (format === undefined) documents = readDocuments(file.text, limits);
    } catch (e) {
      if (!(e instanceof LimitError)) throw e;
      return this.reportTooLarge(file, e);
    }
    const problem = documents.at(-1)?.problem;
    if (problem instanceof LimitError) return this.reportTooLarge(file, problem);
    if (documents.some((document) => isTemplate(file, document))) {
      this.others.set(withoutText(file), 'template');
      return;
    }
    this.limits = limits;
    if (format !== undefined) {
      this.others.set(file, format);
      return;
    }
    if (file.text.includes('\ufffd'))
      this.attempt(file, { start: 0, end: file.text.length }, () => decodeText(file.input.content));
    for (const document of documents) this.attempt(file, document, () => this.readDocument(file, document));
  }

  /** A patch may lack anything, so its problems are dropped. */
  private readPatches(file: SourceText): void {
    const { name, content } = file.input;
    const patch = new Inventory([{ name, content }], this.limits);
    this.limits = patch.limits;
    this.patchFiles.push(withoutText(file));
    for (const object of patch.objects) this.patches.push(object);
  }

  /** It quotes no line, because that would mean searching the whole file for secrets. */
  private reportTooLarge(file: SourceText, { message }: LimitError): void {
    this.report(withoutText(file), 0, { start: 0, end: 0 }, EXISTING.tooLarge, {
      message: `with this file, ${message}`,
    });
  }

  private attempt(file: SourceText, document: Span, action: () => unknown): void {
    try {
      action();
    } catch (e) {
      if (!(e instanceof YamlError)) throw e;
      // The secrets in a broken document cannot be located.
      if (mayHoldSecret(file.text.slice(document.start, document.end))) file.hide(document);
      const isSeparator = /^---[ \r]*(?:\n|$)/.test(file.text.slice(document.start + e.offset));
      const details = { message: e.message, ...(isSeparator && { fix: 'remove the indentation before ---' }) };
      this.report(file, document.start, { start: e.offset, end: e.end }, EXISTING.syntax, details);
    }
  }

  private readDocument(file: SourceText, { root, problem, start, rest }: StreamDocument): void {
    if (problem !== undefined) throwYamlError(problem.message, problem.offset, problem.end);
    if (root === undefined || (root.type === 'scalar' && root.value === null)) return;
    this.add(file, start, root, this.valueOf(file, start, root, 0));
    if (rest === undefined) return;
    const details = {
      message: 'the document ends here, and kubectl drops the rest',
      // kubectl looks for --- only after a line feed.
      fix: file.text.includes('\r---')
        ? 'the lines end with a carriage return alone: save the file with LF or CRLF'
        : 'correct the indentation, or put --- before it',
    };
    this.report(file, start, { start: rest, end: rest + 1 }, EXISTING.lostText, details);
  }

  private add(file: SourceText, offset: number, node: SourceNode, value: unknown): void {
    const missing = ['apiVersion', 'kind'].filter((key) => !stringAt(value, key));
    if (node.type !== 'map' || !isPlain(value) || missing.length > 0) {
      // Files of other tools, such as Helm's Chart.yaml, also have an apiVersion.
      const hasBody = ['spec', 'data', 'stringData', 'rules', 'Kind'].some((key) => fieldAt(value, key) !== undefined);
      // Teleport's resources have `kind: role` and a `version`. A Kubernetes kind starts with a capital letter.
      const isOfOtherApi = /^[a-z]/.test(stringAt(value, 'kind') ?? '') && fieldAt(value, 'version') !== undefined;
      if (missing.length > 1 || !hasBody || isOfOtherApi) {
        this.others.set(file, 'unknown');
        return;
      }
      return this.report(file, offset, { start: node.start, end: node.start + 1 }, EXISTING.noIdentity, {
        message: `the document has no ${missing.join()}`,
      });
    }
    if (isPlain(value.sops)) {
      this.others.set(file, 'encrypted');
      return;
    }
    const items = String(value.kind).endsWith('List')
      ? node.entries.findLast(({ key }) => key === 'items')?.value
      : undefined;
    if (items?.type === 'list') {
      const implied =
        value.kind === 'List' ? {} : { apiVersion: value.apiVersion, kind: String(value.kind).slice(0, -4) };
      return items.items.forEach((item, i) =>
        this.add(file, offset, item, { ...implied, ...fieldsAt(itemsAt(value, 'items')[i]) }),
      );
    }
    this.addObject(new SourceObject(file, value, node, offset));
  }

  private addObject(object: SourceObject): void {
    for (const { property, plain } of secretsOfObject(object))
      if (plain.length > 0) object.file.hide(object.spanOf(property));
    if (object.name === '' && !object.isConfiguration) {
      if (stringAt(object.value, 'metadata', 'generateName') !== undefined) {
        this.others.set(object.file, 'unknown');
        return;
      }
      const details = {
        message: `the ${object.kind} has no name, or one that is not a string`,
        property: 'metadata.name',
      };
      this.problems.push(object.placed({ type: EXISTING.noIdentity, details }));
      return;
    }
    // Tools outside Kubernetes may spell their versions in any way.
    if (
      !/^(?:[a-z\d.-]+\/)?[a-z\d-]+$/.test(object.apiVersion) &&
      /^(?:v1$|[^/]*\.io\/)/i.test(object.apiVersion.normalize('NFKC'))
    ) {
      const details = {
        message: 'the apiVersion is not valid',
        property: 'apiVersion',
        fix: 'write GROUP/VERSION in lower case',
      };
      this.problems.push(object.placed({ type: EXISTING.noIdentity, details }));
      return;
    }
    this.objects.push(object);
    const inner =
      object.file.outer === undefined && Object.hasOwn(EMBEDDED, object.identity)
        ? embeddedFile(object, EMBEDDED[object.identity]!)
        : undefined;
    if (inner !== undefined) this.read(inner);
  }

  /** Fields that are null are left out, except in the body of a custom resource. */
  private valueOf(file: SourceText, offset: number, node: SourceNode, depth: number, isInBody = false): unknown {
    if (node.type === 'scalar') {
      if (node.isInteger && !Number.isSafeInteger(node.value)) {
        const details = {
          message: 'this number is too large, and would be rounded',
          fix: 'quote it, if the field takes a string',
        };
        this.report(file, offset, node, EXISTING.lostText, details);
      }
      return node.value;
    }
    if (depth > DEEPEST) throwYamlError(`the document is more than ${DEEPEST} levels deep`, node.start);
    if (node.type === 'list') return node.items.map((item) => this.valueOf(file, offset, item, depth + 1, isInBody));
    for (const { key, keySpan } of node.isMerged === true ? [] : node.repeated) {
      // The value that is replaced may be a secret on the same line.
      file.hide({
        start: offset + file.text.slice(offset, offset + keySpan.start).lastIndexOf('\n') + 1,
        end: offset + keySpan.start,
      });
      this.report(file, offset, keySpan, EXISTING.lostText, {
        message: `the key ${show(key)} replaces an earlier one`,
      });
    }
    const fields: Record<string, unknown> = {};
    const hasBody = !isInBody && depth <= DEEPEST_OBJECT && isCustomResource(node);
    for (const { key, keySpan, value } of node.entries) {
      const keepsNull = isInBody || (hasBody && key !== 'metadata' && key !== 'status');
      if (key === '__proto__')
        throwYamlError('the key __proto__ is lost when objects are copied', keySpan.start, keySpan.end);
      if (key === LAST_APPLIED) file.hide({ start: offset + value.start, end: offset + value.end });
      for (const label of value.type === 'map' && LABELS.has(key) && !keepsNull ? value.entries : []) {
        if (label.value.type !== 'scalar' || label.value.value !== null) continue;
        const details = {
          message: `${show(label.key)} has no value, and a program leaves it out`,
          fix: 'write "" for an empty value',
        };
        this.report(file, offset, label.keySpan, EXISTING.lostText, details);
      }
      const inner = this.valueOf(file, offset, value, depth + 1, keepsNull);
      if (inner !== null || isInBody) fields[key] = inner;
    }
    return fields;
  }

  private report(
    file: SourceText,
    offset: number,
    { start, end }: Span,
    type: FindingType,
    details: FindingDetails,
  ): void {
    this.problems.push({ file, type, details, span: { start: start + offset, end: end + offset } });
  }
}

/** A file of which only the name is needed. */
function withoutText({ input, outer }: SourceText): SourceText {
  return new SourceText({ ...input, content: '' }, outer);
}

/**
 * Whether a map is an object of an API group that neither Kubernetes nor Deckhouse defines. Only there can null differ
 * from a missing field: in the values of a Helm release, it removes a default.
 */
function isCustomResource({ entries }: MapNode): boolean {
  const node = entries.findLast(({ key }) => key === 'apiVersion')?.value;
  const group = node?.type === 'scalar' ? groupOf({ apiVersion: node.value }) : '';
  return group.includes('.') && !/(?:^|\.)(?:k8s|deckhouse)\.io$/.test(group);
}

/** The file under a key of a Secret or a ConfigMap; undefined when it has none. */
export function embeddedFile(object: SourceObject, key: string): SourceText | undefined {
  const field = ['stringData', 'data'].find((name) => stringAt(object.value, name, key) !== undefined);
  if (field === undefined) return undefined;
  const text = stringAt(object.value, field, key)!;
  const content = object.kind === 'Secret' && field === 'data' ? decodeBase64(text) : text;
  const outer = { file: object.file, span: object.spanOf(propertyPath(field, key)) };
  return content === undefined ? undefined : new SourceText({ name: key, content }, outer);
}

/** The format of a file. Undefined for a file that is read as documents. */
export function formatOf({ name, text, input }: SourceText): FileFormat | undefined {
  if (/\.(?:bu|fcc)$/.test(name)) return 'butane';
  if (name.endsWith('.ign')) return 'ignition';
  if (/^(?:apiVersion|kind):/m.test(text)) return undefined;
  if (/^variant: /m.test(text) && /^version: /m.test(text)) return 'butane';
  if (/^\s*\{/.test(text) && /"ignition"\s*:\s*\{/.test(text) && !text.includes('"apiVersion"')) return 'ignition';
  if (/\.(?:ya?ml|json)$/i.test(name))
    return input.isFound === true && !/\bapiVersion\b/.test(text) ? 'unknown' : undefined;
  const isKeepalived = /^[ \t\ufeff]*(?:vrrp_instance|global_defs)\b/m.test(text);
  const isHaproxy =
    /^[ \t]*(?:frontend|backend|listen)[ \t]+[\w.:-]+(?:\s|$)/m.test(text) &&
    /^[ \t\u00a0]*(?:bind|server)[ \t]+[^\s{]/m.test(text) &&
    !/;$/m.test(text);
  if (text.startsWith('#!') || name.endsWith('.md')) return 'unknown';
  if (!isKeepalived && !isHaproxy) return /\bapiVersion\b/.test(text) ? undefined : 'unknown';
  if (hasTemplateMark(text)) return 'template';
  return isKeepalived ? 'keepalived' : 'haproxy';
}

/** A password may contain braces too, so there only a whole expression with spaces or a plain name counts. */
function hasTemplateMark(text: string): boolean {
  if (!TEMPLATE_MARK.test(text)) return false;
  let done = 0;
  for (const { start, end } of secretsInText(text)) {
    if (TEMPLATE_MARK.test(text.slice(done, start)) || TEMPLATE_EXPRESSION.test(text.slice(start, end))) return true;
    done = end;
  }
  return TEMPLATE_MARK.test(text.slice(done));
}

/** Whether a document is a template. Scripts in manifests also contain braces, so braces count only if parsing failed. */
function isTemplate({ name, text }: SourceText, { start, end, problem }: StreamDocument): boolean {
  if (problem === undefined) return false;
  const document = text.slice(start, end);
  if (/\btemplates[/\\]/.test(name) && document.includes('{{')) return true;
  const [line = ''] = document.slice(document.lastIndexOf('\n', problem.offset) + 1).split('\n', 1);
  return /\{[{%]/.test(line) || /^ {0,2}\{[{%]|\.Values\b/m.test(document);
}
