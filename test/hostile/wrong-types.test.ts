import { App } from 'cdk8s';
import type { IConstruct } from 'constructs';
import { ClusterApp, KvorumError } from 'kvorum';

import { AT_LENGTH, randomNumbers, SEED } from '../support/seed';
import { silentStderr, tell } from '../support/stderr';
import { placesOf, replacedAt } from './places';
import { PROGRAMS } from './programs';

silentStderr();

const thrower = (): never => {
  throw new TypeError('from the program');
};
const revoked = (): unknown => {
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  return proxy;
};
const nested = (depth: number): unknown => {
  let value: unknown = {};
  for (let i = 0; i < depth; i++) value = i % 2 === 0 ? [value] : { a: value };
  return value;
};
const circular = (): unknown => {
  const value: Record<string, unknown> = {};
  value.self = value;
  return value;
};

/** Values of every type, recreated each time. */
const VALUES: readonly (() => unknown)[] = [
  ...[null, undefined, NaN, -0, Infinity, 10n, Symbol('x'), Symbol(), true, false, 0, 1, -1, 1.5, 1e308, 2 ** 53].map(
    (value) => () => value,
  ),
  ...['x', '', 'a'.repeat(2_000_000)].map((value) => () => value),
  () => () => 1,
  () => class A {},
  () => ({}),
  () => [],
  () => [null],
  () => new Array(3),
  () => new Array(5000).fill('x'),
  () => new Date(NaN),
  () => /x/,
  () => new Map([['a', 1]]),
  () => new Set([1]),
  () => Buffer.from('x'),
  () => new Error('x'),
  () => Promise.resolve(1),
  () => Object.create(null),
  () => new String('x'),
  () => new Number(3),
  () => new App(),
  circular,
  () => nested(20_000),
  revoked,
  () => new Proxy({}, { get: thrower, has: thrower, ownKeys: thrower, getPrototypeOf: thrower }),
  () => new Proxy({}, { get: (_, key) => (typeof key === 'symbol' ? undefined : 'x') }),
  () => new Proxy([1], { get: (list, key) => (key === 'length' ? thrower() : Reflect.get(list, key)) }),
  () => ({
    get a() {
      return thrower();
    },
  }),
  () => ({ toString: thrower, valueOf: thrower, [Symbol.toPrimitive]: thrower }),
  () => ({ then: thrower }),
  () => ({ resolve: () => 'x' }),
  () => ({ resolve: thrower }),
  () => ({ length: 3, 0: 'a' }),
  () => ({ [Symbol.iterator]: thrower }),
  () => ({ [Symbol.for('kvorum/SecretValue')]: true }),
  () => JSON.parse('{"__proto__":{"a":1}}') as unknown,
];

const CALLS = AT_LENGTH ? 6000 : 1500;

/** The constructs of an app, and what hangs on each. */
const treeOf = (root: IConstruct): readonly string[] =>
  root.node.findAll().map(({ node }) => `${node.path} ${node.dependencies.length} ${node.metadata.length}`);

test(`${CALLS} values of wrong types are refused with a code or accepted, and a refusal leaves no construct (seed ${SEED})`, () => {
  const limit = Error.stackTraceLimit;
  Error.stackTraceLimit = 0;
  const random = randomNumbers();
  const faults: string[] = [];
  const outcomes = { accepted: 0, refused: 0 };
  for (let i = 0; i < CALLS; i++) {
    const { name, props, around, make, isTakenApart = false } = PROGRAMS[random(PROGRAMS.length)]!;
    const good = props() as object;
    const places = placesOf(good).slice(isTakenApart ? 1 : 0);
    const isAdded = random(8) === 0;
    const place = isAdded ? ['extra'] : places[random(places.length)]!;
    const number = random(VALUES.length);
    const value = VALUES[number]!();
    const where = `${name} ${place.join('.')} = value ${number}`;
    const app = ClusterApp.forTesting();
    const scope: unknown = around(app);
    const before = treeOf(app);
    let isMade = false;
    try {
      make(scope, isAdded ? { ...good, extra: value } : replacedAt(good, place, value));
      isMade = true;
      app.render();
      outcomes.accepted += 1;
    } catch (e) {
      outcomes.refused += 1;
      const left = isMade ? [] : treeOf(app).filter((line) => !before.includes(line));
      if (!KvorumError.isKvorumError(e)) faults.push(`${where}: ${String(e).slice(0, 200)}`);
      else if (left.length > 0) faults.push(`${where}: left ${left.slice(0, 5).join(', ')}`);
    }
  }
  Error.stackTraceLimit = limit;
  if (AT_LENGTH) tell(`${outcomes.accepted} accepted, ${outcomes.refused} refused`);
  expect(faults).toEqual([]);
  expect(outcomes.refused).toBeGreaterThan(CALLS / 2);
  expect(outcomes.accepted).toBeGreaterThan(CALLS / 100);
}, 1_800_000);
