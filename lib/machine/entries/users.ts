import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import type { TextPattern } from '../../core/schema/patterns';
import { PLAIN_PATH_PATTERN, USER_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { flag, instance, integer, list, object, optional, required, text } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';
import type { Entry } from './entry';
import { ID_RANGE } from './patterns';
import { validateSshKey } from './ssh-key';

/** A user of a machine. Existing users of the image are changed. */
export interface MachineUser {
  /** The user name. */
  readonly name: string;
  /**
   * The password as a crypt(3) hash, for example from `mkpasswd --method=yescrypt`.
   *
   * @default - no password: the user logs in with a key
   */
  readonly passwordHash?: SecretValue;
  /**
   * Public SSH keys for the login, in the format of .pub files. Keys from several parts are combined.
   *
   * @default - none
   */
  readonly sshAuthorizedKeys?: readonly string[];
  /**
   * Additional groups. Groups from several parts are combined.
   *
   * @default - none
   */
  readonly groups?: readonly string[];
  /**
   * The numeric user ID.
   *
   * @default - the next free one
   */
  readonly uid?: number;
  /**
   * The full name of the user.
   *
   * @default - none
   */
  readonly gecos?: string;
  /**
   * The home directory.
   *
   * @default - /home/NAME
   */
  readonly homeDir?: string;
  /**
   * Whether to skip creating the home directory.
   *
   * @default false
   */
  readonly noCreateHome?: boolean;
  /**
   * The primary group.
   *
   * @default - a group with the name of the user
   */
  readonly primaryGroup?: string;
  /**
   * Whether to skip creating a group with the name of the user.
   *
   * @default false
   */
  readonly noUserGroup?: boolean;
  /**
   * The login shell.
   *
   * @default - that of the image
   */
  readonly shell?: string;
  /**
   * Whether the user exists; false removes it. Since fcos 1.2.0.
   *
   * @default true
   */
  readonly shouldExist?: boolean;
  /**
   * Whether it is a system user, which runs a service and cannot log in.
   *
   * @default false
   */
  readonly system?: boolean;
}

/** A group of a machine. */
export interface MachineGroup {
  /** The group name. */
  readonly name: string;
  /**
   * The numeric group ID.
   *
   * @default - the next free one
   */
  readonly gid?: number;
  /**
   * Whether the group exists; false removes it. Since fcos 1.2.0.
   *
   * @default true
   */
  readonly shouldExist?: boolean;
  /**
   * Whether it is a system group.
   *
   * @default false
   */
  readonly system?: boolean;
}

const GECOS_PATTERN: TextPattern = {
  // eslint-disable-next-line no-control-regex -- control characters are what is left out
  pattern: /^[^:\u0000-\u001f\u007f\p{Surrogate}]*$/u,
  form: 'a string without colons and control characters',
};

const USER = object<MachineUser>({
  name: required(text(USER_NAME_PATTERN)),
  passwordHash: optional(
    instance('a SecretValue, for example SecretValue.fromFile', (value) => SecretValue.isSecretValue(value)),
  ),
  sshAuthorizedKeys: optional(list(text({ minLength: 1 }), { unique: true })),
  groups: optional(list(text(USER_NAME_PATTERN), { unique: true })),
  uid: optional(integer(ID_RANGE)),
  gecos: optional(text(GECOS_PATTERN)),
  homeDir: optional(text(PLAIN_PATH_PATTERN)),
  noCreateHome: optional(flag()),
  primaryGroup: optional(text(USER_NAME_PATTERN)),
  noUserGroup: optional(flag()),
  shell: optional(text(PLAIN_PATH_PATTERN)),
  shouldExist: optional(flag()),
  system: optional(flag()),
});

const GROUP = object<MachineGroup>({
  name: required(text(USER_NAME_PATTERN)),
  gid: optional(integer(ID_RANGE)),
  shouldExist: optional(flag()),
  system: optional(flag()),
});

// Butane's names, where they differ from the props.
const FIELDS: Readonly<Record<string, string>> = {
  passwordHash: 'password_hash',
  sshAuthorizedKeys: 'ssh_authorized_keys',
  homeDir: 'home_dir',
  noCreateHome: 'no_create_home',
  primaryGroup: 'primary_group',
  noUserGroup: 'no_user_group',
  shouldExist: 'should_exist',
};

export function userEntries(path: string, part: string, props: MachineUser): readonly Entry[] {
  const { passwordHash, ...rest } = checkProps(path, USER, props, validateUser);
  const keys = rest.sshAuthorizedKeys && { sshAuthorizedKeys: [...new Set(rest.sshAuthorizedKeys.map(keyLine))] };
  const value = { ...rest, ...keys, ...(passwordHash && { passwordHash: passwordHash.checked(passwordHashProblem) }) };
  return [
    { kind: 'users', key: rest.name, part, value: renameFields(value) },
    ...numberEntries('user', part, rest.name, rest.uid),
  ];
}

export function groupEntries(path: string, part: string, props: MachineGroup): readonly Entry[] {
  const value = checkProps(path, GROUP, props);
  return [
    { kind: 'groups', key: value.name, part, value: renameFields(value) },
    ...numberEntries('group', part, value.name, value.gid),
  ];
}

/** useradd and groupadd reject an ID that is already in use, and the boot fails. */
function numberEntries(what: string, part: string, name: string, id: number | undefined): readonly Entry[] {
  return id === undefined ? [] : [{ kind: 'settings', key: `the number ${id} of a ${what}`, part, value: { name } }];
}

function renameFields(value: object): Readonly<Record<string, unknown>> {
  return Object.fromEntries(Object.entries(value).map(([key, field]) => [FIELDS[key] ?? key, field]));
}

/** A key without the line end that its .pub file has. */
function keyLine(key: string): string {
  return key.replace(/\r?\n$/, '');
}

function validateUser({ shouldExist, ...user }: MachineUser): readonly Diagnostic[] {
  const keys = (user.sshAuthorizedKeys ?? []).flatMap((key, i) =>
    validateSshKey(`sshAuthorizedKeys[${i}]`, keyLine(key)),
  );
  if (shouldExist !== false || Object.keys(user).length === 1) return keys;
  const message = 'the user is marked as removed, but has other fields';
  return [...keys, problem(CORE.wrongFormat, 'shouldExist', message, { given: Object.keys(user).join(', ') })];
}

// The hash methods that libxcrypt still produces, and the markers of a locked password.
const CRYPT = /^(?:\$(?:y|gy|7|2[aby]|6|5)\$[!-9;-~]+|!|\*)$/;

/** Checks the format of a password hash. */
function passwordHashProblem(value: string): string | undefined {
  return CRYPT.test(value)
    ? undefined
    : 'a hash of crypt(3), without line end, that starts with $y$, $6$, $5$, $2b$, $7$ or $gy$';
}
