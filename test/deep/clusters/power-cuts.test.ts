/** Power cuts while a kubeadm cluster forms itself, and afterwards. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';

import type { IApiEndpoint } from 'kvorum';

import { causeFault } from '../../clusters/faults';
import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { silentStderr } from '../../support/stderr';

const RUNS = Number(process.env.KVORUM_CUTS ?? 3);
const LIMIT = 900;
silentStderr();

async function withCluster(
  endpoint: () => IApiEndpoint,
  hasVirtualIp: boolean,
  use: (cluster: KubeadmCluster) => Promise<void>,
): Promise<void> {
  const cluster = KubeadmCluster.of(clusterWith(endpoint), hasVirtualIp);
  try {
    await use(cluster);
  } finally {
    await cluster.stop();
  }
}

function say(what: string, seconds: number): void {
  process.stdout.write(`${what}: ok after ${seconds} s\n`);
}

/** Waits for a file on the disk of a host. */
async function until(path: string): Promise<void> {
  const end = Date.now() + LIMIT * 1000;
  while (!existsSync(path)) {
    if (Date.now() > end) throw new Error(`${path} never came`);
    await new Promise((resolve) => setTimeout(resolve, 200));
  }
}

describe.each([
  ['master01', 'init', 15],
  ['master02', 'join', 10],
] as const)('%s loses power during its %s', (host, command, seconds) => {
  it.each(Array.from({ length: RUNS }, (_, i) => i + 1))(
    'and the cluster still forms, run %d',
    async () => {
      await withCluster(
        () => nodeLocal(true),
        true,
        async ({ lab }) => {
          await lab.boot();
          await until(join(lab.diskOf(host), 'var/lib/kvorum', `begun-${command}`));
          await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
          await lab.cutPower(host);
          await lab.powerOn(host);
          say(`${host} cut ${seconds} s into its ${command}`, await lab.settle(LIMIT));
        },
      );
    },
    2_000_000,
  );
});

it("clients lose few requests when the virtual address's host or its balancer fails", async () => {
  await withCluster(
    () => nodeLocal(true),
    true,
    async ({ lab }) => {
      await lab.boot();
      await lab.settle(LIMIT);
      for (const [kind, limit] of [
        ['off', 10],
        ['haproxy', 30],
      ] as const) {
        const requests = await causeFault(lab, kind);
        process.stdout.write(`${kind}: ${JSON.stringify(requests)}\n`);
        expect(requests.failed).toBeLessThanOrEqual(limit);
        await lab.settle(LIMIT);
      }
    },
  );
}, 2_000_000);
