import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { FileContent } from '../../core/output/output-file';
import { toYaml } from '../../core/output/yaml';
import { hasPlaceholder } from '../../core/secrets/secret-value';
import type { ButaneConfig, ButaneUser } from '../butane/config';
import { INSTALLER } from '../codes/installer';
import type { MachineConfig } from '../config/machine-config';

/** The `user-data` that a machine boots with. From then on, its installer counts the groups of these users as its own. */
export function bindUserData(machine: MachineConfig): FileContent {
  machine._hasOwnUserData = true;
  return FileContent.lazy(() => renderUserData(machine));
}

/**
 * Renders cloud-init's `user-data`: the host name, the users that have SSH keys, and the sudo rules. That is what the
 * installer needs to log in. It reads the config with placeholders, so no secret can get into the result.
 */
function renderUserData(machine: MachineConfig): string {
  const config = machine.toButane();
  const files = sudoFiles(config).map(({ path, content }) => ({ path, permissions: '0440', content }));
  return `#cloud-config\n${toYaml({
    hostname: machine.host,
    ssh_pwauth: false,
    users: loginUsers(config).map(cloudUser),
    ...(files.length > 0 && { write_files: files }),
  })}`;
}

/** Reports the machines that cannot be installed, because no user can both log in and become root. */
export function validateLogins(machines: readonly MachineConfig[]): readonly Diagnostic[] {
  const hosts = machines.filter((one) => one.os.setup === 'installer' && !hasAdmin(one.toButane()));
  if (hosts.length === 0) return [];
  const message = `no user of ${hosts.map(({ host }) => host).join(', ')} has an SSH key and sudo without a password`;
  const allowed = "root with an SSH key, or a user with an SSH key and the rule { commands: 'ALL', noPassword: true }";
  return [problem(INSTALLER.noLogin, 'infrastructure.parts', message, { allowed })];
}

function hasAdmin(config: ButaneConfig): boolean {
  const rules = sudoFiles(config).flatMap(({ content }) => content.split('\n'));
  const admins = rules.flatMap((rule) => /^(\S+)\s[^#]*NOPASSWD: *ALL\s*$/.exec(rule)?.[1] ?? []);
  return loginUsers(config).some(({ name, groups = [], primary_group: own = name }) => {
    const names = [name, ...[own, ...groups].map((group) => `%${group}`)];
    return name === 'root' || names.some((one) => admins.includes(one));
  });
}

function loginUsers({ passwd }: ButaneConfig): readonly ButaneUser[] {
  return (passwd?.users ?? []).filter(({ ssh_authorized_keys: keys = [] }) => keys.length > 0);
}

function sudoFiles({ storage }: ButaneConfig): readonly { readonly path: string; readonly content: string }[] {
  return (storage?.files ?? []).flatMap(({ path, contents: { inline } = {} }) =>
    path.startsWith('/etc/sudoers.d/') && inline !== undefined && !hasPlaceholder(inline)
      ? [{ path, content: inline }]
      : [],
  );
}

/** The installer sets the other fields, including the password. */
function cloudUser(user: ButaneUser): object {
  return {
    name: user.name,
    uid: user.uid,
    primary_group: user.primary_group,
    no_user_group: user.no_user_group,
    groups: user.groups?.length === 0 ? undefined : user.groups,
    homedir: user.home_dir,
    shell: user.shell ?? '/bin/bash',
    ssh_authorized_keys: user.ssh_authorized_keys,
  };
}
