/** `oidc` and `files`: what a new cluster gets, and how a running one gets a change. */
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, SecretValue } from 'kvorum';
import { KubernetesVersion } from 'kvorum/kubeadm';
import type { ApiServerFile, KubeadmProps, OidcOptions } from 'kvorum/kubeadm';

import { Lock } from '../../lib/changes/lock/lock';
import { takeChanges } from '../../lib/plan/delivered-changes';
import { asVersion2 } from '../changes/earlier-lock';
import type { ChangeResult, Program } from '../cluster/changed-programs';
import { adopted, changed, edit, outputOf } from '../cluster/changed-programs';
import { textOf } from '../machine/machines';
import { refusals } from '../support/errors';
import { freshFolder } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { debianCluster } from './debian-cluster';

silentStderr();
const folder = freshFolder();
const RUNBOOK = 'lab/runbooks/reconfigure-control-plane.sh';
const AUTHENTICATION = '/etc/kubernetes/authentication/config.yaml';
const oidc: OidcOptions = { issuerUrl: 'https://sso.example.org/realms/main', clientId: 'kubernetes' };
const V1_33 = { kubernetesVersion: KubernetesVersion.of('1.33.4') };
const TOKENS = { flag: 'token-auth-file', path: '/etc/kubernetes/tokens/tokens.csv', content: 'hunter22,zoë,1\n' };
const SECRET = { ...TOKENS, content: SecretValue.fromEnv('TOKENS') };

type Props = Partial<KubeadmProps>;
const program =
  (props: Props): Program =>
  (app) =>
    void debianCluster(app, { phase: 'steady', ...props });
const change = (to: Props, from: Props = {}): ChangeResult => changed(program(to), adopted(program(from), folder()));

/** The paths of the files that the runbook copies to the masters. */
function delivered({ app }: ChangeResult): readonly string[] {
  return [...outputOf(app, RUNBOOK).matchAll(/^# The masters have a copy of the new (.+)$/gm)].map(([, path]) => path!);
}

describe('oidc', () => {
  test('is added to the file that limits anonymous requests, on masters only', () => {
    const cluster = debianCluster(ClusterApp.forTesting(), { oidc });
    expect(textOf(cluster.machine('m2').toButane(), AUTHENTICATION)).toMatch(/anonymous:[^]*url: https:\/\/sso/);
    expect(JSON.stringify(cluster.machine('w1').toButane())).not.toContain('sso.example.org');
  });

  test.each<readonly [Props, string]>([
    [{ oidc: { ...oidc, issuerUrl: 'http://sso.example.org' } }, 'oidc.issuerUrl'],
    [{ oidc: { ...oidc, issuerUrl: 'https://sso.example.org/?a=b' } }, 'oidc.issuerUrl'],
    [{ oidc: { issuerUrl: oidc.issuerUrl } }, 'oidc'],
    [{ oidc: { ...oidc, audiences: ['a'] } }, 'oidc'],
    [{ oidc: { ...oidc, ca: '/etc/ca.crt' } }, 'oidc.ca'],
    [{ oidc, files: [{ flag: 'authentication-config', path: '/etc/kubernetes/a.yaml', content: 'a' }] }, 'KV6637'],
    [{ oidc, ...V1_33, extraArgs: { apiServer: { 'oidc-client-id': 'a' } } }, 'oidc-client-id'],
  ])('is rejected: case %#', (props, expected) => {
    expect(refusals(() => debianCluster(ClusterApp.forTesting(), props))).toEqual([expect.stringContaining(expected)]);
  });

  test('gets another file in an upgrade to 1.34, before the manifests mount it', () => {
    const { text, app } = change({ oidc }, { oidc, ...V1_33 });
    expect(text).not.toContain('reconfigure-control-plane');
    const script = outputOf(app, 'lab/runbooks/upgrade-kubernetes.sh');
    expect(script).toMatch(/printf %s '[^']*anonymous:[^']*sso\.example\.org/);
    expect(script).not.toContain('authentication/oidc.yaml');
  });
});

test.each<readonly [string, Props, Props, readonly string[]]>([
  ['OIDC is added', { oidc }, {}, [AUTHENTICATION]],
  ['OIDC is edited', { oidc: { ...oidc, requiredClaims: { hd: 'a' } } }, { oidc }, [AUTHENTICATION]],
  ['OIDC is removed', {}, { oidc }, [AUTHENTICATION]],
  ['OIDC is added on 1.33', { oidc, ...V1_33 }, V1_33, ['/etc/kubernetes/authentication/oidc.yaml']],
  ['OIDC is removed on 1.33', V1_33, { oidc, ...V1_33 }, []],
  ['a file is added', { files: [TOKENS] }, {}, [TOKENS.path, AUTHENTICATION]],
  [
    'a file is edited',
    { files: [{ ...TOKENS, content: 'a,b,c' }] },
    { files: [TOKENS] },
    [TOKENS.path, AUTHENTICATION],
  ],
  ['a file is removed', {}, { files: [TOKENS] }, [AUTHENTICATION]],
  [
    'a secret has a new value',
    { files: [{ ...SECRET, revision: 2 }] },
    { files: [SECRET] },
    [TOKENS.path, AUTHENTICATION],
  ],
  [
    'only a flag changes',
    { oidc, files: [TOKENS], certSANs: ['a.example.org'] },
    { oidc, files: [TOKENS] },
    [AUTHENTICATION, TOKENS.path],
  ],
])('%s: one runbook delivers it, and can be recorded alone', (_, to, from, paths) => {
  const lock = adopted(program(from), folder());
  const result = changed(program(to), lock);
  expect([result.code, delivered(result)]).toEqual([3, paths]);
  const [before, after] = [lock, join(result.app.kvorumOutdir, 'lab/shape.json')].map((path) =>
    Lock.read(path)!.cluster('lab'),
  );
  const { taken, left } = takeChanges(before!, after!, ({ delivery }) => delivery === 'runbook');
  expect(taken).not.toEqual([]);
  expect(left.filter(({ delivery }) => delivery !== 'host update' && delivery !== 'none')).toEqual([]);
});

test("a file's content is only in a private file, and in neither the runbook, the plan nor the record", () => {
  const { app, text } = change({ files: [TOKENS] });
  const paths = [RUNBOOK, RUNBOOK.replace('.sh', '.md'), 'lab/plan.json', 'lab/shape.json'];
  expect([text, ...paths.map((path) => outputOf(app, path))].join()).not.toContain('hunter22');
  const source = /file_1=\$\(dirname "\$0"\)\/(\S+);/.exec(outputOf(app, RUNBOOK))![1]!;
  const file = join(app.kvorumOutdir, 'lab/runbooks', source);
  expect([readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual([TOKENS.content, 0o600]);
});

test('an unchanged program has the runbook that puts all its files back', () => {
  const result = change({ oidc, files: [SECRET] }, { oidc, files: [SECRET] });
  expect([result.code, delivered(result)]).toEqual([0, [AUTHENTICATION, TOKENS.path]]);
});

describe('files with keys are left to the operator', () => {
  const file = (flag: string): ApiServerFile => ({ flag, path: '/etc/kubernetes/own/file', content: 'a' });
  const plain = { encryption: 'none' } as const;
  const { flag: _flag, ...withoutFlag } = file('');

  test.each<readonly [Props, Props]>([
    [{ ...plain, files: [file('encryption-provider-config')] }, plain],
    [plain, { ...plain, files: [file('encryption-provider-config')] }],
    [{ files: [file('client-ca-file')] }, {}],
    [{ files: [{ ...file('service-account-key-file'), revision: 2 }] }, { files: [file('service-account-key-file')] }],
    [{ files: [withoutFlag], extraArgs: { apiServer: { 'service-account-key-file': withoutFlag.path } } }, {}],
  ])('case %#', (to, from) => {
    const result = change(to, from);
    expect([result.code, delivered(result)]).toEqual([3, [AUTHENTICATION]]);
    expect(result.text).toContain('--by-hand REASON --only files');
    expect(result.text).not.toContain('needs a runbook');
  });
});

describe('a lock that has no digests of contents', () => {
  function changeOldLock(to: Props, from: Props): ChangeResult {
    const lock = adopted(program(from), folder());
    edit(lock, (text) =>
      JSON.stringify(JSON.parse(asVersion2(text)), (key, value: unknown) =>
        key.includes('fileContents') ? undefined : value,
      ),
    );
    return changed(program(to), lock);
  }

  test.each([TOKENS, SECRET])('asks for nothing if the program is the same: case %#', (file) => {
    expect(changeOldLock({ files: [file] }, { files: [file] }).code).toBe(0);
  });

  test('still shows an edit', () => {
    const result = changeOldLock({ files: [{ ...TOKENS, content: 'a,b,c' }] }, { files: [TOKENS] });
    expect(delivered(result)).toContain(TOKENS.path);
  });
});
