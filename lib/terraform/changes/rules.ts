import { shrinks } from '../../changes/compare/field-effects';
import type { PlatformRules, Records, RowDelivery } from '../../changes/compare/platform-rules';
import { kindOf } from '../../changes/lock/object-keys';
import { RESOURCE, SETTINGS, STACK } from '../../changes/lock/tracked-fields';
import type { DraftRow } from '../../changes/target';

const STATE_MOVES =
  'if the state moves, run `terraform init -migrate-state` first: otherwise all resources are created again';

/** The setting with which Terraform locks a state in a bucket. */
export const STATE_LOCK = 'backend.s3.use_lockfile';

const STACK_REMAINS = 'nothing destroys the resources of a stack that is no longer written';

/** How Terraform reacts to changes. */
export const TERRAFORM_RULES = {
  fieldEffects: {
    replaces: { effect: 'replaces resources' },
    'replaces when smaller': (before, after) => ({
      effect: shrinks(before, after) ? 'replaces resources' : 'in place',
    }),
    'refused by Terraform': { effect: 'refused by Terraform' },
    'grows while it is off': (before, after) =>
      shrinks(before, after)
        ? { effect: 'refused by Terraform' }
        : { effect: 'in place', note: 'the disk grows while its machine runs' },
  },
  editEffect: (key, property) => {
    if (kindOf(key) !== SETTINGS || property?.startsWith('backend.') !== true) return undefined;
    return { note: property === STATE_LOCK ? 'the state stays where it is' : STATE_MOVES };
  },
  delivery,
} satisfies PlatformRules;

/** `apply.sh` does not move a state, and cannot destroy a stack that the program no longer has. */
function delivery({ target, note }: DraftRow, { before, after }: Records): RowDelivery | undefined {
  if (note === STATE_MOVES) return { delivery: 'person' };
  const isRemoved = (key: string): boolean => !Object.hasOwn(after.objects, key);
  if (target.type !== 'object' || ![STACK, RESOURCE].includes(kindOf(target.name)) || !isRemoved(target.name))
    return undefined;
  // A record does not tell which stack a resource was in.
  return hasRemovedStack({ before, after })
    ? { delivery: 'person', ...(kindOf(target.name) === STACK && { note: STACK_REMAINS }) }
    : undefined;
}

/** Whether the program no longer has one of the recorded stacks. */
export function hasRemovedStack({ before, after }: Records): boolean {
  return Object.keys(before.objects).some((key) => kindOf(key) === STACK && !Object.hasOwn(after.objects, key));
}
