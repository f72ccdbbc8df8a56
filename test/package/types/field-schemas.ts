// The schema of an object's fields must match its interface.
import type { Schema } from '../../../lib/core/schema/schema';
import {
  either,
  integer,
  list,
  map,
  object,
  oneOf,
  optional,
  required,
  secret,
  text,
} from '../../../lib/core/schema/schema';

interface Disk {
  readonly name: string;
  readonly kind: 'ssd' | 'hdd';
  readonly size?: number;
  readonly labels?: Readonly<Record<string, string>>;
  readonly parts?: readonly { readonly at: number }[];
}
const name = required(text());
const kind = required(oneOf(['ssd', 'hdd']));
const size = optional(integer());
const labels = optional(map(text()));
const parts = optional(list(object<{ at: number }>({ at: required(integer()) })));

export const DISK = object<Disk>({ name, kind, size, labels, parts });

export const mismatches: readonly (() => Schema<Disk>)[] = [
  // @ts-expect-error a field is missing
  () => object<Disk>({ name, kind, size, labels }),
  // @ts-expect-error a field too many
  () => object<Disk>({ name, kind, size, labels, parts, color: optional(text()) }),
  // @ts-expect-error required in the schema, optional in the interface
  () => object<Disk>({ name, kind, size: required(integer()), labels, parts }),
  // @ts-expect-error optional in the schema, required in the interface
  () => object<Disk>({ name: optional(text()), kind, size, labels, parts }),
  // @ts-expect-error another type
  () => object<Disk>({ name, kind, size: optional(text()), labels, parts }),
  // @ts-expect-error a value of the set too few
  () => object<Disk>({ name, kind: required(oneOf(['ssd'])), size, labels, parts }),
  // @ts-expect-error a value of the set too many
  () => object<Disk>({ name, kind: required(oneOf(['ssd', 'hdd', 'tape'])), size, labels, parts }),
  // @ts-expect-error any string, where the interface has a set
  () => object<Disk>({ name, kind: required(text()), size, labels, parts }),
  // @ts-expect-error a list of another type
  () => object<Disk>({ name, kind, size, labels, parts: optional(list(text())) }),
  // @ts-expect-error a map of another type
  () => object<Disk>({ name, kind, size, labels: optional(map(integer())), parts }),
  // @ts-expect-error a number or a string, where the interface has a number
  () => object<Disk>({ name, kind, size: optional(either(integer(), text())), labels, parts }),
  // @ts-expect-error a secret, where the interface has a string
  () => object<Disk>({ name: required(secret()), kind, size, labels, parts }),
  // @ts-expect-error the release of a value that the set does not have
  () => object<Disk>({ name, kind: required(oneOf(['ssd', 'hdd'], { tape: { since: '1.70' } })), size, labels, parts }),
];
