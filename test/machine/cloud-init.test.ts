import { join } from 'node:path';

import { load } from 'js-yaml';
import { ClusterApp, SecretValue } from 'kvorum';
import type { IInfrastructure } from 'kvorum';
import { ClusterSecrets } from 'kvorum/kubeadm';
import { LibvirtHosts } from 'kvorum/libvirt';
import { HostNetwork, LoginUser, MachineOs, NetworkDevice, SudoRules } from 'kvorum/machine';
import type { IMachinePart } from 'kvorum/machine';
import { YandexCloud } from 'kvorum/yandex';

import { initSecrets } from '../../lib/tools/keygen/generate-secrets';
import { runFolder } from '../app/writer/run-folder';
import { textsBelow } from '../support/folders';
import { silentStderr } from '../support/stderr';
import { shows } from '../support/traces';
import { basicParts, CLOCK, cloudCluster, IN_YANDEX_CLOUD, ON_LIBVIRT, SSH_KEY, SUDO } from './cloud-clusters';

silentStderr();
const folder = runFolder();

type Make = (parts: readonly IMachinePart[]) => IInfrastructure;
const onLibvirt: Make = (parts) => new LibvirtHosts({ ...ON_LIBVIRT, parts });
const inYandexCloud: Make = (parts) => new YandexCloud({ ...IN_YANDEX_CLOUD, parts });

function render(infrastructure: IInfrastructure, name: RegExp): string {
  const app = ClusterApp.forTesting();
  cloudCluster(app, infrastructure);
  return app.render().find(({ path }) => name.test(path))!.text;
}

describe.each([
  ['libvirt', onLibvirt, 'master01'],
  ['Yandex Cloud', inYandexCloud, 'master-0'],
])('the user data on %s', (_, make, hostname) => {
  const userData = (parts: readonly IMachinePart[]) => render(make(parts), /user-data$/);

  it('has the host name, the users with SSH keys and the sudo rules, and nothing else', () => {
    const text = userData([...basicParts(), new LoginUser({ name: 'service', system: true })]);
    expect(text).toMatch(/^#cloud-config\n/);
    expect(load(text)).toEqual({
      hostname,
      ssh_pwauth: false,
      users: [{ name: 'ops', groups: ['sudo'], shell: '/bin/bash', ssh_authorized_keys: [SSH_KEY] }],
      write_files: [{ path: '/etc/sudoers.d/ops', permissions: '0440', content: 'ops ALL=(root) NOPASSWD: ALL\n' }],
    });
  });

  it('has no secret: each is only in the installers, or in the list of its kind for runbooks', () => {
    const secrets = join(folder(), 'secrets');
    initSecrets(secrets, 'ECDSA-P256');
    const own = { hash: '$6$salt$abcdefghijklmnopqrstuvwxyz0123456789', rule: 'hidden-user ALL=(root) /usr/bin/true' };
    const passwordHash = SecretValue.unsafePlainText(own.hash);
    const contents = SecretValue.unsafePlainText(own.rule);
    const parts: readonly IMachinePart[] = [
      ...[CLOCK, SUDO, new LoginUser({ name: 'ops', sshAuthorizedKeys: [SSH_KEY], passwordHash })],
      { name: 'rule', bind: (machine) => machine.addFile({ path: '/etc/sudoers.d/hidden', contents, mode: 0o400 }) },
    ];
    const app = new ClusterApp({ outdir: join(folder(), 'out/dist') });
    cloudCluster(app, make(parts), { secrets: ClusterSecrets.fromDirectory(secrets) });
    app.synth();

    const files = Object.entries(textsBelow(join(folder(), 'out')));
    const userDataFiles = files.filter(([path]) => path.endsWith('user-data'));
    expect(userDataFiles).toHaveLength(4);
    expect(userDataFiles.map(([, text]) => text).join('')).not.toContain('<secret:');
    const { 'pki/ca.crt': _public, '.gitignore': _rules, ...keys } = textsBelow(secrets);
    for (const [name, value] of Object.entries({ ...keys, ...own })) {
      const holders = files.filter(([, text]) => shows(text, value)).map(([path]) => path);
      expect([name, holders.some((path) => path.endsWith('install.sh'))]).toEqual([name, true]);
      const list = name === 'encryption-key' ? /\/encryption-keys$/ : name.endsWith('ca.crt') && /\/ca-certificates$/;
      const elsewhere = list ? [expect.stringMatching(list)] : [];
      expect([name, holders.filter((path) => !/\/hosts\/[^/]+\//.test(path))]).toEqual([name, elsewhere]);
    }
  });

  const user = (name: string, admin = false) => new LoginUser({ name, admin, sshAuthorizedKeys: [SSH_KEY] });
  const groupRule = new SudoRules({ rules: [{ group: 'sudo', commands: 'ALL', noPassword: true }] });

  it.each([
    ['no user', [SUDO]],
    ['a user without a key', [new LoginUser({ name: 'ops', system: true }), SUDO]],
    ["another user's rule", [user('dev', true), SUDO]],
    ['a rule for a group that the user is not in', [user('ops'), groupRule]],
    ['a rule that asks for a password', [user('ops'), new SudoRules({ rules: [{ user: 'ops', commands: 'ALL' }] })]],
  ])('is rejected with %s', (_, parts) => {
    expect(() => userData([CLOCK, ...parts])).toThrow(new RegExp(`KV5655 .*no user of ${hostname}`));
  });

  it.each([
    ['root', [user('root')]],
    ['a member of a group that has a rule', [user('ops', true), groupRule]],
  ])('is accepted with %s', (_, parts) => {
    expect(userData([CLOCK, ...parts])).toContain(SSH_KEY);
  });
});

describe('the network', () => {
  const device = NetworkDevice.vlan({ id: 7, parent: LibvirtHosts.INTERFACE });
  const vlan = new HostNetwork({ name: 'storage', device, dhcp: true, routes: [{ to: '10.9.0.0/16' }], mtu: 1400 });

  it("on libvirt is in cloud-init's network config, with the program's parts, and not in the installer", () => {
    const hosts = { master01: { mac: '52:54:00:12:34:56', parts: [vlan] } };
    const text = render(new LibvirtHosts({ ...ON_LIBVIRT, hosts }), /master01\/network-config$/);
    // YAML 1.1 would read it as a number to base 60.
    expect(text).toContain('"52:54:00:12:34:56"');
    expect(load(text)).toEqual({
      version: 2,
      ethernets: {
        lan0: {
          ...{ match: { macaddress: '52:54:00:12:34:56' }, 'set-name': 'lan0', dhcp4: false },
          ...{ addresses: ['10.150.0.161/24'], routes: [{ to: '0.0.0.0/0', via: '10.150.0.1' }] },
          nameservers: { addresses: ['10.150.0.1'] },
        },
      },
      vlans: { vlan7: { id: 7, link: 'lan0', dhcp4: true, routes: [{ to: '10.9.0.0/16', scope: 'link' }], mtu: 1400 } },
    });
    expect(render(new LibvirtHosts({ ...ON_LIBVIRT, hosts }), /master01\/install\.sh$/)).not.toMatch(/lan0|vlan7/);
  });

  it('in Yandex Cloud cannot be set, because user data cannot configure it', () => {
    expect(() => render(inYandexCloud([...basicParts(), vlan]), /user-data$/)).toThrow(/KV5650 .*the network/);
  });
});

it('Ubuntu gets the same user data as Debian', () => {
  const ubuntu = new LibvirtHosts({ ...ON_LIBVIRT, os: MachineOs.ubuntu({ release: '24.04' }) });
  expect(render(ubuntu, /user-data$/)).toBe(render(new LibvirtHosts(ON_LIBVIRT), /user-data$/));
});
