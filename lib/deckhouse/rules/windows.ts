import { fieldsAt } from '../../core/schema/fields-at';
import type { DisruptionWindow } from '../kinds/node-group-spec';
import type { DeckhouseUpdate } from '../settings/deckhouse';
import type { ObjectView } from './engine/object-view';
import type { ModuleConfigFields } from './engine/rendered-tree';
import type { Report } from './engine/rule';
import { objectRule } from './engine/rule';

// Daily time windows.

const UPDATE_WINDOWS = 'spec.settings.update.windows';

export const UPDATE_WINDOW_ENDS_AFTER_START = objectRule<ModuleConfigFields>(
  {
    code: 'KV3437',
    level: 'error',
    title: 'an update window ends before it starts',
    explanation: 'Deckhouse rejects a window that is empty, or that crosses midnight.',
    fix: 'write two windows, one for each day',
    source: "Deckhouse's policy mc-update-windows",
  },
  ['ModuleConfig'],
  (view, report) => reportEmptyWindows(updateOf(view).windows, UPDATE_WINDOWS, report),
);

export const MANUAL_UPDATES_HAVE_NO_WINDOWS = objectRule<ModuleConfigFields>(
  {
    code: 'KV3438',
    level: 'warning',
    title: 'update windows are set, but the update mode is Manual',
    explanation: 'In this mode Deckhouse ignores the windows, and installs a release as soon as it is approved.',
    fix: 'remove the windows, or choose the mode AutoPatch or Auto',
    source: "Deckhouse's release controller",
  },
  ['ModuleConfig'],
  (view, report) => {
    const { mode, windows = [] } = updateOf(view);
    if (mode === 'Manual' && windows.length > 0)
      report(UPDATE_WINDOWS, { message: 'Deckhouse ignores the windows in the mode Manual' });
  },
);

function updateOf({ name, fields }: ObjectView<ModuleConfigFields>): DeckhouseUpdate {
  return name === 'deckhouse' ? fieldsAt(fields, 'spec', 'settings', 'update') : {};
}

/** Reports each window of the list at `property` that does not end after its start. */
export function reportEmptyWindows(
  windows: readonly DisruptionWindow[] | undefined,
  property: string,
  report: Report,
): void {
  windows?.forEach(({ from, to }, i) => {
    if (minutes(from) < minutes(to)) return;
    const until = minutes(to) === 0 ? '' : `, and 0:00 to ${to}`;
    report(`${property}[${i}]`, {
      message: 'the window ends before it starts',
      given: `${from} to ${to}`,
      fix:
        minutes(from) === minutes(to)
          ? 'for the whole day, leave the window out, or write 0:00 to 23:59'
          : `for a window over midnight write ${from} to 23:59${until}`,
    });
  });
}

function minutes(time: string): number {
  const [hours = '0', rest = '0'] = time.split(':');
  return Number(hours) * 60 + Number(rest);
}
