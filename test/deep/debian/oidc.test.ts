/** A running cluster on stock Debian gets OIDC with one edit and one apply. Each test starts where the one before has ended. */
import { join } from 'node:path';

import type { OidcOptions } from 'kvorum/kubeadm';

import { OidcIssuer } from '../../judges/oidc-issuer';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { inNamespace } from '../../lab/network';
import { labJudges } from '../../lab/releases';
import { tell } from '../../support/stderr';
import { DebianSite, MASTERS, NUMBERS } from '../debian-site';
import { onCall } from './on-call';

jest.setTimeout(1_800_000);

describeConformance('OIDC on stock Debian', { judges: [...labJudges(), 'openssl'] }, () => {
  const site = DebianSite.withCluster();
  const APPLY = 'kvorum apply --yes --accept-host-keys';
  let issuer: OidcIssuer;
  let oidc: OidcOptions;

  beforeAll(async () => {
    const { gateway, namespace } = site.lab.network;
    issuer = await OidcIssuer.start(join(site.lab.folder, 'issuer'), gateway, ['ip', ...inNamespace(namespace)]);
    oidc = { issuerUrl: issuer.url, clientId: 'kubernetes', ca: issuer.ca };
  });
  afterAll(() => issuer.stop());

  async function waitForLogins(): Promise<void> {
    const token = issuer.token({ aud: 'kubernetes', sub: 'reader' });
    const options = `--kubeconfig /dev/null --certificate-authority $out/ca.crt --token ${token}`;
    for (const name of MASTERS) {
      const command = `kubectl ${options} --server https://${site.lab.network.prefix}.${NUMBERS[name]}:6443 auth whoami`;
      await until(`${name} accepts the token`, async () => (await site.run(command)).stdout.includes('oidc:reader'));
    }
  }

  it('every API server accepts a token, and nothing is left to do', async () => {
    site.edit({ kubeadm: { oidc } });
    await site.succeed(APPLY);
    await waitForLogins();
    await site.succeed('kvorum plan');
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
  });

  it('an edit that keeps the API server from starting is rolled back, and reaches no other master', async () => {
    const others = () => site.onHosts('pgrep -x kube-apiserver', ['m2', 'm3']);
    const before = await others();
    // The API server rejects the issuer of its own service accounts.
    site.edit({ kubeadm: { oidc: { ...oidc, issuerUrl: 'https://kubernetes.default.svc.cluster.local' } } });
    const { code, stdout, stderr } = await site.run(APPLY);
    tell(stdout + stderr);
    expect(code).not.toBe(0);
    expect(stdout + stderr).toMatch(/m1 was not ready.*rolled back, and is ready again/);
    expect(await site.lab.host('m1').exec('cat /var/lib/kvorum/failed-api-server.log')).toContain('disallowed issuers');
    expect(await others()).toEqual(before);
    await waitForLogins();
    // The kubelet uses its own host's API server, so the Node becomes Ready only after it.
    await onCall(site).healthy();
  });

  it('the cluster matches the program once the edit is reverted', async () => {
    site.edit({ kubeadm: { oidc } });
    await site.succeed(APPLY);
    await site.succeed('kvorum plan');
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
  });
});
