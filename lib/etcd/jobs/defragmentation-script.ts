import { BashSource } from '../../core/output/bash-source';
import source from './defragmentation.sh';
import { ASK, buildShellScript, NUMBER } from './shell-functions';

const BASH = new BashSource(source);

/** The script that defragments the members, one at a time. */
export const DEFRAGMENTATION_SCRIPT = buildShellScript(
  'etcd-defragmentation',
  [NUMBER, ASK, BASH.definition('sound'), BASH.definition('settle')],
  BASH.body('defragment'),
);
