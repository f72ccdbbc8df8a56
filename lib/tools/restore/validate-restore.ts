import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import type { ClusterRecord } from '../../changes/lock/cluster-record';
import { recordedKeyNumber } from '../../kubeadm/changes/describe-cluster';
import { parseCertificate } from '../../kubeadm/secrets/forms';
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
  const keyNumber = recordedKeyNumber(wanted);
  if (snapshot.keyNumbers.size > 0 && !snapshot.keyNumbers.has(keyNumber ?? 0)) {
    problems.push(
      `the snapshot's Secrets are encrypted with key ${[...snapshot.keyNumbers].join(' or ')}, but the program has ` +
        `${keyNumber === undefined ? 'no key' : `key ${keyNumber}`}. Check out the program and the lock from the time of the snapshot`,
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
