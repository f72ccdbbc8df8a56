import type { ClusterRecord } from '../../../changes/lock/cluster-record';
import { digestsIn } from '../../../changes/lock/contents';
import { keyOfObject } from '../../../changes/lock/object-keys';
import type { ShownValues } from '../../../changes/lock/shown-values';
import { imagesIn } from '../../../changes/lock/shown-values';
import { FILE } from '../../../changes/lock/tracked-fields';
import { onceFor } from '../../../core/once-for';
import type { ClusterNetwork } from './cluster-network';
import { networkObjects } from './objects';

/** A Pod network as the lock stores it. */
export const recordedNetwork = onceFor((network: ClusterNetwork): NonNullable<ClusterRecord['network']> => {
  if (network.path !== undefined) return { [`${FILE}/${network.path}`]: {} };
  return Object.fromEntries(networkObjects(network).map((object) => [keyOfObject(object), digestsIn(object)]));
});

/** The images of a Pod network, for the rows of a plan. */
export const networkImages = onceFor((network: ClusterNetwork): readonly ShownValues[] =>
  network.path === undefined ? networkObjects(network).map((object) => ({ images: imagesIn(object) })) : [],
);
