import type { ClusterConfigurationFields } from '../kinds/dhctl/cluster-configuration';
import { clusterConfiguration } from './cluster-documents';
import type { RenderedObject } from './engine/rendered-object';
import type { RenderedTree } from './engine/rendered-tree';
import type { ReportAt } from './engine/rule';
import { treeRule } from './engine/rule';

const MODULES = ['cni-cilium', 'cni-flannel', 'cni-simple-bridge'];

/** The ClusterConfiguration of a static cluster that has no CNI. */
function clusterWithoutCni(tree: RenderedTree): RenderedObject<ClusterConfigurationFields> | undefined {
  const cluster = clusterConfiguration(tree);
  // A cluster that already has several nodes must have a Pod network.
  if (cluster?.fields.clusterType !== 'Static' || tree.existingNodes > 1) return undefined;
  const isOn = (name: string): boolean =>
    tree.exists(`ModuleConfig/${name}`) || tree.moduleConfig(name)?.fields.spec?.enabled === true;
  return MODULES.some(isOn) ? undefined : cluster;
}

const WHY =
  'In a cloud, dhctl enables a suitable CNI. In a static cluster it does not: without a ModuleConfig of a CNI ' +
  'the first node stays NotReady (`cni plugin not initialized`), and the installation does not end. ' +
  'This is an error for a cluster that the program is to install, and otherwise a warning.';
const FIX = "set one: new Deckhouse({ cni: Cni.cilium({ tunnelMode: 'VXLAN' }) })";

function report(cluster: RenderedObject<ClusterConfigurationFields>, at: ReportAt): void {
  at(cluster.scope, 'clusterType', { message: 'no CNI is enabled', given: 'Static', fix: FIX });
}

export const STATIC_CLUSTER_HAS_A_CNI = treeRule(
  {
    code: 'KV3721',
    level: 'error',
    advice: true,
    title: 'a static cluster has no CNI',
    explanation: `${WHY} If another program contains it, declare it: ExistingObjects.of(cluster).addModuleConfig('cni-cilium').`,
    fix: FIX,
    source: "dhctl's choice of a CNI, which skips static clusters",
  },
  (tree, at) => {
    const cluster = clusterWithoutCni(tree);
    if (cluster?.release.has('explicitStaticCni') === true) report(cluster, at);
  },
);

export const STATIC_CLUSTER_NAMES_ITS_CNI = treeRule(
  {
    code: 'KV3722',
    level: 'error',
    advice: true,
    title: 'a static cluster has no CNI, before 1.77',
    explanation:
      `${WHY} If the cluster exists already, with a CNI that was enabled by other means, set it here, or ` +
      "declare it: ExistingObjects.of(cluster).addModuleConfig('cni-cilium').",
    fix: FIX,
    source: 'dhctl, and the hook that switches on a CNI',
  },
  (tree, at) => {
    const cluster = clusterWithoutCni(tree);
    if (cluster?.release.has('explicitStaticCni') === false) report(cluster, at);
  },
);
