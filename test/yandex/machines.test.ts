import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { App, TerraformStack } from 'cdktf';
import type { Construct } from 'constructs';
import { ClusterApp } from 'kvorum';

import type { MasterInstanceProps } from '../../lib/yandex';
import { MasterInstance, RetiredMasterInstance, WorkerInstance, YandexNetwork, YandexProvider } from '../../lib/yandex';
import { errorsOf, refusals } from '../support/errors';
import { acknowledged, found } from '../support/findings';
import { freshFolder, modeOf } from '../support/folders';
import { newStack, written } from './stacks';

const network = YandexNetwork.fromIds({
  networkId: 'enp1',
  subnets: (['a', 'd', 'e'] as const).map((zone, i) => ({
    ...{ zone: `ru-central1-${zone}` as const, id: `subnet-${zone}`, cidr: `10.0.${i}.0/24` },
  })),
});

function propsOf(host = 'master-0', zone: 'a' | 'd' | 'e' = 'a', number = 10): MasterInstanceProps {
  const subnet = network.subnet(`ru-central1-${zone}`);
  return { cluster: 'lab', host, subnet, address: subnet.address(number), imageId: 'fd8a', cores: 4, memory: 8 };
}

const master = (props: object = {}, scope: Construct = newStack()) =>
  new MasterInstance(scope, 'master', { ...propsOf(), ...props });

describe('MasterInstance', () => {
  it('creates a machine that no plan destroys, and an etcd disk that outlives it', () => {
    const stack = newStack();
    master({ userData: '{}', securityGroupIds: ['enp2'], placementGroupId: 'fd8b' }, stack);
    expect(written(stack).resource).toEqual({
      yandex_compute_disk: {
        master_0_etcd: {
          ...{ name: 'lab-master-0-etcd', zone: 'ru-central1-a', type: 'network-ssd', size: 32 },
          lifecycle: { prevent_destroy: true },
        },
      },
      yandex_compute_instance: {
        master_0: {
          ...{ name: 'lab-master-0', hostname: 'master-0', zone: 'ru-central1-a', platform_id: 'standard-v3' },
          resources: { cores: 4, memory: 8 },
          boot_disk: { initialize_params: { image_id: 'fd8a', size: 50, type: 'network-ssd' } },
          secondary_disk: [
            { disk_id: '${yandex_compute_disk.master_0_etcd.id}', device_name: 'etcd', auto_delete: false },
          ],
          network_interface: [{ subnet_id: 'subnet-a', ip_address: '10.0.0.10', security_group_ids: ['enp2'] }],
          metadata: {
            'serial-port-enable': '0',
            'user-data': '${sensitive(file("${path.module}/master-0.user-data"))}',
          },
          metadata_options: { gce_http_token: 2 },
          placement_policy: { placement_group_id: 'fd8b' },
          allow_stopping_for_update: true,
          lifecycle: {
            prevent_destroy: true,
            ignore_changes: [
              'metadata',
              'hostname',
              'boot_disk[0].initialize_params[0].image_id',
              'boot_disk[0].initialize_params[0].size',
            ],
          },
        },
      },
    });
  });

  it('keeps its state address wherever it is in the program', () => {
    const stack = newStack();
    master({}, new YandexNetwork(stack, 'deep', { name: 'lab', cidr: '10.9.0.0/16' }));
    expect(Object.keys(written(stack).resource!.yandex_compute_instance!)).toEqual(['master_0']);
  });

  it('unprotects only the machine when it is to be replaced', () => {
    const stack = newStack();
    master({ replacing: true }, stack);
    const { yandex_compute_disk: disks, yandex_compute_instance: machines } = written(stack).resource!;
    expect(machines!.master_0!.lifecycle).toEqual({ ignore_changes: ['metadata', 'hostname'] });
    expect(disks!.master_0_etcd!.lifecycle).toEqual({ prevent_destroy: true });
  });

  it('lets programs on it get a token when it has a service account', () => {
    const stack = newStack();
    master({ serviceAccountId: 'aje1' }, stack);
    expect(written(stack).resource!.yandex_compute_instance!.master_0).toMatchObject({
      ...{ service_account_id: 'aje1', metadata_options: { gce_http_token: 1 } },
    });
  });

  it('requires multiples of 93 GB for disk types that need them', () => {
    const stack = newStack();
    master({ diskType: 'network-ssd-io-m3', bootDiskSize: 93 }, stack);
    expect(written(stack).resource!.yandex_compute_disk!.master_0_etcd!.size).toBe(93);
  });

  it.each<[string, object, readonly string[]]>([
    ['an address of another subnet', { address: '10.0.1.10' }, ['KV7102 address']],
    ['the address of the gateway', { address: '10.0.0.1' }, ['KV7102 address']],
    ['an address that is not known yet', { address: '${TfToken[TOKEN.1]}' }, ['KV7102 address']],
    ['a size that is not sold', { cores: 5 }, ['KV7002 cores']],
    ['more memory than there is', { memory: 100 }, ['KV7002 memory']],
    ['an HDD', { diskType: 'network-hdd' }, ['KV1204 diskType']],
    ['a part of a core', { coreFraction: 20 }, ['KV1201 coreFraction']],
    ['a recreation that nobody sees', { allowRecreate: true }, ['KV1201 allowRecreate']],
    [
      'disks that are no multiple',
      { diskType: 'network-ssd-io-m3', etcdDiskSize: 100 },
      ['KV7003 bootDiskSize', 'KV7003 etcdDiskSize'],
    ],
    ['a long name', { host: 'm'.repeat(60) }, ['KV7111 host']],
    ['a name that no node can have', { host: 'master_0' }, ['KV1206 host']],
    ['user data twice', { userData: 'a', userDataFile: 'b' }, ['KV1212']],
    ['user data of 256 KB and a byte', { userData: 'ä'.repeat(131072) + 'a' }, ['KV7110 userData']],
    ['a file elsewhere', { userDataFile: '../key' }, ['KV1206 userDataFile']],
    ['a subnet by its id', { subnet: 'e9b1' }, ['KV1203 subnet']],
  ])('rejects %s', (_what, props, refused) => {
    expect(refusals(() => master(props))).toEqual(refused);
  });

  it('accepts 256 KB of user data', () => {
    expect(refusals(() => master({ userData: 'ä'.repeat(131072) }))).toEqual([]);
  });

  it('shows no user data in an error', () => {
    const [error] = errorsOf(() => master({ userData: { password: 'hunter2' } }));
    expect(error?.message).not.toContain('hunter2');
  });

  it('reports that a small disk is slow for etcd, which can be acknowledged', () => {
    const stack = newStack();
    master({ etcdDiskSize: 10 }, stack);
    expect(found(stack.node.root)).toEqual(['KV7105 stack/master etcdDiskSize']);
    expect(acknowledged(stack.node.root, 'KV7105')).toEqual([]);
  });
});

describe('the masters of a cluster', () => {
  /** The findings of masters, each in a stack of its own. */
  function together(...masters: readonly object[]): readonly string[] {
    const app = new App({ stackTraces: false });
    masters.forEach((props, i) => {
      const stack = new TerraformStack(app, `s${i}`);
      new YandexProvider(stack, 'yandex');
      new MasterInstance(stack, 'm', { ...propsOf(`master-${i}`, 'a', 10 + i), ...props });
    });
    return found(app);
  }
  const at = (zone: 'a' | 'd' | 'e', i = 0) => propsOf(`master-${zone}${i}`, zone, 10 + i);

  it('survive the loss of a zone in three zones', () => {
    expect(together(at('a'), at('e'), at('d'))).toEqual([]);
    expect(together(at('a'), at('a', 1), at('e'), at('e', 1), at('d'))).toEqual([]);
  });

  it('do not survive it in one or two zones', () => {
    expect(together(at('a'), at('e'), at('e', 1))).toEqual(['KV7106 s1/m subnet']);
    expect(together(at('a'), at('a', 1), at('a', 2))).toEqual(['KV7106 s0/m subnet']);
  });

  it('are not checked if there is only one', () => {
    expect(together(at('a'))).toEqual([]);
  });

  it('are checked separately for each cluster', () => {
    expect(together(at('a'), { ...at('e'), cluster: 'prod' }, { ...at('e', 1), cluster: 'prod' })).toEqual([]);
  });

  it('must have unique names and addresses', () => {
    expect(together(at('a'), { ...at('e'), host: 'master-a0' }, at('d'))).toEqual(['KV7120 s1/m host']);
    const { address, subnet } = at('a');
    expect(together(at('a'), at('e'), { ...at('d'), address, subnet })).toContain('KV7120 s2/m address');
  });

  it('are replaced one at a time', () => {
    const replacing = true;
    expect(together({ ...at('a'), replacing }, at('e'), at('d'))).toEqual([]);
    expect(together({ ...at('a'), replacing }, at('e'), { ...at('d'), replacing })).toEqual(['KV7108 s2/m replacing']);
  });

  it('are limited to five per placement group', () => {
    const placementGroupId = 'fd8b';
    const seven = [at('a'), at('a', 1), at('e'), at('e', 1), at('d'), at('d', 1), at('d', 2)];
    expect(together(...seven.map((props) => ({ ...props, placementGroupId })))).toEqual([
      'KV7107 s5/m placementGroupId',
    ]);
    expect(together(...seven.map((props, i) => ({ ...props, placementGroupId: `fd8${i % 2}` })))).toEqual([]);
  });
});

describe('WorkerInstance', () => {
  it('is a machine without an etcd disk', () => {
    const stack = newStack();
    new WorkerInstance(stack, 'worker', propsOf('worker-0'));
    const { resource } = written(stack);
    expect(Object.keys(resource!)).toEqual(['yandex_compute_instance']);
    expect(resource!.yandex_compute_instance!.worker_0).not.toHaveProperty('secondary_disk');
  });

  it('shares a stack with others, but not their names', () => {
    const stack = newStack();
    new WorkerInstance(stack, 'one', propsOf('worker-0'));
    new WorkerInstance(stack, 'two', propsOf('worker-1'));
    expect(refusals(() => new WorkerInstance(stack, 'three', propsOf('worker-1')))).toEqual(['KV7101']);
  });
});

describe('RetiredMasterInstance', () => {
  it('makes Terraform forget the disk, and does not mention the machine', () => {
    const stack = newStack();
    new RetiredMasterInstance(stack, 'master-4', { host: 'master-4' });
    const { resource, removed } = written(stack);
    expect([resource, removed]).toEqual([
      undefined,
      [{ from: 'yandex_compute_disk.master_4_etcd', lifecycle: { destroy: false } }],
    ]);
  });
});

describe('user data', () => {
  const folder = freshFolder();

  it.each([
    ['cdktf', () => new App({ outdir: join(folder(), 'cdktf.out') })],
    [
      'ClusterApp',
      () => new ClusterApp({ outdir: join(folder(), 'dist'), terraformOutdir: join(folder(), 'cdktf.out') }),
    ],
  ])('is next to the stack, readable only by its owner: %s', (_name, newApp) => {
    const app = newApp();
    const stack = new TerraformStack(app, 'lab');
    new YandexProvider(stack, 'yandex');
    master({ userData: 'password ${HOME}' }, stack);
    app.synth();
    const file = join(folder(), 'cdktf.out/stacks/lab/master-0.user-data');
    expect([readFileSync(file, 'utf8'), modeOf(file)]).toEqual(['password ${HOME}', '0600']);
    expect(readFileSync(join(folder(), 'cdktf.out/stacks/lab/cdk.tf.json'), 'utf8')).not.toContain('password');
  });
});

describe('machines in a zone that accepts no new machines', () => {
  const subnets = (['a', 'b'] as const).map((zone, i) => ({
    ...{ zone: `ru-central1-${zone}` as const, id: `subnet-${zone}`, cidr: `10.0.${i}.0/24` },
  }));
  const own = YandexNetwork.fromIds({ networkId: 'enp1', subnets });
  const worker = (stack: Construct, i: number, zone: 'a' | 'b') => {
    const subnet = own.subnet(`ru-central1-${zone}`);
    new WorkerInstance(stack, `w${i}`, { ...propsOf(`worker-${i}`), subnet, address: subnet.address(10 + i) });
  };

  it('are reported once', () => {
    const stack = newStack();
    for (const i of [0, 1, 2]) worker(stack, i, i === 0 ? 'a' : 'b');
    expect(found(stack.node.root)).toEqual([`KV7115 ${stack.node.path}/w1 subnet`]);
  });

  it('are not reported in other zones', () => {
    const stack = newStack();
    worker(stack, 0, 'a');
    expect(found(stack.node.root)).toEqual([]);
  });
});
