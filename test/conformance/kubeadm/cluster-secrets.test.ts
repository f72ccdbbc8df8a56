/** What `kvorum secrets init` makes, as openssl reads it. */
import { join } from 'node:path';

import { kvorum } from '../../cli/kvorum';
import { must, run } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';

describeConformance('kubeadm cluster secrets', { judges: ['openssl'] }, () => {
  const root = newFolder();
  afterAll(() => removeFolder(root));
  const openssl = (...args: readonly string[]): Promise<string> => must(judge('openssl'), args);

  describe.each(['ECDSA-P256', 'ECDSA-P384', 'RSA-2048'])('%s', (algorithm) => {
    const file = (name: string): string => join(root, algorithm, name);
    beforeAll(() => {
      expect(kvorum('secrets', 'init', file(''), '--algorithm', algorithm).code).toBe(0);
    });

    it.each([
      ['pki/ca', 'kubernetes'],
      ['pki/front-proxy-ca', 'front-proxy-ca'],
      ['pki/etcd/ca', 'etcd-ca'],
    ])('%s passes strict CA validation, and can sign', async (name, commonName) => {
      const [certificate, key] = [file(`${name}.crt`), file(`${name}.key`)];
      await openssl('verify', '-x509_strict', '-check_ss_sig', '-CAfile', certificate, certificate);
      const text = await openssl('x509', '-in', certificate, '-noout', '-text');
      expect(text).toMatch(new RegExp(`Subject: CN ?= ?${commonName}\\n`));
      expect(text).toMatch(/Basic Constraints: critical\s+CA:TRUE\s/);
      expect(text).toMatch(/Key Usage: critical\s+Digital Signature, Key Encipherment, Certificate Sign\s/);

      const [request, leaf] = [file('leaf.csr'), file('leaf.crt')];
      const subject = [
        '-subj',
        '/CN=leaf',
        '-nodes',
        '-newkey',
        'ec',
        '-pkeyopt',
        'ec_paramgen_curve:P-256',
        '-keyout',
        file('leaf.key'),
      ];
      await openssl('req', '-new', ...subject, '-out', request);
      await openssl('x509', '-req', '-in', request, '-CA', certificate, '-CAkey', key, '-days', '1', '-out', leaf);
      expect(await openssl('verify', '-CAfile', certificate, leaf)).toContain('OK');
    });

    it('the service account keys are a pair', async () => {
      const derived = await openssl('pkey', '-in', file('pki/sa.key'), '-pubout');
      expect(await openssl('pkey', '-pubin', '-in', file('pki/sa.pub'), '-pubout')).toBe(derived);
    });
  });

  it('another CA does not verify what they sign', async () => {
    const [own, other] = [join(root, 'ECDSA-P256/leaf.crt'), join(root, 'ECDSA-P384/pki/ca.crt')];
    expect((await run(judge('openssl'), ['verify', '-CAfile', other, own])).code).not.toBe(0);
  });
});
