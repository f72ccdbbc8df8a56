/**
 * The life of three masters in Yandex Cloud: their program is edited again and again, and each edit is applied for real, stack by
 * stack, with the provider of the tests. No edit but `replacing` may cost a master, none a disk of etcd, and no two masters may be
 * down in one run.
 */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import { TerraformStack } from 'cdktf';
import { Construct } from 'constructs';

import { ClusterApp } from '../../../lib/app';
import { Findings } from '../../../lib/core';
import {
  ApiLoadBalancer,
  ComputePlacementGroup,
  MasterInstance,
  type MasterInstanceProps,
  RetiredMasterInstance,
  SecurityGroups,
  YandexNetwork,
  YandexProvider,
  type YandexZone,
} from '../../../lib/yandex';
import { describeConformance } from '../../judges/shared';
import { type Actions, mostDown, Terraform, terraformNeeds } from '../../judges/terraform';
import { entriesOf, freshFolder } from '../../support/folders';

/** What the program says. */
interface Cluster {
  /** The zone of each master, in the order of the program. */
  readonly masters: Readonly<Record<string, YandexZone>>;
  readonly retired?: readonly string[];
  readonly replacing?: string;
  readonly props?: Partial<MasterInstanceProps>;
  /** Ids of the constructs between a stack and its master, and the master's own. */
  readonly path?: readonly string[];
}

const [a, b, d] = ['ru-central1-a', 'ru-central1-b', 'ru-central1-d'] as const;
const three = { 'master-0': a, 'master-1': b, 'master-2': d };
const five = { ...three, 'master-3': a, 'master-4': b };

/** The same of each of the first three masters. */
const each = (actionsOf: (id: string) => Actions): Readonly<Record<string, Actions>> =>
  Object.fromEntries(['0', '1', '2'].map((i) => [`lab-master-${i}`, actionsOf(`master_${i}`)]));
const refused = { error: 'instance cannot be destroyed' };
const balancer = { 'yandex_lb_target_group.lab_api': 'update' };

/** Each edit, which stays for those after it, and what it does in each stack; a stack that is not named has nothing to do. */
const EDITS: readonly (readonly [string, Partial<Cluster>, Readonly<Record<string, Actions>>])[] = [
  ['nothing', {}, {}],
  ['a new image', { props: { imageId: 'fd8b' } }, {}],
  ['new user data', { props: { userData: 'second' } }, {}],
  ['replacing set', { replacing: 'master-1' }, { 'lab-master-1': { 'yandex_compute_instance.master_1': 'replace' } }],
  ['replacing removed', { replacing: undefined }, {}],
  ['more cores', { props: { cores: 8 } }, each((id) => ({ [`yandex_compute_instance.${id}`]: 'update' }))],
  [
    'larger disks for etcd',
    { props: { etcdDiskSize: 64 } },
    each((id) => ({ [`yandex_compute_disk.${id}_etcd`]: 'update' })),
  ],
  ['smaller ones', { props: { etcdDiskSize: 32 } }, each(() => refused)],
  ['larger ones again', { props: { etcdDiskSize: 64 } }, {}],
  [
    'a label',
    { props: { labels: { role: 'master' } } },
    each((id) => ({ [`yandex_compute_disk.${id}_etcd`]: 'update', [`yandex_compute_instance.${id}`]: 'update' })),
  ],
  ['the masters in another order', { masters: { 'master-2': d, 'master-0': a, 'master-1': b } }, {}],
  ['the constructs renamed', { path: ['renamed'] }, {}],
  ['the constructs nested deeper', { path: ['zone', 'rack', 'machine'] }, {}],
  [
    'two masters in the zones of each other',
    { masters: { 'master-0': b, 'master-1': a, 'master-2': d } },
    { 'lab-master-0': refused, 'lab-master-1': refused, 'lab-network': balancer },
  ],
  ['and back', { masters: three }, { 'lab-network': balancer }],
  [
    'five masters',
    { masters: five },
    {
      'lab-network': balancer,
      'lab-master-3': { 'yandex_compute_disk.master_3_etcd': 'create', 'yandex_compute_instance.master_3': 'create' },
      'lab-master-4': { 'yandex_compute_disk.master_4_etcd': 'create', 'yandex_compute_instance.master_4': 'create' },
    },
  ],
  [
    'one of them retired',
    { masters: { ...three, 'master-3': a }, retired: ['master-4'] },
    {
      'lab-network': balancer,
      'lab-master-4': { 'yandex_compute_instance.master_4': 'delete', 'yandex_compute_disk.master_4_etcd': 'remove' },
    },
  ],
  ['three masters, without retiring the fourth', { masters: three, retired: [] }, { 'lab-network': balancer }],
];

describeConformance('masters in Yandex Cloud', terraformNeeds, () => {
  const folder = freshFolder();

  /** Writes the stacks to a folder; their names, each after those that it depends on. */
  function write(to: string, cluster: Cluster): readonly string[] {
    const { masters, retired = [], replacing, props = {}, path = ['master'] } = cluster;
    const app = new ClusterApp({ outdir: join(to, 'dist') });
    const newStack = (name: string): TerraformStack => {
      const stack = new TerraformStack(app, `lab-${name}`);
      new YandexProvider(stack, 'yandex');
      return stack;
    };
    const shared = newStack('network');
    const network = new YandexNetwork(shared, 'network', { name: 'lab', cidr: '10.10.0.0/16' });
    const { networkId } = network;
    const groups = new SecurityGroups(shared, 'groups', { cluster: 'lab', networkId, apiClients: ['10.0.0.0/8'] });
    const spread = new ComputePlacementGroup(shared, 'spread', { name: 'lab', placementStrategySpread: true });
    const places = Object.entries(masters).map(([host, zone]) => {
      const subnet = network.subnet(zone);
      return { host, subnet, address: subnet.address(10 + Number(host.slice(-1))) };
    });
    new ApiLoadBalancer(shared, 'api', {
      cluster: 'lab',
      masters: places.map(({ subnet, address }) => ({ subnet, address })),
    });
    const stacks = places.map((place) => {
      const stack = newStack(place.host);
      const scope = path.slice(0, -1).reduce<Construct>((outer, id) => new Construct(outer, id), stack);
      new MasterInstance(scope, path.at(-1)!, {
        ...{ cluster: 'lab', imageId: 'fd8a', cores: 4, memory: 16, userData: 'first' },
        ...{ securityGroupIds: [groups.masters.id], placementGroupId: spread.id },
        ...{ ...props, ...place, replacing: place.host === replacing },
      });
      return stack;
    });
    for (const host of retired) {
      const stack = newStack(host);
      new RetiredMasterInstance(stack, 'retired', { host });
      stacks.push(stack);
    }
    // On the way from five masters to three.
    if (stacks.length === 5 && retired.length > 0) Findings.of(app).acknowledge('KV7106', 'one more is to go');
    app.synth();
    return [shared, ...stacks].map((stack) => stack.node.id);
  }

  it('lose nothing when the program is edited', async () => {
    const terraform = new Terraform();
    let checkouts = 0;
    /** Applies the stacks, as CI does in a new checkout; what was done in those that had anything to do. */
    const apply = async (cluster: Cluster): Promise<Readonly<Record<string, Actions>>> => {
      const before = join(folder(), String(checkouts++));
      const checkout = join(folder(), String(checkouts));
      const done: Record<string, Actions> = {};
      const stacks = write(checkout, cluster);
      for (const state of entriesOf(before).filter((name) => name.endsWith('.tfstate'))) {
        copyFileSync(join(before, state), join(checkout, state));
      }
      for (const name of stacks) {
        const stack = join(checkout, 'cdktf.out/stacks', name);
        await terraform.init(stack);
        terraform.forget();
        const { actions, errors } = await terraform.apply(stack);
        const resources = Object.entries(actions).filter(([address]) => !address.startsWith('output.'));
        if (errors.length > 0)
          done[name] = { error: /instance cannot be destroyed/i.exec(errors[0]!)?.[0].toLowerCase() ?? errors[0]! };
        else if (resources.length > 0) done[name] = Object.fromEntries(resources);
        expect(mostDown(terraform.journal())).toBeLessThanOrEqual(1);
      }
      return done;
    };
    try {
      let cluster: Cluster = { masters: three };
      expect(Object.keys(await apply(cluster))).toEqual([
        'lab-network',
        'lab-master-0',
        'lab-master-1',
        'lab-master-2',
      ]);
      const found: unknown[] = [];
      for (const [name, edit] of EDITS) {
        cluster = { ...cluster, ...edit, props: { ...cluster.props, ...edit.props } };
        found.push([name, await apply(cluster)]);
      }
      expect(found).toEqual(EDITS.map(([name, , expected]) => [name, expected]));
    } finally {
      terraform.stop();
    }
  });
});
