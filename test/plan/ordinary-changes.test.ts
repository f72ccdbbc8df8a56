import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { DeckhouseRelease } from 'kvorum/deckhouse';

import { describeChange } from '../../lib/changes/change-report';
import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import { Lock } from '../../lib/changes/lock/lock';
import { compareClusters } from '../../lib/plan/compare-clusters';
import type { TakenChanges } from '../../lib/plan/delivered-changes';
import { takeOrdinaryChanges } from '../../lib/plan/delivered-changes';
import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { inCloud, ofKubeadm, onHosts, workersOf } from '../cluster/deployed-programs';
import { hosts, kubeadm, lab } from '../kubeadm/clusters';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
silentStderr();

function recordOf(program: Program): ClusterRecord {
  const app = ClusterApp.forTesting();
  program(app);
  const shape = app.render().find(({ path }) => path.endsWith('/shape.json'))!;
  const lock = Lock.parse(shape.text);
  return lock.cluster(lock.clusters[0]!)!;
}

function partOf(before: Program, after: Program): TakenChanges & { readonly rest: readonly string[] } {
  const [deployed, wanted] = [recordOf(before), recordOf(after)];
  const part = takeOrdinaryChanges(deployed, wanted);
  return { ...part, rest: compareClusters(part.record, wanted).map(describeChange) };
}

const labels = { group: { labels: { tier: 'db' } } } as const;

it('accepts everything when all changes are ordinary', () => {
  const { left, rest, taken, record } = partOf(onHosts(), onHosts({ ...labels, workers: workersOf(2) }));
  expect([left, rest]).toEqual([[], []]);
  expect(taken.length).toBeGreaterThan(1);
  expect(record.hosts).toHaveProperty('worker-1');
});

it.each<[string, Program, Program]>([
  ['fewer masters', onHosts(), onHosts({ ...labels, masters: 1 })],
  ['more masters', onHosts({ masters: 1 }), onHosts({ ...labels, bootstrapped: 1 })],
  [
    'a worker that leaves',
    onHosts({ workers: workersOf(2) }),
    onHosts({ deckhouse: { masters: { labels: { tier: 'db' } } }, workers: workersOf(1) }),
  ],
  ['another release', onHosts(), onHosts({ ...labels, release: DeckhouseRelease.V1_77 })],
  [
    'another image of masters',
    inCloud(),
    inCloud({
      minPerZone: 2,
      cloud: { masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image111' } } },
    }),
  ],
  ['fewer kubeadm masters', ofKubeadm(), ofKubeadm(1)],
])('skips %s, with everything that belongs to it', (_, before, after) => {
  const { left, taken, rest } = partOf(before, after);
  expect([left.length > 0, taken.length > 0]).toEqual([true, true]);
  expect(rest).toEqual(left.map(describeChange));
});

it('skips changes that a cluster rejects, and changes that were not compared', () => {
  const network = { deckhouse: { install: { podSubnetCIDR: '10.99.0.0/16' } } } as const;
  const { taken, left } = partOf(onHosts(), onHosts({ ...labels, ...network }));
  expect([taken, left].map((changes) => changes.map(({ effect }) => effect))).toEqual([['in place'], ['refused']]);
});

it('leaves the machines of added or removed masters to their runbook', () => {
  const { taken, left } = partOf(ofKubeadm(), ofKubeadm(1));
  expect(taken.map(({ subject }) => subject)).toEqual(['machine master01', 'machine worker01']);
  expect(left.map(({ subject }) => subject)).toEqual(['masters', 'machine master02', 'machine master03']);
});

it("skips a worker's machine until it has left the cluster", () => {
  const workers =
    (count: number): Program =>
    (app) =>
      void lab(app, kubeadm({ phase: 'steady' }), { infrastructure: hosts({ workers: workersOf(count) }) });
  const { taken, left } = partOf(workers(2), workers(1));
  expect(left.map(({ subject }) => subject)).toEqual(['host worker-1', 'machine worker-1']);
  expect(taken.every(({ subject }) => subject.startsWith('machine '))).toBe(true);
});

it('keeps the digests of keys, which a pipeline does not have', () => {
  const keys = { 'etcd-ca.key': '0123456789ab' };
  for (const after of [onHosts(labels), onHosts({ ...labels, masters: 1 })]) {
    const [deployed, wanted] = [{ ...recordOf(onHosts()), keys }, recordOf(after)];
    expect(takeOrdinaryChanges(deployed, wanted).record.keys).toEqual(keys);
  }
});

it('accepts the rest of an object that a runbook partly holds back', () => {
  const modules = { publicDomainTemplate: '%s.example.com' };
  const { taken, left, rest } = partOf(onHosts(), onHosts({ masters: 1, deckhouse: { global: { modules } } }));
  expect(taken.map(({ subject }) => subject)).toEqual(['ModuleConfig global']);
  expect(left.map(({ subject }) => subject)).toContain('ModuleConfig global');
  expect(rest).toEqual(left.map(describeChange));
});

describe('kvorum accept --ordinary', () => {
  const accept = (lock: string, program: Program): string => {
    const { app } = changed(program, lock);
    const { code, out, err } = kvorum('accept', '--ordinary', '--lock', lock, '--output', app.kvorumOutdir);
    expect([code, err]).toEqual([0, '']);
    return out;
  };

  it('has nothing to do the second time', () => {
    const lock = adopted(onHosts(), folder());
    const program = onHosts({ ...labels, masters: 1 });
    expect(accept(lock, program)).toMatch(
      /^prod: accepted NodeGroup database .*\nprod: left masters 3 -> 1; [^]*\nCommit /,
    );
    const text = readFileSync(lock, 'utf8');
    expect(accept(lock, program)).toMatch(/^prod: left masters 3 -> 1; [^]*\nThere is nothing to commit\.\n$/);
    expect(readFileSync(lock, 'utf8')).toBe(text);
    expect(changed(program, lock).text).toMatch(/needs a runbook: scale-masters[^]*\n1 runbook\.\n/);
  });

  it('neither creates a lock nor adds to it', () => {
    const lock = adopted(onHosts(), folder());
    expect(
      accept(lock, onHosts({ id: 'test', masters: 1, addresses: { 'master-0': '10.9.0.10' }, workers: [] })),
    ).toContain('test: not in the lock yet\n');
    const { app } = changed(onHosts(), lock);
    const none = join(folder(), 'none.json');
    const { code, err } = kvorum('accept', '--ordinary', '--lock', none, '--output', app.kvorumOutdir);
    expect([code, err]).toEqual([1, expect.stringContaining('run `kvorum accept --adopt` first')]);
    expect(kvorum('accept', '--ordinary', '--forget').code).toBe(64);
  });
});
