import { join } from 'node:path';

import { newerFormat } from '../../kubeadm/props/secrets/files';
import { checkSecrets } from '../../tools/keygen/check-secrets';
import { initSecrets } from '../../tools/keygen/generate-secrets';
import type { KeyAlgorithm } from '../../tools/keygen/key-algorithms';
import { KEY_ALGORITHMS } from '../../tools/keygen/key-algorithms';
import { CommandError, requireOneArgument, UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Generates the missing secrets. It never prints one. */
export function init({ positionals, values }: Args<'secrets init'>, out: TextSink): number {
  const folder = knownFolder(positionals);
  const number = values['encryption-key'] ?? '1';
  if (!/^[1-9]\d{0,3}$/.test(number)) throw new UsageError('--encryption-key takes a number from 1 to 9999');
  const made = initSecrets(folder, (values.algorithm ?? KEY_ALGORITHMS[0]) as KeyAlgorithm, Number(number));
  for (const file of made) out.write(`made ${join(folder, file)}\n`);
  if (made.length === 0) {
    out.write(`${folder} has all secrets already: nothing was changed\n`);
    return EXIT.ok;
  }
  out.write('Anyone with these files is a cluster administrator. Keep a copy: you need them to rebuild a machine.\n');
  return EXIT.ok;
}

/** @throws CommandError for a folder that a later release created. */
function knownFolder(positionals: readonly string[]): string {
  const folder = requireOneArgument(positionals, 'folder', 'secrets');
  const newer = newerFormat(folder);
  if (newer !== undefined) throw new CommandError(`${newer}: update the library`);
  return folder;
}

/** Prints which secrets exist and when they expire. Fails if something is missing or wrong. */
export function check({ positionals, values }: Args<'secrets check'>, out: TextSink, err: TextSink): number {
  const reports = checkSecrets(knownFolder(positionals));
  const code = reports.every(({ faults }) => faults.length === 0) ? EXIT.ok : EXIT.failure;
  if (values.json === true) {
    out.write(`${JSON.stringify(reports, undefined, 2)}\n`);
    return code;
  }
  const width = Math.max(...reports.map(({ file }) => file.length));
  for (const { file, says, faults, warning } of reports) {
    if (faults.length > 0) err.write(`fault  ${file.padEnd(width)}  ${faults.join('; ')}\n`);
    else if (warning !== undefined) err.write(`warn   ${file.padEnd(width)}  ${warning}\n`);
    else out.write(`ok     ${file.padEnd(width)}  ${says}\n`);
  }
  return code;
}
