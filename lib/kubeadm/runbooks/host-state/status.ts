import { BashFile } from '../../../runbooks/bash-file';
import type { CredentialsInput } from './compare';
import { checkCredentials, COMPARE_HOST, WORKS } from './compare';
import type { PlannedMarks } from './node';
import { MARKS, missingMarks } from './node';
import source from './status.sh';

const BASH = new BashFile(source);

/** What the comparison of hosts needs to know. */
export interface HostStatusInput extends CredentialsInput {
  readonly hasInstaller: boolean;
  readonly workers: readonly string[];
  readonly marks: PlannedMarks;
}

/** The parts of `status.sh` that compare each host with what was delivered to it. */
export interface HostStatus {
  readonly masterQuestions: string;
  readonly workerQuestions: string;
  /** For a master or a worker. */
  readonly verdict: string;
  readonly afterwards: string;
}

/** Builds the parts of `status.sh` that compare each host with what was delivered to it. */
export function hostStatus(input: HostStatusInput): HostStatus {
  const { hasInstaller, workers, marks } = input;
  const functions = { compare_host: COMPARE_HOST, credentials: checkCredentials(input), works: WORKS };
  const ofMaster = { kubeconfigs: 'kubelet controller-manager scheduler', of_master: BASH.lines('ask_master') };
  const start = BASH.lines(hasInstaller ? 'start_with_installer' : 'start_with_machine');
  return {
    masterQuestions: `${BASH.lines('ask', { ...functions, ...ofMaster })}\n${BASH.lines('ask_for_marks', { marks: MARKS })}`,
    workerQuestions: BASH.lines('ask', { ...functions, kubeconfigs: 'kubelet', of_master: '' }),
    verdict: BASH.lines('verdict', { start_record: start }),
    afterwards: BASH.lines('check_marks', { missing_marks: missingMarks(marks), workers: workers.join(' ') }),
  };
}
