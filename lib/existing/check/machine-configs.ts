import { dirname } from 'node:path';

import type { Diagnostic } from '../../core/errors/diagnostic';
import { transpile } from '../../machine/butane/transpile';
import { checkInput, verdictOn } from '../../machine/ignition/checked-input';
import { EXISTING } from '../codes';
import type { FilePlace, SourceText } from '../source-text';

// Password hashes, and the contents of files and disk keys.
const CONTENTS = [
  /(?:"data:|password_?hash"?: ?"?)([^"\n]+)/dgi,
  /\b(?:inline: |key_file: (?![ {])|source: '?data:)([^\n]+)/dg,
];

/** Runs the Butane and Ignition checks on a config. Butane's local files are looked up next to it. */
export function validateMachineConfig(
  file: SourceText,
  format: 'butane' | 'ignition',
): readonly Diagnostic<FilePlace>[] {
  const content = Buffer.from(file.input.content);
  const { report, failure } =
    format === 'butane'
      ? transpile(content, { filesDir: dirname(file.name), compress: 'never' })
      : verdictOn(checkInput(content));
  for (const { indices } of CONTENTS.flatMap((pattern) => [...file.text.matchAll(pattern)])) {
    const [start, end] = indices![1]!;
    file.hide({ start, end });
  }
  const problems = report.entries.map(({ type, message, path, line = 1, column = 1 }): Diagnostic<FilePlace> => ({
    type,
    details: { message, ...(path !== '' && { property: path }) },
    file,
    span: file.wordAt(line, column),
  }));
  if (failure === undefined || report.isFatal) return problems;
  return [...problems, { type: EXISTING.syntax, details: { message: failure }, file, span: file.wordAt(1, 1) }];
}
