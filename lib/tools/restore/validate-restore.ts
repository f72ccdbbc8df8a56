import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { encryptionKeyFile } from '../../kubeadm/props/secrets/files';
import { parseCertificate } from '../../kubeadm/props/secrets/forms';
import { KEY_LIST_FILE } from '../../kubeadm/runbooks/encryption/snapshot-keys';
import type { ClusterOutput } from '../apply/cluster-output';
import { masterAddresses } from '../kubeconfig/api-addresses';
import type { Snapshot } from './read-snapshot';

/**
 * Why new masters of a kubeadm cluster could not use a snapshot. The synth has already compared the secrets with the
 * digests in the lock.
 *
 * @param isForeign Whether the snapshot may come from another cluster.
 */
export function validateSnapshot(cluster: ClusterOutput, snapshot: Snapshot, isForeign: boolean): readonly string[] {
  const { name, folder, deployed, wanted } = cluster;
  const problems: string[] = [];
  const caFile = join(folder, 'ca.crt');
  // A CA may have been renewed with the same key.
  const { publicKey } = parseCertificate(readFileSync(caFile, 'utf8'))!;
  if (![...snapshot.certificates].some((pem) => parseCertificate(pem)?.publicKey.equals(publicKey))) {
    problems.push(
      `the snapshot is of a cluster with another CA than ${caFile}. Use a snapshot of ${name}, and the secrets that it was created with`,
    );
  }
  const identity = deployed?.identity;
  if (isForeign || (identity !== undefined && snapshot.identities.has(identity))) return problems;
  if (identity !== undefined && snapshot.identities.size > 0) {
    problems.push(
      `the snapshot is of another cluster: its identity is ${[...snapshot.identities].join(' or ')}, but the lock has ${identity}. To restore it anyway, add --foreign`,
    );
  } else if (!masterAddresses(wanted, name).some((address) => snapshot.members.has(address))) {
    problems.push(
      `the snapshot's masters had other addresses: ${[...snapshot.members].join(', ')}. To restore it anyway, add --foreign`,
    );
  }
  return problems;
}

/**
 * Saves the installation of masters that would have no key for the snapshot. It may also name keys that it no longer
 * needs, so one is enough here: the runbook checks each needed key.
 */
export function validateKeys({ folder }: ClusterOutput, { keyNumbers }: Snapshot): readonly string[] {
  const numbers = [...keyNumbers].sort((a, b) => a - b);
  if (numbers.length === 0) return [];
  const needed = `the snapshot's Secrets are encrypted with key ${numbers.join(' or ')}`;
  const file = join(folder, KEY_LIST_FILE);
  if (!existsSync(file)) return [`${needed}, but the program has no key. Remove its \`encryption: 'none'\``];
  const list = readFileSync(file, 'utf8');
  if (numbers.some((number) => list.includes(`key${number} `))) return [];
  return [
    `${needed}, but the program's secrets have no valid ${numbers.map(encryptionKeyFile).join(' or ')}. ` +
      'Put it back. The tar file next to a snapshot has its keys',
  ];
}

/** The installer follows the program, and the runbook follows the lock, so they must describe the same masters. */
export function validateProgram({ name, lockPath, deployed, wanted }: ClusterOutput): readonly string[] {
  const describe = (record: ClusterRecord): string => {
    const masters = masterNames(record).map((host) => `${host} (${record.hosts[host]!.address})`);
    return `${record.version} on ${masters.join(', ')}`;
  };
  if (deployed === undefined || describe(deployed) === describe(wanted)) return [];
  return [
    `the program has ${describe(wanted)}, but ${lockPath} has ${describe(deployed)}. ` +
      `Revert that change until the cluster is restored, or run \`kvorum accept --forget ${name}\` first`,
  ];
}

/** The names of a cluster's masters. */
export function masterNames({ hosts }: ClusterRecord): readonly string[] {
  return Object.keys(hosts)
    .filter((name) => hosts[name]!.role === 'master')
    .sort();
}
