/** Workers in Yandex Cloud, as `apply.sh` changes and destroys them. */
import { readFileSync, writeFileSync } from 'node:fs';

import { ProcessWrites } from '../../../lib/app/writer/process-writes';
import { describeConformance } from '../../judges/shared';
import { terraformNeeds } from '../../judges/terraform';
import { stubShellEnv } from '../../runbooks/stub-shell';
import { silentStderr } from '../../support/stderr';
import { AppliedCluster } from '../cli/applied-cluster';

describeConformance('workers', terraformNeeds, () => {
  let cluster: AppliedCluster;
  silentStderr();

  const synth = (count: number, cores = 4, labels: Readonly<Record<string, string>> = {}): void =>
    cluster.synth({ workers: { count, cores, memory: 16 }, labels }, {}, 1);

  beforeAll(() => {
    ProcessWrites.isKept = false;
    cluster = new AppliedCluster();
  });
  afterAll(() => {
    ProcessWrites.isKept = true;
    cluster.end();
  });

  it('are created in parallel, and stopped one at a time', async () => {
    synth(3);
    expect(await cluster.apply([], { KVORUM_KUBECTL: 'none' })).toMatchObject({ code: 0, said: [] });
    writeFileSync(cluster.at('nodes'), 'worker-0 worker-1 worker-2');
    synth(3, 8);
    expect(await cluster.apply([], { KVORUM_KUBECTL: 'none' })).toMatchObject({
      ...{ code: 1, done: [] },
      said: [expect.stringContaining('workers are drained, and stop one at a time, but none is missing')],
    });
    const done = ['update prod-worker-0', 'update prod-worker-1', 'update prod-worker-2'];
    expect(await cluster.apply([], stubShellEnv(cluster.at('')))).toMatchObject({ code: 0, done, said: [] });
    expect(readFileSync(cluster.at('journal'), 'utf8')).toBe(
      [0, 1, 2].map((i) => `drain worker-${i}\nuncordon worker-${i}\n`).join(''),
    );
    expect(await cluster.apply()).toMatchObject({ code: 0, done: [] });
  });

  it('need no kubectl for a change that does not stop them', async () => {
    synth(3, 8, { team: 'shop' });
    const { code, done } = await cluster.apply(['--only', 'prod-workers'], { KVORUM_KUBECTL: 'none' });
    expect([code, done.length]).toEqual([0, 3]);
  });

  it('are destroyed only on explicit request', async () => {
    synth(2, 8, { team: 'shop' });
    expect(await cluster.apply(['--only', 'prod-workers'])).toMatchObject({
      ...{ code: 1, done: [] },
      said: [expect.stringContaining('this would destroy the machine of worker-2')],
    });
    const done = ['delete prod-worker-2'];
    expect(await cluster.apply(['--only', 'prod-workers', '--destroy', 'worker-2'])).toMatchObject({ code: 0, done });
  });

  it('get a balancer and public addresses while they run, and stop to become preemptible', async () => {
    const balancer = { ports: [{ port: 443, targetPort: 30443 }], clients: ['0.0.0.0/0'] };
    const workers = { count: 2, cores: 8, memory: 16, balancer, publicAddresses: true };
    cluster.synth({ workers, labels: { team: 'shop' } }, {}, 1);
    expect(await cluster.apply([], { KVORUM_KUBECTL: 'none' })).toMatchObject({ code: 0, said: [] });
    cluster.synth({ workers: { ...workers, preemptible: true }, labels: { team: 'shop' } }, {}, 1);
    expect(await cluster.apply(['--only', 'prod-workers'], { KVORUM_KUBECTL: 'none' })).toMatchObject({
      code: 1,
      done: [],
    });
  });
});
