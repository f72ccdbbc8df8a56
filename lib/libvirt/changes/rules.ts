import { needsRunbook, shrinks } from '../../changes/compare/field-effects';
import type { PlatformRules } from '../../changes/compare/platform-rules';
import { LIBVIRT_SCRIPT } from '../../changes/lock/tracked-fields';

const CHANGE_MACHINES = needsRunbook('change-machines');

/** How machines on libvirt react to changes. */
export const LIBVIRT_RULES = {
  fieldEffects: {
    'restarts machines': CHANGE_MACHINES,
    'grows disks': (before, after) =>
      after === undefined || shrinks(before, after)
        ? { effect: 'refused', note: 'a disk can only grow' }
        : CHANGE_MACHINES,
    'replaces lost masters': needsRunbook('replace-master'),
  },
  // The scripts repeat what other rows report, and earlier releases did not record them.
  hidesFile: (key, hasOtherRows, { before }) =>
    LIBVIRT_SCRIPT.test(key) && (hasOtherRows || !Object.hasOwn(before.objects, key)),
} satisfies PlatformRules;
