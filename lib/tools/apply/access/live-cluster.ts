import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import type { ClusterFact, FactSource } from '../../accept/cluster-facts';
import { factsIn, networkSource, providerSource } from '../../accept/cluster-facts';
import { CommandError } from '../../system/errors';
import { commandLine } from '../tasks/command-line';
import { lastLines, runCommand } from '../tasks/run-command';

/** A Node, as the API returns it. */
export interface ClusterNode {
  readonly metadata: { readonly name: string; readonly labels?: Readonly<Record<string, string>> };
  readonly status?: {
    readonly addresses?: readonly { readonly type?: string; readonly address: string }[];
    readonly nodeInfo?: { readonly kubeletVersion?: string };
  };
}

/** What tells which cluster an API belongs to. What the user may not read is undefined or empty. */
export interface LiveCluster {
  readonly context: string | undefined;
  /** The context, for messages. */
  readonly shown: string;
  readonly nodes: readonly ClusterNode[];
  readonly identity: string | undefined;
  /** Its CA certificates, in PEM. */
  readonly ca: string | undefined;
  readonly networks: readonly ClusterFact[];
  readonly provider: readonly ClusterFact[];
}

interface Answer {
  readonly items?: readonly ClusterNode[];
  readonly metadata?: { readonly uid?: string };
  readonly data?: Readonly<Record<string, string>>;
}

/**
 * Asks the API of KUBECONFIG.
 *
 * @param record If its identity cannot be compared, its networks and provider settings are read too.
 * @throws CommandError if the API does not answer.
 */
export async function readLiveCluster(
  context: string | undefined,
  record: ClusterRecord | undefined,
): Promise<LiveCluster> {
  const shown = context === undefined ? 'kubectl' : `the kube context ${context}`;
  const getIfAllowed = (...words: readonly string[]): Promise<Answer | undefined> =>
    get(shown, ['--namespace', 'kube-system', ...words], true);
  const [list, namespace, roots] = await Promise.all([
    get(shown, ['nodes'], false),
    get(shown, ['namespace', 'kube-system'], true),
    getIfAllowed('configmap', 'kube-root-ca.crt'),
  ]);
  const identity = namespace?.metadata?.uid;
  const live = { context, shown, nodes: list?.items ?? [], identity, ca: roots?.data?.['ca.crt'] };
  if (record === undefined || (record.identity !== undefined && identity !== undefined)) {
    return { ...live, networks: [], provider: [] };
  }
  const read = async (source: FactSource | undefined): Promise<readonly ClusterFact[]> => {
    const text = source?.text((await getIfAllowed(...source.object))?.data ?? {});
    return source === undefined || text === undefined ? [] : factsIn(text, source, record, shown);
  };
  const [networks, provider] = await Promise.all([read(networkSource(record)), read(providerSource(record))]);
  // The same endpoint can be written with or without its port.
  return { ...live, networks: networks.filter(({ name }) => name !== 'endpoint'), provider };
}

async function get(shown: string, words: readonly string[], mayBeForbidden: boolean): Promise<Answer | undefined> {
  const outcome = await runCommand(commandLine(['kubectl', 'get', ...words, '--ignore-not-found', '--output', 'json']));
  if (outcome.status !== 0) {
    if (mayBeForbidden && outcome.output.includes('(Forbidden)')) return undefined;
    throw new CommandError(`${shown} does not answer: ${lastLines(outcome, 1).trim()}`);
  }
  try {
    return outcome.stdout.trim() === '' ? undefined : (JSON.parse(outcome.stdout) as Answer);
  } catch {
    throw new CommandError(`kubectl has printed no JSON for ${words.join(' ')}`);
  }
}
