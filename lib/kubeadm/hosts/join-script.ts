import { toPrintable } from '../../core/errors/printable';
import { BashSource } from '../../core/output/bash-source';
import { coreDnsOptions } from '../configuration/addon-settings';
import {
  CA_FILE,
  DISCOVERY_FILE,
  FOLDER,
  JOIN_FILE,
  KUBEADM_FILE,
  MEMBER_MARK,
  PATCHES,
  SEEDS,
  STATE,
} from '../facts/paths';
import type { ClusterPlan } from '../props/cluster-plan';
import { apiUrl } from '../props/cluster-plan';
import { ETCD_PATCH, WRITE_ETCD_PATCH } from '../runbooks/steps/etcd-guard';
import { fileCheck, retryPreflightChecks } from '../runbooks/join/start-join';
import { setUpCoreDns } from '../runbooks/settings/addons';
import { WRITE_METRICS_PATCHES } from '../runbooks/settings/metrics';
import source from './join.sh';

/** The scripts' input. Every string except the cluster name is a name, address or path without special characters. */
export interface ScriptInput {
  readonly plan: ClusterPlan;
  readonly host: string;
  readonly isMaster: boolean;
}

/** The preflight checks that every attempt ignores. */
function ignoredChecks({ plan }: ScriptInput): readonly string[] {
  // kubeadm 1.31 requires conntrack, which Fedora CoreOS lacks. Only kube-proxy calls it, and its image has one.
  const conntrack = plan.props.kubernetesVersion.isAtLeast(32) ? [] : ['FileExisting-conntrack'];
  return [fileCheck(CA_FILE), ...conntrack, ...(plan.props.ignorePreflightErrors ?? [])];
}

const BASH = new BashSource(source);
const PATHS = {
  ca_file: CA_FILE,
  discovery_file: DISCOVERY_FILE,
  folder: FOLDER,
  member_mark: MEMBER_MARK,
  patches: PATCHES,
  seeds: SEEDS,
  state: STATE,
};

/**
 * The script that joins a host to the cluster.
 *
 * @param waitsFor The URL of the API server that must be ready before the host joins.
 */
export function joinScript(input: ScriptInput, waitsFor: string): string {
  const { plan, host } = input;
  const isFirst = plan.firstMaster.name === host && plan.props.phase === 'bootstrap';
  return assemble(input, 'join', `Makes the host ${host} a member of the cluster ${toPrintable(plan.name)}`, [
    BASH.body('wait_for_api', { url: waitsFor }),
    ...(input.isMaster ? [BASH.body('wait_for_old_node', { ...PATHS, host })] : []),
    preparationLines(input, 'join'),
    `run_kubeadm join ${isFirst ? JOIN_FILE : KUBEADM_FILE}`,
  ]);
}

/**
 * The script that creates the cluster on its first master.
 *
 * @param configuration The path of the kubeadm configuration on the host.
 */
export function initScript(input: ScriptInput, configuration: string): string {
  const { plan, host } = input;
  const others = plan.masters.filter(({ name }) => name !== host).map(({ address }) => apiUrl(address));
  const servers = [apiUrl(plan.endpoint.host, plan.endpoint.port), ...others].join(' ');
  return assemble(input, 'init', `Makes the cluster ${toPrintable(plan.name)} on its first master, ${host}`, [
    BASH.body('join_existing_cluster', { ...PATHS, servers }),
    preparationLines(input, 'init'),
    `run_kubeadm init ${configuration} --skip-token-print --skip-certificate-key-print`,
  ]);
}

type Command = 'init' | 'join';

function assemble(input: ScriptInput, command: Command, purpose: string, parts: readonly string[]): string {
  const header = BASH.body('header', {
    ...PATHS,
    purpose,
    programs: input.plan.props.programs.directory,
    after_kubeadm: [
      command === 'init' ? setUpCoreDns(coreDnsOptions(input.plan.props)) : '',
      hasEtcd(input) ? guardEtcd(input, command) : '',
    ]
      .filter((lines) => lines !== '')
      .map((lines) => lines.replace(/^/gm, '  '))
      .join('\n'),
  });
  return ['#!/bin/sh', header, ...parts, ''].join('\n');
}

/** The lines that run before each kubeadm attempt. */
function preparationLines(input: ScriptInput, command: Command): string {
  const rejection = BASH.body('reject_old_data').replace(/^/gm, '  ');
  return BASH.body('prepare', {
    ...PATHS,
    command,
    ignored_checks: ignoredChecks(input).join(','),
    retry_checks: retryPreflightChecks(input.isMaster ? '/var/lib/etcd' : undefined).join(','),
    master_patches: [
      ...(hasEtcd(input) ? [BASH.body('remove_etcd_patch', { etcd_patch: ETCD_PATCH })] : []),
      ...(spreadsCoreDns(input) ? [BASH.body('spread_coredns', { ...PATHS, spread: JSON.stringify(SPREAD) })] : []),
      ...metricsPatches(input),
    ].join('\n'),
    old_data_branch: input.isMaster ? `elif [ -e /var/lib/etcd/member ]; then\n${rejection}` : '',
  });
}

function metricsPatches({ plan, host }: ScriptInput): readonly string[] {
  const master = plan.masters.find(({ name }) => name === host);
  if (master === undefined || plan.props.exposeMetrics !== true) return [];
  return [`address=${master.address}`, WRITE_METRICS_PATCHES, `write_metrics_patches ${PATCHES}`];
}

function hasEtcd({ plan, isMaster }: ScriptInput): boolean {
  return isMaster && plan.input.etcd?.external === undefined;
}

/** The lines after which the host's etcd no longer starts a new cluster from an empty data directory. */
function guardEtcd({ plan }: ScriptInput, command: Command): string {
  if (command === 'join') return WRITE_ETCD_PATCH;
  return `${WRITE_ETCD_PATCH}\n${BASH.body('restart_first_member', { url: apiUrl(plan.firstMaster.address) })}`;
}

/** Unlike a required anti-affinity, this allows more replicas than nodes. */
const OVER_TWO_NODES = {
  topologyKey: 'kubernetes.io/hostname',
  maxSkew: 1,
  minDomains: 2,
  whenUnsatisfiable: 'DoNotSchedule',
  nodeTaintsPolicy: 'Honor',
  labelSelector: { matchLabels: { 'k8s-app': 'kube-dns' } },
  matchLabelKeys: ['pod-template-hash'],
};
const SPREAD = { spec: { template: { spec: { topologySpreadConstraints: [OVER_TWO_NODES] } } } };

/** Every master gets the patch, because any of them may apply the CoreDNS Deployment again in an upgrade. */
function spreadsCoreDns({ plan, isMaster }: ScriptInput): boolean {
  if (!isMaster || plan.props.coreDns === false) return false;
  const open = plan.hosts.filter(({ taints = [] }) => taints.every(({ effect }) => effect === 'PreferNoSchedule'));
  return open.length > 1;
}
