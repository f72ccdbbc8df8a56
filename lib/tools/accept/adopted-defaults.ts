import { changedFields } from '../../changes/compare/recorded-fields';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { formatKey, parseKey, splitFieldKey } from '../../changes/lock/object-keys';
import type { UnknownPart } from '../../changes/lock/unknown-parts';
import { withUnknown } from '../../changes/lock/unknown-parts';
import { stringAt } from '../../core/schema/fields-at';
import { JOB_NAMESPACE } from '../../etcd/jobs/job-namespace';
import { SIGNING_CA_FIELD } from '../../kubeadm/changes/describe-cluster';
import { hasUnreadDefaults, withDefaultsOfPods } from '../../kubeadm/changes/running-defaults';
import type { Kubectl } from '../system/kubectl';
import type { TextSink } from '../system/text-sink';

/**
 * Lists the fields that only a new cluster is sure to have as unknown.
 *
 * @param wanted The record of the program, which names them.
 */
export function withUnreadDefaults(record: ClusterRecord, { defaulted = [] }: ClusterRecord): ClusterRecord {
  const fields = Object.fromEntries(Object.entries(record.fields).filter(([key]) => !defaulted.includes(key)));
  return withUnknown({ ...record, fields }, defaulted as readonly UnknownPart[]);
}

/**
 * Reads which defaults an adopted cluster has, so that it keeps its own settings. Returns the same record if it has no such
 * defaults, or if they cannot be read.
 *
 * @param out Receives what the cluster lacks.
 * @throws CommandError if the cluster is unreachable.
 */
export function withRunningDefaults(
  name: string,
  record: ClusterRecord,
  kubectl: Kubectl,
  out: TextSink,
): ClusterRecord {
  if (!Object.hasOwn(record.fields, SIGNING_CA_FIELD)) return record;
  const read = withDefaultsOfPods(record, kubectl.get({ resource: 'pods', namespace: 'kube-system' }).objects);
  if (read === undefined) return record;
  const keys = new Set([...changedFields(record, read), ...(record.unknown ?? [])]);
  const lacking = [...keys].filter(
    (key) => !read.unknown?.includes(key) && (key in record.fields || !(key in read.fields)),
  );
  const names = lacking.map((key) => splitFieldKey(key)[1]!).filter((property) => !property.includes('.'));
  if (names.length > 0)
    out.write(`${name} runs without these settings, and the lock records that: ${names.sort().join(', ')}.\n`);
  return withRunningJobs(read, kubectl);
}

/** Like `withRunningDefaults`, but asks the cluster only if an earlier adoption could not. */
export function withDefaultsRead(name: string, record: ClusterRecord, kubectl: Kubectl, out: TextSink): ClusterRecord {
  return hasUnreadDefaults(record) ? withRunningDefaults(name, record, kubectl, out) : record;
}

/** An etcd job that runs in another namespace stays there, next to its Secrets. */
function withRunningJobs(record: ClusterRecord, kubectl: Kubectl): ClusterRecord {
  const live = kubectl.get({ resource: 'cronjobs', allNamespaces: true }).objects;
  const jobs = Object.keys(record.objects)
    .map(parseKey)
    .filter(({ kind, namespace }) => kind === 'CronJob' && namespace === JOB_NAMESPACE);
  const elsewhere = jobs.flatMap(({ kind, name }): readonly (readonly [string, string])[] => {
    const namespaces = live
      .filter((job) => stringAt(job, 'metadata', 'name') === name)
      .filter((job) => stringAt(job, 'metadata', 'labels', 'app.kubernetes.io/name')?.startsWith('etcd-'))
      .map((job) => stringAt(job, 'metadata', 'namespace')!);
    return namespaces.length === 0 || namespaces.includes(JOB_NAMESPACE)
      ? []
      : [[formatKey({ kind, name }), namespaces[0]!]];
  });
  return elsewhere.length === 0
    ? record
    : { ...record, namespaces: { ...record.namespaces, ...Object.fromEntries(elsewhere) } };
}
