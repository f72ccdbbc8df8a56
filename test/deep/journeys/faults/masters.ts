/** Faults of etcd and the control plane, up to those that need a new machine. */
import type { Step } from '../../../lab/describe-journey';
import { ETCDCTL, memberId, PKI, removeMember, withoutPod } from '../../../lab/etcd';
import { MASTERS, RUNBOOKS, TRUST_NEW_KEY } from '../../../lab/journey';
import type { Journey } from '../../../lab/journey';
import { onCall } from '../../../lab/on-call';

/** etcd works for 30 ms of every 480, as on a storage that answers after half a second. */
const SLOW_DOWN = `systemd-run --quiet --unit=slow-etcd --property='ExecStopPost=/usr/bin/pkill -CONT -x etcd' \\
  sh -c "while kill -STOP $(pgrep -ox etcd); do sleep 0.45; kill -CONT $(pgrep -ox etcd); sleep 0.03; done"`;

/** Moves the data of etcd to a disk of its own, which then fails. */
const FAIL_DISK = `mv /var/lib/etcd/member /root/ && mount -t tmpfs -o size=500m,mode=700 disk /var/lib/etcd &&
  mv /root/member /var/lib/etcd/ && mount -o remount,ro /var/lib/etcd`;

export function breakMasters(journey: Journey, step: Step): void {
  const { lab } = journey;
  const { status, firstFinding, healthy, repair } = onCall(journey);
  const [first, second, third] = MASTERS.map((name) => lab.host(name));

  step('advises deleting a Secret that cannot be decrypted, but only once', async () => {
    await first.exec(`${ETCDCTL} put /registry/secrets/default/old k8s:enc:aescbc:v1:lost-key:0123456789`);
    const finding = /cannot read the object .* begins with k8s:enc:aescbc:v1:lost-key\. .*: (\(umask .*)/;
    await journey.reader.type(await firstFinding(finding));
    expect((await status()).lines.join()).not.toContain('cannot read the object');
    await healthy();
  });

  step('corrects the peer URL of a member', async () => {
    await first.exec(`${ETCDCTL} member update ${memberId('master-2')} --peer-urls=https://10.0.0.99:2380`);
    await repair(/^! master-2: the other etcd members look for it at https:..10.0.0.99.*: (ssh .*)/);
  });

  // This must precede the wrong key: flannel loses its watch then, and misses that a Node came back with another subnet.
  step('restores the role of a master whose Node was deleted', async () => {
    await journey.kubectl('delete node master-2');
    await repair(/^! master-2.*(npx kvorum run repair-host --node master-2 --fixes \S+)$/);
    expect(await journey.kubectl(`get node master-2 -o 'jsonpath={.spec.taints[*].key}'`)).toContain('control-plane');
  });

  step('finds a master with another service account key', async () => {
    await second.exec(`cd ${PKI} && openssl genrsa -out sa.key && openssl rsa -in sa.key -pubout -out sa.pub`);
    await second.exec('pkill -KILL -x kube-apiserver');
    await repair(/^! master-1: .*sa\.(?:key|pub).*(npx kvorum run repair-host --node master-1 --fixes \S+)$/);
  });

  step('regains administrator access', async () => {
    await journey.kubectl('delete clusterrolebinding kubeadm:cluster-admins');
    await repair(/administrator access with admin.conf fails.*(npx kvorum run restore-admin-access --fixes \S+)$/);
  });

  step('removes a leftover learner', async () => {
    await first.exec(`${ETCDCTL} member add ghost --learner --peer-urls=https://10.0.0.99:2380`);
    await repair(/a learner that has never started.*(npx kvorum run remove-etcd-member --id \w+ --fixes \S+)$/);
    expect(await first.exec(`${ETCDCTL} member list`)).not.toContain('10.0.0.99');
  });

  step('names the two masters between which etcd is cut', async () => {
    await third.exec('ip route add blackhole 10.0.0.10');
    await repair(/^! master-0 cannot connect to master-2 on port 2379, 2380.*: (ssh .*)/);
  });

  step('finds a slow etcd every time with the default threshold, and never a fast one', async () => {
    const look = async () => (await status('env -u KVORUM_SLOW_ETCD_MS ')).lines;
    for (let i = 0; i < 8; i++) expect(await look()).toEqual([]);
    await lab.execOn(MASTERS, SLOW_DOWN);
    for (let i = 0; i < 8; i++) expect((await look())[0]).toMatch(/^! (?:etcd is slow on|master-\d: etcd takes) /);
    await lab.execOn(MASTERS, 'systemctl stop slow-etcd');
    await healthy();
  });

  step('says that a master needs another disk, and the replacement waits for it', async () => {
    await second.exec(withoutPod('etcd', FAIL_DISK));
    await firstFinding(
      /^! master-1: etcd is not running because \S+ is read-only.* replace-master --dead master-1 --fixes \S+$/,
    );
    const changeDisk = async () => void (await second.exec('! mountpoint /var/lib/etcd || umount -l /var/lib/etcd'));
    const asking = /is read-only because its disk has failed/;
    expect(await journey.replaceMaster('master-1', [asking, changeDisk])).toMatch(asking);
    await healthy();
  });

  step('names the side to stop if the first master has started a second cluster', async () => {
    await removeMember('master-0', second);
    const unguard = `sed -i -e /--initial-cluster-state/d -e 's#--initial-cluster=.*#--initial-cluster=master-0=https://10.0.0.10:2380#' /root/etcd.yaml`;
    await first.exec(withoutPod('etcd', `rm -r /var/lib/etcd/member; ${unguard}`));
    await first.exec('pkill -KILL -x kube-apiserver || true');
    await firstFinding(
      /^! split brain: .*master-0: 1 members.*master-1 master-2: 2 members.* Keep master-1 master-2: .* Power off master-0 without/,
    );
    await lab.ssh.forgetKey(first);
    await first.destroy();
    await firstFinding(
      /^! master-0: this master is no longer an etcd member.* replace-master --dead master-0 --fixes \S+$/,
    );
    expect((await journey.run('npx kvorum verify')).code).toBeGreaterThanOrEqual(4);
    await journey.boot('master-0');
    await lab.ssh.trustKey(first);
    await repair(
      /^! master-0: .*is safe on master-1 master-2 .*(npx kvorum run replace-master --dead master-0 --fixes \S+)$/,
    );
  });

  step('rebuilds a healthy master, although the runbook is killed', async () => {
    const rebuild = `rebuild-masters --since ${Math.floor(Date.now() / 1000)} --until balancers-master-0`;
    const reinstall = async () => {
      await first.destroy();
      await journey.boot('master-0');
    };
    const { failed } = await journey.reacting([TRUST_NEW_KEY, [/machine-master-0: starting/, reinstall]], () =>
      journey.probe(() => journey.runbook(rebuild, { killAt: 'remove-master-0' })),
    );
    expect(failed).toBeLessThanOrEqual(5);
    // One master stands for all, so the operator abandons the run.
    await journey.reader.type(`rm ${RUNBOOKS}/rebuild-masters.journal`);
  });
}
