import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { pathsBelow } from '../../../support/folders';

const LIBRARY = join(__dirname, '../../../../lib');

// Users' monitoring matches these IDs. Add new ones to the list, and never rename one.
test('every finding of status.sh has one of the pinned IDs', () => {
  const scripts = pathsBelow(LIBRARY).filter((path) => /runbooks\/.*status.*\.sh$/.test(path));
  const lines = scripts.flatMap((path) => readFileSync(join(LIBRARY, path), 'utf8').split('\n'));
  const ids = lines.flatMap((line) => /^(?:\s*|[^#]*(?:then|else|do|[);&|]) )found (\S+)/.exec(line)?.[1] ?? []);
  const pinned = readFileSync(join(__dirname, 'finding-ids.txt'), 'utf8').trim().split('\n');
  expect([...new Set(ids)].sort()).toEqual(pinned);
});
