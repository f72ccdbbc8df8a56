import type { IConstruct } from 'constructs';

import { hasMark } from '../mark';
import type { FindingType } from './finding-type';
import { inRussian, wantsRussian } from './language';
import { toPrintable } from './printable';

/** The details of a finding about the user's program, in addition to its code. */
export interface FindingDetails {
  /** The problem: one sentence, lower case, without a final period. */
  readonly message: string;
  /**
   * The path of the property in the object or in the props, for example `spec.disruptions.approvalMode`.
   *
   * @default - the whole construct
   */
  readonly property?: string;
  /**
   * The prop in the program that sets the property, if it has a different name: `distribution.install.podSubnetCIDR`.
   *
   * @default - the prop has the same name
   */
  readonly prop?: string;
  /**
   * The given value. Never a secret.
   *
   * @default - nothing was given
   */
  readonly given?: string;
  /**
   * The allowed values or format.
   *
   * @default - the message contains them
   */
  readonly allowed?: string;
  /**
   * What to change.
   *
   * @default - the `fix` of the code
   */
  readonly fix?: string;
  /**
   * The name of an unknown field or API version. `CODE:subject` acknowledges it, and no other.
   *
   * @default - the finding has only its code
   */
  readonly subject?: string;
}

const KVORUM_ERROR = Symbol.for('kvorum/KvorumError');

/**
 * An error with a stable code, the construct, the given value, the allowed values and what to change. If a call or a
 * synth has several errors, the one that is thrown lists all of them in `all`.
 */
export class KvorumError extends Error {
  /**
   * Whether `x` is a KvorumError, also one from another copy of the library.
   */
  public static isKvorumError(x: unknown): x is KvorumError {
    return hasMark(x, KVORUM_ERROR);
  }

  // Private, so that the runtime does not repeat every property below the message.
  readonly #type: FindingType;
  readonly #path: string;
  readonly #details: FindingDetails;
  readonly #parts: readonly KvorumError[] | undefined;

  /**
   * @param type The code's definition.
   * @param scope The affected construct or its path. Undefined for values that belong to no construct.
   * @param details The problem.
   * @param parts The individual errors, if this error combines several.
   */
  public constructor(
    type: FindingType,
    scope: IConstruct | string | undefined,
    details: FindingDetails,
    parts?: readonly KvorumError[],
  ) {
    const path = scope === undefined ? '' : typeof scope === 'string' ? scope : scope.node.path;
    // The library's own frames come first and would use up the limit. If the program disables stacks, they stay off.
    const limit = Error.stackTraceLimit;
    if (limit > 0) Error.stackTraceLimit = Math.max(limit, MOST_FRAMES);
    super(parts === undefined ? describe(type, path, details) : summarizeErrors(parts));
    Error.stackTraceLimit = limit;
    Object.defineProperty(this, 'name', { value: 'KvorumError' });
    Object.defineProperty(this, KVORUM_ERROR, { value: true });
    this.#type = type;
    this.#path = path;
    this.#details = details;
    this.#parts = parts;
    if (limit > 0) trimStack(this, limit);
  }

  /** Stable code, for example `KV3301`. `kvorum explain CODE` explains it. */
  public get code(): string {
    return this.#type.code;
  }

  /**
   * The individual errors, or this error itself. It is not called `errors`, because the runtime and test runners print
   * every array of that name, and the message already contains them.
   */
  public get all(): readonly KvorumError[] {
    return this.#parts ?? [this];
  }

  /** Path of the construct, for example `prod/worker/Resource`. Empty if the error has no construct. */
  public get path(): string {
    return this.#path;
  }

  /** The property. Empty if the error is about the whole construct. */
  public get property(): string {
    return this.#details.property ?? '';
  }

  /** The prop in the program that sets the property. Empty if it has the same name. */
  public get prop(): string {
    return this.#details.prop ?? '';
  }

  /** The given value, as a string. Empty if nothing was given. */
  public get given(): string {
    return this.#details.given ?? '';
  }

  /** The allowed values or format. Empty if the message contains them. */
  public get allowed(): string {
    return this.#details.allowed ?? '';
  }

  /** What to change. Empty if neither the finding nor its type has a fix. */
  public get fix(): string {
    return this.#details.fix ?? this.#type.fix ?? '';
  }

  /**
   * Adds a path to an error that has none, because a value such as a secret has no reference to its construct.
   *
   * @param scope The construct, or its path.
   * @param property The property that holds the value. Default: the error's own property, if it has one.
   */
  public locatedAt(scope: IConstruct | string, property = this.property): KvorumError {
    if (this.#path !== '' || this.#parts !== undefined) return this;
    return new KvorumError(this.#type, scope, { ...this.#details, ...(property !== '' && { property }) });
  }

  /**
   * The same error, with the prop in the program that caused it.
   *
   * @internal
   */
  public _about(prop: string): KvorumError {
    return this.#parts === undefined ? new KvorumError(this.#type, this.#path, { ...this.#details, prop }) : this;
  }

  /**
   * The problem alone, without its location.
   *
   * @internal
   */
  public get _summary(): string {
    return this.#details.message;
  }

  /** The fields as plain data, for reports. */
  public toJSON(): Readonly<Record<string, string>> {
    const { code, path, property, prop, message, given, allowed, fix } = this;
    return { code, path, property, ...(prop !== '' && { prop }), message, given, allowed, fix };
  }
}

// Tools that print the error with `util.inspect` show only its stack, without repeating every property.
Object.defineProperty(KvorumError.prototype, Symbol.for('nodejs.util.inspect.custom'), {
  value(this: KvorumError) {
    return this.stack ?? this.message;
  },
});

/**
 * Joins errors: returns a single error unchanged, and otherwise one error that lists all of them in the order of their
 * paths.
 *
 * @param errors At least one error.
 */
export function joinErrors(errors: readonly KvorumError[]): KvorumError {
  const flat = errors.flatMap((e) => e.all);
  const first = flat[0];
  if (first === undefined) {
    throw new Error('there is no error to join');
  }
  if (flat.length === 1) {
    return first;
  }
  const type = { code: first.code, level: 'error', title: '', explanation: '', source: '' } as const;
  return new KvorumError(type, first.path, { message: first.message, property: first.property }, flat);
}

/**
 * Throws an error.
 *
 * The runtime prints the source line of an uncaught throw before the message. A library line is of no use to the user,
 * and Node omits a line that contains the key below. A comment would do, but bundlers drop comments.
 */
export function raise(error: KvorumError): never {
  const marked = { 'node-do-not-add-exception-line': error };
  throw marked['node-do-not-add-exception-line'];
}

/**
 * Formats a problem as an error message.
 *
 * @internal
 */
export function describe({ code, fix: usual }: FindingType, path: string, details: FindingDetails): string {
  const where = [path, details.property ?? ''].filter((s) => s !== '').join(' ');
  const lines = [`${code}${where === '' ? '' : ` [${where}]`}: ${details.message}`];
  if (details.prop !== undefined) lines.push(`  prop:    ${details.prop}`);
  if (details.given !== undefined) lines.push(`  given:   ${details.given}`);
  if (details.allowed !== undefined) lines.push(`  allowed: ${details.allowed}`);
  const fix = details.fix ?? usual;
  if (fix !== undefined && fix !== '') lines.push(`  change:  ${fix}`);
  const russian = wantsRussian() ? inRussian(code) : undefined;
  if (russian !== undefined) lines.push(`  суть:    ${russian.title}`, `  решение: ${russian.fix}`);
  return toPrintable(lines.join('\n'));
}

function summarizeErrors(parts: readonly KvorumError[]): string {
  const more = parts.length - MOST_MESSAGES;
  const last = more > 0 ? [`and ${more} more: see \`all\` of this error`] : [];
  const shown = parts.slice(0, MOST_MESSAGES).map((p) => p.message);
  return [`${parts.length} errors, nothing was written`, ...shown, ...last].join('\n');
}

// More messages would only scroll the first ones off the screen.
const MOST_MESSAGES = 50;

// This file is in lib/core/errors, and in build/bundle in the package.
const OWN_FOLDER = __dirname.replace(/(?:core[\\/]errors|bundle)$/, '');
const MOST_FRAMES = 100;

/** Drops the library and cdk8s frames, so that the stack starts in the user's program. */
function trimStack(error: Error, limit: number): void {
  const stack: unknown = error.stack;
  // With a custom Error.prepareStackTrace, the stack may not be a string.
  if (typeof stack !== 'string') return;
  const own = stack
    .split('\n')
    .filter((line) => /^\s+at /.test(line))
    .filter(
      (line) =>
        !line.includes(OWN_FOLDER) &&
        !/node:internal|\(<anonymous>\)$|[/\\]node_modules[/\\](constructs|cdk8s|cdktf|cdktn)[/\\]/.test(line),
    );
  error.stack = [`${error.name}: ${error.message}`, ...own.slice(0, limit)].join('\n');
}
