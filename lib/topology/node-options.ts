import { withoutAbsent } from '../core/schema/fields-at';
import type { FieldsOf } from '../core/schema/schema';
import { jsonObject, list, optional, text } from '../core/schema/schema';
import { mergeDeep } from '../core/merge-deep';
import { CONTAINERD_SETTINGS } from './containerd-settings';
import type { Host, NodeOptions } from './host';
import { TAINTS } from './taints';

const PACKAGE = { pattern: /^[a-z0-9][a-z0-9+.-]+$/, form: 'the name of a Debian package', maxLength: 128 };

/** The schemas of the fields of `NodeOptions`. */
export const NODE_OPTIONS: FieldsOf<NodeOptions> = {
  taints: optional(TAINTS),
  kubelet: optional(jsonObject()),
  packages: optional(list(text(PACKAGE), { unique: true })),
  containerd: optional(CONTAINERD_SETTINGS),
};

/** The names of the options that a host sets. */
export function givenNodeOptions(host: NodeOptions): readonly (keyof NodeOptions)[] {
  return (Object.keys(NODE_OPTIONS) as (keyof NodeOptions)[]).filter((name) => host[name] !== undefined);
}

type LabeledOptions = NodeOptions & Pick<Host, 'labels'>;

/** Adds a host's own options to those that it shares with others. Its own values win, and unset options are left out. */
export function mergeNodeOptions(shared: LabeledOptions, own: LabeledOptions): LabeledOptions {
  const taints = [...(shared.taints ?? []), ...(own.taints ?? [])];
  return withoutAbsent({
    labels: (shared.labels ?? own.labels) && { ...shared.labels, ...own.labels },
    kubelet: (shared.kubelet ?? own.kubelet) && { ...shared.kubelet, ...own.kubelet },
    taints: (shared.taints ?? own.taints) && [
      ...new Map(taints.map((taint) => [`${taint.key}:${taint.effect}`, taint])).values(),
    ],
    packages: (shared.packages ?? own.packages) && [...new Set([...(shared.packages ?? []), ...(own.packages ?? [])])],
    containerd: (shared.containerd ?? own.containerd) && mergeDeep(shared.containerd ?? {}, own.containerd ?? {}),
  });
}
