import { isDeepStrictEqual } from 'node:util';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { propertyPath } from '../../core/errors/format';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, fieldsAt, itemsAt, omitKeys, scalarText, stringAt } from '../../core/schema/fields-at';
import { isPlain } from '../../core/schema/type-guards';
import type { KubernetesVersion } from '../facts/kubernetes-version';
import { KUBEADM_FILE } from './codes';
import { COMPONENT_OF, flagsOfPod, programOfPod } from './documents';
import { CA_FOLDERS, plannedPod } from './planned-pod';
import type { KubeadmVolume } from './props';

/** A part of a Pod that is compared as a whole. */
export type PodSetting = {
  /** Its name in messages, such as `--v` or `resources`. It has no value, which may be a secret. */
  readonly label: string;
  readonly property: string;
} & (
  | { readonly kind: 'flag'; readonly name: string; readonly value: readonly string[] }
  | { readonly kind: 'variable'; readonly value: Fields }
  | { readonly kind: 'volume'; readonly value: KubeadmVolume }
  | { readonly kind: 'field'; readonly value: unknown }
);

/** A difference between a static Pod and the one that kubeadm writes. A removed setting has kubeadm's value. */
export type PodEdit = PodSetting & { readonly change: 'added' | 'changed' | 'reordered' | 'removed' };

const CONTAINER = 'spec.containers[0]';

/** Whether a document is a Pod that kubeadm writes from a configuration. */
export function isWrittenByKubeadm(pod: Fields, configuration: Fields): boolean {
  const program = programOfPod(pod);
  if (pod.kind !== 'Pod' || stringAt(pod, 'metadata', 'namespace') !== 'kube-system') return false;
  if (!stringAt(pod, 'metadata', 'name')?.startsWith(program)) return false;
  return program === 'etcd'
    ? fieldAt(configuration, 'etcd', 'external') === undefined
    : Object.hasOwn(COMPONENT_OF, program);
}

/** Everything in a static Pod, or in its mirror in the API, that differs from what kubeadm writes for a configuration. */
export function findPodEdits(pod: Fields, configuration: Fields, version: KubernetesVersion): readonly PodEdit[] {
  const [found, planned] = [settingsOf(pod), settingsOf(plannedPod(pod, configuration, version))];
  const edits = [...found.values()].flatMap((setting): readonly PodEdit[] => {
    const other = planned.get(setting.label);
    if (other === undefined) return isCaMount(setting) ? [] : [{ ...setting, change: 'added' }];
    if (fingerprintOf(other) === fingerprintOf(setting)) return [];
    return [{ ...setting, change: differsOnlyInOrder(setting, other) ? 'reordered' : 'changed' }];
  });
  const removed = [...planned.values()].filter(({ label }) => !found.has(label));
  return [...edits, ...removed.map((setting): PodEdit => ({ ...setting, change: 'removed' }))];
}

/** Reports the edits of a static Pod: each added or changed setting at its line, and the removed ones together. */
export function validatePodEdit(pod: Fields, configuration: Fields, version: KubernetesVersion): readonly Diagnostic[] {
  if (!isWrittenByKubeadm(pod, configuration)) return [];
  const edits = findPodEdits(pod, configuration, version);
  const program = programOfPod(pod);
  const removed = edits.filter(({ change }) => change === 'removed').map(({ label }) => label);
  const lacks = `${program} lacks ${removed.join(', ')}, which kubeadm ${version.version} writes for this configuration`;
  const fix = 'restore it, or remove it with a kubeadm patch';
  return [
    ...edits.flatMap(({ change, label, property }) => {
      const how =
        change === 'added'
          ? 'is not in the manifest'
          : `differs${change === 'reordered' ? ' in its order' : ''} from the manifest`;
      const message = `${label} of ${program} ${how} that kubeadm ${version.version} writes for this configuration`;
      return change === 'removed' ? [] : [problem(KUBEADM_FILE.editedPod, property, message)];
    }),
    ...(removed.length === 0 ? [] : [problem(KUBEADM_FILE.editedPod, 'spec.containers', lacks, { fix })]),
  ];
}

/** A string that is equal for settings with the same meaning. */
export function fingerprintOf({ label, kind, value }: PodSetting): string {
  return JSON.stringify([label, kind === 'flag' ? value : withoutDefaults(value)]);
}

/** The order of a repeated flag can matter: the first `--service-account-issuer` signs new tokens. */
function differsOnlyInOrder(a: PodSetting, b: PodSetting): boolean {
  return a.kind === 'flag' && b.kind === 'flag' && isDeepStrictEqual(a.value.toSorted(), b.value.toSorted());
}

function isCaMount(setting: PodSetting): boolean {
  if (setting.kind !== 'volume') return false;
  const { name, hostPath, mountPath, readOnly } = setting.value;
  const usualName = hostPath === '/etc/ssl/certs' ? 'ca-certs' : hostPath.slice(1).replaceAll('/', '-');
  return CA_FOLDERS.includes(hostPath) && hostPath === mountPath && name === usualName && readOnly === true;
}

function settingsOf(pod: Fields): ReadonlyMap<string, PodSetting> {
  const [first, ...sidecars] = itemsAt(pod, 'spec', 'containers');
  const container = fieldsAt(first);
  const fields = (at: string, values: Fields, prefix = ''): readonly PodSetting[] =>
    Object.entries(fieldsAt(withoutDefaults(values))).map(([key, value]) => ({
      kind: 'field',
      label: `${prefix}${key}`,
      property: propertyPath(at, key),
      value,
    }));
  const annotations = Object.entries(fieldsAt(pod, 'metadata', 'annotations')).filter(
    ([key]) => !key.startsWith('kubernetes.io/config.'),
  );
  const spec = omitKeys(fieldsAt(pod, 'spec'), 'containers', 'volumes', 'nodeName');
  const tolerations = itemsAt(spec, 'tolerations').filter(
    (one) => JSON.stringify(withoutDefaults(one)) !== MIRROR_TOLERATION,
  );
  const ports = itemsAt(container, 'ports').map((port) =>
    omitKeys(fieldsAt(port), ...(fieldAt(port, 'hostPort') === fieldAt(port, 'containerPort') ? ['hostPort'] : [])),
  );
  const settings = [
    ...flagSettings(pod),
    ...itemsAt(container, 'env').map((variable, i): PodSetting => ({
      kind: 'variable',
      label: `env ${scalarText(fieldAt(variable, 'name'))}`,
      property: `${CONTAINER}.env[${i}].name`,
      value: fieldsAt(variable),
    })),
    ...volumeSettings(pod),
    ...fields(CONTAINER, {
      ...omitKeys(container, 'args', 'env', 'volumeMounts'),
      command: otherWords(container),
      ports,
    }),
    ...fields('spec', { ...spec, tolerations, containers: sidecars }, 'spec.'),
    ...fields('metadata.labels', fieldsAt(pod, 'metadata', 'labels'), 'label '),
    ...fields('metadata.annotations', Object.fromEntries(annotations), 'annotation '),
  ];
  return new Map(settings.map((setting) => [setting.label, setting]));
}

/** The binary, and the words that `flagsOfPod` does not read, such as `-v=4`. */
function otherWords(container: Fields): readonly string[] {
  const words = [...itemsAt(container, 'command'), ...itemsAt(container, 'args')].map(scalarText);
  return words.filter(
    (word, i) => !word.startsWith('--') && (word.startsWith('-') || !/^--[^=]+$/.test(words[i - 1] ?? '')),
  );
}

function flagSettings(pod: Fields): readonly PodSetting[] {
  return [...Map.groupBy(flagsOfPod(pod), ({ name }) => name)].map(([name, flags]) => ({
    kind: 'flag',
    name,
    label: `--${name}`,
    property: flags.at(-1)!.property,
    value: flags.map(({ value }) => value),
  }));
}

/** A volume counts as a `volume` if `extraVolumes` can express it, and otherwise as a `field`. */
function volumeSettings(pod: Fields): readonly PodSetting[] {
  const nameOf = (one: unknown): string => scalarText(fieldAt(one, 'name'));
  const mountsByName = Map.groupBy(itemsAt(itemsAt(pod, 'spec', 'containers')[0], 'volumeMounts'), nameOf);
  return itemsAt(pod, 'spec', 'volumes').map((volume, i): PodSetting => {
    const name = nameOf(volume);
    const place = { label: `volume ${name}`, property: `spec.volumes[${i}].name` };
    const mounts = mountsByName.get(name) ?? [];
    const { mountPath, readOnly, name: _name, ...others } = fieldsAt(withoutDefaults(mounts[0]));
    const { path: hostPath, type: pathType } = fieldsAt(withoutDefaults(volume), 'hostPath');
    if (mounts.length !== 1 || typeof hostPath !== 'string' || Object.keys(others).length > 0)
      return { ...place, kind: 'field', value: { volume, mounts } };
    return { ...place, kind: 'volume', value: { name, hostPath, mountPath, readOnly, pathType } as KubeadmVolume };
  });
}

/** The kubelet adds this to every static Pod. */
const MIRROR_TOLERATION = '{"effect":"NoExecute","operator":"Exists"}';

/** The values that Kubernetes fills in, by key. */
const DEFAULTS: ReadonlyMap<string, unknown> = new Map(
  Object.entries({
    dnsPolicy: 'ClusterFirst',
    enableServiceLinks: true,
    failureThreshold: 3,
    imagePullPolicy: 'IfNotPresent',
    periodSeconds: 10,
    preemptionPolicy: 'PreemptLowerPriority',
    protocol: 'TCP',
    readOnly: false,
    restartPolicy: 'Always',
    schedulerName: 'default-scheduler',
    successThreshold: 1,
    terminationGracePeriodSeconds: 30,
    terminationMessagePath: '/dev/termination-log',
    terminationMessagePolicy: 'File',
  }),
);

/** A value with sorted keys, and without defaults and empty parts; undefined if nothing is left. */
function withoutDefaults(value: unknown): unknown {
  if (Array.isArray(value)) return value.length === 0 ? undefined : value.map(withoutDefaults);
  if (!isPlain(value)) return value === '' ? undefined : value;
  const entries = Object.keys(value)
    .sort()
    .map((key) => [key, withoutDefaults(value[key])] as const)
    .filter(([key, inner]) => inner !== undefined && inner !== DEFAULTS.get(key));
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}
