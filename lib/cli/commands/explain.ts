import type { FindingType } from '../../core/errors/finding-type';
import { acceptsAcknowledgement } from '../../core/errors/finding-type';
import { inRussian, wantsRussian } from '../../core/errors/language';
import { suggestSimilar } from '../../tools/system/errors';
import type { TextSink } from '../../tools/system/text-sink';
import { allCodes } from '../all-codes';
import type { Args } from '../args/parse';
import { EXIT } from '../exit-codes';

/** Explains the given codes, or lists all codes one per line. Fails if a code does not exist. */
export function explain({ positionals, values }: Args<'explain'>, out: TextSink, err: TextSink): number {
  const isRussian = values.lang === undefined ? wantsRussian() : values.lang === 'ru';
  const known = new Map(allCodes().map((type) => [type.code, isRussian ? { ...type, ...inRussian(type.code) } : type]));
  const found: FindingType[] = positionals.length === 0 ? [...known.values()] : [];
  for (const given of positionals) {
    const code = given.toUpperCase().replace(/^(?=\d{4}$)/, 'KV');
    const type = known.get(code);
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

function toPlainObject(type: FindingType): object {
  const { code, level, title, explanation, fix, source } = type;
  return { code, level, title, explanation, fix, source, acknowledgeable: acceptsAcknowledgement(type) };
}

function codeToAcknowledge({ code, _hasSubjects }: FindingType): string {
  return _hasSubjects === true ? `${code}:NAME` : code;
}

function explanationOf(type: FindingType): string {
  const acknowledge = acceptsAcknowledgement(type)
    ? `can be acknowledged: Findings.of(scope).acknowledge('${codeToAcknowledge(type)}', 'reason')`
    : 'cannot be acknowledged: the program has to change';
  const fix = type.fix === undefined ? '' : `\n\nHow to fix it: ${type.fix}.`;
  return `${type.code} (${type.level}): ${type.title}\n\n${type.explanation}${fix}\n\nSource: ${type.source}\nIt ${acknowledge}.\n`;
}

function russianExplanationOf(type: FindingType): string {
  const { code, level, title, fix, explanation, source } = type;
  const acknowledge = acceptsAcknowledgement(type)
    ? `Замечание можно подтвердить: Findings.of(scope).acknowledge('${codeToAcknowledge(type)}', 'причина')`
    : 'Подтвердить нельзя: нужно изменить программу';
  const head = `${code} (${level === 'error' ? 'ошибка' : 'предупреждение'}): ${title}`;
  return `${head}\n\nКак исправить: ${fix}.\n\nПодробнее (англ.): ${explanation}\n\nИсточник: ${source}\n${acknowledge}.\n`;
}
