import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

import { isOutdated } from '../../app/last-synth';
import { runCommand } from '../apply/tasks/run-command';
import { LocalFiles } from '../kubeconfig/local-files';
import type { ClusterFiles, SynthesizedCluster } from '../project/deployed-clusters';
import { clustersAt, withClusterPlaces } from '../project/output-places';
import { CommandError, suggestSimilar, UsageError } from '../system/errors';
import { formatKvorum } from '../system/invocation';
import type { TextSink } from '../system/text-sink';

/** The runbooks that the last synth has written for a cluster. */
export class RunbookFolder {
  public readonly path: string;

  /** @param prefix The words with which the operator starts one of them. */
  public constructor(
    public readonly cluster: SynthesizedCluster,
    public readonly prefix: string,
    private readonly err: TextSink,
  ) {
    this.path = join(cluster.folder, 'runbooks');
  }

  /** The names of the scripts, without `.sh`. */
  public get names(): readonly string[] {
    const files = existsSync(this.path) ? readdirSync(this.path) : [];
    return files.flatMap((file) => (file.endsWith('.sh') ? basename(file, '.sh') : [])).sort();
  }

  /** The first sentence of a script's help. */
  public purposeOf(name: string): string {
    return /^# (.*?)(?:\. |\.?$)/m.exec(readFileSync(this.scriptOf(name), 'utf8'))?.[1] ?? '';
  }

  /**
   * Runs a script on the operator's terminal.
   *
   * @returns Its exit code.
   * @throws UsageError if there is no such script; CommandError if it could not be started, or was killed.
   */
  public async start(name: string, args: readonly string[]): Promise<number> {
    const script = this.scriptOf(name);
    if (this.err.isTTY === true) this.err.write(`Running ${name} for ${this.cluster.name}\n`);
    const env = { KVORUM_RUN: this.prefix, ...this.kubeconfigVariable() };
    const { status, output } = await runCommand(
      { words: ['bash', script, ...args] },
      { asks: true, inheritsOutput: true, env },
    );
    if (status === null) throw new CommandError(`${script} did not finish: ${output.trim() || 'it was killed'}`);
    return status;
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
 * Finds the runbooks of the last synth. Neither the program nor the lock has to be valid.
 *
 * @param names The requested clusters. Empty for all.
 * @throws CommandError if there is no output, or it lacks one of them.
 */
export function withRunbookFolders(
  files: ClusterFiles,
  names: readonly string[],
  err: TextSink,
  action: (folders: readonly RunbookFolder[]) => number | Promise<number>,
): number | Promise<number> {
  return withClusterPlaces(files, names, err, (places) => {
    const clusters = clustersAt(places);
    if (places.some(({ output }) => isOutdated(output))) {
      err.write('The program has changed since its last successful synth. These are the runbooks of that synth.\n');
    }
    const needsName = names.length > 0 || clusters.length > 1;
    const prefixOf = ({ name }: SynthesizedCluster): string =>
      formatKvorum(['run'], { cluster: needsName && name, app: files.app, output: files.output });
    return action(clusters.map((cluster) => new RunbookFolder(cluster, prefixOf(cluster), err)));
  });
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
