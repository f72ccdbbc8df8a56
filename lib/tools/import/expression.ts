import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { Chart, JsonPatch } from 'cdk8s';

import * as root from '../..';
import * as audit from '../../audit';
import * as balancer from '../../balancer';
import { toPrintable } from '../../core/errors/printable';
import type { Fields } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import * as deckhouse from '../../deckhouse';
import * as etcd from '../../etcd';
import * as existing from '../../existing';
import { referenceTo, variablesIn } from '../../existing/secrets/secret-text';
import * as kubeadm from '../../kubeadm';
import { importLine } from '../scaffold/cluster-programs';

const MODULES: Readonly<Record<string, Fields>> = {
  'node:fs': { readFileSync },
  cdk8s: { Chart, JsonPatch },
  kvorum: root,
  'kvorum/audit': audit,
  'kvorum/balancer': balancer,
  'kvorum/deckhouse': deckhouse,
  'kvorum/etcd': etcd,
  'kvorum/existing': existing,
  'kvorum/kubeadm': kubeadm,
};

/** What the names and paths in a program resolve to during a trial run. */
export interface Environment {
  readonly variables: Map<string, unknown>;
  /** The folder with the files that the program reads. */
  readonly folder: string;
}

/** Where an expression is printed. */
interface Position {
  readonly indent: string;
  /** The columns left on its first line. */
  readonly room: number;
  /** Collects the names that have to be imported. */
  readonly names: Set<string>;
}

type Callable = (...args: unknown[]) => unknown;

const WIDTH = 118;

/**
 * A part of a program. It can be both printed as TypeScript and evaluated, so that the program can be tested before its
 * packages are installed, and no text from a user's file is ever executed. Arguments are data that may contain
 * expressions.
 */
export class Expression {
  /** A variable of the program, or an export of the library. */
  public static named(name: string): Expression {
    return new Expression(
      ({ names }) => (names.add(name), name),
      ({ variables }) => variables.get(name) ?? MODULES[moduleThatExports(name)!]![name],
    );
  }

  /** The path of a project file. */
  public static path(path: string): Expression {
    return new Expression(
      () => stringLiteral(path),
      ({ folder }) => join(folder, path),
    );
  }

  /** A map, with one entry per line. */
  public static table(entries: Fields): Expression {
    return new Expression(
      (at) => printValue(entries, { ...at, room: 0 }),
      () => entries,
    );
  }

  /** A template literal: a prefix that is not the user's, and a variable. */
  public static prefixed(prefix: string, variable: string): Expression {
    return new Expression(
      () => `\`${prefix}\${${variable}}\``,
      ({ variables }) => prefix + String(variables.get(variable)),
    );
  }

  /** The value of a field that the library's types do not have. */
  public static untyped(value: unknown): Expression {
    return new Expression(
      (at) => printValue(value, at),
      (it) => evaluateValue(value, it),
      true,
    );
  }

  /** An object's entry as a label and a value. An untyped one is spread, which keeps the others type-checked. */
  public static entry(key: string, value: unknown): readonly [string, unknown] {
    const entry = [`${/^[A-Za-z_]\w*$/.test(key) ? key : stringLiteral(key)}: `, value] as const;
    if (!(value instanceof Expression && value.isUntyped)) return entry;
    return ['...', new Expression((at) => printItems('({ ', [entry], ' } as object)', at), value.evaluate)];
  }

  private constructor(
    public readonly print: (at: Position) => string,
    public readonly evaluate: (environment: Environment) => unknown,
    private readonly isUntyped = false,
  ) {}

  /** `new THIS(...args)`. */
  public construct(...args: readonly unknown[]): Expression {
    return new Expression(
      (at) => withArguments(`new ${this.print(at)}`, args, at),
      (it) => Reflect.construct(this.evaluate(it) as Callable, evaluateValue(args, it) as unknown[]) as unknown,
    );
  }

  /** `THIS(...args)`. */
  public invoke(...args: readonly unknown[]): Expression {
    return new Expression(
      (at) => withArguments(this.print(at), args, at),
      (it) => (this.evaluate(it) as Callable)(...(evaluateValue(args, it) as unknown[])),
    );
  }

  /** `THIS.method(...args)`. */
  public call(method: string, ...args: readonly unknown[]): Expression {
    return new Expression(
      (at) => withArguments(`${this.print(at)}.${method}`, args, at),
      (it) => (this.evaluate(it) as Record<string, Callable>)[method]!(...(evaluateValue(args, it) as unknown[])),
    );
  }

  /**
   * `for (const [key, value] of Object.entries(THIS)) statement`.
   *
   * @param names The variables that the statement can use.
   */
  public forEachEntry(names: readonly [key: string, value: string], statement: Expression): Expression {
    return new Expression(
      (at) => {
        const indent = `${at.indent}  `;
        const body = statement.print({ ...at, indent, room: WIDTH - indent.length });
        return `for (const [${names.join(', ')}] of Object.entries(${this.print(at)}))\n${indent}${body}`;
      },
      (it) => {
        for (const entry of Object.entries(this.evaluate(it) as Fields)) {
          names.forEach((name, i) => it.variables.set(name, entry[i]));
          statement.evaluate(it);
        }
      },
    );
  }

  /** `const name = THIS`. */
  public declare(name: string): Expression {
    return new Expression(
      (at) => `const ${name} = ${this.print({ ...at, room: at.room - name.length - 9 })}`,
      (it) => it.variables.set(name, this.evaluate(it)),
    );
  }
}

/** `new Class(...args)` for a library class. */
export function newOf(name: string, ...args: readonly unknown[]): Expression {
  return Expression.named(name).construct(...args);
}

/** `Class.method(...args)` for a library class. */
export function staticCall(name: string, method: string, ...args: readonly unknown[]): Expression {
  return Expression.named(name).call(method, ...args);
}

/** Statements that belong together. */
export interface Paragraph {
  /** Never contains text from the user. */
  readonly comment?: string;
  readonly statements: readonly Expression[];
}

/** The text of cluster.ts. */
export function programText(paragraphs: readonly Paragraph[]): string {
  const names = new Set<string>();
  const body = paragraphs
    .filter(({ statements }) => statements.length > 0)
    .map(({ comment, statements }) =>
      [
        ...(comment === undefined ? [] : [`  // ${comment}\n`]),
        ...statements.map((one) => `  ${one.print({ indent: '  ', room: WIDTH - 2, names })};\n`),
      ].join(''),
    );
  const imports = Object.keys(MODULES).flatMap((module) => {
    const own = [...names].filter((name) => moduleThatExports(name) === module).sort();
    const line = importLine(own, module);
    return own.length === 0
      ? []
      : line.length <= WIDTH
        ? line
        : line.replace(/([{,]) /g, '$1\n  ').replace(' }', ',\n}');
  });
  return `${importLine(['App'], 'cdk8s', 'type ')}${imports.join('')}\nexport function cluster(app: App): void {\n${body.join('\n')}}\n`;
}

function moduleThatExports(name: string): string | undefined {
  return Object.keys(MODULES).find((module) => name in MODULES[module]!);
}

/** Converts a reference to an environment variable to a SecretValue. Other values are unchanged. */
function liftSecret(value: unknown): unknown {
  const [variable] = typeof value === 'string' ? variablesIn(value) : [];
  return variable !== undefined && value === referenceTo(variable)
    ? staticCall('SecretValue', 'fromEnv', variable)
    : value;
}

function definedEntries(value: Fields): readonly (readonly [string, unknown])[] {
  return Object.entries(value).filter(([, item]) => item !== undefined);
}

function evaluateValue(given: unknown, environment: Environment): unknown {
  const value = liftSecret(given);
  if (value instanceof Expression) return value.evaluate(environment);
  if (Array.isArray(value)) return value.map((item) => evaluateValue(item, environment));
  return isPlain(value)
    ? Object.fromEntries(definedEntries(value).map(([key, item]) => [key, evaluateValue(item, environment)]))
    : value;
}

function printValue(given: unknown, at: Position): string {
  const value = liftSecret(given);
  if (value instanceof Expression) return value.print(at);
  if (typeof value === 'string') {
    const lines = value.split('\n');
    return lines.length > 2
      ? `${printValue(lines, { ...at, room: at.room === Infinity ? Infinity : 0 })}.join('\\n')`
      : stringLiteral(value);
  }
  if (Array.isArray(value))
    return printItems(
      '[',
      value.map((item) => ['', item]),
      ']',
      at,
    );
  if (!isPlain(value)) return String(value);
  return printItems(
    '{ ',
    definedEntries(value).map(([key, item]) => Expression.entry(key, item)),
    ' }',
    at,
  );
}

/** Prints items on one line if they fit, otherwise one per line. */
function printItems(open: string, items: readonly (readonly [string, unknown])[], close: string, at: Position): string {
  if (items.length === 0) return open.trim() + close.trim();
  const flat =
    open + items.map(([label, item]) => label + printValue(item, { ...at, room: Infinity })).join(', ') + close;
  if (flat.length <= at.room) return flat;
  const indent = `${at.indent}  `;
  const lines = items.map(
    ([label, item]) =>
      `${indent}${label}${printValue(item, { ...at, indent, room: WIDTH - indent.length - label.length })},\n`,
  );
  return `${open.trim()}\n${lines.join('')}${at.indent}${close.trim()}`;
}

function withArguments(callee: string, args: readonly unknown[], at: Position): string {
  const room = at.room - (callee.length - callee.lastIndexOf('\n'));
  const last = args.at(-1);
  if (last instanceof Expression || !isPlain(last))
    return (
      callee +
      printItems(
        '(',
        args.map((arg) => ['', arg]),
        ')',
        { ...at, room },
      )
    );
  const leading = args
    .slice(0, -1)
    .map((arg) => `${printValue(arg, { ...at, room: Infinity })}, `)
    .join('');
  return `${callee}(${leading}${printValue(last, { ...at, room: room - leading.length })})`;
}

function stringLiteral(text: string): string {
  const inner = JSON.stringify(text)
    .slice(1, -1)
    .replace(/\\.|'/g, (part) => (part === '\\"' ? '"' : part === "'" ? "\\'" : part));
  return `'${toPrintable(inner)}'`;
}
