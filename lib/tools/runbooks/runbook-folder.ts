import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { runbookFiles } from '../../changes/journal';
import { readOwner } from '../../changes/owner';
import { runCommand } from '../apply/tasks/run-command';
import { LocalFiles } from '../kubeconfig/local-files';
import { findCurrentOutput } from '../project/current-output';
import type { ClusterFiles, SynthesizedCluster } from '../project/deployed-clusters';
import type { UsableOutput } from '../project/last-output';
import { confirmCluster, rejectOtherOwner } from '../project/other-cluster';
import { CommandError, suggestSimilar, UsageError } from '../system/errors';
import { requireTemporarySpace } from '../system/files';
import { formatKvorum } from '../system/invocation';
import type { TextSink } from '../system/text-sink';

/** The runbooks in the output of a cluster. */
export class RunbookFolder {
  public readonly path: string;

  /** @param prefix The words with which the operator starts one of them. */
  public constructor(
    public readonly cluster: UsableOutput,
    public readonly prefix: string,
    private readonly err: TextSink,
  ) {
    this.path = join(cluster.folder, 'runbooks');
  }

  /** The names of the scripts, without `.sh`. */
  public get names(): readonly string[] {
    return runbookFiles(this.cluster.folder)
      .flatMap((file) => (file.endsWith('.sh') ? basename(file, '.sh') : []))
      .sort();
  }

  /** The first sentence of a script's help. */
  public purposeOf(name: string): string {
    return /^# (.*?)(?:\. |\.?$)/m.exec(readFileSync(this.scriptOf(name), 'utf8'))?.[1] ?? '';
  }

  /**
   * Runs a script on the operator's terminal.
   *
   * @returns Its exit code.
   * @throws UsageError if there is no such script; CommandError if it is for another cluster, could not be started, or
   * was killed.
   */
  public async start(name: string, args: readonly string[]): Promise<number> {
    const script = this.scriptOf(name);
    if (!args.includes('--help') && !args.includes('-h')) this.checkCluster(name);
    requireTemporarySpace();
    if (this.err.isTTY === true) this.err.write(`Running ${name} for ${this.cluster.name}\n`);
    const env = { KVORUM_RUN: this.prefix, ...this.kubeconfigVariable() };
    const { status, output } = await runCommand(
      { words: ['bash', script, ...args] },
      { asks: true, inheritsOutput: true, env },
    );
    if (status === null) throw new CommandError(`${script} did not finish: ${output.trim() || 'it was killed'}`);
    return status;
  }

  private checkCluster(runbook: string): void {
    const { folder, doubt } = this.cluster;
    const owner = readOwner(folder);
    if (doubt !== undefined) {
      if (runbook === 'status') this.err.write(`warning: ${doubt}\n`);
      else confirmCluster(doubt, owner, this.err);
    }
    rejectOtherOwner(folder, owner, runbook);
  }

  private scriptOf(name: string): string {
    const { names, cluster, prefix } = this;
    if (names.includes(name)) return join(this.path, `${name}.sh`);
    const hint = suggestSimilar(name, names) || `; \`${prefix}\` lists those that it has`;
    throw new UsageError(`${cluster.name} has no runbook ${JSON.stringify(name)}${hint}`);
  }

  /** As in `kvorum apply`, the cluster's own kubeconfig is the default. */
  private kubeconfigVariable(): NodeJS.ProcessEnv {
    const { KUBECONFIG = '', KVORUM_KUBECTL = '' } = process.env;
    if (KUBECONFIG !== '' || KVORUM_KUBECTL !== '') return {};
    const { kubeconfig } = LocalFiles.ofOutput(this.cluster);
    return existsSync(kubeconfig) ? { KUBECONFIG: kubeconfig } : {};
  }
}

/**
 * Finds the runbooks in the output of `findCurrentOutput`.
 *
 * @param names The requested clusters. Empty for all.
 */
export async function findRunbookFolders(
  files: ClusterFiles,
  names: readonly string[],
  err: TextSink,
): Promise<readonly RunbookFolder[]> {
  const clusters = await findCurrentOutput(files, names, err);
  const needsName = names.length > 0 || clusters.length > 1;
  const prefixOf = ({ name }: SynthesizedCluster): string =>
    formatKvorum(['run'], { cluster: needsName && name, app: files.app, output: files.output });
  return clusters.map((cluster) => new RunbookFolder(cluster, prefixOf(cluster), err));
}

/**
 * The folder of the only cluster.
 *
 * @param fix How the operator chooses one.
 * @throws UsageError if there are several.
 */
export function requireOneCluster(folders: readonly RunbookFolder[], fix = 'name one'): RunbookFolder {
  if (folders.length === 1) return folders[0]!;
  throw new UsageError(`there are several clusters; ${fix}: ${folders.map(({ cluster }) => cluster.name).join(', ')}`);
}
