import { validateAcknowledgements, validateOpen } from '../../audit/acknowledge';
import { checkSource } from '../../audit/check';
import type { AuditFinding, SourceFile } from '../../audit/finding';
import { createSourceFile, locateFindings } from '../../audit/finding';
import { kubernetesMinor } from '../../audit/kubernetes-version';
import { lintPolicy } from '../../audit/lint';
import { DeckhouseRelease } from '../release';
import { validateDeckhouseAudit, validateDeckhouseFile } from './validate-audit';

/** The target and options of an audit policy check. */
export interface DeckhouseAuditCheck {
  /** The name of the file, for findings. */
  readonly file: string;
  /** The release. */
  readonly release: string;
  /** The Kubernetes version. @default - the default of the release */
  readonly kubernetes?: string;
  /** Whether the built-in rules are on. */
  readonly builtInRules: boolean;
  /** Whether to report only problems that the API server itself rejects. */
  readonly asServer: boolean;
  /** Findings that are accepted, by code, each with the reason. @default - none */
  readonly acknowledge?: Readonly<Record<string, string>>;
}

/**
 * Checks an audit policy against a Deckhouse release and returns all problems.
 *
 * @throws KV3001 for an unknown release, KV4150 for a malformed version.
 */
export function checkForDeckhouse(content: Uint8Array, check: DeckhouseAuditCheck): readonly AuditFinding[] {
  const release = DeckhouseRelease.of(check.release);
  const acknowledged = validateAcknowledgements(check.acknowledge);
  const minor = kubernetesMinor(check.kubernetes ?? release.defaultKubernetesVersion);
  const checked = checkSource(content, minor);
  const { refused, ignored, spec, source } = checked;
  const file: SourceFile = createSourceFile(check.file, source);
  if (check.asServer) return locateFindings(refused, file);
  const ofFile = validateDeckhouseFile(checked);
  const lints =
    refused.length > 0 ? [] : [...lintPolicy(spec), ...validateDeckhouseAudit(spec, release, check.builtInRules)];
  // Fields that the hook rejects are not also reported as ignored.
  const said = new Set(ofFile.map(({ span }) => span));
  const problems = [...refused, ...ofFile, ...ignored.filter(({ span }) => !said.has(span)), ...lints];
  return locateFindings(validateOpen(problems, acknowledged), file);
}
