import { quoteBashWord } from '../../core/output/bash-word';
import type { ClusterPlan } from '../cluster-plan';
import { API_SERVER_PORT } from '../cluster-plan';
import { usesInstaller } from '../installer/installed-hosts';
import { supportedContainerd } from '../runtime/containerd-support';
import examineHost from './examine-host.sh';
import hostChecks from './host-checks.sh';

const CONTROL_PLANE_PORTS = [API_SERVER_PORT, 10257, 10259];
const ETCD_PORTS = [2379, 2380];

/** The part of `apply.sh` that checks whether hosts are fit for Kubernetes. It defines `validate_hosts` and `validate_installed_hosts`. */
export function renderHostChecks(plan: ClusterPlan): string {
  const { props, hosts, input } = plan;
  const hasInstaller = usesInstaller(plan);
  const systems = hosts.map(
    ({ name, machine }) => `[${name}]=${quoteBashWord((hasInstaller && machine?.os?.toString().toLowerCase()) || '')}`,
  );
  const { interface: given = '', hosts: holders = [] } = input.endpoint?.virtualIp ?? {};
  return [
    `declare -A system=(${systems.join(' ')})`,
    `master_ports=(${[...CONTROL_PLANE_PORTS, ...(input.etcd?.external === undefined ? ETCD_PORTS : [])].join(' ')})`,
    `supported_containerd=(${(hasInstaller ? supportedContainerd(props.kubernetesVersion) : []).join(' ')})`,
    `virtual_ip_interface=${quoteBashWord(holders.length > 0 ? given : '')}`,
    examineHost,
    hostChecks,
  ].join('\n');
}
