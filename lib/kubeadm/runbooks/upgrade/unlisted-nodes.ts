import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookCluster } from '../../../runbooks/cluster';
import type { Step } from '../../../runbooks/step';
import { extractBashMessages, text } from '../../../runbooks/text';
import source from './unlisted-nodes.sh';

const BASH = new BashFile(source);

/** Names the nodes that an upgrade skips, because the program does not list them. It never fails. */
export function nameUnlistedNodes({ masters, workers }: RunbookCluster): Step {
  return {
    ...BASH.step('name_unlisted_nodes', { listed: [...masters, ...workers].map(({ name }) => name).join(' ') }),
    messages: extractBashMessages(source),
    id: 'unlisted-nodes',
    title: text('Nodes that are not in the program are known'),
    hosts: ['workstation'],
    expect: text('Each node has steps below. Any other node keeps its old version: upgrade it yourself.'),
    look: 'kubectl get nodes',
    seconds: 60,
    back: text('nothing was changed by this step'),
    isHarmless: true,
    effects: [],
  };
}
