/** Whoever is refused is sent to something that begins, and never back to where he came from. */
import { Operation, Plan } from 'kvorum/operations';
import type { ClusterShape } from 'kvorum/operations';

import { SHAPES } from './every-plan';
import { clusterOf, deckhouseShape, etcdShape, kubeadmShape } from './shapes';

const REPAIRS: Readonly<Record<string, (dead?: string) => Operation>> = {
  'replace-master': (dead) => Operation.replaceMaster(dead === undefined ? {} : { dead }),
  'replace-arbiter': () => Operation.replaceArbiter(),
  'recover-quorum': () => Operation.recoverQuorum(),
  'restore-cluster': () => Operation.restoreCluster(),
  'restart-masters': () => Operation.restartMasters(),
  'rebuild-masters': () => Operation.rebuildMasters(),
};
// What a person does first: a new cluster has all of its masters, and an etcd elsewhere has runbooks of its own.
const BY_HAND =
  /^(make a new cluster|follow the documentation|start its etcd again|power them on again|take it to three|[\w-]+ of the etcd itself)/;
const NEXT = new RegExp(`(${Object.keys(REPAIRS).join('|')})(?: for ([\\w-]+) first)?`);

/** The refusals that somebody meets who begins with a repair, and its end: a plan, or what a person does. */
function wayFrom(name: string, host: string | undefined, shape: ClusterShape, dead: readonly string[]): string {
  const seen: string[] = [];
  for (let [next, about] = [name, host]; ;) {
    const step = about === undefined ? next : `${next} of ${about}`;
    if (seen.includes(step)) return `a circle: ${[...seen, step].join(', ')}`;
    seen.push(step);
    const plan = REPAIRS[next]!(about).plan(shape, { dead });
    if (!Plan.isRefusal(plan)) return 'a plan';
    if (BY_HAND.test(plan.instead)) return 'by hand';
    const found = NEXT.exec(plan.instead);
    if (found === null) return `no way out: ${plan.instead}`;
    [next, about] = [found[1]!, found[2]];
  }
}

function choices(names: readonly string[], count: number): readonly (readonly string[])[] {
  if (count === 0) return [[]];
  return names.flatMap((name, i) => choices(names.slice(i + 1), count - 1).map((rest) => [name, ...rest]));
}

const ALL = {
  ...SHAPES,
  'five masters': kubeadmShape(5),
  'Deckhouse with five masters': deckhouseShape(5),
  'Deckhouse in a cloud, five masters': deckhouseShape(5, { machines: 'cloud' }),
  'an etcd of five': etcdShape(5),
};

test.each(Object.entries(ALL))(
  '%s: with up to two masters lost, each repair leads to a plan or to manual steps',
  (_, shape) => {
    const names = clusterOf(shape).masterNames;
    const states = [1, 2].filter((count) => count <= names.length).flatMap((count) => choices(names, count));
    for (const dead of states) {
      for (const name of Object.keys(REPAIRS)) {
        // The platform has no such runbook at all, and says so in every state.
        const isNone = Plan.isRefusal(REPAIRS[name]!().plan(shape)) && name === 'replace-arbiter';
        const hosts = name === 'replace-master' ? dead : [undefined];
        for (const host of isNone ? [] : hosts) {
          const way = wayFrom(name, host, shape, dead);
          expect([dead, name, /^(a plan|by hand)$/.test(way) ? 'out' : way]).toEqual([dead, name, 'out']);
        }
      }
    }
  },
);

test.each(Object.entries(ALL))('%s: only a repair that helps can begin', (_, shape) => {
  const { masterNames: names, hasEtcd, arbiter } = clusterOf(shape);
  for (const dead of names.length === 1 ? [] : choices(names, 1)) {
    const name = dead[0] === arbiter ? 'replace-arbiter' : 'replace-master';
    expect([dead, wayFrom(name, name === 'replace-master' ? dead[0] : undefined, shape, dead)]).toEqual([
      dead,
      'a plan',
    ]);
  }
  const isMajority = (dead: readonly string[]): boolean => hasEtcd && names.length - dead.length <= names.length / 2;
  for (const dead of choices(names, 2).filter(isMajority)) {
    expect([dead, wayFrom('recover-quorum', undefined, shape, dead)]).toEqual([dead, 'a plan']);
  }
});
