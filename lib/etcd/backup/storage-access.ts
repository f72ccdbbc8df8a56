import { ApiObject, Chart } from 'cdk8s';
import type { Construct, IConstruct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import type { Diagnostic } from '../../core/errors/diagnostic';
import { problem } from '../../core/errors/diagnostic';
import { instance, map } from '../../core/schema/schema';
import { SecretValue } from '../../core/secrets/secret-value';

type Environment = Readonly<Record<string, string | SecretValue>>;

/** How to reach the storage of off-cluster copies. */
export interface StorageAccess {
  readonly tool: 'rclone' | 'restic';
  readonly image: string;
  readonly secretName: string;
  /** rclone's remote and path. restic reads its repository from the environment. */
  readonly destination?: string;
  /** The contents of the Secret. Undefined if the user creates it. */
  readonly environment?: Environment;
}

/** The schema of an `environment` prop. */
export const ENVIRONMENT = map(
  instance<string | SecretValue>(
    'a string or a SecretValue',
    (value) => SecretValue.isSecretValue(value) || (typeof value === 'string' && !value.includes('\0')),
  ),
  { pattern: /^[A-Z_][A-Z0-9_]*$/, form: 'capital letters, digits and underscores, for example RESTIC_PASSWORD' },
);

const CREDENTIAL = /(?:^|_)(?:PASS|PASSWORD2?|SECRET|TOKEN|KEY|PEM|CREDENTIALS)$/i;

/** Rejects credentials that are plain strings. The error does not show them. */
export function validateEnvironment(environment: Environment = {}): readonly Diagnostic[] {
  return Object.entries(environment)
    .filter(([name, value]) => typeof value === 'string' && CREDENTIAL.test(name))
    .map(([name]) =>
      problem(CORE.wrongType, `environment.${name}`, 'the credential is in the program as plain text', {
        given: 'a string',
        allowed: 'a SecretValue',
        fix: 'use SecretValue.fromFile or SecretValue.fromEnv',
      }),
    );
}

/** A variable's value. Files and commands end with a line break, which is not part of a password. */
export function variableValue(value: string | SecretValue): SecretValue | string {
  return typeof value === 'string' ? value : SecretValue.combine([value], ([text = '']) => text.replace(/\r?\n$/, ''));
}

const LOCATION = /(?:REPOSITORY|ENDPOINT|_URL|_HOST|_REMOTE)$/;

/** What tells a storage from others, without reading a secret. Undefined if the program does not say where it is. */
export function identifyStorage(access: StorageAccess | undefined): string | undefined {
  const { destination = [], environment = {} } = access ?? {};
  const variables = Object.entries(environment)
    .filter(([name]) => LOCATION.test(name))
    .map(([name, value]) => `${name}=${typeof value === 'string' ? value : value.source}`);
  return [destination, variables.sort()].flat().join('\n') || undefined;
}

const sources = new WeakMap<IConstruct, StorageAccess>();

/** Creates the storage's Secret, if the program has its contents. Backups in one chart and namespace share it. */
export function createStorageSecret(scope: Construct, access: StorageAccess | undefined, cronJob: ApiObject): void {
  if (access?.environment === undefined) return;
  const { namespace } = cronJob.metadata;
  const isSame = (other: IConstruct): boolean =>
    sources.get(other) === access && ApiObject.of(other).metadata.namespace === namespace;
  if (Chart.of(scope).node.findAll().some(isSame)) return;
  const variables = Object.entries(access.environment).map(([name, value]) => [name, variableValue(value)] as const);
  const secret = new ApiObject(scope, 'Secret', {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: access.secretName, ...(namespace !== undefined && { namespace }) },
    // `kubectl apply` does not remove a key that was written as `stringData`.
    data: Object.fromEntries(variables.map(([name, value]) => [name, toBase64(value)])),
  });
  sources.set(secret, access);
}

function toBase64(value: string | SecretValue): string | SecretValue {
  return typeof value === 'string' ? Buffer.from(value).toString('base64') : value.base64();
}
