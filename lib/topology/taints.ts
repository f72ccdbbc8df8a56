import { list, object, oneOf, optional, required, text } from '../core/schema/schema';
import { LABEL_KEY_FORM, LABEL_VALUE_FORM } from '../core/values/labels';

/** A taint of a node, which keeps Pods away unless they tolerate it. */
export interface HostTaint {
  /** The key, for example `example.org/storage`. */
  readonly key: string;
  /**
   * The value.
   *
   * @default - empty
   */
  readonly value?: string;
  /** What happens to Pods without a toleration. */
  readonly effect: 'NoSchedule' | 'PreferNoSchedule' | 'NoExecute';
}

/** The schema of a host's taints. */
export const TAINTS = list(
  object<HostTaint>({
    key: required(text(LABEL_KEY_FORM)),
    value: optional(text(LABEL_VALUE_FORM)),
    effect: required(oneOf(['NoSchedule', 'PreferNoSchedule', 'NoExecute'])),
  }),
);
