import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import type { Step } from '../../../runbooks/step';
import { text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import source from './masters-alone.sh';

const BASH = new BashFile(source);

/**
 * Adapts a procedure's steps to masters with an external etcd: they have no leader, and one responding master is
 * enough. So each step that takes down an API server is preceded by a check that another one responds.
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
        : [checkAnotherApiServer(host, step), step];
    });
}

/** The steps that back up an external etcd, of which the masters have no member. None if it has no scheduled backup. */
export function backUpExternalEtcd({ hasEtcd, hasScheduledBackup }: KubeadmRunbookCluster): readonly Step[] {
  if (hasEtcd || !hasScheduledBackup) return [];
  const step: Step = {
    ...BASH.step('scheduled_backup'),
    id: 'scheduled-backup',
    title: text('The scheduled backup has saved the external etcd'),
    hosts: ['workstation'],
    expect: text('A new Job of the backup is complete.'),
    look: 'kubectl get jobs --all-namespaces',
    seconds: 3600,
    back: text('nothing was changed yet'),
    effects: [],
    isHarmless: true,
  };
  return [step];
}

/** Checks that another master serves the API before this one stops. */
function checkAnotherApiServer({ name }: RunbookHost, before: Step): Step {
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
