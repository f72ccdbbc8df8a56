import type { Path } from '../report/path';
import type { FoundInText } from '../report/report-of';
import { defineRules } from '../report/rule';
import type { ImageIgnition } from '../schema/ignition-release';
import { newestDialect } from '../schema/ignition-release';
import type { Dialect, Spec } from '../schema/versions';
import { formatSpec, SPECS } from '../schema/versions';
import { decodeBytes } from '../text-bytes';

export const UNREAD_BY_IMAGE = defineRules('Ignition: an unsupported spec version fails the boot')(
  'KV5190',
  'error',
  'the Ignition of the image does not read the config',
  'The first boot fails if the Ignition of the host does not support the spec version of the config.',
  'use the version that the message names, or an image with a newer Ignition',
);

/** Reports a Butane version whose Ignition spec the image does not support. */
export function dialectProblem(image: ImageIgnition, { variant, version, spec }: Dialect): FoundInText | undefined {
  if (image.reads(spec)) return undefined;
  const newest = newestDialect(variant, (its) => image.reads(its))?.version;
  const would =
    newest === undefined ? `no version of ${variant} would do` : `the newest version that would do is ${newest}`;
  const message = `${image.toString()} does not read the spec ${formatSpec(spec)} of ${variant} ${version}; ${would}`;
  return { rule: UNREAD_BY_IMAGE, path: ['version'], message };
}

/** Reports a merged config that the image does not support. The image parses each merged config separately. */
export function childProblem(image: ImageIgnition, contents: string | Uint8Array, path: Path): FoundInText | undefined {
  const version = versionOf(typeof contents === 'string' ? contents : decodeBytes(contents));
  const spec = SPECS.find((its: Spec) => formatSpec(its) === version);
  if (spec === undefined || image.reads(spec)) return undefined;
  const newest = SPECS.filter((its) => image.reads(its))
    .map(formatSpec)
    .at(-1);
  const message = `${image.toString()} does not read the spec ${formatSpec(spec)}; the newest one that it reads is ${newest}`;
  return { rule: UNREAD_BY_IMAGE, path, message };
}

function versionOf(json: string): unknown {
  try {
    return (JSON.parse(json) as { ignition?: { version?: unknown } } | null)?.ignition?.version;
  } catch {
    // Invalid JSON is reported as a separate finding.
    return undefined;
  }
}
