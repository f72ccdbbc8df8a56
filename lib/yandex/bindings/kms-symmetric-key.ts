import type { IResolvable } from 'cdktf';
import type { Construct } from 'constructs';

import { object, oneOf, optional, text } from '../../core/schema/schema';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import { DURATION, FLAG } from '../../terraform/fields';
import { YandexResource } from './resource';
import type { CommonConfig } from './terms';
import { commonFields, PLAIN_LABELS } from './terms';

/** The config of a key. */
export interface KmsSymmetricKeyConfig extends CommonConfig {
  /**
   * The algorithm of new versions of the key.
   *
   * @default 'AES_128'
   */
  readonly defaultAlgorithm?: 'AES_128' | 'AES_192' | 'AES_256' | 'AES_256_HSM';
  /**
   * Interval at which the key gets a new version, for example `8760h`.
   *
   * @default - never
   */
  readonly rotationPeriod?: string;
  /**
   * Whether the key is protected from deletion. Without the key, disks that it encrypts are lost.
   *
   * @default false
   */
  readonly deletionProtection?: boolean | IResolvable;
}

export const KMS_SYMMETRIC_KEY = defineResource(
  'yandex_kms_symmetric_key',
  object<OwnProperties<KmsSymmetricKeyConfig>>({
    defaultAlgorithm: optional(oneOf(['AES_128', 'AES_192', 'AES_256', 'AES_256_HSM']), { platformDefault: 'AES_128' }),
    rotationPeriod: optional(DURATION),
    deletionProtection: optional(FLAG, { platformDefault: 'false' }),
    ...commonFields(text({ maxLength: 100 }), PLAIN_LABELS),
    description: optional(text({ maxLength: 1024 })),
  }),
);

/** A disk encryption key: `yandex_kms_symmetric_key`. */
export class KmsSymmetricKey extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = KMS_SYMMETRIC_KEY.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: KmsSymmetricKeyConfig) {
    super(scope, id, KMS_SYMMETRIC_KEY, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Time of the last rotation. */
  public get rotatedAt(): string {
    return this.getStringAttribute('rotated_at');
  }

  /** State of the key. */
  public get status(): string {
    return this.getStringAttribute('status');
  }
}
