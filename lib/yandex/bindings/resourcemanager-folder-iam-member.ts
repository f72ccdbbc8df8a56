import type { TerraformMetaArguments } from 'cdktf';
import type { Construct } from 'constructs';

import { integer, object, optional, required, text } from '../../core/schema/schema';
import type { OwnProperties } from '../../terraform/check-config';
import { defineResource } from '../../terraform/check-config';
import { YandexResource } from './resource';
import { ID } from './terms';

/** The config of a role in a folder. */
export interface ResourcemanagerFolderIamMemberConfig extends TerraformMetaArguments {
  /** ID of the folder. */
  readonly folderId: string;
  /** The role, for example `compute.viewer`. */
  readonly role: string;
  /** The account that gets the role, with its type: `serviceAccount:ID`. */
  readonly member: string;
  /**
   * How long Terraform waits afterwards, in seconds, until the role is active.
   *
   * @default - not at all
   */
  readonly sleepAfter?: number;
}

const REPLACES = { change: 'replaces' } as const;

/** The schema of a role in a folder. */
export const RESOURCEMANAGER_FOLDER_IAM_MEMBER = defineResource(
  'yandex_resourcemanager_folder_iam_member',
  object<OwnProperties<ResourcemanagerFolderIamMemberConfig>>({
    folderId: required(ID, REPLACES),
    role: required(ID, REPLACES),
    member: required(
      text({ pattern: /^[^:]+:.+$/, form: 'a type and an id, for example serviceAccount:ID' }),
      REPLACES,
    ),
    sleepAfter: optional(integer({ min: 0, unit: 's' })),
  }),
);

/** A role of an account in a folder: `yandex_resourcemanager_folder_iam_member`. */
export class ResourcemanagerFolderIamMember extends YandexResource {
  /** Its type in Terraform. */
  public static readonly tfResourceType = RESOURCEMANAGER_FOLDER_IAM_MEMBER.type;

  /** @throws KV12xx with all problems in one error. */
  public constructor(scope: Construct, id: string, config: ResourcemanagerFolderIamMemberConfig) {
    super(scope, id, RESOURCEMANAGER_FOLDER_IAM_MEMBER, config);
  }
}
