/** `apply.sh` next to the user's own resources, with real Terraform and the real provider. Each test continues the one before. */
import { FakeCloud, fakeCloudNeeds, FOLDER_ID } from '../../judges/fake-cloud';
import { describeConformance } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { inSequence } from '../../support/steps';
import { CloudProject } from './cloud-project';

jest.setTimeout(1_800_000);

const ZONE = 'ru-central1-a';
const OWN_STACK = `=> {
  const base = new TerraformStack(app, 'base');
  new YandexProvider(base, 'yandex', { folderId: '${FOLDER_ID}' });
  new S3Backend(base, { ...state, key: 'base.tfstate' });
  const { id: networkId } = new VpcNetwork(base, 'network', { name: 'shared' });
  const cidr = '10.0.0.0/24';
  const subnet = new VpcSubnet(base, 'subnet', { name: 'shared-a', networkId, zone: '${ZONE}', v4CidrBlocks: [cidr] });
  const network = YandexNetwork.fromIds({ networkId, subnets: [{ zone: '${ZONE}', id: subnet.id, cidr }] });
  const prod = new MultiMasterCluster`;
const ADDED_RESOURCES = `  const stackOf = (id: string) => app.node.findAll().find(({ node }) => node.id === id);
  new VpcSecurityGroup(stackOf('prod-network'), 'vpn', { name: 'vpn', networkId });
  new ComputeDisk(stackOf('prod-workers'), 'logs', { name: 'logs', zone: '${ZONE}', size: 10 });
  return prod;
};
`;

describeConformance("apply.sh next to the user's resources", fakeCloudNeeds, () => {
  const home = newFolder();
  const step = inSequence();
  let cloud: FakeCloud;
  let project: CloudProject;
  let reserved: string;
  const listResources = () => cloud.world.resources.map(({ kind, name }) => `${kind} ${name}`).sort();

  beforeAll(async () => {
    cloud = await FakeCloud.start();
    await cloud.call('Address', 'Create', { name: 'reserved', externalIpv4AddressSpec: { zoneId: ZONE } });
    reserved = cloud.world.find('Address', 'reserved').externalIpv4Address.address as string;
    project = await CloudProject.init(
      cloud,
      home,
      ['{ S3Backend }', '{ S3Backend, TerraformStack }'],
      [
        '{ YandexCloud }',
        '{ ComputeDisk, VpcNetwork, VpcSecurityGroup, VpcSubnet, YandexCloud, YandexNetwork, YandexProvider }',
      ],
      [/=>\s+new MultiMasterCluster/, OWN_STACK],
      [/$/, ADDED_RESOURCES],
      [/network: \{ cidr.*/, 'network,'],
      ['replicas: 3', 'replicas: 1'],
      ['count: 3', 'count: 1'],
      ['publicAddresses: true', `publicAddresses: ['${reserved}']`],
    );
  });
  afterAll(async () => {
    await cloud.stop();
    removeFolder(home);
  });

  step('names the stack that must be applied first, and then creates the cluster', async () => {
    const { output, changes } = await project.apply('', 1);
    expect(changes).toEqual([]);
    const [, command] = /Apply them first:\n {2}(terraform -chdir=\S+\/base apply)\n$/.exec(output)!;
    await project.run(`${command} <<< yes`);
    await project.apply();
    expect(cloud.world.instance('prod-master-0').publicAddress).toBe(reserved);
  });

  step('finds the way to the only master again after its resize', async () => {
    await project.synth(['masters: { cores: 4', 'masters: { cores: 8']);
    const { output } = await project.run('SLOW_BOOT=yes kvorum.out/prod/apply.sh --only master-0');
    expect(output).toContain('readyz: prod-master-0 was applied');
  });

  step('--list-resources names the machines, and what stays', async () => {
    const { output, changes } = await project.apply('--list-resources');
    expect(changes).toEqual([]);
    for (const { name, id } of cloud.world.instances)
      expect(output).toContain(`${name.replace('prod-', '')} (${id})\t`);
    expect(output.match(/(?<=^stay {2})\w+/gm)).toEqual(['yandex_vpc_security_group', 'yandex_compute_disk']);
  });

  step("destroys nothing while a resource of the user depends on the cluster's", async () => {
    const reference = "name: 'vpn', description: stackOf('prod-network').node.findChild('masters').id,";
    await project.synth(["name: 'vpn',", reference]);
    await project.apply('--only prod-network');
    const { output, changes } = await project.apply('--destroy-cluster prod', 1);
    expect(output).toMatch(/yandex_vpc_security_group\.\S+ is not the cluster's, but depends on its resources/);
    expect(changes).toEqual([]);
    await project.synth([reference, "name: 'vpn',"]);
    await project.apply('--only prod-network');
  });

  step("--destroy-cluster resumes after a failure, and leaves only the user's resources", async () => {
    // A machine from the console keeps the masters' security group in use.
    const { subnetId, securityGroupIds } = cloud.world.instance('prod-master-0');
    await cloud.call('Instance', 'Create', {
      ...{
        name: 'stranger',
        zoneId: ZONE,
        resourcesSpec: { cores: '2' },
        bootDiskSpec: { autoDelete: true, diskSpec: {} },
      },
      networkInterfaceSpecs: [{ subnetId, securityGroupIds, primaryV4AddressSpec: { address: '10.0.0.200' } }],
    });
    expect((await project.apply('--destroy-cluster prod', 1)).output).toContain('has not applied prod-network');
    expect(cloud.world.instances.map(({ name }) => name)).toEqual(['stranger']);

    await cloud.deleteInstance('stranger');
    await project.apply('--destroy-cluster prod');
    expect(listResources()).toEqual([
      'Address reserved',
      'Disk logs',
      'Network shared',
      'SecurityGroup vpn',
      'Subnet shared-a',
    ]);
    expect(project.machines).toEqual([]);
    expect((await project.apply('--list-resources')).output).toMatch(/^(stay .*\n){2}$/);
  });
});
