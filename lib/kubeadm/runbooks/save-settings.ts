import { BashFile } from '../../runbooks/bash-file';
import type { Procedure } from '../../runbooks/procedure';
import { ONLY_ACCESS } from '../../runbooks/procedure';
import type { Step } from '../../runbooks/step';
import { checkKubectlTarget } from '../../runbooks/steps/nodes';
import { text } from '../../runbooks/text';
import type { KubeadmRunbookCluster } from './cluster';
import { keepConfiguration } from './reconfigure-control-plane';
import source from './save-settings.sh';
import { withConfiguration } from './steps/accepted-settings';
import { defineComparison, FIND_WANTED } from './steps/manifest-settings';

const BASH = new BashFile(source);

/**
 * Stores the program's `ClusterConfiguration` in the cluster, and restarts nothing. It works while masters are lost,
 * because their replacement may be waiting for it.
 */
export function saveSettings(cluster: KubeadmRunbookCluster, configuration: string): Procedure {
  const procedure: Procedure = {
    name: 'save-settings',
    purpose: text(
      'Saves the manual edits that the program has in kubeadm-config, so that upgrades and new masters keep them. Nothing restarts.',
    ),
    notFor: text('To change settings, edit the program and run `kvorum apply`.'),
    needs: ONLY_ACCESS,
    steps: [checkKubectlTarget(), ...saveSettingsSteps(cluster)],
    isForAnyLoss: true,
  };
  return withConfiguration(procedure, { configuration });
}

/** The steps of `saveSettings`. The procedure needs `withConfiguration`. */
export function saveSettingsSteps(cluster: KubeadmRunbookCluster): readonly Step[] {
  return [checkSettingsRun(cluster), keepConfiguration()];
}

/** A setting that no master has tried would reach all of them with the next upgrade, without its files or a rollback. */
function checkSettingsRun(cluster: KubeadmRunbookCluster): Step {
  return {
    ...BASH.step('settings_run', { define_comparison: defineComparison(cluster, cluster), find_wanted: FIND_WANTED }),
    id: 'running',
    title: text('The program changes only settings that already run'),
    hosts: ['serving'],
    expect: text('The components have the flags of the program.'),
    look: 'ps -o args= -p "$(pgrep -d, -f \'^(etcd|kube-[a-z-]+) \')"',
    seconds: 1,
    back: text('nothing was changed by this step'),
    effects: [],
  };
}
