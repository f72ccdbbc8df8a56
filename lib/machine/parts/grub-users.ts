import { USER_NAME_PATTERN } from '../../core/schema/patterns';
import { checkProps } from '../../core/schema/props';
import { instance, list, object, required, text } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';
import type { IMachine, IMachinePart } from '../config/machine';

/** A boot loader user. */
export interface GrubUser {
  /** The user name. It does not have to exist on the machine. */
  readonly name: string;
  /** The password hash from grub2-mkpasswd-pbkdf2. */
  readonly passwordHash: SecretValue;
}

/** Props of `GrubUsers`. */
export interface GrubUsersProps {
  /** The users. */
  readonly users: readonly GrubUser[];
}

const PROPS = object<GrubUsersProps>({
  users: required(
    list(
      object<GrubUser>({
        name: required(text(USER_NAME_PATTERN)),
        passwordHash: required(instance('a SecretValue', (value) => SecretValue.isSecretValue(value))),
      }),
      { minItems: 1 },
    ),
  ),
});

const HASH = /^grub\.pbkdf2\.sha512\.\d+\.[0-9A-Fa-f]+\.[0-9A-Fa-f]+$/;

/**
 * The users who can change what is booted at the console. Without this part, anyone at the console can become root with
 * a kernel argument. The machine still boots without a password. Since fcos 1.5.0.
 */
export class GrubUsers implements IMachinePart {
  /** Name of the part. A machine can have only one. */
  public readonly name = 'grub-users';
  private readonly users: readonly GrubUser[];

  /** @throws KV12xx for invalid props. */
  public constructor(props: GrubUsersProps) {
    this.users = checkProps('', PROPS, props).users;
  }

  /** Adds the entries of the part to a machine. */
  public bind(machine: IMachine): void {
    const users = this.users.map(({ name, passwordHash }) => ({
      name,
      password_hash: passwordHash.checked((hash) =>
        HASH.test(hash) ? undefined : 'what grub2-mkpasswd-pbkdf2 prints',
      ),
    }));
    machine.addButane({ grub: { users } });
  }
}
