import { toPrintable } from '../../core/errors/printable';
import { withValues } from '../../core/output/bash-source';
import { quoteBashWord } from '../../core/output/bash-word';
import { defineFail, prelude } from '../../core/output/prelude';
import type { PlannedHost } from '../../roles/plans';
import { CERTIFICATES } from '../../runbooks/certificates-folder';
import { LIST_BUDGETS } from '../../runbooks/steps/drain';
import { KEPT_DATA, SET_KEPT_DATA_ASIDE } from '../../runbooks/steps/etcd-disk';
import { filesOfLaterVersions } from '../configuration/api-server';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { componentFiles, REGISTRY } from '../configuration/cluster-configuration';
import { ENCRYPTION_FILE } from '../configuration/encryption';
import { RESTORED_LABELS } from '../facts/node-labels';
import { INIT_FILE, JOIN_FILE, JOIN_FILES, JOIN_UNITS, KUBEADM_FILE, SWAP_PATCH } from '../facts/paths';
import { endpointServices, installerItems } from '../hosts/balancers';
import type { ClusterLayout, ClusterPlan } from '../props/cluster-plan';
import { workersOf } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import { FORGET_POD_SUBNET } from '../runbooks/steps/pod-subnet';
import {
  PRINT_JOIN_FAILURE,
  DEFINE_KUBELET_ERROR,
  printDiscovery,
  START_JOIN,
  STOP_JOINING,
} from '../runbooks/join/start-join';
import source from './apply.sh';
import batches from './batches.sh';
import checks from './checks.sh';
import create from './create.sh';
import { cleanupScript } from './destroy/host-scripts';
import { renderHostChecks } from './host-checks/host-checks';
import inspectHost from './inspect-host.sh';
import join from './join.sh';
import lockOut from './lock-out.sh';
import resetHosts from './reset-hosts.sh';
import runbookSteps from './runbook-steps.sh';
import silentWorkers from './silent-workers.sh';
import { HOST_ACCESS } from './ssh';
import update from './update.sh';

/** The time for which the script waits for the sshd of a machine that has just been created. */
const BOOT_SECONDS = 300;

/** The path of the script in the cluster's folder. An infrastructure that creates machines has an `apply.sh` of its own. */
export function applyScriptPath(layout: ClusterLayout): string {
  return createsMachines(layout) ? 'hosts/apply.sh' : 'apply.sh';
}

/** Whether the infrastructure creates and starts the machines. */
export function createsMachines({ input }: ClusterLayout): boolean {
  return input.infrastructure !== undefined && input.infrastructure.createsMachines !== false;
}

/** Renders `apply.sh`, which checks the hosts of a cluster over SSH, runs their installers if they have any, and joins or updates them. */
export function renderApplyScript(
  plan: ClusterPlan,
  controlPlane: ControlPlane,
  manualFiles: readonly string[],
): string {
  const title = `Sets up the hosts of the cluster ${toPrintable(plan.name).replaceAll('\n', ' ')}. Written by kvorum: change the program.`;
  const includes = [
    defineFail({ name: 'reject', code: 64 }),
    prelude('is_same_ca', 'take_lock', 'runbook_command'),
    ...[HOST_ACCESS, withValues(inspectHost, { kept_data: KEPT_DATA }), checks, silentWorkers, renderHostChecks(plan)],
    renderResetHosts(plan),
    withValues(join, {
      start_join: indent(START_JOIN),
      set_data_aside: indent(SET_KEPT_DATA_ASIDE),
      print_join_failure: indent(indent(PRINT_JOIN_FAILURE)),
      print_kubelet_error: indent(DEFINE_KUBELET_ERROR),
      print_discovery: indent(printDiscovery(CERTIFICATES, '"--ttl=$1m" --description=apply.sh')),
    }),
    ...[create, withValues(batches, { list_budgets: LIST_BUDGETS }), lockOut, update, runbookSteps],
  ];
  return source
    .replace('# @includes@\n', () => includes.join('\n'))
    .replace('# @config@', () =>
      [...renderVariables(plan, controlPlane), `manual_files=${array(manualFiles)}`].join('\n'),
    )
    .replace('@title@', () => title);
}

function renderResetHosts(plan: ClusterPlan): string {
  const software = { binaries: plan.props.programs.directory, criSocket: plan.props.runtime.socket };
  return withValues(resetHosts, {
    cleanup: usesInstaller(plan) ? cleanupScript(software, endpointServices(plan)).trimEnd() : '',
    stop_joining: indent(STOP_JOINING),
    forget_pod_subnet: indent(FORGET_POD_SUBNET),
  });
}

function indent(lines: string): string {
  return lines.replace(/^/gm, '  ');
}

function renderVariables(plan: ClusterPlan, controlPlane: ControlPlane): readonly string[] {
  const { props, hosts, masters, firstMaster, input } = plan;
  const others = masters.filter(({ name }) => name !== firstMaster.name);
  const byHost = (value: (host: PlannedHost) => string | undefined): string =>
    `(${hosts.map((host) => `[${host.name}]=${quoteBashWord(value(host) ?? '')}`).join(' ')})`;
  const joinUnits = JOIN_UNITS.flatMap((unit) => [`/etc/systemd/system/${unit}`, `unit ${unit}`]);
  const hasInstaller = usesInstaller(plan);
  const holders = endpointServices(plan).filter(({ holdsVirtualIp }) => holdsVirtualIp === true);
  return [
    `cluster_directory=${createsMachines(plan) ? '..' : '.'}`,
    `boot_seconds=${createsMachines(plan) && props.phase !== 'steady' ? BOOT_SECONDS : 0}`,
    `has_installer=${String(hasInstaller)}`,
    `masters=${array([firstMaster, ...others].map(({ name }) => name))}`,
    `workers=${array(workersOf(input.hosts).map(({ name }) => name))}`,
    `address=${byHost(({ address }) => address.ifFixed)}`,
    `phase=${props.phase ?? 'none'}`,
    `init_file=${INIT_FILE}`,
    `kubeadm_files=${array([KUBEADM_FILE, JOIN_FILE, INIT_FILE])}`,
    `swap_patch=${SWAP_PATCH}`,
    `restored_labels=${array(RESTORED_LABELS)}`,
    `max_unavailable=${props.maxUnavailable ?? 1}`,
    ...imageVariables(props),
    `version=${props.kubernetesVersion.tag}`,
    `accept_joins=${String(props.acceptJoins === true)}`,
    `has_network=${String((props.network.path ?? props.network.text) !== undefined)}`,
    `network_path=${quoteBashWord(props.network.text === undefined ? (props.network.path ?? '') : '')}`,
    `has_coredns=${String(props.coreDns !== false)}`,
    `sets_resolver_path=${String(props.kubelet?.resolvConf !== undefined)}`,
    `binary_directory=${props.programs.directory}`,
    `encryption_file=${ENCRYPTION_FILE}`,
    `control_plane_files=${array([...new Set([ENCRYPTION_FILE, ...componentFiles(controlPlane).map(({ path }) => path)])])}`,
    `later_files=${array(filesOfLaterVersions(props))}`,
    `endpoint_items=${array(installerItems(endpointServices(plan)))}`,
    `virtual_ip_items=${array(installerItems(holders))}`,
    `virtual_ip_units=${array([...new Set(holders.flatMap(({ unit }) => unit ?? []))])}`,
    `join_units=${array(JOIN_UNITS)}`,
    `join_items=${array([...JOIN_FILES, ...joinUnits])}`,
  ];
}

/** What the other hosts pull while the first master starts. */
function imageVariables(props: ClusterPlan['props']): readonly string[] {
  const { kubernetesVersion, imageRepository = REGISTRY, imageArchives, kubeProxy, runtime } = props;
  const ofWorkers = ['pause', ...(kubeProxy === false ? [] : ['kube-proxy'])];
  const images = kubernetesVersion.images(imageRepository);
  const options = [
    `--kubernetes-version=${kubernetesVersion.tag}`,
    `--image-repository=${imageRepository}`,
    `--cri-socket=${runtime.socket}`,
  ];
  return [
    `pulls_images=${String(imageArchives === undefined)}`,
    `image_archives=${array(imageArchives ?? [])}`,
    `pull_options=${array(options)}`,
    `worker_images=${array(images.filter((image) => ofWorkers.some((name) => image.includes(`/${name}:`))))}`,
  ];
}

function array(words: readonly string[]): string {
  return `(${words.map(quoteBashWord).join(' ')})`;
}
