/** An operator at a pseudo-terminal, who answers the prompts of `dhctl converge` as the last list on the screen says. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';

import { quoteBashWord } from '../../../lib/core/output/bash-word';
import { LIMIT } from '../run';

export const CTRL_C = '\u0003';

/** What the operator types instead, if the screen ends with a text. Each is used once. */
export type Deviation = readonly [shown: RegExp, typed: string | (() => string | Promise<string>)];

/** The exit code of a command, and what its terminal has shown. */
export interface Screen {
  readonly code: number | null;
  readonly shown: string;
}

/** The answer that the list has for the prompt at the end of the screen. */
function listedAnswer(shown: string): string {
  const list = shown.slice(shown.lastIndexOf('Answer its prompts:'), shown.lastIndexOf('Starting dhctl converge'));
  const prompt = shown.slice(shown.lastIndexOf('\n') + 1);
  const machine = [...shown.matchAll(/^(?:Update Node|Destroy) (\S+)/gm)].at(-1)?.[1];
  const verb = /CHANGE|DELETE/.exec(prompt)?.[0];
  const topics = [
    ...(verb === undefined ? [] : [`${verb} objects, for [^:]*(?:${machine}|each master)`, 'any other machine']),
    ...(prompt.includes('Wait for node') ? ['wait for another master'] : []),
    ...(prompt.includes('can break cluster') ? ['the number of masters'] : []),
    ...(prompt.includes('Retry?') ? ['retry a drain'] : []),
    ...(prompt.includes('full drain') ? ['continue without a full drain'] : []),
    ...(prompt.includes('single-master') ? ['[^:\n]*a single master through three'] : []),
    ...(/mapping of node names.*\n(?:.* -> .*\n)* \[y\/n\]: $/.test(shown) ? ['master names and their addresses'] : []),
    ...(/Node template diff:\n.*\n \[y\/n\]: $/.test(shown) ? ['[^:\n]*a node template'] : []),
  ];
  const [answer] = topics.flatMap((topic) => new RegExp(`- ${topic}[^:]*: ([yn])\\b`).exec(list)?.[1] ?? []);
  return answer === undefined ? CTRL_C : `${answer}\n`;
}

/** Runs a command on a terminal. It is ended if it takes too long. */
export async function operateOnTerminal(
  command: readonly string[],
  env: Readonly<Record<string, string>>,
  ...deviations: readonly Deviation[]
): Promise<Screen> {
  const line = `exec ${command.map(quoteBashWord).join(' ')}`;
  const child = spawn('script', ['--quiet', '--return', '--command', line, '/dev/null'], {
    env: { ...env, SHELL: '/bin/bash' },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const unused = new Set(deviations);
  let shown = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    shown += text.replaceAll('\r', '');
    const deviation = [...unused].find(([pattern]) => pattern.test(shown));
    if (deviation !== undefined) {
      unused.delete(deviation);
      const [, typed] = deviation;
      void Promise.resolve(typeof typed === 'string' ? typed : typed()).then((keys) => child.stdin.write(keys));
    } else if (shown.endsWith('[y/n]: ')) {
      child.stdin.write(listedAnswer(shown));
    }
  });
  const timer = setTimeout(() => child.kill(), LIMIT);
  const [code] = (await once(child, 'close')) as [number | null];
  clearTimeout(timer);
  // `script` exits with 0 when it is terminated.
  return { code: child.killed ? null : code, shown };
}
