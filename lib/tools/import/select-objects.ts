import { AUDIT_IDENTITY } from '../../existing/deckhouse-object';
import type { Inventory } from '../../existing/inventory';
import { isControlPlanePod } from '../../existing/repeated-objects';
import type { SourceObject } from '../../existing/source-object';
import { isState } from './other-objects';
import type { RenderedObjects, RenderingTool, RenderingTools } from './rendering-tools';

// These belong to applications, and get their namespace from the tool that renders them.
const NAMESPACED_KINDS = [
  'DexAuthenticator',
  'DexClient',
  'AuthorizationRule',
  'PodLoggingConfig',
  'SecurityPolicyException',
  'SecretsStoreImport',
];

/** Removes the workloads that other tools render from an inventory. Control plane and Deckhouse objects stay in it. */
export function removeRenderedWorkloads(inventory: Inventory, tools: RenderingTools): RenderedObjects {
  const workloads = new Map<SourceObject, RenderingTool>();
  const shared = new Map<SourceObject, RenderingTool>();
  for (const object of inventory.objects) {
    const tool = describesControlPlane(object) ? undefined : tools.ofObject(object);
    if (tool !== undefined) (isPlatformObject(object) ? shared : workloads).set(object, tool);
  }
  inventory.keepOnly(inventory.objects.filter((object) => !workloads.has(object)));
  return { workloads, shared };
}

function describesControlPlane(object: SourceObject): boolean {
  if (!object.isConfiguration) return isState(object) || isControlPlanePod(object);
  return /(?:\.k8s|deckhouse)\.io$/.test(object.group) && object.group !== 'kustomize.config.k8s.io';
}

function isPlatformObject({ group, kind, namespace, identity }: SourceObject): boolean {
  return (
    identity === AUDIT_IDENTITY ||
    (group === 'deckhouse.io' && namespace === undefined && !NAMESPACED_KINDS.includes(kind))
  );
}
