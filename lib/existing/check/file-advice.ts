import type { Diagnostic } from '../../core/errors/diagnostic';
import { ENABLED_POLICY_EXISTS, POLICY_IS_ENABLED } from '../../deckhouse/rules/audit';
import { PROVIDER_IS_CONFIGURED, PROVIDER_IS_IN_THE_FILE } from '../../deckhouse/rules/cluster-files';
import { STATIC_CLUSTER_HAS_A_CNI, STATIC_CLUSTER_NAMES_ITS_CNI } from '../../deckhouse/rules/cni';
import type { Rule } from '../../deckhouse/rules/engine/rule';
import { SETTINGS_ARE_OF_THE_NEWEST_VERSION } from '../../deckhouse/rules/modules';
import { GROUPS_OF_CONFIGURATION_EXIST, SELECTED_GROUPS_EXIST } from '../../deckhouse/rules/nodes/node-configuration';
import { INSTANCE_CLASS_EXISTS } from '../../deckhouse/rules/nodes/node-group-tree';
import { CREDENTIALS_EXIST } from '../../deckhouse/rules/nodes/static-instances';
import { CONTROLLERS_OWN_THEIR_OBJECTS } from '../../deckhouse/rules/ownership';
import { CLUSTER_HAS_A_RELEASE_CHANNEL, CLUSTER_HAS_A_WORKER } from '../../deckhouse/rules/whole-install';
import { KEY_IS_NOT_IN_THE_PROGRAM } from '../../deckhouse/rules/yandex/configuration';
import { MIGRATED_GROUPS_KEEP_MACHINES, YANDEX_HAS_MOVED } from '../../deckhouse/rules/yandex/migration';
import { withAcknowledgeHint } from '../../deckhouse/unknown-fields';

type Advice = readonly [rules: readonly Rule[], fix: string];

const ON_MISSING_OBJECTS: readonly Advice[] = [
  [
    [
      ENABLED_POLICY_EXISTS,
      POLICY_IS_ENABLED,
      GROUPS_OF_CONFIGURATION_EXIST,
      SELECTED_GROUPS_EXIST,
      INSTANCE_CLASS_EXISTS,
      CREDENTIALS_EXIST,
    ],
    'correct or add the object that is missing; if only the cluster has it, pass --exists KIND/NAME',
  ],
  [
    [STATIC_CLUSTER_HAS_A_CNI, STATIC_CLUSTER_NAMES_ITS_CNI],
    'add the ModuleConfig cni-cilium with enabled: true; if only the cluster has it, pass --exists ModuleConfig/cni-cilium',
  ],
  [
    [PROVIDER_IS_CONFIGURED, PROVIDER_IS_IN_THE_FILE],
    "add the provider's cluster configuration, or also check the file that has it",
  ],
];
const ADVICE: readonly Advice[] = [
  ...ON_MISSING_OBJECTS,
  [[SETTINGS_ARE_OF_THE_NEWEST_VERSION], 'convert the settings to the allowed version, and set spec.version to it'],
  [[CONTROLLERS_OWN_THEIR_OBJECTS], 'remove the object from the files'],
  [[CLUSTER_HAS_A_RELEASE_CHANNEL], 'set releaseChannel in the ModuleConfig deckhouse'],
  [[CLUSTER_HAS_A_WORKER], 'add a NodeGroup with at least one worker'],
  [[KEY_IS_NOT_IN_THE_PROGRAM], 'keep the key out of Git, and fill it in when you run dhctl'],
  [[YANDEX_HAS_MOVED], 'install 1.77 and update; in a cluster on 1.78, apply the prepared objects'],
  [[MIGRATED_GROUPS_KEEP_MACHINES], 'copy cloudInstances of each group from the objects that Deckhouse has prepared'],
];

/** Replaces a fix that names constructs or props with one for people who have only files. */
export function withFileAdvice<T extends Diagnostic>(found: T): T {
  const fix = findFix(ADVICE, found);
  return fix === undefined ? withAcknowledgeHint(found, 'check') : { ...found, details: { ...found.details, fix } };
}

/** Whether a problem is that the files lack an object. */
export function isAboutMissingObject(found: Diagnostic): boolean {
  return findFix(ON_MISSING_OBJECTS, found) !== undefined;
}

function findFix(advice: readonly Advice[], { type }: Diagnostic): string | undefined {
  return advice.find(([rules]) => rules.some(({ finding }) => finding.code === type.code))?.[1];
}
