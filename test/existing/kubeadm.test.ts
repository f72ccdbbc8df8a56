/** `check` and `import` on the files of kubeadm clusters. The conformance tests compare the rules with kubeadm. */
import { join } from 'node:path';

import { plannedPod } from '../../lib/kubeadm/existing/planned-pod';
import { KubernetesVersion } from '../../lib/kubeadm/facts/kubernetes-version';
import { kvorum } from '../cli/kvorum';
import type { Variant } from '../kubeadm/configuration-variants';
import { FAULTS, fileWith, VALID } from '../kubeadm/configuration-variants';
import { freshFolder, textsBelow } from '../support/folders';
import type { Files } from './samples';
import { put, stream } from './samples';

const folder = freshFolder();
const MASTERS = [1, 2, 3].map((i) => `--master=m${i}=10.0.0.1${i}`);
const CLUSTER = {
  ...{ apiVersion: 'kubeadm.k8s.io/v1beta4', kind: 'ClusterConfiguration' },
  ...{ kubernetesVersion: 'v1.34.3', controlPlaneEndpoint: '10.0.0.5:8443' },
};

function findings(files: Files): readonly { level: string; code: string; message: string }[] {
  return JSON.parse(kvorum('check', '--json', put(join(folder(), 'old'), files)).out);
}
const codes = (files: Files): readonly string[] => findings(files).map(({ level, code }) => `${level} ${code}`);
const codesWith = (...variants: readonly Variant[]): readonly string[] => codes({ 'a.yaml': fileWith(variants) });

function imported(files: Files, args = MASTERS) {
  const into = join(folder(), 'prod');
  const { out } = kvorum('import', '--json', '--into', into, put(join(folder(), 'old'), files), ...args);
  const { obstacle, notes } = JSON.parse(out);
  const project = textsBelow(into);
  return { obstacle, notes: notes.join('\n'), project, program: project['cluster.ts'] };
}

/** An unedited static Pod on the master with this number. */
function podOf(program: string, master: number, ...more: readonly string[]): any {
  const address = `10.0.0.1${master}`;
  const command = [program, `--name=m${master}`, `--advertise-client-urls=https://${address}:2379`];
  const pod: any = plannedPod({ spec: { containers: [{ command }] } }, CLUSTER, KubernetesVersion.of('1.34.3'));
  pod.spec.containers[0].command.push(...more);
  const metadata = { ...pod.metadata, name: program, namespace: 'kube-system' };
  return JSON.parse(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', ...pod, metadata }));
}

describe('a kubeadm file', () => {
  it.each(FAULTS.map((one) => [one]))('has a finding with %j', (fault) => {
    expect(codesWith(fault).join()).toMatch(/error|KV6950/);
  });

  it.each(VALID.map((one) => [one]))('has no error with %j', (variant) => {
    expect(codesWith(variant).join()).not.toMatch(/error|KV6950/);
  });

  it('has all its problems reported, even if a field has the wrong type', () => {
    const found = codesWith(
      ['cluster.dns', 7],
      ['cluster.controlPlaneEndpoint', 'https://a'],
      ['kubelet.maxPods', 'many'],
      ['kubelet.imageGCLowThresholdPercent', 90],
    );
    expect(found.filter((one) => !one.includes('KV9006')).sort()).toEqual([
      ...['error KV1203', 'error KV1203', 'error KV6634', 'warning KV6625'],
    ]);
  });

  it('does not have an invalid token repeated in a message', () => {
    const found = findings({ 'a.yaml': fileWith([['init.bootstrapTokens', [{ token: 'hunter22' }]]]) });
    expect(found.map(({ code }) => code)).toContain('KV6634');
    expect(JSON.stringify(found)).not.toContain('hunter22');
  });

  it.each([
    ['listen-client-urls', 'https://127.0.0.1:2379,https://10.0.0.11:2379', '10.0.0.5', ['error KV6636']],
    ['listen-metrics-urls', 'http://[fd00::11]:2381', '10.0.0.5', ['error KV6636']],
    ['listen-metrics-urls', 'http://0.0.0.0:2381,http://[::1]:2381', '10.0.0.5', []],
    ['listen-client-urls', 'https://10.0.0.11:2379', '', []],
  ])('with --%s=%s and the endpoint "%s" has %j', (name, value, controlPlaneEndpoint, expected) => {
    const etcd = { local: { extraArgs: [{ name, value }] } };
    expect(codes({ 'a.yaml': stream({ ...CLUSTER, controlPlaneEndpoint, etcd }) })).toEqual(expected);
  });
});

describe('static Pods', () => {
  const etcdPods = (more: (master: number) => readonly string[]): Files =>
    Object.fromEntries([1, 2, 3].map((i) => [`${i}/etcd.yaml`, stream(podOf('etcd', i, ...more(i)))]));

  it.each([
    ['a z', ['1.31.14', '1.32.11', '1.33.7', '1.34.3', '1.35.0']],
    ['z a', ['1.32.12', '1.33.8', '1.34.4', '1.35.1', '1.36.0']],
  ])('have a repeated flag in the order %s with kubeadm %j', (order, versions) => {
    const configuration = { ...CLUSTER, scheduler: { extraArgs: ['z', 'a'].map((value) => ({ name: 'x', value })) } };
    for (const version of versions) {
      const pod = plannedPod(podOf('kube-scheduler', 1), configuration, KubernetesVersion.of(version));
      expect([version, JSON.stringify(pod).match(/(?<=--x=)./g)]).toEqual([version, order.split(' ')]);
    }
  });

  it('have no edits because of what the API adds to their mirrors', () => {
    const pod = podOf('etcd', 1);
    Object.assign(pod.metadata.annotations, { 'kubernetes.io/config.source': 'file' });
    Object.assign(pod.spec, { nodeName: 'm1', dnsPolicy: 'ClusterFirst', restartPolicy: 'Always' });
    pod.spec.tolerations = [{ effect: 'NoExecute', operator: 'Exists' }];
    pod.spec.containers[0].ports[0].hostPort = 2381;
    pod.spec.containers[0].livenessProbe.successThreshold = 1;
    expect(codes({ 'a.yaml': stream(CLUSTER), 'b.yaml': stream(pod) })).toEqual([]);
    pod.spec.dnsPolicy = 'Default';
    expect(codes({ 'a.yaml': stream(CLUSTER), 'b.yaml': stream(pod) })).toEqual(['warning KV6635']);
  });

  it('give their shared edits to the program, and those of one master to the report', () => {
    const pods = etcdPods((i) => ['--quota-backend-bytes=4294967296', ...(i === 2 ? ['--log-level=debug'] : [])]);
    const { program, notes } = imported({ 'a.yaml': stream(CLUSTER), ...pods });
    expect(program).toContain("'quota-backend-bytes': '4294967296'");
    expect(program).not.toContain('log-level');
    expect(notes).toMatch(
      /^Pod\/kube-system\/etcd of m2 \(.*\) has edits that are not in the program: added --log-level\.\nThese edits .* stop an upgrade .*: --log-level\.\n/,
    );
  });

  it('give a repeated flag to the program, and the report says that kubeadm changes its order', () => {
    const pod = podOf('kube-apiserver', 1, '--service-account-key-file=/etc/kubernetes/pki/former.pub');
    const { program, notes } = imported({ 'a.yaml': stream(CLUSTER), 'b.yaml': stream(pod) });
    expect(program).toContain('former.pub');
    expect(notes).toContain('not in the program: reordered --service-account-key-file.');
  });

  it('do not give a secret to the program', () => {
    const pod = podOf('kube-scheduler', 1);
    pod.spec.containers[0].env = [{ name: 'HTTPS_PROXY', value: 'http://me:hunter22@proxy.example.org' }];
    const { project, notes } = imported({ 'a.yaml': stream(CLUSTER), 'b.yaml': stream(pod) });
    expect(notes).toContain('added env HTTPS_PROXY');
    expect(JSON.stringify([project, notes])).not.toContain('hunter22');
  });

  it('that are copied have the names of their hosts', () => {
    const { project } = imported(
      etcdPods(() => []),
      [],
    );
    expect(
      Object.keys(project)
        .filter((path) => path.startsWith('files/'))
        .sort(),
    ).toEqual([1, 2, 3].map((i) => `files/pod-kube-system-etcd-m${i}.yaml`));
  });
});

describe('the report of an import', () => {
  it.each([
    ['two masters', CLUSTER, MASTERS.slice(1), 'name each master with --master'],
    [
      'an unknown flag',
      { ...CLUSTER, scheduler: { extraArgs: [{ name: 'nope' }] } },
      MASTERS,
      'a.yaml:7: kube-scheduler',
    ],
    ['no endpoint', { ...CLUSTER, controlPlaneEndpoint: '' }, MASTERS, 'has no controlPlaneEndpoint'],
  ])('gives advice about the input if it has %s', (_, cluster, args, advice) => {
    const { obstacle } = imported({ 'a.yaml': stream(cluster) }, args);
    expect(obstacle).toContain(advice);
    expect(obstacle).not.toMatch(/arbiter|replicas|distribution|new \w+\(/);
  });

  it.each([
    ['/etc/kubernetes/ssl', false],
    ['/srv/pki', true],
  ])('with certificates in %s says that there are no runbooks: %s', (certificatesDir, isSaid) => {
    expect(imported({ 'a.yaml': stream({ ...CLUSTER, certificatesDir }) }).notes.includes('no runbooks')).toBe(isSaid);
  });
});

it('the import names the line of an IPv6 endpoint', () => {
  const { obstacle } = imported({ 'a.yaml': stream({ ...CLUSTER, controlPlaneEndpoint: '[fd00::10]:6443' }) });
  expect(obstacle).toMatch(/a\.yaml:\d+: kvorum does not support IPv6 in controlPlaneEndpoint: "\[fd00::10\]:6443"/);
});

describe('a proxy with a password', () => {
  const env = [{ name: 'HTTPS_PROXY', value: 'http://user:made-up-1@proxy:3128' }];

  it('in the configuration is named as the obstacle', () => {
    const { obstacle } = imported({ 'a.yaml': stream({ ...CLUSTER, scheduler: { extraEnvs: env } }) });
    expect(obstacle).toMatch(/a\.yaml:\d+: scheduler\.extraEnvs\[0\]\.value holds a secret/);
  });

  it('in a static Pod is reported, and needs no variable', () => {
    const pod = podOf('kube-scheduler', 1);
    pod.spec.containers[0].env = env;
    const { notes, project } = imported({ 'a.yaml': stream(CLUSTER, pod) });
    expect(notes).toContain('env HTTPS_PROXY');
    expect(JSON.stringify(project)).not.toMatch(/made-up|POD_KUBE_SCHEDULER/);
  });
});

describe('what Kubernetes has removed or deprecated', () => {
  const codesIn = (kubernetes: string, document: object): readonly string[] => {
    const path = put(join(folder(), 'old'), { 'a.yaml': stream(document) });
    const found = JSON.parse(kvorum('check', '--json', '--kubernetes', kubernetes, path).out);
    return found.map(({ level, code }: any) => `${level} ${code}`);
  };
  const v1beta3 = { ...CLUSTER, apiVersion: 'kubeadm.k8s.io/v1beta3' };
  const proxy = (fields: object) => ({
    apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
    kind: 'KubeProxyConfiguration',
    ...fields,
  });
  const kubelet = (featureGates: object) => ({
    apiVersion: 'kubelet.config.k8s.io/v1beta1',
    kind: 'KubeletConfiguration',
    featureGates,
  });
  const withGates = (value: string) => ({ ...CLUSTER, scheduler: { extraArgs: [{ name: 'feature-gates', value }] } });
  const pod = (spec: object, container: object = {}) => ({
    ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'kube-scheduler', namespace: 'kube-system' } },
    spec: { hostNetwork: true, containers: [{ command: ['kube-scheduler'], ...container }], ...spec },
  });
  const secretVolume = { volumes: [{ name: 'a', secret: { secretName: 'a' } }] };
  const variable = (valueFrom: object) => ({ env: [{ name: 'A', valueFrom }] });

  it.each<[string, object, string[]]>([
    ['1.36', v1beta3, []],
    ['1.37', v1beta3, ['error KV6634']],
    ['1.39', v1beta3, ['error KV6634']],
    ['1.37', CLUSTER, []],
    ['1.34', proxy({ mode: 'ipvs', ipvs: { strictARP: true } }), ['warning KV6953']],
    ['1.34', proxy({ mode: '', clientConnection: { kubeconfig: '/a' }, portRange: '' }), []],
    ['1.34', proxy({ mode: 'nftables', clusterCidr: '10.244.0.0/16' }), ['warning KV6950']],
    ['1.34', proxy({ mode: 'nft' }), ['error KV1204']],
    ['1.36', kubelet({ SidecarContainers: true }), []],
    ['1.37', kubelet({ SidecarContainers: true }), ['error KV6681']],
    ['1.37', withGates('A=true, DynamicResourceAllocation=true'), []],
    ['1.38', withGates('A=true, DynamicResourceAllocation=true'), ['error KV6681']],
    ['1.34', pod({}, { args: ['--feature-gates=kube:AppArmor=true'] }), ['error KV6681']],
    ['1.36', pod(secretVolume), ['warning KV6952']],
    ['1.37', pod(secretVolume), ['error KV6952']],
    ['1.37', pod({ ...secretVolume, hostNetwork: false }), []],
    ['1.37', pod({}, variable({ configMapKeyRef: { name: 'a', key: 'b' } })), ['error KV6952']],
    [
      '1.37',
      pod({ volumes: [{ name: 'a', hostPath: { path: '/a' } }] }, variable({ fieldRef: { fieldPath: 'a' } })),
      [],
    ],
  ])('in %s: %j', (kubernetes, document, expected) => {
    expect(codesIn(kubernetes, document)).toEqual(expected);
  });
});
