import type { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';

import { Duration } from '../../core/values/duration';
import type { Alert } from '../prometheus-rule';
import { prometheusRule } from '../prometheus-rule';
import type { CronJobAlerts } from './cron-job-props';

/** The alerts of CronJobs. */
export interface CronJobAlertsOptions extends CronJobAlerts {
  /** The time after which a run is stopped. */
  readonly deadline: string;
  /** The maximum delay of the start of a run. */
  readonly startingDeadline: string;
  /** Whether the alert is critical when the first CronJob has had no successful run for a day. */
  readonly urgent: boolean;
}

/** Creates a PrometheusRule for CronJobs. It is named after the first one. */
export function createCronJobAlerts(
  scope: Construct,
  cronJobs: readonly [ApiObject, ...ApiObject[]],
  options: CronJobAlertsOptions,
): ApiObject {
  const { name, namespace } = cronJobs[0].metadata;
  const { labels } = options;
  const metadata = { name, ...(namespace !== undefined && { namespace }), ...(labels !== undefined && { labels }) };
  const alerts = cronJobs.flatMap((cronJob, i) => buildAlerts(cronJob, options, options.urgent && i === 0));
  return prometheusRule(scope, 'Alerts', metadata, alerts);
}

const DAY = 86_400;

function buildAlerts({ metadata }: ApiObject, options: CronJobAlertsOptions, urgent: boolean): readonly Alert[] {
  const { name = '', namespace } = metadata;
  const [matcher, kubectl] =
    namespace === undefined ? ['', 'kubectl'] : [`namespace="${namespace}",`, `kubectl -n ${namespace}`];
  const metric = (of: string): string => `kube_cronjob_${of}{${matcher}cronjob="${name}"}`;
  // A long run has not failed yet.
  const longest = Duration.parse(options.deadline).seconds + 300;
  const failed: Alert = {
    name: 'EtcdCronJobFailed',
    // Before the first success that metric does not exist.
    expression:
      `${metric('status_last_schedule_time')} > ` +
      `(${metric('status_last_successful_time')} or ${metric('status_last_schedule_time')} * 0)`,
    lasting: `${longest}s`,
    severity: 'warning',
    summary: `The last run of the CronJob ${name} has failed`,
    description: `\`${kubectl} get jobs\` lists its Jobs, \`${kubectl} logs job/NAME --all-containers\` says why.`,
  };
  const failing: Alert = {
    ...failed,
    lasting: `${Math.max(DAY, longest)}s`,
    severity: 'critical',
    summary: `No run of the CronJob ${name} has succeeded for a day`,
  };
  return [
    failed,
    ...(urgent ? [failing] : []),
    {
      name: 'EtcdCronJobNotStarted',
      expression: `time() - ${metric('next_schedule_time')} > ${Duration.parse(options.startingDeadline).seconds}`,
      lasting: '10m',
      severity: 'warning',
      summary: `The CronJob ${name} does not start`,
      description: `\`${kubectl} describe cronjob ${name}\` says why. If it does not, look at kube-controller-manager.`,
    },
    {
      name: 'EtcdCronJobSuspended',
      expression: `${metric('spec_suspend')} == 1 or absent(${metric('info')})`,
      lasting: '1d',
      severity: 'warning',
      summary: `The CronJob ${name} has been suspended, or gone, for a day`,
      description: `\`${kubectl} patch cronjob ${name} -p '{"spec":{"suspend":false}}'\` makes it go on.`,
    },
  ];
}
