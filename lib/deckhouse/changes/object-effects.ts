import type { Verdict } from '../../changes/compare/field-effects';
import { kindOf } from '../../changes/lock/object-keys';

/** What Deckhouse does when an object is added, removed or changed, regardless of the field. */
export interface ObjectEffect extends Verdict {
  /** The note to show instead when the object is removed. */
  readonly whenRemoved?: string;
  /** The source of this information. */
  readonly source: string;
}

/** The key of the Secret with the audit policy. */
export const AUDIT_OBJECT = 'Secret/kube-system/audit-policy';

/**
 * Effects by kind or by object. They are not in the field schemas for two reasons: the lock would have to store scripts
 * and certificates in full, and the effects also apply to hand-written objects.
 */
export const OBJECT_EFFECTS: Readonly<Record<string, ObjectEffect>> = {
  NodeGroupConfiguration: {
    effect: 'runs on nodes',
    whenRemoved: 'the other steps run again, and the changes made by this step are not reverted',
    source: "the platform's schema, by which the script is a step of bashible",
  },
  KubeSchedulerWebhookConfiguration: {
    effect: 'restarts the control plane',
    note: 'only the scheduler',
    source: "the platform's templates of the control plane",
  },
  [AUDIT_OBJECT]: {
    effect: 'restarts the control plane',
    note: 'only the API server, if auditPolicyEnabled is set',
    source: "the platform's templates of the control plane",
  },
};

/** The effect of changing a Deckhouse object as a whole; undefined if its fields have individual effects. */
export function objectVerdict(object: string, isRemoved: boolean): Verdict | undefined {
  const key = [object, kindOf(object)].find((one) => Object.hasOwn(OBJECT_EFFECTS, one));
  if (key === undefined) return undefined;
  const { effect, note: always, whenRemoved } = OBJECT_EFFECTS[key]!;
  const note = (isRemoved ? whenRemoved : undefined) ?? always;
  return note === undefined ? { effect } : { effect, note };
}
