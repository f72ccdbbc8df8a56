/** The hosts of an imported cluster, and what they have joined with. */
import { join } from 'node:path';

import { plannedPod } from '../../lib/kubeadm/existing/planned-pod';
import { KubernetesVersion } from '../../lib/kubeadm/facts/kubernetes-version';
import { Kubectl } from '../../lib/tools/system/kubectl';
import type { RawAnswer } from '../../lib/tools/system/kubectl';
import { kvorum } from '../cli/kvorum';
import { freshFolder, textsBelow } from '../support/folders';
import { d8, nodeObject, put, stream } from './samples';

const folder = freshFolder();
afterEach(() => jest.restoreAllMocks());

const API = 'kubeadm.k8s.io/v1beta4';
const CLUSTER = {
  apiVersion: API,
  kind: 'ClusterConfiguration',
  kubernetesVersion: 'v1.34.3',
  controlPlaneEndpoint: '10.0.0.5:6443',
};
const MASTERS = [1, 2, 3].map((i) => `--master=m${i}=10.0.0.${i}`);
const TAINT = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };
const CRIO = 'unix:///var/run/crio/crio.sock';
const inSystem = (kind: string, name: string) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'kube-system' },
});
const addressOf = (name: string): string => `10.0.${name.startsWith('m') ? 0 : 1}.${name.slice(1)}`;
const node = (name: string, taints: readonly object[] = []) => ({
  ...nodeObject(name, addressOf(name), name.startsWith('m') ? { [TAINT.key]: '' } : {}),
  spec: { taints },
});
const NODES = ['m1', 'm2', 'm3'].map((name) => node(name, [TAINT]));

function imported(name: string, args: readonly string[]) {
  const into = join(folder(), name, 'prod');
  const { out, err } = kvorum('import', '--json', '--into', into, ...args);
  expect(err).toBe('');
  const { obstacle, notes, variables, kept } = JSON.parse(out);
  expect(obstacle).toBeUndefined();
  const project = textsBelow(into);
  return { notes: notes.join('\n'), variables, kept, project, program: project['cluster.ts']!.replace(/\s+/g, ' ') };
}

const fromFiles = (objects: readonly object[], ...args: readonly string[]) =>
  imported('files', [put(join(folder(), 'old'), { 'a.yaml': stream(...objects) }), ...args]);

/** A kubelet with the flags of kubeadm, and some more. */
const kubelet =
  (flagsOf: (name: string) => readonly string[] = () => [], socket = 'unix:///run/containerd/containerd.sock') =>
  (name: string, path: string): RawAnswer => ({
    text:
      path === 'configz'
        ? JSON.stringify({ kubeletconfig: { containerRuntimeEndpoint: socket } })
        : [
            '/usr/bin/kubelet',
            '--config=/var/lib/kubelet/config.yaml',
            `--hostname-override=${name}`,
            ...flagsOf(name),
          ].join('\0'),
  });

function fromCluster(objects: readonly object[], answer = kubelet(), ...args: readonly string[]) {
  const all: any[] = [
    ...objects,
    { ...inSystem('ConfigMap', 'kubeadm-config'), data: { ClusterConfiguration: stream(CLUSTER) } },
  ];
  jest.spyOn(Kubectl.prototype, 'get').mockImplementation(({ resource, names }) => ({
    objects: all.filter(
      ({ kind, metadata }) =>
        [kind, `${kind.toLowerCase()}s`].includes(resource) && (names?.includes(metadata.name) ?? true),
    ),
  }));
  const getRaw = jest.spyOn(Kubectl.prototype, 'getRaw').mockImplementation((url) => {
    const [, name, path] = /^\/api\/v1\/nodes\/(\w+)\/proxy\/(configz|debug\/pprof\/cmdline)$/.exec(url)!;
    return answer(name!, path!);
  });
  return { ...imported('live', ['--context=prod', ...args]), requests: getRaw.mock.calls.map(([url]) => url) };
}

function editedEtcd(host: string, name: string): object {
  const command = ['etcd', `--name=${host}`, `--advertise-client-urls=https://${addressOf(host)}:2379`];
  const pod: any = plannedPod({ spec: { containers: [{ command }] } }, CLUSTER, KubernetesVersion.of('1.34.3'));
  pod.spec.containers[0].command.push('--quota-backend-bytes=4294967296');
  pod.spec.volumes.find((volume: any) => volume.name === 'etcd-data').hostPath.path = '/var/lib/etcd-restored';
  const head = inSystem('Pod', name);
  return JSON.parse(JSON.stringify({ ...head, ...pod, metadata: { ...pod.metadata, ...head.metadata } }));
}

it('reports neither the probes that follow an imported flag, nor the hashes of mirror Pods', () => {
  const pods = ['m1', 'm2', 'm3'].map((host) => {
    const text = JSON.stringify(editedEtcd(host, `etcd-${host}`));
    const pod = JSON.parse(text.replace('http://127.0.0.1:2381', 'http://0.0.0.0:2381'));
    pod.metadata.annotations['kubernetes.io/config.mirror'] = '9f86d081884c7d659a2feaa0c55ad015';
    return pod;
  });
  const { program, notes, kept } = fromCluster([...NODES, ...pods]);
  expect(program).toContain('0.0.0.0:2381');
  expect(notes).not.toContain('edits');
  expect(kept).toEqual([]);
});

it('records no unsaved edits for a cluster without any', () => {
  expect(fromCluster(NODES).project['kvorum.lock.json']).not.toContain('unsavedEdits');
});

it.each(['v1beta3', 'v1beta4'])('%s files and the cluster give the same program and lock', (version) => {
  const ofWorker = [
    { key: 'gpu', value: 'a', effect: 'NoSchedule' },
    { key: 'node.cilium.io/agent-not-ready', effect: 'NoExecute' },
  ];
  const document = (kind: string, host: string, taints: readonly object[], more: object) => {
    const flags = { v: '2', 'node-ip': addressOf(host), 'max-pods': '200' };
    const kubeletExtraArgs =
      version === 'v1beta3' ? flags : Object.entries(flags).map(([name, value]) => ({ name, value }));
    const nodeRegistration = { criSocket: '/var/run/crio/crio.sock', kubeletExtraArgs, taints };
    return { apiVersion: `kubeadm.k8s.io/${version}`, kind, nodeRegistration, ...more };
  };
  const [token, certificateKey] = ['marked.0123456789abcdef', 'c0de'.repeat(16)];
  const masters = ['m1', 'm2', 'm3'];
  const files = fromFiles(
    [
      CLUSTER,
      document('InitConfiguration', 'm1', [], { bootstrapTokens: [{ token }], certificateKey }),
      document('JoinConfiguration', 'm2', [], { controlPlane: { certificateKey } }),
      document('JoinConfiguration', 'w1', ofWorker, { discovery: { bootstrapToken: { token } } }),
      ...masters.map((host) => editedEtcd(host, 'etcd')),
      inSystem('Pod', 'kube-vip'),
    ],
    ...MASTERS,
    '--worker=w1=10.0.1.1',
  );
  const live = fromCluster(
    [
      ...masters.flatMap((host) => [node(host), editedEtcd(host, `etcd-${host}`)]),
      node('w1', [{ key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' }, ofWorker[0]!]),
    ],
    kubelet(
      (name) => [
        ...['--max-pods', '200', `--node-ip=${addressOf(name)}`, '-v=2'],
        ...(name === 'w1' ? ['--register-with-taints=gpu=a:NoSchedule,node.cilium.io/agent-not-ready:NoExecute'] : []),
      ],
      CRIO,
    ),
  );
  for (const file of ['cluster.ts', 'kvorum.lock.json']) expect(live.project[file]).toBe(files.project[file]);
  expect(live.program).toContain(
    `masters: { nodeIp: true, criSocket: '${CRIO}', kubeletExtraArgs: { 'max-pods': '200', v: '2' }, taints: []`,
  );
  expect(live.program).toMatch(/etcd-restored.*4294967296.*workers: \{ nodeIp.*gpu.*agent-not-ready/);
  expect(live.notes + files.notes).not.toMatch(/nodeRegistration|worker|Nodes|edits/);
  expect(JSON.parse(live.project['kvorum.lock.json']!).clusters.prod.fields['kubeadm unsavedEdits'].value).toBe(2);
  expect(files.variables).toEqual({});
  expect(JSON.stringify(files.project)).not.toMatch(/marked\.|c0dec0de/);
});

describe('nodeRegistration', () => {
  it('is left out if the hosts have the defaults', () => {
    const { program, notes } = fromCluster([...NODES, node('w1')]);
    expect([program.includes('nodeRegistration'), notes]).toEqual([false, '']);
  });

  it.each<[string, (name: string) => readonly string[]]>([
    ['--v (only m2)', (name) => (name === 'm2' ? ['--v=4'] : [])],
    ['--v (the values differ)', (name) => [`--v=${name.slice(1)}`]],
    ['--provider-id (specific to a host)', () => ['--provider-id=metal://a']],
    ['--address (specific to a host)', (name) => [`--address=${addressOf(name)}`]],
    ['--node-ip (dual stack)', (name) => [`--node-ip=${addressOf(name)},fd00::1`]],
    ["--node-ip (not the host's address", () => ['--node-ip=192.168.0.1']],
    ['--manifest-url (holds a secret)', () => ['--manifest-url=https://me:hunter22@example.org']],
    ['--root-dir (has a placeholder)', () => ['--root-dir=${ROOT}']],
    ['--Odd (not a supported value)', () => ['--Odd=1']],
  ])('lacks %s', (note, flags) => {
    const { program, notes } = fromCluster(NODES, kubelet(flags));
    expect(notes).toContain(note);
    expect(program).not.toContain('nodeRegistration');
  });

  it('keeps the control plane taint if one master has it', () => {
    const { program, notes } = fromCluster([NODES[0]!, node('m2'), node('m3', [{ key: 'a', effect: 'NoExecute' }])]);
    expect(program).not.toContain('taints');
    expect(notes).toMatch(/unlike m2, m3[^]*taint a:NoExecute \(only m3\)/);
  });

  it.each<[string, RawAnswer, string]>([
    ['you may not get nodes/proxy (m1, m2, m3)', { reason: 'Error from server (Forbidden): no' }, '1'],
    ['not a kubelet command line', { text: '<html>\0--v=9' }, '1'],
    ['configz shows no CRI socket', { text: 'kubelet\0--v=9' }, '9'],
  ])('comes from files where the cluster does not show it: %s', (note, answer, level) => {
    const nodeRegistration = { kubeletExtraArgs: [{ name: 'v', value: '1' }], ignorePreflightErrors: ['Swap'] };
    const old = put(join(folder(), 'old'), {
      'a.yaml': stream({ apiVersion: API, kind: 'InitConfiguration', nodeRegistration }),
    });
    const { program, notes } = fromCluster(NODES, () => answer, old);
    expect(notes).toContain(note);
    expect(program).toContain(`kubeletExtraArgs: { v: '${level}' }, ignorePreflightErrors: ['Swap']`);
  });

  it.each([
    [26, kubelet()],
    [6, () => ({ reason: 'there was no answer within 10 s' })],
  ])('takes %d requests in a large cluster, and none to a Node that is down', (count, answer) => {
    const workers = Array.from({ length: 40 }, (_, i) => node(`w${i + 1}`));
    Object.assign(workers[0]!.status, { conditions: [{ type: 'Ready', status: 'Unknown' }] });
    const { requests, notes } = fromCluster([...NODES, ...workers], answer);
    expect(requests).toHaveLength(count);
    expect(requests.join()).not.toContain('/w1/');
    expect(notes).toMatch(/not Ready \(w1\); only 10 Nodes of each role/);
  });
});

describe('workers', () => {
  it('are reported as missing', () => {
    expect(fromFiles([CLUSTER], ...MASTERS).notes).toMatch(/no workers.*--worker[^]*flags of the masters are unknown/);
  });

  it('come from the Nodes and from --worker, and the other Nodes are named', () => {
    const nodes = [...NODES, node('w1'), node('w2'), nodeObject('w3', 'fd00::3', {})];
    const { program, notes } = fromCluster(nodes, kubelet(), '--worker=w2=10.0.2.2', '--worker=w4=10.0.1.4');
    expect(program.match(/10\.0\.[12]\.\d/g)).toEqual(['10.0.1.1', '10.0.2.2', '10.0.1.4']);
    expect(notes).toMatch(/does not list as hosts: w3\.\n.*no Node named w4\./);
  });

  it.each(['w1', 'm1=10.0.1.1', 'w1=10.0.0.1'])('cannot be %s', (worker) => {
    const result = kvorum('import', folder(), ...MASTERS, '--worker', worker);
    expect(result).toMatchObject({ code: 64, err: expect.stringContaining('--worker') });
  });

  it.each([
    [['web'], 'web'],
    [['web', 'worker'], 'worker'],
    [['web', 'db'], undefined],
  ])('of Deckhouse with the groups %j are in %s', (names, group) => {
    const groups = names.map((name) => d8('v1', 'NodeGroup', name, { nodeType: 'Static' }));
    const { program, notes } = fromFiles(groups, ...MASTERS, '--worker=w1=10.0.1.1');
    expect(/'10.0.1.1', bootstrapped: true, group: '(\w+)'/.exec(program)?.[1]).toBe(group);
    expect(notes.includes('lacks w1 from --worker')).toBe(group === undefined);
  });
});
