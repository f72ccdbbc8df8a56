/** `apply.sh` of a cluster in Yandex Cloud, run as it is: with Terraform, the provider of the tests, and masters that answer or do not. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, statSync, writeFileSync } from 'node:fs';

import { ProcessWrites } from '../../../lib/app/writer/process-writes';
import { kvorum } from '../../cli/kvorum';
import { run, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { terraformJudges, terraformNeeds } from '../../judges/terraform';
import { stubShellEnv } from '../../runbooks/stub-shell';
import { silentStderr } from '../../support/stderr';
import type { Applied } from '../cli/applied-cluster';
import { AppliedCluster } from '../cli/applied-cluster';

const MASTERS = ['10.10.0.10', '10.10.128.11', '10.10.192.12'] as const;

describeConformance('apply.sh', { ...terraformNeeds, judges: [...terraformJudges, 'shellcheck'] }, () => {
  let cluster: AppliedCluster;
  silentStderr();

  const at = (path: string): string => cluster.at(path);
  const synth: AppliedCluster['synth'] = (...change) => cluster.synth(...change);
  const setState: AppliedCluster['setState'] = (...state) => cluster.setState(...state);
  // The gate answers at once, so nothing is gained by waiting between two checks.
  const fakeClock = () => stubShellEnv(at(''));
  const apply = async (...words: readonly string[]): Promise<Applied> => cluster.apply(words, fakeClock());

  beforeAll(() => {
    // Each synth stands for a run of its own.
    ProcessWrites.isKept = false;
    cluster = new AppliedCluster();
  });
  afterAll(() => {
    ProcessWrites.isKept = true;
    cluster.end();
  });

  it('passes shellcheck', async () => {
    synth();
    const { code, stdout } = await run(judge('shellcheck'), [at('kvorum.out/prod/apply.sh')]);
    expect([code, stdout]).toEqual([0, '']);
  });

  it('creates the machines, masters one at a time, each after the previous one is ready', async () => {
    setState('down', MASTERS[1], true);
    expect(await apply()).toMatchObject({
      code: 1,
      done: ['create prod-master-0', 'create prod-master-1'],
      said: [
        expect.stringContaining(`https://${MASTERS[1]}:6443/readyz was not ready for 1 s: prod-master-1 was applied`),
      ],
    });
    expect(await apply('--list-masters')).toMatchObject({ code: 0, done: [], stdout: 'master-0\nmaster-1\n' });
    setState('down', MASTERS[1], false);
    expect(await apply()).toMatchObject({ code: 0, done: ['create prod-master-2'], said: [] });
    expect(await apply()).toMatchObject({ code: 0, done: [], said: [] });
  });

  it('changes no master while another one is not ready', async () => {
    synth({}, { cores: 8 });
    setState('down', MASTERS[2], true);
    expect(await apply()).toMatchObject({ code: 1, done: [] });
    setState('down', MASTERS[2], false);
    expect(await apply('--plan')).toMatchObject({ code: 0, done: [] });
    expect(await apply('--only', 'master-1')).toMatchObject({ code: 0, done: ['update prod-master-1'] });
  });

  it('resumes after it is killed', async () => {
    setState('hangs', MASTERS[2], true);
    const child = spawn(at('kvorum.out/prod/apply.sh'), {
      env: { ...process.env, ...cluster.env },
      detached: true,
      stdio: 'ignore',
    });
    const closed = once(child, 'close');
    while (!cluster.asked.includes(MASTERS[2])) {
      await new Promise((resolve) => setTimeout(resolve, 100));
    }
    process.kill(-child.pid!, 'SIGKILL');
    await closed;
    setState('hangs', MASTERS[2], false);
    expect(await apply()).toMatchObject({ code: 0, done: ['update prod-master-0', 'update prod-master-2'] });
  });

  it('recreates only the deleted machine, and does not print its keys', async () => {
    setState('down', MASTERS[2], true);
    const gone = { ...fakeClock(), KVORUM_TERRAFORM_GONE: 'prod-master-1', KVORUM_LIMIT: '1000000000' };
    const running = cluster.apply(['--only', 'master-1'], gone);
    // After the first check, the script refreshes the state of that master, with a plan of its own.
    await until('it waits for the last master', () => cluster.asked.split(MASTERS[2]).length > 2);
    expect(cluster.leftovers).toHaveLength(1);
    expect(statSync(at(`cdktf.out/${cluster.leftovers[0]}`)).mode & 0o777).toBe(0o600);
    const { code, stderr } = await run(at('kvorum.out/prod/apply.sh'), ['--only', 'master-0'], { env: cluster.env });
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining('another run is in progress: apply.sh --only master-1, process '),
    ]);
    setState('down', MASTERS[2], false);
    expect(await running).toMatchObject({ code: 0, said: [], done: ['create prod-master-1'] });
  });

  it('destroys the machine of a master only when the program names it', async () => {
    // As if somebody had removed prevent_destroy, and the host name from ignore_changes.
    const file = at('cdktf.out/stacks/prod-master-1/cdk.tf.json');
    const text = readFileSync(file, 'utf8');
    writeFileSync(
      file,
      text
        .replaceAll('"prevent_destroy": true', '"prevent_destroy": false')
        .replace('"hostname",', '')
        .replaceAll('"hostname": "prod-master-1"', '"hostname": "other"'),
    );
    expect(await apply('--only', 'master-1')).toMatchObject({
      ...{ code: 1, done: [] },
      said: [expect.stringContaining('the plan of prod-master-1 destroys a resource of a master')],
    });
    synth({ replacing: 'master-1', imageId: 'fd9' }, { cores: 8 });
    expect(await apply()).toMatchObject({ code: 0, done: ['delete prod-master-1', 'create prod-master-1'] });
    synth({ imageId: 'fd9' }, { cores: 8 });
    expect(await apply()).toMatchObject({ code: 0, done: [] });
  });

  it('changes no master while one that is about to leave is not ready', async () => {
    synth();
    const lock = ['--lock', at('kvorum.lock.json'), '--output', at('kvorum.out')];
    expect(kvorum('accept', '--adopt', ...lock)).toMatchObject({ code: 0 });
    synth({}, { cores: 8, memory: 16 }, 1);
    setState('down', MASTERS[2], true);
    expect(await apply()).toMatchObject({
      code: 1,
      done: [],
      said: [expect.stringContaining(`https://${MASTERS[2]}:6443/readyz was not ready for 1 s`)],
    });
    setState('down', MASTERS[2], false);
    expect(await apply()).toMatchObject({ code: 0, done: ['update prod-master-0'] });
  });

  it('reports what is missing', async () => {
    const said = async (words: readonly string[], more: Readonly<Record<string, string>>) => {
      const { stderr, code } = await run(at('kvorum.out/prod/apply.sh'), words, { env: { ...cluster.env, ...more } });
      return [code, stderr.trim()];
    };
    expect(await said(['--all'], {})).toEqual([1, 'apply.sh: there is no option --all. --help lists the options']);
    expect(await said(['--only', 'master-7'], {})).toEqual([1, 'apply.sh: there is no stack and no host master-7']);
    expect(await said([], { TF: 'no-terraform' })).toEqual([1, expect.stringContaining('no-terraform is missing')]);
    expect(await said([], { KVORUM_STACKS: at('nowhere') })).toEqual([
      1,
      expect.stringContaining('there are no stacks in'),
    ]);
    expect(await said([], { KVORUM_CA: at('nothing') })).toEqual([1, expect.stringContaining('KVORUM_CA')]);
  });
});
