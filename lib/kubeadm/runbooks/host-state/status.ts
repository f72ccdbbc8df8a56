import { BashFile } from '../../../runbooks/bash-file';
import { NODE_BINDINGS } from '../join/node-bindings';
import nodeRights from '../status/node-rights.sh';
import type { CredentialsInput } from './compare';
import { checkCredentials, COMPARE_HOST, WORKS } from './compare';
import type { PlannedMarks } from './node';
import { missingMarks } from './node';
import source from './status.sh';

const BASH = new BashFile(source);
const CHECK_NODE_RIGHTS = new BashFile(nodeRights).lines('verdict', { node_bindings: NODE_BINDINGS.join('\n') });

/** What the comparison of hosts needs to know. */
export interface HostStatusInput extends CredentialsInput {
  readonly hasInstaller: boolean;
  readonly marks: PlannedMarks;
}

/** The parts of `status.sh` that compare each host with what was delivered to it. */
export interface HostStatus {
  readonly masterQuestions: string;
  /** Masters run these too, after their own. */
  readonly workerQuestions: string;
  /** For a master or a worker. */
  readonly verdict: string;
  readonly afterwards: string;
}

/** Builds the parts of `status.sh` that compare each host with what was delivered to it. */
export function hostStatus(input: HostStatusInput): HostStatus {
  const { hasInstaller, marks } = input;
  const functions = { compare_host: COMPARE_HOST, credentials: checkCredentials(input), works: WORKS };
  return {
    masterQuestions: BASH.lines('master_credentials'),
    workerQuestions: BASH.lines('ask', functions),
    verdict: `check_delivered ${hasInstaller ? 'installer' : 'machine-config'}`,
    afterwards: `${BASH.lines('check_marks', { missing_marks: missingMarks(marks) })}\n${CHECK_NODE_RIGHTS}`,
  };
}
