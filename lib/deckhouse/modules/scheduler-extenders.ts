import { Construct } from 'constructs';

import { pathOf } from '../../core/construct-path';
import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { joinErrors, KvorumError, raise } from '../../core/errors/error';
import { orRollback } from '../../core/errors/rollback';
import { ANYTHING, copyProps, LIST, TEXT } from '../../core/schema/props';
import { object } from '../../core/schema/schema';
import type { CompleteExtender, SchedulerExtender } from '../../roles/scheduler-extender';
import { completeExtender, validateExtender } from '../../roles/scheduler-extender';
import type { SchedulerWebhook } from '../kinds/kube-scheduler-webhook-configuration';
import type { DeckhouseRelease } from '../release';
import { targetOf } from '../release';
import { firstReleaseWith } from '../release-features';
import { KubeSchedulerWebhookConfiguration } from '../resources/cluster-objects';

/** Props of `SchedulerExtenders`. */
export interface SchedulerExtendersProps {
  /** The extenders, at least one, called in this order. */
  readonly extenders: readonly SchedulerExtender[];
  /**
   * Name of the object.
   *
   * @default - the construct's id
   */
  readonly name?: string;
  /**
   * The release for which the object is written.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

const PROPS = object<Partial<SchedulerExtendersProps>>({ extenders: LIST, name: TEXT, release: ANYTHING });

/**
 * The recommended way to add extenders to the scheduler: a KubeSchedulerWebhookConfiguration with checked and encoded
 * certificates, and calls in the format of the release. An extender that does not answer is skipped, unless you set
 * `failurePolicy: 'Fail'`.
 */
export class SchedulerExtenders extends Construct {
  /** The object, for patches. */
  public readonly resource: KubeSchedulerWebhookConfiguration;

  /** @throws KV12xx for invalid extenders, KV1207 for verbs that are renamed or disabled before 1.75. */
  public constructor(scope: Construct, id: string, props: SchedulerExtendersProps) {
    const path = pathOf(scope, id);
    const given = copyProps(path, props, PROPS);
    const release = targetOf(scope, given.release);
    const problems = validateList(given.extenders, release);
    if (problems.length > 0) raise(joinErrors(problems.map((f) => new KvorumError(f.type, path, f.details))));
    super(scope, id);
    const webhooks = given.extenders.map((extender) => webhookOf(completeExtender(extender), release));
    const metadata = { name: given.name ?? id };
    const make = (): KubeSchedulerWebhookConfiguration =>
      new KubeSchedulerWebhookConfiguration(this, 'Resource', { metadata, release, webhooks });
    this.resource = orRollback(this, make);
  }
}

function validateList(extenders: unknown, release: DeckhouseRelease): readonly Diagnostic[] {
  if (!Array.isArray(extenders) || extenders.length === 0) {
    const details = {
      message: 'the list of extenders is empty',
      property: 'extenders',
      fix: 'add one, or leave the construct out',
    };
    return [{ type: CORE.requiredField, details }];
  }
  return extenders.flatMap((extender: unknown, i) => {
    const at = `extenders[${i}]`;
    const problems = validateExtender(extender, at);
    return problems.length > 0 ? problems : validateVerb(extender as SchedulerExtender, at, release);
  });
}

/** Before 1.75 an extender is always called to filter and to score, with fixed verb names. */
function validateVerb(extender: SchedulerExtender, at: string, release: DeckhouseRelease): readonly Diagnostic[] {
  if (release.has('extenderVerbs')) return [];
  const { filterVerb, prioritizeVerb, preemptVerb } = completeExtender(extender);
  const asked = {
    filterVerb: [filterVerb, 'filter'],
    prioritizeVerb: [prioritizeVerb, 'prioritize'],
    preemptVerb: [preemptVerb, ''],
  };
  return Object.entries(asked)
    .filter(([, [verb, fixed]]) => verb !== fixed)
    .map(([key, [, fixed]]) => ({
      type: CORE.notYetKnown,
      details: {
        message: `extender verbs can be set only in release ${firstReleaseWith('extenderVerbs')} or later`,
        property: `${at}.${key}`,
        given: release.name,
        allowed: fixed === '' ? 'no such call' : `${fixed}, which it must answer`,
      },
    }));
}

function webhookOf(extender: CompleteExtender, release: DeckhouseRelease): SchedulerWebhook {
  const { service, ca, weight, failurePolicy, timeoutSeconds, filterVerb, prioritizeVerb, preemptVerb } = extender;
  const clientConfig = { service, caBundle: Buffer.from(ca, 'utf8').toString('base64') };
  const webhook = { weight, failurePolicy, timeoutSeconds, clientConfig };
  if (!release.has('extenderVerbs')) return webhook;
  return { ...webhook, filterVerb, prioritizeVerb, ...(preemptVerb === '' ? {} : { preemptVerb }) };
}
