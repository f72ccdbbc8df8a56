/** haproxy and keepalived as judges of their configurations. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { run } from './run';
import { judge } from './shared';

/** The releases of haproxy that judge: that of the machine, and the newest that Debian has. */
export const HAPROXY_RELEASES = ['haproxy', 'haproxy-newest'] as const;

/** What a haproxy says against a configuration; nothing when it takes it without a warning. */
export async function haproxyFaults(
  folder: string,
  text: string | Uint8Array,
  release: (typeof HAPROXY_RELEASES)[number] = 'haproxy',
): Promise<string> {
  const file = join(folder, 'haproxy.cfg');
  writeFileSync(file, text);
  const { code, stdout, stderr } = await run(judge(release), ['-c', '-dW', '-f', file]);
  return code === 0 ? '' : `${stdout}${stderr}`;
}

// Interfaces have to exist: in a network of this one run.
const IN_NAMESPACES = `
set -e
folder=$1 keepalived=$2
shift 2
for interface; do ip link add name "$interface" type bridge; done
"$keepalived" -t -f "$folder/keepalived.conf" || true
`;

/**
 * What keepalived says against a configuration; nothing when it takes it. Its exit code does not tell: 2.2.7 ends itself by a
 * signal when a script has a user, and passes faults with 0.
 */
export async function keepalivedFaults(
  folder: string,
  text: string | Uint8Array,
  interfaces: readonly string[],
): Promise<string> {
  writeFileSync(join(folder, 'keepalived.conf'), text);
  const outcome = await inNamespaces(IN_NAMESPACES, [folder, judge('keepalived'), ...interfaces]);
  const lines = `${outcome.stdout}${outcome.stderr}`.split('\n');
  return lines.filter((line) => line.trim() !== '' && !/\bTerminated\b/.test(line)).join('\n');
}

/** Runs a script with a network and mounts of its own. */
export function inNamespaces(script: string, args: readonly string[] = [], env: Readonly<Record<string, string>> = {}) {
  const asRoot = process.getuid?.() === 0 ? [] : ['--map-root-user'];
  return run('unshare', [...asRoot, '--net', '--mount', 'sh', '-c', script, 'sh', ...args], { env });
}
