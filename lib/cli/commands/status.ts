import { toPrintable } from '../../core/errors/printable';
import type { RunbookFolder } from '../../tools/runbooks/runbook-folder';
import { findRunbookFolders, requireOneCluster } from '../../tools/runbooks/runbook-folder';
import { toOptions } from '../../tools/system/invocation';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT, exitCodeOfStatus } from '../exit-codes';

/** Checks the health of the running clusters. */
export async function status({ positionals, values }: Args<'status'>, out: TextSink, err: TextSink): Promise<number> {
  const { json, report, lang } = values;
  const folders = await findRunbookFolders(values, positionals, err);
  if (json === true) requireOneCluster(folders, 'name one for --json');
  const options = toOptions({ json, report, lang });
  return folders.length === 1 ? checkCluster(folders[0]!, options, err) : checkClusters(folders, options, out, err);
}

/** The same check, which prints the name even of a single cluster. */
export async function verify({ positionals, values }: Args<'verify'>, out: TextSink, err: TextSink): Promise<number> {
  return checkClusters(await findRunbookFolders(values, positionals, err), [], out, err);
}

async function checkClusters(
  folders: readonly RunbookFolder[],
  options: readonly string[],
  out: TextSink,
  err: TextSink,
): Promise<number> {
  const codes: number[] = [];
  for (const folder of folders) {
    out.write(`${toPrintable(folder.cluster.name)}\n`);
    codes.push(await checkCluster(folder, options, err));
  }
  // The exit code for "could not be checked" takes precedence over the one for "differs".
  return Math.max(...codes);
}

async function checkCluster(folder: RunbookFolder, options: readonly string[], err: TextSink): Promise<number> {
  if (folder.names.includes('status')) return exitCodeOfStatus(await folder.start('status', options));
  err.write(`${folder.cluster.name} has no ${folder.path}/status.sh, so it cannot be checked\n`);
  return EXIT.unknown;
}
