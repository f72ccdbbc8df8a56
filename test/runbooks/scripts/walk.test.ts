/**
 * Every state that up to two faults make of a cluster has a way out: status.sh names one next action, the runbook that it names begins, and
 * nobody comes back to where he was.
 */
import { EtcdVersion } from 'kvorum/etcd';
import type { ClusterShape, ShapeHost } from 'kvorum/operations';
import { Operation, Plan } from 'kvorum/operations';

import type { Ailing, Ailment } from '../../../lib/runbooks/model/ailments';
import { prove } from '../../../lib/runbooks/model/proof';
import { initialSituation } from '../../../lib/runbooks/model/situation';
import { sampleOf } from '../../support/seed';
import { arbiterShape, clusterOf, deckhouseShape, etcdShape, kubeadmShape } from '../shapes';
import { withoutFixes } from './status/advised-repairs';
import { CERTIFICATES, MANIFESTS, StatusHosts } from './status/status-hosts';

/** A fault of a host. One without power may be lost permanently, and `given up` is one without which the others have gone on. */
type Fault = Ailment | 'no power' | 'given up';
/** Faults by the names of hosts. */
type State = Readonly<Record<string, readonly Fault[]>>;

const dies = (world: StatusHosts, address: string): void => world.stop(address, 'etcd', 'kube-apiserver');
const off = (world: StatusHosts, address: string): void => world.power(address, false);
const BREAKS: Readonly<Record<Fault, (world: StatusHosts, address: string) => void>> = {
  'no power': off,
  'given up': off,
  'full disk': (world, address) => {
    dies(world, address);
    world.write(address, 'free', '12');
  },
  'failed disk': (world, address) => {
    dies(world, address);
    world.write(address, 'var/lib/etcd/.read-only');
  },
  'ended certificate': (world, address) => {
    dies(world, address);
    for (const path of CERTIFICATES) world.write(address, path, 'ends 2020-01-01\n');
  },
  'wrong clock': (world, address) => {
    dies(world, address);
    // Two clocks are not wrong in the same way.
    world.write(address, 'clock', `${{ '10.0.0.1': 99999, '10.0.0.2': -50000 }[address] ?? 30000}`);
  },
  'damaged log': (world, address) => {
    dies(world, address);
    world.log(address, 'etcd', '{"level":"fatal","msg":"discovery failed","error":"walpb: crc mismatch"}');
  },
  'broken manifest': (world, address) => {
    dies(world, address);
    world.log(address, 'etcd', 'Error: flag provided but not defined: -log-levl');
  },
  'copied manifest': (world, address) => world.write(address, `${MANIFESTS}/etcd.yaml.bak`),
};
const FAULTS = (Object.keys(BREAKS) as Fault[]).filter((fault) => fault !== 'given up');

/** What a person or a runbook fixes when it does what a line ends with. */
const MENDED: readonly (readonly [command: RegExp, faults: readonly Fault[]])[] = [
  [/renew-certificates|Install new ones/, ['ended certificate']],
  [/date -s/, ['wrong clock']],
  [/repair-host/, ['broken manifest', 'copied manifest']],
  [/'mv /, ['copied manifest']],
  [/manifests\/etcd\.yaml|d8-control-plane-manager|systemctl cat etcd/, ['broken manifest']],
  [/'(journalctl|rm|df) /, ['full disk']],
];
/** The step up to which a runbook has begun: it has not refused the state, and nothing is changed yet. */
const BEGUN: Readonly<Record<string, string>> = {
  'replace-master': 'others',
  'replace-arbiter': 'others',
  'recover-quorum': 'lost',
  'renew-certificates': 'kubelets',
  'repair-host': 'copies',
};
// New hosts, or the documentation of the platform: there is no way back into this state.
const BY_HAND = /restore-cluster\.sh --snapshot |back-up-arbiter\.sh$|Follow the documentation of your release$/;

/** Each fault alone, and each two of them: on one host, and on two. Masters are alike, so that the first two stand for all. */
function statesOf(shape: ClusterShape): readonly State[] {
  const { masters } = shape;
  const { arbiter } = clusterOf(shape);
  const [first, second] = masters.map(({ name }) => name).filter((name) => name !== arbiter);
  const hosts = [first, second, arbiter].filter((name) => name !== undefined);
  const alone = (arbiter === undefined ? [first!] : [first!, arbiter]).flatMap((host) => [
    ...FAULTS.map((fault): State => ({ [host]: [fault] })),
    ...FAULTS.flatMap((one, i) =>
      // Nobody can tell what else is wrong with a host that is off.
      one === 'no power' ? [] : FAULTS.slice(i + 1).map((other): State => ({ [host]: [one, other] })),
    ),
  ]);
  const together = hosts.flatMap((host, i) =>
    hosts
      .slice(i + 1)
      .flatMap((another) =>
        FAULTS.flatMap((one, at) =>
          FAULTS.slice(another === arbiter ? 0 : at).map((other): State => ({ [host]: [one], [another]: [other] })),
        ),
      ),
  );
  // A unit of systemd has no folder of manifests.
  const isPossible = (state: State): boolean =>
    clusterOf(shape).unit === undefined || !Object.values(state).flat().includes('copied manifest');
  return [...alone, ...together].filter(isPossible);
}

const SHAPES: Readonly<Record<string, ClusterShape>> = {
  ...Object.fromEntries(
    [1, 3, 5].flatMap((masters) => [
      [`kubeadm, ${masters}`, kubeadmShape(masters)],
      [`Deckhouse, ${masters}`, deckhouseShape(masters)],
      [`Deckhouse in a cloud, ${masters}`, deckhouseShape(masters, { machines: 'cloud' })],
    ]),
  ),
  'Deckhouse with an arbiter': arbiterShape(),
  ...Object.fromEntries(
    [1, 3, 5].map((members) => [`an external etcd, ${members}`, etcdShape(members, EtcdVersion.V3_6)]),
  ),
};

function worldOf(shape: ClusterShape, state: State): StatusHosts {
  const world = new StatusHosts(shape);
  const all = shape.masters;
  const has = ({ name }: ShapeHost, ...faults: readonly Fault[]): boolean =>
    state[name]?.some((fault) => faults.includes(fault)) === true;
  const members = all.filter((host) => !has(host, 'given up'));
  world.knowMembers(members);
  for (const { name, address } of all) for (const fault of state[name] ?? []) BREAKS[fault](world, address);
  const alive = members.filter((host) => state[host.name]?.some((fault) => fault !== 'copied manifest') !== true);
  // Without a majority no API server is ready.
  if (alive.length * 2 <= members.length) for (const { address } of alive) world.write(address, 'silent-api');
  return world;
}

/** The state after the first line of status.sh was done; `out` when that leads to a cluster that works. */
async function next(shape: ClusterShape, state: State): Promise<State | 'out' | { readonly fault: string }> {
  const world = worldOf(shape, state);
  try {
    const { stdout, stderr } = await world.look();
    const line = /^! .*/m.exec(withoutFixes(stdout))?.[0] ?? 'nothing';
    const wrong = { fault: `${line}${stderr}` };
    if (BY_HAND.test(line)) return 'out';
    const [, runbook = '', host = '', more = ''] =
      /\.\/([\w-]+)\.sh(?: --(?:dead|node|master|survivor) (\S+))?(?: --lost (\S+))?$/.exec(line) ?? [];
    const names = Object.keys(state);
    if (runbook in BEGUN) {
      const args = line.slice(line.lastIndexOf('.sh') + 3).trim();
      const begun = await world.begin(runbook, args === '' ? [] : args.split(' '), BEGUN[runbook]!);
      if (begun.code !== 0) return { fault: `${line}: ${begun.stdout}${begun.stderr}` };
    }
    if (runbook === 'replace-master' || runbook === 'replace-arbiter') {
      const dead = host === '' ? clusterOf(shape).arbiter! : host;
      const gap = gapOf(shape, state, runbook, dead, more.split(','));
      return gap === undefined ? without(state, (name) => name === dead) : { fault: `${line} ${gap}` };
    }
    if (runbook === 'recover-quorum') {
      const isAlive = ({ name }: ShapeHost): boolean => state[name]?.includes('no power') !== true;
      const survivor = host === '' ? shape.masters.find(isAlive)!.name : host;
      const gap = gapOf(shape, state, runbook, survivor, []);
      const others = shape.masters.filter(({ name }) => name !== survivor);
      const left: State = Object.fromEntries(others.map(({ name }) => [name, ['given up']]));
      return gap === undefined ? left : { fault: `${line} ${gap}` };
    }
    const [, mended = []] = MENDED.find(([command]) => command.test(line.slice(-160))) ?? [];
    // A certificate is renewed everywhere at once; everything else on the host that is named.
    const address = / ssh ([\d.]+) /.exec(line)?.[1];
    const about =
      host ||
      (/nodeName=(\S+)$/.exec(line)?.[1] ??
        /^! (\S+): .*Install new ones/.exec(line)?.[1] ??
        shape.masters.find((one) => one.address === address)?.name);
    const after: State = Object.fromEntries(
      names.map((name) => [
        name,
        runbook === 'renew-certificates' || name === about
          ? state[name]!.filter((fault) => !mended.includes(fault))
          : state[name]!,
      ]),
    );
    return JSON.stringify(after) === JSON.stringify(state)
      ? wrong
      : without(after, (name) => after[name]!.length === 0);
  } finally {
    world.end();
  }
}

function without(state: State, isLeft: (name: string) => boolean): State {
  return Object.fromEntries(Object.entries(state).filter(([name]) => !isLeft(name)));
}

/** What the model lacks for a runbook in this state; undefined when it can be run. */
function gapOf(
  shape: ClusterShape,
  state: State,
  runbook: string,
  host: string,
  named: readonly string[],
): string | undefined {
  const names = shape.masters.map(({ name }) => name);
  const lost = names.filter((name) => state[name]?.some((fault) => fault === 'no power' || fault === 'given up'));
  const ailing = without(state, (name) => lost.includes(name)) as Ailing;
  const rest = names.filter((name) => name !== host);
  const more = names.filter((name) => named.includes(name));
  const [operation, binding, result] =
    runbook === 'recover-quorum'
      ? [Operation.recoverQuorum(), { $survivor: [host], $others: rest, $gone: rest }, [host]]
      : runbook === 'replace-arbiter'
        ? [Operation.replaceArbiter(), { $lost: [] }, names]
        : [Operation.replaceMaster(), { $dead: [host], $lost: more }, names.filter((name) => !more.includes(name))];
  const plan = operation.plan(shape);
  if (Plan.isRefusal(plan)) return plan.reason;
  // After a recovery, those that were given up are no members any more.
  if (Object.values(state).flat().includes('given up')) return undefined;
  const { gap } = prove(plan.steps, initialSituation(clusterOf(shape), lost, ailing), result, binding);
  return gap === undefined ? undefined : `${gap.step}: ${gap.reason}`;
}

const ALL = Object.entries(SHAPES).flatMap(([name, shape]) =>
  statesOf(shape).map((state) => [name, JSON.stringify(state).replace(/["{}[\]]/g, ''), shape, state] as const),
);
// A prime number of states lies between two of a sample, so that each kind of cluster and of fault has its turn.
const STATES = sampleOf(ALL, 53);
const known = new Map<string, Awaited<ReturnType<typeof next>>>();

test.each(STATES)('%s: %s', async (kind, _, shape, begin) => {
  const seen: string[] = [];
  for (let state = begin; ;) {
    const key = `${kind} ${JSON.stringify(state)}`;
    seen.push(key);
    const after = known.get(key) ?? (await next(shape, state));
    known.set(key, after);
    expect([seen, typeof after === 'object' && 'fault' in after ? after.fault : '']).toEqual([seen, '']);
    if (after === 'out' || Object.keys(after).length === 0) return;
    expect(seen).not.toContain(`${kind} ${JSON.stringify(after)}`);
    // Masters that were given up come back one at a time, in the same way.
    if (
      Object.values(after)
        .flat()
        .every((fault) => fault === 'given up') &&
      Object.keys(after).length < Object.keys(state).length
    )
      return;
    state = after as State;
  }
});
