import type { IConstruct } from 'constructs';

import { CORE } from '../../core/errors/codes';
import { Findings } from '../../core/errors/findings';
import type { SecretValue } from '../../core/secrets/secret-value';

const PERSONAL_KEY = /^file:((?:.*[/\\])?\.ssh[/\\]id_[^/\\]*)$/;

/** Reports a key that the cluster would store, and that has one of the names that ssh tries for every server. */
export function reportPersonalKey(scope: IConstruct, key: SecretValue): void {
  const [, path] = PERSONAL_KEY.exec(key.source) ?? [];
  if (path === undefined) return;
  const { code, fix } = CORE.personalKey;
  Findings.of(scope).report(CORE.personalKey, {
    message: `the cluster would store ${path} in etcd and in its backups`,
    property: 'privateKey',
    fix: `${fix}. If this key opens nothing else, add Findings.of(app).acknowledge('${code}', 'the key is not used elsewhere');`,
  });
}
