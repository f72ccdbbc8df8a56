/** A user who follows the manual on a terminal, with the packed package and the lab's hosts. */
import { readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { edit, Reader } from '../docs/tutorial';
import { CI_RELEASE } from '../judges/kubernetes/releases';
import { checkout } from '../package/built';
import { EmptyRepo } from '../package/empty-repo';
import type { TimeLimits } from '../support/time-limits';
import { write } from './files';
import { Lab } from './lab';
import { expectFewFailedRequests } from './probe';
import type { LabRelease } from './releases';
import { runOnTerminal } from './terminal';
import type { Reaction } from './terminal';
import { deployEcho, kubectl, waitForTraffic } from './traffic';

export const TUTORIAL = 'start/kubeadm.md';
export const MASTERS = ['master-0', 'master-1', 'master-2'];
/** The last numbers of the addresses in the program from `kvorum init`, and in the manual. */
export const NUMBERS = { 'master-0': 10, 'master-1': 11, 'master-2': 12, 'worker-0': 20, 'worker-1': 21 };
export const VIRTUAL_IP = '10.0.0.100';

/** What the user answers when a runbook meets a machine that was replaced. */
export const TRUST_NEW_KEY: Reaction = [/Type yes to continue:|continue connecting \(yes.*\?/, 'yes'];

const CONSENT: Reaction = [/(?:Trust these keys|Apply this to \S+)\?/, 'yes'];
const PRINT_LEFTOVERS = `pgrep -a '^(kube|etcd|haproxy|keepalived|flanneld|pause|containerd-shim)'
  iptables-save | grep -E 'KUBE|FLANNEL'; ip -brief address | grep -E 'cni0|flannel|${VIRTUAL_IP}'
  grep -rls 'PRIVATE KEY' /etc/kubernetes /etc/kvorum /var/lib/kvorum /var/lib/kubelet; true`;

export class Journey {
  public readonly lab: Lab;
  public readonly kubeconfig: string;
  public reader!: Reader;
  private repo: EmptyRepo | undefined;
  private reactions: readonly Reaction[] = [];
  private limits: Partial<TimeLimits> = {};

  public constructor(name: string) {
    // The lab takes the subnet of the program's example addresses, so not even those have to change.
    this.lab = Lab.forSuite(name, '10.0.0');
    this.kubeconfig = join(this.lab.home, '.kvorum/prod.conf');
  }

  /** Starts a lab that serves these releases, without hosts. */
  public async start(releases: readonly LabRelease[] = [CI_RELEASE]): Promise<void> {
    await this.lab.up(releases);
    this.openTerminal();
  }

  /** Continues with a cluster whose hosts have just booted from saved disks. */
  public async resume(nodes: readonly string[]): Promise<void> {
    this.openTerminal();
    await this.reader.type(
      'cd my-cluster\nrm -r node_modules\nnpm install\nnpm run synth\nexport KUBECONFIG=~/.kvorum/prod.conf',
    );
    await waitForTraffic(this.lab, this.kubeconfig, nodes);
  }

  /** Leaves the user only what the manual says to keep elsewhere: the git repository, and a copy of `secrets/`. */
  public async loseHomeFolder(): Promise<void> {
    const safe = join(this.lab.folder, 'safe');
    await this.reader.type(`git clone --quiet --bare . ${safe}/repository\ncp -a secrets ${safe}`);
    rmSync(this.lab.home, { recursive: true });
    write(this.lab.ssh.knownHosts, '');
    this.openTerminal();
    await this.reader.type(`git clone --quiet ${safe}/repository my-cluster\ncd my-cluster\ncp -a ${safe}/secrets .`);
  }

  public async stop(): Promise<void> {
    await this.lab.down();
    this.repo?.remove();
  }

  /** Boots hosts with unmodified Debian. */
  public async boot(...names: readonly string[]): Promise<void> {
    await this.lab.addStockHosts(Object.fromEntries(Object.entries(NUMBERS).filter(([name]) => names.includes(name))));
  }

  /** Boots a host that somebody has set up by hand. */
  public async bootUsed(name: keyof typeof NUMBERS): Promise<void> {
    await this.lab.addStockHosts({ [name]: NUMBERS[name] }, { isUsed: true });
  }

  /** Creates the program and the keys as the tutorial does, with more options for `kvorum init`. */
  public async init(options = ''): Promise<void> {
    await this.reader.follow(TUTORIAL, 'Create the program', (text) => text.replace('--yes', `--yes ${options}`));
    await this.reader.follow(TUTORIAL, 'Create the keys');
  }

  /** Edits `cluster.ts`. */
  public edit(...changes: readonly (readonly [from: string | RegExp, to: string])[]): void {
    edit(this.reader.program, ...changes);
  }

  /** Makes the program for Debian download a release from the lab's servers. */
  public useMirrors(release: LabRelease = CI_RELEASE): void {
    const { releaseMirror, registryMirrors } = this.lab.servers;
    this.edit([/KubernetesVersion\.of\('.*'\)/, `KubernetesVersion.of('${release}')`]);
    this.useSoftware(
      `release({ mirror: '${releaseMirror}' })`,
      `containerdPackage({ mirrors: ${JSON.stringify(registryMirrors)} })`,
    );
  }

  /** Replaces the defaults of the operating system with calls of `KubernetesPrograms` and `ContainerRuntime`. */
  public useSoftware(programs: string, runtime: string): void {
    const props = `\n      programs: KubernetesPrograms.${programs},\n      runtime: ContainerRuntime.${runtime},`;
    this.edit(
      [/^/, "import { ContainerRuntime, KubernetesPrograms } from 'kvorum/kubeadm';\n"],
      ['new Kubeadm({', `new Kubeadm({${props}`],
    );
  }

  /** Follows the rest of the tutorial, and starts the Pods for the traffic check. */
  public async install(): Promise<void> {
    for (const heading of ['Install', 'Connect', 'Commit the program and the lock']) {
      await this.reader.follow(TUTORIAL, heading);
    }
    await deployEcho(this.lab, this.kubeconfig);
  }

  /** Runs an action during which the user does more than agree to the plan. */
  public async reacting<T>(reactions: readonly Reaction[], action: () => Promise<T>): Promise<T> {
    this.reactions = reactions;
    try {
      return await action();
    } finally {
      this.reactions = [];
    }
  }

  /** Runs an action whose commands may each take this many ms. */
  public async allowing<T>(total: number, action: () => Promise<T>): Promise<T> {
    this.limits = { total };
    try {
      return await action();
    } finally {
      this.limits = {};
    }
  }

  /** Runs an action while a client on the first worker uses the virtual IP. */
  public async keepingTheApiUp(action: () => Promise<unknown>): Promise<void> {
    const kubeconfig = join(this.lab.host('master-0').disk, 'etc/kubernetes/admin.conf');
    await expectFewFailedRequests({ host: this.lab.host('worker-0'), kubeconfig, address: VIRTUAL_IP }, action);
  }

  /** Applies the edited program, and commits it. */
  public apply(): Promise<void> {
    const commands = "npx kvorum apply\ngit commit -am 'Change the cluster'";
    return this.keepingTheApiUp(() => this.reader.type(commands));
  }

  /** Destroys the cluster as the manual says, and returns what the terminal has shown. */
  public destroy(): Promise<string> {
    const follow = () => this.reader.follow('how-to/delete.md', 'kubeadm on existing hosts or libvirt');
    return this.reacting([[/Type prod to continue:/, 'prod']], follow);
  }

  /** Checks that hosts have no process, network setting or key of a cluster. */
  public async expectNoLeftovers(hosts: readonly string[]): Promise<void> {
    expect(await this.lab.execOn(hosts, PRINT_LEFTOVERS)).toEqual(hosts.map(() => ''));
  }

  /**
   * Waits for a DNS Pod that starts again on a replaced machine, for as long as `kvorum status` tells the user to.
   * The traffic check does not, because the other Pod answers.
   */
  public async waitForDnsPods(): Promise<void> {
    await this.kubectl('-n kube-system rollout status deployment/coredns --timeout=2m');
  }

  /** Checks that the cluster has exactly these nodes, that they carry traffic, and that nothing is left to do or repair. */
  public async expectWorking(nodes: readonly string[]): Promise<void> {
    expect(await this.ofNodes('metadata.name')).toEqual(nodes);
    await waitForTraffic(this.lab, this.kubeconfig, nodes);
    expect(await this.reader.type('npx kvorum plan')).toContain('nothing changes');
    expect(await this.reader.type('kvorum.out/prod/apply.sh --check')).toContain('All hosts are up to date.');
    expect(await this.reader.type('npx kvorum status')).toContain('No problems found');
  }

  /** Checks a flag that the hardened program has only from Kubernetes 1.34 on. */
  public async expectNoAnonymousAccess(): Promise<void> {
    const request =
      "curl --silent --insecure --output /dev/null --write-out '%{http_code}' https://127.0.0.1:6443/version";
    expect(await this.lab.execOn(MASTERS, request)).toEqual(MASTERS.map(() => '401'));
  }

  /** The snapshots that runbooks have taken, the oldest first. */
  public snapshots(): readonly Buffer[] {
    const folder = join(this.lab.home, '.kvorum/backups/prod');
    const names = readdirSync(folder).filter((name) => name.endsWith('Z'));
    return names.sort().map((name) => readFileSync(join(folder, name, 'etcd.db')));
  }

  public kubectl(args: string): Promise<string> {
    return kubectl(this.lab, this.kubeconfig, args);
  }

  /** A field of each Node. */
  public async ofNodes(field: string): Promise<readonly string[]> {
    return (await this.kubectl(`get nodes -o 'jsonpath={.items[*].${field}}'`)).split(' ');
  }

  private openTerminal(): void {
    if (this.repo === undefined) {
      const { dependencies } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
      this.repo = new EmptyRepo(['cdk8s', 'constructs', ...Object.keys(dependencies)]);
      this.repo.recordOrigin();
    }
    const type = (script: string) => runOnTerminal(this.lab, script, [CONSENT, ...this.reactions], this.limits);
    this.reader = new Reader(this.lab.home, type, join(this.repo.folder, 'node_modules/kvorum'));
  }
}
