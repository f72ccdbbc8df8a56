import { BashFile } from '../../../runbooks/bash-file';
import source from './api-server-rollback.sh';
import type { NewFile } from './new-files';
import { WAITING_FILES, waitingPath } from './new-files';

const BASH = new BashFile(source);

const START_SECONDS = 180;
/** After repeated crashes, the kubelet waits for minutes before it starts a container again. */
const RETURN_SECONDS = 300;

/** The time that a step needs for a failed start and its rollback. */
export const ROLLBACK_SECONDS = START_SECONDS + RETURN_SECONDS;

const VALUES = {
  previous: '/var/lib/kvorum/previous-api-server',
  rolled_back: '/var/lib/kvorum/rolled-back',
  failed_log: '/var/lib/kvorum/failed-api-server.log',
  waiting: WAITING_FILES,
  start_seconds: START_SECONDS,
  return_seconds: RETURN_SECONDS,
};

/** A command for a master. It succeeds if this run has rolled back its API server, and that is ready again. */
export const IS_ROLLED_BACK = BASH.lines('is_rolled_back', VALUES);

/** The lines with which `apply_settings` gives an API server new files, and rolls it back if it does not become ready. */
export function rollbackLines(files: readonly NewFile[]): typeof WITHOUT_ROLLBACK {
  const entries = files.map((file) => `${file.path}:${file.mode.toString(8)}:${waitingPath(file)}`);
  return {
    new_files: `new_files=(${entries.join(' ')})`,
    check_new_files: BASH.lines('check_new_files', VALUES),
    stop_after_rollback: BASH.lines('stop_after_rollback', VALUES),
    restart_with_rollback: BASH.lines('restart_with_rollback', VALUES),
  };
}

/** For a restore or an upgrade, after which the previous manifest is no state to return to. */
export const WITHOUT_ROLLBACK = {
  new_files: '',
  check_new_files: '',
  stop_after_rollback: '',
  restart_with_rollback: '',
};
