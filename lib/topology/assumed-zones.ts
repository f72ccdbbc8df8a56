/**
 * The file in a cluster's folder with the zones that it gets by default, one on each line. It exists only while the
 * program names none and the lock does not have the cluster, which may still be running in other zones.
 */
export const ASSUMED_ZONES_FILE = 'assumed-zones.txt';
