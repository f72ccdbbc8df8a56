import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, omitKeys, stringAt } from '../../core/schema/fields-at';
import type { NodeTemplate } from '../../deckhouse/kinds/node-group-instances';
import { ARBITER, ARBITER_TRAITS } from '../../deckhouse/nodes/arbiter';
import { TRAITS } from '../../deckhouse/nodes/node-group-options';
import { DeckhouseRelease } from '../../deckhouse/release';
import type { SourceObject } from '../../existing/source-object';
import type { ExistingHost, ExistingWorker } from '../../roles/existing-hosts-props';
import type { Draft } from './draft';
import { IncompleteClusterError, unlessEmpty } from './draft';
import type { Expression } from './expression';
import { newOf } from './expression';
import { importedMasters, importedWorkers, nodesOf, reportUnlistedNodes } from './hosts';

/** The machines of a cluster, as props. */
export interface Machines {
  readonly replicas: unknown;
  readonly infrastructure: Expression;
  readonly existingCredentials?: string | undefined;
}

/** The layer 2 options that are equivalent to a NodeGroup's spec. */
export function traitsOf(spec: unknown): Fields {
  const all = { ...fieldsAt(spec, 'nodeTemplate'), ...fieldsAt(spec) };
  const labelSelector = fieldAt(spec, 'staticInstances', 'labelSelector');
  return { ...Object.fromEntries(Object.entries(all).filter(([key]) => key in TRAITS)), labelSelector };
}

/** Converts static node groups and their StaticInstances to hosts. Groups that a host list cannot express are left unhandled. */
export function importStaticMachines(draft: Draft): Machines {
  const fitting = draft.open.filter((object) => draft.fitsClass(object) || isOlderInstance(draft, object));
  const instances = fitting.filter(({ kind }) => kind === 'StaticInstance');
  const existingCredentials = instances.map(credentialsOf)[0];
  const nodes = nodesOf(draft);
  const withInstance = new Set(draft.open.filter(({ kind }) => kind === 'StaticInstance').map(addressOf));

  /** The instances of a group. Undefined unless the group uses exactly the instances that it selects. */
  const membersOf = (group: SourceObject | undefined): readonly SourceObject[] | undefined => {
    const wanted = fieldAt(group?.value, 'spec', 'staticInstances');
    if (wanted === undefined) return [];
    const labels = Object.entries(fieldsAt(wanted, 'labelSelector', 'matchLabels'));
    const members = instances.filter(({ value }) =>
      labels.every(([key, label]) => fieldAt(value, 'metadata', 'labels', key) === label),
    );
    const isSimple = labels.length > 0 && fieldAt(wanted, 'labelSelector', 'matchExpressions') === undefined;
    const areFree = members.every((one) => credentialsOf(one) === existingCredentials && !draft.taken.has(one));
    return isSimple && areFree && members.length === (fieldAt(wanted, 'count') ?? 0) ? members : undefined;
  };
  const hostOf = (instance: SourceObject): ExistingHost => {
    draft.take(instance);
    const node = nodes.find(({ host }) => host.address === addressOf(instance))?.host;
    if (node !== undefined && node.name !== instance.name)
      draft.notes.push(`${instance.identity} is the Node ${node.name}. Runbooks expect both to have one name.`);
    return { name: instance.name, address: addressOf(instance), zone: node?.zone };
  };

  const known = importedMasters(draft);
  const managed = membersOf(fitting.find(({ identity }) => identity === 'NodeGroup/master'));
  if (managed?.every((one) => known.some(({ address }) => address === addressOf(one))) !== true) {
    const unknown = managed?.find((one) => !known.some(({ address }) => address === addressOf(one)));
    throw new IncompleteClusterError(
      unknown === undefined
        ? 'NodeGroup/master must select, by matchLabels, as many valid StaticInstances as its count, all with the same ' +
            'SSHCredentials as the other instances: add those that are missing to the input'
        : `NodeGroup/master selects ${unknown.identity}, but ${addressOf(unknown)} is not among the masters: add it with --master`,
    );
  }
  const masters = known.map((host) => {
    const instance = managed.find((one) => addressOf(one) === host.address);
    return instance === undefined ? { ...host, bootstrapped: true } : hostOf(instance);
  });
  const workers: ExistingWorker[] = [];
  const groups: Record<string, Fields | undefined> = {};
  let arbiter: ExistingHost | undefined;
  const staticGroups = fitting.filter(
    ({ kind, name, value }) =>
      kind === 'NodeGroup' && name !== 'master' && fieldAt(value, 'spec', 'nodeType') === 'Static',
  );
  const byHand = importedWorkers(draft).filter(({ host }) => !withInstance.has(host.address));
  // Without its Node, the group of a host from --worker is unknown.
  const given = new Set(draft.input.workers.map(({ name }) => name));
  const defaultGroup = staticGroups.length === 1 ? staticGroups[0]!.name : 'worker';
  for (const group of staticGroups) {
    const members = membersOf(group);
    const joined = byHand.filter((node) =>
      node.group === undefined ? given.has(node.host.name) && group.name === defaultGroup : node.group === group.name,
    );
    if (members === undefined || members.length + joined.length === 0) continue;
    const hosts = [...members.map(hostOf), ...joined.map(({ host }) => ({ ...host, bootstrapped: true }))];
    const traits = traitsOf(draft.take(group).spec);
    const isArbiter = group.name === ARBITER && masters.length === 2 && hosts.length === 1;
    groups[group.name] = unlessEmpty(isArbiter ? withoutDefaultTraits(ARBITER_TRAITS, traits) : traits);
    if (isArbiter) [arbiter] = hosts;
    else workers.push(...hosts.map((host) => ({ ...host, group: group.name })));
  }
  reportMissingHosts(draft, masters, [...workers, ...(arbiter === undefined ? [] : [arbiter])]);
  const infrastructure = newOf('ExistingHosts', {
    masters,
    arbiter,
    workers: unlessEmpty(workers),
    groups: unlessEmpty(groups),
  });
  return { replicas: arbiter === undefined ? masters.length : '2+arbiter', infrastructure, existingCredentials };
}

function reportMissingHosts(draft: Draft, masters: readonly ExistingHost[], others: readonly ExistingHost[]): void {
  reportUnlistedNodes(draft, [...masters, ...others]);
  const lost = draft.input.workers.filter(({ address }) => !others.some((host) => host.address === address));
  if (lost.length > 0)
    draft.warn(
      `The program lacks ${lost.map(({ name }) => name).join(', ')} from --worker. Add their Nodes and their static NodeGroup to the input, with as many StaticInstances as its count.`,
    );
  else if (others.length === 0)
    draft.notes.push(
      'The program lists no workers as hosts. If the cluster has static ones, import again with --context, or with their NodeGroup and --worker NAME=ADDRESS for each.',
    );
}

/** Both versions of StaticInstance have the same fields, and the cluster converts between them. */
function isOlderInstance(draft: Draft, object: SourceObject): boolean {
  const isOlder = object.kind === 'StaticInstance' && object.apiVersion === 'deckhouse.io/v1alpha1';
  return isOlder && draft.refusalOf(object) === undefined;
}

/** The machines that dhctl has created in a cloud. */
export function cloudMachines(draft: Draft, document: SourceObject, prefix: unknown): Machines {
  const fields = draft.take(document);
  const { provider, masterNodeGroup, ...rest } = fields;
  const { replicas, ...masters } = fieldsAt(masterNodeGroup);
  const permanent = itemsAt(rest, 'nodeGroups').map((group) => `NodeGroup/${stringAt(group, 'name')}`);
  for (const object of draft.open) if (permanent.includes(object.identity)) draft.take(object);
  if (document.table?.isOpen === true) {
    const configuration = { kind: document.kind, ...fields, masterNodeGroup: masters };
    return { replicas, infrastructure: newOf('DhctlCloud', { prefix, configuration }) };
  }
  // A migrated cluster no longer has this document.
  const { deckhouse } = draft.input.verdict;
  const migrated = deckhouse && DeckhouseRelease.of(deckhouse.version).has('providerMigration') ? false : undefined;
  const props = { ...fieldsAt(provider), prefix, ...rest, zones: rest.zones ?? 'all', masters, migrated };
  return { replicas, infrastructure: newOf('DhctlYandexCloud', props) };
}

/** Removes from the traits the labels and taints that the library adds to the group automatically. */
export function withoutDefaultTraits({ labels = {}, taints = [] }: NodeTemplate, traits: Fields): Fields {
  const isOwn = (taint: unknown): boolean =>
    taints.some(({ key, effect }) => key === fieldAt(taint, 'key') && effect === fieldAt(taint, 'effect'));
  return {
    ...traits,
    labels: unlessEmpty(omitKeys(fieldsAt(traits, 'labels'), ...Object.keys(labels))),
    taints: unlessEmpty(itemsAt(traits, 'taints').filter((taint) => !isOwn(taint))),
  };
}

function addressOf({ value }: SourceObject): string {
  return stringAt(value, 'spec', 'address') ?? '';
}

function credentialsOf({ value }: SourceObject): string | undefined {
  return stringAt(value, 'spec', 'credentialsRef', 'name');
}
