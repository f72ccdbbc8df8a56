import { dirname } from 'node:path/posix';

import { etcdOfKubernetes, NEWEST_KUBERNETES } from '../../../etcd/of-kubernetes';
import { BashFile } from '../../../runbooks/bash-file';
import { newerReleaseNotice } from '../../../runbooks/cluster';
import type { RunbookHost } from '../../../runbooks/host';
import type { Procedure } from '../../../runbooks/procedure';
import { requireNoAlerts } from '../../../runbooks/procedure';
import type { Refusal } from '../../../runbooks/refusal';
import type { Step } from '../../../runbooks/step';
import { backUpResult } from '../../../runbooks/steps/backup';
import { handOverTo } from '../../../runbooks/steps/leader';
import { checkKubectlTarget, drainForRestart, uncordon } from '../../../runbooks/steps/nodes';
import {
  beforeUpgrade,
  checkEtcdUpgradable,
  checkUpgradeVersions,
  EITHER_VERSION,
  installNewBinaries,
  programsOption,
} from '../../../runbooks/steps/upgrade';
import { checkMasterHealth } from '../../../runbooks/steps/works';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import { saveSettingsSteps } from '../save-settings';
import { backUpExternalEtcd } from '../steps/masters-alone';
import type { InstalledControlPlane } from '../settings/accepted';
import { applyAcceptedSettings, storeAcceptedSettings, withConfiguration } from '../steps/accepted-settings';
import { inBatches } from '../steps/batches';
import { ETCD_PATCH, WRITE_ETCD_PATCH } from '../steps/etcd-guard';
import { raiseEtcdPatch } from './etcd-patch-release';
import { checkHosts, downloadCommands, loadImageArchives } from '../steps/installer-steps';
import { addLaterFiles } from './later-files';
import { confirmEditsBeforeUpgrade } from '../steps/manual-edits';
import { ensureRaftSnapshot } from './raft-snapshot';
import { nameUnlistedNodes } from './unlisted-nodes';
import source from './upgrade-kubernetes.sh';

const BASH = new BashFile(source);

/** The target Kubernetes version of an upgrade. */
export interface NewKubernetes {
  /** `1.35.1`. */
  readonly version: string;
  /** The folder of its binaries on the hosts; undefined if the operator installs them. */
  readonly folder: string | undefined;
  /** Flags of `kubeadm upgrade`, each with a space before it. */
  readonly flags: string;
  /** The folder of the patches that the flags name. kvorum writes only to its own. */
  readonly patches: string | undefined;
  /** How many workers are drained at the same time. */
  readonly maxUnavailable: number;
  /** The `ClusterConfiguration` that is saved first. Undefined if the ConfigMap is up to date. */
  readonly configuration: string | undefined;
  /** Undefined if the cluster keeps the settings in its ConfigMap. */
  readonly controlPlane: InstalledControlPlane | undefined;
}

/**
 * Upgrades a kubeadm cluster to the next version: first the control plane, one master at a time, then the kubelets, one
 * master or one batch of workers at a time.
 */
export function upgradeKubernetes(cluster: KubeadmRunbookCluster, kubernetes: NewKubernetes): Procedure | Refusal {
  const { masters, workers, etcd, hasEtcd, kubernetes: from } = cluster;
  const { version, folder, configuration } = kubernetes;
  const refused = checkUpgradeVersions('Kubernetes', from, version);
  if (refused !== undefined) return refused;
  const brought = etcdOfKubernetes(version);
  const newEtcd = hasEtcd && brought !== undefined && etcd.compare(brought) < 0 ? brought : undefined;
  const procedure: Procedure = {
    name: 'upgrade-kubernetes',
    notice: newerReleaseNotice('Kubernetes', version, NEWEST_KUBERNETES),
    purpose:
      kubernetes.maxUnavailable === 1
        ? text('Upgrades Kubernetes from {from} to {version}: first the masters, then the nodes, one at a time.', {
            from,
            version,
          })
        : text(
            'Upgrades Kubernetes from {from} to {version}: first the masters, one at a time, then the workers, {count} at a time.',
            { from, version, count: kubernetes.maxUnavailable },
          ),
    notFor: text('If a master is lost, use `replace-master`. Do not skip a minor version: upgrade one at a time.'),
    needs: requireNoAlerts(
      text('kubeadm and kubelet {version}, and its images in a registry that the hosts can reach.', { version }),
    ),
    options: cluster.installer === undefined ? programsOption(folder, ['kubeadm', 'kubelet']) : [],
    ...(cluster.installer !== undefined && {
      afterApply: text('Done.'),
      afterwards: text(
        'Run `kvorum accept`, then the synth, and then `apply.sh` to deliver the remaining files of the new version.',
      ),
    }),
    ...(hasEtcd ? { opening: EITHER_VERSION } : {}),
    steps: [
      ...beforeUpgrade(cluster),
      checkKubectlTarget(),
      ...backUpExternalEtcd(cluster),
      nameUnlistedNodes(cluster),
      ...checkHosts(cluster),
      ...loadImageArchives(cluster),
      ...(configuration === undefined ? [] : saveSettingsSteps(cluster)),
      ...confirmEditsBeforeUpgrade(cluster, kubernetes.patches),
      ...(newEtcd === undefined ? [] : raiseEtcdPatch(cluster, newEtcd, keepLeader(cluster))),
      ...(newEtcd === undefined ? [] : [checkEtcdUpgradable(cluster, newEtcd), ensureRaftSnapshot(cluster)]),
      installNewKubeadm(cluster, kubernetes),
      ...upgradeControlPlanes(cluster, kubernetes, newEtcd !== undefined),
      ...masters.flatMap((host) => [
        drainForUpgrade(host, kubernetes),
        withDownload(cluster, newKubelet(host, kubernetes), 'kubelet'),
        restartKubelet(cluster, host, kubernetes),
        { ...checkMasterHealth(cluster, host), id: `ready-${host.name}` },
        uncordon(host),
      ]),
      ...inBatches(workers, kubernetes.maxUnavailable, (host) => [
        drainForUpgrade(host, kubernetes),
        withDownload(cluster, newKubelet(host, kubernetes), 'kubelet'),
        upgradeWorker(host, kubernetes),
        uncordon(host),
      ]),
      backUpResult(cluster),
    ],
  };
  return withConfiguration(
    procedure,
    configuration === undefined ? kubernetes.controlPlane?.upgraded : { configuration },
  );
}

/**
 * The new version's settings are stored once the first master runs it, because the old version may reject them. The
 * other masters get them with their upgrade, so only the first one restarts twice.
 */
function upgradeControlPlanes(
  cluster: KubeadmRunbookCluster,
  kubernetes: NewKubernetes,
  hasNewEtcd: boolean,
): readonly Step[] {
  const { controlPlane } = kubernetes;
  const [first = [], ...others] = cluster.masters.map((host) => [
    upgradeControlPlane(cluster, host, kubernetes, hasNewEtcd),
    checkMasterHealth(cluster, host),
  ]);
  if (controlPlane === undefined) return [...first, ...others.flat()];
  return [
    ...addLaterFiles(cluster, controlPlane.laterFiles),
    ...first,
    storeAcceptedSettings(cluster, controlPlane.upgraded),
    ...others.flat(),
    ...applyAcceptedSettings(cluster, controlPlane.upgraded),
  ];
}

/** Puts the new kubeadm on all hosts. This changes nothing until it is run. */
function installNewKubeadm(cluster: KubeadmRunbookCluster, { version, folder }: NewKubernetes): Step {
  const { masters, workers } = cluster;
  const step = installNewBinaries({
    id: 'kubeadm',
    kind: 'new_kubeadm',
    hosts: [...masters, ...workers].map(({ name }) => name),
    folder,
    names: ['kubeadm'],
    find: BASH.lines('find_kubeadm'),
    version: `v${version}`,
    hint: text('Do not upgrade the kubelet yet.'),
  });
  return withDownload(cluster, step, 'kubeadm');
}

/** If the cluster has an installer, hosts download the binaries. Otherwise the operator provides them. */
function withDownload({ installer }: KubeadmRunbookCluster, step: Step, name: 'kubeadm' | 'kubelet'): Step {
  return installer === undefined || step.isByHand === true ? step : { ...step, commands: downloadCommands(name) };
}

/** Keeps etcd leadership on the last master until that master is upgraded. */
function keepLeader(cluster: KubeadmRunbookCluster): string {
  return handOverTo(cluster, cluster.masterNames.at(-1)!);
}

/**
 * Upgrades a master's control plane. It checks what is running rather than kubeadm's output, because kubeadm rolls
 * everything back if one component does not start in time.
 */
function upgradeControlPlane(
  cluster: KubeadmRunbookCluster,
  { name }: RunbookHost,
  { version, flags, patches }: NewKubernetes,
  hasNewEtcd: boolean,
): Step {
  return {
    ...BASH.step(name === cluster.masterNames[0] ? 'upgrade_cluster' : 'upgrade_master', {
      version,
      flags,
      hand_over: keepLeader(cluster),
      guard_etcd: cluster.hasEtcd && patches === dirname(ETCD_PATCH) ? WRITE_ETCD_PATCH : '',
      forget_programs: hasNewEtcd ? BASH.lines('forget_programs') : '',
    }),
    id: `upgrade-${name}`,
    title: text('The control plane on the host runs {version}', { version }),
    hosts: [name],
    expect: text(
      'The images of all three control plane components have the new version. kubeadm waits up to five minutes for each component, and restores the old ones if one does not start.',
    ),
    look: 'kubectl -n kube-system get pods -l tier=control-plane -o wide && grep image: /etc/kubernetes/manifests/*',
    seconds: 1500,
    back: text('the old manifests are in /etc/kubernetes/tmp; masters of both versions work together'),
    changesHost: true,
    effects: [
      { type: 'hand over', host: name },
      { type: 'upgrade', part: 'control plane', host: name },
    ],
  };
}

/** Drains a host before its kubelet is upgraded. The health check before uncordoning comes after the upgrade. */
function drainForUpgrade(host: RunbookHost, { version }: NewKubernetes): Step {
  return drainForRestart(host, 'drain_for_upgrade', BASH.lines('unless_upgraded', { version }));
}

function newKubelet({ name }: RunbookHost, { version, folder }: NewKubernetes): Step {
  return installNewBinaries({
    id: `kubelet-program-${name}`,
    kind: 'new_kubelet',
    hosts: [name],
    folder,
    version: `v${version}`,
    names: ['kubelet'],
    find: BASH.lines('find_kubelet'),
    hint: text('The runbook restarts the kubelet for you.'),
  });
}

/** Restarts a master's kubelet with the new version. This may restart all containers, including etcd. */
function restartKubelet(cluster: KubeadmRunbookCluster, host: RunbookHost, { version }: NewKubernetes): Step {
  const { name } = host;
  return {
    ...kubeletOf(host, version),
    ...BASH.step('restart_kubelet', { version, hand_over: keepLeader(cluster) }),
    effects: [
      { type: 'hand over', host: name },
      { type: 'upgrade', part: 'kubelet', host: name },
    ],
  };
}

/** Upgrades a worker's kubelet and its settings. */
function upgradeWorker(host: RunbookHost, { version, flags }: NewKubernetes): Step {
  return {
    ...kubeletOf(host, version),
    ...BASH.step('upgrade_worker', { version, flags }),
    changesHost: true,
    effects: [{ type: 'upgrade', part: 'kubelet', host: host.name }],
  };
}

function kubeletOf({ name }: RunbookHost, version: string): Omit<Step, 'kind' | 'question' | 'commands' | 'effects'> {
  return {
    id: `kubelet-${name}`,
    title: text('The kubelet on the host runs {version}', { version }),
    hosts: [name],
    expect: text('The node is Ready, with the new version.'),
    look: 'kubectl get nodes',
    seconds: 300,
    back: text('install the old kubelet, and restart it'),
  };
}
