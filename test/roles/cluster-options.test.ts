import { Deckhouse, DeckhouseRelease } from '../../lib/deckhouse';
import type { ClusterOption } from '../../lib/roles';
import { OPTION_SERVED_BY } from '../../lib/roles/cluster-options';
import { kubeadm } from '../kubeadm/clusters';

it.each([new Deckhouse({ release: DeckhouseRelease.V1_76 }), kubeadm()])(
  'the option table matches what $name supports',
  ({ name, serves }) => {
    const served = (Object.keys(OPTION_SERVED_BY) as ClusterOption[]).filter((o) => OPTION_SERVED_BY[o].includes(name));
    expect(served.sort()).toEqual([...serves].sort());
  },
);
