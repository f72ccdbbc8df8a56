import { defineFail } from '../../core/output/prelude';
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import type { ScriptOption } from '../script/option';
import type { Step } from '../step';
import { text } from '../text';
import source from './salvage.sh';

const BASH = new BashFile(source);

/** The option that accepts the database file in advance, for runs that nobody attends. */
export const DATABASE: ScriptOption = {
  name: 'database',
  type: 'word',
  help: text('yes to recover from the database file, which may lack the last writes (default: no)'),
  otherwise: 'no',
};

/** Code that makes a run end with a warning if it uses the database file. */
export const WARN_OF_LOSS = BASH.lines('warn_of_loss');

/**
 * Takes a snapshot of the data on a host whose etcd is stopped. A copy of the data is started as a separate cluster on
 * loopback, so the snapshot includes the last writes that this member had committed but not yet applied.
 */
export function salvage({ places, etcd }: RunbookCluster): Step {
  const pki = places.ca.slice(0, places.ca.lastIndexOf('/'));
  return {
    ...BASH.step('salvage', { data_dir: places.dataDir, pki, fail: defineFail({ prefix: '$host: ' }) }),
    id: 'salvage',
    title: text('The data of the surviving master is saved in a snapshot'),
    hosts: ['$survivor'],
    expect: text(
      'An etcd {version} snapshot. The data itself is unchanged. If etcd cannot start with it, repeat the step with `database=yes`: the snapshot is then made from `member/snap/db`, and the last writes may be missing.',
      { version: etcd.version },
    ),
    fallback: BASH.lines('fallback_salvage', { warn_of_loss: WARN_OF_LOSS }),
    messages: [
      text(
        '      The recovery can use the database file instead. The last writes may then be missing: those that etcd had logged, but not yet applied. The original data is kept.',
      ),
      text('Warning: the data comes from the database file. The last writes may be missing.'),
    ],
    look: 'ls -l /var/lib/kvorum/snapshot.db',
    seconds: 1500,
    takes: '5 s',
    back: text('start its etcd again'),
    effects: [{ type: 'salvage', hosts: ['$survivor'] }],
  };
}
