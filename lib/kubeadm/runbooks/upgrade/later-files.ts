import { dirname } from 'node:path/posix';

import { quoteBashWord } from '../../../core/output/bash-word';
import { BashFile } from '../../../runbooks/bash-file';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import type { LaterFile } from '../settings/accepted';
import source from './later-files.sh';

const BASH = new BashFile(source);

/** Adds the missing files, before a manifest mounts them. */
export function addLaterFiles({ masterNames }: KubeadmRunbookCluster, files: readonly LaterFile[]): readonly Step[] {
  return files.map(({ path, content }, i) => ({
    ...BASH.step('later_file', { path, folder: dirname(path), content: quoteBashWord(content) }),
    id: `file-${i + 1}`,
    kind: `later_file_${i + 1}`,
    title: text('The masters have the file {path}', { path }),
    hosts: masterNames,
    expect: text('The file exists on each master.'),
    look: `cat ${path}`,
    seconds: 60,
    back: text('nothing was restarted yet'),
    changesHost: true,
    effects: [],
  }));
}
