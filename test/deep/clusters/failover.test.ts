/** The endpoints on a real cluster: what a client loses while something breaks. */
import { readFileSync } from 'node:fs';

import { ExternalEndpoint } from 'kvorum/balancer';

import type { ClusterLab } from '../../clusters/cluster-lab';
import { causeFault } from '../../clusters/faults';
import type { Fault } from '../../clusters/faults';
import { KubeadmCluster, VIRTUAL_IP } from '../../clusters/kubeadm-cluster';
import { clusterWith, keepalived, nodeLocal } from '../../clusters/programs';
import { shared } from '../../judges/shared';
import { silentStderr } from '../../support/stderr';

const RUNS = Number(process.env.KVORUM_FAULTS ?? 3);

// Failed requests at ten a second. Gaps follow the load of the machine, failures do not.
const LIMITS = { off: 10, link: 10, haproxy: 30, apiserver: 5 } as const;

silentStderr();

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;
}

/** Causes a fault, prints what the client has seen, and returns the number of failed requests. */
async function countLost(endpoint: string, lab: ClusterLab, fault: Fault): Promise<number> {
  const requests = await causeFault(lab, fault);
  process.stdout.write(`${endpoint}, ${fault}: ${JSON.stringify(requests)}\n`);
  return requests.failed;
}

describe.each([
  ['a virtual address on the masters', keepalived, true],
  ['a balancer on each host', () => nodeLocal(false), false],
] as const)('%s', (name, endpoint, hasVirtualIp) => {
  let cluster: KubeadmCluster;

  beforeAll(async () => {
    cluster = KubeadmCluster.of(clusterWith(endpoint), hasVirtualIp);
    await cluster.lab.boot();
    await cluster.lab.settle();
  }, 1_000_000);
  afterAll(() => cluster.stop(), 300_000);

  it.each(Object.keys(LIMITS) as readonly Fault[])(
    'loses few requests during the failure: %s',
    async (kind) => {
      const { lab } = cluster;
      const failed: number[] = [];
      for (let i = 0; i < RUNS; i++) {
        failed.push(await countLost(name, lab, kind));
        await lab.settle();
      }
      expect(median(failed)).toBeLessThanOrEqual(LIMITS[kind]);
    },
    900_000,
  );
});

/** Puts the files of a document on the masters: one balancer for all of them, and the first has the address. */
function useDocument({ lab, masters }: KubeadmCluster): void {
  const read = (name: string): string => readFileSync(shared('tools/ha-lab/seed', name), 'utf8');
  const first = read('keepalived.conf').replaceAll('br0', 'eth0');
  const others = first.replace('state MASTER', 'state BACKUP').replace('priority 101', 'priority 100');
  for (const name of masters) {
    const files = {
      'etc/keepalived/keepalived.conf': name === masters[0] ? first : others,
      'etc/keepalived/check_apiserver.sh': read('check_apiserver.sh'),
      'etc/haproxy/haproxy.cfg': read('haproxy.cfg'),
      'etc/systemd/system-preset/10-document.preset': 'enable haproxy.service\nenable keepalived.service\n',
    };
    lab.change(name, { files });
  }
}

// The limits say something: files that are often copied do not keep them.
it("the reference document's setup loses more requests when the virtual address's host is powered off", async () => {
  const endpoint = new ExternalEndpoint({ name: 'api.lab.internal', port: 8443, address: VIRTUAL_IP });
  const cluster = KubeadmCluster.of(
    clusterWith(() => endpoint),
    true,
  );
  try {
    useDocument(cluster);
    await cluster.lab.boot();
    await cluster.lab.settle();
    expect(await countLost('the document', cluster.lab, 'off')).toBeGreaterThan(LIMITS.off);
  } finally {
    await cluster.stop();
  }
}, 1_400_000);
