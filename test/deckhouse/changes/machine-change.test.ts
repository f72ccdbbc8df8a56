import { existsSync } from 'node:fs';
import { join } from 'node:path';

import { compareClusters } from '../../../lib/plan/compare-clusters';
import { takeChanges, takeOrdinaryChanges } from '../../../lib/plan/delivered-changes';
import { recordOf } from '../../changes/records';
import type { Program } from '../../cluster/changed-programs';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { CLOUDS, inCloud } from '../clouds';
import { group, withGroups } from './machine-programs';

const folder = freshFolder();
silentStderr();

const SCRIPT = 'prod/runbooks/change-machines.sh';
const BEFORE = withGroups([group('system', 2)]);
const onAws = (instanceType: string, ami = 'ami-1'): Program =>
  inCloud({ ...CLOUDS.aws, masterNodeGroup: { instanceClass: { instanceType, ami } } });
const withAddresses = (...externalIPAddresses: readonly string[]): Program =>
  withGroups([group('system', externalIPAddresses.length, { externalIPAddresses })]);

it.each<[string, Program, Program, string]>([
  ['more workers', BEFORE, withGroups([group('system', 3)]), 'add-workers'],
  ['more workers with addresses', withAddresses('Auto'), withAddresses('Auto', 'Auto'), 'add-workers'],
  ['fewer workers', BEFORE, withGroups([group('system', 1)]), 'remove-workers'],
  ['another group', BEFORE, withGroups([group('2nd', 1)]), 'add-new-groups remove-workers'],
  [
    'a new image',
    BEFORE,
    withGroups([group('system', 2, { imageID: 'new' })]),
    'resize-prod-system-1 resize-prod-system-0',
  ],
  [
    'a single master',
    withGroups([], {}, { masters: 1 }),
    withGroups([], { cores: 8 }, { masters: 1 }),
    'resize-prod-master-0',
  ],
  [
    'masters on AWS',
    onAws('c5.xlarge'),
    onAws('c5.2xlarge'),
    'resize-prod-master-2 resize-prod-master-1 resize-prod-master-0',
  ],
])('a step runs dhctl, and only that step records the change: %s', (_, before, after, converges) => {
  const { code, app } = changed(after, adopted(before, folder()));
  expect(code).toBe(2);
  expect(outputOf(app, SCRIPT).match(/(?<=^step )(add|remove|resize)-\S+/gm)).toEqual(converges.split(' '));
  expect(outputOf(app, 'report.json')).toContain('"delivers": "interactive"');
  const wanted = recordOf(after);
  const { record, left } = takeOrdinaryChanges(recordOf(before), wanted);
  // No pipeline deletes the NodeGroup of a removed group.
  const isDeleted = ({ delivery, subject }: any): boolean =>
    delivery === 'deletion' && subject.startsWith('NodeGroup ');
  expect([...new Set(left.filter((row) => !isDeleted(row)).map(({ delivery }) => delivery))]).toEqual(['interactive']);
  expect(
    compareClusters(
      takeChanges(record, wanted, (row) => row.delivery === 'interactive' || isDeleted(row)).record,
      wanted,
    ),
  ).toEqual([]);
});

it.each<[string, Program, Program]>([
  ['workers that also move', BEFORE, withGroups([{ ...group('system', 3), zones: ['ru-central1-a'] }])],
  ['another address', withAddresses('192.0.2.1'), withAddresses('192.0.2.2')],
  ["the masters' image", onAws('c5.xlarge'), onAws('c5.xlarge', 'ami-2')],
  ['the etcd disk', withGroups([]), withGroups([], { etcdDiskSizeGb: 20 })],
])('there is no such step for %s', (_, before, after) => {
  const { code, app } = changed(after, adopted(before, folder()));
  expect([code, existsSync(join(app.kvorumOutdir, SCRIPT))]).toEqual([2, false]);
  expect(compareClusters(recordOf(before), recordOf(after)).map(({ delivery }) => delivery)).not.toContain(
    'interactive',
  );
});

it('scale-masters leaves the workers of the same change in the plan', () => {
  const wanted = recordOf(withGroups([group('system', 3)], {}, { masters: 5 }));
  const { record } = takeChanges(recordOf(BEFORE), wanted, ({ delivery }) => delivery === 'runbook');
  expect(compareClusters(record, wanted)).toMatchObject([
    { property: 'nodeGroups.system.replicas', delivery: 'interactive' },
  ]);
});
