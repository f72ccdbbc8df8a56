import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import source from './masters-alone.sh';

const BASH = new BashFile(source);

/**
 * The steps of a procedure that are left for masters whose etcd runs on separate machines: there is no leader among them, and one that
 * answers is enough. So another one answers before each step that takes an API server away.
 */
export function withoutMembers({ masters }: KubeadmRunbookCluster, steps: readonly Step[]): readonly Step[] {
  return steps
    .filter(({ isOfEtcd }) => isOfEtcd !== true)
    .map((step) => ({ ...step, effects: step.effects.filter(({ type }) => type !== 'hand over') }))
    .flatMap((step): readonly Step[] => {
      const away = step.effects.find((effect) => ['restart', 'upgrade', 'stop', 'use members'].includes(effect.type));
      const host = masters.find(({ name }) => name === step.hosts[0]);
      return away === undefined || host === undefined || masters.length === 1
        ? [step]
        : [anotherAnswers(host, step), step];
    });
}

/** Another master serves the API while one does not. */
function anotherAnswers({ name }: RunbookHost, before: Step): Step {
  return {
    ...BASH.step('another_answers'),
    id: `before-${before.id}`,
    title: text('The API server of another master answers'),
    hosts: [name],
    expect: text('`ok` from at least one other master.'),
    look: 'curl --insecure "https://$address:6443/readyz"',
    seconds: 300,
    back: text('bring another master back first'),
    effects: [{ type: 'hand over', host: name }],
  };
}
