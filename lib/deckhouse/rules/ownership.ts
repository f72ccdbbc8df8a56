import { isPlain } from '../../core/schema/check-schema';
import { fieldAt } from '../../core/schema/fields-at';
import { KINDS } from '../kinds';
import type { ReleaseFeature } from '../release-features';
import { groupOf } from './engine/rendered-object';
import { objectRule, treeRule } from './engine/rule';

// Deckhouse controllers write these kinds; a second writer would break them.
const CONTROLLER_OWNED: readonly string[] = ['Instance', 'ControlPlaneNode', 'ControlPlaneOperation'];

export const CONTROLLERS_OWN_THEIR_OBJECTS = treeRule(
  {
    code: 'KV3391',
    level: 'error',
    title: 'an object is owned by a Deckhouse controller',
    explanation:
      'Instance, ControlPlaneNode, ControlPlaneOperation and the Secret d8-secret-encryption-key are written by ' +
      'Deckhouse alone. Applying one of them can remove etcd members or make every Secret unreadable.',
    fix: 'remove the object from the program',
    source: "Deckhouse's controllers",
  },
  (tree, report) => {
    for (const { scope, kind, name, manifest } of tree.all) {
      const owned = CONTROLLER_OWNED.includes(kind) && /(^|\.)deckhouse\.io$/.test(groupOf(manifest));
      const key = kind === 'Secret' && name === 'd8-secret-encryption-key' && mayBeInKubeSystem(manifest);
      if (owned || key)
        report(scope, '', {
          message: 'the object is owned by a Deckhouse controller',
          given: `${kind} ${name}`,
          fix: 'remove it',
        });
    }
  },
);

// An object without a namespace gets the namespace of whoever applies it.
function mayBeInKubeSystem({ metadata }: Readonly<Record<string, unknown>>): boolean {
  return !isPlain(metadata) || metadata.namespace === undefined || metadata.namespace === 'kube-system';
}

const CLUSTER_KINDS = KINDS.flatMap((table) => ('name' in table ? table.kind : []));
const RESERVED_PREFIXES: Readonly<Record<string, ReleaseFeature>> = {
  'd8ms-': 'managedServicePrefix',
  'd8a-': 'applicationPrefix',
};

export const NAME_IS_NOT_RESERVED = objectRule(
  {
    code: 'KV3392',
    level: 'error',
    title: 'the name of an object has a prefix that Deckhouse reserves',
    explanation: 'Only Deckhouse may write objects named `d8ms-*` (since 1.74) or `d8a-*` (since 1.77).',
    fix: 'choose a name without that prefix',
    source: "Deckhouse's policies d8ms-prefix and d8a-prefix",
  },
  CLUSTER_KINDS,
  ({ name, release }, report) => {
    for (const [prefix, feature] of Object.entries(RESERVED_PREFIXES)) {
      if (name.startsWith(prefix) && release.has(feature))
        report('metadata.name', { message: `the name starts with the reserved prefix ${prefix}`, given: name });
    }
  },
);

export const HERITAGE_IS_NOT_DECKHOUSE = objectRule(
  {
    code: 'KV3393',
    level: 'error',
    title: 'an object has the label `heritage: deckhouse`',
    explanation:
      'The label marks the objects that Deckhouse manages. Only Deckhouse may create, change or delete them.',
    fix: 'remove the label; if Deckhouse has created the object, do not apply it',
    source: "Deckhouse's policies label-objects and deny-set-heritage-label",
  },
  CLUSTER_KINDS,
  ({ labels }, report) => {
    if (labels.heritage === 'deckhouse')
      report('metadata.labels.heritage', { message: 'the label is reserved for the objects of Deckhouse' });
  },
);

export const FINALIZERS_ARE_LEFT_ALONE = treeRule(
  {
    code: 'KV3394',
    level: 'warning',
    title: 'a Deckhouse object sets its finalizers',
    explanation:
      '`kubectl apply` replaces the whole list, and so removes the finalizers that Deckhouse has added. From 1.77 on, Deckhouse rejects such an update.',
    fix: 'remove metadata.finalizers; to add one, patch the live object',
    source: "Deckhouse's policy deny-deckhouse-finalizers",
  },
  (tree, report) => {
    for (const { scope, manifest } of tree.of(...CLUSTER_KINDS)) {
      if (fieldAt(manifest, 'metadata', 'finalizers') !== undefined)
        report(scope, 'metadata.finalizers', { message: 'the list replaces the finalizers of the live object' });
    }
  },
);
