import { SecretValue } from 'kvorum';

import { told } from '../app/told';
import { runFolder } from '../app/writer/run-folder';
import { PEM } from '../deckhouse/keys';
import { removeFolder } from '../support/folders';
import { shows } from '../support/traces';
import { placesOf, replacedAt, valueAt } from './places';
import { PROGRAMS } from './programs';

// A secret in place of each text of each public class, as somebody might try it. The classes' own secrets are among them.

const folder = runFolder();
// It has the form of a name, a label, a path and a version of many things.
const VALUE = 'correct-horse-battery-staple';

beforeEach(() => {
  process.env.KVORUM_TEST_SECRET = VALUE;
});
afterEach(() => {
  delete process.env.KVORUM_TEST_SECRET;
});

let written = 0;

test.each(PROGRAMS)('$name never leaks a secret, wherever it is put', ({ props, around, make }) => {
  const good: unknown = props();
  const texts = placesOf(good).filter((place) => typeof valueAt(good, place) === 'string');
  const tried = [undefined, ...texts].flatMap((place) => {
    const given: unknown = props();
    const secret = SecretValue.fromEnv('KVORUM_TEST_SECRET');
    const { text, isWritten } = told(folder(), (app) =>
      make(around(app), place === undefined ? given : replacedAt(given, place, secret)),
    );
    removeFolder(folder());
    if (isWritten) written += 1;
    return [VALUE, PEM].some((one) => shows(text, one)) ? [place?.join('.') ?? 'as it is'] : [];
  });
  expect(tried).toEqual([]);
});

test('many of these programs synthesize successfully', () => {
  expect(written).toBeGreaterThan(PROGRAMS.length / 2);
});
