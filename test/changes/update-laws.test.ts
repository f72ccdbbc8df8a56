/** Deckhouse's webhook accepts the NodeGroups of every change that a plan allows. */
import type { MultiMasterCluster } from 'kvorum';
import type { StaticNodeGroupProps } from 'kvorum/deckhouse';
import { StaticNodeGroup } from 'kvorum/deckhouse';

import type { Program } from '../cluster/changed-programs';
import type { OnHosts } from '../cluster/deployed-programs';
import { onHosts, workersOf } from '../cluster/deployed-programs';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { groupsIn, updateProblems, write } from './update-laws';

const folder = freshFolder();
silentStderr();

const CUSTOM = { matchLabels: { role: 'control', rack: 'a' } };
const BY_HAND = workersOf(1).map((host) => ({ ...host, bootstrapped: true }));
const program = (wish: OnHosts): Program => onHosts({ ...wish, cluster: { runbooks: false } });

const ALLOWED: readonly (readonly [string, OnHosts, OnHosts])[] = [
  ['three masters and one', {}, { masters: 1 }],
  ['an arbiter and one master', { masters: '2+arbiter' }, { masters: 1 }],
  ['a group with and without a count', { group: { count: 0 } }, {}],
  ['a label and one master', { deckhouse: { selectorLabel: 'role' }, workers: [] }, { masters: 1, workers: [] }],
  ['a selector and one master', { deckhouse: { masters: { labelSelector: CUSTOM } } }, { masters: 1 }],
];

it.each(ALLOWED)('between %s, in both directions', (_, one, other) => {
  expect(updateProblems(write(program(one), folder()), program(other), folder())).toEqual([]);
  expect(updateProblems(write(program(other), folder()), program(one), folder())).toEqual([]);
});

it.each<readonly [string, OnHosts, OnHosts]>([
  ['masters with and without StaticInstances', {}, { bootstrapped: 3 }],
  [
    'an arbiter with and without a StaticInstance',
    { masters: '2+arbiter' },
    { masters: '2+arbiter', isArbiterNode: true },
  ],
  ['a worker with and without a StaticInstance', {}, { workers: BY_HAND }],
  ['two workers, and one that was joined by hand', { workers: workersOf(2) }, { workers: BY_HAND }],
])('between %s, only if the nodes gain one', (_, managed, byHand) => {
  expect(updateProblems(write(program(byHand), folder()), program(managed), folder())).toEqual([]);
  expect(updateProblems(write(program(managed), folder()), program(byHand), folder())).toBeUndefined();
});

it('a group that has lost its last host keeps its selector, if the program still describes it', () => {
  const described = (workers: number): Program => {
    return (app) => {
      program({ workers: workersOf(workers) })(app);
      (app.node.findChild('prod') as MultiMasterCluster).deckhouse.addNodeGroup('worker');
    };
  };
  expect(updateProblems(write(described(1), folder()), described(0), folder())).toEqual([]);
});

it('a group that has never had a selector gets none', () => {
  const one = program({ masters: 1, workers: BY_HAND });
  const groups = groupsIn(write(one, folder(), write(one, folder())));
  expect([...groups].map(([name, { spec }]) => [name, spec.staticInstances])).toEqual(
    ['master', 'worker', 'database'].map((name) => [name, undefined]),
  );
});

it('new masters get the labels of the selector that the group has kept', () => {
  const first = write(program({ deckhouse: { masters: { labelSelector: CUSTOM } } }), folder());
  const one = write(program({ masters: 1 }), folder(), first);
  const { record } = write(program({}), folder(), one);
  expect(one.record.held['scale-masters']).toMatchObject({
    'NodeGroup/master spec.staticInstances': { count: 0, labelSelector: CUSTOM },
  });
  expect(record.held['scale-masters']).toMatchObject({
    'NodeGroup/master spec.staticInstances': { count: 2, labelSelector: CUSTOM },
    'StaticInstance/master-1': { metadata: { labels: CUSTOM.matchLabels } },
  });
});

it('a group that the program constructs itself may not drop its selector', () => {
  const own = (props: StaticNodeGroupProps): Program => {
    return (app) => {
      program({})(app);
      new StaticNodeGroup(app.node.findChild('prod'), 'own', props);
    };
  };
  const from = write(own({ count: 0 }), folder());
  expect(() => write(own({}), folder(), from)).toThrow(/KV8511[^]*keep the selector, with `count: 0`/);
  expect(updateProblems(write(own({}), folder()), own({ count: 0 }), folder())).toEqual([]);
});
