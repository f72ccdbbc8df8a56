/** What a quorum recovery does when its temporary etcd cannot run. Each test continues the recovery of the one before. */
import { Operation } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts } from '../../judges/etcd/etcd-hosts';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { inSequence } from '../../support/steps';
import { expectWhole, scriptOf, snapshotOf } from './runbooks-on-etcd';

const OFFER = 'can use the database file';
const WARNING = 'The last writes may be missing';

describeConformance('the salvage of a real etcd', { judges: etcdJudges }, () => {
  const step = inSequence();
  let hosts: EtcdHosts;
  let script: string;
  const onSurvivor = async (command: string): Promise<string> => {
    const outcome = await hosts.shell('etcd-3', command);
    expect(outcome).toMatchObject({ code: 0 });
    return outcome.stdout;
  };
  const sumsOf = (member: string) => onSurvivor(`cd ${member} && find . -type f | sort | xargs cksum`);

  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', 3);
    await hosts.etcdctl('etcd-3', 'put', 'kept', 'there');
    await onSurvivor('mount --mkdir --types tmpfs --options size=8m state /var/lib/kvorum');
    for (const name of ['etcd-1', 'etcd-2']) await hosts.powerOff(name);
    script = hosts.write('recover-quorum', scriptOf(Operation.recoverQuorum(), hosts.shape(3)));
  });
  afterAll(() => hosts.stop());

  step('names a full disk, and does not take the file of a canceled restore', async () => {
    await onSurvivor(
      'echo old > /var/lib/kvorum/snapshot.db; cat /dev/zero > /var/lib/kvorum/filler; truncate -s -16K /var/lib/kvorum/filler',
    );
    const { code, stdout, stderr } = await hosts.operate(script);
    expect([code, stderr]).toEqual([20, expect.stringMatching(/the disk of \/var\/lib\/kvorum is full\. Free \d+ MB/)]);
    expect(stdout).not.toContain(OFFER);
    await onSurvivor('mount --options remount,size=1g /var/lib/kvorum');
  });

  step('names a busy port', async () => {
    const urls =
      '--listen-peer-urls=http://127.0.0.1:23792 --listen-client-urls=http://127.0.0.1:23790 --advertise-client-urls=http://127.0.0.1:23790';
    const pid = await onSurvivor(`setsid etcd --data-dir=/var/tmp/other ${urls} > /dev/null 2>&1 & echo $!`);
    await until('the port is busy', async () => (await onSurvivor('ss -Hlnt sport = 23790')) !== '');
    const { code, stdout, stderr } = await hosts.operate(script);
    expect([code, stderr]).toEqual([20, expect.stringContaining('port 23790 is in use')]);
    expect(stdout).not.toContain(OFFER);
    await onSurvivor(`kill -9 ${pid}`);
  });

  step('offers nothing if etcd can read the data', async () => {
    const { code, stdout } = await hosts.operate(script, ['--until', 'salvage']);
    expect([code, stdout.includes(OFFER)]).toEqual([0, false]);
    await onSurvivor('rm /var/lib/kvorum/snapshot.db');
  });

  step('shows any other error, and uses the database file only with consent', async () => {
    await onSurvivor('cd /var/lib/etcd/member/wal && mv *.wal 0000000000000009-00000000000000ff.wal');
    const sums = await sumsOf('/var/lib/etcd/member');
    const declined = await hosts.operate(script, [], 'judged\nno');
    expect(declined.code).toBe(30);
    expect(declined.stdout).toMatch(/the temporary etcd has exited: .*wal: file not found/);
    expect(declined.stdout).toContain(OFFER);

    const { code, stdout } = await hosts.operate(script, ['--database', 'yes']);
    expect([code, stdout]).toEqual([0, expect.stringContaining(WARNING)]);
    await expectWhole(hosts, ['etcd-3']);
    expect(await sumsOf('/var/lib/etcd/replaced-*/member-*')).toBe(sums);
    expect(snapshotOf(hosts)).toMatch(/Z\/etcd\.db$/);
  });
});
