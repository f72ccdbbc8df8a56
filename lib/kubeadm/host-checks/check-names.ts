/** The checks that `apply.sh` runs before it changes a host. */
export const HOST_CHECKS = [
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
] as const;

/** The name of a check that `apply.sh` runs before it changes a host. */
export type HostCheck = (typeof HOST_CHECKS)[number];
