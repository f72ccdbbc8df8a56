/** The checks that `apply.sh` runs before it changes a host. */
export const HOST_CHECKS = ['system', 'address', 'interface', 'ports', 'clock'] as const;

/** The name of a check that `apply.sh` runs before it changes a host. */
export type HostCheck = (typeof HOST_CHECKS)[number];
