/** Which snapshot a runbook relies on. The hosts are those of the test. */
import { utimesSync } from 'node:fs';

import { Operation } from 'kvorum/operations';

import { renderScript } from '../../../lib/runbooks/script/script';
import type { Step } from '../../../lib/runbooks/step';
import { backUp, backUpBeforeRepair, backUpResult } from '../../../lib/runbooks/steps/backup';
import { entriesOf } from '../../support/folders';
import { planOf } from '../plan-of';
import { clusterOf, deckhouseShape, hosts, kubeadmShape } from '../shapes';
import { StubHosts } from './stub-hosts';

const BACKUPS = 'home/.kvorum/backups/prod';
const EARLIER = `${BACKUPS}/20260301T100000Z/etcd.db`;
const cluster = clusterOf(kubeadmShape(3));
let world: StubHosts;
beforeEach(() => {
  world = new StubHosts(hosts(3));
  world.keep(EARLIER, 'https://10.0.0.1:2380');
});
afterEach(() => world.end());

function run(step: Step) {
  const none = {
    options: [],
    opening: '',
    variables: [],
    newHosts: [],
    runsEtcd: false,
    usesKubectl: true,
    purpose: '',
  };
  return world.run(renderScript({ ...none, cluster, operation: 'runbook', steps: [step], hash: '0123' }));
}

test('a snapshot may take longer than other requests to etcd', async () => {
  const takesMinutes = `[ "\${ETCDCTL_COMMAND_TIMEOUT%s}" -ge 300 ] && exec "$STUBS/etcdctl" "$@"`;
  world.override('etcdctl', `'snapshot save '*) ${takesMinutes} ;;`);
  expect(await run(backUp(cluster))).toMatchObject({ code: 0 });
});

test.each([
  ['has changed something', 'runbook 0123', ['begins join'], 1],
  ['has changed something, and was resumed before', 'runbook 0123', ['begins join', 'runbook 0123'], 1],
  ['has changed nothing', 'runbook 0123', [], 2],
  ['has finished', 'runbook 0123', ['begins join\nEND 0123'], 2],
  ['had other options', 'runbook 0123 --dead master-2', ['begins join'], 2],
  ['had another plan', 'runbook 4567', ['begins join'], 2],
])('a run after one that %s', async (_, start, rest, snapshots) => {
  const lines = [start, 'begins backup', 'done backup', ...rest].map((line) => `2026-03-01T09:59:58Z ${line}\n`);
  world.keep('runbook.journal', `format 1\n${lines.join('')}`);
  const { code, stdout } = await run(backUpBeforeRepair(cluster, 1));
  expect([code, stdout]).toEqual([0, expect.stringMatching(/^ok {4}backup: .* \(made at \d\d:\d\d UTC, /m)]);
  expect(entriesOf(world.path(BACKUPS))).toHaveLength(snapshots);
});

describe('if no snapshot can be taken', () => {
  const FAILED = { code: 10, stderr: expect.stringContaining('It failed: the snapshot is damaged') };
  beforeEach(() => {
    world.keep('damaged', '');
    const time = Date.now() / 1000 - 100 * 60;
    utimesSync(world.path(EARLIER), time, time);
  });

  test('a repair uses an earlier one, and states its age', async () => {
    const { code, stdout } = await run(backUpBeforeRepair(cluster, 24));
    expect(code).toBe(0);
    expect(stdout).toMatch(/^warn {2}backup: .*the snapshot is damaged\n.* is 10\d minutes old: .*T100000Z/m);
    expect(stdout).not.toMatch(/^ok/m);
  });

  test('a repair stops if that one is too old, or of another cluster', async () => {
    expect(await run(backUpBeforeRepair(cluster, 1))).toMatchObject(FAILED);
    world.keep(EARLIER, 'https://10.9.0.1:2380');
    expect(await run(backUpBeforeRepair(cluster, 1))).toMatchObject(FAILED);
  });

  test('a planned change stops', async () => {
    expect(await run(backUp(cluster))).toMatchObject(FAILED);
  });

  test('a finished upgrade or recovery ends with a warning', async () => {
    const { code, stdout } = await run(backUpResult(cluster));
    expect([code, stdout]).toEqual([0, expect.stringMatching(/Take one: \.\/back-up\.sh\n$/)]);
  });
});

test.each([
  ['kubeadm', kubeadmShape(3)],
  ['Deckhouse', deckhouseShape(3)],
])('a recovery of %s ends with a snapshot', (_, shape) => {
  const ids = planOf(Operation.recoverQuorum(), shape).steps.map(({ id }) => id);
  expect(ids.slice(-2)).toEqual(['final-backup', 'end']);
});
