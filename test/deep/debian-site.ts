/** Stock Debian hosts in the lab, a program for them, and the operator's folder. */
import { join } from 'node:path';

import { ClusterApp, ExistingHosts, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, KeepalivedEndpoint, NodeLocalEndpoint } from 'kvorum/balancer';
import type { HaproxyStats } from 'kvorum/balancer';
import {
  ClusterNetwork,
  ClusterSecrets,
  ContainerRuntime,
  Kubeadm,
  KubernetesPrograms,
  KubernetesVersion,
} from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { MachineOs } from 'kvorum/machine';

import { ProcessWrites } from '../../lib/app/writer/process-writes';
import { initSecrets } from '../../lib/tools/keygen/generate-secrets';
import { CI_RELEASE } from '../judges/kubernetes/releases';
import type { Outcome } from '../judges/run';
import { Lab } from '../lab/lab';
import type { LabRelease } from '../lab/releases';
import { kubectl, waitForTraffic } from '../lab/traffic';
import { checkout } from '../package/built';
import { newFolder, removeFolder } from '../support/folders';
import { stderrOf, tell } from '../support/stderr';

/** The last number of each host's address. */
export const NUMBERS = { m1: 11, m2: 12, m3: 13, w1: 21, w2: 22 } as const;
export type HostName = keyof typeof NUMBERS;
export const MASTERS: readonly HostName[] = ['m1', 'm2', 'm3'];

/** What the tests change in the program. */
export interface Settings {
  readonly release: LabRelease;
  readonly masters: 1 | 3;
  readonly workers: readonly HostName[];
  readonly kubeadm: Partial<KubeadmProps>;
  readonly stats?: HaproxyStats;
}

export class DebianSite {
  public readonly lab: Lab;
  public readonly folder = newFolder();
  public readonly kubeconfig = join(this.folder, 'admin.conf');
  private settings: Settings = { release: CI_RELEASE, masters: 3, workers: ['w1'], kubeadm: {} };

  public constructor(suite: string) {
    this.lab = Lab.forSuite(suite);
    // The program runs several times in this process.
    jest.replaceProperty(ProcessWrites, 'isKept', false);
  }

  /** The hosts of the program. */
  public get hosts(): readonly HostName[] {
    return [...MASTERS.slice(0, this.settings.masters), ...this.settings.workers];
  }

  /** Boots the hosts, and writes the program with the first of the releases. */
  public async start(releases: readonly LabRelease[]): Promise<void> {
    initSecrets(join(this.folder, 'secrets'), 'ECDSA-P256');
    this.synth({ release: releases[0]! });
    await this.lab.up(releases);
    await this.boot(...this.hosts);
  }

  public boot(...hosts: readonly HostName[]): Promise<void> {
    return this.lab.addStockHosts(Object.fromEntries(hosts.map((name) => [name, NUMBERS[name]])));
  }

  /** Replaces hosts by new machines at the same addresses, and trusts their SSH keys. */
  public async replace(...hosts: readonly HostName[]): Promise<void> {
    for (const name of hosts) {
      await this.lab.ssh.forgetKey(this.lab.host(name));
      await this.lab.host(name).destroy();
    }
    await this.boot(...hosts);
    for (const name of hosts) await this.succeed(`ssh ${name} true`);
  }

  /** Changes the program, and runs it. Earlier changes stay. */
  public synth(change: Partial<Settings> = {}): void {
    this.settings = { ...this.settings, ...change, kubeadm: { ...this.settings.kubeadm, ...change.kubeadm } };
    const app = new ClusterApp({
      outdir: join(this.folder, 'dist'),
      kvorumOutdir: join(this.folder, 'kvorum.out'),
      lock: join(this.folder, 'kvorum.lock.json'),
    });
    this.addCluster(app);
    stderrOf(() => app.synth());
  }

  /** Runs a shell command in the operator's folder. It can call `kvorum`, and find the cluster's files in `$out`. */
  public run(command: string): Promise<Outcome> {
    const kvorum = `kvorum() { '${process.execPath}' '${join(checkout, 'build/cli/main.js')}' "$@"; }`;
    const env = { out: 'kvorum.out/lab', HOME: this.folder, KUBECONFIG: this.kubeconfig };
    return this.lab.run(`${kvorum}; ${command}`, { cwd: this.folder, env });
  }

  /** The same for a command that must succeed. It prints and returns the output. */
  public async succeed(command: string): Promise<string> {
    const { code, stdout, stderr } = await this.run(command);
    tell(`$ ${command}\n${stdout}${stderr}`);
    if (code !== 0) throw new Error(`${command}: exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }

  /** What follows the first apply.sh: a kubeconfig, the phase `steady`, and the lock. */
  public async adopt(): Promise<void> {
    await this.succeed(`kvorum kubeconfig --file ${this.kubeconfig}`);
    this.synth({ kubeadm: { phase: 'steady' } });
    await this.accept('--adopt');
  }

  /** Records the last synth in the lock, and runs the program again. */
  public async accept(options = ''): Promise<void> {
    await this.succeed(`kvorum accept ${options}`);
    this.synth();
  }

  public kubectl(args: string): Promise<string> {
    return kubectl(this.lab, this.kubeconfig, args);
  }

  /** Runs a command on the consoles of hosts, and returns what each prints. */
  public onHosts(command: string, hosts = this.hosts): Promise<readonly string[]> {
    return Promise.all(hosts.map(async (name) => (await this.lab.host(name).exec(command)).trim()));
  }

  public waitForTraffic(hosts = this.hosts): Promise<void> {
    return waitForTraffic(this.lab, this.kubeconfig, hosts);
  }

  public async stop(): Promise<void> {
    await this.lab.down();
    removeFolder(this.folder);
  }

  private addCluster(app: ClusterApp): void {
    const { release, masters, workers, kubeadm, stats } = this.settings;
    const { servers, network } = this.lab;
    const host = (name: HostName) => ({ name, address: `${network.prefix}.${NUMBERS[name]}` });
    const programs = BalancerPrograms.packages();
    const api = { name: 'api.lab.internal', port: 8443, ca: Kubeadm.CA_FILE, programs, ...(stats && { stats }) };
    const place = { interface: 'eth0', subnet: `${network.prefix}.0/24`, virtualIp: `${network.prefix}.100` };
    new MultiMasterCluster(app, 'lab', {
      replicas: masters,
      distribution: new Kubeadm({
        kubernetesVersion: KubernetesVersion.of(release),
        phase: 'bootstrap',
        secrets: ClusterSecrets.fromDirectory(join(this.folder, 'secrets')),
        programs: KubernetesPrograms.release({ mirror: servers.releaseMirror }),
        runtime: ContainerRuntime.containerdPackage({ mirrors: servers.registryMirrors }),
        network: ClusterNetwork.flannel(),
        ...kubeadm,
      }),
      infrastructure: new ExistingHosts({
        os: MachineOs.debian({ release: '13' }),
        masters: MASTERS.slice(0, masters).map(host),
        workers: workers.map(host),
      }),
      endpoint: new NodeLocalEndpoint({ ...api, public: new KeepalivedEndpoint({ ...api, on: 'masters', ...place }) }),
    });
  }
}
