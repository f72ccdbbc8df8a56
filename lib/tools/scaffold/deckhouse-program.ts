import { DeckhouseRelease } from '../../deckhouse/release';
import type { Choices } from './choices';
import type { Part } from './program-part';
import { login, numbers, sshPublicKey } from './program-part';

const NETWORKS = "{ podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' }";
const WHY_A_WORKER = '// Until it has a worker, Deckhouse makes no nightly backup, and runs one replica of itself.';

/** dhctl creates no security groups, so public addresses would open SSH and the API to everyone. */
const JUMP_HOST: Part = {
  imports: {},
  code: `// The machines have no public addresses: dhctl and the scripts reach them through your jump host. Also: port, keyFile.
login: { user: 'ubuntu', jumpHost: 'ubuntu@jump.example.org' },
`,
};

/** The parts of a Deckhouse program. */
export function deckhouseParts(choices: Choices): readonly Part[] {
  return choices.infrastructure === 'hosts'
    ? [distribution(choices), sshHosts(choices), login('ubuntu')]
    : [distribution(choices), sshPublicKey(choices), dhctlYandex(), JUMP_HOST];
}

function distribution({ release, infrastructure: machines }: Choices): Part {
  // In a cloud, dhctl determines the network and chooses the CNI.
  const isStatic = machines === 'hosts';
  const network = isStatic
    ? `  cni: Cni.cilium({ tunnelMode: 'VXLAN' }),\n  internalNetworkCIDRs: ['10.0.0.0/24'],\n`
    : '';
  return {
    imports: { 'kvorum/deckhouse': [...(isStatic ? ['Cni'] : []), 'Deckhouse', 'DeckhouseRelease'] },
    code: `distribution: new Deckhouse({
  release: DeckhouseRelease.of('${withNewestPatch(release)}'),
  // Later patches are installed automatically. A minor release waits until you change \`release\`, and apply that.
  deckhouse: { releaseChannel: 'Stable' },
  ${DeckhouseRelease.of(release).has('networksInControlPlaneManager') ? `controlPlaneManager: { network: ${NETWORKS} }` : `install: ${NETWORKS}`},
${network}}),
`,
  };
}

function sshHosts({ masters }: Choices): Part {
  const rows = numbers(masters).map((i) => {
    const first = i === 0 ? ', bootstrapped: true' : '';
    return `    { name: 'master-${i}', address: '10.0.0.${10 + i}'${first} },\n`;
  });
  return {
    imports: { kvorum: ['ExistingHosts', 'SecretValue'] },
    code: `infrastructure: new ExistingHosts({
  // dhctl sets up the first master, and the cluster the others. Each name must be the host's own host name.
  masters: [
${rows.join('')}  ],
  ${WHY_A_WORKER}
  workers: [{ name: 'worker-0', address: '10.0.0.20' }],
  // The cluster stores this key, so create one for it alone, as README.md shows. SSH_KEY has the private key itself.
  ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') },
}),
`,
  };
}

function dhctlYandex(): Part {
  return {
    imports: { kvorum: ['SecretValue'], 'kvorum/deckhouse': ['DhctlYandexCloud'] },
    code: `infrastructure: new DhctlYandexCloud({
  cloudID: 'b1g0example0cloud000',
  folderID: 'b1g0example0folder00',
  // The key of a service account, as JSON text.
  serviceAccountJSON: SecretValue.fromEnv('YC_SERVICE_ACCOUNT_KEY'),
  sshPublicKey,
  layout: 'Standard',
  // The network of your jump host. dhctl adds its own subnets, from a range that the network does not use yet.
  existingNetworkID: 'enp0example0network0',
  nodeNetworkCIDR: '10.0.0.0/22',
  masters: {
    instanceClass: {
      cores: 4,
      memory: 8192,
      imageID: 'fd80example0image000',
      platform: 'standard-v3',
      diskType: 'network-ssd',
      diskSizeGB: 60,
      etcdDiskSizeGb: 20,
    },
  },
  ${WHY_A_WORKER}
  nodeGroups: [
    {
      name: 'worker',
      replicas: 1,
      instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image000', platform: 'standard-v3' },
    },
  ],
}),
`,
  };
}

/** A release whose patches the library does not know stays as it is, so that a newer library can choose one. */
function withNewestPatch(release: string): string {
  const { newestKnownPatch, patchVersion } = DeckhouseRelease.of(release);
  return newestKnownPatch === 0 ? release : patchVersion;
}
