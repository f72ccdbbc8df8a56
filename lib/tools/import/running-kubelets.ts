import { stringAt } from '../../core/schema/fields-at';
import { DnsName } from '../../core/values/dns-name';
import type { SourceObject } from '../../existing/source-object';
import type { Flag } from '../../kubeadm/configuration/component';
import { flagsOfPod } from '../../kubeadm/existing/documents';
import type { Kubectl, RawAnswer } from '../system/kubectl';
import { shortenError } from '../system/shorten-error';
import { isMasterNode, isNode, isNotReady } from './nodes';

/** What could be read from the kubelet of a Node. */
export interface RunningKubelet {
  readonly flags?: readonly Flag[] | undefined;
  readonly criSocket?: string | undefined;
  /** What could not be read, and why. */
  readonly gap?: string | undefined;
}

/** Older versions of kubeadm record the CRI socket in this annotation of the Node. */
export const SOCKET_ANNOTATION = 'kubeadm.alpha.kubernetes.io/cri-socket';
const MOST_NODES_OF_ROLE = 10;
const MOST_FAILURES = 3;

/**
 * Reads the kubelets through the API server, by Node name. kubeadm stores their flags only on the hosts. The number of
 * requests is limited, and a failed one is not an error.
 */
export function readKubelets(
  kubectl: Pick<Kubectl, 'getRaw'>,
  objects: readonly SourceObject[],
): ReadonlyMap<string, RunningKubelet> {
  // The name becomes a part of a URL.
  const nodes = objects.filter((object) => isNode(object) && DnsName.isSubdomain(object.name));
  const ready = nodes.filter((node) => !isNotReady(node));
  const chosen = new Set([ready.filter(isMasterNode), ready.filter((node) => !isMasterNode(node))].flatMap(pickEvenly));
  const readCommandLine = createReader(kubectl, 'debug/pprof/cmdline');
  const readConfiguration = createReader(kubectl, 'configz');

  const read = (node: SourceObject): RunningKubelet => {
    if (isNotReady(node)) return { gap: 'the Node is not Ready' };
    if (!chosen.has(node)) return { gap: `only ${MOST_NODES_OF_ROLE} Nodes of each role are read` };
    const { text = '', reason = 'the response is not a kubelet command line' } = readCommandLine(node.name);
    const flags = parseCommandLine(text);
    const criSocket =
      flags?.findLast(({ name }) => name === 'container-runtime-endpoint')?.value ??
      stringAt(node.whole, 'metadata', 'annotations', SOCKET_ANNOTATION) ??
      parseSocket(readConfiguration(node.name).text ?? '');
    if (flags === undefined) return { criSocket, gap: reason };
    return { flags, criSocket, gap: criSocket === undefined ? 'configz shows no CRI socket' : undefined };
  };
  // Masters come first, so that failing workers do not use up their requests.
  return new Map([...new Set([...chosen, ...nodes])].map((node) => [node.name, read(node)]));
}

/** Nodes with similar names often have the same settings, so the first few would not show the differences. */
function pickEvenly(nodes: readonly SourceObject[]): readonly SourceObject[] {
  if (nodes.length <= MOST_NODES_OF_ROLE) return nodes;
  const step = (nodes.length - 1) / (MOST_NODES_OF_ROLE - 1);
  return Array.from({ length: MOST_NODES_OF_ROLE }, (_, i) => nodes[Math.round(i * step)]!);
}

/** Reads one path of kubelets, until several requests have failed: each may have waited for its timeout. */
function createReader(kubectl: Pick<Kubectl, 'getRaw'>, path: string): (node: string) => RawAnswer {
  let failures = 0;
  return (node) => {
    if (failures >= MOST_FAILURES) return { reason: `skipped after ${MOST_FAILURES} failures` };
    const answer = kubectl.getRaw(`/api/v1/nodes/${node}/proxy/${path}`);
    if (answer.reason === undefined) return answer;
    failures++;
    if (answer.reason.includes('(Forbidden)')) return { reason: 'you may not get nodes/proxy' };
    if (answer.reason.includes('(MethodNotAllowed)')) return { reason: "the kubelet's profiling handler is off" };
    return { reason: shortenError(answer.reason) };
  };
}

function parseCommandLine(text: string): readonly Flag[] | undefined {
  const [program = '', ...words] = text.split('\0');
  if (!/^(?:\S*\/)?kubelet[\w.-]*$/.test(program)) return undefined;
  // -v is the kubelet's only short flag with a value.
  const args = words.map((word) => word.replace(/^-v(?:=?(\d+))?$/, (_, level = '') => `--v${level && `=${level}`}`));
  return flagsOfPod({ spec: { containers: [{ args }] } });
}

function parseSocket(configz: string): string | undefined {
  try {
    return stringAt(JSON.parse(configz), 'kubeletconfig', 'containerRuntimeEndpoint');
  } catch {
    return undefined;
  }
}
