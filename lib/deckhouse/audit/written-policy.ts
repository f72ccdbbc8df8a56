import type { IConstruct } from 'constructs';

import type { AuditPolicySpec } from '../../audit/model';
import type { AuditPolicy } from '../../audit/policy';
import { onceFor } from '../../core/once-for';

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
const written = new WeakMap<IConstruct, WrittenPolicy>();

/** Remembers which policy the library wrote into a Secret. */
export function rememberWrittenPolicy(secret: IConstruct, text: string, spec: AuditPolicySpec): void {
  written.set(secret, { text, spec });
}

/**
 * The policy that the library wrote into a Secret, if the text is unchanged. This avoids loading the file reader, which
 * takes longer to load than the rest of a small program.
 */
export function writtenPolicy(secret: IConstruct, text: string): AuditPolicySpec | undefined {
  const found = written.get(secret);
  return found?.text === text ? found.spec : undefined;
}
