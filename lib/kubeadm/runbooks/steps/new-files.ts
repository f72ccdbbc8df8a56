import { basename } from 'node:path/posix';

import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookCluster } from '../../../runbooks/cluster';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import bash from './new-files.sh';

const BASH = new BashFile(bash);

/** The folder in which new files wait on a master. A running API server must not see them, because it reloads some. */
export const WAITING_FILES = '/var/lib/kvorum/new-files';

/** A file that an API server gets while it is stopped. It may be a secret, so no script contains it. */
export interface NewFile {
  /** Its path on the masters. */
  readonly path: string;
  readonly mode: number;
  /** The path of its content in the cluster's output folder. */
  readonly source: string;
}

/** The path at which a file waits on a master. */
export function waitingPath({ source }: Pick<NewFile, 'source'>): string {
  return `${WAITING_FILES}/${basename(source)}`;
}

/** The parts of a procedure that copy new files to `WAITING_FILES`. */
export function copyNewFiles(
  { masterNames }: RunbookCluster,
  files: readonly NewFile[],
): Required<Pick<Procedure, 'options' | 'opening' | 'steps'>> {
  const numbered = files.map((file, i) => ({ ...file, number: i + 1, variable: `file_${i + 1}` }));
  const sources = numbered.map(({ variable }) => `"$${variable}"`).join(' ');
  return {
    options: numbered.map(({ number, variable, path, source }) => ({
      name: `file-${number}`,
      variable,
      type: 'file',
      help: text('the new content of {path} (default: {source} in the output)', { path, source }),
      otherwise: `$(dirname "$0")/../${source}`,
      // The synth keeps the script of an unfinished run, but only the program has the file's content.
      ifUnreadable: `If you have changed ${path} in the program during this run, revert that edit, run the synth, and finish this run first`,
    })),
    opening: files.length === 0 ? '' : BASH.lines('reject_preview', { sources }),
    steps: numbered.map(({ number, variable, ...file }): Step => {
      const { path } = file;
      return {
        ...BASH.step('new_file', {
          path,
          mode: file.mode.toString(8),
          copy: waitingPath(file),
          source: `$${variable}`,
        }),
        id: `copy-${number}`,
        kind: `new_${variable}`,
        title: text('The masters have a copy of the new {path}', { path }),
        hosts: masterNames,
        expect: text('The file exists on each master.'),
        look: `ls -l ${WAITING_FILES}`,
        seconds: 60,
        back: text('nothing was restarted yet'),
        effects: [],
        isHarmless: true,
      };
    }),
  };
}
