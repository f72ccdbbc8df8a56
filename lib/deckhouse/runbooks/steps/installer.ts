import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import { DHCTL_LOGIN } from './dhctl-login';
import source from './installer.sh';

const BASH = new BashFile(source);

/** Instructions for running dhctl, shared by every change of masters in a cloud. */
export const INSTALLER = text(
  'A second terminal for the installer container, which must be of the same Deckhouse release as the cluster. The script prints the commands: fill in the uppercase placeholders, and your registry address if you have your own. Without an interactive terminal, `dhctl` answers no to every prompt.',
);

/** The dhctl commands for the steps that the operator runs in the installer container. */
export class Installer {
  /** @param staying The masters that dhctl may connect to, in numeric order. Those that are not Ready are left out. */
  public constructor(private readonly staying: readonly RunbookHost[]) {}

  /** Adds the commands for editing the configuration to a step. */
  public edits(step: Step): Step {
    return this.with(step, ['terraform check', 'config edit provider-cluster-configuration']);
  }

  /** Adds the commands for creating or deleting machines to a step. */
  public converges(step: Step): Step {
    return this.with(step, ['converge']);
  }

  private with(step: Step, commands: readonly string[]): Step {
    return {
      ...step,
      toType: BASH.lines('installer', {
        staying: this.staying.map(({ name }) => name).join(' '),
        ssh_login: DHCTL_LOGIN,
        commands: commands.map((command) => BASH.lines('dhctl', { command })).join('\n'),
      }),
    };
  }
}
