/** A user who follows the manual on a terminal, with the packed package and the lab's hosts. */
import { existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { quoteBashWord } from '../../lib/core/output/bash-word';
import { edit, Reader } from '../docs/tutorial';
import { CI_RELEASE } from '../judges/kubernetes/releases';
import type { Outcome } from '../judges/run';
import { checkout } from '../package/built';
import { EmptyRepo } from '../package/empty-repo';
import { tell } from '../support/stderr';
import type { TimeLimits } from '../support/time-limits';
import { link, write } from './files';
import type { Host } from './host';
import { Lab } from './lab';
import { underProbe } from './probe';
import type { Requests } from './probe';
import { INIT_RELEASE } from './releases';
import type { LabRelease } from './releases';
import { publishRuntime, runtimeDownloads } from './runtime-releases';
import { runOnTerminal } from './terminal';
import type { Reaction } from './terminal';
import { deployEcho, kubectl, waitForTraffic } from './traffic';

export const TUTORIAL = 'start/kubeadm.md';
export const MASTERS = ['master-0', 'master-1', 'master-2'];
export const NODES = [...MASTERS, 'worker-0'];
/** The last numbers of the addresses in the program from `kvorum init`, and in the manual. */
export const NUMBERS = { 'master-0': 10, 'master-1': 11, 'master-2': 12, 'worker-0': 20, 'worker-1': 21 };
export const VIRTUAL_IP = '10.0.0.100';
export const RUNBOOKS = 'kvorum.out/prod/runbooks';
/** The limit of a command that upgrades a cluster, in ms. */
export const UPGRADE_LIMIT = 4_200_000;
/** All hosts share the cores of one machine, so requests also fail because of its load. */
const MAX_FAILED_SHARE = 0.1;
/** Only the lab's hosts still have cgroup v1, which Kubernetes rejects from 1.35 on. */
const ALLOW_CGROUP_V1 = "kubelet: { failCgroupV1: false }, ignorePreflightErrors: ['SystemVerification']";
/** The runtime in a new program for Debian. Flatcar's has none. */
const INIT_RUNTIME = /runtime: ContainerRuntime\.containerdRelease\([^)]*\),/;

/** What the user answers when a command asks for a word. */
export const confirming = (word: string): Reaction => [new RegExp(`Type ${word} to continue`), word];

/** What the user answers when a runbook meets a machine that was replaced. */
export const TRUST_NEW_KEY: Reaction = [/Type yes to continue:|continue connecting \(yes.*\?/, 'yes'];

const CONSENT: Reaction = [/(?:Trust these keys|Apply this to \S+)\?/, 'yes'];
const PRINT_LEFTOVERS = `pgrep -a '^(kube|etcd|haproxy|keepalived|flanneld|pause|containerd-shim)'
  iptables-save | grep -E 'KUBE|FLANNEL'; ip -brief address | grep -E 'cni0|flannel|${VIRTUAL_IP}'
  grep -rls 'PRIVATE KEY' /etc/kubernetes /etc/kvorum /var/lib/kvorum /var/lib/kubelet; true`;

export class Journey {
  public readonly kubeconfig: string;
  public reader!: Reader;
  /** The script that installs the hosts. */
  protected readonly installer: string = 'kvorum.out/prod/apply.sh';
  private repo: EmptyRepo | undefined;
  private reactions: readonly Reaction[] = [];
  private limits: Partial<TimeLimits> = {};

  /** @param lab By default it has the subnet of the program's example addresses, so not even those have to change. */
  public constructor(
    name: string,
    public readonly lab = Lab.forSuite(name, '10.0.0'),
  ) {
    this.kubeconfig = join(this.lab.home, '.kvorum/prod.conf');
  }

  /** Starts a lab that serves these releases, without hosts. */
  public async start(releases: readonly LabRelease[] = [CI_RELEASE]): Promise<void> {
    await this.lab.up(releases);
    if (releases.includes(INIT_RELEASE)) await publishRuntime(this.lab);
    this.openTerminal();
  }

  /** Opens a new terminal with another package, by default that of this checkout, and installs it in the project. */
  public async useLibrary(library?: string): Promise<void> {
    this.openTerminal(library);
    if (existsSync(this.reader.project)) await this.reader.type('cd my-cluster\nrm -rf node_modules\nnpm install');
    if (existsSync(this.kubeconfig)) await this.reader.type('export KUBECONFIG=~/.kvorum/prod.conf');
  }

  /** Continues with a cluster whose hosts have just booted. */
  public async resume(): Promise<void> {
    await this.useLibrary();
    if (existsSync(this.reader.project)) await this.reader.type('npm run synth');
    const nodes = this.lab.hosts.filter(({ disk }) => existsSync(join(disk, 'etc/kubernetes/kubelet.conf')));
    await this.waitForTraffic(nodes.map((host) => this.nodeOf(host)));
    await this.waitForControlPlane();
    await this.waitForDnsPods();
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

  public async stop({ keepsDisks = false } = {}): Promise<void> {
    await (keepsDisks ? this.lab.halt() : this.lab.down());
    this.repo?.remove();
    // The packed package is gone, so a developer who resumes the lab gets the checkout's.
    const modules = join(this.lab.home, 'my-cluster/node_modules');
    if (!existsSync(modules)) return;
    link(join(modules, 'kvorum'), checkout);
    link(join(modules, '.bin/kvorum'), join(checkout, 'build/cli/main.js'));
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

  /** Adds props to `Kubeadm` in `cluster.ts`. */
  public addProps(props: string): void {
    this.edit(['new Kubeadm({', `new Kubeadm({\n      ${props},`]);
  }

  /**
   * Makes the program for Debian download a release from the lab's servers. With the release of `kvorum init` it keeps
   * its containerd, and with older ones it gets Debian's package.
   */
  public useMirrors(release: LabRelease = CI_RELEASE): void {
    const { releaseMirror, registryMirrors: mirrors } = this.lab.servers;
    this.edit([/KubernetesVersion\.of\('.*'\)/, `KubernetesVersion.of('${release}')`]);
    if (Number(release.split('.')[1]) >= 35) this.addProps(ALLOW_CGROUP_V1);
    this.useSoftware(
      `release({ mirror: '${releaseMirror}' })`,
      release === INIT_RELEASE
        ? `containerdRelease(${JSON.stringify({ ...runtimeDownloads(this.lab), mirrors })})`
        : `containerdPackage({ mirrors: ${JSON.stringify(mirrors)} })`,
    );
  }

  /** Replaces the program's software with calls of `KubernetesPrograms` and `ContainerRuntime`. */
  public useSoftware(programs: string, runtime: string): void {
    if (INIT_RUNTIME.test(readFileSync(this.reader.program, 'utf8'))) {
      this.edit([INIT_RUNTIME, ''], [' ContainerRuntime,', '']);
    }
    this.edit([/^/, "import { ContainerRuntime, KubernetesPrograms } from 'kvorum/kubeadm';\n"]);
    this.addProps(`programs: KubernetesPrograms.${programs}, runtime: ContainerRuntime.${runtime}`);
  }

  /** Follows the rest of the tutorial, and starts the Pods for the traffic check. */
  public async install(): Promise<void> {
    for (const heading of ['Install', 'Connect', 'Commit the program and the lock']) {
      await this.reader.follow(TUTORIAL, heading);
    }
    await deployEcho(this.lab, this.kubeconfig);
  }

  /** Follows the whole tutorial on new hosts. */
  public async create(release: LabRelease = CI_RELEASE): Promise<void> {
    await this.boot(...NODES);
    await this.init();
    this.useMirrors(release);
    await this.install();
  }

  /** Runs a command in the project without a terminal, as a CI job does. It may fail. */
  public async run(command: string): Promise<Outcome> {
    const env = {
      ...{ HOME: this.lab.home, npm_config_update_notifier: 'false' },
      ...(existsSync(this.kubeconfig) && { KUBECONFIG: this.kubeconfig }),
    };
    const outcome = await this.lab.run(command, { cwd: this.reader.project, env });
    tell(`$ ${command}\n${outcome.stdout}${outcome.stderr}`);
    return outcome;
  }

  /** Starts a command without a terminal, and kills it once a shell condition succeeds. */
  public async killWhen(condition: string, command: string): Promise<void> {
    await this.reader.type([join(__dirname, 'kill-when.sh'), condition, command].map(quoteBashWord).join(' '));
  }

  /** Starts a command, and kills it when a step of a runbook begins to act. */
  public async killAt(runbook: string, step: string, command = 'npx kvorum apply --yes'): Promise<void> {
    const count = `$(grep -s ' begins ${step}$' ${RUNBOOKS}/${runbook}.journal | wc -l)`;
    const { stdout: before } = await this.lab.run(`echo -n ${count}`, { cwd: this.reader.project });
    await this.killWhen(`[ ${count} -gt ${before} ]`, command);
  }

  /**
   * Runs a runbook, checks its journal, and returns what the terminal has shown.
   *
   * @param options `killAt` is a step at which a first run is killed. `answer` is the word that the runbook asks for.
   */
  public async runbook(
    args: string,
    { killAt, answer = 'prod' }: { killAt?: string; answer?: string } = {},
  ): Promise<string> {
    const command = `npx kvorum run ${args}`;
    const name = args.split(' ')[0]!;
    if (killAt !== undefined) await this.killAt(name, killAt, `${command} <<< ${answer}`);
    const shown = await this.reacting([confirming(answer)], () => this.reader.type(command));
    const read = (kind: string) => readFileSync(join(this.reader.project, RUNBOOKS, `${name}.${kind}`), 'utf8');
    const [, plan] = /^plan=(\w+)$/m.exec(read('sh'))!;
    expect(read('journal').endsWith(`END ${plan}\n`)).toBe(!args.includes('--until'));
    return shown;
  }

  /** Replaces a master as the manual says, and returns what the terminal has shown. */
  public replaceMaster(name: string, ...reactions: readonly Reaction[]): Promise<string> {
    const adapt = (text: string) => text.replace('master-2', name);
    const follow = () => this.reader.follow('broken/master.md', 'Replace a master that has failed permanently', adapt);
    return this.reacting([confirming(name), ...reactions], follow);
  }

  /** Runs an action during which the user does more than agree to the plan. */
  public async reacting<T>(reactions: readonly Reaction[], action: () => Promise<T>): Promise<T> {
    const outer = this.reactions;
    this.reactions = [...outer, ...reactions];
    try {
      return await action();
    } finally {
      this.reactions = outer;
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

  /** Runs an action while a client on the first worker uses the API, by default through its own balancer. */
  public probe(action: () => Promise<unknown>, address = '127.0.0.1'): Promise<Requests> {
    const kubeconfig = join(this.lab.host('master-0').disk, 'etc/kubernetes/admin.conf');
    return underProbe({ host: this.lab.host('worker-0'), kubeconfig, address }, action);
  }

  /** Runs an action, and checks that a client of the virtual IP loses few requests. */
  public async keepingTheApiUp(action: () => Promise<unknown>): Promise<void> {
    const { failed, sent } = await this.probe(action, VIRTUAL_IP);
    expect(failed / sent).toBeLessThan(MAX_FAILED_SHARE);
  }

  /** Applies the edited program, and commits it. */
  public apply(): Promise<void> {
    const commands = "npx kvorum apply\ngit commit -am 'Change the cluster'";
    return this.keepingTheApiUp(() => this.reader.type(commands));
  }

  /** Destroys the cluster as the manual says, and returns what the terminal has shown. */
  public destroy(): Promise<string> {
    const follow = () => this.reader.follow('how-to/delete.md', 'kubeadm on existing hosts or libvirt');
    return this.reacting([confirming('prod')], follow);
  }

  /** Checks that hosts have no process, network setting or key of a cluster. */
  public async expectNoLeftovers(hosts: readonly string[]): Promise<void> {
    expect(await this.lab.execOn(hosts, PRINT_LEFTOVERS)).toEqual(hosts.map(() => ''));
  }

  /**
   * Waits for a DNS Pod that starts again after a power cut or a restore, for as long as `kvorum status` tells the user to.
   * The traffic check does not, because the other Pod answers.
   */
  public async waitForDnsPods(): Promise<void> {
    await this.kubectl('-n kube-system rollout status deployment/coredns --timeout=2m');
  }

  public async waitForControlPlane(): Promise<void> {
    await this.kubectl('-n kube-system wait pods --selector tier=control-plane --for=condition=Ready --timeout=5m');
  }

  public waitForTraffic(nodes: readonly string[] = NODES): Promise<void> {
    return waitForTraffic(this.lab, this.kubeconfig, nodes);
  }

  /** The running hosts that have the virtual IP. */
  public async findHolders(): Promise<readonly string[]> {
    const names = this.lab.hosts.filter(({ pid }) => pid !== undefined).map(({ name }) => name);
    const addresses = await this.lab.execOn(names, `ip -oneline address show to ${VIRTUAL_IP}`);
    return names.filter((_, i) => addresses[i] !== '');
  }

  /** Checks that the cluster has exactly these nodes, that they carry traffic, and that nothing is left to do or repair. */
  public async expectWorking(nodes: readonly string[] = NODES): Promise<void> {
    expect(await this.ofNodes('metadata.name')).toEqual(nodes);
    await this.waitForTraffic(nodes);
    expect(await this.reader.type('npx kvorum plan')).toContain('nothing changes');
    expect(await this.reader.type(`${this.installer} --check`)).toContain('All hosts are up to date.');
    expect(await this.reader.type('npx kvorum status')).toContain('No problems found');
  }

  /** Checks a flag that the hardened program has only from Kubernetes 1.34 on. */
  public async expectNoAnonymousAccess(): Promise<void> {
    const request =
      "curl --silent --insecure --output /dev/null --write-out '%{http_code}' https://127.0.0.1:6443/version";
    expect(await this.lab.execOn(MASTERS, request)).toEqual(MASTERS.map(() => '401'));
  }

  /** The files of the snapshots that runbooks have taken, the oldest first. */
  public snapshots(): readonly string[] {
    const folder = join(this.lab.home, '.kvorum/backups/prod');
    const names = readdirSync(folder).filter((name) => name.endsWith('Z'));
    return names.sort().map((name) => join(folder, name, 'etcd.db'));
  }

  public kubectl(args: string): Promise<string> {
    return kubectl(this.lab, this.kubeconfig, args);
  }

  /** What tells this cluster from another with the same name and addresses. */
  public identity(): Promise<string> {
    return this.kubectl("get namespace kube-system -o 'jsonpath={.metadata.uid}'");
  }

  /** A field of each Node. */
  public async ofNodes(field: string): Promise<readonly string[]> {
    return (await this.kubectl(`get nodes -o 'jsonpath={.items[*].${field}}'`)).split(' ');
  }

  /** The name of a host's Node. */
  protected nodeOf({ name }: Host): string {
    return name;
  }

  /** The packages that are installed next to kvorum. */
  protected get packages(): readonly string[] {
    const { dependencies } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'));
    return ['cdk8s', 'constructs', ...Object.keys(dependencies)];
  }

  private openTerminal(library?: string): void {
    if (this.repo === undefined) {
      this.repo = new EmptyRepo(this.packages);
      this.repo.recordOrigin();
    }
    const type = (script: string) => runOnTerminal(this.lab, script, [CONSENT, ...this.reactions], this.limits);
    this.reader = new Reader(this.lab.home, type, library ?? join(this.repo.folder, 'node_modules/kvorum'));
  }
}
