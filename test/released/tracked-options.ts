import type { ClusterRecord } from 'kvorum/operations';

import { isTracked, OF_VERSION_1 } from '../../lib/changes/lock/tracked-fields';
import type { AnySchema } from '../../lib/core/schema/schema';
import { KINDS } from '../../lib/deckhouse/kinds';
import { rootShape, secretSchema } from '../../lib/deckhouse/kinds/kind';
import { MODULE_CONFIG } from '../../lib/deckhouse/kinds/module-config';
import { RAW_SETTINGS } from '../../lib/deckhouse/settings/raw';
import { EXISTING_FIELDS } from '../../lib/kubeadm/existing/props';
import { KUBEADM_PROPS } from '../../lib/kubeadm/props/kubeadm-props';

/** A kind or an object, and a path in it, in which `*` is any entry of a list. */
export type Option = readonly [object: string, path: string];

const SCHEMAS: readonly (readonly [string, AnySchema])[] = [
  ...KINDS.map((table) => [table.kind, rootShape(table)] as const),
  ...Object.keys(RAW_SETTINGS).map((name) => [`ModuleConfig/${name}`, secretSchema(MODULE_CONFIG, name)] as const),
  ['kubeadm', KUBEADM_PROPS],
  ['kubeadm', { type: 'object', fields: EXISTING_FIELDS }],
];

function leavesOf(shape: AnySchema, path: readonly string[] = []): readonly string[] {
  if (shape.type === 'list' && shape.item.type === 'object') return leavesOf(shape.item, [...path, '*']);
  if (shape.type !== 'object') return [path.join('.')];
  return Object.entries(shape.fields).flatMap(([key, field]) =>
    // The lock has such a field as one value.
    field.change === 'refused once set' ? [[...path, key].join('.')] : leavesOf(field.shape, [...path, key]),
  );
}

/** The options that some records list as tracked. One of them may stand for many fields, such as `spec.kubelet`. */
export function listedOptions(records: readonly ClusterRecord[]): readonly Option[] {
  return records
    .flatMap(({ tracked = OF_VERSION_1 }) => Object.entries(tracked))
    .flatMap(([object, paths]) => paths.filter((path) => !/^[!*]/.test(path)).map((path): Option => [object, path]));
}

/** The same, and every single field of today's schemas that the records track. */
export function trackedOptions(records: readonly ClusterRecord[]): readonly Option[] {
  const leaves = SCHEMAS.flatMap(([object, shape]) => leavesOf(shape).map((path): Option => [object, path]));
  const tracked = leaves.filter(([object, path]) => records.some((record) => isTracked(record, object, path)));
  return [...listedOptions(records), ...tracked];
}

/** The options that none of the records sets, as `OBJECT PATH`. */
export function unsetOptions(options: readonly Option[], records: readonly ClusterRecord[]): readonly string[] {
  const keys = records.flatMap(({ fields }) => Object.keys(fields).filter((key) => fields[key]?.value !== null));
  const isSet = ([object, path]: Option): boolean => {
    const steps = path.replaceAll('.', '\\.').replaceAll('\\.*', '(?:\\[\\d+\\]|\\.[^.]+)');
    const pattern = new RegExp(`^${object}(?:/\\S+)? ${steps}(?:$|[.[])`);
    return keys.some((key) => pattern.test(key));
  };
  return [...new Set(options.filter((option) => !isSet(option)).map((option) => option.join(' ')))];
}
