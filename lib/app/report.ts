import type { AcknowledgedFinding, Finding, FindingSet } from '../core';
import { toPrintable } from '../core/errors/printable';
import { PendingFile } from './synth/pending-file';
import type { Phase } from './synth/phases';
import type { StepPhase } from './synth/step-phases';

/** The report's file name in the output folder. */
const REPORT_NAME = 'report.json';

/** Input of `reportFile`. */
export interface ReportInput {
  readonly pending: readonly PendingFile[];
  readonly findings: FindingSet;
  readonly phases: readonly Phase[];
  /** The steps of the clusters. */
  readonly steps: readonly StepPhase[];
}

/**
 * The machine-readable report of a synth: what was written, the warnings, the acknowledgements with their reasons, and
 * the order in which the parts are applied.
 *
 * It does not depend on the command that started the synth, or on the location of the folders. It has no hashes of
 * files with secrets, because a weak secret could be guessed from the hash.
 */
export function reportFile(input: ReportInput): PendingFile {
  return new PendingFile({
    folder: 'files',
    path: REPORT_NAME,
    kind: 'report',
    mode: 0o644,
    sources: [],
    secrets: [],
    produce: () => `${toPrintable(JSON.stringify(buildReport(input), undefined, 2))}\n`,
  });
}

function buildReport({ pending, findings, phases, steps }: ReportInput): object {
  return {
    version: 1,
    // Excludes the file that cdk8s-cli requests through the environment, or the report would depend on the caller.
    files: pending
      .filter((d) => d.kind !== 'construct-metadata')
      .sort(byPlace)
      .map(reportEntry),
    warnings: findings.warnings.map(findingOf),
    acknowledgements: findings.acknowledged.map(acknowledgementOf),
    phases: [...phasesWithWaits(phases, steps), ...steps],
  };
}

/** The charts and stacks, each with the condition to wait for before the next one is applied. */
function phasesWithWaits(phases: readonly Phase[], steps: readonly StepPhase[]): readonly object[] {
  const waits = new Map<string, StepPhase['until'][]>();
  for (const { applies, until } of steps) {
    if (until !== undefined) for (const path of applies) waits.set(path, [...(waits.get(path) ?? []), until]);
  }
  return phases.map(({ path, kind, dependsOn, files }) => {
    const waitFor = waits.get(path);
    return { path, kind, dependsOn, files, ...(waitFor && { waitFor }) };
  });
}

function reportEntry(file: PendingFile): object {
  return {
    folder: file.folder,
    path: file.path,
    kind: file.kind,
    mode: file.mode.toString(8).padStart(4, '0'),
    ...(file.isSecret ? { secret: true } : { sha256: file.publicHash() }),
    constructs: file.sources.map((c) => c.node.path),
  };
}

function findingOf({ type, scope, details }: Finding): object {
  const { property, message, given, allowed, fix = type.fix } = details;
  return { code: type.code, path: scope.node.path, property, message, given, allowed, fix };
}

function acknowledgementOf(finding: AcknowledgedFinding): object {
  return { ...findingOf(finding), reason: finding.reason, acknowledgedAt: finding.acknowledgedAt };
}

function byPlace(a: PendingFile, b: PendingFile): number {
  const x = `${a.folder}/${a.path}`;
  const y = `${b.folder}/${b.path}`;
  return x < y ? -1 : x > y ? 1 : 0;
}
