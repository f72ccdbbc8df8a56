import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { isRunning } from '../../lib/app/is-running';
import type { Ended } from '../../lib/cli/shell';
import { runShell } from '../../lib/cli/shell';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

async function ran(line: string, seconds = 60): Promise<Ended & { readonly err: string }> {
  let err = '';
  const ended = await runShell(
    line,
    { folder: folder(), env: process.env, seconds },
    { write: (text) => (err += text) },
  );
  return { ...ended, err };
}

it('returns how a command ends, and what it prints', async () => {
  expect(await ran('echo out; echo err >&2; exit 3')).toEqual({
    status: 3,
    isLate: false,
    printed: 'out\n',
    err: 'err\n',
  });
});

it('keeps the end of what is long', async () => {
  const { status, printed } = await ran('yes | head -c 20000000; echo end');
  expect([status, printed.length, printed.endsWith('end\n')]).toEqual([0, 20_000, true]);
});

it('gives no input to a command that waits for some', async () => {
  expect(await ran('cat')).toMatchObject({ status: 0, printed: '' });
});

it('ends a command that takes too long, and what it has started', async () => {
  const { isLate, status } = await ran('sleep 600 & echo $! > pid; wait', 3);
  expect([isLate, status]).toEqual([true, null]);
  expect(await isGone()).toBe(true);
});

it('does not wait for what a command leaves behind', async () => {
  expect(await ran('sleep 600 & echo $! > pid')).toMatchObject({ status: 0, isLate: false });
  expect(await isGone()).toBe(true);
});

async function isGone(): Promise<boolean> {
  const file = join(folder(), 'pid');
  expect(existsSync(file)).toBe(true);
  const pid = Number(readFileSync(file, 'utf8'));
  for (let i = 0; i < 100 && isRunning(pid); i++) await new Promise((resolve) => setTimeout(resolve, 20));
  // A container may have nobody who buries it.
  return !isRunning(pid) || readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z');
}
