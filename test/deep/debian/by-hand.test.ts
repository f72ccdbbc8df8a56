/** The life of a cluster on unmodified Debian hosts, with a `phase` and every step by hand. Each test starts where the one before has ended. */
import { readFileSync, writeFileSync } from 'node:fs';

import { CI_RELEASE } from '../../judges/kubernetes/releases';
import { until } from '../../judges/run';
import { describeConformance } from '../../judges/shared';
import { PRINT_STATE } from '../../lab/host-state';
import { labJudges } from '../../lab/releases';
import { deployEcho } from '../../lab/traffic';
import { DebianSite } from '../debian-site';

jest.setTimeout(1_800_000);

describeConformance('a kubeadm cluster on stock Debian', { judges: labJudges() }, () => {
  const site = new DebianSite('debian');
  const { lab } = site;
  const exec = (host: string, command: string) => lab.host(host).exec(command);
  const listTokens = () =>
    site.kubectl('-n kube-system get secrets --field-selector type=bootstrap.kubernetes.io/token -o name');

  beforeAll(async () => {
    await site.start([CI_RELEASE]);
    site.synth({ kubeadm: { phase: 'bootstrap' } });
  });
  afterAll(() => site.stop());

  describe('before the install', () => {
    it('shows the keys of new hosts, and trusts them only on request', async () => {
      const fingerprint = (await exec('m3', 'ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub')).split(' ')[1]!;
      expect(await site.run('$out/apply.sh --check')).toMatchObject({
        code: 1,
        stdout: expect.stringContaining(`m3 10.77.0.13 ssh-ed25519 ${fingerprint}`),
      });
      expect(await site.succeed('$out/apply.sh --check --accept-host-keys')).toContain('join: m1 m2 m3 w1');
    });

    it('stops at a host key that has changed', async () => {
      const known = readFileSync(lab.ssh.knownHosts, 'utf8');
      const key = (await exec('m1', 'cat /etc/ssh/ssh_host_ed25519_key.pub')).split(' ')[1]!;
      writeFileSync(lab.ssh.knownHosts, `10.77.0.12 ssh-ed25519 ${key}\n`);
      const outcome = await site.run('$out/apply.sh --accept-host-keys');
      writeFileSync(lab.ssh.knownHosts, known);
      expect(outcome).toMatchObject({ code: 1, stderr: expect.stringContaining('run: ssh-keygen -R 10.77.0.12') });
    });

    it('reports the problems of all hosts before it changes anything', async () => {
      await exec('m3', 'mkdir -p /var/lib/etcd/member');
      await exec('w1', 'systemd-run --quiet --unit=listener socat TCP-LISTEN:10250,fork /dev/null');
      await exec('w1', 'until ss -Hlnt | grep -q :10250; do sleep 0.1; done');
      const { code, stderr } = await site.run('$out/apply.sh');
      await exec('m3', 'rm -r /var/lib/etcd');
      await exec('w1', 'systemctl stop listener');
      expect([code, stderr]).toEqual([
        1,
        expect.stringMatching(
          /m3: .*\/var\/lib\/etcd\/member[^]*w1: port 10250 is in use[^]*cannot create the cluster/,
        ),
      ]);
      expect(await site.onHosts('ls -d /etc/kvorum /usr/bin/containerd 2> /dev/null || true')).toEqual([
        '',
        '',
        '',
        '',
      ]);
    });

    it('does not install a binary with another checksum', async () => {
      const amd64 = { kubeadm: 'a'.repeat(64), kubelet: 'b'.repeat(64), kubectl: 'c'.repeat(64) };
      site.synth({ checksums: amd64 });
      const { code, stderr } = await site.run('ssh w1 sudo bash -s install < $out/hosts/w1/install.sh');
      site.synth({ checksums: undefined });
      expect([code, stderr]).toEqual([
        1,
        expect.stringContaining(`kubeadm does not have the checksum sha256-${amd64.kubeadm}`),
      ]);
      expect(await exec('w1', 'ls /usr/local/bin')).toBe('');
    });
  });

  describe('the install', () => {
    /** Runs apply.sh until a command succeeds on a host, and kills it with its ssh processes. */
    const killApplyAt = (host: string, condition: string) =>
      site.succeed(
        `setsid $out/apply.sh & until ssh -n ${host} '${condition}'; do kill -0 $! || exit; sleep 0.2; done; kill -KILL -- -$!`,
      );

    it('forms the cluster, although it is killed while dpkg runs, and again while a master joins', async () => {
      await killApplyAt('m1', 'pgrep -x dpkg');
      await exec('m1', 'pkill -KILL -x "dpkg|apt-get" || true');
      await killApplyAt('m2', 'sudo test -e /etc/kubernetes/manifests/kube-apiserver.yaml');
      await site.succeed('$out/apply.sh');
      await site.adopt();
      await deployEcho(lab, site.kubeconfig);
      await site.waitForTraffic();
    });

    it("excludes the cluster's packages from unattended upgrades", async () => {
      expect(await exec('m1', 'unattended-upgrade --dry-run --debug 2>&1 | grep "Initial blacklist"')).toContain(
        'containerd$ runc$ haproxy$ keepalived$',
      );
    });

    it('leaves nothing for status.sh to find', async () => {
      await site.succeed('$out/runbooks/status.sh');
    });

    it('leaves no bootstrap token', async () => {
      expect(await listTokens()).toBe('');
    });
  });

  describe('apply.sh on running nodes', () => {
    const maxPods = () => site.kubectl("get nodes -o 'jsonpath={.items[*].status.capacity.pods}'");

    it('delivers a kubelet setting and haproxy.cfg', async () => {
      const statsPages = () => site.onHosts('curl -so /dev/null -w %{http_code} http://127.0.0.1:8405/stats || true');
      expect([await maxPods(), await statsPages()]).toEqual(['110 110 110 110', ['000', '000', '000', '000']]);

      site.synth({ kubeadm: { kubelet: { maxPods: 50 } }, stats: {} });
      await site.succeed('$out/apply.sh');
      expect(await statsPages()).toEqual(['200', '200', '200', '200']);
      await until('the nodes report the setting', async () => (await maxPods()) === '50 50 50 50');
      await site.accept();
    });

    it('reverts the kubelet setting when the program no longer has it', async () => {
      site.synth({ kubeadm: { kubelet: undefined } });
      await site.succeed('$out/apply.sh');
      await until('the nodes report the default', async () => (await maxPods()) === '110 110 110 110');
      await site.accept();
    });

    it('changes nothing on the next run', async () => {
      const before = await site.onHosts(PRINT_STATE);
      await site.succeed('$out/apply.sh');
      expect(await site.onHosts(PRINT_STATE)).toEqual(before);
    });
  });

  // The journey "masters" adds masters.
  it('scale-masters.sh goes to one master, and updates the balancers of all hosts', async () => {
    site.synth({ masters: 1 });
    await site.succeed('echo lab | $out/runbooks/scale-masters.sh');
    await site.accept();
    expect(await site.findHolders()).toHaveLength(1);
    await site.expectMasters();
    await site.waitForTraffic();
  });

  it('a later worker joins through a jump host, with a token that is deleted afterwards', async () => {
    for (const name of ['m2', 'm3']) await lab.host(name).destroy();
    await lab.addStockHosts({ jump: 5 });
    await site.boot('w2');
    // Without the jump host, apply.sh could not reach the new worker.
    await site.succeed('ip rule add to 10.77.0.22 ipproto tcp dport 22 prohibit && ! ssh w2 true && ssh jump true');
    site.synth({ workers: ['w1', 'w2'] });
    await site.succeed("KVORUM_SSH='ssh -J jump' $out/apply.sh --accept-host-keys");
    await site.succeed('ip rule delete to 10.77.0.22');
    expect(await listTokens()).toBe('');
    await site.accept();
    await site.waitForTraffic();
  });
});
