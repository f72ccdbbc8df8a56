/** The installer's disks, users and units, with real programs: on loop devices and a copy of /etc, in a mount namespace. It needs root. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

import { ClusterApp, SecretValue } from 'kvorum';
import {
  BlockDevice,
  DataDisk,
  Hostname,
  KernelModules,
  KernelParameters,
  LoginUser,
  MachineConfig,
  Quadlet,
  SudoRules,
} from 'kvorum/machine';
import type { DataDiskProps, IMachinePart, LoginUserProps, QuadletProps } from 'kvorum/machine';

import { PACKAGE_UPDATER } from '../../../lib/kubeadm/runbooks/updates/package-updates';
import { requestPackages } from '../../../lib/machine/installer/requests';
import { describeConformance, judge, skipWithout } from '../../judges/shared';
import { DEBIAN, SSH_KEY } from '../../machine/cloud-clusters';
import { freshFolder, textsBelow } from '../../support/folders';
import { silentStderr } from '../../support/stderr';

skipWithout({ linux: true, root: true });

const folder = freshFolder();
const at = (path: string): string => join(folder(), path);
const shell = (line: string): string => execFileSync('bash', ['-euc', line], { cwd: folder(), encoding: 'utf8' });
silentStderr();

let synths = 0;
function installerOf(parts: readonly IMachinePart[]): string {
  const out = at(`synth-${++synths}`);
  const app = new ClusterApp({ outdir: join(out, 'dist') });
  new MachineConfig(app, 'host', { os: DEBIAN, parts });
  app.synth();
  return Object.entries(textsBelow(out)).find(([path]) => path.endsWith('install.sh'))![1];
}

/** Runs bash on the host. `install` and `compare` run the installer's `set_up_host`. Mounts end with the run, as at a reboot. */
function onHost(parts: readonly IMachinePart[], lines: string) {
  writeFileSync(
    at('host.sh'),
    `for path in etc home var/lib var/log; do mount --bind ${folder()}/$path /$path; done
    ${installerOf(parts).replace(/\nmain .*\n$/, '\n')}
    eval "real_$(declare -f install_packages)"
    install_packages() { echo "\${packages[*]}" >> ${at('packages')}; }
    udevadm() { [ "$*" = settle ]; }
    install() { mode=install; read_state; set_up_host; revoke_grants "\${!wanted_groups[@]}"; }
    compare() { mode=diff; read_state; set_up_host; revoke_grants "\${!wanted_groups[@]}"; }
    ${lines}`,
  );
  const { status, stdout, stderr } = spawnSync('unshare', ['--mount', '--net', 'bash', at('host.sh')], {
    encoding: 'utf8',
  });
  return { status, stdout: stdout.trim(), stderr };
}

const failure = (reason: string) => ({ status: 1, stderr: expect.stringContaining(reason) as string });

beforeEach(() => {
  for (const path of ['home', 'var/lib', 'var/log']) mkdirSync(at(path), { recursive: true });
  shell('cp -a /etc etc');
});

describeConformance("the installer's disk setup", { judges: ['sfdisk', 'mkfs.xfs', 'shellcheck'] }, () => {
  let loop: string;
  const disk = (props: Partial<DataDiskProps> = {}) => [
    new DataDisk({ name: 'kvorum-test', device: BlockDevice.of(loop), mountPoint: '/var/lib/data', ...props }),
  ];
  const partition = (label: string) => `echo 'name=${label}' | sfdisk -q --label gpt ${loop}; partx --update ${loop}`;
  /** The start and the end of the disk. */
  const digest = () => shell(`{ head -c 32M ${loop}; tail -c 1M ${loop}; } | cksum`);

  beforeEach(() => {
    loop = shell('truncate --size 400M disk; losetup --find --show --partscan disk').trim();
  });
  afterEach(() => shell(`losetup --detach ${loop}`));

  it.each(['xfs', 'ext4'] as const)('formats an empty disk as %s once, and keeps its data afterwards', (format) => {
    const parts = disk({ format, options: ['noatime'], bindings: [{ from: 'a', to: '/var/lib/bound' }] });
    const empty = digest();
    expect(onHost(parts, 'compare')).toMatchObject({ status: 0, stdout: '/var/lib/data\n/var/lib/bound' });
    expect(digest()).toBe(empty);
    const first = onHost(
      parts,
      'install; echo kept > /var/lib/bound/file; compare; install; findmnt -no FSTYPE,OPTIONS /var/lib/data',
    );
    expect(first).toMatchObject({ status: 0, stderr: '' });
    expect(first.stdout).toMatch(new RegExp(`^formatting ${loop}p1 for /var/lib/data\n${format} +rw,noatime`));
    expect(readFileSync(at('packages'), 'utf8')).toBe(`fdisk ${format === 'xfs' ? 'xfsprogs' : 'e2fsprogs'}\n`);
    expect(shell(`blkid -p -o export ${loop}p1`)).toMatch(/^LABEL=kvorum-test$[^]*^PART_ENTRY_NAME=kvorum-test$/m);
    // `wipe` is true by default, and a new machine has no record of the disk.
    shell('rm -r var/lib/*');
    expect(onHost(parts, 'install; cat /var/lib/data/a/file')).toMatchObject({ status: 0, stdout: 'kept' });
  });

  it('leaves a disk alone if its mount unit is skipped', () => {
    const empty = digest();
    expect(onHost(disk(), "skip=('/etc/systemd/system/*.mount'); compare; install")).toMatchObject({
      status: 0,
      stdout: '',
    });
    expect(digest()).toBe(empty);
  });

  it('continues after it was interrupted between partitioning and formatting', () => {
    shell(partition('kvorum-test'));
    expect(onHost(disk(), 'install; findmnt -no FSTYPE /var/lib/data').stdout).toMatch(/^formatting .*\nxfs$/);
  });

  it.each<readonly [string, () => string, string]>([
    ['a filesystem', () => `mkfs.ext4 -q ${loop}`, 'ext4'],
    ['a filesystem of the same format, without the partition', () => `mkfs.xfs -q ${loop}`, 'xfs'],
    ['another partition', () => partition('other'), 'PMBR gpt'],
    [
      'only the backup of a partition table',
      () => `${partition('other')}; dd if=/dev/zero of=${loop} bs=512 count=1 seek=1 status=none`,
      'PMBR gpt',
    ],
    ['data without a signature', () => `echo data | dd of=${loop} bs=1M seek=15 status=none`, 'of an unknown type'],
    ['another filesystem in its partition', () => `${partition('kvorum-test')}; mkfs.ext4 -q ${loop}p1`, 'ext4'],
    [
      'raw data in its partition',
      () => `${partition('kvorum-test')}; echo data | dd of=${loop}p1 conv=nocreat status=none`,
      'of an unknown type',
    ],
  ])('does not touch a disk that has %s', (_, prepare, found) => {
    shell(prepare());
    const before = digest();
    expect(onHost(disk({ wipe: true }), 'install')).toMatchObject(failure(`holds data (${found})`));
    expect(digest()).toBe(before);
  });

  it.each([
    ['files at the mount point', 'mkdir -p /var/lib/data/member', 'a mount would hide its files'],
    ['another mount there', 'mkdir /var/lib/data; mount -t tmpfs other /var/lib/data', 'is mounted from other'],
  ])('stops at %s', (_, prepare, reason) => {
    const empty = digest();
    expect(onHost(disk(), `${prepare}; install`)).toMatchObject(failure(reason));
    expect(digest()).toBe(empty);
  });

  it('stops if the disk is missing, or another disk has its label', () => {
    const missing = disk({ device: BlockDevice.byId('kvorum-missing') });
    expect(onHost(missing, 'install')).toMatchObject(failure('kvorum-missing for /var/lib/data does not exist'));
    const ownDev = `cp -a ${loop} /dev/null /dev/zero /var/log; mount -t tmpfs dev /dev; cp -a /var/log/* /dev; ln -s /proc/self/fd /dev`;
    const taken = `${ownDev}; mkdir -p /dev/disk/by-partlabel; ln -s /dev/null /dev/disk/by-partlabel/kvorum-test`;
    expect(onHost(disk(), `${taken}; install`)).toMatchObject(failure('another disk has a partition labeled'));
  });

  it('shellcheck accepts an installer with disks and users', () => {
    const passwordHash = SecretValue.unsafePlainText('$6$salt$hash');
    writeFileSync(at('install.sh'), installerOf([...disk(), new LoginUser({ name: 'ops', passwordHash })]));
    expect(spawnSync(judge('shellcheck'), [at('install.sh')], { encoding: 'utf8' }).stdout).toBe('');
  });
});

describeConformance("the installer's user setup", {}, () => {
  const NEW_KEY = SSH_KEY.replace('HR4f ops', 'HR4g new');
  const KEYS = '/home/kvorum-ops/.ssh/authorized_keys';
  const user = (props: Partial<LoginUserProps> = {}) => [
    { name: 'team', bind: (machine) => machine.addGroup({ name: 'kvorum-team', gid: 4321 }) } satisfies IMachinePart,
    new LoginUser({ name: 'kvorum-ops', uid: 4320, sshAuthorizedKeys: [SSH_KEY], ...props }),
  ];

  const run = (login: string) => `systemctl() { [ "$*" = daemon-reload ]; }; mount -t tmpfs run /run
    login=${login}; (main install > /dev/null); (main diff)`;

  it('creates a user once, and then changes what differs', () => {
    expect(onHost(user(), "only=('/usr/*'); compare; install")).toMatchObject({ status: 0, stdout: '' });
    expect(onHost(user(), 'compare').stdout).toBe('/etc/group\n/etc/passwd\n/var/lib/kvorum/ssh-keys/kvorum-ops');
    expect(onHost(user(), `install; compare; getent passwd kvorum-ops; stat -c '%a %U' ${KEYS}`)).toEqual({
      ...{ status: 0, stderr: '' },
      stdout: 'kvorum-ops:x:4320:4320::/home/kvorum-ops:/bin/bash\n600 kvorum-ops',
    });
    const passwordHash = SecretValue.unsafePlainText('$6$salt$hash');
    const changed = user({ gecos: "it's $(false)", groups: ['kvorum-team'], shell: '/bin/sh', passwordHash });
    const shown = 'getent passwd kvorum-ops | cut -d: -f5,7; id -G kvorum-ops; getent shadow kvorum-ops | cut -d: -f2';
    expect(onHost(changed, `install; compare; ${shown}`).stdout).toBe("it's $(false):/bin/sh\n4320 4321\n$6$salt$hash");
    expect(onHost(user({ uid: 4399 }), 'install')).toMatchObject(failure('already has the ID 4320'));
    const removed = [new LoginUser({ name: 'kvorum-ops', shouldExist: false })];
    expect(onHost(removed, 'install; compare; grep -c ^kvorum-ops /etc/passwd').stdout).toBe('0');
  });

  it('removes a key that is no longer in the program, and keeps unmanaged keys', () => {
    onHost(user(), `install; echo 'ssh-ed25519 theirs' >> ${KEYS}`);
    expect(onHost(user(), 'compare').stdout).toBe('');
    expect(onHost(user({ sshAuthorizedKeys: [NEW_KEY] }), `install; compare; cat ${KEYS}`).stdout).toBe(
      `ssh-ed25519 theirs\n${NEW_KEY}`,
    );
    const passwordHash = SecretValue.unsafePlainText('$6$salt$hash');
    expect(onHost(user({ sshAuthorizedKeys: undefined, passwordHash }), `install; compare; cat ${KEYS}`).stdout).toBe(
      'ssh-ed25519 theirs',
    );
  });

  it('names the entry of each difference', () => {
    const unit: IMachinePart = {
      name: 'unit',
      bind: (machine) =>
        machine.addButane({
          systemd: { units: [{ name: 'a.service', dropins: [{ name: 'b.conf', contents: '[Unit]\n' }] }] },
        }),
    };
    expect(onHost([...user(), unit], 'main diff --entries').stdout.split('\n')).toEqual([
      '/etc/group\tgroup kvorum-team',
      '/etc/passwd\tuser kvorum-ops',
      '/var/lib/kvorum/ssh-keys/kvorum-ops\tuser kvorum-ops',
      '/etc/systemd/system/a.service.d/b.conf\ta.service',
    ]);
  });

  describe('a field that leaves the program', () => {
    const FIELDS = { gecos: 'Ops', shell: '/bin/dash', primaryGroup: 'kvorum-team' };
    const SHOW = 'getent passwd kvorum-ops | cut -d: -f4,5,7';
    const EXISTING = 'useradd -m -u 4320 -g users -c Theirs -s /bin/sh kvorum-ops';
    const FROM_USER_DATA = `groupadd kvorum-team; useradd -m -u 4320 -g kvorum-team -s /bin/dash kvorum-ops
      mode=install put_ssh_keys kvorum-ops '${SSH_KEY}'; has_own_user_data=true`;

    it.each([
      ['gets the default in a new account', 'install', '4320::/bin/bash'],
      ["gets the default in an account from the program's user data", `${FROM_USER_DATA}; install`, '4320::/bin/bash'],
      ['gets its original in an existing account', `${EXISTING}; install`, '100:Theirs:/bin/sh'],
      ['stays if somebody has changed it', 'install; usermod -s /bin/sh -c Mine kvorum-ops', '4320:Mine:/bin/sh'],
      ['stays if kvorum 0.4 has set it', 'install; rm -r $ACCOUNTS; install', '4321:Ops:/bin/dash'],
      ["does not become an existing group with the user's name", 'groupadd kvorum-ops; install', '4321::/bin/bash'],
    ])('%s', (_, prepare, stdout) => {
      expect(onHost(user(FIELDS), prepare)).toEqual({ status: 0, stdout: '', stderr: '' });
      expect(onHost(user(), `install; compare; ${SHOW}`)).toEqual({ status: 0, stdout, stderr: '' });
      expect(onHost(user(), 'usermod -s /bin/dash kvorum-ops > /dev/null; compare').stdout).toBe('');
    });

    it('gets the first original after a second change that was interrupted', () => {
      onHost(user(FIELDS), `${EXISTING}; install`);
      expect(onHost(user({ ...FIELDS, gecos: 'Other' }), 'usermod() { false; }; install').status).toBe(1);
      expect(onHost(user(), `compare; install; ${SHOW}`).stdout).toBe('/etc/passwd\n100:Theirs:/bin/sh');
    });

    it.each([
      ['is restored if the account existed', EXISTING, '100:Theirs:/bin/sh', /^$/],
      ['stays if the program created the account', ':', '4321:Ops:/bin/dash', /userdel --remove kvorum-ops/],
    ])('together with its user %s', (_, prepare, stdout, warning) => {
      onHost(user(FIELDS), `${prepare}; install`);
      expect(onHost([], `install; compare; ${SHOW}`)).toEqual({
        status: 0,
        stdout,
        stderr: expect.stringMatching(warning),
      });
    });

    it('does not take the shell from the login in use', () => {
      onHost(user(FIELDS), 'useradd -m -u 4320 -s /usr/sbin/nologin kvorum-ops; install');
      expect(onHost(user(), run('kvorum-ops'))).toMatchObject(failure('would lose its shell'));
    });
  });

  describe.each(['system', 'noUserGroup', 'noCreateHome'])('%s', (prop) => {
    const [off, on] = [user(), user({ [prop]: true })];

    it('cannot change until the account is deleted', () => {
      onHost(off, 'install');
      expect(onHost(on, 'compare')).toMatchObject(failure('cannot change'));
      onHost([new LoginUser({ name: 'kvorum-ops', shouldExist: false })], 'install');
      expect(onHost(on, 'install; compare')).toMatchObject({ status: 0, stdout: '' });
      expect(onHost(off, 'install')).toMatchObject(failure('cannot change'));
    });

    it.each([
      ['somebody else', 'useradd -m -u 4320 kvorum-ops; install'],
      ['kvorum 0.4', 'install; rm -r $ACCOUNTS'],
    ])('is ignored for an account that %s has created', (_, prepare) => {
      onHost(off, prepare);
      expect(onHost(on, 'install; compare')).toEqual({ status: 0, stdout: '', stderr: '' });
    });
  });

  it('creates no account whose SSH keys would have no home', () => {
    const homeless = user({ noCreateHome: true });
    for (const command of ['compare', 'install'])
      expect(onHost(homeless, command)).toMatchObject(failure('its home /home/kvorum-ops does not exist'));
    expect(shell('cat etc/passwd')).not.toContain('kvorum-ops');
    const passwordHash = SecretValue.unsafePlainText('$6$salt$hash');
    expect(onHost(user({ noCreateHome: true, sshAuthorizedKeys: undefined, passwordHash }), 'install').status).toBe(0);
    const prepare = 'mkdir /home/kvorum-ops; chown kvorum-ops /home/kvorum-ops';
    expect(onHost(homeless, `${prepare}; install; cat ${KEYS}`).stdout).toBe(SSH_KEY);
  });

  describe('a demoted user', () => {
    const passwordHash = SecretValue.unsafePlainText('$6$salt$hash');
    const admin = user({ admin: true, groups: ['kvorum-team'], passwordHash });
    const RIGHTS = 'echo $(groups_of kvorum-ops) "$(password_of kvorum-ops)"';
    const EXISTING = 'useradd -m -u 4320 -G sudo kvorum-ops';
    const AS_RELEASED = 'echo sudo > /var/lib/kvorum/users/kvorum-ops';

    it.each([
      ['loses its groups and its password', 'install', '*', /^$/],
      ['keeps what others have granted since', 'install; usermod -aG adm -p own kvorum-ops', 'adm own', /^$/],
      ['keeps a group that it had before', `${EXISTING}; install`, 'sudo *', /gpasswd --delete kvorum-ops sudo/],
      ["loses a group from the program's user data", `${EXISTING}; has_own_user_data=true; install`, '*', /^$/],
      [
        'loses what kvorum 0.4 has recorded, with warnings about the rest',
        `install; ${AS_RELEASED}`,
        'kvorum-team $6$salt$hash',
        /gpasswd --delete kvorum-ops kvorum-team\n.*usermod --password/,
      ],
      [
        'loses all that kvorum 0.4 has granted, after one run with the same program',
        `install; ${AS_RELEASED}; usermod -aG adm kvorum-ops; install`,
        'adm *',
        /^$/,
      ],
    ])('%s', (_, prepare, stdout, warning) => {
      expect(onHost(admin, prepare).status).toBe(0);
      expect(onHost(user(), 'compare').stdout).toContain('/etc/group');
      expect(onHost(user(), `${run('root')}; ${RIGHTS}`)).toEqual({
        status: 0,
        stdout,
        stderr: expect.stringMatching(warning),
      });
      expect(onHost(user(), `usermod -aG sudo kvorum-ops; install; ${RIGHTS}`).stdout).toContain('sudo');
    });

    it('keeps its record of kvorum 0.4 until an install', () => {
      const RECORD = 'cat /var/lib/kvorum/users/kvorum-ops';
      expect(onHost(admin, `install; ${AS_RELEASED}; compare; ${RECORD}`).stdout).toBe('sudo');
      expect(onHost(admin, `install; ${RECORD}`).stdout).toMatch(/^grants\ngroup sudo\ngroup kvorum-team\npassword /);
    });

    it('keeps a sudo that kvorum 0.3 has not recorded, while it is in the program', () => {
      onHost(user(), 'install; usermod -aG sudo kvorum-ops; rm -r /var/lib/kvorum/users');
      expect(onHost(user(), `install; ${RIGHTS}`)).toMatchObject({
        stdout: expect.stringMatching(/^sudo /),
        stderr: expect.stringContaining('gpasswd --delete kvorum-ops sudo'),
      });
    });

    it('loses the same by leaving the program', () => {
      onHost(admin, 'install; usermod -aG adm kvorum-ops');
      expect(onHost([], `install; compare; ${RIGHTS}`).stdout).toBe('adm *');
    });
  });

  describe('the login in use', () => {
    const rule = (who: object, noPassword = true, name = 'ops') =>
      new SudoRules({ name, rules: [{ ...who, commands: 'ALL', noPassword }] });
    const OPS = { user: 'kvorum-ops' };
    const byName = [...user(), rule(OPS)];
    const byGroup = [...user({ admin: true }), rule({ group: 'sudo' })];
    const withPassword = [...user(), rule(OPS, false)];
    const SUDO = 'runuser -u kvorum-ops -- sudo -n id -u';
    const access = () => shell('cat etc/{passwd,group,sudoers.d/*}');
    beforeEach(() => shell('rm -rf etc/sudoers.d; mkdir etc/sudoers.d; echo "127.0.0.1 $HOSTNAME" >> etc/hosts'));

    it.each<readonly [string, IMachinePart[], IMachinePart[], string]>([
      ['a password in its rule', byName, withPassword, ':'],
      ['the same, without mount namespaces', byName, withPassword, 'unshare() { false; }'],
      ['the removal of its rule', byName, user(), ':'],
      ['a later rule that wins', byName, [...byName, rule(OPS, false, 'zz')], ':'],
      ['the loss of its group', byGroup, [...user(), rule({ group: 'sudo' })], ':'],
      ['the loss of a group that sshd requires', byGroup, byName, 'sshd() { echo allowgroups sudo; }'],
      ['the loss of its shell', byName, [...user({ shell: '/usr/sbin/nologin' }), rule(OPS)], ':'],
      ['its deletion', byName, [new LoginUser({ name: 'kvorum-ops', shouldExist: false }), rule(OPS)], ':'],
    ])('is protected from %s, which another login may deliver', (_, before, after, prepare) => {
      onHost(before, run('root'));
      const unchanged = access();
      expect(onHost(after, `${prepare}; ${run('kvorum-ops')}`)).toMatchObject(failure('Take two steps'));
      expect(access()).toBe(unchanged);
      expect(onHost(after, run('root'))).toEqual({ status: 0, stdout: '', stderr: '' });
    });

    it.each<readonly [string, IMachinePart[], IMachinePart[], string]>([
      ['moves to another file', byName, [...user(), rule(OPS, true, 'other')], ':'],
      ['moves from its group to its name', byGroup, byName, ':'],
      ['moves from its name to a new group', byName, byGroup, ':'],
      [
        "is replaced by somebody else's",
        byName,
        user(),
        "printf '%s\\n' 'User_Alias TEAM = kvorum-ops' 'TEAM ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/theirs",
      ],
    ])('may have a rule that %s', (_, before, after, prepare) => {
      onHost(before, `${run('root')}; ${prepare}`);
      expect(onHost(after, `${run('kvorum-ops')}; ${SUDO}`)).toEqual({ status: 0, stdout: '0', stderr: '' });
    });

    it('has its keys reported only if one is removed', () => {
      onHost(byName, run('root'));
      const notes = (...keys: string[]) => onHost(user({ sshAuthorizedKeys: keys }), 'login=kvorum-ops compare').stderr;
      expect(notes(SSH_KEY, NEW_KEY)).toBe('');
      expect(notes(NEW_KEY)).toBe(`login key now: ${SSH_KEY}\nlogin key afterwards: ${NEW_KEY}\n`);
    });
  });

  describe('a user who leaves the program', () => {
    const RULE = 'ALL=(root) NOPASSWD: ALL';
    const admin = [
      ...user({ admin: true }),
      new SudoRules({ rules: [{ group: 'sudo', commands: 'ALL', noPassword: true }] }),
    ];
    const ACCESS = `id -Gn kvorum-ops; grep -rh . ${KEYS} /etc/sudoers.d || true`;
    const AS_RELEASED = 'rm -r /var/lib/kvorum/{users,file-origins}';
    const ACCOUNT_STAYS = expect.stringMatching(/^warning: .* account and home folder stay.*\n$/);
    const OWN_KEY = `echo 'ssh-ed25519 theirs' >> ${KEYS}`;
    // cloud-init has written the rule before the installer runs.
    beforeEach(() => shell(`rm -rf etc/sudoers.d; mkdir etc/sudoers.d; echo '%sudo ${RULE}' > etc/sudoers.d/sudo`));

    it.each([
      ['', OWN_KEY, 'kvorum-ops\nssh-ed25519 theirs'],
      [' that kvorum 0.3 delivered', AS_RELEASED, 'kvorum-ops'],
    ])('loses the keys and sudo rights%s', (_, prepare, stdout) => {
      expect(onHost(admin, `${run('root')}; ${prepare}`)).toEqual({ status: 0, stdout: '', stderr: '' });
      expect(onHost([], "only=('/usr/*'); compare; install").stdout).toBe('');
      expect(onHost([], 'compare').stdout).toBe('/etc/group\n/var/lib/kvorum/ssh-keys/kvorum-ops');
      expect(onHost([], `${run('root')}; ${ACCESS}`)).toEqual({ status: 0, stdout, stderr: ACCOUNT_STAYS });
    });

    it.each([
      ['does not come', ':', /^.* home folder stay.*\n$/],
      ['may not come', `${OWN_KEY}; rm -r /var/lib/kvorum/users`, /the group sudo. It stays/],
    ])('keeps a group that %s from the program', (_, prepare, warning) => {
      onHost(user(), `install; usermod -aG sudo kvorum-ops; ${prepare}`);
      expect(onHost([], 'install; id -Gn kvorum-ops')).toMatchObject({
        stdout: 'kvorum-ops sudo',
        stderr: expect.stringMatching(warning),
      });
    });

    it('keeps everything while it is the login in use', () => {
      onHost(admin, run('kvorum-ops'));
      expect(onHost([], `${run('kvorum-ops')}; ${run('kvorum-ops')}; ${ACCESS}`)).toMatchObject({
        stdout: `kvorum-ops sudo\n${SSH_KEY}\nkvorum-ops ${RULE}`,
        stderr: expect.stringContaining('is the login in use'),
      });
      expect(onHost([], `${run('root')}; ${ACCESS}`)).toEqual({
        status: 0,
        stdout: 'kvorum-ops',
        stderr: ACCOUNT_STAYS,
      });
    });
  });

  it("does not follow a user's symlink to a root-owned file", () => {
    onHost(user(), 'install');
    symlinkSync('/etc/shadow', at(`${KEYS}.new`));
    const before = readFileSync(at('etc/shadow'), 'utf8');
    expect(onHost(user({ sshAuthorizedKeys: [NEW_KEY] }), 'install')).toMatchObject(
      failure('cannot write the SSH keys'),
    );
    expect(readFileSync(at('etc/shadow'), 'utf8')).toBe(before);
  });
});

const packages = (...names: string[]): IMachinePart => ({
  name: 'packages',
  bind: (machine) => requestPackages(machine, 'packages', names),
});

describeConformance("the installer's quadlets", {}, () => {
  const GENERATOR = 'etc/systemd/system-generators/podman-system-generator';
  const web = (props: Partial<QuadletProps> = {}, options = {}) => [
    new Quadlet({
      name: 'web.container',
      options: { Image: 'registry.example.org/web:1', ...options },
      install: { WantedBy: ['multi-user.target'] },
      ...props,
    }),
  ];
  const [onDemand, changed] = [{ install: undefined }, { Exec: 'serve' }];
  /** Prints what happens to the units. A running one has a file in /var/log. */
  const SYSTEMD = `mount -t tmpfs run /run
    systemctl() {
      local running=/var/log/\${*: -1}
      case $1 in
        start) [ -e "$running" ] || { : > "$running" && echo "$*"; } ;;
        restart) : > "$running" && echo "$*" ;;
        stop) rm "$running" && echo "$*" ;;
        is-active) [ -e "$running" ] ;;
        show) echo UnitFileState=generated && { [ -e "$running" ] || echo ActiveState=inactive; } ;;
        *) [[ $1 = daemon-reload || $1 = reset-failed ]] ;;
      esac
    }`;
  const APPLY = `${SYSTEMD}; (main install) | sed '/ files changed$/d'; (main diff)`;
  beforeEach(() => shell(`install -D /dev/null ${GENERATOR}`));

  it.each<readonly [string, IMachinePart[], IMachinePart[], string]>([
    ['starts a new one', [], web(), 'restart web.service'],
    ['starts another type', [], web({ name: 'web.image' }), 'restart web-image.service'],
    ['leaves an unchanged one alone', web(), web(), ''],
    ['restarts a changed one', web(), web({}, changed), 'restart web.service'],
    ['stops a removed one', web(), [], 'stop web.service'],
    ['stops a renamed unit', web(), web({}, { ServiceName: 'shop' }), 'stop web.service\nrestart shop.service'],
    ['stops one that has lost `install`', web(), web(onDemand), 'stop web.service'],
    ['does not start one without `install`', [], web(onDemand), ''],
    ['does not start a rootless one', [], web({ rootless: true }), ''],
  ])('%s', (_, before, after, stdout) => {
    onHost(before, APPLY);
    expect(onHost(after, APPLY)).toEqual({ status: 0, stdout, stderr: '' });
  });

  it('restarts a changed one that another unit has started', () => {
    onHost(web(onDemand), `${APPLY}; systemctl start web.service`);
    expect(onHost(web(onDemand, changed), APPLY).stdout).toBe('restart web.service');
  });

  it('lists and starts one that kvorum 0.4 has only written', () => {
    onHost(web(), `${APPLY}; systemctl stop web.service`);
    expect(onHost(web(), `${SYSTEMD}; (main install '--only=/usr/*'); main diff`).stdout).toBe('unit web.service');
    expect(onHost(web(), APPLY).stdout).toBe('start web.service');
  });

  it('only warns on a host without podman, unless the program installs it', () => {
    const NO_PODMAN = 'has_quadlet_generator() { false; }; has_package() { false; }';
    expect(onHost([...web(), packages('podman')], `${NO_PODMAN}; main diff`).stderr).toBe('');
    expect(onHost(web(), `${NO_PODMAN}; ${APPLY}`)).toEqual({
      status: 0,
      stdout: '',
      stderr: expect.stringContaining('does not start without podman'),
    });
  });
});

describeConformance("the installer's warning about what stays", {}, () => {
  const MOCKS = `mount -t tmpfs run /run
    systemctl() { :; }; load_kernel_settings() { :; }; hostname() { :; }; has_package() { :; }`;
  const modules = (name: string, ...list: string[]) => new KernelModules({ name, modules: list });

  it.each<readonly [string, IMachinePart[], IMachinePart[], string]>([
    ['a package', [packages('curl', 'nfs-common')], [packages('curl')], 'apt-get remove nfs-common'],
    ['a kernel module', [modules('old', 'ip_vs', 'nfs')], [modules('new', 'ip_vs')], 'modprobe --remove nfs'],
    ['the host name', [new Hostname()], [], 'hostnamectl set-hostname former'],
  ])('names %s until the host is updated', (_, before, after, command) => {
    const first = `${MOCKS}; echo former > /etc/hostname; (main install); main diff`;
    expect(onHost(before, first)).toMatchObject({ status: 0, stderr: '' });
    expect(onHost(after, `${MOCKS}; main diff`).stderr).toMatch(new RegExp(`^warning: .* run: ${command}\n$`));
    expect(onHost(after, `${MOCKS}; (main install &> /dev/null); main diff`)).toMatchObject({ status: 0, stderr: '' });
  });
});

describeConformance("the installer's kernel parameters", {}, () => {
  const MOCKS = `mount -t tmpfs run /run; systemctl() { :; }; has_package() { :; }
    sysctl() { case $2 in --write) echo "writes $3" >&2 ;; [a-z]*) echo former ;; esac; }`;
  const install = (...names: string[]) => {
    const parameters = Object.fromEntries(names.map((name) => [name, 1]));
    return onHost(
      names.length === 0 ? [] : [new KernelParameters({ parameters })],
      `${MOCKS}; main install`,
    ).stderr.trim();
  };

  it('get their former values when they leave the program', () => {
    expect([install('vm.a'), install()]).toEqual(['', 'writes vm.a=former']);
  });

  it('are named if 0.4.0 has set them, also after their file has changed', () => {
    install('vm.a');
    shell('rm var/lib/kvorum/system-parameters');
    expect(install('vm.a', 'vm.b')).toBe('');
    const warning = 'warning: the kernel parameter vm.a has left the program, but keeps its value until the next boot';
    expect(onHost([], `${MOCKS}; main diff`).stderr).toBe(`${warning}\n`);
    expect(install()).toBe(`${warning}\nwrites vm.b=former`);
  });
});

describeConformance("the installer's packages", { judges: ['apt-ftparchive'] }, () => {
  beforeEach(() => {
    shell(String.raw`mkdir -p repo var/lib/{dpkg/{info,updates},apt/lists/partial} var/log/apt cache/archives/partial
      touch var/lib/dpkg/status
      build() {
        mkdir -p -m 755 "$1/DEBIAN"
        printf 'Package: %s\nVersion: 1\nArchitecture: all\nMaintainer: none\nDescription: none\n%b' "$@" > "$1/DEBIAN/control"
        dpkg-deb --build "$1" repo
      }
      build library ''; build later ''; build program 'Depends: library, later\n'
      (cd repo && apt-ftparchive packages . > Packages)
      rm -rf etc/apt/{sources.list.d,apt.conf.d}/*
      echo "deb [trusted=yes] file:$PWD/repo ./" > etc/apt/sources.list
      echo "Dir::Cache \"$PWD/cache\"; APT::Sandbox::User root;" > etc/apt/apt.conf`);
  });

  it.each([
    ['between two packages', 'ok unpacked', ['later']],
    ['while one was unpacked', 'reinstreq unpacked', ['later', 'library']],
    ['while one was half installed', 'reinstreq half-installed', ['later', 'library']],
  ])('are installed after dpkg was killed %s', (_, state, unpacked) => {
    const interrupt = `dpkg --unpack ${at('repo')}/{program,library}*.deb > /dev/null
      sed -i '/^Package: library/,/^$/s/^Status: .*/Status: install ${state}/' /var/lib/dpkg/status`;
    const outcome = onHost(
      [],
      `${interrupt}; mode=install packages=(program); real_install_packages
      dpkg-query --show --showformat '\${Status}\\n'`,
    );
    expect(outcome).toEqual({
      status: 0,
      stderr: '',
      stdout: `installing program${'\ninstall ok installed'.repeat(3)}`,
    });
    expect(
      readFileSync(at('var/log/kvorum-apt.log'), 'utf8')
        .match(/(?<=^Unpacking )\w+/gm)!
        .toSorted(),
    ).toEqual(unpacked);
  });

  const updateHost = () => {
    const host = { name: 'a', address: '' };
    const [install] = PACKAGE_UPDATER.activate(host, PACKAGE_UPDATER.fetch(host));
    const commands = [PACKAGE_UPDATER.fetch(host), install].flatMap((step) => step.commands);
    const steps = commands.map(({ run }) => `(${run}\n) > /dev/null 2>&1`);
    return `mount -t tmpfs run /run; mkdir -p /var/lib/kvorum; host=a\n${steps.join('\n')}\n${PACKAGE_UPDATER.pending}`;
  };

  it.each(['ok unpacked', 'reinstreq half-installed'])('are finished by update-hosts if one is %s', (state) => {
    const outcome = onHost(
      [],
      `dpkg --unpack ${at('repo')}/{program,library}*.deb > /dev/null
      sed -i '/^Package: library/,/^$/s/^Status: .*/Status: install ${state}/' /var/lib/dpkg/status
      ${updateHost()}
      dpkg-query --show --showformat '\${Status}\\n'; list_updates`,
    );
    expect(outcome).toEqual({ status: 0, stderr: '', stdout: Array(3).fill('install ok installed').join('\n') });
  });

  it.each([
    [0, '0'],
    [100, '1'],
  ])('leave nothing for update-hosts to wait for if an update is phased to %i percent', (percent, version) => {
    shell(`sed -i '/^Package: library/a Phased-Update-Percentage: ${percent}' repo/Packages
      printf '%032d\\n' 1 > etc/machine-id
      # In a chroot, apt installs every phased update.
      echo 'Dir::Bin::ischroot "/bin/false";' >> etc/apt/apt.conf`);
    const outcome = onHost(
      [],
      `dpkg --install ${at('repo')}/library*.deb > /dev/null; sed -i 's/^Version: 1/Version: 0/' /var/lib/dpkg/status
      ${updateHost()}
      dpkg-query --show --showformat '\${Version}\\n' library; list_updates`,
    );
    expect(outcome).toEqual({ status: 0, stderr: '', stdout: version });
  });
});
