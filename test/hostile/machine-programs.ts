import { SecretValue } from 'kvorum';
import * as m from 'kvorum/machine';

import { CERTIFICATE } from '../deckhouse/certificate';
import type { Program } from './program';
import { inApp, onFedoraCoreOs, onMachines, part, takenApart } from './program';

const DISK = m.BlockDevice.byId('virtio-data');
const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIFTHIhdBR+hO4szyahwdyen/5CysSTPVxcr2Vj1ziq5F ops@example.org';

const parts: readonly Program[] = [
  part(m.HostsEntries, () => ({
    name: 'hostsx',
    entries: [{ address: '10.1.2.3', names: ['hostaa', 'hostbb.example.org'] }],
  })),
  part(m.SudoRules, () => ({
    name: 'sudox',
    rules: [
      { user: 'sudouser', commands: [{ program: '/usr/bin/progx', args: ['argx', 'argy'] }], runAs: 'runasx' },
      { group: 'sudogrp', commands: 'ALL' },
    ],
  })),
  part(m.LoginUser, () => ({
    name: 'loginx',
    passwordHash: SecretValue.unsafePlainText(`$6$abcdefgh$${'a'.repeat(86)}`),
    sshAuthorizedKeys: [KEY],
    gecos: 'Gecos X',
    groups: ['groupx'],
    homeDir: '/var/home/loginx',
    primaryGroup: 'pgroupx',
    shell: '/bin/bashx',
    uid: 1200,
  })),
  part(m.KernelParameters, () => ({
    name: 'kpx',
    parameters: { 'net.ipv4.ip_forward': 1, 'kernel.core_pattern': 'corevalx' },
  })),
  part(m.KernelModules, () => ({ name: 'kmx', modules: ['overlay', 'modx'] })),
  part(m.LoginEnvironment, () => ({ name: 'lex', variables: { VARX: 'envvalx' } })),
  part(m.DataDisk, () => ({
    ...{
      name: 'dataname',
      device: DISK,
      format: 'ext4',
      label: 'labelx',
      mountPoint: '/var/mnt/dd',
      options: ['noatime'],
    },
    ...{ bindings: [{ from: 'fromx', to: '/var/lib/tox' }], neededBy: ['kubelet.service'] },
  })),
  part(m.HostNetwork, () => ({
    ...{ name: 'netx', mac: '52:54:00:96:00:a1', addresses: ['10.150.0.161/24'], gateway: '10.150.0.1' },
    ...{ dns: ['10.150.0.2', 'fd00::1'], searchDomains: ['search.example.org'], mtu: 1500, ipv6Gateway: 'fe80::1' },
    routes: [{ to: '10.20.0.0/16', via: '10.150.0.3', metric: 5 }],
  })),
  ...(['bridge', 'bond'] as const).map((kind) =>
    takenApart(
      onMachines(
        `NetworkDevice.${kind}`,
        () => ({ name: 'devx', ports: ['52:54:00:96:00:a1', 'portx'] }),
        (config, given) => config.add(new m.HostNetwork({ device: m.NetworkDevice[kind](given) })),
      ),
    ),
  ),
  takenApart(
    onMachines(
      'NetworkDevice.vlan',
      () => ({ id: 20, parent: 'parentx', name: 'vlanx' }),
      (config, given) => config.add(new m.HostNetwork({ device: m.NetworkDevice.vlan(given) })),
    ),
  ),
  part(m.TrustedCa, () => ({ name: 'tcx', certificates: CERTIFICATE })),
  part(m.UpdateReboots, () => ({ name: 'urx', window: { day: 'Tue' as const, start: '03:00', minutes: 30 } })),
  part(m.TimeSync, () => ({ name: 'tsx', servers: ['ntpx.example.org', '10.1.1.1'] })),
  part(m.ImageArchives, () => ({ name: 'iax', archives: ['/var/lib/images/archx.tar'], before: ['kubelet.service'] })),
  part(m.RaidArray, () => ({
    ...{ name: 'arrx', level: 'raid1', devices: [DISK, m.BlockDevice.byId('virtio-two')], options: ['--optx'] },
  })),
  part(m.LuksVolume, () => ({
    ...{ name: 'luksx', device: DISK, keyFile: SecretValue.unsafePlainText('luks key'), label: 'llabelx' },
    options: ['--lukso'],
  })),
  part(m.Quadlet, () => ({
    ...{ name: 'quadx.container', options: { Image: 'docker.io/library/imgx:1', PublishPort: ['8080:80'] } },
    ...{ unit: { Description: 'Quad X' }, install: { WantedBy: ['multi-user.target'] } },
  })),
  part(m.FileTree, () => ({ name: 'treex', from: '.ci', to: '/opt/treex' })),
  onFedoraCoreOs(m.BootDisk, () => ({
    mirror: [DISK, m.BlockDevice.byId('virtio-two')],
    encryption: {
      tang: [{ url: 'https://tangx.example.org', thumbprint: 'a'.repeat(43), advertisement: '{"x":"adv"}' }],
    },
  })),
  onFedoraCoreOs(m.GrubUsers, () => ({
    users: [
      { name: 'grubx', passwordHash: SecretValue.unsafePlainText(`grub.pbkdf2.sha512.10000.${'A'.repeat(9)}.AB`) },
    ],
  })),
  part(m.SwapSpace, () => ({ name: 'swx', device: DISK, label: 'swlab', priority: 3 })),
  takenApart(
    onMachines(
      'Hostname',
      () => ({ name: 'hnx.example.org' }),
      (config, { name }) => config.add(new m.Hostname(name)),
    ),
  ),
];

const unit = (name: string, props: () => unknown): Program =>
  onMachines(name, props, (config, given) => config.addUnit(new m.SystemdUnit(given)));

const units: readonly Program[] = [
  unit('SystemdUnit', () => ({
    name: 'unitx.service',
    enabled: true,
    unit: {
      ...{ Description: 'Desc X', Documentation: ['https://example.org/x'], After: ['aft.service'] },
      ...{ Requires: ['req.service'], RequiresMountsFor: ['/var/rmf'], StartLimitIntervalSec: '10s' },
      conditions: [{ test: 'PathExists', value: '/cond/x' }],
      more: [{ name: 'JobTimeoutSec', value: '77' }],
    },
    service: {
      ...{
        Type: 'oneshot',
        Environment: { ENVX: 'envvalx' },
        EnvironmentFile: ['/etc/envf'],
        User: 'usrx',
        Group: 'grpx',
      },
      ExecStart: [m.SystemdCommand.of(['/bin/echo', 'cmdarg'])],
      ...{ WorkingDirectory: '/wdx', RuntimeDirectory: ['rdx'], StateDirectory: ['sdx'], Slice: 'slx.slice' },
      ...{ StandardOutput: 'journal', TimeoutStartSec: '33s', more: [{ name: 'Nice', value: '5' }] },
    },
    install: { WantedBy: ['multi-user.target'], Alias: ['aliasx.service'] },
  })),
  unit('SystemdUnit timer', () => ({
    name: 'tmx.timer',
    timer: { OnCalendar: ['daily'], OnBootSec: '5min', Unit: 'x.service' },
  })),
  unit('SystemdUnit socket', () => ({
    name: 'skx.socket',
    socket: { ListenStream: ['/run/x.sock'], Service: 'x.service' },
  })),
  unit('SystemdUnit path', () => ({ name: 'ptx.path', path: { PathExists: ['/px/a'], Unit: 'x.service' } })),
  unit('SystemdUnit mount', () => ({
    name: 'var-mntx.mount',
    mount: { What: '/dev/sdx', Where: '/var/mntx', Type: 'ext4', Options: ['noatime'] },
  })),
  onMachines(
    'SystemdDropIn',
    () => ({ name: '10-dix', of: 'kubelet.service', unit: { After: ['aft.service'] } }),
    (config, given) => config.addDropIn(new m.SystemdDropIn(given)),
  ),
  takenApart(
    onMachines(
      'SystemdCommand',
      () => ({ words: ['/bin/echo', 'argx', 'two words'] }),
      (config, { words }) =>
        config.addUnit(new m.SystemdUnit({ name: 'u.service', service: { ExecStart: [m.SystemdCommand.of(words)] } })),
    ),
  ),
];

const entries: readonly Program[] = [
  inApp(
    'MachineConfig',
    () => ({ host: 'hostx', folder: 'folderx/y', os: m.MachineOs.altContainer(), platform: 'qemu', parts: [] }),
    (app, props) => new m.MachineConfig(app, 'host', props),
  ),
  takenApart(
    onMachines(
      'MachineConfig entries',
      () => ({
        file: { path: '/etc/filex', contents: 'contx', user: 'fuser', group: 'fgroup', mode: 0o644 },
        directory: { path: '/etc/dirx', ensureParents: '/etc', mode: 0o755 },
        link: { path: '/etc/linkx', target: '/etc/targetx' },
        group: { name: 'grpx' },
      }),
      (config, { file, directory, link, group }) => {
        config.addFile(file);
        config.addDirectory(directory);
        config.addLink(link);
        config.addGroup(group);
      },
    ),
  ),
  onMachines(
    'MachineConfig addButane',
    () => ({ storage: { files: [{ path: '/etc/bux', contents: { inline: 'bucont' } }] } }),
    (config, given) => config.addButane(given),
  ),
  {
    name: 'MachineConfig addFilesystem',
    props: () => ({ device: DISK, format: 'ext4', label: 'labx', options: ['-m', '0'], path: '/var/fsx' }),
    around: (app) => new m.MachineConfig(app, 'host', { os: m.MachineOs.fedoraCoreOs({ butane: '1.5.0' }) }),
    make: (config: m.MachineConfig, props) => config.addFilesystem(props),
  },
  takenApart(
    onMachines(
      'BlockDevice',
      () => ({ id: 'idx', label: 'labx', path: 'pathx', of: '/dev/sdx', mapper: 'mapx' }),
      (config, given) =>
        [
          m.BlockDevice.byId(given.id),
          m.BlockDevice.byLabel(given.label),
          m.BlockDevice.byPath(given.path),
          m.BlockDevice.of(given.of),
          m.BlockDevice.mapper(given.mapper),
        ].forEach((device, i) =>
          config.add(
            new m.DataDisk({ name: `d${i}`, device, label: `l${i}`, mountPoint: `/var/mnt/d${i}`, format: 'ext4' }),
          ),
        ),
    ),
  ),
  onMachines(
    'RemoteContent',
    () => ({ url: 'https://example.org/a.tar', sha512: 'a'.repeat(128), headers: { 'X-Node': 'hdrval' } }),
    (config, given) => config.addFile({ path: '/etc/r', contents: m.RemoteContent.of(given) }),
  ),
  onMachines(
    'FileText',
    () => ({ keyx: 'valx', nested: { a: ['lx'] } }),
    (config, given) => {
      config.addFile({ path: '/etc/a.toml', contents: m.FileText.toml(given) });
      config.addFile({ path: '/etc/a.yaml', contents: m.FileText.yaml(given) });
      config.addFile({ path: '/etc/a.json', contents: m.FileText.json(given) });
    },
  ),
];

/** Programs around all that a machine is made of. */
export const MACHINE_PROGRAMS: readonly Program[] = [...parts, ...units, ...entries];
