/** What `apply.sh` does with the state of an interrupted run. The deep tier interrupts the real provider in every operation. */
import { ProcessWrites } from '../../../lib/app/writer/process-writes';
import { must } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { terraformNeeds } from '../../judges/terraform';
import { silentStderr } from '../../support/stderr';
import { inSequence } from '../../support/steps';
import { AppliedCluster } from '../cli/applied-cluster';

const MACHINE = 'yandex_compute_instance.master_0';
const DISK = 'yandex_compute_disk.master_0_etcd';

describeConformance('apply.sh after an interrupted creation', terraformNeeds, () => {
  const step = inSequence();
  let cluster: AppliedCluster;
  silentStderr();

  /** Terraform taints a resource if the provider's wait for its creation is interrupted, or times out. */
  async function taint(...resources: readonly string[]): Promise<void> {
    const { env } = cluster;
    for (const one of resources)
      await must(env.TF!, ['taint', one], { env, cwd: cluster.at('cdktf.out/stacks/prod-master-0') });
  }

  beforeAll(() => {
    ProcessWrites.isKept = false;
    cluster = new AppliedCluster();
  });
  afterAll(() => {
    ProcessWrites.isKept = true;
    cluster.end();
  });

  step('does not take over a disk that it has not created, not even in a second run', async () => {
    cluster.synth({ publicApi: true }, {}, 1);
    const { others } = await cluster.apply(['--only', 'prod-network']);
    expect(others.filter((one) => one.endsWith('prod-api'))).toEqual(['create balancer prod-api']);
    for (let run = 0; run < 2; run++) {
      expect(
        await cluster.apply(['--only', 'master-0'], { KVORUM_TERRAFORM_EXISTING: 'prod-master-0-etcd' }),
      ).toMatchObject({
        ...{ code: 1, done: [], others: [] },
        said: [
          expect.stringContaining('the cloud already has these resources, but the state of prod-master-0 does not'),
        ],
      });
    }
  });

  step('creates the target group after the machine', async () => {
    expect(await cluster.apply(['--only', 'master-0'])).toMatchObject({
      ...{ code: 0, done: ['create prod-master-0'] },
      others: ['create disk prod-master-0-etcd', 'create group prod-api', 'update balancer prod-api'],
    });
  });

  step('keeps a tainted machine and its disk', async () => {
    await taint(MACHINE, DISK);
    expect(await cluster.apply(['--plan', '--only', 'master-0'])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('An earlier run has not finished prod-master-0'),
    });
    expect(await cluster.apply(['--only', 'master-0'])).toMatchObject({
      ...{ code: 0, done: [], others: [] },
      stdout: expect.stringContaining(`the creation of ${MACHINE} finish. It is kept`),
    });
  });

  step('keeps a tainted etcd disk while a replacement lifts its protection', async () => {
    await taint(DISK);
    cluster.setState('down', '10.10.0.10', true);
    expect(await cluster.apply(['--replace', 'master-0'])).toMatchObject({
      ...{ code: 0, others: [] },
      done: ['delete prod-master-0', 'create prod-master-0'],
    });
  });
});
