import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { defineFail, prelude } from '../../../lib/core/output/prelude';
import { skipWithout } from '../../judges/shared';
import { freshFolder, pathsBelow } from '../../support/folders';

skipWithout({ linux: true });

const folder = freshFolder();
const ALL = prelude('ask_yes_no', 'ask_to_type', 'take_lock', 'with_progress', 'print_progress');

function run(code: string, input = '') {
  const env = { PATH: process.env.PATH, KVORUM_PROGRESS_SECONDS: '3600' };
  return spawnSync('bash', ['--norc', '-euc', `${ALL}\n${code}`], { cwd: folder(), env, input, encoding: 'utf8' });
}

test('a failure has the prefix and the exit code of its script', () => {
  const code = `${defineFail({ name: 'reject', prefix: 'x.sh: ', code: 64 })}\nreject no such host`;
  expect(run(code)).toMatchObject({ status: 64, stdout: '', stderr: 'x.sh: no such host\n' });
});

test('only the renewal, which also records its failures, has a `fail` of its own among the bash scripts', () => {
  const lib = join(__dirname, '../../../lib');
  const sources = pathsBelow(lib).filter((path) => path.endsWith('.sh') && !path.startsWith('etcd/'));
  expect(sources.filter((path) => /^ *fail\(\) /m.test(readFileSync(join(lib, path), 'utf8')))).toEqual([
    'core/output/prelude.sh',
    'kubeadm/hosts/certificate-renewal.sh',
  ]);
});

test.each([
  ['y\n', 0],
  ['yes', 0],
  ['n\n', 1],
  ['\n', 1],
  ['', 1],
])('the answer %j to a question gives %i', (input, status) => {
  expect(run("ask_yes_no 'Go?'", input)).toMatchObject({ status, stdout: 'Go? [y/N] \n' });
});

test.each([
  ['prod\n', 0],
  ['yes\n', 1],
  ['*\n', 1],
  ['', 1],
])('typing %j for prod gives %i', (input, status) => {
  expect(run('ask_to_type prod', input)).toMatchObject({ status, stdout: 'Type prod to continue: \n' });
});

test.each(['lock', './'])('the lock on %s has one owner at a time', (path) => {
  const second = `(take_lock ${path} second && echo taken || echo "busy $?")`;
  expect(run(`take_lock ${path} first; ${second}; exec 9>&-; ${second}`).stdout).toBe('busy 1\ntaken\n');
});

describe('with_progress', () => {
  test('reports until the command ends', () => {
    const work = 'work() { until [ -s out ]; do sleep 0.1; done; }';
    const { stdout } = run(`${work}; KVORUM_PROGRESS_SECONDS=1; with_progress etcd work > out; head -n 1 out`);
    expect(stdout).toBe('      waiting for etcd (1 s)\n');
  });

  test.each([
    ['keeps the variables and the input', 'with_progress x read -r status; echo "$status"', 0, 'line\n'],
    ['returns the exit code', 'work() { return 7; }; with_progress x work || echo $?', 0, '7\n'],
    ['stops at the first failure', 'work() { false; echo late; }; with_progress x work', 1, ''],
    ['does not block `wait`', 'with_progress x wait', 0, ''],
  ])('%s', (_, code, status, stdout) => {
    expect(run(code, 'line\n')).toMatchObject({ status, stdout, stderr: '' });
  });
});
