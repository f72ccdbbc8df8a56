import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { userInfo } from 'node:os';
import { join } from 'node:path';

import { ClusterApp, FileContent, SecretValue } from 'kvorum';
import { HostNetwork, MachineConfig, MachineOs, RemoteContent, TimeSync } from 'kvorum/machine';
import type { IMachine, MachineConfigProps } from 'kvorum/machine';

import { addDownloads } from '../../lib/machine/downloads/downloads';
import { requestDownloads, requestProxy } from '../../lib/machine/installer/requests';
import { skipWithout } from '../judges/shared';
import { freshFolder, modeOf, textsBelow } from '../support/folders';

skipWithout({ linux: true });

const folder = freshFolder();
const at = (...path: readonly string[]) => join(folder(), ...path);
const owner = { user: userInfo().uid, group: userInfo().gid };
const DEBIAN = MachineOs.debian({ release: '13' });
const sha256 = (text: string) => createHash('sha256').update(text).digest('hex');

function render(bind: (machine: IMachine) => void, props: Partial<MachineConfigProps> = {}) {
  const app = ClusterApp.forTesting();
  new MachineConfig(app, 'host', { os: DEBIAN, parts: [{ name: 'test', bind }], ...props });
  return app.render().filter(({ path }) => path !== 'report.json');
}

/**
 * Runs the function of an installer that writes the files, in a folder and as this user. The journey "change" runs whole
 * installers as root. `curl` serves the folder `www`.
 */
function putFiles(mode: 'diff' | 'install', bind: (machine: IMachine) => void, options = '') {
  const script = render(bind)[0]!
    .text.replace(
      /(?<=\n {2}put_\w+ |(?:PENDING|INSTALLED|REPLACED|ORIGINS|ORIGINALS|USERS|SSH_KEYS|LISTS|RECORDS)=| in | )\/(?=etc\/|var\/lib\/kvorum|usr\/local\/bin\/kube)/g,
      `${folder()}/`,
    )
    .replace(/ root root(?=\s)/g, ` ${owner.user} ${owner.group}`)
    .replace(/\nmain .*\n$/, '\n');
  const stubs = `
    dpkg() { [ "$*" = --print-architecture ] && echo arm64; }
    curl() {
      echo "\${https_proxy:-direct} \${*: -1}" >> ${at('requests')}
      local file=${at('www')}/\${*: -1}; file=\${file/https:\\/\\/example.org\\//}
      if [ "\${*: -3:1}" = --output ]; then cp "$file" "\${*: -2:1}"; else cat "$file"; fi
    }
    sync() { :; }
    export -f curl sync`;
  return spawnSync('bash', ['-s'], {
    input: `${script}${stubs}\nparse_arguments ${mode} ${options}\nread_state\nput_files\nretire_old_files\n[ $mode = diff ] || record_installed_files`,
    encoding: 'utf8',
    env: { PATH: process.env.PATH },
  });
}

function serve(files: Readonly<Record<string, string>>): void {
  mkdirSync(at('www'), { recursive: true });
  for (const [name, text] of Object.entries(files)) writeFileSync(at('www', name), text);
}

it('a Debian or Ubuntu machine gets an installer, and no Ignition config', () => {
  for (const os of [DEBIAN, MachineOs.ubuntu({ release: '24.04' })]) {
    expect(render(() => undefined, { os }).map(({ path }) => path)).toEqual(['hosts/host/install.sh']);
  }
  const config = new MachineConfig(ClusterApp.forTesting(), 'host', { os: DEBIAN });
  expect(() => config.ignition()).toThrow('KV5652');
  expect(() => config.ignitionFile).toThrow('KV5652');
  expect(() => render(() => undefined, { platform: 'qemu' })).toThrow(/KV5652 .*platform/);
  expect(() => MachineOs.ubuntu({ release: '22.04' })).toThrow('24.04');
});

it('an installer with a secret can be read only by its owner', () => {
  const [file] = render((machine) =>
    machine.addFile({ path: '/etc/key', contents: SecretValue.fromEnv('KEY'), mode: 0o600 }),
  );
  expect(file?.mode).toBe(0o600);
});

it('writes every string and byte unchanged, and runs none of it', () => {
  const texts = [
    "it's",
    '$(touch ran) `touch ran` $& $1 \\n %s',
    '\n\ttrailing\n\n',
    '',
    'nul\0byte',
    'ключ',
    '# @config@',
  ];
  const bytes = Uint8Array.from([0, 255, 10]);
  const bind = (machine: IMachine) => {
    texts.forEach((contents, i) => machine.addFile({ path: at(`it's ${i}`), contents, mode: 0o640 }));
    machine.addFile({ path: at('deep/bytes'), contents: FileContent.bytes(bytes) });
    machine.addDirectory({ path: at('private'), mode: 0o700 });
    machine.addLink({ path: at('link'), target: '-$(touch ran)' });
  };
  expect(putFiles('install', bind)).toMatchObject({ status: 0, stderr: '' });
  expect(texts.map((_, i) => readFileSync(at(`it's ${i}`), 'utf8'))).toEqual(texts);
  expect([...readFileSync(at('deep/bytes'))]).toEqual([...bytes]);
  expect([modeOf(at("it's 0")), modeOf(at('private')), readlinkSync(at('link'))]).toEqual([
    '0640',
    '0700',
    '-$(touch ran)',
  ]);
  expect(putFiles('diff', bind)).toMatchObject({ status: 0, stdout: '' });
});

it('diff lists other contents and modes, and writes nothing', () => {
  const bind = (machine: IMachine) =>
    ['same', 'text', 'mode', 'missing'].forEach((name) =>
      machine.addFile({ path: at(name), contents: 'a', mode: 0o600 }),
    );
  writeFileSync(at('same'), 'a', { mode: 0o600 });
  writeFileSync(at('text'), 'b', { mode: 0o600 });
  writeFileSync(at('mode'), 'a', { mode: 0o400 });
  expect(putFiles('diff', bind).stdout).toBe(['text', 'mode', 'missing'].map((name) => `${at(name)}\n`).join(''));
  expect([existsSync(at('missing')), existsSync(at('var')), readFileSync(at('text'), 'utf8')]).toEqual([
    false,
    false,
    'b',
  ]);
});

describe('on a host that has been installed', () => {
  const files = (contents: Readonly<Record<string, string>>) => (machine: IMachine) =>
    Object.entries(contents).forEach(([name, text]) => machine.addFile({ path: at(name), contents: text }));
  beforeEach(() => {
    putFiles('install', files({ a: 'old', b: 'old', c: 'key: "x"' }));
    writeFileSync(at('foreign'), '');
  });
  const texts = () =>
    ['a', 'b', 'foreign'].map((name) => (existsSync(at(name)) ? readFileSync(at(name), 'utf8') : null));

  it('removes its own files that the program no longer has, and keeps a copy of those that it replaces', () => {
    expect(putFiles('diff', files({ a: 'new', c: 'key: "x"' })).stdout).toBe(`${at('a')}\n${at('b')}\n`);
    putFiles('install', files({ a: 'new' }));
    expect(texts()).toEqual(['new', null, '']);
    expect(readFileSync(at('var/lib/kvorum/replaced', at('a')), 'utf8')).toBe('old');
  });

  it('leaves skipped files for a later run', () => {
    putFiles('install', files({ a: 'new' }), `'--skip=*/[ab]'`);
    expect(texts()).toEqual(['old', 'old', '']);
    putFiles('install', files({ a: 'new' }), `'--only=*/b'`);
    expect(texts()).toEqual(['old', null, '']);
  });

  it('--loose ignores quotes and white space, but not other values', () => {
    const diff = (c: string) => putFiles('diff', files({ a: 'old', b: 'old', c }), `'--loose=*/c'`).stdout;
    expect([diff('key: x\n'), diff('key: y')]).toEqual(['', `${at('c')}\n`]);
  });
});

describe('a file that leaves the program', () => {
  const install = (contents: string, options = '') =>
    expect(putFiles('install', (machine) => machine.addFile({ path: at('config'), contents }), options).status).toBe(0);
  const without = (mode: 'diff' | 'install') => putFiles(mode, () => undefined);
  const text = () => (existsSync(at('config')) ? readFileSync(at('config'), 'utf8') : undefined);
  function addSystemFile(contents = 'system'): void {
    writeFileSync(at('config'), contents, { mode: 0o600 });
    utimesSync(at('config'), 1e9, 1e9);
  }
  /** Leaves the state of kvorum 0.3. */
  const forgetOrigins = () =>
    ['file-origins', 'originals'].forEach((name) =>
      rmSync(at('var/lib/kvorum', name), { recursive: true, force: true }),
    );

  it('is put back as the system had it, after any number of edits, and each time', () => {
    for (const original of ['system', 'updated system']) {
      addSystemFile(original);
      for (const contents of ['one', 'two']) install(contents);
      expect([without('diff').stdout, text()]).toEqual([`${at('config')}\n`, 'two']);
      expect(without('install')).toMatchObject({ status: 0, stderr: '' });
      expect([text(), modeOf(at('config')), without('diff').stdout]).toEqual([original, '0600', '']);
    }
  });

  it('becomes a link again', () => {
    symlinkSync('missing', at('config'));
    install('one');
    without('install');
    expect(readlinkSync(at('config'))).toBe('missing');
  });

  it.each<readonly [string, () => void]>([
    ['it had the same contents', () => install('system')],
    ['it was never delivered', () => install('one', '--only=other')],
    ['a partial run came first', () => ['--only=other', ''].forEach((options) => install('one', options))],
    ['its run was interrupted', () => [install('one'), rmSync(at('var/lib/kvorum/installed-files'))]],
    ['kvorum 0.3 replaced it', () => [install('one'), forgetOrigins()]],
    ['kvorum 0.3 replaced it, and it was edited since', () => [install('one'), forgetOrigins(), install('two')]],
  ])('has its original if %s', (_, prepare) => {
    addSystemFile();
    prepare();
    expect(without('diff').stderr).toBe('');
    expect([without('install').stderr, text()]).toEqual(['', 'system']);
  });

  it.each<readonly [string, () => void]>([
    ['edited', () => install('two')],
    ['delivered by kvorum 0.3', forgetOrigins],
  ])('is deleted if the system had none, also when %s', (_, then) => {
    install('one');
    then();
    expect([without('install').stderr, text()]).toEqual(['', undefined]);
  });

  it('is listed by diff if kvorum 0.3 replaced it, and only install records its origin', () => {
    addSystemFile();
    install('one');
    forgetOrigins();
    const before = textsBelow(at('var'));
    expect(without('diff')).toMatchObject({ stdout: `${at('config')}\n`, stderr: '' });
    expect(textsBelow(at('var'))).toEqual(before);
    install('one');
    expect(readFileSync(at('var/lib/kvorum/file-origins'), 'utf8')).toBe(`replaced ${at('config')}\n`);
  });

  it('stays, and is reported, if kvorum 0.3 has lost its original', () => {
    addSystemFile();
    for (const contents of ['one', 'two']) install(contents);
    forgetOrigins();
    for (const mode of ['diff', 'install'] as const) {
      expect(without(mode)).toMatchObject({
        status: 0,
        stdout: '',
        stderr: expect.stringMatching(/^warning: .*config has left/),
      });
    }
    expect([text(), without('diff').stderr]).toEqual(['two', '']);
  });
});

it("adds its names to /etc/hosts and to cloud-init's template, and keeps the other lines", () => {
  const files = [at('etc/hosts'), at('etc/cloud/templates/hosts.debian.tmpl')];
  mkdirSync(at('etc/cloud/templates'), { recursive: true });
  for (const file of files) writeFileSync(file, '127.0.0.1 localhost\n10.0.0.9 old # kvorum\n10.0.0.8 printer');
  expect(putFiles('install', (machine) => machine.addHostsEntry({ address: '10.0.0.1', names: ['api'] })).status).toBe(
    0,
  );
  for (const file of files)
    expect(readFileSync(file, 'utf8')).toBe('127.0.0.1 localhost\n10.0.0.8 printer\n10.0.0.1 api # kvorum\n');
});

describe('a download', () => {
  const download = (checksum?: string) => (machine: IMachine) => {
    requestProxy(machine, { url: 'http://proxy.example.org:3128', noProxy: 'localhost' });
    const both = (['amd64', 'arm64'] as const).map((architecture) => ({
      path: at('binary'),
      architecture,
      url: `https://example.org/${architecture}`,
      sha256: checksum,
    }));
    requestDownloads(machine, 'a test', 'test', both);
  };

  it("is that of the host's architecture, goes through the proxy, and happens once", () => {
    serve({ arm64: 'right', 'arm64.sha256': sha256('right') });
    expect([putFiles('install', download()).status, putFiles('install', download()).status]).toEqual([0, 0]);
    expect([readFileSync(at('binary'), 'utf8'), modeOf(at('binary'))]).toEqual(['right', '0755']);
    const requests = ['arm64.sha256', 'arm64', 'arm64.sha256'].map(
      (name) => `http://proxy.example.org:3128 https://example.org/${name}\n`,
    );
    expect(readFileSync(at('requests'), 'utf8')).toBe(requests.join(''));
  });

  it.each([
    [
      'differs from the published checksum',
      { 'arm64.sha256': sha256('other') },
      undefined,
      'does not have the checksum',
    ],
    [
      "differs from the user's checksum",
      { 'arm64.sha256': sha256('right') },
      sha256('other'),
      'does not have the checksum',
    ],
    ['has no published checksum', {}, undefined, 'cannot download the checksum'],
    ['has a page in place of its checksum', { 'arm64.sha256': '<html>' }, undefined, 'does not contain a SHA-256'],
  ])('is not installed if it %s', (_, files, checksum, message) => {
    serve({ arm64: 'right', ...files });
    expect(putFiles('install', download(checksum))).toMatchObject({
      status: 1,
      stderr: expect.stringContaining(message),
    });
    expect([existsSync(at('binary')), existsSync(at('binary.kvorum-new'))]).toEqual([false, false]);
  });
});

describe('an archive in a download list', () => {
  const listing = (name: string) => (machine: IMachine) => {
    const checksum = createHash('sha256')
      .update(readFileSync(at('www/plugins.tgz')))
      .digest('hex');
    const url = 'https://example.org/plugins.tgz';
    addDownloads(machine, 'runtime', [{ kind: 'archive', architecture: 'any', target: at(name), url, checksum }], []);
  };
  const differences = (name = 'bin') => putFiles('diff', listing(name), '--entries').stdout;

  beforeEach(() => {
    serve({ bridge: 'a program', portmap: 'another', 'empty.conf': '' });
    const pack = 'chmod +x bridge portmap && tar -czf plugins.tgz bridge portmap empty.conf';
    execFileSync('sh', ['-c', pack], { cwd: at('www') });
    expect(putFiles('install', listing('bin'))).toMatchObject({ status: 0, stderr: '' });
  });

  it.each<readonly [string, () => void]>([
    ['gone', () => rmSync(at('bin/bridge'))],
    ['empty', () => writeFileSync(at('bin/bridge'), '')],
  ])('differs when one of its programs is %s, and is downloaded again', (_, damage) => {
    damage();
    expect(differences()).toBe(`${at('bin/bridge')}\t${at('etc/kvorum/downloads/runtime.list')}\n`);
    expect(putFiles('install', listing('bin'))).toMatchObject({ status: 0, stderr: '' });
    expect([readFileSync(at('bin/bridge'), 'utf8'), differences()]).toEqual(['a program', '']);
  });

  it('does not differ when a Pod network has replaced one of its programs', () => {
    writeFileSync(at('bin/portmap'), 'a newer one');
    expect(differences()).toBe('');
  });

  it('does not differ after it has left the program', () => {
    putFiles('install', listing('other'));
    rmSync(at('bin'), { recursive: true });
    expect(differences('other')).toBe('');
  });
});

describe('what the installer cannot deliver', () => {
  it.each<readonly [string, (machine: IMachine) => void]>([
    ['kernel_arguments', (machine) => machine.addKernelArguments({ shouldExist: ['quiet'] })],
    [
      'the network',
      (machine) => new HostNetwork({ mac: '52:54:00:00:00:01', addresses: ['10.0.0.1/24'] }).bind(machine),
    ],
    ['text that is appended', (machine) => machine.addFile({ path: '/etc/a', append: ['a'] })],
    ['a hard link', (machine) => machine.addLink({ path: '/etc/a', target: '/etc/b', hard: true })],
    [
      'a download without a checksum',
      (machine) =>
        machine.addButane({ storage: { files: [{ path: '/etc/a', contents: { source: 'https://example.org/a' } }] } }),
    ],
  ])('is an error: %s', (what, bind) => {
    expect(() => render(bind)).toThrow(new RegExp(`KV5650 .*cannot set up ${what}`));
  });

  it('does not include the clock, or a download with a checksum', () => {
    const [file] = render((machine) => {
      new TimeSync({ servers: ['ntp.example.org'] }).bind(machine);
      machine.addFile({
        path: '/opt/a',
        contents: RemoteContent.of({ url: 'https://example.org/a', sha256: sha256('a') }),
      });
    });
    expect(file?.text).toContain('packages=(systemd-timesyncd)');
    expect(file?.text).toContain(`put_download /opt/a 644 root root any https://example.org/a sha256-${sha256('a')}`);
  });
});
