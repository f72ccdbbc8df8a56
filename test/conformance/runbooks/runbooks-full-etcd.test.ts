import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { Operation, runbooksOf } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts, HOSTS } from '../../judges/etcd/etcd-hosts';
import type { Outcome } from '../../judges/run';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { AT_LENGTH, itAtLength } from '../../support/seed';
import { scriptOf } from './runbooks-on-etcd';

const QUOTA = 24 * 1024 * 1024;
const VALUE = 'head -c 400000 /dev/zero | tr "\\0" x';

describeConformance('an etcd that has reached its quota', { judges: etcdJudges }, () => {
  describe.each(AT_LENGTH ? (['3.4', '3.5', '3.6'] as const) : (['3.6'] as const))('etcd %s', (version) => {
    let hosts: EtcdHosts;
    beforeAll(async () => {
      hosts = await EtcdHosts.start(version, 1);
      const unit = join(hosts.folder, 'etcd-1/etc/systemd/system/etcd.service');
      writeFileSync(unit, readFileSync(unit, 'utf8').replace(/^ExecStart=\S+/m, `$& --quota-backend-bytes=${QUOTA}`));
      await hosts.powerOff('etcd-1');
      await hosts.boot('etcd-1');
      await hosts.healthy(['etcd-1']);
    });
    afterAll(() => hosts.stop());

    /** Writes until etcd refuses. With `keys` below the number of writes, old versions of them are left behind. */
    const fill = async (prefix: string, keys: number): Promise<void> => {
      const put = hosts.etcdctlLine('etcd-1', 'put');
      const { stderr } = await hosts.shell(
        'etcd-1',
        `i=0; while ${VALUE} | ${put} ${prefix}$((i % ${keys})); do i=$((i + 1)); done`,
      );
      expect(stderr).toContain('database space exceeded');
    };
    const freeSpace = (): Promise<Outcome> => {
      const script = scriptOf(Operation.freeSpace(), hosts.shape(1));
      return hosts.operate(hosts.write('free-space', script));
    };

    test('status.sh reports it first, and free-space.sh helps although most of the space is in use', async () => {
      await fill('report-', 42);
      const { stdout } = await hosts.operate(hosts.write('status', runbooksOf(hosts.shape(1))[0]!.text()));
      expect(/^! .*/m.exec(stdout)?.[0]).toMatch(/^! etcd has no space left and rejects writes/);
      expect(await freeSpace()).toMatchObject({ code: 0, stderr: '' });
      await hosts.etcdctl('etcd-1', 'put', 'after', 'works');
      expect(
        (await hosts.etcdctl('etcd-1', 'get', '--prefix', '--keys-only', 'report-')).match(/report-/g),
      ).toHaveLength(42);
    });

    test('keys that are deleted while it is full also free space', async () => {
      await fill('log-', 1000);
      await hosts.etcdctl('etcd-1', 'del', '--prefix', 'log-');
      expect(await freeSpace()).toMatchObject({ code: 0, stderr: '' });
      expect(await hosts.etcdctl('etcd-1', 'alarm', 'list')).toBe('');
      // Defragmentation alone may get just below the quota. The deleted values are gone only after a compaction.
      const status = await hosts.etcdctl('etcd-1', 'endpoint', 'status', '-w', 'json');
      expect(Number(/"dbSize":(\d+)/.exec(status)![1])).toBeLessThan(QUOTA * 0.8);
    });
  });
});

describeConformance('a large etcd database that is mostly unused', { judges: etcdJudges }, () => {
  // etcd 3.4 has the used size only in its metrics and in JSON.
  itAtLength('is reported before a member joins and by status.sh, until free-space.sh has run', async () => {
    const hosts = await EtcdHosts.start('3.4', 1);
    const run = (name: string, script: string, ...args: readonly string[]): Promise<Outcome> =>
      hosts.operate(hosts.write(name, script), args);
    async function findReports(): Promise<readonly boolean[]> {
      const grow = scriptOf(Operation.scaleMasters({ to: HOSTS.slice(0, 3) }), hosts.shape(1));
      const { code, stderr } = await run('scale-masters', grow, '--until', 'members');
      expect(code).toBe(0);
      const { stdout } = await run('status', runbooksOf(hosts.shape(1))[0]!.text());
      return [stderr, stdout].map((text) => /the etcd database has 5\d\d MB, and 9\d percent/.test(text));
    }
    try {
      const put = `head -c 1400000 /dev/zero | tr "\\0" x | ${hosts.etcdctlLine('etcd-1', 'put', 'large')}`;
      for (let i = 0; i < 39; i++) await hosts.shell('etcd-1', `for i in $(seq 10); do ${put}; done`);
      expect(await findReports()).toEqual([false, false]);
      await hosts.etcdctl('etcd-1', 'compact', '391');
      // etcd counts the freed pages at its next write.
      await until('etcd has counted the unused space', async () => {
        await hosts.etcdctl('etcd-1', 'put', 'small', 'x');
        return /"dbSizeInUse":\d{1,7}\D/.test(await hosts.etcdctl('etcd-1', 'endpoint', 'status', '-w', 'json'));
      });
      expect(await findReports()).toEqual([true, true]);
      const freed = await run('free-space', scriptOf(Operation.freeSpace(), hosts.shape(1)));
      expect([freed.code, freed.stderr]).toEqual([0, '']);
      expect(await findReports()).toEqual([false, false]);
    } finally {
      await hosts.stop();
    }
  });
});
