import type { Change } from './change';
import type { Delivery } from './delivery';
import { kindOf, nameOf } from './lock/object-keys';
import { FILE, RESOURCE } from './lock/tracked-fields';

/** What a change is about. Code identifies a change by its target. `Change.subject` is only for display. */
export interface Target {
  /** `cluster` is a property of the whole cluster, such as its masters. `kind` stands for all objects of one kind. */
  readonly type: 'cluster' | 'host' | 'balancer' | 'etcd member' | 'object' | 'kind';
  /** Unique within the type. For an object, it is the key in the cluster record: `NodeGroup/worker`. */
  readonly name: string;
}

/** A row of a plan, before it is known what delivers it. */
export interface DraftRow extends Change {
  readonly target: Target;
  /** What to do instead of the runbook, if there is no script for this case. */
  readonly fix?: string;
}

/** A row of a plan, before it is published as a `Change`. */
export interface Row extends DraftRow {
  readonly delivery: Delivery;
}

/** The start of a row: its target, and how the target is displayed. */
export type RowStart = Pick<Row, 'target' | 'subject'>;

/** Starts a row about a target that is displayed as its name. */
export function startRow(type: 'cluster' | 'kind', name: string): RowStart {
  return { target: { type, name }, subject: name };
}

/**
 * Starts a row about a host.
 *
 * @param noun What the row calls it: `host`, `node`, or its role.
 */
export function startHostRow(name: string, noun = 'host'): RowStart {
  return { target: { type: 'host', name }, subject: `${noun} ${name}` };
}

/** Starts a row about an object. Terraform resources are displayed by their address, and files by their path. */
export function startObjectRow(key: string): RowStart {
  const subject = [RESOURCE, FILE].includes(kindOf(key)) ? nameOf(key) : key.replace('/', ' ');
  return { target: { type: 'object', name: key }, subject };
}

/** A string that is equal only for equal targets, for use in sets and maps. */
export function targetId({ type, name }: Target): string {
  return `${type}:${name}`;
}

/** A string that is equal only for rows about the same property of the same target. */
export function rowId({ target, property }: DraftRow): string {
  return `${targetId(target)} ${property}`;
}

/** The values of a row about a whole object, which show only whether it is added or removed. */
export function presence(before: unknown, after: unknown): Pick<Change, 'before' | 'after'> {
  if (before === undefined) return { after: 'new' };
  return after === undefined ? { before: 'removed' } : {};
}

/** Drops the internal fields of a row. */
export function toChange({ target: _target, fix: _fix, ...change }: DraftRow): Change {
  return change;
}
