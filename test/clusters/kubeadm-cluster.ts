/** A cluster of the library's `Kubeadm` in the lab: its hosts boot with their Ignition configs, and nothing else is done to them. */
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { MultiMasterCluster } from 'kvorum';
import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape } from 'kvorum/operations';

import { initSecrets } from '../../lib/tools/keygen/generate-secrets';
import { newFolder, removeFolder } from '../support/folders';
import { stderrOf } from '../support/stderr';
import type { LabHost } from './cluster-lab';
import { ClusterLab, ignitionLab } from './cluster-lab';

/** The network of the lab gives its hosts these addresses. */
export const VIRTUAL_IP = '10.150.0.160';

/** A program that adds a cluster to an app, with the secrets of a folder. */
export type Program = (app: ClusterApp, secrets: string) => MultiMasterCluster;

/** A cluster whose hosts are in the lab. */
export class KubeadmCluster {
  /**
   * Writes the files of a program, and prepares the hosts.
   *
   * @param hasVirtualIp Whether its endpoint has an address that moves between the masters.
   * @param hasKubernetes Whether the image has the Kubernetes binaries.
   */
  public static of(program: Program, hasVirtualIp: boolean, hasKubernetes = true): KubeadmCluster {
    const folder = newFolder();
    const secrets = join(folder, 'secrets');
    initSecrets(secrets, 'ECDSA-P256');
    const app = new ClusterApp({ outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'kvorum.out') });
    const cluster = program(app, secrets);
    stderrOf(() => app.synth());
    const hosts = cluster.hosts.hosts.map(({ name, address, role }): LabHost => ({
      name,
      address: address.ifFixed ?? '',
      role: role === 'master' ? 'master' : 'worker',
      config: join(app.kvorumOutdir, cluster.machine(name).ignitionFile.path),
    }));
    const lab = new ClusterLab(hosts, { virtualIp: hasVirtualIp ? VIRTUAL_IP : undefined, hasKubernetes });
    return new KubeadmCluster(folder, secrets, lab, hosts);
  }

  private constructor(
    private readonly folder: string,
    /** The folder of its secrets. */
    public readonly secrets: string,
    public readonly lab: ClusterLab,
    public readonly hosts: readonly LabHost[],
  ) {}

  /** The folder in which the library has written the files of its clusters. */
  public get output(): string {
    return join(this.folder, 'kvorum.out');
  }

  /** The names of the masters, the first one first. */
  public get masters(): readonly string[] {
    return this.hosts.filter(({ role }) => role !== 'worker').map(({ name }) => name);
  }

  /** Its first three hosts as runbooks know them, with this many masters. */
  public shape(masters: number, joins: 'boot' | 'kubeadm' = 'kubeadm'): ClusterShape {
    const hosts = this.hosts.map(({ name, address }) => ({ name, address }));
    const endpoint = 'api.lab.internal:8443';
    const versions = { kubernetes: '1.34', etcd: EtcdVersion.V3_6 };
    return ClusterShape.kubeadm({
      ...{ name: 'lab', ...versions, endpoint, joins },
      ...{ masters: hosts.slice(0, masters), workers: hosts.slice(masters, 3) },
    });
  }

  /** Ends the hosts, and removes their files. */
  public async stop(): Promise<void> {
    try {
      await ignitionLab.down();
    } finally {
      removeFolder(this.folder);
    }
  }
}
