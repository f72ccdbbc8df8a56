/** A real API server reads the file that `oidc` gives a master, and accepts the tokens of a local issuer. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp } from 'kvorum';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { OidcOptions } from 'kvorum/kubeadm';

import { ApiServer, apiServerJudges } from '../../judges/kubernetes/apiserver';
import { binaryName, RELEASES } from '../../judges/kubernetes/releases';
import { OidcIssuer } from '../../judges/oidc-issuer';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { debianCluster } from '../../kubeadm/debian-cluster';
import { textOf } from '../../machine/machines';
import { newFolder, removeFolder } from '../../support/folders';

const REVIEW = { apiVersion: 'authentication.k8s.io/v1', kind: 'SelfSubjectReview' };

describeConformance('OIDC', { judges: [...apiServerJudges, 'kube-apiserver-1.33', 'openssl'] }, () => {
  const folder = newFolder();
  let issuer: OidcIssuer;
  let server: ApiServer | undefined;

  beforeAll(async () => {
    issuer = await OidcIssuer.start(folder);
  });
  afterEach(() => server?.stop());
  afterAll(() => {
    issuer.stop();
    removeFolder(folder);
  });

  async function start(minor: 33 | 34, options: Partial<OidcOptions>): Promise<void> {
    const oidc = { issuerUrl: issuer.url, ca: issuer.ca, ...options };
    const kubernetesVersion = KubernetesVersion.of(RELEASES[minor]);
    const master = debianCluster(ClusterApp.forTesting(), { kubernetesVersion, oidc }).machine('m1').toButane();
    const [, path] = /name: authentication-config\n +value: (\S+)/.exec(textOf(master, '/etc/kvorum/kubeadm.yaml')!)!;
    const file = join(folder, 'authentication.yaml');
    writeFileSync(file, textOf(master, path!)!);
    const flags = [`--authentication-config=${file}`];
    server = await ApiServer.start({ flags, binary: binaryName('kube-apiserver', minor) });
  }

  /** The user that the server sees, or the status with which it rejects the token. */
  async function logIn(claims: object): Promise<unknown> {
    const path = '/apis/authentication.k8s.io/v1/selfsubjectreviews';
    const { status, body } = await server!.requestAs(issuer.token(claims), path, REVIEW);
    return status === 201 ? (JSON.parse(body) as { status: { userInfo: unknown } }).status.userInfo : status;
  }

  /** The server fetches the issuer's keys in the background. */
  async function firstLogin(claims: object): Promise<unknown> {
    await until('the API server knows the issuer', async () => (await logIn(claims)) !== 401);
    return logIn(claims);
  }

  it.each([
    [33, 403],
    [34, 401],
  ] as const)('1.%d prefixes names by default, and treats anonymous requests as before', async (minor, anonymous) => {
    await start(minor, { clientId: 'kubernetes' });
    const claims = { aud: 'kubernetes', sub: 'reader', groups: ['system:masters'] };
    expect(await firstLogin(claims)).toMatchObject({
      username: 'oidc:reader',
      groups: ['oidc:system:masters', 'system:authenticated'],
    });
    expect(await logIn({ ...claims, groups: undefined })).toMatchObject({ groups: ['system:authenticated'] });
    expect(await logIn({ ...claims, aud: 'other' })).toBe(401);
    const answers = await Promise.all(['/readyz', '/api'].map((path) => server!.requestAs(undefined, path)));
    expect(answers.map(({ status }) => status)).toEqual([200, anonymous]);
  });

  it.each([33, 34] as const)('1.%d follows every option', async (minor) => {
    await start(minor, {
      audiences: ['cli', 'dashboard'],
      ...{ usernameClaim: 'email', usernamePrefix: '', groupsClaim: 'roles', groupsPrefix: 'sso: #' },
      requiredClaims: { tenant: '007' },
    });
    const claims = { aud: 'dashboard', email: 'reader@example.org', roles: ['ops'], tenant: '007' };
    expect(await firstLogin(claims)).toMatchObject({
      username: 'reader@example.org',
      groups: ['sso: #ops', 'system:authenticated'],
    });
    expect(await logIn({ ...claims, tenant: '7' })).toBe(401);
    expect(await logIn({ ...claims, email_verified: false })).toBe(401);
  });

  it('does not start with the issuer of its own service accounts, so a change needs the rollback', async () => {
    await expect(start(34, { issuerUrl: 'https://kvorum.test', clientId: 'a' })).rejects.toThrow('disallowed issuers');
  });
});
