// How the objects of a running cluster are checked differently from files.
import type { Diagnostic } from '../../core/errors/diagnostic';
import { toYaml } from '../../core/output/yaml';
import { fieldsAt, omitKeys } from '../../core/schema/fields-at';
import { PROVIDER_IS_CONFIGURED, PROVIDER_IS_IN_THE_FILE } from '../../deckhouse/rules/cluster-files';
import { REGISTRY_FITS_THE_CLUSTER } from '../../deckhouse/rules/cluster-registry';
import { STATIC_CLUSTER_HAS_A_CNI, STATIC_CLUSTER_NAMES_ITS_CNI } from '../../deckhouse/rules/cni';
import { LOSS_IS_MEANT, SWITCHING_OFF_IS_CONFIRMED } from '../../deckhouse/rules/module-choice';
import { PATCH_HAS_THE_SETTING } from '../../deckhouse/rules/module-settings';
import { CONVERGER_IS_LEFT_TO_RUNBOOKS, ENCRYPTION_IS_MEANT } from '../../deckhouse/rules/modules';
import { NETWORKS_ARE_SET_ONCE } from '../../deckhouse/rules/releases';
import { KEY_IS_NOT_IN_THE_PROGRAM } from '../../deckhouse/rules/yandex/configuration';
import { EXISTING } from '../codes';
import { missingObjects } from '../deckhouse-object';
import type { InputFile } from '../input-files';
import { Inventory } from '../inventory';
import type { SourceObject } from '../source-object';
import type { FilePlace } from '../source-text';

/** Rules about what is in Git, what dhctl needs for an installation, and changes that have yet to be applied. */
const ONLY_FOR_FILES = [
  ...[KEY_IS_NOT_IN_THE_PROGRAM, CONVERGER_IS_LEFT_TO_RUNBOOKS],
  ...[PROVIDER_IS_CONFIGURED, PROVIDER_IS_IN_THE_FILE, REGISTRY_FITS_THE_CLUSTER],
  ...[STATIC_CLUSTER_HAS_A_CNI, STATIC_CLUSTER_NAMES_ITS_CNI, PATCH_HAS_THE_SETTING, NETWORKS_ARE_SET_ONCE],
  ...[SWITCHING_OFF_IS_CONFIRMED, LOSS_IS_MEANT, ENCRYPTION_IS_MEANT],
].map(({ finding }) => finding.code);

/** Splits a cluster's objects into YAML files such as `<prod>/NodeGroup/web`, so that each position names its object. */
export function splitLiveObjects(dump: InputFile): readonly InputFile[] {
  const inventory = new Inventory([dump]);
  // Splitting would drop what cannot be read, together with its error.
  if (inventory.problems.some(({ type, file }) => type.level === 'error' && file.outer === undefined))
    return [{ ...dump, isLive: true }];
  const objects = inventory.objects.filter(({ file }) => file.outer === undefined);
  return objects.map(({ identity, whole }) => ({
    name: `${dump.name}/${identity}`,
    content: toYaml({ ...whole, metadata: omitKeys(fieldsAt(whole, 'metadata'), 'managedFields') }),
    isLive: true,
  }));
}

/** Whether an object or a problem is in the running cluster. */
export function isLive({ file }: Pick<FilePlace, 'file'>): boolean {
  return (file.outer?.file ?? file).input.isLive === true;
}

/** Whether a problem is in the running cluster, but would only matter in a file. */
export function isOnlyForFiles(problem: Diagnostic<FilePlace>): boolean {
  return isLive(problem) && (problem.type === EXISTING.plainSecret || ONLY_FOR_FILES.includes(problem.type.code));
}

/** The objects that live ones refer to, and that may not have been read. Only the NodeGroups are always complete. */
export function unreadReferences(objects: readonly SourceObject[]): readonly string[] {
  const ofCluster = new Set(missingObjects(objects.filter(isLive)));
  return missingObjects(objects).filter((identity) => ofCluster.has(identity) && !identity.startsWith('NodeGroup/'));
}
