/** A kubeadm cluster in Yandex Cloud. */
import { S3Backend } from 'cdktf';
import type { ClusterApp, Replicas } from 'kvorum';
import { Findings, MultiMasterCluster } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import { MachineOs, TimeSync } from 'kvorum/machine';
import type { YandexCloudProps } from 'kvorum/yandex';
import { YandexCloud } from 'kvorum/yandex';

import { ENDPOINT, kubeadm } from '../kubeadm/clusters';

export const PROPS: YandexCloudProps = {
  folderId: 'b1g4c2a3g6vkffp3qacq',
  os: MachineOs.altContainer({ contains: { kubernetes: true, haproxy: true, keepalived: true } }),
  imageId: 'fd8k5kam36qhmnojj8je',
  network: { cidr: '10.10.0.0/16' },
  masters: { cores: 4, memory: 8 },
  workers: { count: 2, cores: 4, memory: 16 },
  apiClients: ['10.0.0.0/8'],
  sshClients: ['10.0.0.0/8'],
  parts: [new TimeSync({ servers: ['ntp.example.org'] })],
};

/** Where the states of the stacks are. */
export const backend: YandexCloudProps['backend'] = (stack) => {
  new S3Backend(stack, { bucket: 'state', key: stack.node.id });
};

/** Makes the cluster in an app. */
export function cluster(
  app: ClusterApp,
  change: Partial<YandexCloudProps> = {},
  replicas: Replicas = 3,
  phase: 'bootstrap' | 'steady' | null = 'steady',
  name = 'prod',
): MultiMasterCluster {
  const infrastructure = new YandexCloud({ ...PROPS, ...change });
  const endpoint = new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.inImage() });
  const made = new MultiMasterCluster(app, name, {
    ...{ replicas, distribution: kubeadm({ phase: phase ?? undefined }), infrastructure, endpoint },
  });
  if ((change.os ?? PROPS.os).setup === 'ignition') Findings.of(made).acknowledge('KV7124', 'the configs are erased');
  if (change.zones?.includes('ru-central1-b')) Findings.of(made).acknowledge('KV7115', 'its machines exist');
  return made;
}

/** A resource in a stack. */
export interface Resource {
  readonly [field: string]: unknown;
  readonly lifecycle?: { readonly prevent_destroy?: boolean; readonly ignore_changes?: readonly string[] };
}

/** A stack, as Terraform reads it. */
export interface Stack {
  readonly resource?: Readonly<Record<string, Readonly<Record<string, Resource>>>>;
  readonly removed?: readonly { readonly from: string }[];
}

/** The stacks of an app, by their ids. */
export function stacksIn(app: ClusterApp): ReadonlyMap<string, Stack> {
  const files = app.render().filter(({ path }) => path.endsWith('cdk.tf.json'));
  return new Map(files.map(({ path, text }) => [path.split('/')[1] ?? '', JSON.parse(text) as Stack]));
}
