/** Measures what a client of the API loses while something happens to the cluster. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

import { until } from '../judges/run';
import { tell } from '../support/stderr';
import type { Host } from './host';
import { inNamespace } from './network';

/** One request. The times are in milliseconds since 1970. */
export interface Request {
  readonly sentAt: number;
  readonly endedAt: number;
  readonly isOk: boolean;
}

export interface Requests {
  readonly sent: number;
  readonly failed: number;
  /** The longest time between two that succeeded, in seconds. */
  readonly gap: number;
}

/** Runs `action` while probe-client.ts sends requests from a host to an address. It prints and returns what the client has lost. */
export async function underProbe(
  client: { readonly host: Host; readonly kubeconfig: string; readonly address: string },
  action: () => Promise<unknown>,
): Promise<Requests> {
  const node = [process.execPath, '--require', join(__dirname, '../../scripts/run-typescript.cjs')];
  const command = [...node, join(__dirname, 'probe-client.ts'), client.kubeconfig, client.address];
  const child = spawn('ip', inNamespace(client.host.namespace, ...command), { stdio: ['pipe', 'pipe', 'inherit'] });
  const stolenBefore = readStolenSeconds();
  const closed = once(child, 'close');
  const requests: Request[] = [];
  createInterface({ input: child.stdout }).on('line', (line) => requests.push(JSON.parse(line) as Request));
  try {
    await until('the probe runs', () => requests.length > 0 || child.exitCode !== null);
    if (child.exitCode === null) await action();
  } finally {
    child.stdin.end();
    await closed;
  }
  if (child.exitCode !== 0) throw new Error('the probe has failed');
  const { sent, failed, gap } = summarize(requests);
  tell(`${client.address}: ${failed} of ${sent} requests failed, none answered for ${gap} s`);
  tell(`Meanwhile, the hypervisor withheld ${Math.round(readStolenSeconds() - stolenBefore)} s of CPU time`);
  return { sent, failed, gap };
}

/** Requests also fail if other virtual machines starve this one, which no log of the hosts shows. */
function readStolenSeconds(): number {
  const stolenTicks = readFileSync('/proc/stat', 'utf8').split(/\s+/)[8];
  return Number(stolenTicks) / 100;
}

function summarize(requests: readonly Request[]): Requests {
  const answers = requests.filter(({ isOk }) => isOk).map(({ endedAt }) => endedAt);
  const gap = answers.reduce((longest, time, i) => Math.max(longest, time - (answers[i - 1] ?? time)), 0);
  return { sent: requests.length, failed: requests.length - answers.length, gap: Math.round(gap / 10) / 100 };
}
