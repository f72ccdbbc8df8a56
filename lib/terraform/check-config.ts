import { Token } from 'cdktf';
import type { TerraformMetaArguments } from 'cdktf';
import type { IConstruct } from 'constructs';

import { pathOf } from '../core/construct-path';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem, refuse } from '../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { ANYTHING, readProps } from '../core/schema/props';
import type { AnyField, ObjectSchema, Schema } from '../core/schema/schema';
import { isPlain, isUnresolved, passes } from '../core/schema/type-guards';
import { TERRAFORM } from './codes';

/** A config in which lazy values are unknown: rules look at the type of a value before they judge it. */
export type Judged = Readonly<Record<string, unknown>>;

/** A resource or data source: everything that is known of it. */
export interface ResourceTable {
  /** Its type in Terraform, for example `yandex_vpc_network`. */
  readonly type: string;
  /** The properties that can be set. */
  readonly shape: ObjectSchema;
  /** Faults that no shape can express. Only called when the shape finds none. */
  readonly rules: (config: Judged) => readonly Diagnostic[];
  /** The same with the arguments that Terraform itself takes beside them. */
  readonly config: ObjectSchema;
}

/** The properties of a config that are the resource's own, and not arguments of Terraform such as `dependsOn`. */
export type OwnProperties<C> = Omit<C, keyof TerraformMetaArguments>;

const META: Readonly<Record<keyof TerraformMetaArguments, AnyField>> = {
  dependsOn: ANYTHING,
  count: ANYTHING,
  provider: ANYTHING,
  lifecycle: ANYTHING,
  forEach: ANYTHING,
  provisioners: ANYTHING,
  connection: ANYTHING,
};

/**
 * The table of a resource.
 *
 * @param type Its type in Terraform.
 * @param shape What can be set: `object<OwnProperties<VpcNetworkConfig>>(...)`. The compiler compares it with the interface.
 * @param rules Faults that no shape can express.
 * @param meta The arguments that Terraform itself takes beside them.
 */
export function resourceTable<C>(
  type: string,
  shape: Schema<C>,
  rules: ResourceTable['rules'] = () => [],
  meta: ObjectSchema['fields'] = META,
): ResourceTable {
  if (shape.type !== 'object') throw new Error(`the table of ${type} is not that of an object`);
  return { type, shape, rules, config: { ...shape, fields: { ...shape.fields, ...meta } } };
}

/**
 * The config of a resource, read once and checked before the resource is made: a refused one is not in the tree.
 *
 * @param table Its table.
 * @param readOnly Names of the properties that can only be read.
 * @throws KV1007, KV1008 for a scope or id that cannot be used, KV12xx and KV70xx with all faults in one error.
 */
export function checkedConfig<C extends object>(
  scope: IConstruct,
  id: string,
  table: ResourceTable,
  config: C | undefined,
  readOnly: ReadonlySet<string>,
): C {
  const path = pathOf(scope, id);
  const given = readProps(path, config ?? ({} as C));
  const judged = withoutTokens(given) as Judged;
  const setByCloud = Object.keys(judged).filter((name) => readOnly.has(name) && !(name in table.shape.fields));
  const settable =
    setByCloud.length === 0
      ? judged
      : Object.fromEntries(Object.entries(judged).filter(([name]) => !setByCloud.includes(name)));
  const problems = [
    ...setByCloud.map((name) => problem(TERRAFORM.readOnly, name, `the cloud sets ${name}`)),
    ...checkSchema(table.config, settable, '', ANY_TARGET),
  ];
  refuse(path, problems.length > 0 ? problems : table.rules(judged));
  return given;
}

/** Stands for a value that only Terraform knows. Checks pass over everything that can be resolved. */
class Late {
  public resolve(): void {
    // It is never called: checks only look whether the method exists.
  }
}

const LATE = new Late();

/** Stands for a lazy value of another library, which cdktf would take apart. No shape takes it. */
class Lazy {}

/** A copy in which everything that holds a token of cdktf is unknown. Tokens look like texts, numbers, lists and maps. */
function withoutTokens(value: unknown): unknown {
  // Token.isUnresolved is slow, and nearly all values are plain. Tokens that are numbers are negative.
  if (typeof value === 'string' ? !value.includes('TfToken[') : typeof value === 'number' && value >= 0) return value;
  if (passes(() => Token.isUnresolved(value))) return LATE;
  if (isUnresolved(value)) return new Lazy();
  if (Array.isArray(value)) return value.map(withoutTokens);
  if (!isPlain(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, withoutTokens(each)]));
}
