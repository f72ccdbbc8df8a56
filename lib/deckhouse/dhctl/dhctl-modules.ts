import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { renderedManifest, secretValuesOf } from '../../core/output/rendered';
import { isPlain } from '../../core/schema/type-guards';
import { hasPlaceholder, withPlaceholders } from '../../core/secrets/secret-value';
import { constructsBeside } from '../cluster-scope';
import { PlatformObject } from '../resources/platform-object';
import { PROVIDER_SECRET } from './provider-secret';
import type { WrittenDocument } from './written-document';
import { toDocument } from './written-document';

/** Built-in modules that an installation may need to finish. The bundle Minimal enables almost none of them. */
const ESSENTIAL =
  /^(?:global|deckhouse|(?:cni|cloud-provider)-.+|(?:control-plane|node|terraform)-manager|kube-(?:dns|proxy)|registry(?:-packages-proxy)?|chrony|priority-class)$/;
/** Other built-in modules that should have their settings from the start. */
const EARLY = ['admission-policy-engine', 'cert-manager', 'user-authn', 'user-authz'];

interface Module {
  /** Whether the manifests would come too late for it. */
  readonly isRequired: boolean;
  /** The objects that it depends on, also indirectly. */
  readonly dependencies: readonly ApiObject[];
  readonly document: WrittenDocument;
}

/**
 * The cluster's ModuleConfigs that dhctl creates, by name, but each after those that it depends on.
 *
 * dhctl creates those of built-in modules before Deckhouse starts. Any other has to pass Deckhouse's webhook, and dhctl never
 * gets past one that is rejected. Only the cluster knows what such a module needs, so it is left to the manifests.
 *
 * @param scope A construct of the cluster.
 */
export function modulesForDhctl(scope: IConstruct): readonly WrittenDocument[] {
  const objects = constructsBeside(scope).filter((c) => ApiObject.isApiObject(c));
  // In a hybrid cluster, the provider's module cannot start before the manifests have brought its Secret.
  const isHybrid = objects.some(({ kind, name }) => kind === 'Secret' && name === PROVIDER_SECRET.name);
  const modules = new Map(
    objects
      .filter(({ kind, apiGroup }) => kind === 'ModuleConfig' && apiGroup === 'deckhouse.io')
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map((object) => [object, isHybrid && object.name.startsWith('cloud-provider-') ? undefined : moduleOf(object)]),
  );
  const visited = new Set<ApiObject>();
  const afterDependencies = (object: ApiObject): readonly WrittenDocument[] => {
    const module = modules.get(object);
    if (module === undefined || visited.has(object)) return [];
    visited.add(object);
    const { isRequired, dependencies, document } = module;
    if (!isRequired && dependencies.some((other) => modules.get(other) === undefined)) return [];
    return [...dependencies.flatMap(afterDependencies), document];
  };
  return [...modules.keys()].flatMap(afterDependencies);
}

/** Undefined if the ModuleConfig is left to the manifests, whatever it depends on. */
function moduleOf(object: ApiObject): Module | undefined {
  const manifest = withPlaceholders(() => renderedManifest(object));
  // An object that cannot be rendered is reported separately.
  if (!isPlain(manifest) || !isPlain(manifest.spec)) return undefined;
  const { name } = object;
  // These two fields name objects that only the manifests have.
  const { updatePolicy, source, ...spec } = manifest.spec;
  // dhctl rejects a ModuleConfig without `enabled`, except `global`.
  if (typeof spec.enabled !== 'boolean' && name !== 'global') return undefined;
  // A disabled module needs nothing, and would otherwise start with its bundle.
  const isRequired = ESSENTIAL.test(name) || spec.enabled === false;
  const isEarly = EARLY.includes(name) && updatePolicy === undefined && source === undefined;
  if (!isRequired && !isEarly) return undefined;
  const document = documentOf(object, { ...manifest, spec }, secretValuesOf(manifest));
  return document && { isRequired, dependencies: dependenciesOf(object), document };
}

function documentOf(
  object: ApiObject,
  manifest: Readonly<Record<string, unknown>>,
  withValues: unknown,
): WrittenDocument | undefined {
  if (withValues !== undefined) return toDocument(manifest, withValues);
  if (PlatformObject.isPlatformObject(object)) return object._written(manifest);
  // An object from another library is skipped if it has secrets, because their source is unknown.
  return hasPlaceholder(JSON.stringify(manifest)) ? undefined : { secrets: [], render: () => manifest };
}

/** A dependency between two constructs holds for everything below them. */
function dependenciesOf(object: ApiObject): readonly ApiObject[] {
  const reached = new Set<IConstruct>([object]);
  for (const { node } of reached) {
    for (const target of node.scopes.flatMap(declaredDependencies)) {
      if (reached.has(target)) continue;
      for (const below of target.node.findAll()) reached.add(below);
    }
  }
  reached.delete(object);
  return [...reached].filter((c) => ApiObject.isApiObject(c));
}

function declaredDependencies({ node }: IConstruct): readonly IConstruct[] {
  try {
    return node.dependencies;
  } catch {
    // The app reports a dependency that is not a construct.
    return [];
  }
}
