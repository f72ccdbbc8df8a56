import { Operation } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts } from '../../judges/etcd/etcd-hosts';
import { describeConformance } from '../../judges/shared';
import { itAtLength } from '../../support/seed';
import { expectWhole, scriptOf } from './runbooks-on-etcd';

describeConformance('two of five etcd members are lost', { judges: etcdJudges }, () => {
  let hosts: EtcdHosts;
  let path: string;
  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', 5);
    await hosts.etcdctl('etcd-1', 'put', 'kept', 'there');
    for (const name of ['etcd-4', 'etcd-5']) await hosts.powerOff(name, true);
    path = hosts.write('replace-master', scriptOf(Operation.replaceMaster(), hosts.shape(5)));
  });
  afterAll(() => hosts.stop());

  test('a replacement stops unless both are named', async () => {
    const alone = await hosts.operate(path, ['--dead', 'etcd-4']);
    expect([alone.code, alone.stderr]).toEqual([10, expect.stringContaining('add --lost with its name')]);
  });

  itAtLength('both are replaced, one at a time', async () => {
    await hosts.install('etcd-4');
    await hosts.boot('etcd-4');
    const both = await hosts.operate(path, ['--dead', 'etcd-4', '--lost', 'etcd-5'], 'etcd-5\netcd-4');
    expect([both.code, both.stderr]).toEqual([0, '']);
    await expectWhole(hosts, ['etcd-1', 'etcd-2', 'etcd-3', 'etcd-4']);

    await hosts.install('etcd-5');
    await hosts.boot('etcd-5');
    expect(await hosts.operate(path, ['--dead', 'etcd-5'])).toMatchObject({ code: 0, stderr: '' });
    await expectWhole(hosts, ['etcd-1', 'etcd-2', 'etcd-3', 'etcd-4', 'etcd-5']);
  });
});
