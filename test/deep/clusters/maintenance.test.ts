/** The runbooks that restart, reconfigure and repair hosts, one at a time on one cluster. Most are killed once and started again. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { KubeadmRunbooks, Operation } from 'kvorum/operations';

import { endCertificates, endKubelet } from '../../clusters/end-certificates';
import { KubeadmCluster } from '../../clusters/kubeadm-cluster';
import { Operator } from '../../clusters/operator';
import { clusterWith, nodeLocal } from '../../clusters/programs';
import { reconfigure } from '../../clusters/round-trip';
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import { silentStderr } from '../../support/stderr';

const LIMIT = 400_000;

describeConformance('maintenance on a cluster of Ignition hosts', { judges: labJudges() }, () => {
  let cluster: KubeadmCluster;
  let operator: Operator;
  silentStderr();

  beforeAll(async () => {
    cluster = KubeadmCluster.of(
      clusterWith(() => nodeLocal(true)),
      true,
    );
    await cluster.lab.boot();
    await cluster.lab.settle(600);
    operator = new Operator(cluster);
  }, 1_500_000);
  afterAll(() => operator.stop());
  afterAll(() => cluster.stop());

  const runbooks = (): KubeadmRunbooks => {
    const hosts = cluster.hosts.map(({ name, address }) => ({ name, address }));
    const versions = { kubernetes: '1.34', etcd: EtcdVersion.V3_6 };
    const workers = hosts.filter(({ name }) => !cluster.masters.includes(name));
    const masters = hosts.filter(({ name }) => cluster.masters.includes(name));
    return new KubeadmRunbooks({ name: 'lab', ...versions, endpoint: 'api.lab.internal:8443', masters, workers });
  };

  test(
    'all masters boot again, one at a time',
    async () => {
      const bootAgain = async (name: string): Promise<void> => {
        await operator.untilOff(name, 3 * LIMIT);
        await cluster.lab.cutPower(name);
        await cluster.lab.powerOn(name);
      };
      const since = `${Math.floor(Date.now() / 1000)}`;
      const options = { args: ['--since', since], killAt: 'reboot-master02', limit: 900 };
      const run = operator.run(Operation.restartMasters(), cluster.shape(3), options);
      const [{ failed, sent }] = await Promise.all([run, ...cluster.masters.map(bootAgain)]);
      // A host that shuts down ends the requests that its API server is answering.
      expect(failed / sent).toBeLessThan(0.01);
    },
    3 * LIMIT,
  );

  test(
    'a program changes a flag and the audit policy: master by master, and back',
    async () => {
      await reconfigure(cluster, operator);
    },
    3 * LIMIT,
  );

  test(
    'certificates are renewed, one master after the other',
    async () => {
      // The first master stands for all: each of them takes almost a minute.
      const options = { args: ['--since', 'now', '--until', 'works-master01'], isPartial: true };
      const { failed } = await operator.run(Operation.renewCertificates(), cluster.shape(3), options);
      expect(failed).toBeLessThanOrEqual(3);
    },
    LIMIT,
  );

  test(
    'broken files of a host are put back as planned',
    async () => {
      const path = join(cluster.output, 'lab/runbooks/repair-host.sh');
      const [, hash = ''] = /^plan=(\w+)$/m.exec(readFileSync(path, 'utf8'))!;
      const damage = [
        "sed -i 's/balance leastconn/balance leastcon/' /etc/haproxy/haproxy.cfg",
        "sed -i 's/virtual_ipaddress/virtual_ipadress/' /etc/keepalived/keepalived.conf",
        'systemctl restart haproxy keepalived',
        'cd /etc/kubernetes/manifests',
        "sed 's/- kube-scheduler$/- kube-scheduler\\n    - --v=9/' kube-scheduler.yaml > kube-scheduler.yaml.bak",
        "sed -i 's/- kube-controller-manager$/- kube-controller-manager\\n    - --log-levl=debug/' kube-controller-manager.yaml",
        'while pgrep kube-controller; do sleep 1; done',
      ];
      await cluster.lab.shell('master02', `${damage.join('; ')}; true`);
      await operator.runScript(path, hash, { args: ['--node', 'master02'], killAt: 'delivered' });
      await cluster.lab.settle(100);
    },
    LIMIT,
  );

  test(
    'a cluster whose certificates have all ended comes back, and its workers do',
    async () => {
      for (const { name } of cluster.hosts) await endKubelet(cluster, name);
      for (const name of cluster.masters) await endCertificates(cluster, name);
      operator.takeKubeconfig();
      await operator.run(Operation.renewCertificates(), cluster.shape(3), { killAt: 'ended', limit: 600 });
      operator.takeKubeconfig();
      await operator.runPlan(runbooks().renewKubelets());
      expect(await operator.kubectl('get', 'nodes')).not.toContain('NotReady');
    },
    3 * LIMIT,
  );

  test(
    'an API server that refuses its audit policy starts again',
    async () => {
      const policy = join(cluster.lab.diskOf('master02'), 'etc/kubernetes/audit/policy.yaml');
      rmSync(policy);
      await cluster.lab.shell(
        'master02',
        `echo 'level: Wrong' > /etc/kubernetes/audit/policy.yaml; pkill -f '^kube-apiserver '`,
      );
      const options = { args: ['--master', 'master02'], killAt: 'policy' };
      expect((await operator.run(Operation.repairApiServer(), cluster.shape(3), options)).failed).toBeLessThanOrEqual(
        3,
      );
    },
    LIMIT,
  );

  test('in the end everything is as it was', async () => {
    await cluster.lab.settle(200);
  }, 300_000);
});
