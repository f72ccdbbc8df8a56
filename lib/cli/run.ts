import { describeDiskProblem } from '../app/writer/disk-problem';
import { KvorumError } from '../core/errors/error';
import { paintFinding, styleOf } from '../core/terminal/style';
import { packageVersion } from '../tools/package-manifest';
import { CommandError, suggestSimilar, UsageError } from '../tools/system/errors';
import type { TextSink } from '../tools/system/text-sink';
import { printableSink } from '../tools/system/text-sink';
import type { CommandName } from './args/command-table';
import { ALL, firstWords, GLOBAL_OPTIONS, secondWords } from './args/command-table';
import { findPossibleSecrets, hidingSink, rejectMisplacedSecrets } from './args/misplaced-secrets';
import type { Args } from './args/parse';
import { parse } from './args/parse';
import type * as Accept from './commands/accept';
import type * as Apply from './commands/apply';
import type * as Audit from './commands/audit';
import type * as Backup from './commands/backup';
import type * as Butane from './commands/butane';
import type * as Check from './commands/check';
import type * as Completion from './commands/completion';
import type * as Destroy from './commands/destroy';
import type * as Diff from './commands/diff';
import type * as Explain from './commands/explain';
import type * as Graph from './commands/graph';
import type * as Ignition from './commands/ignition';
import type * as Import from './commands/import';
import type * as ImportModules from './commands/import-modules';
import type * as Init from './commands/init';
import type * as Kubeconfig from './commands/kubeconfig';
import type * as Plan from './commands/plan';
import type * as Restore from './commands/restore';
import type * as Run from './commands/run';
import type * as Secrets from './commands/secrets';
import type * as Status from './commands/status';
import { EXIT } from './exit-codes';
import { formatUsage, helpOf, renderOverview } from './output/help';

/** An exit code. Commands that run other programs return a promise. */
type Code = number | Promise<number>;
type Handler<N extends CommandName> = (given: Args<N>, out: TextSink, err: TextSink) => Code;

// Each command loads only what it needs, so that a policy check in a hook does not wait for the whole library.
/* eslint-disable @typescript-eslint/no-require-imports */
const HANDLERS: { readonly [N in Exclude<CommandName, 'butane'>]: () => Handler<N> } = {
  init: () => (require('./commands/init') as typeof Init).init,
  check: () => (require('./commands/check') as typeof Check).check,
  import: () => (require('./commands/import') as typeof Import).importCluster,
  'import-modules': () => (require('./commands/import-modules') as typeof ImportModules).importModules,
  explain: () => (require('./commands/explain') as typeof Explain).explain,
  plan: () => (require('./commands/plan') as typeof Plan).plan,
  apply: () => (require('./commands/apply') as typeof Apply).apply,
  status: () => (require('./commands/status') as typeof Status).status,
  backup: () => (require('./commands/backup') as typeof Backup).backup,
  run: () => (require('./commands/run') as typeof Run).runRunbook,
  restore: () => (require('./commands/restore') as typeof Restore).restore,
  destroy: () => (require('./commands/destroy') as typeof Destroy).destroy,
  diff: () => (require('./commands/diff') as typeof Diff).diff,
  accept: () => (require('./commands/accept') as typeof Accept).accept,
  verify: () => (require('./commands/status') as typeof Status).verify,
  kubeconfig: () => (require('./commands/kubeconfig') as typeof Kubeconfig).writeAdminKubeconfig,
  graph: () => (require('./commands/graph') as typeof Graph).printGraph,
  'audit check': () => (require('./commands/audit') as typeof Audit).checkPolicy,
  'audit explain': () => (require('./commands/audit') as typeof Audit).explainRequest,
  'ignition validate': () => (require('./commands/ignition') as typeof Ignition).validate,
  'ignition merge': () => (require('./commands/ignition') as typeof Ignition).merge,
  'secrets init': () => (require('./commands/secrets') as typeof Secrets).init,
  'secrets check': () => (require('./commands/secrets') as typeof Secrets).check,
  completion: () => (require('./commands/completion') as typeof Completion).printCompletion,
  help:
    () =>
    ({ positionals }, out, err) => {
      // This help imitates butane's.
      if (positionals[0] === 'butane') return butane()(['--help'], out, err);
      out.write(
        positionals.length === 0 ? renderOverview(styleOf(out)) : helpOf(commandsOf(positionals), styleOf(out)),
      );
      return EXIT.ok;
    },
};
const butane = (): typeof Butane.butane => (require('./commands/butane') as typeof Butane).butane;
/* eslint-enable @typescript-eslint/no-require-imports */

const OPTIONS = Object.keys(GLOBAL_OPTIONS).map((name) => `--${name}`);

/**
 * Runs the `kvorum` command.
 *
 * @param args The arguments after the command's name.
 * @returns The exit code: one of `EXIT`, or butane's code for `kvorum butane`.
 */
export function run(args: readonly string[], output: TextSink, errors: TextSink): Code {
  const secrets = findPossibleSecrets(args);
  const out = hidingSink(output, secrets);
  const err = hidingSink(printableSink(errors), secrets);
  const failed = (e: unknown): number => {
    if (e instanceof UsageError) {
      err.write(`kvorum: ${e.message}\n${usageOf(args)}`);
      return EXIT.wrongUsage;
    }
    // Library and file system errors explain themselves. Any other error is a bug, so its stack is printed.
    const isExpected = e instanceof CommandError || KvorumError.isKvorumError(e);
    if (!isExpected && (e as { syscall?: unknown }).syscall === undefined) throw e;
    const message = [describeDiskProblem(e), (e as Error).message].filter(Boolean).join(': ');
    err.write(paintFinding(`kvorum: ${message}\n`, 'error', styleOf(err)));
    return EXIT.failure;
  };
  try {
    rejectMisplacedSecrets(args);
    if (args[0] === 'butane') return butane()(args.slice(1), out, hidingSink(errors, secrets));
    const code = runCommand(args, out, err);
    return typeof code === 'number' ? code : code.catch(failed);
  } catch (e) {
    return failed(e);
  }
}

function runCommand(args: readonly string[], out: TextSink, err: TextSink): Code {
  const [first] = args;
  if (first === undefined) {
    err.write(renderOverview(styleOf(err)));
    return EXIT.wrongUsage;
  }
  if (first === '--help' || first === '-h') return runCommand(['help', ...args.slice(1)], out, err);
  if (first === '--version' || first === '-V') {
    out.write(`${packageVersion()}\n`);
    return EXIT.ok;
  }
  if (first.startsWith('-')) throw new UsageError(`there is no option ${first}${suggestSimilar(first, OPTIONS)}`);
  const commands = commandsOf(args);
  if (commands.length === 1) {
    const [name] = commands[0]!;
    return runNamed(name, args.slice(name.split(' ').length), out, err);
  }
  if (args[1] === undefined) throw new UsageError(`${first} requires a subcommand: ${secondWords(first).join(' or ')}`);
  out.write(helpOf(commands, styleOf(out)));
  return EXIT.ok;
}

function runNamed<N extends CommandName>(name: N, args: readonly string[], out: TextSink, err: TextSink): Code {
  const given = parse(name, args);
  if (given !== undefined) {
    const handler = (HANDLERS as unknown as Readonly<Record<N, () => Handler<N>>>)[name]();
    return handler(given, out, err);
  }
  out.write(
    helpOf(
      ALL.filter(([known]) => known === name),
      styleOf(out),
    ),
  );
  return EXIT.ok;
}

/**
 * The command that the arguments begin with. For a group name alone, or with a help option, all commands of the group.
 *
 * @throws UsageError if no command matches.
 */
function commandsOf([first = '', second]: readonly string[]): typeof ALL {
  const group = ALL.filter(([name]) => name.split(' ')[0] === first);
  if (group.length === 0) throw new UsageError(unknown(first, firstWords()));
  const isGroup = group.some(([name]) => name.includes(' '));
  if (!isGroup || second === undefined || second === '--help' || second === '-h') return group;
  const command = group.filter(([name]) => name === `${first} ${second}`);
  if (command.length === 0) throw new UsageError(unknown(second, secondWords(first), `${first} `));
  return command;
}

function unknown(word: string, known: readonly string[], group = ''): string {
  return `there is no command ${JSON.stringify(`${group}${word}`)}${suggestSimilar(word, known, group)}`;
}

/** The usage line of the intended command, as far as it can be determined. */
function usageOf([first, second]: readonly string[]): string {
  const group = ALL.filter(([name]) => name.split(' ')[0] === first);
  const exact = group.filter(([name]) => name === `${first} ${second}`);
  const meant = exact.length > 0 ? exact : group;
  if (meant.length === 0) return 'Usage: kvorum COMMAND [options]\n`kvorum --help` lists the commands\n';
  const lines = meant.map(([name, { positionals }]) => `Usage: ${formatUsage(name, positionals)}\n`);
  const more = exact.length > 0 ? exact[0]![0] : (first ?? '');
  return `${lines.join('')}Run \`kvorum help ${more}\` for help\n`;
}
