import { mkdirSync, writeFileSync } from 'node:fs';

import { isOutdated, rememberSynth } from '../../lib/app/last-synth';
import { entriesOf, freshFolder } from '../support/folders';

const folder = freshFolder();
const before = process.cwd();
beforeEach(() => {
  process.chdir(folder());
  mkdirSync('node_modules');
  mkdirSync('parts');
  writeFileSync('main.ts', 'first');
  writeFileSync('parts/cluster.ts', 'first');
  writeFileSync('hosts.yaml', 'first');
});
afterEach(() => process.chdir(before));

it.each([
  ['its code changes', () => writeFileSync('main.ts', 'second'), true],
  ['the code in a folder changes', () => writeFileSync('parts/cluster.ts', 'second'), true],
  ['data beside the code change', () => writeFileSync('hosts.yaml', 'second'), true],
  ['nothing changes', () => writeFileSync('main.ts', 'first'), false],
  ['a test changes', () => writeFileSync('main.test.ts', 'second'), false],
  ['the compiler runs', () => writeFileSync('main.js', 'second'), false],
  ['the lock changes', () => writeFileSync('kvorum.lock.json', '{}'), false],
  ['a dependency changes', () => writeFileSync('node_modules/index.js', 'second'), false],
  [
    'another output is written',
    () => {
      mkdirSync('out/generated', { recursive: true });
      writeFileSync('out/.written.json', '{}');
      writeFileSync('out/generated/a.js', 'second');
    },
    false,
  ],
])('checks whether the output is outdated when %s: %#', (_, change, expected) => {
  rememberSynth(['kvorum.out']);
  change();
  expect(isOutdated('kvorum.out')).toBe(expected);
});

it('tracks each output separately, and does not report unknown outputs as outdated', () => {
  rememberSynth(['kvorum.out']);
  writeFileSync('main.ts', 'second');
  rememberSynth(['preview/kvorum.out']);
  expect(['kvorum.out', 'preview/kvorum.out', 'other'].map((output) => isOutdated(output))).toEqual([
    true,
    false,
    false,
  ]);
});

it('leaves folders without node_modules alone', () => {
  process.chdir('parts');
  rememberSynth(['kvorum.out']);
  expect(entriesOf('.')).toEqual(['cluster.ts']);
});
