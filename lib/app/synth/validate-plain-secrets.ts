import type { Chart } from 'cdk8s';
import type { IConstruct } from 'constructs';

import type { Finding, KvorumError } from '../../core';
import { CORE } from '../../core/errors/codes';
import { isAcknowledged, isSubjectAcknowledged } from '../../core/errors/findings';
import { stringAt } from '../../core/schema/fields-at';
import type { PlainSecret } from '../../core/secrets/plain-secrets';
import { falseAlarmLine, objectName, plainSecretError, toSubject } from '../../core/secrets/plain-secrets';
import { mayBeInOrdinaryFile } from '../../core/secrets/secret-file-history';
import { markedClusterOf } from '../../topology/cluster-mark';
import { isNodeObject } from './hidden-secrets';
import type { ManifestLayout, RenderedChart } from './manifests';
import { keepsFileName } from './manifests';
import type { RenderedDocument } from './render';
import { PUBLIC_FIELDS } from './render';

/**
 * Reports the secrets in plain text that no file can hide, and the objects that would move to a secret file.
 *
 * @param asksBeforeMoves Whether a move needs an acknowledgement.
 */
export function validatePlainSecrets(
  charts: readonly RenderedChart[],
  layout: ManifestLayout,
  asksBeforeMoves: boolean,
): { readonly findings: readonly Finding[]; readonly errors: readonly KvorumError[] } {
  const findings: Finding[] = [];
  const errors: KvorumError[] = [];
  for (const { chart, documents } of charts) {
    const canMove = !keepsFileName(chart, layout, documents.some(hasOwnSecret));
    for (const document of documents) {
      const { secrets = [], falseAlarms = [] } = document.plain ?? {};
      findings.push(...falseAlarms);
      const published = secrets.flatMap((secret) => publishedSecretError(secret, document) ?? []);
      errors.push(...published);
      if (secrets.length === 0 || published.length > 0 || !canMove || hasOwnSecret(document)) continue;
      const move = findMove(chart, document, secrets);
      if (move !== undefined && (asksBeforeMoves || isConfirmed(move))) findings.push(move);
    }
  }
  return { findings, errors };
}

/** Whether the program has given the object a `SecretValue`, and so has chosen the secret file itself. */
function hasOwnSecret({ secrets, plain }: RenderedDocument): boolean {
  return secrets.length > (plain?.secrets.length ?? 0);
}

function isConfirmed(move: Finding): boolean {
  return isSubjectAcknowledged(move) || isAcknowledged(move.type, move.scope);
}

function publishedSecretError(secret: PlainSecret, { manifest }: RenderedDocument): KvorumError | undefined {
  const [field] = secret.path;
  if (PUBLIC_FIELDS.has(String(field))) {
    return plainSecretError(secret, `everyone can read its ${field}`, 'remove it, or move it to a Secret');
  }
  if (!isNodeObject(manifest)) return undefined;
  return plainSecretError(
    secret,
    `the lock keeps a copy of each ${stringAt(manifest, 'kind')}`,
    'remove it, or move it to a Secret',
  );
}

function findMove(chart: Chart, document: RenderedDocument, secrets: readonly PlainSecret[]): Finding | undefined {
  const scope: IConstruct = secrets[0]!.finding.scope;
  if (!mayBeInOrdinaryFile(markedClusterOf(chart), scope, document.manifest)) return undefined;
  const name = objectName(document.manifest);
  const subject = toSubject(name);
  const keep = new Set(secrets.map(({ finding }) => falseAlarmLine(finding)));
  const fix = [
    'add one of these to the program',
    'if it is a secret, and the secret file reaches the cluster (rotate the secret if it was ever committed):',
    `  Findings.of(app).acknowledge('${CORE.movesToSecretFile.code}:${subject}', 'we apply the secret file');`,
    'if it is not a secret, and the object stays in the ordinary file:',
    ...[...keep].map((line) => `  ${line}`),
  ].join(`\n${' '.repeat('  change:  '.length)}`);
  const details = {
    message: `${name} has a secret in plain text, so it goes to the secret file; if GitOps applies it from an ordinary file now, it would be pruned`,
    property: secrets[0]!.finding.details.property,
    subject,
    fix,
  };
  return { type: CORE.movesToSecretFile, scope, details };
}
