import { prelude } from '../../lib/core/output/prelude';
import { shortenError } from '../../lib/tools/system/shorten-error';
import { must } from '../judges/run';

const LONG = `cannot start: ${'failed to do it: '.repeat(100)}connection refused`;

test('a long error keeps its start and its cause, and no word is cut', () => {
  expect(shortenError(LONG)).toMatch(
    /^cannot start: ((failed|to|do|it:) ){50,}\[\.\.\.\] ((failed|to|do|it:) ){50,}connection refused$/,
  );
  expect(shortenError(LONG).length).toBeLessThan(620);
});

test('a short one is left alone', () => {
  expect(shortenError(LONG.slice(-620))).toBe(LONG.slice(-620));
});

test.each([LONG, LONG.slice(-620), LONG.slice(-621), 'x'.repeat(900)])(
  'scripts shorten it in the same way (%#)',
  async (error) => {
    const script = `${prelude('shorten_errors')}\nshorten_errors <<< "$1"`;
    expect(await must('bash', ['-c', script, 'bash', error])).toBe(`${shortenError(error)}\n`);
  },
);
