import { ApiObject } from 'cdk8s';
import { Construct } from 'constructs';

import type { AuditFinding } from '../../audit/finding';
import { lintPolicy } from '../../audit/lint';
import { AuditPolicy, auditPolicyProblem } from '../../audit/policy';
import { pathOf } from '../../core/construct-path';
import type { FindingDetails } from '../../core/errors/error';
import { raise } from '../../core/errors/error';
import { Findings } from '../../core/errors/findings';
import { copyProps } from '../../core/schema/props';
import type { DeckhouseRelease } from '../release';
import { targetOf } from '../release';
import { AUDIT_SECRET } from '../rules/audit';
import { watchTree } from '../rules/run';
import { validateDeckhouseAudit } from './validate-audit';
import { rememberWrittenPolicy, writtenForm } from './written-policy';

/** Props of `AuditPolicySecret`. */
export interface AuditPolicySecretProps {
  /** The policy. */
  readonly policy: AuditPolicy;
  /**
   * Whether Deckhouse's own rules come first. This determines which rules of the policy can never apply.
   *
   * @default true
   */
  readonly builtInRules?: boolean;
  /**
   * The release of the cluster.
   *
   * @default - the release of the nearest scope that has one
   */
  readonly release?: DeckhouseRelease;
}

/**
 * The Secret `kube-system/audit-policy`, from which Deckhouse reads the audit policy of the API server. It is only read
 * if the settings of control-plane-manager enable it: `ControlPlaneManager` with `audit` creates both.
 */
export class AuditPolicySecret extends Construct {
  /** The Secret, for patches. */
  public readonly resource: ApiObject;
  /** The policy. */
  public readonly policy: AuditPolicy;

  /** @throws KV1203 for a value that is not a policy. Problems in the policy itself are reported at synth: KV42xx, KV39xx. */
  public constructor(scope: Construct, id: string, props: AuditPolicySecretProps) {
    const path = pathOf(scope, id);
    const { policy, builtInRules = true, release: named } = copyProps(path, props);
    const problem = auditPolicyProblem(path, 'policy', policy);
    if (problem !== undefined) raise(problem);
    const release = targetOf(scope, named);
    super(scope, id);
    this.policy = policy;
    const { namespace, name, key } = AUDIT_SECRET;
    const { text, spec } = writtenForm(policy);
    this.resource = new ApiObject(this, 'Resource', {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name, namespace },
      type: 'Opaque',
      stringData: { [key]: text },
    });
    rememberWrittenPolicy(this.resource, { text, spec }, release);
    watchTree(this);
    Findings.of(this).addCheck(() => {
      // The tests already run every check on the recommended policy, for every release.
      if (policy === AuditPolicy.recommended()) return [];
      const problems = [...lintPolicy(spec), ...validateDeckhouseAudit(spec, release, builtInRules)];
      return policy._findingsOf(problems).map((f) => ({ type: f.type, scope: this, details: addSourcePosition(f) }));
    });
  }
}

/** Adds the position in the policy's source file to a finding. */
function addSourcePosition({ details, position }: AuditFinding): FindingDetails {
  if (position === undefined) return details;
  const place = `${position.file}:${position.line}:${position.column}`;
  return { ...details, property: details.property === undefined ? place : `${place} ${details.property}` };
}
