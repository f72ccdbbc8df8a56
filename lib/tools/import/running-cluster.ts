import { fieldAt, fieldsAt, stringAt } from '../../core/schema/fields-at';
import { KINDS } from '../../deckhouse/kinds';
import { MASTER_LABELS } from '../../existing/check/cluster-model';
import { AUDIT_IDENTITY } from '../../existing/deckhouse-object';
import type { InputFile } from '../../existing/input-files';
import { EMBEDDED } from '../../existing/inventory';
import { COMPONENT_OF } from '../../kubeadm/existing/documents';
import { CommandError } from '../system/errors';
import type { ClusterObject, ObjectQuery } from '../system/kubectl';
import { Kubectl } from '../system/kubectl';

// Deckhouse kinds that users write and that have no class.
const OTHER_KINDS = [
  ...['DexProvider', 'ClusterLogDestination', 'ClusterLoggingConfig', 'CustomPrometheusRules', 'CustomAlertmanager'],
  ...['PrometheusRemoteWrite', 'OperationPolicy', 'SecurityPolicy', 'ModuleSource', 'ModuleUpdatePolicy'],
];

/**
 * Reads a running cluster's objects into one input file. Only `get` is used, and SSHCredentials are listed by name but
 * never read. `forbidden` names what the user may not read.
 *
 * @throws CommandError if the cluster is unreachable, or denies access to objects that every program needs.
 */
export function readCluster(context: string): { readonly file: InputFile; readonly forbidden: readonly string[] } {
  const kubectl = new Kubectl(context);
  const forbidden: string[] = [];
  const get = (query: ObjectQuery, isNeeded = false): readonly ClusterObject[] => {
    const { objects, refusal, reason } = kubectl.get(query);
    const what = [query.resource, ...(query.names ?? [])].join(' ');
    if (refusal === undefined || refusal === 'unknown kind') return objects;
    if (isNeeded) throw new CommandError(`cannot read the ${what} of ${context}: ${reason}`);
    forbidden.push(what);
    return [];
  };
  // Read one at a time, because a role may allow only some of the names.
  const named = (kind: string, identities: readonly string[]): readonly ClusterObject[] =>
    identities
      .map((identity) => identity.split('/'))
      .filter(([its]) => its === kind)
      .flatMap(([, namespace, name]) => get({ resource: kind, namespace, names: [name!] }));

  const nodes = get({ resource: 'nodes' });
  const modules = get({ resource: 'ModuleConfig.deckhouse.io' }, true);
  const ofDeckhouse = (): readonly ClusterObject[] => {
    const kinds = KINDS.filter(
      (table) => 'name' in table && !['ModuleConfig', 'NodeGroup', 'SSHCredentials'].includes(table.kind),
    ).map(({ kind }) => kind);
    return [
      ...modules,
      ...get({ resource: 'NodeGroup.deckhouse.io' }, true),
      ...[...kinds, ...OTHER_KINDS]
        .flatMap((kind) => get({ resource: `${kind}.deckhouse.io` }))
        .filter(isWrittenByPeople),
      ...named('Deployment', ['Deployment/d8-system/deckhouse']),
      ...named('Secret', [AUDIT_IDENTITY, ...Object.keys(EMBEDDED)]),
    ];
  };
  const ofKubeadm = (): readonly ClusterObject[] => {
    const masters = nodes.filter((node) =>
      MASTER_LABELS.some((label) => label in fieldsAt(node, 'metadata', 'labels')),
    );
    const names = masters.flatMap((node) =>
      [...Object.keys(COMPONENT_OF), 'etcd'].map((program) => `${program}-${stringAt(node, 'metadata', 'name')}`),
    );
    return [
      ...named('ConfigMap', Object.keys(EMBEDDED)),
      ...(names.length === 0 ? [] : get({ resource: 'pods', namespace: 'kube-system', names })),
    ];
  };
  const objects = [...nodes, ...(modules.length > 0 ? ofDeckhouse() : ofKubeadm())];
  return {
    file: { name: `<${context}>`, content: objects.map((object) => JSON.stringify(object, undefined, 1)).join('\n') },
    forbidden,
  };
}

function isWrittenByPeople({ metadata }: ClusterObject): boolean {
  return fieldAt(metadata, 'labels', 'heritage') !== 'deckhouse';
}
