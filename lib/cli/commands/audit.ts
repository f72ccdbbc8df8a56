import type { AuditFinding, AuditRequest } from '../../audit';
import { AuditPolicy } from '../../audit/policy';
import { KvorumError } from '../../core/errors/error';
import { counted } from '../../core/errors/format';
import { readBytes } from '../../core/read-bytes';
import { paintFinding, styleOf } from '../../core/terminal/style';
import type * as AuditCheck from '../../deckhouse/audit/audit-check';
import { CommandError, requireOneArgument, UsageError } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';
import { checkOptions, findingJson, reasonsOf } from '../output/file-findings';

// This file loads only the audit policy modules: no cdk8s, no YAML writer.

/** Prints all problems in a policy. Fails if there is an error, or a warning with `--level warning`. */
export function checkPolicy({ positionals, values }: Args<'audit check'>, out: TextSink, err: TextSink): number {
  const policy = read(positionals);
  const found = checkOptions(() => findingsOf(policy, values));
  if (values.json === true) out.write(`${JSON.stringify(found.map(findingJson), undefined, 2)}\n`);
  else report(found, err);
  return (values.level === 'warning' ? found.length > 0 : hasErrors(found)) ? EXIT.failure : EXIT.ok;
}

function findingsOf({ file, content }: PolicyFile, values: Args<'audit check'>['values']): readonly AuditFinding[] {
  const { kubernetes, deckhouse } = values;
  const asServer = values['as-server'] === true;
  const acknowledge = reasonsOf(values.acknowledge ?? []);
  const options = { file, acknowledge, ...(kubernetes !== undefined && { kubernetes }) };
  if (deckhouse === undefined)
    return asServer ? AuditPolicy.serverVerdict(content, options) : AuditPolicy.check(content, options);
  // Rarely needed, and it loads the table of releases.
  // eslint-disable-next-line @typescript-eslint/no-require-imports
  const { checkForDeckhouse } = require('../../deckhouse/audit/audit-check') as typeof AuditCheck;
  const builtInRules = values['no-built-in-rules'] !== true;
  return checkForDeckhouse(content, { ...options, release: deckhouse, builtInRules, asServer });
}

function hasErrors(found: readonly AuditFinding[]): boolean {
  return found.some(({ level }) => level === 'error');
}

function report(found: readonly AuditFinding[], err: TextSink): number {
  for (const finding of found) err.write(`${paintFinding(finding.toString(), finding.level, styleOf(err))}\n\n`);
  const errors = found.filter(({ level }) => level === 'error').length;
  if (found.length > 0) err.write(`${counted(errors, 'error')}, ${counted(found.length - errors, 'warning')}\n`);
  return hasErrors(found) ? EXIT.failure : EXIT.ok;
}

/** Prints how a request is logged. Fails if the API server would reject the policy. */
export function explainRequest({ positionals, values }: Args<'audit explain'>, out: TextSink, err: TextSink): number {
  const { group: groups, 'api-group': apiGroup, url: path, kubernetes, json, verb = '', ...rest } = values;
  if (verb === '') throw new UsageError('--verb is missing');
  if ((rest.resource === undefined) === (path === undefined)) throw new UsageError('give --resource or --url');
  const { file, content } = read(positionals);
  const options = { file, ...(kubernetes !== undefined && { kubernetes }) };
  const refused = checkOptions(() => AuditPolicy.serverVerdict(content, options));
  if (refused.length > 0) return report(refused, err);
  const request: AuditRequest = {
    ...rest,
    verb,
    ...(groups !== undefined && { groups }),
    ...(apiGroup !== undefined && { apiGroup }),
    ...(path !== undefined && { path }),
  };
  const { policy, places } = AuditPolicy._lenient(content, options);
  const { level, omitStages, index } = checkOptions(() => policy.evaluate(request));
  const place = places[index];
  if (json === true) {
    out.write(`${JSON.stringify({ level, omitStages, rule: index < 0 ? null : index, ...place }, undefined, 2)}\n`);
    return EXIT.ok;
  }
  out.write(`level:      ${level}\n`);
  if (omitStages.length > 0) out.write(`omitStages: ${omitStages.join(', ')}\n`);
  const where = place === undefined ? '' : `, ${place.file}:${place.line}:${place.column}`;
  out.write(index < 0 ? 'rule:       no rule matches this request\n' : `rule:       rules[${index}]${where}\n`);
  return EXIT.ok;
}

interface PolicyFile {
  readonly file: string;
  readonly content: Uint8Array;
}

function read(positionals: readonly string[]): PolicyFile {
  const file = requireOneArgument(positionals, 'file', 'policy');
  try {
    return file === '-'
      ? { file: '<stdin>', content: readBytes(0, 'the standard input') }
      : { file, content: readBytes(file, file) };
  } catch (e) {
    if (KvorumError.isKvorumError(e)) throw e;
    throw new CommandError(`${file} cannot be read: ${(e as { readonly code?: string }).code ?? 'unknown error'}`);
  }
}
