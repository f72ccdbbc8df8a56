import { mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

import { safeClusterName } from '../../topology/cluster-name';
import type { SynthesizedCluster } from '../project/deployed-clusters';
import { readKnownMachines } from '../project/known-machines';
import { CommandError, UsageError } from '../system/errors';
import type { TextSink } from '../system/text-sink';
import { fetchAdminCredentials } from './admin-credentials';
import { apiAddresses, masterAddresses, sshTarget } from './api-addresses';
import { chooseAddress, readIdentity, renderKubeconfig, validateCredentials } from './kubeconfig-file';

/** Options of `fetchKubeconfig`. */
export interface KubeconfigOptions {
  /** @default - the first address of the API that answers */
  readonly server?: string | undefined;
  /** @default - the first master that answers */
  readonly host?: string | undefined;
  /**
   * The URL of a proxy through which the addresses are tried. It is not saved.
   *
   * @default - none
   */
  readonly proxy?: string | undefined;
}

const SERVER = /^https:\/\/[A-Za-z0-9.:[\]-]+\/?$/;

/** @throws UsageError unless the value of `--server` is the URL of an API. */
export function validateServer(server: string | undefined): void {
  if (server !== undefined && !SERVER.test(server)) {
    throw new UsageError(`--server ${JSON.stringify(server)} is not a URL such as https://203.0.113.7:6443`);
  }
}

/** An administrator's kubeconfig. */
export interface FetchedKubeconfig {
  readonly content: Buffer;
  readonly server: string;
  /** The date on which the certificate expires. */
  readonly expiry: string;
  /** The cluster's CA, in PEM. */
  readonly ca: string;
  /** The cluster's identity. Undefined without kubectl. */
  readonly identity: string | undefined;
}

/**
 * Fetches an administrator's credentials from a master, and adds an address that works from this machine.
 *
 * @throws CommandError if no master, or no address of the API, answers.
 */
export function fetchKubeconfig(
  cluster: SynthesizedCluster,
  { server, host, proxy }: KubeconfigOptions,
  err: TextSink,
): FetchedKubeconfig {
  const name = safeClusterName(cluster.name);
  const masters = masterAddresses(cluster.wanted, cluster.name);
  if (host === undefined && masters.length === 0) {
    throw new CommandError(
      `the program does not know the addresses of ${cluster.name}'s masters: name one with --host USER@ADDRESS`,
    );
  }
  const credentials = fetchAdminCredentials(
    (host === undefined ? masters : [host]).map((address) => sshTarget(cluster, address)),
    err,
  );
  const expiry = validateCredentials(cluster, credentials);
  const direct = masters.length === 0 ? [host!.replace(/^.*@/, '')] : masters;
  // A proxy is inside the network.
  const inCloud = proxy === undefined ? readKnownMachines(cluster.folder) : undefined;
  const addresses =
    server === undefined ? apiAddresses(cluster.wanted, direct, inCloud) : [{ server, isSingleMaster: false }];

  const drafts = mkdtempSync(join(tmpdir(), 'kvorum-kubeconfig-'));
  try {
    const draft = join(drafts, 'config');
    const render = (url: string, through?: string): string =>
      renderKubeconfig(name, url, cluster.wanted.route?.endpoint, credentials, through);
    const write = (url: string): void => writeFileSync(draft, render(url, proxy), { mode: 0o600 });
    const address = chooseAddress(addresses, write, draft, err);
    if (address.isSingleMaster && cluster.wanted.masters > 1) {
      err.write(`warning: ${address.server} is a single master. For an address that survives its loss, use --server\n`);
    }
    const ca = Buffer.from(credentials.ca, 'base64').toString();
    const content = Buffer.from(render(address.server));
    return { content, server: address.server, expiry, ca, identity: readIdentity(draft) };
  } finally {
    rmSync(drafts, { recursive: true, force: true });
  }
}

/** Replaces a file atomically with one that only its owner can read. */
export function writeKubeconfig(file: string, content: Buffer): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const drafts = mkdtempSync(join(dirname(file), '.kvorum-kubeconfig-'));
  try {
    writeFileSync(join(drafts, 'config'), content, { mode: 0o600 });
    renameSync(join(drafts, 'config'), file);
  } finally {
    rmSync(drafts, { recursive: true, force: true });
  }
}
