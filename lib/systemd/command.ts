import type { Diagnostic } from '../core/errors/diagnostic';
import { problem } from '../core/errors/diagnostic';
import { show } from '../core/errors/format';
import { hasMark } from '../core/mark';
import { checkProps } from '../core/schema/props';
import { flag, list, object, optional, required, text } from '../core/schema/schema';
import { UNITS } from './codes';
import { quoteWord } from './quote';

/** Options of `SystemdCommand.of`. */
export interface SystemdCommandOptions {
  /**
   * Whether its failure counts as success (`-`).
   *
   * @default false
   */
  readonly ignoreFailure?: boolean;
  /**
   * Whether it runs as root regardless of `User` (`+`).
   *
   * @default false
   */
  readonly asRoot?: boolean;
  /**
   * Whether systemd replaces `%` specifiers and `$` variables in the arguments. Without it both are literal.
   *
   * @default false
   */
  readonly expand?: boolean;
}

const PROPS = object<{ readonly args: readonly string[] } & SystemdCommandOptions>({
  args: required(list(text(), { minItems: 1 })),
  ignoreFailure: optional(flag()),
  asRoot: optional(flag()),
  expand: optional(flag()),
});

const COMMAND = Symbol.for('kvorum/SystemdCommand');

/** A command that systemd runs. There is no shell, and no shell expansion of arguments. */
export class SystemdCommand {
  /**
   * A command.
   *
   * @param args The program, an absolute path or a name that systemd looks up, and its arguments.
   * @param options How it is run.
   */
  public static of(args: readonly string[], options: SystemdCommandOptions = {}): SystemdCommand {
    return new SystemdCommand(checkProps('', PROPS, { args, ...options }, validateCommand));
  }

  /** Whether `x` is a SystemdCommand, including one from another copy of the library. */
  public static isSystemdCommand(x: unknown): x is SystemdCommand {
    return hasMark(x, COMMAND);
  }

  private readonly text: string;

  private constructor({
    args,
    ignoreFailure,
    asRoot,
    expand,
  }: { readonly args: readonly string[] } & SystemdCommandOptions) {
    const prefix = `${ignoreFailure === true ? '-' : ''}${asRoot === true ? '+' : ''}`;
    // systemd does not expand variables in the program itself.
    const [program = '', ...others] = args;
    const words = [
      quoteWord(program, { specifiers: false, variables: true }),
      ...others.map((arg) => quoteArgument(arg, expand)),
    ];
    this.text = `${prefix}${words.join(' ')}`;
    Object.defineProperty(this, COMMAND, { value: true });
  }

  /** The value of `ExecStart` and similar directives: one line, or one argument per line if it is long. */
  public toString(): string {
    return this.text.length <= LONGEST_LINE ? this.text : this.lines();
  }

  private lines(): string {
    const words = this.text.match(/(?:"(?:[^"\\]|\\.)*"|[^\s"]+)+/g) ?? [];
    return words.join(' \\\n  ');
  }
}

const LONGEST_LINE = 160;

function quoteArgument(arg: string, expand = false): string {
  return quoteWord(arg, { specifiers: expand, variables: expand });
}

function validateCommand({ args }: { readonly args: readonly string[] }): readonly Diagnostic[] {
  const [program = ''] = args;
  const problems: Diagnostic[] = [];
  if (!/^(?:\/(?!.*\/\.{1,2}(?:\/|$))[A-Za-z0-9_./+@=% -]*|[A-Za-z0-9_][A-Za-z0-9_./+@=-]*)$/.test(program)) {
    const more = { given: show(program), allowed: 'an absolute path, or a name without slashes' };
    problems.push(problem(UNITS.badCommand, 'args[0]', 'systemd cannot run the program', more));
  } else if (!program.startsWith('/') && program.includes('/')) {
    const more = { given: show(program), allowed: 'an absolute path, or a name without slashes' };
    problems.push(problem(UNITS.badCommand, 'args[0]', 'the path of the program is relative', more));
  }
  args.forEach((arg, i) => {
    if (!UNWRITABLE.test(arg)) return;
    const more = { given: show(arg), allowed: 'no control characters but line ends and tabs' };
    problems.push(problem(UNITS.badCommand, `args[${i}]`, 'the argument cannot be written into a unit', more));
  });
  return problems;
}

// eslint-disable-next-line no-control-regex -- control characters are what is looked for
const UNWRITABLE = /[\u0000-\u0008\u000b-\u001f\u007f]|\p{Surrogate}|\p{Noncharacter_Code_Point}/u;
