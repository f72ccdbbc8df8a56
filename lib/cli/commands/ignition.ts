import { isUtf8 } from 'node:buffer';

import type { CheckedInput } from '../../machine/ignition/checked-input';
import { checkInput, mergeInputs, verdictOn } from '../../machine/ignition/checked-input';
import { requireOneArgument, UsageError } from '../../tools/system/errors';
import { readInput, writeOutput } from '../../tools/system/files';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

function read(file: string): Buffer {
  return readInput(file === '-' ? undefined : file);
}

function fileLabel(file: string): string {
  return file === '-' ? '<stdin>' : file;
}

/** Prints the problems in a config. Fails if Ignition would reject it. */
export function validate({ positionals, values }: Args<'ignition validate'>, out: TextSink, err: TextSink): number {
  const file = requireOneArgument(positionals, 'file', 'config');
  const input = checkInput(read(file));
  if (values.json !== true) return isValid(input, file, values['raw-errors'] === true, err) ? EXIT.ok : EXIT.failure;
  const { report, failure } = verdictOn(input);
  const entries = report.entries.map(({ code, level, message, path, line, column }) => {
    return { code, level, message, path, file: fileLabel(file), line, column };
  });
  out.write(`${JSON.stringify(entries, undefined, 2)}\n`);
  return failure === undefined ? EXIT.ok : EXIT.failure;
}

/** Prints the problems in a file. */
function isValid(input: CheckedInput, file: string, isRaw: boolean, err: TextSink): boolean {
  const { report, failure } = verdictOn(input);
  err.write(isRaw ? report.toString() : report.pretty({ file: fileLabel(file) }));
  if (failure === undefined) return true;
  err.write(`${fileLabel(file)}: ${failure}\n`);
  return false;
}

/** Merges several configs into one. Fails if an input or the result is rejected. */
export function merge({ positionals: files, values }: Args<'ignition merge'>, out: TextSink, err: TextSink): number {
  if (files.length < 2) throw new UsageError('at least two files are required: a parent and a child');
  if (files.filter((file) => file === '-').length > 1) throw new UsageError('the standard input can be read only once');
  const { output, pretty = false, 'raw-errors': isRaw = false } = values;
  const inputs = files.map((file) => {
    const bytes = read(file);
    if (!isUtf8(bytes)) err.write(`warning: ${fileLabel(file)} is not UTF-8: its other characters become U+FFFD\n`);
    return checkInput(bytes);
  });
  // Every report is printed, not only the first.
  if (inputs.filter((input, i) => !isValid(input, files[i]!, isRaw, err)).length > 0) return EXIT.failure;
  let merged = inputs[0]!;
  for (const [i, input] of inputs.entries()) {
    if (i === 0) continue;
    merged = mergeInputs(merged, input, pretty);
    const { failure, report } = verdictOn(merged);
    if (failure === undefined) continue;
    err.write(`${report.toString()}${fileLabel(files[i]!)}: merged with the files before it: ${failure}\n`);
    return EXIT.failure;
  }
  const { text } = merged.document;
  if (output === undefined) out.write(text);
  else writeOutput(output, text);
  return EXIT.ok;
}
