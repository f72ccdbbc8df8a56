import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookCluster } from '../../../runbooks/cluster';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import source from './raft-snapshot.sh';

const BASH = new BashFile(source);

/**
 * Keeps the next etcd version from replaying the start of the log. etcd 3.6 takes the old cluster version there for a
 * downgrade, and writes a raft snapshot without the voters that joined later. After one more restart these members get
 * no data, and `--force-new-cluster` panics on them. Only a cluster that was just created or restored has work to do.
 */
export function ensureRaftSnapshot({ masterNames, places }: RunbookCluster): Step {
  const check = BASH.lines('define_has_raft_snapshot', { data_dir: places.dataDir });
  return {
    ...BASH.step('raft_snapshot', { has_raft_snapshot: check }),
    id: 'raft-snapshot',
    title: text('The etcd member has a raft snapshot'),
    hosts: masterNames,
    expect: text('A `.snap` file. Without it, the new etcd can lose the members that joined last.'),
    look: `ls ${places.dataDir}/member/snap`,
    seconds: 900,
    back: text('nothing has been done yet'),
    effects: [],
    isHarmless: true,
  };
}
