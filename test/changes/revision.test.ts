import type { ClusterRecord } from '../../lib/changes/lock/cluster-record';
import { Lock } from '../../lib/changes/lock/lock';
import { asSuccessor, descendsFrom, nextRevision } from '../../lib/changes/lock/revision';

const state = (version: string): ClusterRecord => ({
  platform: 'toy',
  version,
  masters: 1,
  hosts: {},
  fields: {},
  held: {},
  objects: {},
});
const FIRST: ClusterRecord = { ...state('first'), identity: 'uid', revision: nextRevision(state('first'), undefined) };
/** The revision after some changes of the first record. */
const after = (...versions: readonly string[]) =>
  versions.reduce((last, version) => asSuccessor(state(version), last), FIRST).revision!;

describe('the revision of a lock', () => {
  it.each([
    ['is the same', ['a'], ['a'], true],
    ['is ahead', ['a', 'b', 'c'], ['a'], true],
    ['is behind', ['a'], ['a', 'b'], false],
    ['has another change', ['b'], ['a'], false],
    ['is ahead on another branch', ['b', 'c', 'd'], ['a'], false],
    ['has reached the same state in another way', ['b', 'c'], ['a', 'c'], false],
  ])('%s: %j descends from %j: %s', (_, lock, cluster, expected) => {
    expect(descendsFrom(after(...lock), after(...cluster))).toBe(expected);
  });

  it('stays short through years of GitOps, and still descends from the last apply', () => {
    const revision = after(...Array.from({ length: 500 }, (_, i) => String(i)));
    expect([revision.number, revision.ids.length, descendsFrom(revision, after())]).toEqual([501, 50, true]);
  });

  it('stays if only the details of the accept differ', () => {
    expect(asSuccessor({ ...state('first'), accepted: { byHand: 'why not' } }, FIRST).revision).toEqual(FIRST.revision);
  });

  it('follows a renamed cluster, with the identity', () => {
    const lock = Lock.parse(Lock.EMPTY.with('old', FIRST)._revised('new', state('a'), 'old').toString());
    expect([lock.clusters, lock.cluster('new')]).toEqual([
      ['new'],
      { ...state('a'), identity: 'uid', revision: after('a') },
    ]);
  });

  it('is not added to a lock that apply has never used', () => {
    expect(asSuccessor(state('b'), state('a'))).toEqual(state('b'));
  });
});
