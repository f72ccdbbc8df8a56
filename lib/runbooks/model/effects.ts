import type { Ailment } from './ailments';
import { fixableReason, isHeard } from './ailments';
import type { EtcdRefusal, Members } from './etcd-members';
import { addMember, hasMajority, promoteLearner, removed, withLife } from './etcd-members';
import type { Situation, UpgradedPart } from './situation';
import { canWrite, hostOf, unchecked, withHosts, withMembers } from './situation';

const noSnapshot = 'no snapshot has been taken and checked';

/**
 * The effect of a step on the cluster. Hosts are names, or the step's shell variables (`$dead`).
 *
 * - `check`: every member has responded, apart from `except` and those in `lost`. `host` must be a member.
 * - `ask`: each of the hosts has responded to a direct check. Hosts from an earlier `ask` still count.
 * - `look again`: just before the quorum is given up, it is confirmed to be lost, and not for a fixable reason.
 * - `mend`: the hosts' ailment is fixed. If it was the only one, etcd and the API server are reachable again.
 * - `save`: a snapshot is verified by a restore, and stored outside the cluster.
 * - `salvage`: the same, from the data of a host whose etcd is stopped.
 * - `hand over`: the host is not the etcd leader. With an external etcd, another master responds.
 * - `silence`: no member sends to the lost host any more.
 * - `dismiss`: the platform removes the control plane from the host, and its member from etcd.
 * - `remove`, `join`: an etcd member is removed or added. A new member is a learner before it votes.
 * - `join as arbiter`: the same for a host that gets no API server. It may be a node already.
 * - `provide`: the host has a machine.
 * - `give up machine`: its machine and its data no longer count.
 * - `clear`: its old data is out of the way.
 * - `strip`: the data is removed from the host, which stays a node.
 * - `forget node`: its Node is deleted.
 * - `restart`: the host's etcd and API server are briefly down.
 * - `drain`, `uncordon`: the host is drained or uncordoned.
 * - `drain workers`: these workers are drained together.
 * - `upgrade`: a component on the host restarts in a newer version, and may be briefly down.
 * - `reach`: each master has reached these members of an external etcd.
 * - `use members`: the host's API server restarts with these members of an external etcd.
 * - `use keys`: the host's API server reads Secrets with these keys, and writes with the first one.
 * - `rewrite Secrets`: all Secrets are written again.
 * - `unused`: no client uses the host's member any more.
 * - `stop`, `start`: the hosts' API servers (`api`) or etcd members (`etcd`) are stopped or started.
 * - `fence`: the hosts cannot come back while the plan runs.
 * - `restore`: the hosts have a snapshot's data, and are the only members of a cluster with a new identity.
 */
export type Effect =
  | { readonly type: 'check'; readonly except?: string; readonly lost?: readonly string[]; readonly host?: string }
  | { readonly type: 'ask'; readonly hosts: readonly string[] }
  | { readonly type: 'look again' }
  | { readonly type: 'mend'; readonly ailment: Ailment; readonly hosts: readonly string[] }
  | { readonly type: 'save' }
  | { readonly type: 'salvage'; readonly hosts: readonly string[] }
  | { readonly type: 'restore'; readonly hosts: readonly string[] }
  | { readonly type: 'fence'; readonly hosts: readonly string[] }
  | { readonly type: 'stop'; readonly part: 'api' | 'etcd'; readonly hosts: readonly string[] }
  | { readonly type: 'start'; readonly part: 'api' | 'etcd'; readonly hosts: readonly string[] }
  | { readonly type: 'hand over'; readonly host: string }
  | { readonly type: 'silence'; readonly host: string }
  | { readonly type: 'dismiss'; readonly host: string }
  | { readonly type: 'remove'; readonly host: string }
  | { readonly type: 'provide'; readonly host: string }
  | { readonly type: 'give up machine'; readonly host: string }
  | { readonly type: 'clear'; readonly host: string }
  | { readonly type: 'strip'; readonly host: string }
  | { readonly type: 'join'; readonly host: string }
  | { readonly type: 'join as arbiter'; readonly host: string }
  | { readonly type: 'join as worker'; readonly host: string }
  | { readonly type: 'forget node'; readonly host: string }
  | { readonly type: 'drain'; readonly host: string }
  | { readonly type: 'drain workers'; readonly hosts: readonly string[] }
  | { readonly type: 'uncordon'; readonly host: string }
  | { readonly type: 'upgrade'; readonly part: UpgradedPart; readonly host: string }
  | { readonly type: 'reach'; readonly servers: readonly string[] }
  | { readonly type: 'use members'; readonly host: string; readonly servers: readonly string[] }
  | { readonly type: 'use keys'; readonly host: string; readonly keys: readonly ('old' | 'new')[] }
  | { readonly type: 'rewrite Secrets' }
  | { readonly type: 'unused'; readonly host: string }
  | { readonly type: 'restart'; readonly host: string };

type Outcome = Situation | string;
type Changes = {
  readonly [T in Effect['type']]: (now: Situation, effect: Extract<Effect, { readonly type: T }>) => Outcome;
};

/** The preconditions and the result of each effect. A string result names the unmet precondition. */
const CHANGES: Changes = {
  check: (now, { except, lost = [], host }) => {
    if (!canWrite(now)) return now.hasEtcd ? 'etcd has no quorum' : 'no API server answers';
    if (host !== undefined && !now.members.has(host)) return `${host} is not an etcd member`;
    const silent = [...now.members].find(([name, { isLive, isLearner }]) => {
      // With an external etcd, masters do not depend on each other, so only `host` is checked.
      const isMeant = now.hasEtcd ? name !== except && !lost.includes(name) : name === host;
      return isMeant && (!isLive || isLearner);
    });
    if (silent !== undefined) return `the member of ${silent[0]} does not vote`;
    return { ...now, isChecked: true };
  },
  ask: (now, { hosts }) => {
    const silent = hosts.find((host) => now.members.get(host)?.isLive !== true);
    return silent === undefined ? { ...now, asked: [...(now.asked ?? []), ...hosts] } : `${silent} does not answer`;
  },
  'look again': (now) => {
    for (const name of now.members.keys()) {
      const reason = fixableReason(hostOf(now, name).ailments);
      if (reason !== undefined) return comesBack(name, reason);
    }
    return canWrite(now) ? 'etcd has quorum' : { ...now, isLost: true };
  },
  mend: (now, { ailment, hosts }) =>
    hosts.reduce((all, host) => {
      const { ailments, isArbiter } = hostOf(all, host);
      if (!ailments.includes(ailment)) return all;
      const left = ailments.filter((one) => one !== ailment);
      if (isHeard(ailments) || !isHeard(left)) return withHosts(all, [host], { ailments: left });
      return withHosts(withMembers(all, [host], true), [host], { ailments: left, hasApi: !isArbiter });
    }, now),
  save: (now) => (hasMajority(now.members) ? { ...now, isSaved: true } : 'etcd has no quorum'),
  salvage: (now, { hosts }) => {
    const running = [...now.members].find(([, { isLive }]) => isLive);
    if (running !== undefined) return `the etcd of ${running[0]} still runs`;
    const empty = hosts.find((host) => !hostOf(now, host).hasData);
    return empty === undefined ? { ...now, isSaved: true } : `${empty} has no data`;
  },
  'hand over': (now, { host }) => {
    const others = [...now.members].filter(([name, { isLive }]) => name !== host && isLive);
    // A single member stays the leader.
    return needsCheck(now) ?? (others.length === 0 ? now : { ...now, follower: host });
  },
  silence: (now, { host }) =>
    now.members.get(host)?.isLive === true ? `${host} is alive` : { ...now, silent: [...(now.silent ?? []), host] },
  // Deckhouse removes the member without asking, so each other member must have been checked directly.
  dismiss: (now, { host }) => {
    if (!now.isSaved) return noSnapshot;
    if (now.follower !== host) return `${host} may be the etcd leader`;
    const other = [...now.members.keys()].find((name) => name !== host && now.asked?.includes(name) !== true);
    if (other !== undefined) return `${other} has not been checked individually`;
    const dismissed = needsCheck(now) ?? withAnswer(now, removed(now.members, host));
    return typeof dismissed === 'string' ? dismissed : withHosts(dismissed, [host], { hasApi: false });
  },
  remove: (now, { host }) => {
    if (!now.isSaved) return noSnapshot;
    const isLive = now.members.get(host)?.isLive === true;
    const reason = fixableReason(hostOf(now, host).ailments);
    if (reason !== undefined) return comesBack(host, reason);
    if (isLive && now.follower !== host) return `${host} may be the etcd leader`;
    if (isLive && hostOf(now, host).hasApi) return `the API server of ${host} still uses its etcd`;
    if (!isLive && now.silent?.includes(host) !== true) {
      return `members may still send to ${host}, which stops all writes`;
    }
    const lacks = now.isCheckedBesideLost === true && !isLive ? undefined : needsCheck(now);
    const next = lacks ?? withAnswer(now, removed(now.members, host));
    return typeof next === 'string' || isLive ? next : { ...next, isCheckedBesideLost: true };
  },
  provide: (now, { host }) =>
    now.members.has(host) ? `${host} is still an etcd member` : withHosts(now, [host], { hasMachine: true }),
  'give up machine': (now, { host }) =>
    now.members.has(host)
      ? `${host} is still an etcd member`
      : withHosts(now, [host], { hasMachine: false, hasData: false }),
  clear: (now, { host }) => {
    if (now.members.has(host)) return `${host} is still an etcd member`;
    if (hostOf(now, host).isNode) return `the Node ${host} is still there`;
    if (!hostOf(now, host).hasMachine) return `${host} has no machine`;
    return withHosts(now, [host], { hasData: false, hasApi: false, isClear: true });
  },
  strip: (now, { host }) =>
    now.members.has(host) ? `${host} is still an etcd member` : withHosts(now, [host], { hasData: false }),
  join: (now, { host }) => {
    const { isClear, isNode } = hostOf(now, host);
    if (!isClear) return `${host} may have old etcd data`;
    if (isNode) return `the Node ${host} is still there`;
    const lacks = needsWayBack(now) ?? needsCheck(now);
    if (lacks !== undefined) return lacks;
    if (!now.hasEtcd) return joinedAlone(now, host);
    const learner = addMember(now.members, host, true);
    if (typeof learner === 'string') return `etcd refuses ${host}: ${learner}`;
    const joined = withAnswer(now, promoteLearner(withLife(learner, host, true), host));
    if (typeof joined === 'string') return joined;
    // Hosts of an external etcd run no API server.
    const isMaster = now.serving > 0;
    return withHosts(joined, [host], { hasData: true, hasApi: isMaster, isNode: isMaster, isClear: false });
  },
  'join as arbiter': (now, { host }) => {
    const other = [...now.members.keys()].find((name) => hostOf(now, name).isArbiter);
    if (other !== undefined) return `${other} is the arbiter already`;
    const joined = CHANGES.join(withHosts(now, [host], { isNode: false }), { type: 'join', host });
    return typeof joined === 'string' ? joined : withHosts(joined, [host], { hasApi: false, isArbiter: true });
  },
  'join as worker': (now, { host }) =>
    now.members.has(host) || hostOf(now, host).isNode
      ? `${host} is still a master`
      : withHosts(now, [host], { isNode: true }),
  'forget node': (now, { host }) => {
    if (now.hasEtcd && now.members.has(host)) return `${host} is still an etcd member`;
    if (hostOf(now, host).hasApi) return `the API server of ${host} still runs`;
    if (now.serving === 0) return 'no API server runs';
    const others = new Map([...now.members].filter(([name]) => name !== host));
    return withHosts({ ...now, members: others }, [host], { isNode: false });
  },
  restart: (now, { host }) => markRestarted(now, host),
  reach: (now, { servers }) => ({ ...now, reached: [...now.reached, ...servers] }),
  'use members': (now, { host, servers }) => {
    const strange = servers.find((server) => !now.reached.includes(server));
    if (strange !== undefined) return `no step has checked that the masters reach ${strange}`;
    const isShorter = hostOf(now, host).etcdServers.some((server) => !servers.includes(server));
    const late = [...now.members.keys()].find((name) => {
      const known = hostOf(now, name).etcdServers;
      return isShorter && servers.some((server) => !known.includes(server));
    });
    if (late !== undefined) return `the API server of ${late} does not know all members that stay`;
    const next = markRestarted(now, host);
    return typeof next === 'string' ? next : withHosts(next, [host], { etcdServers: servers });
  },
  'use keys': (now, { host, keys }) => {
    const blind = [...now.members.keys()].find((name) => !hostOf(now, name).keys.includes(keys[0]!));
    if (blind !== undefined) return `${blind} could not read what ${host} writes`;
    if (!keys.includes('old') && now.isRewritten !== true) return 'there are Secrets that need the old key';
    return withHosts(now, [host], { keys });
  },
  'rewrite Secrets': (now) => {
    const late = [...now.members.keys()].find((name) => hostOf(now, name).keys[0] !== 'new');
    return late === undefined ? { ...now, isRewritten: true } : `${late} still writes with the old key`;
  },
  unused: (now, { host }) =>
    now.members.has(host) ? { ...now, unused: [...now.unused, host] } : `${host} is not an etcd member any more`,
  drain: (now, { host }) => drain(now, [host]),
  'drain workers': (now, { hosts }) => {
    const master = hosts.find((host) => now.members.has(host));
    return master === undefined ? drain(now, hosts) : `${master} is a master, so it is drained alone`;
  },
  uncordon: (now, { host }) => needsCheck(now) ?? { ...now, drained: now.drained.filter((name) => name !== host) },
  upgrade: (now, { part, host }) => {
    const { upgraded } = hostOf(now, host);
    if (part === 'etcd') {
      const ahead = [...now.members.keys()].find((name) => hostOf(now, name).upgraded.includes('control plane'));
      if (ahead !== undefined) return `${ahead} got the next etcd minor version before ${host} had the required patch`;
    }
    if (part === 'kubelet') {
      const old = [...now.members.keys()].find((name) => !hostOf(now, name).upgraded.includes('control plane'));
      if (old !== undefined) return `the kubelet of ${host} would be newer than the API server of ${old}`;
      if (!now.drained.includes(host)) return `Pods still run on ${host}`;
    }
    const next = now.members.has(host) ? markRestarted(now, host) : now;
    return typeof next === 'string' ? next : withHosts(next, [host], { upgraded: [...upgraded, part] });
  },
  stop: (now, { part, hosts }) => {
    const copied = hosts.find((host) => hostOf(now, host).ailments.includes('copied manifest'));
    if (copied !== undefined) return `the kubelet of ${copied} starts it again, from a copy of its manifest`;
    if (part === 'api') {
      const stopped = withHosts(now, hosts, { hasApi: false });
      if (!now.hasEtcd) {
        const last = hosts.find((host) => now.follower !== host);
        return last === undefined ? (needsCheck(now) ?? withMembers(stopped, hosts, false)) : neededText(now, last);
      }
      // Stopping some API servers is safe if the others work. Stopping the last one requires a way to roll back.
      const lacks = stopped.serving > 0 ? needsCheck(now) : needsWayBack(now);
      return lacks ?? stopped;
    }
    const serving = hosts.find((host) => hostOf(now, host).hasApi);
    if (serving !== undefined) return `the API server of ${serving} still uses its etcd`;
    return needsWayBack(now) ?? withMembers(now, hosts, false);
  },
  start: (now, { part, hosts }) => {
    if (part === 'etcd') return withMembers(now, hosts, true);
    const arbiter = hosts.find((host) => hostOf(now, host).isArbiter);
    if (arbiter !== undefined) return `${arbiter} is the arbiter, and has no API server`;
    return hasMajority(now.members) ? withHosts(now, hosts, { hasApi: true }) : 'etcd has no quorum';
  },
  fence: (now, { hosts }) => {
    if (!now.isSaved && !now.isLost) return 'the loss of quorum has not been rechecked';
    const stopped = withHosts(withMembers(now, hosts, false), hosts, { hasApi: false });
    return { ...stopped, fenced: [...now.fenced, ...hosts] };
  },
  restore: (now, { hosts }) => {
    if (!now.isSaved) return noSnapshot;
    const running = [...now.members].find(([, { isLive }]) => isLive);
    if (running !== undefined) return `the etcd of ${running[0]} still runs`;
    const free = [...now.members.keys()].find((name) => !hosts.includes(name) && !now.fenced.includes(name));
    if (free !== undefined) return `${free} may come back with the old data`;
    const members: Members = new Map(hosts.map((host) => [host, { isLearner: false, isStarted: true, isLive: false }]));
    return { ...withHosts(now, hosts, { hasData: true }), members };
  },
};

/** The situation after an effect, or its unmet precondition. */
export function after(now: Situation, effect: Effect): Outcome {
  // Each entry of `CHANGES` takes the effect with the same name.
  return (CHANGES[effect.type] as (now: Situation, effect: Effect) => Outcome)(now, effect);
}

/** A host's etcd and API server were briefly down, or may have been. */
function markRestarted(now: Situation, host: string): Outcome {
  if (!now.isSaved) return noSnapshot;
  if (now.members.size > 1 && now.follower !== host) return neededText(now, host);
  return needsCheck(now) ?? unchecked(now);
}

/**
 * With an external etcd, a host is a master as soon as its API server runs. It gets the same etcd member list as the
 * other masters.
 */
function joinedAlone(now: Situation, host: string): Situation {
  const [other = host] = now.members.keys();
  const { etcdServers } = hostOf(now, other);
  const members = new Map(now.members).set(host, { isLearner: false, isStarted: true, isLive: true });
  const state = { hasData: true, hasApi: true, isNode: true, isClear: false, etcdServers };
  return withHosts(unchecked({ ...now, members }), [host], state);
}

function comesBack(host: string, reason: Ailment): string {
  return `${host} recovers automatically when this is fixed: ${reason}`;
}

function neededText({ hasEtcd }: Situation, host: string): string {
  return hasEtcd ? `${host} may be the etcd leader` : `${host} may be the only master that answers`;
}

function needsCheck(now: Situation): string | undefined {
  return now.isChecked !== true ? 'the members have not been checked since the last change' : undefined;
}

function needsWayBack({ isSaved, fenced }: Situation): string | undefined {
  return isSaved || fenced.length > 0 ? undefined : noSnapshot;
}

function withAnswer(now: Situation, answer: Members | EtcdRefusal): Outcome {
  return typeof answer === 'string' ? `etcd refuses: ${answer}` : unchecked({ ...now, members: answer });
}

function drain(now: Situation, hosts: readonly string[]): Outcome {
  const [other] = now.drained;
  return other === undefined ? (needsCheck(now) ?? { ...now, drained: hosts }) : `${other} takes no Pods yet`;
}
