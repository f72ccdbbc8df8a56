import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { KvorumError, raise } from '../../core/errors/error';
import { LABEL_PATTERN, SUBDOMAIN_PATTERN } from '../../core/schema/patterns';
import { checkProps, readProps } from '../../core/schema/props';
import type { Schema } from '../../core/schema/schema';
import { instance, list, object, optional, required, text } from '../../core/schema/schema';
import { IMAGE_PATTERN } from '../../core/values/image-name';
import { ETCD } from '../codes';
import { validateImage } from '../image';
import type { ContainerSpec, VolumeMount } from '../jobs/pod';

/** Props of `AgeEncryption`. */
export interface AgeEncryptionProps {
  /** The image with `age`, pinned to a version tag or a digest. */
  readonly image: string;
  /**
   * Public keys, `age1...`. The owners of the private keys can decrypt the backups. Store the private keys outside the
   * cluster. Post-quantum keys, `age1pq1...`, need age 1.3 in the image, and cannot be mixed with others.
   */
  readonly recipients: readonly string[];
  /**
   * A Secret with a private key in the namespace of the CronJob, for restore drills. Anybody who can read it can read
   * all backups. Without it, drills in the cluster are not possible.
   *
   * @default - none
   */
  readonly identitySecretName?: string;
  /**
   * The key in that Secret.
   *
   * @default identity
   */
  readonly identityKey?: string;
}

const RECIPIENT = text({
  pattern: /^age1(?:[02-9ac-hj-np-z]{58}|pq1[02-9ac-hj-np-z]{1952})$/,
  form: 'an age public key: age1 and 58 characters, or age1pq1 and 1952',
});

const AGE = object<AgeEncryptionProps>({
  image: required(text(IMAGE_PATTERN)),
  recipients: required(
    list(RECIPIENT, {
      minItems: 1,
      unique: true,
    }),
  ),
  identitySecretName: optional(text(SUBDOMAIN_PATTERN)),
  identityKey: optional(text(LABEL_PATTERN)),
});

/** Encrypts snapshots to age public keys, so that the cluster itself cannot read its backups. */
export class AgeEncryption {
  /** The Secret and key that hold the private key for drills; undefined if there is none. */
  public readonly identity: { readonly secretName: string; readonly key: string } | undefined;
  private readonly props: AgeEncryptionProps;

  /** @throws KV12xx for invalid props, KV4502 for an image without a fixed tag. */
  public constructor(props: AgeEncryptionProps) {
    const given = readProps('', props);
    rejectPrivateKeys(given);
    this.props = checkProps('', AGE, given, ({ image, recipients }) => [
      ...validateImage(image, 'image'),
      ...validateMixedKey(recipients),
    ]);
    const { identitySecretName: secretName, identityKey: key = 'identity' } = this.props;
    this.identity = secretName === undefined ? undefined : { secretName, key };
  }

  /** @internal */
  public get _image(): string {
    return this.props.image;
  }

  /** The container that encrypts a file. */
  public encrypt(from: string, to: string, volumeMounts: readonly VolumeMount[]): ContainerSpec {
    const recipients = this.props.recipients.map((recipient) => `--recipient=${recipient}`);
    return this.container('encrypt', ['age', '--encrypt', ...recipients, `--output=${to}`, from], volumeMounts);
  }

  /** The container that decrypts a file with the private key in another file. */
  public decrypt(from: string, to: string, identity: string, volumeMounts: readonly VolumeMount[]): ContainerSpec {
    return this.container(
      'decrypt',
      ['age', '--decrypt', `--identity=${identity}`, `--output=${to}`, from],
      volumeMounts,
    );
  }

  private container(name: string, command: readonly string[], volumeMounts: readonly VolumeMount[]): ContainerSpec {
    return { name, image: this.props.image, command, volumeMounts };
  }
}

/** age rejects the mix, because the weaker key would open the file. */
function validateMixedKey(recipients: readonly string[]): readonly Diagnostic[] {
  if (new Set(recipients.map((key) => key.startsWith('age1pq1'))).size === 1) return [];
  const more = { allowed: 'keys of one kind', fix: 'use only post-quantum keys, or none' };
  return [
    problem(
      CORE.wrongFormat,
      'recipients',
      'the list mixes post-quantum keys with others, which age does not support',
      more,
    ),
  ];
}

/** Runs before the schema check, whose errors show the given value. */
function rejectPrivateKeys({ recipients }: { readonly recipients: unknown }): void {
  if (!Array.isArray(recipients)) return;
  recipients.forEach((recipient, i) => {
    if (typeof recipient !== 'string' || !/secret|private/i.test(recipient)) return;
    const details = {
      message: 'the value is a private key, but a public key is expected',
      property: `recipients[${i}]`,
    };
    raise(new KvorumError(ETCD.privateKeyForPublic, undefined, details));
  });
}

/** The schema of an AgeEncryption prop. */
export const AGE_ENCRYPTION: Schema<AgeEncryption> = instance('an AgeEncryption', (value) => {
  return typeof (value as Partial<AgeEncryption>).encrypt === 'function';
});
