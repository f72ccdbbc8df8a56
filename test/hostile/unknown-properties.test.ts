import { ClusterApp, KvorumError } from 'kvorum';

import { isPlain } from '../../lib/core/schema/type-guards';
import { silentStderr } from '../support/stderr';
import type { Place } from './places';
import { placesOf, replacedAt, valueAt } from './places';
import { PROGRAMS } from './programs';

// In plain JavaScript nobody says that a property is misspelt. It is refused, or it is written: it is never lost.

silentStderr();

const KEY = 'unknownx';

// An object of any class may stand there: what it has beside is its own.
const OF_ANY_CLASS = ['instanceClass'];

/** Whether a program with an unknown property is accepted, and the property is in none of its files. */
function isLost({ props, around, make }: (typeof PROGRAMS)[number], place: Place): boolean {
  const good: unknown = props();
  const app = ClusterApp.forTesting();
  const given = { ...(valueAt(good, place) as object), [KEY]: KEY };
  try {
    make(around(app), replacedAt(good, place, given));
    return !app.render().some(({ text }) => text.includes(KEY));
  } catch (e) {
    if (KvorumError.isKvorumError(e)) return false;
    throw e;
  }
}

test.each(PROGRAMS)('$name does not silently drop unknown properties', (program) => {
  const good: unknown = program.props();
  const places = placesOf(good).slice(program.isTakenApart === true ? 1 : 0);
  const objects = places.filter((place) => isPlain(valueAt(good, place)) && !OF_ANY_CLASS.includes(place.join('.')));
  expect(objects.filter((place) => isLost(program, place)).map((place) => place.join('.'))).toEqual([]);
});
