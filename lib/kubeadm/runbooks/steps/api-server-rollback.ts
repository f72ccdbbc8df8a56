import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookCluster } from '../../../runbooks/cluster';
import type { Step } from '../../../runbooks/step';
import { restartFunctions, SET_MANIFEST } from '../../../runbooks/steps/static-pods';
import { text } from '../../../runbooks/text';
import source from './api-server-rollback.sh';
import type { NewFile } from './new-files';
import { WAITING_FILES, waitingPath } from './new-files';

const BASH = new BashFile(source);

const START_SECONDS = 180;
/** What `--wait` can raise it to. A broken API server must not stay down for an hour. */
const LONGEST_START_SECONDS = 600;
/** How long an API server with its previous manifest and files may take to be ready. */
const RETURN_SECONDS = 300;

/** The time that a step needs for a failed start and its rollback. */
export const ROLLBACK_SECONDS = LONGEST_START_SECONDS + RETURN_SECONDS;

/** The folder in which a master keeps the manifest of etcd until the member has started with a new one. */
export const PREVIOUS_ETCD = '/var/lib/kvorum/previous-etcd';

const VALUES = {
  previous_etcd: PREVIOUS_ETCD,
  previous: '/var/lib/kvorum/previous-api-server',
  rolled_back: '/var/lib/kvorum/rolled-back',
  failed_log: '/var/lib/kvorum/failed-api-server.log',
  waiting: WAITING_FILES,
  start_seconds: START_SECONDS,
  longest_start_seconds: LONGEST_START_SECONDS,
  return_seconds: RETURN_SECONDS,
};

/** What all steps with a rollback share. `find_start_seconds` sets `start_seconds` to the time that a component gets. */
export const ROLLBACK_VALUES = {
  rolled_back: VALUES.rolled_back,
  return_seconds: RETURN_SECONDS,
  find_start_seconds: BASH.lines('find_start_seconds', VALUES),
  stop_after_rollback: BASH.lines('stop_after_rollback', VALUES),
};

const WITH_FUNCTIONS = { ...VALUES, ...ROLLBACK_VALUES, functions: BASH.lines('functions', VALUES) };

/** Commands for a master. They succeed if this run has rolled back a component, and if that works again. */
export const ROLLBACK_CHECKS = {
  has_rolled_back: BASH.lines('has_rolled_back', VALUES),
  rollback_succeeded: BASH.lines('rollback_succeeded', VALUES),
};

/** Brings back an API server whose master has rebooted in the middle of a change. */
export function rollBackInterrupted({ masterNames, places }: RunbookCluster): Step {
  return {
    ...BASH.step('roll_back_interrupted', {
      ...WITH_FUNCTIONS,
      restart_functions: restartFunctions(places),
      set_manifest: SET_MANIFEST,
    }),
    id: 'interrupted',
    title: text('No interrupted change keeps the API server down'),
    hosts: masterNames,
    expect: text('The API server is ready. If it was not, it has its previous manifest and files again.'),
    look: 'curl --insecure "https://$address:6443/readyz"',
    seconds: RETURN_SECONDS + 60,
    back: text('the following steps make the change again'),
    changesHost: true,
    effects: [],
  };
}

/** The lines with which `apply_settings` gives an API server new files, and rolls it back if it does not become ready. */
export function rollbackLines(files: readonly NewFile[]): typeof WITHOUT_ROLLBACK {
  const entries = files.map((file) => `${file.path}:${file.mode.toString(8)}:${waitingPath(file)}`);
  return {
    new_files: `new_files=(${entries.join(' ')})`,
    check_new_files: BASH.lines('check_new_files', VALUES),
    stop_after_rollback: ROLLBACK_VALUES.stop_after_rollback,
    restart_with_rollback: BASH.lines('restart_with_rollback', WITH_FUNCTIONS),
  };
}

/** For a restore or an upgrade, after which the previous manifest is no state to return to. */
export const WITHOUT_ROLLBACK = {
  new_files: '',
  check_new_files: '',
  stop_after_rollback: '',
  restart_with_rollback: '',
};
