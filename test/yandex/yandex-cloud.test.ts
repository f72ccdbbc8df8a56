import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, MultiMasterCluster } from 'kvorum';
import type { Replicas } from 'kvorum';
import { Deckhouse } from 'kvorum/deckhouse';
import { YandexCloud, YandexNetwork } from 'kvorum/yandex';
import type { YandexCloudProps } from 'kvorum/yandex';

import { adopted, changed, outputOf } from '../cluster/changed-programs';
import { refusals } from '../support/errors';
import { found } from '../support/findings';
import { newFolder, removeFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Stack } from './cloud-cluster';
import { backend, cluster, PROPS, stacksIn } from './cloud-cluster';

silentStderr();

/** The stacks of a cluster, by their ids. */
function stacksOf(change: Partial<YandexCloudProps> = {}, replicas: Replicas = 3): ReadonlyMap<string, Stack> {
  const app = ClusterApp.forTesting();
  cluster(app, { backend, ...change }, replicas);
  return stacksIn(app);
}

const zones: YandexCloudProps['zones'] = ['ru-central1-a', 'ru-central1-d', 'ru-central1-e'];

describe('the stacks', () => {
  it('are one for the network, one per master and one for the workers, in that order', () => {
    const app = ClusterApp.forTesting();
    cluster(app, { backend });
    const report = app.render().find(({ path }) => path === 'report.json');
    const { phases } = JSON.parse(report?.text ?? '{}') as {
      readonly phases: readonly { path: string; kind: string; dependsOn: string[]; waitFor?: { title: string }[] }[];
    };
    const stacks = phases.filter(({ kind }) => kind === 'stack');
    expect(stacks.map(({ path, dependsOn }) => [path, dependsOn.at(-1)])).toEqual([
      ['prod-network', undefined],
      ['prod-master-0', 'prod-network'],
      ['prod-master-1', 'prod-master-0'],
      ['prod-master-2', 'prod-master-1'],
      ['prod-workers', 'prod-master-2'],
    ]);
    expect(stacks.map(({ waitFor = [] }) => waitFor.map(({ title }) => title))).toEqual([
      [],
      ['https://10.10.0.10:6443/readyz answers 200'],
      ['https://10.10.128.11:6443/readyz answers 200'],
      ['https://10.10.192.12:6443/readyz answers 200'],
      [],
    ]);
  });

  it('read the config of each machine from a file that only its owner can read', () => {
    const app = ClusterApp.forTesting();
    cluster(app, { backend });
    app.synth();
    const folder = join(app.terraformOutdir, 'stacks/prod-master-1');
    const text = readFileSync(join(folder, 'cdk.tf.json'), 'utf8');
    expect(text).toContain('${sensitive(file(\\"${path.module}/master-1.ign\\"))}');
    expect(text).not.toContain('ignition');
    expect(statSync(join(folder, 'master-1.ign')).mode & 0o777).toBe(0o600);
    const machine = readFileSync(join(app.kvorumOutdir, 'prod/hosts/master-1/master-1.ign'), 'utf8');
    expect(readFileSync(join(folder, 'master-1.ign'), 'utf8')).toBe(machine);
  });

  it('unprotect a machine that is replaced, and its disk if another master remains', () => {
    const guards = (change: Partial<YandexCloudProps>, replicas?: Replicas): readonly unknown[] => {
      const stacks = stacksOf(change, replicas);
      return ['0', '1']
        .filter((i) => stacks.has(`prod-master-${i}`))
        .map((i) => {
          const { yandex_compute_instance: machines, yandex_compute_disk: disks } = stacks.get(
            `prod-master-${i}`,
          )!.resource!;
          return [
            machines?.[`master_${i}`]?.lifecycle?.prevent_destroy,
            disks?.[`master_${i}_etcd`]?.lifecycle?.prevent_destroy,
          ];
        });
    };
    expect(guards({})).toEqual([
      [true, true],
      [true, true],
    ]);
    expect(guards({ replacing: 'master-1' })).toEqual([
      [true, true],
      [undefined, false],
    ]);
    expect(guards({ replacing: 'master-0' }, 1)).toEqual([[undefined, true]]);
  });

  it('forget the disk of a master that has left', () => {
    const stack = stacksOf({ retired: ['master-4'] }).get('prod-master-4');
    expect(stack?.resource).toBeUndefined();
    expect(stack?.removed?.map(({ from }) => from)).toEqual(['yandex_compute_disk.master_4_etcd']);
  });

  it('have a balancer for clients on request', () => {
    const network = (change: Partial<YandexCloudProps>) => stacksOf(change).get('prod-network')?.resource;
    expect(network({})?.yandex_lb_network_load_balancer).toBeUndefined();
    expect(network({ publicApi: true })?.yandex_lb_network_load_balancer).toBeDefined();
  });

  it('use an existing network', () => {
    const subnets = [{ zone: 'ru-central1-a', id: 'e9b1', cidr: '10.1.0.0/24' }] as const;
    const network = YandexNetwork.fromIds({ networkId: 'enp1', subnets });
    const stacks = stacksOf({ network, zones: ['ru-central1-a'] }, 1);
    expect(JSON.stringify(stacks.get('prod-master-0'))).toContain('"ip_address":"10.1.0.10"');
    expect(stacks.get('prod-network')?.resource?.yandex_vpc_network).toBeUndefined();
  });
});

describe('masters that are in the lock but no longer in the program', () => {
  const programOf = (replicas: Replicas, change: Partial<YandexCloudProps> = {}) => {
    return (app: ClusterApp): void => void cluster(app, { backend, ...change }, replicas);
  };
  let folder: string;
  let lock: string;
  beforeAll(() => (lock = adopted(programOf(5), (folder = newFolder()))));
  afterAll(() => removeFolder(folder));

  it('are waited for when another one changes', () => {
    const leavingIn = (replicas: Replicas) =>
      /^leaving=.*$/m.exec(outputOf(changed(programOf(replicas), lock).app, 'prod/apply.sh'))?.[0];
    expect(leavingIn(3)).toBe("leaving='10.10.0.13 10.10.128.14'");
    expect(leavingIn(5)).toBe("leaving=''");
  });

  it('keep their machines until the runbook is done', () => {
    const refused = changed(programOf(3, { retired: ['master-4'] }), lock);
    expect(refused.text).toContain('KV7114');
    expect(refused.text).toContain('kvorum accept');
    // One that has never been a master of this cluster, or has left it.
    expect(changed(programOf(5, { retired: ['master-5'] }), lock).text).not.toContain('KV7114');
  });
});

it('machines with a changed core count are in the plan', () => {
  const folder = newFolder();
  const program = (cores: number) => (app: ClusterApp) => void cluster(app, { backend, masters: { cores, memory: 8 } });
  try {
    const lock = adopted(program(4), folder);
    expect(changed(program(4), lock)).toMatchObject({ code: 0 });
    const { code, text } = changed(program(8), lock);
    expect([code, text]).toEqual([2, expect.stringMatching(/master_0 +resources.cores +4 -> 8 +stops the machine/)]);
  } finally {
    removeFolder(folder);
  }
});

it('a changed folder is in the plan along with the machine changes', () => {
  const folder = newFolder();
  const program = (change: object) => (app: ClusterApp) => void cluster(app, { backend, ...change });
  try {
    const lock = adopted(program({}), folder);
    const { text } = changed(program({ folderId: 'b1g4c2a3g6vkffp3qacz', masters: { cores: 8, memory: 8 } }), lock);
    expect(text).toMatch(/stack prod-network +provider\.yandex +effect unknown: review before you apply/);
    expect(text).toMatch(/master_0 +resources.cores +4 -> 8/);
    // Stacks that only differ with their resources have no row of their own.
    expect(changed(program({ masters: { cores: 8, memory: 8 } }), lock).text).not.toMatch(/stack prod/);
  } finally {
    removeFolder(folder);
  }
});

describe('rejects', () => {
  const make = (change: object, replicas?: Replicas) => () => cluster(ClusterApp.forTesting(), change, replicas);

  it.each([
    ['ids that are none', { folderId: 'lab folder', imageId: '../image' }, ['KV1206 folderId', 'KV1206 imageId']],
    ['to replace a host that is not there', { replacing: 'master-3' }, ['KV7113 infrastructure.replacing']],
    ['to retire a host that is there', { retired: ['master-1'] }, ['KV7113 infrastructure.retired']],
    ['to retire two at once', { retired: ['master-3', 'master-4'] }, ['KV1205 retired']],
    ['to replace two at once', { replacing: ['master-0', 'master-1'] }, ['KV1203 replacing']],
    ['a misspelled property', { masters: { cores: 4, memory: 8, etcdDisk: 32 } }, ['KV1201 masters.etcdDisk']],
  ])('%s', (_, change, expected) => {
    expect(refusals(make(change))).toEqual(expected);
  });

  it('Deckhouse, whose installer creates the machines', () => {
    const app = ClusterApp.forTesting();
    const infrastructure = new YandexCloud(PROPS);
    expect(
      () => new MultiMasterCluster(app, 'prod', { replicas: 3, distribution: new Deckhouse(), infrastructure }),
    ).toThrow('DhctlYandexCloud');
  });

  it('secrets in a local state, unless that is acknowledged', () => {
    const codes = (change: Partial<YandexCloudProps>) => {
      const app = ClusterApp.forTesting();
      cluster(app, { sshClients: ['10.0.0.0/8'], ...change });
      return found(app);
    };
    const ofBackup = 'KV4522 prod/etcd-backup offCluster';
    expect(codes({ zones, backend })).toEqual([ofBackup]);
    expect(codes({ zones })).toEqual([ofBackup, 'KV7112 prod infrastructure.backend']);
  });
});
