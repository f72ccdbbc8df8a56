import type { FindingType } from '../../core/errors/finding-type';
import { asWarning } from '../../core/errors/finding-type';
import { USER_LISTS_NO_GROUPS } from './access';
import { REGISTRY_HAS_CREDENTIALS } from './cluster-registry';
import { STATIC_CLUSTER_HAS_A_CNI, STATIC_CLUSTER_NAMES_ITS_CNI } from './cni';
import { CLUSTER_HAS_A_WORKER, DHCTL_REACHES_THE_MASTERS } from './whole-install';
import { ZONES_TAKE_MACHINES } from './yandex/configuration';
import { GROUPS_CAN_GROW } from './yandex/offers';

/** What stops an installation halfway, or leaves it without backups. A cluster that exists may have got past it. */
const BREAK_AN_INSTALLATION = [
  STATIC_CLUSTER_HAS_A_CNI,
  STATIC_CLUSTER_NAMES_ITS_CNI,
  CLUSTER_HAS_A_WORKER,
  DHCTL_REACHES_THE_MASTERS,
  ZONES_TAKE_MACHINES,
  GROUPS_CAN_GROW,
  REGISTRY_HAS_CREDENTIALS,
  USER_LISTS_NO_GROUPS,
].map(({ finding }) => finding);

/** The type that a finding has for objects that are not known to be for a new cluster. */
export function unlessNew(type: FindingType): FindingType {
  return BREAK_AN_INSTALLATION.includes(type) ? asWarning(type) : type;
}
