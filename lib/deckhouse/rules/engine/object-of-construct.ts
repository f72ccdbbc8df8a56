import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { renderedManifest } from '../../../core/output/rendered';
import { snapshot } from '../../../core/schema/snapshot';
import { isPlain } from '../../../core/schema/type-guards';
import type { FieldValues } from '../../kinds/kind';
import { DeckhouseRelease } from '../../release';
import { objectView } from './object-view';
import type { RenderedObject } from './rendered-object';
import { isOfDeckhouse } from './rendered-object';

/** A construct that creates a Deckhouse object or document. */
export interface Rendering {
  /** @internal */
  readonly _document: () => Readonly<Record<string, unknown>>;
}

/** A construct's object as a rule sees it, or undefined when it does not create one. */
export function renderedObjectOf(scope: IConstruct): RenderedObject<FieldValues> | undefined {
  const document = (scope as Partial<Rendering>)._document;
  const manifest: unknown =
    typeof document === 'function'
      ? document.call(scope)
      : ApiObject.isApiObject(scope)
        ? renderedManifest(scope)
        : undefined;
  if (!isPlain(manifest)) return undefined;
  const own = isOwn(scope);
  // A patch can set a field to null after rendering has dropped nulls. Such a field counts as absent.
  const present =
    own || isOfDeckhouse({ own, manifest }) ? (snapshot(manifest, scope.node.path) as typeof manifest) : manifest;
  const release = own ? scope.release : (DeckhouseRelease.find(scope) ?? DeckhouseRelease.DEFAULT);
  return { ...objectView(present, release), scope, own, manifest: present };
}

function isOwn(scope: IConstruct): scope is IConstruct & { readonly release: DeckhouseRelease } {
  const { _check, release } = scope as { readonly _check?: unknown; readonly release?: unknown };
  return typeof _check === 'function' && DeckhouseRelease.isDeckhouseRelease(release);
}
