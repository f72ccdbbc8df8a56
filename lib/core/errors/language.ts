import type * as Codes from '../../i18n/ru/codes';

/**
 * Whether `KVORUM_LANG` selects Russian. The locale is used only with `auto`, so that by default logs are the same on
 * every machine.
 */
export function wantsRussian(): boolean {
  const { KVORUM_LANG, LC_ALL, LC_MESSAGES, LANG } = process.env;
  const asked = KVORUM_LANG === 'auto' ? [LC_ALL, LC_MESSAGES, LANG].find(Boolean) : KVORUM_LANG;
  return /^ru(?![a-z])/.test(asked ?? '');
}

/** The title and the fix of a code in Russian; undefined for the codes of other libraries. */
export function inRussian(code: string): { readonly title: string; readonly fix: string } | undefined {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- only those who ask wait for it
  const { RUSSIAN_CODES } = require('../../i18n/ru/codes') as typeof Codes;
  if (!Object.hasOwn(RUSSIAN_CODES, code)) return undefined;
  const [title, fix] = RUSSIAN_CODES[code]!;
  return { title, fix };
}
