/** Backup and restore Pods of the library, run by the real programs. */
import { dirname } from 'node:path';

import { App, Chart, Testing, Yaml } from 'cdk8s';
import { loadAll } from 'js-yaml';
import { EtcdRestorePod, EtcdVersion } from 'kvorum/etcd';
import type { EtcdRestorePodProps } from 'kvorum/etcd';

import { markCluster } from '../../../lib/topology/cluster-mark';
import { etcdProgram, type EtcdMinor, type EtcdServer } from '../../judges/etcd/etcd';
import { type Ended, PodRun, type PodOptions, type PodSpec } from '../../judges/kubernetes/pod';
import { freePorts } from '../../judges/loopback';
import { type Outcome, run, until } from '../../judges/run';
import { judge } from '../../judges/shared';

/** The Pod as it is in the YAML that a plain app writes. */
export function restoreManifest(version: EtcdMinor, props: Partial<EtcdRestorePodProps>): { readonly spec: PodSpec } {
  const chart = new Chart(new App(), 'etcd', { namespace: 'recovery' });
  // The Pod takes the copies of a cluster with this name.
  markCluster(chart);
  new EtcdRestorePod(chart, 'restore', {
    version: EtcdVersion.of(version),
    image: `registry.example.com/etcd:${version}.30-0`,
    ...props,
  });
  const [pod] = loadAll(Yaml.stringify(...(Testing.synth(chart) as unknown[]))) as { spec: PodSpec }[];
  return pod!;
}

/** A restore Pod, and the etcdctl in it. */
export interface RunningRestore {
  readonly pod: PodRun;
  readonly etcdctl: (...args: readonly string[]) => Promise<Outcome>;
  readonly healthy: () => Promise<boolean>;
  /** Runs the Pod until its store answers. @returns the keys in it. */
  readonly keys: () => Promise<readonly string[]>;
}

/** The programs of all images: etcd's own, those that copy and encrypt, and a shell. */
export function programOf(version: EtcdMinor, name: string): string | undefined {
  if (name === '/bin/sh') return name;
  if (name === 'restic' || name === 'rclone' || name === 'age') return judge(name);
  return etcdProgram(version, name);
}

/** The PATH of images whose scripts call `restic` or `rclone`. */
export function pathOfPrograms(): string {
  return `${dirname(judge('restic'))}:/usr/bin:/bin`;
}

/** Runs the Pod of a backup or drill on the node of an etcd member, and returns the container that failed. */
export async function runJobPod(
  spec: PodSpec,
  server: EtcdServer,
  options: Partial<PodOptions>,
): Promise<Ended | undefined> {
  const [client, peer] = (await freePorts(2)) as [number, number];
  const pod = new PodRun(spec, {
    program: (_image, name) => programOf(server.version, name),
    fields: { 'status.hostIP': '192.0.2.1', 'metadata.name': 'etcd-backup-29377860-abcde' },
    ...options,
    volumes: { pki: server.pki, ...options.volumes },
    replace: [
      [/127\.0\.0\.1:(1?2379|12381)\b/g, `127.0.0.1:${client}`],
      [/127\.0\.0\.1:(1?2380|12382)\b/g, `127.0.0.1:${peer}`],
      [/https:\/\/192\.0\.2\.\d+:2379/g, server.endpoint],
    ],
  });
  try {
    return await pod.complete();
  } finally {
    await pod.stop();
  }
}

/** Makes restore Pods, and ends those of a test after it. */
export function restorePods(
  version: EtcdMinor,
): (manifest: { readonly spec: PodSpec }, options: Partial<PodOptions>) => Promise<RunningRestore> {
  const pods: PodRun[] = [];
  afterEach(async () => {
    for (const pod of pods.splice(0)) await pod.stop();
  });
  return async ({ spec }, options) => {
    const [client, peer] = (await freePorts(2)) as [number, number];
    const pod = new PodRun(spec, {
      program: (_image, name) => programOf(version, name),
      ...options,
      replace: [
        [/127\.0\.0\.1:2379/g, `127.0.0.1:${client}`],
        [/127\.0\.0\.1:2380/g, `127.0.0.1:${peer}`],
      ],
    });
    pods.push(pod);
    const etcdctl = (...args: readonly string[]) =>
      run(etcdProgram(version, 'etcdctl')!, [`--endpoints=http://127.0.0.1:${client}`, ...args]);
    const healthy = async () => (await etcdctl('endpoint', 'health')).code === 0;
    const keys = async () => {
      expect(await pod.init()).toBeUndefined();
      pod.start();
      await until('the store is healthy', healthy);
      const { stdout } = await etcdctl('get', '/registry/', '--prefix', '--keys-only');
      return stdout.split('\n').filter((line) => line !== '');
    };
    return { pod, etcdctl, healthy, keys };
  };
}
