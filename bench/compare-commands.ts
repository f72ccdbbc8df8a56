/** Runs two commands in turns against a cluster in the lab, and prints the ratio of their median times. */
import { loadavg } from 'node:os';

import { DebianSite } from '../test/deep/debian-site';
import { CI_RELEASE } from '../test/judges/kubernetes/releases';

export interface Comparison {
  /** The deep suite whose running cluster `folder` belongs to. */
  readonly suite: string;
  /** The operator's folder of a running cluster. Without it, a cluster is created. */
  readonly folder: string | undefined;
  readonly rounds: number;
  /** A command that runs once before the others. */
  readonly prepare?: string;
  readonly measured: string;
  readonly baseline: string;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

export async function compareCommands(comparison: Comparison): Promise<void> {
  const { suite, folder } = comparison;
  const site = new DebianSite(folder === undefined ? `bench-${suite}` : suite, folder);
  console.log(`load average before the run: ${loadavg()[0]?.toFixed(1)}`);
  if (folder !== undefined) return measure(site, comparison);
  try {
    await site.start([CI_RELEASE]);
    await site.succeed('kvorum apply --yes --accept-host-keys');
    await measure(site, comparison);
  } finally {
    await site.stop();
  }
}

async function measure(site: DebianSite, { rounds, prepare, measured, baseline }: Comparison): Promise<void> {
  const secondsOf = async (command: string): Promise<number> => {
    const begin = performance.now();
    await site.succeed(command);
    return (performance.now() - begin) / 1000;
  };
  if (prepare !== undefined) await site.succeed(prepare);
  const times: number[] = [];
  const baselines: number[] = [];
  while (times.length < rounds) {
    times.push(await secondsOf(measured));
    baselines.push(await secondsOf(baseline));
  }
  const [time, base] = [median(times), median(baselines)];
  console.log(`${measured} / ${baseline}: ${(time / base).toFixed(2)} (${time.toFixed(1)} s / ${base.toFixed(1)} s)`);
}
