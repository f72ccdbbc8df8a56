/** Masters without etcd: a real API server on each, which a small kubelet runs as its static manifest says. They use the etcd of `EtcdHosts`. */
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ShapeHost } from 'kvorum/operations';

import { until } from '../run';
import { judge } from '../shared';
import type { EtcdHosts } from './etcd-hosts';
import { HOSTS, hostNamed } from './etcd-hosts';

const SCRIPTS = join(__dirname, '../etcd-hosts');
const KUBERNETES = '/etc/kubernetes';
const PKI = `${KUBERNETES}/pki/etcd`;

/** The masters: hosts of which none is an etcd member. */
export const MASTERS: readonly ShapeHost[] = HOSTS.slice(6, 8);

/** The answers that a client of the API got. */
export interface Written {
  readonly sent: number;
  readonly failed: number;
  /** The longest time between two that succeeded, in ms. */
  readonly pause: number;
}

/** The flags of an API server on a host. Its keys and its tokens are in /etc/kubernetes. */
export function apiServerFlags(name: string, servers: readonly string[]): readonly string[] {
  return [
    ...[`--etcd-servers=${servers.join()}`, `--etcd-cafile=${PKI}/ca.crt`],
    ...[`--etcd-certfile=${PKI}/peer.crt`, `--etcd-keyfile=${PKI}/peer.key`],
    ...['--secure-port=6443', '--cert-dir=/var/lib/apiserver', '--service-cluster-ip-range=10.96.0.0/16'],
    ...['--service-account-issuer=https://kvorum.test', `--service-account-key-file=${KUBERNETES}/sa.pub`],
    ...[`--service-account-signing-key-file=${KUBERNETES}/sa.key`, `--token-auth-file=${KUBERNETES}/tokens.csv`],
    ...['--authorization-mode=RBAC', '--disable-admission-plugins=ServiceAccount', '--endpoint-reconciler-type=none'],
    `--advertise-address=${hostNamed(name).address}`,
  ];
}

export class EtcdMasters {
  /** Boots the masters, with a cluster that kubeadm could have made. */
  public static async start(hosts: EtcdHosts, servers: readonly string[]): Promise<EtcdMasters> {
    const made = new EtcdMasters(hosts);
    const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const key = pair.privateKey.export({ type: 'sec1', format: 'pem' }).toString();
    const publicKey = pair.publicKey.export({ type: 'spki', format: 'pem' }).toString();
    for (const { name } of MASTERS) await made.boot(name, servers, { 'sa.key': key, 'sa.pub': publicKey });
    for (const { name } of MASTERS) {
      const isReady = async (): Promise<boolean> => (await made.kubectl(name, 'get --raw /readyz')) === 'ok';
      await until(`the API server of ${name} is ready`, isReady).catch((error: unknown) => {
        const log = readFileSync(join(hosts.folder, name, 'var/lib/kubelet.log'), 'utf8');
        throw new Error(`${String(error)}\n${log.slice(-3000)}`);
      });
    }
    await made.fill(servers);
    hosts.kubectl = judge('kubectl');
    return made;
  }

  private readonly token = randomBytes(16).toString('hex');

  private constructor(private readonly hosts: EtcdHosts) {}

  /** Runs kubectl with the API server of a master: what it prints, or nothing where it fails. */
  public async kubectl(name: string, words: string): Promise<string> {
    const { code, stdout } = await this.hosts.shell(name, `KUBECONFIG=${KUBERNETES}/admin.conf kubectl ${words}`);
    return code === 0 ? stdout : '';
  }

  /** The etcd members that the API server of a master was started with. */
  public async serversOf(name: string): Promise<string> {
    const { stdout } = await this.hosts.shell(name, "pgrep -af '^kube-apiserver ' | grep -o 'etcd-servers=[^ ]*'");
    return stdout.trim();
  }

  /** Starts a client that writes through the API servers without a pause. The function that it returns ends it. */
  public startWriter(): () => Promise<Written> {
    const urls = MASTERS.map(({ address }) => `https://${address}:6443`);
    return this.hosts.startClient('api-writer.sh', [this.token, ...urls], (lines) => {
      const rows = lines.map((line) => line.split(' '));
      const times = rows.filter(([, result]) => result === 'done').map(([time]) => Number(time));
      const pause = Math.max(...times.slice(1).map((time, i) => time - times[i]!));
      return { sent: rows.length, failed: rows.length - times.length, pause };
    });
  }

  private async boot(name: string, servers: readonly string[], keys: Readonly<Record<string, string>>): Promise<void> {
    await this.hosts.install(name);
    const disk = join(this.hosts.folder, name);
    const write = (path: string, text: string): void => writeFileSync(join(disk, path), text, { mode: 0o600 });
    mkdirSync(join(disk, KUBERNETES, 'manifests'));
    for (const [file, text] of Object.entries(keys)) write(`${KUBERNETES}/${file}`, text);
    write(`${KUBERNETES}/tokens.csv`, `${this.token},admin,1,system:masters\n`);
    const cluster = { server: 'https://127.0.0.1:6443', 'insecure-skip-tls-verify': true };
    const config = {
      ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'x' },
      clusters: [{ name: 'x', cluster }],
      users: [{ name: 'x', user: { token: this.token } }],
      contexts: [{ name: 'x', context: { cluster: 'x', user: 'x' } }],
    };
    write(`${KUBERNETES}/admin.conf`, JSON.stringify(config));
    const flags = apiServerFlags(name, servers);
    const command = flags.map((flag) => `    - ${flag}\n`).join('');
    write(
      `${KUBERNETES}/manifests/kube-apiserver.yaml`,
      `spec:\n  containers:\n  - command:\n    - kube-apiserver\n${command}`,
    );
    symlinkSync(judge('kubectl'), join(disk, 'opt/bin/kubectl'));
    await this.hosts.boot(name);
    const kubelet = `${join(SCRIPTS, 'api-server-pod')} ${judge('kube-apiserver')}`;
    await this.hosts.shell(name, `setsid ${kubelet} < /dev/null > /var/lib/kubelet.log 2>&1 &`);
  }

  /** The files that kubeadm and the kubelets would have written. */
  private async fill(servers: readonly string[]): Promise<void> {
    const configuration = [
      ...['apiVersion: kubeadm.k8s.io/v1beta4', 'etcd:', '  external:', '    caFile: /ca.crt', '    endpoints:'],
      ...[...servers.map((url) => `    - ${url}`), '    keyFile: /client.key', 'kind: ClusterConfiguration', ''],
    ].join('\n');
    const nodes = MASTERS.map(({ name, address }) => ({
      ...{ apiVersion: 'v1', kind: 'Node' },
      metadata: { name, labels: { 'node-role.kubernetes.io/control-plane': '' } },
      status: { addresses: [{ type: 'InternalIP', address }], conditions: [{ type: 'Ready', status: 'True' }] },
    }));
    const config = (name: string, namespace: string, data: object): object => {
      return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace }, data };
    };
    const items = [
      ...nodes,
      config('kubeadm-config', 'kube-system', { ClusterConfiguration: configuration }),
      config('written', 'default', {}),
    ];
    const { name } = MASTERS[0]!;
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
    writeFileSync(join(this.hosts.folder, name, 'var/lib/objects.json'), list);
    await until(
      'the objects are there',
      async () => (await this.kubectl(name, 'apply -f /var/lib/objects.json')) !== '',
    );
    for (const node of nodes) {
      const patch = JSON.stringify({ status: node.status });
      const done = await this.kubectl(name, `patch node ${node.metadata.name} --subresource=status -p '${patch}'`);
      if (done === '') throw new Error(`the node ${node.metadata.name} does not become Ready`);
    }
  }
}
