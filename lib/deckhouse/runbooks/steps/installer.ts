import { withValues } from '../../../core/output/bash-source';
import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Step } from '../../../runbooks/step';
import { extractBashMessages, text } from '../../../runbooks/text';
import type { DeckhouseRunbookCluster } from '../cluster';
import { DHCTL_LOGIN } from './dhctl-login';
import source from './installer.sh';
import { base64OfKey, INSTALLER_CONTAINER } from './installer-container';
import driver from './installer-driver.sh';
import { featureArguments, RELEASE_HAS } from './release-has';

const BASH = new BashFile(source);

/** What every change of masters in a cloud needs in order to run dhctl. */
export const INSTALLER = text(
  'A terminal and docker or podman, with which the script starts dhctl. Without them, or with `KVORUM_DHCTL=manual`, it prints the commands for a second terminal: fill in the uppercase placeholders.',
);

/** Runs dhctl for the steps of a runbook: in the operator's terminal if possible, and otherwise by printing its commands. */
export class Installer {
  /**
   * @param staying The masters that dhctl may connect to. Those that are not Ready are left out.
   * @param planned The machines that may differ in a check of dhctl. If undefined, the script only prints the commands.
   */
  public constructor(
    private readonly cluster: DeckhouseRunbookCluster,
    private readonly staying: readonly RunbookHost[],
    private readonly planned: readonly RunbookHost[] | undefined,
  ) {}

  /** The last opening lines of the script: they find out whether it can start dhctl itself. */
  public get opening(): string {
    return this.planned === undefined ? '' : `${this.driver}\n${BASH.lines('announce_second_terminal')}`;
  }

  /** The same lines for a script that does not fall back to a second terminal. */
  public get driver(): string {
    const { planned = [] } = this;
    const values = {
      ...this.lookups(),
      jump_host_key: featureArguments('jumpHostKeyAfterUserSwitch'),
      release_has: RELEASE_HAS,
      dhctl_verbose_flag: featureArguments('dhctlVerboseFlag'),
      installer_container: INSTALLER_CONTAINER,
      planned: quoteBashWord(planned.map(({ name }) => name).join(' ')),
      public_key: quoteBashWord(base64OfKey(this.cluster.sshPublicKey)),
    };
    return `${withValues(driver.trimEnd(), values)}\nprepare_dhctl`;
  }

  /** Adds the commands for editing the configuration to a step. */
  public edits(step: Step): Step {
    return this.with(step, ['terraform check', 'config edit provider-cluster-configuration']);
  }

  /** Adds the commands for creating or deleting machines to a step. */
  public converges(step: Step): Step {
    return this.with(step, ['converge']);
  }

  /** Adds the commands for finding and removing differences to a step. */
  public checks(step: Step): Step {
    return this.with(step, ['terraform check', 'converge']);
  }

  private with({ interactive, ...step }: Step, commands: readonly string[]): Step {
    return {
      ...step,
      toType: BASH.lines('installer', {
        ...this.lookups(),
        commands: commands.map((command) => BASH.lines('dhctl', { command })).join('\n'),
      }),
      ...(this.planned &&
        interactive && {
          interactive,
          messages: [...(step.messages ?? []), ...extractBashMessages([source, driver, interactive].join('\n'))],
        }),
    };
  }

  private lookups(): Readonly<Record<string, string>> {
    return {
      find_image: BASH.lines('find_image', { repository: quoteBashWord(this.cluster.repository ?? '') }),
      find_ssh_hosts: BASH.lines('find_ssh_hosts', { staying: this.staying.map(({ name }) => name).join(' ') }),
      ssh_login: DHCTL_LOGIN,
    };
  }
}
