/** The Yandex Cloud constraints, violated one at a time: the classes of layer 1 must reject each. */
import { readFileSync } from 'node:fs';

import { TerraformStack } from 'cdktf';

import { ClusterApp } from '../../../lib/app';
import type { ObjectSchema } from '../../../lib/core/schema/schema';
import { snakeCase } from '../../../lib/terraform/render';
import { describeConformance, shared } from '../../judges/shared';
import { YANDEX_CONSTRAINTS, yandexRules } from '../../judges/terraform-rules';
import { BINDINGS, samplesOf } from '../../yandex/bindings';

/** The constraints of a property, a block (`exactly_one` and the like are of what is in it), or at `.` a resource. */
interface Constraint {
  readonly enum?: readonly unknown[];
  readonly min?: number;
  readonly max?: number;
  readonly min_length?: number;
  readonly max_length?: number;
  readonly max_items?: number;
  readonly pattern?: string;
  /** Whether it is about each item of a list. */
  readonly each?: boolean;
  readonly exactly_one?: readonly (readonly string[])[];
  readonly at_most_one?: readonly (readonly string[])[];
  readonly requires?: Readonly<Record<string, readonly string[]>>;
  readonly map?: {
    readonly max_entries?: number;
    readonly key?: string;
    readonly key_length?: number;
    readonly value?: string;
    readonly value_bytes?: number;
    readonly total_bytes?: number;
  };
  readonly size_step?: readonly { readonly step: number }[];
  readonly platform_table?: boolean;
}

type Values = Record<string, unknown>;
/** Changes a value in its place; undefined removes it. */
type Damage = (value: unknown, beside: Values) => unknown;

/** What is accepted although the data speaks against it, and why. */
const ACCEPTED: Readonly<Record<string, string>> = {
  'yandex_compute_instance hostname: pattern "dot.ted"':
    'the cloud takes full host names, although its pattern has no dot',
  'yandex_compute_instance secondary_disk: max_items': 'it is the limit for new machines, and others have more',
};

/** Changes that the data does not have, and where they are from. */
const ONLY_IN_TABLES: Readonly<Record<string, string>> = {
  'yandex_compute_instance folder_id': 'the machine is stopped and moved: the code of the provider',
};

const TEXTS = [
  '',
  'UPPER',
  '1st',
  'under_score',
  'two words',
  'dot.ted',
  'a',
  'umläut',
  `a${'b'.repeat(63)}`,
  '10.0.0.0/8',
];

/** Each way to break a rule, by what it is. */
function damages(rule: Constraint): Readonly<Record<string, Damage>> {
  const result: Record<string, Damage> = {};
  const item = (damage: Damage): Damage => (rule.each === true ? (v, b) => [damage((v as unknown[])[0], b)] : damage);
  const { pattern, enum: allowed, min, max, min_length: shortest, max_length: longest, max_items: most, map } = rule;
  if (pattern !== undefined) {
    for (const text of TEXTS.filter((t) => !new RegExp(`^(?:${pattern})$`).test(t))) {
      result[`pattern "${text}"`] = item(() => text);
    }
  }
  if (allowed !== undefined) result.enum = (v) => (typeof v === 'string' ? 'nonsense' : typeof v === 'number' ? 7 : !v);
  if (min !== undefined) result.min = () => min - 1;
  if (max !== undefined) result.max = () => max + 1;
  if (shortest !== undefined) result.min_length = item((v) => (v as string).slice(0, shortest - 1));
  if (longest !== undefined) result.max_length = item(() => 'a'.repeat(longest + 1));
  if (most !== undefined) {
    result.max_items = (v) =>
      Array.from({ length: most + 1 }, (_, i) => {
        const [first] = v as unknown[];
        return typeof first === 'string' ? `${first}${i}` : first;
      });
  }
  if (rule.size_step !== undefined) result.size_step = () => rule.size_step![0]!.step + 1;
  if (rule.platform_table === true) result.platform_table = (v) => ({ ...(v as Values), cores: 3 });
  if (map?.max_entries !== undefined) {
    const entries = Array.from({ length: map.max_entries + 1 }, (_, i) => [`a${i}`, 'a']);
    result['map.max_entries'] = () => Object.fromEntries(entries);
  }
  if (map?.key !== undefined) result['map.key'] = () => ({ Role: 'master' });
  if (map?.key_length !== undefined) result['map.key_length'] = () => ({ ['a'.repeat(map.key_length! + 1)]: 'a' });
  if (map?.value !== undefined) result['map.value'] = () => ({ role: 'the master' });
  if (map?.value_bytes !== undefined) result['map.value_bytes'] = () => ({ a: 'ä'.repeat(map.value_bytes! / 2 + 1) });
  if (map?.total_bytes !== undefined) {
    const half = 'a'.repeat(map.total_bytes / 2 - 1);
    result['map.total_bytes'] = () => ({ a: half, b: half });
  }
  return result;
}

/** Each way to break a rule about what excludes or needs each other: changes a block. */
function blockDamages(rule: Constraint, others: readonly Values[]): Readonly<Record<string, (block: Values) => void>> {
  const result: Record<string, (block: Values) => void> = {};
  const { exactly_one: one = [], at_most_one: most = [], requires = {} } = rule;
  for (const names of [...one, ...most].map((group) => group.map(camelCase))) {
    result[`both of ${names.join(', ')}`] = (block) => {
      for (const name of names) block[name] = others.find((other) => other[name] !== undefined)?.[name];
    };
  }
  for (const names of one.map((group) => group.map(camelCase))) {
    result[`none of ${names.join(', ')}`] = (block) => {
      for (const name of names) delete block[name];
    };
  }
  for (const [name, needed] of Object.entries(requires)) {
    result[`${name} alone`] = (block) => {
      block[camelCase(name)] = 30000;
      delete block.port;
      for (const each of needed) delete block[camelCase(each)];
    };
  }
  return result;
}

describeConformance('a value that the cloud rejects', { shared: ['upstream/yandex'] }, () => {
  const { resources } = JSON.parse(readFileSync(YANDEX_CONSTRAINTS, 'utf8')) as {
    resources: Readonly<Record<string, Readonly<Record<string, Constraint>>>>;
  };
  const rules = yandexRules(shared('upstream/yandex/schema.json'));
  const bindings = BINDINGS.filter(({ kind }) => kind === 'resource');

  it.each(bindings.map((binding) => [binding.name, binding] as const))('is rejected by %s', (_, { type, table }) => {
    const stack = new TerraformStack(ClusterApp.forTesting(), 'all');
    const accepted: string[] = [];
    for (const [path, rule] of Object.entries(resources[table.type] ?? {})) {
      const names = path === '.' ? [] : path.split('.').map(camelCase);
      for (const [kind, damaged] of broken(samplesOf(table), names, rule)) {
        const id = `${path} ${kind}`.replaceAll(/\W/g, '-');
        const complaint = messageOf(() => new type(stack, id, damaged));
        // Not any complaint will do: it must be about this property, or about one of this block.
        if (complaint === '' || !complaint.includes(names.at(-1) ?? '')) {
          accepted.push(`${table.type} ${path}: ${kind}${complaint}`);
        }
      }
    }
    expect(accepted).toEqual(Object.keys(ACCEPTED).filter((text) => text.startsWith(`${table.type} `)));
  });

  // The provider of the tests goes by the same data, so what it does to an edit is what the tables say.
  it.each(bindings.map(({ name, table }) => [name, table] as const))(
    '%s declares the effect of each change',
    (_, table) => {
      const { replace, shrink, stop } = rules[table.type]!;
      const isBelow = (path: string, places: readonly string[]) => places.some((p) => `${path}.`.startsWith(`${p}.`));
      const known = (path: string): string | undefined => {
        if (isBelow(path, replace)) return 'replaces';
        if (isBelow(path, shrink)) return 'replaces when smaller';
        return isBelow(path, stop) ? 'stops' : undefined;
      };
      const said = changesOf(table.shape).filter(([path]) => !(`${table.type} ${path}` in ONLY_IN_TABLES));
      expect(said).toEqual(said.map(([path]) => [path, known(path)]));
    },
  );
});

/** What a change of each property does, by its path in Terraform. */
function changesOf(shape: ObjectSchema, at = ''): readonly (readonly [string, string | undefined])[] {
  return Object.entries(shape.fields).flatMap(([name, { shape: own, change }]) => {
    const path = `${at}${snakeCase(name)}`;
    const inner = own.type === 'list' ? own.item : own;
    const below = inner.type === 'object' ? changesOf(inner, `${path}.`) : [];
    // A block that changes as a whole has nothing to say of what is in it.
    const isWhole = below.length === 0 || (change !== undefined && below.every(([, each]) => each === undefined));
    return isWhole ? [[path, change === 'in place' ? undefined : change] as const] : below;
  });
}

/** Configs that break a rule, with the names of how they do. */
function broken(ways: readonly Values[], names: readonly string[], rule: Constraint): [string, object][] {
  const result: [string, object][] = [];
  const copies = (): Values[] => ways.map((config) => structuredClone(config));
  for (const [kind, damage] of Object.entries(names.length > 0 ? damages(rule) : {})) {
    const config = copies().find((way) => holderOf(way, names)?.[names.at(-1)!] !== undefined);
    if (config === undefined) throw new Error(`no config has ${names.join('.')}`);
    const holder = holderOf(config, names)!;
    holder[names.at(-1)!] = damage(holder[names.at(-1)!], holder);
    result.push([kind, config]);
  }
  const blocks = copies().map((way) => holderOf(way, [...names, '']));
  const others = blocks.filter((block) => block !== undefined);
  for (const [kind, damage] of Object.entries(blockDamages(rule, others))) {
    const config = copies().find((way) => holderOf(way, [...names, '']) !== undefined)!;
    damage(holderOf(config, [...names, ''])!);
    result.push([kind, config]);
  }
  return result;
}

/** The object that has the last of these names; of a list the first one. */
function holderOf(config: Values, names: readonly string[]): Values | undefined {
  let found: unknown = config;
  for (const name of names.slice(0, -1)) {
    found = (found as Values | undefined)?.[name];
    if (Array.isArray(found)) [found] = found as unknown[];
  }
  return found as Values | undefined;
}

function messageOf(make: () => unknown): string {
  try {
    make();
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}

/** The name that a property of Terraform has in a class. */
function camelCase(name: string): string {
  return name.replace(/_([a-z0-9])/g, (_, letter: string) => letter.toUpperCase());
}
