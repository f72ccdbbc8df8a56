/** Machines that the cloud creates, but that cannot be set up. */
import { ClusterApp, MultiMasterCluster } from 'kvorum';
import { NodeLocalEndpoint } from 'kvorum/balancer';
import { ContainerRuntime } from 'kvorum/kubeadm';
import { BlockDevice, DataDisk, MachineOs } from 'kvorum/machine';
import type { YandexCloudProps } from 'kvorum/yandex';
import { YandexCloud } from 'kvorum/yandex';

import { ENDPOINT, kubeadm } from '../kubeadm/clusters';
import { foundOf } from '../support/findings';
import { backend, cluster, PROPS } from './cloud-cluster';

function found(code: string, props: Partial<YandexCloudProps>): readonly string[] {
  const app = ClusterApp.forTesting();
  cluster(app, { backend, ...props });
  return foundOf(app, code).map(({ message }) => message);
}

const workersWith = (id: string): Partial<YandexCloudProps> => ({
  workers: { ...PROPS.workers!, parts: [new DataDisk({ device: BlockDevice.byId(id), mountPoint: '/var/data' })] },
});

test.each(['virtio-data', 'virtio-etcd'])('workers have no disk %s', (id) => {
  expect(found('KV7128', workersWith(id))).toEqual([
    expect.stringContaining(`no stack creates the disk /dev/disk/by-id/${id} of worker-0, worker-1`),
  ]);
});

test("the masters' etcd disk and the boot disk exist", () => {
  expect(found('KV7128', workersWith('coreos-boot-disk'))).toEqual([]);
});

describe('without a NAT gateway', () => {
  const network = { cidr: '10.10.0.0/16', natGateway: false };
  const masters = { ...PROPS.masters, publicAddresses: true };

  test('machines without a public address are reported', () => {
    expect(found('KV7129', { network, masters })).toEqual([expect.stringMatching(/proxy for worker-0, worker-1$/m)]);
  });

  test('machines with a public address are not, nor are those behind a gateway', () => {
    expect(found('KV7129', { network, masters, workers: { ...PROPS.workers!, publicAddresses: true } })).toEqual([]);
    expect(found('KV7129', {})).toEqual([]);
  });

  test('machines with a proxy are not reported', () => {
    const app = ClusterApp.forTesting();
    const runtime = ContainerRuntime.containerd({ version: '2.1', proxy: { url: 'http://10.10.0.5:3128' } });
    new MultiMasterCluster(app, 'prod', {
      replicas: 3,
      distribution: kubeadm({ runtime }),
      infrastructure: new YandexCloud({ ...PROPS, os: MachineOs.debian({ release: '13' }), network }),
      endpoint: new NodeLocalEndpoint(ENDPOINT),
    });
    expect(foundOf(app, 'KV7129')).toEqual([]);
  });
});
