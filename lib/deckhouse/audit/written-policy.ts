import type { IConstruct } from 'constructs';

import type { AuditPolicySpec } from '../../audit/model';
import type { AuditPolicy } from '../../audit/policy';
import { onceFor } from '../../core/once-for';
import type { DeckhouseRelease } from '../release';

/** A policy as text and as data. */
export interface WrittenPolicy {
  readonly text: string;
  readonly spec: AuditPolicySpec;
}

/** The text and data of a policy. Cached, because policies are immutable and all clusters of a fleet may share one. */
export const writtenForm = onceFor((policy: AuditPolicy): WrittenPolicy => ({
  text: policy.toYaml(),
  spec: policy.spec,
}));

// A cdk8s Secret has no field to store the policy in.
const written = new WeakMap<IConstruct, WrittenPolicy & { readonly release: DeckhouseRelease }>();

/** Remembers which policy the library wrote into a Secret. */
export function rememberWrittenPolicy(secret: IConstruct, policy: WrittenPolicy, release: DeckhouseRelease): void {
  written.set(secret, { ...policy, release });
}

/** The release for which the library wrote a policy into a Secret. Undefined for every other construct. */
export function releaseOfPolicySecret(secret: IConstruct): DeckhouseRelease | undefined {
  return written.get(secret)?.release;
}

/**
 * The policy that the library wrote into a Secret, if the text is unchanged. This avoids loading the file reader, which
 * takes longer to load than the rest of a small program.
 */
export function writtenPolicy(secret: IConstruct, text: string): AuditPolicySpec | undefined {
  const found = written.get(secret);
  return found?.text === text ? found.spec : undefined;
}
