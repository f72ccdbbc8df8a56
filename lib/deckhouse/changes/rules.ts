import { SCALE_MASTERS } from '../../changes/compare/changed-masters';
import type { PlatformRules } from '../../changes/compare/platform-rules';
import { isWithin } from '../../changes/lock/contents';
import { MISSING_MODULE_DEPENDENCY } from '../modules/missing-dependency';
import { PROTECTED_KINDS } from '../resources/prune-protection';
import { reviseAuditRow } from './audit-row';
import { delivery } from './delivery';
import { DECKHOUSE_EFFECTS } from './extra-field-effects';
import { ADOPT_NODES, diffHosts, REMOVE_NODES } from './host-rows';
import { reviseMigrationRow } from './migrated-groups';
import { compareNodeNetwork } from './node-network';
import { objectVerdict } from './object-effects';
import { presenceEffect } from './presence-effects';
import { listRegroupedNodes } from './regrouped-nodes';
import { reviseFields } from './revise-fields';
import { changesGuardedHosts } from './shrinking-groups';
import { listShrunkenGroups } from './wiped-nodes';

/** How Deckhouse reacts to changes. */
export const DECKHOUSE_RULES = {
  fieldEffects: DECKHOUSE_EFFECTS,
  // `master` and `node` hold the zones of the machines that dhctl creates.
  hostKinds: ['StaticInstance', 'master', 'node'],
  neverPruned: PROTECTED_KINDS,
  // An adopted node can be a master or a worker.
  sharedHolds: { [ADOPT_NODES]: [SCALE_MASTERS, REMOVE_NODES] },
  // The control plane grows after its machines exist, and shrinks before they are removed.
  applyOrder: ['ModuleConfig', 'StaticInstance', 'NodeGroup'],
  diffHosts,
  changesGuardedHosts,
  diffObjects: (records) => {
    const regrouped = listRegroupedNodes(records);
    return [...regrouped, ...listShrunkenGroups(records, regrouped)];
  },
  reviseFields: (rows, records) => reviseFields(rows, records).map((row) => reviseMigrationRow(row, records)),
  // dhctl's file duplicates objects that already have their own rows.
  hidesFile: (key, hasOtherRows) => hasOtherRows && key.endsWith('/dhctl/config.yml'),
  editEffect: (key, property, { after }) =>
    after.platform === 'Deckhouse' && !isWithin(property ?? '', 'metadata') ? objectVerdict(key, false) : undefined,
  presenceEffect,
  reviseObjectRow: reviseAuditRow,
  delivery,
  compareNodes: compareNodeNetwork,
  addOns: {
    kind: 'ModuleConfig',
    missingDependency: { error: MISSING_MODULE_DEPENDENCY, seconds: 600, title: 'each module has what it depends on' },
  },
} satisfies PlatformRules;
