import { DeckhouseRelease } from 'kvorum/deckhouse';
import { ClusterNetwork, ContainerRuntime, KubernetesVersion } from 'kvorum/kubeadm';

import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import type { Program } from './changed-programs';
import { adopted, changed } from './changed-programs';
import { inCloud, ofKubeadm, onHosts, workersOf } from './deployed-programs';

const folder = freshFolder();
silentStderr();

/** The name of a change, the program before and after, the exit code of `kvorum plan`, and what is said. */
type Row = readonly [string, Program, Program, 0 | 1 | 2 | 3, RegExp];

const group = (options: object): Program => onHosts({ group: options });
const install = (options: object): Program => onHosts({ deckhouse: { install: options } });
const apiserver = (options: object): Program => onHosts({ deckhouse: { controlPlaneManager: { apiserver: options } } });
const release = (version: string): Program => onHosts({ release: DeckhouseRelease.of(version) });
const version = (text: string): Program => ofKubeadm(3, { kubernetesVersion: KubernetesVersion.of(text) });
const selector = (name: string): object => ({ count: 0, labelSelector: { matchLabels: { group: name } } });
const master = (name: string, address: string): Program => ofKubeadm(3, {}, [{ name, address }]);

const NODES: readonly Row[] = [
  ['nothing', onHosts(), onHosts(), 0, /nothing changes[^]*The clusters match the program/],
  [
    'chaos',
    group({}),
    group({ chaos: { mode: 'DrainAndDelete' } }),
    2,
    /~ NodeGroup database +chaos.mode +none -> DrainAndDelete$/m,
  ],
  [
    'maxConcurrentDownloads',
    group({ cri: { type: 'Containerd' } }),
    group({ cri: { type: 'Containerd', containerd: { maxConcurrentDownloads: 5 } } }),
    2,
    /maxConcurrentDownloads +none -> 5 +restarts kubelet/,
  ],
  [
    'cri.type',
    group({ cri: { type: 'Containerd' } }),
    group({ cri: { type: 'ContainerdV2' } }),
    2,
    /cri.type +Containerd -> ContainerdV2 +drains nodes/,
  ],
  [
    'cri.type to NotManaged',
    group({ cri: { type: 'Containerd' } }),
    group({ cri: { type: 'NotManaged' } }),
    2,
    /cri.type +Containerd -> NotManaged$/m,
  ],
  [
    'disruptions',
    group({}),
    group({ disruptions: { approvalMode: 'Manual' } }),
    2,
    /disruptions.approvalMode +none -> Manual$/m,
  ],
  [
    'kubelet.maxPods',
    group({ kubelet: { maxPods: 110 } }),
    group({ kubelet: { maxPods: 120 } }),
    2,
    /kubelet.maxPods +110 -> 120 +restarts kubelet/,
  ],
  [
    'kubelet.rootDir',
    group({}),
    group({ kubelet: { rootDir: '/data/kubelet' } }),
    2,
    /kubelet.rootDir +none -> \/data\/kubelet +restarts kubelet/,
  ],
  [
    'a default that is written out',
    group({}),
    group({ kubelet: { rootDir: '/var/lib/kubelet' } }),
    2,
    /kubelet.rootDir +none -> \/var\/lib\/kubelet$/m,
  ],
  ['nodeTemplate', group({}), group({ labels: { tier: 'db' } }), 2, /nodeTemplate.labels.tier +none -> db$/m],
  [
    'a taint that evicts Pods',
    group({}),
    group({ taints: [{ key: 'dedicated.deckhouse.io', value: 'db', effect: 'NoExecute' }] }),
    2,
    /taints\[0\].effect +none -> NoExecute +Pods that do not tolerate the taint are evicted at once/,
  ],
  ['update.maxConcurrent', group({}), group({ update: { maxConcurrent: 2 } }), 2, /update.maxConcurrent +none -> 2$/m],
  ['nodeType', group({}), group({ nodeType: 'CloudStatic' }), 1, /KV8511.*nodeType Static -> CloudStatic/],
  ['the selector of machines', group(selector('a')), group(selector('b')), 1, /KV8511.*labelSelector/],
  [
    'a first selector',
    group({ count: 0, labelSelector: {} }),
    group({ count: 0, labelSelector: {} }),
    0,
    /nothing changes/,
  ],
  ['a new group', onHosts({ group: false }), onHosts(), 2, /\+ NodeGroup database$/m],
  [
    'a group less',
    onHosts(),
    onHosts({ group: false }),
    2,
    /- NodeGroup database +apply does not delete it: run `kubectl delete nodegroup database`$/m,
  ],
  [
    'internalNetworkCIDRs',
    onHosts({ deckhouse: { internalNetworkCIDRs: ['10.0.0.0/24'] } }),
    onHosts({ deckhouse: { internalNetworkCIDRs: ['10.0.0.0/23'] } }),
    2,
    /internalNetworkCIDRs.*restarts kubelet/,
  ],
];

const CLUSTER: readonly Row[] = [
  [
    'podSubnetCIDR',
    install({ podSubnetCIDR: '10.111.0.0/16' }),
    install({ podSubnetCIDR: '10.112.0.0/16' }),
    1,
    /KV8511 \[prod podSubnetCIDR\].*10.111.0.0\/16 -> 10.112.0.0\/16/,
  ],
  [
    'serviceSubnetCIDR',
    install({}),
    install({ serviceSubnetCIDR: '10.223.0.0/16' }),
    1,
    /KV8511 \[prod serviceSubnetCIDR\]/,
  ],
  [
    'podSubnetNodeCIDRPrefix',
    install({}),
    install({ podSubnetNodeCIDRPrefix: '25' }),
    1,
    /KV8511 \[prod podSubnetNodeCIDRPrefix\].*none -> 25/,
  ],
  [
    'defaultCRI',
    install({}),
    install({ defaultCRI: 'ContainerdV2' }),
    2,
    /defaultCRI +none -> ContainerdV2 +drains nodes/,
  ],
  ['clusterType', onHosts(), inCloud(), 1, /KV8511 \[prod clusterType\].*Static -> Cloud/],
  [
    'Kubernetes, one minor up',
    install({ kubernetesVersion: '1.32' }),
    install({ kubernetesVersion: '1.33' }),
    3,
    /1.32 -> 1.33 +needs a runbook: upgrade-kubernetes/,
  ],
  [
    'Kubernetes, two minors up',
    install({ kubernetesVersion: '1.32' }),
    install({ kubernetesVersion: '1.34' }),
    1,
    /KV8511.*1.32 -> 1.34[^]*1.33 comes first/,
  ],
  [
    'Kubernetes, down',
    install({ kubernetesVersion: '1.33' }),
    install({ kubernetesVersion: '1.32' }),
    1,
    /KV8511.*1.33 -> 1.32/,
  ],
  [
    'Kubernetes, from now on chosen by the release',
    install({ kubernetesVersion: '1.32' }),
    install({}),
    2,
    /1.32 -> Automatic +drains nodes/,
  ],
  [
    'the next release of Deckhouse',
    release('1.75'),
    release('1.76'),
    3,
    /release +1.75 -> 1.76 +needs a runbook: upgrade-deckhouse/,
  ],
  ['a release is skipped', release('1.74'), release('1.76'), 1, /KV8511[^]*1.75 comes first/],
  ['an older release', release('1.76'), release('1.75'), 1, /KV8511.*1.76 -> 1.75/],
  [
    'encryption goes on',
    apiserver({}),
    apiserver({ encryptionEnabled: true }),
    2,
    /encryptionEnabled +none -> true +restarts the control plane.*cannot be switched off again/,
  ],
  [
    'encryption goes off',
    apiserver({ encryptionEnabled: true }),
    apiserver({}),
    1,
    /KV8511.*encryptionEnabled true -> none/,
  ],
  [
    'names in the certificate',
    apiserver({}),
    apiserver({ certSANs: ['api.example.com'] }),
    2,
    /certSANs.*restarts the control plane/,
  ],
  [
    'when a node counts as failed',
    onHosts(),
    onHosts({ deckhouse: { controlPlaneManager: { nodeMonitorGracePeriodSeconds: 20 } } }),
    2,
    /nodeMonitorGracePeriodSeconds +none -> 20 +restarts the control plane.*kubelet restarts/,
  ],
  [
    'what the control plane requests',
    onHosts(),
    onHosts({ deckhouse: { global: { modules: { resourcesRequests: { controlPlane: { cpu: '2' } } } } } }),
    2,
    /controlPlane.cpu +none -> 2 +restarts the control plane/,
  ],
  [
    'the size of etcd',
    onHosts(),
    onHosts({ deckhouse: { controlPlaneManager: { etcd: { maxDbSize: 2 ** 32 } } } }),
    2,
    /maxDbSize.*restarts the control plane/,
  ],
  [
    'highAvailability alone',
    onHosts({ masters: 1 }),
    onHosts({ masters: 1, deckhouse: { global: { highAvailability: true } } }),
    2,
    /~ ModuleConfig global +highAvailability +false -> true\n1 ordinary/,
  ],
  [
    'another distribution',
    ofKubeadm(),
    (app) => void onHosts({ id: 'lab' })(app),
    1,
    /KV8511.*distribution kubeadm -> Deckhouse/,
  ],
];

const HOSTS: readonly Row[] = [
  [
    'three masters, then one',
    onHosts(),
    onHosts({ masters: 1 }),
    3,
    /masters +3 -> 1 +needs a runbook: scale-masters; spare members 1 -> 0/,
  ],
  [
    'masters that become workers',
    onHosts({ bootstrapped: 3 }),
    onHosts({
      masters: 1,
      workers: [
        { name: 'worker-0', address: '10.0.0.20' },
        { name: 'master-1', address: '10.0.0.11', bootstrapped: true },
      ],
    }),
    3,
    /host master-1 +role +master -> worker +held back until the runbook is done/,
  ],
  [
    'one master, then three',
    onHosts({ masters: 1 }),
    onHosts(),
    3,
    /masters +1 -> 3 +needs a runbook: scale-masters; spare members 0 -> 1/,
  ],
  ['three masters, then five', onHosts(), onHosts({ masters: 5 }), 3, /masters +3 -> 5.*spare members 1 -> 2/],
  [
    'one master, then two and an arbiter',
    onHosts({ masters: 1 }),
    onHosts({ masters: '2+arbiter' }),
    3,
    /masters +1 -> 2\+arbiter +needs a runbook: scale-masters; spare members 0 -> 1[^]*NodeGroup arbiter +held back/,
  ],
  [
    'two and an arbiter, then three masters',
    onHosts({ masters: '2+arbiter' }),
    onHosts(),
    3,
    /masters +2\+arbiter -> 3 +needs a runbook: scale-masters; spare members 1 -> 1[^]*StaticInstance arbiter-0 +held back/,
  ],
  [
    'another address of the arbiter',
    onHosts({ masters: '2+arbiter' }),
    onHosts({ masters: '2+arbiter', arbiter: '10.0.0.31' }),
    1,
    /KV8511.*StaticInstance arbiter-0 address 10.0.0.30 -> 10.0.0.31/,
  ],
  [
    'the address of a StaticInstance',
    onHosts(),
    onHosts({ workers: [{ name: 'worker-0', address: '10.0.0.99' }] }),
    1,
    /KV8511.*StaticInstance worker-0 address 10.0.0.20 -> 10.0.0.99/,
  ],
  [
    'a worker more',
    onHosts(),
    onHosts({
      workers: [
        { name: 'worker-0', address: '10.0.0.20' },
        { name: 'worker-1', address: '10.0.0.21' },
      ],
    }),
    2,
    /NodeGroup worker +staticInstances.count +1 -> 2 +adds or removes nodes/,
  ],
  [
    'a worker less',
    onHosts({
      workers: [
        { name: 'worker-0', address: '10.0.0.20' },
        { name: 'worker-1', address: '10.0.0.21' },
      ],
    }),
    onHosts(),
    3,
    /> host worker-1 +needs a runbook: remove-nodes/,
  ],
  [
    'a worker less that somebody has set up',
    onHosts({ workers: [{ name: 'worker-1', address: '10.0.0.21', bootstrapped: true }] }),
    onHosts({ workers: [] }),
    3,
    /> host worker-1 +needs a runbook: remove-nodes/,
  ],
  [
    'a worker with another name',
    onHosts(),
    onHosts({ workers: [{ name: 'worker-7', address: '10.0.0.20' }] }),
    1,
    /KV8511 .*worker-0 -> worker-7\n.*a node cannot be renamed/,
  ],
  [
    'a node that gets a StaticInstance',
    onHosts({ workers: [{ name: 'worker-1', address: '10.0.0.21', bootstrapped: true }] }),
    onHosts({ workers: workersOf(2).slice(1) }),
    3,
    /> node worker-1 +needs a runbook: adopt-nodes\n +~ NodeGroup worker +held back/,
  ],
  ['kubeadm: three masters, then one', ofKubeadm(), ofKubeadm(1), 3, /masters +3 -> 1 +needs a runbook: scale-masters/],
  ['kubeadm: one master, then three', ofKubeadm(1), ofKubeadm(), 3, /masters +1 -> 3[^]*\+ machine master02/],
  [
    'kubeadm: the address of a master',
    ofKubeadm(),
    master('master02', '10.150.0.199'),
    3,
    /master master02 +address +10.150.0.162 -> 10.150.0.199 +needs a runbook: replace-master/,
  ],
];

const KUBEADM: readonly Row[] = [
  [
    'the next patch',
    version('1.36.2'),
    version('1.36.3'),
    3,
    /kubernetesVersion +1.36.2 -> 1.36.3 +needs a runbook: upgrade-kubernetes/,
  ],
  ['the next minor', version('1.35.0'), version('1.36.3'), 3, /1.35.0 -> 1.36.3 +needs a runbook: upgrade-kubernetes/],
  ['a minor is skipped', version('1.34.0'), version('1.36.3'), 1, /KV8511[^]*1.35 comes first/],
  ['an older patch', version('1.36.3'), version('1.36.2'), 1, /KV8511.*1.36.3 -> 1.36.2/],
  [
    'the network of the Pods',
    ofKubeadm(),
    ofKubeadm(3, { network: ClusterNetwork.manifest('/flannel.yml', { podSubnet: '10.245.0.0/16' }) }),
    1,
    /KV8511 \[lab network\]/,
  ],
  [
    'the network of the Services',
    ofKubeadm(),
    ofKubeadm(3, { serviceSubnet: '10.97.0.0/16' }),
    1,
    /KV8511 \[lab serviceSubnet\]/,
  ],
  [
    'the default network of the Services, written out',
    ofKubeadm(),
    ofKubeadm(3, { serviceSubnet: '10.96.0.0/12' }),
    0,
    /nothing changes/,
  ],
  ['the domain of the Services', ofKubeadm(), ofKubeadm(3, { dnsDomain: 'k8s.local' }), 1, /KV8511 \[lab dnsDomain\]/],
  [
    'the time until a silent node is given up',
    ofKubeadm(),
    ofKubeadm(3, { nodeFailure: { grace: '20s' } }),
    3,
    /nodeFailure.grace +none -> 20s +needs a runbook: reconfigure-control-plane/,
  ],
  [
    'a flag of the API server',
    ofKubeadm(3, { extraArgs: { apiServer: { 'event-ttl': '1h' } } }),
    ofKubeadm(3, { extraArgs: { apiServer: { 'event-ttl': '2h' } } }),
    3,
    /extraArgs.apiServer.*needs a runbook: reconfigure-control-plane/,
  ],
  [
    'the runtime of the machines',
    ofKubeadm(),
    ofKubeadm(3, {
      runtime: ContainerRuntime.crio({ mirrors: [{ registry: 'docker.io', mirror: 'registry.example.org' }] }),
    }),
    2,
    /machine master01 +existing machines are not changed/,
  ],
];

const MACHINE = { cores: 4, memory: 8192, imageID: 'fd80example0image000' };

const CLOUD: readonly Row[] = [
  ['masters of a cloud', inCloud(), inCloud({ masters: 1 }), 3, /masters +3 -> 1 +needs a runbook: scale-masters/],
  [
    'the network of the nodes',
    inCloud(),
    inCloud({ cloud: { nodeNetworkCIDR: '10.1.0.0/22' } }),
    1,
    /KV8511 \[prod nodeNetworkCIDR\]/,
  ],
  [
    'the cloud',
    inCloud(),
    inCloud({ cloud: { cloudID: 'b1g0example0cloud111' } }),
    1,
    /KV8511 \[prod provider.cloudID\]/,
  ],
  [
    'the folder',
    inCloud(),
    inCloud({ cloud: { folderID: 'b1g0example0folder11' } }),
    1,
    /KV8511 \[prod provider.folderID\]/,
  ],
  [
    'fewer zones, which move two masters',
    inCloud(),
    inCloud({ cloud: { zones: ['ru-central1-a', 'ru-central1-d'], masters: { instanceClass: MACHINE } } }),
    3,
    /> master prod-master-1 +zone +ru-central1-b -> ru-central1-d +needs a runbook: rebuild-masters\n +> master prod-master-2 +zone +ru-central1-d -> ru-central1-a +needs[^]* zones +- ru-central1-b /,
  ],
  [
    'a zone more, in which no master will be',
    inCloud({ release: '1.77' }),
    inCloud({
      cloud: { zones: ['ru-central1-a', 'ru-central1-b', 'ru-central1-d', 'ru-central1-e'] },
      release: '1.77',
    }),
    2,
    /zones +\+ ru-central1-e [^]*1 to make by hand/,
  ],
  [
    'the domain of the cluster',
    inCloud(),
    inCloud({ deckhouse: { install: { clusterDomain: 'corp.local' } } }),
    2,
    /ClusterConfiguration +clusterDomain +none -> corp.local +effect unknown/,
  ],
  ['the prefix', inCloud(), inCloud({ cloud: { prefix: 'other' } }), 1, /KV8511 \[prod cloud.prefix\]/],
  [
    'the cores of the masters',
    inCloud(),
    inCloud({ cloud: { masters: { instanceClass: { cores: 8, memory: 8192, imageID: 'fd80example0image000' } } } }),
    2,
    /instanceClass.cores +4 -> 8 +stops the machine, and starts it again/,
  ],
  [
    'a larger disk of etcd',
    inCloud(),
    inCloud({ cloud: { masters: { instanceClass: { ...MACHINE, etcdDiskSizeGb: 30 } } } }),
    2,
    /etcdDiskSizeGb +none -> 30 +by hand, in the cloud/,
  ],
  [
    'public addresses for masters to come',
    inCloud({ cloud: { masters: { instanceClass: { ...MACHINE, externalIPAddresses: ['Auto', 'Auto', 'Auto'] } } } }),
    inCloud({
      masters: 5,
      cloud: {
        masters: { instanceClass: { ...MACHINE, externalIPAddresses: ['Auto', 'Auto', 'Auto', 'Auto', 'Auto'] } },
      },
    }),
    3,
    /externalIPAddresses.* needs a runbook: scale-masters; the runbook sets them/,
  ],
  [
    'a public address that was Auto',
    inCloud({ cloud: { masters: { instanceClass: { ...MACHINE, externalIPAddresses: ['Auto', 'Auto', 'Auto'] } } } }),
    inCloud({
      cloud: { masters: { instanceClass: { ...MACHINE, externalIPAddresses: ['Auto', 'Auto', '198.51.100.5'] } } },
    }),
    2,
    /externalIPAddresses.*review before you apply; before Deckhouse 1.77.3/,
  ],
  [
    'the prefix of cloud machines',
    inCloud({ deckhouse: { nodeManager: { instancePrefix: 'old' } } }),
    inCloud({ deckhouse: { nodeManager: { instancePrefix: 'new' } } }),
    2,
    /instancePrefix +old -> new +replaces nodes/,
  ],
  [
    'the image of the masters',
    inCloud(),
    inCloud({ cloud: { masters: { instanceClass: { cores: 4, memory: 8192, imageID: 'fd80example0image111' } } } }),
    3,
    /imageID.*needs a runbook: rebuild-masters/,
  ],
  [
    'the cores of workers',
    inCloud(),
    inCloud({ machine: { cores: 16 } }),
    2,
    /YandexInstanceClass worker +cores +8 -> 16 +replaces nodes/,
  ],
  [
    'the traffic of workers',
    inCloud(),
    inCloud({ machine: { networkType: 'SoftwareAccelerated' } }),
    2,
    /YandexInstanceClass worker +networkType +none -> SoftwareAccelerated +existing machines are not changed/,
  ],
  [
    'the class of workers',
    inCloud(),
    inCloud({ otherClass: true }),
    2,
    /classReference.name +worker -> larger +replaces nodes/,
  ],
  ['maxSurgePerZone', inCloud(), inCloud({ maxSurgePerZone: 2 }), 2, /cloudInstances.maxSurgePerZone +1 -> 2$/m],
  ['the number of workers', inCloud(), inCloud({ minPerZone: 2 }), 2, /minPerZone +1 -> 2 +adds or removes nodes/],
];

describe('a change of the program', () => {
  it.each([...NODES, ...CLUSTER, ...HOSTS, ...KUBEADM, ...CLOUD])('%s', (_name, before, after, code, says) => {
    const result = changed(after, adopted(before, folder()));
    expect(result.text).toMatch(says);
    expect(result.code).toBe(code);
  });
});
