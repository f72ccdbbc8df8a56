import { quoteBashWord, singleQuote } from '../../core/output/bash-word';
import type { ButaneConfig, ButaneGroup, ButaneUser } from '../butane/config';

/** Renders the accounts.sh calls that set up the users and groups of a config. */
export function renderAccountCommands({ passwd }: ButaneConfig): readonly string[] {
  const { users = [], groups = [] } = passwd ?? {};
  const isRemoved = (account: ButaneUser | ButaneGroup): boolean => account.should_exist === false;
  const present = users.filter((user) => !isRemoved(user));
  return [
    ...users.filter(isRemoved).map(({ name }) => `remove_account passwd ${quoteBashWord(name)}`),
    ...groups.map((group) =>
      isRemoved(group) ? `remove_account group ${quoteBashWord(group.name)}` : renderGroup(group),
    ),
    ...present.flatMap(renderUser),
    ['retire_users_except', ...present.map(({ name }) => name)].map(quoteBashWord).join(' '),
  ];
}

/** Renders the grants.sh calls that list the password and the groups of each user. */
export function renderWantedGrants({ passwd }: ButaneConfig): readonly string[] {
  return (passwd?.users ?? [])
    .filter((user) => user.should_exist !== false)
    .map(({ name, password_hash: hash = '', groups = [] }) =>
      ['want_grants', quoteBashWord(name), singleQuote(hash), ...groups.map(quoteBashWord)].join(' '),
    );
}

function renderGroup({ name, gid, system }: ButaneGroup): string {
  return `put_group ${quoteBashWord(name)} ${gid ?? "''"}${system === true ? ' --system' : ''}`;
}

function renderUser(user: ButaneUser): readonly string[] {
  const { name, password_hash: hash, ssh_authorized_keys: keys = [], groups = [] } = user;
  const options = Object.entries({
    uid: user.uid,
    gid: user.primary_group,
    groups: groups.length === 0 ? undefined : groups.join(','),
    comment: user.gecos,
    'home-dir': user.home_dir,
    shell: user.shell,
  }).flatMap(([option, value]) => (value === undefined ? [] : [`--${option}=${value}`]));
  const flags = [
    user.no_create_home === true ? '--no-create-home' : '--create-home',
    user.no_user_group === true && '--no-user-group',
    user.no_log_init === true && '--no-log-init',
    user.system === true && '--system',
  ].filter((flag) => flag !== false);
  const needsHome = user.no_create_home === true && keys.length > 0;
  return [
    ...(needsHome ? [['require_home', name, user.home_dir ?? `/home/${name}`].map(quoteBashWord).join(' ')] : []),
    `record_grants ${quoteBashWord(name)}`,
    ['put_user', name, ...options, ...flags].map(quoteBashWord).join(' '),
    ...(hash === undefined ? [] : [`put_password ${quoteBashWord(name)} ${singleQuote(hash)}`]),
    ['put_ssh_keys', name, ...keys].map(quoteBashWord).join(' '),
  ];
}
