import { compareRecords } from '../changes/compare/compare';
import type { FieldEffect } from '../changes/compare/field-effects';
import { COMMON_EFFECTS } from '../changes/compare/field-effects';
import type { PlatformRules } from '../changes/compare/platform-rules';
import type { ClusterRecord } from '../changes/lock/cluster-record';
import type { Row } from '../changes/target';
import type { FieldChange } from '../core/schema/schema';
import { DECKHOUSE_RULES } from '../deckhouse/changes/rules';
import { KUBEADM_RULES } from '../kubeadm/changes/rules';
import { LIBVIRT_RULES } from '../libvirt/changes/rules';
import { TERRAFORM_RULES } from '../terraform/changes/rules';
import { YANDEX_RULES } from '../yandex/changes/rules';

/** The rules of all platforms. A lock does not name the infrastructure, and other packages may use any field effect. */
export const PLATFORMS: readonly PlatformRules[] = [
  KUBEADM_RULES,
  DECKHOUSE_RULES,
  LIBVIRT_RULES,
  TERRAFORM_RULES,
  YANDEX_RULES,
];

/** Every effect that a lock can store. This does not compile if no platform defines one of them. */
export const FIELD_EFFECTS: Readonly<Record<FieldChange, FieldEffect>> = {
  ...COMMON_EFFECTS,
  ...KUBEADM_RULES.fieldEffects,
  ...DECKHOUSE_RULES.fieldEffects,
  ...LIBVIRT_RULES.fieldEffects,
  ...TERRAFORM_RULES.fieldEffects,
};

/** Lists the changes that a program makes to a cluster, the blocking ones first. */
export function compareClusters(before: ClusterRecord, after: ClusterRecord): readonly Row[] {
  return compareRecords({ before, after, platforms: PLATFORMS, fieldEffects: FIELD_EFFECTS });
}

/** Whether a row may be a new default of the library, on any platform. */
export function mayBeNewDefault(row: Row): boolean {
  return PLATFORMS.some((platform) => platform.mayBeNewDefault?.(row));
}
