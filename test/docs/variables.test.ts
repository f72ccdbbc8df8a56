import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { textOf } from './guides';

const LIB = join(__dirname, '../../lib');

/** Names in lib/ that users do not set, and what each is for. */
const INTERNAL = {
  KVORUM_COLOR: 'tells a script that its piped output reaches a terminal',
  KVORUM_CONFIRMED: 'passes on a confirmation that the operator has already typed',
  KVORUM_ERROR: 'a constant in TypeScript, not a variable',
  KVORUM_EXPOSE_METRICS: 'marks a ClusterConfiguration with exposeMetrics',
  KVORUM_PLAN_FOLDER: 'tells the program that a command runs it for a plan',
  KVORUM_PLAN_EMERGENCY: 'an option of such a run',
  KVORUM_PLAN_GENERATED: 'an option of such a run',
  KVORUM_PLAN_OBJECTS: 'an option of such a run',
  KVORUM_PLAN_OUTPUT: 'an option of such a run',
  KVORUM_PLAN_WITHOUT_LOCK: 'an option of such a run',
  KVORUM_RUN: 'the command that scripts print in their advice',
  KVORUM_RUN_FOLDER: 'the folder that the scripts of one apply share',
  KVORUM_TERMINAL_FD: "the terminal of a runbook, for the installer's progress",
};

const namesIn = (text: string): readonly string[] => [...new Set(text.match(/\bKVORUM_[A-Z0-9_]+/g))].sort();

const inLibrary = namesIn(
  readdirSync(LIB, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
    .join('\n'),
);

describe.each(['variables.md', 'ru/variables.md'])('%s', (page) => {
  const text = textOf(page);
  const rows = namesIn(text.match(/^\| `\w+` \|/gm)!.join('\n'));

  it('has a row for every variable of lib/ that is not internal, and for no other', () => {
    expect(rows).toEqual(inLibrary.filter((name) => !(name in INTERNAL)));
  });

  it('mentions no variable without a row', () => {
    expect(namesIn(text)).toEqual(rows);
  });

  it('is in the menu', () => {
    expect(textOf(page.replace('variables', 'README'))).toContain('](variables.md)\n');
  });
});

it('every internal variable is still in lib/', () => {
  expect(Object.keys(INTERNAL).filter((name) => !inLibrary.includes(name))).toEqual([]);
});
