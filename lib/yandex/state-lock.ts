import type { TerraformStack } from 'cdktf';
import { TerraformBackend } from 'cdktf';

import type { ClusterRecord } from '../changes/lock/cluster-record';
import { isSameOrItsDigest, recordedContents } from '../changes/lock/contents';
import { SETTINGS } from '../changes/lock/tracked-fields';
import { fieldAt, fieldsAt } from '../core/schema/fields-at';
import { STATE_LOCK } from '../terraform/changes/rules';

/**
 * Whether the cluster's states get a lock by default. It needs Terraform 1.10 and the right to delete objects, so a
 * running cluster whose states have none gets it only if the program says so.
 */
export function locksStates(deployed: ClusterRecord | undefined): boolean {
  if (deployed === undefined) return true;
  const settings = Object.keys(deployed.objects).filter((key) => key.startsWith(`${SETTINGS}/`));
  return settings.some((key) => isSameOrItsDigest(recordedContents(deployed, key)?.[STATE_LOCK], true));
}

/** Turns on the lock file of a state in Object Storage, unless the program has chosen a lock, or none. cdktf has no prop for it. */
export function lockState(stack: TerraformStack): void {
  const backend = stack.node.findAll().find((one) => TerraformBackend.isBackend(one));
  const settings = fieldsAt(backend?.toTerraform(), 'terraform', 'backend', 's3');
  const endpoint = String(fieldAt(settings, 'endpoints', 's3') ?? settings.endpoint);
  const hasChosen = settings.use_lockfile !== undefined || settings.dynamodb_table !== undefined;
  if (!hasChosen && /^(?:https:\/\/)?storage\.yandexcloud\.net\/?$/.test(endpoint))
    backend!.addOverride('use_lockfile', true);
}
