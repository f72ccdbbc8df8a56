import { isAbsolute, sep } from 'node:path';
import { pathToFileURL } from 'node:url';

import type { AuditFinding } from '../../audit/finding';
import { describe } from '../../core/errors/error';
import { packageVersion } from '../../tools/package-manifest';

/** Converts findings to a SARIF 2.1.0 log. */
export function toSarif(findings: readonly AuditFinding[]): object {
  const types = new Map(findings.map(({ type }) => [type.code, type]));
  const rules = [...types.values()].map(({ code, title, explanation, fix }) => ({
    id: code,
    shortDescription: { text: title },
    fullDescription: { text: explanation },
    help: { text: fix ?? explanation },
  }));
  const tool = { driver: { name: 'kvorum', version: packageVersion(), rules } };
  return { version: '2.1.0', runs: [{ tool, columnKind: 'utf16CodeUnits', results: findings.map(resultOf) }] };
}

function resultOf({ type, details, position }: AuditFinding): object {
  const physicalLocation = position && {
    artifactLocation: { uri: uriOf(position.file) },
    region: { startLine: position.line, startColumn: position.column },
  };
  return {
    ruleId: type.code,
    level: type.level,
    message: { text: describe(type, '', details) },
    locations: physicalLocation === undefined ? [] : [{ physicalLocation }],
  };
}

function uriOf(file: string): string {
  return isAbsolute(file) ? pathToFileURL(file).href : file.split(sep).map(encodeURIComponent).join('/');
}
