import { CORE } from '../core/errors/codes';
import type { Diagnostic } from '../core/errors/diagnostic';
import { ANY_TARGET, checkSchema } from '../core/schema/check-schema';
import { LABEL_PATTERN } from '../core/schema/patterns';
import { integer, object, oneOf, optional, required, text } from '../core/schema/schema';
import { certificateProblem } from '../core/values/certificate';

/** The Service in front of an extender. */
export interface ExtenderService {
  /** Name of the Service. */
  readonly name: string;
  /** Namespace of the Service. */
  readonly namespace: string;
  /**
   * Port of the Service, 1 to 65535.
   *
   * @default 443
   */
  readonly port?: number;
  /**
   * The path of the extender's calls, starting with a slash.
   *
   * @default '/'
   */
  readonly path?: string;
}

/** A scheduler extender: a service that filters and scores nodes. Each distribution writes it in its own format. */
export interface SchedulerExtender {
  /** The Service, called over https. */
  readonly service: ExtenderService;
  /** The CA certificates for the extender: the PEM text of a file. It is public, not secret. */
  readonly ca: string;
  /**
   * Factor for the extender's scores, at least 1.
   *
   * @default 1
   */
  readonly weight?: number;
  /**
   * `Ignore`: the scheduler continues without an extender that does not answer. `Fail`: no Pod is scheduled meanwhile,
   * not even a Pod of the extender itself. Kubernetes and Deckhouse default to Fail; here you have to choose it,
   * because the outage of one service should not stop the whole cluster.
   *
   * @default 'Ignore'
   */
  readonly failurePolicy?: 'Fail' | 'Ignore';
  /**
   * Timeout of a call in seconds, 1 to 60. If the extender hangs, every Pod waits that long.
   *
   * @default 10
   */
  readonly timeoutSeconds?: number;
  /**
   * Appended to the path of a call that filters nodes. If empty, the extender is not called.
   *
   * @default 'filter'
   */
  readonly filterVerb?: string;
  /**
   * Appended to the path of a call that scores nodes. If empty, the extender is not called.
   *
   * @default 'prioritize'
   */
  readonly prioritizeVerb?: string;
  /**
   * Appended to the path of a call that chooses Pods to preempt. If empty, the extender is not called.
   *
   * @default - the extender is not called
   */
  readonly preemptVerb?: string;
}

/** An extender with all defaults filled in. */
export interface CompleteExtender {
  readonly service: Readonly<Required<ExtenderService>>;
  readonly ca: string;
  readonly weight: number;
  readonly failurePolicy: 'Fail' | 'Ignore';
  readonly timeoutSeconds: number;
  readonly filterVerb: string;
  readonly prioritizeVerb: string;
  readonly preemptVerb: string;
}

const LABEL = text(LABEL_PATTERN);
const VERB = text({ pattern: /^[0-9A-Za-z._/-]*$/, form: 'a part of a path, or empty' });

/** The schema of an extender. */
export const SCHEDULER_EXTENDER = object<SchedulerExtender>({
  service: required(
    object<ExtenderService>({
      name: required(LABEL),
      namespace: required(LABEL),
      port: optional(integer({ min: 1, max: 65535 })),
      path: optional(
        text({
          pattern: /^\/[0-9A-Za-z._/-]*$/,
          form: 'a path that starts with /, of letters, digits and . _ / -',
          maxLength: 255,
        }),
      ),
    }),
  ),
  ca: required(text({ minLength: 1 })),
  weight: optional(integer({ min: 1 })),
  failurePolicy: optional(oneOf(['Fail', 'Ignore'])),
  timeoutSeconds: optional(integer({ min: 1, max: 60, unit: 's' })),
  filterVerb: optional(VERB),
  prioritizeVerb: optional(VERB),
  preemptVerb: optional(VERB),
});

/**
 * Validates an extender: the format of its fields, and that its CA contains a certificate.
 *
 * @param at Its path in the props.
 */
export function validateExtender(given: unknown, at: string): readonly Diagnostic[] {
  const problems = checkSchema(SCHEDULER_EXTENDER, given, at, ANY_TARGET);
  if (problems.length > 0) return problems;
  const problem = certificateProblem((given as SchedulerExtender).ca);
  if (problem === undefined) return [];
  const allowed = 'PEM certificates, the complete content of the file';
  return [{ type: CORE.wrongFormat, details: { message: problem, property: `${at}.ca`, allowed } }];
}

/** Fills in the defaults of an extender. */
export function completeExtender(extender: SchedulerExtender): CompleteExtender {
  const { service, weight = 1, failurePolicy = 'Ignore', timeoutSeconds = 10 } = extender;
  const { filterVerb = 'filter', prioritizeVerb = 'prioritize', preemptVerb = '' } = extender;
  const { name, namespace, port = 443, path = '/' } = service;
  return {
    service: { name, namespace, port, path },
    ca: extender.ca,
    weight,
    failurePolicy,
    timeoutSeconds,
    filterVerb,
    prioritizeVerb,
    preemptVerb,
  };
}
