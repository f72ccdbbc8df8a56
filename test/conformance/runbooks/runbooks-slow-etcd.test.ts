import { runbooksOf } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts } from '../../judges/etcd/etcd-hosts';
import { describeConformance } from '../../judges/shared';

describeConformance('status.sh with a slow etcd', { judges: etcdJudges }, () => {
  let hosts: EtcdHosts;
  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', 3);
  });
  afterAll(() => hosts.stop());

  test('reports the slow members, and no others', async () => {
    const path = hosts.write('status', runbooksOf(hosts.shape(3))[0]!.text());
    const look = async (): Promise<string> => {
      const { stdout } = await hosts.operate(path);
      return /^! (etcd is slow on|\S+ etcd takes) .*/m.exec(stdout)?.[0] ?? 'well';
    };
    expect(await look()).toBe('well');

    await hosts.delayAnswers('etcd-2', 400);
    expect(await look()).toMatch(/^! etcd-2\S* etcd takes /);

    await hosts.delayAnswers('etcd-1', 400);
    await hosts.delayAnswers('etcd-3', 400);
    expect(await look()).toMatch(/^! etcd is slow on etcd-1 etcd-2 etcd-3: /);
  });
});
