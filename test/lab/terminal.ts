/** A terminal on a lab's network, with an operator who reacts to what it shows. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { stripVTControlCharacters } from 'node:util';

import { tell } from '../support/stderr';
import type { TimeLimits } from '../support/time-limits';
import { Watchdog } from '../support/time-limits';
import { HALF_AN_HOUR } from './lab';
import type { Lab } from './lab';
import { inNamespace } from './network';

/** What the operator does when the terminal shows a text: type a line, or something else, such as booting a host. */
export type Reaction = readonly [shown: RegExp, reaction: string | (() => Promise<void>)];

/** After this many ms, a question without a reaction counts as unexpected. */
const PATIENCE = 60_000;
const QUESTION = /[?:\]] $/;
const COLOR = /\u001b\[[\d;]*m/g; // eslint-disable-line no-control-regex

/** What is left of a line that progress messages have redrawn. */
const asSeen = (line: string): string => stripVTControlCharacters(line.trimEnd().split('\r').at(-1)!);

/**
 * Runs a bash script, and returns what the terminal has shown, without colors. The terminal has 80 columns.
 *
 * @param limits When the script counts as hung. Default: after half an hour, with or without output.
 * @throws if the script fails, hangs or asks an unexpected question, or if a reaction fails.
 */
export async function runOnTerminal(
  lab: Lab,
  script: string,
  reactions: readonly Reaction[],
  limits: Partial<TimeLimits> = {},
): Promise<string> {
  const command = ['script', '--quiet', '--return', '--command', 'stty cols 80; bash -c "$SCRIPT"', '/dev/null'];
  const child = spawn('ip', inNamespace(lab.network.operatorNamespace, ...command), {
    env: { ...lab.environment, SHELL: '/bin/bash', SCRIPT: script },
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const watchdog = new Watchdog({ silence: HALF_AN_HOUR, total: HALF_AN_HOUR, ...limits }, () => child.kill());
  tell(script);

  let shown = '';
  let unread = '';
  let questionTimer: NodeJS.Timeout | undefined;
  const actions: Promise<void>[] = [];
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    watchdog.noteOutput();
    clearTimeout(questionTimer);
    const lines = (shown.slice(shown.lastIndexOf('\n') + 1) + text).split('\n').slice(0, -1);
    for (const line of lines) tell(asSeen(line));
    shown += text;
    unread += text;
    const [, reaction] = reactions.find(([pattern]) => pattern.test(unread)) ?? [];
    if (reaction === undefined) {
      if (QUESTION.test(stripVTControlCharacters(unread))) {
        questionTimer = setTimeout(() => watchdog.expire('an unexpected question'), PATIENCE);
      }
      return;
    }
    unread = '';
    if (typeof reaction === 'string') {
      child.stdin.write(`${reaction}\n`);
    } else {
      const action = reaction();
      action.catch(() => child.kill());
      actions.push(action);
    }
  });
  const [code] = await once(child, 'close');
  watchdog.stop();
  clearTimeout(questionTimer);
  await Promise.all(actions);
  const lastLines = shown.split('\n').slice(-15).map(asSeen).join('\n');
  // `script` exits with 0 when it is terminated.
  if (watchdog.reason !== undefined) throw new Error(`${watchdog.reason}:\n${lastLines}`);
  if (code !== 0) throw new Error(`exit code ${code}:\n${lastLines}`);
  return shown.replace(COLOR, '');
}
