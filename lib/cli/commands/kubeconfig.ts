import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';

import { toPrintable } from '../../core/errors/printable';
import { quoteBashWord } from '../../core/output/bash-word';
import { IDENTITY_VARIABLE } from '../../runbooks/script/identity';
import { cloudPrefix } from '../../tools/kubeconfig/api-addresses';
import { rejectOtherIdentity } from '../../tools/kubeconfig/identity';
import { LocalFiles } from '../../tools/kubeconfig/local-files';
import { fetchKubeconfig, validateServer, writeKubeconfig } from '../../tools/kubeconfig/save-kubeconfig';
import { findCurrentOutput } from '../../tools/project/current-output';
import type { UsableOutput } from '../../tools/project/last-output';
import { CommandError, UsageError } from '../../tools/system/errors';
import type { Ask } from '../../tools/system/question';
import { terminalQuestion } from '../../tools/system/question';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

const SSH_DESTINATION = /^(?:\w[\w.-]*@)?[A-Za-z0-9][A-Za-z0-9.-]*$/;

/**
 * Writes an administrator's kubeconfig with an API address that is reachable from this machine.
 *
 * @param ask Asks whether to replace a file. Undefined if the run is not interactive.
 */
export async function writeAdminKubeconfig(
  { positionals, values }: Args<'kubeconfig'>,
  out: TextSink,
  err: TextSink,
  ask: Ask | undefined = terminalQuestion(),
): Promise<number> {
  const { server, host, force = false } = values;
  validateServer(server);
  if (host !== undefined && !SSH_DESTINATION.test(host)) {
    throw new UsageError(`--host ${JSON.stringify(host)} is not an address, or USER@ADDRESS`);
  }
  const cluster = onlyCluster(await findCurrentOutput(values, positionals, err));
  const { name, wanted, doubt, identity: recorded } = cluster;
  if (doubt !== undefined) err.write(`warning: ${doubt}\n`);
  const saved = fetchKubeconfig(cluster, { server, host }, err);
  if (saved.identity !== process.env[IDENTITY_VARIABLE]) {
    const fix = `Name one of its masters with --host, or accept this one with ${IDENTITY_VARIABLE}=${saved.identity}`;
    rejectOtherIdentity(name, { expected: recorded, actual: saved.identity }, saved.server, fix);
  }
  // The last known addresses in a cloud may be another cluster's, so they prove nothing.
  const identity = recorded ?? (host === undefined && cloudPrefix(wanted) !== undefined ? undefined : saved.identity);
  const found = LocalFiles.of(name, { ...wanted, identity });
  const isOther = identity !== undefined && !force && !found.hasOwner && found.hasCa(saved.ca) === false;
  const files = isOther ? found.withSuffix() : found;
  const file = resolve(values.file ?? files.kubeconfig);
  if (!force) confirmReplacement(file, saved.content, ask);
  if (values.file === undefined && identity !== undefined) files.claim(identity);
  writeKubeconfig(file, saved.content);
  out.write(`# ${toPrintable(cluster.name)} at ${saved.server}, with all rights until ${saved.expiry}\n`);
  out.write(`export KUBECONFIG=${toPrintable(quoteBashWord(file))}\n`);
  return EXIT.ok;
}

function onlyCluster(clusters: readonly UsableOutput[]): UsableOutput {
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
