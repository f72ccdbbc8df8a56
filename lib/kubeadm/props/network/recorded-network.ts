import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import { digestsIn } from '../../../changes/lock/contents';
import { keyOfObject } from '../../../changes/lock/object-keys';
import { FILE } from '../../../changes/lock/tracked-fields';
import { onceFor } from '../../../core/once-for';
import { YamlError } from '../../../yaml/error';
import { readObjects } from '../../../yaml/kubernetes/objects';
import type { ClusterNetwork } from './cluster-network';

/** A Pod network as the lock stores it. A manifest that kubectl cannot read has no objects. */
export const recordedNetwork = onceFor(({ path, text = '' }: ClusterNetwork): NonNullable<ClusterRecord['network']> => {
  if (path !== undefined) return { [`${FILE}/${path}`]: {} };
  try {
    return Object.fromEntries(readObjects(text).map((object) => [keyOfObject(object), digestsIn(object)]));
  } catch (e) {
    if (e instanceof YamlError) return {};
    throw e;
  }
});
