/** Suites that compare the library's tables of Kubernetes versions with the binaries of one release. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { KubernetesVersion } from 'kvorum/kubeadm';

import { COMPONENT_FLAGS } from '../../../lib/kubeadm/facts/component-flags';
import { KUBERNETES, OLDEST_EXTERNAL_ETCD } from '../../../lib/kubeadm/facts/kubernetes-facts';
import { REMOVED_GATES } from '../../../lib/kubeadm/facts/removed-gates';
import { inNamespaces } from '../../judges/balancer';
import type { Section } from '../../judges/kubernetes/component-flags';
import { acceptedNames, helpByFlag, listedNames } from '../../judges/kubernetes/component-flags';
import type { Minor } from '../../judges/kubernetes/releases';
import { binaryName, COMPONENTS, RELEASES } from '../../judges/kubernetes/releases';
import type { Outcome } from '../../judges/run';
import { must, run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder, pathsBelow } from '../../support/folders';

/** Later patch releases of these minor versions require `OLDEST_EXTERNAL_ETCD`, which the library applies to all of them. */
const LOWER_ETCD_MINIMUMS: Readonly<Record<string, string>> = {
  '1.31.4': '3.5.11',
  '1.32.3': '3.5.11',
  '1.33.4': '3.5.11',
};

const ETCD_PORT = 2379;

/**
 * A Node program that runs its arguments as a command, next to a mock etcd that is too old for every kubeadm. The empty
 * PATH keeps kubeadm's preflight checks from calling the machine's modprobe and systemctl.
 */
const WITH_OLD_ETCD = `
const [command, ...args] = process.argv.slice(1);
require('node:http')
  .createServer((_, response) => response.end('{"etcdserver":"3.0.0","etcdcluster":"3.0.0"}'))
  .listen(${ETCD_PORT}, '127.0.0.1', () => {
    const options = { stdio: 'inherit', env: { ...process.env, PATH: '' }, timeout: 50_000, killSignal: 'SIGKILL' };
    require('node:child_process').spawn(command, args, options).on('close', (code) => process.exit(code ?? 1));
  });
`;

/** Checks the flags, the admission plugins and the kubelet's defaults. */
export function describeComponents(minor: Minor): void {
  const release = RELEASES[minor];
  const binaries = Object.values(COMPONENTS).map((command) => binaryName(command, minor));

  describeConformance(`the components of Kubernetes ${release}`, { judges: binaries }, () => {
    it.each(binaries)('%s is the pinned release', async (binary) => {
      expect(await must(judge(binary), ['--version'])).toBe(`Kubernetes v${release}\n`);
    });

    it.each(Object.keys(COMPONENT_FLAGS) as Section[])(
      '%s: the table lists what the binary accepts',
      async (section) => {
        const ranges = COMPONENT_FLAGS[section]!;
        expect(listedNames(ranges, minor)).toEqual(await acceptedNames(section, ranges, minor));
      },
    );

    it('the kubelet lacks the feature gates that its version has removed, and has those that the next one removes', async () => {
      const [removed, left] = [REMOVED_GATES[minor]!, REMOVED_GATES[minor + 1]!];
      const unknown: string[] = [];
      for (const gate of [...removed, ...left]) {
        // It sets the gates first, and then stops at the missing file.
        const args = [`--feature-gates=${gate}=true`, '--config=/no/such/file'];
        const { stderr } = await run(judge(binaryName('kubelet', minor)), args);
        if (stderr.includes('unrecognized feature gate')) unknown.push(gate);
      }
      expect(unknown).toEqual(removed);
    });

    it("refusesCgroupV1 is the kubelet's default", async () => {
      const help = await helpByFlag('kubelet', minor);
      const isOnByDefault = (flag: string): boolean | undefined => help.get(flag)?.includes('(default true)');
      // The help omits a default of false. This flag proves that it still prints a default of true in this form.
      expect(isOnByDefault('fail-swap-on')).toBe(true);
      expect(KubernetesVersion.of(release).refusesCgroupV1).toBe(isOnByDefault('fail-cgroupv1'));
    });
  });
}

/** Checks the images, the feature gates, the oldest external etcd and the FlexVolume mount. */
export function describeKubeadm(minor: Minor): void {
  const release = RELEASES[minor];
  const binary = binaryName('kubeadm', minor);

  describeConformance(`kubeadm ${release}`, { judges: [binary] }, () => {
    const version = KubernetesVersion.of(release);
    const folder = freshFolder();

    /** Runs a command in its own network namespace, with `--config` for a cluster with these settings. */
    async function runWithConfig(command: readonly string[], settings: object = {}): Promise<Outcome> {
      const apiVersion = 'kubeadm.k8s.io/v1beta4';
      const host = {
        localAPIEndpoint: { advertiseAddress: '192.0.2.1' },
        nodeRegistration: { name: 'master', criSocket: `unix://${folder()}/none` },
      };
      const documents = [
        { apiVersion, kind: 'InitConfiguration', ...host },
        { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion: version.tag, ...settings },
      ];
      const file = join(folder(), 'kubeadm.yaml');
      writeFileSync(file, documents.map((document) => JSON.stringify(document)).join('\n---\n'));
      const env = { KUBEADM_INIT_DRYRUN_DIR: join(folder(), 'dry-run') };
      return inNamespaces('ip link set lo up && exec "$@"', [...command, '--config', file], env);
    }

    it('is the pinned release', async () => {
      expect(await must(judge(binary), ['version', '--output', 'short'])).toBe(`v${release}\n`);
    });

    it('uses the images in the tables', async () => {
      const { stdout } = await runWithConfig([judge(binary), 'config', 'images', 'list']);
      expect(version.images()).toEqual(stdout.trim().split('\n'));
    });

    it('lists the feature gates in the table', async () => {
      const help = await must(judge(binary), ['init', '--help']);
      const lines = [...help.matchAll(/(\w+)=true\|false \((\w+ - )?default=(true|false)\)/g)];
      // The help shows no stage for a gate that is generally available, and that is when a gate is locked.
      const gates = lines.map(([, name, stage, value]) => ({
        name,
        enabledByDefault: value === 'true',
        locked: stage === undefined,
      }));
      expect(version.featureGates).toEqual(gates);
    });

    it('rejects the feature gates of other versions, and only those', async () => {
      const own = version.featureGates.map(({ name }) => name);
      const all = new Set(
        Object.values(KUBERNETES).flatMap(({ featureGates }) => featureGates.map(({ name }) => name)),
      );
      const featureGates = Object.fromEntries([...all].map((name) => [name, true]));
      const { stderr } = await runWithConfig([judge(binary), 'config', 'validate'], { featureGates });
      const rejected = [...stderr.matchAll(/(\w+) is not a valid feature name/g)].map(([, name]) => name);
      expect(rejected.sort()).toEqual([...all].filter((name) => !own.includes(name)).sort());
    });

    it('requires the expected version of an external etcd', async () => {
      const { stderr } = await runWithConfig(
        [process.execPath, '-e', WITH_OLD_ETCD, judge(binary), 'init', 'phase', 'preflight', '--dry-run'],
        { etcd: { external: { endpoints: [`http://127.0.0.1:${ETCD_PORT}`] } } },
      );
      expect(stderr).toContain(`external etcd version >= ${LOWER_ETCD_MINIMUMS[release] ?? OLDEST_EXTERNAL_ETCD}-0.`);
    });

    it('mounts the FlexVolume directory if mountsFlexVolumes is true', async () => {
      const phase = ['init', 'phase', 'control-plane', 'controller-manager', '--dry-run'];
      expect(await runWithConfig([judge(binary), ...phase])).toMatchObject({ code: 0 });
      // kubeadm 1.31 writes into a subfolder with a random name.
      const manifest = pathsBelow(folder()).find((path) => path.endsWith('kube-controller-manager.yaml'))!;
      expect(version.mountsFlexVolumes).toBe(readFileSync(join(folder(), manifest), 'utf8').includes('flexvolume'));
    });
  });
}
