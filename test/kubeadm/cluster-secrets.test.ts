import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { inspect } from 'node:util';
import { join } from 'node:path';

import { ClusterApp, OutputFile, SecretValue } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';

import { kvorum } from '../cli/kvorum';
import { errorOf, errorsOf } from '../support/errors';
import { newFolder, removeFolder, textsBelow } from '../support/folders';

const NAMES: Readonly<Record<string, string>> = {
  'bootstrap-token': 'BOOTSTRAP_TOKEN',
  'encryption-key': 'ENCRYPTION_KEY',
  'pki/ca.crt': 'CA_CRT',
  'pki/ca.key': 'CA_KEY',
  'pki/etcd/ca.crt': 'ETCD_CA_CRT',
  'pki/etcd/ca.key': 'ETCD_CA_KEY',
  'pki/front-proxy-ca.crt': 'FRONT_PROXY_CA_CRT',
  'pki/front-proxy-ca.key': 'FRONT_PROXY_CA_KEY',
  'pki/sa.key': 'SA_KEY',
  'pki/sa.pub': 'SA_PUB',
};

const root = newFolder();
const lab = join(root, 'lab');
let files: Readonly<Record<string, string>>;
beforeAll(() => {
  expect(kvorum('secrets', 'init', lab).code).toBe(0);
  files = textsBelow(lab);
});
afterAll(() => removeFolder(root));

/** All values of a cluster, by the names of its properties. */
function valuesOf(secrets: ClusterSecrets): Readonly<Record<string, SecretValue>> {
  return Object.fromEntries(
    Object.entries(secrets).flatMap(([name, value]): [string, SecretValue][] => {
      if (SecretValue.isSecretValue(value)) return [[name, value]];
      if (typeof value !== 'object') return [];
      return Object.entries(value as object).map(([part, inner]) => [`${name}.${part}`, inner as SecretValue]);
    }),
  );
}

/** What a synth writes of them, a file each. */
function written(secrets: ClusterSecrets): Readonly<Record<string, string>> {
  const folder = newFolder();
  try {
    const app = new ClusterApp({ outdir: join(folder, 'dist') });
    const names = Object.entries(valuesOf(secrets)).map(([name, content]) => {
      new OutputFile(app, name, { path: name, content });
      return name;
    });
    app.synth();
    return Object.fromEntries(names.map((name) => [name, readFileSync(join(app.kvorumOutdir, name), 'utf8')]));
  } finally {
    removeFolder(folder);
  }
}

it('reads the secrets that the command has generated', () => {
  const token = files['bootstrap-token']!.trim();
  expect(written(ClusterSecrets.fromDirectory(lab))).toEqual({
    'kubernetesCa.certificate': files['pki/ca.crt'],
    'kubernetesCa.key': files['pki/ca.key'],
    'frontProxyCa.certificate': files['pki/front-proxy-ca.crt'],
    'frontProxyCa.key': files['pki/front-proxy-ca.key'],
    'etcdCa.certificate': files['pki/etcd/ca.crt'],
    'etcdCa.key': files['pki/etcd/ca.key'],
    'serviceAccount.publicKey': files['pki/sa.pub'],
    'serviceAccount.privateKey': files['pki/sa.key'],
    bootstrapToken: token,
    encryptionKey: files['encryption-key']!.trim(),
  });
});

it('reads secrets from the environment', () => {
  const names = Object.keys(files).map((file) => [file, `LAB_${NAMES[file]}`] as const);
  for (const [file, name] of names) process.env[name] = files[file];
  try {
    expect(written(ClusterSecrets.fromEnv('LAB'))).toEqual(written(ClusterSecrets.fromDirectory(lab)));
  } finally {
    for (const [, name] of names) delete process.env[name];
  }
});

it('detects a file that is missing, corrupt or mismatched', () => {
  const spoilt = join(root, 'spoilt');
  cpSync(lab, spoilt, { recursive: true });
  rmSync(join(spoilt, 'pki/sa.pub'));
  writeFileSync(join(spoilt, 'bootstrap-token'), 'ABCDEF.0123456789abcdef\n');
  writeFileSync(join(spoilt, 'pki/etcd/ca.key'), files['pki/ca.key']!);
  writeFileSync(
    join(spoilt, 'pki/front-proxy-ca.crt'),
    files['pki/front-proxy-ca.crt']! + files['pki/front-proxy-ca.key']!,
  );
  const errors = errorsOf(() => written(ClusterSecrets.fromDirectory(spoilt)));
  const shown = errors.map(({ code, message, allowed }) => {
    const [, place = ''] = /the secret (?:file:?) ?(.*?)(?: does not have the required format)?\n/.exec(message) ?? [];
    return `${code} ${place.replaceAll(spoilt, '')}${allowed === '' ? '' : `: ${allowed}`}`;
  });
  // The key of a certificate that is spoilt cannot be checked either.
  expect([...new Set(shown)].sort()).toEqual([
    'KV1101 /pki/sa.pub does not exist',
    'KV1103 /bootstrap-token: a bootstrap token: 6 and 16 lower-case letters and digits, with a dot between',
    'KV1103 /pki/etcd/ca.key+file:/pki/etcd/ca.crt: the private key of the certificate next to it',
    'KV1103 /pki/front-proxy-ca.crt: a certificate without its private key, which has a separate file',
  ]);
});

it('shows where the secrets come from, but no value', () => {
  for (const path of ['~/.kvorum/lab', '~/.kvorum/lab/', '~/.kvorum//lab']) {
    expect(ClusterSecrets.fromDirectory(path).source).toBe('file:~/.kvorum/lab');
  }
  expect(ClusterSecrets.fromEnv('LAB').source).toBe('env:LAB');
  const shown =
    inspect(ClusterSecrets.fromDirectory(lab), { depth: 9 }) + JSON.stringify(ClusterSecrets.fromEnv('LAB'));
  expect(Object.values(files).filter((text) => shown.includes(text.trim().split('\n').at(-2) ?? text.trim()))).toEqual(
    [],
  );
});

it.each(['', 'a\0b', undefined])('rejects the folder %j', (path) => {
  expect(errorOf(() => ClusterSecrets.fromDirectory(path!)).code).toBe('KV1106');
});

it.each(['', '1LAB', 'LAB-X', undefined])('rejects the prefix %j', (prefix) => {
  expect(errorOf(() => ClusterSecrets.fromEnv(prefix!)).code).toBe('KV1106');
});

it('is recognized across copies of the library', () => {
  expect([ClusterSecrets.fromEnv('LAB'), {}, null].map((x) => ClusterSecrets.isClusterSecrets(x))).toEqual([
    ...[true, false, false],
  ]);
});

it('suggests the command that generates a missing file, but not for other secrets', () => {
  const fixes = (secret: SecretValue) => {
    const app = new ClusterApp({ outdir: join(root, 'dist'), kvorumOutdir: join(root, 'out') });
    new OutputFile(app, 'secret', { path: 'secret', content: secret });
    return errorsOf(() => app.synth()).map(({ code, fix }) => `${code} ${fix}`);
  };
  expect(fixes(ClusterSecrets.fromDirectory('/nowhere/lab').encryptionKey)).toEqual([
    expect.stringMatching(/^KV1101 run `kvorum secrets init \/nowhere\/lab`/),
  ]);
  expect(fixes(SecretValue.fromFile('/nowhere/key'))).toEqual(['KV1101 create the file, or name another one']);
});
