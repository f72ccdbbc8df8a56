/**
 * As much of Deckhouse as a runbook meets on static hosts: its kinds and admission policies on a real API server, and what it does with masters, done to a real
 * etcd. It does what its documentation says, at once.
 */
import {
  cpSync,
  existsSync,
  lstatSync,
  mkdirSync,
  readFileSync,
  renameSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import type { Server } from 'node:net';
import { connect, createServer } from 'node:net';
import { dirname, join, relative } from 'node:path';

import { dump } from 'js-yaml';

import { EtcdHosts, hostNamed, HOSTS } from '../etcd/etcd-hosts';
import { ApiServer } from '../kubernetes/apiserver';
import { until } from '../run';
import { judge } from '../shared';
import { DEAD_WEBHOOKS, loadPolicies } from './admission';
import { MASTER, PlatformObjects, WAITS } from './platform-objects';
import { DECKHOUSE, UPSTREAM, upstream } from './release';

const PKI = 'etc/kubernetes/pki/etcd';
const QUEUE = { empty: "- 'main' queue: empty.\n- no tasks to handle.\n", busy: "- 'main' queue: 3 tasks.\n" };

/** As much of an object of the API as it looks at. */
export interface ApiObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly status?: { readonly currentStatus?: { readonly phase?: string } };
}

/** Static hosts, the first of which is a Deckhouse cluster with one master. */
export class StaticPlatform extends PlatformObjects {
  /** @param clientCa The file of a CA whose client certificates the API server accepts. */
  public static async start(release = DECKHOUSE, clientCa?: string): Promise<StaticPlatform> {
    const api = await ApiServer.start({ crds: upstream(UPSTREAM[release], 'crds'), clientCa });
    const made = new this(api, await EtcdHosts.start('3.6', 1));
    if (release !== '1.76') await made.useControlPlaneNodes();
    await loadPolicies(api, UPSTREAM[release]);
    await made.prepare();
    return made;
  }

  /** The master whose etcd it uses. */
  public voice = HOSTS[0]!.name;
  /** What it has done, in order: `join etcd-2`. */
  public readonly deeds: string[] = [];
  private readonly relay: Server;
  private isStopped = false;
  private masters: readonly string[] = [];
  private areWebhooksDown = false;
  private leasesRenewed: number | undefined;
  private work = Promise.resolve();

  protected constructor(
    api: ApiServer,
    /** The hosts. */
    public readonly hosts: EtcdHosts,
  ) {
    super(api);
    const { port } = new URL(this.server());
    this.relay = createServer((client) => {
      const server = connect(Number(port), '127.0.0.1');
      client.on('error', () => server.destroy()).pipe(server);
      server.on('error', () => client.destroy()).pipe(client);
    });
  }

  /** Installs a machine that nobody has used yet, and gives it power. */
  public async newMachine(name: string): Promise<void> {
    await this.hosts.install(name);
    this.equip(name);
    await this.hosts.boot(name);
  }

  /** Gives its queue tasks, or none. */
  public setQueue(state: keyof typeof QUEUE): void {
    writeFileSync(join(this.hosts.folder, 'queue'), QUEUE[state]);
  }

  /** From now on the operator has an API only while a master has power and an API server. */
  public tieApiToMasters(): void {
    const { hosts } = this;
    const script = readFileSync(join(__dirname, '../etcd-hosts/kubectl-of-operator'), 'utf8');
    hosts.kubectl = join(hosts.folder, 'kubectl-of-operator');
    writeFileSync(hosts.kubectl, script.replaceAll('@folder@', hosts.folder), { mode: 0o755 });
  }

  /** Makes a node look as Kubernetes shows it when its kubelet has been silent for a while. */
  public async missNode(name: string): Promise<void> {
    await this.setStatus(['node', name], { conditions: [{ type: 'Ready', status: 'Unknown' }] });
  }

  /** Gives the node of a master another version of its kubelet. */
  public async setKubelet(name: string, kubeletVersion: string): Promise<void> {
    await this.setStatus(['node', name], { nodeInfo: { kubeletVersion } });
  }

  /** From now on it renews the leases of the controller manager and the scheduler. */
  public holdLeases(): void {
    this.leasesRenewed = 0;
  }

  /** Ends everything. */
  public async stop(): Promise<void> {
    this.isStopped = true;
    try {
      await this.work;
    } finally {
      this.relay.close();
      await this.hosts.stop();
      await this.api.stop();
    }
  }

  private async prepare(): Promise<void> {
    const { hosts } = this;
    const socket = join(hosts.folder, 'api');
    await new Promise<void>((resolve) => this.relay.listen(socket, resolve));
    hosts.startProgram('relay', process.execPath, [
      join(__dirname, '../etcd-hosts/relay.cjs'),
      socket,
      '10.77.0.1',
      '6443',
    ]);
    const script = readFileSync(join(__dirname, '../etcd-hosts/kubectl'), 'utf8');
    hosts.kubectl = join(hosts.folder, 'kubectl');
    writeFileSync(hosts.kubectl, script.replace('@folder@', hosts.folder).replace('@kubectl@', judge('kubectl')), {
      mode: 0o755,
    });
    mkdirSync(join(hosts.folder, 'operator/.kube'), { recursive: true });
    writeFileSync(join(hosts.folder, 'operator/.kube/config'), this.kubeconfig('10.77.0.1:6443'));
    this.setQueue('empty');
    this.equip(HOSTS[0]!.name);
    await this.addManagers();
    // A controller manager would create it.
    await this.apply({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: 'default' } });
    await this.apply({
      apiVersion: 'deckhouse.io/v1alpha1',
      kind: 'ModuleConfig',
      metadata: { name: 'global' },
      spec: { version: 2, settings: { highAvailability: false } },
    });
    await this.addNode(HOSTS[0]!.name);
    this.work = this.watch();
  }

  /** The files that a Deckhouse master has. */
  private equip(name: string): void {
    const disk = join(this.hosts.folder, name);
    // In a cloud both are on a second disk. Scripts that work with these links work without them, too.
    for (const path of ['etc/kubernetes', 'var/lib/etcd']) {
      const [link, target] = [join(disk, path), join(disk, 'var/lib/kubernetes-data', path.replaceAll('/', '-'))];
      if (lstatSync(link).isSymbolicLink()) continue;
      mkdirSync(dirname(target), { recursive: true });
      renameSync(link, target);
      symlinkSync(relative(dirname(link), target), link);
    }
    const ca = join(this.hosts.folder, 'ca/ca');
    for (const file of ['ca', 'front-proxy-ca', 'etcd/ca', 'sa']) {
      cpSync(`${ca}.key`, join(disk, `etc/kubernetes/pki/${file}.key`));
      cpSync(`${ca}.crt`, join(disk, `etc/kubernetes/pki/${file}.${file === 'sa' ? 'pub' : 'crt'}`));
    }
    for (const suffix of ['crt', 'key']) {
      cpSync(join(disk, PKI, `peer.${suffix}`), join(disk, PKI, `healthcheck-client.${suffix}`));
    }
    writeFileSync(join(disk, 'etc/kubernetes/admin.conf'), this.kubeconfig('127.0.0.1:6445'));
    // The hosts share /usr with the machine that runs the test. Deckhouse's own containerd hides one that is there.
    mkdirSync(join(disk, 'opt/deckhouse/bin'), { recursive: true });
    writeFileSync(join(disk, 'opt/deckhouse/bin/containerd'), '', { mode: 0o755 });
    // Only nodes have the proxy on that port.
    const kubectl = readFileSync(join(this.hosts.folder, 'kubectl'), 'utf8');
    writeFileSync(join(disk, 'opt/bin/kubectl'), kubectl.replace('args=()', 'args=(--server=https://10.77.0.1:6443)'), {
      mode: 0o755,
    });
  }

  private server(): string {
    return /https:\/\/127[^"]+/.exec(readFileSync(this.api.kubeconfig, 'utf8'))![0];
  }

  private kubeconfig(server: string): string {
    return dump({
      ...{ apiVersion: 'v1', kind: 'Config', 'current-context': 'admin' },
      clusters: [{ name: 'judge', cluster: { server: `https://${server}`, 'insecure-skip-tls-verify': true } }],
      users: [{ name: 'admin', user: { token: this.api.tokenOf('kubernetes-admin') } }],
      contexts: [{ name: 'admin', context: { cluster: 'judge', user: 'admin' } }],
    });
  }

  private async renewLeases(): Promise<void> {
    if (this.leasesRenewed === undefined || Date.now() - this.leasesRenewed < 10_000) return;
    this.leasesRenewed = Date.now();
    const spec = { holderIdentity: `${this.voice}_1`, renewTime: new Date().toISOString().replace('Z', '000Z') };
    const items = ['kube-controller-manager', 'kube-scheduler'].map((name) => ({
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'kube-system' },
      spec,
    }));
    await this.apply({ apiVersion: 'v1', kind: 'List', items });
  }

  private async watch(): Promise<void> {
    while (!this.isStopped) {
      await new Promise((resolve) => setTimeout(resolve, 200));
      await this.updateWebhooks();
      await this.renewLeases();
      // Without etcd it has no API, and does nothing.
      const hasEtcd = await this.hosts.etcdctl(this.voice, 'get', 'x').catch(() => undefined);
      if (hasEtcd === undefined) continue;
      const list = await this.kubectl(['get', 'nodes,staticinstances', '-o', 'json']);
      const { items } = JSON.parse(list) as { items: readonly ApiObject[] };
      this.masters = items
        .filter(({ metadata }) => MASTER in (metadata.labels ?? {}))
        .map(({ metadata }) => metadata.name);
      for (const object of items) await this.serve(object);
    }
  }

  /** The two Pods of the webhooks are on the last two masters, and move only when their nodes are deleted. */
  private async updateWebhooks(): Promise<void> {
    const has = (path: string): boolean => existsSync(join(this.hosts.folder, path));
    const isLost = (name: string): boolean => {
      const { address } = hostNamed(name);
      return !has(`at-${address}`) || has(`cut-${address}`) || has(`${name}/var/lib/no-api`);
    };
    const areDown = this.masters.length > 0 && this.masters.slice(-2).every(isLost);
    if (areDown === this.areWebhooksDown) return;
    this.areWebhooksDown = areDown;
    await this.kubectl([areDown ? 'create' : 'delete', '--filename=-'], DEAD_WEBHOOKS);
  }

  protected async serve({ kind, metadata, status }: ApiObject): Promise<void> {
    const { name, labels = {} } = metadata;
    if (kind === 'Node') {
      if (MASTER in labels) return;
      // A restore can stop etcd at any moment. The controller then tries again in its next round.
      const members = await this.members().catch((): readonly string[] => []);
      if (members.includes(name)) await this.dismiss(name);
      return;
    }
    const phase = status?.currentStatus?.phase;
    if (phase === undefined) await this.setPhase(name, 'Pending');
    if (phase === 'Pending' && labels[WAITS] !== 'false' && (await this.hasRoom())) await this.join(name);
    if (phase === 'Running' && labels[WAITS] === 'false') await this.setPhase(name, 'Cleaning');
    // It tries again until somebody answers.
    if (phase === 'Cleaning' && (await this.hosts.shell(name, 'true')).code === 0) await this.clean(name);
  }

  protected async hasRoom(): Promise<boolean> {
    const count = await this.valueOf(['nodegroup', 'master'], '.spec.staticInstances.count');
    return (await this.members()).length - 1 < Number(count);
  }

  /** The members, without those that have never started. */
  protected async members(): Promise<readonly string[]> {
    const list = await this.hosts.etcdctl(this.voice, 'member', 'list', '-w', 'simple');
    return list
      .split('\n')
      .map((line) => line.split(', ')[2] ?? '')
      .filter((name) => name !== '');
  }

  private async join(name: string): Promise<void> {
    this.deeds.push(`join ${name}`);
    await this.setPhase(name, 'Bootstrapping');
    await this.makeMaster(name);
    await this.setPhase(name, 'Running');
  }

  /** The way of every new master into the cluster, wherever its machine comes from. It copies the data before it votes. */
  public async makeMaster(name: string): Promise<void> {
    const { address } = hostNamed(name);
    const url = `https://${address}:2380`;
    // etcd refuses until the member before has been connected for some seconds.
    const add = ['member', 'add', name, '--learner', `--peer-urls=${url}`];
    await until(`${name} is added`, async () => {
      const added = await this.hosts.etcdctl(this.voice, ...add).catch(() => undefined);
      return added !== undefined;
    });
    const list = await this.hosts.etcdctl(this.voice, 'member', 'list', '-w', 'simple');
    const rows = list
      .trim()
      .split('\n')
      .map((line) => line.split(', '));
    const all = rows.map(([, , known, peer]) => `${known === '' ? name : known}=${peer}`).join(',');
    const state = 's/--initial-cluster-state=new/--initial-cluster-state=existing/';
    const change = `sed -i -e "${state}" -e "s|--initial-cluster=[^ ]*|--initial-cluster=${all}|"`;
    await this.must(name, `mkdir -p /var/lib/bashible && ${change} /etc/systemd/system/etcd.service`);
    await this.must(name, 'systemctl start etcd.service');
    const [id = ''] = rows.find(([, , , peer]) => peer === url)!;
    for (;;) {
      // etcd refuses until the learner has caught up.
      const promoted = await this.hosts.etcdctl(this.voice, 'member', 'promote', id).catch(() => undefined);
      if (promoted !== undefined) break;
    }
    await this.addNode(name);
  }

  protected async dismiss(name: string): Promise<void> {
    this.deeds.push(`dismiss ${name}`);
    const list = await this.hosts.etcdctl(this.voice, 'member', 'list', '-w', 'simple');
    const [id = ''] = list
      .split('\n')
      .find((line) => line.includes(`, ${name}, `))!
      .split(', ');
    await this.hosts.etcdctl(this.voice, 'member', 'remove', id);
    // Whoever has waited for this may take the machine away meanwhile.
    await this.hosts.shell(name, 'systemctl disable etcd.service');
  }

  protected async clean(name: string): Promise<void> {
    this.deeds.push(`clean ${name}`);
    await this.must(name, 'systemctl disable etcd.service && rm -rf /var/lib/etcd/member /var/lib/bashible');
    await this.kubectl(['delete', 'node', name, '--ignore-not-found']);
    await this.setPhase(name, 'Pending');
  }

  private async must(name: string, command: string): Promise<void> {
    const { code, stderr } = await this.hosts.shell(name, command);
    if (code !== 0) throw new Error(`${command} on ${name}: ${stderr}`);
  }
}
