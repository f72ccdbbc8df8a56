import { singleQuote } from '../core/output/bash-word';
import { FileContent, OutputFile } from '../core/output/output-file';
import { SecretValue } from '../core/secrets/secret-value';
import type { ScheduledBackup } from '../etcd/backup/scheduled-backup';
import { onScheduledBackup } from '../etcd/backup/scheduled-backup';
import { variableValue } from '../etcd/backup/storage-access';
import type { ClusterContext } from '../roles/cluster-context';
import { renderFetchScript, renderRunScript } from '../runbooks/scheduled-backup/scripts';
import { safeClusterName } from '../topology/cluster-name';
import type { Host } from '../topology/host';

/** Writes the scripts that run a cluster's scheduled backups and fetch their copies, next to its runbooks. */
export function writeBackupScripts({ chart, folder, name }: ClusterContext, hosts: () => readonly Host[]): void {
  const backups: ScheduledBackup[] = [];
  let storages = 0;
  const write = (file: string, produce: () => string | SecretValue, mode = 0o755): void => {
    new OutputFile(chart, file, { path: `${folder}/runbooks/${file}`, content: FileContent.lazy(produce), mode });
  };
  onScheduledBackup(chart, (backup) => {
    backups.push(backup);
    if (backups.length === 1) write('run-scheduled-backup.sh', () => runScriptFor(safeClusterName(name), backups));
    const access = backup.offCluster?._access;
    if (access === undefined) return;
    const { tool, destination = '', secretName: secret, environment } = access;
    const script = ++storages === 1 ? 'fetch-backup' : `fetch-backup-${storages}`;
    const source = { cluster: safeClusterName(name), tool, label: backup.cronJob.name, destination, secret };
    write(`${script}.sh`, () => renderFetchScript({ ...source, addresses: masterAddresses(hosts()) }));
    if (environment !== undefined) write(`${script}.env`, () => renderExports(environment), 0o600);
  });
}

function masterAddresses(hosts: readonly Host[]): readonly string[] {
  const addresses = hosts.filter(({ role }) => role === 'master').map(({ address }) => address.ifFixed);
  return addresses.every((address) => address !== undefined) ? addresses : [];
}

function runScriptFor(cluster: string, backups: readonly ScheduledBackup[]): string {
  // The program may have removed a backup from the tree.
  const present = backups.filter(({ cronJob }) => cronJob.chart.node.findAll().includes(cronJob));
  const nameOf = ({ cronJob }: ScheduledBackup): string => `${cronJob.metadata.namespace ?? ''}/${cronJob.name}`;
  return renderRunScript(
    cluster,
    present.map(nameOf),
    present.filter(({ runsAtCreation }) => runsAtCreation).map(nameOf),
  );
}

function renderExports(environment: Readonly<Record<string, string | SecretValue>>): string | SecretValue {
  const variables = Object.entries(environment).map(([name, value]) => ({ name, value: variableValue(value) }));
  const secrets = variables.flatMap(({ value }) => (typeof value === 'string' ? [] : [value]));
  const render = (revealed: readonly string[]): string =>
    variables
      .map(({ name, value }) => {
        const text = typeof value === 'string' ? value : revealed[secrets.indexOf(value)]!;
        return `export ${name}=${singleQuote(text)}\n`;
      })
      .join('');
  return secrets.length === 0 ? render([]) : SecretValue.combine(secrets, render);
}
