import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';

import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import { Lock } from '../../lib/changes/lock/lock';
import { divideChanges } from '../../lib/plan/changes-since';
import { compareClusters } from '../../lib/plan/compare-clusters';
import type { Program } from '../cluster/changed-programs';
import { onHosts } from '../cluster/deployed-programs';
import { silentStderr } from '../support/stderr';

silentStderr();

function recordOf(program: Program): ClusterRecord {
  const app = ClusterApp.forTesting();
  program(app);
  app.synth();
  return Lock.parse(readFileSync(join(app.kvorumOutdir, 'prod/shape.json'), 'utf8')).cluster('prod')!;
}

/** The subjects and properties of both parts. */
function divided(deployed: Program, earlier: Program | undefined, wanted: Program): readonly (readonly string[])[] {
  const [lock, now] = [recordOf(deployed), recordOf(wanted)];
  const { since, before } = divideChanges(
    compareClusters(lock, now),
    lock,
    earlier === undefined ? undefined : recordOf(earlier),
    now,
  );
  return [since, before].map((changes) =>
    changes.map(({ subject, property, before: from, after: to }) =>
      [subject, property, from, to].filter((part) => ['string', 'number'].includes(typeof part)).join(' '),
    ),
  );
}

const pods = (maxPods: number): Program => onHosts({ group: { kubelet: { maxPods } } });

it('shows the current change even if the object is new to the lock', () => {
  const [since, before] = divided(onHosts({ group: false }), pods(110), pods(150));
  expect(since).toEqual(['NodeGroup database spec.kubelet.maxPods 110 150']);
  expect(before).toEqual([expect.stringContaining('NodeGroup database')]);
});

it('shows a field that changed twice in both parts, each with its own values', () => {
  const [since, before] = divided(pods(100), pods(110), pods(150));
  expect(since).toEqual(['NodeGroup database spec.kubelet.maxPods 110 150']);
  expect(before).toEqual(['NodeGroup database spec.kubelet.maxPods 100 110']);
});

it('keeps a pending runbook in the part in which the change was made', () => {
  const labels = { labels: { tier: 'db' } };
  const [since, before] = divided(onHosts({ masters: 1 }), onHosts(), onHosts({ group: labels }));
  expect(since).toEqual(['NodeGroup database spec.nodeTemplate.labels.tier db']);
  expect(before).toContain('masters 1 3');
  expect(divided(onHosts({ masters: 1 }), onHosts({ masters: 1 }), onHosts())[0]).toContain('masters 1 3');
});

it('needs no runbook to revert what was never run', () => {
  expect(divided(onHosts(), onHosts({ masters: 1 }), onHosts())).toEqual([
    expect.not.arrayContaining([expect.stringContaining('masters')]),
    [],
  ]);
});

it('counts everything as new in a cluster that the program did not have', () => {
  expect(divided(pods(100), undefined, pods(110))).toEqual([['NodeGroup database spec.kubelet.maxPods 100 110'], []]);
});
