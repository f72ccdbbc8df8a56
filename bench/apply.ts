// Compares `kvorum apply` with nothing to do against `kvorum plan` and status.sh, on Debian hosts of the lab:
// npm run bench:apply [ROUNDS [FOLDER]]. It needs root, and some minutes to create the cluster. With the operator's FOLDER
// of a paused test/deep/apply.test.ts, it uses that test's cluster instead.
import { loadavg } from 'node:os';

import { DebianSite } from '../test/deep/debian-site';
import { CI_RELEASE } from '../test/judges/kubernetes/releases';

const [rounds = '7', folder] = process.argv.slice(2);
const site = new DebianSite(folder === undefined ? 'bench-apply' : 'apply', folder);

async function secondsOf(command: string): Promise<number> {
  const begin = performance.now();
  await site.succeed(command);
  return (performance.now() - begin) / 1000;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

async function measure(): Promise<void> {
  const applies: number[] = [];
  const baselines: number[] = [];
  while (applies.length < Number(rounds)) {
    applies.push(await secondsOf('kvorum apply'));
    baselines.push(await secondsOf('kvorum plan && $out/runbooks/status.sh'));
  }
  const [apply, baseline] = [median(applies), median(baselines)];
  const seconds = `${apply.toFixed(1)} s / ${baseline.toFixed(1)} s`;
  console.log(`apply / plan and status.sh: ${(apply / baseline).toFixed(2)} (${seconds})`);
}

async function main(): Promise<void> {
  console.log(`load average before the run: ${loadavg()[0]?.toFixed(1)}`);
  if (folder !== undefined) return measure();
  try {
    await site.start([CI_RELEASE]);
    await site.succeed('kvorum apply --yes --accept-host-keys');
    await measure();
  } finally {
    await site.stop();
  }
}

void main();
