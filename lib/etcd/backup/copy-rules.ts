import { Findings } from '../../core/errors/findings';
import type { Construct } from 'constructs';
import { ETCD } from '../codes';
import type { AgeEncryption } from './age-encryption';
import type { IOffClusterCopy } from './off-cluster';
import { ResticRepository } from './restic-repository';

/** Reports off-cluster copies that are not encrypted, or might not be made. */
export function checkCopy(scope: Construct, copy: IOffClusterCopy, encryption: AgeEncryption | undefined): void {
  warnOfShell(scope, copy);
  if (copy.encrypts || encryption !== undefined) return;
  Findings.of(scope).report(ETCD.plainCopy, {
    message: 'the copies are not encrypted',
    property: 'encryption',
    fix:
      "set `encryption: new AgeEncryption({ image: 'IMAGE', recipients: ['age1...'] })`. If the remote itself encrypts, add " +
      "`Findings.of(app).acknowledge('KV4523', 'the remote encrypts the copies')`",
  });
}

/** Warns about a restic image that may have no shell for the script. */
export function warnOfShell(scope: Construct, copy: IOffClusterCopy): void {
  if (!(copy instanceof ResticRepository) || OFFICIAL_RESTIC.test(copy._access.image)) return;
  const message = 'this image may have no /bin/sh, which the scripts that run restic need';
  Findings.of(scope).report(ETCD.maybeNoShell, { message, property: 'offCluster', given: copy._access.image });
}

// Mirrors keep the last two parts of the name.
const OFFICIAL_RESTIC = /(?:^|\/)restic\/restic[:@]/;
