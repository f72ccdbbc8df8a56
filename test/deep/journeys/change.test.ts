/** A kubeadm cluster on unmodified Debian hosts is created, changed, destroyed, and created again. */
import { describeJourney } from '../../lab/describe-journey';
import { BUSYBOX_IMAGE } from '../../lab/images';
import { MASTERS, NODES } from '../../lab/journey';
import { expectSettings } from '../../lab/settings';
import { deployEcho } from '../../lab/traffic';
import { createCluster } from './change/creation';
import { makeChanges } from './change/everyday';
import { harden } from './change/hardening';
import { repairHosts } from './change/repairs';
import { changeSettings } from './change/settings';

const FIRST = "{ name: 'master-0', address: '10.0.0.10' },";
const OTHERS = `
        { name: 'master-1', address: '10.0.0.11' },
        { name: 'master-2', address: '10.0.0.12' },`;

describeJourney('change', {}, (journey, step) => {
  const { lab } = journey;

  async function expectMasters(masters: readonly string[]): Promise<void> {
    const nodes = [...masters, 'worker-0'];
    await journey.expectWorking(nodes);
    const labeled = await journey.kubectl('get nodes --selector node-role.kubernetes.io/control-plane -o name');
    expect(labeled.trim().split('\n')).toEqual(masters.map((name) => `node/${name}`));
    const backends = await lab.execOn(nodes, "grep -c '10.0.0.1[012]:6443' /etc/haproxy/haproxy.cfg");
    expect(backends).toEqual(nodes.map(() => `${masters.length}`));
    // Former masters are asked too: they still run.
    const holders = await journey.findHolders();
    expect(holders).toHaveLength(1);
    expect(masters).toContain(holders[0]);
    expect(await journey.kubectl("get secret kept -o 'jsonpath={.data.word}'")).toBe(btoa('here'));
  }

  async function scale(killAt: string): Promise<void> {
    const { failed } = await journey.probe(async () => {
      await journey.killAt('scale-masters', killAt, 'npx kvorum apply --yes --accept-host-keys');
      await journey.apply();
    });
    expect(failed).toBeLessThanOrEqual(5);
  }

  createCluster(journey, step);

  step('goes from three masters to one, although apply is killed', async () => {
    await journey.kubectl('create secret generic kept --from-literal=word=here');
    journey.edit(['replicas: 3', 'replicas: 1'], [OTHERS, '']);
    await scale('remove-master-1');
    await expectMasters(['master-0']);
    await journey.expectNoLeftovers(MASTERS.slice(1));
    for (const host of MASTERS.slice(1).map((name) => lab.host(name))) {
      await host.exec('test -s /var/lib/etcd-old/*-member/snap/db');
      await lab.ssh.forgetKey(host);
      await host.destroy();
    }
  });

  repairHosts(journey, step);
  harden(journey, step);
  makeChanges(journey, step);
  changeSettings(journey, step);

  step('goes back to three masters, although apply is killed', async () => {
    await journey.boot(...MASTERS.slice(1));
    journey.edit(['replicas: 1', 'replicas: 3'], [FIRST, FIRST + OTHERS]);
    await scale('join-master-1');
    await expectMasters(MASTERS);
    await expectSettings(journey, MASTERS);
  });

  step('destroys the cluster, and keeps its backups, a mounted volume and the firewall rules of others', async () => {
    await journey.reader.type('npx kvorum run run-scheduled-backup');
    const worker = lab.host('worker-0');
    // As process 1, sleep ignores SIGTERM, so destroy has to kill it.
    await journey.kubectl(`run sleeper --image=${BUSYBOX_IMAGE} -- sleep 7777`);
    await journey.kubectl('wait pod/sleeper --for=condition=Ready --timeout=2m');
    const countSleepers = () => worker.exec("pgrep --count --full --exact 'sleep 7777' || true");
    expect(await countSleepers()).toBe('1\n');
    await worker.exec(`set -e; mkdir -p /srv/volume /var/lib/kubelet/pods/1/volumes/local; echo precious > /srv/volume/data
      mount --bind /srv/volume /var/lib/kubelet/pods/1/volumes/local; iptables -A INPUT -s 192.0.2.1 -j DROP`);
    const listScheduled = () => lab.execOn(NODES, "find /var/backups -name 'etcd-*Z' -printf '%f\\n' | sort");
    const [backups, scheduled] = [journey.snapshots().length, await listScheduled()];
    expect(scheduled.join()).toContain('etcd-');

    expect(await journey.destroy()).not.toContain('warning:');
    expect([journey.snapshots().length, await listScheduled()]).toEqual([backups + 1, scheduled]);
    expect(await worker.exec('cat /srv/volume/data; iptables -S INPUT')).toMatch(/^precious\n[^]*192\.0\.2\.1/);
    expect(await countSleepers()).toBe('0\n');
    await journey.expectNoLeftovers(NODES);
  });

  step.attached('creates another cluster without a reboot', async () => {
    journey.edit(['replicas: 3', 'replicas: 1'], [OTHERS, '']);
    await journey.reader.type("npx kvorum apply\ngit commit -am 'Create the cluster again'");
    expect(await journey.kubectl('get secret kept --ignore-not-found')).toBe('');
    await deployEcho(lab, journey.kubeconfig);
    await journey.expectWorking(['master-0', 'worker-0']);
  });

  step('destroys that too, and leaves hosts that a new cluster accepts after a reboot', async () => {
    await journey.destroy();
    await Promise.all(
      NODES.map(async (name) => {
        const host = lab.host(name);
        await host.cyclePower();
        await lab.ssh.waitForLogin(host);
        await host.exec('systemctl is-system-running --wait; ! pgrep "^(kube|etcd|haproxy|keepalived|flanneld)"');
      }),
    );
    await journey.reader.type('kvorum.out/prod/apply.sh --create-cluster --check');
  });
});
