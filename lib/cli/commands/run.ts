import { readLock } from '../../changes/lock/lock';
import type { TerminalStyle } from '../../core/terminal/style';
import { styleOf } from '../../core/terminal/style';
import { formatTable } from '../../core/terminal/table';
import { downgradeConsent, rejectNewerLock } from '../../tools/accept/newer-release';
import { unlessDamaged } from '../../tools/project/current-output';
import { readPlan } from '../../tools/project/deployed-clusters';
import type { RunbookFolder } from '../../tools/runbooks/runbook-folder';
import { findRunbookFolders, requireOneCluster } from '../../tools/runbooks/runbook-folder';
import { section } from '../../tools/system/section';
import type { TextSink } from '../../tools/system/text-sink';
import { printableSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** The emergency runbooks that a plan can ask for too. */
const REPAIRS = ['replace-master', 'replace-arbiter', 'rebuild-masters', 'restore-cluster'];

/** Starts a runbook, or lists them. */
export async function runRunbook({ positionals, values }: Args<'run'>, out: TextSink, err: TextSink): Promise<number> {
  const [name, ...args] = positionals;
  const folders = await findRunbookFolders(values, values.cluster === undefined ? [] : [values.cluster], err);
  if (name === undefined) {
    printableSink(out).write(folders.map((folder) => listRunbooks(folder, styleOf(out))).join('\n'));
    return EXIT.ok;
  }
  const folder = requireOneCluster(folders, 'put --cluster before the runbook');
  const runbook = name.replace(/\.sh$/, '');
  const { lockPath } = folder.cluster;
  if (lockPath !== undefined && deliversChange(folder, runbook))
    rejectNewerLock(readLock(lockPath), lockPath, downgradeConsent(values));
  return folder.start(runbook, args);
}

/** Whether the plan asks for a runbook, and it can wait for `npm install`. */
function deliversChange({ cluster }: RunbookFolder, runbook: string): boolean {
  const plan = unlessDamaged(() => readPlan(cluster.folder));
  return !REPAIRS.includes(runbook) && Object.hasOwn(plan?.runbooks ?? {}, runbook);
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
