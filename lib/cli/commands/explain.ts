import type { FindingType } from '../../core/errors/finding-type';
import { acceptsAcknowledgement } from '../../core/errors/finding-type';
import { inRussian, wantsRussian } from '../../core/errors/language';
import type { RetiredCode } from '../../core/errors/retired-codes';
import { retiredCode } from '../../core/errors/retired-codes';
import { suggestSimilar } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import { allCodes } from '../all-codes';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Explains the given codes, or lists all codes one per line. Fails if a code does not exist. */
export function explain({ positionals, values }: Args<'explain'>, out: TextSink, err: TextSink): number {
  const isRussian = values.lang === undefined ? wantsRussian() : values.lang === 'ru';
  const known = new Map(allCodes().map((type) => [type.code, isRussian ? { ...type, ...inRussian(type.code) } : type]));
  const found: (FindingType | RetiredCode)[] = positionals.length === 0 ? [...known.values()] : [];
  for (const given of positionals) {
    const code = given.toUpperCase().replace(/^(?=\d{4}$)/, 'KV');
    const type = known.get(code) ?? retiredCode(code);
    if (type !== undefined) {
      found.push(type);
      continue;
    }
    err.write(`kvorum: there is no code ${JSON.stringify(given)}${suggestSimilar(code, [...known.keys()])}\n`);
  }
  const isWhole = positionals.length === 0 || found.length === positionals.length;
  if (!isWhole) err.write('`kvorum explain` without a code lists all codes, as docs/errors.md does\n');
  if (values.json === true) out.write(`${JSON.stringify(found.map(toPlainObject), undefined, 2)}\n`);
  else if (positionals.length > 0) out.write(found.map(isRussian ? russianExplanationOf : explanationOf).join('\n'));
  else for (const { code, level, title } of known.values()) out.write(`${code}  ${level.padEnd(7)}  ${title}\n`);
  return isWhole ? EXIT.ok : EXIT.failure;
}

function toPlainObject(type: FindingType | RetiredCode): object {
  if (!('level' in type)) return { ...type, retired: true };
  const { code, level, title, explanation, fix, source } = type;
  return { code, level, title, explanation, fix, source, acknowledgeable: acceptsAcknowledgement(type) };
}

function codeToAcknowledge({ code, _hasSubjects }: FindingType): string {
  return _hasSubjects === true ? `${code}:NAME` : code;
}

function explanationOf(kind: FindingType | RetiredCode): string {
  if (!('level' in kind)) return `${kind.code} (retired): ${kind.title}\n\n${kind.explanation}\n`;
  const acknowledge = acceptsAcknowledgement(kind)
    ? `can be acknowledged: Findings.of(scope).acknowledge('${codeToAcknowledge(kind)}', 'reason')`
    : 'cannot be acknowledged: the program has to change';
  const fix = kind.fix === undefined ? '' : `\n\nHow to fix it: ${kind.fix}.`;
  return `${kind.code} (${kind.level}): ${kind.title}\n\n${kind.explanation}${fix}\n\nSource: ${kind.source}\nIt ${acknowledge}.\n`;
}

function russianExplanationOf(kind: FindingType | RetiredCode): string {
  if (!('level' in kind)) return explanationOf(kind);
  const { code, level, title, fix, explanation, source } = kind;
  const acknowledge = acceptsAcknowledgement(kind)
    ? `Замечание можно подтвердить: Findings.of(scope).acknowledge('${codeToAcknowledge(kind)}', 'причина')`
    : 'Подтвердить нельзя: нужно изменить программу';
  const head = `${code} (${level === 'error' ? 'ошибка' : 'предупреждение'}): ${title}`;
  return `${head}\n\nКак исправить: ${fix}.\n\nПодробнее (англ.): ${explanation}\n\nИсточник: ${source}\n${acknowledge}.\n`;
}
