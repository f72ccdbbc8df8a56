import { BashFile } from '../../../runbooks/bash-file';
import type { Procedure } from '../../../runbooks/procedure';
import type { Step } from '../../../runbooks/step';
import { checkKubectlTarget } from '../../../runbooks/steps/nodes';
import { extractBashMessages, text } from '../../../runbooks/text';
import type { KubeadmRunbookCluster } from '../cluster';
import type { AcceptedSettings } from '../settings/accepted';
import { listKnownSettings } from '../settings/origins';
import type { ManifestScope } from './manifest-settings';
import { defineComparison, FIND_WANTED } from './manifest-settings';
import source from './manual-edits.sh';

const BASH = new BashFile(source);

/** How a runbook lets kubeadm write manifests. */
interface Rewrite extends ManifestScope {
  /** A confirmation holds only for this name. */
  readonly operation: 'reconfigure' | 'upgrade' | 'join' | 'repair';
  /** Lines that end the question with yes if the edits on a master do not matter. */
  readonly unlessUnaffected?: string;
  /** Set if the new manifests keep the accepted edits. */
  readonly accepted?: AcceptedSettings | undefined;
}

/** Stops at the manual edits that new settings would remove. The procedure sets `configuration` and `replaced`. */
export function confirmEditsBeforeSettings(
  cluster: KubeadmRunbookCluster,
  scope: ManifestScope,
  accepted?: AcceptedSettings,
): readonly Step[] {
  return confirmEdits(cluster, { operation: 'reconfigure', ...scope, accepted });
}

/** Stops at the manual edits that an upgrade would remove. Masters that the library installs have a record of their edits instead. */
export function confirmEditsBeforeUpgrade(cluster: KubeadmRunbookCluster, patches?: string): readonly Step[] {
  const { joins, hasEtcd } = cluster;
  return joins === 'boot' ? [] : confirmEdits(cluster, { operation: 'upgrade', patches, hasEtcd });
}

/**
 * Stops at the manual edits that the working masters have, and that one more master would not get.
 *
 * @param unlessUnaffected Lines that end the question with yes if no manifest is written.
 */
export function confirmEditsOfOthers(
  cluster: KubeadmRunbookCluster,
  operation: 'join' | 'repair',
  ...unlessUnaffected: readonly string[]
): readonly Step[] {
  const { joins, patches, hasEtcd } = cluster;
  const lines = [...unlessUnaffected, BASH.lines('unless_not_serving')].join('\n');
  return joins === 'boot' ? [] : confirmEdits(cluster, { operation, patches, hasEtcd, unlessUnaffected: lines });
}

/** Adds `confirmEditsOfOthers` to a procedure that joins a master, after its opening checks and before its first change. */
export function withEditsConfirmed(cluster: KubeadmRunbookCluster, { steps }: Procedure): readonly Step[] {
  if (!steps.some(({ effects }) => effects.some(({ type }) => type === 'join'))) return steps;
  const lastCheck = checkKubectlTarget().kind;
  return steps.toSpliced(
    steps.findIndex(({ kind }) => kind === lastCheck) + 1,
    0,
    ...confirmEditsOfOthers(cluster, 'join'),
  );
}

function confirmEdits(cluster: KubeadmRunbookCluster, rewrite: Rewrite): readonly Step[] {
  const { operation, unlessUnaffected = '', accepted } = rewrite;
  const hasNewSettings = operation === 'reconfigure';
  const waysToSave = cluster.configuration === undefined ? 'advise_config_map' : 'advise_saving';
  const work = BASH.step('confirm_edits', {
    operation,
    unless_unaffected: unlessUnaffected,
    advice: BASH.lines(hasNewSettings ? 'advise_program' : waysToSave),
    keep_data_folder: operation === 'upgrade' ? BASH.lines('keep_data_folder') : '',
    find_edits: BASH.lines('find_edits', {
      define_comparison: defineComparison(cluster, rewrite),
      list_planned: BASH.lines(hasNewSettings ? 'list_stored_and_wanted' : 'list_stored', { find_wanted: FIND_WANTED }),
      list_known: accepted === undefined ? '' : listKnownSettings(accepted),
      add_removals: cluster.joins === 'kubeadm' ? BASH.lines('add_removals') : '',
    }),
  });
  return cluster.masterNames.map((name) => ({
    ...work,
    id: `edits-${name}`,
    title: text('No manual edit of the manifests is lost without confirmation'),
    hosts: [name],
    messages: extractBashMessages(work.question),
    expect: text(
      'No output. Each line is a manual edit that kubeadm would not write. To keep it, stop, and save it in the kubeadm settings or in a kubeadm patch. Skip a master that is lost.',
    ),
    seconds: 60,
    back: text('remove /var/lib/kvorum/confirmed-edits to be asked again; no manifest was changed by this step'),
    // The other runbooks ask for the name of a master before they remove it.
    confirm: hasNewSettings ? name : 'drop-edits',
    effects: [],
    isHarmless: true,
  }));
}
