import type { TerraformMetaArguments } from 'cdktf';
import type { Construct } from 'constructs';

import { object } from '../../core/schema/schema';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import { YandexDataSource } from './resource';

/** The config of the data source. It has no properties. */
export type DataYandexClientConfigConfig = TerraformMetaArguments;

/** The schema of the client config data source. */
export const DATA_CLIENT_CONFIG = defineResource(
  'yandex_client_config',
  object<OwnProperties<DataYandexClientConfigConfig>>({}),
);

/** The cloud, folder and zone of the provider: `yandex_client_config`. */
export class DataYandexClientConfig extends YandexDataSource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = DATA_CLIENT_CONFIG.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config?: DataYandexClientConfigConfig) {
    super(scope, id, DATA_CLIENT_CONFIG, config);
  }

  /** ID of the cloud. */
  public get cloudId(): string {
    return this.getStringAttribute('cloud_id');
  }

  /** ID of the folder. */
  public get folderId(): string {
    return this.getStringAttribute('folder_id');
  }

  /** The zone. */
  public get zone(): string {
    return this.getStringAttribute('zone');
  }

  /** The provider's token. If you use it in a resource, it is stored in the state. */
  public get iamToken(): string {
    return this.getStringAttribute('iam_token');
  }
}
