import { execFileSync } from 'node:child_process';
import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { chmodSync, existsSync, mkdirSync, renameSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterSecrets } from 'kvorum/kubeadm';

import { freshFolder, modesBelow, textsBelow } from '../support/folders';
import { kvorum } from './kvorum';

const root = freshFolder();
const FILES = [
  ...['bootstrap-token', 'encryption-key', 'pki/ca.crt', 'pki/ca.key', 'pki/etcd/ca.crt', 'pki/etcd/ca.key'],
  ...['pki/front-proxy-ca.crt', 'pki/front-proxy-ca.key', 'pki/sa.key', 'pki/sa.pub'],
];

/** A folder with all secrets of a cluster. */
function lab(...options: readonly string[]): string {
  const folder = join(root(), 'lab');
  expect(kvorum('secrets', 'init', folder, ...options)).toMatchObject({ code: 0, err: '' });
  return folder;
}

describe('kvorum secrets init', () => {
  it('creates everything that a cluster needs, readable only by the owner', () => {
    const folder = lab();
    expect(Object.keys(textsBelow(folder)).sort()).toEqual(['.gitignore', ...FILES]);
    const { '.gitignore': _rules, ...modes } = modesBelow(folder);
    expect(new Set(Object.values(modes))).toEqual(new Set(['0600']));
    const folders = ['', 'pki', 'pki/etcd'].map((name) => statSync(join(folder, name)).mode & 0o777);
    expect(folders).toEqual([0o700, 0o700, 0o700]);
    expect(kvorum('secrets', 'check', folder)).toMatchObject({ code: 0, err: '' });
  });

  it('names the CAs as kubeadm does, and makes them valid for ten years', () => {
    const texts = textsBelow(lab());
    const certificates = FILES.filter((file) => file.endsWith('.crt')).map((file) => new X509Certificate(texts[file]!));
    expect(certificates.map(({ subject }) => subject)).toEqual(['CN=kubernetes', 'CN=etcd-ca', 'CN=front-proxy-ca']);
    const years = certificates.map(({ validTo }) => new Date(validTo).getFullYear() - new Date().getFullYear());
    expect(years.every((count) => count === 9 || count === 10)).toBe(true);
    expect(certificates.every((certificate) => certificate.ca && certificate.verify(certificate.publicKey))).toBe(true);
  });

  it.each([
    ['ECDSA-P384', 'ec'],
    ['RSA-2048', 'rsa'],
  ])('creates keys of type %s', (algorithm, type) => {
    const folder = lab('--algorithm', algorithm);
    const certificate = new X509Certificate(textsBelow(folder)['pki/ca.crt']!);
    expect(certificate.publicKey.asymmetricKeyType).toBe(type);
    expect(kvorum('secrets', 'check', folder).code).toBe(0);
  });

  it("does not touch a later release's folder, and neither does a program", () => {
    const folder = lab();
    rmSync(join(folder, 'bootstrap-token'));
    writeFileSync(join(folder, 'format'), '2\n');
    const before = textsBelow(folder);
    const err = expect.stringContaining('was created by a newer version of kvorum') as string;
    expect(kvorum('secrets', 'init', folder)).toMatchObject({ code: 1, err });
    expect(kvorum('secrets', 'check', folder)).toMatchObject({ code: 1, err });
    expect(() => ClusterSecrets.fromDirectory(folder)).toThrow(/KV1102 .*a newer version[^]*update the library/);
    expect(textsBelow(folder)).toEqual(before);
  });

  it('never prints a secret', () => {
    const folder = join(root(), 'lab');
    const { out, err } = kvorum('secrets', 'init', folder);
    const checked = kvorum('secrets', 'check', folder);
    const printed = [out, err, checked.out, checked.err].join('\n');
    const lines = Object.values(textsBelow(folder)).flatMap((text) => text.split('\n'));
    expect(lines.filter((line) => line !== '' && printed.includes(line))).toEqual([]);
  });

  it('changes nothing the second time', () => {
    const folder = lab();
    const before = textsBelow(folder);
    expect(kvorum('secrets', 'init', folder, '--algorithm', 'RSA-2048')).toEqual({
      code: 0,
      out: `${folder} has all secrets already: nothing was changed\n`,
      err: '',
    });
    expect(textsBelow(folder)).toEqual(before);
  });

  it('resumes a run that was interrupted at any point', () => {
    const folder = join(root(), 'lab');
    const order = kvorum('secrets', 'init', folder)
      .out.split('\n')
      .flatMap((line) => /^made (.*)$/.exec(line)?.[1] ?? []);
    expect(order).toHaveLength(FILES.length);
    for (const [i] of order.entries()) {
      for (const file of order.slice(i)) rmSync(file);
      const before = textsBelow(folder);
      expect(kvorum('secrets', 'init', folder).code).toBe(0);
      expect(textsBelow(folder)).toMatchObject(before);
      expect(kvorum('secrets', 'check', folder)).toMatchObject({ code: 0, err: '' });
    }
  });

  it('creates no new key for an existing certificate', () => {
    const folder = lab();
    rmSync(join(folder, 'pki/etcd/ca.key'));
    rmSync(join(folder, 'bootstrap-token'));
    const before = textsBelow(folder);
    const { code, out, err } = kvorum('secrets', 'init', folder);
    expect([code, out]).toEqual([1, '']);
    expect(err).toContain('pki/etcd/ca.crt exists, but its key pki/etcd/ca.key is missing: restore the key.');
    expect(textsBelow(folder)).toEqual(before);
  });

  it('creates no new key for Secrets that were encrypted with another one', () => {
    const folder = lab();
    rmSync(join(folder, 'encryption-key'));
    rmSync(join(folder, 'bootstrap-token'));
    const before = textsBelow(folder);
    const { code, out, err } = kvorum('secrets', 'init', folder);
    expect([code, out]).toEqual([1, '']);
    expect(err).toContain('but encryption-key is missing: restore it.');
    expect(textsBelow(folder)).toEqual(before);

    // A cluster that has never had one goes on as the message says.
    const [, command = ''] = /make the key yourself: (.*)$/m.exec(err) ?? [];
    execFileSync('sh', ['-c', command]);
    expect(kvorum('secrets', 'init', folder)).toMatchObject({ code: 0, err: '' });
    expect(kvorum('secrets', 'check', folder)).toMatchObject({ code: 0, err: '' });
  });

  it("creates the encryption key if only a company's CAs exist", () => {
    const folder = lab();
    for (const file of ['encryption-key', 'bootstrap-token', 'pki/sa.key', 'pki/sa.pub']) rmSync(join(folder, file));
    expect(kvorum('secrets', 'init', folder)).toMatchObject({ code: 0, err: '' });
    expect(Object.keys(textsBelow(folder)).sort()).toEqual(['.gitignore', ...FILES]);
  });

  it('rejects a folder that is used for something else', () => {
    writeFileSync(join(root(), 'main.ts'), '');
    chmodSync(root(), 0o755);
    expect(kvorum('secrets', 'init', root())).toMatchObject({
      code: 1,
      err: `kvorum: ${root()} holds other files (main.ts): name a folder for the secrets alone\n`,
    });
    expect(textsBelow(root())).toEqual({ 'main.ts': '' });
  });

  it('does not write through symlinks', () => {
    const folder = join(root(), 'lab');
    mkdirSync(folder);
    symlinkSync(join(root(), 'elsewhere'), join(folder, 'bootstrap-token'));
    expect(kvorum('secrets', 'init', folder).code).toBe(1);
    expect(existsSync(join(root(), 'elsewhere'))).toBe(false);
  });

  describe('and git', () => {
    const git = (...args: string[]): string => execFileSync('git', args, { cwd: root(), encoding: 'utf8' });
    const added = (): string[] => git('add', '--all', '--dry-run').split('\n').filter(Boolean);

    it('keeps the folder out of a repository, also of one that is created later', () => {
      lab();
      git('init', '--quiet');
      expect(added()).toEqual([]);
    });

    it('adds the keys to a .gitignore that lacks them, also if nothing is generated', () => {
      writeFileSync(join(lab(), '.gitignore'), '*.bak');
      expect(kvorum('secrets', 'init', join(root(), 'lab')).out).toContain('has all secrets already');
      git('init', '--quiet');
      expect(added().filter((line) => !/\.(?:crt|pub|gitignore)'$/.test(line))).toEqual([]);
    });

    it('generates no key that git tracks', () => {
      const folder = lab();
      git('init', '--quiet');
      git('add', '--force', 'lab/bootstrap-token');
      rmSync(join(folder, 'bootstrap-token'));
      expect(kvorum('secrets', 'init', folder)).toMatchObject({ code: 1, err: expect.stringContaining('KV1582') });
      expect(existsSync(join(folder, 'bootstrap-token'))).toBe(false);
    });
  });
});

describe('kvorum secrets check', () => {
  const faults = (folder: string): string[] => {
    const { code, err } = kvorum('secrets', 'check', folder);
    expect(code).toBe(err === '' ? 0 : 1);
    return err.split('\n').flatMap((line) => /^fault\s+(.*)$/.exec(line)?.[1]?.replace(/\s\s+/, ': ') ?? []);
  };
  const change = (folder: string, file: string, text: string): void =>
    writeFileSync(join(folder, file), text, { mode: 0o600 });

  it('lists the secrets and their expiry dates', () => {
    const { out } = kvorum('secrets', 'check', lab());
    expect(out).toMatch(/^ok {5}pki\/ca\.crt {14}CN=kubernetes, until 20\d\d-\d\d-\d\d$/m);
    expect(out.trim().split('\n')).toHaveLength(FILES.length);
  });

  it('finds missing or damaged files', () => {
    const folder = lab();
    rmSync(join(folder, 'pki/sa.key'));
    change(folder, 'bootstrap-token', 'abcdef.0123\n');
    change(folder, 'encryption-key', 'c2hvcnQ=\n');
    chmodSync(join(folder, 'pki/ca.key'), 0o644);
    expect(faults(folder)).toEqual([
      'pki/ca.key: others can read it: chmod 600',
      'pki/sa.key: it is missing, or cannot be read',
      'bootstrap-token: expected a bootstrap token: 6 and 16 lower-case letters and digits, with a dot between',
      'encryption-key: expected 32 random bytes in base64, as `head -c 32 /dev/urandom | base64` prints them',
    ]);
  });

  it('finds a key that belongs to another certificate, and a CA that is used twice', () => {
    const folder = lab();
    renameSync(join(folder, 'pki/front-proxy-ca.key'), join(folder, 'pki/etcd/ca.key'));
    const { 'pki/ca.crt': certificate = '', 'pki/ca.key': key = '' } = textsBelow(folder);
    change(folder, 'pki/front-proxy-ca.crt', certificate);
    change(folder, 'pki/front-proxy-ca.key', key);
    expect(faults(folder)).toEqual([
      'pki/front-proxy-ca.crt: it has the same key as pki/ca.crt: a certificate signed by one would be trusted by both',
      'pki/etcd/ca.key: expected the private key of the certificate next to it',
    ]);
  });

  it('finds a CA that is about to expire', () => {
    const folder = lab();
    const end = new Date(new X509Certificate(textsBelow(folder)['pki/ca.crt']!).validTo).getTime();
    const now = jest.spyOn(Date, 'now');
    const after = (days: number): string[] => {
      now.mockReturnValue(end - days * 86_400_000);
      return faults(folder).filter((fault) => fault.startsWith('pki/ca.crt'));
    };
    expect(after(90)).toEqual([]);
    const advice = 'sign its certificate again with the same key and subject, and run `kvorum apply`';
    expect(after(89)).toEqual([`pki/ca.crt: this CA expires in 89 days: ${advice}`]);
    expect(after(-1)).toEqual([`pki/ca.crt: this CA has expired: ${advice}`]);
    now.mockRestore();
  });

  it('prints machine-readable output', () => {
    const { code, out } = kvorum('secrets', 'check', lab(), '--json');
    expect(code).toBe(0);
    expect((JSON.parse(out) as { readonly file: string }[]).map(({ file }) => file).sort()).toEqual(FILES);
    expect(kvorum('secrets', 'check', join(root(), 'none'), '--json').code).toBe(1);
  });

  it('reports everything as missing if the folder does not exist', () => {
    expect(faults(join(root(), 'none'))).toHaveLength(FILES.length);
  });
});

it.each([
  [[], 'secrets requires a subcommand: init or check'],
  [['make', 'x'], 'there is no command "secrets make"'],
  [['init'], 'the folder of the secrets is missing'],
  [['init', 'a', 'b'], 'only one folder can be given: "b" is one too many'],
  [['init', 'a', '--algorithm', 'DSA'], '--algorithm is one of ECDSA-P256, '],
  [['check', 'a', '--algorithm', 'RSA-2048'], 'secrets check has no option --algorithm'],
  [['check', 'a', '--frob'], 'secrets check has no option --frob'],
])('rejects the arguments %j', (words, message) => {
  expect(kvorum('secrets', ...words)).toMatchObject({ code: 64, out: '', err: expect.stringContaining(message) });
});
