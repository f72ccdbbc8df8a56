import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { isRunning } from '../../lib/app/writer/is-running';
import type { Ended } from '../../lib/tools/system/shell';
import { runShell } from '../../lib/tools/system/shell';
import { freshFolder } from '../support/folders';

const folder = freshFolder();

async function ran(line: string, seconds = 600): Promise<Ended & { readonly err: string }> {
  let err = '';
  const ended = await runShell(
    line,
    { folder: folder(), env: process.env, seconds },
    { write: (text) => (err += text) },
  );
  return { ...ended, err };
}

it("returns a command's exit status and output", async () => {
  expect(await ran('echo out; echo err >&2; exit 3')).toEqual({
    status: 3,
    isLate: false,
    printed: 'out\n',
    err: 'err\n',
  });
});

it('keeps the end of long output', async () => {
  const { status, printed } = await ran('yes | head -c 20000000; echo end');
  expect([status, printed.length, printed.endsWith('end\n')]).toEqual([0, 20_000, true]);
});

it('gives no input to a command that reads stdin', async () => {
  expect(await ran('cat')).toMatchObject({ status: 0, printed: '' });
});

it('kills a command that times out, and its child processes', async () => {
  // The time is up once the command has started, however long that takes.
  jest.useFakeTimers();
  const ended = ran('sleep 600 & echo $! > pid.new; mv pid.new pid; wait', 60);
  while (!existsSync(join(folder(), 'pid'))) await pause(20);
  jest.advanceTimersByTime(60_000);
  jest.useRealTimers();
  const { isLate, status } = await ended;
  expect([isLate, status]).toEqual([true, null]);
  await waitUntilGone();
});

it('does not wait for processes that a command leaves behind', async () => {
  expect(await ran('sleep 600 & echo $! > pid')).toMatchObject({ status: 0, isLate: false });
  await waitUntilGone();
});

/** Waits until the process has ended. If it never does, the test times out long before its `sleep` is over. */
async function waitUntilGone(): Promise<void> {
  const pid = Number(readFileSync(join(folder(), 'pid'), 'utf8'));
  expect(pid).toBeGreaterThan(0);
  // In a container, nothing may reap a zombie.
  const isZombie = () => spawnSync('cat', [`/proc/${pid}/stat`], { encoding: 'utf8' }).stdout.includes(') Z');
  while (isRunning(pid) && !isZombie()) await pause(20);
}
