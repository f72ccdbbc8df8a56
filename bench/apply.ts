// Compares `kvorum apply` with nothing to do against `kvorum plan` and status.sh, on Debian hosts of the lab:
// npm run bench:apply [ROUNDS]. It needs root, and some minutes to create the cluster.
import { Journey, RUNBOOKS } from '../test/lab/journey';

const journey = new Journey('bench');

const median = (values: readonly number[]): number => values.toSorted((a, b) => a - b)[values.length >> 1] ?? NaN;

async function secondsOf(command: string): Promise<number> {
  const begin = performance.now();
  const { code } = await journey.run(`PATH=node_modules/.bin:$PATH; ${command}`);
  if (code !== 0) throw new Error(`${command}: exit code ${code}`);
  return (performance.now() - begin) / 1000;
}

async function main(rounds: number): Promise<void> {
  try {
    await journey.start();
    await journey.create();
    const applies: number[] = [];
    const baselines: number[] = [];
    while (applies.length < rounds) {
      applies.push(await secondsOf('kvorum apply'));
      baselines.push(await secondsOf(`kvorum plan && ${RUNBOOKS}/status.sh`));
    }
    const [apply, base] = [median(applies), median(baselines)];
    console.log(`apply / plan and status: ${(apply / base).toFixed(2)} (${apply.toFixed(1)} s / ${base.toFixed(1)} s)`);
  } finally {
    await journey.stop();
  }
}

void main(Number(process.argv[2] ?? 7));
