import { RU } from '../i18n/ru/runbooks';

/** The catalogues for languages other than English. To add a language, add a file next to `ru.ts`, and its name here. */
const CATALOGUES = { ru: RU } as const;

/** The languages of runbooks. */
export type RunbookLanguage = 'en' | 'ru';

/** The languages in which documents are written. */
export const LANGUAGES: readonly RunbookLanguage[] = [
  'en',
  ...(Object.keys(CATALOGUES) as (keyof typeof CATALOGUES)[]),
];

/** A message in each language. */
export interface RunbookText {
  /** English. */
  readonly en: string;
  /** Russian. */
  readonly ru: string;
}

/** Extracts the messages from bash code. Each is the first argument of `tell`, or follows the host in `found`. */
export function extractBashMessages(lines: string): readonly RunbookText[] {
  const said = lines.matchAll(/\b(?:tell|found [a-z][a-z-]+ (?:\d+|"\$\w+") \S+ (?:"[^"]*"|''|\S+)) '([^']*)'/g);
  const texts = [...said].map(([, en = '']) => en).filter((en) => /[a-z]{2}/.test(en));
  return texts.map((en) => ({ en, ru: CATALOGUES.ru[en] ?? en }));
}

type Value = string | number | boolean | RunbookText;

/**
 * Creates a translatable message. The English text is written where it is used, and is the key in the other languages'
 * catalogues.
 *
 * @param english A literal, so that a test can look for its translations.
 * @param values The values for its `{name}` placeholders.
 */
export function text(english: string, values?: Readonly<Record<string, Value>>): RunbookText {
  const ru = CATALOGUES.ru[english] ?? english;
  if (values === undefined) return { en: english, ru };
  return { en: fillPlaceholders(english, values, 'en'), ru: fillPlaceholders(ru, values, 'ru') };
}

function fillPlaceholders(words: string, values: Readonly<Record<string, Value>>, language: RunbookLanguage): string {
  return words.replace(/\{(\w+)\}/g, (place, name: string) => {
    const value = values[name];
    if (value === undefined) return place;
    return typeof value === 'object' ? value[language] : `${value}`;
  });
}

/** Joins names into a list for a sentence. */
export function joinNames(names: readonly (string | RunbookText)[]): RunbookText {
  const all = names.map((name) => (typeof name === 'string' ? { en: name, ru: name } : name));
  const [last, ...others] = all.reverse();
  if (last === undefined) return { en: '', ru: '' };
  if (others.length === 0) return last;
  const joined = (language: RunbookLanguage): string =>
    others
      .map((one) => one[language])
      .reverse()
      .join(', ');
  return text('{others} and {last}', { others: { en: joined('en'), ru: joined('ru') }, last });
}
