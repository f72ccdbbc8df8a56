/** Stock Debian hosts in the lab, a program for them, and the operator's folder. */
import { execFileSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';

import type { HaproxyStats } from 'kvorum/balancer';
import type { KubeadmProps, KubernetesReleaseOptions } from 'kvorum/kubeadm';

import { initSecrets } from '../../lib/tools/keygen/generate-secrets';
import { CI_RELEASE } from '../judges/kubernetes/releases';
import type { Outcome } from '../judges/run';
import { link, write } from '../lab/files';
import { Lab } from '../lab/lab';
import type { LabRelease } from '../lab/releases';
import { formOrRestore } from '../lab/saved-disks';
import { deployEcho, kubectl, waitForTraffic } from '../lab/traffic';
import { checkout } from '../package/built';
import { tell } from '../support/stderr';

const PROGRAM = join(__dirname, 'debian-program.cjs');

/** The last number of each host's address. */
export const NUMBERS = { m1: 11, m2: 12, m3: 13, w1: 21, w2: 22 } as const;
export type HostName = keyof typeof NUMBERS;
export const MASTERS: readonly HostName[] = ['m1', 'm2', 'm3'];

/** What the tests change in the program. */
export interface Settings {
  readonly release: LabRelease;
  readonly masters: 1 | 3;
  readonly workers: readonly HostName[];
  readonly kubeadm: Pick<KubeadmProps, 'phase' | 'kubelet' | 'hardening' | 'oidc' | 'files'>;
  readonly checksums?: KubernetesReleaseOptions['amd64'];
  readonly stats?: HaproxyStats;
}

export class DebianSite {
  /** Gives the tests of a scope a new hardened cluster, with three masters, a worker and the echo Pods. */
  public static withCluster(): DebianSite {
    const site = new DebianSite('formed');
    site.settings = { ...site.settings, kubeadm: { hardening: true } };
    beforeAll(async () => {
      await formOrRestore(site.lab, [__filename, PROGRAM], async () => {
        await site.start([CI_RELEASE]);
        await site.succeed('kvorum apply --yes --accept-host-keys');
        await deployEcho(site.lab, site.kubeconfig);
      });
      await site.waitForTraffic();
    });
    afterAll(() => site.stop());
    return site;
  }

  public readonly lab: Lab;
  /** The operator's folder. */
  public readonly folder: string;
  public readonly kubeconfig: string;
  private settings: Settings = { release: CI_RELEASE, masters: 3, workers: ['w1'], kubeadm: {} };

  public constructor(suite: string, folder?: string) {
    this.lab = Lab.forSuite(suite);
    this.folder = folder ?? this.lab.home;
    this.kubeconfig = join(this.folder, '.kvorum/lab.conf');
  }

  /** The hosts of the program. */
  public get hosts(): readonly HostName[] {
    return [...this.masters, ...this.settings.workers];
  }

  public get masters(): readonly HostName[] {
    return MASTERS.slice(0, this.settings.masters);
  }

  /** Boots the hosts, and writes the program with the first of the releases. */
  public async start(releases: readonly LabRelease[]): Promise<void> {
    await this.lab.up(releases);
    copyFileSync(PROGRAM, join(this.folder, 'main.cjs'));
    write(join(this.folder, 'cdk8s.yaml'), 'app: node main.cjs\n');
    this.useLibrary(checkout);
    initSecrets(join(this.folder, 'secrets'), 'ECDSA-P256');
    this.edit({ release: releases[0]! });
    await this.boot(...this.hosts);
  }

  /** Makes the program and the command use a built checkout. */
  public useLibrary(library: string): void {
    link(join(this.folder, 'node_modules/kvorum'), library);
    const command = `#!/bin/sh\nexec '${process.execPath}' '${join(library, 'build/cli/main.js')}' "$@"\n`;
    write(join(this.folder, 'bin/kvorum'), command, 0o755);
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

  /** Changes the program. Earlier changes stay. */
  public edit(change: Partial<Settings>): void {
    this.settings = { ...this.settings, ...change, kubeadm: { ...this.settings.kubeadm, ...change.kubeadm } };
    const { servers, network } = this.lab;
    const host = (name: HostName) => ({ name, address: `${network.prefix}.${NUMBERS[name]}` });
    const settings = {
      ...this.settings,
      masters: this.masters.map(host),
      workers: this.settings.workers.map(host),
      prefix: network.prefix,
      releaseMirror: servers.releaseMirror,
      registryMirrors: servers.registryMirrors,
    };
    write(join(this.folder, 'settings.json'), JSON.stringify(settings));
  }

  /** Changes the program, and runs it. */
  public synth(change: Partial<Settings> = {}): void {
    this.edit(change);
    execFileSync(process.execPath, ['main.cjs'], { cwd: this.folder, stdio: 'pipe' });
  }

  /** Runs a shell command in the operator's folder. It can call `kvorum`, and find the cluster's files in `$out`. */
  public run(command: string): Promise<Outcome> {
    const PATH = `${join(this.folder, 'bin')}:${this.lab.path}`;
    const env = { out: 'kvorum.out/lab', HOME: this.folder, KUBECONFIG: this.kubeconfig, PATH };
    return this.lab.run(command, { cwd: this.folder, env });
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
    await this.succeed('kvorum kubeconfig');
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
    return this.lab.execOn(hosts, command);
  }

  /** The masters, former ones too, that have the virtual address. */
  public async findHolders(): Promise<readonly HostName[]> {
    const addresses = await this.onHosts('ip -oneline address', MASTERS);
    return MASTERS.filter((_, i) => addresses[i]!.includes(' 10.77.0.100/'));
  }

  /** Checks that the Nodes and all balancers have the program's masters. */
  public async expectMasters(): Promise<void> {
    const nodes = await this.kubectl('get nodes --selector node-role.kubernetes.io/control-plane -o name');
    expect(nodes.trim().split('\n')).toEqual(this.masters.map((name) => `node/${name}`));
    const backends = await this.onHosts("grep -c '10.77.0.1[123]:6443' /etc/haproxy/haproxy.cfg");
    expect(backends).toEqual(this.hosts.map(() => `${this.masters.length}`));
  }

  public waitForTraffic(hosts = this.hosts): Promise<void> {
    return waitForTraffic(this.lab, this.kubeconfig, hosts);
  }

  public async stop(): Promise<void> {
    await this.lab.down();
  }
}
