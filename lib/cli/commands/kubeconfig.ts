import { mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

import { toPrintable } from '../../core/errors/printable';
import { quoteBashWord } from '../../core/output/bash-word';
import { runbookName } from '../../roles/runbook-hosts';
import { fetchAdminCredentials } from '../../tools/kubeconfig/admin-credentials';
import { apiAddresses, masterAddresses } from '../../tools/kubeconfig/api-addresses';
import { chooseAddress, renderKubeconfig, validateCredentials } from '../../tools/kubeconfig/kubeconfig-file';
import type { SynthesizedCluster } from '../../tools/project/deployed-clusters';
import { synthesizedClusters } from '../../tools/project/deployed-clusters';
import { CommandError, UsageError } from '../../tools/system/errors';
import type { Ask } from '../../tools/system/question';
import { terminalQuestion } from '../../tools/system/question';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

const SERVER = /^https:\/\/[A-Za-z0-9.:[\]-]+\/?$/;
const SSH_DESTINATION = /^(?:\w[\w.-]*@)?[A-Za-z0-9][A-Za-z0-9.-]*$/;

/**
 * Writes an administrator's kubeconfig with an API address that is reachable from this machine.
 *
 * @param ask Asks whether to replace a file. Undefined if the run is not interactive.
 */
export function writeAdminKubeconfig(
  { positionals, values }: Args<'kubeconfig'>,
  out: TextSink,
  err: TextSink,
  ask: Ask | undefined = terminalQuestion(),
): number {
  const { server, host, force = false } = values;
  if (server !== undefined && !SERVER.test(server)) {
    throw new UsageError(`--server ${JSON.stringify(server)} is not a URL such as https://203.0.113.7:6443`);
  }
  if (host !== undefined && !SSH_DESTINATION.test(host)) {
    throw new UsageError(`--host ${JSON.stringify(host)} is not an address, or USER@ADDRESS`);
  }
  const cluster = onlyCluster(synthesizedClusters(values, positionals));
  const name = runbookName(cluster.name);
  const file = resolve(values.file ?? join(homedir(), '.kvorum', `${name}.conf`));
  const masters = masterAddresses(cluster.wanted, cluster.name);
  if (host === undefined && masters.length === 0) {
    throw new CommandError(
      `the program does not know the addresses of ${cluster.name}'s masters: name one with --host USER@ADDRESS`,
    );
  }
  const credentials = fetchAdminCredentials(host === undefined ? masters : [host]);
  const expiry = validateCredentials(cluster, credentials);
  const direct = masters.length === 0 ? [host!.replace(/^.*@/, '')] : masters;
  const addresses = server === undefined ? apiAddresses(cluster.wanted, direct) : [{ server, isSingleMaster: false }];

  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const drafts = mkdtempSync(join(dirname(file), '.kvorum-kubeconfig-'));
  try {
    const draft = join(drafts, 'config');
    const write = (url: string): void =>
      writeFileSync(draft, renderKubeconfig(name, url, cluster.wanted.route?.endpoint, credentials), { mode: 0o600 });
    const address = chooseAddress(addresses, write, draft, err);
    if (!force) confirmReplacement(file, readFileSync(draft), ask);
    renameSync(draft, file);
    if (address.isSingleMaster && cluster.wanted.masters > 1) {
      err.write(`warning: ${address.server} is a single master. For an address that survives its loss, use --server\n`);
    }
    out.write(`# ${toPrintable(cluster.name)} at ${address.server}, with all rights until ${expiry}\n`);
    out.write(`export KUBECONFIG=${toPrintable(quoteBashWord(file))}\n`);
    return EXIT.ok;
  } finally {
    rmSync(drafts, { recursive: true, force: true });
  }
}

function onlyCluster(clusters: readonly SynthesizedCluster[]): SynthesizedCluster {
  if (clusters.length > 1)
    throw new UsageError(
      `the program has several clusters; name one cluster: ${clusters.map(({ name }) => name).join(', ')}`,
    );
  return clusters[0]!;
}

function confirmReplacement(file: string, content: Buffer, ask: Ask | undefined): void {
  const known = statSync(file, { throwIfNoEntry: false });
  if (known === undefined || (known.isFile() && readFileSync(file).equals(content))) return;
  if (ask?.(`${toPrintable(file)} exists. Replace it?`, 'no', ['yes', 'no']) === 'yes') return;
  throw new CommandError(
    `${file} exists, and was left as it is: replace it with --force, or choose another with --file`,
  );
}
