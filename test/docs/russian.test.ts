import { dirname, join } from 'node:path';

import { Ipv4 } from 'kvorum';

import { allCodes } from '../../lib/cli/all-codes';
import { RUSSIAN_CODES } from '../../lib/i18n/ru/codes';
import { kvorum } from '../cli/kvorum';
import { errorOf } from '../support/errors';
import { GUIDES, textOf } from './guides';
import { blocksOf } from './page';

const { lags } = jest.requireActual<{ lags: (russian: string, english: string) => boolean }>(
  '../../scripts/translations.cjs',
);

/** People act on these in a running cluster. Other translations may lag, and the site then says so. */
const OPERATIONS =
  /^broken\/|^how-to\/(workers|deckhouse-nodes|masters|replace|upgrade|upgrade-deckhouse|rotate-keys|backup|restore|delete)\./;

describe.each(['README.md', 'concepts.md', 'installation.md', 'existing-clusters.md', 'variables.md', ...GUIDES])(
  'the translation of %s',
  (page) => {
    const [english, russian] = [textOf(page), textOf(`ru/${page}`)];

    it('has the same code blocks', () => {
      expect(blocksOf(russian).map(({ text }) => text)).toEqual(blocksOf(english).map(({ text }) => text));
    });

    it('has Russian pictures', () => {
      const pictures = [...russian.matchAll(/!\[.*\]\((.*)\)/g)].map(([, path]) => join('ru', dirname(page), path));
      expect(pictures.filter((path) => !path.startsWith('ru/pictures/'))).toEqual([]);
    });

    it('would be detected as outdated after a change', () => {
      expect(lags(russian, `${english}More.\n`)).toBe(true);
    });

    if (OPERATIONS.test(page)) {
      it('is up to date: if not, translate the change, and run scripts/translations.cjs', () => {
        expect(lags(russian, english)).toBe(false);
      });
    }
  },
);

describe('codes', () => {
  afterEach(() => jest.restoreAllMocks());

  it('all have a title and a fix in Russian', () => {
    expect(Object.keys(RUSSIAN_CODES).sort()).toEqual(
      allCodes()
        .map(({ code }) => code)
        .sort(),
    );
    expect(
      Object.values(RUSSIAN_CODES)
        .flat()
        .filter((text) => !/[а-я]/.test(text)),
    ).toEqual([]);
  });

  it('are explained in Russian on request', () => {
    expect(kvorum('explain', '2007', '--lang', 'ru').out).toMatch(
      /^KV2007 \(предупреждение\): несколько master-узлов.*Как исправить: разместите/s,
    );
    expect(kvorum('explain', '2007').out).not.toMatch(/[а-я]/);
  });

  it.each([
    [{ KVORUM_LANG: 'ru' }, true],
    [{ KVORUM_LANG: 'auto', LANG: 'ru_RU.UTF-8' }, true],
    [{ KVORUM_LANG: 'auto', LANG: 'ru_RU.UTF-8', LC_ALL: 'C' }, false],
    [{ LANG: 'ru_RU.UTF-8' }, false],
  ])('with %j errors are in Russian: %s', (env, isRussian) => {
    jest.replaceProperty(process, 'env', env);
    expect(errorOf(() => Ipv4.parse('10.0.0')).message.includes('не является адресом IPv4')).toBe(isRussian);
  });
});
