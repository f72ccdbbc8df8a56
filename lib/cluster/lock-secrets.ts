import { ApiObject } from 'cdk8s';
import type { IConstruct } from 'constructs';

import { objectWith } from '../changes/compare/secret-values';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import { isSameOrItsDigest } from '../changes/lock/contents';
import { isSame } from '../changes/lock/lock-text';
import { keyOfObject, kindOf, splitFieldKey } from '../changes/lock/object-keys';
import { CORE } from '../core/errors/codes';
import type { Finding } from '../core/errors/finding';
import type { Fields } from '../core/schema/fields-at';
import { findPlainSecrets, rejectPlainSecrets } from '../core/secrets/plain-secrets';
import { setLockQuery } from '../core/secrets/secret-file-history';
import { PLAIN_PLACEHOLDER } from '../core/secrets/secret-value';
import { mapLeaves } from '../core/secrets/secrets-in-object';
import type { ClusterDescription } from '../roles/cluster-description';
import { digest, recordedKey } from './recorded-output';

/** Lets the synth tell the objects that are new, or in a secret file already, from those that would move there. */
export function watchSecretFile(cluster: IConstruct, deployed: ClusterRecord): void {
  const listed = new Set(deployed.secretObjects);
  // A lock that has a List does not name the objects in it.
  const hasLists = Object.keys(deployed.objects).some((key) => kindOf(key).endsWith('List'));
  setLockQuery(cluster, (scope, manifest) => {
    const keys = [keyOfObject(manifest), ...(ApiObject.isApiObject(scope) ? [recordedKey(scope)] : [])];
    const key = keys.find((one) => Object.hasOwn(deployed.objects, one));
    if (key === undefined) return hasLists;
    return !listed.has(key) && !hasPlaceholders(deployed, key, manifest as Fields);
  });
}

/** Whether an object was recorded with placeholders for whole strings, and therefore was in a secret file. */
function hasPlaceholders({ objects, contents }: ClusterRecord, key: string, manifest: Fields): boolean {
  if (Object.values(contents?.[key] ?? {}).some((value) => isSameOrItsDigest(value, PLAIN_PLACEHOLDER))) return true;
  const hidden = mapLeaves(manifest, undefined, ({ value }) =>
    String(value).includes(PLAIN_PLACEHOLDER) ? PLAIN_PLACEHOLDER : value,
  );
  return objects[key] === digest(hidden);
}

/** A warning for each secret that the lock file has in plain text. */
export function findLeakedSecrets(
  scope: IConstruct,
  deployed: ClusterRecord,
  wanted: ClusterRecord,
): readonly Finding[] {
  return (deployed.leaked ?? []).flatMap((place) => {
    const [object = '', property] = splitFieldKey(place);
    // Only a false alarm is recorded as it was.
    const [before, after] = [deployed, wanted].map(({ objects, fields }) => objects[object] ?? fields[place]?.value);
    if (after !== undefined && isSame(before, after)) return [];
    const message = `an earlier release wrote a secret of ${object} to the lock, in plain text`;
    return [{ type: CORE.leakedSecret, scope, details: { message, property } }];
  });
}

/**
 * Rejects the secrets in settings that are not objects, such as kubeadm's. The lock and the runbooks need them in full.
 *
 * @returns The false alarms.
 */
export function checkRecordedSettings(
  cluster: IConstruct,
  descriptions: readonly ClusterDescription[],
): readonly Finding[] {
  const found = descriptions
    .flatMap(({ fields = {} }) => Object.entries(fields))
    .flatMap(([key, { value }]) => {
      const [owner = '', property = ''] = splitFieldKey(key);
      return owner.includes('/') ? [] : [findPlainSecrets(objectWith(owner, property, value), cluster)];
    });
  const fix =
    'remove it, and rotate it if it was committed; on kubeadm, move it to a file or a kubeadm patch on the masters';
  return rejectPlainSecrets(found, 'the lock would record it in plain text', fix);
}
