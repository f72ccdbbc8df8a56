/** Breaks something on a master for ten seconds, while a client on the worker uses the API. */
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import type { Host } from '../lab/host';
import { summarize, underProbe } from '../lab/probe';
import type { Requests } from '../lab/probe';
import { ignitionLab } from './cluster-lab';
import type { ClusterLab } from './cluster-lab';

type Action = (host: Host) => Promise<unknown>;

const FAULTS = {
  off: { cause: (host) => host.powerOff(), heal: (host) => host.powerOn() },
  link: {
    cause: ({ address }) => ignitionLab.network.setLink(address, 'down'),
    heal: ({ address }) => ignitionLab.network.setLink(address, 'up'),
  },
  haproxy: {
    cause: (host) => host.exec('systemctl stop haproxy'),
    heal: (host) => host.exec('systemctl start haproxy'),
  },
  // The kubelet restarts it.
  apiserver: { cause: (host) => host.exec('kill -KILL $(pidof kube-apiserver)'), heal: async () => undefined },
} satisfies Record<string, { cause: Action; heal: Action }>;

export type Fault = keyof typeof FAULTS;

/**
 * Returns what the client has seen before, during and after a fault. It hits the master with the virtual address. In a
 * cluster without one it hits the first master, and the client uses the balancer on its own host.
 */
export async function causeFault(lab: ClusterLab, fault: Fault): Promise<Requests> {
  await lab.settle();
  const [first, worker] = (['master', 'worker'] as const).map((role) => lab.hosts.find((host) => host.role === role)!);
  const target = lab.host((await lab.holders())[0] ?? first!.name);
  const client = {
    host: lab.host(worker!.name),
    kubeconfig: join(lab.diskOf(first!.name), 'etc/kubernetes/admin.conf'),
    address: lab.virtualIp ?? '127.0.0.1',
  };
  const requests = await underProbe(client, async () => {
    await pause(6000);
    await FAULTS[fault].cause(target);
    await pause(10_000);
    await FAULTS[fault].heal(target);
    await pause(10_000);
  });
  return summarize(requests);
}
