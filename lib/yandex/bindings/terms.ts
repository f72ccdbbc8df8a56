// What all Yandex Cloud resources have in common: names, labels, descriptions, IDs.
import type { TerraformMetaArguments } from 'cdktf';

import type { FieldsOf, Schema } from '../../core/schema/schema';
import { map, oneOf, optional, text } from '../../core/schema/schema';
import type { Timeouts } from '../../terraform/fields';
import { TIMEOUTS_FIELD } from '../../terraform/fields';
import type { YandexZone } from '../facts/zones';
import { YANDEX_ZONES } from '../facts/zones';

/** Properties that nearly all resources share. */
export interface CommonConfig extends TerraformMetaArguments {
  /**
   * Name of the resource, unique in the folder.
   *
   * @default - none
   */
  readonly name?: string;
  /**
   * Description of the resource.
   *
   * @default - none
   */
  readonly description?: string;
  /**
   * Labels in the cloud.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * ID of the folder.
   *
   * @default - as in the provider
   */
  readonly folderId?: string;
  /**
   * Terraform's timeouts.
   *
   * @default - some minutes
   */
  readonly timeouts?: Timeouts;
}

/** Properties that nearly all data sources share. */
export interface ExistingConfig extends TerraformMetaArguments {
  /**
   * Name of the resource.
   *
   * @default - its id
   */
  readonly name?: string;
  /**
   * ID of the folder.
   *
   * @default - as in the provider
   */
  readonly folderId?: string;
}

/** The ID of a cloud resource. */
export const ID = text({ minLength: 1 });

/** A description of the usual length. */
export const DESCRIPTION = text({ maxLength: 256 });

export const ZONE = oneOf<YandexZone>(YANDEX_ZONES);

/** The name of a machine, disk, placement group or schedule. */
export const COMPUTE_NAME = text({
  pattern: /^([a-z]([-_a-z0-9]{0,61}[a-z0-9])?)?$/,
  form: 'at most 63 lower-case letters, digits, hyphens and underscores, starting with a letter',
});

/** The host name of a machine: a short one, or a full one. */
export const HOST_NAME = text({
  pattern: /^([a-z]([-_a-z0-9]{0,61}[a-z0-9])?(\.[a-z0-9]([-_a-z0-9]{0,61}[a-z0-9])?)*\.?)?$/,
  form: 'lower-case letters, digits, hyphens and underscores, starting with a letter; at most 63 between two dots',
  maxLength: 254,
});

/** The name of a network, subnet, address, route table or security group. */
export const VPC_NAME = text({
  pattern: /^([a-zA-Z]([-_a-zA-Z0-9]{0,61}[a-zA-Z0-9])?)?$/,
  form: 'at most 63 letters, digits, hyphens and underscores, starting with a letter',
});

/** The name of a gateway, DNS zone or service account. */
export const PLAIN_NAME = text({
  pattern: /^([a-z]([-a-z0-9]{0,61}[a-z0-9])?)?$/,
  form: 'at most 63 lower-case letters, digits and hyphens, starting with a letter',
});

/** The name of a balancer, target group, listener or health check. */
export const BALANCER_NAME = text({
  pattern: /^([a-z][-a-z0-9]{1,61}[a-z0-9])?$/,
  form: '3 to 63 lower-case letters, digits and hyphens, starting with a letter',
});

const VALUE = 'letters in lower case, digits and';

/** Labels of machines, disks, security groups, gateways and DNS zones. */
export const LABELS = map(
  text({ pattern: /^[-_./\\@0-9a-z]{0,63}$/, form: `at most 63 ${VALUE} - _ . / \\ @` }),
  {
    pattern: /^[a-z][-_./\\@0-9a-z]{0,62}$/,
    form: `at most 63 ${VALUE} - _ . / \\ @, starting with a letter`,
  },
  64,
);

/** Labels of everything else. */
export const PLAIN_LABELS = map(
  text({ pattern: /^[-_0-9a-z]{0,63}$/, form: `at most 63 ${VALUE} - _` }),
  {
    pattern: /^[a-z][-_0-9a-z]{0,62}$/,
    form: `at most 63 ${VALUE} - _, starting with a letter`,
  },
  64,
);

/** The fields of `CommonConfig`. Changing the folder replaces most resources. */
export function commonFields(
  name: Schema<string>,
  labels: Schema<Readonly<Record<string, string>>>,
): FieldsOf<Omit<CommonConfig, keyof TerraformMetaArguments>> {
  return {
    name: optional(name),
    description: optional(DESCRIPTION),
    labels: optional(labels),
    folderId: optional(ID, { change: 'replaces' }),
    timeouts: TIMEOUTS_FIELD,
  };
}

export const EXISTING_FIELDS = { name: optional(ID), folderId: optional(ID) };
