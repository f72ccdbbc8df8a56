import type { TerraformProviderGeneratorMetadata } from 'cdktf';

/**
 * The provider versions that Terraform may choose.
 *
 * 0.155 to 0.162 treat empty rule lists in JSON as a change to the security group; 0.163 reverted that.
 */
export const PROVIDER_VERSIONS = [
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
