import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';

import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import { toPrintable } from '../../../core/errors/printable';
import { quoteBashWord } from '../../../core/output/bash-word';
import { stringAt } from '../../../core/schema/fields-at';
import { IDENTITY_VARIABLE } from '../../../runbooks/script/identity';
import { hasAddress } from '../../accept/running-state';
import { cloudPrefix, masterAddresses } from '../../kubeconfig/api-addresses';
import { rejectOtherIdentity, UNCHECKED_IDENTITY, WrongClusterError } from '../../kubeconfig/identity';
import { includesCa } from '../../kubeconfig/includes-ca';
import { LocalFiles } from '../../kubeconfig/local-files';
import { fetchKubeconfig, writeKubeconfig } from '../../kubeconfig/save-kubeconfig';
import { CommandError } from '../../system/errors';
import type { TextSink } from '../../system/text-sink';
import type { ClusterOutput } from '../cluster-output';
import { commandLine } from '../tasks/command-line';
import { runCommand } from '../tasks/run-command';
import type { ApiProxy } from './api-proxy';
import { ApiTunnel } from './api-tunnel';
import { compareFacts, compareNodes, compareNodesByPlatform } from './compare-cluster';
import type { ClusterNode, LiveCluster } from './live-cluster';
import { readLiveCluster } from './live-cluster';
import type { MasterLocks, MasterStates } from './master-locks';

/** A kubectl context that leads to the cluster. */
export interface Connection {
  /** Undefined in a Pod, where kubectl uses the service account. */
  readonly context: string | undefined;
  /** The names of the nodes with a control plane. */
  readonly masters: readonly string[];
  /** The nodes at the time of connecting. */
  readonly nodes: readonly ClusterNode[];
  /** The UID of the namespace kube-system. Undefined if the user may not read it. */
  readonly identity: string | undefined;
}

/**
 * What the API should lead to: the cluster that was there before the run, one that the run has created or restored, or
 * an empty one that it is about to restore.
 */
type Target = 'existing' | 'new' | 'empty';

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const NAME_CONTEXT = 'Name its context with --context';

/** Chooses the kubeconfig of a run, checks that it leads to the cluster, and sets KUBECONFIG for all later commands. */
export class ApiAccess {
  private readonly given = process.env.KUBECONFIG ?? '';
  private readonly pinFile: string;
  private readonly record: ClusterRecord;
  private files: LocalFiles;
  private target: Target = 'existing';
  private connection: Connection | undefined;
  private tunnel: ApiTunnel | undefined;
  /** The kubeconfig's entry of the cluster, with the tunnel as its proxy. */
  private tunnelledCluster: object | undefined;

  /**
   * @param context The context that the operator has named.
   * @param server The address of the API that the operator has named.
   */
  public constructor(
    private readonly cluster: ClusterOutput,
    private readonly context: string | undefined,
    private readonly server: string | undefined,
    private readonly out: TextSink,
    private readonly holdMasters: () => Promise<MasterStates>,
    private readonly locks: MasterLocks,
  ) {
    this.record = cluster.deployed ?? cluster.wanted;
    this.files = LocalFiles.of(cluster.name, this.record);
    this.pinFile = resolve(cluster.folder, 'apply.context');
    delete process.env[IDENTITY_VARIABLE];
  }

  public get isConnected(): boolean {
    return this.connection !== undefined;
  }

  /** Chooses a kubeconfig for commands that only read, without contacting anything. Returns whether there is one. */
  public choose(): boolean {
    if (this.connection !== undefined) return true;
    const hasFile = existsSync(this.files.kubeconfig);
    if (this.context !== undefined) this.use(this.given, this.context);
    else if (!this.isChosenByOperator && hasFile) this.use(this.files.kubeconfig);
    return hasFile || this.isChosenByOperator;
  }

  /**
   * Connects with the operator's choice, or else with the file of `kvorum kubeconfig`, which is fetched if necessary.
   *
   * @param isNew Whether the cluster has just been created, so that KUBECONFIG is about another one.
   * @throws CommandError if the API does not answer; WrongClusterError if it belongs to another cluster.
   */
  public async connect(isNew = false): Promise<Connection> {
    return this.connection ?? this.reconnect(isNew ? 'new' : 'existing');
  }

  /** Connects like `connect`, after a step that has replaced the cluster's data. */
  public async reconnect(target: Target): Promise<Connection> {
    this.target = target;
    const { context, nodes, identity } = await this.openThroughJumpHost();
    if (identity === undefined) {
      this.out.write(UNCHECKED_IDENTITY);
    } else if (target !== 'empty') {
      // The lock, from which scripts get it, may not have it yet.
      process.env[IDENTITY_VARIABLE] = identity;
    }
    const masters = nodes.filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE] !== undefined);
    return (this.connection = { context, masters: masters.map(({ metadata }) => metadata.name), nodes, identity });
  }

  /** Makes the next `connect` start again if the API no longer answers: a runbook may have replaced the master at its address. */
  public async checkConnection(): Promise<void> {
    const { status } = await runCommand(commandLine(['kubectl', '--request-timeout=15s', 'get', '--raw', '/version']));
    if (status !== 0) this.connection = undefined;
  }

  /** Forgets the connection before a step that may start the cluster again from nothing, with another identity. */
  public disconnect(): void {
    this.connection = undefined;
    delete process.env[IDENTITY_VARIABLE];
  }

  /** In a cloud, finds out whether addresses without an owner are another cluster's, before the run logs in there. */
  public async avoidOtherAddresses(): Promise<void> {
    const { files, record, cluster } = this;
    if (cloudPrefix(record) === undefined || files.hasOwner || !existsSync(files.addresses)) return;
    try {
      if (cluster.deployed !== undefined) {
        if (this.isChosenByOperator) await this.verify(this.given, this.context);
      } else if (await this.leadsElsewhere(files.kubeconfig)) {
        this.files = files.withSuffix();
        this.files.claim(undefined);
      }
    } catch (e) {
      // Without an answer, they count as this cluster's.
      if (!(e instanceof CommandError)) throw e;
    } finally {
      this.use(this.given);
    }
  }

  /** The end of a message that says how to use the cluster's kubeconfig. Empty if there is none. */
  public describeKubeconfig(): string {
    const { kubeconfig } = this.files;
    const how = this.tunnelledCluster === undefined ? '' : " from the jump host's network";
    return existsSync(kubeconfig) ? ` To use it${how}:\n  export KUBECONFIG=${quoteBashWord(kubeconfig)}` : '';
  }

  public close(): void {
    rmSync(this.pinFile, { force: true });
    this.closeTunnel();
    this.disconnect();
  }

  private get isChosenByOperator(): boolean {
    return this.context !== undefined || this.given !== '' || (process.env.KVORUM_KUBECTL ?? '') !== '';
  }

  private async leadsElsewhere(kubeconfig: string): Promise<boolean> {
    if (!existsSync(kubeconfig)) return false;
    const { record } = this;
    const { provider, nodes } = await this.read(kubeconfig, undefined);
    const problem = provider.length > 0 ? compareFacts(record, provider) : compareNodesByPlatform(record, nodes);
    return (problem ?? compareNodes(record, nodes)) !== undefined;
  }

  /** Masters behind a jump host may still have an endpoint that answers only without it. */
  private async openThroughJumpHost(): Promise<LiveCluster> {
    this.closeTunnel();
    if (this.server !== undefined) return this.open();
    try {
      this.tunnel = await ApiTunnel.openIfNeeded(this.cluster);
      if (this.tunnel !== undefined) return await this.open();
    } catch (e) {
      if (!(e instanceof CommandError) || e instanceof WrongClusterError) throw e;
      this.closeTunnel();
      return this.open().catch((direct: unknown) => {
        if (!(direct instanceof CommandError) || direct instanceof WrongClusterError) throw direct;
        throw new CommandError(`${direct.message}\nThrough the jump host: ${e.message}`);
      });
    }
    return this.open();
  }

  private closeTunnel(): void {
    this.tunnel?.close();
    this.tunnel = this.tunnelledCluster = undefined;
  }

  private async open(): Promise<LiveCluster> {
    if (this.context !== undefined || (this.isChosenByOperator && this.target === 'existing')) {
      return this.verify(this.given, this.context);
    }
    const canFetch = (): boolean => masterAddresses(this.cluster.wanted, this.cluster.name).length > 0;
    if (existsSync(this.files.kubeconfig)) {
      try {
        return await this.verify(this.files.kubeconfig);
      } catch (e) {
        if (!(e instanceof CommandError) || !canFetch()) throw e;
        // Masters that do not answer must not hide that the API is another cluster's.
        return this.fetch(e instanceof WrongClusterError).catch((next: unknown) => {
          throw e instanceof WrongClusterError && next instanceof CommandError && !(next instanceof WrongClusterError)
            ? new WrongClusterError(`${e.message}\n${next.message}`)
            : next;
        });
      }
    }
    return canFetch() ? this.fetch(false) : this.verify(this.given);
  }

  /** @param hasOtherFile Whether the existing kubeconfig leads to another cluster. */
  private async fetch(hasOtherFile: boolean): Promise<LiveCluster> {
    const { content } = fetchKubeconfig(this.cluster, { server: this.server, proxy: this.tunnel?.proxy.url }, this.out);
    const drafts = mkdtempSync(join(tmpdir(), 'kvorum-kubeconfig-'));
    try {
      writeKubeconfig(join(drafts, 'config'), content);
      const live = await this.verify(join(drafts, 'config'), undefined, hasOtherFile);
      const file = this.files.kubeconfig;
      if (existsSync(file) && !readFileSync(file).equals(content)) {
        renameSync(file, `${file}.old`);
        this.out.write(`The earlier ${file} is kept as ${file}.old\n`);
      }
      writeKubeconfig(file, content);
      this.use(file, live.context);
      return live;
    } finally {
      rmSync(drafts, { recursive: true, force: true });
    }
  }

  private async verify(kubeconfig: string, context?: string, hasOtherFile = false): Promise<LiveCluster> {
    const live = await this.read(kubeconfig, context);
    this.compareApi(live);
    // In a cloud the masters' addresses are among the local files, so they count less than what the API has proved.
    const isProved =
      live.provider.length > 0 || (live.identity !== undefined && live.identity === this.record.identity);
    if (!isProved) await this.compareMasters(live);
    this.claimFiles(live, kubeconfig, hasOtherFile);
    if (isProved) await this.compareMasters(live);
    return live;
  }

  private async read(kubeconfig: string, named: string | undefined): Promise<LiveCluster> {
    this.tunnelledCluster = undefined;
    this.use(kubeconfig, named);
    const tunnelled = this.tunnel && (await readClusterEntry(this.tunnel.proxy));
    const current = await runCommand(commandLine(['kubectl', 'config', 'current-context']));
    const context = current.status === 0 ? current.stdout.trim() : undefined;
    const readThrough = (cluster: object | undefined): Promise<LiveCluster> => {
      this.tunnelledCluster = cluster;
      // A context that somebody chooses in another terminal must not redirect this run.
      this.use(kubeconfig, context);
      return readLiveCluster(context, this.target === 'existing' ? this.record : undefined);
    };
    if (tunnelled === undefined) return readThrough(undefined);
    // The kubeconfig may name a public address, or the operator's own tunnel.
    return readThrough(tunnelled).catch(() => readThrough(undefined));
  }

  private compareApi(live: LiveCluster): void {
    const { record, cluster } = this;
    const { shown, identity, nodes, ca, networks, provider } = live;
    const isRecorded = this.target === 'existing' && cluster.deployed !== undefined;
    if (isRecorded)
      rejectOtherIdentity(cluster.name, { expected: record.identity, actual: identity }, shown, NAME_CONTEXT);
    this.reject(live, compareNodes(record, nodes));
    const file = join(cluster.folder, 'ca.crt');
    if (ca !== undefined && existsSync(file) && !includesCa(ca, readFileSync(file, 'utf8'))) {
      this.reject(live, `its CA differs from ${file}`);
    }
    if (!isRecorded) {
      // An adoption takes the networks from the cluster.
      this.reject(live, compareFacts(record, provider));
    } else if (record.identity === undefined || identity === undefined) {
      const fix = `${NAME_CONTEXT}. If the lock is wrong, correct the program, and run: kvorum accept ${quoteBashWord(cluster.name)} --correct FIELD=VALUE`;
      this.reject(live, compareFacts(record, [...provider, ...networks]), fix);
      if (provider.length === 0) this.reject(live, compareNodesByPlatform(record, nodes), fix);
    }
  }

  /** Clusters at two sites may have the same names, private addresses and keys. */
  private async compareMasters(live: LiveCluster): Promise<void> {
    const { ca, identity } = live;
    const fix = `${NAME_CONTEXT}, or check where SSH leads`;
    const states = await this.holdMasters();
    for (const [address, state] of states) {
      if (state.type !== 'held' || ca === undefined || includesCa(ca, state.ca ?? '')) continue;
      this.reject(live, `its CA differs from that of the master ${address}`, fix);
    }
    if (identity === undefined) return;
    for (const [address, found] of await this.locks.readIdentities(identity)) {
      if (found === undefined || found === identity || !states.has(address)) continue;
      this.reject(live, `its identity is ${identity}, but that of the master ${address} is ${found}`, fix);
    }
  }

  private reject({ shown }: LiveCluster, problem: string | undefined, fix = NAME_CONTEXT): void {
    if (problem === undefined) return;
    throw new WrongClusterError(toPrintable(`${shown} is not the cluster ${this.cluster.name}: ${problem}. ${fix}`));
  }

  /** @param kubeconfig What has led to the cluster. */
  private claimFiles(live: LiveCluster, kubeconfig: string, hasOtherFile: boolean): void {
    const { record, cluster } = this;
    const identity = this.target === 'empty' ? (record.identity ?? live.identity) : (live.identity ?? record.identity);
    if (identity === undefined) return;
    if (kubeconfig !== this.files.kubeconfig) {
      const files = LocalFiles.of(cluster.name, { ...record, identity });
      const isShared = !files.hasOwner && files.kubeconfig === this.files.kubeconfig;
      this.files = isShared && (hasOtherFile || this.areOtherFiles(live)) ? files.withSuffix() : files;
    }
    this.files.claim(identity);
  }

  private areOtherFiles({ ca, nodes }: LiveCluster): boolean {
    const hasCa = this.files.hasCa(ca);
    if (hasCa !== undefined || cloudPrefix(this.record) === undefined) return hasCa === false;
    const addresses = masterAddresses(this.record, this.cluster.name);
    return addresses.length > 0 && !addresses.some((address) => nodes.some((node) => hasAddress(node, address)));
  }

  /** The first file of KUBECONFIG decides the current context, so a file with nothing else pins it. It also adds the tunnel. */
  private use(files: string, context?: string): void {
    if (context === undefined) {
      process.env.KUBECONFIG = files;
      return;
    }
    const clusters = this.tunnelledCluster && [this.tunnelledCluster];
    const pin = { apiVersion: 'v1', kind: 'Config', 'current-context': context, clusters };
    writeFileSync(this.pinFile, JSON.stringify(pin), { mode: 0o600 });
    process.env.KUBECONFIG = [this.pinFile, files === '' ? join(homedir(), '.kube/config') : files].join(delimiter);
  }
}

/** The cluster entry of the current context, with a proxy unless it has its own. Undefined if there is no such entry. */
async function readClusterEntry(proxy: ApiProxy): Promise<object | undefined> {
  const view = ['kubectl', 'config', 'view', '--minify', '--flatten', '--output', 'jsonpath={.clusters[0]}'];
  const { status, stdout } = await runCommand(commandLine(view));
  if (status !== 0) return undefined;
  const { name, cluster } = JSON.parse(stdout) as { readonly name: string; readonly cluster: object };
  proxy.allow(stringAt(cluster, 'server') ?? '');
  return { name, cluster: { 'proxy-url': proxy.url, ...cluster } };
}
