import { runbooksOf } from 'kvorum/operations';

import { etcdJudges } from '../../judges/etcd/etcd';
import { EtcdHosts, SLOW_ETCD } from '../../judges/etcd/etcd-hosts';
import { describeConformance } from '../../judges/shared';

// A busy machine can slow a member that the test has not delayed.
const ATTEMPTS = 5;

describeConformance('status.sh with a slow etcd', { judges: etcdJudges }, () => {
  let hosts: EtcdHosts;
  beforeAll(async () => {
    hosts = await EtcdHosts.start('3.6', 3);
  });
  afterAll(() => hosts.stop());

  test('reports the slow members, and no others', async () => {
    const path = hosts.write('status', runbooksOf(hosts.shape(3))[0]!.text());
    const expectFinding = async (expected: RegExp): Promise<void> => {
      let finding = '';
      for (let attempt = 0; attempt < ATTEMPTS && !expected.test(finding); attempt++) {
        finding = SLOW_ETCD.exec((await hosts.operate(path)).stdout)?.[0] ?? 'none';
      }
      expect(finding).toMatch(expected);
    };
    await expectFinding(/^none$/);

    await hosts.delayAnswers('etcd-2', 400);
    await expectFinding(/^! etcd-2\S* etcd takes /);

    await hosts.delayAnswers('etcd-1', 400);
    await hosts.delayAnswers('etcd-3', 400);
    await expectFinding(/^! etcd is slow on etcd-1 etcd-2 etcd-3: /);
  });
});
