/** Which defaults an adopted cluster has. An earlier release may have created it. */
import type { ClusterRecord, RecordedField } from '../../changes/lock/cluster-record';
import { STORED } from '../../changes/lock/stored-values';
import { isUnknown, withKnown } from '../../changes/lock/unknown-parts';
import { itemsAt, stringAt } from '../../core/schema/fields-at';
import { WATCH_FLAG } from '../configuration/api-server';
import { HARDENED_FLAGS } from '../configuration/hardened-components';
import { CA_FILE, SIGNING_CA_FILE } from '../facts/paths';
import { HARDENING_FIELD, SIGNING_CA_FIELD } from './describe-cluster';

const SET_ONCE = 'is set when the cluster is made';
const RISKY_FIELDS: Readonly<Record<`kubeadm ${string}`, RecordedField>> = {
  [HARDENING_FIELD]: { value: true, change: 'hardens the cluster' },
  'kubeadm clientCa': { value: 'signing', change: SET_ONCE },
};

/** Whether a record has defaults that nobody has compared with its cluster. */
export function hasUnreadDefaults({ unknown = [] }: ClusterRecord): boolean {
  return unknown.some((key) => Object.hasOwn(RISKY_FIELDS, key));
}

/**
 * Corrects the record of a `Kubeadm` cluster, so that it has only the defaults that its control plane runs with.
 *
 * @param pods The Pods of kube-system.
 * @returns Undefined if the control plane is not among them.
 */
export function withDefaultsOfPods(record: ClusterRecord, pods: readonly unknown[]): ClusterRecord | undefined {
  const apiServers = commandsOf(pods, 'kube-apiserver');
  const managers = commandsOf(pods, 'kube-controller-manager');
  if (apiServers.length === 0 || managers.length === 0) return undefined;
  const haveFlag = (name: string): boolean =>
    apiServers.every((words) => words.some((word) => word.startsWith(`--${name}=`)));
  const isHardened = Object.keys(HARDENED_FLAGS.apiServer).every(haveFlag);
  const hasSigningCa = !managers.flat().includes(`--cluster-signing-cert-file=${CA_FILE}`);
  const has: Readonly<Record<string, boolean>> = {
    [HARDENING_FIELD]: isHardened,
    [`${HARDENING_FIELD}.exemptNamespaces`]: isHardened,
    [SIGNING_CA_FIELD]: hasSigningCa,
    // The API does not show the timer. Before the signing CA had its own file, only hardened clusters had it.
    'kubeadm certificateRenewal': isHardened || hasSigningCa,
    'kubeadm clientCa': [...apiServers, ...managers].flat().includes(`--client-ca-file=${SIGNING_CA_FILE}`),
    'kubeadm drainWatches': haveFlag(WATCH_FLAG),
  };
  const unread = Object.entries(RISKY_FIELDS).filter(([key]) => isUnknown(record, key as `kubeadm ${string}`));
  const fields = {
    ...Object.fromEntries([...Object.entries(record.fields), ...unread].filter(([key]) => has[key] !== false)),
    ...(!haveFlag('audit-policy-file') && { 'kubeadm audit': { value: STORED.none, change: SET_ONCE } as const }),
  };
  return withKnown({ ...record, fields }, Object.keys(RISKY_FIELDS));
}

function commandsOf(pods: readonly unknown[], component: string): readonly (readonly string[])[] {
  return pods
    .filter((pod) => stringAt(pod, 'metadata', 'labels', 'component') === component)
    .map((pod) => itemsAt(itemsAt(pod, 'spec', 'containers')[0], 'command').map(String));
}
