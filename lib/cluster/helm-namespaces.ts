import type { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { sourceOf } from '../app/synth/lists';
import { CLUSTER_SCOPED_KINDS } from '../changes/lock/cluster-scoped-kinds';
import type { Finding } from '../core/errors/finding';
import { Findings } from '../core/errors/findings';
import { fieldAt, itemsAt, stringAt } from '../core/schema/fields-at';
import { constructsOf } from '../topology/cluster-mark';
import { CLUSTER } from './codes';
import { writtenObjects } from './written-objects';

const MOST_NAMED = 5;

/** Reports objects that miss the namespace of their Helm release. `helm install` would add it, but `helm template` does not. */
export function watchHelmNamespaces(cluster: Chart): void {
  Findings.of(cluster).addCheck(() => {
    if (!constructsOf(cluster).some(isHelm)) return [];
    const releases = Map.groupBy(writtenObjects(cluster), ({ object, chart }) => sourceOf(object ?? chart));
    return [...releases].flatMap(([scope, objects]): readonly Finding[] => {
      const message = isHelm(scope) ? describeMisplaced(objects.map(({ manifest }) => manifest)) : undefined;
      return message === undefined ? [] : [{ type: CLUSTER.missesReleaseNamespace, scope, details: { message } }];
    });
  });
}

/** It may come from another copy of cdk8s. */
function isHelm(construct: IConstruct): boolean {
  return 'releaseName' in construct && 'apiObjects' in construct;
}

function describeMisplaced(manifests: readonly unknown[]): string | undefined {
  const scopes = new Map(
    manifests.map((crd) => [fieldAt(crd, 'spec', 'names', 'kind'), stringAt(crd, 'spec', 'scope')] as const),
  );
  const unplaced = manifests.filter((manifest) => {
    const kind = stringAt(manifest, 'kind') ?? '';
    const isGlobal = CLUSTER_SCOPED_KINDS.has(kind) || (scopes.get(kind) ?? kind).startsWith('Cluster');
    return !isGlobal && namespaceOf(manifest) === undefined;
  });
  if (unplaced.length === 0) return describeUnboundAccount(manifests);
  const names = unplaced.slice(0, MOST_NAMED).map((one) => `${stringAt(one, 'kind')} ${nameOf(one)}`);
  const more = unplaced.length > MOST_NAMED ? ` and ${unplaced.length - MOST_NAMED} more` : '';
  return `no namespace is set for ${names.join(', ')}${more}, so the kube context decides it`;
}

/** `Helm` does not keep its props, but a binding shows the namespace that the chart was rendered for. */
function describeUnboundAccount(manifests: readonly unknown[]): string | undefined {
  const isAccount = (one: unknown): boolean => fieldAt(one, 'kind') === 'ServiceAccount';
  const subjects = manifests.flatMap((manifest) => itemsAt(manifest, 'subjects')).filter(isAccount);
  const bound = Map.groupBy(subjects, (subject) => stringAt(subject, 'name'));
  for (const account of manifests.filter(isAccount)) {
    const expected = bound.get(nameOf(account))?.map((subject) => stringAt(subject, 'namespace')) ?? [];
    if (expected.length === 0 || expected.some((one) => one === undefined || one === namespaceOf(account))) continue;
    return `ServiceAccount ${nameOf(account)} goes to ${namespaceOf(account)}, but its binding names ${expected[0]}`;
  }
  return undefined;
}

function nameOf(manifest: unknown): string | undefined {
  return stringAt(manifest, 'metadata', 'name');
}

function namespaceOf(manifest: unknown): string | undefined {
  return stringAt(manifest, 'metadata', 'namespace');
}
