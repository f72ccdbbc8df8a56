/** Terraform and the provider of the tests, judged by stacks whose fate is known: what loses masters must be seen. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { describeConformance } from '../../judges/shared';
import { mostDown, Terraform, terraformNeeds } from '../../judges/terraform';
import { freshFolder } from '../../support/folders';

/** A machine as people write it, without any guard. */
const machine = (name: string, zone = 'a') => ({
  name,
  zone: `ru-central1-${zone}`,
  platform_id: 'standard-v3',
  allow_stopping_for_update: true,
  resources: { cores: 4, memory: 8 },
  boot_disk: { initialize_params: { image_id: 'fd8aaaaaaaaaaaaaaaaa', size: 50, type: 'network-ssd' } },
  network_interface: [{ subnet_id: 'e9baaaaaaaaaaaaaaaaa', ip_address: '10.0.0.10' }],
  metadata: { 'user-data': 'first' },
});
const otherImage = { initialize_params: { image_id: 'fd8bbbbbbbbbbbbbbbbb', size: 50, type: 'network-ssd' } };

describeConformance('Terraform with the test provider', terraformNeeds, () => {
  const folder = freshFolder();
  let terraform: Terraform;

  beforeAll(() => {
    terraform = new Terraform(['0.150.0', '0.156.0']);
  });

  beforeEach(() => terraform.forget());

  afterAll(() => terraform.stop());

  /** Writes a stack, and gives its folder. */
  function stack(resource: object, version = '0.150.0', more: object = {}): string {
    const required_providers = { yandex: { source: 'yandex-cloud/yandex', version } };
    const text = JSON.stringify({ terraform: { required_providers }, provider: { yandex: {} }, resource, ...more });
    writeFileSync(join(folder(), 'cdk.tf.json'), text);
    return folder();
  }

  /** Machines that exist, and what an edit of them would do. */
  async function edited(before: object, after: object): ReturnType<Terraform['plan']> {
    await terraform.init(stack(before));
    expect((await terraform.apply(folder())).errors).toEqual([]);
    expect(await terraform.plan(folder())).toEqual({ actions: {}, errors: [] });
    terraform.forget();
    return terraform.plan(stack(after));
  }

  it('replaces an unguarded machine for a new image', async () => {
    const before = machine('master-0');
    const { actions } = await edited(
      { yandex_compute_instance: { master: before, other: machine('other') } },
      { yandex_compute_instance: { master: { ...before, boot_disk: otherImage }, other: machine('other') } },
    );
    expect(actions).toEqual({ 'yandex_compute_instance.master': 'replace' });
  });

  it('stops the machines of one stack at the same time', async () => {
    const masters = (cores: number) => ({
      yandex_compute_instance: Object.fromEntries(
        ['a', 'b', 'd'].map((zone) => [zone, { ...machine(zone, zone), resources: { cores, memory: 8 } }]),
      ),
    });
    expect((await edited(masters(2), masters(4))).actions).toEqual({
      'yandex_compute_instance.a': 'update',
      'yandex_compute_instance.b': 'update',
      'yandex_compute_instance.d': 'update',
    });
    await terraform.apply(folder());
    expect(mostDown(terraform.journal())).toBe(3);
  });

  it('refuses to stop a machine unless that is allowed, and leaves it unchanged', async () => {
    const before = { ...machine('master-0'), allow_stopping_for_update: false };
    const after = { ...before, resources: { cores: 8, memory: 16 } };
    const planned = { 'yandex_compute_instance.master': 'update' };
    const plan = await edited(
      { yandex_compute_instance: { master: before } },
      { yandex_compute_instance: { master: after } },
    );
    expect(plan.actions).toEqual(planned);
    expect((await terraform.apply(folder())).errors).toEqual([
      expect.stringContaining('allow_stopping_for_update is not true'),
    ]);
    expect(terraform.journal()).toEqual([]);
    expect((await terraform.plan(folder())).actions).toEqual(planned);
  });

  it('changes labels and user data in place, and no machine stops', async () => {
    const before = machine('master-0');
    const after = { ...before, labels: { a: 'b' }, metadata: { 'user-data': 'second' } };
    const { actions } = await edited(
      { yandex_compute_instance: { master: before } },
      { yandex_compute_instance: { master: after } },
    );
    expect(actions).toEqual({ 'yandex_compute_instance.master': 'update' });
    await terraform.apply(folder());
    expect(terraform.journal().map(({ phase, action, down }) => [phase, action, down])).toEqual([
      ['begin', 'update', false],
      ['end', 'update', false],
    ]);
  });

  it('grows a disk in place, and replaces one that shrinks', async () => {
    const disks = (grown: number, shrunk: number) => ({
      yandex_compute_disk: { grown: { name: 'grown', size: grown }, shrunk: { name: 'shrunk', size: shrunk } },
    });
    expect((await edited(disks(32, 32), disks(64, 16))).actions).toEqual({
      'yandex_compute_disk.grown': 'update',
      'yandex_compute_disk.shrunk': 'replace',
    });
  });

  it('replaces nothing that is guarded', async () => {
    const disk = (size: number) => ({
      yandex_compute_disk: { etcd: { name: 'etcd', size, lifecycle: { prevent_destroy: true } } },
    });
    expect((await edited(disk(32), disk(16))).errors).toEqual([expect.stringContaining('cannot be destroyed')]);
  });

  it('assigns deterministic values, which are known only after apply', async () => {
    const resource = {
      yandex_vpc_network: { prod: { name: 'prod' } },
      yandex_vpc_subnet: {
        a: { network_id: '${yandex_vpc_network.prod.id}', v4_cidr_blocks: ['10.0.0.0/24'] },
        b: { network_id: '${yandex_vpc_network.prod.id}', v4_cidr_blocks: ['10.0.1.0/24'] },
      },
    };
    const output = { ids: { value: ['${yandex_vpc_subnet.a.id}', '${yandex_vpc_subnet.b.id}'] } };
    const made: string[] = [];
    await terraform.init(stack(resource, '0.150.0', { output }));
    for (let time = 0; time < 2; time++) {
      expect((await terraform.apply(folder())).errors).toEqual([]);
      made.push(JSON.stringify(await terraform.outputs(folder())));
      rmSync(join(folder(), 'terraform.tfstate'));
    }
    expect(made[0]).toMatch(/^\{"ids":\["c\w{19}","c\w{19}"\]\}$/);
    expect(made[1]).toBe(made[0]);
    expect(new Set(JSON.parse(made[0]!).ids).size).toBe(2);
  });

  it.each([
    ['an argument that does not exist', { nam: 'prod' }, 'nam'],
    ['a value of another type', { name: ['prod'] }, 'string required'],
    ['a value that can only be read', { created_at: 'today' }, 'created_at can only be read'],
  ])('rejects %s', async (_, network, reason) => {
    await terraform.init(stack({ yandex_vpc_network: { prod: network } }));
    expect(await terraform.validate(folder())).toEqual([expect.stringContaining(reason)]);
  });

  it.each([
    ['~> 0.150', '0.156.0'],
    ['~> 0.150, != 0.156.0', '0.150.0'],
  ])('resolves %s to the newest version in the mirror, %s', async (range, version) => {
    expect(await terraform.init(stack({ yandex_vpc_network: { prod: {} } }, range))).toBe(version);
  });
});
