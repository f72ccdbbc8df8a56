/** The classes of the bindings with their tables, and configs that are made of the tables. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

import type { Construct } from 'constructs';

import { Findings } from '../../lib/core';
import type { AnySchema, StringSchema } from '../../lib/core/schema/schema';
import type { ResourceTable } from '../../lib/terraform/check-config';
import { TerraformExpression } from '../../lib/yandex';

/** A class of the bindings. */
export interface Binding {
  /** Its name, for example `VpcNetwork`. */
  readonly name: string;
  readonly kind: 'resource' | 'data source' | 'provider';
  readonly table: ResourceTable;
  readonly type: new (scope: Construct, id: string, config: object) => Construct;
}

const FOLDER = join(__dirname, '../../lib/yandex/bindings');

/** Every class that a file exports beside its table: a new one needs no change here. */
export const BINDINGS: readonly Binding[] = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.ts'))
  .flatMap((file) => {
    // eslint-disable-next-line @typescript-eslint/no-require-imports -- the files are only known now
    const exported = Object.entries(require(join(FOLDER, file)) as Record<string, unknown>);
    const table = exported.map(([, value]) => value as ResourceTable).find((value) => isTable(value));
    const found = exported.find(([, value]) => typeof value === 'function' && 'tfResourceType' in value);
    if (table === undefined || found === undefined) return [];
    const [name, type] = found;
    const kind = name.startsWith('Data') ? 'data source' : name === 'YandexProvider' ? 'provider' : 'resource';
    return [{ name, kind, table, type: type as Binding['type'] }];
  });

function isTable(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'shape' in value && 'rules' in value;
}

/** Values that fit together, where the first that fits its field would not. */
const CHOSEN: Readonly<Record<string, unknown>> = {
  cores: 4,
  memory: 16,
  gpus: 1,
  coreFraction: 100,
  size: 93,
  fromPort: 80,
  toPort: 90,
  // It is advice, and a test of its own.
  allowRecreate: false,
  destinationPrefix: '0.0.0.0/0',
};

const TEXTS = [
  ...['abc', '10.0.0.10', '10.0.0.0/16', 'lab.internal.', '/healthz', '10m', 'serviceAccount:abc'],
  ...['tcp', 'TCP'],
];

/** Valid configs of a table: together they have all of its properties, and every one of each choice. */
export function samplesOf(table: ResourceTable): readonly Record<string, unknown>[] {
  return [0, 1, 2, 3]
    .map((variant) => sampleOf(table.shape, variant) as Record<string, any>)
    .map((sample) =>
      sample.listener?.[0].externalAddressSpec === undefined ? sample : { ...sample, type: 'external' },
    );
}

/** Adds the samples of a class to a stack, as `adapt` changes them, and returns their IDs. */
export function addSamples(
  stack: Construct,
  { name, table, type }: Binding,
  adapt: (sample: Record<string, unknown>, index: number) => object,
): readonly string[] {
  return samplesOf(table).map((sample, i) => {
    const made = new type(stack, `${name}${i}`, adapt(sample, i));
    if (name === 'LbNetworkLoadBalancer' && i > 0) {
      Findings.of(made).acknowledge('KV7020', 'All samples have the same values.');
    }
    return made.node.id;
  });
}

function sampleOf(shape: AnySchema, variant: number): unknown {
  switch (shape.type) {
    case 'string':
      return textOf(shape);
    case 'number':
      return shape.min !== undefined && shape.min > 0 ? shape.min : Math.min(shape.max ?? 8, 8);
    case 'boolean':
      return true;
    case 'enum':
      // Other protocols have no ports.
      return shape.values.includes('TCP') ? 'TCP' : shape.values.at(-1);
    case 'list':
      return [sampleOf(shape.item, variant)];
    case 'map':
      return { abc: sampleOf(shape.value, variant) };
    case 'opaque':
      return [true, 'key.json'].find((value) => shape.fits(value)) ?? TerraformExpression.of('sensitive("secret")');
    case 'object': {
      const choices = (shape.choices ?? []).map(({ of }) => of);
      const left = new Set(choices.flatMap((of) => of.filter((_, i) => i !== variant % of.length)));
      // Otherwise a choice inside of another one would always fall out the same way.
      const inner = Math.floor(variant / Math.max(1, ...choices.map((of) => of.length)));
      const fields = Object.entries(shape.fields).filter(([name]) => !left.has(name));
      return Object.fromEntries(
        fields.map(([name, field]) => [name, CHOSEN[name] ?? sampleOf(field.shape, inner)] as const),
      );
    }
    case 'either':
    case 'secret':
    case 'json':
      throw new Error(`no sample of ${shape.type}`);
  }
}

function textOf({ pattern, minLength = 0 }: StringSchema): string {
  const found = TEXTS.find((text) => text.length >= minLength && pattern?.test(text) !== false);
  if (found === undefined) throw new Error(`no text fits ${pattern}`);
  return found;
}
