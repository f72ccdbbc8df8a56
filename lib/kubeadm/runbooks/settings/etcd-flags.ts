import { BashFile } from '../../../runbooks/bash-file';
import type { RunbookHost } from '../../../runbooks/host';
import { disarm } from '../../../runbooks/procedures/free-space';
import type { Step } from '../../../runbooks/step';
import { handOver } from '../../../runbooks/steps/leader';
import { checkMembers } from '../../../runbooks/steps/members';
import { restartFunctions, SET_MANIFEST } from '../../../runbooks/steps/static-pods';
import { text } from '../../../runbooks/text';
import { STATE } from '../../facts/paths';
import type { KubeadmRunbookCluster } from '../cluster';
import { PREVIOUS_ETCD, ROLLBACK_SECONDS, ROLLBACK_VALUES } from '../steps/api-server-rollback';
import { defineComparison, printInitConfiguration } from '../steps/manifest-settings';
import source from './etcd-flags.sh';
import { keepAcceptedEdits } from './origins';
import { MARK_UNFINISHED } from './unfinished';

const BASH = new BashFile(source);

const PLACES = { ...ROLLBACK_VALUES, previous: PREVIOUS_ETCD, failed_log: `${STATE}/failed-etcd.log` };

function commonLines({ places }: KubeadmRunbookCluster): Readonly<Record<string, string | number>> {
  return {
    ...PLACES,
    functions: BASH.lines('functions', PLACES),
    restart_functions: restartFunctions(places),
    set_manifest: SET_MANIFEST,
  };
}

/** Brings back a member whose master has rebooted in the middle of a change. */
export function rollBackInterruptedEtcd(cluster: KubeadmRunbookCluster): Step {
  return {
    ...BASH.step('roll_back_etcd', commonLines(cluster)),
    id: 'interrupted-etcd',
    title: text('No interrupted change keeps an etcd member down'),
    hosts: cluster.masterNames,
    expect: text('The member is healthy. If it was not, it has its previous manifest again.'),
    look: 'etcdctl endpoint health',
    seconds: ROLLBACK_VALUES.return_seconds + 60,
    back: text('the following steps make the change again'),
    changesHost: true,
    effects: [],
  };
}

/**
 * Restarts the members whose settings differ from `$configuration`, one at a time, and then lets a full etcd accept writes
 * again. No step before the last one needs a write.
 *
 * @param onFailure How the script ends after a rollback.
 */
export function applyEtcdSettings(
  cluster: KubeadmRunbookCluster,
  patches: string | undefined,
  onFailure: Pick<Step, 'fallback' | 'messages'>,
): readonly Step[] {
  const lines = restartLines(cluster, patches);
  return [
    ...cluster.masters.flatMap((host) => [
      checkMembers(cluster, { id: `members-etcd-${host.name}`, seconds: 60 }),
      { ...restartMember(host, lines), ...onFailure },
    ]),
    checkMembers(cluster, { id: 'members-etcd', seconds: 60 }),
    disarm(),
  ];
}

function restartLines(
  cluster: KubeadmRunbookCluster,
  patches: string | undefined,
): Readonly<Record<string, string | number>> {
  const accepted = cluster.controlPlane?.accepted;
  const comparison = defineComparison(cluster, { patches, hasEtcd: 'only' });
  return {
    ...commonLines(cluster),
    default_quota: 2 * 2 ** 30,
    hand_over: handOver(cluster),
    mark_unfinished: accepted === undefined ? '' : MARK_UNFINISHED,
    new_manifest: BASH.lines('new_manifest', {
      this_host: printInitConfiguration(cluster, patches),
      keep_accepted_edits: accepted === undefined ? '' : keepAcceptedEdits(accepted, comparison),
      define_comparison: comparison,
    }),
  };
}

function restartMember({ name }: RunbookHost, lines: Readonly<Record<string, string | number>>): Step {
  return {
    ...BASH.step('apply_etcd_settings', lines),
    id: `etcd-${name}`,
    title: text('The etcd member has the new settings'),
    hosts: [name],
    expect: text('etcd runs with the new flags. It has restarted only if they differed.'),
    look: 'ps -o lstart=,args= -C etcd',
    seconds: 300 + ROLLBACK_SECONDS,
    back: text(
      'a member that does not start is rolled back automatically; the old manifest is also in /var/lib/kvorum/manifests-before',
    ),
    changesHost: true,
    effects: [
      { type: 'hand over', host: name },
      { type: 'restart', host: name },
    ],
  };
}
