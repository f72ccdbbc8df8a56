import type { Construct, IConstruct } from 'constructs';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { Finding } from '../../core/errors/finding';
import { asWarning } from '../../core/errors/finding-type';
import { Findings } from '../../core/errors/findings';
import { onceFor } from '../../core/once-for';
import { MachineConfig } from '../../machine/config/machine-config';
import { findUnmountedFiles } from '../configuration/api-server-files';
import type { ControlPlane } from '../configuration/cluster-configuration';
import { findAddressesOfOneHost } from '../configuration/host-flags';
import { CLUSTER } from '../facts/codes/cluster';
import { SOFTWARE } from '../facts/codes/software';
import { OLDEST_FOR_NEW_CLUSTERS } from '../facts/kubernetes-facts';
import type { KubernetesVersion } from '../facts/kubernetes-version';
import { appArmorAdvice, btrfsAdvice, containerdAdvice, imageAdvice, versionAdvice } from '../hosts/host-software';
import { kubeletNeeds } from '../hosts/kubelet-parts';
import type { ClusterPlan } from '../props/cluster-plan';
import { usesInstaller } from '../props/installed-hosts';
import type { AuditLogRetention } from '../props/kubeadm-props';
import { checkNetworkSecrets, podNetworkAdvice } from './pod-network';
import { proxyAdvice } from './proxy-routes';
import { serviceProxyAdvice } from './service-proxy';
import { podAddressAdvice, podSubnetAdvice } from './subnet-sizes';
import { findPossiblyNewNames } from './validate-cluster';
import { containerdFileAdvice, oldContainerdAdvice } from './validate-containerd';
import { findRejectedJobs, hardeningAdvice } from './validate-hardening';

const CLOCKS = ['systemd-timesyncd.service', 'chronyd.service', 'ntpd.service'];

/** Reports findings that need the complete program, and settings that are only correct temporarily. */
export function reportCluster(
  chart: Construct,
  plan: ClusterPlan,
  { apiServer }: ControlPlane,
  isDeployed: boolean,
): void {
  if (plan.props.phase === 'bootstrap') {
    Findings.of(chart).report(isDeployed ? CLUSTER.bootstrap : asWarning(CLUSTER.bootstrap), {
      message: `${plan.firstMaster.name} creates a new cluster ${usesInstaller(plan) ? 'when apply.sh runs' : 'on its first boot'}`,
      property: 'distribution.phase',
      given: 'bootstrap',
    });
  }
  const { extraArgs } = plan.props;
  for (const { type, details } of [
    ...podSubnetAdvice(plan),
    ...podAddressAdvice(plan),
    ...podNetworkAdvice(plan),
    ...serviceProxyAdvice(plan),
    ...plan.props.runtime._advice(),
    ...proxyAdvice(plan),
    ...imageAdvice(plan),
    ...containerdAdvice(plan.props),
    ...oldContainerdAdvice(plan),
    ...versionAdvice(plan.props),
    ...(isDeployed ? [] : endOfLifeAdvice(plan.props.kubernetesVersion)),
    ...hardeningAdvice(plan),
    ...findPossiblyNewNames(plan),
    ...findUnmountedFiles(plan.props, apiServer),
    ...findAddressesOfOneHost(plan, {
      'distribution.extraArgs.apiServer': extraArgs?.apiServer,
      'distribution.extraArgs.controllerManager': extraArgs?.controllerManager,
      'distribution.extraArgs.scheduler': extraArgs?.scheduler,
      'distribution.extraArgs.etcd': extraArgs?.etcd,
    }),
  ]) {
    Findings.of(chart).report(type, details);
  }
  Findings.of(chart).addCheck(() => checkMachines(chart, plan));
  Findings.of(chart).addCheck(() => findRejectedJobs(chart, plan));
  Findings.of(chart).addCheck(() => checkNetworkSecrets(chart, plan));
  claimSecrets(chart, plan.props.secrets.source);
}

function endOfLifeAdvice({ minor, version }: KubernetesVersion): readonly Diagnostic[] {
  if (minor >= OLDEST_FOR_NEW_CLUSTERS) return [];
  const message = `Kubernetes 1.${minor} gets no more security fixes`;
  return [problem(SOFTWARE.endOfLife, 'distribution.kubernetesVersion', message, { given: version })];
}

/** Runs at synth, because parts can be added to the machines until then. */
function checkMachines(chart: Construct, plan: ClusterPlan): readonly Finding[] {
  const { props, hosts } = plan;
  const machines = chart.node.findAll().filter((one): one is MachineConfig => one instanceof MachineConfig);
  const byName = new Map(hosts.map((host) => [host.name, host]));
  const masters = machines.filter(({ host }) => byName.get(host)?.role === 'master');
  const needs = machines.flatMap((machine) => {
    const host = byName.get(machine.host);
    return host === undefined ? [] : kubeletNeeds(props, host, machine);
  });
  return [
    ...unsetClocks(machines),
    ...btrfsAdvice(props, machines),
    ...containerdFileAdvice(plan, machines),
    ...appArmorAdvice(plan.props, machines),
    ...auditDiskAdvice(props.auditLog ?? {}, masters),
    ...new Map(needs.map((need) => [need.details.message, need])).values(),
  ].map((found) => ({ ...found, scope: chart }));
}

function unsetClocks(machines: readonly MachineConfig[]): readonly Diagnostic[] {
  // On a host with an installer, apply.sh checks the clock.
  const open = machines.filter(
    (machine) => machine.os.setup !== 'installer' && !CLOCKS.some((unit) => machine._hasUnit(unit)),
  );
  if (open.length === 0) return [];
  const given = open.map(({ host }) => host).join(', ');
  return [{ type: CLUSTER.noTimeSync, details: { message: 'no part configures time synchronization', given } }];
}

/** The audit log size in GB that is assumed to fit on any system disk. */
const SMALL_LOG = 5;
const LOG_FOLDERS = ['/var/log', '/var/log/kubernetes', '/var/log/kubernetes/audit'];

function auditDiskAdvice(
  { maxBackups = 10, maxSize = 100 }: AuditLogRetention,
  masters: readonly MachineConfig[],
): readonly Diagnostic[] {
  const size = Math.ceil(((maxBackups + 1) * maxSize) / 1024);
  const hasDisk = (machine: MachineConfig): boolean =>
    LOG_FOLDERS.some((folder) => machine._hasUnit(`${folder.slice(1).replaceAll('/', '-')}.mount`)) ||
    (machine.toButane().storage?.filesystems ?? []).some(({ path = '' }) => LOG_FOLDERS.includes(path));
  if (size <= SMALL_LOG || masters.every(hasDisk)) return [];
  const given = `${maxBackups + 1} files of ${maxSize} MB`;
  return [
    problem(CLUSTER.auditDisk, 'distribution.auditLog', `the log needs up to ${size} GB on each master`, { given }),
  ];
}

/** A program's clusters, by the source of their secrets. */
const claims = onceFor<IConstruct, Map<string, IConstruct>>(() => new Map());

/** Reports two clusters of a program that share their secrets. A cluster that was rejected does not count. */
function claimSecrets(chart: Construct, source: string): void {
  const { root } = chart.node;
  const known = claims(root);
  const other = known.get(source);
  if (other === undefined || !root.node.findAll().includes(other)) {
    known.set(source, chart);
    return;
  }
  Findings.of(chart).addCheck(() => {
    const message = `the cluster ${other.node.path} has the same secrets`;
    return [
      {
        type: CLUSTER.sharedSecrets,
        scope: chart,
        details: { message, property: 'distribution.secrets', given: source },
      },
    ];
  });
}
