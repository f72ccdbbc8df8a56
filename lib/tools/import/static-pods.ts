import { posix } from 'node:path';

import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { variablesIn } from '../../existing/secrets/secret-text';
import type { SourceObject } from '../../existing/source-object';
import { ETCD_DATA } from '../../kubeadm/existing/configuration';
import { flagMap, flagsAt, flagsOfPod, lastValues, programOfPod } from '../../kubeadm/existing/documents';
import { endpointOfPod, sectionOf } from '../../kubeadm/existing/planned-pod';
import type { PodEdit } from '../../kubeadm/existing/pod-edits';
import { findPodEdits, fingerprintOf, isWrittenByKubeadm } from '../../kubeadm/existing/pod-edits';
import type { KubernetesVersion } from '../../kubeadm/facts/kubernetes-version';
import type { ExistingHost } from '../../roles/existing-hosts-props';
import { placeOf } from './definitions';
import type { Draft } from './draft';
import { hostOfPod } from './hosts';

const PROGRAMS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler', 'etcd'];

/**
 * Adds to a ClusterConfiguration the edits that all static Pods of a component share, as far as it can express them.
 * The report names all other differences from the Pods that kubeadm would write.
 */
export function withPodEdits(
  draft: Draft,
  original: Fields,
  version: KubernetesVersion,
  masters: readonly ExistingHost[],
): Fields {
  const needed = new Set(draft.variables.keys());
  const all = draft.open.filter(({ value }) => isWrittenByKubeadm(value, original));
  let configuration = original;
  for (const program of PROGRAMS) {
    const pods = all.filter(({ value }) => programOfPod(value) === program).map((pod) => draft.redacted(pod));
    if (pods.length === 0) continue;
    const path = sectionOf(program).split('.');
    if (program === 'etcd') configuration = withDataFolder(configuration, pods);
    const [first = [], ...others] = pods.map((pod) =>
      findPodEdits(pod, configuration, version).filter((edit) => fitsConfiguration(edit, pod, masters)),
    );
    const ofOthers = others.map((edits) => new Set(edits.map(fingerprintOf)));
    const shared = first.filter((edit) => ofOthers.every((edits) => edits.has(fingerprintOf(edit))));
    configuration = withFields(configuration, path, extendedSettings(fieldsAt(configuration, ...path), shared));
    if (pods.length < masters.length)
      draft.notes.push(
        `The input has the Pod of ${program} from ${pods.length} of ${masters.length} masters. The others were not compared.`,
      );
  }
  const remaining = new Map(
    all.map((pod) => [pod, findRemainingEdits(draft.redacted(pod), original, configuration, version)]),
  );
  for (const [pod, edits] of remaining) reportPod(draft, pod, edits, masters);
  const labels = new Set([...remaining.values()].flat().map(({ label }) => label));
  if (labels.size > 0)
    draft.warn(
      `These edits of static Pods stop an upgrade or a join, until they are in the program or in a kubeadm patch: ${[...labels].join(', ')}.`,
    );
  for (const pod of draft.open.filter(({ kind, namespace }) => kind === 'Pod' && namespace === 'kube-system'))
    draft.leaveOut(pod, 'a static Pod stays on the masters, and a new master gets it from the others');
  // The Pods are left out, so the program does not need their secrets.
  for (const name of draft.variables.keys()) if (!needed.has(name)) draft.variables.delete(name);
  return configuration;
}

/** The edits that the extended configuration lacks. What kubeadm derives from a new setting, such as a probe's host, is not one. */
function findRemainingEdits(
  pod: Fields,
  original: Fields,
  extended: Fields,
  version: KubernetesVersion,
): readonly PodEdit[] {
  const edited = new Set(findPodEdits(pod, original, version).map(({ label }) => label));
  if (dataFolderOf(pod) === configuredDataFolder(extended)) {
    edited.delete('--data-dir');
    edited.delete('volume etcd-data');
  }
  return findPodEdits(pod, extended, version).filter(({ label }) => edited.has(label));
}

/** Whether the configuration, which all masters share and the lock records, can hold an edit. */
function fitsConfiguration(edit: PodEdit, pod: Fields, masters: readonly ExistingHost[]): boolean {
  const text = JSON.stringify(edit.value);
  if (edit.change === 'removed' || edit.kind === 'field' || variablesIn(edit.label + text).length > 0) return false;
  if (programOfPod(pod) === 'etcd' && (edit.kind === 'volume' || edit.label === '--data-dir' || text.includes('$(')))
    return false;
  const words = new Set(text.split(/[^\d.]+/));
  const named = masters.filter(({ address }) => words.has(String(address)));
  const own = endpointOfPod(pod)?.address;
  const isOfHost = own === undefined ? named.length === 1 : words.has(own) && named.length < masters.length;
  return masters.length === 1 || !isOfHost;
}

function extendedSettings(section: Fields, edits: readonly PodEdit[]): Fields {
  const flags = edits.flatMap((edit) => (edit.kind === 'flag' ? [edit] : []));
  const extraArgs = Object.entries({
    ...flagMap(flagsAt(section, 'extraArgs')),
    ...Object.fromEntries(flags.map(({ name, value }) => [name, value])),
  }).flatMap(([name, values]) => [values].flat().map((value) => ({ name, value })));
  const merged = (key: string, kind: PodEdit['kind']): Fields => {
    const added = edits.filter((edit) => edit.kind === kind).map(({ value }) => value);
    const byName = new Map([...itemsAt(section, key), ...added].map((item) => [fieldAt(item, 'name'), item]));
    return added.length === 0 ? {} : { [key]: [...byName.values()] };
  };
  return { extraArgs, ...merged('extraEnvs', 'variable'), ...merged('extraVolumes', 'volume') };
}

/** Runbooks must know where the data really is. After a restore, the volume often points to another folder. */
function withDataFolder(configuration: Fields, pods: readonly Fields[]): Fields {
  const [dataDir, ...others] = new Set(pods.map(dataFolderOf));
  if (dataDir === undefined || others.length > 0 || dataDir === configuredDataFolder(configuration))
    return configuration;
  return withFields(configuration, ['etcd', 'local'], { dataDir });
}

function configuredDataFolder(configuration: Fields): string {
  return posix.resolve('/', stringAt(configuration, 'etcd', 'local', 'dataDir') ?? ETCD_DATA);
}

/** The folder on the host that holds the data of an etcd Pod. */
function dataFolderOf(pod: Fields): string | undefined {
  const { 'data-dir': inPod = '' } = lastValues(flagsOfPod(pod));
  const { name, mountPath } = fieldsAt(
    itemsAt(itemsAt(pod, 'spec', 'containers')[0], 'volumeMounts').find((mount) =>
      `${inPod}/`.startsWith(posix.join(String(fieldAt(mount, 'mountPath')), '/')),
    ),
  );
  const volume = itemsAt(pod, 'spec', 'volumes').find((one) => fieldAt(one, 'name') === name);
  const path = fieldAt(volume, 'hostPath', 'path');
  return typeof path === 'string' ? posix.resolve('/', path, `./${inPod.slice(String(mountPath).length)}`) : undefined;
}

function withFields(value: Fields, [key, ...rest]: readonly string[], fields: Fields): Fields {
  return key === undefined
    ? { ...value, ...fields }
    : { ...value, [key]: withFields(fieldsAt(value, key), rest, fields) };
}

function reportPod(draft: Draft, pod: SourceObject, edits: readonly PodEdit[], masters: readonly ExistingHost[]): void {
  const host = hostOfPod(pod, masters);
  const subject = host === undefined || pod.name.endsWith(host) ? pod.identity : `${pod.identity} of ${host}`;
  const reason = 'kubeadm writes it from the configuration in the program';
  draft.leaveOut(pod, edits.length === 0 ? reason : `${reason}, but without the edits under "To look at"`, subject);
  if (edits.length === 0) return;
  const changes = [...Map.groupBy(edits, ({ change }) => change)].map(
    ([change, some]) => `${change} ${some.map(({ label }) => label).join(', ')}`,
  );
  draft.notes.push(`${subject} (${placeOf(pod)}) has edits that are not in the program: ${changes.join('; ')}.`);
}
