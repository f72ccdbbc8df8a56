/** The example kubeadm-libvirt on real hypervisors. */
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, Findings } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import type { LibvirtHostsProps, LibvirtImage } from 'kvorum/libvirt';
import { LoginUser } from 'kvorum/machine';

import { machines, program } from '../../../examples/kubeadm-libvirt/main';
import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import type { HypervisorName } from '../../judges/hypervisors';
import { HYPERVISORS, Hypervisors } from '../../judges/hypervisors';
import type { Outcome } from '../../judges/run';
import { cloudCluster, ON_LIBVIRT } from '../../machine/cloud-clusters';
import { OTHER_KEY } from '../../machine/machines';
import { stderrOf } from '../../support/stderr';

/** The masters of the example with a small disk for etcd, whose space is really allocated. */
export const MASTERS = { ...machines.masters, etcdDiskSize: 1 };

/** The parts of the example, with a key in place of its placeholder. */
const PARTS = [
  new LoginUser({ name: 'altcos', admin: true, sshAuthorizedKeys: [OTHER_KEY] }),
  ...machines.parts!.slice(1),
];

export const APPLY = 'kvorum.out/lab/libvirt/apply.sh';

/** A file as an image. */
export function imageOf(file: string): LibvirtImage {
  return { file, sha256: createHash('sha256').update(readFileSync(file)).digest('hex') };
}

/** What a script that has refused to change anything ends with. */
export function refusal(reason: string | RegExp): unknown {
  const stderr: unknown = typeof reason === 'string' ? expect.stringContaining(reason) : expect.stringMatching(reason);
  return expect.objectContaining({ code: 10, stderr });
}

export class LibvirtSite {
  /** Starts the hypervisors, and writes the files of the example. Its image has nothing to boot. */
  public static async start(): Promise<LibvirtSite> {
    const site = new LibvirtSite(await Hypervisors.start());
    await site.lab.must('qemu-img create -q -f qcow2 blank.qcow2 64M');
    initSecrets(site.path('secrets'), 'ECDSA-P256');
    site.synth();
    return site;
  }

  private constructor(public readonly lab: Hypervisors) {}

  /** A file of the operator. */
  public path(file: string): string {
    return join(this.lab.folder, file);
  }

  /** The props of the example for these hypervisors. */
  public props(changes: Partial<LibvirtHostsProps> = {}): LibvirtHostsProps {
    // Sockets are faster. Tests of qemu+ssh:// pass the hypervisors of the example.
    const hypervisors = HYPERVISORS.map((name) => ({
      name,
      uri: `qemu+unix:///system?socket=${this.lab.pathOn(name, '/run/libvirt/libvirt-sock')}`,
    }));
    const image = imageOf(this.path('blank.qcow2'));
    return { ...machines, hypervisors, domainType: 'qemu', image, masters: MASTERS, parts: PARTS, ...changes };
  }

  /** Runs the example with other props. */
  public synth(changes: Partial<LibvirtHostsProps> = {}, secrets = 'secrets'): void {
    this.write((app) => {
      const findings = Findings.of(program(app, this.props(changes), this.path(secrets)));
      findings.acknowledge('KV7501', 'there are only three');
      findings.acknowledge('KV6607', 'the example keeps its phase');
    });
  }

  /** Runs a program for Debian, with other props. */
  public synthDebian(changes: Partial<LibvirtHostsProps> = {}): void {
    const { hypervisors, domainType, image } = this.props();
    const masters = { ...ON_LIBVIRT.masters, etcdDiskSize: 1 };
    const infrastructure = new LibvirtHosts({ ...ON_LIBVIRT, hypervisors, domainType, image, masters, ...changes });
    this.write((app) => {
      const cluster = cloudCluster(app, infrastructure, {
        secrets: ClusterSecrets.fromDirectory(this.path('secrets')),
      });
      Findings.of(cluster).acknowledge('KV7501', 'there are only three');
    });
  }

  /** Runs any program. A process cannot write to one folder twice, so kvorum.out is a link to the latest. */
  public write(define: (app: ClusterApp) => void): void {
    const folder = mkdtempSync(this.path('synth-'));
    const places = { outdir: join(folder, 'dist'), kvorumOutdir: join(folder, 'kvorum.out') };
    const app = new ClusterApp({ ...places, lock: this.path('kvorum.lock.json') });
    define(app);
    stderrOf(() => app.synth());
    rmSync(this.path('kvorum.out'), { force: true });
    symlinkSync(places.kvorumOutdir, this.path('kvorum.out'));
  }

  /** Runs prepare-hypervisor.sh as its help says. */
  public async prepare(name: HypervisorName, args: string): Promise<Outcome> {
    return this.lab.shell(`${this.lab.ssh(name)} bash -s -- ${args} < kvorum.out/lab/libvirt/prepare-hypervisor.sh`);
  }

  /** Makes all hypervisors ready for machines. */
  public async prepareAll(): Promise<void> {
    const outcomes = await Promise.all(HYPERVISORS.map((name) => this.prepare(name, `${name} --bridge-filter keep`)));
    for (const outcome of outcomes) expect(outcome).toMatchObject({ code: 0, stderr: '' });
  }

  /** Runs apply.sh. */
  public async apply(args = '', typed = ''): Promise<Outcome> {
    return this.lab.shell(`${APPLY} ${args} <<< "$1"`, typed);
  }

  /** The same for a run that has to succeed: what it prints. */
  public async applied(args = '', typed = ''): Promise<string> {
    return this.lab.must(`${APPLY} ${args} <<< "$1"`, typed);
  }

  /** Replaces curl: from now on, only the hosts whose addresses end in these numbers answer. */
  public answering(...numbers: readonly string[]): void {
    const script = `#!/bin/bash\n[[ $* =~ \\ https://10.150.0.(${['none', ...numbers].join('|')}):(6443/readyz|10250/healthz)$ ]]\n`;
    writeFileSync(this.path('bin/curl'), script, { mode: 0o755 });
  }

  /**
   * Puts lines of bash before each call of virsh, whose command is `$4`. A machine without a system cannot shut down, so
   * from now on it is switched off when it is asked to.
   */
  public beforeVirsh(lines = ''): void {
    const script = `#!/bin/bash\n${lines}\nPATH=\${PATH#*:} exec virsh "\${@/#shutdown/destroy}"\n`;
    writeFileSync(this.path('bin/virsh'), script, { mode: 0o755 });
  }
}
