import { BashFile } from '../../runbooks/bash-file';
import type { RunbookHost } from '../../runbooks/host';
import type { Procedure } from '../../runbooks/procedure';
import { rebuildMastersWith, replaceMasterWith, scaleMastersWith } from '../../runbooks/procedures/change-masters';
import type { Refusal } from '../../runbooks/refusal';
import type { Machine, Step } from '../../runbooks/step';
import { stepId } from '../../runbooks/step';
import { removeMember, whileMember } from '../../runbooks/steps/members';
import { giveUpMember, rebuildMachine } from '../../runbooks/steps/rebuild';
import { checkMemberHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import source from './change-masters.sh';
import type { EtcdRunbookCluster } from './cluster';
import { clearHost, newMachine, newMember } from './new-member';

const BASH = new BashFile(source);

/** The follow-up if a member's address may have changed, because the API servers have a list of the addresses. */
const NEW_LIST_OF_MEMBERS = text(
  'If an address was added or removed, the API servers need the new member list: run `change-etcd-servers` for each cluster that uses this etcd.',
);

/** Replaces a permanently lost member. */
export function replaceMaster(cluster: EtcdRunbookCluster, dead?: string): Procedure | Refusal {
  return replaceMasterWith(cluster, dead, {
    rejoin: (host) => [...newMember(cluster, host), checkMemberHealth(cluster, host)],
    afterwards: NEW_LIST_OF_MEMBERS,
  });
}

/** Replaces the machines of all members. */
export function rebuildMasters(cluster: EtcdRunbookCluster): Procedure | Refusal {
  return rebuildMastersWith(cluster, (host) => [
    giveUpMember(cluster, host),
    ...newMember(cluster, host, rebuildMachine(newMachine(cluster, host))),
    checkMemberHealth(cluster, host, true),
  ]);
}

/** Adds and removes members until they are those of `to`. */
export function scaleMasters(cluster: EtcdRunbookCluster, to: readonly RunbookHost[]): Procedure | Refusal {
  return scaleMastersWith(cluster, to, {
    add: (host) => [...newMember(cluster, host), checkMemberHealth(cluster, host)],
    remove: (host) => [checkNoClients(cluster, host), removeMember(cluster, host), clearHost(cluster, host)],
    afterwards: NEW_LIST_OF_MEMBERS,
  });
}

/**
 * Checks that no API server uses a leaving member. An API server stays connected to every member in its list. Looking at
 * the connections needs no list of API servers, so several clusters can share one etcd.
 */
function checkNoClients({ places }: EtcdRunbookCluster, machine: Machine): Step {
  return whileMember({
    ...BASH.step('clients_gone', { port: places.clientPort, unless_done: '', warning: '' }),
    id: stepId('clients', machine),
    title: text('No client uses the member that is being removed'),
    hosts: [machine.name],
    expect: text(
      'Run `change-etcd-servers` for each cluster that uses this etcd, with a list that omits this member. This runbook continues when no client is connected.',
    ),
    isByHand: true,
    look: `ss -Htn state established '( sport = :${places.clientPort} )'`,
    seconds: 7200,
    back: text('keep the member: it still works'),
    effects: [{ type: 'unused', host: machine.name }],
  });
}

/**
 * Checks that all API servers are stopped, for a restore that cannot raise the revision. A running one would keep
 * serving its cache.
 */
export function checkApiServersStopped({ places, masterNames }: EtcdRunbookCluster): Step {
  return {
    ...BASH.step('clients_gone', {
      port: places.clientPort,
      unless_done: BASH.lines('unless_restored'),
      warning: BASH.lines('warn_if_stopped'),
    }),
    id: 'clients',
    title: text('No API server uses this etcd'),
    hosts: masterNames,
    expect: text('Stop every API server that uses this etcd. This runbook continues when no client is connected.'),
    isByHand: true,
    look: `ss -Htn state established '( sport = :${places.clientPort} )'`,
    seconds: 7200,
    back: text('start the API servers again'),
    effects: [],
  };
}
