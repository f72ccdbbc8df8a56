import { SystemdUnit } from 'kvorum/machine';

import { isCalendar } from '../../lib/systemd/calendar';
import { refusals } from '../support/errors';
import { BAD_CALENDARS, GOOD_CALENDARS } from './calendars';

describe('a calendar expression', () => {
  it.each(GOOD_CALENDARS)('%s is valid', (text) => expect(isCalendar(text)).toBe(true));
  it.each(BAD_CALENDARS)('%s is invalid', (text) => expect(isCalendar(text)).toBe(false));

  it('is required, because systemd rejects a timer without one', () => {
    const timer = (...OnCalendar: string[]) =>
      refusals(() => new SystemdUnit({ name: 'x.timer', timer: { OnCalendar } }));
    expect(timer('daily', 'every day')).toEqual(['KV5662 timer.OnCalendar[1]']);
    expect(timer('daily', '*-*-1 03:00')).toEqual([]);
  });
});
