import type { IConstruct } from 'constructs';

import type { Finding, SecretValue } from '../../core';
import { KvorumError, OutputFile } from '../../core';
import { CORE } from '../../core/errors/codes';
import { isEmergency } from '../../core/errors/emergency';
import { hasTerraformToken } from '../../core/schema/terraform-token';
import type { ReadSecrets } from '../../core/secrets/secret-value';
import { APP } from '../codes';
import type { PendingFile, Reveal } from './pending-file';

/** The values of all secrets of a synth. */
export interface ResolvedSecrets {
  readonly reveal: Reveal;
  /** The errors of the secrets that cannot be resolved. */
  readonly errors: readonly KvorumError[];
  /** The warnings about how they were read. */
  readonly warnings: readonly Finding[];
}

/** It gets every value on the way to a secret, so it sees a Terraform token before any encoding hides it. */
class CheckedSecrets extends Map<SecretValue, string> {
  public override set(secret: SecretValue, value: string): this {
    if (!hasTerraformToken(value)) return super.set(secret, value);
    const message = `the secret ${secret.source} contains a value that is known only after terraform apply`;
    throw new KvorumError(APP.tokenInManifest, undefined, { message });
  }
}

/** Resolves every secret of the files, each once. */
export function resolveSecrets(pending: readonly PendingFile[], app: IConstruct): ResolvedSecrets {
  // A tolerated error would leave the whole file empty.
  const known: ReadSecrets = isEmergency() ? new Map<SecretValue, string>() : new CheckedSecrets();
  const values = new Map<SecretValue, string>();
  const errors = new Map<string, KvorumError>();
  for (const { secret, scope } of pending.flatMap((file) => file.secrets)) {
    if (values.has(secret)) continue;
    try {
      values.set(secret, secret._resolve(known));
    } catch (e) {
      values.set(secret, '');
      const error = (KvorumError.isKvorumError(e) ? e : stepError(secret)).locatedAt(scope);
      // A missing variable is one error, even if it is used in a hundred places. A wrong format is an error at each
      // place.
      const key = error.code === CORE.secretInvalid.code ? error.message : error._summary;
      if (!errors.has(key)) errors.set(key, error);
    }
  }
  const marked = new Set([...known.keys()].filter((secret) => secret._hasLostMark).map(({ source }) => source));
  const warnings = [...marked].map((source) => ({
    type: CORE.droppedMark,
    scope: app,
    details: { message: `the byte order mark of the secret ${source} is dropped` },
  }));
  return { reveal: (secret) => values.get(secret) ?? secret.placeholder, errors: [...errors.values()], warnings };
}

/** The warnings that depend on the values of secrets. */
export function findSecretWarnings(files: readonly PendingFile[], reveal: Reveal): readonly Finding[] {
  return files.flatMap((file) =>
    file.sources.flatMap((source) =>
      OutputFile.isOutputFile(source)
        ? (source._findWarnings?.(Buffer.from(file.content(reveal)).toString()) ?? [])
        : [],
    ),
  );
}

/** An error from outside the library may quote the value (JSON.parse does), so its message is not passed on. */
function stepError(secret: SecretValue): KvorumError {
  const message = `the secret ${secret.source} cannot be converted to the required format`;
  return new KvorumError(CORE.secretInvalid, undefined, { message });
}
