/** A cluster CA with its chain, in the real API server and controller manager, with the flags that the real kubeadm writes. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';

import { load } from 'js-yaml';

import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { kubectl } from '../../judges/kubernetes/kubectl';
import { Programs } from '../../judges/programs';
import { must, until } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { useProject } from '../../kubeadm/law/project';
import type { Output } from '../../kubeadm/law/project';

const judges = [...apiServerJudges, 'kube-controller-manager', 'kubeadm-1.34', 'openssl', 'curl'] as const;
const NEW_KEY = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'];

describeConformance('an intermediate CA with its chain', { judges }, () => {
  const synth = useProject();
  const read = (...files: readonly string[]) => files.map((file) => readFileSync(file, 'utf8')).join('');

  /** Writes NAME.crt and NAME.key. */
  async function issue(name: string, subject: string, issuer: string | undefined, extension: string): Promise<void> {
    const signer = issuer === undefined ? [] : ['-CA', `${issuer}.crt`, '-CAkey', `${issuer}.key`];
    const files = ['-keyout', `${name}.key`, '-out', `${name}.crt`];
    const extensions = ['-config', '/dev/null', '-addext', extension, '-addext', 'subjectKeyIdentifier=hash'];
    await must(
      judge('openssl'),
      ['req', '-x509', ...NEW_KEY, '-days', '3650', '-subj', subject, ...signer, ...extensions, ...files],
      { cwd: process.cwd() },
    );
  }

  beforeAll(async () => {
    const ca = 'basicConstraints=critical,CA:TRUE';
    await issue('root', '/CN=root', undefined, ca);
    for (const name of ['own', 'sibling']) {
      await issue(name, `/CN=${name}`, 'root', ca);
      await issue(`${name}-admin`, '/CN=admin/O=system:masters', name, 'extendedKeyUsage=clientAuth');
      writeFileSync(`${name}-admin.pem`, read(`${name}-admin.crt`, `${name}.crt`));
    }
    cpSync('secrets', 'chain', { recursive: true });
    writeFileSync('chain/pki/ca.crt', read('own.crt', 'root.crt'));
    cpSync('own.key', 'chain/pki/ca.key');
  });

  /** The flags of a component that name CA files, with the files as the first master gets them. */
  async function caFlags({ folder, read: output }: Output, component: string): Promise<readonly string[]> {
    const disk = join(folder, 'disk');
    mkdirSync(disk, { recursive: true });
    const words = ['init', 'phase', 'control-plane', 'all', '--dry-run', `--config=${join(disk, 'init.yaml')}`];
    writeFileSync(join(disk, 'init.yaml'), output('create/init.yaml').replace('/etc/kvorum/patches', disk));
    await must(judge('kubeadm-1.34'), words, { env: { KUBEADM_INIT_DRYRUN_DIR: disk } });
    const { containers, volumes } = load(read(join(disk, `${component}.yaml`))).spec;
    const flags = containers[0].command.filter((word) =>
      /^--(?:client-ca|cluster-signing-cert|cluster-signing-key)-file=/.test(word),
    );
    const installer = output('hosts/master-0/install.sh');
    return flags.map((flag: string) => {
      const [name, path] = flag.split('=');
      expect(volumes.some(({ hostPath }) => `${path}/`.startsWith(`${hostPath.path}/`))).toBe(true);
      const seed = path.replace('/etc/kubernetes/', '/etc/kvorum/');
      const [, content] = new RegExp(`put_text ${seed} \\d+ root root '([^']*)'`).exec(installer)!;
      mkdirSync(dirname(join(disk, path)), { recursive: true });
      writeFileSync(join(disk, path), content);
      return `${name}=${join(disk, path)}`;
    });
  }

  async function withServer(settings: object, use: (server: ApiServer, output: Output) => Promise<void>) {
    const output = synth({ 'Kubeadm.secrets': 'chain', ...settings });
    const server = await ApiServer.start({ flags: await caFlags(output, 'kube-apiserver') });
    try {
      await use(server, output);
    } finally {
      await server.stop();
    }
  }

  async function statusOf(server: ApiServer, client: string): Promise<string> {
    const { clusters } = JSON.parse(read(server.kubeconfig));
    const files = ['--cert', resolve(`${client}-admin.pem`), '--key', resolve(`${client}-admin.key`)];
    const url = `${clusters[0].cluster.server}/api/v1/secrets`;
    return must(judge('curl'), [
      '--silent',
      '--insecure',
      '--noproxy',
      '*',
      ...files,
      '--output',
      '/dev/null',
      '--write-out',
      '%{http_code}',
      url,
    ]);
  }

  it('signs certificates, and a CA below the same root issues no client', () =>
    withServer({}, async (server, output) => {
      expect([await statusOf(server, 'own'), await statusOf(server, 'sibling')]).toEqual(['200', '401']);
      const programs = new Programs('controller-manager');
      try {
        programs.start('manager', judge('kube-controller-manager'), [
          ...[`--kubeconfig=${server.kubeconfig}`, '--secure-port=0', '--controllers=csrsigning'],
          ...(await caFlags(output, 'kube-controller-manager')),
        ]);
        const request = await must(judge('openssl'), [
          'req',
          '-new',
          '-key',
          resolve('own-admin.key'),
          '-subj',
          '/CN=person',
        ]);
        const spec = {
          request: btoa(request),
          signerName: 'kubernetes.io/kube-apiserver-client',
          usages: ['client auth'],
        };
        const object = {
          apiVersion: 'certificates.k8s.io/v1',
          kind: 'CertificateSigningRequest',
          metadata: { name: 'person' },
          spec,
        };
        writeFileSync('request.json', JSON.stringify(object));
        const admin = (...words: readonly string[]) => kubectl(server.kubeconfig, words);
        await admin('create', '-f', resolve('request.json'));
        await admin('certificate', 'approve', 'person');
        await until('the request is signed', async () => {
          if (programs.lost !== undefined) throw new Error(programs.log('manager'));
          return (await admin('get', 'csr', 'person', '-o', 'jsonpath={.status.certificate}')).stdout !== '';
        });
      } finally {
        await programs.stop();
      }
    }));

  it("accepts that client with clientCa: 'chain'", () =>
    withServer({ 'Kubeadm.clientCa': 'chain' }, async (server) => {
      expect(await statusOf(server, 'sibling')).toBe('200');
    }));

  it('is rejected for the CAs of etcd and the front proxy, whose whole files are trusted', () => {
    for (const name of ['etcd/ca', 'front-proxy-ca']) {
      const secrets = `chain-${name.replace('/', '-')}`;
      cpSync('secrets', secrets, { recursive: true });
      for (const ending of ['crt', 'key']) cpSync(`chain/pki/ca.${ending}`, `${secrets}/pki/${name}.${ending}`);
      expect(() => synth({ 'Kubeadm.secrets': secrets })).toThrow('a single certificate');
      expect(() => synth({ 'Kubeadm.secrets': secrets, 'Kubeadm.clientCa': 'chain' })).not.toThrow();
    }
  });
});
