import { ApiObject } from 'cdk8s';
import type { Construct } from 'constructs';

/** A Prometheus alert. */
export interface Alert {
  /** Its name, in upper camel case. */
  readonly name: string;
  /** The PromQL expression, which has a result when something is wrong. */
  readonly expression: string;
  /** How long the condition must last before the alert fires, for example `5m`. */
  readonly lasting: string;
  /** `critical` is for alerts that should wake someone at night. */
  readonly severity: 'warning' | 'critical';
  /** The problem, in one line. */
  readonly summary: string;
  /** The next step. */
  readonly description: string;
}

// Not `runbook_url`, because the runbooks are a folder and have no URL.
const PAGE = 'See "By alert" in runbooks/README.md of the cluster.';

/** A PrometheusRule for the Prometheus operator, with one group of alerts. */
export function prometheusRule(
  scope: Construct,
  id: string,
  metadata: Readonly<Record<string, unknown>>,
  alerts: readonly Alert[],
): ApiObject {
  const rules = alerts.map(({ name, expression, lasting, severity, summary, description }) => ({
    alert: name,
    expr: expression,
    for: lasting,
    labels: { severity },
    annotations: { summary, description: `${description} ${PAGE}` },
  }));
  return new ApiObject(scope, id, {
    apiVersion: 'monitoring.coreos.com/v1',
    kind: 'PrometheusRule',
    metadata,
    spec: { groups: [{ name: metadata.name, rules }] },
  });
}
