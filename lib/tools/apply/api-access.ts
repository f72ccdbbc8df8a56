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

/** The parts of a Node that tell which cluster it belongs to. */
interface ClusterNode {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly status?: { readonly addresses?: readonly { readonly address: string }[] };
}

/** A kubectl context that leads to the cluster. */
export interface Connection {
  /** Undefined in a Pod, where kubectl uses the service account. */
  readonly context: string | undefined;
  /** The names of the nodes with a control plane. */
  readonly masters: readonly string[];
}

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** Chooses the kubeconfig of a run, checks that it leads to the cluster, and sets KUBECONFIG for all later commands. */
export class ApiAccess {
  private readonly given = process.env.KUBECONFIG ?? '';
  private readonly ownFile: string;
  private readonly pinFile: string;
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
   * @throws CommandError if the API does not answer, or belongs to another cluster.
   */
  public async connect(isNew = false): Promise<Connection> {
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
    const nodes = await this.get<{ readonly items: readonly ClusterNode[] }>(shown, 'nodes');
    const problem = this.compareNodes(nodes?.items ?? []) ?? (await this.compareCa(shown));
    if (problem !== undefined) {
      throw new CommandError(
        `${shown} is not the cluster ${this.cluster.name}: ${problem}. Name its context with --context`,
      );
    }
    const masters = (nodes?.items ?? []).filter(({ metadata }) => metadata.labels?.[CONTROL_PLANE] !== undefined);
    return { context, masters: masters.map(({ metadata }) => metadata.name) };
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
    if (outcome.status !== 0) throw new CommandError(`${shown} does not answer: ${lastLines(outcome, 1).trim()}`);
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
