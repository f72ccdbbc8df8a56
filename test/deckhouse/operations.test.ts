import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterApp } from 'kvorum';

import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { inCloud, onHosts } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
silentStderr();

/** The scripts of a cluster after a change. */
function scriptsOf({ kvorumOutdir }: ClusterApp): readonly string[] {
  const runbooks = join(kvorumOutdir, 'prod/runbooks');
  return existsSync(runbooks) ? readdirSync(runbooks).filter((name) => name.endsWith('.sh')) : [];
}

const change = (before: Program, after: Program): ClusterApp => changed(after, adopted(before, folder())).app;
const ALWAYS = [
  'back-up.sh',
  'free-space.sh',
  'remove-etcd-member.sh',
  'renew-certificates.sh',
  'repair-api-server.sh',
  'restart-masters.sh',
  'restore-cluster.sh',
  'restore-objects.sh',
  'status.sh',
];
const OF_STATIC_NODES = ['adopt-nodes.sh', 'remove-nodes.sh', 'renew-kubelets.sh'];
/** A single master can neither be replaced nor lose its majority. */
const OF_SEVERAL = ['recover-quorum.sh', 'replace-master.sh'];
const CHANGE = 'scale-masters.sh';
const OF_ARBITER = ['back-up-arbiter.sh', 'replace-arbiter.sh'];
const TWO = onHosts({ masters: '2+arbiter' });

test.each([
  ['fewer masters on static hosts', onHosts(), onHosts({ masters: 1 }), [...OF_SEVERAL, CHANGE]],
  ['more of them', onHosts({ masters: 1 }), onHosts(), [CHANGE]],
  ['a master with another address', onHosts(), onHosts({ addresses: { 'master-0': '10.0.0.99' } }), OF_SEVERAL],
  ['the same masters', onHosts(), onHosts(), OF_SEVERAL],
  ['an arbiter that comes', onHosts({ masters: 1 }), TWO, [CHANGE]],
  ['one that goes', TWO, onHosts(), [...OF_SEVERAL, ...OF_ARBITER, CHANGE]],
  ['an arbiter that stays', TWO, TWO, [...OF_SEVERAL, ...OF_ARBITER]],
])('%s', (_, before, after, more) => {
  expect(scriptsOf(change(before, after))).toEqual([...ALWAYS, ...OF_STATIC_NODES, ...more].sort());
});

const BY_HAND = [{ name: 'worker-0', address: '10.0.0.20', bootstrapped: true }];

test.each([
  ['three masters', {}, onHosts()],
  ['two and an arbiter', {}, TWO],
  ['three masters, and a worker that is adopted', { workers: BY_HAND }, onHosts()],
])('%s: the new manifests are next to the runbook that applies them', (_, before, after) => {
  const runbooks = join(change(onHosts({ masters: 1, ...before }), after).kvorumOutdir, 'prod/runbooks');
  const names = readdirSync(join(runbooks, 'scale-masters')).map((name) => name.replace(/^\d+-/, ''));
  const script = readFileSync(join(runbooks, 'scale-masters.sh'), 'utf8');
  const [, wanted = ''] = /^for file in (NodeGroup-master .*); do$/m.exec(script)!;
  expect(names).toEqual(expect.arrayContaining(wanted.split(' ').map((name) => `${name}.yaml`)));
});

test('until the change is accepted, the other runbooks describe the current cluster', () => {
  const { kvorumOutdir } = change(onHosts(), onHosts({ masters: 1 }));
  expect(readFileSync(join(kvorumOutdir, 'prod/runbooks/status.sh'), 'utf8')).toContain(
    "masters='master-0 master-1 master-2'",
  );
});

test("a cloud cluster has the dhctl-based runbooks, with dhctl's master names", () => {
  const app = change(inCloud(), inCloud({ masters: 1 }));
  expect(scriptsOf(app)).toEqual([...ALWAYS, ...OF_SEVERAL, 'rebuild-masters.sh', CHANGE].sort());
  expect(readFileSync(join(app.kvorumOutdir, 'prod/runbooks/status.sh'), 'utf8')).toContain(
    "masters='prod-master-0 prod-master-1 prod-master-2'",
  );
});
