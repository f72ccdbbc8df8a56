/** Hosts leave a zone: `apply.sh` at each moment of it, with Terraform. */
import { ProcessWrites } from '../../../lib/app/writer/process-writes';
import { kvorum } from '../../cli/kvorum';
import { describeConformance } from '../../judges/shared';
import { terraformNeeds } from '../../judges/terraform';
import { silentStderr } from '../../support/stderr';
import { AppliedCluster } from '../cli/applied-cluster';

describeConformance('moving out of a zone', terraformNeeds, () => {
  let cluster: AppliedCluster;
  silentStderr();

  const synth = (...letters: readonly ('a' | 'b' | 'd' | 'e')[]): void => {
    const zones = letters.map((letter) => `ru-central1-${letter}` as const);
    cluster.synth({ zones, workers: { count: 2, cores: 4, memory: 16 } });
  };
  const accept = (...words: readonly string[]): void => {
    const paths = ['--lock', cluster.at('kvorum.lock.json'), '--output', cluster.at('kvorum.out')];
    expect(kvorum('accept', ...words, ...paths)).toMatchObject({ code: 0 });
  };

  beforeAll(async () => {
    ProcessWrites.isKept = false;
    cluster = new AppliedCluster();
    synth('a', 'b', 'd');
    expect(await cluster.apply()).toMatchObject({ code: 0 });
    accept('--adopt');
    synth('a', 'd', 'e');
  });
  afterAll(() => {
    ProcessWrites.isKept = true;
    cluster.end();
  });

  it('a plain apply keeps the machines, and only creates the new subnet', async () => {
    const others = ['create subnet prod-ru-central1-e'];
    expect(await cluster.apply()).toMatchObject({ code: 0, said: [], done: [], others });
    expect(await cluster.apply()).toMatchObject({ code: 0, said: [], done: [], others: [] });
  });

  it('a working master is kept, whatever the operator types', async () => {
    expect(await cluster.apply(['--replace', 'master-1'])).toMatchObject({
      ...{ code: 1, done: [], others: [] },
      said: [expect.stringContaining('master-1 is still a working master')],
    });
  });

  it('the runbook moves a master and deletes its old disk, and no apply reverts that', async () => {
    // Its old API server is off, and the new one does not answer yet.
    for (const address of ['10.10.64.11', '10.10.192.11']) cluster.setState('down', address, true);
    expect(await cluster.apply(['--replace', 'master-1'])).toMatchObject({
      ...{ code: 0, said: [], done: ['delete prod-master-1', 'create prod-master-1'] },
      others: ['delete disk prod-master-1-etcd', 'create disk prod-master-1-etcd'],
    });
    cluster.setState('down', '10.10.192.11', false);
    expect(await cluster.apply()).toMatchObject({ code: 0, said: [], done: [], others: [] });
  });

  it('a worker is moved on its own', async () => {
    const done = ['delete prod-worker-1', 'create prod-worker-1'];
    expect(await cluster.apply(['--replace', 'worker-1'])).toMatchObject({ code: 0, said: [], done, others: [] });
    expect(await cluster.apply()).toMatchObject({ code: 0, said: [], done: [], others: [] });
  });

  it('a machine that is replaced in the same zone keeps its disk', async () => {
    cluster.setState('down', '10.10.0.10', true);
    const done = ['delete prod-master-0', 'create prod-master-0'];
    expect(await cluster.apply(['--replace', 'master-0'])).toMatchObject({ code: 0, said: [], done, others: [] });
    cluster.setState('down', '10.10.0.10', false);
  });

  it('the old subnet is deleted last', async () => {
    accept('prod', '--by-hand', 'the test has no hosts');
    synth('a', 'd', 'e');
    const others = ['delete subnet prod-ru-central1-b'];
    expect(await cluster.apply()).toMatchObject({ code: 0, said: [], done: [], others });
  });
});
