/** What a program expects on its hosts, compared with their images and with what it installs. */
import { ClusterApp } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { ClusterNetwork, ContainerRuntime, KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { BlockDevice, DataDisk, MachineOs } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';

import { fullImageName } from '../../lib/core/values/image-name';
import { textOf, unitOf } from '../machine/machines';
import { refusals } from '../support/errors';
import { findingsOf } from '../support/findings';
import { ENDPOINT, hosts, kubeadm, lab } from './clusters';

interface Program extends Partial<KubeadmProps> {
  readonly os: MachineOs;
  readonly balancer: BalancerPrograms;
  readonly parts?: readonly IMachinePart[];
}

const hash = 'a'.repeat(64);
const cniPlugins = { version: '1.9.0' };
const release = { containerd: { version: '2.3.4' }, runc: { version: '1.4.0' }, cniPlugins };
const containerd = ContainerRuntime.containerd({ version: '2.1' });

const FLATCAR: Program = {
  os: MachineOs.flatcar({ release: '4593.2.5' }),
  programs: KubernetesPrograms.bakery(),
  runtime: containerd,
  balancer: BalancerPrograms.bakery({ haproxy: { version: '3.4.2' } }),
};
const FEDORA: Program = {
  os: MachineOs.fedoraCoreOs({ ignition: '2.20.0' }),
  programs: KubernetesPrograms.download({
    baseUrl: 'https://mirror.example.org/bin',
    sha256: { kubeadm: hash, kubelet: hash, kubectl: hash },
  }),
  runtime: ContainerRuntime.containerd({ version: '2.1', cniPlugins }),
  balancer: BalancerPrograms.container('haproxy:3.2.4'),
};
const ALT: Program = {
  os: MachineOs.altContainer({ contains: { kubernetes: '1.36', haproxy: true } }),
  balancer: BalancerPrograms.inImage(),
};
const DEBIAN: Program = {
  os: MachineOs.debian({ release: '13' }),
  programs: KubernetesPrograms.release(),
  runtime: ContainerRuntime.containerdRelease(release),
  balancer: BalancerPrograms.packages(),
};

function clusterOf({ os, balancer, parts = [], ...props }: Program) {
  return lab(ClusterApp.forTesting(), kubeadm({ network: ClusterNetwork.flannel(), ...props }), {
    infrastructure: hosts({ os, parts }),
    endpoint: new NodeLocalEndpoint({ ...ENDPOINT, programs: balancer }),
    runbooks: false,
  });
}

const configOf = (program: Program) => clusterOf(program).machine('worker01').toButane();

function warnings(program: Program): readonly string[] {
  return findingsOf(clusterOf(program).node.root)
    .filter(({ code }) => /^KV(?:670|565)/.test(code))
    .map(({ code, property }) => `${code} ${property}`.trim());
}

const btrfs = ContainerRuntime.crio({ storageDriver: 'btrfs' });
const disk = (format: 'btrfs' | 'xfs') =>
  new DataDisk({ device: BlockDevice.byId('virtio-data'), format, mountPoint: '/var/lib/containers' });
const imageArchives = ['/var/images/k8s.tar'];

it.each<[string, Program]>([
  ['Flatcar with the bakery', FLATCAR],
  [
    'a Flatcar release of which the containerd is unknown',
    { ...FLATCAR, os: MachineOs.flatcar({ release: '4700.0.0' }) },
  ],
  ['a patch release of containerd', { ...FLATCAR, runtime: ContainerRuntime.containerd({ version: '2.1.5' }) }],
  ['Fedora CoreOS with downloads', FEDORA],
  ['a Pod network with its own plugins', { ...FEDORA, runtime: containerd, network: ClusterNetwork.none() }],
  ['your own ALT image', { ...ALT, imageArchives }],
  [
    'downloads on an ALT image without Kubernetes',
    {
      ...ALT,
      os: MachineOs.altContainer({ contains: { kubernetes: false, haproxy: true } }),
      programs: FEDORA.programs,
    },
  ],
  ['btrfs with its disk', { ...ALT, runtime: btrfs, parts: [disk('btrfs')] }],
  ['Debian with a containerd release', DEBIAN],
  ['a Kubernetes that containerd has no list for', { ...DEBIAN, kubernetesVersion: KubernetesVersion.of('1.37.2') }],
])('no warning for %s', (_, program) => {
  expect(warnings(program)).toEqual([]);
});

const withContainerd = (version: string, kubernetes: string): Program => ({
  ...DEBIAN,
  kubernetesVersion: KubernetesVersion.of(kubernetes),
  runtime: ContainerRuntime.containerdRelease({ ...release, containerd: { version } }),
});

it.each<[string, Program, readonly string[]]>([
  [
    'the public ALT image',
    { ...ALT, os: MachineOs.altContainer() },
    ['KV6700 endpoint.programs', 'KV6701 distribution.programs'],
  ],
  [
    'the public ALT image with downloads',
    { ...ALT, os: MachineOs.altContainer({ contains: { haproxy: true } }), programs: FEDORA.programs },
    ['KV6701 distribution.programs'],
  ],
  [
    'Kubernetes in the Flatcar image',
    { ...FLATCAR, programs: KubernetesPrograms.inImage() },
    ['KV6700 distribution.programs', 'KV6702 distribution.runtime.cniPlugins'],
  ],
  [
    'CRI-O and its archives on Flatcar',
    { ...FLATCAR, runtime: ContainerRuntime.crio(), imageArchives },
    ['KV6700 distribution.imageArchives', 'KV6700 distribution.runtime'],
  ],
  ['haproxy in the Debian image', { ...DEBIAN, balancer: BalancerPrograms.inImage() }, ['KV6700 endpoint.programs']],
  [
    'a balancer container without podman',
    { ...FEDORA, os: MachineOs.fedoraCoreOs({ ignition: '2.20.0', contains: { podman: false } }) },
    ['KV6700 endpoint.programs'],
  ],
  [
    'another Kubernetes',
    { ...ALT, kubernetesVersion: KubernetesVersion.of('1.35.4') },
    ['KV6701 distribution.programs'],
  ],
  [
    'another containerd',
    { ...FLATCAR, os: MachineOs.flatcar({ release: '4230.2.0' }) },
    ['KV6701 distribution.runtime'],
  ],
  ['flannel without plugins', { ...FEDORA, runtime: containerd }, ['KV6702 distribution.runtime.cniPlugins']],
  [
    'plugins where CRI-O does not look',
    { ...ALT, runtime: ContainerRuntime.crio({ pluginDirectory: '/usr/lib/cni' }) },
    ['KV6702 distribution.runtime.cniPlugins'],
  ],
  ['an unlisted series', withContainerd('2.1.5', '1.36.3'), ['KV6703 distribution.runtime.containerd.version']],
  ['an early patch release', withContainerd('2.1.2', '1.34.3'), ['KV6703 distribution.runtime.containerd.version']],
  ['btrfs on xfs', { ...ALT, runtime: btrfs, parts: [disk('xfs')] }, ['KV6704 distribution.runtime.storageDriver']],
])('a warning for %s', (_, program, expected) => {
  expect([...warnings(program)].sort()).toEqual(expected);
});

it.each([
  ['26.04', undefined, true],
  ['25.10', '2.3.7', true],
  ['26.04', '2.2.10', true],
  ['26.04', '2.3.8', false],
  ['26.04', '2.5.0', false],
  ['24.04', undefined, false],
])('Ubuntu %s with containerd %s gets the warning about AppArmor: %s', (ubuntu, version, isWarned) => {
  const runtime =
    version === undefined
      ? ContainerRuntime.containerdPackage()
      : ContainerRuntime.containerdRelease({ ...release, containerd: { version } });
  const found = warnings({ ...DEBIAN, os: MachineOs.ubuntu({ release: ubuntu }), runtime });
  expect(found.includes('KV6706 distribution.runtime')).toBe(isWarned);
});

it('rejects sources that the system or the endpoint cannot use', () => {
  expect(warnings({ ...FLATCAR, runtime: DEBIAN.runtime! })).toContain('KV5651');
  expect(warnings({ ...FEDORA, balancer: FLATCAR.balancer })).toContain('KV5659');
  expect(refusals(() => clusterOf({ ...FLATCAR, balancer: BalancerPrograms.bakery({}) })).join()).toContain('KV6203');
  expect(refusals(() => withContainerd('1.5.18', '1.34.3'))).toEqual(['KV6521 containerd.version']);
});

it.each([
  ['4230.2.0', '2.1', 'version = 2'],
  ['4593.2.5', '1.7', 'version = 2'],
  ['4593.2.5', '2.1', 'version = 3'],
])('Flatcar %s with containerd %s gets a config that both read', (flatcar, version, expected) => {
  const os = MachineOs.flatcar({ release: flatcar });
  const config = configOf({ ...FLATCAR, os, runtime: ContainerRuntime.containerd({ version }) });
  expect(textOf(config, '/etc/containerd/config.toml')).toContain(expected);
});

it.each<[string, Program]>([
  ['/usr/bin/ctr --namespace k8s.io images import', FEDORA],
  ['/usr/bin/podman load', { ...FLATCAR, runtime: ContainerRuntime.crio() }],
  ['ctr --namespace k8s.io images import', DEBIAN],
])('archives are loaded for the runtime, by %s', (command, program) => {
  const unit = unitOf(configOf({ ...program, imageArchives }), 'kvorum-images.service');
  expect(unit?.contents).toContain(`ExecStart=${command}`);
});

it("the runtime's proxy is used for the downloads and the balancer's image pull", () => {
  const runtime = ContainerRuntime.containerd({ version: '2.1', proxy: { url: 'http://gate.example.org:3128' } });
  const proxied = (program: Program) =>
    configOf({ ...program, runtime })
      .systemd?.units?.filter(({ dropins }) => JSON.stringify(dropins ?? []).includes('HTTPS_PROXY=http://gate'))
      .map(({ name }) => name)
      .sort();
  const updaters = ['rpm-ostreed.service', 'zincati.service'];
  expect(proxied(FEDORA)).toEqual(['containerd.service', 'haproxy.service', 'kvorum-download.service', ...updaters]);
  expect(proxied(FLATCAR)).toEqual(['containerd.service', 'kvorum-download.service', 'update-engine.service']);
  expect(proxied(ALT)).toEqual(['containerd.service', ...updaters]);
});

it.each([
  ['haproxy:3.2.4', 'docker.io/library/haproxy:3.2.4'],
  ['docker.io/haproxy:3.2.4', 'docker.io/library/haproxy:3.2.4'],
  ['osixia/keepalived:2.0.20', 'docker.io/osixia/keepalived:2.0.20'],
  ['localhost/haproxy:3', 'localhost/haproxy:3'],
  ['registry:5000/haproxy:3', 'registry:5000/haproxy:3'],
])('ctr pulls %s as %s', (image, expected) => {
  expect(fullImageName(image)).toBe(expected);
});

it('the kubelet still starts if swap is turned on later', () => {
  for (const program of [FEDORA, FLATCAR]) {
    const patch = textOf(configOf(program), '/etc/kvorum/patches/kubeletconfiguration-os+merge.json');
    expect(JSON.parse(patch!)).toEqual({ failSwapOn: false });
  }
});

it('CRI-O and podman get the same storage driver', () => {
  const config = configOf({ ...ALT, runtime: btrfs });
  expect(textOf(config, '/etc/crio/crio.conf.d/50-kubernetes.conf')).toContain('storage_driver = "btrfs"');
  expect(textOf(config, '/etc/containers/storage.conf')).toContain('driver = "btrfs"');
  expect(textOf(configOf(ALT), '/etc/containers/storage.conf')).toBeUndefined();
});

it('BOOT.md lists what the image must contain, and nothing that is downloaded', () => {
  const guide = (program: Program): string =>
    String((clusterOf(program).node.root as ClusterApp).render().find(({ path }) => path.endsWith('BOOT.md'))?.text);
  expect(guide(ALT)).toMatch(/- kubeadm, the kubelet and kubectl 1\.36\.3 [^]*- CRI-O[^]*- haproxy[^]*console=ttyS0/);
  expect(guide(ALT)).not.toContain('kvorum-download');
  expect(guide(FLATCAR)).toMatch(
    /Flatcar:\n\n- containerd 2\.1, with `containerd\.service`\n- bash[^]*kvorum-download/,
  );
});

describe('a Kubernetes version that is newer than the library', () => {
  const codesOf = (version: string, props: Partial<KubeadmProps> = {}) =>
    findingsOf(clusterOf({ ...DEBIAN, kubernetesVersion: KubernetesVersion.of(version), ...props }).node.root)
      .map(({ code }) => code)
      .filter((code) => ['KV6512', 'KV1214'].includes(code))
      .sort();
  const extraArgs = { apiServer: { 'flag-of-tomorrow': 'true' } };

  it('gets one warning, and a known one gets none', () => {
    expect([codesOf('1.99.0'), codesOf('1.37.0')]).toEqual([['KV6512'], []]);
  });

  it('may have flags that are unknown to the library', () => {
    expect(codesOf('1.99.0', { extraArgs })).toEqual(['KV1214', 'KV6512']);
    expect(refusals(() => codesOf('1.37.0', { extraArgs }))).toHaveLength(1);
  });
});
