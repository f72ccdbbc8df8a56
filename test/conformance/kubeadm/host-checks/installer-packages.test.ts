/** How the installer copes with the packages that a host has. It needs root. */
import { TimeSync } from 'kvorum/machine';

import { describeConformance } from '../../../judges/shared';
import { silentStderr } from '../../../support/stderr';
import { MockHosts } from './mock-hosts';

silentStderr();

describeConformance("the installer's packages", { judges: ['nft', 'openssl'] }, () => {
  let hosts: MockHosts;
  beforeAll(() => void (hosts = new MockHosts()));
  afterAll(() => hosts.remove());

  const installer = (host: string, args: string): string =>
    `on ${host} "bash -s ${args}" < $folder/out/lab/hosts/${host}/install.sh`;

  it('include the CA certificates and openssl', async () => {
    const { stdout } = await hosts.run(`stub w1 systemctl; ${installer('w1', "diff '--only=package *'")}`);
    expect(stdout.split('\n')).toEqual(expect.arrayContaining(['package ca-certificates', 'package openssl']));
  });

  it('leave chrony in place, and give it the time servers', async () => {
    const only = "'--only=*chrony*' '--only=*timesyncd*' '--skip=/etc/kvorum/*'";
    const { stdout, stderr } = await hosts.run(
      `add_packages m1 chrony; stub m1 systemctl 'echo "$*" >> /calls'; stub w1 systemctl
      ${installer('w1', `diff ${only}`)}; echo; ${installer('m1', `diff ${only}`)}; echo
      ${installer('m1', `install ${only}`)}; on m1 'cat /etc/chrony/conf.d/kvorum.conf; grep -E "start|timesyncd" /calls'`,
      {},
      { parts: [new TimeSync({ servers: ['ntp.example.org'] })] },
    );
    expect([stderr, ...stdout.split('\n\n')]).toEqual([
      '',
      'package systemd-timesyncd\n/etc/systemd/timesyncd.conf.d/10-servers.conf\nunit systemd-timesyncd.service',
      '/etc/chrony/conf.d/kvorum.conf\nunit chrony.service',
      '1 files changed\nserver ntp.example.org iburst prefer\nauthselectmode ignore\nreload-or-restart chrony.service\n',
    ]);
  });

  it("wait for the lock of apt's lists, but not after another failure", async () => {
    const log = '/run/hosts/10.77.0.21/root/var/log/kvorum-apt.log';
    // This apt-get holds the lock until the installer has run into it.
    const hook = `APT::Update::Pre-Invoke { "touch /locked; until grep -qs Could.not.get.lock /var/log/kvorum-apt.log; do sleep 0.1; done"; };`;
    const { code, stderr } = await hosts.run(
      `put w1 /hook.conf '${hook}'; on w1 'apt-get -c /hook.conf update' > /dev/null 2>&1 &
      until on w1 'test -e /locked'; do sleep 0.1; done
      ${installer('w1', "install '--only=package openssl'")} || { grep -q 'Could not get lock' ${log} && exit 7; }`,
    );
    // The mirror has no packages.
    expect([code, stderr]).toEqual([7, expect.stringContaining('Unable to locate package openssl')]);
  });

  it.each([
    ['apt-get -c /hook.conf update', 'apt is still locked: E: Could not get lock /var/lib/apt/lists/lock'],
    ['flock /run/kvorum-install.lock sh /hold', 'another installer is still running'],
  ])('time out after --wait while `%s` runs', async (holder, reason) => {
    const { code, stderr } = await hosts.run(
      `put w1 /hold 'touch /locked; sleep infinity'; put w1 /hook.conf 'APT::Update::Pre-Invoke { "sh /hold"; };'
      on w1 '${holder}' > /dev/null 2>&1 &
      until on w1 'test -e /locked'; do sleep 0.1; done
      ${installer('w1', "install '--only=package openssl' --wait=1")}`,
    );
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining(`timed out after 1 s, and --wait allows more: ${reason}`),
    ]);
  });
});
