import type { GivenProp } from '../core/errors/given-props';

const settings = (construct: string, prop: string): readonly GivenProp[] => [
  { construct, property: 'settings', prop },
  { construct: `${construct}/Resource`, property: 'spec.settings', prop },
];

/** The constructs of a Deckhouse cluster whose properties come from the program's props. */
export const GIVEN_PROPS: readonly GivenProp[] = [
  {
    construct: 'control-plane-manager/Resource',
    property: 'spec.settings.etcd.backup.cronSchedule',
    prop: 'etcd.backup.schedule',
  },
  {
    construct: 'control-plane-manager/Resource',
    property: 'spec.settings.etcd.backup.hostPath',
    prop: 'etcd.backup.hostPath',
  },
  ...settings('control-plane-manager', 'distribution.controlPlaneManager'),
  ...settings('global', 'distribution.global'),
  ...settings('node-manager', 'distribution.nodeManager'),
  { construct: 'master', property: '', prop: 'distribution.masters' },
  { construct: 'master/Resource', property: 'spec.nodeTemplate', prop: 'distribution.masters' },
  { construct: 'master/Resource', property: 'spec', prop: 'distribution.masters' },
  { construct: 'dhctl/ClusterConfiguration', property: '', prop: 'distribution.install' },
  { construct: 'dhctl/InitConfiguration', property: '', prop: 'distribution.init' },
  {
    construct: 'dhctl/StaticClusterConfiguration',
    property: 'internalNetworkCIDRs',
    prop: 'distribution.internalNetworkCIDRs',
  },
];
