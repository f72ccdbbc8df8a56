/** The options of the API server, the kubelet, etcd and the hosts, and their rules. */
import { load } from 'js-yaml';
import { ClusterApp, SecretValue } from 'kvorum';
import type { ExistingHostsProps, MultiMasterCluster } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { ClusterNetwork, ContainerRuntime, KubernetesVersion } from 'kvorum/kubeadm';
import type { ApiServerFile, KubeadmProps } from 'kvorum/kubeadm';
import { BlockDevice, DataDisk, KernelParameters } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

import { checkedContent } from '../../lib/kubeadm/configuration/api-server-files';
import { textOf } from '../machine/machines';
import { codesOf, errorOf } from '../support/errors';
import { findingsOf } from '../support/findings';
import { silentStderr } from '../support/stderr';
import { hosts, kubeadm, lab, MASTERS, WORKERS } from './clusters';
import { API_SERVER_FLAGS, ETCD_FLAGS, KUBELET_SETTINGS, SUBNETS } from './refused-values';
import { AUTHORIZATION_FILES } from './webhook-files';

silentStderr();

type Props = Partial<KubeadmProps>;
type Hosts = Partial<ExistingHostsProps>;

function cluster(props: Props, machines: Hosts = {}): MultiMasterCluster {
  const more = { infrastructure: hosts(machines), audit: AuditPolicy.recommended(), runbooks: false };
  return lab(ClusterApp.forTesting(), kubeadm(props), more);
}

/** The codes with which a cluster is refused, or else those of its findings. */
function said(props: Props, machines: Hosts = {}): readonly string[] {
  let found: readonly string[] = [];
  const refused = codesOf(
    () => (found = findingsOf(cluster({ phase: 'steady', ...props }, machines).node.root).map(({ code }) => code)),
  );
  // Some flags exist only in versions that have reached their end of life.
  return [...refused, ...found].filter((code) => code !== 'KV6682');
}

const fileOf = (made: MultiMasterCluster, host: string, path = '/etc/kvorum/kubeadm.yaml'): string =>
  textOf(made.machine(host).toButane(), path) ?? '';
const onMasters = (part: (i: number) => IMachinePart): Hosts => ({
  masters: MASTERS.map((host, i) => ({ ...host, parts: [part(i)] })),
});

describe('API server files', () => {
  const authentication = (anonymous: string): ApiServerFile & { content: string } => ({
    flag: 'authentication-config',
    path: '/etc/kubernetes/own.yaml',
    content: `kind: AuthenticationConfiguration\n${anonymous}\n`,
  });

  it.each([
    ['anonymous: { enabled: false }', ['KV6606']],
    ['anonymous: {}', ['KV6606']],
    ['anonymous: { enabled: true, conditions: [{ path: /healthz }, { path: /livez }] }', ['KV6606']],
    ['anonymous: { enabled: yes, conditions: [{ path: /readyz }, { path: /livez }] }', []],
    ['anonymous: { enabled: true }', []],
    ['jwt: []', []],
  ])('probes with %s: %j', (anonymous, codes) => {
    const file = authentication(anonymous);
    expect(said({ files: [file] })).toEqual(codes);
    const secret = checkedContent({ ...file, content: SecretValue.unsafePlainText(file.content) }) as SecretValue;
    expect(codesOf(() => secret._resolve())).toEqual(codes.map(() => 'KV1103'));
  });

  it("an OIDC provider's CA is a flag only if there is no authentication file", () => {
    const files = [{ flag: 'oidc-ca-file', path: '/etc/kubernetes/oidc.crt', content: 'x' }];
    expect(errorOf(() => cluster({ files })).message).toMatch(/KV6605[^]*issuer.certificateAuthority/);
    const apiServer = { 'oidc-issuer-url': 'https://sso.example.org', 'oidc-client-id': 'kubernetes' };
    expect(said({ files, extraArgs: { apiServer }, kubernetesVersion: KubernetesVersion.of('1.33.4') })).toEqual([]);
  });

  it('authorization flags conflict with the authorization file', () => {
    const extraArgs = { apiServer: { 'authorization-mode': 'Node,RBAC' } };
    expect([said({ extraArgs }), said({ extraArgs, files: AUTHORIZATION_FILES })]).toEqual([[], ['KV6605']]);
  });

  it('they also conflict if the file is given by a flag', () => {
    const apiServer = { 'authorization-config': '/etc/pki/authorization.yaml' };
    expect(said({ extraArgs: { apiServer } })).toEqual([]);
    expect(said({ extraArgs: { apiServer: { ...apiServer, 'authorization-mode': 'RBAC' } } })).toEqual(['KV6605']);
  });

  it.each(API_SERVER_FLAGS)('%j lacks another flag: %s', (apiServer, refusal) => {
    const props = { kubernetesVersion: KubernetesVersion.of('1.33.4'), extraArgs: { apiServer } };
    expect(said(props)).toEqual(refusal === undefined ? [] : ['KV6630']);
  });

  it.each([
    ['authentication-config', '1.33.4', 'v1', ['KV6631']],
    ['authentication-config', '1.33.4', 'v1beta1', []],
    ['authentication-config', '1.34.0', 'v1', []],
    ['authorization-config', '1.31.4', 'v1', ['KV6631']],
    ['authorization-config', '1.32.0', 'v1', []],
  ])('the file of %s for Kubernetes %s in the format %s: %j', (flag, version, format, codes) => {
    const files = [{ flag, path: '/etc/own.yaml', content: `apiVersion: apiserver.config.k8s.io/${format}` }];
    expect(said({ files, kubernetesVersion: KubernetesVersion.of(version) })).toEqual(codes);
  });

  it('a file without a flag is written and mounted', () => {
    const { path, content } = AUTHORIZATION_FILES[1];
    const made = cluster({ files: AUTHORIZATION_FILES });
    expect(fileOf(made, 'master03', path)).toBe(content);
    expect(fileOf(made, 'master01')).toContain(`mountPath: ${path}`);
    expect(fileOf(made, 'master01')).not.toContain(`value: ${path}`);
  });

  const admission = (plugin: string): readonly ApiServerFile[] => [
    {
      flag: 'admission-control-config-file',
      path: '/etc/admission/config.yaml',
      content: `kind: AdmissionConfiguration\nplugins: [${plugin}]`,
    },
  ];
  it.each<readonly [Props, string]>([
    [{ files: [AUTHORIZATION_FILES[0]] }, '/etc/kubernetes/authorization'],
    [{ files: admission('{ configuration: { imagePolicy: { kubeConfigFile: /etc/hook/a.yaml } } }') }, '/etc/hook'],
    [{ files: admission('{ name: EventRateLimit, path: limits.yaml }') }, '/etc/admission'],
    [{ extraArgs: { apiServer: { 'audit-webhook-config-file': '/etc/hook/a.yaml' } } }, '/etc/hook'],
  ])('a path that is not mounted in the Pod is reported, %#', (props, folder) => {
    expect([said(props), said({ ...props, folders: [folder] })]).toEqual([['KV6624'], []]);
  });
});

test('anonymous requests can be turned off for the kubelet, but not for the API server', () => {
  const flags = { 'anonymous-auth': 'false' };
  expect([said({ extraArgs: { kubelet: flags } }), said({ extraArgs: { apiServer: flags } })]).toEqual([
    [],
    ['KV6606'],
  ]);
});

test('extra names are added to the certificate, and a URL is rejected', () => {
  expect(fileOf(cluster({ certSANs: ['*.tunnel.example.org', '203.0.113.7'] }), 'master01')).toMatch(
    /certSANs:\n(?: +- .*\n)+.*tunnel.*\n.*203.0.113.7/,
  );
  expect(said({ certSANs: ['https://api.example.org'] })).toEqual(['KV1206']);
});

describe('the audit log', () => {
  const auditLog = { maxAge: 180, maxBackups: 200 };

  it('is kept for the configured time', () => {
    expect(fileOf(cluster({ auditLog }), 'master01')).toMatch(/maxage\s+value: "180"[^]*maxbackup\s+value: "200"/);
    expect(errorOf(() => cluster({ extraArgs: { apiServer: { 'audit-log-maxage': '180' } } })).message).toContain(
      'set auditLog',
    );
    expect(codesOf(() => lab(ClusterApp.forTesting(), kubeadm({ auditLog }), { audit: false }))).toEqual(['KV6629']);
  });

  it('needs its own disk if it is large', () => {
    const disk = new DataDisk({
      name: 'log',
      device: BlockDevice.byId('virtio-log'),
      mountPoint: '/var/log/kubernetes',
      wipe: true,
    });
    expect([
      said({ auditLog }),
      said(
        { auditLog },
        onMasters(() => disk),
      ),
      said({ auditLog: { maxAge: 180 } }),
    ]).toEqual([['KV6628'], [], []]);
  });
});

test.each(ETCD_FLAGS)('etcd with %j is rejected: %s', (etcd, isRefused) => {
  expect(said({ extraArgs: { etcd } })).toEqual(isRefused ? ['KV6623'] : []);
});

describe('an etcd flag', () => {
  const props = (version: string, flag: string): Props => ({
    kubernetesVersion: KubernetesVersion.of(version),
    extraArgs: { etcd: { [flag]: '1m' } },
  });

  it.each([
    ['1.33.4', 'corrupt-check-time', 'experimental-corrupt-check-time'],
    ['1.37.0', 'experimental-corrupt-check-time', 'corrupt-check-time'],
    ['1.36.3', 'corupt-check-time', 'corrupt-check-time'],
  ])('that Kubernetes %s lacks, %s, is rejected in favour of %s', (version, wrong, right) => {
    expect(errorOf(() => cluster(props(version, wrong)))).toMatchObject({ code: 'KV6618', fix: `write ${right}` });
    expect(said(props(version, right))).toEqual([]);
  });
});

describe('networks', () => {
  it.each(SUBNETS)('%j is rejected: %s', ({ serviceSubnet, podSubnet }, isRefused) => {
    expect(said({ serviceSubnet, network: ClusterNetwork.none({ podSubnet }) }).includes('KV6620')).toBe(isRefused);
  });

  const flannel = (prefix: number): ClusterNetwork =>
    ClusterNetwork.manifest('/usr/share/kube-flannel.yml', { podSubnet: `192.168.0.0/${prefix}` });
  const masks = (sizes: Readonly<Record<string, string>>): Props => {
    const flags = Object.entries(sizes).map(([family, size]) => [`node-cidr-mask-size${family}`, size] as const);
    return { extraArgs: { controllerManager: Object.fromEntries(flags) } };
  };
  it.each<readonly [string, Props, readonly string[]]>([
    ['too few parts for flannel', { network: flannel(23) }, ['KV6621']],
    [
      'too few for a network that may not need them',
      { network: ClusterNetwork.none({ podSubnet: '192.168.0.0/24' }) },
      ['KV6622'],
    ],
    ['none to spare', { network: flannel(22) }, ['KV6622']],
    ['enough', { network: flannel(21) }, []],
    ['smaller parts', { network: flannel(24), ...masks({ '': '27' }), kubelet: { maxPods: 30 } }, []],
    ['parts that are too small for their Pods', masks({ '-ipv4': '26' }), ['KV6632']],
    ['more Pods than a part holds', { extraArgs: { kubelet: { 'max-pods': '300' } } }, ['KV6632']],
    ['as many as it holds', { kubelet: { maxPods: 250 } }, []],
    ['a mask with a slash', masks({ '': '/24' }), ['KV1206']],
    ['two masks', masks({ '': '24', '-ipv4': '24' }), ['KV6605']],
  ])('four hosts and %s', (_, props, codes) => expect(said(props)).toEqual(codes));
});

describe('the kubelet', () => {
  it("has the cluster-wide settings and its host's own", () => {
    const made = cluster(
      { kubelet: { maxPods: 50, podPidsLimit: 4096 } },
      { workers: [{ ...WORKERS[0]!, kubelet: { maxPods: 200 } }] },
    );
    const of = (host: string): unknown =>
      JSON.parse(fileOf(made, host, '/etc/kvorum/patches/kubeletconfiguration-settings+merge.json'));
    expect([of('master02'), of('worker01')]).toEqual([50, 200].map((maxPods) => ({ maxPods, podPidsLimit: 4096 })));
  });

  it.each<(typeof KUBELET_SETTINGS)[number]>([
    ...KUBELET_SETTINGS,
    // The kubelet finds these later than the others.
    [{ allowedUnsafeSysctls: ['vm.max_map_count'] }, true],
    [{ allowedUnsafeSysctls: ['net.core.somaxconn', 'kernel.msg*'] }, false],
    [{ evictionHard: { 'memory.free': '1Gi' } }, true],
    [{ evictionHard: { 'memory.available': '500MB' } }, true],
    [{ evictionHard: { 'memory.available': '500Mi', 'nodefs.inodesFree': '5%' } }, false],
    [{ evictionHard: null, enforceNodeAllocatable: null }, false],
    [{ systemReserved: { storage: '1Gi' } }, true],
    [{ memoryManagerPolicy: 'Static' }, true],
    [{ memoryManagerPolicy: 'Static', reservedMemory: [{ numaNode: 0, limits: { memory: '100Mi' } }] }, false],
    [{ cpuManagerPolicy: 'static' }, true],
    [{ cpuManagerPolicy: 'static', kubeReserved: { cpu: '500m' } }, false],
    [{ evictionSoft: { 'memory.available': '1Gi' } }, true],
    [{ evictionSoft: { 'memory.available': '1Gi' }, evictionSoftGracePeriod: { 'memory.available': '1m' } }, false],
  ])('%j is rejected: %s', (kubelet, isRefused) => expect(said({ kubelet })).toEqual(isRefused ? ['KV6625'] : []));

  it.each([
    [{ maxPod: 1 }, 'KV1201'],
    [{ evictionSoft: 5 }, 'KV1203'],
    [{ systemReserved: { memory: '1GB' } }, 'KV1206'],
    [{ cgroupDriver: 'cgroupfs' }, 'KV6605'],
    [{ defaultPodSysctls: {} }, 'KV6618'],
  ])('%j is %s, for all hosts and for one', (kubelet, code) => {
    expect([said({ kubelet }), said({}, { workers: [{ ...WORKERS[0]!, kubelet }] })]).toEqual([[code], [code]]);
  });

  it('is validated together with its flags', () => {
    const extraArgs = { kubelet: { 'enforce-node-allocatable': 'pods,kube-reserved' } };
    expect(said({ extraArgs })).toEqual(['KV6625']);
    expect(said({ extraArgs, kubelet: { kubeReservedCgroup: '/kube.slice' } })).toEqual(['KV6626']);
    expect(said({ extraArgs, kubelet: { kubeReservedCgroup: '/system.slice' } })).toEqual([]);
  });

  it('has its flag values validated like fields', () => {
    const of = (threshold: string): readonly string[] =>
      said({ extraArgs: { kubelet: { 'eviction-hard': `nodefs.available<10%,memory.available<${threshold}` } } });
    expect([of('500MB'), of('500Mi')]).toEqual([['KV6625'], []]);
  });

  it('gets the kernel parameters that it requires', () => {
    const kubelet = { protectKernelDefaults: true };
    expect(fileOf(cluster({ kubelet }), 'worker01', '/etc/sysctl.d/90-kubelet-parameters.conf')).toContain(
      'vm.overcommit_memory = 1\nkernel.panic = 10\n',
    );
    const extraArgs = { kubelet: { 'protect-kernel-defaults': 'true' } };
    const own = new KernelParameters({
      parameters: { 'vm.overcommit_memory': 1, 'kernel.panic': 10, 'kernel.panic_on_oops': 1 },
    });
    expect([
      said({ kubelet }),
      said({ extraArgs }),
      said({ extraArgs }, { ...onMasters(() => own), workers: [] }),
    ]).toEqual([[], ['KV6626'], []]);
  });
});

test('a host may use its full name if that fits in a label', () => {
  const named = (domain: string): Hosts => ({
    masters: MASTERS.map((host) => ({ ...host, name: `${host.name}.${domain}` })),
  });
  const name = 'master02.lab.example.org';
  expect(load(fileOf(cluster({}, named('lab.example.org')), name))).toMatchObject({ nodeRegistration: { name } });
  const withLength = (length: number): readonly string[] =>
    said({}, { workers: [{ ...WORKERS[0]!, name: 'worker01.'.padEnd(length, 'x') }] });
  expect([withLength(63), withLength(64)]).toEqual([[], ['KV2210']]);
});

describe('taints', () => {
  const taint = { key: 'example.org/storage', effect: 'NoSchedule' } as const;
  const all = {
    masters: MASTERS.map((host) => ({ ...host, taints: [taint] })),
    workers: [{ ...WORKERS[0]!, taints: [taint] }],
  };

  it.each([
    ['worker01', false, [taint]],
    ['master02', false, [{ key: 'node-role.kubernetes.io/control-plane' }, taint]],
    ['master02', true, [taint]],
  ])('of %s, with mastersSchedulable %s', (host, mastersSchedulable, taints) => {
    expect(load(fileOf(cluster({ mastersSchedulable }, all), host))).toMatchObject({ nodeRegistration: { taints } });
  });

  it('of a worker are not replaced by a flag for all hosts', () => {
    const props = { extraArgs: { kubelet: { 'register-with-taints': 'example.org/new:NoSchedule' } } };
    expect([said(props, all), said(props)]).toEqual([['KV6605'], []]);
  });

  it('that the API server would reject are reported', () => {
    const of = (...taints: readonly unknown[]): readonly string[] =>
      said({}, { workers: [{ ...WORKERS[0]!, taints: taints as never }] });
    expect([of(taint, taint), of({ ...taint, effect: 'Never' }), of(null).length]).toEqual([['KV2004'], ['KV1204'], 1]);
  });
});

test('a preview is valid JSON, however long a file with a secret is', () => {
  for (const length of [10, 1500, 4000]) {
    const made = cluster({ extraArgs: { apiServer: { 'service-account-issuer': `https://${'x'.repeat(length)}` } } });
    const text = String(made.machine('master01').ignition());
    expect(text).toContain('<secret:');
    expect(JSON.parse(text)).toHaveProperty('storage.files');
  }
});

describe('a mirror', () => {
  const login = { username: 'robot', password: SecretValue.fromEnv('TOKEN') };
  it.each([
    ['a login over plain HTTP', { login, plainHttp: true }, ['KV6522']],
    ['a login over HTTPS', { login }, []],
    ['plain HTTP alone', { plainHttp: true }, []],
    ['a login that stays on the host', { login, plainHttp: true, mirror: '127.0.0.1:5000' }, []],
  ])('with %s', (_, options, codes) => {
    const mirrors = [{ registry: 'docker.io', mirror: 'mirror.lab.internal', ...options }];
    expect(said({ runtime: ContainerRuntime.crio({ mirrors }) })).toEqual(codes);
  });
});
