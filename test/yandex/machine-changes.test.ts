/** What the plan says about changes to the machines and disks of a running cluster. */
import { readFileSync } from 'node:fs';

import type { Change } from 'kvorum/operations';
import type { YandexCloudProps, YandexMasters } from 'kvorum/yandex';

import { kvorum } from '../cli/kvorum';
import type { Program } from '../cluster/changed-programs';
import { adopted, changed } from '../cluster/changed-programs';
import { foundOf } from '../support/findings';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { backend, cluster, PROPS, stacksIn } from './cloud-cluster';

const folder = freshFolder();
silentStderr();

type Props = Partial<YandexCloudProps>;

const program =
  (props: Props): Program =>
  (app) =>
    void cluster(app, { backend, ...props });
const masters = (change: Partial<YandexMasters>): Props => ({ masters: { ...PROPS.masters, ...change } });
const workers = (count: number): Props => ({ workers: { ...PROPS.workers!, count } });
const change = (from: Props, to: Props) => changed(program(to), adopted(program(from), folder()));

/** The rows of the plan whose subject matches. */
function plan(from: Props, to: Props, subject = /^yandex_/): readonly Change[] {
  const lock = adopted(program(from), folder());
  const { app } = changed(program(to), lock);
  const { out } = kvorum('plan', '--json', '--lock', lock, '--output', app.kvorumOutdir);
  return (JSON.parse(out) as { changes: Change[] }[])[0]!.changes.filter((row) => subject.test(row.subject));
}

describe('disks', () => {
  test.each([
    [32, 64, 'in place', 'stack'],
    [64, 150, 'in place', 'stack'],
    [64, 32, 'refused by Terraform', 'person'],
    [200, 150, 'refused by Terraform', 'person'],
    [150, 100, 'refused by Terraform', 'person'],
  ])('an etcd disk from %i to %i GB: %s', (before, after, effect, delivery) => {
    const rows = plan(masters({ etcdDiskSize: before }), masters({ etcdDiskSize: after }));
    expect(rows).toMatchObject(Array(3).fill({ property: 'size', before, after, effect, delivery }));
  });

  test('the lock stores the same effect for the etcd disk as released locks', () => {
    expect(readFileSync(adopted(program({}), folder()), 'utf8')).toContain('grows while it is off');
  });

  test("a larger boot disk is for new machines, and the row has the cloud's command", () => {
    const [row] = plan({}, masters({ bootDiskSize: 80 }));
    expect(row).toMatchObject({ effect: 'new machines only', delivery: 'stack' });
    expect(row!.note).toMatch(/instance get prod-master-0`.*`yc compute disk update DISK_ID --size 80`.*growpart/);
  });

  test('a smaller boot disk is for new machines, without a command', () => {
    const [row] = plan({}, masters({ bootDiskSize: 40 }));
    expect([row!.effect, row!.note]).toEqual(['new machines only', undefined]);
  });
});

describe('a machine that may be destroyed has a row', () => {
  const replacing = { replacing: 'worker-1' };
  const destroyed = {
    subject: 'yandex_compute_instance.worker_1',
    effect: 'replaces resources',
    delivery: 'stack',
    note: expect.stringContaining('the machine of worker-1 may be destroyed and recreated'),
  };

  test('when `replacing` is set', () => expect(plan({}, replacing)).toMatchObject([destroyed]));

  test("which names a master's etcd disk too", () => {
    expect(plan({}, { replacing: 'master-1' })).toMatchObject([{ note: expect.stringContaining('its etcd disk') }]);
  });

  test('when `replacing` is still set, and stacks change', () => {
    expect(plan(replacing, { ...replacing, ...workers(3) }, /worker_1/)).toMatchObject([destroyed]);
  });

  test('but not while nothing changes', () => expect(change(replacing, replacing).code).toBe(0));

  test('and not when `replacing` is removed', () => {
    expect(plan(replacing, {})).toMatchObject([
      { effect: 'in place', delivery: 'stack', note: 'the machine is protected again' },
    ]);
  });

  test('when a master is retired', () => {
    expect(change({}, { retired: ['master-4'] }).text).toMatch(/stack prod-master-4 .*destroys the machine/);
  });
});

describe('quotas of a running cluster', () => {
  const found = (from: Props, to: Props) => foundOf(change(from, to).app, 'KV7121');

  test('are reported when it outgrows those of a new cloud', () => {
    const { app, text } = change({}, masters({ cores: 10, memory: 10 }));
    expect(foundOf(app, 'KV7121')).toMatchObject([
      { given: '38 cores', allowed: '32 cores', message: expect.stringContaining('from 20 to 38 cores') },
    ]);
    expect(text).toContain('the cluster then has 38 cores');
  });

  test('are reported when it moves to compute-optimized cores, which do not count as usual ones', () => {
    const fast = masters({ platform: 'highfreq-v4a', cores: 16, memory: 16 });
    expect(found({}, fast)).toMatchObject([
      { given: '48 compute-optimized cores', allowed: '0 compute-optimized cores' },
    ]);
    expect(found({}, { ...fast, quotas: { highFrequencyCores: 48, ssd: 400 } })).toEqual([]);
  });

  test('are reported when a disk grows', () => {
    expect(found({}, masters({ etcdDiskSize: 64 }))).toMatchObject([{ given: '442 GB of SSD' }]);
  });

  test.each([
    ['stays as it is', workers(10), workers(10)],
    ['shrinks', masters({ cores: 16, memory: 16 }), masters({ cores: 12, memory: 12 })],
    ['keeps its compute-optimized cores', masters({ platform: 'highfreq-v4a' }), masters({ platform: 'highfreq-v4a' })],
    ['grows within them', {}, masters({ cores: 8 })],
  ])('are not reported when it %s', (_, from, to) => expect(found(from, to)).toEqual([]));
});

test('a host name prefix is for new machines, and replaces none', () => {
  const prefix = { hostnamePrefix: 'k8s' };
  const expected = { property: 'hostname', effect: 'new machines only' };
  expect(plan({}, prefix)).toMatchObject(Array(5).fill(expected));
});

test('the address offset cannot change', () => {
  expect(change({}, { addressOffset: 100 })).toMatchObject({ code: 1, text: expect.stringMatching(/KV8511/) });
});

test('an unchanged address offset has no row', () => {
  expect(change({ addressOffset: 100 }, { addressOffset: 100 }).code).toBe(0);
});

test("the serial console is off for new machines, and the row has the cloud's command", () => {
  const [row] = plan({ serialConsole: true }, {});
  expect(row).toMatchObject({ effect: 'new machines only' });
  expect(row!.note).toContain('add-metadata prod-master-0 --metadata serial-port-enable=0');
  const { resource } = stacksIn(changed(program({}), `${folder()}/kvorum.lock.json`).app).get('prod-workers')!;
  expect(resource?.yandex_compute_instance?.worker_0).toMatchObject({ metadata: { 'serial-port-enable': '0' } });
});
