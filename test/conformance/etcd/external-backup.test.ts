/** The backup that a cluster with an external etcd gets by default, run by BusyBox and curl against a real member. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, SecretValue } from 'kvorum';
import { EtcdBackup, EtcdConnection, EtcdVersion } from 'kvorum/etcd';

import { etcdJudges, EtcdServer } from '../../judges/etcd/etcd';
import type { PodSpec } from '../../judges/kubernetes/pod';
import { freePorts } from '../../judges/loopback';
import { smallImage } from '../../judges/machine/busybox';
import { describeConformance } from '../../judges/shared';
import { kubeadm, lab } from '../../kubeadm/clusters';
import { freshFolder } from '../../support/folders';
import { programOf, runJobPod } from './restore-pods';

const KEYS = 30;

function podOf(version: string, endpoints: readonly string[]): PodSpec {
  const secret = SecretValue.fromEnv('ETCD_CLIENT');
  const distribution = kubeadm({ etcdClient: { ca: secret, certificate: secret, key: secret } });
  const external = new EtcdConnection({ endpoints, version: EtcdVersion.of(version) });
  const cluster = lab(ClusterApp.forTesting(), distribution, { etcd: { external, backup: { minimumFree: 0 } } });
  const backup = cluster.node.children.find((child) => child instanceof EtcdBackup)!;
  return backup.resource.toJson().spec.jobTemplate.spec.template.spec;
}

describeConformance('the backup of an external etcd', { judges: [...etcdJudges, 'curl', 'busybox'] }, () => {
  const folder = freshFolder();

  describe.each(['3.5', '3.6'] as const)('%s', (version) => {
    let server: EtcdServer;
    let down: string;
    beforeAll(async () => {
      server = await EtcdServer.start(version);
      await server.put('/registry/configmaps/default/c', KEYS);
      // The member sends a snapshot in parts of 32 KiB.
      await server.etcdctl('put', '/registry/large', 'x'.repeat(100_000));
      down = `https://127.0.0.1:${(await freePorts(1))[0]}`;
    });
    afterAll(() => server.stop());

    async function backUp(...endpoints: readonly string[]) {
      const PATH = await smallImage(join(folder(), 'bin'));
      return runJobPod(podOf(version, endpoints), server, {
        program: (image, name) => {
          if (image.includes('curl')) return join(PATH, 'sh');
          return image.includes(`:${version}.`) ? programOf(version, name) : undefined;
        },
        env: { PATH },
        volumes: {
          backups: join(folder(), 'backups'),
          pki: join(folder(), 'pki'),
          'client-ca': join(server.pki, 'ca.crt'),
          'client-certificate': join(server.pki, 'healthcheck-client.crt'),
          'client-key': join(server.pki, 'healthcheck-client.key'),
        },
      });
    }

    it('skips a member that is down, and stores a snapshot that its own version has restored', async () => {
      expect(await backUp(down, server.endpoint)).toBeUndefined();
      const [name] = readdirSync(join(folder(), 'backups'));
      const manifest = JSON.parse(readFileSync(join(folder(), 'backups', name, 'manifest.json'), 'utf8'));
      expect(manifest).toMatchObject({ keys: String(KEYS + 1), keysCompared: true });
    });

    it('fails, and names the members, if none answers', async () => {
      expect(await backUp(down)).toMatchObject({
        container: 'connect',
        stderr: expect.stringContaining(`leader: ${down}`),
      });
    });
  });
});
