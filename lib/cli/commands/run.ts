import type { TerminalStyle } from '../../core/terminal/style';
import { styleOf } from '../../core/terminal/style';
import { formatTable } from '../../core/terminal/table';
import type { RunbookFolder } from '../../tools/runbooks/runbook-folder';
import { findRunbookFolders, requireOneCluster } from '../../tools/runbooks/runbook-folder';
import { section } from '../../tools/system/section';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Starts a runbook, or lists them. */
export async function runRunbook({ positionals, values }: Args<'run'>, out: TextSink, err: TextSink): Promise<number> {
  const [name, ...args] = positionals;
  const folders = await findRunbookFolders(values, values.cluster === undefined ? [] : [values.cluster], err);
  if (name === undefined) {
    printableSink(out).write(folders.map((folder) => listRunbooks(folder, styleOf(out))).join('\n'));
    return EXIT.ok;
  }
  return requireOneCluster(folders, 'put --cluster before the runbook').start(name.replace(/\.sh$/, ''), args);
}

function listRunbooks(folder: RunbookFolder, style: TerminalStyle): string {
  const { cluster, names, prefix, path } = folder;
  if (names.length === 0) return `${cluster.name} has no runbooks.\n`;
  const rows = names.map((name) => ({ cells: [name, folder.purposeOf(name)] }));
  return (
    section(`The runbooks of ${cluster.name}:`, formatTable(rows, style)) +
    `For the options of one, run: ${prefix} RUNBOOK --help\nTheir steps are described in ${path}.\n`
  );
}
