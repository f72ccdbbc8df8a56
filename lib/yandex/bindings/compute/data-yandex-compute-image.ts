import type { IResolvable, TerraformMetaArguments } from 'cdktf';
import type { Construct } from 'constructs';

import { exactlyOneOf, object, optional } from '../../../core/schema/schema';
import type { OwnProperties } from '../../../terraform/check-config';
import { defineResource } from '../../../terraform/check-config';
import { YandexDataSource } from '../resource';
import { ID } from '../terms';

/** The config of an existing image. Identify it by `imageId`, `family` or `name`. */
export interface DataYandexComputeImageConfig extends TerraformMetaArguments {
  /**
   * ID of the image.
   *
   * @default - `family` or `name`
   */
  readonly imageId?: string;
  /**
   * The family whose newest image is used. A machine that refers to it is replaced whenever a new image is published.
   *
   * @default - `imageId` or `name`
   */
  readonly family?: string;
  /**
   * Name of the image.
   *
   * @default - `imageId` or `family`
   */
  readonly name?: string;
  /**
   * ID of the folder. The images of the cloud are in `standard-images`.
   *
   * @default - as in the provider
   */
  readonly folderId?: string;
}

/** The schema of the image data source. */
export const DATA_COMPUTE_IMAGE = defineResource(
  'yandex_compute_image',
  object<OwnProperties<DataYandexComputeImageConfig>>(
    {
      imageId: optional(ID),
      family: optional(ID),
      name: optional(ID),
      folderId: optional(ID),
    },
    [exactlyOneOf('imageId', 'family', 'name')],
  ),
);

/** An existing image: `yandex_compute_image`. */
export class DataYandexComputeImage extends YandexDataSource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DATA_COMPUTE_IMAGE.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: DataYandexComputeImageConfig) {
    super(scope, id, DATA_COMPUTE_IMAGE, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }

  /** Description of the image. */
  public get description(): string {
    return this.getStringAttribute('description');
  }

  /** Minimum size of a disk with this image, in GB. */
  public get minDiskSize(): number {
    return this.getNumberAttribute('min_disk_size');
  }

  /** Size of the image in GB. */
  public get size(): number {
    return this.getNumberAttribute('size');
  }

  /** Operating system of the image: `linux` or `windows`. */
  public get osType(): string {
    return this.getStringAttribute('os_type');
  }

  /** State of the image. */
  public get status(): string {
    return this.getStringAttribute('status');
  }

  /** Whether disks can be created from it within seconds. */
  public get pooled(): IResolvable {
    return this.getBooleanAttribute('pooled');
  }

  /** Licences of the software in the image. */
  public get productIds(): string[] {
    return this.getListAttribute('product_ids');
  }

  /** ID of the key that encrypts the image. */
  public get kmsKeyId(): string {
    return this.getStringAttribute('kms_key_id');
  }
}
