import { Backtracking } from './backtracking';
import { expressionsOfLibrary } from './expressions';
import type { PumpedText } from './pumped';
import { pumpedTexts } from './pumped';

// The linter proves it of the expressions that it can read. Here all of them run, on the texts that are the worst for them.

const REPEATS = 60;
const MOST_STEPS = 4_000_000;
// For twice the text, linear work doubles, and quadratic work becomes four times as much.
const MOST_GROWTH = 3;

function textOf({ before, pump, after }: PumpedText, repeats: number): string {
  return `${before}${pump.repeat(repeats)}${after}`;
}

/** Why an expression does more work than a text allows; undefined when its work grows as the text does. */
function slowness(expression: RegExp): string | undefined {
  const engine = new Backtracking(expression);
  // Up to its bound, a repeat such as `{0,500}` looks like one without an end.
  const bound = Math.max(0, ...[...expression.source.matchAll(/(\d{1,4})\}/g)].map(([, digits]) => Number(digits)));
  for (const text of pumpedTexts(expression)) {
    const isLinear = (repeats: number): boolean => {
      const short = engine.steps(textOf(text, repeats), MOST_STEPS);
      return short < Infinity && engine.steps(textOf(text, 2 * repeats), MOST_GROWTH * short) < Infinity;
    };
    if (isLinear(REPEATS) || (2 * bound > REPEATS && isLinear(2 * bound))) continue;
    return `${String(expression)} is slow on ${JSON.stringify(text)}`;
  }
  return undefined;
}

const expressions = expressionsOfLibrary();

test('every regular expression runs in linear time on its worst-case input', () => {
  expect(expressions.length).toBeGreaterThan(300);
  expect(expressions.flatMap(({ expression, file }) => slowness(expression)?.concat(` in ${file}`) ?? [])).toEqual([]);
});

test('the engine that counts the steps finds the same matches as the real one', () => {
  const differences = expressions.flatMap(({ expression }) => {
    const engine = new Backtracking(expression);
    // It reads code units, not code points.
    const texts = pumpedTexts(expression).filter(({ pump }) => pump.codePointAt(0)! <= 0xffff);
    return texts.flatMap((pumped) => {
      const text = textOf(pumped, 3);
      const real = text.match(new RegExp(expression))?.slice(0, expression.global ? undefined : 1) ?? [];
      return JSON.stringify(engine.search(text)) === JSON.stringify(real) ? [] : `${String(expression)}: ${text}`;
    });
  });
  expect(differences).toEqual([]);
});

test("the engine's depth does not grow with the text", () => {
  const text = 'ab.'.repeat(50_000);
  expect(new Backtracking(/^(?:[a-z]+\.)*$/).search(text)).toEqual([text]);
});

test.each([
  /^(?:\s|#.*|---|\.\.\.)*$/,
  /^(?:[a-z]+\.?)+$/,
  /^([^\n]+?)@[^\n]+?\.service$/,
  /\/+$/,
  /^a*a*$/,
  /a{1,3}b*b*c/,
  /\{\{.*?\}\}/,
])('the check flags %p', (expression) => {
  expect(slowness(expression)).toContain('is slow');
});

test.each([/^[a-z]+(?:\.[a-z]+)*$/, /(?<!\/)\/+$/, /^a*b*$/, /\{\{.{0,500}?\}\}/])(
  'the check does not flag %p',
  (expression) => {
    expect(slowness(expression)).toBeUndefined();
  },
);
