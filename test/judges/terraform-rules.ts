/** What a change does to a resource, for the provider of the tests: derived from the Yandex Cloud constraints. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The file with the limits of Yandex Cloud resources that the provider's schema lacks. */
export const YANDEX_CONSTRAINTS = join(__dirname, '../data/yandex-constraints.json');

/** As terraform-provider/rules.go reads it. */
interface ChangeRules {
  readonly replace: string[];
  readonly shrink: string[];
  readonly stop: string[];
}

/** A block in the output of `terraform providers schema -json`, as far as the tests read it. */
export interface Block {
  readonly attributes?: Readonly<
    Record<string, { readonly type?: unknown; readonly required?: boolean; readonly optional?: boolean }>
  >;
  readonly block_types?: Readonly<
    Record<string, { readonly block: Block; readonly nesting_mode: string; readonly max_items?: number }>
  >;
}

/** That output. */
export interface Schemas {
  readonly provider_schemas: Readonly<
    Record<
      string,
      Readonly<Record<'resource_schemas' | 'data_source_schemas', Readonly<Record<string, { block: Block }>>>>
    >
  >;
}

/** The constraints of an attribute or block; a text tells a condition. */
interface Constraint {
  readonly replace?: boolean | string;
  readonly stop?: boolean | string;
}

type Constraints = Readonly<Record<string, Constraint>>;

/** The rules of the resources that a schema has. */
export function yandexRules(schemaFile: string): Readonly<Record<string, ChangeRules>> {
  const schemas = json<Schemas>(schemaFile);
  const [provider] = Object.values(schemas.provider_schemas);
  const { resources } = json<{ resources: Record<string, Constraints> }>(YANDEX_CONSTRAINTS);
  return Object.fromEntries(
    Object.entries(provider!.resource_schemas).map(([type, { block }]) => [
      type,
      changeRules(block, resources[type] ?? {}),
    ]),
  );
}

function changeRules(block: Block, constraints: Constraints): ChangeRules {
  const rules: ChangeRules = { replace: [], shrink: [], stop: [] };
  for (const [path, { replace, stop }] of Object.entries(constraints)) {
    if (replace === true) rules.replace.push(...attributesBelow(block, path, constraints));
    else if (replace === 'when it gets smaller') rules.shrink.push(path);
    else if (replace !== undefined) throw new Error(`${path}: nobody knows what "${replace}" means`);
    if (stop === true) rules.stop.push(path);
    else if (stop === 'when the number of interfaces or subnet_id/ip_address changes') {
      rules.stop.push(`${path}.subnet_id`, `${path}.ip_address`);
    } else if (stop !== undefined) throw new Error(`${path}: nobody knows what "${stop}" means`);
  }
  return rules;
}

/** A block that replaces does so by everything in it, but for attributes of which the data says otherwise. */
function attributesBelow(root: Block, path: string, constraints: Constraints): readonly string[] {
  let block: Block | undefined = root;
  for (const name of path.split('.')) block = block?.block_types?.[name]?.block;
  if (block === undefined) return [path];
  const attributes = Object.entries(block.attributes ?? {})
    .filter(([, { required, optional }]) => required === true || optional === true)
    .map(([name]) => `${path}.${name}`)
    .filter((attribute) => constraints[attribute] === undefined || constraints[attribute].replace !== undefined);
  const inner = Object.keys(block.block_types ?? {}).flatMap((name) =>
    attributesBelow(root, `${path}.${name}`, constraints),
  );
  // A block without any attribute is there or not.
  return attributes.length + inner.length === 0 ? [path] : [...attributes, ...inner];
}

function json<T>(file: string): T {
  return JSON.parse(readFileSync(file, 'utf8')) as T;
}
