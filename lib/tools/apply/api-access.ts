import { existsSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';

import type { RecordedHost } from '../../changes/lock/cluster-record';
import { cloudPrefix, masterAddresses } from '../kubeconfig/api-addresses';
import { kubeconfigPath, saveKubeconfig } from '../kubeconfig/save-kubeconfig';
import { CommandError } from '../system/errors';
import type { TextSink } from '../system/text-sink';
import type { ClusterOutput } from './cluster-output';
import type { MasterStates } from './master-locks';
import { lastLines, runCommand } from './run-command';
import { commandLine } from './tasks';

/** A Node, as the API returns it. */
export interface ClusterNode {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly status?: {
    readonly addresses?: readonly { readonly type?: string; readonly address: string }[];
    readonly nodeInfo?: { readonly kubeletVersion?: string };
  };
}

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

/** The API or a master answers, but belongs to another cluster. */
export class WrongClusterError extends CommandError {}

class ForbiddenError extends CommandError {}

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** Chooses the kubeconfig of a run, checks that it leads to the cluster, and sets KUBECONFIG for all later commands. */
export class ApiAccess {
  private readonly given = process.env.KUBECONFIG ?? '';
  private readonly ownFile: string;
  private readonly pinFile: string;
  private identity: string | undefined;
  private connection: Connection | undefined;

  /**
   * @param context The context that the operator has named.
   * @param server The address of the API that the operator has named.
   */
  public constructor(
    private readonly cluster: ClusterOutput,
    private readonly context: string | undefined,
    private readonly server: string | undefined,
    private readonly out: TextSink,
    private readonly masters: () => Promise<MasterStates>,
  ) {
    this.identity = cluster.deployed?.identity;
    this.ownFile = kubeconfigPath(cluster.name);
    this.pinFile = resolve(cluster.folder, 'apply.context');
  }

  /** Chooses a kubeconfig for commands that only read, without contacting anything. */
  public choose(): void {
    if (this.connection !== undefined) return;
    if (this.context !== undefined) this.use(this.given, this.context);
    else if (!this.isChosenByOperator && existsSync(this.ownFile)) this.use(this.ownFile);
  }

  /**
   * Connects with the operator's choice, or else with the file of `kvorum kubeconfig`, which is fetched if necessary.
   *
   * @param isNew Whether the cluster has just been created, so that KUBECONFIG is about another one.
   * @throws CommandError if the API does not answer; WrongClusterError if it belongs to another cluster.
   */
  public async connect(isNew = false): Promise<Connection> {
    if (isNew) this.identity = undefined;
    return (this.connection ??= await this.open(isNew));
  }

  public close(): void {
    rmSync(this.pinFile, { force: true });
  }

  private get isChosenByOperator(): boolean {
    return this.context !== undefined || this.given !== '' || (process.env.KVORUM_KUBECTL ?? '') !== '';
  }

  private async open(isNew: boolean): Promise<Connection> {
    const { cluster, ownFile } = this;
    if (this.context !== undefined || (this.isChosenByOperator && !isNew)) return this.verify(this.given, this.context);
    const canFetch = masterAddresses(cluster.wanted, cluster.name).length > 0;
    if (existsSync(ownFile)) {
      try {
        return await this.verify(ownFile);
      } catch (e) {
        if (!canFetch || !(e instanceof CommandError)) throw e;
      }
    }
    if (!canFetch) return this.verify(this.given, this.context);
    saveKubeconfig(cluster, { file: ownFile, server: this.server }, this.out, (content) => {
      if (!existsSync(ownFile) || readFileSync(ownFile).equals(content)) return;
      // It may belong to another cluster with the same name.
      renameSync(ownFile, `${ownFile}.old`);
      this.out.write(`The earlier ${ownFile} is kept as ${ownFile}.old\n`);
    });
    return this.verify(ownFile);
  }

  private async verify(files: string, named?: string): Promise<Connection> {
    this.use(files, named);
    const current = await runCommand(commandLine(['kubectl', 'config', 'current-context']));
    const context = current.status === 0 ? current.stdout.trim() : undefined;
    // A context that somebody chooses in another terminal must not redirect this run.
    this.use(files, context);
    const shown = context === undefined ? 'kubectl' : `the kube context ${context}`;
    const [list, identity, caProblem] = await Promise.all([
      this.get<{ readonly items: readonly ClusterNode[] }>(shown, 'nodes'),
      this.readIdentity(shown),
      this.compareCa(shown),
    ]);
    const nodes = list?.items ?? [];
    const isOther = identity !== undefined && this.identity !== undefined && identity !== this.identity;
    const problem = isOther
      ? `its identity is ${identity}, but ${this.cluster.lockPath} has ${this.identity}`
      : (this.compareNodes(nodes) ?? caProblem);
    if (problem !== undefined) {
      throw new WrongClusterError(
        `${shown} is not the cluster ${this.cluster.name}: ${problem}. Name its context with --context`,
      );
    }
    const masters = nodes.filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE] !== undefined);
    return { context, masters: masters.map(({ metadata }) => metadata.name), nodes, identity };
  }

  private async readIdentity(shown: string): Promise<string | undefined> {
    try {
      return (await this.get<{ metadata: { uid: string } }>(shown, 'namespace', 'kube-system'))?.metadata.uid;
    } catch (e) {
      if (!(e instanceof ForbiddenError)) throw e;
      this.out.write(`warning: ${shown} may not read the namespace kube-system, so its identity was not checked\n`);
      return undefined;
    }
  }

  private compareNodes(nodes: readonly ClusterNode[]): string | undefined {
    const { deployed, wanted } = this.cluster;
    const prefix = cloudPrefix(deployed ?? wanted);
    if (prefix !== undefined && !nodes.some(({ metadata }) => metadata.name.startsWith(`${prefix}-master-`))) {
      return `it has no node ${prefix}-master-N`;
    }
    const masters = Object.entries((deployed ?? wanted).hosts).filter(([, { role }]) => role === 'master');
    const isNode = ([name, host]: readonly [string, RecordedHost]): boolean =>
      nodes.some(({ metadata, status }) => {
        const addresses = status?.addresses ?? [];
        if (host.address === undefined || addresses.length === 0) return metadata.name === name;
        return addresses.some(({ address }) => address === host.address);
      });
    if (masters.length === 0 || masters.some(isNode)) return undefined;
    return `it has none of the masters ${masters.map(([name, { address }]) => (address === undefined ? name : `${name} at ${address}`)).join(', ')}`;
  }

  /** Clusters at two sites may have the same names and private addresses. */
  private async compareCa(shown: string): Promise<string | undefined> {
    const compact = (pem: string): string => pem.replace(/\s/g, '');
    const words = ['--namespace', 'kube-system', 'configmap', 'kube-root-ca.crt'];
    const roots = await this.get<{ readonly data?: Readonly<Record<string, string>> }>(shown, ...words);
    if (roots === undefined) return undefined;
    const trusted = compact(roots.data?.['ca.crt'] ?? '');
    const file = join(this.cluster.folder, 'ca.crt');
    if (existsSync(file) && !trusted.includes(compact(readFileSync(file, 'utf8'))))
      return `its CA differs from ${file}`;
    const states = [...(await this.masters())];
    const [stranger] = states.find(([, state]) => state.type === 'held' && !trusted.includes(state.ca ?? '')) ?? [];
    return stranger && `its CA differs from that of the master ${stranger}`;
  }

  private async get<T>(shown: string, ...words: readonly string[]): Promise<T | undefined> {
    const outcome = await runCommand(
      commandLine(['kubectl', 'get', ...words, '--ignore-not-found', '--output', 'json']),
    );
    if (outcome.status !== 0) {
      const Failure = outcome.output.includes('(Forbidden)') ? ForbiddenError : CommandError;
      throw new Failure(`${shown} does not answer: ${lastLines(outcome, 1).trim()}`);
    }
    try {
      return outcome.stdout.trim() === '' ? undefined : (JSON.parse(outcome.stdout) as T);
    } catch {
      throw new CommandError(`kubectl has printed no JSON for ${words.join(' ')}`);
    }
  }

  /** The first file of KUBECONFIG decides the current context, so a file with nothing else pins it. */
  private use(files: string, context?: string): void {
    if (context === undefined) {
      process.env.KUBECONFIG = files;
      return;
    }
    writeFileSync(this.pinFile, JSON.stringify({ apiVersion: 'v1', kind: 'Config', 'current-context': context }), {
      mode: 0o600,
    });
    process.env.KUBECONFIG = [this.pinFile, files === '' ? join(homedir(), '.kube/config') : files].join(delimiter);
  }
}
