import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';
import { ClusterApp } from 'kvorum';
import { ClusterNetwork, ContainerRuntime, KubernetesPrograms } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import selectConfig from '../../../lib/kubeadm/props/runtime/select-containerd-config.sh';
import { freshFolder } from '../../support/folders';
import { debianCluster } from '../debian-cluster';

const folder = freshFolder();
const FLATCAR = MachineOs.flatcar({ release: '4230.2.0' });

function render(...[props, hosts]: [Parameters<typeof debianCluster>[1]?, Parameters<typeof debianCluster>[2]?]) {
  const app = ClusterApp.forTesting();
  debianCluster(app, props, hosts);
  return new Map(app.render().map(({ path, text }) => [path, text]));
}

it('each host gets an installer with its packages, and only masters get the keys', () => {
  const files = render();
  const [master, worker] = ['m1', 'w1'].map((host) => files.get(`lab/hosts/${host}/install.sh`));
  expect(master).toContain(
    'packages=(haproxy keepalived containerd containernetworking-plugins ca-certificates curl openssl conntrack iptables)',
  );
  expect(worker).toContain(
    'packages=(haproxy containerd containernetworking-plugins ca-certificates curl openssl conntrack iptables)',
  );
  expect(worker).toContain('arm64 https://dl.k8s.io/release/v1.34.3/bin/linux/arm64/kubelet published');
  expect([master, worker].map((text) => text?.includes('pki/ca.key'))).toEqual([true, false]);
  expect(
    [...files].filter(([path, text]) => !path.endsWith('.json') && text.includes('Ignition')).map(([path]) => path),
  ).toEqual([]);
  expect(files.get('lab/runbooks/replace-master.md')).toContain('"$installer" --runbook-step join');
});

it("the user's checksums and the runtime's proxy reach the installer", () => {
  const amd64 = { kubeadm: 'a'.repeat(64), kubelet: 'b'.repeat(64), kubectl: 'c'.repeat(64) };
  const script = render({
    programs: KubernetesPrograms.release({ mirror: 'https://mirror.example.org/k8s/', amd64 }),
    runtime: ContainerRuntime.containerdPackage({ proxy: { url: 'http://proxy.example.org:3128' } }),
  }).get('lab/hosts/w1/install.sh');
  expect(script).toContain(
    `amd64 https://mirror.example.org/k8s/v1.34.3/bin/linux/amd64/kubelet sha256-${amd64.kubelet}`,
  );
  expect(script).toMatch(/^export http_proxy=http:\/\/proxy.example.org:3128 .*no_proxy='localhost,.*10\.77\.0\.11/m);
  expect(() => KubernetesPrograms.release({ mirror: 'https://user:password@mirror.example.org' })).toThrow(
    'without credentials',
  );
});

it('packages and releases are errors on a system with Ignition', () => {
  expect(() => render({}, { os: FLATCAR })).toThrow(
    /KV5651 .*BalancerPrograms.packages[^]*containerdPackage[^]*KubernetesPrograms.release/,
  );
});

it('hosts with and without an installer cannot be mixed', () => {
  const worker = (os: MachineOs) => ({ workers: [{ name: 'w1', address: '10.77.0.21', os }] });
  expect(() => render({}, worker(FLATCAR))).toThrow(/KV6633 .*w1 boots from an Ignition config/);
  expect(render({}, worker(MachineOs.ubuntu({ release: '24.04' }))).get('lab/apply.sh')).toMatch(
    /\[m3\]=0 \[w1\]=1[^]*expected_system='debian 13'[^]*expected_system='ubuntu 24.04'/,
  );
});

it.each([
  ['containerd github.com/containerd/containerd 1.6.20~ds1 1.6.20~ds1-1+b1', '1'],
  ['containerd github.com/containerd/containerd/v2 v2.0.7 4ac6c20', '2.0'],
  ['containerd github.com/containerd/containerd/v2 2.2.1 ', '2'],
])('"%s" gets the config %s', (version, expected) => {
  mkdirSync(join(folder(), 'etc/kvorum/containerd'), { recursive: true });
  for (const name of ['1', '2.0', '2'])
    writeFileSync(join(folder(), `etc/kvorum/containerd/config-${name}.toml`), name);
  const input = `containerd() { echo '${version}'; }\n${selectConfig.replace(/(?<=[ "])\/(?=etc|opt|usr)/g, `${folder()}/`)}`;
  expect(spawnSync('sh', { input, encoding: 'utf8' })).toMatchObject({ status: 0, stderr: '' });
  expect(readFileSync(join(folder(), 'etc/containerd/config.toml'), 'utf8')).toBe(expected);
});

it("flannel has the program's Pod network, and its images are listed", () => {
  const network = ClusterNetwork.flannel({
    podSubnet: '10.112.0.0/16',
    backend: 'host-gw',
    image: 'registry.example.org/flannel:v0.28.10',
  });
  const objects = loadAll(network.text!) as { kind: string; data?: Record<string, string> }[];
  const config = objects.find(({ kind }) => kind === 'ConfigMap')!.data!['net-conf.json']!;
  expect(JSON.parse(config)).toEqual({ Network: '10.112.0.0/16', Backend: { Type: 'host-gw' } });
  const files = render({ network });
  expect(files.get('lab/hosts/m1/kubeadm.yaml')).toContain('podSubnet: 10.112.0.0/16');
  expect(files.get('lab/images.txt')).toMatch(
    /flannel-cni-plugin:v1\.9\.1-flannel3\n[^]*registry\.example\.org\/flannel:v0\.28\.10\n/,
  );
  expect(() => ClusterNetwork.flannel({ podSubnet: '10.244.0.0' })).toThrow('podSubnet');
});
