/** The library's model of kubeadm's static Pods, compared with the manifests that kubeadm writes. */
import { readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

import { load } from 'js-yaml';

import { kvorum } from '../../cli/kvorum';
import { put, stream } from '../../existing/samples';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { freshFolder, textsBelow } from '../../support/folders';

const apiVersion = 'kubeadm.k8s.io/v1beta4';
const flags = (...pairs: readonly string[]) =>
  pairs.map((pair) => ({ name: pair.split('=')[0], value: pair.replace(/^.*?=/, '') }));

const USUAL = { networking: { podSubnet: '10.244.0.0/16' } };
const CONFIGURATIONS: Readonly<Record<string, object>> = {
  'the defaults': {},
  'many settings': {
    clusterName: 'shop',
    certificatesDir: '/etc/kubernetes/ssl',
    imageRepository: 'registry.example.org/k8s',
    networking: { podSubnet: '10.244.0.0/16', serviceSubnet: '10.32.0.0/20', dnsDomain: 'shop.example' },
    apiServer: {
      extraArgs: flags('service-account-issuer=z', 'service-account-issuer=a', 'authorization-config=/etc/a/b.yaml'),
      extraVolumes: [{ name: 'a', hostPath: '/srv/a', mountPath: '/etc/a', readOnly: true }],
      extraEnvs: [{ name: 'GOGC', value: '50' }],
    },
    controllerManager: { extraArgs: flags('bind-address=0.0.0.0', 'flex-volume-plugin-dir=/opt/flex') },
    scheduler: { extraArgs: flags('bind-address=::') },
    etcd: {
      local: {
        dataDir: '/data/etcd',
        imageTag: '3.5.24-0',
        extraArgs: flags('listen-metrics-urls=http://0.0.0.0:2382'),
      },
    },
  },
  'an external etcd': {
    etcd: {
      external: {
        endpoints: ['https://10.0.0.21:2379', 'https://10.0.0.22:2379'],
        ...{ caFile: '/etc/ssl/etcd/ca.pem', certFile: '/etc/ssl/etcd/ssl/a.pem', keyFile: '/srv/keys/a.pem' },
      },
    },
  },
};

/** The component, the text that is replaced, its replacement, and what names the edit in the program or the report. */
const EDITS: readonly (readonly [string, string | RegExp, string, 'program' | 'report', string])[] = [
  ['kube-apiserver', 'https://127.0.0.1:2379', 'https://etcd.example.org:2379', 'program', 'etcd.example.org'],
  [
    'kube-apiserver',
    /.*sa\.pub\n/,
    '$&    - --service-account-key-file=/etc/kubernetes/pki/z.pub\n',
    'program',
    'z.pub',
  ],
  ['kube-apiserver', 'client-ca-file=/etc/kubernetes/pki/ca', '$&-bundle', 'program', 'ca-bundle.crt'],
  ['kube-apiserver', '10.96.0.0/12', '10.96.0.0/16', 'program', '10.96.0.0/16'],
  ['kube-controller-manager', '10.244.0.0/16', '10.244.0.0/15', 'program', '10.244.0.0/15'],
  ['kube-apiserver', /.*--enable-admission-plugins.*\n/, '', 'report', 'removed --enable-admission-plugins'],
  ['kube-apiserver', '    image:', '    env: [{ name: GOGC, value: "50" }]\n$&', 'program', "name: 'GOGC'"],
  ['kube-apiserver', 'cpu: 250m', 'cpu: 900m', 'report', 'changed resources'],
  ['kube-scheduler', '  hostNetwork', '  hostAliases: [{ ip: 10.0.0.9, hostnames: [a] }]\n$&', 'report', 'hostAliases'],
  ['kube-scheduler', '    image:', '    - --v=4\n$&', 'program', "v: '4'"],
  ['kube-scheduler', '    image:', '    - -v=4\n$&', 'report', 'changed command'],
  ['kube-scheduler', 'failureThreshold: 8', 'failureThreshold: 9', 'report', 'changed livenessProbe'],
  ['kube-scheduler', 'image: registry.k8s.io', 'image: registry.example.org', 'report', 'changed image'],
  ['kube-scheduler', 'path: /etc/kubernetes/scheduler.conf', 'path: /srv/a.conf', 'program', '/srv/a.conf'],
  ['etcd', '    image:', '    - --quota-backend-bytes=4294967296\n$&', 'program', '4294967296'],
  ['etcd', ' path: /var/lib/etcd', ' path: /var/lib/restored', 'program', "dataDir: '/var/lib/restored'"],
  ['etcd', 'http://127.0.0.1:2381', 'http://10.0.0.11:2381', 'report', 'changed --listen-metrics-urls'],
];

describeConformance('static Pods', { judges: ['kubeadm-1.34'] }, () => {
  const folder = freshFolder();
  const binaries = dirname(judge('kubeadm-1.34'));

  /** A configuration and the manifests that kubeadm writes from it, by file name. */
  async function writtenBy(name: string, settings: object): Promise<Readonly<Record<string, string>>> {
    const kubeadm = join(binaries, name);
    const kubernetesVersion = (await must(kubeadm, ['version', '-o', 'short'])).trim();
    const configuration = stream(
      { apiVersion, kind: 'ClusterConfiguration', kubernetesVersion, controlPlaneEndpoint: '10.0.0.5', ...settings },
      {
        ...{ apiVersion, kind: 'InitConfiguration', localAPIEndpoint: { advertiseAddress: '10.0.0.11' } },
        nodeRegistration: { name: 'm1', criSocket: 'unix:///none' },
      },
    );
    const out = put(join(folder(), 'out'), { 'kubeadm.yaml': configuration });
    for (const phase of ['control-plane all', 'etcd local']) {
      const args = ['init', 'phase', ...phase.split(' '), '--dry-run', '--config', join(out, 'kubeadm.yaml')];
      await must(kubeadm, args, { env: { KUBEADM_INIT_DRYRUN_DIR: out } });
    }
    return Object.fromEntries(Object.entries(textsBelow(out)).map(([path, text]) => [basename(path), text]));
  }

  function editsIn(files: Readonly<Record<string, string>>): readonly string[] {
    const { out } = kvorum('check', '--json', put(join(folder(), 'in'), files));
    const findings = JSON.parse(out) as { code: string; message: string }[];
    return findings.filter(({ code }) => code === 'KV6635').map(({ message }) => message);
  }

  describe.each(readdirSync(binaries).filter((name) => /^kubeadm-1\.\d+$/.test(name)))('of %s', (name) => {
    it.each(Object.keys(CONFIGURATIONS))('have no edits with %s', async (title) => {
      const files = await writtenBy(name, CONFIGURATIONS[title]!);
      expect(Object.keys(files)).toHaveLength(title === 'an external etcd' ? 4 : 5);
      expect(editsIn(files)).toEqual([]);
      const edited = files['kube-scheduler.yaml']!.replace('100m', '200m');
      expect(editsIn({ ...files, 'kube-scheduler.yaml': edited })).toHaveLength(1);
    });
  });

  describe('with one edit', () => {
    let files: Readonly<Record<string, string>> | undefined;

    it.each(EDITS)('%s, %s: is named by check, and kept by import (%#)', async (program, from, to, place, expected) => {
      files ??= await writtenBy('kubeadm-1.34', USUAL);
      const name = `${program}.yaml`;
      const edited = files[name]!.replace(from, to);
      expect(load(edited)).not.toEqual(load(files[name]!));
      expect(editsIn({ ...files, [name]: edited })).toHaveLength(1);

      const masters = [1, 2, 3].map((i) => `--master=m${i}=10.0.0.1${i}`);
      const into = join(folder(), 'prod');
      const { out } = kvorum('import', '--json', '--into', into, join(folder(), 'in'), ...masters);
      const { obstacle, notes } = JSON.parse(out) as { obstacle?: string; notes: string[] };
      expect(obstacle).toBeUndefined();
      expect(place === 'program' ? textsBelow(into)['cluster.ts'] : notes.join()).toContain(expected);
    });
  });
});
