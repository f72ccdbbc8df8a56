import { basename } from 'node:path';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { isAcknowledgeable } from '../../core/errors/finding-type';
import type { Fields } from '../../core/schema/fields-at';
import { omitKeys } from '../../core/schema/fields-at';
import { apiVersionOf } from '../../deckhouse/kinds/kind';
import { DeckhouseRelease } from '../../deckhouse/release';
import type { FilesVerdict } from '../../existing/check/check-files';
import type { Inventory } from '../../existing/inventory';
import { mapSecrets, secretsOfObject } from '../../existing/object-secrets';
import { referenceTo, secretsInText, variableName, variablesIn } from '../../existing/secret-text';
import type { ObjectPlace, SourceObject } from '../../existing/source-object';
import type { SourceText } from '../../existing/source-text';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import type { Span } from '../../yaml/node';
import type { Paragraph } from './expression';
import { Expression, newOf } from './expression';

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
  public readonly settled = new Map<SourceObject | SourceText, Outcome>();
  /** The files that the output must match line by line, by output path. */
  public readonly expectedFiles = new Map<
    string,
    { readonly subject: string; readonly text: string; readonly reasons: readonly string[] }
  >();
  /** What the user should know or verify. */
  public readonly notes: string[] = [];
  private readonly values = new Map<SourceObject, Fields>();
  private readonly paths = new Set<string>();

  public constructor(public readonly input: ImportInput) {}

  /** The objects that have not been handled yet. */
  public get open(): readonly SourceObject[] {
    return this.input.objects.filter((object) => !this.taken.has(object) && !this.settled.has(object));
  }

  /** The first error for which a synth would reject an object. */
  public refusalOf(object: SourceObject): Diagnostic<ObjectPlace> | undefined {
    return this.input.verdict.problems.find((one) => one.object === object && !isAcknowledgeable(one.type));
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
    return omitKeys(this.redacted(object), 'apiVersion', 'kind');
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
      mapSecrets(object, ({ text, plain, key, property, isDeclared }) => {
        const spans = isDeclared && plain.length > 0 ? [{ start: 0, end: text.length }] : plain;
        const isPart = spans.some(({ start, end }) => end - start < text.length);
        return this.replaced(
          text,
          spans,
          [object.kind, object.name, key],
          () => `${isPart ? 'the password or key within ' : ''}${property} of ${object.identity}`,
        );
      });
    this.values.set(object, value);
    return value;
  }

  /** Replaces the secrets in a file's text with references to environment variables. */
  public redactedText(file: SourceText): string {
    return this.replaced(
      file.text,
      secretsInText(file.text),
      [basename(file.name), 'password'],
      ({ start }) => `${file.name}, line ${file.lineOf(start)}`,
    );
  }

  /** A file name that is safe, and unique in the project. */
  public fileName(wanted: string): string {
    const plain =
      wanted
        .toLowerCase()
        .replace(/[^a-z\d.]+/g, '-')
        .slice(-120)
        .replace(/^[.-]+/, '') || 'file';
    let name = plain;
    for (let n = 2; this.paths.has(name); n++) name = `${n}-${plain}`;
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
      let name = variableName(...words);
      for (let n = 2; this.variables.has(name); n++) name = `${variableName(...words)}_${n}`;
      this.variables.set(name, where(span));
      result += text.slice(done, span.start) + referenceTo(name);
      done = span.end;
    }
    return result + text.slice(done);
  }
}

/** Undefined for an empty object or list, which a program leaves out. */
export function unlessEmpty<T extends object>(value: T): T | undefined {
  return Object.values(value).every((item) => item === undefined) ? undefined : value;
}
