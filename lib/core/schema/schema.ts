import { onceFor } from '../once-for';
import type { SecretValue } from '../secrets/secret-value';

/**
 * Shapes: the building blocks of the tables of the platforms' fields.
 *
 * A shape is plain data. The checker reads it (check-shape.ts), the generated documentation reads it, and the
 * compiler compares it with the TypeScript interface of the same object: a field that is missing in one of them, or
 * has another type, does not compile.
 */

/** The releases that have a field or value. Releases are `major.minor`. */
export interface Availability {
  /** First release that has it. @default - the oldest supported one */
  readonly since?: string;
  /** First release that no longer has it. @default - still present */
  readonly until?: string;
  /** First and last version of a module's settings that hold it. @default - all */
  readonly settings?: readonly [first: number, last?: number];
  /** The replacement in releases that do not have it. @default - nothing to say */
  readonly instead?: string;
}

/** Text. */
export interface StringSchema {
  readonly type: 'string';
  /** The form of the text. @default - any */
  readonly pattern?: RegExp;
  /** The form in words, for the error. Needed with a pattern. */
  readonly form?: string;
  readonly minLength?: number;
  readonly maxLength?: number;
}

/** A number. */
export interface NumberSchema {
  readonly type: 'number';
  readonly integer: boolean;
  readonly min?: number;
  readonly max?: number;
  /** @default - any */
  readonly multipleOf?: number;
  /** The unit of the number, for example `MB`. @default - nothing */
  readonly unit?: string;
}

/** True or false. */
export interface BooleanSchema {
  readonly type: 'boolean';
}

/** One of a closed set of texts or numbers. */
export interface EnumSchema {
  readonly type: 'enum';
  readonly values: readonly (string | number)[];
  /** Values that not every release has. @default - every release has all */
  readonly availability?: Readonly<Record<string, Availability>>;
}

/** A list. */
export interface ListSchema {
  readonly type: 'list';
  readonly item: AnySchema;
  readonly minItems?: number;
  /** @default - any number */
  readonly maxItems?: number;
  readonly unique?: boolean;
}

/** Names chosen by the user, each with a value of one shape. */
export interface MapSchema {
  readonly type: 'map';
  readonly value: AnySchema;
  /** The form of the names. @default - any */
  readonly keys?: StringSchema;
  /** @default - any number */
  readonly maxEntries?: number;
}

/** Fields of an object of which no two may be given. */
export interface FieldChoice<K extends string = string> {
  readonly of: readonly K[];
  /** Whether one of them must be there. */
  readonly required: boolean;
}

/** Named fields. */
export interface ObjectSchema {
  readonly type: 'object';
  readonly fields: Readonly<Record<string, AnyField>>;
  /** @default - every field may be beside every other */
  readonly choices?: readonly FieldChoice[];
  /** Whether it may have other fields, with any JSON value. @default false */
  readonly isOpen?: boolean;
}

/** A value that fits one of several shapes, for example a number or a percentage. */
export interface EitherShape {
  readonly type: 'either';
  readonly options: readonly AnySchema[];
}

/**
 * Looks at the value of a secret when it is resolved.
 *
 * @param value The value.
 * @param siblings The object that holds the secret.
 * @returns The required form, or undefined when the value has it. Never the value.
 */
export type SecretCheck = (value: string, siblings: Readonly<Record<string, unknown>>) => string | undefined;

/** A secret: a SecretValue, or a text that is then treated as one. */
export interface SecretSchema {
  readonly type: 'secret';
  /** The form of the value. @default - any */
  readonly check?: SecretCheck;
  /** Removes what an editor has left in the value, before the check. @default - removes a byte-order mark */
  readonly tidy?: (value: string) => string;
}

/** Whatever JSON can hold. */
export interface JsonSchema {
  readonly type: 'json';
}

/**
 * A value that a table does not describe from the inside: an instance of a class, or a value that is checked where it
 * is used. Errors never show it.
 */
export interface OpaqueShape {
  readonly type: 'opaque';
  /** The allowed values, in words. */
  readonly allowed: string;
  /** Whether a value is allowed. Also called for values that are only known at synth. */
  readonly fits: (value: unknown) => boolean;
}

/** Any of the shapes. */
export type AnySchema =
  | StringSchema
  | NumberSchema
  | BooleanSchema
  | EnumSchema
  | ListSchema
  | MapSchema
  | ObjectSchema
  | EitherShape
  | SecretSchema
  | JsonSchema
  | OpaqueShape;

/** A field of an object: its shape, and the releases that have it. */
export interface AnyField extends Availability {
  readonly shape: AnySchema;
  readonly required: boolean;
  /** The first release in which an optional field may be left out. @default - every release */
  readonly optionalSince?: string;
  /** The platform's own default, as its documentation writes it. @default - none */
  readonly platformDefault?: string;
  /** The effect of a change on what exists already. @default - as that of the field around it, else it is changed in place */
  readonly change?: FieldChange;
  /** The effect of a change to certain values. @default - `change`, whatever the value */
  readonly changeTo?: Readonly<Record<string, FieldChange>>;
}

/**
 * The effect of a change of a field on what already exists. Locks store these values, so they are identifiers that never change;
 * the plan and the manual have their own wording for each.
 *
 * Terraform resources:
 * - `stops`: the machine is stopped for the change.
 * - `replaces`: the resource is destroyed and created again.
 * - `replaces when smaller`: the same for a smaller value; a larger one changes it in place.
 *
 * Running clusters:
 * - `in place`: nothing else happens.
 * - `refused`: the platform refuses the change, or would lose data.
 * - `refused once set`: the same, but a value can be set if there was none.
 * - `stays on`: it can be enabled, but never disabled again.
 * - `upgrades Kubernetes`, `upgrades Deckhouse`: a version, which goes up one minor version at a time.
 * - `upgrades Deckhouse on LTS`: the same, up to ten minor releases at once.
 * - `adds or removes nodes`
 * - `scales masters`: the same for etcd members.
 * - `replaces nodes`: machines are replaced, one at a time.
 * - `replaces masters`: the same for machines with etcd members.
 * - `disrupts nodes`: nodes are drained for the change, one at a time.
 * - `taints nodes`: with `NoExecute`, Pods that do not tolerate it are evicted at once.
 * - `needs reboots`: somebody has to reboot all nodes afterwards.
 * - `restarts kubelet`: on one node after the other. Pods keep running.
 * - `restarts the control plane`: on one master after the other.
 * - `restarts the control plane and kubelet`: the same, and kubelet on each node where it reads the value.
 * - `restarts the control plane, for new Pods`: the same, and Pods that exist keep the old value until they are restarted.
 * - `rotates the encryption key`: all API servers get the new key, and every Secret is written again.
 * - `changes the members of etcd`: the API servers get the new list, one at a time.
 * - `is set when the cluster is made`: nothing applies a later change automatically.
 * - `new clusters only`: an existing cluster never reads it again.
 * - `new machines only`: existing machines keep what they were made with.
 * - `by hand`: nothing applies it, and a person has to do it in the cloud.
 * - `moves masters`, `moves nodes`: the zone of a machine, which is recreated in another one with a new disk.
 * - `places machines`: it decides on the zones of machines. Those that move have a field of their own.
 * - `changes public addresses`
 * - `grows while it is off`: the cloud enlarges a disk only while its machine is stopped; a smaller one is refused.
 * - `restarts machines`: a runbook shuts them down, changes and starts them, one at a time.
 * - `grows disks`: the same for a larger disk; a smaller one, or none, is refused.
 * - `replaces lost masters`: the machine of a master is gone, and it gets a new one.
 * - `refused by Terraform`: the change would destroy a guarded resource.
 * - `unknown`: the effect has not been examined. Examine it before you apply the change.
 */
export type FieldChange =
  | 'stops'
  | 'replaces'
  | 'replaces when smaller'
  | 'in place'
  | 'refused'
  | 'refused once set'
  | 'stays on'
  | 'upgrades Kubernetes'
  | 'upgrades Deckhouse'
  | 'upgrades Deckhouse on LTS'
  | 'adds or removes nodes'
  | 'scales masters'
  | 'replaces nodes'
  | 'replaces masters'
  | 'disrupts nodes'
  | 'taints nodes'
  | 'needs reboots'
  | 'restarts kubelet'
  | 'restarts the control plane'
  | 'restarts the control plane and kubelet'
  | 'restarts the control plane, for new Pods'
  | 'changes the members of etcd'
  | 'rotates the encryption key'
  | 'is set when the cluster is made'
  | 'new clusters only'
  | 'new machines only'
  | 'by hand'
  | 'moves masters'
  | 'moves nodes'
  | 'places machines'
  | 'changes public addresses'
  | 'grows while it is off'
  | 'restarts machines'
  | 'grows disks'
  | 'replaces lost masters'
  | 'refused by Terraform'
  | 'unknown';

declare const OF: unique symbol;

/** A shape that belongs to a TypeScript type. Invariant, so that a set that lacks a value does not fit either. */
export type Schema<T> = AnySchema & { readonly [OF]?: (value: T) => T };

/** A field that belongs to a TypeScript property. */
export interface Field<T, R extends boolean> extends AnyField {
  readonly shape: Schema<T>;
  readonly required: R;
}

/** The table of an interface: the same names and types, and required where the interface requires it. */
export type FieldsOf<T> = {
  readonly [K in keyof T]-?: undefined extends T[K] ? Field<Exclude<T[K], undefined>, false> : Field<T[K], true>;
};

/** The releases that have a field, its default, and what a change of it does. */
export interface FieldNotes extends Availability {
  readonly optionalSince?: string;
  readonly platformDefault?: string;
  readonly change?: FieldChange;
  readonly changeTo?: Readonly<Record<string, FieldChange>>;
}

/** A field that must be there. */
export function required<T>(shape: Schema<T>, notes: FieldNotes = {}): Field<T, true> {
  return { ...notes, shape, required: true };
}

/** A field that may be left out. */
export function optional<T>(shape: Schema<T>, notes: FieldNotes = {}): Field<T, false> {
  return { ...notes, shape, required: false };
}

/** Text, of any form or of the given one. */
export function text(options: Omit<StringSchema, 'type'> = {}): Schema<string> {
  return { type: 'string', ...options };
}

/** A whole number. */
export function integer(options: Omit<NumberSchema, 'type' | 'integer'> = {}): Schema<number> {
  return { type: 'number', integer: true, ...options };
}

/** A number that may have a fraction. */
export function decimal(options: Omit<NumberSchema, 'type' | 'integer'> = {}): Schema<number> {
  return { type: 'number', integer: false, ...options };
}

/** True or false. */
export function flag(): Schema<boolean> {
  return { type: 'boolean' };
}

/** One of a closed set. */
export function oneOf<const T extends string | number>(
  values: readonly T[],
  availability?: Readonly<Partial<Record<T, Availability>>>,
): Schema<T> {
  return { type: 'enum', values, ...(availability && { availability: availability as Record<string, Availability> }) };
}

/** A list of one shape. */
export function list<T>(item: Schema<T>, options: Omit<ListSchema, 'type' | 'item'> = {}): Schema<readonly T[]> {
  return { type: 'list', item, ...options };
}

/** Arbitrary names with values of one shape. */
export function map<T>(
  value: Schema<T>,
  keys?: Omit<StringSchema, 'type'>,
  maxEntries?: number,
): Schema<Readonly<Record<string, T>>> {
  return {
    type: 'map',
    value,
    ...(keys && { keys: { type: 'string', ...keys } }),
    ...(maxEntries !== undefined && { maxEntries }),
  };
}

/** An object with exactly the fields of an interface. */
export function object<T>(fields: FieldsOf<T>, choices?: readonly FieldChoice<keyof T & string>[]): Schema<T> {
  return { type: 'object', fields: fields, ...(choices && { choices }) };
}

/** An object of which only some fields are known. */
export function openObject(fields: ObjectSchema['fields']): Schema<Readonly<Record<string, unknown>>> {
  return { type: 'object', fields, isOpen: true };
}

/** Fields of which one must be given, and only one. */
export function exactlyOneOf<const K extends string>(...of: readonly K[]): FieldChoice<K> {
  return { of, required: true };
}

/** Fields of which one may be given, and only one. */
export function atMostOneOf<const K extends string>(...of: readonly K[]): FieldChoice<K> {
  return { of, required: false };
}

/** A value that fits one of two shapes. */
export function either<A, B>(a: Schema<A>, b: Schema<B>): Schema<A | B> {
  return { type: 'either', options: [a, b] };
}

/** A secret, of any form or of one that is checked when it is resolved. */
export function secret(check?: SecretCheck, tidy?: SecretSchema['tidy']): Schema<SecretValue | string> {
  return { type: 'secret', ...(check && { check }), ...(tidy && { tidy }) };
}

/** Whatever JSON can hold. */
export function json(): Schema<unknown> {
  return { type: 'json' };
}

/** An object with arbitrary fields. */
export function jsonObject(): Schema<Readonly<Record<string, unknown>>> {
  return { type: 'map', value: { type: 'json' } };
}

/**
 * An instance of a class.
 *
 * @param allowed What is allowed, in words, for example `a SecretValue`.
 * @param fits Whether a value is an instance, also one from another copy of the library.
 */
export function instance<T>(allowed: string, fits: (value: unknown) => boolean): Schema<T> {
  return { type: 'opaque', allowed, fits };
}

/** Whether a value of a shape can contain a secret. */
export const canHoldSecret: (shape: AnySchema) => boolean = onceFor(
  (shape) =>
    innerShapes(shape).some(canHoldSecret) ||
    ['secret', 'json', 'opaque'].includes(shape.type) ||
    (shape.type === 'object' && shape.isOpen === true),
);

function innerShapes(shape: AnySchema): readonly AnySchema[] {
  if (shape.type === 'list') return [shape.item];
  if (shape.type === 'map') return [shape.value];
  if (shape.type === 'either') return shape.options;
  return shape.type === 'object' ? Object.values(shape.fields).map((field) => field.shape) : [];
}
