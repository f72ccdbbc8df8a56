import { integer, list, map, object, oneOf, optional, text } from '../../core/schema/schema';
import { LABEL_KEY_FORM } from '../../core/values/labels';

/** A taint that Pods of a module tolerate. */
export interface ModuleToleration {
  /**
   * Key of the taint.
   *
   * @default - every key, with operator `Exists`
   */
  readonly key?: string;
  /**
   * `Equal`: the taint must have `value`. `Exists`: any value matches.
   *
   * @default 'Equal'
   */
  readonly operator?: 'Exists' | 'Equal';
  /**
   * Value of the taint. For `Equal`.
   *
   * @default - none
   */
  readonly value?: string;
  /**
   * Effect of the taint.
   *
   * @default - every effect
   */
  readonly effect?: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute';
  /**
   * How long Pods stay after a `NoExecute` taint appears, in seconds.
   *
   * @default - forever
   */
  readonly tolerationSeconds?: number;
}

/** The schema of a module's node selector. */
export const NODE_SELECTOR = map(text(), LABEL_KEY_FORM);

export const TOLERATIONS = list(
  object<ModuleToleration>({
    key: optional(text()),
    operator: optional(oneOf(['Exists', 'Equal']), { platformDefault: 'Equal' }),
    value: optional(text()),
    effect: optional(oneOf(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])),
    tolerationSeconds: optional(integer({ unit: 's' })),
  }),
);
