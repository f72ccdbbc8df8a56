import { spawnSync } from 'node:child_process';

import { ALL } from '../../lib/cli/args/command-table';
import { kvorum } from './kvorum';

// zsh and fish are asked in test/conformance/cli/completion.test.ts.

/** What bash offers at the end of a line. */
function offered(...line: readonly string[]): readonly string[] {
  const script = `${kvorum('completion', 'bash').out}
    COMP_WORDS=("$@"); COMP_CWORD=$(($# - 1)); _kvorum; printf '%s\\n' "\${COMPREPLY[@]}"`;
  const { stdout, stderr } = spawnSync('bash', ['-c', script, 'bash', 'kvorum', ...line], { encoding: 'utf8' });
  expect(stderr).toBe('');
  return stdout.split('\n').filter((word) => word !== '');
}

describe('kvorum completion bash', () => {
  it.each([
    [['au'], ['audit']],
    [
      ['audit', ''],
      ['check', 'explain'],
    ],
    [['audit', 'check', '--k'], ['--kubernetes']],
    [['audit', 'check', '--as-server', '--j'], ['--json']],
    [
      ['init', '--ci', 'git'],
      ['github', 'gitlab'],
    ],
    [
      ['completion', ''],
      ['bash', 'zsh', 'fish'],
    ],
    [['--ver'], ['--version']],
    // Files, which bash offers itself.
    [['audit', 'check', ''], []],
    [['audit', 'check', '--kubernetes', ''], []],
  ])('%j completes to %j', (line, words) => {
    expect(offered(...line)).toEqual(words);
  });

  it('covers every command and every option', () => {
    const first = new Set(ALL.map(([name]) => name.split(' ')[0]));
    expect(offered('')).toEqual([...first]);
    for (const [name, { options }] of ALL) {
      expect(offered(...name.split(' '), '--')).toEqual(
        expect.arrayContaining(Object.keys(options).map((option) => `--${option}`)),
      );
    }
  });
});

it('rejects other shells', () => {
  expect(kvorum('completion', 'tcsh')).toMatchObject({ code: 64, err: expect.stringContaining('bash, zsh, fish') });
});
