import type { Row } from '../../lib/changes/target';
import { startObjectRow } from '../../lib/changes/target';
import { describeOpenRows } from '../../lib/tools/apply/record/open-rows';

it.each([
  ['person', false, 'No step has made these changes'],
  ['person', true, 'No step would make these changes'],
  ['interactive', false, 'No step has made these changes'],
  ['interactive', true, 'apply makes these changes only in a terminal'],
] as const)('a row with the delivery %s, in a dry run: %s', (delivery, isDryRun, title) => {
  const row: Row = { ...startObjectRow('machine/m1'), effect: 'by hand', delivery };
  expect(describeOpenRows('prod', [row], isDryRun)).toMatch(new RegExp(`^${title}.*:\\n  machine m1\\n$`));
});
