import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { asWarning } from '../../core/errors/finding-type';
import type { Fields } from '../../core/schema/fields-at';
import { fieldAt, itemsAt } from '../../core/schema/fields-at';
import { KUBEADM_FILE } from './codes';

/** The first minor version whose kubelet cannot be told to accept them. */
const ALWAYS_REJECTED = 37;

/** The fields of a Pod that name other objects. `*` stands for each item of a list. */
const REFERENCES = [
  'spec.serviceAccountName',
  'spec.imagePullSecrets.*',
  ...['secret', 'configMap', 'persistentVolumeClaim', 'ephemeral', 'csi'].map((type) => `spec.volumes.*.${type}`),
  ...['secret', 'configMap', 'serviceAccountToken'].map((type) => `spec.volumes.*.projected.sources.*.${type}`),
  ...['containers', 'initContainers'].flatMap((list) => [
    `spec.${list}.*.envFrom.*`,
    `spec.${list}.*.env.*.valueFrom.secretKeyRef`,
    `spec.${list}.*.env.*.valueFrom.configMapKeyRef`,
  ]),
];

/** Reports the references of a static Pod to Secrets, ConfigMaps and other objects. */
export function findApiReferences(pod: Fields, minor: number): readonly Diagnostic[] {
  const type = minor >= ALWAYS_REJECTED ? KUBEADM_FILE.apiReference : asWarning(KUBEADM_FILE.apiReference);
  return REFERENCES.flatMap((path) => propertiesAt(pod, path.split('.'), '')).map((property) =>
    problem(type, property, 'a static Pod cannot refer to an object of the API'),
  );
}

function propertiesAt(value: unknown, [key, ...rest]: readonly string[], at: string): readonly string[] {
  if (value === undefined || value === '') return [];
  if (key === undefined) return [at.slice(1)];
  if (key !== '*') return propertiesAt(fieldAt(value, key), rest, `${at}.${key}`);
  return itemsAt(value).flatMap((item, i) => propertiesAt(item, rest, `${at}[${i}]`));
}
