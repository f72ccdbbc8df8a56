import { API_SERVER_PORT } from '../../balancer/api-server-balancer';
import { readHaproxy } from '../../balancer/existing/read-haproxy';
import { fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { Ipv4 } from '../../core/values/ip';
import { isControlPlanePod } from '../../existing/repeated-objects';
import type { SourceObject } from '../../existing/source-object';
import { flagsOfPod, lastValues } from '../../kubeadm/existing/documents';
import { endpointOfPod } from '../../kubeadm/existing/planned-pod';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import type { Draft } from './draft';
import { IncompleteClusterError } from './draft';
import { isMasterNode, isNode } from './nodes';

/** A Node of the cluster. */
export interface KnownNode {
  readonly host: ExistingHost;
  readonly isMaster: boolean;
  /** Its NodeGroup in Deckhouse. */
  readonly group: string | undefined;
}

/** The Nodes of the input that have an internal IPv4 address. */
export function nodesOf({ input }: Draft): readonly KnownNode[] {
  return input.objects.filter(isNode).flatMap((node) => {
    const { name, whole } = node;
    const labels = fieldsAt(whole, 'metadata', 'labels');
    const address = itemsAt(whole, 'status', 'addresses')
      .filter((one) => stringAt(one, 'type') === 'InternalIP')
      .map((one) => stringAt(one, 'address'))
      .find((one) => Ipv4.isValid(one));
    const isMaster = isMasterNode(node);
    if (address === undefined && isMaster && input.masters.length === 0)
      throw new IncompleteClusterError(
        `the master ${name} has no internal IPv4 address: name all masters with --master`,
      );
    if (address === undefined) return [];
    return [
      {
        host: { name, address, zone: stringAt(labels, 'topology.kubernetes.io/zone') },
        isMaster,
        group: stringAt(labels, 'node.deckhouse.io/group'),
      },
    ];
  });
}

/**
 * The masters: those that the user names, otherwise the Nodes, otherwise the API servers behind haproxy.
 * StaticInstances are no help, because the first master has none.
 *
 * @throws IncompleteClusterError if no source lists them.
 */
export function importedMasters(draft: Draft): readonly ExistingHost[] {
  const { masters, inventory } = draft.input;
  if (masters.length > 0) return masters;
  const nodes = nodesOf(draft).filter(({ isMaster }) => isMaster);
  if (nodes.length > 0) return nodes.map(({ host }) => host);
  for (const file of inventory.filesOf('haproxy')) {
    const backends = readHaproxy(file.text).props.backends ?? [];
    const [api, another] = backends.filter(
      ({ server }) =>
        server.length > 0 && server.every(({ port, address }) => port === API_SERVER_PORT && Ipv4.isValid(address)),
    );
    if (api === undefined || another !== undefined) continue;
    draft.warn(
      `The masters are the servers in ${file.name}: ${api.server.map(({ name }) => name).join(', ')}. If their Nodes have other names, import again with --master.`,
    );
    return api.server.map(({ name, address }) => ({ name, address }));
  }
  throw new IncompleteClusterError(
    'the input does not list the masters: import again with --context, or with --master NAME=ADDRESS for each',
  );
}

/** The workers: the Nodes that are not masters, and those that the user names. A given address replaces the Node's. */
export function importedWorkers(draft: Draft): readonly KnownNode[] {
  const nodes = nodesOf(draft).filter(({ isMaster }) => !isMaster);
  const workers = new Map(nodes.map((node) => [node.host.name, node]));
  for (const host of draft.input.workers) {
    const node = workers.get(host.name);
    workers.set(host.name, { isMaster: false, group: node?.group, host: { ...node?.host, ...host } });
  }
  return [...workers.values()];
}

/** Reports where the hosts of the program differ from the Nodes of the input. */
export function reportUnlistedNodes(draft: Draft, hosts: readonly ExistingHost[]): void {
  const nodes = draft.input.objects.filter(isNode);
  const listed = new Set(hosts.map(({ name }) => name));
  const unlisted = nodes.map(({ name }) => name).filter((name) => !listed.has(name));
  if (unlisted.length > 0)
    draft.warn(`Runbooks skip these Nodes, which the program does not list as hosts: ${unlisted.join(', ')}.`);
  const unknown = draft.input.workers.map(({ name }) => name).filter((name) => !nodes.some((one) => one.name === name));
  if (nodes.length > 0 && unknown.length > 0)
    draft.warn(
      `--worker is for hosts that have joined, but the input has no Node named ${unknown.join(', ')}. Add new hosts to the program after the import.`,
    );
}

/** The name of a static Pod's host, as far as the Pod or the path of its file shows it; otherwise its address. */
export function hostOfPod({ value, file }: SourceObject, hosts: readonly ExistingHost[]): string | undefined {
  const address = endpointOfPod(value)?.address;
  const folders = file.name.split(/[/\\]/).slice(0, -1);
  return (
    stringAt(value, 'spec', 'nodeName') ??
    hosts.find((host) => host.address === address)?.name ??
    lastValues(flagsOfPod(value)).name ??
    hosts.find(({ name }) => folders.includes(name))?.name ??
    address
  );
}

/** What tells a Pod from the Pods with the same name on other hosts; undefined if there are none. */
export function hostSuffixOf(draft: Draft, pod: SourceObject): string | undefined {
  if (!isControlPlanePod(pod) || !draft.input.objects.some((one) => one !== pod && one.identity === pod.identity))
    return undefined;
  const folder = pod.file.name
    .split(/[/\\]/)
    .slice(0, -1)
    .findLast((name) => !['etc', 'kubernetes', 'manifests', '.', '..'].includes(name));
  return hostOfPod(pod, draft.input.masters) ?? folder;
}
