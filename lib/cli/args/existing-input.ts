import type { AuditFinding } from '../../audit/finding';
import { kubernetesMinor } from '../../audit/kubernetes-version';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { readBytes } from '../../core/read-bytes';
import { DeckhouseRelease } from '../../deckhouse/release';
import type { CheckOptions } from '../../existing/check/check-files';
import type { InputFile } from '../../existing/input-files';
import { readRepository } from '../../existing/repository';
import type { FilePlace } from '../../existing/source-text';
import { checkOptions } from '../output/file-findings';

/** The files that a command's arguments name. `-` is the standard input. */
export function inputFiles(positionals: readonly string[], excluded?: readonly string[]): readonly InputFile[] {
  const files = readRepository(
    positionals.filter((word) => word !== '-'),
    excluded,
  );
  if (!positionals.includes('-')) return files;
  const piped = { name: '<stdin>', content: readBytes(0, 'the standard input') };
  // If an object is defined twice, the first definition wins.
  return positionals[0] === '-' ? [piped, ...files] : [...files, piped];
}

/** @throws UsageError for a release or a version that cannot be used. */
export function checkVersions({ deckhouse, kubernetes }: CheckOptions): void {
  if (deckhouse !== undefined) checkOptions(() => DeckhouseRelease.of(deckhouse));
  if (kubernetes !== undefined) checkOptions(() => kubernetesMinor(kubernetes));
}

/** Problems with their lines, sorted by file and position. A problem that is repeated through an alias is shown once. */
export function sortFindings(problems: readonly Diagnostic<FilePlace>[]): readonly AuditFinding[] {
  const findings = problems.map((one) => one.file.finding(one, one.span));
  const once = new Map(findings.map((one) => [JSON.stringify([one.position, one.code, one.details.message]), one]));
  return [...once.values()].sort(({ position: a }, { position: b }) =>
    a!.file === b!.file ? a!.line - b!.line || a!.column - b!.column : a!.file < b!.file ? -1 : 1,
  );
}
