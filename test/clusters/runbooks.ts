/** The runbooks of a cluster, run on it one at a time. Each one is killed once and started again. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';

import { EtcdVersion } from 'kvorum/etcd';
import { ClusterShape, KubeadmRunbooks, Operation } from 'kvorum/operations';

import { until } from '../judges/run';
import { AT_LENGTH } from '../support/seed';
import type { KubeadmCluster } from './kubeadm-cluster';
import { endCertificates, endKubelet } from './end-certificates';
import { Operator } from './operator';
import { reconfigure, roundTrip } from './round-trip';

const LIMIT = 400_000;

/** `npm run lab:runbooks` runs all of them, as the deep tier does. Those that take long and have much in common with others are left out. */
export const whole = AT_LENGTH ? test : (): void => undefined;

/** Tests for a cluster that works. It works again after them. */
export function describeRunbooks(clusterOf: () => KubeadmCluster): void {
  describe('its runbooks', () => {
    let operator: Operator;
    let cluster: KubeadmCluster;
    beforeAll(() => {
      cluster = clusterOf();
      operator = new Operator(cluster);
    });
    afterAll(() => operator.stop());

    const shapeOf = (masters: number, joins: 'boot' | 'kubeadm' = 'kubeadm'): ClusterShape => {
      const hosts = cluster.hosts.map(({ name, address }) => ({ name, address }));
      const endpoint = 'api.lab.internal:8443';
      const versions = { kubernetes: '1.34', etcd: EtcdVersion.V3_6 };
      return ClusterShape.kubeadm({
        ...{ name: 'lab', ...versions, endpoint, joins },
        ...{ masters: hosts.slice(0, masters), workers: hosts.slice(masters, 3) },
      });
    };

    const runbooks = (): KubeadmRunbooks => {
      const hosts = cluster.hosts.map(({ name, address }) => ({ name, address }));
      const versions = { kubernetes: '1.34', etcd: EtcdVersion.V3_6 };
      const workers = hosts.filter(({ name }) => !cluster.masters.includes(name));
      const masters = hosts.filter(({ name }) => cluster.masters.includes(name));
      return new KubeadmRunbooks({ name: 'lab', ...versions, endpoint: 'api.lab.internal:8443', masters, workers });
    };

    test(
      'a master that is lost with its disk is replaced',
      async () => {
        await operator.destroy('master03');
        const boot = cluster.lab.boot(['master03']);
        const options = { args: ['--dead', 'master03'], typed: 'master03', killAt: 'remove' };
        const { failed } = await operator.run(Operation.replaceMaster(), shapeOf(3, 'boot'), options);
        await boot;
        expect(failed).toBeLessThanOrEqual(5);
      },
      LIMIT,
    );

    whole(
      'every master gets a new image, one at a time',
      async () => {
        const since = `${Math.floor(Date.now() / 1000)}`;
        const makeAnew = async (name: string): Promise<void> => {
          const node = (): Promise<string> => operator.kubectl('get', 'node', name, '--ignore-not-found', '-o', 'name');
          await until(`${name} has left`, async () => (await node().catch(() => name)) === '', LIMIT);
          await operator.destroy(name);
          await cluster.lab.boot([name]);
        };
        for (const { name } of shapeOf(3).masters) {
          const args = ['--since', since, '--until', `works-${name}`];
          const options = { args, killAt: `remove-${name}`, isPartial: true, limit: 900 };
          const run = operator.run(Operation.rebuildMasters(), shapeOf(3, 'boot'), options);
          const [{ failed }] = await Promise.all([run, makeAnew(name)]);
          expect(failed).toBeLessThanOrEqual(5);
        }
      },
      3 * LIMIT,
    );

    whole(
      'all masters boot again, one at a time',
      async () => {
        const bootAgain = async (name: string): Promise<void> => {
          await operator.untilOff(name, 3 * LIMIT);
          await cluster.lab.cutPower(name);
          await cluster.lab.powerOn(name);
        };
        const since = `${Math.floor(Date.now() / 1000)}`;
        const options = { args: ['--since', since], killAt: 'reboot-master02', limit: 900 };
        const run = operator.run(Operation.restartMasters(), shapeOf(3), options);
        const [{ failed, sent }] = await Promise.all([run, ...cluster.masters.map(bootAgain)]);
        // A host that shuts down ends the requests that its API server is answering.
        expect(failed / sent).toBeLessThan(0.01);
      },
      3 * LIMIT,
    );

    whole(
      'a program changes a flag and the audit policy: master by master, and back',
      async () => {
        await reconfigure(cluster, operator);
      },
      3 * LIMIT,
    );

    whole(
      'certificates are renewed, one master after the other',
      async () => {
        // The first master stands for all: each of them takes almost a minute.
        const options = { args: ['--since', 'now', '--until', 'works-master01'], isPartial: true };
        const { failed } = await operator.run(Operation.renewCertificates(), shapeOf(3), options);
        expect(failed).toBeLessThanOrEqual(3);
      },
      LIMIT,
    );

    whole(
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

    whole(
      'a cluster whose certificates have all ended comes back, and its workers do',
      async () => {
        for (const { name } of cluster.hosts) await endKubelet(cluster, name);
        for (const name of cluster.masters) await endCertificates(cluster, name);
        operator.takeKubeconfig();
        await operator.run(Operation.renewCertificates(), shapeOf(3), { killAt: 'ended', limit: 600 });
        operator.takeKubeconfig();
        await operator.runPlan(runbooks().renewKubelets());
        expect(await operator.kubectl('get', 'nodes')).not.toContain('NotReady');
      },
      3 * LIMIT,
    );

    test(
      'single objects come back from a snapshot, Secrets too',
      async () => {
        await operator.kubectl('-n', 'default', 'create', 'secret', 'generic', 'precious', '--from-literal=key=value');
        await operator.freshSnapshot(shapeOf(3));
        await operator.kubectl('-n', 'default', 'delete', 'secret', 'precious');
        const args = [
          '--snapshot',
          operator.snapshot,
          '--kind',
          'secrets',
          '--namespace',
          'default',
          '--name',
          'precious',
        ];
        await operator.run(Operation.restoreObjects(), shapeOf(3), { args, killAt: 'find' });
        const value = await operator.kubectl(
          '-n',
          'default',
          'get',
          'secret',
          'precious',
          '-o',
          'jsonpath={.data.key}',
        );
        expect(Buffer.from(value, 'base64').toString()).toBe('value');
      },
      LIMIT,
    );

    whole(
      'a namespace comes back from a snapshot, with what its controllers do not make again',
      async () => {
        await operator.kubectl('create', 'namespace', 'shop');
        const inShop = (...args: readonly string[]): Promise<string> => operator.kubectl('-n', 'shop', ...args);
        await inShop('create', 'serviceaccount', 'seller');
        await inShop('create', 'configmap', 'prices', '--from-literal=tea=3');
        await inShop('create', 'deployment', 'front', '--image=registry.k8s.io/pause:3.10.1');
        await inShop('expose', 'deployment', 'front', '--port=80');
        await operator.freshSnapshot(shapeOf(3));
        await operator.kubectl('delete', 'namespace', 'shop');
        const args = ['--snapshot', operator.snapshot, '--kind', 'all', '--namespace', 'shop'];
        await operator.run(Operation.restoreObjects(), shapeOf(3), { args });
        const found = await inShop('get', 'serviceaccounts,configmaps,deployments,services,replicasets', '-o', 'name');
        const names = found
          .trim()
          .split('\n')
          .map((name) => name.replace(/^(replicaset.*front)-.*/, '$1'));
        expect(names).toEqual([
          ...['serviceaccount/default', 'serviceaccount/seller', 'configmap/kube-root-ca.crt', 'configmap/prices'],
          ...['deployment.apps/front', 'service/front', 'replicaset.apps/front'],
        ]);
      },
      LIMIT,
    );

    test(
      'the cluster goes back to a snapshot',
      async () => {
        await operator.kubectl('-n', 'default', 'create', 'configmap', 'later');
        const args = ['--snapshot', operator.snapshot];
        const { gap } = await operator.run(Operation.restoreCluster(), shapeOf(3), { args, killAt: 'swap' });
        // The outage is mostly the start of the control plane, so its length means something only on an idle machine.
        if (AT_LENGTH) expect(gap).toBeLessThan(90);
        const found = await operator.kubectl(
          '-n',
          'default',
          'get',
          'configmap',
          'later',
          '--ignore-not-found',
          '-o',
          'name',
        );
        expect(found).toBe('');
      },
      LIMIT,
    );

    whole(
      'an API server that refuses its audit policy starts again',
      async () => {
        const policy = join(cluster.lab.diskOf('master02'), 'etc/kubernetes/audit/policy.yaml');
        rmSync(policy);
        await cluster.lab.shell(
          'master02',
          `echo 'level: Wrong' > /etc/kubernetes/audit/policy.yaml; pkill -f '^kube-apiserver '`,
        );
        const options = { args: ['--master', 'master02'], killAt: 'policy' };
        expect((await operator.run(Operation.repairApiServer(), shapeOf(3), options)).failed).toBeLessThanOrEqual(3);
      },
      LIMIT,
    );

    whole(
      'two of three masters are lost: the third one goes on alone, and the others join it',
      async () => {
        await cluster.lab.cutPower('master02');
        await cluster.lab.cutPower('master03');
        await operator.run(Operation.recoverQuorum(), shapeOf(3), { killAt: 'salvage' });
        for (const name of ['master02', 'master03']) {
          await cluster.lab.powerOn(name);
          await operator.run(Operation.replaceMaster(), shapeOf(3), { args: ['--dead', name], typed: name });
        }
      },
      2 * LIMIT,
    );

    whole(
      'all masters are lost: new ones have the keys of the old ones, and a snapshot fills their cluster',
      async () => {
        await operator.kubectl('-n', 'default', 'create', 'configmap', 'last', '--from-literal=word=here');
        await operator.freshSnapshot(shapeOf(3));
        for (const name of cluster.masters) await operator.destroy(name);
        await cluster.lab.boot(cluster.masters);
        // The worker has no Node until the snapshot is back.
        const ready = ['get', 'nodes', '--no-headers'];
        const areReady = async (): Promise<boolean> =>
          (await operator.kubectl(...ready).catch(() => '')).match(/ Ready /g)?.length === cluster.masters.length;
        await until('the new masters are Ready', areReady, LIMIT);
        await operator.run(Operation.restoreCluster(), shapeOf(3), { args: ['--snapshot', operator.snapshot] });
        const word = await operator.kubectl('-n', 'default', 'get', 'configmap', 'last', '-o', 'jsonpath={.data.word}');
        expect(word).toBe('here');
        await cluster.lab.settle(200);
      },
      3 * LIMIT,
    );

    whole(
      'masters become workers, and workers masters',
      async () => {
        const down = Operation.scaleMasters({ to: ['master01'], former: 'workers' });
        expect((await operator.run(down, shapeOf(3), { killAt: 'remove-master02' })).failed).toBeLessThanOrEqual(5);
        const up = Operation.scaleMasters({ to: ['master01', 'master02', 'master03'] });
        expect((await operator.run(up, shapeOf(1), { killAt: 'join-master02' })).failed).toBeLessThanOrEqual(5);
      },
      2 * LIMIT,
    );

    whole(
      'a program has one master and then three again: plan, runbook, accept, verify',
      async () => {
        await roundTrip(cluster, operator);
      },
      3 * LIMIT,
    );

    test('in the end everything is as it was', async () => {
      await cluster.lab.settle(200);
    }, 300_000);
  });
}
