import { createHmac } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';

import { KvorumError, raise } from '../core/errors/error';
import { hasMark } from '../core/mark';
import { checkProps } from '../core/schema/props';
import { instance, list, object, optional, required, text } from '../core/schema/schema';
import { runNamedCommand } from '../core/secrets/named-command';
import { SecretValue } from '../core/secrets/secret-value';
import { APP } from './codes';
import type { Reveal } from './synth/pending-file';
import { PendingFile } from './synth/pending-file';

/** Props of `SopsEncryption`. */
export interface SopsEncryptionProps {
  /** Public age keys, `age1...`: the cluster's key, and the keys of the people who may read the secrets. */
  readonly recipients: readonly string[];
  /**
   * A random secret of at least 32 characters, for example from `openssl rand -hex 32`. It keys the digest with which a
   * synth recognizes unchanged files. It decrypts nothing, but whoever has it can test guesses.
   */
  readonly digestKey: SecretValue;
  /**
   * The sops program, version 3.10 or later.
   *
   * @default - `sops` in PATH
   */
  readonly program?: string;
}

const PROPS = object<SopsEncryptionProps>({
  // Not a schema pattern, because that error would print a private key that was pasted here by mistake.
  recipients: required(
    list(
      instance<string>(
        'an age public key, age1...',
        (key) => typeof key === 'string' && /^age1[a-z0-9]{58,}$/.test(key),
      ),
      { minItems: 1 },
    ),
  ),
  digestKey: required(instance<SecretValue>('a SecretValue', (value) => SecretValue.isSecretValue(value))),
  program: optional(text({ pattern: /^[^\0]+$/, form: 'the name or path of a program' })),
});

const MARK = Symbol.for('kvorum/SopsEncryption');
const SHORTEST_KEY = 32;

/**
 * Encrypts the manifests that hold secrets with sops, so that they can be committed. Their names end in
 * `-secrets.sops.k8s.yaml`. sops never writes the same bytes twice, so a file is kept until its content or its recipients
 * change.
 */
export class SopsEncryption {
  /** Whether `x` is a `SopsEncryption`, also one from another copy of the library. */
  public static isSopsEncryption(x: unknown): x is SopsEncryption {
    return hasMark(x, MARK);
  }

  private readonly props: SopsEncryptionProps;
  private readonly digestKey: SecretValue;

  /**
   * @throws KV12xx for invalid props. At synth: KV1103 for a short digest key, KV1570 if sops fails.
   */
  public constructor(props: SopsEncryptionProps) {
    this.props = checkProps('', PROPS, props);
    this.digestKey = this.props.digestKey.checked((key) =>
      key.trim().length < SHORTEST_KEY ? `at least ${SHORTEST_KEY} random characters` : undefined,
    );
    Object.defineProperty(this, MARK, { value: true });
  }

  /**
   * The secret that must be resolved before `_encrypt`.
   *
   * @internal
   */
  public get _secret(): SecretValue {
    return this.digestKey;
  }

  /**
   * Encrypts a manifest file, so that it can be committed.
   *
   * @param outdir The folder with the file from the last synth.
   * @internal
   */
  public _encrypt(file: PendingFile, outdir: string, reveal: Reveal): PendingFile {
    const { folder, path, kind, mode, sources, encryptedKeys = [] } = file;
    const plain = Buffer.from(file.content(reveal)).toString('utf8');
    const keys = encryptedKeys.map((key) => key.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|');
    const options = ['--age', [...this.props.recipients].sort().join(), '--encrypted-regex', `^(${keys})$`];
    // The digest covers the ciphertext, too: a file that was edited or badly merged is not kept.
    const signed = (encrypted: string): string => {
      const digest = createHmac('sha256', reveal(this.digestKey).trim()).update(
        JSON.stringify([options, plain, encrypted]),
      );
      return `# kvorum digest 1: ${digest.digest('hex')}\n${encrypted}`;
    };
    const last = lastText(join(outdir, path));
    const content =
      last === signed(last.slice(last.indexOf('\n') + 1)) ? last : signed(this.sops(file, options, plain));
    return new PendingFile({ folder, path, kind, mode, sources, secrets: [], produce: () => content });
  }

  private sops({ path, sources }: PendingFile, options: readonly string[], plain: string): string {
    const { program = 'sops' } = this.props;
    // Both a .sops.yaml and the environment could add recipients that the program does not name.
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('SOPS_')));
    const result = runNamedCommand(
      [program, '--config', devNull, 'encrypt', '--filename-override', 'manifests.yaml', ...options],
      plain,
      env,
    );
    if ('output' in result && /^ +mac: ENC\[/m.test(result.output)) return result.output;
    const failure = 'failure' in result ? result.failure : 'its output is not encrypted';
    return raise(
      new KvorumError(APP.notEncrypted, sources[0], { message: `${program} cannot encrypt ${path}: ${failure}` }),
    );
  }
}

/** Empty if the file cannot be read. The writer reports any problem with its path. */
function lastText(path: string): string {
  try {
    return readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  } catch {
    return '';
  }
}
