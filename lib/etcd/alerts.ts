import type { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';

import { pathOf } from '../core/construct-path';
import { LABEL_PATTERN, SUBDOMAIN_PATTERN } from '../core/schema/patterns';
import { checkProps, readProps } from '../core/schema/props';
import { map, object, oneOf, optional, required, text } from '../core/schema/schema';
import { LABEL_KEY_FORM, LABEL_VALUE_FORM } from '../core/values/labels';
import { quorumOf, tolerated } from '../topology/quorum';
import type { Alert } from './prometheus-rule';
import { prometheusRule } from './prometheus-rule';

/** Props of `EtcdAlerts`. */
export interface EtcdAlertsProps {
  /** The number of members that the cluster should have. */
  readonly members: 1 | 3 | 5 | 7;
  /**
   * The label `job` of etcd's metrics, as a regular expression. kube-prometheus-stack uses `kube-etcd`.
   *
   * @default .*etcd.*
   */
  readonly job?: string;
  /**
   * Labels of the PrometheusRule, by which Prometheus selects its rules: kube-prometheus-stack expects `release` with
   * the name of its own release.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
  /**
   * Name of the PrometheusRule.
   *
   * @default - the construct's id
   */
  readonly name?: string;
  /**
   * Namespace of the PrometheusRule.
   *
   * @default - the namespace of the chart
   */
  readonly namespace?: string;
}

const PROPS = object<EtcdAlertsProps>({
  members: required(oneOf<EtcdAlertsProps['members']>([1, 3, 5, 7])),
  job: optional(text({ pattern: /^[\w.*+|-]+$/, form: 'a regular expression of letters, digits and _ . * + | -' })),
  labels: optional(map(text(LABEL_VALUE_FORM), LABEL_KEY_FORM)),
  name: optional(text(SUBDOMAIN_PATTERN)),
  namespace: optional(text(LABEL_PATTERN)),
});

/**
 * Alerts for etcd members: a missing member, a database near its quota, a slow disk. It is a PrometheusRule, so it
 * requires the Prometheus operator, and a Prometheus that scrapes every member.
 */
export class EtcdAlerts extends Construct {
  /** The PrometheusRule, for patches. */
  public readonly resource: ApiObject;

  /** @throws KV12xx for invalid props. */
  public constructor(scope: Construct, id: string, props: EtcdAlertsProps) {
    const path = pathOf(scope, id);
    const { members, job = '.*etcd.*', ...given } = checkProps(path, PROPS, { name: id, ...readProps(path, props) });
    super(scope, id);
    this.resource = prometheusRule(this, 'Resource', given, [
      ...membersMissing(members, job),
      databaseFull(job, 80, 'warning'),
      databaseFull(job, 95, 'critical'),
      diskSlow(job),
    ]);
  }
}

function membersMissing(members: EtcdAlertsProps['members'], job: string): readonly Alert[] {
  // Without the fallback, the query would have no result, and so no alert, when all members are gone.
  const present = `(count(etcd_server_has_leader{job=~"${job}"} == 1) or vector(0))`;
  const quorum = quorumOf(members);
  const description =
    'Look at the hosts, and at the Pods of etcd in kube-system. A member that is lost permanently has to be replaced.';
  const atRisk: Alert = {
    name: 'EtcdQuorumAtRisk',
    // A single member never has a spare, so only its loss is reported.
    expression: members === 1 ? `${present} < 1` : `${present} <= ${quorum}`,
    lasting: '3m',
    severity: 'critical',
    summary: `Of ${members} etcd members, {{ $value }} are there. With fewer than ${quorum} the cluster stops`,
    description,
  };
  if (tolerated(members) <= 1) return [atRisk];
  const missing: Alert = {
    name: 'EtcdMemberMissing',
    expression: `(${present} < ${members}) > ${quorum}`,
    lasting: '10m',
    severity: 'warning',
    summary: `Of ${members} etcd members, {{ $value }} are there`,
    description,
  };
  return [atRisk, missing];
}

function databaseFull(job: string, percent: number, severity: Alert['severity']): Alert {
  const size = `etcd_mvcc_db_total_size_in_bytes{job=~"${job}"}`;
  return {
    name: 'EtcdDatabaseNearQuota',
    expression: `100 * ${size} / etcd_server_quota_backend_bytes{job=~"${job}"} > ${percent}`,
    lasting: '10m',
    severity,
    summary: 'The database of {{ $labels.instance }} has reached {{ $value | printf "%.0f" }} % of its quota',
    description:
      'At 100 % etcd takes no more writes. Defragment the members, look for what fills it, or raise the quota.',
  };
}

function diskSlow(job: string): Alert {
  const buckets = `rate(etcd_disk_wal_fsync_duration_seconds_bucket{job=~"${job}"}[5m])`;
  return {
    name: 'EtcdDiskSlow',
    // Heartbeats are sent every 100 ms, so a slower disk causes elections.
    expression: `histogram_quantile(0.99, sum by (instance, le) (${buckets})) > 0.1`,
    lasting: '10m',
    severity: 'warning',
    summary: 'The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a write of etcd',
    description: 'etcd needs a disk of its own, an SSD. Look for what else writes to it.',
  };
}
