/** Hosts lose their software, their power and their disk. Each test starts where the one before has ended. */
import { describeConformance } from '../../judges/shared';
import { labJudges } from '../../lab/releases';
import { DebianSite } from '../debian-site';

jest.setTimeout(1_800_000);

describeConformance('failures of Debian hosts', { judges: labJudges() }, () => {
  const site = DebianSite.withCluster();
  const { lab } = site;
  const exec = (host: string, command: string) => lab.host(host).exec(command);

  it('repair-host.sh restores a package, a binary and haproxy.cfg', async () => {
    const damage = [
      'apt-get remove --yes keepalived',
      'rm /etc/haproxy/haproxy.cfg',
      'systemctl stop haproxy kubelet',
      'truncate --size=1M /usr/local/bin/kubelet',
    ];
    await exec('m2', damage.join(' && '));
    await site.succeed('echo m2 | $out/runbooks/repair-host.sh --node m2');
    expect(await exec('m2', 'systemctl is-active haproxy keepalived kubelet')).toBe('active\nactive\nactive\n');
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
  });

  it('traffic flows after a power cut of all hosts', async () => {
    for (const name of site.hosts) await lab.host(name).powerOff();
    for (const name of site.hosts) await lab.host(name).powerOn();
    await site.waitForTraffic();
  });

  it('traffic flows while the master with the virtual address is off', async () => {
    const holder = (await site.findHolders())[0]!;
    await lab.host(holder).powerOff();
    try {
      await site.waitForTraffic(site.hosts.filter((name) => name !== holder));
    } finally {
      await lab.host(holder).powerOn();
    }
    await site.waitForTraffic();
  });

  it('replace-master.sh installs a new machine in place of the first master', async () => {
    await site.replace('m1');
    await site.succeed('echo m1 | $out/runbooks/replace-master.sh --dead m1');
    await site.waitForTraffic();
    expect(await site.succeed('$out/apply.sh --check')).toContain('All hosts are up to date.');
  });
});
