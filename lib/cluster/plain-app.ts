import type { IConstruct } from 'constructs';

import { hasWrittenFiles, toPendingFiles } from '../app/synth/output-files';
import { formatWarning, isAcknowledged } from '../core/errors/findings';
import { printWarning } from '../core/errors/warn';
import { isInPlainProgram, markFilesHandled } from '../core/output/unwritten-files';
import { CLUSTER } from './codes';

// Clusters whose manifests were rendered by an app that writes nothing else.
const rendered = new Set<IConstruct>();

/**
 * At process exit, prints the cluster's files that a plain cdk8s.App has not written. Until then, the program could
 * still write them itself.
 */
export function watchPlainApp(cluster: IConstruct): void {
  if (!isInPlainProgram(cluster)) return;
  cluster.node.addValidation({
    validate: () => {
      if (rendered.size === 0) process.once('exit', warnAboutMissingFiles);
      rendered.add(cluster);
      markFilesHandled(cluster);
      return [];
    },
  });
}

function warnAboutMissingFiles(code: number): void {
  if (code !== 0) return;
  const left = [...rendered].filter(
    (cluster) => !hasWrittenFiles(cluster.node.root) && !isAcknowledged(CLUSTER.plainApp, cluster),
  );
  const [scope] = left;
  if (scope === undefined) return;
  const names = left.map(({ node }) => node.path).join(', ');
  const message = `only the manifests of ${names} were written: the runbooks and the files for hosts and the installer are missing, and the lock was not read`;
  const hasSecrets = toPendingFiles(scope.node.root.node.findAll()).pending.some(({ secrets }) => secrets.length > 0);
  const fix = 'replace App with ClusterApp: the files have secrets, which only it writes';
  printWarning(formatWarning({ type: CLUSTER.plainApp, scope, details: { message, ...(hasSecrets && { fix }) } }));
}
