import type { AnyField, FieldsOf } from '../../../lib/core/schema/schema';
import {
  decimal,
  flag,
  integer,
  json,
  list,
  map,
  object,
  oneOf,
  optional,
  required,
  text,
} from '../../../lib/core/schema/schema';

// Schemas that must not compile are in test/package/types/field-schemas.ts.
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

const DISK = object<Disk>({ name, kind, size, labels, parts });

it('a schema has the fields of its interface, and is plain data', () => {
  const fields: FieldsOf<Disk> = { name, kind, size, labels, parts };
  expect(DISK).toEqual({ type: 'object', fields });
});

it('a field has only the attributes that were declared', () => {
  const notes = { since: '1.71', until: '1.77', settings: [1, 2], instead: 'b', platformDefault: '3' } as const;
  const field: AnyField = optional(flag(), notes);
  expect(field).toEqual({ ...notes, shape: { type: 'boolean' }, required: false });
  expect(required(json())).toEqual({ shape: { type: 'json' }, required: true });
});

it('schemas keep their options', () => {
  expect(decimal({ min: 1, unit: 'GB' })).toEqual({ type: 'number', integer: false, min: 1, unit: 'GB' });
  expect(list(text(), { unique: true })).toEqual({ type: 'list', item: { type: 'string' }, unique: true });
  expect(map(text(), { maxLength: 3 })).toEqual({
    type: 'map',
    value: { type: 'string' },
    keys: { type: 'string', maxLength: 3 },
  });
  expect(oneOf(['a', 'b'], { b: { since: '1.70' } })).toEqual({
    type: 'enum',
    values: ['a', 'b'],
    availability: { b: { since: '1.70' } },
  });
});
