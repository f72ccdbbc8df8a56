/** The fake cloud's own rules, with real Terraform and the real provider. Each test continues the one before. */
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import { FakeCloud, fakeCloudNeeds, FOLDER_ID } from '../../judges/fake-cloud';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';

jest.setTimeout(300_000);

const APPLY = 'terraform apply -auto-approve -no-color';

describeConformance('the fake cloud', fakeCloudNeeds, () => {
  const cwd = newFolder();
  const step = inSequence();
  let cloud: FakeCloud;
  const first = () => cloud.world.instance('first');

  /** Runs a command, checks its exit code, and returns its output without line breaks. */
  async function run(command: string, code = 0): Promise<string> {
    const outcome = await cloud.run(`exec 2>&1; ${command}`, { cwd });
    if (outcome.code !== code) throw new Error(`exit code ${outcome.code}:\n${outcome.stdout}${outcome.stderr}`);
    return outcome.stdout.replace(/\s+/g, ' ').trim();
  }

  beforeAll(async () => {
    cloud = await FakeCloud.start();
    copyFileSync(join(__dirname, 'stack.tf'), join(cwd, 'stack.tf'));
  });
  afterAll(async () => {
    await cloud.stop();
    removeFolder(cwd);
  });

  step('has no network but loopback', async () => {
    expect(await run("ip -brief link | cut -d' ' -f1")).toBe('lo');
  });

  step('creates a stack whose next plan is empty, and keeps its state in the bucket', async () => {
    await run(`terraform init && ${APPLY} && terraform plan -detailed-exitcode`);
    expect(first()).toMatchObject({
      ...{ hostname: 'first-host', status: 'RUNNING', privateAddress: '10.0.0.10', cores: 2, memory: 4 },
      ...{ bootDisk: { size: 20 }, secondaryDisks: { data: { name: 'data', size: 10 } } },
    });
    expect(cloud.world.files).toEqual({ 'state/test.tfstate': expect.stringContaining(first().id) });
  });

  step('releases the public address at a stop, and assigns another at a start', async () => {
    const { id, publicAddress } = first();
    await run(`yc compute instance stop ${id}`);
    expect(first()).toMatchObject({ status: 'STOPPED', publicAddress: undefined });
    await run(`yc compute instance start --id ${id} && ${APPLY} -refresh-only`);
    expect(first().publicAddress).not.toBe(publicAddress);
    expect(await run('terraform output -raw public_address')).toBe(first().publicAddress);
  });

  for (const [second, message] of [
    ['name="first"', /the Instance name first in the folder folder is already in use/],
    ['hostname="first-host"', /the host name first-host in the network \w+ is already in use/],
    ['address="10.0.0.10"', /the address 10.0.0.10 in the network \w+ is already in use/],
    ['address="10.0.1.10"', /the address 10.0.1.10 is not in the subnet/],
    ['disk="data"', /the disk \w+ is already in use/],
  ] as const) {
    step(`rejects a second machine with ${second}, and creates no disk for it`, async () => {
      expect(await run(`${APPLY} -var 'second={${second}}'`, 1)).toMatch(message);
      expect(cloud.world.disks).toHaveLength(2);
    });
  }

  step('rejects a resize of a running machine', async () => {
    const request = { instanceId: first().id, updateMask: 'resourcesSpec', resourcesSpec: { cores: '4' } };
    await expect(cloud.call('Instance', 'Update', request)).rejects.toThrow('must be stopped');
  });

  step('rejects a resize over the quota, after which the provider leaves the machine stopped', async () => {
    await cloud.setQuotas({ cores: 3 });
    expect(await run(`${APPLY} -var cores=4`, 1)).toContain('Quota limit cores exceeded');
    expect(cloud.world.journal.slice(-2)).toEqual([
      'Stop Instance first',
      'REFUSED Update Instance first resourcesSpec',
    ]);
    expect(first()).toMatchObject({ status: 'STOPPED', cores: 2 });
    await cloud.setQuotas({ cores: 4 });
    await run(`${APPLY} -var cores=4`);
    expect(first()).toMatchObject({ status: 'RUNNING', cores: 4 });
  });

  step('grows an attached disk without a stop, and does not shrink it', async () => {
    await run(`${APPLY} -var cores=4 -var data_size=11`);
    await run(`yc compute disk update ${first().bootDisk.id} --size 21`);
    expect(cloud.world.journal.slice(-2)).toEqual(['Update Disk data size', 'Update Disk size']);
    expect(first()).toMatchObject({ bootDisk: { size: 21 }, secondaryDisks: { data: { size: 11 } } });
    await expect(cloud.resizeDisk('data', 10)).rejects.toThrow('cannot shrink');
  });

  step('accepts only the interface of a machine as a target, and in only one group', async () => {
    const { subnetId, privateAddress } = first();
    const create = (address: string) => cloud.call('TargetGroup', 'Create', { targets: [{ subnetId, address }] });
    await expect(create('10.0.0.99')).rejects.toThrow('no machine has the address');
    const targetGroupId = await create(privateAddress);
    await expect(create(privateAddress)).rejects.toThrow('already in use');
    await cloud.call('TargetGroup', 'Delete', { targetGroupId });
  });

  step('rejects a second operation on a machine while one runs, and changes nothing if that one fails', async () => {
    await cloud.holdOperations();
    await cloud.stopInstance('first');
    await cloud.releaseOperations();
    await expect(cloud.deleteInstance('first')).rejects.toThrow('another operation is in progress');
    await cloud.endOperation(cloud.world.operations[0]!, 'fail');
    expect([cloud.world.journal.at(-1), first().status]).toEqual(['FAILED Stop Instance first', 'RUNNING']);
  });

  step('does not delete a resource that is in use', async () => {
    const [diskId, subnetId] = [cloud.world.disk('data').id, first().subnetId];
    await expect(cloud.call('Disk', 'Delete', { diskId })).rejects.toThrow('in use by first');
    await expect(cloud.call('Subnet', 'Delete', { subnetId })).rejects.toThrow('in use by first');
  });

  step('deletes only the boot disk with a machine, whose successor gets the newest image', async () => {
    const old = first();
    await cloud.deleteInstance('first');
    expect(cloud.world.disks).toEqual([old.secondaryDisks.data]);
    await cloud.publishImage();
    await run(`${APPLY} -var data_size=11`);
    expect(first().secondaryDisks).toEqual(old.secondaryDisks);
    expect(first().bootDisk.imageId).not.toBe(old.bootDisk.imageId);
  });

  step('has a yc that rejects unknown commands and IDs', async () => {
    expect(await run('yc config get folder-id')).toBe(FOLDER_ID);
    expect(await run('yc compute instance list', 2)).toContain('has no command');
    expect(await run('yc compute instance start ins00000000000000999', 1)).toContain('not found');
  });

  step('destroys everything', async () => {
    await run(`${APPLY} -destroy`);
    expect(cloud.world.resources).toEqual([]);
  });
});
