import { digestOf } from '../digest';
import { CORE } from '../errors/codes';
import { KvorumError, raise } from '../errors/error';
import { typeName } from '../errors/type-name';
import { hasMark } from '../mark';
import { runConversion } from './converted-secret';
import type { SourceLabel } from './misplaced-secret';
import { labelOf, showPath, showVariable } from './misplaced-secret';
import { fromCommand, fromEnvironment, fromFile } from './secret-sources';

/**
 * Transforms the value of a secret before it is written.
 *
 * @param value The value.
 * @returns The new value, or the required format as `{ expected }`. Never put the value into `expected`: a string that
 * contains part of it is not printed.
 */
export type SecretStep = (value: string) => string | { readonly expected: string };

/**
 * The values that a synth has read so far. Each secret is read and converted once: thousands of hosts may have the same CA.
 *
 * @internal
 */
export type ReadSecrets = Map<SecretValue, string>;

/** The placeholder of a secret that is in the program itself. */
export const PLAIN_PLACEHOLDER = '<secret:plain-text>';

const SECRET_VALUE = Symbol.for('kvorum/SecretValue');

/**
 * A value that must never be printed. A `SecretValue` only stores where the value comes from. ClusterApp resolves all
 * secrets of a program before it writes the first file, so a missing secret is reported like any other error. Printing
 * a `SecretValue` shows a placeholder.
 */
export class SecretValue {
  /** The value of an environment variable at synth time. An empty variable counts as missing. */
  public static fromEnv(name: string): SecretValue {
    if (typeof name !== 'string' || !/^[A-Za-z_][A-Za-z0-9_]*$/.test(name)) {
      raise(
        new KvorumError(CORE.secretName, undefined, {
          message: 'the name of the environment variable is not usable',
          allowed: 'letters, digits and underscore, not starting with a digit',
        }),
      );
    }
    return SecretValue._fromVariable(name, labelOf(name, showVariable(name)));
  }

  /**
   * The content of a text file at synth time, without a byte order mark (KV1114).
   * `~/` means the home folder; a relative path starts at the working
   * folder of the synth.
   */
  public static fromFile(path: string): SecretValue {
    if (typeof path !== 'string' || path === '' || path.includes('\0')) {
      raise(new KvorumError(CORE.secretName, undefined, { message: 'the path of the secret file is not usable' }));
    }
    return SecretValue._fromPath(path, labelOf(path, showPath(path)));
  }

  /**
   * The output of a command at synth time, unchanged: `['vault', 'kv', 'get', '-field=key', 'secret/ssh']`. It runs without
   * a shell, once per synth, for at most 120 seconds. Previews and plans do not run it.
   *
   * @throws KV1203 for anything but a list of strings. At synth: KV1101 if the command fails or prints nothing.
   */
  public static fromCommand(command: readonly string[]): SecretValue {
    const words: readonly unknown[] = Array.isArray(command) ? [...(command as readonly unknown[])] : [];
    if (!words[0] || !words.every((word): word is string => typeof word === 'string' && !word.includes('\0'))) {
      return raise(misuseError('the command is not a list of strings', 'command', 'the program and its arguments'));
    }
    // Arguments may hold a token, and the source is printed.
    const name = labelOf(words[0], showPath(words[0]))
      .inPlaceholder.split('/')
      .at(-1)!
      .replace(/[^\w.-]/g, '');
    return new SecretValue(`command:${name}-${digestOf(JSON.stringify(words), 8)}`, () => fromCommand(words));
  }

  /**
   * Like `fromEnv`, for a name that was checked.
   *
   * @internal
   */
  public static _fromVariable(name: string, label: SourceLabel): SecretValue {
    return new SecretValue(`env:${label.inPlaceholder}`, () => fromEnvironment(name, label.inErrors));
  }

  /**
   * Like `fromFile`, for a path that was checked.
   *
   * @param fix The fix to show if the file does not exist, such as the command that creates it.
   * @internal
   */
  public static _fromPath(path: string, label: SourceLabel, fix?: string): SecretValue {
    const secret: SecretValue = new SecretValue(`file:${label.inPlaceholder}`, () => {
      const { value, hasLostMark } = fromFile(path, label.inErrors, fix);
      secret.#hasLostMark = hasLostMark;
      return value;
    });
    return secret;
  }

  /**
   * A value in the program itself, which anybody with access to the repository can read. For tests, and for values from
   * a secret store client.
   */
  public static unsafePlainText(value: string): SecretValue {
    if (typeof value !== 'string' || value === '') {
      raise(new KvorumError(CORE.secretMissing, undefined, { message: 'the value of a secret is empty' }));
    }
    return new SecretValue('plain-text', () => value);
  }

  /**
   * A string made of several secrets. The whole result is a secret.
   *
   * @param parts The secrets.
   * @param render Builds the string from their values, in the same order. It may reject them, as a `SecretStep` does.
   */
  public static combine(
    parts: readonly SecretValue[],
    render: (values: readonly string[]) => string | { readonly expected: string },
  ): SecretValue {
    if (!Array.isArray(parts) || parts.length === 0 || !parts.every((part) => SecretValue.isSecretValue(part))) {
      raise(misuseError('the parts are not a list of secrets', 'parts', 'at least one SecretValue'));
    }
    requireFunction(render, 'render');
    const given = [...parts];
    const source = given.map((p) => p.source).join('+');
    return new SecretValue(
      source,
      (known) => {
        const values = given.map((p) => p._resolve(known));
        return runConversion(source, values, () => render(values));
      },
      undefined,
      () => render(given.map((p) => p.placeholder)),
    );
  }

  /** Whether `x` is a secret, also one from another copy of the library. */
  public static isSecretValue(x: unknown): x is SecretValue {
    return hasMark(x, SECRET_VALUE);
  }

  // The value must not be reachable by walking over the properties of the object.
  readonly #read: (known?: ReadSecrets) => string;
  readonly #renderPlaceholder: (() => unknown) | undefined;
  #placeholder: string | undefined;
  #hasLostMark = false;
  /** The secret that this one was derived from. */
  readonly #origin: SecretValue | undefined;
  #place: { readonly path: string; readonly property: string } | undefined;

  private constructor(
    /** The source of the value, for example `env:SSH_PASSWORD`. Never the value itself. */
    public readonly source: string,
    read: (known?: ReadSecrets) => string,
    private readonly steps: readonly string[] = [],
    renderPlaceholder?: () => unknown,
    origin?: SecretValue,
  ) {
    this.#origin = origin;
    this.#read = read;
    this.#renderPlaceholder = renderPlaceholder;
    Object.defineProperty(this, SECRET_VALUE, { value: true });
  }

  /** The string that is shown in place of the value. */
  public get placeholder(): string {
    return (this.#placeholder ??= this.makePlaceholder());
  }

  /**
   * Whether it is a file that has been read, and whose byte order mark may have been part of a password.
   *
   * @internal
   */
  public get _hasLostMark(): boolean {
    return this.#hasLostMark;
  }

  private makePlaceholder(): string {
    try {
      const rendered = this.#renderPlaceholder?.();
      // An altered placeholder would not be recognised and could be written in place of the value.
      if (typeof rendered === 'string' && hasPlaceholder(rendered)) return rendered;
    } catch {
      // The function expects a value, and a placeholder may not have its format.
    }
    return `<secret:${[this.source, ...this.steps].join('|')}>`;
  }

  /**
   * The secret after a transformation, for example to base64.
   *
   * @param name The name of the step in the placeholder.
   * @param step The transformation. It may reject the value.
   */
  public transformed(name: string, step: SecretStep): SecretValue {
    requireFunction(step, 'step');
    return new SecretValue(this.source, (known) => this.#after(step, known), [...this.steps, name], undefined, this);
  }

  /**
   * The same secret with a format check, which runs when it is resolved.
   *
   * @param check Returns the required format, or undefined if the value is valid.
   */
  public checked(check: (value: string) => string | undefined): SecretValue {
    requireFunction(check, 'check');
    const step: SecretStep = (value) => {
      const expected = check(value);
      return expected === undefined ? value : { expected };
    };
    return this._tidied(step);
  }

  /**
   * The same secret without editor artifacts. The placeholder stays the same, so that no plan shows a change.
   *
   * @internal
   */
  public _tidied(tidy: SecretStep): SecretValue {
    return new SecretValue(this.source, (known) => this.#after(tidy, known), this.steps, this.#renderPlaceholder, this);
  }

  /**
   * The same secret with a library check, whose errors have their own codes and never quote the value.
   *
   * @internal
   */
  public _guarded(guard: (value: string) => void): SecretValue {
    const read = (known?: ReadSecrets): string => {
      const value = this._resolve(known);
      guard(value);
      return value;
    };
    return new SecretValue(this.source, read, this.steps, this.#renderPlaceholder, this);
  }

  /**
   * The same secret with another placeholder, such as a script in which only a password is replaced.
   *
   * @internal
   */
  public _shownAs(placeholder: string): SecretValue {
    const read = (known?: ReadSecrets): string => this._resolve(known);
    return new SecretValue(this.source, read, this.steps, () => placeholder, this);
  }

  /** The secret, encoded in base64 once. */
  public base64(): SecretValue {
    return this.transformed('base64', (value) => Buffer.from(value, 'utf8').toString('base64'));
  }

  /** The placeholder, so that a secret is never printed by accident. */
  public toString(): string {
    return this.placeholder;
  }

  /** The placeholder. */
  public toJSON(): string {
    return this.placeholder;
  }

  /**
   * A plain cdk8s.App calls this method on every value that has it, and would write the result. It throws KV1104,
   * because only ClusterApp writes secrets.
   *
   * @internal
   */
  public resolve(): string {
    // Rules also inspect the objects of a plain app, and that rendering is never written.
    if (readersOnly) return this.placeholder;
    const { path, property = '' } = this.#given ?? {};
    return raise(
      new KvorumError(CORE.secretNeedsClusterApp, path, {
        message: `the secret ${this.source} is in an app that cannot write secrets`,
        property,
      }),
    );
  }

  /**
   * Records the prop that the program passed this secret to, so that errors can name it. The first call wins, because
   * library constructs pass secrets on to other constructs.
   *
   * @internal
   */
  public _givenAt(path: string, property: string): void {
    this.#place ??= { path, property };
    noted?.add(this);
  }

  #after(step: SecretStep, known: ReadSecrets | undefined): string {
    const value = this._resolve(known);
    const convert = (): string => runConversion(this.source, [value], () => step(value));
    return known === undefined ? convert() : this.#placed(convert);
  }

  /** Where the program passed in the original secret. */
  get #given(): { readonly path: string; readonly property: string } | undefined {
    const origin = this.#origin;
    return (origin === undefined ? undefined : origin.#given) ?? this.#place;
  }

  #placed(read: () => string): string {
    try {
      return read();
    } catch (e) {
      const place = this.#given;
      if (place === undefined || !KvorumError.isKvorumError(e)) throw e;
      return raise(e.locatedAt(place.path, place.property));
    }
  }

  /**
   * Resolves the value. Only the app calls this, and only for output with mode 0600.
   *
   * @param known The values that this synth has read. If given, errors name the prop that the secret was passed to. If
   * omitted, a single secret is read and the caller adds its location to errors.
   * @internal
   */
  public _resolve(known?: ReadSecrets): string {
    if (known === undefined) return this.#read();
    const earlier = known.get(this);
    if (earlier !== undefined) return earlier;
    const value = this.#placed(() => this.#read(known));
    known.set(this, value);
    return value;
  }
}

Object.defineProperty(SecretValue.prototype, Symbol.for('nodejs.util.inspect.custom'), {
  value(this: SecretValue) {
    return this.placeholder;
  },
});

/** Whether a string contains the placeholder of a secret. */
export function hasPlaceholder(text: string): boolean {
  return text.includes('<secret:') && /<secret:(env:|file:|command:|plain-text)/.test(text);
}

function requireFunction(given: unknown, property: string): void {
  if (typeof given !== 'function') raise(misuseError(`${property} is ${typeName(given)}`, property, 'a function'));
}

function misuseError(message: string, property: string, allowed: string): KvorumError {
  return new KvorumError(CORE.wrongType, undefined, { message, property, allowed });
}

// Module state, because construct signatures, including those of other libraries, have no parameter for a listener.
let noted: Set<SecretValue> | undefined;

/**
 * Runs an action and records the secrets that are passed to constructs while it runs.
 *
 * @param secrets Receives the secrets.
 * @internal
 */
export function withSecretTracking<T>(secrets: Set<SecretValue>, action: () => T): T {
  const outer = noted;
  noted = secrets;
  try {
    return action();
  } finally {
    noted = outer;
  }
}

// Module state, because cdk8s calls `resolve()` without arguments.
let readersOnly = false;

/**
 * Runs an action that renders objects for inspection only: they hold placeholders in place of secrets.
 */
export function withPlaceholders<T>(render: () => T): T {
  const before = readersOnly;
  readersOnly = true;
  try {
    return render();
  } finally {
    readersOnly = before;
  }
}
