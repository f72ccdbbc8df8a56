import { Token } from 'cdktf';
import type { TerraformMetaArguments } from 'cdktf';
import type { IConstruct } from 'constructs';

import { pathOf } from '../core/construct-path';
import type { Diagnostic } from '../core/errors/diagnostic';
import { problem, throwIfProblems } from '../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { ANYTHING, readProps } from '../core/schema/props';
import type { AnyField, ObjectSchema, Schema } from '../core/schema/schema';
import { isPlain, isUnresolved, passes } from '../core/schema/type-guards';
import { TERRAFORM } from './codes';

/** A config in which lazy values are unknown: rules must check a value's type before they validate it. */
export type Judged = Readonly<Record<string, unknown>>;

/** The definition of a resource or data source. */
export interface ResourceTable {
  /** Its type in Terraform, for example `yandex_vpc_network`. */
  readonly type: string;
  /** The properties that can be set. */
  readonly shape: ObjectSchema;
  /** Checks that the schema cannot express. Called only if the config matches the schema. */
  readonly rules: (config: Judged) => readonly Diagnostic[];
  /** The same schema plus Terraform's meta-arguments. */
  readonly config: ObjectSchema;
}

/** The resource's own properties in a config, without Terraform meta-arguments such as `dependsOn`. */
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
 * Defines a resource.
 *
 * @param type Its type in Terraform.
 * @param shape What can be set: `object<OwnProperties<VpcNetworkConfig>>(...)`. The compiler compares it with the
 * interface.
 * @param rules Checks that the schema cannot express.
 * @param meta The Terraform meta-arguments that it also accepts.
 */
export function defineResource<C>(
  type: string,
  shape: Schema<C>,
  rules: ResourceTable['rules'] = () => [],
  meta: ObjectSchema['fields'] = META,
): ResourceTable {
  if (shape.type !== 'object') throw new Error(`the schema of ${type} is not an object schema`);
  return { type, shape, rules, config: { ...shape, fields: { ...shape.fields, ...meta } } };
}

/**
 * Reads a resource's config once and checks it before the resource is created, so that a rejected resource is never
 * added to the tree.
 *
 * @param table The definition of the resource.
 * @param readOnly Names of the read-only properties.
 * @throws KV1007, KV1008 for a scope or id that cannot be used, KV12xx and KV70xx with all problems in one error.
 */
export function checkConfig<C extends object>(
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
    ...setByCloud.map((name) =>
      problem(TERRAFORM.readOnly, name, `the cloud sets ${name}, so the program cannot set it`),
    ),
    ...checkSchema(table.config, settable, '', ANY_TARGET),
  ];
  throwIfProblems(path, problems.length > 0 ? problems : table.rules(judged));
  return given;
}

/** A placeholder for a value that Terraform resolves. Checks skip everything that is resolvable. */
class Late {
  public resolve(): void {
    // Never called: checks only test whether the method exists.
  }
}

const LATE = new Late();

/** A placeholder for a lazy value from another library, which cdktf would take apart. No schema accepts it. */
class Lazy {}

/** Returns a copy in which every value with a cdktf token is unknown. Tokens look like strings, numbers, lists and maps. */
function withoutTokens(value: unknown): unknown {
  // Token.isUnresolved is slow, and nearly all values are plain. Number tokens are negative.
  if (typeof value === 'string' ? !value.includes('TfToken[') : typeof value === 'number' && value >= 0) return value;
  if (passes(() => Token.isUnresolved(value))) return LATE;
  if (isUnresolved(value)) return new Lazy();
  if (Array.isArray(value)) return value.map(withoutTokens);
  if (!isPlain(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, withoutTokens(each)]));
}
