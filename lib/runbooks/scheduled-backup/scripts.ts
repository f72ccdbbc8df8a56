import { quoteBashWord } from '../../core/output/bash-word';
import { defineFail, prelude } from '../../core/output/prelude';
import { copyFunctions } from '../../etcd/backup/copy-functions';
import { HELP, KUBECTL, requirements } from '../script/beginning';
import { ASK_KUBECTL, loadIdentity } from '../script/identity';
import { languageOf } from '../script/language';
import { toComment } from '../script/quote';
import { part } from '../script/script';
import { VERIFY_REPAIR } from '../script/verify-repair';
import { extractBashMessages } from '../text';
import fetchBackup from './fetch-backup.sh';
import jobFailure from './job-failure.sh';
import runScheduledBackup from './run-scheduled-backup.sh';

/** Where the off-cluster copies of a backup are. */
export interface CopySource {
  readonly cluster: string;
  /** The IP addresses of the masters. Empty if they are not all known. */
  readonly addresses: readonly string[];
  readonly tool: 'rclone' | 'restic';
  /** The name of the backup in the storage. */
  readonly label: string;
  /** rclone's remote and path. */
  readonly destination: string;
  /** The name of the Secret with the tool's variables. */
  readonly secret: string;
}

/** The script that downloads an off-cluster copy. It needs neither the cluster nor Node. */
export function renderFetchScript(source: CopySource): string {
  const header = [
    `Downloads the newest off-cluster copy of ${source.label} of the cluster ${source.cluster}, verifies it, and prints the snapshot's path.`,
    `It needs ${source.tool}, and age for an encrypted copy. It does not contact the cluster.`,
    "A copy must have the lock's identity, or without one, the cluster's name and a master's address. If several clusters fit, it stops.",
    '',
    '  fetch-backup.sh [--identity FILE] [--to FOLDER] [--list] [--owner OWNER] [--copy NAME] [--own-environment]',
    '',
    '  --identity FILE    the private age key, for an encrypted copy',
    '  --to FOLDER        where to create the folder of the copy (default: below ~/.kvorum/fetched)',
    '  --list             only list the copies of all clusters',
    "  --owner OWNER      fetch this owner's newest copy, such as a destroyed cluster's",
    '  --copy NAME        fetch this copy from the list',
    "  --own-environment  ignore the program's `environment`, which is in the .env file next to this script",
    '  --lang ru          print messages in Russian (the default if LANG is Russian)',
    '',
    `Without that file, export the variables of the Secret ${source.secret} first.`,
    'Exit codes: 0 fetched, 1 failed, 2 invalid or missing options.',
  ];
  const words = { ...source, addresses: source.addresses.join(' ') };
  const values = Object.entries<string>(words).map(([name, value]) => [name, quoteBashWord(value)] as const);
  return assemble(header, [
    defineFail(),
    defineFail({ name: 'reject', code: 2 }),
    prelude('show_path'),
    loadIdentity(source.cluster),
    copyFunctions('parse_rclone_files', 'parse_restic_snapshots', 'newest_copies', 'fitting_copies'),
    part(fetchBackup, Object.fromEntries(values)),
  ]);
}

/**
 * The script that runs the scheduled backups once.
 *
 * @param all The CronJobs, each as `NAMESPACE/NAME`.
 * @param atCreation Those that run in a new cluster.
 */
export function renderRunScript(cluster: string, all: readonly string[], atCreation: readonly string[]): string {
  const header = [
    'Runs each scheduled backup now, waits for it, and shows its message if it fails.',
    'It uses the current context of kubectl, or the command in KVORUM_KUBECTL.',
    '',
    '  run-scheduled-backup.sh [--start-timeout SECONDS] [--cron-job NS/NAME] [--new-cluster] [--fixes FINDING]',
    '',
    '  --start-timeout SECONDS  how long a Pod may be blocked, for example by a missing image or Secret (default: KVORUM_WAIT, or 300)',
    '  --cron-job NS/NAME       run only this CronJob, given with its namespace',
    '  --new-cluster            skip backups that are suspended, or cannot run in a new cluster yet',
    '  --fixes FINDING          end by checking that status.sh no longer has this finding',
    '  --lang ru                print messages in Russian (the default if LANG is Russian)',
    '',
    'Exit codes: 0 no backup failed, 1 a backup failed, 2 invalid options, 4 the finding remains, 5 it could not be checked.',
  ];
  const values = {
    ask_kubectl: ASK_KUBECTL,
    all: all.map(quoteBashWord).join(' '),
    at_creation: atCreation.map(quoteBashWord).join(' '),
  };
  return assemble(header, [
    prelude('runbook_command'),
    KUBECTL,
    loadIdentity(cluster),
    prelude('shorten_errors'),
    part(jobFailure),
    VERIFY_REPAIR,
    part(runScheduledBackup, values),
  ]);
}

function assemble(header: readonly string[], parts: readonly string[]): string {
  const language = languageOf(parts.flatMap(extractBashMessages));
  const start = `#!/usr/bin/env bash\n${toComment(header.join('\n'))}`;
  return `${[start, HELP, requirements(1), prelude('with_progress', 'print_progress'), language, ...parts].join('\n\n')}\n`;
}
