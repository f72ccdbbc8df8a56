import type { Construct } from 'constructs';

import type { Diagnostic } from '../core/errors/diagnostic';
import { Findings } from '../core/errors/findings';
import { show } from '../core/errors/format';
import { tagOf, whyFloating } from '../core/values/image-name';
import { ETCD } from './codes';
import { etcdMinor, EtcdVersion } from './version';

/** The default image for the scripts of backups: a shell, the BusyBox tools and curl. */
export const TOOL_IMAGE = 'docker.io/curlimages/curl:8.14.1';

/** Validates an image that the user has named, beyond its format. */
export function validateImage(image: string, property: string): readonly Diagnostic[] {
  const message = whyFloating(image);
  if (message === undefined) return [];
  return [
    {
      type: ETCD.floatingImage,
      details: { message, property, given: show(image), allowed: 'a tag of one version, or a digest' },
    },
  ];
}

/** Validates an etcd image, beyond its format. Tags that do not name an etcd version are ignored. */
export function validateEtcdImage(image: string, property: string, version: EtcdVersion): readonly Diagnostic[] {
  const tag = tagOf(image);
  const minor = etcdMinor(tag);
  if (minor === undefined || `3.${minor}` === version.version) return validateImage(image, property);
  const details = {
    message: `the image contains etcd 3.${minor}, but version is set to ${version.version}`,
    property,
    given: show(image),
    allowed: `an image of ${version.name}, or the version EtcdVersion.of('3.${minor}')`,
  };
  return [{ type: ETCD.otherImageVersion, details }];
}

/**
 * Warns about a patch release with known bugs.
 *
 * @param image The image that runs. Its tag may name the patch release if the version does not.
 * @returns The version that runs.
 */
export function warnOfPatch(scope: Construct, version: EtcdVersion, image = ''): EtcdVersion {
  const tag = tagOf(image);
  const runs = version.patch === undefined && etcdMinor(tag) !== undefined ? EtcdVersion.of(tag!) : version;
  if (runs.knownFaults.length === 0) return runs;
  Findings.of(scope).report(ETCD.faultyPatch, {
    message: `${runs.name}.${runs.patch} has known bugs: ${runs.knownFaults.join('; ')}`,
    property: 'version',
  });
  return runs;
}
