import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './installer.sh';

const BASH = new BashFile(source);

/** The way in which the operator runs dhctl. It is the same for every change of masters in a cloud. */
export const INSTALLER = text(
  'A second terminal, for the installer container of the release that the cluster has. The script prints the commands: fill in what is in capitals, and the address of your registry if you have one. `dhctl` counts a question that it cannot ask as a no.',
);

/** The commands of dhctl for the steps that a person does in the installer container. */
export class Installer {
  /** @param staying The masters that dhctl may talk to, in the order of their numbers. Those that are not Ready are left out. */
  public constructor(private readonly staying: readonly RunbookHost[]) {}

  /** A step in which the configuration is changed. */
  public edits(step: Step): Step {
    return this.with(step, ['terraform check', 'config edit provider-cluster-configuration']);
  }

  /** A step in which machines come or go. */
  public converges(step: Step): Step {
    return this.with(step, ['converge']);
  }

  private with(step: Step, commands: readonly string[]): Step {
    return {
      ...step,
      toType: BASH.lines('installer', {
        staying: this.staying.map(({ name }) => name).join(' '),
        commands: commands.map((command) => BASH.lines('dhctl', { command })).join('\n'),
      }),
    };
  }
}
