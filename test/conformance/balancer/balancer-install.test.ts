/** The script that installs a balancer, run by a shell on a host of its own: mounts, a network and users that end with the test. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, ExistingHosts, MultiMasterCluster } from '../../../lib';
import { BalancerHosts, KeepalivedEndpoint } from '../../../lib/balancer';
import { asRunning } from '../../deckhouse/running';
import { inNamespaces } from '../../judges/balancer';
import { must } from '../../judges/run';
import { describeConformance, judge } from '../../judges/shared';
import { newFolder, removeFolder } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

// /etc and /run are the host's own copies: what the script changes is gone with the namespace, apart from what HOST keeps.
const HOST = `
set -e
host=$1
shift
ip link add name br0 type bridge
ip link set br0 up
ip address add 10.150.0.3/24 dev br0
mkdir -p "$host/etc" "$host/run" "$host/upper"
if ! [ -e "$host/etc/passwd" ]; then
  cp -a /etc/. "$host/etc/"
  rm -rf "$host/etc/haproxy" "$host/etc/keepalived"
  sed -i '/^haproxy:/d' "$host/etc/passwd" "$host/etc/shadow" "$host/etc/group" "$host/etc/gshadow"
fi
mount --bind "$host/etc" /etc
mount --bind "$host/run" /run
exec "$@"
`;

// A systemd that writes down what it is asked, and whose services fail while the file `broken` names them.
const SYSTEMCTL = `#!/bin/sh
echo "$*" >> "$LOG"
case $* in
  *is-active*keepalived) ! [ -e "$LOG.broken" ] ;;
esac
`;

describeConformance('the balancer install script', { judges: ['haproxy', 'keepalived', 'shellcheck', 'curl'] }, () => {
  let folder: string;
  let files: string;
  let log: string;
  silentStderr();

  beforeAll(() => {
    folder = newFolder();
    process.chdir(folder);
    const app = new ClusterApp();
    const masters = [1, 2, 3].map((i) => ({ name: `master0${i}`, address: `10.150.0.16${i}` }));
    const hosts = ['3', '4'].map((i) => ({ name: `node${i}`, address: `10.150.0.${i}/24`, interface: 'br0' }));
    asRunning(
      new MultiMasterCluster(app, 'prod', {
        replicas: 3,
        infrastructure: new ExistingHosts({ masters }),
        endpoint: new KeepalivedEndpoint({
          ...{ name: 'api.lab.internal', virtualIp: '10.150.0.160', port: 8443 },
          on: BalancerHosts.of(hosts),
        }),
      }),
    );
    app.synth();
    files = join(folder, 'kvorum.out/prod/hosts/node3');
    log = join(folder, 'systemctl.log');
    mkdirSync(join(folder, 'bin'));
    writeFileSync(join(folder, 'bin/systemctl'), SYSTEMCTL, { mode: 0o755 });
  });
  afterAll(() => {
    process.chdir('/');
    removeFolder(folder);
  });

  /** Runs the script on a host, with other programs in front of those of the machine. */
  async function install(host: string, { path = 'bin', script = join(files, 'install.sh') } = {}) {
    mkdirSync(join(folder, host), { recursive: true });
    const env = { PATH: `${join(folder, path)}:${process.env.PATH}`, LOG: log };
    writeFileSync(log, '');
    const outcome = await inNamespaces(HOST, [join(folder, host), 'sh', script], env);
    return { ...outcome, asked: readFileSync(log, 'utf8') };
  }

  function onHost(host: string, path: string): string {
    return readFileSync(join(folder, host, path), 'utf8');
  }

  function withSystemd(host: string): void {
    mkdirSync(join(folder, host, 'run/systemd/system'), { recursive: true });
  }

  it('passes shellcheck', async () => {
    await must(judge('shellcheck'), [join(files, 'install.sh')]);
  });

  it('installs all files the first time, and changes nothing the second', async () => {
    withSystemd('first');
    const first = await install('first');
    expect({ code: first.code, stderr: first.stderr }).toEqual({ code: 0, stderr: '' });
    expect(onHost('first', 'etc/haproxy/haproxy.cfg')).toBe(readFileSync(join(files, 'haproxy.cfg'), 'utf8'));
    expect(onHost('first', 'etc/keepalived/keepalived.conf')).toBe(
      readFileSync(join(files, 'keepalived.conf'), 'utf8'),
    );
    expect(onHost('first', 'etc/systemd/system/keepalived.service.d/10-always.conf')).toContain(
      'After=network-online.target haproxy.service',
    );
    expect(onHost('first', 'etc/passwd')).toMatch(/^haproxy:/m);
    expect(first.asked).toMatch(/daemon-reload\n[^]*reload-or-restart haproxy\n[^]*reload-or-restart keepalived\n/);
    expect(first.stdout).toContain('haproxy and keepalived are running');

    const before = onHost('first', 'etc/passwd');
    const second = await install('first');
    expect({ code: second.code, stdout: second.stdout }).toEqual({
      code: 0,
      stdout: 'haproxy and keepalived are running\n',
    });
    expect(second.asked).not.toMatch(/reload/);
    expect(onHost('first', 'etc/passwd')).toBe(before);
  });

  it('prints the remaining steps if systemd is not running', async () => {
    const { code, stdout, asked } = await install('bare');
    expect([code, asked]).toEqual([0, '']);
    expect(stdout).toContain('systemd does not run here');
  });

  it.each([
    ['haproxy.cfg', 'balance leastconn', 'balance leastkonn', 'haproxy rejects haproxy.cfg: nothing was changed'],
    ['keepalived.conf', 'priority 250', 'prioritaet 250', 'keepalived rejects keepalived.conf: nothing was changed'],
  ])('keeps the old files when %s is rejected', async (name, good, bad, message) => {
    const host = `refused-${name}`;
    withSystemd(host);
    await install(host);
    const other = join(folder, `files-${name}`);
    await must('cp', ['-r', files, other]);
    const text = readFileSync(join(other, name), 'utf8');
    expect(text).toContain(good);
    writeFileSync(join(other, name), text.replace(good, bad));
    const before = ['haproxy/haproxy.cfg', 'keepalived/keepalived.conf'].map((file) => onHost(host, `etc/${file}`));
    const { code, stderr, asked } = await install(host, { script: join(other, 'install.sh') });
    expect([code, asked]).toEqual([1, '']);
    expect(stderr).toContain(message);
    expect(['haproxy/haproxy.cfg', 'keepalived/keepalived.conf'].map((file) => onHost(host, `etc/${file}`))).toEqual(
      before,
    );
  });

  it('restores the old files when a service does not start with the new ones', async () => {
    withSystemd('broken');
    await install('broken');
    const other = join(folder, 'files-broken');
    await must('cp', ['-r', files, other]);
    const text = readFileSync(join(other, 'keepalived.conf'), 'utf8');
    writeFileSync(join(other, 'keepalived.conf'), text.replace('priority 250', 'priority 249'));
    writeFileSync(`${log}.broken`, '');
    const { code, stderr, asked } = await install('broken', { script: join(other, 'install.sh') });
    await must('rm', [`${log}.broken`]);
    expect(code).toBe(1);
    expect(stderr).toContain('keepalived does not start with the new files: the old ones were restored');
    expect(asked).toContain('restart haproxy keepalived\n');
    expect(onHost('broken', 'etc/keepalived/keepalived.conf')).toContain('priority 250\n');
  });

  it('reports a missing binary and a wrong host', async () => {
    mkdirSync(join(folder, 'few'));
    for (const program of [
      'sh',
      'id',
      'dirname',
      'cat',
      'ip',
      'mount',
      'cp',
      'rm',
      'mkdir',
      'grep',
      'mktemp',
      'cmp',
      'curl',
    ]) {
      const found = (await must('sh', ['-c', `command -v ${program}`])).trim();
      if (found.startsWith('/')) await must('ln', ['-s', found, join(folder, 'few', program)]);
    }
    const host = join(folder, 'few-host');
    mkdirSync(host);
    const script = join(files, 'install.sh');
    const missing = await inNamespaces(HOST, [host, 'env', `PATH=${join(folder, 'few')}`, 'sh', script]);
    expect(missing.code).toBe(1);
    expect(missing.stderr).toContain('not installed: haproxy keepalived (install the packages');

    const other = await install('other', { script: join(folder, 'kvorum.out/prod/hosts/node4/install.sh') });
    expect(other.code).toBe(1);
    expect(other.stderr).toContain('the interface br0 does not have the address 10.150.0.4: is this node4?');
  });
});
