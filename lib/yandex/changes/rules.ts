import type { Verdict } from '../../changes/compare/field-effects';
import type { PlatformRules, Records } from '../../changes/compare/platform-rules';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isDigest, recordedContents } from '../../changes/lock/contents';
import { SECURITY_RULES } from '../../changes/lock/tracked-fields';
import { destructionEffect, listUnprotectedMachines, reviseReplacing } from './destroyed-machines';
import { INSTANCE, instanceName } from './recorded-resources';
import { reviseSize } from './resized-machines';

const TARGETS = ['v4_cidr_blocks', 'v6_cidr_blocks', 'security_group_id', 'predefined_target'];

/** How Yandex Cloud resources appear in a plan. */
export const YANDEX_RULES = {
  reviseFields: (rows, records) => [
    ...rows.map((row) => reviseReplacing(reviseSize(row, records), records)),
    ...listUnprotectedMachines(records),
  ],
  editEffect,
  presenceEffect: (key, { before, after }) => {
    const note = describeRule(Object.hasOwn(after.objects, key) ? after : before, key);
    return note === undefined ? destructionEffect(key, { before, after }) : { note };
  },
} satisfies PlatformRules;

function editEffect(key: string, property: string | undefined, records: Records): Partial<Verdict> | undefined {
  if (property === 'removed') return destructionEffect(key, records);
  if (!key.startsWith(INSTANCE) || property !== 'metadata.serial-port-enable') return undefined;
  const command = `yc compute instance add-metadata ${instanceName(records.after, key)} --metadata serial-port-enable=0`;
  return { effect: 'new machines only', note: `for this machine, run \`${command}\` (or =1 to enable it)` };
}

/**
 * Describes what a security group rule allows: `TCP 22 from 10.0.0.0/8`. Undefined for other objects, and if a record
 * has only digests.
 */
function describeRule(record: ClusterRecord, object: string): string | undefined {
  if (!SECURITY_RULES.test(object)) return undefined;
  const rule = recordedContents(record, object) ?? {};
  const { protocol = 'ANY', port, from_port: first, to_port: last } = rule;
  const direction = record.fields[`${object} direction`]?.value ?? rule.direction;
  const targets = TARGETS.flatMap((name) => [rule[name]].flat())
    .filter((target) => typeof target === 'string')
    .map(withoutReference);
  if (targets.length === 0 || [protocol, port, first, ...targets].some(isDigest)) return undefined;
  const ports = first === undefined ? [port ?? []].flat() : [[first, last].join('-')];
  return [protocol, ...ports, direction === 'egress' ? 'to' : 'from', targets.join(', ')].join(' ');
}

/** Extracts `prod_workers` from `${yandex_vpc_security_group.prod_workers.id}`. */
function withoutReference(target: string): string {
  return /^\$\{yandex_vpc_security_group\.([^.]+)\.id\}$/.exec(target)?.[1] ?? target;
}
