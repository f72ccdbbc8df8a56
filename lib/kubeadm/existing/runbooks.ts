import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { toYaml } from '../../core/output/yaml';
import type { RunbookFile } from '../../runbooks/file';
import type { Plan } from '../../runbooks/plan';
import type { Refusal } from '../../runbooks/refusal';
import { isRefusal } from '../../runbooks/refusal';
import {
  commonRunbookProps,
  hostPlans,
  reconfigurePlans,
  upgradePlans,
  WITHOUT_COREDNS,
} from '../changes/cluster-runbooks';
import { UNSAVED_EDITS_FIELD } from '../changes/unsaved-edits';
import { addNodes } from '../runbooks/add-nodes';
import { KubeadmRunbooks } from '../runbooks/kubeadm-runbooks';
import type { ExistingPlan } from './configuration';
import { auditFile, existingConfiguration } from './configuration';
import { describeExisting } from './describe';
import { deployedFolders } from './folders';
import { newWorkers } from './new-workers';

/** The runbooks of a cluster whose hosts the user sets up. */
export function existingRunbooks(plan: ExistingPlan, deployed: ClusterRecord | undefined): readonly RunbookFile[] {
  const runbooks = runbooksOf(plan, deployed);
  const workers = newWorkers(plan, deployed);
  if (workers.length === 0) return runbooks.files();
  const joining = runbooks._plan(addNodes(runbooks._cluster, workers));
  if (isRefusal(joining)) throw new Error(joining.reason);
  return [...runbooks.files(), ...joining.files()];
}

/** The change runbooks of a cluster whose hosts the user sets up. The user also installs the binaries of a new version. */
export function existingChangePlans(plan: ExistingPlan, deployed: ClusterRecord): readonly (Plan | Refusal)[] {
  const runbooks = runbooksOf(plan, deployed);
  const { kubernetesVersion, patches, dns } = plan.props;
  const configuration = toYaml(existingConfiguration(plan));
  const hasUnsavedEdits = Object.hasOwn(deployed.fields, UNSAVED_EDITS_FIELD);
  const upgrade = {
    to: kubernetesVersion.version,
    ...(hasUnsavedEdits && { configuration }),
    ...(dns?.disabled === true && WITHOUT_COREDNS),
  };
  const auditPolicy = auditFile(plan);
  const settings = { configuration, patches, ...(auditPolicy && { auditPolicy }) };
  const plans = [
    ...upgradePlans(upgrade, deployed, runbooks),
    ...reconfigurePlans(plan, describeExisting(plan), settings, deployed, runbooks),
    ...hostPlans(plan, deployed, runbooks),
  ];
  return plans.length === 0 && hasUnsavedEdits ? [runbooks.saveSettings()] : plans;
}

function runbooksOf(plan: ExistingPlan, deployed: ClusterRecord | undefined): KubeadmRunbooks {
  const { kubernetesVersion, nodeRegistration, patches } = plan.props;
  return new KubeadmRunbooks({
    ...commonRunbookProps(plan, kubernetesVersion, deployed),
    ...deployedFolders(plan.props, deployed),
    joins: 'kubeadm',
    nodeRegistration,
    patches,
    configuration: toYaml(existingConfiguration(plan)),
  });
}
