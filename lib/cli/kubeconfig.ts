import { spawnSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';

import { printable } from '../core/errors/printable';
import { bashWord } from '../core/output/bash-word';
import { toYaml } from '../core/output/yaml';
import { runbookName } from '../roles/runbook-hosts';
import { CommandFault, UsageError } from './command-faults';
import type { SynthesizedCluster } from './deployed-clusters';
import { synthesizedClusters } from './deployed-clusters';
import { EXIT } from './exit-codes';
import type { AdminCredentials } from './kubeconfig/admin-credentials';
import { fetchAdminCredentials } from './kubeconfig/admin-credentials';
import type { ApiAddress } from './kubeconfig/api-addresses';
import { apiAddresses, masterAddresses } from './kubeconfig/api-addresses';
import type { Given } from './parse';
import type { Ask } from './question';
import { terminalQuestion } from './question';
import type { TextSink } from './text-sink';

const SERVER = /^https:\/\/[A-Za-z0-9.:[\]-]+\/?$/;
const SSH_DESTINATION = /^(?:\w[\w.-]*@)?[A-Za-z0-9][A-Za-z0-9.-]*$/;
const OWNER_ONLY = 0o600;

/**
 * Writes an administrator's kubeconfig with an API address that answers from this machine.
 *
 * @param ask Asks whether to replace a file. Undefined if nobody can answer.
 */
export function kubeconfig(
  { words, values }: Given<'kubeconfig'>,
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
  const cluster = onlyCluster(synthesizedClusters(values, words));
  const name = runbookName(cluster.name);
  const file = resolve(values.file ?? join(homedir(), '.kvorum', `${name}.conf`));
  const masters = masterAddresses(cluster.wanted);
  if (host === undefined && masters.length === 0) {
    throw new CommandFault(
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
      writeFileSync(draft, render(name, url, cluster.wanted.route?.endpoint, credentials), { mode: OWNER_ONLY });
    const address = chooseAddress(addresses, write, draft, err);
    if (!force) confirmReplacement(file, readFileSync(draft), ask);
    renameSync(draft, file);
    if (address.isSingleMaster && cluster.wanted.masters > 1) {
      err.write(`warning: ${address.server} is a single master. For an address that survives its loss, use --server\n`);
    }
    out.write(`# ${printable(cluster.name)} at ${address.server}, with all rights until ${expiry}\n`);
    out.write(`export KUBECONFIG=${printable(bashWord(file))}\n`);
    return EXIT.fine;
  } finally {
    rmSync(drafts, { recursive: true, force: true });
  }
}

function onlyCluster(clusters: readonly SynthesizedCluster[]): SynthesizedCluster {
  if (clusters.length > 1) throw new UsageError(`name one cluster: ${clusters.map(({ name }) => name).join(', ')}`);
  return clusters[0]!;
}

/** Returns the date on which the certificate expires. */
function validateCredentials({ name, folder }: SynthesizedCluster, { ca, certificate }: AdminCredentials): string {
  const withoutSpaces = (pem: Buffer): string => pem.toString().replace(/\s/g, '');
  const own = join(folder, 'ca.crt');
  if (existsSync(own) && withoutSpaces(readFileSync(own)) !== withoutSpaces(Buffer.from(ca, 'base64'))) {
    throw new CommandFault(`the master has another CA than ${own}: check that its address is that of ${name}`);
  }
  let expiry: Date;
  try {
    expiry = new Date(new X509Certificate(Buffer.from(certificate, 'base64')).validTo);
  } catch {
    throw new CommandFault("the certificate in the master's admin.conf is damaged: name another master with --host");
  }
  const date = expiry.toISOString().slice(0, 10);
  if (expiry.getTime() > Date.now()) return date;
  throw new CommandFault(`the master's admin.conf expired on ${date}: run ${folder}/runbooks/renew-certificates.sh`);
}

function render(name: string, server: string, endpoint: string | undefined, credentials: AdminCredentials): string {
  // Every API server certificate has the name `kubernetes`, so that tunnels and public addresses work, too.
  const serverName = server === `https://${endpoint}` ? {} : { 'tls-server-name': 'kubernetes' };
  const user = `${name}-admin`;
  return toYaml({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [{ name, cluster: { server, ...serverName, 'certificate-authority-data': credentials.ca } }],
    users: [
      { name: user, user: { 'client-certificate-data': credentials.certificate, 'client-key-data': credentials.key } },
    ],
    contexts: [{ name, context: { cluster: name, user } }],
    'current-context': name,
  });
}

/** Writes the draft with each address until kubectl can log in with it. */
function chooseAddress(
  addresses: readonly ApiAddress[],
  write: (server: string) => void,
  draft: string,
  err: TextSink,
): ApiAddress {
  const reasons: string[] = [];
  for (const address of addresses) {
    write(address.server);
    const words = [`--kubeconfig=${draft}`, '--request-timeout=5s', 'get', '--raw', '/api'];
    const { status, stderr, error } = spawnSync('kubectl', words, {
      encoding: 'utf8',
      env: process.env,
      timeout: 60_000,
    });
    if (error !== undefined && 'code' in error && error.code === 'ENOENT') {
      err.write(`warning: kubectl is not installed, so ${address.server} was not checked\n`);
      return address;
    }
    if (status === 0) return address;
    reasons.push(`  ${address.server}: ${printable(error?.message ?? stderr.trim().split('\n').at(-1)!)}`);
  }
  const fix =
    'Name an address with --server: a public one, or https://127.0.0.1:6443 through `ssh -L 6443:MASTER:6443 HOST`.';
  throw new CommandFault(['the API does not answer from this machine', ...reasons, fix].join('\n'));
}

function confirmReplacement(file: string, content: Buffer, ask: Ask | undefined): void {
  const known = statSync(file, { throwIfNoEntry: false });
  if (known === undefined || (known.isFile() && readFileSync(file).equals(content))) return;
  if (ask?.(`${printable(file)} exists. Replace it?`, 'no', ['yes', 'no']) === 'yes') return;
  throw new CommandFault(
    `${file} exists, and was left as it is: replace it with --force, or choose another with --file`,
  );
}
