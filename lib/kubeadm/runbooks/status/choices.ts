import { BashFile } from '../../../runbooks/bash-file';
import type { StatusParts } from '../../../runbooks/cluster';
import { CA_FILE } from '../../facts/paths';
import type { Choices } from '../../facts/risky-defaults';
import source from './choices.sh';

const BASH = new BashFile(source);
const NOTES = { hardening: 'hardening', clientCa: 'client_ca', backupNamespace: 'backup_namespace' } as const;

/** Makes `status.sh` name the step for each default that the running cluster lacks. */
export function withOpenChoices(status: StatusParts, { lacking, unread }: Choices): StatusParts {
  const questions = lacking.includes('clientCa') ? [BASH.lines('ask_for_chain', { ca_file: CA_FILE })] : [];
  const notes = [...lacking.map((name) => NOTES[name]), ...(unread.length > 0 ? ['unread'] : [])];
  return {
    ...status,
    questions: [...questions, status.questions].join('\n'),
    afterwards: [status.afterwards, ...notes.map((name) => BASH.lines(name))].join('\n'),
  };
}
