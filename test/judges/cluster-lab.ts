/** A real cluster of kubeadm on this machine: each host is systemd with its own services, in namespaces. It needs root. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE } from './kubernetes-releases';
import type { RELEASES } from './kubernetes-releases';
import { writeImageWithLoader } from './lab-images';
import { judge, shared } from './shared';
import type { Judge } from './shared';

/** A host of the lab. */
export interface LabHost {
  readonly name: string;
  readonly address: string;
  readonly role: 'init' | 'control-plane' | 'worker';
}

/** The network of the lab, and its hosts. */
export interface LabNetwork {
  /** A name that no other lab has at the same time. */
  readonly name: string;
  readonly hosts: readonly LabHost[];
  /** The address that moves between the masters; empty where there is none. */
  readonly virtualIp: string;
  /** More names in the hosts file of every host. */
  readonly names: Readonly<Record<string, string>>;
}

/** The verdict of the lab about the cluster. */
export interface Verdict {
  readonly ok: boolean;
  readonly errors: readonly string[];
  readonly vip: readonly string[];
  readonly units: Readonly<Record<string, readonly string[]>>;
}

/** One phase of a fault: before it, during it, after it is healed. */
export interface FaultPhase {
  readonly phase: string;
  readonly requests: number;
  readonly failed: number;
  readonly gap: number;
}

/** The output of a command, and its exit code. */
interface Outcome {
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** A release of Kubernetes that the lab has: the one that it runs, and the next one. */
export type LabRelease = typeof CI_RELEASE | (typeof RELEASES)[35];

/** The programs of its hosts, by their names there. */
const PROGRAMS: Readonly<Record<string, Judge>> = {
  kubeadm: 'kubeadm-1.34',
  kubelet: 'kubelet',
  kubectl: 'kubectl',
  'kube-apiserver': 'kube-apiserver',
  'kube-controller-manager': 'kube-controller-manager',
  'kube-scheduler': 'kube-scheduler',
  etcd: 'etcd',
  etcdctl: 'etcdctl-3.6',
};

/** Those that the next release has of its own. */
const NEXT_PROGRAMS: Readonly<Record<string, Judge>> = {
  kubeadm: 'kubeadm-1.35',
  kubelet: 'kubelet-1.35',
  'kube-apiserver': 'kube-apiserver-1.35',
  'kube-controller-manager': 'kube-controller-manager-1.35',
  'kube-scheduler': 'kube-scheduler-1.35',
};

/** Judges that a suite with a lab needs. */
export const LAB_JUDGES: readonly Judge[] = [...Object.values(PROGRAMS), 'etcdutl-3.6'];

const cacheOf = (kind: 'bin' | 'img', release: LabRelease): string =>
  join(process.env.KUBEADM_LAB_CACHE ?? '/var/cache/kubeadm-lab', `${kind}-${release}`);

/** A cluster in the lab. */
export class ClusterLab {
  /** Makes the images of the hosts, once for each version of their programs. */
  public static async build(release: LabRelease = CI_RELEASE): Promise<void> {
    const folder = ClusterLab.programsOf(release);
    mkdirSync(folder, { recursive: true });
    for (const [name, program] of Object.entries(
      release === CI_RELEASE ? PROGRAMS : { ...PROGRAMS, ...NEXT_PROGRAMS },
    )) {
      if (!existsSync(join(folder, name))) copyFileSync(judge(program), join(folder, name));
    }
    const images = cacheOf('img', release);
    mkdirSync(images, { recursive: true });
    for (const name of ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler']) {
      await writeImageWithLoader(
        join(folder, name),
        `registry.k8s.io/${name}:v${release}`,
        join(images, `${name}.tar`),
      );
    }
    const { code, stderr } = await runLab(['build'], 900, release);
    if (code !== 0) throw new Error(`lab.py build: exit code ${code}\n${stderr}`);
  }

  /** The folder with the programs of a release. */
  public static programsOf(release: LabRelease): string {
    return cacheOf('bin', release);
  }

  private readonly name: string;

  /**
   * @param input A folder, in which each host has one of its own with its files.
   * @param network Its network.
   */
  public constructor(
    private readonly input: string,
    network: LabNetwork,
  ) {
    const { name, hosts, virtualIp, names } = network;
    this.name = name;
    const nodes = hosts.map((host) => ({ name: host.name, ip: host.address, role: host.role }));
    const place = { subnet: '10.150.0.0/24', gateway: '10.150.0.1', interface: 'eth0' };
    mkdirSync(input, { recursive: true });
    writeFileSync(join(input, 'cluster.json'), JSON.stringify({ name, ...place, vip: virtualIp, hosts: names, nodes }));
  }

  /** The folder with the files that a host gets before its first boot. */
  public filesOf(host: string): string {
    return join(this.input, host);
  }

  /** The folder that is the disk of a host. */
  public diskOf(host: string): string {
    return join(process.env.KUBEADM_LAB_RUN ?? '/var/tmp/kubeadm-lab', this.name, host, 'root');
  }

  /** Boots the hosts, or some of them for the first time. */
  public async boot(hosts?: readonly string[]): Promise<void> {
    // A run that was killed leaves its hosts and their disks, and this cluster would go on where that one ended.
    if (hosts === undefined) await this.stop();
    await this.lab(['up', ...(hosts === undefined ? [] : ['--only', hosts.join(',')])], 300);
  }

  /** Waits until everything is well, and says how long it took. */
  public async settle(seconds = 300): Promise<number> {
    const verdict = JSON.parse(await this.lab(['wait', String(seconds)], seconds + 60)) as { readonly seconds: number };
    return verdict.seconds;
  }

  /** The state of the cluster. */
  public async check(): Promise<Verdict> {
    return JSON.parse((await this.run(['check'], 120)).stdout) as Verdict;
  }

  /** The hosts that have the virtual address, or `nobody`. */
  public async holders(): Promise<string> {
    return (await this.lab(['vip'], 60)).trim();
  }

  /** Takes the power from a host. */
  public async cutPower(host: string): Promise<void> {
    await this.lab(['off', host], 60);
  }

  /** Gives it back. */
  public async powerOn(host: string): Promise<void> {
    await this.lab(['on', host], 60);
  }

  /** Runs a shell command on a host: what it prints. */
  public async shell(host: string, command: string): Promise<string> {
    return this.lab(['exec', host, command], 200);
  }

  /** Gives a host the images of a release: there is no registry. */
  public async loadImages(host: string, release: LabRelease): Promise<void> {
    const folder = cacheOf('img', release);
    for (const name of readdirSync(folder).filter((file) => file.endsWith('.tar'))) {
      const file = join(this.diskOf(host), 'var/tmp', name);
      copyFileSync(join(folder, name), file);
      await this.shell(host, `ctr --namespace k8s.io images import /var/tmp/${name}`);
      rmSync(file);
    }
  }

  /** Breaks something under a probe, heals it, and says what the probe has seen. */
  public async fault(kind: string, host?: string): Promise<readonly FaultPhase[]> {
    const output = await this.lab(['fault', kind, ...(host === undefined ? [] : [host]), '--after', '10'], 400);
    const lines = output.split('\n').filter((line) => line.startsWith('{'));
    return lines.map((line) => JSON.parse(line) as FaultPhase);
  }

  /** Ends everything that the lab has started. */
  public async stop(): Promise<void> {
    await this.lab(['down'], 200);
  }

  private async lab(args: readonly string[], limit: number): Promise<string> {
    const { code, stdout, stderr } = await this.run(args, limit);
    if (code !== 0) throw new Error(`lab.py ${args.join(' ')}: exit code ${code}\n${stdout}${stderr}`);
    return stdout;
  }

  private async run([command = '', ...rest]: readonly string[], limit: number): Promise<Outcome> {
    return runLab([command, this.input, ...rest], limit);
  }
}

async function runLab(words: readonly string[], limit: number, release: LabRelease = CI_RELEASE): Promise<Outcome> {
  const script = shared('tools/kubeadm-lab/lab.py');
  const env = { ...process.env, KUBEADM_LAB_K8S: release };
  const child = spawn('python3', [script, ...words], { env, stdio: ['ignore', 'pipe', 'pipe'], timeout: limit * 1000 });
  let [stdout, stderr] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (stderr += text));
  const [code] = (await once(child, 'close')) as [number | null];
  return { code, stdout, stderr };
}
