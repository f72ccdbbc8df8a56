/** Runs two commands in turns against a cluster in the lab, and prints the ratio of their median times. */
import { readFileSync, rmSync } from 'node:fs';
import { loadavg } from 'node:os';
import { join } from 'node:path';

import { Journey } from '../test/lab/journey';

export interface Comparison {
  readonly rounds: number;
  /** A command that runs once before the others. */
  readonly prepare?: string;
  readonly measured: string;
  readonly baseline: string;
  /** Also compare the times that the commands would take if the hosts did not share their cores. */
  readonly hasOwnCores?: boolean;
}

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

export async function compareCommands(comparison: Comparison): Promise<void> {
  const journey = new Journey('bench');
  console.log(`load average before the run: ${loadavg()[0]?.toFixed(1)}`);
  try {
    await journey.start();
    await journey.create();
    await measure(journey, comparison);
  } finally {
    await journey.stop();
  }
}

async function measure(journey: Journey, comparison: Comparison): Promise<void> {
  const { rounds, prepare, measured, baseline, hasOwnCores = false } = comparison;
  const compare = async (title: string, timer: typeof secondsOf): Promise<void> => {
    const times: number[] = [];
    const baselines: number[] = [];
    while (times.length < rounds) {
      times.push(await timer(journey, measured));
      baselines.push(await timer(journey, baseline));
    }
    const [time, base] = [median(times), median(baselines)];
    console.log(`${title}: ${(time / base).toFixed(2)} (${time.toFixed(1)} s / ${base.toFixed(1)} s)`);
  };
  if (prepare !== undefined) await journey.reader.type(prepare);
  await compare(`${measured} / ${baseline}`, secondsOf);
  if (hasOwnCores) await compare('if each host had the cores to itself', secondsOnOwnCores);
}

async function secondsOf(journey: Journey, command: string): Promise<number> {
  const begin = performance.now();
  const { code } = await journey.run(`PATH=node_modules/.bin:$PATH; ${command}`);
  if (code !== 0) throw new Error(`${command}: exit code ${code}`);
  return (performance.now() - begin) / 1000;
}

/** The hosts answer one at a time. Their first connections were made in parallel, so only the longest of them counts. */
async function secondsOnOwnCores(journey: Journey, command: string): Promise<number> {
  const log = join(journey.lab.home, 'connections.log');
  const total = await secondsOf(journey, `KVORUM_SSH='bash ${join(__dirname, 'serial-ssh.sh')} ${log}' ${command}`);
  const firstConnections = new Map<string, number>();
  for (const line of readFileSync(log, 'utf8').trim().split('\n')) {
    const [address = '', begin, end] = line.split(' ');
    if (!firstConnections.has(address)) firstConnections.set(address, Number(end) - Number(begin));
  }
  rmSync(log);
  const seconds = [...firstConnections.values()];
  return total - seconds.reduce((sum, one) => sum + one, 0) + Math.max(...seconds);
}
