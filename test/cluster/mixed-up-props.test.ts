/** The infrastructures follow their platforms' names and units. An error tells a user who mixes them up what to write. */
import { TerraformStack, TerraformVariable } from 'cdktf';
import { Construct } from 'constructs';
import { ClusterApp, Findings, MultiMasterCluster, SecretValue } from 'kvorum';
import { Deckhouse, DeckhouseRelease, DhctlCloud, DhctlYandexCloud, YandexInstanceClass } from 'kvorum/deckhouse';
import type { DeckhouseProps } from 'kvorum/deckhouse';
import { ClusterSecrets } from 'kvorum/kubeadm';
import { YandexCloud } from 'kvorum/yandex';

import { CLOUDS } from '../deckhouse/clouds';
import { PUBLIC_KEY } from '../deckhouse/keys';
import { hosts, kubeadm, lab } from '../kubeadm/clusters';
import { clusterOf, workers } from '../libvirt/clusters';
import { errorsOf, refusalsWithPath } from '../support/errors';
import { backend, cluster, PROPS } from '../yandex/cloud-cluster';
import type { Program } from './changed-programs';

const machine = (memory: number) => ({ cores: 4, memory, imageID: 'fd8' });
const labels = { tier: 'web' };

function byDhctl(app: ClusterApp, props: object = {}, deckhouse: DeckhouseProps = {}): MultiMasterCluster {
  return new MultiMasterCluster(app, 'prod', {
    replicas: 3,
    distribution: new Deckhouse({ release: DeckhouseRelease.V1_76, ...deckhouse }),
    infrastructure: new DhctlYandexCloud({
      cloudID: 'cloud',
      folderID: 'folder',
      serviceAccountJSON: SecretValue.fromEnv('KEY'),
      sshPublicKey: PUBLIC_KEY,
      layout: 'Standard',
      nodeNetworkCIDR: '10.0.0.0/22',
      existingNetworkID: 'network',
      masters: { instanceClass: machine(8192) },
      nodeGroups: [{ name: 'worker', replicas: 1, instanceClass: machine(8192) }],
      ...props,
    }),
  });
}

const byTerraform = (app: ClusterApp, props: object = {}) => cluster(app, { backend, ...props });
const onHosts = (app: ClusterApp, props: object) => lab(app, kubeadm(), { infrastructure: hosts(props) });

function synth(program: Program): void {
  const app = ClusterApp.forTesting();
  program(app);
  app.render();
}

const fixesOf = (program: Program): readonly string[] => errorsOf(() => synth(program)).map(({ fix }) => fix);

test('the programs are valid without a mistake', () => {
  expect([byDhctl, byTerraform].flatMap(fixesOf)).toEqual([]);
});

describe.each<[string, readonly Program[]]>([
  [
    'memory is in GB here, not in MB: write 8',
    [
      (app) => byTerraform(app, { masters: { cores: 4, memory: 8192 } }),
      (app) => byTerraform(app, { workers: { count: 1, cores: 4, memory: 8192 } }),
    ],
  ],
  [
    'memory is in MB here, not in GB: write 8192',
    [
      (app) => byDhctl(app, { masters: { instanceClass: machine(8) } }),
      (app) => byDhctl(app, { nodeGroups: [{ name: 'worker', replicas: 1, instanceClass: machine(8) }] }),
      (app) => new YandexInstanceClass(byDhctl(app), 'class', { metadata: { name: 'small' }, spec: machine(8) }),
    ],
  ],
  ['did you mean folderId?', [(app) => byTerraform(app, { folderId: undefined, folderID: 'folder' })]],
  ['did you mean folderID?', [(app) => byDhctl(app, { folderID: undefined, folderId: 'folder' })]],
  [
    'here, the labels of Kubernetes nodes are called nodeLabels',
    [(app) => byTerraform(app, { workers: { ...PROPS.workers, labels } })],
  ],
  [
    'move it into masters or workers; labels is for cloud resources',
    [(app) => byTerraform(app, { nodeLabels: labels })],
  ],
  [
    'here, the labels of Kubernetes nodes are called labels',
    [
      (app) => onHosts(app, { workers: [{ name: 'worker01', address: '10.150.0.171', nodeLabels: labels }] }),
      (app) => onHosts(app, { groups: { worker: { nodeLabels: labels } } }),
      (app) => clusterOf(workers({ nodeLabels: labels } as object), {}, app),
      (app) => byDhctl(app).deckhouse.addNodeGroup('web', { nodeLabels: labels } as object),
    ],
  ],
])('%s', (fix, programs) => {
  test.each(programs)('in program %#', (program) => {
    expect(fixesOf(program)).toContain(fix);
  });
});

test('a size that the cloud lacks is not taken for another unit', () => {
  expect(fixesOf((app) => byTerraform(app, { masters: { cores: 4, memory: 7 } }))).toEqual([
    'choose one of the sizes in the message',
  ]);
});

test.each<[string, (app: ClusterApp, token: string) => unknown]>([
  ['infrastructure.existingNetworkID', (app, token) => byDhctl(app, { existingNetworkID: token })],
  [
    'infrastructure.masters.instanceClass.externalSubnetIDs[0]',
    (app, token) => byDhctl(app, { masters: { instanceClass: { ...machine(8192), externalSubnetIDs: [token] } } }),
  ],
  ['distribution.install.clusterDomain', (app, token) => byDhctl(app, {}, { install: { clusterDomain: token } })],
  [
    'infrastructure.configuration.existingVPCID',
    (app, token) =>
      new MultiMasterCluster(app, 'prod', {
        replicas: 3,
        infrastructure: new DhctlCloud({ configuration: { ...CLOUDS.aws, existingVPCID: token } }),
      }),
  ],
])('a value from Terraform in %s is reported at that prop', (property, program) => {
  const token = (app: ClusterApp): string =>
    new TerraformVariable(new TerraformStack(app, 'own'), 'id', {}).stringValue;
  expect(refusalsWithPath(() => synth((app) => program(app, token(app))))).toEqual([`KV1510 prod ${property}`]);
});

describe('two clusters with one name', () => {
  const inFolders =
    (...folders: readonly string[]): Program =>
    (app) => {
      Findings.of(app).acknowledge('KV7124', 'the configs are erased');
      for (const [i, folderId] of folders.entries()) {
        const distribution = kubeadm({ secrets: ClusterSecrets.fromDirectory(`secrets/env${i}`) });
        const infrastructure = new YandexCloud({ ...PROPS, backend, folderId });
        lab(new Construct(app, `env${i}`) as ClusterApp, distribution, { infrastructure }, 'cluster');
      }
    };

  test('in one folder are told to change it, not their host names', () => {
    expect(fixesOf(inFolders('one', 'one'))).toEqual([expect.stringContaining('its own `name`')]);
  });

  test('can be in different folders', () => {
    expect(fixesOf(inFolders('one', 'two'))).toEqual([]);
  });
});
