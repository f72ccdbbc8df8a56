import { quorumOf } from '../../topology/quorum';
import type { RunbookCluster } from '../cluster';
import { OPERATIONS } from '../codes';
import type { ProcedureCase } from '../procedure';
import type { Refusal } from '../refusal';
import { createRejection } from '../refusal';
import type { ScriptOption } from '../script/option';
import { text } from '../text';
import { canLoseMore } from './members';

/**
 * The option that names the lost master.
 *
 * @param dead The name that the program specifies.
 */
export function deadMaster(dead: string | undefined): ScriptOption {
  const help = text('the master that is lost');
  return { name: 'dead', type: 'master', help, ...(dead === undefined ? {} : { otherwise: dead }) };
}

/** The option that names more lost masters. Empty if the remaining masters would then have no quorum. */
export function otherLostMasters(cluster: RunbookCluster): readonly ScriptOption[] {
  if (!canLoseMore(cluster)) return [];
  const help = text('other permanently lost masters, comma-separated; replace each one afterwards (default: none)');
  return [{ name: 'lost', type: 'masters', help, otherwise: "''" }];
}

/** The option that gives the new machine a different address. */
export const NEW_ADDRESS: ScriptOption = {
  name: 'address',
  variable: 'new_address',
  type: 'address',
  help: text('the address of the new machine, if it differs from the old one'),
  otherwise: '$(address_of "$dead")',
};

/**
 * The cases for each master that may be the lost one: alone, and with the maximum number of other lost masters. It does
 * not matter which others are lost, and proving every combination would take a third of the synth time.
 */
export function lostCases(cluster: RunbookCluster, dead: string | undefined): readonly ProcedureCase[] {
  const { masterNames: names } = cluster;
  const most = canLoseMore(cluster) ? names.length - quorumOf(names.length) - 1 : 0;
  return (dead === undefined ? names : [dead]).flatMap((name) => {
    const rest = names.filter((other) => other !== name);
    return Array.from({ length: most + 1 }, (_, count): ProcedureCase => {
      const more = rest.slice(0, count);
      const result = names.filter((other) => !more.includes(other));
      return { binding: { $dead: [name], $lost: more }, lost: [name, ...more], ...(count > 0 && { result }) };
    });
  });
}

/** Why a master cannot be replaced; undefined when it can. */
export function checkLostMaster(cluster: RunbookCluster, dead: string | undefined): Refusal | undefined {
  if (dead !== undefined && !cluster.masterNames.includes(dead)) return unknownHost(cluster, dead);
  if (cluster.masters.length > 1) return undefined;
  const instead = 'make a new cluster, and restore a snapshot: restore-cluster';
  return createRejection(OPERATIONS.onlyMaster, `${cluster.masterNames[0]} is the only master`, instead);
}

/** The refusal for a procedure that names a host that is not in the cluster. */
export function unknownHost({ masters, workers }: RunbookCluster, name: string): Refusal {
  const known = [...masters, ...workers].map((host) => host.name).join(', ');
  return createRejection(OPERATIONS.unknownHost, `the cluster has no host named ${name}`, `name one of ${known}`);
}
