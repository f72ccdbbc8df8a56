import { isOpenRun } from '../../lib/changes/journal';

const journalWith = (...steps: readonly string[]) =>
  steps.map((step) => `2026-12-01T10:00:01Z begins ${step}\n`).join('');

test.each([
  [['tools', 'backup', 'prepare', 'keys', 'copy-12', 'edits-master-0'], false],
  [['backup', 'join-master-1'], true],
  [['backup-of-members'], true],
])('a run that began the steps %j is open: %s', (steps, isOpen) => {
  expect(isOpenRun(journalWith(...steps))).toBe(isOpen);
});

test('a run that has ended is not open, but the next one is', () => {
  const ended = `${journalWith('join')}END 0123\n`;
  expect([isOpenRun(ended), isOpenRun(ended + journalWith('join'))]).toEqual([false, true]);
});
