import type { YandexPermanentNodeGroup } from 'kvorum/deckhouse';

import type { Program } from '../../cluster/changed-programs';
import type { InCloud } from '../../cluster/deployed-programs';
import { inCloud } from '../../cluster/deployed-programs';

export const MACHINE = { cores: 4, memory: 8192, imageID: 'old' };

/** A permanent group in Yandex Cloud. */
export function group(name: string, replicas: number, machine: object = {}): YandexPermanentNodeGroup {
  return { name, replicas, instanceClass: { ...MACHINE, ...machine } };
}

/** A cluster in Yandex Cloud with permanent groups. */
export function withGroups(
  nodeGroups: readonly YandexPermanentNodeGroup[],
  master: object = {},
  more: InCloud = {},
): Program {
  return inCloud({ ...more, cloud: { nodeGroups, masters: { instanceClass: { ...MACHINE, ...master } } } });
}
