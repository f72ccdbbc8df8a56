import type { ClusterRecord } from '../lock/cluster-record';
import { formatKey, kindOf, liveKey, nameOf, parseKey } from '../lock/object-keys';
import { isPreexisting } from '../lock/object-origins';
import { FILE, isKubernetesObject, MACHINE, RESOURCE, SETTINGS, STACK } from '../lock/tracked-fields';
import type { DraftRow, Row } from '../target';
import { SCALE_MASTERS } from './changed-masters';
import type { Comparison, Records, RowDelivery } from './platform-rules';
import { firstResult, hostOfTarget } from './platform-rules';

/** Scripts and lists that are read again whenever they are used. What they deliver has its own rows. */
const TOOL_FILE = /\/(?:apply\.sh|ca\.crt|images\.txt)$/;
const BALANCER_FILE = /\/hosts\/([^/]+)\/(?:haproxy\.cfg|keepalived\.conf|install\.sh)$/;

/** Adds to each row what delivers it. */
export function addDeliveries(comparison: Comparison, rows: readonly DraftRow[]): readonly Row[] {
  const runbooks = runbooksOfHosts(comparison, rows);
  const configs = new Map(rows.filter(isMachineConfigRow).map((row) => [nameOf(row.target.name), row]));
  return rows.map((row) => {
    const runbook = runbooks.get(hostOfTarget(row.target, comparison.platforms) ?? '');
    if (runbook !== undefined && isMadeByRunbook(row, comparison)) return { runbook, ...row, delivery: 'runbook' };
    // A worker gets its new address together with its machine config.
    const config =
      row.target.type === 'host' && row.effect === 'replaces nodes' ? configs.get(row.target.name) : undefined;
    const { note, ...delivery } = deliveryOf(config ?? row, comparison);
    return { ...row, ...delivery, ...(note !== undefined && row.note === undefined && { note }) };
  });
}

/** The hosts that a runbook adds, removes or replaces, with the name of that runbook. */
export function runbooksOfHosts(
  { before, after, platforms }: Omit<Comparison, 'fieldEffects'>,
  rows: readonly DraftRow[],
): ReadonlyMap<string, string> {
  const roleIn = ({ hosts }: ClusterRecord, name: string): string =>
    Object.hasOwn(hosts, name) ? hosts[name]!.role : 'worker';
  const scaled = Object.keys({ ...before.hosts, ...after.hosts }).filter(
    (name) => roleIn(before, name) !== roleIn(after, name),
  );
  const runbooks = new Map(scaled.map((name) => [name, SCALE_MASTERS]));
  for (const { target, effect, runbook } of rows) {
    const host = hostOfTarget(target, platforms);
    if (host !== undefined && runbook !== undefined && effect === 'needs a runbook') runbooks.set(host, runbook);
  }
  return runbooks;
}

/** Whether the runbook of a host also makes this change to it: it creates and removes the host's machine and object. */
function isMadeByRunbook({ target, property, effect }: DraftRow, { before, after }: Records): boolean {
  if (effect === 'refused') return false;
  if (target.type === 'host') return effect === 'held back';
  const { name: key } = target;
  const isAddedOrRemoved = Object.hasOwn(before.objects, key) !== Object.hasOwn(after.objects, key);
  if (kindOf(key) !== MACHINE) return isAddedOrRemoved && effect === 'held back';
  return property === undefined && (isAddedOrRemoved || isNewMachine({ before, after }, nameOf(key)));
}

function deliveryOf(row: DraftRow, comparison: Comparison): RowDelivery {
  const { target, effect } = row;
  if (['refused', 'refused by Terraform', 'by hand', 'manual'].includes(effect)) return { delivery: 'person' };
  const known = firstResult(comparison.platforms, (platform) => platform.delivery?.(row, comparison));
  if (known !== undefined) return known;
  if (effect === 'needs a runbook') return { delivery: 'runbook' };
  if (target.type === 'object') return deliveryOfObject(row, comparison);
  if (target.type === 'kind') return { delivery: deliveryOfKind(target.name, comparison.after) };
  // Without a runbook, only the record of the zone changes.
  if (row.property === 'zone') return { delivery: 'none' };
  return { delivery: hasStacks(comparison.after) ? 'stack' : 'person' };
}

function deliveryOfObject(row: DraftRow, records: Records): RowDelivery {
  const { before, after } = records;
  const { name: key } = row.target;
  const kind = kindOf(key);
  if (kind === FILE) return deliveryOfFile(key);
  if (isMachineConfigRow(row)) return { delivery: deliveryOfMachineConfig(row, records) };
  if ([STACK, SETTINGS, RESOURCE].includes(kind)) return { delivery: 'stack' };
  if (isKubernetesObject(after, key)) return { delivery: 'manifest' };
  if (isKubernetesObject(before, key)) return deliveryOfRemoval(key, records);
  return { delivery: row.effect === 'new machines only' ? 'none' : 'person' };
}

/** Fields that the lock did not track reach the cluster with their objects. Only a person can confirm the others. */
function deliveryOfKind(kind: string, record: ClusterRecord): Row['delivery'] {
  if (kind === STACK || kind === RESOURCE) return 'stack';
  const isManifest = Object.keys(record.objects).some((key) => kindOf(key) === kind && isKubernetesObject(record, key));
  return isManifest ? 'manifest' : 'person';
}

function deliveryOfFile(key: string): RowDelivery {
  if (TOOL_FILE.test(key)) return { delivery: 'none', note: 'only this file changes; it does not affect the cluster' };
  const host = BALANCER_FILE.exec(key)?.[1];
  return { delivery: 'person', ...(host !== undefined && { note: `run its install.sh on ${host}` }) };
}

function deliveryOfMachineConfig({ target, effect }: DraftRow, records: Records): Row['delivery'] {
  if (effect === 'needs apply.sh') return 'host update';
  if (!Object.hasOwn(records.after.objects, target.name) || !isNewMachine(records, nameOf(target.name))) return 'none';
  // A machine that the infrastructure creates from its config joins automatically.
  return hasStacks(records.after) ? 'stack' : 'host update';
}

/** Whether a row is about the config of a machine, and not about its hardware. */
export function isMachineConfigRow({ target, property }: DraftRow): boolean {
  return target.type === 'object' && kindOf(target.name) === MACHINE && property === undefined;
}

/** Whether a host is new, or gets another address, which takes another machine. */
export function isNewMachine({ before, after }: Records, host: string): boolean {
  if (!Object.hasOwn(after.hosts, host)) return false;
  if (!Object.hasOwn(before.hosts, host)) return true;
  const from = before.hosts[host]!.address;
  const to = after.hosts[host]!.address;
  return from !== undefined && to !== undefined && from !== to;
}

function hasStacks({ objects }: ClusterRecord): boolean {
  return Object.keys(objects).some((key) => kindOf(key) === STACK);
}

function deliveryOfRemoval(key: string, { before, after }: Records): RowDelivery {
  const live = liveKey(key, before.namespaces);
  const { kind, namespace, name } = parseKey(live);
  const isSameObject = (other: string): boolean =>
    isKubernetesObject(after, other) && liveKey(other, before.namespaces) === live;
  if ([live, formatKey({ kind, name })].some(isSameObject)) {
    return { delivery: 'none', note: `the program still has it in the namespace ${namespace}` };
  }
  const isList =
    kind === 'List' || (kind.endsWith('List') && Object.keys(before.contents?.[key] ?? {}).includes('items'));
  if (isList)
    return { delivery: 'none', note: 'a List is not an object of the cluster: its items have their own rows' };
  if (name.endsWith('*'))
    return { delivery: 'none', note: 'its name was generated: delete the earlier copies yourself' };
  if (isPreexisting(before, key)) return { delivery: 'none', note: 'it stays in the cluster: apply did not create it' };
  const options = namespace === undefined ? [] : ['--namespace', namespace];
  return { delivery: 'deletion', command: ['kubectl', 'delete', kind.toLowerCase(), name, ...options] };
}
