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
    const expectFindings = async (...expected: readonly RegExp[]): Promise<void> => {
      const { stdout } = await hosts.operate(path);
      expect(stdout.match(/^etcd-\d +(leader|member) /gm)).toHaveLength(3);
      expect(stdout.match(/^! .*/gm) ?? []).toEqual(expected.map((line) => expect.stringMatching(line)));
    };
    await hosts.delayAnswers('etcd-1', 300);
    await hosts.delayAnswers('etcd-3', 300);
    await expectFindings();

    await hosts.delayAnswers('etcd-2', 5000);
    await expectFindings(/^! etcd-2: etcd takes /);

    // All members are now above the default threshold, so load cannot change the result.
    hosts.slowEtcdMs = undefined;
    await expectFindings(/^! etcd is slow on etcd-1 etcd-2 etcd-3: /);
  });
});
