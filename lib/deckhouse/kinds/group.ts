import { list, object, oneOf, required, text } from '../../core/schema/schema';
import type { PlatformKind } from './kind';
import { OBJECT_NAME } from './kind';

/** A member of a group. */
export interface GroupMember {
  /** `User`: a User. `Group`: all members of another Group. */
  readonly kind: 'User' | 'Group';
  /** Name of the object, not the e-mail address. */
  readonly name: string;
}

/**
 * The fields of a Group.
 *
 * @see https://deckhouse.io/modules/user-authn/cr.html#group
 */
export interface GroupSpec {
  /** The name of the group in access rules. Unique in the cluster. */
  readonly name: string;
  /** Users and other groups that belong to the group. */
  readonly members: readonly GroupMember[];
}

export const GROUP_SPEC = object<GroupSpec>({
  name: required(text({ minLength: 1 })),
  members: required(
    list(
      object<GroupMember>({
        kind: required(oneOf(['User', 'Group'])),
        name: required(text({ minLength: 1 })),
      }),
    ),
  ),
});

export const GROUP: PlatformKind = {
  kind: 'Group',
  apiVersions: [{ since: '1.66', apiVersion: 'deckhouse.io/v1alpha1' }],
  fields: { spec: required(GROUP_SPEC) },
  name: OBJECT_NAME,
};
