/** Addresses that pass between a cluster and the program's own stacks, with real Terraform and the real provider. */
import { FakeCloud, fakeCloudNeeds, FOLDER_ID } from '../../judges/fake-cloud';
import { describeConformance } from '../../judges/shared';
import { PUBLIC_KEY } from '../../deckhouse/keys';
import { StackProject } from './stack-project';

jest.setTimeout(600_000);

const PROGRAM = `
import { TerraformOutput, TerraformStack } from 'cdktf';
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ClusterSecrets, Kubeadm, KubernetesVersion } from 'kvorum/kubeadm';
import { LoginUser, MachineOs, SudoRules } from 'kvorum/machine';
import { VpcAddress, YandexCloud, YandexProvider } from 'kvorum/yandex';

const folderId = '${FOLDER_ID}';
const app = new ClusterApp();
const addresses = new TerraformStack(app, 'addresses');
new YandexProvider(addresses, 'yandex', { folderId });
const [master, api, ingress] = ['master', 'api', 'ingress'].map((name) =>
  new VpcAddress(addresses, name, { name, externalIpv4Address: { zoneId: 'ru-central1-a' } })
    .getStringAttribute('external_ipv4_address[0].address'));
new TerraformOutput(addresses, 'reserved', { value: [master, api, ingress].join(' ') });

const key = '${PUBLIC_KEY}';
const ports = [{ port: 443, targetPort: 30443 }, { port: 80, targetPort: 30080 }];
const infrastructure = new YandexCloud({
  folderId,
  os: MachineOs.debian({ release: '13' }),
  imageFamily: 'debian-13',
  network: { cidr: '10.10.0.0/16' },
  zones: ['ru-central1-a'],
  masters: { cores: 4, memory: 8, publicAddresses: [master] },
  workers: { count: 1, cores: 4, memory: 8, balancer: { ports, clients: ['0.0.0.0/0'], publicAddress: ingress, addressOutput: true } },
  apiClients: ['203.0.113.0/24'],
  sshClients: ['203.0.113.0/24'],
  publicApi: true,
  publicApiAddress: api,
  parts: [
    new LoginUser({ name: 'ops', sshAuthorizedKeys: [key] }),
    new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
  ],
});
new MultiMasterCluster(app, 'prod', {
  replicas: 1,
  infrastructure,
  endpoint: new NodeLocalEndpoint({ port: 7445 }),
  distribution: new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    secrets: ClusterSecrets.fromDirectory('secrets'),
    network: ClusterNetwork.flannel(),
  }),
});

const used = [infrastructure.apiAddress, infrastructure.workersAddress].join(' ');
new TerraformOutput(new TerraformStack(app, 'dns'), 'used', { value: used });
app.synth();
`;

describeConformance("a cluster between the program's own stacks", fakeCloudNeeds, () => {
  let cloud: FakeCloud;
  beforeAll(async () => void (cloud = await FakeCloud.start()));
  afterAll(() => cloud.stop());

  it('gets its reserved addresses from one, and passes those of its balancers to another', async () => {
    // Without apply.sh, a target group is created before its machines.
    await cloud.allowUnusedTargets();
    const project = new StackProject(cloud, { 'main.ts': PROGRAM });
    await project.kvorum('secrets init secrets');
    await project.synth();
    await project.apply(['addresses', 'prod-network', 'prod-master-0', 'dns']);
    const [master, api, ingress] = (await project.terraform('addresses', 'output -raw reserved')).split(' ');
    expect(cloud.world.instance('prod-master-0').publicAddress).toBe(master);
    expect(await project.terraform('prod-network', 'output -raw workers_address')).toBe(ingress);
    expect(await project.terraform('dns', 'output -raw used')).toBe(`${api} ${ingress}`);
    await project.expectEmptyPlans(['prod-network', 'prod-master-0']);
  });
});
