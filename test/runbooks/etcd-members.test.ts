import type { EtcdRefusal, Members } from '../../lib/runbooks/model/etcd-members';
import { addMember, hasMajority, promoteLearner, removed, withLife } from '../../lib/runbooks/model/etcd-members';

import { ORDERS } from './etcd-orders';

/** The actions, one word each: `add m2`, `learner m2`, `promote m2`, `remove m2`, `start m2`, `lose m2`. */
type Order = readonly string[];

function cluster(size: number): Members {
  const member = { isLearner: false, isStarted: true, isLive: true };
  return new Map(Array.from({ length: size }, (_, i) => [`m${i + 1}`, member]));
}

function done(members: Members, action: string): Members | EtcdRefusal {
  const [word = '', name = ''] = action.split(' ');
  if (word === 'add') return addMember(members, name, false);
  if (word === 'learner') return addMember(members, name, true);
  if (word === 'promote') return promoteLearner(members, name);
  if (word === 'remove') return removed(members, name);
  return withLife(members, name, word === 'start');
}

/** The answer of etcd to the last action, and whether it takes writes after each of them. */
function run(size: number, order: Order): string {
  let members = cluster(size);
  let standstill = '';
  for (const action of order) {
    const next = done(members, action);
    if (typeof next === 'string') return `${action}: ${next}`;
    members = next;
    if (!hasMajority(members) && standstill === '') standstill = `no writes after ${action}`;
  }
  return standstill === '' ? `${[...members.keys()].join(' ')}` : standstill;
}

test.each(ORDERS)('%s', (_, size, order, expected) => {
  expect(run(size, order)).toBe(expected);
});
