/** Hosts of the lab that boot from Ignition configs, and form a kubeadm cluster without a login. It needs root. */
import { join } from 'node:path';

import { CI_RELEASE } from '../judges/kubernetes/releases';
import { until } from '../judges/run';
import { write } from '../lab/files';
import type { Host } from '../lab/host';
import { createIgnitionDisk } from '../lab/ignition-disk';
import { Lab } from '../lab/lab';
import { findHolders, findProblems } from './health';

/** A host of the cluster. */
export interface LabHost {
  readonly name: string;
  readonly address: string;
  readonly role: 'master' | 'worker';
  /** The file with its Ignition config. */
  readonly config: string;
  /** More files for its disk, by their paths. Scripts become executable. */
  readonly files?: Readonly<Record<string, string>>;
}

export interface ClusterLabOptions {
  /** The address that moves between the masters, if there is one. */
  readonly virtualIp?: string;
  /**
   * Whether the image has the Kubernetes binaries.
   *
   * @default true
   */
  readonly hasKubernetes?: boolean;
}

/** The lab of all suites with Ignition hosts. They run one at a time. */
export const ignitionLab = Lab.forSuite('ignition', '10.150.0');

export class ClusterLab {
  public readonly virtualIp: string | undefined;
  private readonly planned: Map<string, LabHost>;

  public constructor(
    hosts: readonly LabHost[],
    private readonly options: ClusterLabOptions,
  ) {
    this.planned = new Map(hosts.map((host) => [host.name, host]));
    this.virtualIp = options.virtualIp;
  }

  public get hosts(): readonly LabHost[] {
    return [...this.planned.values()];
  }

  public host(name: string): Host {
    return ignitionLab.host(name);
  }

  /** Changes what a host gets when it next boots with a new disk. */
  public change(name: string, change: Partial<LabHost>): void {
    this.planned.set(name, { ...this.planned.get(name)!, ...change });
  }

  /** The folder that is the disk of a host. */
  public diskOf(name: string): string {
    return this.host(name).disk;
  }

  /** Boots hosts with new disks. Without names, it starts a new lab with all hosts. */
  public async boot(names?: readonly string[]): Promise<void> {
    if (names === undefined) await ignitionLab.up();
    const hosts = this.hosts.filter(({ name }) => names?.includes(name) ?? true);
    const kubernetes = this.options.hasKubernetes === false ? undefined : CI_RELEASE;
    for (const { name, address, config, files } of hosts) {
      const host = this.host(name);
      host.create({ address, assignsAddress: true });
      await createIgnitionDisk(ignitionLab.network, host, { config, kubernetes });
      const network = { 'etc/cni/net.d/10-lab.conflist': localPodNetwork(address) };
      for (const [path, text] of Object.entries({ ...network, ...files })) {
        write(join(host.disk, path), text, path.endsWith('.sh') ? 0o755 : 0o644);
      }
    }
    for (const { name } of hosts) await this.powerOn(name);
  }

  /** Waits until the cluster is healthy, and returns the seconds that this took. */
  public async settle(seconds = 300): Promise<number> {
    const begin = Date.now();
    let problems: readonly string[] = [];
    const isHealthy = async (): Promise<boolean> => {
      problems = await findProblems(this);
      // A check takes CPU time from the cluster.
      if (problems.length > 0) await new Promise((resolve) => setTimeout(resolve, 2000));
      return problems.length === 0;
    };
    await until('the cluster is healthy', isHealthy, seconds * 1000).catch((error: Error) => {
      throw new Error([error.message, ...problems].join('\n'));
    });
    return Math.round((Date.now() - begin) / 1000);
  }

  /** The hosts that have the virtual address. */
  public holders(): Promise<readonly string[]> {
    return findHolders(this);
  }

  public cutPower(name: string): Promise<void> {
    return this.host(name).powerOff();
  }

  public powerOn(name: string): Promise<void> {
    return this.host(name).powerOn();
  }

  /** Runs a shell command on a host, and returns its output. */
  public shell(name: string, command: string): Promise<string> {
    return this.host(name).exec(command);
  }
}

/** These clusters have no Pod network. With this CNI config their nodes become Ready, and Pods start, but reach no other node. */
function localPodNetwork(address: string): string {
  const ranges = [[{ subnet: `10.244.${address.split('.').at(-1)}.0/24` }]];
  const ipam = { type: 'host-local', ranges, routes: [{ dst: '0.0.0.0/0' }] };
  return JSON.stringify({ cniVersion: '0.4.0', name: 'lab', plugins: [{ type: 'ptp', ipMasq: true, ipam }] });
}
