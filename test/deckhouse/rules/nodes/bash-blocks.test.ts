import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { NodeGroupConfiguration } from '../../../../lib/deckhouse';
import { findUnclosedBlock } from '../../../../lib/deckhouse/rules/nodes/bash-blocks';
import { outcome } from '../outcome';

const parses = (script: string): boolean => spawnSync('bash', ['-n'], { input: script }).status === 0;

it.each([
  ['if true; then\n  echo\n', '`if` in line 1 has no `fi`'],
  ['for a in b; do\n  if true; then echo; done\n', '`if` in line 2 has no `fi`'],
  ['case $a in b) echo ;;\n', '`case` in line 1 has no `esac`'],
  ['echo\nfi\n', '`fi` in line 2 closes nothing'],
  ['if true; then echo fi\n', '`if` in line 1 has no `fi`'],
  ['echo if "; if " \'; do\' # ; case\n', undefined],
  ['cat <<EOF\nif\nEOF\ncat <<-"END" > a\n\tdone\n\tEND\n', undefined],
  ['case $a in\n  done | if) echo ;;\n  do) ;;\nesac\n', undefined],
  ['a=(\n if\n)\nb=$(if true; then echo; fi)\n(( a << 2 ))\ncat <<< done\n', undefined],
  ['for ((i = 0; i < 2; i++)) do echo ${#a}; done\n', undefined],
  ['for a do echo; done\nuntil true; do :; done\n', undefined],
])('agrees with bash on %j', (script, expected) => {
  expect([findUnclosedBlock(script), parses(script)]).toEqual([expected, expected === undefined]);
});

it("finds nothing in the library's scripts", () => {
  const lib = join(__dirname, '../../../../lib');
  const files = execFileSync('find', [lib, '-name', '*.sh'], { encoding: 'utf8' }).trim().split('\n');
  expect(files.length).toBeGreaterThan(50);
  expect(files.filter((file) => findUnclosedBlock(readFileSync(file, 'utf8')) !== undefined)).toEqual([]);
});

it.each([
  ['if true; then\n', ['KV3828 spec.content: `if` in line 1 has no `fi`']],
  ['{{ if .a }}\nif a; then\n{{ else }}\nif b; then\n{{ end }}\n:\nfi\n', []],
])('a node configuration with %j', (content, expected) => {
  const spec = { nodeGroups: ['*'], bundles: ['*'], content };
  expect(
    outcome('KV38', (chart) => new NodeGroupConfiguration(chart, 'a', { metadata: { name: 'a.sh' }, spec })),
  ).toEqual(expected);
});
