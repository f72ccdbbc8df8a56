import { BashFile } from '../../../runbooks/bash-file';
import type { StatusParts } from '../../../runbooks/cluster';
import { RECORD } from '../../facts/paths';
import { defineComparison } from '../steps/manifest-settings';
import type { InstalledControlPlane } from './accepted';
import { defineOrigins } from './origins';
import source from './status.sh';
import { UNFINISHED } from './unfinished';

const BASH = new BashFile(source);

/**
 * Makes `status.sh` compare the control plane with the accepted program. Without a lock, it compares the masters with each other.
 *
 * @param kubernetes The cluster's version.
 */
export function withSettingsCheck(
  status: StatusParts,
  kubernetes: string,
  controlPlane: InstalledControlPlane | undefined,
): StatusParts {
  if (controlPlane === undefined || controlPlane.state === 'not locked') return status;
  const { accepted, state } = controlPlane;
  const questions = BASH.lines('ask', {
    version: kubernetes,
    record: RECORD,
    unfinished: UNFINISHED,
    define_origins: defineOrigins(accepted),
    define_comparison: defineComparison({ kubernetes }, { patches: accepted.patches, hasEtcd: false }),
  });
  // A runbook may have made the change, which is then only waiting for `kvorum accept`.
  const verdicts = BASH.lines('check', { severity: state === 'changing' ? 'note' : 'problem' });
  return {
    ...status,
    variables: { accepted_configuration: accepted.configuration.trimEnd() },
    questions: `${questions}\n${status.questions}`,
    afterwards: `${status.afterwards}\n${verdicts}`,
  };
}
