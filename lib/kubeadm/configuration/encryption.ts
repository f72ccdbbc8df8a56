import { toYaml } from '../../core/output/yaml';
import { hasPlaceholder, SecretValue } from '../../core/secrets/secret-value';
import type { ClusterPlan } from '../props/cluster-plan';

/** The path of the encryption config on the masters. */
export const ENCRYPTION_FILE = '/etc/kubernetes/encryption/config.yaml';

/**
 * Encrypts Secrets with the key, and keeps data that was written earlier readable.
 *
 * Until a rotation is accepted, a rebuilt master reads with both keys and writes with the former one. The placeholder
 * has only the new key: the lock records the placeholder, and must describe the cluster after the rotation.
 */
export function encryptionConfiguration({ props, formerKey }: ClusterPlan): SecretValue {
  const all = [
    ...(formerKey === undefined ? [] : [formerKey]),
    { number: props.encryptionKeyNumber ?? 1, key: props.secrets.encryptionKey },
  ];
  return SecretValue.combine(
    all.map(({ key }) => key),
    (values) => {
      if (new Set(values).size < values.length) return { expected: 'a new key that differs from the former one' };
      const named = all.map(({ number }, i) => ({ name: `key${number}`, secret: values[i] }));
      const keys = values.some(hasPlaceholder) ? named.slice(-1) : named;
      return toYaml({
        apiVersion: 'apiserver.config.k8s.io/v1',
        kind: 'EncryptionConfiguration',
        resources: [{ resources: ['secrets'], providers: [{ secretbox: { keys } }, { identity: {} }] }],
      });
    },
  );
}
