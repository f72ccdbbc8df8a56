import { quoteBashWord } from '../../core/output/bash-word';
import { BashFile } from '../bash-file';
import type { RunbookCluster } from '../cluster';
import source from './identity.sh';
import type { ScriptOption } from './option';

const BASH = new BashFile(source);

/** The file next to the runbooks with their cluster's identity. The scripts and their plans do not depend on it. */
export const IDENTITY_FILE = 'identity.txt';

/** The variable that replaces the identity of that file. */
export const IDENTITY_VARIABLE = 'KVORUM_IDENTITY';

/** The shell functions that find a cluster's files in `~/.kvorum`. */
export const LOCAL_FILES = [BASH.lines('data'), BASH.lines('local_files')].join('\n');

/** Code that sets `kubectl_identity` if kubectl leads to another cluster, and defines `describe_other_kubectl`. */
export const ASK_KUBECTL = ['api', 'messages', 'ask_kubectl'].map((name) => BASH.lines(name)).join('\n');

/** Code that defines `describe_other_host`. */
export const HOST_MESSAGES = BASH.lines('host_messages');

/**
 * Code that sets `cluster_identity`, `cluster_place` and `local_name`.
 *
 * @param folder The path from the script to the runbooks, with a final slash.
 */
export function loadIdentity(cluster: string, folder = ''): string {
  return `${LOCAL_FILES}\n${BASH.lines('load', { cluster: quoteBashWord(cluster), file: folder + IDENTITY_FILE })}`;
}

/**
 * Code for a master that defines `host_identity`.
 *
 * @param dataDir The data folder of its etcd member. Undefined if it has none.
 */
export function hostIdentity(dataDir: string | undefined): string {
  return dataDir === undefined
    ? `${BASH.lines('api')}\n${BASH.lines('master_without_etcd')}`
    : `${BASH.lines('data')}\n${BASH.lines('member', { data_dir: dataDir })}`;
}

/** Code that defines `identity_question`. It sends a function of `LOCAL_FILES`, or without etcd one of `ASK_KUBECTL`. */
export function identityQuestion({ hasEtcd, places }: RunbookCluster): string {
  return BASH.lines('question', {
    reader: hasEtcd ? 'identity_in' : 'api_identity',
    host_identity: hasEtcd ? BASH.lines('member', { data_dir: places.dataDir }) : BASH.lines('master_without_etcd'),
  });
}

/** A runbook's checks: of kubectl before it takes addresses from there, and of the masters once they have answered. */
export function identityChecks(
  { hasKubernetes, hasEtcd, parts }: RunbookCluster,
  options: readonly ScriptOption[],
  usesKubectl: boolean,
): { readonly ofKubectl: string; readonly ofHosts: string } {
  const takes = (option: string): boolean => options.some(({ name }) => name === option);
  if (!hasKubernetes) return { ofKubectl: '', ofHosts: '' };
  if (takes('foreign')) return { ofKubectl: ASK_KUBECTL, ofHosts: BASH.lines('check_restore') };
  const ofSnapshot = takes('snapshot') ? [BASH.lines('warn_of_other_snapshot')] : [];
  // In a cloud, every script finds the masters with kubectl.
  const needsKubectl = usesKubectl || parts.itself !== undefined;
  const withoutKubectl = hasEtcd ? '' : BASH.lines('api');
  return {
    ofKubectl: needsKubectl ? `${ASK_KUBECTL}\n${BASH.lines('reject_other_kubectl')}` : withoutKubectl,
    ofHosts: [HOST_MESSAGES, BASH.lines('reject_other_hosts'), ...ofSnapshot].join('\n'),
  };
}
