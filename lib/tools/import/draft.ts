import { basename } from 'node:path';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { isAcknowledgeable } from '../../core/errors/finding-type';
import { onceFor } from '../../core/once-for';
import type { Fields } from '../../core/schema/fields-at';
import { omitKeys } from '../../core/schema/fields-at';
import { apiVersionOf } from '../../deckhouse/kinds/kind';
import { DeckhouseRelease } from '../../deckhouse/release';
import { isUnknown } from '../../deckhouse/unknown-fields';
import type { FilesVerdict } from '../../existing/check/check-files';
import type { Inventory } from '../../existing/inventory';
import { mapSecrets, secretsOfObject } from '../../existing/secrets/object-secrets';
import { referenceTo, secretsInText, variableName, variablesIn } from '../../existing/secrets/secret-text';
import type { ObjectPlace, SourceObject } from '../../existing/source-object';
import type { SourceText } from '../../existing/source-text';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import type { Span } from '../../yaml/node';
import type { Paragraph } from './expression';
import { Expression, newOf } from './expression';
import { keptInFile, keptInObject } from './kept-values';
import type { RunningKubelet } from './running-kubelets';
import type { RenderedObjects } from './rendering-tools';
import { mapUnknownFields } from './unknown-fields';

/** What `kvorum import` has read. */
export interface ImportInput {
  /** The name of the cluster. */
  readonly name: string;
  readonly inventory: Inventory;
  /** One object per identity. */
  readonly objects: readonly SourceObject[];
  readonly verdict: FilesVerdict;
  /** The masters given with `--master`. */
  readonly masters: readonly ExistingHost[];
  /** The workers given with `--worker`. */
  readonly workers: readonly ExistingHost[];
  /** The kubelets of a running kubeadm cluster, by Node name. */
  readonly kubelets: ReadonlyMap<string, RunningKubelet>;
  readonly rendered: RenderedObjects;
}

/** What happened to something that was read, or that the program adds. */
export interface Outcome {
  readonly subject: string;
  readonly result: 'equal' | 'different' | 'added' | 'left out';
  readonly reasons: readonly string[];
}

/** The reason why the input cannot be a `MultiMasterCluster`. */
export class IncompleteClusterError extends Error {}

/** The variable of the program that holds the cluster, or the chart. */
export const SCOPE = Expression.named('scope');

/** A program that is being generated. Everything added to it passes through `redacted`, so it never contains a secret. */
export class Draft {
  public readonly paragraphs: Paragraph[] = [];
  /** The files that the program reads, by their paths in the project. */
  public readonly files = new Map<string, string>();
  /** The environment variables that it needs, and where their values currently are. */
  public readonly variables = new Map<string, string>();
  /** The objects that the output must have, and the part of the program that writes each. */
  public readonly taken = new Map<SourceObject, 'cluster' | 'class' | 'manifest' | 'file'>();
  /** The outcomes that do not depend on the output. */
  public readonly settled = new Map<SourceObject | SourceText | Diagnostic, Outcome>();
  /** The `file:line` of the objects that are left out because they cannot be read or synthesized. */
  public readonly unusable: string[] = [];
  /** The files that the output must match line by line, by output path. */
  public readonly expectedFiles = new Map<
    string,
    { readonly subject: string; readonly text: string; readonly reasons: readonly string[] }
  >();
  /** What the user should know or verify. */
  public readonly notes: string[] = [];
  /** The notes that the summary shows first. */
  public readonly warnings = new Set<string>();
  private readonly values = new Map<SourceObject, Fields>();
  private readonly paths = new Set<string>();
  private readonly copiedFiles = new Set<SourceText>();
  private readonly lastNumbers = new Map<string, number>();

  public constructor(public readonly input: ImportInput) {}

  /** The objects that have not been handled yet. */
  public get open(): readonly SourceObject[] {
    return this.input.objects.filter((object) => !this.taken.has(object) && !this.settled.has(object));
  }

  /** The first error for which a synth would reject an object. */
  public refusalOf(object: SourceObject): Diagnostic<ObjectPlace> | undefined {
    return firstErrors(this.input).get(object);
  }

  /** The unknown fields and API version of an object, which the program has to acknowledge. */
  public unknownIn(object: SourceObject): readonly Diagnostic[] {
    return unknownByObject(this.input).get(object) ?? [];
  }

  /** Whether an object can be written as the props of its class. */
  public fitsClass(object: SourceObject): boolean {
    const release = this.input.verdict.deckhouse;
    const isCurrent =
      release !== undefined &&
      object.table !== undefined &&
      apiVersionOf(object.table, DeckhouseRelease.of(release.version)) === object.apiVersion;
    return (
      isCurrent && this.refusalOf(object) === undefined && secretsOfObject(object).every(({ isDeclared }) => isDeclared)
    );
  }

  /** Records that the cluster writes an object, and returns its fields other than apiVersion and kind. */
  public take(object: SourceObject): Fields {
    this.taken.set(object, 'cluster');
    return this.propsOf(object);
  }

  /** The fields of an object other than apiVersion and kind, for its class. */
  public propsOf(object: SourceObject): Fields {
    const fields = omitKeys(this.redacted(object), 'apiVersion', 'kind');
    return mapUnknownFields(fields, this.unknownIn(object), (value) => Expression.untyped(value));
  }

  /** Adds a note about something that the cluster has, and the program may lose. */
  public warn(note: string): void {
    this.notes.push(note);
    this.warnings.add(note);
  }

  public leaveOut(
    source: SourceObject | SourceText,
    reason: string,
    subject = 'identity' in source ? source.identity : source.name,
  ): void {
    this.settled.set(source, { subject, result: 'left out', reasons: [reason] });
  }

  /** Replaces the secrets in an object with references to environment variables. */
  public redacted(object: SourceObject): Fields {
    const value =
      this.values.get(object) ??
      mapSecrets(object, ({ text, plain, key, property, isDeclared, isNumber }) => {
        // A class takes a whole secret, and may reject a placeholder of another tool.
        const spans = isDeclared && variablesIn(text).length === 0 ? [{ start: 0, end: text.length }] : plain;
        const isPart = spans.some(({ start, end }) => end - start < text.length);
        const place = `${isPart ? 'the password or key within ' : ''}${property} of ${object.identity}`;
        if (isNumber) this.notes.push(`${place} is a number. As a secret, it is written as a string.`);
        return this.replaced(text, spans, [object.kind, this.distinctName(object), key], () => place);
      });
    this.values.set(object, value);
    return value;
  }

  /** Replaces the secrets in a file's text with references to environment variables. */
  public redactedText(file: SourceText): string {
    this.copiedFiles.add(file);
    return this.replaced(
      file.text,
      secretsInText(file.text),
      [basename(file.name), 'password'],
      ({ start }) => `${file.name}, line ${file.lineOf(start)}`,
    );
  }

  /** The places of the values that stay in the project although they may be secrets. */
  public keptValues(): readonly string[] {
    return [
      ...[...this.values].flatMap(([object, value]) =>
        this.settled.get(object)?.result === 'left out' ? [] : keptInObject(object, value),
      ),
      ...[...this.copiedFiles].flatMap(keptInFile),
    ];
  }

  /** A file name that is safe, and unique in the project. */
  public fileName(wanted: string): string {
    const plain =
      wanted
        .toLowerCase()
        .replace(/[^a-z\d.]+/g, '-')
        .slice(-120)
        .replace(/^[.-]+/, '') || 'file';
    const name = this.unusedName(plain, this.paths, (n) => `${n}-${plain}`);
    this.paths.add(name);
    return name;
  }

  /** Puts a file into the project, and returns the statement that copies it to the output. */
  public keepFile(name: string, text: string): Expression {
    this.files.set(`files/${name}`, text);
    const content = Expression.named('existingFile').invoke(Expression.path(`files/${name}`));
    return newOf('OutputFile', SCOPE, `file-${name}`, { path: this.outputPath(name), content });
  }

  public outputPath(name: string): string {
    return `${this.input.name}/files/${name}`;
  }

  /** The name of an object, with its namespace if another namespace has an object of that kind and name. */
  private distinctName({ kind, name, namespace = '' }: SourceObject): string {
    return repeatedNames(this.input).has(`${kind}/${name}`) ? `${namespace} ${name}` : name;
  }

  /** The wanted name, or the first numbered one that is free. No number is tried twice. */
  private unusedName(wanted: string, used: { has(name: string): boolean }, numbered: (n: number) => string): string {
    let name = wanted;
    let n = this.lastNumbers.get(wanted) ?? 1;
    while (used.has(name)) name = numbered(++n);
    this.lastNumbers.set(wanted, n);
    return name;
  }

  private replaced(
    text: string,
    spans: readonly Span[],
    words: readonly string[],
    where: (span: Span) => string,
  ): string {
    for (const name of variablesIn(text)) this.variables.set(name, 'the files refer to it already');
    let result = '';
    let done = 0;
    for (const span of spans) {
      const wanted = variableName(...words);
      const name = this.unusedName(wanted, this.variables, (n) => `${wanted}_${n}`);
      this.variables.set(name, where(span));
      result += text.slice(done, span.start) + referenceTo(name);
      done = span.end;
    }
    return result + text.slice(done);
  }
}

/** The `Kind/name` of the objects that several namespaces have. */
const repeatedNames = onceFor(({ objects }: ImportInput): ReadonlySet<string> => {
  const seen = new Set<string>();
  const repeated = new Set<string>();
  for (const { kind, name } of objects) (seen.has(`${kind}/${name}`) ? repeated : seen).add(`${kind}/${name}`);
  return repeated;
});

const unknownByObject = onceFor(({ verdict }: ImportInput) =>
  Map.groupBy([...verdict.problems, ...verdict.ofPlaceholders].filter(isUnknown), ({ object }) => object),
);

const firstErrors = onceFor(({ verdict }: ImportInput): ReadonlyMap<unknown, Diagnostic<ObjectPlace>> => {
  const errors = [...verdict.problems, ...verdict.ofPlaceholders].filter(
    (one) => !isAcknowledgeable(one.type) && !isUnknown(one),
  );
  // Of two entries with one key, a map keeps the last.
  return new Map(errors.reverse().map((error) => [error.object, error]));
});

/** Undefined for an empty object or list, which a program leaves out. */
export function unlessEmpty<T extends object>(value: T): T | undefined {
  return Object.values(value).every((item) => item === undefined) ? undefined : value;
}
