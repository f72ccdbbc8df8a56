import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';

import { quoteBashWord } from '../../core/output/bash-word';
import { runbookName } from '../../roles/runbook-hosts';
import type { SynthesizedCluster } from '../project/deployed-clusters';
import { CommandError, UsageError } from '../system/errors';
import type { TextSink } from '../system/text-sink';
import { fetchAdminCredentials } from './admin-credentials';
import { apiAddresses, masterAddresses, sshTarget } from './api-addresses';
import { chooseAddress, renderKubeconfig, validateCredentials } from './kubeconfig-file';

/** Options of `saveKubeconfig`. */
export interface KubeconfigOptions {
  /** The file to write. */
  readonly file: string;
  /** @default - the first address of the API that answers */
  readonly server?: string | undefined;
  /** @default - the first master that answers */
  readonly host?: string | undefined;
}

const SERVER = /^https:\/\/[A-Za-z0-9.:[\]-]+\/?$/;

/** @throws UsageError unless the value of `--server` is the URL of an API. */
export function validateServer(server: string | undefined): void {
  if (server !== undefined && !SERVER.test(server)) {
    throw new UsageError(`--server ${JSON.stringify(server)} is not a URL such as https://203.0.113.7:6443`);
  }
}

/** The default path of a cluster's kubeconfig. */
export function kubeconfigPath(cluster: string): string {
  return join(homedir(), '.kvorum', `${runbookName(cluster)}.conf`);
}

/** The end of a message that says how to use that file. Empty if it does not exist. */
export function describeKubeconfig(cluster: string): string {
  const file = kubeconfigPath(cluster);
  return existsSync(file) ? ` To use it:\n  export KUBECONFIG=${quoteBashWord(file)}` : '';
}

/**
 * Fetches an administrator's credentials from a master, and writes them with an address that works from this machine.
 *
 * @param beforeWrite Gets the new content, and may throw to keep the existing file.
 * @returns The address, and the date on which the certificate expires.
 * @throws CommandError if no master, or no address of the API, answers.
 */
export function saveKubeconfig(
  cluster: SynthesizedCluster,
  { file, server, host }: KubeconfigOptions,
  err: TextSink,
  beforeWrite: (content: Buffer) => void,
): { readonly server: string; readonly expiry: string } {
  const name = runbookName(cluster.name);
  const masters = masterAddresses(cluster.wanted, cluster.name);
  if (host === undefined && masters.length === 0) {
    throw new CommandError(
      `the program does not know the addresses of ${cluster.name}'s masters: name one with --host USER@ADDRESS`,
    );
  }
  const credentials = fetchAdminCredentials(
    (host === undefined ? masters : [host]).map((address) => sshTarget(cluster, address)),
  );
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
    beforeWrite(readFileSync(draft));
    renameSync(draft, file);
    if (address.isSingleMaster && cluster.wanted.masters > 1) {
      err.write(`warning: ${address.server} is a single master. For an address that survives its loss, use --server\n`);
    }
    return { server: address.server, expiry };
  } finally {
    rmSync(drafts, { recursive: true, force: true });
  }
}
