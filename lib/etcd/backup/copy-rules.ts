import { Findings } from '../../core/errors/findings';
import type { Construct } from 'constructs';
import { ETCD } from '../codes';
import type { AgeEncryption } from './age-encryption';
import type { IOffClusterCopy } from './off-cluster';
import { ResticRepository } from './restic-repository';

/** Warns about off-cluster copies that are not encrypted, or might not be made. */
export function warnOfCopy(scope: Construct, copy: IOffClusterCopy, encryption: AgeEncryption | undefined): void {
  warnOfShell(scope, copy);
  if (copy.encrypts || encryption !== undefined) return;
  Findings.of(scope).report(ETCD.plainCopy, { message: 'the copies are not encrypted', property: 'encryption' });
}

/** Warns about a restic image that may have no shell for the script. */
export function warnOfShell(scope: Construct, copy: IOffClusterCopy): void {
  if (!(copy instanceof ResticRepository) || OFFICIAL_RESTIC.test(copy._access.image)) return;
  const message = 'this image may have no /bin/sh, which the scripts that run restic need';
  Findings.of(scope).report(ETCD.maybeNoShell, { message, property: 'offCluster', given: copy._access.image });
}

// Mirrors keep the last two parts of the name.
const OFFICIAL_RESTIC = /(?:^|\/)restic\/restic[:@]/;
