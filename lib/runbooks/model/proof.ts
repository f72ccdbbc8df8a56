import type { QuorumLine, Step } from '../step';
import { isBeyondRepair } from './ailments';
import type { Effect } from './effects';
import { after } from './effects';
import { votersOf } from './etcd-members';
import type { Situation } from './situation';
import { canWrite, hostOf, neededOf, withMembers } from './situation';

/** The hosts that a plan's shell variables stand for. */
export type Binding = Readonly<Record<string, readonly string[]>>;

/** Why a plan cannot be run. */
export interface Gap {
  /** The step. */
  readonly step: string;
  /** The step's unmet precondition, or what it would lose. */
  readonly reason: string;
}

/** The result of a proof: the etcd members at each step, or the first gap. */
export type Proof = { readonly gap: Gap } | { readonly gap?: undefined; readonly lines: readonly QuorumLine[] };

/**
 * Runs a plan on the cluster model, and checks these rules:
 * - Earlier steps establish the preconditions of each step.
 * - etcd keeps its quorum, unless the plan stops all API servers first.
 * - The data survives the loss of any host after any step.
 * - The plan ends with a health check.
 *
 * @param begin The situation before the first step.
 * @param result The members at the end.
 * @param binding The hosts that variables stand for.
 */
export function prove(
  steps: readonly Step[],
  begin: Situation,
  result: readonly string[],
  binding: Binding = {},
): Proof {
  let now: Situation = { ...begin, hosts: new Map(begin.hosts) };
  const lines: QuorumLine[] = [];
  for (const { id, effects } of steps) {
    let worst = lineOf(now);
    for (const effect of effects.flatMap((one) => bindEffects(one, binding))) {
      const next = after(now, effect);
      if (typeof next === 'string') return { gap: { step: id, reason: next } };
      const isAway = effect.type === 'restart' || effect.type === 'upgrade' || effect.type === 'use members';
      const moment = isAway ? withMembers(next, [effect.host], false) : next;
      worst = worseOf(worst, lineOf(moment));
      const lost = lossOf(now, moment);
      if (lost !== undefined) return { gap: { step: id, reason: lost } };
      now = next;
    }
    lines.push(worst);
  }
  const wanted = result.flatMap((one) => binding[one] ?? [one]);
  const hasChanged = steps.some(({ effects }) => effects.some(({ type }) => type !== 'check' && type !== 'save'));
  const reason = hasChanged ? missingAtEnd(begin, now, wanted) : undefined;
  if (reason !== undefined) return { gap: { step: 'end', reason } };
  return { lines };
}

/** What a plan has left undone, or undefined if it is complete. */
function missingAtEnd(begin: Situation, now: Situation, wanted: readonly string[]): string | undefined {
  const members = [...now.members.keys()];
  if ([...members].sort().join() !== [...wanted].sort().join()) return `the members are ${members.join(', ')}`;
  const hadApi = begin.serving > 0;
  // A lost master other than the plan's target stays lost.
  const idle = members.find((name) => {
    const { hasMachine, hasApi, isArbiter } = hostOf(now, name);
    return hadApi && hasMachine && !hasApi && !isArbiter;
  });
  if (idle !== undefined) return `the API server of ${idle} does not run`;
  const left = [...now.hosts].find(
    ([name, { hasData, hasMachine, ailments }]) =>
      hasData && hasMachine && !isBeyondRepair(ailments) && !members.includes(name) && !now.fenced.includes(name),
  );
  if (left !== undefined) return `${left[0]} has left with its data`;
  // This matters only for an external etcd. On masters, each API server uses its local member.
  const gone = hadApi ? [] : [...begin.members].filter(([name, { isLive }]) => isLive && !members.includes(name));
  const used = gone.find(([name]) => !now.unused.includes(name) && !now.fenced.includes(name));
  if (used !== undefined) return `clients may still use the member of ${used[0]}`;
  if (new Set(members.map((name) => hostOf(now, name).etcdServers.join())).size > 1) {
    return 'the API servers know different etcd members';
  }
  if (new Set(members.map((name) => hostOf(now, name).keys.join())).size > 1) {
    return 'the API servers have different keys';
  }
  return findSkippedHost(now) ?? (now.isChecked !== true ? 'no step has checked that all members answer' : undefined);
}

/** Reports a host that an upgrade has skipped or left cordoned. */
function findSkippedHost(now: Situation): string | undefined {
  const { hosts, workers, members, drained } = now;
  const closed = drained.find((name) => hostOf(now, name).isNode);
  if (closed !== undefined) return `${closed} takes no Pods`;
  for (const part of new Set([...hosts.values()].flatMap(({ upgraded }) => upgraded))) {
    const concerned = part === 'kubelet' ? [...workers, ...hosts.keys()] : [...members.keys()];
    const old = concerned.find((name) => {
      const { isNode, upgraded } = hostOf(now, name);
      return (isNode || part !== 'kubelet') && !upgraded.includes(part);
    });
    if (old !== undefined) return `${old} has the old ${part}`;
  }
  return undefined;
}

/** How many more members may fail. */
export function spareOf({ live, needed }: QuorumLine): number {
  return live - needed;
}

function lineOf(now: Situation): QuorumLine {
  const voters = votersOf(now.members);
  return {
    voters: voters.length,
    live: voters.filter(({ isLive }) => isLive).length,
    needed: neededOf(now),
  };
}

function worseOf(a: QuorumLine, b: QuorumLine): QuorumLine {
  return spareOf(b) < spareOf(a) ? b : a;
}

function lossOf(before: Situation, now: Situation): string | undefined {
  const isOnlyOne = now.members.size === 1;
  if (canWrite(before) && !canWrite(now) && now.serving > 0 && !isOnlyOne) {
    return now.hasEtcd ? 'etcd loses quorum while API servers use it' : 'no API server would answer';
  }
  if (now.isSaved) return undefined;
  return now.copies < Math.min(before.copies, 2) ? 'the last copy of the data may be lost' : undefined;
}

/** Substitutes host names into an effect. If a variable stands for several hosts, the effect is repeated for each. */
function bindEffects(effect: Effect, binding: Binding): readonly Effect[] {
  const hostsOf = (name: string): readonly string[] => binding[name] ?? [name];
  if (effect.type === 'check') {
    const { except, lost = [], host } = effect;
    const named = { except: except && hostsOf(except)[0], host: host && hostsOf(host)[0] };
    return [
      {
        type: 'check',
        lost: lost.flatMap(hostsOf),
        ...(named.except && { except: named.except }),
        ...(named.host && { host: named.host }),
      },
    ];
  }
  if ('hosts' in effect) return [{ ...effect, hosts: effect.hosts.flatMap(hostsOf) }];
  return 'host' in effect ? hostsOf(effect.host).map((host) => ({ ...effect, host })) : [effect];
}
