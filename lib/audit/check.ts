import type { Diagnostic } from '../core/errors/diagnostic';
import type { MapNode, SourceNode } from '../yaml/kubernetes/node';
import { AUDIT } from './codes';
import type { Decoded } from './decode';
import { decodePolicy } from './decode';
import type { AuditPolicySpec } from './model';
import type { PathStep, PolicyPlace } from './policy-place';
import type { Source } from './reader/source';
import { readSource } from './reader/source';
import { validateServer } from './validate-server';

/** A parsed policy, with all its problems. */
export interface CheckedSource {
  readonly source: Source;
  /** The policy as far as it could be read. */
  readonly spec: AuditPolicySpec;
  /** The problems that the API server rejects. */
  readonly refused: readonly Diagnostic<PolicyPlace>[];
  /** The problems that the API server ignores. */
  readonly ignored: readonly Diagnostic<PolicyPlace>[];
}

/**
 * Reads a policy as the API server of a version does.
 *
 * @param content The text or the bytes of the file.
 * @param minor The server's minor version.
 */
export function checkSource(content: string | Uint8Array, minor: number): CheckedSource {
  const source = readSource(content);
  const { problem, root } = source;
  if (problem !== undefined) {
    const { message } = problem;
    const refused = [
      { type: AUDIT.unreadable, path: [], span: { start: problem.offset, end: problem.end }, details: { message } },
    ];
    return { source, spec: { rules: [] }, refused, ignored: [] };
  }
  if (root === undefined) {
    const details = { message: 'the file is empty', fix: 'write apiVersion: audit.k8s.io/v1 and kind: Policy' };
    return { source, spec: { rules: [] }, refused: [{ type: AUDIT.wrongKind, path: [], details }], ignored: [] };
  }
  const { value, problems } = decodePolicy(root);
  const spec = value as unknown as AuditPolicySpec;
  const typeProblems = problems.filter((f) => f.type === AUDIT.wrongType);
  const refused = [...typeProblems, ...validateKind(root, typeProblems), ...validateField(value, typeProblems, minor)];
  const ignored = [...problems.filter((f) => f.type !== AUDIT.wrongType), ...validateRest(source)];
  return { source, spec, refused, ignored };
}

// A field that was dropped for its type must not also be reported as missing.
function validateField(
  value: Decoded['value'],
  typeProblems: readonly Diagnostic<PolicyPlace>[],
  minor: number,
): readonly Diagnostic<PolicyPlace>[] {
  const lost = new Set(typeProblems.map(({ path }) => path.join('/')));
  if (lost.has('')) return [];
  const around = new Set(typeProblems.flatMap(({ path }) => waysTo(path)));
  return validateServer(value as unknown as AuditPolicySpec, minor).filter(
    ({ path }) => !around.has(path.join('/')) && !waysTo(path).some((at) => lost.has(at)),
  );
}

/** A path and all its ancestors. */
function waysTo(path: readonly PathStep[]): readonly string[] {
  return path.map((_, i) => path.slice(0, i + 1).join('/'));
}

const API_VERSION = 'audit.k8s.io/v1';
const KIND = 'Policy';

// The server reads `apiVersion` and `kind` case-insensitively.
function validateKind(
  root: SourceNode,
  typeProblems: readonly Diagnostic<PolicyPlace>[],
): readonly Diagnostic<PolicyPlace>[] {
  if (root.type !== 'map') return [];
  const problems: Diagnostic<PolicyPlace>[] = [];
  for (const [name, allowed] of [
    ['apiVersion', API_VERSION],
    ['kind', KIND],
  ] as const) {
    if (typeProblems.some(({ path }) => path[0] === name)) continue;
    const { given, entry } = findField(root, name);
    // Without a kind the server assumes the expected one.
    if (given === allowed || (name === 'kind' && given === '')) continue;
    const message = given === '' ? `the file has no ${name}` : `the ${name} is wrong for an audit policy`;
    const details = { message, ...(given !== '' && { given: JSON.stringify(given) }), allowed };
    problems.push({ type: AUDIT.wrongKind, path: [name], details, ...(entry !== undefined && { span: entry.value }) });
  }
  return problems;
}

function findField(
  root: MapNode,
  name: string,
): { readonly given: string; readonly entry?: MapNode['entries'][number] } {
  const fold = (s: string): string => s.toUpperCase().toLowerCase();
  const entries = root.entries.filter(({ key }) => fold(key) === fold(name));
  const order = (key: string): string => key;
  const sorted = [...entries].sort((a, b) => (order(a.key) < order(b.key) ? -1 : 1));
  let result: { given: string; entry?: MapNode['entries'][number] } = { given: '' };
  for (const entry of sorted) {
    const { value } = entry;
    if (value.type === 'scalar' && value.value === null) continue;
    result = { given: value.type === 'scalar' ? String(value.value) : '(no text)', entry };
  }
  return result;
}

function validateRest({ rest, text }: Source): readonly Diagnostic<PolicyPlace>[] {
  if (rest === undefined || text.slice(rest.start).split('\n').every(isEmptyLine)) return [];
  const details = { message: 'the API server ignores the rest of the file' };
  return [{ type: AUDIT.secondDocument, path: [], span: rest, details }];
}

/** Whether a line has only white space, a comment or a document marker. */
function isEmptyLine(line: string): boolean {
  const rest = line.replace(/^\s*(?:---|\.\.\.)?/, '').trim();
  return rest === '' || rest.startsWith('#');
}
