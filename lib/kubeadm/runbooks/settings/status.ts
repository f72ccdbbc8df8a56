import { BashFile } from '../../../runbooks/bash-file';
import type { StatusParts } from '../../../runbooks/cluster';
import { RECORD } from '../../facts/paths';
import { defineComparison } from '../steps/manifest-settings';
import type { InstalledControlPlane } from './accepted';
import { askForAddons } from './addons';
import { defineOrigins } from './origins';
import source from './status.sh';
import { UNFINISHED } from './unfinished';

const BASH = new BashFile(source);

/**
 * Makes `status.sh` compare the control plane with the accepted program. Without a lock, it compares the masters with each other.
 *
 * @param cluster Its version, and whether etcd runs on its masters.
 */
export function withSettingsCheck(
  status: StatusParts,
  cluster: { readonly kubernetes: string; readonly hasEtcd: boolean },
  controlPlane: InstalledControlPlane | undefined,
): StatusParts {
  if (controlPlane === undefined || controlPlane.state === 'not locked') return status;
  const { accepted, wanted, state } = controlPlane;
  const questions = BASH.lines('ask', {
    version: cluster.kubernetes,
    record: RECORD,
    unfinished: UNFINISHED,
    define_origins: defineOrigins(accepted),
    define_comparison: defineComparison(cluster, { patches: accepted.patches, hasEtcd: cluster.hasEtcd }),
    ask_for_addons: askForAddons(cluster, accepted.addons),
  });
  // A runbook may have made the change, which is then only waiting for `kvorum accept`.
  const verdicts = BASH.lines('check', { severity: state === 'changing' ? 'note' : 'problem' });
  return {
    ...status,
    variables: {
      ...status.variables,
      accepted_configuration: accepted.configuration.trimEnd(),
      wanted_configuration: wanted.configuration === accepted.configuration ? '' : wanted.configuration.trimEnd(),
      kubelet_flags: accepted.kubeletFlags.join('\n'),
    },
    workerQuestions: [
      ...(accepted.kubeletFlags.length > 0 ? [BASH.lines('ask_for_kubelet')] : []),
      ...(Object.keys(accepted.addons.kubeProxy ?? {}).length > 0 ? [BASH.lines('ask_for_kube_proxy')] : []),
      status.workerQuestions ?? '',
    ].join('\n'),
    questions: `${questions}\n${status.questions}`,
    afterwards: `${status.afterwards}\n${verdicts}`,
  };
}
