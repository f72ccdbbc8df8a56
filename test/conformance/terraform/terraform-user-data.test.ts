/** What `apply.sh` leaves in the metadata of machines, with Terraform and the provider of the tests. Nothing contacts a cloud. */
import { readFileSync, writeFileSync } from 'node:fs';

import { ProcessWrites } from '../../../lib/app/writer/process-writes';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { terraformJudges, terraformNeeds } from '../../judges/terraform';
import { stubShellEnv } from '../../runbooks/stub-shell';
import { silentStderr } from '../../support/stderr';
import { AppliedCluster } from '../cli/applied-cluster';

const MASTERS = ['10.10.0.10', '10.10.128.11', '10.10.192.12'] as const;

describeConformance(
  'user data in Yandex Cloud',
  { ...terraformNeeds, judges: [...terraformJudges, 'shellcheck'] },
  () => {
    let cluster: AppliedCluster;
    silentStderr();

    const apply = (...words: readonly string[]) => cluster.apply(words, stubShellEnv(cluster.at('')));
    const stateOf = (stack: string): string => readFileSync(cluster.at(`terraform.prod-${stack}.tfstate`), 'utf8');
    const hasConfig = (stack: string): boolean => stateOf(stack).includes('/pki/ca.crt');
    const failure = (reason: string) => ({ code: 1, done: [], said: [expect.stringContaining(reason)] });

    beforeEach(() => {
      // Each synth stands for a run of its own.
      ProcessWrites.isKept = false;
      cluster = new AppliedCluster();
    });
    afterEach(() => {
      ProcessWrites.isKept = true;
      cluster.end();
    });

    it('an Ignition config is erased only after its host has joined, and no apply restores it', async () => {
      const workers = { count: 1, cores: 4, memory: 8 };
      cluster.synth({ workers }, {}, 1);
      expect((await apply()).stdout).toMatch(/Next: .*apply.sh --erase-configs\n$/);
      cluster.synth({ workers }, { cores: 8 }, 1);
      expect(await apply('--erase-configs')).toMatchObject(failure('prod-master-0 differs from the program'));
      cluster.synth({ workers }, {}, 1);
      cluster.setState('down', MASTERS[0], true);
      expect(await apply('--erase-configs')).toMatchObject(failure('erased only after it has joined'));
      expect(await apply('--erase-configs', '--only', 'worker-0')).toMatchObject(failure('worker-0 was not Ready'));
      expect([hasConfig('master-0'), hasConfig('workers')]).toEqual([true, true]);

      cluster.setState('down', MASTERS[0], false);
      writeFileSync(cluster.at('nodes'), 'worker-0');
      const erased = await apply('--erase-configs');
      expect(erased).toMatchObject({ code: 0, done: ['update prod-master-0', 'update prod-worker-0'] });
      expect(erased.stdout).toBe('master-0: config erased\nworker-0: config erased\n');
      expect([hasConfig('master-0'), hasConfig('workers')]).toEqual([false, false]);
      expect(stateOf('master-0')).toContain('serial-port-enable');
      expect(await apply('--erase-configs', '--only', 'master-0')).toMatchObject({ code: 0, done: [] });

      cluster.synth({ workers, replacing: 'worker-0' }, { cores: 8 }, 1);
      expect(await apply()).toMatchObject({ code: 0, done: ['update prod-master-0'] });
      expect([hasConfig('master-0'), hasConfig('workers')]).toEqual([false, false]);
      // A new machine needs its config.
      cluster.synth({ workers, replacing: 'worker-0', imageId: 'fd9' }, { cores: 8 }, 1);
      expect((await apply('--only', 'worker-0')).done).toEqual(['delete prod-worker-0', 'create prod-worker-0']);
      expect(hasConfig('workers')).toBe(true);
    });

    it('Debian machines are created without API servers, and changed only while the others are ready', async () => {
      const masters = { cores: 4, memory: 8, publicAddresses: true };
      cluster.synthDebian({ masters, publicApi: true });
      await must(judge('shellcheck'), [cluster.at('kvorum.out/prod/apply.sh')]);
      for (const address of MASTERS) cluster.setState('down', address, true);
      expect(await apply('--only', 'prod-network')).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('api_address = ') as string,
      });
      expect(await apply('--only', 'master-0')).toMatchObject({
        code: 0,
        stdout: expect.stringContaining('public_address = ') as string,
      });
      const created = await apply();
      expect(created).toMatchObject({
        code: 0,
        done: ['create prod-master-1', 'create prod-master-2', 'create prod-worker-0'],
      });
      expect([cluster.asked, created.stdout]).toEqual(['', expect.stringMatching(/Next, .*prod\/hosts\/apply.sh\n$/)]);
      expect([stateOf('master-0').includes('#cloud-config'), hasConfig('master-0')]).toEqual([true, false]);
      expect(await apply('--erase-configs')).toMatchObject({ code: 0, done: [] });

      cluster.synthDebian({ masters: { ...masters, cores: 8 }, publicApi: true });
      for (const address of MASTERS.slice(0, 2)) cluster.setState('down', address, false);
      expect(await apply('--only', 'master-0')).toMatchObject(failure(`${MASTERS[2]}:6443/readyz was not ready`));
      cluster.setState('down', MASTERS[2], false);
      expect(await apply('--only', 'master-0')).toMatchObject({ code: 0, done: ['update prod-master-0'] });
      expect(cluster.asked.trim().split('\n').at(-1)).toBe(MASTERS[0]);
    });
  },
);
