import { OPERATIONS } from '../../runbooks/codes';
import type { Refusal } from '../../runbooks/refusal';
import { createRejection } from '../../runbooks/refusal';

/** The refusal for an operation that this type of cluster does not support. */
export function notServedByDeckhouse(name: string, machines: 'static' | 'cloud', arbiter?: string): Refusal {
  const where = machines === 'cloud' ? 'cloud machines' : 'static hosts';
  return createRejection(
    OPERATIONS.notServed,
    `a Deckhouse cluster on ${where}${arbiter === undefined ? '' : ', with an arbiter,'} has no ${name}`,
    'follow the documentation of your release, and run status.sh after each step',
  );
}
