import { transpile } from '../../machine/butane/transpile';
import type { Transpiled } from '../../machine/butane/transpiled';
import { ImageIgnition } from '../../machine/schema/ignition-release';
import { packageVersion } from '../../tools/package-manifest';
import { ButaneFolder, NameClashError } from '../../tools/system/butane-folder';
import { UsageError } from '../../tools/system/errors';
import { FileError, readInput, writeOutput } from '../../tools/system/files';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import { BUTANE, butaneUsage, FLAGS } from '../args/butane-flags';
import type { GoFlags } from '../args/go-flags';
import { FlagError, parseGoFlags } from '../args/go-flags';

const SUCCESS = 0;
const FAILURE = 1;
/** butane's exit code, which differs from the other commands. */
const BAD_USAGE = 2;

/**
 * Runs `kvorum butane`, which has the same flags, streams and exit codes as `butane`.
 *
 * @param args The arguments after `butane`.
 * @returns The exit code: 0, 1 for a rejected config, 2 for invalid arguments.
 */
export function butane(args: readonly string[], out: TextSink, err: TextSink): number {
  const plain = printableSink(err);
  try {
    const parsed = parse(args, plain);
    return run(parsed, out, printableSink(err, isColored(parsed.flags.text('color') ?? 'auto')));
  } catch (e) {
    if (e instanceof FileError) {
      plain.write(`${e.message}\n`);
      return FAILURE;
    }
    if (!(e instanceof UsageError)) throw e;
    plain.write(`${butaneUsage()}${e.message === '' ? '' : `${e.message}\n`}`);
    return BAD_USAGE;
  }
}

interface Words {
  readonly flags: GoFlags;
  /** The files. Empty for the standard input. */
  readonly files: readonly string[];
}

function parse(args: readonly string[], err: TextSink): Words {
  let flags: GoFlags;
  try {
    flags = parseGoFlags(args, FLAGS, (text) => err.write(text));
  } catch (e) {
    throw e instanceof FlagError ? new UsageError(e.message) : e;
  }
  const compress = flags.text('compress') ?? 'auto';
  if (compress !== 'auto' && compress !== 'never') {
    throw new UsageError(`--compress is auto or never, not ${JSON.stringify(compress)}`);
  }
  const ignition = flags.text('ignition');
  if (ignition !== undefined && ImageIgnition.of(ignition) === undefined) {
    throw new UsageError(`--ignition is ${ImageIgnition.form}, not ${JSON.stringify(ignition)}`);
  }
  const { positionals } = flags;
  const input = given(flags.text('input'));
  const needsFolder = positionals.length > 1 && !flags.is('check');
  if ((positionals.length > 0 && input !== undefined) || (needsFolder && given(flags.text('output')) === undefined)) {
    throw new UsageError('');
  }
  return {
    flags,
    files: positionals.length > 1 ? positionals : [input ?? positionals[0] ?? ''].filter((file) => file !== ''),
  };
}

/** An empty string counts as not given. */
function given(text: string | undefined): string | undefined {
  return text === '' ? undefined : text;
}

function run({ flags, files }: Words, out: TextSink, err: TextSink): number {
  if (flags.is('help')) {
    out.write(butaneUsage());
    return SUCCESS;
  }
  if (flags.is('version')) {
    out.write(`Butane ${BUTANE} (kvorum ${packageVersion()})\n`);
    return SUCCESS;
  }
  if (files.length > 1) return runAll(files, flags, err);
  const [file] = files;
  const json = transpileFile(file, flags, err);
  if (json === undefined) return FAILURE;
  if (flags.is('check')) return SUCCESS;
  const output = given(flags.text('output'));
  if (output === undefined) out.write(json);
  else writeOutput(output, json);
  return SUCCESS;
}

/** Handles several files: prints the report of each, and writes the configs that are valid. */
function runAll(files: readonly string[], flags: GoFlags, err: TextSink): number {
  const folder = flags.is('check') ? undefined : folderFor(files, flags);
  folder?.make();
  let code = SUCCESS;
  for (const file of files) {
    try {
      const json = transpileFile(file, flags, err, `${file}: `);
      if (json === undefined) code = FAILURE;
      else if (folder !== undefined) writeOutput(folder.pathOf(file), json);
    } catch (e) {
      if (!(e instanceof FileError)) throw e;
      err.write(`${e.message}\n`);
      code = FAILURE;
    }
  }
  return code;
}

function folderFor(files: readonly string[], flags: GoFlags): ButaneFolder {
  try {
    return new ButaneFolder(flags.text('output') ?? '', files);
  } catch (e) {
    throw e instanceof NameClashError ? new UsageError(e.message) : e;
  }
}

/**
 * Transpiles a file and prints its report. Undefined if it is rejected.
 *
 * @param name With several files, the prefix for lines that do not name the file.
 */
function transpileFile(file: string | undefined, flags: GoFlags, err: TextSink, name = ''): string | undefined {
  const filesDir = flags.text('files-dir');
  const ignition = flags.text('ignition');
  const result = transpile(readInput(file), {
    ...(filesDir !== undefined && { filesDir }),
    ...(ignition !== undefined && { ignition }),
    compress: flags.text('compress') === 'never' ? 'never' : 'auto',
    compat: flags.is('compat'),
    pretty: flags.is('pretty'),
  });
  const { report, json } = result;
  const color = isColored(flags.text('color') ?? 'auto');
  err.write(
    flags.is('raw-errors')
      ? report.toString().replace(/^(?=.)/gm, () => name)
      : report.pretty({ file: file ?? '<stdin>', color }),
  );
  const reason = rejectionMessage(result, flags);
  if (reason === undefined && json !== undefined) return json;
  err.write(`${name}${reason ?? ''}\n`);
  return undefined;
}

function rejectionMessage({ failure, report }: Transpiled, flags: GoFlags): string | undefined {
  if (failure !== undefined) return `Error translating config: ${failure}`;
  const strict = flags.is('strict');
  const pedantic = flags.is('pedantic');
  if ((strict || pedantic) && !report.isClean) {
    return `Config produced warnings and ${strict ? '--strict' : '--pedantic'} was specified`;
  }
  if (pedantic && report.entries.length > 0) return 'Config produced notes and --pedantic was specified';
  return undefined;
}

function isColored(wanted: string): boolean {
  if (wanted === 'always' || wanted === 'yes') return true;
  return wanted === 'auto' && process.env.NO_COLOR === undefined && process.stderr.isTTY;
}
