/** Commands for the etcd of a master in the lab. */
import { until } from '../judges/run';
import type { Host } from './host';

export const PKI = '/etc/kubernetes/pki';
export const MANIFESTS = '/etc/kubernetes/manifests';
export const ETCDCTL = `/proc/$(pgrep -ox etcd)/root/usr/local/bin/etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/peer.crt --key ${PKI}/etcd/peer.key`;

export const memberId = (name: string): string =>
  `$(${ETCDCTL} member list | awk -F ', ' '$3 == "${name}" { print $1 }')`;

/** Removes a member through another. etcd refuses until the remaining members have been connected for five seconds. */
export async function removeMember(name: string, through: Host): Promise<void> {
  const remove = `${ETCDCTL} member remove ${memberId(name)} 2>&1 || true`;
  let answer = '';
  await until('etcd has settled', async () => !(answer = await through.exec(remove)).includes('unhealthy cluster'));
  expect(answer).toContain('removed from cluster');
}

/** A command that runs another while a static Pod is stopped. Its manifest is then in /root. */
export const withoutPod = (name: string, command: string): string =>
  `mv ${MANIFESTS}/${name}.yaml /root/ && while pgrep -x ${name}; do sleep 1; done; ${command} && mv /root/${name}.yaml ${MANIFESTS}/`;

/** Empties the data directory, and checks that etcd starts no new cluster from it. */
export async function loseEtcdData(host: Host): Promise<void> {
  await host.exec('systemctl stop kubelet; pkill -KILL -x etcd; rm -r /var/lib/etcd/member; systemctl start kubelet');
  const count = "cat /var/log/pods/kube-system_etcd-*/etcd/*.log | grep -c 'cannot fetch cluster info' || sleep 1";
  await until('etcd exits', async () => Number(await host.exec(count)) > 0);
  expect(await host.exec('ls /var/lib/etcd/member || true')).not.toContain('wal');
}
