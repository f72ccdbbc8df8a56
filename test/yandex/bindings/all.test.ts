import { TerraformStack } from 'cdktf';

import type { AnySchema, ObjectSchema } from '../../../lib/core/schema/schema';
import { snakeCase } from '../../../lib/terraform/render';
import { codesOf, refusals } from '../../support/errors';
import type { Binding } from '../bindings';
import { BINDINGS, samplesOf } from '../bindings';
import { newStack, written } from '../stacks';

const cases = BINDINGS.map((binding) => [binding.name, binding] as const);

/** What a class writes of a config. */
function writtenOf({ type, table, kind }: Binding, config: object): unknown {
  const stack = kind === 'provider' ? new TerraformStack(newStack().node.root, 'other') : newStack();
  new type(stack, 'it', config);
  const { resource, data, provider } = written(stack);
  return kind === 'provider' ? provider?.yandex[0] : (kind === 'resource' ? resource : data)?.[table.type]?.it;
}

const refusalsOf = (binding: Binding, config: object) => refusals(() => writtenOf(binding, config));

/** The names of a value as Terraform has them, those of inner blocks as well. */
function namesOf(shape: AnySchema, value: unknown, at = ''): readonly string[] {
  if (shape.type === 'list') return (value as readonly unknown[]).flatMap((item) => namesOf(shape.item, item, at));
  if (shape.type !== 'object') return [];
  return Object.entries(value as object).flatMap(([name, inner]) => {
    const path = `${at}${snakeCase(name)}`;
    return [path, ...namesOf(shape.fields[name]!.shape, inner, `${path}.`)];
  });
}

function pathsOf(value: unknown, at = ''): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item) => pathsOf(item, at));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => [`${at}${name}`, ...pathsOf(inner, `${at}${name}.`)]);
}

/** The objects of a shape that are in it one by one, by their paths. */
function blocksOf(shape: ObjectSchema, at = ''): readonly (readonly [string, ObjectSchema])[] {
  return Object.entries(shape.fields).flatMap(([name, { shape: inner }]) =>
    inner.type === 'object' ? [[`${at}${name}`, inner] as const, ...blocksOf(inner, `${at}${name}.`)] : [],
  );
}

function changed(config: unknown, path: string, change: (value: unknown) => unknown): object {
  const [first = '', ...rest] = path.split('.');
  const value = (config as Record<string, unknown>)[first];
  return { ...(config as object), [first]: rest.length === 0 ? change(value) : changed(value, rest.join('.'), change) };
}

const valueAt = (config: unknown, path: string): unknown =>
  path.split('.').reduce<unknown>((at, name) => (at as Record<string, unknown> | undefined)?.[name], config);

describe('the bindings', () => {
  it('are 18 resources, 6 data sources and the provider', () => {
    const count = (kind: Binding['kind']) => BINDINGS.filter((binding) => binding.kind === kind).length;
    expect([count('resource'), count('data source'), count('provider')]).toEqual([18, 6, 1]);
  });
});

describe.each(cases)('%s', (_name, binding) => {
  const { table } = binding;
  const samples = samplesOf(table);

  it('writes each property that it accepts', () => {
    for (const sample of samples) {
      const expected = namesOf(table.shape, sample).filter((path) => !/labels|metadata$/.test(path));
      expect(pathsOf(writtenOf(binding, sample))).toEqual(expect.arrayContaining([...expected]));
    }
  });

  it('rejects an unknown property', () => {
    expect(refusalsOf(binding, { ...samples[0], colour: 'red' })).toEqual(['KV1201 colour']);
  });

  it('rejects a list in place of a single block', () => {
    for (const [path] of blocksOf(table.shape)) {
      const sample = samples.find((each) => valueAt(each, path) !== undefined);
      expect(
        refusalsOf(
          binding,
          changed(sample, path, (value) => [value]),
        ),
      ).toEqual([`KV1203 ${path}`]);
    }
  });

  it('rejects two exclusive options, and none if one is required', () => {
    for (const { of, required } of table.shape.choices ?? []) {
      const all = Object.fromEntries(samples.flatMap((sample) => Object.entries(sample)));
      const none = Object.fromEntries(Object.entries(samples[0]!).filter(([name]) => !of.includes(name)));
      expect(codesOf(() => writtenOf(binding, all))).toContain('KV1212');
      expect(codesOf(() => writtenOf(binding, none)).includes('KV1213')).toBe(required);
    }
  });

  it('rejects read-only properties', () => {
    if (binding.kind === 'provider') return;
    expect(refusalsOf(binding, { ...samples[0], id: 'abc' })).toEqual(['KV7001 id']);
  });
});
