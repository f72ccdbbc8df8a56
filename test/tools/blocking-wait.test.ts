import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

import { newFolder, removeFolder } from '../support/folders';

/** Runs code whose standard error is the file $LOG. Returns its output, followed by that file. */
function run(code: string): string {
  const folder = newFolder();
  const program = `const { waitBlocking } = require('./lib/tools/system/blocking-wait.ts');
    const { execSync } = require('node:child_process');
    ${code}`;
  const command = '"$0" --require ./scripts/run-typescript.cjs --eval "$1" 2> "$LOG" && uniq "$LOG"';
  const options = { cwd: join(__dirname, '../..'), env: { ...process.env, LOG: join(folder, 'log') }, timeout: 60_000 };
  try {
    return spawnSync('bash', ['-c', command, process.execPath, program], options).stdout.toString();
  } finally {
    removeFolder(folder);
  }
}

test('a call that blocks says what it waits for, and one that returns in time says nothing', () => {
  const output = run(`console.log(waitBlocking('nothing', () => 'the result'));
    waitBlocking('the API', () => execSync('until [ -s "$LOG" ]; do sleep 0.05; done', { timeout: 30_000 }), 10);`);
  expect(output).toBe('the result\nWaiting for the API\n');
});

test('a wait that has ended is no longer reported', () => {
  // The last command returns once the log has stopped growing.
  const output = run(`const untilPrinted = (subject) => () =>
      execSync(\`until [ "$(grep -c \${subject} "$LOG")" -ge 3 ]; do sleep 0.05; done\`, { timeout: 30_000 });
    for (const subject of ['etcd', 'kubectl']) waitBlocking(subject, untilPrinted(subject), 10);
    execSync('until : > "$LOG.mark"; sleep 0.1; [ ! "$LOG" -nt "$LOG.mark" ]; do :; done', { timeout: 30_000 });`);
  expect(output).toBe('Waiting for etcd\nWaiting for kubectl\n');
});
