import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { renderedManifest } from '../../core/output/rendered';
import { isPlain } from '../../core/schema/type-guards';
import { hasPlaceholder, withPlaceholders } from '../../core/secrets/secret-value';
import { constructsBeside } from '../cluster-scope';
import { PlatformObject } from '../resources/platform-object';
import type { WrittenDocument } from './written-document';

interface Module {
  readonly name: string;
  readonly document: WrittenDocument;
}

/**
 * The cluster's ModuleConfigs that dhctl creates before Deckhouse starts, by name.
 *
 * dhctl rejects a ModuleConfig without `enabled`, except `global`, so those are applied later with kubectl.
 *
 * @param scope A construct of the cluster.
 */
export function modulesForDhctl(scope: IConstruct): readonly WrittenDocument[] {
  return constructsBeside(scope)
    .filter((c) => ApiObject.isApiObject(c))
    .filter(({ kind, apiGroup }) => kind === 'ModuleConfig' && apiGroup === 'deckhouse.io')
    .flatMap((object) => moduleOf(object) ?? [])
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ document }) => document);
}

function moduleOf(object: ApiObject): Module | undefined {
  const manifest = withPlaceholders(() => renderedManifest(object));
  // An object that cannot be rendered is reported separately.
  if (!isPlain(manifest) || !isPlain(manifest.spec)) return undefined;
  const { name } = object;
  if (typeof manifest.spec.enabled !== 'boolean' && name !== 'global') return undefined;
  if (PlatformObject.isPlatformObject(object)) return { name, document: object._written(manifest) };
  // An object from another library is skipped if it has secrets, because their source is unknown.
  return hasPlaceholder(JSON.stringify(manifest))
    ? undefined
    : { name, document: { secrets: [], render: () => manifest } };
}
