import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { parseSecretEntries } from '../../../machine/installer/secret-entries';
import type { ApplyRun } from '../apply-run';
import type { ClusterOutput } from '../cluster-output';
import type { HostChanges } from '../review/host-changes';
import { isPlannedEntry } from '../review/host-changes';
import type { StatusFinding } from '../status-findings';
import type { Task } from '../tasks/tasks';
import type { ComparedSecrets, Doubt, ProgramSecret, SecretChange } from './secret-change';
import type { SecretHistory } from './secret-history';

/** An entry of a machine config with a secret. Its value is a digest. */
export interface HostSecret extends ProgramSecret {
  readonly host: string;
  readonly entry: string;
}

/** Whether a task writes the files of running hosts. */
export function updatesHosts({ delivers, listChanges }: Task): boolean {
  return delivers === 'host update' && listChanges !== undefined;
}

/** The secrets that the installers of a cluster's hosts write. */
export function listHostSecrets({ folder, wanted }: ClusterOutput): readonly HostSecret[] {
  return Object.keys(wanted.hosts).flatMap((host) => {
    const installer = join(folder, 'hosts', host, 'install.sh');
    if (!existsSync(installer)) return [];
    return [...parseSecretEntries(readFileSync(installer, 'utf8'))].map(([entry, value]) => {
      const key = `host/${host} ${entry}`;
      return { key, place: key, name: `host ${host}  ${entry}`, value, host, entry };
    });
  });
}

/**
 * Finds the secrets among the files that differ on the hosts.
 *
 * @param isResumed Whether an unfinished host update may have left other values on them.
 */
export function compareHostSecrets(
  cluster: ClusterOutput,
  secrets: readonly HostSecret[],
  hosts: HostChanges,
  history: SecretHistory,
  isResumed: boolean,
): ComparedSecrets<HostSecret> {
  const changed = new Map(hosts.changed.map((change) => [`${change.host} ${change.name}`, change]));
  const unseen = new Set(hosts.unseen.map(({ host }) => host));
  const matching: HostSecret[] = [];
  const changes: (HostSecret & SecretChange)[] = [];
  for (const secret of secrets) {
    const { host, entry } = secret;
    const age = history.ageOf(secret);
    const change = changed.get(`${host} ${entry}`);
    const isPlanned = isPlannedEntry(cluster, host, entry);
    const add = (doubt?: Doubt): void => void changes.push({ ...secret, doubt });
    if (unseen.has(host)) {
      if (!isPlanned && (age === 'new' || age === 'former')) add('unreachable');
    } else if (change === undefined) matching.push(secret);
    else if (change.state === 'guarded') {
      if (!isPlanned && cluster.rows.every(({ delivery }) => delivery !== 'runbook')) add('needs a runbook');
    } else if (age === 'former') add('stale');
    else if (change.state === 'edited' || (age === 'current' && !isPlanned && !isResumed)) add('edited');
    else if (age === 'new' || !isPlanned) add();
  }
  return { matching, changes };
}

/** Whether a finding is about an edited or missing file whose secret this run replaces. It must not block the run. */
export function isAboutReplacedSecret({ firstDeliveries }: ApplyRun, { id, hosts, subject }: StatusFinding): boolean {
  const { hostSecrets = [] } = firstDeliveries;
  return (
    ['file-changed', 'file-missing'].includes(id) &&
    hostSecrets.some(({ host, entry }) => hosts.includes(host) && isFileOfEntry(subject ?? '', entry))
  );
}

/** @param entry A path, or the name of a unit. */
function isFileOfEntry(path: string, entry: string): boolean {
  const unit = `/etc/systemd/system/${entry}`;
  return path === entry || path === unit || path.startsWith(`${unit}.d/`);
}
