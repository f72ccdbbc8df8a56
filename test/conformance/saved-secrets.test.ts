/** Certificates and keys as people save them. */
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import type { MultiMasterClusterProps } from 'kvorum';
import { ExternalEndpoint } from 'kvorum/balancer';
import { ClusterSecrets } from 'kvorum/kubeadm';

import { kvorum } from '../cli/kvorum';
import { edit, outputOf } from '../cluster/changed-programs';
import { TestCa } from '../judges/certificates';
import { must, run } from '../judges/run';
import { describeConformance, judge } from '../judges/shared';
import { kubeadm, lab } from '../kubeadm/clusters';
import { freshFolder, pathsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
silentStderr();
beforeEach(() => void kvorum('secrets', 'init', at('secrets')));

let runs = 0;
function masterConfig(more: Partial<MultiMasterClusterProps> = {}): string {
  const app = new ClusterApp({ outdir: at(`${++runs}/dist`) });
  lab(app, kubeadm({ secrets: ClusterSecrets.fromDirectory(at('secrets')) }), { runbooks: false, ...more });
  app.synth();
  return outputOf(app, 'lab/hosts/master01/master01.ign');
}

test('a byte-order mark and no-break spaces reach no host', () => {
  const clean = masterConfig();
  for (const file of pathsBelow(at('secrets')))
    edit(at(`secrets/${file}`), (text) => `\ufeff${text.replaceAll('\n', '\u00a0\n')}`);
  expect(kvorum('secrets', 'check', at('secrets'))).toMatchObject({ code: 0, err: '' });
  expect(masterConfig()).toBe(clean);
});

describeConformance('an intermediate CA', { judges: ['openssl'] }, () => {
  it('needs its root CA for verification in haproxy, as in OpenSSL', async () => {
    const [root, namesake] = [await TestCa.make(at('root')), await TestCa.make(at('namesake'))];
    const ca = at('secrets/pki/ca.crt');
    const signer = ['-CA', root.certificate, '-CAkey', at('root/ca.key'), '-days', '365'];
    await must(judge('openssl'), [
      'req',
      '-x509',
      '-key',
      at('secrets/pki/ca.key'),
      '-subj',
      '/CN=kubernetes',
      ...signer,
      '-out',
      ca,
    ]);
    const isTrusted = async (): Promise<boolean> =>
      (await run(judge('openssl'), ['verify', '-CAfile', ca, ca])).code === 0;
    appendFileSync(ca, readFileSync(namesake.certificate));

    expect(await isTrusted()).toBe(false);
    expect(kvorum('secrets', 'check', at('secrets'))).toMatchObject({
      code: 0,
      err: expect.stringMatching(/^warn +pki\/ca.crt .*up to its root/),
    });
    expect(masterConfig).toThrow('up to its root');
    expect(() =>
      masterConfig({ endpoint: new ExternalEndpoint({ name: 'api.example.org', port: 6443 }) }),
    ).not.toThrow();

    appendFileSync(ca, readFileSync(root.certificate));
    expect(await isTrusted()).toBe(true);
    expect(kvorum('secrets', 'check', at('secrets')).err).toBe('');
    expect(masterConfig).not.toThrow();
  });
});
