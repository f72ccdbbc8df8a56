import { existsSync } from 'node:fs';

import { ExistingHosts, Findings, MultiMasterCluster } from 'kvorum';
import type { ClusterApp, ExistingHostsProps, MultiMasterClusterProps } from 'kvorum';
import { BalancerPrograms, NodeLocalEndpoint } from 'kvorum/balancer';
import {
  ClusterNetwork,
  ClusterSecrets,
  ContainerRuntime,
  Kubeadm,
  KubernetesPrograms,
  KubernetesVersion,
} from 'kvorum/kubeadm';
import type { KubeadmProps } from 'kvorum/kubeadm';
import { MachineOs, TimeSync } from 'kvorum/machine';

/** Masters for a cluster of up to nine. */
export function masters(count: number): readonly { readonly name: string; readonly address: string }[] {
  return Array.from({ length: count }, (_, i) => ({ name: `master0${i + 1}`, address: `10.150.0.16${i + 1}` }));
}

/** What an image needs for `inImage()`. */
export const OWN_IMAGE = { kubernetes: true, haproxy: true, keepalived: true };
export const MASTERS = masters(3);
export const WORKERS = [{ name: 'worker01', address: '10.150.0.171' }];
export const ENDPOINT = { name: 'api.lab.internal', port: 8443, ca: Kubeadm.CA_FILE };

const bootstrapping = new WeakSet<object>();

/** Lets a cluster keep `phase: 'bootstrap'` once it is in a lock, so that a test changes only its own subject. */
export function keepBootstrapping(app: ClusterApp, cluster: MultiMasterCluster): void {
  if (bootstrapping.has(cluster.distribution) && app.lockFile !== undefined && existsSync(app.lockFile))
    Findings.of(cluster).acknowledge('KV6607', 'the test is about another change');
}

/** The distribution of a cluster that is yet to be made, with changes. It is not hardened, so that a test sees only its own files. */
export function kubeadm(change: Partial<KubeadmProps> = {}): Kubeadm {
  const distribution = new Kubeadm({
    kubernetesVersion: KubernetesVersion.of('1.36.3'),
    phase: 'bootstrap',
    secrets: ClusterSecrets.fromDirectory('secrets/lab'),
    programs: KubernetesPrograms.inImage(),
    runtime: ContainerRuntime.crio(),
    network: ClusterNetwork.manifest('/usr/share/k8s/flannel/kube-flannel.yml', { podSubnet: '10.244.0.0/16' }),
    hardening: false,
    clientCa: 'signing',
    ...change,
  });
  if ({ phase: 'bootstrap', ...change }.phase === 'bootstrap') bootstrapping.add(distribution);
  return distribution;
}

/** Hosts with all that a cluster needs, with changes. */
export function hosts(change: Partial<ExistingHostsProps> = {}): ExistingHosts {
  const parts = [new TimeSync({ servers: ['ntp.example.org'] })];
  return new ExistingHosts({
    os: MachineOs.altContainer({ contains: OWN_IMAGE }),
    masters: MASTERS,
    workers: WORKERS,
    parts,
    ...change,
  });
}

/** Three masters and a worker, with a balancer on each. Without `etcd` it has no backup, whose findings would be in every test. */
export function lab(
  app: ClusterApp,
  distribution: Kubeadm = kubeadm(),
  change: Partial<MultiMasterClusterProps> = {},
  id = 'lab',
): MultiMasterCluster {
  const endpoint = new NodeLocalEndpoint({ ...ENDPOINT, programs: BalancerPrograms.inImage() });
  const cluster = new MultiMasterCluster(app, id, {
    replicas: 3,
    distribution,
    infrastructure: hosts(),
    endpoint,
    ...(distribution instanceof Kubeadm && { etcd: { backup: false } }),
    ...change,
  });
  keepBootstrapping(app, cluster);
  return cluster;
}
