// Compares a key rotation with that of the last release, on one cluster in the lab: npm run bench:rotation.
// It needs root, and about half an hour.
import { readFileSync } from 'node:fs';

import { Journey } from '../test/lab/journey';
import { buildLastRelease } from '../test/lab/last-release';

const READY_SINCE = 'status.conditions[?(@.type=="Ready")].lastTransitionTime';
const APPLY = "npx kvorum apply\ngit commit -am 'Change the cluster'";

interface Rotation {
  readonly seconds: number;
  /** How many nodes were NotReady at least once. */
  readonly notReady: number;
}

async function rotate(journey: Journey, keyNumber: number): Promise<Rotation> {
  await journey.reader.type(`npx kvorum secrets init secrets --encryption-key ${keyNumber}`);
  journey.edit([/encryptionKeyNumber: \d+/, `encryptionKeyNumber: ${keyNumber}`]);
  const before = await journey.ofNodes(READY_SINCE);
  const begin = performance.now();
  await journey.reader.type(APPLY);
  const seconds = (performance.now() - begin) / 1000;
  const after = await journey.ofNodes(READY_SINCE);
  return { seconds, notReady: after.filter((time, i) => time !== before[i]).length };
}

async function main(): Promise<void> {
  const journey = new Journey('bench');
  try {
    await journey.start();
    journey.lab.ssh.useStockSettings();
    await journey.useLibrary(await buildLastRelease());
    await journey.create();
    journey.addProps('encryptionKeyNumber: 1');
    const base = await rotate(journey, 2);

    await journey.useLibrary();
    if (!readFileSync(journey.reader.program, 'utf8').includes('drainWatches')) journey.addProps('drainWatches: true');
    await journey.reader.type(APPLY);
    const own = await rotate(journey, 3);

    const ratio = (own.seconds / base.seconds).toFixed(2);
    console.log(
      `this checkout / the last release: ${ratio} (${own.seconds.toFixed(0)} s / ${base.seconds.toFixed(0)} s)`,
    );
    console.log(`nodes that became NotReady: ${own.notReady}, and ${base.notReady} with the last release`);
  } finally {
    await journey.stop();
  }
}

void main();
