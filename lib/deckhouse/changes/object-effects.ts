import type { Verdict } from '../../changes/compare/field-effects';
import { kindOf } from '../../changes/lock/object-keys';

/** What Deckhouse does when an object comes, goes, or gets other content, whichever field it is. */
export interface ObjectEffect extends Verdict {
  /** What is left to say when it goes. */
  readonly whenRemoved?: string;
  /** Where that is known from. */
  readonly source: string;
}

/**
 * Effects by kind, or by object. They are not in the tables of fields, because the lock would then have to hold scripts and certificates
 * in full, and because they hold for objects that a program writes by hand, too.
 */
export const OBJECT_EFFECTS: Readonly<Record<string, ObjectEffect>> = {
  NodeGroupConfiguration: {
    effect: 'runs on nodes',
    whenRemoved: 'the other steps run again, and what this one has done stays',
    source: "the platform's schema, by which the script is a step of bashible",
  },
  KubeSchedulerWebhookConfiguration: {
    effect: 'restarts the control plane',
    note: 'only the scheduler',
    source: "the platform's templates of the control plane",
  },
  'Secret/kube-system/audit-policy': {
    effect: 'restarts the control plane',
    note: 'only the API server, if auditPolicyEnabled is set',
    source: "the platform's templates of the control plane",
  },
};

/** The effect of an object of Deckhouse as a whole; undefined if its fields have their own. */
export function objectVerdict(object: string, isRemoved: boolean): Verdict | undefined {
  const key = [object, kindOf(object)].find((one) => Object.hasOwn(OBJECT_EFFECTS, one));
  if (key === undefined) return undefined;
  const { effect, note: always, whenRemoved } = OBJECT_EFFECTS[key]!;
  const note = (isRemoved ? whenRemoved : undefined) ?? always;
  return note === undefined ? { effect } : { effect, note };
}
