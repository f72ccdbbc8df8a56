import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { DESCRIBE_KEPT_DATA, KEPT_DATA } from '../../runbooks/steps/etcd-disk';
import type { MasterStates } from '../apply/access/master-locks';
import type { ApplyRun } from '../apply/apply-run';
import { lastLines, runCommand } from '../apply/tasks/run-command';
import type { ClusterHost } from '../destroy/hosts';
import { hostsOf, runOnHosts } from '../destroy/hosts';
import { sshTarget } from '../kubeconfig/api-addresses';
import { LocalFiles } from '../kubeconfig/local-files';
import { CommandError } from '../system/errors';
import { rootScriptCommand } from '../system/ssh';

const LOOK_SECONDS = 300;
const COPY_SECONDS = 3600;
/** Members that have failed within this time of each other count as one outage, because their clocks differ. */
const SAME_OUTAGE_SECONDS = 60;
/** The start of the journal entry that names the copy from which an unfinished run restores. */
const COPY_ENTRY = 'copy-of-disk-';

/** The etcd data of a lost master, on the disk that its new machine has inherited. */
export interface KeptData {
  readonly host: ClusterHost;
  /** Undefined if the database cannot be read. */
  readonly database: { readonly writtenAt: number; readonly appliedIndex: bigint } | undefined;
}

/** Looks at the etcd disks of the masters that have such data. Times are in seconds since 1970. */
export async function findKeptData(run: ApplyRun, states: MasterStates): Promise<readonly KeptData[]> {
  const hosts = hostsOf(run.cluster).filter(({ address = '' }) => {
    const state = states.get(address);
    return state?.type === 'held' && state.hasKeptData;
  });
  const results = await runOnHosts(run, hosts, () => `${KEPT_DATA}\n${DESCRIBE_KEPT_DATA}`, LOOK_SECONDS);
  return results.map(({ host, output }) => {
    const [, time, index] = /^(\d+)\n([0-9a-f]{16})$/m.exec(output) ?? [];
    return {
      host,
      database: index === undefined ? undefined : { writtenAt: Number(time), appliedIndex: BigInt(`0x${index}`) },
    };
  });
}

/** One line for each disk. */
export function describeKeptData(disks: readonly KeptData[]): readonly string[] {
  return disks.map(({ host, database }) =>
    database === undefined
      ? `${host.name}: its database cannot be read`
      : `${host.name}: last written at ${formatTime(database.writtenAt)}`,
  );
}

/**
 * The disk with the newest data. The index alone does not tell, because it starts again after a restore or a recovery,
 * and a disk may be from before that. Undefined if no database can be read.
 */
export function chooseNewest(disks: readonly KeptData[]): KeptData | undefined {
  const readable = disks.flatMap((disk) => (disk.database === undefined ? [] : { disk, ...disk.database }));
  const lastWrite = Math.max(...readable.map(({ writtenAt }) => writtenAt));
  return readable
    .filter(({ writtenAt }) => writtenAt >= lastWrite - SAME_OUTAGE_SECONDS)
    .sort((a, b) => Number(b.appliedIndex - a.appliedIndex))[0]?.disk;
}

/**
 * Copies the newest database to this machine, and returns the file. An interrupted restore continues with its own copy,
 * because it may have set the newest disk's data aside already.
 *
 * @throws CommandError if there is none, or it cannot be copied.
 */
export async function saveKeptData(run: ApplyRun, disks: readonly KeptData[]): Promise<string> {
  const { cluster, journal, log } = run;
  const folder = LocalFiles.of(cluster.name, cluster.deployed ?? cluster.wanted).fetched;
  const fileFor = (time: number): string => join(folder, `etcd-disk-${time}.db`);
  const newest = chooseNewest(disks);
  const writtenAt = newest?.database?.writtenAt ?? 0;
  const earlier = journal.unfinished.flatMap((id) => (id.startsWith(COPY_ENTRY) ? +id.slice(COPY_ENTRY.length) : []));
  const resumed = earlier.find((time) => time >= writtenAt - SAME_OUTAGE_SECONDS && existsSync(fileFor(time)));
  if (resumed !== undefined) return fileFor(resumed);
  if (newest === undefined) {
    throw new CommandError(
      'no new master has a database that can be read on its etcd disk. Name a snapshot instead. ' +
        `Earlier copies of the disks, if any, are in ${folder}`,
    );
  }
  const file = fileFor(writtenAt);
  await log.during(`copying the database of ${newest.host.name}`, [], () => copyDatabase(run, newest.host, file));
  journal.set('todo', `${COPY_ENTRY}${writtenAt}`);
  log.write(`${newest.host.name} has the newest data. It may lack the last writes before the failure.\n`);
  return file;
}

async function copyDatabase({ cluster }: ApplyRun, { name, address = '' }: ClusterHost, file: string): Promise<void> {
  const partial = `${file}.part`;
  mkdirSync(join(file, '..'), { recursive: true, mode: 0o700 });
  writeFileSync(partial, '', { mode: 0o600 });
  const login = rootScriptCommand(sshTarget(cluster, address), COPY_SECONDS);
  const outcome = await runCommand({
    words: ['bash', '-c', 'exec "${@:2}" > "$1"', 'kvorum', partial, ...login],
    input: { title: 'a script', text: () => `${KEPT_DATA}\non_etcd_disk 'cat member/snap/db'\n` },
  });
  if (outcome.status === 0) return renameSync(partial, file);
  rmSync(partial);
  throw new CommandError(`the database of ${name} cannot be copied:\n${lastLines(outcome, 3)}`);
}

function formatTime(seconds: number): string {
  return `${new Date(seconds * 1000).toISOString().slice(0, 16).replace('T', ' ')} UTC`;
}
