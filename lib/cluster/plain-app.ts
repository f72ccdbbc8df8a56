import type { IConstruct } from 'constructs';

import { hasWrittenFiles, toPendingFiles } from '../app/synth/output-files';
import { isAcknowledged } from '../core/errors/findings';
import { OutputFile } from '../core/output/output-file';
import { failAtExit, isInPlainProgram, markFilesHandled } from '../core/output/unwritten-files';
import { CLUSTER } from './codes';
import { RECORD_FILES } from './deployment';

// Clusters whose manifests were rendered by an app that writes nothing else.
const rendered = new Set<IConstruct>();

/**
 * At process exit, fails the program if a plain cdk8s.App has not written the cluster's files. Until then, the program could
 * still write them itself.
 */
export function watchPlainApp(cluster: IConstruct): void {
  if (!isInPlainProgram(cluster)) return;
  cluster.node.addValidation({
    validate: () => {
      if (rendered.size === 0) process.once('exit', reportMissingFiles);
      rendered.add(cluster);
      markFilesHandled(cluster);
      return [];
    },
  });
}

function reportMissingFiles(code: number): void {
  if (code !== 0) return;
  const left = [...rendered].filter(
    (cluster) =>
      hasOwnFiles(cluster) && !hasWrittenFiles(cluster.node.root) && !isAcknowledged(CLUSTER.plainApp, cluster),
  );
  const [scope] = left;
  if (scope === undefined) return;
  const names = left.map(({ node }) => node.path).join(', ');
  const message = `only the manifests of ${names} were written: the runbooks and the files for hosts and the installer are missing`;
  const hasSecrets = toPendingFiles(scope.node.root.node.findAll()).pending.some(({ secrets }) => secrets.length > 0);
  const fix = 'replace App with ClusterApp: the files have secrets, which only it writes';
  failAtExit(CLUSTER.plainApp, scope, { message, ...(hasSecrets && { fix }) });
}

/** Only a ClusterApp's commands read the record, so a cluster without other files loses nothing. */
function hasOwnFiles(cluster: IConstruct): boolean {
  const records = cluster.node.tryFindChild(RECORD_FILES);
  return cluster.node.findAll().some((file) => OutputFile.isOutputFile(file) && file.node.scope !== records);
}
