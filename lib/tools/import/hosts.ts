import { API_SERVER_PORT } from '../../balancer/api-server-balancer';
import { readHaproxy } from '../../balancer/existing/read-haproxy';
import { fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { Ipv4 } from '../../core/values/ip';
import { MASTER_LABELS } from '../../existing/check/cluster-model';
import { isControlPlanePod } from '../../existing/repeated-objects';
import type { SourceObject } from '../../existing/source-object';
import { flagsOfPod, lastValues } from '../../kubeadm/existing/documents';
import { endpointOfPod } from '../../kubeadm/existing/planned-pod';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import type { Draft } from './draft';
import { IncompleteClusterError } from './draft';

/** A Node of the cluster. */
export interface KnownNode {
  readonly host: ExistingHost;
  readonly isMaster: boolean;
  /** Its NodeGroup in Deckhouse. */
  readonly group: string | undefined;
}

/** The Nodes of the input that have an internal IPv4 address. */
export function nodesOf({ input }: Draft): readonly KnownNode[] {
  return input.objects
    .filter(({ kind, group }) => kind === 'Node' && group === '')
    .flatMap(({ name, whole }) => {
      const labels = fieldsAt(whole, 'metadata', 'labels');
      const address = itemsAt(whole, 'status', 'addresses')
        .filter((one) => stringAt(one, 'type') === 'InternalIP')
        .map((one) => stringAt(one, 'address'))
        .find((one) => Ipv4.isValid(one));
      const isMaster = MASTER_LABELS.some((label) => label in labels);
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
    draft.notes.push(
      `The masters are the servers in ${file.name}: ${api.server.map(({ name }) => name).join(', ')}. If their Nodes have other names, import again with --master.`,
    );
    return api.server.map(({ name, address }) => ({ name, address }));
  }
  throw new IncompleteClusterError(
    'the input does not list the masters: import again with --context, or with --master NAME=ADDRESS for each',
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
