/** Faults of etcd and the masters, each repaired as status.sh advises. */
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import type { HostName } from '../debian-site';
import { DebianSite } from '../debian-site';
import { onCall } from './on-call';

const MANIFESTS = '/etc/kubernetes/manifests';
const PKI = '/etc/kubernetes/pki';
const ETCDCTL = `/proc/$(pgrep -o -x etcd)/root/usr/local/bin/etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/peer.crt --key ${PKI}/etcd/peer.key`;

const withoutEtcd = (command: string) =>
  `mv ${MANIFESTS}/etcd.yaml /root/ && while pgrep -x etcd; do sleep 1; done; ${command}; mv /root/etcd.yaml ${MANIFESTS}/`;

jest.setTimeout(1_800_000);

describeConformance('status.sh on a cluster with broken masters', { judges: labJudges() }, () => {
  const site = DebianSite.withCluster();
  const { type, status, firstFinding, healthy, repair } = onCall(site);
  const on = (host: HostName, command: string) => site.lab.host(host).exec(command);

  beforeAll(() => healthy());

  it('advises deleting a Secret that cannot be decrypted, but only once', async () => {
    await on('m1', `${ETCDCTL} put /registry/secrets/default/old k8s:enc:aescbc:v1:lost-key:0123456789`);
    await type(
      await firstFinding(/cannot read the object .* begins with k8s:enc:aescbc:v1:lost-key\. .*: (\(umask .*)/),
    );
    expect((await status()).lines.join()).not.toContain('cannot read the object');
    await healthy();
  });

  it('corrects the peer URL of a member', async () => {
    await on(
      'm1',
      `${ETCDCTL} member update $(${ETCDCTL} member list | awk -F ', ' '$3 == "m3" { print $1 }') --peer-urls=https://10.77.0.99:2380`,
    );
    await repair(/^! m3: the other etcd members look for it at https:..10.77.0.99.*: (ssh .*)/);
  });

  // This must precede the wrong key: flannel loses its watch then, and misses that a Node came back with another subnet.
  it('restores the role of a master whose Node was deleted', async () => {
    await site.kubectl('delete node m3');
    await repair(/^! m3.*(\.\/repair-host\.sh --node m3)$/, 'm3');
    expect(await site.kubectl(`get node m3 -o 'jsonpath={.spec.taints[*].key}'`)).toContain('control-plane');
  });

  it('finds a master with another service account key', async () => {
    await on('m2', `cd ${PKI} && openssl genrsa -out sa.key && openssl rsa -in sa.key -pubout -out sa.pub`);
    await on('m2', 'pkill -KILL -x kube-apiserver');
    await repair(/^! m2: .*sa\.(?:key|pub).*(\.\/repair-host\.sh --node m2)$/, 'm2');
  });

  it('does not advise restarting a kubelet with an empty configuration', async () => {
    await on('m2', ': > /var/lib/kubelet/config.yaml && systemctl restart kubelet');
    await repair(/^! m2: .*(\.\/repair-host\.sh --node m2)$/, 'm2');
  });

  it('regains administrator access', async () => {
    await site.kubectl('delete clusterrolebinding kubeadm:cluster-admins');
    await repair(/administrator access with admin.conf fails.*(\.\/restore-admin-access\.sh)$/);
  });

  it('removes a leftover learner', async () => {
    await on('m1', `${ETCDCTL} member add ghost --learner --peer-urls=https://10.77.0.99:2380`);
    const command = await firstFinding(/a learner that has never started.*(\.\/remove-etcd-member\.sh --id \w+)$/);
    await type(command, command.split(' ').at(-1));
    await healthy();
  });

  it('names the two masters between which etcd is cut', async () => {
    await on('m3', 'ip route add blackhole 10.77.0.11');
    await repair(/^! m1 cannot connect to m3 on port 2379, 2380.*: (ssh .*)/);
  });

  describe('when the first master has lost its etcd data', () => {
    const removeMember = () =>
      on('m2', `${ETCDCTL} member remove $(${ETCDCTL} member list | awk -F ', ' '$3 == "m1" { print $1 }')`);
    const REPLACE = /^! m1: .*The data is safe on m2 m3 .*(\.\/replace-master\.sh --dead m1)$/;

    it('names the side to stop if that master has started a second cluster', async () => {
      await removeMember();
      const unguarded = `sed -i -e /--initial-cluster-state/d -e 's#--initial-cluster=.*#--initial-cluster=m1=https://10.77.0.11:2380#' /root/etcd.yaml`;
      await on('m1', withoutEtcd(`rm -r /var/lib/etcd/member; ${unguarded}`));
      await on('m1', 'pkill -KILL -x kube-apiserver || true');
      await firstFinding(/^! split brain: .*m1: 1 members.*m2 m3: 2 members.* Keep m2 m3: .* Power off m1 without/);
      await site.replace('m1');
      await repair(REPLACE, 'm1');
    });
  });
});
