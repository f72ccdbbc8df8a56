/**
 * The format version of the state that script runs leave for later runs. State without a version is format 1. Increase
 * it when a step interprets existing state differently, and make that step support both formats.
 *
 * The version is stored as a first line, `format 1`: in the journal next to a script, in `~/.kvorum/addresses/CLUSTER`,
 * and in a file named `format` in a host's `/var/lib/kvorum` and in each folder of `~/.kvorum/backups/CLUSTER`.
 */
export const FORMAT = 1;
