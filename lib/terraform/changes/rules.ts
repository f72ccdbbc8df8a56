import { shrinks } from '../../changes/compare/field-effects';
import type { PlatformRules } from '../../changes/compare/platform-rules';
import { kindOf } from '../../changes/lock/object-keys';
import { SETTINGS } from '../../changes/lock/tracked-fields';

const STATE_MOVES =
  'if the state moves, run `terraform init -migrate-state` first: otherwise all resources are created again';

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
        : { effect: 'by hand', note: 'stop the machine, apply, start it: one master at a time' },
  },
  editEffect: (key, property) =>
    kindOf(key) === SETTINGS && property?.startsWith('backend.') === true ? { note: STATE_MOVES } : undefined,
} satisfies PlatformRules;
