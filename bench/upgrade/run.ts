// Compares an upgrade by `kvorum apply` with a plain script that follows kubeadm's guide: npm run bench:upgrade.
// Both start from the same disks in the lab. It needs root, and about 35 minutes.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

import { CI_RELEASE } from '../../test/judges/kubernetes/releases';
import { Journey, RUNBOOKS, UPGRADE_LIMIT, VIRTUAL_IP } from '../../test/lab/journey';
import { OLD_RELEASE } from '../../test/lab/releases';
import { SavedDisks } from '../../test/lab/saved-disks';
import { deployShop } from '../../test/lab/shop';

const RELEASES = [OLD_RELEASE, CI_RELEASE] as const;
const ETCD_PATCH_RELEASE = '3.5.30-0';

const journey = new Journey('bench');
const disks = new SavedDisks(journey.lab);

/** Boots the saved cluster, and times a command that must upgrade it. */
async function measure(name: string, command: string): Promise<number> {
  await journey.start(RELEASES);
  await disks.boot();
  await journey.resume();
  journey.edit([`'${OLD_RELEASE}'`, `'${CI_RELEASE}'`]);
  let seconds = 0;
  const { failed, sent } = await journey.probe(async () => {
    const begin = performance.now();
    await journey.allowing(UPGRADE_LIMIT, () => journey.reader.type(command));
    seconds = (performance.now() - begin) / 1000;
  }, VIRTUAL_IP);
  const versions = await journey.ofNodes('status.nodeInfo.kubeletVersion');
  const old = versions.find((version) => version !== `v${CI_RELEASE}`);
  if (old !== undefined) throw new Error(`${name} has left a node at ${old}`);
  console.log(`${name}: ${seconds.toFixed(0)} s; ${failed} of ${sent} requests to the API failed`);
  return seconds;
}

/** The seconds of the runbook's steps, from its journal. Those of all hosts are added up. */
function readStepTimes(): Readonly<Record<string, number>> {
  const journal = readFileSync(join(journey.reader.project, RUNBOOKS, 'upgrade-kubernetes.journal.accepted'), 'utf8');
  const begins = new Map<string, number>();
  const times: Record<string, number> = {};
  for (const [, time = '', event, id = ''] of journal.matchAll(/^(\S+) (begins|done) (\S+)$/gm)) {
    const [seconds, kind] = [Date.parse(time) / 1000, id.replace(/-(master|worker)-\d$/, '')];
    if (!begins.has(id)) begins.set(id, seconds);
    if (event === 'done') times[kind] = (times[kind] ?? 0) + seconds - begins.get(id)!;
  }
  return times;
}

async function main(): Promise<void> {
  try {
    await journey.start(RELEASES);
    await journey.create(OLD_RELEASE);
    await deployShop(journey, 'all nodes');
    await disks.save('upgrade');
    const script = [join(__dirname, 'plain.sh'), journey.lab.servers.releaseMirror, CI_RELEASE, ETCD_PATCH_RELEASE];
    const plain = await measure('the plain script', script.join(' '));
    const own = await measure('kvorum apply', 'npx kvorum apply');
    console.table(readStepTimes());
    console.log(`kvorum apply / the plain script: ${(own / plain).toFixed(2)}`);
  } finally {
    await journey.stop();
    await disks.remove();
  }
}

void main();
