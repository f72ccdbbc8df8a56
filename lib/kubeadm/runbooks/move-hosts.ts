import { quoteBashWord } from '../../core/output/bash-word';
import { BashFile } from '../../runbooks/bash-file';
import { OPERATIONS } from '../../runbooks/codes';
import type { RunbookHost } from '../../runbooks/host';
import type { Procedure } from '../../runbooks/procedure';
import { requireNoAlerts } from '../../runbooks/procedure';
import type { Refusal } from '../../runbooks/refusal';
import { createRejection } from '../../runbooks/refusal';
import type { Machine, Step } from '../../runbooks/step';
import { stepId } from '../../runbooks/step';
import { backUp, findTools } from '../../runbooks/steps/backup';
import { unknownHost } from '../../runbooks/steps/lost';
import { addHostKeyHint, offerNewMachine, provideMachine } from '../../runbooks/steps/machines';
import { checkMembersExceptOne, removeMember } from '../../runbooks/steps/members';
import { checkKubectlTarget, forgetNode } from '../../runbooks/steps/nodes';
import { onlyMasterRejection } from '../../runbooks/steps/rebuild';
import { checkMasterHealth } from '../../runbooks/steps/works';
import { joinNames, text } from '../../runbooks/text';
import type { KubeadmRunbookCluster } from './cluster';
import { withdraw } from './masters/change-masters';
import { markNewNode } from './host-state/node';
import source from './move-hosts.sh';
import { takeOutNode } from './remove-nodes';
import { updateBalancers } from './steps/installer-steps';
import { startWorker } from './join/join';
import { newMaster } from './join/new-master';

const BASH = new BashFile(source);

/** A host and its new address. */
interface Move {
  readonly host: RunbookHost;
  readonly to: string;
}

/**
 * Moves healthy hosts to new machines at other addresses, for example in another zone: first the masters, then the
 * workers, one at a time.
 *
 * @param to The hosts with their new addresses.
 */
export function moveHosts(cluster: KubeadmRunbookCluster, to: readonly RunbookHost[]): Procedure | Refusal {
  const moves = to.flatMap(({ name, address }): readonly Move[] => {
    const host = cluster.host(name);
    return host === undefined || host.address === address ? [] : [{ host, to: address }];
  });
  const isMaster = ({ host }: Move): boolean => cluster.masterNames.includes(host.name);
  const masters = moves.filter(isMaster);
  const workers = moves.filter((move) => !isMaster(move));
  const refused = checkMoves(cluster, to, moves) ?? (masters.length > 0 ? checkSingleMaster(cluster) : undefined);
  if (refused !== undefined) return refused;
  const moving = new Set(moves.map(({ host }) => host.name));
  const staying = [...cluster.masters, ...cluster.workers].filter(({ name }) => !moving.has(name));
  return {
    name: 'move-hosts',
    purpose: text('Moves {names} to new machines at other addresses, one at a time.', {
      names: joinNames([...masters, ...workers].map(({ host }) => host.name)),
    }),
    notFor: text(
      'If a master is lost, `replace-master` comes first: pass the new address of that master in `--address`.',
    ),
    needs: requireNoAlerts(
      text(
        'Subnets for the new machines: `apply.sh` creates them. With three masters, the other two must stay up while one moves. Pod data on worker disks is lost.',
      ),
    ),
    opening: BASH.lines('places', {
      places: moves.map(({ host, to: address }) => `    ${quoteBashWord(host.name)}) echo ${address} ;;`).join('\n'),
      coming: masters.map(({ to: address }) => address).join(' '),
    }),
    steps: [
      checkMembersExceptOne(cluster),
      findTools(['serving']),
      backUp(cluster),
      checkKubectlTarget(),
      ...masters.flatMap((move) => moveMaster(cluster, move)),
      ...distributeAddresses(staying, moves),
      ...workers.flatMap((move) => [
        ...takeOutNode(move.host).map((step) => whileThere({ ...step, outage: 'cutoff' }, 'until_no_node')),
        newPlace(cluster, move),
        { ...startWorker(cluster, move.host), id: stepId('join', move.host) },
        ...markNewNode(cluster.marks, move.host),
      ]),
      ...updateBalancers(cluster),
    ],
    afterApply: text('Done.'),
    afterwards: text(
      'Run `kvorum accept`, and run the program again. The next `apply.sh` removes subnets that are empty.',
    ),
  };
}

function checkMoves(
  cluster: KubeadmRunbookCluster,
  to: readonly RunbookHost[],
  moves: readonly Move[],
): Refusal | undefined {
  const unknown = to.find(({ name }) => cluster.host(name) === undefined);
  if (unknown !== undefined) return unknownHost(cluster, unknown.name);
  if (moves.length === 0) {
    return createRejection(OPERATIONS.nothingToDo, 'the hosts have these addresses already', 'name other addresses');
  }
  const others = [...cluster.masters, ...cluster.workers];
  const clash = moves.find((move) => others.some(({ address }) => address === move.to));
  if (clash === undefined) return undefined;
  const reason = `${clash.host.name} would get the address of another host, ${clash.to}`;
  return createRejection(OPERATIONS.addressInUse, reason, 'give it an address that is free');
}

function checkSingleMaster(cluster: KubeadmRunbookCluster): Refusal | undefined {
  return cluster.masters.length === 1 ? onlyMasterRejection(cluster) : undefined;
}

/** Removes a master from etcd and the cluster, and rejoins it from its new machine. */
function moveMaster(cluster: KubeadmRunbookCluster, move: Move): readonly Step[] {
  const { host } = move;
  const removal = removeMember(cluster, host);
  const left = cluster.hasEtcd ? 'until_no_member' : 'until_no_node';
  return [
    ...withdraw(cluster, host).map((step) => whileThere(step, left)),
    whileThere(
      { ...removal, outage: 'cutoff', effects: [...removal.effects, { type: 'give up machine', host: host.name }] },
      left,
    ),
    forgetNode(host),
    ...newMaster(cluster, host, newPlace(cluster, move)),
    checkMasterHealth(cluster, host, true),
  ];
}

/** Wraps a step for a host's old machine. The step counts as done once that machine has left the cluster. */
function whileThere(step: Step, left: 'until_no_member' | 'until_no_node'): Step {
  return { ...step, kind: `${step.kind}_${left}`, question: `${BASH.lines(left)}\n${step.question}` };
}

/** The operator provides the host's new machine. */
function newPlace(cluster: KubeadmRunbookCluster, { host, to }: Move): Step {
  const task = text(
    'Its old machine and disk are no longer needed. Run `../apply.sh --replace {name}` from the directory of this runbook, or in your deployment pipeline. The new machine has the address {address}. Without Terraform, boot a machine at that address with the Ignition config of this host.',
    { name: host.name, address: to },
  );
  return offerNewMachine(cluster, provideMachine(host, addHostKeyHint(task)));
}

/** Gives the hosts that stay the new addresses. Otherwise their load balancers would lose a master with each move. */
function distributeAddresses(hosts: readonly Machine[], moves: readonly Move[]): readonly Step[] {
  const pattern = (address: string): string => address.replaceAll('.', '\\.');
  const former = moves.map(({ host: { address } }) => `-e ${address}`).join(' ');
  const changes = moves.map(({ host: { address }, to }) => `-e 's/\\b${pattern(address)}\\b/${to}/g'`).join(' ');
  const work = BASH.step('know_places', { former, changes });
  return hosts.map((host) => ({
    ...work,
    id: stepId('places', host),
    title: text('The files on the host have the new addresses'),
    hosts: [host.name],
    expect: text('No output: no file contains an old address.'),
    look: `grep -swF ${former} /etc/hosts /etc/haproxy/haproxy.cfg /etc/keepalived/keepalived.conf`,
    seconds: 120,
    takes: '1 s',
    back: text('an old address is harmless: the load balancer skips it'),
    changesHost: true,
    effects: [],
  }));
}
