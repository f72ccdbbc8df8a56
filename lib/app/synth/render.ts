import type { ApiObject, Chart } from 'cdk8s';

import { KvorumError, SecretValue } from '../../core';
import { CORE } from '../../core/errors/codes';
import { reasonOf, typeName } from '../../core/errors/format';
import { hasStockRendering } from '../../core/output/rendered';
import { isPlain } from '../../core/schema/check-schema';
import { lostPart } from '../../core/schema/lost-text';
import { hasTerraformToken, isTerraformNumber } from '../../core/schema/terraform-token';
import type { PlainSecrets } from '../../core/secrets/plain-secrets';
import { APP } from '../codes';
import type { Markers, ValueResolver } from './value-resolver';
import { hasPlaceholder, hasReservedChar } from './value-resolver';

/** One document of a manifest file. */
export interface RenderedDocument {
  /** The object that it came from; undefined when a chart produced it itself. */
  readonly object: ApiObject | undefined;
  /** The document, with markers in place of secrets. */
  readonly marked: unknown;
  /** The document, with placeholders in place of secrets. */
  readonly manifest: unknown;
  /** The secrets that it holds. */
  readonly secrets: readonly SecretValue[];
  /** The values that look like secrets, but that the program gave in plain text. Undefined if there are none. */
  readonly plain?: PlainSecrets;
}

/** A secret that is written as a number. */
export class HiddenNumber {
  public constructor(public readonly secret: SecretValue) {}
}

/** Renders each object of a synth once, and collects their errors. */
export class Renderer {
  /** The errors in the objects rendered so far. */
  public readonly errors: KvorumError[] = [];

  public constructor(
    private readonly resolver: ValueResolver,
    private readonly markers: Markers,
  ) {}

  /** Runs an action during which cdk8s renders secrets as markers. */
  public run<T>(action: () => T): T {
    this.resolver.markers = this.markers;
    try {
      return action();
    } finally {
      this.resolver.markers = undefined;
    }
  }

  /**
   * @returns The document; undefined when the object cannot be rendered.
   */
  public render(object: ApiObject): RenderedDocument | undefined {
    this.refusePatchedSecrets(object);
    this.resolver.failures.length = 0;
    this.resolver.borrowed.length = 0;
    this.resolver.current = object;
    let json: unknown;
    try {
      json = object.toJson();
    } catch (e) {
      for (const error of this.failuresOf(object, e)) this.errors.push(error);
      return undefined;
    } finally {
      this.resolver.current = undefined;
    }
    const document = this.document(json, object, object.node.path);
    if (document !== undefined) this.refuseLostSecrets(document, object);
    return document;
  }

  /**
   * The documents of a chart that overrides the rendering of cdk8s.
   *
   * @returns Undefined for charts that leave it to cdk8s, as nearly all do.
   */
  public chart(chart: Chart): RenderedDocument[] | undefined {
    if (hasStockRendering(chart)) return undefined;
    try {
      const documents = (chart.toJson() as unknown[]).map((json) => this.document(json, undefined, chart.node.path));
      return documents.filter((document) => document !== undefined);
    } catch (e) {
      const message = `it cannot be rendered: ${reasonOf(e)}`;
      this.errors.push(new KvorumError(APP.notRenderable, chart, { message }));
      return [];
    }
  }

  /**
   * Checks the rendered document of a chart or an object.
   *
   * @param json The document, with markers.
   * @param object The object that it came from, when known.
   * @param path The construct path for errors.
   * @returns Undefined when it is not plain data.
   */
  public document(json: unknown, object: ApiObject | undefined, path: string): RenderedDocument | undefined {
    const found = inspect(json, this.markers);
    const at = (p: readonly string[]): string => p.join('.');
    for (const { key, what } of found.foreign) {
      const message = `it cannot be rendered: it holds ${what}`;
      this.errors.push(new KvorumError(APP.notRenderable, path, { message, property: at(key) }));
    }
    if (found.foreign.length > 0) return undefined;
    for (const key of found.terraform) {
      const message = 'the value is known only after terraform apply, but the manifest is written before that';
      this.errors.push(new KvorumError(APP.tokenInManifest, path, { message, property: at(key) }));
    }
    for (const key of found.placeholders) {
      const message = 'a secret was converted to a string, and its value is lost';
      const fix = 'pass the SecretValue itself, or use SecretValue.combine';
      this.errors.push(new KvorumError(APP.secretAsText, path, { message, property: at(key), fix }));
    }
    for (const key of found.reserved) {
      const message = 'the value contains the reserved character U+E0F0 or U+E0F1';
      this.errors.push(new KvorumError(APP.reservedCharacter, path, { message, property: at(key) }));
    }
    for (const { key } of found.secrets.filter((s) => s.key[0] === undefined || PUBLIC_FIELDS.has(s.key[0]))) {
      const message = 'a secret is where everyone can read it';
      this.errors.push(new KvorumError(CORE.secretPlace, path, { message, property: at(key) }));
    }
    const secrets = found.secrets.map((s) => s.secret);
    const marked = found.terraform.length > 0 || secrets.length > 0;
    const manifest = marked ? withSecrets(json, this.markers, (s) => s.placeholder) : json;
    return { object, marked: json, manifest, secrets };
  }

  private failuresOf(object: ApiObject, thrown: unknown): readonly KvorumError[] {
    const failure = this.resolver.failures[0];
    const error = failure?.error ?? thrown;
    if (KvorumError.isKvorumError(error)) return error.all.map((single) => single.locatedAt(object));
    const text = reasonOf(error);
    const message = text.replace(/^Failed serializing construct at path '[^']*' with name '[^']*': (Error: )?/, '');
    const property = failure === undefined || failure.key.length === 0 ? undefined : failure.key.join('.');
    return [new KvorumError(APP.notRenderable, object, { message: `it cannot be rendered: ${message}`, property })];
  }

  /** A lazy value may use another object's rendered output. The secret markers in that output must not be lost. */
  private refuseLostSecrets({ secrets }: RenderedDocument, object: ApiObject): void {
    for (const secret of new Set(this.resolver.borrowed)) {
      if (secrets.includes(secret)) continue;
      const message = `the secret ${secret.source} of another object was converted to a string, and its value is lost`;
      const fix = 'take what is needed from the properties of the other object, not from what it renders';
      this.errors.push(new KvorumError(APP.secretAsText, object, { message, fix }));
    }
  }

  private refusePatchedSecrets(object: ApiObject): void {
    const { patches = [] } = object as unknown as { readonly patches?: readonly { _toJson(): unknown }[] };
    for (const patch of patches) {
      const operation = patch._toJson() as { readonly path?: unknown; readonly value?: unknown };
      const [foreign] = inspect(operation.value, this.markers).foreign;
      if (foreign !== undefined) {
        const message = `the JSON patch of ${String(operation.path)} holds ${foreign.what}`;
        this.errors.push(new KvorumError(APP.notRenderable, object, { message }));
      }
      if (!hasSecret(operation.value)) continue;
      const message = `the JSON patch of ${String(operation.path)} holds a secret`;
      this.errors.push(new KvorumError(APP.secretInPatch, object, { message }));
    }
  }
}

/** These fields appear in listings and logs of every cluster. */
export const PUBLIC_FIELDS: ReadonlySet<string> = new Set(['apiVersion', 'kind', 'metadata']);

/**
 * Copies a document, replacing every marked secret.
 *
 * @param reveal Returns the text to write for a secret.
 */
export function withSecrets(json: unknown, markers: Markers, reveal: (secret: SecretValue) => string): unknown {
  if (typeof json === 'string') return markers.isIn(json) ? markers.replace(json, reveal) : json;
  if (SecretValue.isSecretValue(json)) return reveal(json);
  if (json instanceof HiddenNumber) {
    const text = reveal(json.secret);
    return hasPlaceholder(text) ? text : Number(text);
  }
  if (Array.isArray(json)) return json.map((item) => withSecrets(item, markers, reveal));
  if (!isPlain(json)) return json;
  return Object.fromEntries(Object.entries(json).map(([key, value]) => [key, withSecrets(value, markers, reveal)]));
}

/** Whether a value is, or holds, a secret. */
function hasSecret(value: unknown, depth = 0): boolean {
  if (typeof value !== 'object' || value === null || depth > DEEPEST) return false;
  return SecretValue.isSecretValue(value) || Object.values(value).some((inner) => hasSecret(inner, depth + 1));
}

// Deeper than any manifest. A circular value stops here.
const DEEPEST = 50;

interface Inspection {
  readonly secrets: { readonly key: readonly string[]; readonly secret: SecretValue }[];
  readonly terraform: (readonly string[])[];
  readonly placeholders: (readonly string[])[];
  /** Strings with a reserved character. */
  readonly reserved: (readonly string[])[];
  /** A value that is not plain data. */
  readonly foreign: { readonly key: readonly string[]; readonly what: string }[];
}

// The length of a cdktf number token. A secret marker is longer, and most keys and many values are shorter.
const SHORTEST_TRACE = '-1e+300'.length;

function inspect(json: unknown, markers: Markers): Inspection {
  const found: Inspection = { secrets: [], terraform: [], placeholders: [], reserved: [], foreign: [] };
  const key: string[] = [];
  const above: unknown[] = [];
  const isSecretObject = isPlain(json) && json.kind === 'Secret';
  const text = (value: string): void => {
    if (!markers.isIn(value) && hasReservedChar(value)) found.reserved.push([...key]);
    const lost = lostPart(value);
    if (lost !== undefined) found.foreign.push({ key: [...key], what: lost });
    if (value.length < SHORTEST_TRACE) return;
    const isEncoded = isSecretObject && key[0] === 'data';
    if (hasTerraformToken(value) || (isEncoded && hasTerraformToken(Buffer.from(value, 'base64').toString('latin1'))))
      found.terraform.push([...key]);
    if (hasPlaceholder(value)) found.placeholders.push([...key]);
    if (!markers.isIn(value)) return;
    for (const secret of markers.find(value)) {
      if (secret === undefined) found.terraform.push([...key]);
      else found.secrets.push({ key: [...key], secret });
    }
  };
  const visit = (value: unknown): void => {
    if (typeof value === 'string') text(value);
    else if (typeof value === 'number') {
      if (isTerraformNumber(value)) found.terraform.push([...key]);
    } else if (typeof value === 'object' && value !== null) visitObject(value);
  };
  const visitObject = (value: object): void => {
    const isList = Array.isArray(value);
    if (SecretValue.isSecretValue(value)) found.secrets.push({ key: [...key], secret: value });
    else if (above.includes(value)) found.foreign.push({ key: [...key], what: 'itself' });
    else if (!isList && !isPlain(value)) {
      // Every YAML writer supports dates.
      if (!(value instanceof Date)) found.foreign.push({ key: [...key], what: typeName(value) });
    } else {
      above.push(value);
      for (const name of Object.keys(value)) {
        key.push(name);
        if (!isList) text(name);
        visit((value as Readonly<Record<string, unknown>>)[name]);
        key.pop();
      }
      above.pop();
    }
  };
  visit(json);
  return found;
}
