/** What clients lose while the master with the virtual IP fails for ten seconds. */
import { setTimeout as pause } from 'node:timers/promises';

import type { Step } from '../../../lab/describe-journey';
import type { Host } from '../../../lab/host';
import { NODES, VIRTUAL_IP } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

type Action = (host: Host) => Promise<unknown>;

export function failOver(journey: Journey, step: Step): void {
  const { lab } = journey;
  const exec = (command: string) => (host: Host) => host.exec(command);
  const setLink = (state: 'up' | 'down') => (host: Host) => lab.network.setLink(host.address, state);

  async function powerOnAfterTraffic(host: Host): Promise<void> {
    await journey.waitForTraffic(NODES.filter((name) => name !== host.name));
    const advice = `npx kvorum run replace-master --dead ${host.name} --fixes master-unreachable@${host.name}`;
    await onCall(journey).firstFinding(new RegExp(`^! ${host.name} does not answer.*${advice}$`));
    await host.powerOn();
  }

  // The limits count failed requests, at ten a second. Gaps follow the load of the machine, failures do not.
  const faults: readonly (readonly [lost: string, limit: number, cause: Action, heal?: Action])[] = [
    ['API server', 5, exec('pkill -KILL -x kube-apiserver')],
    ['haproxy', 30, exec('systemctl stop haproxy'), exec('systemctl start haproxy')],
    ['link', 10, setLink('down'), setLink('up')],
    ['power', 10, (host) => host.powerOff(), powerOnAfterTraffic],
  ];

  for (const [lost, limit, cause, heal] of faults) {
    step(`few requests fail when the master with the virtual IP loses its ${lost}`, async () => {
      const holders = await journey.findHolders();
      expect(holders).toHaveLength(1);
      const host = lab.host(holders[0]);
      const fail = async () => {
        await pause(6000);
        await cause(host);
        await pause(10_000);
        await heal?.(host);
        await pause(10_000);
      };
      const throughOwnBalancer = await journey.probe(async () => {
        expect((await journey.probe(fail, VIRTUAL_IP)).failed).toBeLessThanOrEqual(limit);
      });
      expect(throughOwnBalancer.failed).toBeLessThanOrEqual(limit);
      await onCall(journey).healthy();
    });
  }
}
