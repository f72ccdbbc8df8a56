import type { ChangeEffect } from '../change';
import type { ClusterRecord, RecordedField } from '../lock/cluster-record';
import { split } from '../lock/object-keys';
import { kindOf } from '../lock/tracked-fields';
import type { Verdict } from './field-effects';
import { judgeField } from './field-effects';

const NODES: Verdict = { effect: 'adds or removes nodes' };
const CONFIG_ONLY: Verdict = { effect: 'in place', note: 'only its machine config' };
/** What a module does when it gets other settings, the gravest first. */
const RESTARTS: readonly ChangeEffect[] = ['disrupts nodes', 'restarts the control plane', 'restarts kubelet'];

/** Tells the effect of an object that comes or goes as a whole; undefined where it has none of its own. */
export function presenceVerdicts(before: ClusterRecord, after: ClusterRecord): (object: string) => Verdict | undefined {
  let fields: ReadonlyMap<string, readonly RecordedField[]> | undefined;
  return (object) => {
    const kind = kindOf(object);
    const name = object.slice(kind.length + 1);
    const isNew = Object.hasOwn(after.objects, object);
    const [was, is] = [before, after].map(({ hosts }) => Object.hasOwn(hosts, name));
    if (kind === 'StaticInstance') return was === is ? undefined : NODES;
    // A master that comes, and any host that leaves, has the row of its runbook.
    if (kind === 'machine') return !was && after.hosts[name]?.role === 'worker' ? NODES : CONFIG_ONLY;
    if (kind !== 'NodeGroup' && kind !== 'ModuleConfig') return undefined;
    fields ??= fieldsByObject({ ...before.fields, ...after.fields });
    const verdicts = (fields.get(object) ?? [])
      .filter(({ value }) => value !== null)
      .map((field) => (isNew ? judgeField(undefined, field) : judgeField(field, undefined)));
    // The other fields of a group are about nodes that it does not have yet, or any more.
    if (kind === 'NodeGroup') return verdicts.find(({ effect }) => effect === NODES.effect);
    const restarts = RESTARTS.flatMap((one) => verdicts.filter(({ effect }) => effect === one));
    return restarts[0] ?? verdicts.find(({ effect, note }) => effect === 'in place' && note !== undefined);
  };
}

function fieldsByObject(fields: ClusterRecord['fields']): ReadonlyMap<string, readonly RecordedField[]> {
  const found = new Map<string, RecordedField[]>();
  for (const [key, field] of Object.entries(fields)) {
    const [object = ''] = split(key);
    found.set(object, [...(found.get(object) ?? []), field]);
  }
  return found;
}
