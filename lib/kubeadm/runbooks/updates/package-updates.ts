import { prelude } from '../../../core/output/prelude';
import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './package-updates.sh';
import type { Updater } from './updater';
import { fetchStep } from './updater';

const BASH = new BashFile(source);
const define = (...names: readonly string[]): string => names.map((name) => BASH.definition(name)).join('\n');
/** Defines `run_apt`, and other functions of the file. */
const defineWithApt = (...names: readonly string[]): string =>
  `${prelude('with_login_proxy')}\n${define('run_apt', ...names)}`;
const fallback = BASH.lines('wait_for_apt');

/** Updates the packages of Debian or Ubuntu, within their release. */
export const PACKAGE_UPDATER: Updater = {
  pending: BASH.lines('pending', { functions: defineWithApt('list_updates', 'is_installing', 'needs_reboot') }),
  fetch: (host) =>
    fetchStep(host, {
      commands: BASH.commandsOf('do_fetch_update', { functions: defineWithApt('list_updates', 'note_reboot') }),
      fallback,
      expect: text(
        'The packages that will be updated. If there are none, and /run has no file `*reboot-required`, continue with the next host.',
      ),
      look: 'apt list --upgradable; ls /run | grep reboot-required',
    }),
  activate: (host, reboot) => [installUpdates(host), rebootIfNeeded(reboot)],
  verify: () => [],
};

function installUpdates({ name }: Machine): Step {
  return {
    kind: 'install_updates',
    question: BASH.lines('is_install_updates', { functions: defineWithApt('list_updates', 'is_installing') }),
    commands: BASH.commandsOf('do_install_updates', {
      functions: `${defineWithApt('note_reboot')}\n${prelude('finish_packages')}`,
    }),
    fallback,
    id: `install-${name}`,
    title: text('The packages of the host are up to date'),
    hosts: [name],
    expect: text('Only packages that are held back, or that belong to Kubernetes, are listed.'),
    look: 'apt list --upgradable',
    seconds: 1800,
    back: text('/var/log/apt/history.log on the host has the previous versions. The node stays cordoned'),
    effects: [],
  };
}

function rebootIfNeeded(reboot: Step): Step {
  return {
    ...reboot,
    kind: `${reboot.kind}_if_needed`,
    question: BASH.lines('is_reboot_if_needed', { needs_reboot: define('needs_reboot') }),
    expect: text('The boot time is today. Reboot only if /run has a file `*reboot-required`.'),
  };
}
