import { BashFile } from '../../../runbooks/bash-file';
import type { Machine, Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './image-updates.sh';
import type { Updater } from './updater';
import { fetchStep } from './updater';

const BASH = new BashFile(source);
const pending = BASH.lines('pending');
const stage = ['stage_flatcar', 'stage_fedora_coreos'].map((name) => BASH.definition(name, { pending })).join('\n');
const FETCH = BASH.commandsOf('do_fetch_update', { pending, stage });
const fallback = BASH.lines('wait_for_updater');
const LOOK = 'update_engine_client -status || rpm-ostree status';

/** Updates Flatcar or Fedora CoreOS, which stage a whole release for the next boot. */
export const IMAGE_UPDATER: Updater = {
  pending,
  fetch: (host) =>
    fetchStep(host, {
      commands: FETCH,
      fallback,
      expect: text(
        'A new release is downloaded and waits for the next boot. If there is none, continue with the next host. Fedora CoreOS gets the newest release of its stream, and skips the update barriers at which Zincati would stop.',
      ),
      look: LOOK,
    }),
  activate: (host, reboot) => [bootUpdate(reboot), checkRelease(host)],
  verify: (host) => [checkNewest(host)],
};

function bootUpdate(reboot: Step): Step {
  return {
    ...reboot,
    kind: `${reboot.kind}_update`,
    question: BASH.lines('is_boot_update', { pending }),
    commands: [{ on: 'host', run: BASH.lines('remember_release') }, ...reboot.commands],
  };
}

function checkRelease({ name }: Machine): Step {
  return {
    ...BASH.step('new_release'),
    id: `release-${name}`,
    title: text('The host has not rolled back to its old release'),
    hosts: [name],
    expect: text('The host runs the release that was staged.'),
    look: 'grep ^VERSION= /etc/os-release',
    seconds: 600,
    back: text('find out why the release does not boot before you update another host: `journalctl -b -1`'),
    effects: [],
  };
}

function checkNewest({ name }: Machine): Step {
  return {
    kind: 'newest_release',
    question: BASH.lines('is_newest_release', { pending }),
    commands: [...FETCH, { on: 'host', run: BASH.lines('reject_pending', { pending }) }],
    fallback,
    id: `newest-${name}`,
    title: text('The host runs the newest release'),
    hosts: [name],
    expect: text('Another check for updates finds none.'),
    look: LOOK,
    seconds: 900,
    back: text('none is needed: the host works with its current release'),
    effects: [],
  };
}
