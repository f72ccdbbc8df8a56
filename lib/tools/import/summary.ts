import { counted } from '../../core/errors/format';
import { versionLines } from '../../existing/check/check-files';
import { ONLY_IN_PODS } from './compare-objects';
import type { ImportedProgram } from './imported-program';
import { collectOutcomes, HEADINGS, NO_CLUSTER, wrapText } from './report';

const WIDTH = 80;
const HEIGHT = 24;
const LINES_OF_OBSTACLE = 5;
const LINES_OF_ITEM = 3;

/**
 * The most important parts of the report, on one screen.
 *
 * @param footer The last lines, which are never shortened.
 */
export function summaryText(program: ImportedProgram, footer: readonly string[]): string {
  const { draft, obstacle } = program;
  const head = [
    ...(obstacle === undefined ? [] : [`${NO_CLUSTER}:`, ...renderItem(' ', obstacle, LINES_OF_OBSTACLE)]),
    ...[...versionLines(draft.input.verdict), ...countLines(program)].flatMap((line) => wrapText(line, WIDTH)),
  ];
  const items = listItems(program).map((item) => renderItem('-', item, LINES_OF_ITEM));
  // The heading and an empty line take two more.
  let room = HEIGHT - head.length - footer.length - 2;
  const shown = items.filter((lines) => (room -= lines.length) >= 0);
  const heading =
    shown.length < items.length
      ? `To look at (${shown.length} of ${items.length}; the full report has all):`
      : 'To look at:';
  return `${[...head, ...(items.length === 0 ? [] : [heading]), ...shown.flat(), '', ...footer].join('\n')}\n`;
}

/** The names of the settings that the static Pods have, and that kubeadm-config lacks. */
export function unsavedSettings({ trial }: ImportedProgram): readonly string[] {
  const differences = [...trial.differences.values()].flatMap((all) => all ?? []);
  return [...new Set(differences.filter(({ reason }) => reason === ONLY_IN_PODS).map(({ path }) => path.at(-1)!))];
}

function countLines(program: ImportedProgram): readonly string[] {
  const { draft } = program;
  const results = Map.groupBy(collectOutcomes(program), ({ result }): string => result);
  const tools = [...Map.groupBy([...draft.input.rendered.workloads.values()], (tool) => tool)];
  const templates = draft.input.inventory.filesOf('template').length;
  const kept = draft.keptValues().length;
  return [
    Object.entries(HEADINGS)
      .map(([result, heading]) => `${heading}: ${results.get(result)?.length ?? 0}`)
      .join('. ') + (templates === 0 ? '.' : `, including ${counted(templates, 'template')}.`),
    tools.length > 0 &&
      `Objects that stay with their tools: ${tools
        .map(([tool, all]) => `${tool} ${all.length}`)
        .sort()
        .join(', ')}.`,
    draft.variables.size > 0 &&
      `\`npm run synth\` needs ${counted(draft.variables.size, 'environment variable')}: see the full report.`,
    kept > 0 && `Values that may be secrets: ${kept}. See the full report before you commit.`,
  ].filter((line) => line !== false);
}

/** What to look at, the most important first. */
function listItems(program: ImportedProgram): readonly string[] {
  const { draft, trial } = program;
  const listed = (start: string, names: readonly string[]): readonly string[] =>
    names.length === 0 ? [] : [`${start}: ${names.join(', ')}.`];
  return [
    ...listed(`Left out because of errors (${draft.unusable.length})`, draft.unusable),
    ...listed(
      'The first plan has a row: `kvorum apply` saves the edits of the static Pods in kubeadm-config (runbook save-settings)',
      unsavedSettings(program),
    ),
    ...listed(
      'Added; compare with the cluster before you apply',
      trial.added.map(({ identity }) => identity),
    ),
    ...draft.warnings,
    ...draft.notes.filter((note) => !draft.warnings.has(note)),
  ];
}

/** The start of a long list. */
export function shortenLine(text: string): string {
  const [start = '', rest] = wrapText(text, WIDTH * LINES_OF_ITEM);
  return rest === undefined ? start : `${start} ...`;
}

function renderItem(mark: string, text: string, height: number): readonly string[] {
  const ellipsis = ' ...';
  const lines = wrapText(text.replaceAll('\n', ' '), WIDTH - 2);
  const last = lines.length > height ? [wrapText(lines[height - 1]!, WIDTH - 2 - ellipsis.length)[0] + ellipsis] : [];
  return [...lines.slice(0, height - last.length), ...last].map((line, i) => `${i === 0 ? mark : ' '} ${line}`);
}
