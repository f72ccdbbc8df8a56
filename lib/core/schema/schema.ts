import { onceFor } from '../once-for';
import type { SecretValue } from '../secrets/secret-value';

/**
 * The building blocks of the schemas that describe the platforms' fields.
 *
 * A schema is plain data. The checker (check-schema.ts) and the documentation generator read it, and the compiler
 * compares it with the TypeScript interface of the same object. A field that is missing from either, or has a different
 * type, does not compile.
 */

/** The releases that have a field or value. Releases are `major.minor`. */
export interface Availability {
  /** First release that has it. @default - the oldest supported one */
  readonly since?: string;
  /** First release that no longer has it. @default - still present */
  readonly until?: string;
  /** First and last version of a module's settings that have it. @default - all */
  readonly settings?: readonly [first: number, last?: number];
  /** The replacement in releases that do not have it. @default - none */
  readonly instead?: string;
}

/** A string. */
export interface StringSchema {
  readonly type: 'string';
  /** The format of the string. @default - any */
  readonly pattern?: RegExp;
  /** A description of the format, for the error. Required with a pattern. */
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

/** One of a closed set of strings or numbers. */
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

/** User-chosen keys, whose values share one schema. */
export interface MapSchema {
  readonly type: 'map';
  readonly value: AnySchema;
  /** The format of the keys. @default - any */
  readonly keys?: StringSchema;
  /** @default - any number */
  readonly maxEntries?: number;
}

/** Mutually exclusive fields of an object. */
export interface FieldChoice<K extends string = string> {
  readonly of: readonly K[];
  /** Whether one of them is required. */
  readonly required: boolean;
}

/** Named fields. */
export interface ObjectSchema {
  readonly type: 'object';
  readonly fields: Readonly<Record<string, AnyField>>;
  /** @default - all fields can be combined */
  readonly choices?: readonly FieldChoice[];
  /** Whether it may have other fields, with any JSON value. @default false */
  readonly isOpen?: boolean;
}

/** A value that matches one of several schemas, for example a number or a percentage. */
export interface EitherShape {
  readonly type: 'either';
  readonly options: readonly AnySchema[];
}

/**
 * Checks the value of a secret when it is resolved.
 *
 * @param value The value.
 * @param siblings The object that holds the secret.
 * @returns The required format, or undefined if the value is valid. Never the value.
 */
export type SecretCheck = (value: string, siblings: Readonly<Record<string, unknown>>) => string | undefined;

/** A secret: a SecretValue, or a string that is treated as one. */
export interface SecretSchema {
  readonly type: 'secret';
  /** Checks the format of the value. @default - any */
  readonly check?: SecretCheck;
  /** Removes editor artifacts from the value before the check. @default - removes a byte-order mark */
  readonly tidy?: (value: string) => string;
}

/** Any JSON value. */
export interface JsonSchema {
  readonly type: 'json';
}

/**
 * A value whose contents the schema does not describe: a class instance, or a value that is checked where it is used.
 * Errors never show it.
 */
export interface OpaqueShape {
  readonly type: 'opaque';
  /** A description of the allowed values. */
  readonly allowed: string;
  /** Whether a value is allowed. Also called for values that are only known at synth. */
  readonly fits: (value: unknown) => boolean;
}

/** Any schema. */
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

/** A field of an object: its schema, and the releases that have it. */
export interface AnyField extends Availability {
  readonly shape: AnySchema;
  readonly required: boolean;
  /** The first release in which an optional field may be left out. @default - every release */
  readonly optionalSince?: string;
  /** The platform's own default, as its documentation writes it. @default - none */
  readonly platformDefault?: string;
  /** The effect of a change on existing resources. @default - inherited from the parent field, otherwise in place */
  readonly change?: FieldChange;
  /** The effect of a change to certain values. @default - `change`, whatever the value */
  readonly changeTo?: Readonly<Record<string, FieldChange>>;
}

/**
 * The effect of changing a field on existing resources. Locks store these values, so they are identifiers that never
 * change; the plan and the manual have their own wording for each.
 *
 * Terraform resources:
 * - `stops`: the machine is stopped for the change.
 * - `replaces`: the resource is destroyed and created again.
 * - `replaces when smaller`: the same for a smaller value; a larger one changes it in place.
 *
 * Running clusters:
 * - `in place`: nothing else happens.
 * - `refused`: the platform rejects the change, or would lose data.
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
 * - `needs reboots`: all nodes must be rebooted manually afterwards.
 * - `restarts kubelet`: on one node at a time. Pods keep running.
 * - `restarts the control plane`: on one master at a time.
 * - `restarts the control plane and kubelet`: the same, and kubelet on each node where it reads the value.
 * - `restarts the control plane, for new Pods`: the same, and existing Pods keep the old value until they are restarted.
 * - `rotates the encryption key`: all API servers get the new key, and every Secret is written again.
 * - `hardens the cluster`: a runbook changes the kubelets and the control plane. It cannot be undone.
 * - `changes the members of etcd`: the API servers get the new list, one at a time.
 * - `is set when the cluster is made`: nothing applies a later change automatically.
 * - `new clusters only`: an existing cluster never reads it again.
 * - `new machines only`: existing machines keep the value that they were created with.
 * - `by hand`: it is not applied automatically, and must be done manually in the cloud.
 * - `moves masters`, `moves nodes`: the machine is recreated in another zone, with a new disk.
 * - `places machines`: it determines the zones of machines. A machine that moves has its own field.
 * - `changes public addresses`
 * - `grows while it is off`: despite this identifier, the disk grows while its machine runs; a smaller one is rejected.
 * - `restarts machines`: a runbook shuts them down, changes and starts them, one at a time.
 * - `grows disks`: the same for a larger disk; a smaller one, or none, is rejected.
 * - `replaces lost masters`: a master's machine is lost, and is replaced with a new one.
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
  | 'hardens the cluster'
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

/** A schema for a TypeScript type. It is invariant, so that an enum that lacks a value does not compile either. */
export type Schema<T> = AnySchema & { readonly [OF]?: (value: T) => T };

/** A field for a TypeScript property. */
export interface Field<T, R extends boolean> extends AnyField {
  readonly shape: Schema<T>;
  readonly required: R;
}

/** The schema fields of an interface: the same names and types, required if the interface requires them. */
export type FieldsOf<T> = {
  readonly [K in keyof T]-?: undefined extends T[K] ? Field<Exclude<T[K], undefined>, false> : Field<T[K], true>;
};

/** The releases that have a field, its default, and the effect of changing it. */
export interface FieldNotes extends Availability {
  readonly optionalSince?: string;
  readonly platformDefault?: string;
  readonly change?: FieldChange;
  readonly changeTo?: Readonly<Record<string, FieldChange>>;
}

/** A required field. */
export function required<T>(shape: Schema<T>, notes: FieldNotes = {}): Field<T, true> {
  return { ...notes, shape, required: true };
}

/** An optional field. */
export function optional<T>(shape: Schema<T>, notes: FieldNotes = {}): Field<T, false> {
  return { ...notes, shape, required: false };
}

/** A string, optionally with a format. */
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

/** A list whose items share one schema. */
export function list<T>(item: Schema<T>, options: Omit<ListSchema, 'type' | 'item'> = {}): Schema<readonly T[]> {
  return { type: 'list', item, ...options };
}

/** Arbitrary keys, whose values share one schema. */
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

/** Fields of which exactly one must be given. */
export function exactlyOneOf<const K extends string>(...of: readonly K[]): FieldChoice<K> {
  return { of, required: true };
}

/** Fields of which at most one may be given. */
export function atMostOneOf<const K extends string>(...of: readonly K[]): FieldChoice<K> {
  return { of, required: false };
}

/** A value that matches one of two schemas. */
export function either<A, B>(a: Schema<A>, b: Schema<B>): Schema<A | B> {
  return { type: 'either', options: [a, b] };
}

/** A secret, optionally with a format check that runs when it is resolved. */
export function secret(check?: SecretCheck, tidy?: SecretSchema['tidy']): Schema<SecretValue | string> {
  return { type: 'secret', ...(check && { check }), ...(tidy && { tidy }) };
}

/** Any JSON value. */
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
 * @param allowed A description of what is allowed, for example `a SecretValue`.
 * @param fits Whether a value is an instance, also one from another copy of the library.
 */
export function instance<T>(allowed: string, fits: (value: unknown) => boolean): Schema<T> {
  return { type: 'opaque', allowed, fits };
}

/** Whether a schema allows a secret anywhere in its value. */
export const canHoldSecret: (shape: AnySchema) => boolean = onceFor(
  (shape) =>
    innerSchemas(shape).some(canHoldSecret) ||
    ['secret', 'json', 'opaque'].includes(shape.type) ||
    (shape.type === 'object' && shape.isOpen === true),
);

function innerSchemas(shape: AnySchema): readonly AnySchema[] {
  if (shape.type === 'list') return [shape.item];
  if (shape.type === 'map') return [shape.value];
  if (shape.type === 'either') return shape.options;
  return shape.type === 'object' ? Object.values(shape.fields).map((field) => field.shape) : [];
}
