/** The real kubeadm recreates the credentials of a master whose disk is a folder. There is no API server. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { runbooksOf } from 'kvorum/operations';

import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { link, write } from '../../lab/files';
import { kubeadmShape } from '../../runbooks/shapes';
import { freshFolder } from '../../support/folders';
import { AT_LENGTH } from '../../support/seed';

const CERTIFICATES = ['apiserver', 'apiserver-etcd-client', 'front-proxy-client', 'etcd/peer', 'etcd/server'];
const ENDPOINT = 'api.example.org:8443';
const script = runbooksOf(kubeadmShape(1, { endpoint: ENDPOINT }))
  .find(({ name }) => name === 'repair-host.sh')!
  .text();

// scripts/judges.sh installs kubeadm 1.31 only on request.
for (const kubeadm of AT_LENGTH ? (['kubeadm-1.31', 'kubeadm-1.34'] as const) : (['kubeadm-1.34'] as const)) {
  describeConformance(`repair-host with ${kubeadm}`, { judges: [kubeadm, 'kubectl', 'openssl'] }, () => {
    const folder = freshFolder();
    const inFolder = (code: string) =>
      code.replace(/\/(etc\/(kubernetes|kvorum)|var\/lib\/|run\/kvorum)/g, `${folder()}$&`);

    /** Runs a function of the runbook, with the folder as the disk of the host. */
    async function call(name: string): Promise<string> {
      const [, steps = ''] = /\n# --- checks and actions\n([^]*)\n# --- options\n/.exec(script)!;
      const [, functions = ''] = /<< 'FUNCTIONS'.*\n([^]*?)\nFUNCTIONS\n/.exec(script)!;
      const lines = [
        "host=master-1 address=192.0.2.1 addresses='' role=master",
        inFolder(functions),
        `PATH=${folder()}/bin:$PATH`,
        'about() { :; }',
        'on() { (eval "main() { $(cat)\n}" && main); }',
        inFolder(steps),
        `${name} master-1`,
      ];
      write(join(folder(), 'steps.sh'), lines.join('\n'));
      return (await must('bash', [join(folder(), 'steps.sh')])).trim();
    }

    it('finds and recreates missing, damaged and mismatched certificates, keys and kubeconfigs', async () => {
      const pki = join(folder(), 'etc/kubernetes/pki');
      link(join(folder(), 'bin/kubeadm'), judge(kubeadm));
      link(join(folder(), 'bin/kubectl'), judge('kubectl'));
      write(join(folder(), 'run/.keep'), '');
      const settings = join(folder(), 'var/lib/kvorum/delivered/ClusterConfiguration.yaml');
      const fields = ['apiVersion: kubeadm.k8s.io/v1beta4', 'kind: ClusterConfiguration', `certificatesDir: ${pki}`];
      const version = (await must(judge(kubeadm), ['version', '-o', 'short'])).trim();
      const endpoint = `controlPlaneEndpoint: ${ENDPOINT}`;
      write(
        settings,
        [...fields, endpoint, `kubernetesVersion: ${version}`, 'encryptionAlgorithm: ECDSA-P256', ''].join('\n'),
      );
      const init = join(folder(), 'init.yaml');
      const host = `${fields[0]}\nkind: InitConfiguration\nlocalAPIEndpoint: {advertiseAddress: 192.0.2.1}\n`;
      write(init, `${readFileSync(settings, 'utf8')}---\n${host}`);
      await must(judge(kubeadm), ['init', 'phase', 'certs', 'all', `--config=${init}`]);
      const flags = CERTIFICATES.map((name) => `- --file=${pki}/${name}.crt\n`);
      write(join(folder(), 'etc/kubernetes/manifests/all.yaml'), flags.join(''));
      const intact = readFileSync(join(pki, 'etcd/server.crt'), 'utf8');

      writeFileSync(join(pki, 'apiserver.key'), readFileSync(join(pki, 'ca.key')));
      writeFileSync(join(pki, 'front-proxy-client.crt'), '');
      rmSync(join(pki, 'etcd/peer.key'));
      for (const end of ['crt', 'key'])
        writeFileSync(join(pki, `apiserver-etcd-client.${end}`), readFileSync(join(pki, `ca.${end}`)));
      expect(await call('is_recreate_credentials')).toBe(
        'no: missing or damaged: admin.conf, controller-manager.conf, scheduler.conf, kubelet.conf, ' +
          'apiserver-etcd-client.crt, apiserver.crt, etcd/peer.crt, front-proxy-client.crt',
      );
      await call('do_recreate_credentials');
      expect(await call('is_recreate_credentials')).toBe('yes');
      expect(readFileSync(join(pki, 'etcd/server.crt'), 'utf8')).toBe(intact);

      // Without the cluster's settings, kubeadm leaves out the endpoint's name.
      for (const end of ['crt', 'key']) rmSync(join(pki, `apiserver.${end}`));
      write(init, readFileSync(init, 'utf8').replace(endpoint, ''));
      await must(judge(kubeadm), ['init', 'phase', 'certs', 'apiserver', `--config=${init}`]);
      expect(await call('is_recreate_credentials')).toBe('no: missing or damaged: apiserver.crt');
      await call('do_recreate_credentials');
      expect(await call('is_recreate_credentials')).toBe('yes');
    });
  });
}
