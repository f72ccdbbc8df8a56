import type { FoundInText } from '../report/report-of';
import type { ReportRule } from '../report/rule';
import { defineRules } from '../report/rule';
import type { ButaneSource } from './source';

const rule = defineRules('the library: Butane does not report it');

/** Defines a rule that is specific to this library. */
export const note = (code: string, message: string, explanation: string, fix: string): ReportRule => ({
  ...rule(code, 'warning', message, explanation, fix),
  isNote: true,
});

/** Defines a note about a config that cannot work. It is an error in a program and for `kvorum check`. */
export const fatalNote = (code: string, message: string, explanation: string, fix: string): ReportRule => ({
  ...rule(code, 'error', message, explanation, fix, { advice: true }),
  isNote: true,
});

const LATER_DOCUMENT = note(
  'KV5250',
  'everything from here on is ignored: a config must be a single YAML document',
  'Butane reads the first document of a file, and silently drops the others.',
  'move the document to its own file, or remove the ---',
);
const CUT_NUMBER = note(
  'KV5251',
  'the fraction of this number is dropped',
  'A whole number is expected here. Butane silently truncates others: 1.9 becomes 1.',
  'write a whole number',
);

// Merged local files

export const NO_CHILD = fatalNote(
  'KV5252',
  'this is neither Ignition nor Butane',
  'Butane embeds the file as it is, and the host that merges it does not boot.',
  'write the file as JSON of Ignition, or as Butane with a variant',
);
export const CHILD_AS_IT_IS = fatalNote(
  'KV5253',
  'this is Butane, and cannot be transpiled; it is embedded as it is',
  'An older Ignition does not read Butane: the host would not boot.',
  'correct the errors in the file',
);
export const IN_BUTANE_CHILD = note(
  'KV5254',
  'a merged Butane file has findings',
  'The file is transpiled before it is embedded, and checked like every other config. Butane itself does neither.',
  'correct the reported location',
);
export const IN_IGNITION_CHILD = note(
  'KV5255',
  'a merged Ignition file has findings',
  'Ignition reports this at boot. Butane embeds the file unchecked.',
  'correct the reported location',
);
export const CHILD_AT_ITSELF = fatalNote(
  'KV5256',
  'the file merges itself, or too many files merge one another; it is embedded as it is',
  'A config that merges itself causes an endless loop.',
  'remove the file from the configs that it merges',
);

/** Findings about merged files. They also apply to nested merges. */
export const OF_CHILDREN = [NO_CHILD, CHILD_AS_IT_IS, IN_BUTANE_CHILD, IN_IGNITION_CHILD, CHILD_AT_ITSELF];

/** Finds problems in a source that Butane does not detect. */
export function findNotes({ rest, cut }: ButaneSource): readonly FoundInText[] {
  const notes: FoundInText[] = cut.map((offset) => ({
    rule: CUT_NUMBER,
    path: [],
    message: CUT_NUMBER.message,
    offset,
  }));
  if (rest !== undefined) {
    notes.push({ rule: LATER_DOCUMENT, path: [], message: LATER_DOCUMENT.message, offset: rest });
  }
  return notes;
}
