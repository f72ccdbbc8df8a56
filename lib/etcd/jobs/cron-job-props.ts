import type { Diagnostic } from '../../core/errors/diagnostic';
import { show } from '../../core/errors/format';
import { LABEL_PATTERN, PLAIN_PATH_PATTERN } from '../../core/schema/patterns';
import type { FieldsOf } from '../../core/schema/schema';
import { flag, map, object, oneOf, optional, required, text } from '../../core/schema/schema';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import { LABEL_KEY_FORM, LABEL_VALUE_FORM } from '../../core/values/labels';
import { ETCD } from '../codes';
import { validateImage } from '../image';
import { SPAN_PATTERN } from '../patterns';
import { validateSchedule, TIME_ZONE_PATTERN, validateTimeZone } from './cron-job';

/** Alerts for Prometheus. */
export interface CronJobAlerts {
  /**
   * Labels of the PrometheusRule, by which Prometheus selects its rules: kube-prometheus-stack expects `release` with
   * the name of its own release.
   *
   * @default - none
   */
  readonly labels?: Readonly<Record<string, string>>;
}

/** Props that all CronJobs for an etcd on control-plane nodes share. */
export interface EtcdCronJobProps {
  /** An image with `/bin/sh`, curl and the BusyBox tools, pinned to a version tag or a digest. */
  readonly toolImage: string;
  /**
   * The time zone of the schedule. Without one, that of kube-controller-manager would apply.
   *
   * @default Etc/UTC
   */
  readonly timeZone?: string;
  /**
   * The host name of the node for the Pod, a value of `kubernetes.io/hostname`.
   *
   * @default - any control-plane node, chosen for each run
   */
  readonly node?: string;
  /**
   * The URL of the member to use. Its server certificate must contain the host, and must also be valid for clients,
   * because etcd connects to itself with it. Loopback only works with `hostNetwork`, because the Pod has its own
   * network.
   *
   * @default - the node's address, port 2379, as kubeadm sets it up
   */
  readonly endpoint?: string;
  /**
   * Whether the Pod uses the network of its node. It then also runs when the Pod network is down.
   *
   * @default false
   */
  readonly hostNetwork?: boolean;
  /**
   * The address family of the nodes, for the default endpoint.
   *
   * @default IPv4
   */
  readonly ipFamily?: 'IPv4' | 'IPv6';
  /**
   * The folder on the node with `ca.crt`, `healthcheck-client.crt` and `healthcheck-client.key`.
   *
   * @default /etc/kubernetes/pki/etcd
   */
  readonly pkiPath?: string;
  /**
   * Time after which a run is stopped and counts as failed.
   *
   * @default 1h
   */
  readonly deadline?: string;
  /**
   * Maximum delay of the start of a run.
   *
   * @default 30m
   */
  readonly startingDeadline?: string;
  /**
   * Creates a PrometheusRule with alerts for runs that fail or do not start, and for a CronJob that is suspended or
   * missing. Requires the Prometheus operator and kube-state-metrics.
   *
   * @default - none
   */
  readonly alerts?: CronJobAlerts;
  /**
   * Namespace of the objects.
   *
   * @default - the namespace of the chart. In a cluster without one, `kube-system`, unless the lock has the job elsewhere
   */
  readonly namespace?: string;
  /**
   * Whether the schedules are suspended.
   *
   * @default false
   */
  readonly suspend?: boolean;
}

/** The schema fields of these props, for schemas that extend them. */
export const CRON_JOB_FIELDS: FieldsOf<EtcdCronJobProps> = {
  toolImage: required(text(IMAGE_PATTERN)),
  timeZone: optional(text(TIME_ZONE_PATTERN)),
  node: optional(text(LABEL_PATTERN)),
  endpoint: optional(
    text({
      pattern: /^https:\/\/(?:[A-Za-z0-9.-]+|\[[\dA-Fa-f:.]+\]):\d{1,5}$/,
      form: 'an https URL with a port, for example https://10.0.0.1:2379 or https://[fd00::1]:2379',
    }),
  ),
  hostNetwork: optional(flag()),
  ipFamily: optional(oneOf<'IPv4' | 'IPv6'>(['IPv4', 'IPv6'])),
  pkiPath: optional(text(PLAIN_PATH_PATTERN)),
  deadline: optional(text(SPAN_PATTERN)),
  startingDeadline: optional(text(SPAN_PATTERN)),
  alerts: optional(object<CronJobAlerts>({ labels: optional(map(text(LABEL_VALUE_FORM), LABEL_KEY_FORM)) })),
  namespace: optional(text(LABEL_PATTERN)),
  suspend: optional(flag()),
};

/** Defaults of the props. */
export const CRON_JOB_DEFAULTS = {
  timeZone: 'Etc/UTC',
  pkiPath: '/etc/kubernetes/pki/etcd',
  deadline: '1h',
  startingDeadline: '30m',
  suspend: false,
  hostNetwork: false,
} as const;

/** The endpoint of the member on the Pod's node. */
export function endpointOfNode(ipFamily: 'IPv4' | 'IPv6' = 'IPv4'): string {
  return ipFamily === 'IPv4' ? 'https://$(HOST_IP):2379' : 'https://[$(HOST_IP)]:2379';
}

const LOOPBACK = /^https:\/\/(?:localhost|127\.|\[(?:::1|[0:]*:0*1)\])/i;

/** Finds the problems in the props that their schema cannot detect. */
export function validateCronJob(props: EtcdCronJobProps & { readonly schedule?: string }): readonly Diagnostic[] {
  const { toolImage, schedule, timeZone, endpoint = '', hostNetwork = false } = props;
  const loopback = {
    message: "the endpoint is the Pod's loopback address",
    property: 'endpoint',
    given: show(endpoint),
  };
  return [
    ...validateImage(toolImage, 'toolImage'),
    ...validateSchedule(schedule, 'schedule'),
    ...validateTimeZone(timeZone),
    ...(!hostNetwork && LOOPBACK.test(endpoint) ? [{ type: ETCD.loopbackEndpoint, details: loopback }] : []),
  ];
}
