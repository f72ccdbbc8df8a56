import type { RunbookCluster } from '../cluster';
import type { Ailing } from '../model/ailments';
import type { ProcedureCase } from '../procedure';
import { ONLY_CASE } from '../procedure';
import { text } from '../text';

/** Rollback where a master does not answer while certificates are renewed. */
export const LOST_MASTER = text(
  'the certificates of the masters that answer are good again. One that is lost permanently: `replace-master`, then this once more',
);

/** Hosts on which certificates have expired. */
function endedOn(hosts: readonly string[]): Ailing {
  return Object.fromEntries(hosts.map((host) => [host, ['ended certificate']]));
}

/** The certificates of none, of all, and of each single master have ended. */
export function endedCases({ masterNames: names }: RunbookCluster): readonly ProcedureCase[] {
  const choices = [names, ...names.map((name) => [name])];
  return [...ONLY_CASE, ...choices.map((ended) => ({ binding: {}, lost: [], ailing: endedOn(ended) }))];
}
