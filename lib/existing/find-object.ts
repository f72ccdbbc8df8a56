import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { requireConstruct } from '../core/construct-path';
import { KvorumError, raise } from '../core/errors/error';
import { show } from '../core/errors/format';
import { formatNames } from '../deckhouse/rules/engine/listed';
import { EXISTING } from './codes';

/**
 * Finds an object below a construct, such as a cluster, so that you can patch it or depend on it.
 *
 * @param scope Where to look.
 * @param kind Its kind, for example `NodeGroup`.
 * @param name Its name.
 * @param namespace Needed only if several objects have this kind and name.
 * @throws KV9009 if there is none, or more than one.
 */
export function findObject(scope: IConstruct, kind: string, name: string, namespace?: string): ApiObject {
  const all = requireConstruct(scope)
    .node.findAll()
    .filter((one) => ApiObject.isApiObject(one));
  const ofKind = all.filter((one) => one.kind === kind);
  const found = ofKind.filter(
    (one) => one.name === name && (namespace === undefined || one.metadata.namespace === namespace),
  );
  if (found.length === 1) return found[0]!;
  const known =
    ofKind.length === 0
      ? all.map((one) => one.kind)
      : ofKind.map((one) => [one.name, one.metadata.namespace].filter(Boolean).join(' in '));
  const message = found.length === 0 ? 'there is no such object' : `there are ${found.length} such objects`;
  return raise(
    new KvorumError(EXISTING.noObject, scope, {
      message,
      given: `${show(kind)} ${show(name)}`,
      allowed: formatNames(new Set(known)),
    }),
  );
}

/** The path of a field, as a `JsonPatch` takes it. */
export function jsonPointer(keys: readonly string[]): string {
  return keys.map((key) => `/${key.replaceAll('~', '~0').replaceAll('/', '~1')}`).join('');
}
