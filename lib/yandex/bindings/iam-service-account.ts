import type { TerraformMetaArguments } from 'cdktf';
import type { Construct } from 'constructs';

import { object, optional, required, text } from '../../core/schema/schema';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import type { Timeouts } from '../../terraform/fields';
import { TIMEOUTS_FIELD } from '../../terraform/fields';
import { YandexResource } from './resource';
import { DESCRIPTION, ID } from './terms';

/** The config of a service account. */
export interface IamServiceAccountConfig extends TerraformMetaArguments {
  /** Name of the account, unique in the folder, at least 3 characters. */
  readonly name: string;
  /**
   * Description of the account.
   *
   * @default - none
   */
  readonly description?: string;
  /**
   * ID of the folder.
   *
   * @default - as in the provider
   */
  readonly folderId?: string;
  /**
   * How long Terraform waits.
   *
   * @default - some minutes
   */
  readonly timeouts?: Timeouts;
}

/** The schema of a service account. */
export const IAM_SERVICE_ACCOUNT = defineResource(
  'yandex_iam_service_account',
  object<OwnProperties<IamServiceAccountConfig>>({
    name: required(
      text({
        pattern: /^[a-z][-a-z0-9]{1,61}[a-z0-9]$/,
        form: '3 to 63 lower-case letters, digits and hyphens, starting with a letter',
      }),
    ),
    description: optional(DESCRIPTION),
    folderId: optional(ID, { change: 'replaces' }),
    timeouts: TIMEOUTS_FIELD,
  }),
);

/** A service account: `yandex_iam_service_account`. */
export class IamServiceAccount extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = IAM_SERVICE_ACCOUNT.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config: IamServiceAccountConfig) {
    super(scope, id, IAM_SERVICE_ACCOUNT, config);
  }

  /** Creation time. */
  public get createdAt(): string {
    return this.getStringAttribute('created_at');
  }
}
