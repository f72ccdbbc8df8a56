import type { Choices } from './choices';
import { clusterVariable, needsSshKey } from './choices';
import type { Part } from './program-part';
import { login, numbers, quoteItems, sshPublicKey } from './program-part';
import { runtimeVersions } from './runtime-versions';

/** An operating system with its public image. All values are expressions or names. */
interface System {
  readonly os: string;
  /** The directory of its cloud image, the image, and the file with its checksum. */
  readonly image: readonly [directory: string, file: string, checksums: string];
  /** Its image family in Yandex Cloud. Undefined if the cloud has no public image of it. */
  readonly family?: string;
}

const SYSTEMS: Readonly<Record<Choices['os'], System>> = {
  debian: {
    os: "MachineOs.debian({ release: '13' })",
    image: ['https://cloud.debian.org/images/cloud/trixie/latest', 'debian-13-genericcloud-amd64.qcow2', 'SHA512SUMS'],
    family: 'debian-13',
  },
  ubuntu: {
    os: "MachineOs.ubuntu({ release: '24.04' })",
    image: [
      'https://cloud-images.ubuntu.com/releases/noble/release',
      'ubuntu-24.04-server-cloudimg-amd64.img',
      'SHA256SUMS',
    ],
    family: 'ubuntu-2404-lts-oslogin',
  },
  flatcar: {
    os: "MachineOs.flatcar({ release: '4757.2.6' })",
    image: [
      'https://stable.release.flatcar-linux.net/amd64-usr/4757.2.6',
      'flatcar_production_qemu_image.img',
      'flatcar_production_qemu_image.img.DIGESTS',
    ],
  },
};

/** The parts of a kubeadm program. */
export function kubeadmParts(choices: Choices): readonly Part[] {
  return [distribution(choices), ...infrastructure(choices), login('ops'), endpoint(choices)];
}

function distribution({ release, os }: Choices): Part {
  const { imports, code } = os === 'flatcar' ? IN_IMAGE : runtime(release);
  const names = ['ClusterNetwork', 'ClusterSecrets', 'Kubeadm', 'KubernetesVersion'];
  return {
    imports: { 'kvorum/kubeadm': [...names, ...(imports['kvorum/kubeadm'] ?? [])] },
    code: `distribution: new Kubeadm({
  kubernetesVersion: KubernetesVersion.of('${release}'),
  // Create them with \`npx kvorum secrets init secrets\`.
  secrets: ClusterSecrets.fromDirectory('secrets'),
  network: ClusterNetwork.flannel({ podSubnet: '10.244.0.0/16' }),
${code}}),
`,
  };
}

/** A system whose image has the runtime needs no props for it. */
const IN_IMAGE: Part = { imports: {}, code: '' };

/** The props of `Kubeadm` for a system whose containerd package may be too old. */
function runtime(release: string): Part {
  const rows = Object.entries(runtimeVersions(release)).map(
    ([name, version]) => `    ${name}: { version: '${version}' },\n`,
  );
  return {
    imports: { 'kvorum/kubeadm': ['ContainerRuntime'] },
    code: `  // A containerd that supports this Kubernetes version. To update it, edit these versions and apply.
  runtime: ContainerRuntime.containerdRelease({
${rows.join('')}  }),
`,
  };
}

function infrastructure(choices: Choices): readonly Part[] {
  if (!needsSshKey(choices)) return [existingHosts(choices)];
  const machines = { hosts: ignitionHosts, libvirt, yandex }[choices.infrastructure];
  return [sshPublicKey(choices), operator(), machines(choices)];
}

/** Declares `parts`, for machines that start without a user. */
function operator(): Part {
  return {
    imports: { 'kvorum/machine': ['LoginUser', 'SudoRules', 'TimeSync'] },
    above: `/** What every machine gets in addition to Kubernetes. */
const parts = [
  new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
  // Scripts log in as this user, and cannot type a password.
  new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
  new TimeSync({ servers: ['0.pool.ntp.org', '1.pool.ntp.org'] }),
];
`,
    code: '',
  };
}

function existingHosts({ masters, os }: Choices): Part {
  const rows = numbers(masters).map((i) => `    { name: 'master-${i}', address: '10.0.0.${10 + i}' },\n`);
  return {
    imports: { kvorum: ['ExistingHosts'], 'kvorum/machine': ['MachineOs'] },
    code: `// Running hosts with nothing but the operating system, SSH, and sudo without a password.
infrastructure: new ExistingHosts({
  os: ${SYSTEMS[os].os},
  masters: [
${rows.join('')}  ],
  workers: [{ name: 'worker-0', address: '10.0.0.20' }],
}),
`,
  };
}

function ignitionHosts({ masters, os }: Choices): Part {
  const row = (name: string, number: number): string =>
    `    host('${name}', '10.0.0.${number}', '52:54:00:00:00:${number}'),\n`;
  return {
    imports: { kvorum: ['ExistingHosts'], 'kvorum/machine': ['HostNetwork', 'Hostname', 'MachineOs'] },
    above: `/** A host with a static address on the interface that has this MAC address. */
function host(name: string, address: string, mac: string) {
  const network = new HostNetwork({ mac, addresses: [\`\${address}/24\`], gateway: '10.0.0.1', dns: ['10.0.0.1'] });
  return { name, address, parts: [new Hostname(), network] };
}
`,
    code: `infrastructure: new ExistingHosts({
  os: ${SYSTEMS[os].os},
  platform: 'metal',
  parts,
  masters: [
${numbers(masters)
  .map((i) => row(`master-${i}`, 10 + i))
  .join('')}  ],
  workers: [
${row('worker-0', 20)}  ],
}),
`,
  };
}

function libvirt({ masters, os }: Choices): Part {
  const [directory, file, checksums] = SYSTEMS[os].image;
  const rows = numbers(masters).map(
    (i) => `    { name: 'kvm-${i + 1}', uri: 'qemu+ssh://root@10.0.0.${2 + i}/system' },\n`,
  );
  const addresses = (count: number, first: number): string =>
    quoteItems(numbers(count).map((i) => `10.0.0.${first + i}`));
  return {
    imports: { 'kvorum/libvirt': ['LibvirtHosts'], 'kvorum/machine': ['MachineOs'] },
    code: `infrastructure: new LibvirtHosts({
  os: ${SYSTEMS[os].os},
  image: {
    url: '${directory}/${file}',
    checksumsUrl: '${directory}/${checksums}',
  },
  // To try it on this machine: [{ name: 'laptop', uri: 'qemu:///system', nat: true }]
  hypervisors: [
${rows.join('')}  ],
  bridge: 'br0',
  subnet: '10.0.0.0/24',
  gateway: '10.0.0.1',
  dns: ['10.0.0.1'],
  // Memory is in MiB.
  masters: {
    memory: 4096,
    cores: 2,
    addresses: [${addresses(masters, 11)}],
  },
  workers: { memory: 6144, cores: 2, addresses: [${addresses(3, 21)}] },
  parts,
}),
`,
  };
}

function yandex({ os }: Choices): Part {
  return {
    imports: { cdktf: ['S3Backend'], 'kvorum/machine': ['MachineOs'], 'kvorum/yandex': ['YandexCloud'] },
    above: `/** The folder in the cloud that gets all resources. */
const folderId = 'b1g0example0folder00';

/** The public networks from which you work. Only they can reach SSH and the API. */
const operators = ['203.0.113.0/24'];

/** Yandex Object Storage is compatible with S3, except for the checks that are skipped here. */
const state = {
  bucket: 'example-terraform-state',
  region: 'ru-central1',
  endpoints: { s3: 'https://storage.yandexcloud.net' },
  skipCredentialsValidation: true,
  skipMetadataApiCheck: true,
  skipRegionValidation: true,
  skipRequestingAccountId: true,
  skipS3Checksum: true,
};
`,
    code: `infrastructure: new YandexCloud({
  folderId,
  os: ${SYSTEMS[os].os},
  imageFamily: '${SYSTEMS[os].family}',
  network: { cidr: '10.0.0.0/16' },
  // The disks exceed the SSD quota of a new cloud. Have it raised, then add it here, such as quotas: { ssd: 400 }.
  masters: { cores: 4, memory: 8, publicAddresses: true },
  workers: { count: 3, cores: 4, memory: 16 },
  sshClients: operators,
  apiClients: operators,
  publicApi: true,
  parts,
  backend: (stack) => {
    // A stack's ID starts with the cluster's name, so no other cluster in this bucket has the same key.
    new S3Backend(stack, { ...state, key: \`\${folderId}/\${stack.node.id}.tfstate\` });
  },
}),
`,
  };
}

/** Nodes reach the API through their own haproxy. Clients get a virtual IP, or the cloud's load balancer. */
function endpoint(choices: Choices): Part {
  const imports = { 'kvorum/balancer': ['NodeLocalEndpoint'] };
  const about = '// Each node reaches the API through its own haproxy. The port cannot change later.';
  if (choices.infrastructure === 'yandex') {
    return { imports, code: `${about}\nendpoint: new NodeLocalEndpoint({ port: 7445 }),\n` };
  }
  return {
    imports,
    ...(choices.masters === 1 && {
      imports: { ...imports, kvorum: ['Findings'] },
      after: `Findings.of(${clusterVariable(choices)}).acknowledge('KV6108', 'kubeconfigs keep this address when masters are added');\n`,
    }),
    code: `${about}
// kubectl uses the virtual IP: a free address in the masters' subnet, which moves if a master fails.
endpoint: new NodeLocalEndpoint({ port: 7445, public: { virtualIp: '10.0.0.100', subnet: '10.0.0.0/24' } }),
`,
  };
}
