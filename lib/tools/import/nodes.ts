import { fieldsAt, itemsAt, stringAt } from '../../core/schema/fields-at';
import { MASTER_LABELS } from '../../existing/check/cluster-model';
import type { SourceObject } from '../../existing/source-object';

/** Whether an object is a Kubernetes Node. Other API groups also have a kind of that name. */
export function isNode({ kind, group }: SourceObject): boolean {
  return kind === 'Node' && group === '';
}

/** Whether a Node has a control plane label. */
export function isMasterNode({ whole }: SourceObject): boolean {
  return MASTER_LABELS.some((label) => label in fieldsAt(whole, 'metadata', 'labels'));
}

/** Whether the status of a Node says that it is not Ready. */
export function isNotReady({ whole }: SourceObject): boolean {
  return itemsAt(whole, 'status', 'conditions').some(
    (condition) => stringAt(condition, 'type') === 'Ready' && stringAt(condition, 'status') !== 'True',
  );
}
