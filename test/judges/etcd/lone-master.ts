/** One master with a real etcd, API server and controller manager. It has no kubelet, no scheduler and no default route. */
import { generateKeyPairSync } from 'node:crypto';
import { copyFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape } from 'kvorum/operations';

import { must, until } from '../run';
import { judge } from '../shared';
import { judgesOfEtcd } from './etcd';
import { EtcdHosts, HOSTS } from './etcd-hosts';
import { apiServerFlags } from './etcd-masters';

const SCRIPTS = join(__dirname, '../etcd-hosts');
const KUBERNETES = '/etc/kubernetes';
const PROGRAMS = ['kube-apiserver', 'kube-controller-manager', 'kubectl'] as const;
const { name: NAME, address: ADDRESS } = HOSTS[0]!;

export const loneMasterNeeds = { root: true, judges: [...judgesOfEtcd('3.6'), ...PROGRAMS] } as const;

/** Gives a host as much of systemd as `systemd-run` needs, and an API server's keys and users. */
export function prepareForApiServer(disk: string, adminToken: string): void {
  const programs = join(disk, 'opt/bin');
  renameSync(join(programs, 'systemctl'), join(programs, 'systemctl-of-etcd'));
  copyFileSync(join(SCRIPTS, 'systemctl-of-units'), join(programs, 'systemctl'));
  copyFileSync(join(SCRIPTS, 'systemd-run'), join(programs, 'systemd-run'));
  const write = (file: string, text: string | Buffer) => writeFileSync(join(disk, KUBERNETES, file), text);
  const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  write('sa.key', pair.privateKey.export({ type: 'sec1', format: 'pem' }));
  write('sa.pub', pair.publicKey.export({ type: 'spki', format: 'pem' }));
  write('tokens.csv', `${adminToken},admin,1,system:masters\nnobody,nobody,2\n`);
}

export class LoneMaster {
  public static async start(): Promise<LoneMaster> {
    const master = new LoneMaster(await EtcdHosts.start('3.6', 1));
    await master.boot();
    return master;
  }

  public readonly shape = ClusterShape.kubeadm({
    ...{ name: 'judged', kubernetes: '1.34', etcd: EtcdVersion.V3_6 },
    ...{ endpoint: `${ADDRESS}:6443`, masters: [HOSTS[0]!] },
  });
  private readonly disk: string;
  private readonly kubectlCommand: readonly string[];
  private files = 0;

  private constructor(public readonly hosts: EtcdHosts) {
    this.disk = join(hosts.folder, NAME);
    this.kubectlCommand = [judge('kubectl'), `--kubeconfig=${this.disk}${KUBERNETES}/admin.conf`];
    hosts.kubectl = this.kubectlCommand.join(' ');
  }

  /** Runs the operator's kubectl, which must succeed. */
  public kubectl(...args: readonly string[]): Promise<string> {
    const [command, ...words] = this.hosts.enter(...this.kubectlCommand, ...args);
    return must(command!, words, { env: { HOME: this.hosts.folder } });
  }

  /** Creates objects from YAML. */
  public async create(yaml: string, ...flags: readonly string[]): Promise<void> {
    const file = join(this.hosts.folder, `objects-${this.files++}.yaml`);
    writeFileSync(file, yaml);
    await this.kubectl('create', '-f', file, ...flags);
  }

  /** Saves a snapshot, and returns its path on the operator's machine. */
  public async saveSnapshot(): Promise<string> {
    const path = `/var/lib/snapshot-${this.files++}.db`;
    await this.hosts.etcdctl(NAME, 'snapshot', 'save', path);
    return join(this.disk, path);
  }

  private async boot(): Promise<void> {
    const { disk, hosts } = this;
    prepareForApiServer(disk, 'administrator');
    for (const program of PROGRAMS) symlinkSync(judge(program), join(disk, 'opt/bin', program));
    for (const end of ['crt', 'key'])
      symlinkSync(`peer.${end}`, join(disk, KUBERNETES, `pki/etcd/healthcheck-client.${end}`));
    const config = {
      ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'x' },
      clusters: [{ name: 'x', cluster: { server: `https://${ADDRESS}:6443`, 'insecure-skip-tls-verify': true } }],
      users: [{ name: 'x', user: { token: 'administrator' } }],
      contexts: [{ name: 'x', context: { cluster: 'x', user: 'x' } }],
    };
    writeFileSync(join(disk, KUBERNETES, 'admin.conf'), JSON.stringify(config));
    const start = (program: string, flags: readonly string[]) =>
      hosts.shell(NAME, `systemd-run --quiet --collect --unit=${program} /opt/bin/${program} ${flags.join(' ')}`);
    const flags = apiServerFlags(NAME, [`https://${ADDRESS}:2379`]);
    await start(
      'kube-apiserver',
      flags.filter((flag) => !/admission|reconciler/.test(flag)),
    );
    await until('the API server is ready', () => this.kubectl('get', '--raw=/readyz').then(Boolean, () => false));
    await start('kube-controller-manager', [
      ...[`--kubeconfig=${KUBERNETES}/admin.conf`, '--secure-port=0', '--leader-elect=false'],
      ...[`--service-account-private-key-file=${KUBERNETES}/sa.key`, `--root-ca-file=${KUBERNETES}/pki/etcd/ca.crt`],
      // They would take a Node without a kubelet for lost.
      ...["'--controllers=*,-node-lifecycle-controller'", '--flex-volume-plugin-dir=/var/lib/plugins'],
    ]);
    await this.create(`---\n{ apiVersion: v1, kind: Node, metadata: { name: ${NAME} } }`);
  }
}
