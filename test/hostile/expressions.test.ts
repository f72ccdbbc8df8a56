import { expressionsOfLibrary } from './expressions';
import type { PumpedText } from './pumped';
import { pumpedTexts } from './pumped';

// The linter proves it of the expressions that it can read. Here all of them run, on the texts that are the worst for them.

const LENGTH = 5_000;
// What grows with the square takes a quarter of a second for the longest text, what grows as the text does less than one of these.
const FEW_MS = 50;

/** The time of this process alone, whatever else the machine does. */
function timeOf(expression: RegExp, { before, pump, after }: PumpedText, length: number): number {
  const text = `${before}${pump.repeat(Math.ceil(length / pump.length))}${after}`;
  const begun = process.cpuUsage();
  if (expression.global) text.replace(expression, '');
  else text.search(expression);
  const { user, system } = process.cpuUsage(begun);
  return (user + system) / 1000;
}

/** Why an expression takes longer than a text allows; undefined when its time grows as the text does. */
function slowness(expression: RegExp): string | undefined {
  for (const text of pumpedTexts(expression)) {
    // What doubles with each repeat would not end on a long text.
    const isExponential = [16, 20, 24].some((count) => longTime(expression, text, count * text.pump.length) > 0);
    const long = isExponential ? 0 : longTime(expression, text, 4 * LENGTH);
    if (!isExponential && long === 0) continue;
    const times = isExponential ? [] : [least(expression, text, LENGTH), least(expression, text, 2 * LENGTH), long];
    if (times.length > 0 && long <= 8 * times[0]!) continue;
    const how = isExponential ? 'exponential' : `${times.map((ms) => ms.toFixed(1)).join(', ')} ms`;
    return `${String(expression)}: ${how} with ${JSON.stringify(text)}`;
  }
  return undefined;
}

/** The time for a text, 0 when it is short. */
function longTime(expression: RegExp, text: PumpedText, length: number): number {
  if (timeOf(expression, text, length) <= FEW_MS) return 0;
  // The first run may have met the collector of garbage.
  const time = least(expression, text, length);
  return time > FEW_MS ? time : 0;
}

function least(expression: RegExp, text: PumpedText, length: number): number {
  return Math.min(timeOf(expression, text, length), timeOf(expression, text, length));
}

test('every regular expression runs in linear time on its worst-case input', () => {
  const expressions = expressionsOfLibrary();
  expect(expressions.length).toBeGreaterThan(300);
  expect(expressions.flatMap(({ expression, file }) => slowness(expression)?.concat(` in ${file}`) ?? [])).toEqual([]);
});

test.each([
  [/^(?:\s|#.*|---|\.\.\.)*$/, 'exponential'],
  [/^(?:[a-z]+\.?)+$/, 'exponential'],
  [/^([^\n]+?)@[^\n]+?\.service$/, ' ms with'],
  [/\/+$/, ' ms with'],
  [/^a*a*$/, ' ms with'],
])('the check flags %p', (expression, how) => {
  expect(slowness(expression)).toContain(how);
});

test.each([/^[a-z]+(?:\.[a-z]+)*$/, /(?<!\/)\/+$/, /^a*b*$/])('the check does not flag %p', (expression) => {
  expect(slowness(expression)).toBeUndefined();
});
