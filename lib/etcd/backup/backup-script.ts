import { BashSource } from '../../core/output/bash-source';
import { ASK, buildShellScript, NUMBER } from '../jobs/shell-functions';
import source from './backup.sh';
import { copyFunctions } from './copy-functions';

/** The script that a container runs. */
export type BackupStep =
  | 'connect'
  | 'save'
  | 'prepare'
  | 'verify'
  | 'collect'
  | 'store'
  | 'prune'
  | 'report'
  | 'identify'
  | 'fetch'
  | 'check'
  | 'count'
  | 'archive';

/** The format version of a backup. Backups without a version are older, and have the same format. */
const VALUES = { version: 1 };

const BASH = new BashSource(source);
const SERVED = BASH.definition('served');
const ROOM = BASH.definition('room');
const KNOWN_FORM = BASH.definition('known_form', VALUES);
const BACKUPS = BASH.definition('backups');
const IDENTIFY = copyFunctions('find_identity', 'live_identity', 'write_owner_file');

/** The functions that each step calls. */
const FUNCTIONS: Readonly<Record<BackupStep, readonly string[]>> = {
  connect: [NUMBER, ASK],
  save: [],
  prepare: [NUMBER, ASK, ROOM],
  verify: [NUMBER, ASK, SERVED, KNOWN_FORM, BACKUPS, IDENTIFY],
  collect: [],
  store: [],
  prune: [NUMBER, KNOWN_FORM, BACKUPS],
  report: [],
  identify: [NUMBER, ASK, IDENTIFY],
  fetch: [KNOWN_FORM, BACKUPS],
  check: [NUMBER, KNOWN_FORM, copyFunctions('read_owner_file')],
  count: [NUMBER, SERVED],
  archive: [copyFunctions('find_identity', 'write_owner_file')],
};

/**
 * The script of a step.
 *
 * @param options.isExternal Whether the step `connect` has chosen the member.
 * @param options.isCopied Whether an off-cluster copy follows `prune`, and then `report`.
 */
export function backupScript(step: BackupStep, { isExternal = false, isCopied = false } = {}): string {
  const asksMember = isExternal && ['save', 'prepare', 'verify', 'identify'].includes(step);
  const functions = [...FUNCTIONS[step], ...(asksMember ? [BASH.body('use_chosen_member')] : [])];
  const body = BASH.body(step, VALUES);
  const continues = step === 'prune' && isCopied;
  return buildShellScript(
    'etcd-backup',
    functions,
    continues ? BASH.body('prune_and_continue', { prune: body }) : body,
  );
}
