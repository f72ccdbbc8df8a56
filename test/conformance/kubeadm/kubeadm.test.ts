import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import { join } from 'node:path';

import { loadAll } from 'js-yaml';
import { ClusterApp, SecretValue } from 'kvorum';
import type { MultiMasterCluster, Replicas } from 'kvorum';
import { AuditPolicy } from 'kvorum/audit';
import { ClusterSecrets, KubernetesVersion } from 'kvorum/kubeadm';
import { LoginUser, SudoRules, TimeSync } from 'kvorum/machine';

import { program } from '../../../examples/kubeadm-bare-metal/main';
import { toYaml } from '../../../lib/core/output/yaml';
import { KUBERNETES } from '../../../lib/kubeadm/facts/kubernetes-facts';
import { initSecrets } from '../../../lib/tools/keygen/generate-secrets';
import { copyWithLoader } from '../../judges/kubernetes/dynamic-loader';
import { CI_RELEASE, RELEASES } from '../../judges/kubernetes/releases';
import { LineJudge } from '../../judges/line-judge';
import { IgnitionHost } from '../../judges/machine/ignition-host';
import { run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { hosts, kubeadm, lab, masters, WORKERS } from '../../kubeadm/clusters';
import { OTHER_KEY } from '../../machine/machines';
import { newFolder, removeFolder } from '../../support/folders';
import { AT_LENGTH } from '../../support/seed';
import { silentStderr } from '../../support/stderr';
import type { HostConfig } from '../machine/host-checks';
import { checkHost, verifyUnits } from '../machine/host-checks';

const VERSIONS = [
  [CI_RELEASE, 'kubeadm-1.34'] as const,
  ...(AT_LENGTH
    ? ([
        [RELEASES[35], 'kubeadm-1.35'],
        [RELEASES[36], 'kubeadm-1.36'],
      ] as const)
    : []),
  [RELEASES[37], 'kubeadm-1.37'] as const,
];
const SIZES: readonly (Replicas & number)[] = AT_LENGTH ? [1, 3, 5, 7] : [1, 3];
const IMAGE_UNITS = [
  ...['crio.service', 'kubelet.service', 'haproxy.service', 'keepalived.service'],
  ...['systemd-timesyncd.service', 'dbus.service'],
];
const GROUPS = ['wheel'];
const HOST_JUDGES = ['ignition-2.14', 'ignition-validate-2.14', 'systemd-analyze', 'visudo'] as const;
const COMPONENTS = ['KubeletConfiguration', 'KubeProxyConfiguration'];
const FILES = ['/etc/kubernetes/encryption/config.yaml', '/etc/kubernetes/authentication/config.yaml'];

let folder: string;
beforeAll(() => {
  folder = newFolder();
  initSecrets(join(folder, 'secrets'), 'ECDSA-P256');
});
afterAll(() => removeFolder(folder));
silentStderr();

/** The Ignition configs of a cluster, by host. */
function configsOf(name: string, program: (app: ClusterApp) => MultiMasterCluster): ReadonlyMap<string, string> {
  const place = join(folder, name);
  const app = new ClusterApp({ outdir: join(place, 'dist'), kvorumOutdir: join(place, 'kvorum.out') });
  const cluster = program(app);
  app.synth();
  const hosts = cluster.machines.map(({ host, ignitionFile }) => {
    return [host, readFileSync(join(place, 'kvorum.out', ignitionFile.path), 'utf8')] as const;
  });
  return new Map(hosts);
}

it('the newest version is validated by its own kubeadm', () => {
  const [newest] = VERSIONS.at(-1)!;
  expect(KubernetesVersion.of(newest).minor).toBe(Math.max(...Object.keys(KUBERNETES).map(Number)));
});

const HASH = `$6$rounds=5000$salt$${'a'.repeat(86)}`;
const EVERY_HOST = [
  new TimeSync({ servers: ['ntp.example.org'] }),
  new LoginUser({ name: 'altcos', admin: true, passwordHash: SecretValue.unsafePlainText(HASH) }),
  new SudoRules({ name: 'altcos', rules: [{ user: 'altcos', commands: 'ALL' }] }),
];

/** A cluster of a version and a size. */
function clusterOf(version: string, replicas: Replicas & number) {
  return (app: ClusterApp): MultiMasterCluster => {
    const distribution = kubeadm({
      kubernetesVersion: KubernetesVersion.of(version),
      secrets: ClusterSecrets.fromDirectory(join(folder, 'secrets')),
      nodeFailure: { grace: '30s', evictAfter: '1m30s' },
    });
    const workers = WORKERS.map((worker) => ({ ...worker, zone: 'a' }));
    const infrastructure = hosts({ masters: masters(replicas), workers, parts: EVERY_HOST });
    return lab(app, distribution, { replicas, infrastructure, audit: AuditPolicy.recommended() });
  };
}

/** Whether Ignition and sudo take what they read. */
async function checkReaders(text: string, host: IgnitionHost): Promise<void> {
  const file = join(folder, 'host.ign');
  writeFileSync(file, text);
  const validated = await run(judge('ignition-validate-2.14'), [file]);
  expect([validated.code, validated.stdout, validated.stderr]).toEqual([0, '', '']);
  // Flatcar's own user needs no rule.
  const rules = text.includes('/etc/sudoers.d/') ? readdirSync(join(host.root, 'etc/sudoers.d')) : [];
  for (const name of rules) {
    const { code, stderr } = await run(judge('visudo'), ['-c', '-f', join(host.root, 'etc/sudoers.d', name)]);
    expect([name, code, stderr]).toEqual([name, 0, '']);
  }
}

describe.each(VERSIONS)('hosts of a Kubernetes %s cluster', (version, kubeadm) => {
  describeConformance('', { judges: [...HOST_JUDGES, 'component-config', kubeadm] }, () => {
    it.each(SIZES)(
      'with %d masters: Ignition writes them, and kubeadm, systemd and the components accept their files',
      async (replicas) => {
        const components = new LineJudge('component-config');
        try {
          for (const [name, text] of configsOf(`${version}-${replicas}`, clusterOf(version, replicas))) {
            const host = await IgnitionHost.write(text, GROUPS);
            const at = (path: string): string => join(host.root, path);
            // A program without libraries, so that the folder is all it needs.
            const inside = async (...words: readonly string[]) => {
              const { code, stdout, stderr } = await run('chroot', [host.root, '/kubeadm', ...words]);
              return { name, code, said: code === 0 ? '' : `${stdout}${stderr}` };
            };
            try {
              const config = JSON.parse(text) as HostConfig;
              checkHost(config, host);
              expect(readdirSync(at('etc/sudoers.d')).length).toBeGreaterThan(0);
              await checkReaders(text, host);
              copyWithLoader(judge(kubeadm), host.root, 'kubeadm');
              const file = '--config=/etc/kvorum/kubeadm.yaml';
              expect(await inside('config', 'validate', file)).toEqual({ name, code: 0, said: '' });
              const documents = loadAll(readFileSync(at('etc/kvorum/kubeadm.yaml'), 'utf8')) as { kind: string }[];
              if (documents.some(({ kind }) => kind === 'InitConfiguration')) {
                cpSync(at('etc/kvorum/pki'), at('etc/kubernetes/pki'), { recursive: true });
                for (const phase of [
                  ['certs', 'all'],
                  ['kubeconfig', 'all'],
                  ['control-plane', 'all'],
                  ['etcd', 'local'],
                ]) {
                  expect(await inside('init', 'phase', ...phase, file)).toEqual({ name, code: 0, said: '' });
                }
                const own = documents.filter(({ kind }) => COMPONENTS.includes(kind)).map((one) => toYaml({ ...one }));
                const texts = [...own, ...FILES.map((path) => readFileSync(at(path), 'utf8'))];
                const answers = await components.ask<{ error: string }>(
                  texts.map((one) => ({ document: Buffer.from(one).toString('base64') })),
                );
                expect(answers).toEqual(texts.map(() => ({ error: '' })));
              }
              host.addProgram('/usr/bin/rm');
              await verifyUnits(config, host, IMAGE_UNITS);
            } finally {
              host.remove();
            }
          }
        } finally {
          await components.stop();
        }
      },
    );
  });
});

describeConformance('the hosts of examples/kubeadm-bare-metal', { judges: HOST_JUDGES }, () => {
  beforeAll(() => {
    initSecrets(join(folder, '.kvorum/lab'), 'ECDSA-P256');
    jest.spyOn(os, 'homedir').mockReturnValue(folder);
  });
  afterAll(() => {
    jest.restoreAllMocks();
  });

  it('are written by Ignition, and systemd and sudo accept their files', async () => {
    const configs = configsOf('example', (app) => program(app, OTHER_KEY));
    expect(configs.size).toBe(6);
    for (const text of configs.values()) {
      const host = await IgnitionHost.write(text, GROUPS);
      try {
        const config = JSON.parse(text) as HostConfig;
        checkHost(config, host);
        await checkReaders(text, host);
        host.addProgram('/usr/bin/rm');
        host.addProgram('/usr/bin/containerd');
        await verifyUnits(config, host, [...IMAGE_UNITS, 'containerd.service', 'systemd-sysext.service']);
      } finally {
        host.remove();
      }
    }
  });
});

describeConformance('the reference validator for component configurations', { judges: ['component-config'] }, () => {
  it('checks values, unlike kubeadm', async () => {
    const components = new LineJudge('component-config');
    const proxy = 'apiVersion: kubeproxy.config.k8s.io/v1alpha1\nkind: KubeProxyConfiguration\nmode: nftablez\n';
    const kubelet = 'apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\nmaxPods: -1\n';
    const questions = [proxy, kubelet].map((one) => ({ document: Buffer.from(one).toString('base64') }));
    const answers = await components.ask<{ error: string }>(questions);
    await components.stop();
    expect(answers.map(({ error }) => error !== '')).toEqual([true, true]);
  });
});
