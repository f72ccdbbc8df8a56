/** What the option `hardening` writes, reports, and plans for a running cluster. */
import { spawnSync } from 'node:child_process';

import { ClusterApp } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { EtcdDefragmentation } from 'kvorum/etcd';
import { ClusterNetwork, KubernetesVersion } from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { BlockDevice, DataDisk } from 'kvorum/machine';

import { ProcessWrites } from '../../../lib/app/writer/process-writes';
import type { Program } from '../../cluster/changed-programs';
import { adopted, changed, outputOf } from '../../cluster/changed-programs';
import { ofKubeadm } from '../../cluster/deployed-programs';
import { codeAndProperty, errorsOf } from '../../support/errors';
import { findingsOf } from '../../support/findings';
import { freshFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';
import { hosts, kubeadm, lab, WORKERS } from '../clusters';
import { debianCluster } from '../debian-cluster';

const folder = freshFolder();
silentStderr();
// One program runs several times here.
jest.replaceProperty(ProcessWrites, 'isKept', false);

type Props = Partial<KubeadmProps>;

const toolImage = 'docker.io/curlimages/curl:8.14.1';
const OWN_ADMISSION = [
  { flag: 'admission-control-config-file', path: '/etc/kubernetes/own.yaml', content: 'plugins: []' },
];

function hardened(props: Props = {}, options: Partial<MultiMasterClusterProps> = {}) {
  const app = ClusterApp.forTesting();
  const cluster = lab(app, kubeadm({ hardening: true, ...props }), { audit: AuditPolicy.recommended(), ...options });
  return { app, cluster };
}

const fileOf = (app: ClusterApp, end: string): string => app.render().find(({ path }) => path.endsWith(end))!.text;
const warningsOf = (app: ClusterApp): readonly string[] =>
  findingsOf(app).flatMap((finding) => (finding.code.startsWith('KV665') ? [codeAndProperty(finding)] : []));
const exemptIn = (app: ClusterApp): readonly string[] | undefined =>
  /exemptions:\s+namespaces:((?:\s+- [a-z-]+$)+)/m.exec(fileOf(app, 'master01.bu'))?.[1]?.match(/[a-z][a-z-]*/g) ??
  undefined;

describe('a new cluster', () => {
  it('has the flags of the benchmark, and its kubelets request certificates', () => {
    const { app } = hardened();
    const configuration = fileOf(app, 'master01/kubeadm.yaml');
    expect(configuration.match(/name: profiling\s+value: "false"/g)).toHaveLength(3);
    expect(configuration).toMatch(/name: kubelet-certificate-authority\s+value: \/etc\/kubernetes\/pki\/ca.crt/);
    expect(fileOf(app, 'master02.bu')).toMatch(/enforce: baseline[^]*kvorum-approve-kubelets\.timer/);
    expect(fileOf(app, 'worker01.bu')).toContain('"serverTLSBootstrap": true');
    expect(fileOf(app, 'worker01.bu')).not.toContain('approve-kubelets');
    expect(warningsOf(app)).toEqual([]);
  });

  it('has none of it with `hardening: false`', () => {
    const app = ClusterApp.forTesting();
    debianCluster(app, { hardening: false });
    expect(fileOf(app, 'm1/install.sh') + fileOf(app, 'm1/kubeadm.yaml')).not.toMatch(
      /serverTLSBootstrap|restrict-files|name: profiling/,
    );
  });

  it('publishes its hosts in a ConfigMap only if no installer updates the masters', () => {
    expect(fileOf(hardened().app, 'lab.k8s.yaml')).toMatch(/name: kvorum-planned-hosts[^]*worker01 10\.150\.0\.171/);
    const app = ClusterApp.forTesting();
    debianCluster(app, { hardening: true });
    expect(app.render().filter(({ text }) => text.includes('name: kvorum-planned-hosts'))).toEqual([]);
    expect(fileOf(app, 'm1/install.sh')).toContain('w1 10.77.0.21');
  });

  it('has installers that leave the kubelet unit and the etcd disk private', () => {
    const app = ClusterApp.forTesting();
    const bindings = [{ from: 'etcd', to: '/var/lib/etcd', mode: 0o700 }];
    const parts = [new DataDisk({ device: BlockDevice.byId('virtio-data'), mountPoint: '/var/data', bindings })];
    debianCluster(app, { hardening: true }, { parts });
    const installer = fileOf(app, 'm1/install.sh');
    expect(installer).toContain('put_text /etc/systemd/system/kubelet.service 600 root root');
    expect(installer).toContain('[ /var/data/etcd -ef /var/lib/etcd ] || put_directory /var/data/etcd 700');
  });
});

describe('Pod Security', () => {
  const manifest = (...objects: readonly object[]): Props => ({
    network: ClusterNetwork.manifest(
      objects.map((one) => JSON.stringify({ apiVersion: 'v1', ...one })).join('\n---\n'),
      {
        podSubnet: '10.244.0.0/16',
      },
    ),
  });
  const object = (kind: string, namespace?: string): object => ({ kind, metadata: { name: 'net', namespace } });

  it.each<readonly [string, Props, readonly string[]]>([
    ['flannel', { network: ClusterNetwork.flannel() }, ['kube-flannel', 'kube-system']],
    [
      'the workloads of a manifest',
      manifest(object('DaemonSet', 'cni'), object('Role', 'shop')),
      ['cni', 'kube-system'],
    ],
    ['a list', manifest({ kind: 'List', items: [object('Namespace')] }), ['kube-system', 'net']],
    ['no invalid name', manifest(object('DaemonSet', 'C N I')), ['kube-system']],
    [
      'the option',
      { network: ClusterNetwork.none(), hardening: { exemptNamespaces: ['csi'] } },
      ['csi', 'kube-system'],
    ],
  ])('exempts %s', (_, props, namespaces) => expect(exemptIn(hardened(props).app)).toEqual(namespaces));

  it('warns if the Pod network opens the namespace default', () => {
    expect(warningsOf(hardened(manifest(object('DaemonSet', 'default'))).app)).toEqual([
      'KV6650 distribution.hardening',
    ]);
  });

  it.each([
    ['jobs', ['KV6652 namespace']],
    ['kube-system', []],
  ])('a defragmentation in %s gets the errors %j', (namespace, errors) => {
    const { app, cluster } = hardened();
    new EtcdDefragmentation(cluster, 'defragmentation', { toolImage, namespace });
    expect(errorsOf(() => app.render()).map(codeAndProperty)).toEqual(errors);
  });
});

describe("the program's own settings", () => {
  it.each<readonly [Props, readonly string[]]>([
    [{ extraArgs: { scheduler: { profiling: 'false' } } }, []],
    [{ extraArgs: { scheduler: { profiling: 'true' } } }, ['KV6650 distribution.extraArgs.scheduler.profiling']],
    [{ kubelet: { seccompDefault: false } }, ['KV6650 distribution.kubelet.seccompDefault']],
    [{ kubelet: { seccompDefault: true, serverTLSBootstrap: true } }, []],
    [{ files: OWN_ADMISSION }, ['KV6650 distribution.hardening']],
  ])('%j takes precedence, with the warnings %j', (props, warnings) => {
    const { app } = hardened(props);
    expect(warningsOf(app)).toEqual(warnings);
    const flags = fileOf(app, 'master01/kubeadm.yaml').match(
      /name: profiling|- name: admission-control-config-file\s+value/g,
    );
    expect(flags).toHaveLength(4);
  });

  it('a cluster without an audit log gets a warning', () => {
    const app = ClusterApp.forTesting();
    lab(app, kubeadm({ hardening: true }), { audit: false });
    expect(warningsOf(app)).toEqual(['KV6650 audit']);
  });

  it.each<readonly [Props, string]>([
    [{ kubelet: { serverTLSBootstrap: false } }, 'kubelet.serverTLSBootstrap'],
    [
      { extraArgs: { kubelet: { 'rotate-server-certificates': 'false' } } },
      'extraArgs.kubelet.rotate-server-certificates',
    ],
  ])('%j is rejected, but not without hardening', (props, property) => {
    expect(errorsOf(() => hardened(props)).map(codeAndProperty)).toEqual([`KV6651 distribution.${property}`]);
    expect(errorsOf(() => hardened({ ...props, hardening: false }))).toEqual([]);
  });
});

describe('a running cluster', () => {
  const ENFORCING = ['enforce', 'enforce-settings-master01', 'enforce-certificate-master01', 'enforce-finish'];
  const program = (props: Props = {}): Program => ofKubeadm(3, props, [], { audit: AuditPolicy.recommended() });

  function planned(before: Props, after: Props) {
    const { code, text, app } = changed(program(after), adopted(program(before), folder()));
    expect([code, text]).toEqual([3, expect.stringContaining('needs a runbook: harden-cluster')]);
    const script = outputOf(app, 'lab/runbooks/harden-cluster.sh');
    expect(spawnSync('bash', ['-n'], { input: script }).status).toBe(0);
    const steps = [...script.matchAll(/^step ((?:files|kubelet|warn|configuration|enforce|settings)\S*)/gm)];
    return { script, steps: steps.map(([, id]) => id!).filter((id) => !/works|members|master0[23]/.test(id)) };
  }

  it('verifies kubelets only once all have certificates, and asks before it enforces', () => {
    const { script, steps } = planned({}, { hardening: true });
    expect(steps).toEqual([
      ...['files', 'kubelet-worker01', 'kubelet-master01', 'kubelets', 'warn', 'configuration', 'settings-master01'],
      ...ENFORCING,
    ]);
    expect(script).toMatch(/^step enforce .* "?enforce"?$/m);
    expect(script).toContain('master01,master02,master03 /etc/kvorum/approve-kubelets.sh 644 ');
  });

  it('keeps enforcing while its exempt namespaces change', () => {
    const { steps } = planned({ hardening: true }, { hardening: { exemptNamespaces: ['csi'] } });
    expect(steps).toEqual(ENFORCING);
  });

  it("leaves the program's own admission file alone", () => {
    const { steps } = planned({ files: OWN_ADMISSION }, { files: OWN_ADMISSION, hardening: true });
    expect(steps.slice(-3)).toEqual(['kubelets', 'configuration', 'settings-master01']);
  });

  it.each<readonly [Props, Props, string]>([
    [{ hardening: true }, {}, 'hardening cannot be turned off'],
    [{}, { hardening: true, certSANs: ['a'] }, 'hardening cannot change together with certSANs'],
    [{}, { hardening: true, kubernetesVersion: KubernetesVersion.of('1.36.4') }, 'together with kubernetesVersion'],
  ])('%#: a change that would break the API servers is rejected', (before, after, reason) => {
    const { code, text } = changed(program(after), adopted(program(before), folder()));
    expect([code, text]).toEqual([1, expect.stringContaining(reason)]);
  });

  it('needs no runbook for another worker, and keeps the hardened flags in a reconfiguration', () => {
    const lock = adopted(program({ hardening: true }), folder());
    const infrastructure = hosts({ workers: [...WORKERS, { name: 'worker02', address: '10.150.0.172' }] });
    const { text } = changed(
      ofKubeadm(3, { hardening: true }, [], { audit: AuditPolicy.recommended(), infrastructure }),
      lock,
    );
    expect(text).toContain('kvorum-planned-hosts');
    expect(text).not.toContain('needs a runbook');
    const { app } = changed(program({ hardening: true, certSANs: ['a'] }), lock);
    expect(outputOf(app, 'lab/runbooks/reconfigure-control-plane.sh')).toContain('kubelet-certificate-authority');
  });
});
