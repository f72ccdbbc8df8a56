import type { ButaneConfig } from '../butane/config';
import { renderAccountCommands } from './accounts';
import accountFunctions from './accounts.sh';
import { renderDiskCommands } from './disks';
import diskFunctions from './disks.sh';

/**
 * Renders the function `set_up_host` of an installer: disks, then users. It runs before packages and files, because apt starts
 * services that write to the disks, and files may belong to the users.
 */
export function renderHostSetup(config: ButaneConfig): string {
  const [disks, accounts] = [renderDiskCommands(config), renderAccountCommands(config)];
  const commands = [...disks, ...accounts];
  return [
    '',
    ...(disks.length === 0 ? [] : [diskFunctions]),
    ...(accounts.length === 0 ? [] : [accountFunctions]),
    '# shellcheck disable=SC2016 # password hashes are quoted text',
    'set_up_host() {',
    ...(commands.length === 0 ? [':'] : commands).map((command) => `  ${command}`),
    '}',
  ].join('\n');
}
