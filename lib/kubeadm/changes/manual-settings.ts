/** The settings that `reconfigure-control-plane` does not deliver. That runbook keeps the lock's values for them. */
import type { Records } from '../../changes/compare/platform-rules';
import type { RecordedFields } from '../../changes/compare/recorded-fields';
import { changedFields, fieldValue } from '../../changes/compare/recorded-fields';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { isSame } from '../../changes/lock/lock-text';
import type { DraftRow } from '../../changes/target';
import { ENCRYPTION_FILE } from '../configuration/encryption';
import { KUBELET_FLAGS } from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import type { KubeadmExtraArgs, KubeadmProps } from '../props/kubeadm-props';
import { changedKeyFiles } from './changed-files';
import { describeCluster } from './describe-cluster';
import { recordedFiles, recordedProp } from './recorded-props';

const IN_CONFIG_MAP = 'in the ConfigMap kubeadm-config';
const KEY_FILES = `copy the file with keys to each master. Change its flag and its volume ${IN_CONFIG_MAP}, and in /etc/kubernetes/manifests/kube-apiserver.yaml on one master at a time`;
const OF_ANY_CLUSTER = `change it ${IN_CONFIG_MAP}, and in the files and objects that kubeadm has made from it`;

/** How to make a change by hand, by the beginning of its property. */
const ADVICE: Readonly<Record<string, string>> = {
  coreDns: `set dns.disabled ${IN_CONFIG_MAP}. Delete the Deployment coredns, or create it with \`kvorum run restore-addon --addon coredns\``,
  encryption: `change --encryption-provider-config and its file on one master at a time, and ${IN_CONFIG_MAP}. Every API server must read both forms until all Secrets are rewritten`,
  'extraArgs.apiServer': KEY_FILES,
  'extraArgs.kubelet': 'change the flag in /var/lib/kubelet/kubeadm-flags.env on each host, and restart its kubelet',
  fileContents: KEY_FILES,
  files: KEY_FILES,
  imageRepository: `change imageRepository ${IN_CONFIG_MAP}, the images of CoreDNS and kube-proxy, and those in /etc/kubernetes/manifests on one master at a time`,
  kubeProxy: `set proxy.disabled ${IN_CONFIG_MAP}. Delete the DaemonSet kube-proxy, or create it with \`kvorum run restore-addon --addon kube-proxy\``,
};

/** What the runbook restarts for a setting, if that is more than its name says. */
const RESTARTS: Readonly<Record<string, string>> = {
  coreDns: 'new zones or servers replace its Pods, one at a time',
  exposeMetrics: 'restarts the control plane and kube-proxy, one host at a time',
  'extraArgs.etcd': 'restarts etcd and its API server, one master at a time',
  kubeProxy: 'replaces its Pods, one at a time',
};

/** The settings of `Kubeadm` and `ExistingKubeadm` that are manual whatever their values. */
const ALWAYS_MANUAL =
  /^(?:encryption|imageRepository|clusterName|certificatesDir|encryptionAlgorithm|c(?:aC)?ertificateValidityPeriod|dns|proxy|localEtcd\.(?!extra)\w+)\b/;
const KUBELET = 'extraArgs.kubelet';

/** The properties whose change the runbook does not deliver. */
export function undeliveredSettings(before: RecordedFields, after: RecordedFields): readonly string[] {
  const keyFiles = changedKeyFiles(before, after);
  const flagsOfKeyFiles = (record: RecordedFields): unknown =>
    Object.entries(fieldValue(record, 'kubeadm extraArgs.apiServer') ?? {})
      .filter(([, value]) => keyFiles.includes(String(value)))
      .sort();
  const isUndelivered = (property: string): boolean => {
    if (property === 'kubeProxy' || property === 'coreDns') {
      return [before, after].some((record) => fieldValue(record, `kubeadm ${property}`) === false);
    }
    if (property === 'extraArgs.apiServer') return !isSame(flagsOfKeyFiles(before), flagsOfKeyFiles(after));
    // The entries of `files` are recorded by their index, so they can only be recorded together.
    if (/^(?:files|fileContents)\b/.test(property)) return keyFiles.length > 0;
    return property === KUBELET || ALWAYS_MANUAL.test(property);
  };
  return changedFields(before, after)
    .flatMap((key) => /^kubeadm (.+)/.exec(key)?.[1] ?? [])
    .filter(isUndelivered);
}

/** Takes those settings away from the runbook. The kubelet's flags go to the host update if that has them. */
export function reviseManualRows(rows: readonly DraftRow[], { before, after }: Records): readonly DraftRow[] {
  if (!rows.some(({ target }) => target.name === 'kubeadm')) return rows;
  const undelivered = undeliveredSettings(before, after);
  return rows.map((row) => {
    const { runbook: _runbook, ...rest } = row;
    const { target, property = '' } = row;
    if (target.name !== 'kubeadm') return row;
    if (!undelivered.includes(property))
      return Object.hasOwn(RESTARTS, property) ? { ...row, note: RESTARTS[property] } : row;
    if (property === KUBELET && !isSame(before.machines?.[KUBELET_FLAGS], after.machines?.[KUBELET_FLAGS])) {
      return { ...rest, effect: 'needs apply.sh', note: 'restarts each kubelet whose flags change' };
    }
    const name = Object.keys(ADVICE).find((one) => property.startsWith(one) && !/^\w/.test(property.slice(one.length)));
    const accept = `kvorum accept --by-hand REASON --only ${name ?? property}`;
    return { ...rest, effect: 'manual', note: `${ADVICE[name ?? ''] ?? OF_ANY_CLUSTER}. Then run \`${accept}\`` };
  });
}

/** The cluster that the runbooks work towards: the program, with the lock's values for what they do not deliver. */
export function withoutManualChanges(plan: ClusterPlan, deployed: ClusterRecord | undefined): ClusterPlan {
  if (deployed === undefined) return plan;
  const { fields = {}, tracked } = describeCluster(plan, deployed);
  const undelivered = undeliveredSettings(deployed, { fields, tracked });
  if (undelivered.length === 0) return plan;
  const recordedFlags = (recordedProp(deployed, 'extraArgs') ?? {}) as KubeadmExtraArgs;
  const props = undelivered.reduce((kept: KubeadmProps, property): KubeadmProps => {
    const [name = '', inner] = property.split(/[.[]/) as [string, keyof KubeadmExtraArgs];
    if (name === 'extraArgs') return { ...kept, extraArgs: { ...kept.extraArgs, [inner]: recordedFlags[inner] } };
    if (name.startsWith('file')) return { ...kept, files: recordedFiles(deployed) };
    return { ...kept, [name]: recordedProp(deployed, name) };
  }, plan.props);
  return { ...plan, props: { ...plan.props, ...props }, programProps: plan.props };
}

/** The paths of the masters' files that the operator has yet to add, change or remove. A host update leaves them alone. */
export function manualFiles({ props, programProps = props }: ClusterPlan): readonly string[] {
  const files = props.files === programProps.files ? [] : [...(props.files ?? []), ...(programProps.files ?? [])];
  const encryption = (props.encryption === 'none') === (programProps.encryption === 'none') ? [] : [ENCRYPTION_FILE];
  return [...new Set([...files.map(({ path }) => path), ...encryption])];
}
