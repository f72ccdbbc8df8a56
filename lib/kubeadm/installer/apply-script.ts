import { bashWord } from '../../core/bash-word';
import { printable } from '../../core/printable';
import type { PlannedHost } from '../../roles/plans';
import type { ClusterPlan } from '../cluster-plan';
import { API_SERVER_PORT, workersOf } from '../cluster-plan';
import source from './apply.sh';
import inspectHost from './inspect-host.sh';

const CONTROL_PLANE_PORTS = [API_SERVER_PORT, 10257, 10259];
const ETCD_PORTS = [2379, 2380];

/** Renders `apply.sh`, which checks the hosts of a cluster over SSH, runs their installers, and joins them. */
export function renderApplyScript({ name, props, hosts, masters, firstMaster, input }: ClusterPlan): string {
  const others = masters.filter((master) => master.name !== firstMaster.name);
  const names = (list: readonly { readonly name: string }[]): string =>
    list.map((host) => bashWord(host.name)).join(' ');
  const byHost = (value: (host: PlannedHost) => string | undefined): string =>
    hosts.map((host) => `[${host.name}]=${bashWord(value(host) ?? '')}`).join(' ');
  const config = [
    `masters=(${names([firstMaster, ...others])})`,
    `workers=(${names(workersOf(input.hosts))})`,
    `address=(${byHost(({ address }) => address.ifFixed)})`,
    `system=(${byHost(({ machine }) => machine?.os?.toString().toLowerCase())})`,
    `master_ports=(${[...CONTROL_PLANE_PORTS, ...(input.etcd?.external === undefined ? ETCD_PORTS : [])].join(' ')})`,
    `phase=${props.phase}`,
    `has_network=${String((props.network.path ?? props.network.text) !== undefined)}`,
    `has_coredns=${String(props.coreDns !== false)}`,
    `kubectl=${props.programs.directory}/kubectl`,
  ];
  const title = `Sets up the hosts of the cluster ${printable(name).replaceAll('\n', ' ')}. Written by kvorum: change the program.`;
  return source
    .replace('# @inspect_host@\n', () => inspectHost)
    .replace('# @config@', () => config.join('\n'))
    .replace('@title@', () => title);
}
