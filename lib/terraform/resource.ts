import { TerraformDataSource, TerraformResource } from 'cdktf';
import type { TerraformMetaArguments, TerraformProviderGeneratorMetadata, TerraformResourceConfig } from 'cdktf';
import type { Construct } from 'constructs';

import { KvorumError, raise } from '../core/errors/error';
import type { GuardedField } from '../core/schema/guarded-fields';
import type { ObjectSchema } from '../core/schema/schema';
import type { ResourceTable } from './check-config';
import { checkConfig } from './check-config';
import { TERRAFORM } from './codes';
import { guardedAttributes } from './guarded-attributes';
import { render } from './render';

/** A resource that is checked when it is created. Its schema defines which properties can be set, and how they are written. */
export abstract class CheckedResource extends TerraformResource {
  private readonly attributes: Record<string, unknown>;
  private readonly shape: ObjectSchema;

  /** @internal */
  protected constructor(
    scope: Construct,
    id: string,
    table: ResourceTable,
    provider: TerraformProviderGeneratorMetadata,
    config?: TerraformMetaArguments,
  ) {
    const given = checkConfig(scope, id, table, config, getters(new.target, TerraformResource));
    super(scope, id, terraformConfig(table, provider, given));
    this.attributes = render(table.shape, given) as Record<string, unknown>;
    this.shape = table.shape;
  }

  /** The ID that the provider assigns. */
  public get id(): string {
    return this.getStringAttribute('id');
  }

  /**
   * The fields whose change stops or replaces the resource, taking its lifecycle into account.
   *
   * @internal
   */
  public _guardedFields(): readonly GuardedField[] {
    return guardedAttributes(this.shape, this.attributes, this.lifecycle);
  }

  /** The resource as JSON for cdk.tf.json. */
  protected override synthesizeAttributes(): Record<string, unknown> {
    return this.attributes;
  }

  /**
   * Not supported: the classes write JSON only.
   *
   * @throws KV7009
   */
  protected override synthesizeHclAttributes(): never {
    return raise(new KvorumError(TERRAFORM.jsonOnly, this, { message: 'HCL output is not supported, only JSON' }));
  }
}

/** An existing resource, which Terraform looks up. Its config is checked like that of `CheckedResource`. */
export abstract class CheckedDataSource extends TerraformDataSource {
  private readonly attributes: Record<string, unknown>;

  /** @internal */
  protected constructor(
    scope: Construct,
    id: string,
    table: ResourceTable,
    provider: TerraformProviderGeneratorMetadata,
    config?: TerraformMetaArguments,
  ) {
    const given = checkConfig(scope, id, table, config, getters(new.target, TerraformDataSource));
    super(scope, id, terraformConfig(table, provider, given));
    this.attributes = render(table.shape, given) as Record<string, unknown>;
  }

  /** ID of the resource. */
  public get id(): string {
    return this.getStringAttribute('id');
  }

  /** The data source as JSON for cdk.tf.json. */
  protected override synthesizeAttributes(): Record<string, unknown> {
    return this.attributes;
  }

  /**
   * Not supported: the classes write JSON only.
   *
   * @throws KV7009
   */
  protected override synthesizeHclAttributes(): never {
    return raise(new KvorumError(TERRAFORM.jsonOnly, this, { message: 'HCL output is not supported, only JSON' }));
  }
}

function terraformConfig(
  { type }: ResourceTable,
  metadata: TerraformProviderGeneratorMetadata,
  given: TerraformMetaArguments,
): TerraformResourceConfig {
  const { dependsOn, count, provider, lifecycle, forEach, provisioners, connection } = given;
  return {
    terraformResourceType: type,
    terraformGeneratorMetadata: metadata,
    dependsOn,
    count,
    provider,
    lifecycle,
    forEach,
    provisioners,
    connection,
  };
}

const known = new WeakMap<object, ReadonlySet<string>>();

/** The names of a class's getters, except those that every cdktf element has. */
function getters(type: { readonly prototype: object }, base: { readonly prototype: object }): ReadonlySet<string> {
  const found = known.get(type);
  if (found !== undefined) return found;
  const names = new Set<string>();
  known.set(type, names);
  for (let at = type.prototype; at !== base.prototype; at = Object.getPrototypeOf(at) as object) {
    for (const [name, property] of Object.entries(Object.getOwnPropertyDescriptors(at))) {
      if ('get' in property) names.add(name);
    }
  }
  return names;
}
