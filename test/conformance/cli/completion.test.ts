import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

import { describeConformance } from '../../judges/shared';
import { checkout } from '../../package/built';
import { freshFolder } from '../../support/folders';

const command = join(checkout, 'build/cli/main.js');

/** The lines that a shell is asked to complete, and what it must offer. */
const LINES: readonly (readonly [string, readonly string[]])[] = [
  ['kvorum au', ['audit']],
  ['kvorum audit ', ['check', 'explain']],
  ['kvorum audit check --k', ['--kubernetes']],
  ['kvorum init --ci ', ['github', 'gitlab', 'none']],
  ['kvorum completion ', ['bash', 'fish', 'zsh']],
  ['kvorum secrets init cl', ['clusters/']],
];

const folder = freshFolder();
const shell = (name: string, script: string, ...args: readonly string[]): string => {
  const { stdout, stderr } = spawnSync(name, ['-c', script, ...args], { cwd: folder(), encoding: 'utf8' });
  expect(stderr).toBe('');
  return stdout;
};

describeConformance('fish completion', { judges: ['fish'] }, () => {
  it.each(LINES)('%s', (line, words) => {
    const script = `mkdir clusters; node ${command} completion fish | source; complete -C $argv`;
    const offered = shell('fish', script, line).trim().split('\n');
    expect(offered.map((entry) => entry.split('\t')[0])).toEqual(words);
  });
});

describeConformance('zsh completion', { judges: ['zsh'] }, () => {
  it.each(LINES)('%s', (line, words) => {
    // A shell in a terminal of its own, which prints what it would offer in place of a menu. It says that it is ready when
    // its line editor has the terminal: before that, the terminal itself would take Ctrl-U, and erase the line with its tab.
    const script = `
      mkdir clusters; zmodload zsh/zpty; zpty shell 'PS1= zsh -f -i'
      zpty -w shell 'stty -echo; autoload -U compinit; compinit -u -D; source <(node ${command} completion zsh)'
      zpty -w shell 'compadd() { builtin compadd -O offered "$@"; print -r -- "offered:$offered"; builtin compadd "$@" }'
      zpty -w shell 'bindkey "^I" complete-word; zle-line-init() { print rea""dy }; zle -N zle-line-init'
      zpty -r shell text '*ready*'
      zpty -w -n shell "$1"$'\\t\\C-u\\C-u'; zpty -w shell 'print do""ne'
      zpty -r shell text '*done*'; print -r -- "$text"`;
    const text = shell('zsh', script, 'zsh', line);
    const offered = [...text.matchAll(/offered:(.*?)\r?\n/g)].flatMap(([, found = '']) => found.trim().split(' '));
    expect([...new Set(offered.filter((word) => word !== ''))].sort()).toEqual(
      words.map((word) => word.replace('/', '')),
    );
  });
});
