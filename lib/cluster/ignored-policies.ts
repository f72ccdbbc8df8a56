import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { keyOfObject } from '../changes/lock/object-keys';
import type { Finding } from '../core/errors/finding';
import { asWarning } from '../core/errors/finding-type';
import { Findings } from '../core/errors/findings';
import { listItemsOf } from '../core/output/list-items';
import { renderedManifest } from '../core/output/rendered';
import { fieldAt, stringAt } from '../core/schema/fields-at';
import type { ClusterContext } from '../roles/cluster-context';
import type { DistributionPlan } from '../roles/plans';
import { constructsOf, markedClusterOf, markedClusters } from '../topology/cluster-mark';
import { CLUSTER } from './codes';

const MOST_NAMED = 5;

/** The images of controllers that enforce NetworkPolicies next to flannel. */
const ENFORCER = /image\\?"?: *\\?"?[^\s"]*(?:kube-network-policies|kube-router|calico\/node)/;

/**
 * Reports NetworkPolicies that flannel would ignore. Those that the cluster has already are only a warning, so that they
 * block no other change.
 */
export function watchIgnoredPolicies(
  { chart, deployed }: ClusterContext,
  { _flannel: flannel }: DistributionPlan,
): void {
  Findings.of(chart).addCheck((): readonly Finding[] => {
    const objects = objectsFor(chart);
    const policies = objects.flatMap((object) =>
      listOfKind(object, 'NetworkPolicy').map((manifest) => ({ object, manifest })),
    );
    const ignored = policies.filter(({ manifest }) => stringAt(manifest, 'apiVersion') === 'networking.k8s.io/v1');
    if (ignored.length === 0 || !ignoresPolicies(flannel, objects)) return [];
    // The lock does not have the objects of charts next to the cluster.
    const isNew = ({ object, manifest }: (typeof ignored)[number]): boolean =>
      deployed === undefined ||
      (markedClusterOf(object) === chart && !Object.hasOwn(deployed.objects, keyOfObject(manifest)));
    return [...Map.groupBy(ignored, isNew)].map(([areNew, group]) => {
      const names = group.slice(0, MOST_NAMED).map(({ manifest }) => keyOfObject(manifest));
      const more = group.length > MOST_NAMED ? ` and ${group.length - MOST_NAMED} more` : '';
      const details = {
        message: 'flannel does not enforce NetworkPolicies, so these isolate nothing',
        given: `${names.join(', ')}${more}`,
        allowed: 'a Pod network that enforces them, such as Cilium or Calico',
      };
      return { type: areNew ? CLUSTER.ignoredPolicies : asWarning(CLUSTER.ignoredPolicies), scope: chart, details };
    });
  });
}

/** If a program has one cluster, its other charts are meant for that cluster too. */
function objectsFor(cluster: IConstruct): readonly ApiObject[] {
  const { root } = cluster.node;
  const constructs = markedClusters(root).length === 1 ? root.node.findAll() : constructsOf(cluster);
  return constructs.filter((construct) => ApiObject.isApiObject(construct));
}

/** The manifests of a kind that a construct writes: its own, or the items of its list. */
function listOfKind(object: ApiObject, kind: string): readonly unknown[] {
  if (![kind, `${kind}List`, 'List'].includes(object.kind)) return [];
  const manifest = renderedManifest(object);
  return (listItemsOf(manifest) ?? [manifest]).filter((one) => stringAt(one, 'kind') === kind);
}

function ignoresPolicies(flannel: DistributionPlan['_flannel'], objects: readonly ApiObject[]): boolean {
  const ofKind = (kind: string): readonly unknown[] => objects.flatMap((object) => listOfKind(object, kind));
  const modules = ofKind('ModuleConfig').flatMap((one) =>
    fieldAt(one, 'spec', 'enabled') === true ? (stringAt(one, 'metadata', 'name') ?? []) : [],
  );
  if (flannel === undefined && !modules.includes('cni-flannel')) return false;
  return !modules.includes('network-policy-engine') && !ENFORCER.test(JSON.stringify([flannel, ofKind('DaemonSet')]));
}
