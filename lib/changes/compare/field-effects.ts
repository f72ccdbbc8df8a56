import type { FieldChange } from '../../core/schema/schema';
import type { ChangeEffect } from '../change';
import type { RecordedField } from '../lock/cluster-record';
import { obstacleLabel } from '../lock/stored-values';

/** The effect of one change. */
export interface Verdict {
  readonly effect: ChangeEffect;
  readonly runbook?: string;
  readonly note?: string;
}

/** A fixed effect, or a function of the old and the new field. Either field may be absent. */
export type FieldEffect = Verdict | ((before?: RecordedField, after?: RecordedField) => Verdict);

/** Effects by the identifier that a lock stores for a field. */
export type FieldEffects = Readonly<Partial<Record<FieldChange, FieldEffect>>>;

/** The effects that several platforms use. */
export const COMMON_EFFECTS = {
  'in place': { effect: 'in place' },
  unknown: { effect: 'unknown' },
  refused: { effect: 'refused' },
  'by hand': { effect: 'by hand' },
  'new machines only': { effect: 'new machines only' },
  'adds or removes nodes': { effect: 'adds or removes nodes' },
  'replaces nodes': { effect: 'replaces nodes' },
  'disrupts nodes': { effect: 'disrupts nodes' },
  'restarts kubelet': { effect: 'restarts kubelet' },
  'restarts the control plane': { effect: 'restarts the control plane' },
  stops: { effect: 'stops machines' },
  'upgrades Kubernetes': upgradeEffect('upgrade-kubernetes'),
} satisfies FieldEffects;

/**
 * The effect of changing a field. One of the two sides may be absent.
 *
 * @param effects The effects of the field's platform, in addition to the common ones.
 */
export function fieldEffect(effects: FieldEffects, before?: RecordedField, after?: RecordedField): Verdict {
  const { change } = (after ?? before)!;
  // An obstacle is a property of the running cluster, so it is taken from the deployed record.
  const { obstacle } = (before ?? after)!;
  if (obstacle !== undefined) return { effect: 'unknown', note: obstacleLabel(obstacle) };
  const effect = effects[change] ?? (COMMON_EFFECTS as FieldEffects)[change] ?? COMMON_EFFECTS.unknown;
  return typeof effect === 'function' ? effect(before, after) : effect;
}

/** The effect of a change that only this runbook may apply. */
export function needsRunbook(runbook: string): Verdict {
  return { effect: 'needs a runbook', runbook };
}

/** Whether a numeric field gets a smaller value. */
export function shrinks(before?: RecordedField, after?: RecordedField): boolean {
  return Number(after?.value) < Number(before?.value);
}

/**
 * The effect of changing a version.
 *
 * @param maxStep How many minor versions one upgrade may advance.
 */
export function upgradeEffect(runbook: string, maxStep = 1): FieldEffect {
  return (before, after) => {
    const from = parseVersion(before?.value);
    const to = parseVersion(after?.value);
    // Without a version number, the platform chooses the version and upgrades automatically.
    if (from === undefined || to === undefined) return { effect: 'disrupts nodes' };
    if (to.minor < from.minor || (to.minor === from.minor && to.patch < from.patch)) {
      return { effect: 'refused', note: 'this is a downgrade: an older version cannot read the data of a newer one' };
    }
    if (to.minor > from.minor + maxStep) {
      const limit = maxStep === 1 ? 'one minor version' : `${maxStep} minor versions`;
      return { effect: 'refused', note: `${limit} at a time: 1.${from.minor + maxStep} comes first` };
    }
    return needsRunbook(runbook);
  };
}

function parseVersion(version: unknown): { readonly minor: number; readonly patch: number } | undefined {
  const match = /^1\.(\d+)(?:\.(\d+))?$/.exec(String(version));
  return match === null ? undefined : { minor: Number(match[1]), patch: Number(match[2] ?? 0) };
}
