import { toPrintable } from '../../core/errors/printable';
import { quoteBashWord } from '../../core/output/bash-word';
import type { PlannedHost } from '../../roles/plans';
import { SSH_FUNCTIONS } from '../../runbooks/script/ssh';
import { JOIN_FILES, JOIN_UNITS } from '../changes/machine-config-effects';
import type { ClusterLayout, ClusterPlan } from '../cluster-plan';
import { workersOf } from '../cluster-plan';
import { filesOfLaterVersions } from '../configuration/api-server';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { componentFiles } from '../configuration/cluster-configuration';
import { ENCRYPTION_FILE } from '../configuration/encryption';
import { renderHostChecks } from '../host-checks/host-checks';
import { INIT_FILE } from '../hosts/paths';
import source from './apply.sh';
import checks from './checks.sh';
import create from './create.sh';
import inspectHost from './inspect-host.sh';
import { usesInstaller } from './installed-hosts';
import join from './join.sh';
import runbookSteps from './runbook-steps.sh';
import ssh from './ssh.sh';
import update from './update.sh';

/** The time for which the script waits for the sshd of a machine that has just been created. */
const BOOT_SECONDS = 300;

/** The path of the script in the cluster's folder. An infrastructure that creates machines has an `apply.sh` of its own. */
export function applyScriptPath(layout: ClusterLayout): string {
  return createsMachines(layout) ? 'hosts/apply.sh' : 'apply.sh';
}

/** Whether the infrastructure creates and starts the machines. */
export function createsMachines({ input }: ClusterLayout): boolean {
  return (input.infrastructure?.name ?? 'existing hosts') !== 'existing hosts';
}

/** Renders `apply.sh`, which checks the hosts of a cluster over SSH, runs their installers if they have any, and joins or updates them. */
export function renderApplyScript(plan: ClusterPlan, controlPlane: ControlPlane): string {
  const title = `Sets up the hosts of the cluster ${toPrintable(plan.name).replaceAll('\n', ' ')}. Written by kvorum: change the program.`;
  return source
    .replace('# @includes@\n', () =>
      [SSH_FUNCTIONS, ssh, inspectHost, checks, renderHostChecks(plan), join, create, update, runbookSteps].join('\n'),
    )
    .replace('# @config@', () => renderVariables(plan, controlPlane).join('\n'))
    .replace('@title@', () => title);
}

function renderVariables(plan: ClusterPlan, controlPlane: ControlPlane): readonly string[] {
  const { props, hosts, masters, firstMaster, input } = plan;
  const others = masters.filter(({ name }) => name !== firstMaster.name);
  const array = (words: readonly (string | number)[]): string => `(${words.map(String).map(quoteBashWord).join(' ')})`;
  const byHost = (value: (host: PlannedHost) => string | undefined): string =>
    `(${hosts.map((host) => `[${host.name}]=${quoteBashWord(value(host) ?? '')}`).join(' ')})`;
  const joinUnits = JOIN_UNITS.flatMap((unit) => [`/etc/systemd/system/${unit}`, `unit ${unit}`]);
  const hasInstaller = usesInstaller(plan);
  return [
    `cluster_directory=${createsMachines(plan) ? '..' : '.'}`,
    `boot_seconds=${createsMachines(plan) && props.phase !== 'steady' ? BOOT_SECONDS : 0}`,
    `has_installer=${String(hasInstaller)}`,
    `masters=${array([firstMaster, ...others].map(({ name }) => name))}`,
    `workers=${array(workersOf(input.hosts).map(({ name }) => name))}`,
    `address=${byHost(({ address }) => address.ifFixed)}`,
    `phase=${props.phase ?? 'none'}`,
    `init_file=${INIT_FILE}`,
    `version=${props.kubernetesVersion.tag}`,
    `accept_joins=${String(props.acceptJoins === true)}`,
    `has_network=${String((props.network.path ?? props.network.text) !== undefined)}`,
    `network_path=${quoteBashWord(props.network.text === undefined ? (props.network.path ?? '') : '')}`,
    `has_coredns=${String(props.coreDns !== false)}`,
    `binary_directory=${props.programs.directory}`,
    `encryption_file=${ENCRYPTION_FILE}`,
    `control_plane_files=${array([...new Set([ENCRYPTION_FILE, ...componentFiles(controlPlane).map(({ path }) => path)])])}`,
    `later_files=${array(filesOfLaterVersions(props))}`,
    `join_units=${array(JOIN_UNITS)}`,
    `join_items=${array([...JOIN_FILES, ...joinUnits])}`,
  ];
}
