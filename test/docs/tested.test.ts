import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { textOf } from './guides';

type Records = Readonly<Record<string, { readonly result: string } | undefined>>;

/** The entries in the last column of the tables "what has passed". */
function evidenceOf(page: string): readonly string[] {
  return [...page.matchAll(/^\| what has passed \|.*\n.*\n((?:\|.*\n)+)/gm)]
    .flatMap(([, rows]) => rows!.trim().split('\n'))
    .flatMap((row) => row.split('|').at(-2)!.replaceAll('`', '').trim().split(', '));
}

function findUnproven(page: string, records: Records): readonly string[] {
  return evidenceOf(page).filter((suite) => suite !== 'the gate' && records[suite]?.result !== 'passed');
}

it.each(['support.md', 'support-deckhouse.md'])('%s cites only the gate and suites with a recorded pass', (page) => {
  const records = JSON.parse(readFileSync(join(__dirname, '../../.ci/deep.json'), 'utf8')) as Records;
  expect(evidenceOf(textOf(page))).toEqual(expect.arrayContaining(['the gate', expect.stringMatching(/^[a-z-]+$/)]));
  expect(findUnproven(textOf(page), records)).toEqual([]);
});

it('a suite that has failed or never run is detected', () => {
  const page = '| what has passed | where |\n|---|---|\n| a | the gate |\n| b | `green`, `red`, `new` |\n';
  expect(findUnproven(page, { green: { result: 'passed' }, red: { result: 'failed' } })).toEqual(['red', 'new']);
});
