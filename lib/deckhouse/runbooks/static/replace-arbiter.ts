import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { END_IF_IT_WORKS, findOthers } from '../../../runbooks/steps/members';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { ensureArbiterRoom, takeInArbiterAgain, withoutArbiter } from '../steps/arbiter';
import { checkArbiterHealth, waitForEmptyQueue } from '../steps/checks';
import { removeBootstrapLabel } from '../steps/lost-machines';
import { giveNewMachine } from './replace-static-master';

/** Replaces a lost etcd arbiter with a machine that has the same name and address. */
export function replaceArbiter(cluster: DeckhouseRunbookCluster): Procedure | Refusal {
  const arbiter = cluster.host(cluster.arbiter ?? '');
  if (arbiter === undefined) return withoutArbiter('to replace a lost master, use replace-master');
  const instance = text(
    'The phase is `Pending`. An arbiter that was set up by hand has no StaticInstance. Create one, with the host name as the value of its `name`, and the label node.deckhouse.io/allow-bootstrap=false.',
  );
  return {
    name: 'replace-arbiter',
    purpose: text('Replaces an etcd arbiter that is lost permanently.'),
    notFor: text(
      'To replace a lost master, use `replace-master`. If a master is lost as well as the arbiter, use `recover-quorum`.',
    ),
    needs: text(
      'A machine with the same address. The old one must be powered off or have its disk wiped. Both masters must stay up until the arbiter is replaced.',
    ),
    opening: [`dead=${arbiter.name}`, `new_address=${arbiter.address}`, findOthers(cluster), END_IF_IT_WORKS].join(
      '\n',
    ),
    variables: ['new_address'],
    steps: [
      ...giveNewMachine(cluster, arbiter, instance),
      ensureArbiterRoom(),
      takeInArbiterAgain(arbiter),
      checkArbiterHealth(cluster, arbiter),
      removeBootstrapLabel(arbiter),
      waitForEmptyQueue('queue-after'),
    ],
    cases: [{ binding: {}, lost: [arbiter.name] }],
  };
}
