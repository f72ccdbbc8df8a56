import { TerraformProvider } from 'cdktf';
import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { KvorumError, raise } from '../../core/errors/error';
import type { Schema } from '../../core/schema/schema';
import { atMostOneOf, integer, object, optional, text } from '../../core/schema/schema';
import { isUnresolved } from '../../core/schema/type-guards';
import { checkConfig, defineResource } from '../../terraform/check-config';
import { TERRAFORM } from '../../terraform/codes';
import { FLAG } from '../../terraform/fields';
import { render } from '../../terraform/render';
import type { YandexZone } from '../facts/zones';
import { PROVIDER, PROVIDER_SOURCE } from './resource';
import { ID, ZONE } from './terms';

/** The config of the provider. Secrets come from the environment (`YC_TOKEN`) or from Terraform expressions. */
export interface YandexProviderConfig {
  /**
   * ID of the cloud.
   *
   * @default - YC_CLOUD_ID
   */
  readonly cloudId?: string;
  /**
   * ID of the folder for resources without one.
   *
   * @default - YC_FOLDER_ID
   */
  readonly folderId?: string;
  /**
   * ID of the organization.
   *
   * @default - YC_ORGANIZATION_ID
   */
  readonly organizationId?: string;
  /**
   * Zone for resources without one.
   *
   * @default - YC_ZONE
   */
  readonly zone?: YandexZone;
  /**
   * The region.
   *
   * @default 'ru-central1'
   */
  readonly regionId?: string;
  /**
   * OAuth or IAM token. Use an expression, for example a sensitive variable: a string would be written to cdk.tf.json.
   *
   * @default - YC_TOKEN
   */
  readonly token?: string;
  /**
   * Path of the key file of a service account. Cannot be combined with `token`.
   *
   * @default - YC_SERVICE_ACCOUNT_KEY_FILE
   */
  readonly serviceAccountKeyFile?: string;
  /**
   * Path of a file with credentials for Object Storage.
   *
   * @default - none
   */
  readonly sharedCredentialsFile?: string;
  /**
   * The profile in that file.
   *
   * @default - `default`
   */
  readonly profile?: string;
  /**
   * Endpoint of the API.
   *
   * @default 'api.cloud.yandex.net:443'
   */
  readonly endpoint?: string;
  /**
   * Do not verify the certificate of the API.
   *
   * @default false
   */
  readonly insecure?: boolean | IResolvable;
  /**
   * Do not use TLS.
   *
   * @default false
   */
  readonly plaintext?: boolean | IResolvable;
  /**
   * How often a failed request is repeated.
   *
   * @default 5
   */
  readonly maxRetries?: number;
  /**
   * Endpoint of Object Storage.
   *
   * @default - YC_STORAGE_ENDPOINT_URL, or the public one
   */
  readonly storageEndpoint?: string;
  /**
   * ID of the key for Object Storage.
   *
   * @default - YC_STORAGE_ACCESS_KEY
   */
  readonly storageAccessKey?: string;
  /**
   * The key for Object Storage. Use an expression, as for `token`.
   *
   * @default - YC_STORAGE_SECRET_KEY
   */
  readonly storageSecretKey?: string;
  /**
   * Endpoint of Message Queue.
   *
   * @default - YC_MESSAGE_QUEUE_ENDPOINT, or the public one
   */
  readonly ymqEndpoint?: string;
  /**
   * ID of the key for Message Queue.
   *
   * @default - YC_MESSAGE_QUEUE_ACCESS_KEY
   */
  readonly ymqAccessKey?: string;
  /**
   * The key for Message Queue. Use an expression, as for `token`.
   *
   * @default - YC_MESSAGE_QUEUE_SECRET_KEY
   */
  readonly ymqSecretKey?: string;
  /**
   * Endpoint of Yandex Query.
   *
   * @default - the public one
   */
  readonly yqEndpoint?: string;
  /**
   * Name of this provider if a stack has several.
   *
   * @default - none: the provider of all resources without one
   */
  readonly alias?: string;
}

// Errors show neither of these values: `SECRET` is a secret, and `KEY_FILE` may be the key itself instead of its path.
const SECRET: Schema<string> = {
  type: 'opaque',
  allowed: 'an expression, for example that of a sensitive variable; a string would be written to cdk.tf.json',
  fits: isUnresolved,
};
const KEY_FILE: Schema<string> = {
  type: 'opaque',
  allowed: 'the path of a file; its content would be written to cdk.tf.json',
  fits: (value) => isUnresolved(value) || (typeof value === 'string' && /^[^{}\r\n]+$/.test(value)),
};

export const YANDEX_PROVIDER = defineResource(
  'yandex',
  object<YandexProviderConfig>(
    {
      cloudId: optional(ID),
      folderId: optional(ID),
      organizationId: optional(ID),
      zone: optional(ZONE),
      regionId: optional(ID, { platformDefault: 'ru-central1' }),
      token: optional(SECRET),
      serviceAccountKeyFile: optional(KEY_FILE),
      sharedCredentialsFile: optional(ID),
      profile: optional(ID),
      endpoint: optional(ID, { platformDefault: 'api.cloud.yandex.net:443' }),
      insecure: optional(FLAG),
      plaintext: optional(FLAG),
      maxRetries: optional(integer({ min: 0 }), { platformDefault: '5' }),
      storageEndpoint: optional(ID),
      storageAccessKey: optional(ID),
      storageSecretKey: optional(SECRET),
      ymqEndpoint: optional(ID),
      ymqAccessKey: optional(ID),
      ymqSecretKey: optional(SECRET),
      yqEndpoint: optional(ID),
      alias: optional(text({ pattern: /^[A-Za-z_][-\w]*$/, form: 'letters, digits, hyphens and underscores' })),
    },
    [atMostOneOf('token', 'serviceAccountKeyFile')],
  ),
  () => [],
  // A provider depends on nothing, and has no lifecycle.
  {},
);

/**
 * The provider `yandex-cloud/yandex`. Each stack with Yandex Cloud resources needs one. It sets the range of provider
 * versions that this package supports.
 */
export class YandexProvider extends TerraformProvider {
  /** Its name in Terraform. */
  public static readonly tfResourceType = 'yandex';
  private readonly config: YandexProviderConfig;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: YandexProviderConfig) {
    const given = checkConfig(scope, id, YANDEX_PROVIDER, config, new Set());
    super(scope, id, {
      terraformResourceType: YANDEX_PROVIDER.type,
      terraformGeneratorMetadata: PROVIDER,
      terraformProviderSource: PROVIDER_SOURCE,
    });
    this.config = given;
  }

  /** The name that distinguishes it from other providers; undefined if it is the only one. */
  public override get alias(): string | undefined {
    // cdktf reads this before the constructor has finished.
    return (this.config as YandexProviderConfig | undefined)?.alias;
  }

  /** The provider as JSON for cdk.tf.json. */
  protected override synthesizeAttributes(): Record<string, unknown> {
    return render(YANDEX_PROVIDER.shape, this.config) as Record<string, unknown>;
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
