import { BashFile } from '../../../runbooks/bash-file';
import { CERTIFICATES } from '../../../runbooks/certificates-folder';
import { SEEDS, STATE } from '../../facts/paths';
import source from './compare.sh';

const BASH = new BashFile(source);

/** The file in a cluster's output from which runbooks read the certificates of its CAs. */
export const CA_LIST_FILE = 'ca-certificates';

/**
 * The file that a host has while a delivery is unfinished. It says `written` until the host has restarted what reads the
 * certificates, and on a master `restarted` until the Pods have, too. After `written`, lines `until SECONDS` say when the replaced
 * certificates expire. A file of 0.5.0 says `expired` instead.
 */
export const DELIVERY_MARK = `${STATE}/ca-delivery`;

function define(...names: readonly string[]): string {
  return names.map((name) => BASH.definition(name, { seeds: SEEDS, pki: CERTIFICATES })).join('\n');
}

/** Shell functions for a host that compare its CAs with those in the variable `ca_certificates`. */
export const COMPARE_CAS = define('certificate_of', 'describe_ca', 'compare_cas');

/** Shell functions for a master that compare the CA in the ConfigMap cluster-info with its own. */
export const COMPARE_CLUSTER_INFO = define('has_old_ca', 'read_cluster_info');
