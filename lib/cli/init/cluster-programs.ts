import { DeckhouseRelease } from '../../deckhouse/release';
import { newZones } from '../../deckhouse/rules/yandex-zones';
import { NEW_ZONES } from '../../yandex/facts/zones';
import type { Choices } from './choices';

/** A part of a program: an expression, and the names that it imports, by their modules. */
interface Part {
  readonly imports: Readonly<Record<string, readonly string[]>>;
  readonly code: string;
  /** Declarations above the cluster. */
  readonly above?: string;
}

const PUBLIC_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGPbIRbpwIrMCUWJZNZmAtKqbVnYYzVbb3oVSECPjVKt you@example.com';

const ACKNOWLEDGED_SUDO = `  Findings.of(prod).acknowledge('KV5764', 'runbooks need sudo without a password, and ops logs in only by key');
  return prod;
`;

/** `cluster.ts`: the cluster that the choices describe. */
export function clusterProgram(choices: Choices): string {
  const parts = [distribution(choices), infrastructure(choices), endpoint(choices)];
  const hasAdmin = choices.distribution === 'kubeadm';
  const own = { kvorum: [...(hasAdmin ? ['Findings'] : []), 'MultiMasterCluster'], 'kvorum/audit': ['AuditPolicy'] };
  const above = parts.flatMap((part) => part.above ?? []);
  return `${imports([own, ...parts.map((part) => part.imports)])}
/** The audit policy of the API servers. */
export const audit = AuditPolicy.recommended();
${above.map((text) => `\n${text}`).join('')}
/** The cluster. Replace the example values with yours: errors say which ones cannot work, and how to fix them. */
export function cluster(app: ClusterApp): MultiMasterCluster {
  ${hasAdmin ? 'const prod =' : 'return'} new MultiMasterCluster(app, 'prod', {
    replicas: ${choices.masters},
    audit,
${parts.map(({ code }) => indent(code, 4)).join('')}  });
${hasAdmin ? ACKNOWLEDGED_SUDO : ''}}
`;
}

function imports(all: readonly Part['imports'][]): string {
  const modules = [...new Set(all.flatMap(Object.keys))].sort();
  const lines = modules.map((module) => {
    const names = [...new Set(all.flatMap((part) => part[module] ?? []))].sort();
    const line = importLine(names, module);
    return line.length <= 121 ? line : `import {\n${names.map((name) => `  ${name},\n`).join('')}} from '${module}';\n`;
  });
  const at = modules.indexOf('kvorum') + 1;
  return lines.toSpliced(at, 0, importLine(['ClusterApp'], 'kvorum', 'type ')).join('');
}

/** A line that imports names of a module. */
export function importLine(names: readonly string[], module: string, kind: 'type ' | '' = ''): string {
  return `import ${kind}{ ${names.join(', ')} } from '${module}';\n`;
}

function indent(text: string, width: number): string {
  return text.replace(/^(?=.)/gm, ' '.repeat(width));
}

function distribution({ distribution: name, release, infrastructure: machines }: Choices): Part {
  if (name === 'deckhouse') {
    // Of machines that it makes, dhctl knows the network, and chooses the CNI.
    const isStatic = machines === 'hosts';
    const network = isStatic
      ? `  cni: Cni.cilium({ tunnelMode: 'VXLAN' }),\n  internalNetworkCIDRs: ['10.0.0.0/24'],\n`
      : '';
    return {
      imports: { 'kvorum/deckhouse': [...(isStatic ? ['Cni'] : []), 'Deckhouse', 'DeckhouseRelease'] },
      code: `distribution: new Deckhouse({
  release: DeckhouseRelease.of('${release}'),
  install: { podSubnetCIDR: '10.111.0.0/16', serviceSubnetCIDR: '10.222.0.0/16' },
${network}}),
`,
    };
  }
  return {
    imports: {
      'kvorum/kubeadm': [
        ...['ClusterNetwork', 'ClusterSecrets', 'ContainerRuntime', 'Kubeadm', 'KubernetesPrograms'],
        'KubernetesVersion',
      ],
    },
    code: `distribution: new Kubeadm({
  kubernetesVersion: KubernetesVersion.of('${release}'),
  // Set it to 'steady' when the cluster runs.
  phase: 'bootstrap',
  // Create them with \`npx kvorum secrets init secrets\`.
  secrets: ClusterSecrets.fromDirectory('secrets'),
  programs: KubernetesPrograms.inImage(),
  runtime: ContainerRuntime.crio(),
  network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
  // On Flatcar and Fedora CoreOS, only the runbook update-masters reboots masters for updates, one at a time.
  masterReboots: 'runbook',
  // For the backups of etcd: any image with a shell and curl.
  toolImage: 'docker.io/curlimages/curl:8.14.1',
}),
// A snapshot each night, on the masters. Copy them to another place, too: see EtcdBackup.
etcd: { backup: {} },
`,
  };
}

function infrastructure(choices: Choices): Part {
  const isDeckhouse = choices.distribution === 'deckhouse';
  if (choices.infrastructure === 'hosts') return isDeckhouse ? sshHosts(choices) : ignitionHosts(choices);
  if (choices.infrastructure === 'libvirt') return libvirt(choices);
  return isDeckhouse ? dhctlYandex(choices) : yandex();
}

function sshHosts({ masters }: Choices): Part {
  const rows = numbers(masters).map((i) => {
    const first = i === 0 ? ', bootstrapped: true' : '';
    return `    { name: 'master-${i}', address: '10.0.0.${10 + i}'${first} },\n`;
  });
  return {
    imports: { kvorum: ['ExistingHosts', 'SecretValue'] },
    code: `infrastructure: new ExistingHosts({
  // dhctl sets up the first master, and the cluster the others.
  masters: [
${rows.join('')}  ],
  // The private key itself, from the environment: SSH_KEY="$(cat ~/.ssh/id_ed25519)" npm run synth
  ssh: { user: 'ubuntu', privateKey: SecretValue.fromEnv('SSH_KEY') },
}),
`,
  };
}

function ignitionHosts({ masters }: Choices): Part {
  const rows = numbers(masters).map((i) => {
    return `  { name: 'master-${i}', address: '10.0.0.${10 + i}', mac: '52:54:00:00:00:${16 + i}' },\n`;
  });
  return {
    imports: {
      kvorum: ['ExistingHosts'],
      'kvorum/machine': ['HostNetwork', 'Hostname', 'LoginUser', 'MachineOs', 'SudoRules', 'TimeSync'],
    },
    above: `const masters = [\n${rows.join('')}];\n`,
    code: `infrastructure: new ExistingHosts({
  os: MachineOs.altContainer(),
  platform: 'metal',
  parts: [
    new Hostname(),
${machineParts()}  ],
  masters: masters.map(({ name, address, mac }) => ({
    name,
    address,
    parts: [new HostNetwork({ mac, addresses: [\`\${address}/24\`], gateway: '10.0.0.1', dns: ['10.0.0.1'] })],
  })),
}),
`,
  };
}

function libvirt({ masters }: Choices): Part {
  const rows = numbers(masters).map(
    (i) => `    { name: 'kvm-${i + 1}', uri: 'qemu+ssh://root@10.0.0.${2 + i}/system' },\n`,
  );
  const addresses = (count: number, first: number): string => quoted(numbers(count).map((i) => `10.0.0.${first + i}`));
  return {
    imports: {
      'kvorum/libvirt': ['LibvirtHosts'],
      'kvorum/machine': ['LoginUser', 'MachineOs', 'SudoRules', 'TimeSync'],
    },
    code: `infrastructure: new LibvirtHosts({
  os: MachineOs.altContainer(),
  // Put in what sha256sum prints for your image.
  image: { file: 'images/k8s.qcow2', sha256: '${'0'.repeat(64)}' },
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
  parts: [
${machineParts()}  ],
}),
`,
  };
}

function machineParts(): string {
  return `    new LoginUser({ name: 'ops', admin: true, sshAuthorizedKeys: [sshPublicKey] }),
    // Runbooks log in as this user, and cannot type a password.
    new SudoRules({ name: 'ops', rules: [{ user: 'ops', commands: 'ALL', noPassword: true }] }),
    new TimeSync({ servers: ['ntp.example.com'] }),
`;
}

function dhctlYandex({ release }: Choices): Part {
  return {
    imports: { kvorum: ['SecretValue'], 'kvorum/deckhouse': ['DhctlYandexCloud'] },
    code: `infrastructure: new DhctlYandexCloud({
  cloudID: 'b1g0example0cloud000',
  folderID: 'b1g0example0folder00',
  // The key of a service account, as JSON text.
  serviceAccountJSON: SecretValue.fromEnv('YC_SERVICE_ACCOUNT_KEY'),
  sshPublicKey: '${PUBLIC_KEY}',
  layout: 'Standard',
  nodeNetworkCIDR: '10.0.0.0/22',
  zones: [${quoted(newZones(DeckhouseRelease.of(release)))}],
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
}),
`,
  };
}

function yandex(): Part {
  return {
    imports: {
      cdktf: ['S3Backend'],
      'kvorum/machine': ['LoginUser', 'MachineOs', 'SudoRules', 'TimeSync'],
      'kvorum/yandex': ['YandexCloud'],
    },
    above: `/** Yandex Object Storage is compatible with S3, except for the checks that are skipped here. */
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
  folderId: 'b1g0example0folder00',
  os: MachineOs.altContainer(),
  imageId: 'fd80example0image000',
  network: { cidr: '10.0.0.0/16' },
  zones: [${quoted(NEW_ZONES)}],
  masters: { cores: 4, memory: 8 },
  workers: { count: 3, cores: 4, memory: 16 },
  // The networks that can reach the API.
  apiClients: ['10.0.0.0/16'],
  parts: [
${machineParts()}  ],
  // The Terraform state contains the keys of the cluster: keep it in an encrypted bucket.
  backend: (stack) => {
    new S3Backend(stack, { ...state, key: \`\${stack.node.id}.tfstate\` });
  },
}),
`,
  };
}

/** How the hosts of kubeadm reach the API; Deckhouse has a way of its own. */
function endpoint({ distribution: name }: Choices): Part {
  if (name === 'deckhouse') return { imports: {}, code: '' };
  return {
    imports: { 'kvorum/balancer': ['BalancerPrograms', 'NodeLocalEndpoint'] },
    above: `/** The key of the administrators of the machines. */\nconst sshPublicKey =\n  '${PUBLIC_KEY}';\n`,
    code: `endpoint: new NodeLocalEndpoint({
  name: 'api.prod.internal',
  port: 8443,
  ca: Kubeadm.CA_FILE,
  programs: BalancerPrograms.inImage(),
}),
`,
  };
}

function quoted(words: readonly string[]): string {
  return words.map((word) => `'${word}'`).join(', ');
}

function numbers(count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => i);
}
