import { versionLines } from '../../existing/check/check-files';
import { AUDIT_IDENTITY } from '../../existing/deckhouse-object';
import { describeDifference, lineDifferences } from './compare-objects';
import type { Outcome } from './draft';
import type { ImportedProgram } from './imported-program';

const UNSEEN =
  'every cluster has it, but the input does not. Applying it may reset what the cluster has there: import again with it, or with --context';

/** What happened to everything that was read. */
export function collectOutcomes({ draft, trial }: ImportedProgram): readonly Outcome[] {
  const compared = (subject: string, reasons: readonly string[]): Outcome => ({
    subject,
    result: reasons.length === 0 ? 'equal' : 'different',
    reasons,
  });
  return [
    ...[...trial.differences].map(([{ identity }, differences]) =>
      compared(identity, differences?.map(describeDifference) ?? ['the output lacks it']),
    ),
    ...[...draft.expectedFiles].map(([path, { subject, text, reasons }]) => {
      const lines = lineDifferences(text, trial.text(path) ?? '');
      return compared(
        subject,
        lines.length === 0
          ? []
          : [...(reasons.length === 0 ? ['the model writes each setting once, where it applies'] : reasons), ...lines],
      );
    }),
    ...trial.added.map(({ identity }): Outcome => ({
      subject: identity,
      result: 'added',
      reasons: [identity === AUDIT_IDENTITY ? 'it holds the policy that was read as a file' : UNSEEN],
    })),
    ...draft.settled.values(),
  ];
}

/** The file in the project that has the full report. */
export const REPORT_FILE = 'import-report.txt';
/** The heading of the reason why the program is a plain chart. */
export const NO_CLUSTER = 'The program has no MultiMasterCluster, and so no lock, plan or runbooks';
/** The name of each result in a report. */
export const HEADINGS: Readonly<Record<Outcome['result'], string>> = {
  equal: 'Equal',
  different: 'Different',
  added: 'Added',
  'left out': 'Left out',
};
const NOT_COMPARED =
  'Objects are written and compared without status, and metadata that a server sets.\n' +
  'In the kinds of Kubernetes and Deckhouse, a null field counts as absent.\n' +
  'Module settings and the objects of nodes get annotations against pruning.\n';
const WIDTH = 116;

/** The full report. Subjects with the same reasons are grouped. */
export function reportText(program: ImportedProgram): string {
  const { draft, obstacle } = program;
  const outcomes = collectOutcomes(program);
  const results = Object.entries(HEADINGS).map(([result, heading]) => {
    const own = outcomes.filter((one) => one.result === result);
    const groups = Map.groupBy(own, ({ reasons }) => reasons.join('\n'));
    return renderSection(
      `${heading} (${own.length})`,
      [...groups].flatMap(([reasons, same]) => [
        ...wrapText(
          same
            .map(({ subject }) => subject)
            .sort()
            .join(', '),
        ),
        ...reasons
          .split('\n')
          .flatMap((line) => wrapText(line))
          .map((line) => `  ${line}`),
      ]),
    );
  });
  return [
    renderSection(NO_CLUSTER, obstacle?.split('\n').flatMap((line) => wrapText(line)) ?? []),
    `${versionLines(draft.input.verdict).join('\n')}\n`,
    renderSection(
      'To look at',
      draft.notes.flatMap((note) => wrapText(note).map((line, i) => `${i === 0 ? '-' : ' '} ${line}`)),
    ),
    renderSection('Kept in the project, but may be secrets; check them before you commit', draft.keptValues()),
    renderSection(
      'Environment variables for `npm run synth`; set each to exactly its current value',
      [...draft.variables].map(([name, place]) => `${name}: ${place}`),
    ),
    ...results,
    draft.taken.size === 0 ? '' : NOT_COMPARED,
  ]
    .filter(Boolean)
    .join('\n');
}

function renderSection(heading: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `${heading}:\n${lines.map((line) => `  ${line}\n`).join('')}`;
}

/** Breaks a string into lines at spaces. */
export function wrapText(text: string, width = WIDTH): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').filter(Boolean))
    lines.push((lines.at(-1)?.length ?? width) + word.length < width ? `${lines.pop()} ${word}` : word);
  return lines;
}
