import type { TerraformMetaArguments } from 'cdktf';
import type { Construct } from 'constructs';

import type { ResourceTable } from '../../terraform/check-config';
import { CheckedDataSource, CheckedResource } from '../../terraform/resource';
import { PROVIDER } from './provider-version';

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
