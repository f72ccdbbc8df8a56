import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { runbookArguments } from '../../lib/tools/apply/tasks/runbook-arguments';
import { freshFolder } from '../support/folders';

const folder = freshFolder();
const NOW = 5_000_500;
const run = (plan: string, since: string): string => `1970-01-01T00:01:00Z rebuild-masters ${plan} --since ${since}\n`;

it.each([
  ['now, if it has not run yet', undefined, '5000'],
  ['now, if it has only run for another change', run('other', '7'), '5000'],
  ['the value of its first run', run('abc', '2026-03-01') + run('abc', '7'), '2026-03-01'],
  ['the time of its first run, if that had a relative value', run('abc', 'now'), '60'],
])('for rebuild-masters, --since is %s', (_, journal, since) => {
  mkdirSync(join(folder(), 'runbooks'));
  if (journal !== undefined) writeFileSync(join(folder(), 'runbooks/rebuild-masters.journal'), `format 1\n${journal}`);
  expect(runbookArguments(folder(), 'rebuild-masters', 'abc', NOW)).toEqual(['--since', since]);
});

it('other runbooks get no arguments', () => {
  expect(runbookArguments(folder(), 'scale-masters', 'abc')).toEqual([]);
});
