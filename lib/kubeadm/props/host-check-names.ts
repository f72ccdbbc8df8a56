/** The name of a check that `apply.sh` runs before it changes a host. */
export type HostCheck =
  | 'system'
  | 'cpu'
  | 'memory'
  | 'cgroups'
  | 'clock'
  | 'address'
  | 'interface'
  | 'virtual-ip'
  | 'ports'
  | 'firewall'
  | 'registry'
  | 'downloads'
  | 'apt'
  | 'docker'
  | 'containerd'
  | 'leftovers'
  | 'sysctl';

/** All of them. */
export const HOST_CHECKS: readonly HostCheck[] = [
  'system',
  'cpu',
  'memory',
  'cgroups',
  'clock',
  'address',
  'interface',
  'virtual-ip',
  'ports',
  'firewall',
  'registry',
  'downloads',
  'apt',
  'docker',
  'containerd',
  'leftovers',
  'sysctl',
];
