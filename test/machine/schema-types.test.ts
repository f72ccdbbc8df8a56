import { int, struct, text } from '../../lib/machine/schema/field';

// Schemas that must not compile are in test/package/types/machine-schemas.ts.

it('a struct keeps its fields, in order', () => {
  const fields = [text('name'), int('size')];
  expect(struct<{ name: string; size?: number }>()({ go: 'Outer', fields }).fields).toEqual(fields);
});
