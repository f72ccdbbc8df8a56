import { must } from '../../judges/run';
import { judge } from '../../judges/shared';

/**
 * Saves the snapshot `name` of a real etcd in a folder, and leaves its data in `name.etcd`.
 *
 * @param ca The file with a certificate to store. The folder also needs the file `namespace`.
 * @param key The number of the encryption key that its Secret names.
 */
export async function saveSnapshot(folder: string, name: string, address: string, ca: string, key: number) {
  const [etcdctl, peer] = [judge('etcdctl-3.6'), `https://${address}:2380`];
  const lines = [
    'set -e; ip link set lo up',
    `${judge('etcd')} --data-dir ${name}.etcd --initial-advertise-peer-urls ${peer} --initial-cluster default=${peer} &`,
    `until ${etcdctl} put ca < ${ca}; do kill -0 $!; done`,
    `${etcdctl} put secret k8s:enc:secretbox:v1:key${key}:${name}`,
    `${etcdctl} put namespace < namespace`,
    `${etcdctl} snapshot save ${name}`,
  ];
  await must('unshare', ['--net', '--pid', '--kill-child', 'bash', '-c', lines.join('\n')], { cwd: folder });
}
