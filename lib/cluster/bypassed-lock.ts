import { existsSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';

import type { IConstruct } from 'constructs';

import type { ChangeFinding } from '../changes/change';
import type { Machines } from '../changes/lock/same-cluster';
import type { Finding } from '../core/errors/finding';
import { Findings } from '../core/errors/findings';
import { onceFor } from '../core/once-for';
import { isInPlainProgram } from '../core/output/unwritten-files';
import { lockFiles, projectFolders } from '../core/project-folders';
import { nameOf } from '../topology/cluster-name';
import { lockFileOf, lockOf } from './app-lock';
import { planModule } from './plan-module';
import type { RecordedCluster } from './record';
import { recordedFields, recordedHosts } from './record';

/**
 * Rejects a cluster that is not in its app's lock, if a lock in the project shows that it is running. Nothing would be
 * held back for it.
 */
export function watchBypassedLock(cluster: RecordedCluster): void {
  const { chart } = cluster.context;
  // `lock: false`, and tests, compare nothing.
  if (lockFileOf(chart.node.root) === undefined && !isInPlainProgram(chart)) return;
  Findings.of(chart).addCheck((): readonly Finding[] => {
    if (lockOf(chart) === undefined && otherLocks(chart.node.root).length === 0) return [];
    const machines = { hosts: recordedHosts(cluster.hosts), fields: recordedFields(cluster.describe()) };
    const finding = findFormerName(chart, machines) ?? findOtherLock(chart, machines);
    return finding === undefined ? [] : [{ ...finding, scope: chart }];
  });
}

function findFormerName(cluster: IConstruct, machines: Machines): ChangeFinding | undefined {
  const own = lockOf(cluster);
  if (own === undefined) return undefined;
  const { CHANGES, describeSharedMachines } = planModule();
  const name = nameOf(cluster);
  for (const former of own.lock.clusters.filter((one) => !own.known.has(one))) {
    const record = own.lock.cluster(former)!;
    const isSameConstruct = record.construct === cluster.node.path;
    const shared = describeSharedMachines(record, machines) ?? (isSameConstruct ? 'the construct path' : undefined);
    if (shared === undefined) continue;
    const message = `${name} is not in the lock, but has ${shared} of ${former}, which the program does not have`;
    const fix =
      `${isSameConstruct ? `set \`name: '${former}'\` again; ` : ''}if ${former} was renamed, set \`moved: { '${former}': '${name}' }\` on ${name}; if it is gone, run \`kvorum accept --forget ${former}\`; ` +
      `if these are two clusters, acknowledge ${CHANGES.unknownCluster.code} until ${name} is in the lock`;
    return { type: CHANGES.unknownCluster, details: { message, fix } };
  }
  return undefined;
}

function findOtherLock(cluster: IConstruct, machines: Machines): ChangeFinding | undefined {
  const { CHANGES, isEntryOf, readLock } = planModule();
  const { root } = cluster.node;
  const name = nameOf(cluster);
  for (const file of otherLocks(root)) {
    const lock = readLock(file);
    const entry = lock?.clusters.find((one) => isEntryOf(lock.cluster(one)!, machines, one === name));
    if (entry === undefined) continue;
    const own = lockFileOf(root);
    const reader = own === undefined ? 'a plain App reads no lock' : `the app reads ${own}`;
    const message = `${file} has this cluster${entry === name ? '' : ` as ${entry}`}, but ${reader}`;
    const step =
      own === undefined
        ? 'replace App with ClusterApp'
        : dirname(file) === dirname(own)
          ? `set \`lock: '${file}'\` on the app, or rename that file to ${own}`
          : `run the program in the project's folder, or set \`lock: '${file}'\` on the app`;
    const fix = `${step}; if these are two clusters, acknowledge ${CHANGES.otherLock.code} until ${name} is in its lock`;
    return { type: CHANGES.otherLock, details: { message, fix } };
  }
  return undefined;
}

/** The locks that an app does not read, around the working folder and the program's file. Paths are relative. */
export const otherLocks = onceFor((root: IConstruct): readonly string[] => {
  const own = lockFileOf(root);
  const [, program = 'main'] = process.argv;
  const files = ['.', dirname(program)].flatMap(projectFolders).flatMap((folder) => {
    const named = own === undefined ? [] : [resolve(folder, own)];
    const listed = [folder, ...named.map(dirname)].flatMap((one) => lockFiles(one).map((name) => join(one, name)));
    return [...named.filter(existsSync), ...listed];
  });
  return [...new Set(files)].filter((file) => file !== resolve(own ?? '')).map((file) => relative('.', file));
});
