import type { Inventory } from '../inventory';

/** Things that were not checked, for one reason. */
export interface Unchecked {
  /** What they are, such as "encrypted files". */
  readonly what: string;
  /** Files, kinds or `file:line`. An entry without names is not printed. */
  readonly names: readonly string[];
}

/** Why the files of a format are not read. */
export const UNREAD_FORMATS = [
  ['template', 'templates, which have to be rendered first'],
  ['encrypted', 'encrypted files'],
  ['large', 'large files of other tools'],
  ['excluded', 'excluded files and folders'],
  ['unknown', 'files with other content'],
] as const;

const SHOWN_NAMES = 6;

/** The files whose content was not checked. */
export function uncheckedFiles(inventory: Inventory): readonly Unchecked[] {
  return [
    { what: 'patches, which have to be applied first', names: inventory.patchFiles.map(({ name }) => name) },
    ...UNREAD_FORMATS.map(([format, what]) => ({ what, names: inventory.filesOf(format).map(({ name }) => name) })),
  ];
}

/** One line for each reason. Long lists are shortened, unless `isVerbose` is set. */
export function formatUnchecked(all: readonly Unchecked[], isVerbose: boolean): readonly string[] {
  return all.flatMap(({ what, names }) => {
    const unique = [...new Set(names)];
    if (unique.length === 0) return [];
    const shown = isVerbose || unique.length <= SHOWN_NAMES + 1 ? unique : unique.slice(0, SHOWN_NAMES);
    const rest = shown === unique ? '' : `, and ${unique.length - shown.length} more (--verbose lists all)`;
    return [`${what}: ${shown.join(', ')}${rest}`];
  });
}
