import { execFileSync } from 'node:child_process';
import { join } from 'node:path';

import { findTests } from '../../scripts/ci/commands.cjs';
import { Records } from '../../scripts/ci/records.cjs';
import { PARTS } from '../../scripts/ci/suites.cjs';
import { write } from '../lab/files';
import { freshFolder } from '../support/folders';

it("every test file is in a deep suite, except the gate's lab run", () => {
  const inSuites = new Set(PARTS.flatMap(({ files }) => files));
  expect(findTests(['.*']).filter((file) => !inSuites.has(file))).toEqual(['test/lab/init-to-cluster.test.ts']);
});

describe('the records', () => {
  const folder = freshFolder();
  const git = (...args) =>
    execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...args], {
      cwd: folder(),
      encoding: 'utf8',
    });
  let records;

  function commit(path) {
    write(join(folder(), path), '');
    git('add', path);
    git('commit', '--message', path);
  }
  const record = (name, result) => records.write(name, { commit: git('rev-parse', 'HEAD').trim(), result, seconds: 7 });

  beforeEach(() => {
    git('init', '--quiet');
    write(join(folder(), '.ci/deep.json'), '{}');
    records = new Records(folder());
    commit('lib/a');
  });

  it('call a pass current until lib/ changes, and replace it with a failure', () => {
    record('change', 'passed');
    commit('docs/a');
    expect(records.describe('change')).toBe('passed in 7 s, 1 commit ago, current');
    commit('lib/b');
    expect(records.describe('change')).toBe('passed in 7 s, 2 commits ago, not current');
    record('change', 'failed');
    expect(records.describe('change')).toBe('failed in 7 s, 0 commits ago');
  });

  it('queue failures, then the oldest, and no current pass', () => {
    record('older', 'passed');
    commit('lib/b');
    record('old', 'passed');
    commit('lib/c');
    record('current', 'passed');
    record('failed', 'failed');
    const parts = ['current', 'old', 'older', 'never', 'failed'].map((name) => ({ name }));
    expect(records.queue(parts).map(({ name }) => name)).toEqual(['failed', 'never', 'older', 'old']);
  });
});
