import { Operation } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts, HOSTS } from '../../judges/etcd/etcd-hosts';
import { describeConformance } from '../../judges/shared';
import { scriptOf } from './runbooks-on-etcd';

const NAMES = HOSTS.slice(0, 3).map(({ name }) => name);

describeConformance('etcd members whose certificates have expired', { judges: etcdJudges }, () => {
  let hosts: EtcdHosts;
  beforeAll(async () => (hosts = await EtcdHosts.start('3.6', 3)));
  afterAll(() => hosts.stop());

  test('are not treated as lost quorum, and respond again with new certificates, without a restart', async () => {
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    for (const name of NAMES) await hosts.certify(name, false);
    await Promise.all(NAMES.map((name) => hosts.shell(name, 'systemctl restart etcd.service')));
    await expect(hosts.etcdctl('etcd-1', 'get', 'kept')).rejects.toThrow();

    const path = hosts.write('recover-quorum', scriptOf(Operation.recoverQuorum(), hosts.shape(3)));
    for (const args of [[], ['--survivor', 'etcd-1']]) {
      const { code, stderr } = await hosts.operate(path, args);
      expect([code, stderr]).toEqual([10, expect.stringMatching(/a certificate on etcd-1 has expired.*\/server\.crt/)]);
    }

    for (const name of NAMES) await hosts.certify(name, true);
    await hosts.healthy(NAMES);
    expect(await hosts.etcdctl('etcd-1', 'get', 'kept', '--print-value-only')).toBe('there\n');
  });
});
