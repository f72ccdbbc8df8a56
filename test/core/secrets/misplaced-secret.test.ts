/** Each kind of secret, in each place that takes a path or the name of a variable. */
import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { writeFileSync } from 'node:fs';

import { Testing } from 'cdk8s';
import { SecretValue } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';
import { Operation } from 'kvorum/operations';

import { AuditPolicy } from '../../../lib/audit/policy';
import { ALL } from '../../../lib/cli/args/command-table';
import { checkProps } from '../../../lib/core/schema/props';
import { HIDDEN, showPath, showVariable } from '../../../lib/core/secrets/misplaced-secret';
import { Manifests } from '../../../lib/existing/manifests';
import { LOGIN } from '../../../lib/topology/login';
import { kvorumRuns } from '../../cli/kvorum';
import { planOf } from '../../runbooks/plan-of';
import { kubeadmShape } from '../../runbooks/shapes';
import { errorOf } from '../../support/errors';
import { freshFolder } from '../../support/folders';

const PEM = generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' }).toString();
const RANDOM = 'q7Zr2Lw9Xk4Vb8Nt3Hs6Jd1Mf5Gc0Yp2Ra7T';
/** Each with a part that no message may have. */
const SECRETS: readonly (readonly [kind: string, value: string, part: string])[] = [
  ['a private key', PEM, PEM.slice(52, 64)],
  ['a private key in base64', btoa(PEM), btoa(PEM).slice(66, 78)],
  ['a service account key', JSON.stringify({ private_key: RANDOM }), RANDOM],
  ['a kubeconfig', `users:\n- user:\n    token: ${RANDOM}\n`, RANDOM],
  ['an encryption key', `${RANDOM}//abcde=`, RANDOM],
  ['a bootstrap token', 'abcdef.0123456789abcdef', '0123456789'],
  ['an age key', `AGE-SECRET-KEY-1${RANDOM.toUpperCase()}`, RANDOM.toUpperCase()],
  ['a password hash', `$6$salt$${RANDOM}`, RANDOM],
  ['a token', RANDOM, RANDOM],
  ['a password', 'Winter-is-4ever!', '4ever'],
  ['a weak password', 'swordfish', 'swordfish'],
];

const messageOf = (action: () => unknown): string => errorOf(action).message;
/** A plan prints the placeholder without reading the secret. */
function shownBy(create: () => SecretValue): string {
  let placeholder = '';
  const message = messageOf(() => {
    const secret = create();
    ({ placeholder } = secret);
    secret._resolve();
  });
  return message + placeholder;
}
async function printedBy(...args: readonly string[]): Promise<string> {
  const { out, err } = await kvorumRuns(...args);
  return out + err;
}

const runbook = planOf(Operation.restoreCluster(), kubeadmShape(1)).script();
function printedByRunbook(snapshot: string): string {
  writeFileSync('runbook.sh', runbook);
  const env = { ...process.env, KVORUM_KUBECTL: 'true', KVORUM_SSH: 'false' };
  return spawnSync('bash', ['runbook.sh', '--snapshot', snapshot], { encoding: 'utf8', env }).stderr;
}

type Place = readonly [name: string, give: (value: string) => string | Promise<string>];
const IS_PATH = /FILE|DIR|SNAPSHOT|PARENT/;
const PLACES: readonly Place[] = [
  ['SecretValue.fromFile', (value) => shownBy(() => SecretValue.fromFile(value))],
  ['SecretValue.fromEnv', (value) => shownBy(() => SecretValue.fromEnv(value))],
  ['SecretValue.fromCommand', (value) => shownBy(() => SecretValue.fromCommand([value]))],
  ['ClusterSecrets.fromDirectory', (value) => shownBy(() => ClusterSecrets.fromDirectory(value).encryptionKey)],
  ['ClusterSecrets.fromEnv', (value) => shownBy(() => ClusterSecrets.fromEnv(value).encryptionKey)],
  ['login.keyFile', (keyFile) => messageOf(() => checkProps('', LOGIN, { keyFile }))],
  ['AuditPolicy.fromFile', (value) => messageOf(() => AuditPolicy.fromFile(value))],
  ['Manifests.fromFiles', (value) => messageOf(() => Manifests.fromFiles(Testing.chart(), 'files', [value]))],
  ["a runbook's file option", printedByRunbook],
  ['kvorum plan --output', (value) => printedBy('plan', `--output=${value}`)],
  ['kvorum accept --output', (value) => printedBy('accept', '--output', value)],
  // These two would create a folder.
  ...ALL.filter(([name, { positionals }]) => IS_PATH.test(positionals) && !name.endsWith('init')).map(
    ([name]): Place => [`kvorum ${name}`, (value) => printedBy(...name.split(' '), value)],
  ),
];

const folder = freshFolder();
const start = process.cwd();
beforeEach(() => {
  process.chdir(folder());
  jest.replaceProperty(process, 'env', { PATH: process.env.PATH, HOME: folder() });
});
afterEach(() => {
  process.chdir(start);
  jest.restoreAllMocks();
});

it.each(PLACES)('%s quotes no secret', async (_, give) => {
  for (const [kind, value, part] of SECRETS) {
    process.env.DEPLOY_SECRET = value;
    const shown = await give(value);
    expect([kind, shown]).toEqual([kind, expect.not.stringContaining(part)]);
    expect(shown).not.toBe('');
  }
});

it.each(['KUBECONFIG', 'KVORUM_CA', 'KVORUM_SSH', 'KVORUM_IDENTITY'])('no script gets a secret in %s', async (name) => {
  for (const [, value] of SECRETS) {
    Object.assign(process.env, { DEPLOY_SECRET: value, [name]: value });
    expect(await printedBy('status')).toMatch(
      new RegExp(`^kvorum: the value of ${name} looks like a secret[a-zA-Z ,.]+\n$`),
    );
    expect(await kvorumRuns('--version')).toMatchObject({ code: 0 });
  }
});

it('needs a variable only to recognize a weak password', () => {
  expect(SECRETS.filter(([, value]) => showPath(value) !== HIDDEN).map(([kind]) => kind)).toEqual(['a weak password']);
});

it('names a folder that a command has created, unless a secret variable holds its name', async () => {
  process.env.DB_PASSWORD = 'swordfish';
  expect(await printedBy('secrets', 'init', 'MyCluster1')).toContain('MyCluster1');
  expect(await printedBy('secrets', 'init', 'swordfish')).not.toContain('swordfish');
});

it.each(['s3SecretKey1', 'TF_VAR_s3_secret_key'])('keeps the placeholder of %s on a machine without it', (name) => {
  expect([SecretValue.fromEnv(name).placeholder, SecretValue.fromFile(name).placeholder]).toEqual([
    `<secret:env:${name}>`,
    `<secret:file:${name}>`,
  ]);
  expect(ClusterSecrets.fromDirectory(name).encryptionKey.placeholder).toContain(name);
});

it('runs a command with an unusual path or name', async () => {
  process.env.KUBECONFIG = 'k8s/Prod/admin';
  expect(await printedBy('run', 'restore-objects', '--name', 'web123.17a3b4c5d6e7f890')).toContain('run the program');
});

it('hides a password that looks like a file or a variable', () => {
  process.env.DB_PASSWORD = 'HUNTER22';
  expect([showPath('Sup3r$ecret.pw'), showVariable('HUNTER22')]).toEqual([HIDDEN, HIDDEN]);
});

it('suggests fromEnv for a key that is given as a path', () => {
  expect(shownBy(() => SecretValue.fromFile(PEM))).toContain('use fromEnv');
});

it.each(['~/.ssh/id_ed25519', 'secrets/Prod2026', 'key.json', `/tmp/${RANDOM}/key`, '../ключ'])(
  'quotes the missing path %s',
  async (path) => {
    process.env.SSH_KEY = path;
    expect(messageOf(() => SecretValue.fromFile(path)._resolve())).toContain(path);
    expect(await printedBy('restore', path)).toContain(path);
    expect(printedByRunbook(path)).toContain(path);
  },
);

it('quotes ordinary names, and anything that exists', () => {
  writeFileSync(RANDOM, '');
  process.env[RANDOM] = 'value';
  const names = [
    'secrets',
    'id_ed25519',
    'K8S_PROD2_ETCD_CA_KEY',
    'sudo_password',
    'TF_VAR_s3_secret_key',
    'out-1cc8e5d5fb34d403fc6b7',
    RANDOM,
  ];
  expect(names.map(showPath)).toEqual(names);
  expect(names.map((name) => showVariable(name))).toEqual(names);
});
