import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { LABEL_PATTERN, USER_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { either, flag, list, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { ACCESS } from '../codes/access';
import type { IMachine, IMachinePart } from '../config/machine';

/** A command that a user can run with sudo. */
export interface SudoCommand {
  /** The program, an absolute path. A directory that ends in `/` means all programs in it. */
  readonly program: string;
  /**
   * The exact arguments. An empty list allows none.
   *
   * @default - any arguments
   */
  readonly args?: readonly string[];
}

/** A sudo rule: a user or group, the commands, and the user to run them as. */
export interface SudoRule {
  /**
   * The user.
   *
   * @default - `group` is required
   */
  readonly user?: string;
  /**
   * The group.
   *
   * @default - `user` is required
   */
  readonly group?: string;
  /** The commands, or ALL. */
  readonly commands: 'ALL' | readonly SudoCommand[];
  /**
   * The user to run the commands as, or ALL.
   *
   * @default root
   */
  readonly runAs?: string;
  /**
   * Whether sudo skips the password prompt. With ALL commands this causes a warning.
   *
   * @default false
   */
  readonly noPassword?: boolean;
}

/** Props of `SudoRules`. */
export interface SudoRulesProps {
  /** The rules. The last matching rule wins. */
  readonly rules: readonly SudoRule[];
  /**
   * The name of the part and of its file below /etc/sudoers.d.
   *
   * @default sudo
   */
  readonly name?: string;
}

const FIRST_UBUNTU_WITH_SUDO_RS = '25.10';

const PROPS = object<SudoRulesProps>({
  rules: required(
    list(
      object<SudoRule>({
        user: optional(text(USER_NAME_PATTERN)),
        group: optional(text(USER_NAME_PATTERN)),
        commands: required(
          either(
            oneOf(['ALL']),
            list(
              object<SudoCommand>({
                program: required(text({ minLength: 1, maxLength: 1024 })),
                args: optional(list(text({ minLength: 1, maxLength: 1024 }))),
              }),
              { minItems: 1 },
            ),
          ),
        ),
        runAs: optional(text({ pattern: /^(?:ALL|[a-z_][a-z0-9_-]{0,31})$/, form: 'the name of a user, or ALL' })),
        noPassword: optional(flag()),
      }),
      { minItems: 1 },
    ),
  ),
  name: optional(text(LABEL_PATTERN)),
});

/** Rules for sudo, a file in /etc/sudoers.d with mode 0440, in the format that sudo accepts. */
export class SudoRules implements IMachinePart {
  /** The name of the part. */
  public readonly name: string;
  private readonly rules: readonly SudoRule[];

  /** @throws KV12xx for invalid props, KV5767 for rules that sudo would reject. */
  public constructor(props: SudoRulesProps) {
    const { rules, name = 'sudo' } = checkProps('', PROPS, props, validateRule);
    this.name = name;
    this.rules = rules;
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const contents = this.rules.map((rule) => `${ruleText(rule)}\n`).join('');
    machine.addFile({ path: `/etc/sudoers.d/${this.name}`, overwrite: true, contents, mode: 0o440 });
    for (const rule of this.rules) {
      if (machine.os._isUbuntuFrom(FIRST_UBUNTU_WITH_SUDO_RS)) rejectWildcards(machine, rule);
      if (rule.noPassword !== true || rule.commands !== 'ALL') continue;
      const given = whoOf(rule);
      machine.addFinding(ACCESS.passwordlessRoot, { message: 'everything is allowed without a password', given });
    }
  }
}

function rejectWildcards(machine: IMachine, { commands }: SudoRule): void {
  if (commands === 'ALL') return;
  for (const arg of commands.flatMap(({ args = [] }) => args).filter((one) => /[*?[]/.test(one))) {
    machine.addFinding(ACCESS.wildcardForSudoRs, {
      message: `the sudo of ${machine.os.toString()} would ignore the rule with this argument`,
      given: show(arg),
      allowed: 'an argument without * ? [',
    });
  }
}

function whoOf({ user, group = '' }: SudoRule): string {
  return user ?? `%${group}`;
}

function ruleText(rule: SudoRule): string {
  const { commands, runAs = 'root', noPassword } = rule;
  const what = commands === 'ALL' ? 'ALL' : commands.map(commandText).join(', ');
  return `${whoOf(rule)} ALL=(${runAs}) ${noPassword === true ? 'NOPASSWD' : 'PASSWD'}: ${what}`;
}

function commandText({ program, args }: SudoCommand): string {
  if (args === undefined) return program;
  return [program, ...(args.length === 0 ? ['""'] : args.map(escapeArgument))].join(' ');
}

/** Escapes the characters that sudo interprets in arguments, including glob(7) wildcards. Quotes are literal, and so are `!` and `]` without a `[`. */
function escapeArgument(arg: string): string {
  return arg.replace(/[,:=*?[#]/g, '\\$&');
}

function validateRule({ rules }: SudoRulesProps): readonly Diagnostic[] {
  return rules.flatMap((rule, i) => {
    const at = `rules[${i}]`;
    const problems: Diagnostic[] = [];
    const add = (property: string, message: string, more: { given?: string; allowed?: string } = {}): unknown =>
      problems.push(problem(ACCESS.badSudoRule, `${at}.${property}`, message, more));
    if ((rule.user === undefined) === (rule.group === undefined)) {
      add('user', 'the rule has both a user and a group, or neither', {
        given: rule.user === undefined ? 'neither' : 'both',
      });
    }
    if (rule.commands === 'ALL') return problems;
    rule.commands.forEach(({ program, args }, j) => {
      if (!/^(?:\/(?!\.{1,2}(?:\/|$))[A-Za-z0-9._+@-]+)+\/?$/.test(program)) {
        const more = { given: show(program), allowed: 'an absolute path of letters, digits and . _ + @ -' };
        add(`commands[${j}].program`, 'the program is not an absolute path', more);
      } else if (program.endsWith('/') && args !== undefined) {
        add(`commands[${j}].args`, 'the program is a directory, so it cannot have arguments');
      }
      args?.forEach((arg, k) => {
        // sudo compares the arguments as one string, so the argument `a b` would also allow the two arguments `a` and
        // `b`. A leading `^` makes a regular expression. A lone pair of quotes means no arguments.
        if (/^(?!\^|""$)[!-[\]-~]+$/.test(arg)) return;
        const more = {
          given: show(arg),
          allowed: 'printable ASCII without spaces and backslashes, no ^ in front, not ""',
        };
        add(`commands[${j}].args[${k}]`, 'the argument cannot be written to a sudoers file', more);
      });
    });
    return problems;
  });
}
