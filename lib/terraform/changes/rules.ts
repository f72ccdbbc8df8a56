import { shrinks } from '../../changes/compare/field-effects';
import type { PlatformRules, Records, RowDelivery } from '../../changes/compare/platform-rules';
import { kindOf } from '../../changes/lock/object-keys';
import { RESOURCE, SETTINGS, STACK } from '../../changes/lock/tracked-fields';
import type { DraftRow } from '../../changes/target';

const STATE_MOVES =
  'if the state moves, run `terraform init -migrate-state` first: otherwise all resources are created again';

const STACK_REMAINS = 'nothing destroys the resources of a stack that is no longer written';

/** The installer's script has the same name, in `hosts/`. */
const APPLY_SCRIPT = /^file\/.*(?<!\/hosts)\/apply\.sh$/;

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
  delivery,
} satisfies PlatformRules;

/** `apply.sh` does not move a state, and cannot destroy a stack that the program no longer has. */
function delivery({ target, note }: DraftRow, { before, after }: Records): RowDelivery | undefined {
  if (note === STATE_MOVES) return { delivery: 'person' };
  const stacks = Object.keys(before.objects).filter((key) => kindOf(key) === STACK);
  // A lifted guard changes a stack and the script, but no resource.
  if (APPLY_SCRIPT.test(target.name) && stacks.some((key) => before.objects[key] !== after.objects[key]))
    return { delivery: 'stack' };
  const isRemoved = (key: string): boolean => !Object.hasOwn(after.objects, key);
  if (target.type !== 'object' || ![STACK, RESOURCE].includes(kindOf(target.name)) || !isRemoved(target.name))
    return undefined;
  // A record does not tell which stack a resource was in.
  return stacks.some(isRemoved)
    ? { delivery: 'person', ...(kindOf(target.name) === STACK && { note: STACK_REMAINS }) }
    : undefined;
}
