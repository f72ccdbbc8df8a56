import { normalize } from 'node:path/posix';

import { CORE } from '../../../core/errors/codes';
import { problem, throwIfProblems } from '../../../core/errors/diagnostic';
import { show, typeName } from '../../../core/errors/format';
import type { Schema } from '../../../core/schema/schema';
import { instance } from '../../../core/schema/schema';
import type { SourceLabel } from '../../../core/secrets/misplaced-secret';
import { HIDDEN, labelOf, showPath, showVariable } from '../../../core/secrets/misplaced-secret';
import { SecretValue } from '../../../core/secrets/secret-value';
import { normalizePem, tidyPem } from '../../../core/values/saved-text';
import type { AuthorityFiles } from './files';
import { AUTHORITIES, BOOTSTRAP_TOKEN, encryptionKeyFile, newerFormat, SERVICE_ACCOUNT, variableOf } from './files';
import {
  authorityForm,
  encryptionKeyForm,
  keyOfCertificateForm,
  keyOfPublicKeyForm,
  publicKeyForm,
  tokenForm,
} from './forms';

/** A CA certificate and its key, in PEM format. */
export interface CertificateAuthority {
  /** The certificate. */
  readonly certificate: SecretValue;
  /** The private key. */
  readonly key: SecretValue;
}

/** The keys for the tokens of service accounts, in PEM format. */
export interface ServiceAccountKeys {
  /** The public key, which verifies tokens. */
  readonly publicKey: SecretValue;
  /** The private key, which signs tokens. */
  readonly privateKey: SecretValue;
}

const MARK = Symbol.for('kvorum/ClusterSecrets');

/**
 * The secrets of a kubeadm cluster, which its machines need before the first of them boots. `kvorum secrets init`
 * creates them. They are read and checked at synth, and only written to files of mode 0600. Keep them: rebuilt machines
 * need the same ones.
 */
export class ClusterSecrets {
  /**
   * Reads the folder that `kvorum secrets init` has created.
   *
   * @param path `~/` means the home folder; a relative path starts at the working folder of the synth.
   */
  public static fromDirectory(path: string): ClusterSecrets {
    if (typeof path !== 'string' || path === '' || path.includes('\0')) {
      const more = { given: typeName(path), allowed: 'the path of the folder, for example ~/.kvorum/lab' };
      throwIfProblems('', [problem(CORE.secretName, 'path', 'the path of the folder of secrets is not usable', more)]);
    }
    // Normalize the path, so that two clusters that share a folder are detected.
    const folder = normalize(`${path}/.`);
    const newer = newerFormat(folder);
    if (newer !== undefined)
      throwIfProblems('', [problem(CORE.secretUnreadable, 'path', newer, { fix: 'update the library' })]);
    const fix = (options = ''): string =>
      `run \`kvorum secrets init ${folder}${options}\`, which creates missing files and keeps the others, or name another folder`;
    const label = (rest: string): SourceLabel =>
      labelOf(path, showPath(path), (text) => (text === HIDDEN ? text : folder) + rest);
    return new ClusterSecrets(`file:${label('').inPlaceholder}`, (file, options) =>
      SecretValue._fromPath(`${folder}/${file}`, label(`/${file}`), fix(options)),
    );
  }

  /**
   * Reads environment variables at synth, one per file of the folder: with the prefix `LAB` they are `LAB_CA_CRT`,
   * `LAB_CA_KEY`, `LAB_FRONT_PROXY_CA_CRT`, `LAB_FRONT_PROXY_CA_KEY`, `LAB_ETCD_CA_CRT`, `LAB_ETCD_CA_KEY`,
   * `LAB_SA_PUB`, `LAB_SA_KEY`, `LAB_BOOTSTRAP_TOKEN` and `LAB_ENCRYPTION_KEY`.
   *
   * @param prefix The beginning of their names, without the underscore.
   */
  public static fromEnv(prefix: string): ClusterSecrets {
    if (typeof prefix !== 'string' || !/^[A-Za-z_]\w*$/.test(prefix)) {
      const more = {
        given: show(typeof prefix === 'string' ? showVariable(prefix) : prefix),
        allowed: 'letters, digits and underscore, for example LAB',
      };
      throwIfProblems('', [
        problem(CORE.secretName, 'prefix', 'the prefix of the environment variables is not usable', more),
      ]);
    }
    const shown = showVariable(prefix, variableOf(prefix, BOOTSTRAP_TOKEN));
    return new ClusterSecrets(`env:${labelOf(prefix, shown).inPlaceholder}`, (file) =>
      SecretValue._fromVariable(
        variableOf(prefix, file),
        labelOf(prefix, shown, (text) => variableOf(text, file)),
      ),
    );
  }

  /** Whether `x` is a `ClusterSecrets`, including one from another copy of the library. */
  public static isClusterSecrets(x: unknown): x is ClusterSecrets {
    return typeof x === 'object' && x !== null && MARK in x;
  }

  /** The CA of the API server, of its clients and of the kubelets. */
  public readonly kubernetesCa: CertificateAuthority;
  /** The CA for the API server's requests to extension API servers. */
  public readonly frontProxyCa: CertificateAuthority;
  /** The CA of etcd members and clients. */
  public readonly etcdCa: CertificateAuthority;
  /** The keys for the tokens of service accounts. */
  public readonly serviceAccount: ServiceAccountKeys;
  /** The token with which machines join, for example `abcdef.0123456789abcdef`. */
  public readonly bootstrapToken: SecretValue;
  /** The key that encrypts Secrets in etcd: 32 bytes in base64. */
  public readonly encryptionKey: SecretValue;
  /** @internal */
  public readonly _encryptionKey: (number: number) => SecretValue;
  /**
   * A PEM file with its own line ends, on which the digests in some locks depend.
   *
   * @internal
   */
  public readonly _savedPem: (file: string) => SecretValue;

  private constructor(
    /** Where they come from, for example `file:~/.kvorum/lab`. */
    public readonly source: string,
    read: (file: string, optionsOfInit?: string) => SecretValue,
  ) {
    const pem = (file: string): SecretValue => read(file)._tidied(normalizePem);
    this._savedPem = (file) => read(file)._tidied(tidyPem);
    this.kubernetesCa = readAuthority(AUTHORITIES.kubernetesCa, pem);
    this.frontProxyCa = readAuthority(AUTHORITIES.frontProxyCa, pem);
    this.etcdCa = readAuthority(AUTHORITIES.etcdCa, pem);
    const publicKey = pem(SERVICE_ACCOUNT.publicKey).checked(publicKeyForm);
    const privateKey = requireMatchingPair(publicKey, pem(SERVICE_ACCOUNT.privateKey), keyOfPublicKeyForm);
    this.serviceAccount = { publicKey, privateKey };
    this.bootstrapToken = line(read(BOOTSTRAP_TOKEN)).checked(tokenForm);
    this._encryptionKey = (number) =>
      line(read(encryptionKeyFile(number), number === 1 ? '' : ` --encryption-key ${number}`)).checked(
        encryptionKeyForm,
      );
    this.encryptionKey = this._encryptionKey(1);
    Object.defineProperty(this, MARK, { value: true });
  }
}

/** The schema of a ClusterSecrets prop. */
export const CLUSTER_SECRETS: Schema<ClusterSecrets> = instance(
  "ClusterSecrets, for example ClusterSecrets.fromDirectory('~/.kvorum/lab')",
  (value) => ClusterSecrets.isClusterSecrets(value),
);

function readAuthority(files: AuthorityFiles, read: (file: string) => SecretValue): CertificateAuthority {
  const certificate = read(files.certificate).checked(authorityForm);
  return { certificate, key: requireMatchingPair(certificate, read(files.key), keyOfCertificateForm) };
}

/** Wraps a key so that it is only written if it matches its certificate or public key. */
function requireMatchingPair(
  owner: SecretValue,
  key: SecretValue,
  form: (key: string, owner: string) => string | undefined,
): SecretValue {
  return SecretValue.combine([key, owner], ([given = '', beside = '']) => {
    const expected = form(given, beside);
    return expected === undefined ? given : { expected };
  });
}

/** Strips the trailing line break of a one-line file, which editors add. */
function line(secret: SecretValue): SecretValue {
  return secret.transformed('line', (value) => value.trim());
}
