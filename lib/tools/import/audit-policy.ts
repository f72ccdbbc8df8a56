import { isDeepStrictEqual } from 'node:util';

import { AuditPolicy } from '../../audit/policy';
import { policyContent, policyFileOf } from '../../existing/check/audit';
import { secretsOfObject } from '../../existing/secrets/object-secrets';
import type { SourceObject } from '../../existing/source-object';
import type { Draft } from './draft';
import { Expression, staticCall } from './expression';

/** The reason that an imported program gives for acknowledging advice that the cluster does not follow yet. */
export const AS_IMPORTED = 'the cluster was like this when it was imported';

/** Parses a policy as the API server does. Returns the text unchanged if the server would reject it. */
export function parsePolicyValue(text: string): unknown {
  return AuditPolicy.serverVerdict(text).length > 0
    ? text
    : JSON.parse(JSON.stringify(AuditPolicy._lenient(text, {}).policy.spec));
}

/** Adds the cluster's audit policy to the project, with its comments. Undefined unless the input has exactly one. */
export function takePolicy(draft: Draft): Expression | undefined {
  const all = draft.open.filter(
    (object) =>
      policyFileOf(object) !== undefined &&
      (object.kind === 'Policy' || draft.input.verdict.deckhouse !== undefined) &&
      draft.refusalOf(object) === undefined &&
      secretsOfObject(object).length === 0,
  );
  const textOf = (object: SourceObject): string =>
    policyContent(object, draft.input.inventory).text.replace(/^\s*\n/, '');
  const source = all.find(({ kind }) => kind === 'Secret') ?? (all.length === 1 ? all[0] : undefined);
  if (source === undefined) return undefined;
  const text = textOf(source);
  for (const object of all)
    if (isDeepStrictEqual(parsePolicyValue(textOf(object)), parsePolicyValue(text))) draft.take(object);
  draft.files.set('audit-policy.yaml', text);
  const advice = AuditPolicy.check(text).filter(({ level }) => level === 'error');
  const options =
    advice.length === 0 ? [] : [{ acknowledge: Object.fromEntries(advice.map(({ code }) => [code, AS_IMPORTED])) }];
  return staticCall('AuditPolicy', 'fromFile', Expression.path('audit-policy.yaml'), ...options);
}
