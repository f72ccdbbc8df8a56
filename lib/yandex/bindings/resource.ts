import type { TerraformMetaArguments, TerraformProviderGeneratorMetadata } from 'cdktf';
import type { Construct } from 'constructs';

import type { ResourceTable } from '../../terraform/check-config';
import { CheckedDataSource, CheckedResource } from '../../terraform/resource';

/** A Yandex Cloud resource. Its schema defines which properties can be set, and how they are written. */
export abstract class YandexResource extends CheckedResource {
  /** @internal */
  protected constructor(scope: Construct, id: string, table: ResourceTable, config?: TerraformMetaArguments) {
    super(scope, id, table, PROVIDER, config);
  }
}

/** An existing resource in Yandex Cloud, which Terraform looks up. */
export abstract class YandexDataSource extends CheckedDataSource {
  /** @internal */
  protected constructor(scope: Construct, id: string, table: ResourceTable, config?: TerraformMetaArguments) {
    super(scope, id, table, PROVIDER, config);
  }
}

/**
 * The provider versions that Terraform may choose.
 *
 * 0.155 to 0.162 treat empty rule lists in JSON as a change to the security group; 0.163 reverted that.
 */
const PROVIDER_VERSIONS = [
  '~> 0.150',
  ...[155, 156, 157, 158, 159, 160, 161, 162].map((minor) => `!= 0.${minor}.0`),
].join(', ');

/** The provider's address in the Terraform and OpenTofu registries. */
export const PROVIDER_SOURCE = 'yandex-cloud/yandex';

/** cdktf writes `providerVersion` into required_providers, and generated classes have one exact version there. */
export const PROVIDER: TerraformProviderGeneratorMetadata = {
  providerName: 'yandex',
  providerVersion: PROVIDER_VERSIONS,
  providerVersionConstraint: PROVIDER_VERSIONS,
};
