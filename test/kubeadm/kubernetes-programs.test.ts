import type { KubernetesDownloadProps } from 'kvorum/kubeadm';
import { KubernetesPrograms, KubernetesVersion } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import { codesFound, configWith, fileOf, machineWith, textOf, unitOf } from '../machine/machines';
import { refusals } from '../support/errors';

const version = KubernetesVersion.of('1.36.3');
const [a, b, c] = ['a', 'b', 'c'].map((digit) => digit.repeat(64)) as [string, string, string];
const sha256 = { kubeadm: a, kubelet: b, kubectl: c };
const baseUrl = 'https://mirror.lab.internal/v1.36.3/bin';
const bound = (programs: KubernetesPrograms, os = MachineOs.altContainer()) =>
  configWith(programs._parts(version), { os });
const flatcar = MachineOs.flatcar({ release: '4593.2.5' });
const LIST = '/etc/kvorum/downloads/kubernetes.list';

it('binaries in the OS image need only their unit', () => {
  const programs = KubernetesPrograms.inImage();
  expect(programs.directory).toBe('/usr/bin');
  const config = bound(programs);
  expect(config.storage?.files).toBeUndefined();
  expect(unitOf(config, 'kubelet.service')).toEqual({ name: 'kubelet.service', enabled: true });
});

it('downloaded binaries have hashes and a unit', () => {
  const programs = KubernetesPrograms.download({ baseUrl, sha256 });
  expect(programs.directory).toBe('/opt/bin');
  const config = bound(programs);
  expect(textOf(config, LIST)).toContain(`binary any /opt/bin/kubelet ${baseUrl}/kubelet ${b}\n`);
  expect(unitOf(config, 'kubelet.service')?.contents).toBe(`[Unit]
Description=The Kubernetes node agent
Wants=network-online.target
After=network-online.target
StartLimitIntervalSec=0
ConditionPathExists=/var/lib/kubelet/config.yaml

[Service]
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=/opt/bin/kubelet \\
  --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf \\
  --kubeconfig=/etc/kubernetes/kubelet.conf \\
  --config=/var/lib/kubelet/config.yaml \\
  $KUBELET_KUBEADM_ARGS \\
  $KUBELET_EXTRA_ARGS
Restart=always
RestartSec=10

[Install]
WantedBy=multi-user.target
`);
});

it('binaries can come as an image that is overlaid on /usr', () => {
  const programs = KubernetesPrograms.sysext({ url: 'https://mirror.lab.internal/kubernetes-v1.36.3.raw', sha256: a });
  expect(programs.directory).toBe('/usr/bin');
  const config = bound(programs);
  expect(textOf(config, LIST)).toBe(
    `extension any /opt/extensions/kubernetes.raw https://mirror.lab.internal/kubernetes-v1.36.3.raw ${a}\n`,
  );
  expect(unitOf(config, 'systemd-sysext.service')?.enabled).toBe(true);
  expect(unitOf(config, 'kubelet.service')?.contents).toContain('ExecStart=/usr/bin/kubelet ');
});

it.each([
  ['download', KubernetesPrograms.download({ baseUrl, sha256 })],
  ['sysext', KubernetesPrograms.sysext({ url: `${baseUrl}/kubernetes.raw`, sha256: a })],
  ['bakery', KubernetesPrograms.bakery()],
])('%s waits for the network, and the join waits for it', (_, programs) => {
  const config = bound(programs, flatcar);
  expect(config.storage?.files?.filter(({ contents }) => contents?.source !== undefined)).toEqual([]);
  const unit = unitOf(config, 'kvorum-download.service');
  expect(unit?.contents).toContain('After=network-online.target');
  expect(unit?.dropins?.[0]?.contents).toContain('Before=kubelet.service kvorum-init.service kvorum-join.service');
});

it.each([
  ['Ignition, for a scheme that curl lacks', 's3://bucket/bin', flatcar],
  ['the installer', baseUrl, MachineOs.debian({ release: '13' })],
])('binaries are fetched by %s', (_, url, os) => {
  const config = bound(KubernetesPrograms.download({ baseUrl: url, sha256 }), os);
  expect(fileOf(config, '/opt/bin/kubelet')).toMatchObject({
    mode: 0o755,
    contents: { source: `${url}/kubelet`, verification: { hash: `sha256-${b}` } },
  });
  expect(unitOf(config, 'kvorum-download.service')).toBeUndefined();
});

it("binaries come from Flatcar's bakery, with the user's checksum or the published one", () => {
  const release = 'https://github.com/flatcar/sysext-bakery/releases/download/kubernetes-v1.36.3';
  expect(textOf(bound(KubernetesPrograms.bakery({ sha256: { amd64: a } }), flatcar), LIST)).toBe(
    `extension amd64 /opt/extensions/kubernetes.raw ${release}/kubernetes-v1.36.3-x86-64.raw ${a}\n` +
      `extension arm64 /opt/extensions/kubernetes.raw ${release}/kubernetes-v1.36.3-arm64.raw ${release}/SHA256SUMS\n`,
  );
  const codes = (os: MachineOs) => codesFound(machineWith(KubernetesPrograms.bakery()._parts(version), { os }));
  expect([codes(flatcar), codes(MachineOs.altContainer())]).toEqual([[], ['KV5659']]);
});

it('binaries are labelled for SELinux on Fedora CoreOS only', () => {
  const unit = (os: MachineOs) =>
    unitOf(bound(KubernetesPrograms.download({ baseUrl, sha256 }), os), 'kubelet.service');
  expect(unit(MachineOs.fedoraCoreOs({ ignition: '2.20.0' }))?.contents).toContain(
    'ExecStartPre=-chcon --type=bin_t /opt/bin/kubeadm /opt/bin/kubelet /opt/bin/kubectl',
  );
  expect(unit(flatcar)?.contents).not.toContain('chcon');
});

it("binaries match the cluster's version", () => {
  const of = (url: string) => KubernetesPrograms.download({ baseUrl: url, sha256 });
  expect(refusals(() => of('https://m.lab/v1.35.4/bin')._parts(version))).toEqual(['KV6531 programs']);
  for (const url of ['https://m.lab/v1.36.3/bin/', 'https://10.1.36.2/kubernetes', 'https://m.lab/kubernetes']) {
    expect(refusals(() => of(url)._parts(version))).toEqual([]);
  }
});

it.each<[string, object, string[]]>([
  ['a hash that is short', { baseUrl, sha256: { ...sha256, kubectl: 'ab' } }, ['KV1206 sha256.kubectl']],
  ['a hash that is missing', { baseUrl, sha256: { kubeadm: a, kubelet: b } }, ['KV1202 sha256.kubectl']],
  ['a URL that nothing fetches', { baseUrl: 'ftp://x', sha256 }, ['KV5645 baseUrl']],
  ['an unknown prop', { baseUrl, sha256, version: '1' }, ['KV1201 version']],
])('rejects %s', (_, props, expected) => {
  expect(refusals(() => KubernetesPrograms.download(props as KubernetesDownloadProps))).toEqual(expected);
});

it('is recognized across copies of the library', () => {
  expect([KubernetesPrograms.inImage(), {}, null].map((x) => KubernetesPrograms.isKubernetesPrograms(x))).toEqual([
    ...[true, false, false],
  ]);
});
