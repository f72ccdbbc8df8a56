import { changedFields, fieldValue } from '../../changes/compare/recorded-fields';
import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { toYaml } from '../../core/output/yaml';
import { fieldsAt, withoutAbsent } from '../../core/schema/fields-at';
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
import { undeliveredSettings } from '../changes/manual-settings';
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
export function existingChangePlans(program: ExistingPlan, deployed: ClusterRecord): readonly (Plan | Refusal)[] {
  const plan = withoutManualChanges(program, deployed);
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
  const { fields = {}, tracked } = describeExisting(plan);
  const includesEtcd = changedFields(deployed, { fields, tracked }).some((key) => key.startsWith('kubeadm localEtcd'));
  const settings = { configuration, patches, includesEtcd, ...(auditPolicy && { auditPolicy }) };
  const plans = [
    ...upgradePlans(upgrade, deployed, runbooks),
    ...reconfigurePlans(plan, describeExisting(plan), settings, deployed, runbooks),
    ...hostPlans(plan, deployed, runbooks),
  ];
  return plans.length === 0 && hasUnsavedEdits ? [runbooks.saveSettings()] : plans;
}

/** The program, with the lock's values for the settings that no runbook delivers. */
function withoutManualChanges(plan: ExistingPlan, deployed: ClusterRecord): ExistingPlan {
  const { fields = {}, tracked } = describeExisting(plan);
  const props = undeliveredSettings(deployed, { fields, tracked }).reduce((kept, property) => {
    const [name = '', inner] = property.split('.');
    const value = fieldValue(deployed, `kubeadm ${property}`);
    return {
      ...kept,
      [name]: inner === undefined ? value : withoutAbsent({ ...fieldsAt(kept, name), [inner]: value }),
    };
  }, plan.props);
  return { ...plan, props };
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
