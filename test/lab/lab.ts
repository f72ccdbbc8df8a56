/** Hosts, a network and servers in namespaces of this machine. See README.md. */
import { existsSync, mkdirSync, readdirSync, readFileSync, statfsSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE } from '../judges/kubernetes/releases';
import type { Outcome } from '../judges/run';
import { must, run } from '../judges/run';
import { judge } from '../judges/shared';
import { sha256 } from './cache';
import { link, write } from './files';
import { Host } from './host';
import { inNamespace, Network } from './network';
import type { LabRelease } from './releases';
import { Servers } from './servers';
import { Ssh } from './ssh';
import type { StockOptions } from './stock-disk';
import { createStockDisk } from './stock-disk';
import { makeUsed, USED_CARDS } from './used-host';

/** The disks cannot be on an overlay, which the temporary folder often is. */
const LABS = process.env.KVORUM_LAB_DISKS || '/var/tmp/kvorum-lab';
export const HALF_AN_HOUR = 1_800_000;
const HOST_DISKS_GIB = 7;
/** All hosts share the cores and the disk of one machine, so their etcd is slower than status.sh accepts by default. */
const THRESHOLDS = { KVORUM_SLOW_ETCD_MS: '5000' };

/** A name that no other suite or checkout has, so that a run removes only what its killed predecessor has left. */
export const nameForSuite = (suite: string): string => `${suite}-${sha256(__dirname).slice(0, 6)}`;
export const folderOfLab = (name: string): string => join(LABS, checkedName(name));

export class Lab {
  public static forSuite(suite: string, prefix?: string): Lab {
    return new Lab(nameForSuite(suite), prefix === undefined ? undefined : (name) => new Network(name, prefix));
  }

  public readonly folder: string;
  /** A home folder for the operator. */
  public readonly home: string;
  /** The folder with the files of the hosts' data disks. */
  public readonly dataDisks: string;
  public readonly network: Network;
  public readonly servers: Servers;
  public readonly ssh: Ssh;

  public constructor(
    public readonly name: string,
    createNetwork: (namespace: string, folder: string) => Network = createDefaultNetwork,
  ) {
    this.folder = folderOfLab(name);
    this.home = join(this.folder, 'home');
    this.dataDisks = join(this.folder, 'data-disks');
    this.network = createNetwork(`kvorum.${name}`, this.folder);
    this.servers = new Servers(join(this.folder, 'servers'), this.network);
    this.ssh = new Ssh(join(this.folder, 'ssh'), join(this.folder, 'bin/ssh'), this.network);
  }

  public get hosts(): readonly Host[] {
    const folder = join(this.folder, 'hosts');
    return existsSync(folder) ? readdirSync(folder).map((name) => this.host(name)) : [];
  }

  /** The PATH of commands on the lab's network. It has the lab's `ssh`, and `kubectl`. */
  public get path(): string {
    return `${join(this.folder, 'bin')}:${process.env.PATH}`;
  }

  /** The environment of commands on the lab's network. */
  public get environment(): Readonly<Record<string, string>> {
    return { PATH: this.path, HOME: this.folder, ...THRESHOLDS };
  }

  /** What `up` does not create, relative to the lab's folder and without the data disks. */
  public get savedPaths(): readonly string[] {
    return ['hosts', 'home', 'ssh', 'servers/files'];
  }

  public host(name: string): Host {
    const folder = join(this.folder, 'hosts', checkedName(name));
    return new Host(name, folder, `${this.network.namespace}.${name}`, this.network);
  }

  /** Starts the network and the servers, without hosts. It first removes an earlier lab of this name. */
  public async up(releases: readonly LabRelease[] = [CI_RELEASE]): Promise<void> {
    await this.down();
    write(join(this.folder, 'prefix'), this.network.prefix);
    requireFreeSpace(this.folder);
    for (const folder of [this.home, this.dataDisks]) mkdirSync(folder);
    await this.ssh.setUp();
    link(join(this.folder, 'bin/kubectl'), judge('kubectl'));
    await this.startServices();
    for (const release of releases) await this.servers.publish(release);
  }

  /** Starts a halted lab again. To its hosts it looks like a power cut. */
  public async resume(): Promise<void> {
    if (!existsSync(this.home)) throw new Error(`there is no lab in ${this.folder}`);
    await this.halt();
    await this.startServices();
    await this.bootHosts();
  }

  /** Boots the hosts whose disks are in the lab's folder. */
  public async bootHosts(): Promise<void> {
    for (const host of this.hosts) await host.powerOn();
  }

  /**
   * Boots new hosts with unmodified Debian, and waits until they accept a login.
   *
   * @param numbers The last number of each host's address, by its name.
   */
  public async addStockHosts(numbers: Readonly<Record<string, number>>, options: StockOptions = {}): Promise<void> {
    const hosts = Object.keys(numbers).map((name) => this.host(name));
    for (const host of hosts) {
      host.create({
        address: `${this.network.prefix}.${numbers[host.name]}`,
        assignsAddress: false,
        ...(options.isUsed === true && { cards: USED_CARDS }),
      });
      this.ssh.addHost(host);
      await createStockDisk(this, host, options);
    }
    for (const host of hosts) await host.powerOn();
    for (const host of hosts) await this.ssh.waitForLogin(host);
    if (options.isUsed === true) for (const host of hosts) await makeUsed(host);
  }

  /** Destroys hosts at the same moment. Packets to them are dropped, as behind a firewall. */
  public async loseHosts(names: readonly string[]): Promise<void> {
    const hosts = names.map((name) => this.host(name));
    for (const { address } of hosts) await this.network.dropPacketsTo(address);
    await Promise.all(hosts.map((host) => host.destroy()));
  }

  /** Runs a shell command on the lab's network, as on an operator's machine. */
  public run(command: string, options: Parameters<typeof run>[2] = {}): Promise<Outcome> {
    const env = { ...this.environment, ...options.env };
    const args = inNamespace(this.network.operatorNamespace, 'bash', '-c', command);
    return run('ip', args, { limit: HALF_AN_HOUR, ...options, env });
  }

  /** Runs a shell command on the consoles of hosts, and returns what each prints. */
  public execOn(names: readonly string[], command: string): Promise<readonly string[]> {
    return Promise.all(names.map(async (name) => (await this.host(name).exec(command)).trim()));
  }

  /** Ends all processes of the lab, and removes its namespaces and cgroups. */
  public async halt(): Promise<void> {
    await Promise.all(this.hosts.map((host) => host.powerOff()));
    await this.network.remove();
  }

  /** Halts the lab, and removes its disks. */
  public async down(): Promise<void> {
    await this.halt();
    await must('rm', ['-rf', '--one-file-system', this.folder]);
  }

  protected async startServices(): Promise<void> {
    await this.network.create();
    await this.servers.start();
  }
}

/** The network of the existing lab, or 10.77.0.0/24. Labs can have the same addresses. */
function createDefaultNetwork(namespace: string, folder: string): Network {
  const saved = join(folder, 'prefix');
  return new Network(namespace, existsSync(saved) ? readFileSync(saved, 'utf8') : '10.77.0');
}

/** Names become parts of paths that are removed. */
function checkedName(name: string): string {
  if (!/^[a-z0-9][a-z0-9-]*$/.test(name))
    throw new Error(`"${name}" is not a name of lowercase letters, digits and "-"`);
  return name;
}

/** The hosts share this machine's disk, and a kubelet evicts its Pods once less than 15% of it is free. */
function requireFreeSpace(folder: string): void {
  const { bavail, blocks, bsize } = statfsSync(folder);
  const [free, needed] = [(bavail * bsize) / 2 ** 30, (0.15 * blocks * bsize) / 2 ** 30 + HOST_DISKS_GIB];
  if (free < needed)
    throw new Error(`a lab needs ${Math.ceil(needed)} GiB free in ${folder}, which has ${Math.floor(free)}`);
}
