/** The virtual address on masters that wait for a cluster. */

import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { clusterWith, keepalived } from '../../clusters/programs';
import { silentStderr } from '../../support/stderr';

const BOOTS = Number(process.env.KVORUM_BOOTS ?? 5);

silentStderr();

it(`without an API server nobody holds the address for 20 s, in ${BOOTS} boots`, async () => {
  for (let i = 0; i < BOOTS; i++) {
    const cluster = KubeadmCluster.of(clusterWith(keepalived, { phase: 'steady' }), true);
    try {
      await cluster.lab.boot();
      const until = Date.now() + 20_000;
      while (Date.now() < until) {
        expect(await cluster.lab.holders()).toEqual([]);
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
      // Nobody holds an address either where keepalived does not run.
      for (const host of cluster.masters) {
        const states = await cluster.lab.shell(host, 'systemctl is-active haproxy keepalived');
        expect([host, states.trim()]).toEqual([host, 'active\nactive']);
      }
    } finally {
      await cluster.stop();
    }
  }
}, 1_200_000);
