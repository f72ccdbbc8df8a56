import type { RunbookCluster } from '../cluster';
import type { Ailing } from '../model/ailments';
import type { ProcedureCase } from '../procedure';
import { ONLY_CASE } from '../procedure';
import { text } from '../text';

/** The rollback if a master stops responding while certificates are renewed. */
export const LOST_MASTER = text(
  'the certificates on the reachable masters are valid again. If a master is permanently lost, run `replace-master`, then this runbook again',
);

/** Marks hosts as having expired certificates. */
function markExpired(hosts: readonly string[]): Ailing {
  return Object.fromEntries(hosts.map((host) => [host, ['ended certificate']]));
}

/** The cases in which certificates have expired on no master, on all masters, and on each single master. */
export function endedCases({ masterNames: names }: RunbookCluster): readonly ProcedureCase[] {
  const choices = [names, ...names.map((name) => [name])];
  return [...ONLY_CASE, ...choices.map((ended) => ({ binding: {}, lost: [], ailing: markExpired(ended) }))];
}
