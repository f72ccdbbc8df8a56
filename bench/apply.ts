// Compares `kvorum apply` with nothing to do against `kvorum plan` and status.sh, on Debian hosts of the lab:
// npm run bench:apply [ROUNDS]. It needs root, and some minutes to create the cluster.
import { loadavg } from 'node:os';

import { DebianSite } from '../test/deep/debian-site';
import { CI_RELEASE } from '../test/judges/kubernetes/releases';

const site = new DebianSite('bench-apply');

async function secondsOf(command: string): Promise<number> {
  const begin = performance.now();
  await site.succeed(command);
  return (performance.now() - begin) / 1000;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

async function main(rounds: number): Promise<void> {
  console.log(`load average before the run: ${loadavg()[0]?.toFixed(1)}`);
  try {
    await site.start([CI_RELEASE]);
    console.log(`a new cluster: ${(await secondsOf('kvorum apply --yes --accept-host-keys')).toFixed(0)} s`);
    const applies: number[] = [];
    const baselines: number[] = [];
    while (applies.length < rounds) {
      applies.push(await secondsOf('kvorum apply'));
      baselines.push(await secondsOf('kvorum plan && $out/runbooks/status.sh'));
    }
    const [apply, baseline] = [median(applies), median(baselines)];
    console.log(
      `apply / plan and status.sh: ${(apply / baseline).toFixed(2)} (${apply.toFixed(1)} s / ${baseline.toFixed(1)} s)`,
    );
  } finally {
    await site.stop();
  }
}

void main(Number(process.argv[2] ?? 7));
