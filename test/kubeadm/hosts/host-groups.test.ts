/** Groups of hosts in a kubeadm cluster, and the containerd settings of hosts. */
import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import type { ExistingHostsProps, ExistingWorker, KubeadmHostGroup } from 'kvorum';
import { ContainerRuntime } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';

import type { Program } from '../../cluster/changed-programs';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { textOf, unitOf } from '../../machine/machines';
import { codesOf, refusals } from '../../support/errors';
import { foundOf } from '../../support/findings';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { cluster as cloudCluster, PROPS } from '../../yandex/cloud-cluster';
import { hosts, kubeadm, lab, MASTERS } from '../clusters';
import { debianCluster } from '../debian-cluster';

silentStderr();
const folder = freshFolder();
const CONFIG = '/etc/kvorum/containerd/config-1.toml';
const PLAIN = { name: 'w1', address: '10.77.0.21' };
const MEMBER = { name: 'gpu-0', address: '10.77.0.30', group: 'gpu' };
const GPU: KubeadmHostGroup = {
  labels: { gpu: 'a100' },
  taints: [{ key: 'gpu', value: 'true', effect: 'NoSchedule' }],
  kubelet: { maxPods: 30 },
  packages: ['nvidia-container-toolkit'],
  containerd: { runtimes: { nvidia: { binary: '/usr/bin/nvidia-container-runtime' } }, dataDirectory: '/data/cri' },
};

function withGroup(gpu: object, own: Partial<ExistingWorker> = {}): Partial<ExistingHostsProps> {
  return { workers: [PLAIN, { ...MEMBER, ...own }], groups: { gpu } };
}
const clusterOf = (change: Partial<ExistingHostsProps>, props: Partial<KubeadmProps> = {}): MultiMasterCluster =>
  debianCluster(ClusterApp.forTesting(), props, change);

describe('the options of a group', () => {
  test('reach its hosts', () => {
    const config = clusterOf(withGroup(GPU)).machine('gpu-0').toButane();
    expect(textOf(config, '/etc/kvorum/kubeadm.yaml')).toMatch(/key: gpu[^]*value: gpu=a100/);
    expect(textOf(config, '/etc/kvorum/patches/kubeletconfiguration-settings+merge.json')).toContain('"maxPods": 30');
    expect(textOf(config, '/etc/kvorum/installer/packages/nvidia-container-toolkit')).toBe('');
    for (const format of ['1', '2.0', '2']) {
      expect(textOf(config, `/etc/kvorum/containerd/config-${format}.toml`)).toMatch(
        /^root = "\/data\/cri"$[^]*runtimes\.nvidia\.options\]\nSystemdCgroup = true\nBinaryName/m,
      );
    }
    expect(JSON.stringify(unitOf(config, 'containerd.service'))).toContain('RequiresMountsFor=/data/cri');
  });

  test('leave other hosts as they are', () => {
    const [plain, grouped] = [{ workers: [PLAIN, MEMBER] }, withGroup(GPU)].map((change) => clusterOf(change));
    for (const name of ['m2', 'w1']) expect(grouped!.machine(name).toButane()).toEqual(plain!.machine(name).toButane());
    expect(textOf(plain!.machine('gpu-0').toButane(), CONFIG)).not.toContain('imports');
  });

  test("are merged with a host's own, whose values win", () => {
    const own: Partial<ExistingWorker> = {
      labels: { gpu: 'h100' },
      taints: [{ key: 'gpu', value: 'own', effect: 'NoSchedule' }],
      kubelet: { podPidsLimit: 4096 },
      packages: ['runsc'],
      containerd: { runtimes: { gvisor: { type: 'io.containerd.runsc.v1' } } },
    };
    const text = JSON.stringify(clusterOf(withGroup(GPU, own)).machine('gpu-0').toButane());
    const expected = ['gpu=h100', 'value: own', 'maxPods', 'podPidsLimit', 'packages/runsc', 'packages/nvidia'];
    for (const part of [...expected, 'runtimes.nvidia', 'runtimes.gvisor']) expect(text).toContain(part);
    expect(text).not.toMatch(/a100|value: \\"true/);
  });

  test.each<readonly [object, string, string]>([
    [{ disruptions: { approvalMode: 'Manual' } }, 'KV1201', 'disruptions'],
    [{ joinBy: 'script' }, 'KV1201', 'joinBy'],
    [{ kubelet: { rootDir: '/data' } }, 'KV1201', 'kubelet.rootDir'],
    [{ packages: ['a; reboot'] }, 'KV12', 'packages[0]'],
    [{ taints: [...GPU.taints!, ...GPU.taints!] }, 'KV2004', 'taints'],
    [{ containerd: { defaultRuntime: 'nvidia' } }, 'KV6638', 'containerd.defaultRuntime'],
    [{ containerd: { config: { root: '/data' } } }, 'KV6638', 'containerd.config.root'],
    [{ containerd: { config: { disabled_plugins: [null] } } }, 'KV1203', 'containerd.config.disabled_plugins[0]'],
    [
      { containerd: { runtimes: { a: { type: 'io.containerd.runsc.v1', binary: '/a' } } } },
      'KV6638',
      'containerd.runtimes.a.binary',
    ],
  ])('%j is rejected', (group, code, property) => {
    const errors = refusals(() => clusterOf(withGroup(group)));
    expect(errors).toEqual([expect.stringContaining(code)]);
    expect(errors[0]).toContain(`infrastructure.groups.gpu.${property}`);
  });

  test.each([
    [{ containerd: {} }, 'KV6638'],
    [{ packages: ['runsc'] }, 'KV5651'],
  ])('%j is rejected with CRI-O and Ignition', (group, code) => {
    const app = ClusterApp.forTesting();
    const synth = (): void => {
      lab(app, kubeadm(), { infrastructure: hosts(withGroup(group)) });
      app.synth();
    };
    expect(synth).toThrow(code);
  });

  test.each([
    withGroup({ packages: ['runsc'] }),
    withGroup({ containerd: {} }),
    withGroup({}, { packages: ['runsc'] }),
    withGroup({}, { containerd: {} }),
  ])('Deckhouse rejects those of kubeadm: %#', (change) => {
    const infrastructure = new ExistingHosts({ masters: MASTERS, ...change });
    const create = (): unknown => new MultiMasterCluster(ClusterApp.forTesting(), 'a', { replicas: 3, infrastructure });
    expect(create).toThrow(/packages|containerd/);
  });
});

test.each([
  ['1.7.28', { 'io.containerd.grpc.v1.cri': { enable_cdi: true } }, []],
  ['1.7.28', { 'io.containerd.cri.v1.runtime': { enable_cdi: true } }, ['KV6638']],
  ['2.1.4', { 'io.containerd.grpc.v1.cri': { enable_cdi: true } }, ['KV6638']],
  ['2.1.4', { 'io.containerd.grpc.v1.cri': { stream_idle_timeout: '1h' } }, []],
  ['2.1.4', { 'io.containerd.cri.v1.runtime': { enable_cdi: true } }, []],
])('containerd %s with the plugins %j gives the errors %j', (version, plugins, codes) => {
  const runtime = ContainerRuntime.containerd({ version });
  expect(codesOf(() => clusterOf(withGroup({ containerd: { config: { plugins } } }), { runtime }))).toEqual(codes);
});

test('in Yandex Cloud, the workers take the same options', () => {
  const workers = { ...PROPS.workers!, nodeLabels: GPU.labels, kubelet: GPU.kubelet };
  const cluster = cloudCluster(ClusterApp.forTesting(), { workers });
  const [worker, master] = ['worker-1', 'master-1'].map((name) => JSON.stringify(cluster.machine(name).toButane()));
  expect(worker).toMatch(/maxPods[^]*gpu=a100/);
  expect(master).not.toMatch(/maxPods|a100/);
});

describe("the program's own containerd files", () => {
  const DROP_IN = '/etc/containerd/conf.d/own.toml';
  const OF_CRI = 'version = 2\n[plugins."io.containerd.grpc.v1.cri"]\nenable_cdi = true\n';
  const download = { version: '2.1.4' };
  const runtime = ContainerRuntime.containerdRelease({ containerd: download, runc: download, cniPlugins: download });

  test.each<readonly [string, string, string, Partial<KubeadmProps>, readonly string[]]>([
    ['w1', '/etc/containerd/config.toml', 'version = 2\n', {}, ['KV6639']],
    ['w1', DROP_IN, 'version = 2\n', {}, ['KV6640']],
    ['gpu-0', DROP_IN, 'version = 2\n', {}, []],
    ['gpu-0', DROP_IN, OF_CRI, {}, ['KV6641']],
    ['gpu-0', DROP_IN, OF_CRI, { runtime }, []],
  ])('%s %s: case %#', (host, path, contents, props, expected) => {
    const app = ClusterApp.forTesting();
    debianCluster(app, props, withGroup({ containerd: {} }))
      .machine(host)
      .addFile({ path, contents });
    expect(['KV6639', 'KV6640', 'KV6641'].filter((code) => foundOf(app, code).length > 0)).toEqual(expected);
  });
});

describe('in a running cluster', () => {
  const program =
    (change: Partial<ExistingHostsProps>): Program =>
    (app) =>
      void debianCluster(app, { phase: 'steady', hostsFile: 'masters' }, change);
  const change = (to: Partial<ExistingHostsProps>, from = withGroup(GPU)) =>
    changed(program(to), adopted(program(from), folder()));
  const nodeRows = ({ app }: { readonly app: ClusterApp }): readonly string[] => {
    const { changes } = JSON.parse(outputOf(app, 'lab/plan.json')) as { changes: Record<string, string>[] };
    return changes
      .filter(({ delivery }) => delivery === 'node')
      .map(({ subject, property, before, after }) => `${subject} ${property}: ${before} -> ${after}`);
  };

  test('apply.sh delivers kubelet settings, packages and runtimes to the hosts of the group', () => {
    const containerd = { ...GPU.containerd, defaultRuntime: 'nvidia' };
    const { text } = change(withGroup({ ...GPU, kubelet: { maxPods: 40 }, packages: ['runsc'], containerd }));
    expect(text).toMatch(/machine gpu-0 .*updates hosts over SSH.*config-1\.toml.*packages\/runsc.*settings\+merge/);
    expect(text).not.toMatch(/\b(?:w1|m1|kubectl)\b/);
  });

  test('labels and taints are delivered to the Node', () => {
    const result = change(withGroup({ ...GPU, labels: { accelerator: 'a100' } }));
    expect(nodeRows(result)).toEqual(['machine gpu-0 labels: gpu=a100 -> accelerator=a100']);
  });

  test('so are those of a host outside a group', () => {
    const alone = change(
      { workers: [{ ...PLAIN, labels: { tier: 'gold' } }] },
      { workers: [{ ...PLAIN, taints: [{ key: 'reserved', effect: 'NoSchedule' }] }] },
    );
    expect(nodeRows(alone)).toEqual(['machine w1 labels:  -> tier=gold', 'machine w1 taints: reserved:NoSchedule -> ']);
  });

  test.each([
    ['NoExecute', true],
    ['NoSchedule', false],
  ] as const)('the plan says whether a new taint evicts Pods: %s', (effect, evicts) => {
    const { text } = change(withGroup({ ...GPU, taints: [{ key: 'new', effect }] }));
    expect(text.includes(`Pods that do not tolerate new:${effect} are evicted`)).toBe(evicts);
  });

  test('a host that leaves its group keeps its own labels', () => {
    const labels = { rack: 'a' };
    const result = change({ workers: [PLAIN, { ...MEMBER, labels }] }, withGroup({ labels: GPU.labels }, { labels }));
    expect(nodeRows(result)).toEqual(['machine gpu-0 labels: gpu=a100,rack=a -> rack=a']);
  });

  test('a running host that enters a group needs its labels', () => {
    const result = change(withGroup({ labels: GPU.labels }), { workers: [PLAIN, MEMBER] });
    expect(nodeRows(result)).toEqual(['machine gpu-0 labels:  -> gpu=a100']);
  });

  test('a new host gets everything when it joins', () => {
    const result = change(withGroup(GPU), { workers: [PLAIN] });
    expect([result.code, nodeRows(result)]).toEqual([2, []]);
  });

  test.each([
    ['changed', withGroup({ containerd: { dataDirectory: '/srv/cri' } }), withGroup(GPU)],
    ['removed', withGroup({}), withGroup(GPU)],
    ['added', withGroup(GPU), { workers: [PLAIN, MEMBER] }],
  ])('a data folder cannot be %s', (_, to, from) => {
    expect(change(to, from)).toMatchObject({ code: 1, text: expect.stringContaining('lose its running containers') });
  });

  test('the default data folder can be written out', () => {
    expect(change(withGroup({ containerd: { dataDirectory: '/var/lib/containerd' } }), withGroup({})).code).toBe(2);
  });
});
