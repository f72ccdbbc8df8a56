import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { RunLog } from '../../lib/tools/apply/run-log';
import { Progress } from '../../lib/tools/system/progress';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const ERASE = '\r\u001b[K';

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

/** What the screen gets while a step prints texts, with a second after each. */
async function screenOf(isTTY: boolean, ...texts: readonly string[]): Promise<string> {
  let screen = '';
  const terminal = { isTTY, write: (text: string) => (screen += text) };
  const log = new RunLog(join(folder(), 'log'), terminal, ['m1', 'm2'], new Progress(terminal));
  await log.during('install', [], () => {
    for (const text of texts) {
      log.write(text);
      jest.advanceTimersByTime(1000);
    }
    return Promise.resolve();
  });
  return screen;
}

it('shows the step, the host and the time on a terminal, and keeps that out of the file', async () => {
  expect(await screenOf(true, 'checked\n', 'm2: joined\n')).toBe(
    `checked\n${ERASE}install  1 s${ERASE}m2: joined\n${ERASE}install  m2  2 s${ERASE}`,
  );
  expect(readFileSync(join(folder(), 'log'), 'utf8')).toBe('checked\nm2: joined\n');
});

it('prints plain lines elsewhere', async () => {
  expect(await screenOf(false, 'checked\n', 'm2: joined\n')).toBe('checked\nm2: joined\n');
});

it.each(['Trust these keys? [y/N] ', 'Type m2 to go on:\n'])('leaves room for the answer to %j', async (question) => {
  expect(await screenOf(true, question)).toBe(question);
});

it('ends a long silence in a log with what it waits for', async () => {
  expect(await screenOf(false, 'm2: joining\n', ...Array<string>(30).fill(''))).toBe(
    'm2: joining\nIn progress: install  m2  14 s\nIn progress: install  m2  28 s\n',
  );
  expect(await screenOf(false, ...Array<string>(30).fill('busy\n'))).not.toContain('In progress');
});

it('shows each warning once, and keeps all in the file', async () => {
  const texts = ['warning: clock\nchecked\n', 'warning: clock\nwarning: swap\nchecked\n'];
  expect(await screenOf(false, ...texts)).toBe('warning: clock\nchecked\nwarning: swap\nchecked\n');
  expect(readFileSync(join(folder(), 'log'), 'utf8')).toBe(texts.join(''));
});
