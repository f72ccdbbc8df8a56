// Rules are listed here and do not register themselves, so a program that imports a single class gets all of them.
import * as access from './access';
import * as audit from './audit';
import * as clusterFiles from './cluster-files';
import * as clusterRegistry from './cluster-registry';
import * as cni from './cni';
import type { ObjectRule, TreeRule } from './engine/rule';
import { isRule } from './engine/rule';
import * as hostAddresses from './host-addresses';
import * as moduleChoice from './module-choice';
import * as moduleSettings from './module-settings';
import * as modules from './modules';
import * as modulesTree from './modules-tree';
import * as cloudProvider from './nodes/cloud-provider';
import * as masterGroup from './nodes/master-group';
import * as nodeConfiguration from './nodes/node-configuration';
import * as nodeGroup from './nodes/node-group';
import * as nodeGroupNode from './nodes/node-group-node';
import * as nodeGroupTree from './nodes/node-group-tree';
import * as nodeRoles from './nodes/node-roles';
import * as quorum from './nodes/quorum';
import * as staticInstances from './nodes/static-instances';
import * as ownership from './ownership';
import * as releases from './releases';
import * as scheduler from './scheduler';
import * as scheduling from './scheduling';
import * as wholeInstall from './whole-install';
import * as windows from './windows';
import * as yandex from './yandex/configuration';
import * as yandexMachines from './yandex/machines';
import * as yandexMigration from './yandex/migration';
import * as yandexOffers from './yandex/offers';

// Every rule exported from these files is included: a new rule needs no change here, and a new file needs one line.
const FILES = [
  access,
  audit,
  cloudProvider,
  clusterFiles,
  clusterRegistry,
  cni,
  hostAddresses,
  masterGroup,
  moduleChoice,
  moduleSettings,
  modules,
  modulesTree,
  nodeConfiguration,
  nodeGroup,
  nodeGroupNode,
  nodeGroupTree,
  nodeRoles,
  ownership,
  quorum,
  releases,
  scheduler,
  scheduling,
  staticInstances,
  wholeInstall,
  windows,
  yandex,
  yandexMachines,
  yandexMigration,
  yandexOffers,
];
const RULES: readonly (ObjectRule | TreeRule)[] = FILES.flatMap((file) => Object.values<unknown>(file)).filter(isRule);

/** All rules about a single object. */
export const OBJECT_RULES: readonly ObjectRule[] = RULES.filter((rule): rule is ObjectRule => 'kinds' in rule);

/** All rules over all objects of a cluster. */
export const TREE_RULES: readonly TreeRule[] = RULES.filter((rule): rule is TreeRule => !('kinds' in rule));
