import type { BashValues } from '../core/output/bash-source';
import { BashSource, withValues } from '../core/output/bash-source';
import { FORMAT } from './script/format';
import type { RunbookCommand, RunbookCopy, Step } from './step';

/**
 * A bash file whose functions are copied into scripts.
 *
 * Each kind of step has two functions: `is_KIND` checks whether it is done, and `do_KIND` performs it. Both run on the
 * operator's machine, and the text between `<< 'HOST'` and `HOST` runs on a host. `@name@` is a placeholder for a
 * value, and the comment `# @name@` is one for whole lines.
 */
export class BashFile {
  private readonly source: BashSource;
  private readonly commands = new Map<string, readonly (RunbookCommand | RunbookCopy)[]>();

  /** @param text The text of the file. */
  public constructor(text: string) {
    this.source = new BashSource(text);
  }

  /** The check and the commands of a kind of step. */
  public step(kind: string, values?: BashValues): Pick<Step, 'kind' | 'question' | 'commands'> {
    return { kind, question: this.lines(`is_${kind}`, values), commands: this.commandsOf(`do_${kind}`, values) };
  }

  /** The body of a function. */
  public lines(name: string, values?: BashValues): string {
    return this.source.body(name, { format: FORMAT, ...values });
  }

  /** A whole function with its comment, for code that calls it. A script keeps one copy: see `script/link.ts`. */
  public definition(name: string, values?: BashValues): string {
    return this.source.definition(name, { format: FORMAT, ...values });
  }

  /** The commands of a function, each with where it runs. Empty if the function does not exist. */
  public commandsOf(name: string, values?: BashValues): readonly (RunbookCommand | RunbookCopy)[] {
    const known = this.commands.get(name) ?? split(this.source.has(name) ? this.source.body(name) : '');
    this.commands.set(name, known);
    return known.map((command) => commandWith(command, { format: FORMAT, ...values }));
  }
}

function commandWith(command: RunbookCommand | RunbookCopy, values?: BashValues): RunbookCommand | RunbookCopy {
  if ('run' in command) return { ...command, run: withValues(command.run, values) };
  return { ...command, path: withValues(command.path, values), local: withValues(command.local, values) };
}

const ON = /^(?:(\w+)=\$\()?on ("\$1"|serving) << 'HOST'$/;
const SEND = /^send (\S+) "\$1" (\S+)$/;
const FETCH = /^fetch ("\$1"|serving) (\S+) (\S+)$/;

/** Splits a function into its commands, in order: blocks that run on hosts, file copies, and the lines between them. */
function split(body: string): readonly (RunbookCommand | RunbookCopy)[] {
  const commands: (RunbookCommand | RunbookCopy)[] = [];
  const lines = body === '' ? [] : body.split('\n');
  let own: string[] = [];
  const endOwn = (): void => {
    if (own.length > 0) commands.push({ on: 'workstation', run: own.join('\n') });
    own = [];
  };
  for (let i = 0; i < lines.length; i++) {
    const line = lines[i]!;
    const [isOn, prints, host] = ON.exec(line) ?? [];
    const copy = copyOf(line);
    if (isOn !== undefined) {
      endOwn();
      const end = lines.indexOf('HOST', i);
      const run = lines.slice(i + 1, end).join('\n');
      commands.push({ on: host === 'serving' ? host : 'host', ...(prints === undefined ? {} : { prints }), run });
      // A block whose output is captured in a variable ends with a closing parenthesis.
      i = prints === undefined ? end : end + 1;
    } else if (copy !== undefined) {
      endOwn();
      commands.push(copy);
    } else if (/^(\w+=\$\()?on \S+ << /.test(line)) {
      // The document would show this line as a command to type, but `on` is not defined in the operator's shell.
      throw new Error(`a step runs lines on "$1" or on serving, not: ${line}`);
    } else {
      own.push(line);
    }
  }
  endOwn();
  return commands;
}

function copyOf(line: string): RunbookCopy | undefined {
  const plain = (word = ''): string => word.replace(/^"(.*)"$/, '$1');
  const [isSent, local, target] = SEND.exec(line) ?? [];
  if (isSent !== undefined) return { copy: 'send', local: plain(local), path: plain(target) };
  const [isFetched, from, path, to] = FETCH.exec(line) ?? [];
  if (isFetched === undefined) return undefined;
  return { copy: from === 'serving' ? 'fetch' : 'fetch from host', path: plain(path), local: plain(to) };
}
