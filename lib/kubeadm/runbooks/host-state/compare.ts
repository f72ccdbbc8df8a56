import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import source from './compare.sh';
import { DESCRIBE_FILES } from './describe-files';

const BASH = new BashFile(source);

/** Shell functions for a host that compare its files and kernel parameters with its record. */
export const COMPARE_FILES = BASH.lines('files', { describe_files: DESCRIBE_FILES });

/** The same, and functions that check its services. */
export const COMPARE_HOST = `${COMPARE_FILES}\n${BASH.lines('services')}`;

/** The shell function that tells whether a control plane component answers. */
export const WORKS = BASH.lines('works');

/** What the check of a host's certificates needs to know. */
export interface CredentialsInput {
  readonly pki: string;
  readonly endpoint: string;
  readonly hasEtcd: boolean;
}

/** Shell functions for a host that find damaged certificates and kubeconfigs. */
export function checkCredentials({ pki, endpoint, hasEtcd }: CredentialsInput): string {
  const certificates = [
    ...['apiserver', 'apiserver-kubelet-client', 'front-proxy-client'],
    ...(hasEtcd ? ['apiserver-etcd-client', 'etcd/server', 'etcd/peer', 'etcd/healthcheck-client'] : []),
  ];
  return BASH.lines('credentials', { pki, endpoint, certificates: certificates.join(' ') });
}

/** Makes a step record what it changes on its hosts, so that `status.sh` does not report that as a difference. */
export function withRecord(step: Step): Step {
  if (step.changesHost !== true) return step;
  const commands = step.commands.map((command) =>
    'run' in command && command.on === 'host'
      ? { ...command, run: `${BASH.lines('keep_record')}\n${command.run}` }
      : command,
  );
  return { ...step, commands };
}
