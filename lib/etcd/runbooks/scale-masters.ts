import { BashFile } from '../../runbooks/bash-file';
import type { RunbookHost } from '../../runbooks/host';
import { without } from '../../runbooks/host';
import type { Procedure } from '../../runbooks/procedure';
import { ONLY_ACCESS } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import type { Machine, Step } from '../../runbooks/step';
import { stepId } from '../../runbooks/step';
import { backUp, findTools } from '../../runbooks/steps/backup';
import { changeOfMasters, checkMasterChange } from '../../runbooks/steps/masters';
import { checkMembers, checkPresentMembers, removeMember, whileMember } from '../../runbooks/steps/members';
import { checkMemberHealth } from '../../runbooks/steps/works';
import { text } from '../../runbooks/text';
import type { EtcdRunbookCluster } from './cluster';
import { clearHost, newMember } from './new-member';
import { NEW_LIST_OF_MEMBERS } from './replace-master';
import source from './scale-masters.sh';

const BASH = new BashFile(source);

/**
 * Adds members, then removes others, one at a time.
 *
 * @param to The member hosts after the change.
 */
export function scaleMasters(cluster: EtcdRunbookCluster, to: readonly RunbookHost[]): Procedure | Refusal {
  const { masters } = cluster;
  const coming = without(to, masters);
  const leaving = without(masters, to);
  const refused = checkMasterChange(cluster, to, coming, leaving);
  if (refused !== undefined) return refused;
  return {
    name: 'scale-masters',
    purpose: changeOfMasters(masters.length, to.length),
    notFor: text('If a master is lost, `replace-master` comes first.'),
    needs:
      coming.length === 0
        ? ONLY_ACCESS
        : text('Machines for {names}.', { names: coming.map(({ name }) => name).join(', ') }),
    newHosts: coming,
    opening: [
      `avoid='${leaving.map(({ name }) => name).join(' ')}'`,
      `coming='${coming.map(({ address }) => address).join(' ')}'`,
    ].join('\n'),
    variables: ['coming'],
    steps: [
      checkPresentMembers(cluster),
      findTools(['serving']),
      backUp(cluster),
      ...coming.flatMap((host) => [...newMember(cluster, host), checkMemberHealth(cluster, host)]),
      ...(coming.length === 0 ? [] : [checkMembers(cluster, { id: 'members-after', seconds: 60 })]),
      ...leaving.flatMap((host) => [
        checkNoClients(cluster, host),
        removeMember(cluster, host),
        clearHost(cluster, host),
        checkMembers(cluster, { id: `members-after-${host.name}`, seconds: 60 }),
      ]),
    ],
    result: to.map(({ name }) => name),
    afterwards: NEW_LIST_OF_MEMBERS,
  };
}

/** Checks that no API server uses a leaving member. An API server stays connected to every member in its list. */
function checkNoClients({ places }: EtcdRunbookCluster, machine: Machine): Step {
  return whileMember({
    ...BASH.step('clients_gone', { port: places.clientPort, unless_done: '' }),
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
    ...BASH.step('clients_gone', { port: places.clientPort, unless_done: BASH.lines('unless_restored') }),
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
