import { SUBDOMAIN_PATTERN } from '../../../core/schema/patterns';
import { list, map, object, required } from '../../../core/schema/schema';
import { BashFile } from '../../../runbooks/bash-file';
import { OPERATIONS } from '../../../runbooks/codes';
import type { RunbookHost } from '../../../runbooks/host';
import { HOST } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import { createRejection } from '../../../runbooks/refusal';
import type { Step } from '../../../runbooks/step';
import { checkKubectlTarget } from '../../../runbooks/steps/nodes';
import { text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import source from './add-nodes.sh';

const BASH = new BashFile(source);

/** Props of `StaticDeckhouseRunbooks.addNodes`. */
export interface AddNodesProps {
  /** The workers that the script can add, by node group name. */
  readonly groups: Readonly<Record<string, readonly RunbookHost[]>>;
}

export const ADD_NODES = object<AddNodesProps>({
  groups: required(map(list(HOST, { minItems: 1 }), SUBDOMAIN_PATTERN)),
});

/** Copies a group's bootstrap script from the cluster to a host, via the operator's machine. */
export function addNodes({ workers }: DeckhouseRunbookCluster, { groups }: AddNodesProps): Procedure | Refusal {
  const hosts = Object.values(groups).flat();
  if (hosts.length === 0)
    return createRejection(OPERATIONS.nothingToDo, 'no hosts were specified', 'name a group with hosts');
  if (Object.hasOwn(groups, 'master'))
    return createRejection(
      OPERATIONS.notServed,
      'adding a master changes etcd membership, which this runbook cannot do',
      'scale-masters',
    );
  const known = new Set(workers.map(({ name }) => name));
  const choices = Object.entries(groups).map(
    ([group, members]) => `  ${members.map(({ name }) => `'${name}'`).join(' | ')}) node_group='${group}' ;;`,
  );
  return {
    name: 'add-nodes',
    purpose: text('Joins a host that the cluster cannot reach by SSH.'),
    notFor: text('For a host with a StaticInstance: Deckhouse sets it up automatically.'),
    needs: text(
      'The host can reach the masters, and your machine can reach the host. If the host has no SSH access at all, copy the bootstrap script to it another way and run it as root.',
    ),
    options: [
      { name: 'node', type: 'host', hosts: hosts.map(({ name }) => name), help: text('the host that becomes a node') },
    ],
    opening: ['case $node in', ...choices, 'esac'].join('\n'),
    variables: ['ready'],
    newHosts: hosts.filter(({ name }) => !known.has(name)),
    steps: [checkKubectlTarget(), ...checks(), ...bootstrap()],
    cases: [{ binding: { $node: [hosts[0]!.name] }, lost: [] }],
  };
}

function checks(): readonly Step[] {
  const common = { back: text('nothing was changed yet'), effects: [] };
  return [
    {
      ...BASH.step('has_script'),
      ...common,
      id: 'script',
      title: text('The cluster has the bootstrap script of the group'),
      hosts: ['workstation'],
      expect: text('The Secret is listed. Deckhouse creates it shortly after the NodeGroup is created.'),
      look: 'kubectl -n d8-cloud-instance-manager get secret "manual-bootstrap-for-$node_group"',
      seconds: 120,
    },
    {
      ...BASH.step('free_host'),
      ...common,
      id: 'host',
      title: text('The host is unused or already joining this cluster'),
      hosts: ['$node'],
      expect: text('The hostname is the one from the program, and there is no kubelet.conf.'),
      look: 'uname -n; ls /etc/kubernetes',
      seconds: 5,
    },
  ];
}

function bootstrap(): readonly Step[] {
  const common = {
    hosts: ['$node'],
    seconds: 1800,
    back: text(
      'check `journalctl -u kvorum-bootstrap -u bashible` on the host. To remove the node again, run `remove-nodes`',
    ),
    effects: [],
  };
  return [
    {
      ...BASH.step('bootstrap_node'),
      ...common,
      id: 'bootstrap',
      title: text('The host has run the bootstrap script and joined the cluster'),
      expect: text('`kubectl get nodes` on your machine lists it.'),
    },
    {
      ...BASH.step('node_added'),
      ...common,
      id: 'ready',
      title: text('The node is Ready, and the bootstrap script with its token is gone'),
      expect: text('`kubectl get nodes` on your machine shows it as Ready.'),
    },
  ];
}
